//! Wire format of AdmissionReview requests and responses.

mod response;
mod uid;

pub use response::verdict_response;
pub(crate) use response::{
    ReviewResponse, allow_unparsed, deny_unparsed, injection_response, patch,
};
pub(crate) use response::{annotations_response, patch_response};
pub(crate) use uid::uid;

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;
use serde_json::error::Category;

use crate::base::object::{Object, ObjectRef, escape_to_one_line};
use crate::base::request::{Operation, Request, RequestDetails, ResourceRef, User};
use crate::cluster::k8s::strip_managed_fields::StrippedObject;

const API_VERSION: &str = "admission.k8s.io/v1";
const KIND: &str = "AdmissionReview";

/// Error parsing a request body as an AdmissionReview.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReviewError {
    /// The body is not valid JSON.
    #[error("request body is not valid JSON: {0}")]
    Json(String),
    /// The body is JSON, but does not have the structure of an AdmissionReview.
    #[error("request body is not a valid AdmissionReview: {0}")]
    Shape(String),
    /// The body has another kind or API version.
    #[error(
        "request body has kind \"{kind}\" and apiVersion \"{api_version}\", expected AdmissionReview and {API_VERSION}"
    )]
    Version {
        /// The `kind` of the body.
        kind: String,
        /// The `apiVersion` of the body.
        api_version: String,
    },
    /// An embedded object is not a valid Kubernetes object.
    #[error("request.{field}: {problem}")]
    Object {
        /// Name of the field: `object` or `oldObject`.
        field: &'static str,
        /// Description of the error.
        problem: String,
    },
    /// The body exceeds this size limit, in bytes.
    #[error("request body exceeds the limit of {0} bytes")]
    Long(usize),
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct AdmissionReview {
    api_version: String,
    kind: String,
    request: Option<AdmissionRequest>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct AdmissionRequest {
    uid: String,
    kind: GroupVersionKind,
    #[serde(default)]
    resource: Option<GroupVersionResource>,
    #[serde(default)]
    sub_resource: Option<String>,
    #[serde(default)]
    request_kind: Option<GroupVersionKind>,
    #[serde(default)]
    request_resource: Option<GroupVersionResource>,
    #[serde(default)]
    request_sub_resource: Option<String>,
    #[serde(default)]
    name: Option<String>,
    #[serde(default)]
    namespace: Option<String>,
    operation: AdmissionOperation,
    #[serde(default)]
    user_info: UserInfo,
    #[serde(default)]
    object: Option<StrippedObject>,
    #[serde(default)]
    old_object: Option<StrippedObject>,
    #[serde(default)]
    dry_run: Option<bool>,
    #[serde(default)]
    options: Value,
}

#[derive(Deserialize)]
struct GroupVersionKind {
    #[serde(default)]
    group: String,
    version: String,
    kind: String,
}

#[derive(Deserialize)]
struct GroupVersionResource {
    #[serde(default)]
    group: String,
    version: String,
    resource: String,
}

#[derive(Deserialize, Default)]
struct UserInfo {
    #[serde(default)]
    username: String,
    #[serde(default)]
    uid: String,
    #[serde(default)]
    extra: Option<BTreeMap<String, Vec<String>>>,
    #[serde(default)]
    groups: Option<Vec<String>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "UPPERCASE")]
enum AdmissionOperation {
    Create,
    Update,
    Delete,
    Connect,
}

/// Parses an AdmissionReview. Returns its UID, which the response must repeat, and the request.
///
/// # Errors
/// Fails unless the body is a v1 AdmissionReview with a request.
pub fn read(body: &[u8]) -> Result<(String, Request), ReviewError> {
    let review: AdmissionReview =
        serde_json::from_slice(body).map_err(|error| match error.classify() {
            Category::Data => ReviewError::Shape(error.to_string()),
            Category::Io | Category::Syntax | Category::Eof => ReviewError::Json(error.to_string()),
        })?;
    if review.api_version != API_VERSION || review.kind != KIND {
        let kind = review.kind;
        let api_version = review.api_version;
        return Err(ReviewError::Version { kind, api_version });
    }
    let missing = || ReviewError::Shape("missing field `request`".to_owned());
    let raw = review.request.ok_or_else(missing)?;
    Ok((raw.uid.clone(), request(raw)?))
}

/// Adds the `managedFields` that [`read`] skips to the objects of `request`.
pub(crate) fn read_managed_fields(body: &[u8], request: &mut Request) {
    let mut review: Value = serde_json::from_slice(body).unwrap_or_default();
    let objects =
        [("/request/object", &mut request.object), ("/request/oldObject", &mut request.old_object)];
    for (pointer, object) in objects {
        if let Some(Ok(full)) = review.pointer_mut(pointer).map(|it| Object::new(it.take())) {
            *object = Some(full.in_namespace(&request.target.namespace));
        }
    }
}

/// Returns the field manager of a review's request, or an empty string.
pub(crate) fn field_manager(body: &[u8]) -> String {
    #[derive(Deserialize)]
    struct Review {
        request: WithOptions,
    }
    #[derive(Deserialize)]
    struct WithOptions {
        options: Value,
    }
    let options = serde_json::from_slice::<Review>(body).map(|review| review.request.options);
    options.unwrap_or_default()["fieldManager"].as_str().unwrap_or_default().to_owned()
}

fn request(raw: AdmissionRequest) -> Result<Request, ReviewError> {
    let namespace = raw.namespace.unwrap_or_default();
    let object = object("object", raw.object, &namespace)?;
    let old_object = self::object("oldObject", raw.old_object, &namespace)?;
    let object_name =
        object.as_ref().or(old_object.as_ref()).map(|object| object.reference().name.clone());
    let options = match &object {
        Some(eviction) if eviction.is("policy", "Eviction") => {
            eviction.value().get("deleteOptions").unwrap_or(&Value::Null)
        }
        Some(_) | None => &raw.options,
    };
    let grace = options.get("gracePeriodSeconds").and_then(Value::as_i64);
    let name = raw.name.filter(|name| !name.is_empty());
    let target = ObjectRef {
        namespace: escape_to_one_line(&namespace),
        name: escape_to_one_line(&name.or(object_name).unwrap_or_default()),
        ..ObjectRef::from(raw.kind)
    };
    Ok(Request {
        operation: match raw.operation {
            AdmissionOperation::Create => Operation::Create,
            AdmissionOperation::Update => Operation::Update,
            AdmissionOperation::Delete => Operation::Delete,
            AdmissionOperation::Connect => Operation::Connect,
        },
        target,
        subresource: raw.sub_resource.unwrap_or_default(),
        object,
        old_object,
        user: User {
            name: raw.user_info.username,
            groups: raw.user_info.groups.unwrap_or_default(),
            uid: raw.user_info.uid,
            extra: raw.user_info.extra.unwrap_or_default(),
        },
        dry_run: raw.dry_run.unwrap_or_default(),
        grace,
        wording: RequestDetails {
            resource: raw.resource.map(ResourceRef::from),
            request_kind: raw.request_kind.map(ObjectRef::from),
            request_resource: raw.request_resource.map(ResourceRef::from),
            request_subresource: raw.request_sub_resource.unwrap_or_default(),
            options: raw.options,
        },
    })
}

impl From<GroupVersionKind> for ObjectRef {
    fn from(kind: GroupVersionKind) -> Self {
        Self { group: kind.group, version: kind.version, kind: kind.kind, ..Self::default() }
    }
}

impl From<GroupVersionResource> for ResourceRef {
    fn from(resource: GroupVersionResource) -> Self {
        Self { group: resource.group, version: resource.version, resource: resource.resource }
    }
}

fn object(
    field: &'static str,
    stripped: Option<StrippedObject>,
    namespace: &str,
) -> Result<Option<Object>, ReviewError> {
    let Some(StrippedObject(value)) = stripped else {
        return Ok(None);
    };
    match Object::new(value) {
        Ok(object) => Ok(Some(object.in_namespace(namespace))),
        Err(error) => Err(ReviewError::Object { field, problem: error.to_string() }),
    }
}
