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

use super::resources::of_kind;
use crate::object::{Object, ObjectRef};
use crate::policy::Reason;
use crate::policy::spec::GROUP;
use crate::run::observed::{Refusal, Refused};

/// Timeout of a request. It is shorter than the time between the loss of leadership and the expiry
/// of the Lease.
pub(crate) const WAIT: Duration = Duration::from_secs(4);

/// firebreak's kinds that are neither validated by the webhook nor watched, with their plurals.
const OWN: [(&str, &str); 2] = [
    ("ExperimentRun", "experimentruns"),
    ("EmergencyStop", "emergencystops"),
];

/// Hint appended to the error when the ServiceAccount lacks the RBAC permission to inject a fault.
const GRANT: &str = "bind the ClusterRole firebreak-injections to allow experiments to run";

/// Consistency of a list request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Age {
    /// The most recent state, read from etcd.
    Now,
    /// From the API server's watch cache (`resourceVersion=0`), which may be slightly stale.
    AtHand,
}

/// Error of an API request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Failure {
    /// The API server rejected the request.
    Refused {
        /// HTTP status code.
        code: u16,
        /// Message of the response.
        message: String,
    },
    /// There was no response, the response was invalid, or the webhook was temporarily unable to
    /// judge the request.
    Silent(String),
}

impl Failure {
    /// Whether the object or its kind does not exist.
    pub(crate) fn is_missing(&self) -> bool {
        self.has(404)
    }

    /// Whether the object already exists or has been modified.
    pub(crate) fn is_conflict(&self) -> bool {
        self.has(409)
    }

    /// Whether a retry would fail too: the request is forbidden or invalid, or the kind does not
    /// exist.
    pub(crate) fn is_final(&self) -> bool {
        [400, 403, 404, 422].iter().any(|code| self.has(*code))
    }

    /// Whether the ServiceAccount lacks the RBAC permission to inject a fault. Webhook denials have
    /// the same status code, so this checks the message.
    fn is_for_want_of_a_right(&self) -> bool {
        let said = self.to_string();
        let words = ["\" cannot ", " resource \"", " in API group \""];
        self.has(403) && words.iter().all(|it| said.contains(it)) && !said.contains(GROUP)
    }

    /// Whether the response had this status code.
    pub(crate) fn has(&self, status: u16) -> bool {
        matches!(self, Self::Refused { code, .. } if *code == status)
    }
}

/// Classifies the error of a dry run. A denial has a 4xx status, and an unavailable webhook a 5xx
/// status.
impl From<Failure> for Refused {
    fn from(failure: Failure) -> Self {
        let denied = failure.is_final() || failure.is_conflict();
        let message = if failure.is_for_want_of_a_right() {
            format!("{failure}; {GRANT}")
        } else {
            failure.to_string()
        };
        Self {
            reason: if denied {
                Refusal::Denied
            } else {
                Refusal::GuardUnavailable
            },
            message,
        }
    }
}

impl From<super::ledger_store::Refused> for Failure {
    fn from(refused: super::ledger_store::Refused) -> Self {
        Self::Silent(refused.to_string())
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Refused { message, .. } => f.write_str(message),
            Self::Silent(why) => f.write_str(why),
        }
    }
}

/// Awaits a request for up to `REQUEST_TIMEOUT` and classifies its error.
pub(crate) async fn ask<T>(request: impl Future<Output = kube::Result<T>>) -> Result<T, Failure> {
    match timeout(WAIT, request).await {
        Ok(Ok(answer)) => Ok(answer),
        Ok(Err(kube::Error::Api(status))) if is_unjudged(&status) => {
            Err(Failure::Silent(status.message.clone()))
        }
        Ok(Err(kube::Error::Api(status))) => Err(Failure::Refused {
            code: status.code,
            message: status.message.clone(),
        }),
        Ok(Err(error)) => Err(Failure::Silent(error.to_string())),
        Err(_) => Err(Failure::Silent(format!("request timed out after {WAIT:?}"))),
    }
}

/// Whether the webhook denied the request only because it was temporarily unable to judge it. The
/// status code is that of any other denial, so this checks the causes.
fn is_unjudged(status: &Status) -> bool {
    let is_transient = |word: &str| Reason::TRANSIENT.iter().any(|it| it.name() == word);
    let causes = status.details.as_ref().map_or(&[][..], |it| &it.causes);
    !causes.is_empty() && causes.iter().all(|it| is_transient(&it.reason))
}

/// API client for objects of any known kind.
#[derive(Clone)]
pub(crate) struct Reach {
    client: Client,
}

impl Reach {
    pub(crate) fn new(client: Client) -> Self {
        Self { client }
    }

    pub(crate) fn client(&self) -> Client {
        self.client.clone()
    }

    /// Gets the current state of an object, if it exists.
    ///
    /// Falls back to a list if `get` is forbidden: that permission may have been granted in the
    /// object's namespace and be deleted with it, while watched kinds can always be listed.
    pub(crate) async fn get(&self, it: &ObjectRef) -> Result<Option<Object>, Failure> {
        let api = self.api(it)?;
        let refused = match ask(api.get_opt(&it.name)).await {
            Ok(found) => return found.map(|it| read(&it)).transpose(),
            Err(refused) if refused.has(403) => refused,
            Err(other) => return Err(other),
        };
        let named = ListParams::default().fields(&format!("metadata.name={}", it.name));
        let found = ask(api.list(&named)).await.map_err(|_| refused)?;
        found
            .items
            .first()
            .map(|found| typed(found, it))
            .transpose()
    }

    /// Creates an object. With `dry_run`, only checks that it would be admitted.
    pub(crate) async fn create(&self, object: &Object, dry_run: bool) -> Result<Object, Failure> {
        let api = self.api(object.reference())?;
        let data = serde_json::from_value(object.value().clone());
        let data: DynamicObject = data.map_err(|error| Failure::Silent(error.to_string()))?;
        let how = PostParams {
            dry_run,
            ..PostParams::default()
        };
        read(&ask(api.create(&how, &data)).await?)
    }

    /// Replaces the status of an object, with a `resourceVersion` precondition.
    pub(crate) async fn write_status(
        &self,
        object: &Object,
        status: &Value,
    ) -> Result<Object, Failure> {
        let it = object.reference();
        let api = self.api(it)?;
        let mut value = object.value().clone();
        value["status"] = status.clone();
        let data = serde_json::from_value(value);
        let data: DynamicObject = data.map_err(|error| Failure::Silent(error.to_string()))?;
        read(&ask(api.replace_status(&it.name, &PostParams::default(), &data)).await?)
    }

    /// Applies a merge patch. A `uid` or `resourceVersion` in the patch acts as a precondition.
    pub(crate) async fn patch(&self, it: &ObjectRef, patch: &Value) -> Result<(), Failure> {
        self.patch_so(it, patch, &PatchParams::default()).await
    }

    /// Sends a merge patch as a dry run.
    pub(crate) async fn try_patch(&self, it: &ObjectRef, patch: &Value) -> Result<(), Failure> {
        let how = PatchParams {
            dry_run: true,
            ..PatchParams::default()
        };
        self.patch_so(it, patch, &how).await
    }

    async fn patch_so(
        &self,
        it: &ObjectRef,
        patch: &Value,
        how: &PatchParams,
    ) -> Result<(), Failure> {
        let api = self.api(it)?;
        let patch = Patch::Merge(patch);
        ask(api.patch(&it.name, how, &patch)).await.map(drop)
    }

    /// Deletes an object, with a UID precondition. Succeeds if the object is already gone.
    pub(crate) async fn delete(
        &self,
        it: &ObjectRef,
        uid: &str,
        grace: Option<u32>,
    ) -> Result<(), Failure> {
        let api = self.api(it)?;
        let how = DeleteParams {
            grace_period_seconds: grace,
            propagation_policy: Some(PropagationPolicy::Background),
            ..DeleteParams::default()
        };
        let how = how.preconditions(Preconditions {
            uid: Some(uid.to_owned()),
            resource_version: None,
        });
        match ask(api.delete(&it.name, &how)).await {
            Ok(_) => Ok(()),
            Err(gone) if gone.is_missing() || gone.is_conflict() => Ok(()),
            Err(other) => Err(other),
        }
    }

    /// Sends a deletion as a dry run.
    pub(crate) async fn try_delete(&self, it: &ObjectRef, uid: &str) -> Result<(), Failure> {
        let api = self.api(it)?;
        let how = DeleteParams {
            dry_run: true,
            ..DeleteParams::default()
        };
        let how = how.preconditions(Preconditions {
            uid: Some(uid.to_owned()),
            resource_version: None,
        });
        ask(api.delete(&it.name, &how)).await.map(drop)
    }

    /// Lists the objects of a kind that match a label selector. Returns an empty list if the kind
    /// is not served.
    pub(crate) async fn list(
        &self,
        kind: &ObjectRef,
        labels: &str,
        age: Age,
    ) -> Result<Vec<Object>, Failure> {
        let mut how = ListParams::default();
        if !labels.is_empty() {
            how = how.labels(labels);
        }
        if age == Age::AtHand {
            how = how.match_any();
        }
        match ask(self.api(kind)?.list(&how)).await {
            Ok(found) => found.items.iter().map(|it| typed(it, kind)).collect(),
            Err(missing) if missing.is_missing() => Ok(Vec::new()),
            Err(other) => Err(other),
        }
    }

    /// Returns the `Api` for the kind and namespace of `it`. An empty namespace means all
    /// namespaces.
    pub(crate) fn api(&self, it: &ObjectRef) -> Result<Api<DynamicObject>, Failure> {
        let rows = of_kind(&it.group, &it.kind);
        let row = rows.iter().find(|row| row.kind == it.kind);
        let own = OWN
            .iter()
            .find(|(kind, _)| it.group == GROUP && *kind == it.kind);
        let plural = row.map(|row| row.plural).or(own.map(|(_, plural)| *plural));
        let plural =
            plural.ok_or_else(|| Failure::Silent(format!("unsupported kind {:?}", it.kind)))?;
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

/// Returns a reference to a kind in a namespace, or in all namespaces if `namespace` is empty.
pub(crate) fn kind((group, version): (&str, &str), kind: &str, namespace: &str) -> ObjectRef {
    named((group, version), kind, (namespace, ""))
}

/// Returns a reference to a named object.
pub(crate) fn named(
    (group, version): (&str, &str),
    kind: &str,
    (namespace, name): (&str, &str),
) -> ObjectRef {
    ObjectRef {
        group: group.to_owned(),
        version: version.to_owned(),
        kind: kind.to_owned(),
        namespace: namespace.to_owned(),
        name: name.to_owned(),
    }
}

fn read(object: &DynamicObject) -> Result<Object, Failure> {
    let value = serde_json::to_value(object).map_err(|error| Failure::Silent(error.to_string()))?;
    Object::new(value).map_err(|error| Failure::Silent(error.to_string()))
}

/// Converts a list item, restoring the `apiVersion` and `kind` that the API server omits.
fn typed(object: &DynamicObject, kind: &ObjectRef) -> Result<Object, Failure> {
    let value = serde_json::to_value(object);
    let mut value = value.map_err(|error| Failure::Silent(error.to_string()))?;
    value["apiVersion"] = Value::from(kind.api_version());
    value["kind"] = Value::from(kind.kind.as_str());
    Object::new(value).map_err(|error| Failure::Silent(error.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn who_lacks_a_right_to_experiment_is_told_which_role_has_it() {
        let told = |said: &str| {
            let (code, message) = (403, said.to_owned());
            Refused::from(Failure::Refused { code, message }).message
        };
        let user = "User \"system:serviceaccount:firebreak:firebreak\"";
        let lacks = format!(
            "pods \"web-1\" is forbidden: {user} cannot delete resource \"pods\" in API group \"\" in the namespace \"shop\""
        );
        assert_eq!(told(&lacks), format!("{lacks}; {GRANT}"));
        let webhook = "admission webhook \"a.b.c\" denied the request: you cannot do that";
        assert_eq!(told(webhook), webhook);
        // Permissions on ledgers are in a different role.
        let ledger = format!(
            "blastledgers is forbidden: {user} cannot create resource \"blastledgers\" in API group \"firebreak.dev\""
        );
        assert_eq!(told(&ledger), ledger);
    }
}
