//! The parts of an admission request that a verdict depends on.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::base::glob::Syntax;
use crate::base::object::{Object, ObjectRef};

/// Operation of an admission request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Operation {
    /// The object is created.
    Create,
    /// The object is updated.
    Update,
    /// The object is deleted.
    Delete,
    /// A connection is opened through the object (exec, attach, port-forward).
    Connect,
}

/// The authenticated sender of a request.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct User {
    /// Username, such as `system:serviceaccount:chaos-testing:runner`.
    pub name: String,
    /// Groups that the user belongs to.
    pub groups: Vec<String>,
    /// UID of the user, if provided.
    pub uid: String,
    /// Additional information from the authenticator.
    pub extra: BTreeMap<String, Vec<String>>,
}

/// Prefix of the username of every ServiceAccount.
const SERVICE_ACCOUNT_PREFIX: &str = "system:serviceaccount:";

impl User {
    /// Creates a ServiceAccount user with the groups that the API server assigns to it.
    #[must_use]
    pub(crate) fn service_account(namespace: &str, name: &str) -> Self {
        Self {
            groups: vec![
                "system:serviceaccounts".to_owned(),
                format!("system:serviceaccounts:{namespace}"),
                "system:authenticated".to_owned(),
            ],
            ..Self::named(format!("{SERVICE_ACCOUNT_PREFIX}{namespace}:{name}"))
        }
    }

    /// Returns the namespace and name if the user is a ServiceAccount.
    #[must_use]
    pub(crate) fn as_service_account(&self) -> Option<(&str, &str)> {
        self.name.strip_prefix(SERVICE_ACCOUNT_PREFIX)?.split_once(':')
    }

    /// Creates a user that has only a username.
    #[must_use]
    pub fn named(name: impl Into<String>) -> Self {
        Self { name: name.into(), ..Self::default() }
    }
}

/// Returns true if `text` matches `pattern`, in which `*` matches any string.
#[must_use]
pub(crate) fn matches_glob(pattern: &str, text: &str) -> bool {
    Syntax::Star.matches(pattern, text)
}

/// Group, version and resource, as in the URL path of a request.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ResourceRef {
    /// API group, empty for the core group.
    pub group: String,
    /// API version without the group.
    pub version: String,
    /// Resource name in the path, such as `podchaos`.
    pub resource: String,
}

/// Remaining fields of an AdmissionReview request. Only CEL rules read them.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct RequestDetails {
    /// Resource of the request.
    pub resource: Option<ResourceRef>,
    /// Kind of the original request, if the object was converted.
    pub request_kind: Option<ObjectRef>,
    /// Resource of the original request.
    pub request_resource: Option<ResourceRef>,
    /// Subresource of the original request, empty for the object itself.
    pub request_subresource: String,
    /// Options of the operation.
    pub options: Value,
}

/// A request to be judged.
#[derive(Debug, Clone, PartialEq)]
pub struct Request {
    /// Operation on the object.
    pub operation: Operation,
    /// Object that the request addresses, with the kind that was requested.
    pub target: ObjectRef,
    /// The subresource, empty for the object itself.
    pub subresource: String,
    /// The new object; `None` on DELETE.
    pub object: Option<Object>,
    /// The existing object; `None` on CREATE.
    pub old_object: Option<Object>,
    /// Sender of the request.
    pub user: User,
    /// Whether the request is a dry run, which persists nothing.
    pub dry_run: bool,
    /// Grace period in seconds of a pod deletion or eviction, if the request sets one.
    pub grace: Option<i64>,
    /// Remaining fields of the request, for CEL rules.
    pub wording: RequestDetails,
}

impl Request {
    /// Builds a CREATE of `object` by `user`. The CLI judges files as such requests.
    #[must_use]
    pub fn create(object: Object, user: User) -> Self {
        Self {
            operation: Operation::Create,
            target: object.reference().clone(),
            subresource: String::new(),
            object: Some(object),
            old_object: None,
            user,
            dry_run: false,
            grace: None,
            wording: RequestDetails::default(),
        }
    }

    /// Returns the request with which a drain would evict a pod, without a user.
    pub(crate) fn eviction(namespace: &str, name: &str) -> Option<Self> {
        let metadata = json!({"namespace": namespace, "name": name});
        let eviction = json!({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": metadata});
        let request = Self::create(Object::new(eviction).ok()?, User::default());
        Some(Self { subresource: "eviction".to_owned(), ..request })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn glob_requires_text_between_wildcards() {
        assert!(matches_glob("a*b*c", "a-b-c"));
        assert!(!matches_glob("a*b*c", "a-x-c"));
    }
}
