//! API client for objects of any known kind. Every request has a timeout, so that a former leader
//! is not left waiting for a response.

use std::fmt;
use std::time::Duration;

use kube::api::{
    ApiResource, DeleteParams, DynamicObject, ListParams, Patch, PatchParams, PostParams,
    Preconditions, PropagationPolicy,
};
use kube::core::Status;
use kube::{Api, Client};
use serde_json::Value;
use tokio::time::timeout;

use super::request_timeout::{self, describe_timeout};
use super::resources::of_kind;
use crate::api::policy::GROUP;
use crate::base::object::{Object, ObjectRef};
use crate::guard::policy::Reason;
use crate::run::observed::{TargetingError, TargetingErrorReason};

/// Timeout of a request. It is shorter than the time between the loss of leadership and the expiry
/// of the Lease.
pub(crate) const REQUEST_TIMEOUT: Duration = Duration::from_secs(4);

/// Hint appended to the error when the ServiceAccount lacks the RBAC permission to inject a fault.
pub(crate) const RBAC_HINT: &str = "to allow runs, give the namespace the label firebreak.dev/runs=enabled, which lets firebreak delete pods, run Jobs and read Secrets there";

/// Consistency of a list request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Consistency {
    /// The most recent state, read from etcd.
    Latest,
    /// From the API server's watch cache (`resourceVersion=0`), which may be slightly stale.
    Cached,
}

/// Returns what happened to a connection. The outer errors only name the layers.
pub(super) fn innermost_cause(error: &kube::Error) -> String {
    let mut cause: &dyn std::error::Error = error;
    while let Some(inner) = cause.source() {
        cause = inner;
    }
    cause.to_string()
}

/// Error of an API request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ApiError {
    /// The API server rejected the request.
    Rejected {
        /// HTTP status code.
        code: u16,
        /// Message of the response.
        message: String,
    },
    /// There was no response, the response was invalid, or the webhook was temporarily unable to
    /// judge the request.
    Unavailable(String),
}

impl std::error::Error for ApiError {}

impl ApiError {
    /// Whether the object or its kind does not exist.
    pub(crate) fn is_not_found(&self) -> bool {
        self.has_code(404)
    }

    /// Whether the object already exists or has been modified.
    pub(crate) fn is_conflict(&self) -> bool {
        self.has_code(409)
    }

    /// Whether a retry would fail too: the request is forbidden or invalid, or the kind does not
    /// exist.
    pub(crate) fn is_permanent(&self) -> bool {
        [400, 403, 404, 422].iter().any(|code| self.has_code(*code))
    }

    /// Whether the ServiceAccount lacks an RBAC permission for a kind other than firebreak's. Webhook
    /// denials have the same status code, so this checks the message.
    pub(crate) fn lacks_permission(&self) -> bool {
        let message = self.to_string();
        let fragments = ["\" cannot ", " resource \"", " in API group \""];
        self.has_code(403)
            && fragments.iter().all(|it| message.contains(it))
            && !message.contains(GROUP)
    }

    /// Returns the message of a request for a run, and how to grant a missing permission.
    pub(crate) fn with_injection_hint(&self) -> String {
        if self.lacks_permission() { format!("{self}; {RBAC_HINT}") } else { self.to_string() }
    }

    /// Whether the response had this status code.
    pub(crate) fn has_code(&self, status: u16) -> bool {
        matches!(self, Self::Rejected { code, .. } if *code == status)
    }
}

/// Classifies the error of a dry run. A denial has a 4xx status, and an unavailable webhook a 5xx
/// status.
impl From<ApiError> for TargetingError {
    fn from(failure: ApiError) -> Self {
        let denied = failure.is_permanent() || failure.is_conflict();
        Self {
            reason: if denied {
                TargetingErrorReason::Denied
            } else {
                TargetingErrorReason::GuardUnavailable
            },
            message: failure.with_injection_hint(),
        }
    }
}

impl From<super::ledger_store::StoreError> for ApiError {
    fn from(error: super::ledger_store::StoreError) -> Self {
        Self::Unavailable(error.to_string())
    }
}

impl fmt::Display for ApiError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Rejected { message, .. } => f.write_str(message),
            Self::Unavailable(reason) => f.write_str(reason),
        }
    }
}

/// Awaits a request for up to `REQUEST_TIMEOUT`, or the limit of a command, and classifies its error.
pub(crate) async fn with_timeout<T>(
    request: impl Future<Output = kube::Result<T>>,
) -> Result<T, ApiError> {
    let limit = request_timeout::or(REQUEST_TIMEOUT);
    match timeout(limit, request).await {
        Ok(Ok(response)) => Ok(response),
        Ok(Err(kube::Error::Api(status))) if is_transient_denial(&status) => {
            Err(ApiError::Unavailable(status.message.clone()))
        }
        Ok(Err(kube::Error::Api(status))) => {
            Err(ApiError::Rejected { code: status.code, message: status.message.clone() })
        }
        Ok(Err(error @ kube::Error::Service(_))) => {
            Err(ApiError::Unavailable(innermost_cause(&error)))
        }
        Ok(Err(error)) => Err(ApiError::Unavailable(error.to_string())),
        Err(_) => Err(ApiError::Unavailable(format!("request {}", describe_timeout(limit)))),
    }
}

/// Whether the webhook denied the request only because it was temporarily unable to judge it. The
/// status code is that of any other denial, so this checks the causes.
fn is_transient_denial(status: &Status) -> bool {
    let is_transient = |reason: &str| Reason::TRANSIENT.iter().any(|it| it.name() == reason);
    let causes = status.details.as_ref().map_or(&[][..], |it| &it.causes);
    !causes.is_empty() && causes.iter().all(|it| is_transient(&it.reason))
}

/// API client for objects of any known kind.
#[derive(Clone)]
pub struct DynamicClient {
    client: Client,
    /// Whether patches and deletions are dry runs.
    dry_run: bool,
}

impl DynamicClient {
    pub(crate) fn new(client: Client) -> Self {
        Self { client, dry_run: false }
    }

    /// Returns a client that sends patches and deletions as dry runs.
    pub(crate) fn dry_run(&self) -> Self {
        Self { dry_run: true, ..self.clone() }
    }

    pub(crate) fn client(&self) -> Client {
        self.client.clone()
    }

    /// Gets the current state of an object, if it exists.
    ///
    /// Falls back to a list if `get` is forbidden: that permission may have been granted in the
    /// object's namespace and be deleted with it, while watched kinds can always be listed.
    pub(crate) async fn get(&self, it: &ObjectRef) -> Result<Option<Object>, ApiError> {
        let api = self.api(it)?;
        let forbidden = match with_timeout(api.get_opt(&it.name)).await {
            Ok(found) => return found.map(|it| to_object(&it)).transpose(),
            Err(forbidden) if forbidden.has_code(403) => forbidden,
            Err(other) => return Err(other),
        };
        self.find(it).await.map_err(|_| forbidden)
    }

    /// Gets the current state of an object with a list, which is allowed for every watched kind.
    pub(crate) async fn find(&self, it: &ObjectRef) -> Result<Option<Object>, ApiError> {
        let by_name = ListParams::default().fields(&format!("metadata.name={}", it.name));
        let found = with_timeout(self.api(it)?.list(&by_name)).await?;
        let mut items = found.items.iter();
        items
            .find(|found| found.metadata.name.as_ref() == Some(&it.name))
            .map(|found| list_item_to_object(found, it))
            .transpose()
    }

    /// Creates an object. With `dry_run`, only checks that it would be admitted.
    pub(crate) async fn create(&self, object: &Object, dry_run: bool) -> Result<Object, ApiError> {
        let api = self.api(object.reference())?;
        let data = serde_json::from_value(object.value().clone());
        let data: DynamicObject = data.map_err(|error| ApiError::Unavailable(error.to_string()))?;
        let params = PostParams { dry_run, ..PostParams::default() };
        to_object(&with_timeout(api.create(&params, &data)).await?)
    }

    /// Replaces an object, with a `resourceVersion` precondition.
    pub(crate) async fn replace(&self, object: &Object) -> Result<(), ApiError> {
        let api = self.api(object.reference())?;
        let name = &object.reference().name;
        let data: DynamicObject = serde_json::from_value(object.value().clone())
            .map_err(|error| ApiError::Unavailable(error.to_string()))?;
        with_timeout(api.replace(name, &PostParams::default(), &data)).await.map(drop)
    }

    /// Replaces the status of an object, with a `resourceVersion` precondition.
    pub(crate) async fn write_status(
        &self,
        object: &Object,
        status: &Value,
    ) -> Result<Object, ApiError> {
        let it = object.reference();
        let api = self.api(it)?;
        let mut value = object.value().clone();
        value["status"] = status.clone();
        let data = serde_json::from_value(value);
        let data: DynamicObject = data.map_err(|error| ApiError::Unavailable(error.to_string()))?;
        to_object(&with_timeout(api.replace_status(&it.name, &PostParams::default(), &data)).await?)
    }

    /// Merges `status` into that of an object, which preserves the fields that others write. With
    /// `if_unchanged`, the write conflicts with any other since `object` was read.
    pub(crate) async fn merge_status(
        &self,
        object: &Object,
        status: &Value,
        if_unchanged: bool,
    ) -> Result<(), ApiError> {
        let mut patch = serde_json::json!({"status": status});
        if if_unchanged {
            patch["metadata"]["resourceVersion"] =
                object.value()["metadata"]["resourceVersion"].clone();
        }
        let api = self.api(object.reference())?;
        let name = &object.reference().name;
        let params = PatchParams::default();
        let patch = Patch::Merge(patch);
        with_timeout(api.patch_status(name, &params, &patch)).await.map(drop)
    }

    /// Applies a merge patch. A `uid` or `resourceVersion` in the patch acts as a precondition.
    pub(crate) async fn patch(&self, it: &ObjectRef, patch: &Value) -> Result<(), ApiError> {
        let params = PatchParams { dry_run: self.dry_run, ..patch_params() };
        let api = self.api(it)?;
        let patch = Patch::Merge(patch);
        with_timeout(api.patch(&it.name, &params, &patch)).await.map(drop)
    }

    /// Sends a merge patch as a dry run.
    pub(crate) async fn dry_run_patch(
        &self,
        it: &ObjectRef,
        patch: &Value,
    ) -> Result<(), ApiError> {
        self.dry_run().patch(it, patch).await
    }

    /// Deletes an object, with a UID precondition. Succeeds if the object is already gone.
    pub(crate) async fn delete(
        &self,
        it: &ObjectRef,
        uid: &str,
        grace: Option<u32>,
    ) -> Result<(), ApiError> {
        let api = self.api(it)?;
        let params = DeleteParams {
            dry_run: self.dry_run,
            grace_period_seconds: grace,
            propagation_policy: Some(PropagationPolicy::Background),
            ..DeleteParams::default()
        };
        let params = params
            .preconditions(Preconditions { uid: Some(uid.to_owned()), resource_version: None });
        match with_timeout(api.delete(&it.name, &params)).await {
            Ok(_) => Ok(()),
            Err(gone) if gone.is_not_found() || gone.is_conflict() => Ok(()),
            Err(other) => Err(other),
        }
    }

    /// Sends a deletion as a dry run.
    pub(crate) async fn dry_run_delete(&self, it: &ObjectRef, uid: &str) -> Result<(), ApiError> {
        let api = self.api(it)?;
        let params = DeleteParams { dry_run: true, ..DeleteParams::default() };
        let params = params
            .preconditions(Preconditions { uid: Some(uid.to_owned()), resource_version: None });
        with_timeout(api.delete(&it.name, &params)).await.map(drop)
    }

    /// Lists the objects of a kind that match a label selector. Returns an empty list if the kind
    /// is not served.
    pub(crate) async fn list(
        &self,
        kind: &ObjectRef,
        labels: &str,
        consistency: Consistency,
    ) -> Result<Vec<Object>, ApiError> {
        let mut params = ListParams::default();
        if !labels.is_empty() {
            params = params.labels(labels);
        }
        if consistency == Consistency::Cached {
            params = params.match_any();
        }
        match with_timeout(self.api(kind)?.list(&params)).await {
            Ok(found) => found.items.iter().map(|it| list_item_to_object(it, kind)).collect(),
            Err(missing) if missing.is_not_found() => Ok(Vec::new()),
            Err(other) => Err(other),
        }
    }

    /// Gets an object with the permission to list its kind.
    pub(crate) async fn list_one(&self, object: &ObjectRef) -> Result<Option<Object>, ApiError> {
        match self.list_one_of_served_kind(object).await {
            Err(missing) if missing.is_not_found() => Ok(None),
            other => other,
        }
    }

    /// Does the same, but fails with "not found" if the cluster does not serve the kind.
    pub(crate) async fn list_one_of_served_kind(
        &self,
        object: &ObjectRef,
    ) -> Result<Option<Object>, ApiError> {
        let params = ListParams::default().fields(&format!("metadata.name={}", object.name));
        let found = with_timeout(self.api(object)?.list(&params)).await?;
        found.items.first().map(|item| list_item_to_object(item, object)).transpose()
    }

    /// Returns the `Api` for the kind and namespace of `it`. An empty namespace means all
    /// namespaces.
    pub(crate) fn api(&self, it: &ObjectRef) -> Result<Api<DynamicObject>, ApiError> {
        let plural = plural_of(it)
            .ok_or_else(|| ApiError::Unavailable(format!("unsupported kind {:?}", it.kind)))?;
        let resource = ApiResource {
            group: it.group.clone(),
            version: it.version.clone(),
            api_version: it.api_version(),
            kind: it.kind.clone(),
            plural: plural.to_owned(),
        };
        let client = self.client();
        Ok(match it.namespace.as_str() {
            "" => Api::all_with(client, &resource),
            namespace => Api::namespaced_with(client, namespace, &resource),
        })
    }
}

/// Returns the name of an object's resource in paths and RBAC rules, if its kind is known.
pub(crate) fn plural_of(object: &ObjectRef) -> Option<&'static str> {
    of_kind(&object.group, &object.kind)
        .iter()
        .find(|resource| resource.kind == object.kind)
        .map(|resource| resource.plural)
}

/// Returns a reference to a kind in a namespace, or in all namespaces if `namespace` is empty.
pub(crate) fn kind_ref(group: &str, version: &str, kind: &str, namespace: &str) -> ObjectRef {
    named_ref(group, version, kind, namespace, "")
}

/// Returns a reference to a named object.
pub(crate) fn named_ref(
    group: &str,
    version: &str,
    kind: &str,
    namespace: &str,
    name: &str,
) -> ObjectRef {
    ObjectRef {
        group: group.to_owned(),
        version: version.to_owned(),
        kind: kind.to_owned(),
        namespace: namespace.to_owned(),
        name: name.to_owned(),
    }
}

fn to_object(object: &DynamicObject) -> Result<Object, ApiError> {
    let value =
        serde_json::to_value(object).map_err(|error| ApiError::Unavailable(error.to_string()))?;
    Object::new(value).map_err(|error| ApiError::Unavailable(error.to_string()))
}

/// Converts a list item, restoring the `apiVersion` and `kind` that the API server omits.
fn list_item_to_object(object: &DynamicObject, kind: &ObjectRef) -> Result<Object, ApiError> {
    let value = serde_json::to_value(object);
    let mut value = value.map_err(|error| ApiError::Unavailable(error.to_string()))?;
    value["apiVersion"] = Value::from(kind.api_version());
    value["kind"] = Value::from(kind.kind.as_str());
    Object::new(value).map_err(|error| ApiError::Unavailable(error.to_string()))
}

/// Returns the parameters of a patch whose fields survive a sync.
pub(crate) fn patch_params() -> PatchParams {
    let field_manager = Some(crate::base::gitops::FIELD_MANAGER.to_owned());
    PatchParams { field_manager, ..PatchParams::default() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_injection_permission_names_the_cluster_role() {
        let describe = |text: &str| {
            let code = 403;
            let message = text.to_owned();
            TargetingError::from(ApiError::Rejected { code, message }).message
        };
        let user = "User \"system:serviceaccount:firebreak:firebreak\"";
        let forbidden = format!(
            "pods \"web-1\" is forbidden: {user} cannot delete resource \"pods\" in API group \"\" in the namespace \"shop\""
        );
        assert_eq!(describe(&forbidden), format!("{forbidden}; {RBAC_HINT}"));
        let webhook = "admission webhook \"a.b.c\" denied the request: you cannot do that";
        assert_eq!(describe(webhook), webhook);
        // Permissions on ledgers are in a different role.
        let ledger = format!(
            "blastledgers is forbidden: {user} cannot create resource \"blastledgers\" in API group \"firebreak.dev\""
        );
        assert_eq!(describe(&ledger), ledger);
    }
}
