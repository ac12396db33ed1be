//! The fence: an object that claims to belong to a run can be created only while that run is
//! injecting it. The run is read from etcd, not from a cache, so that a replica that was stalled
//! cannot inject for a run that has moved on.

use kube::Client;
use serde_json::Value;

use crate::api::experiment::status::RunPhase;
use crate::api::policy::{GROUP, VERSION};
use crate::base::object::Object;
use crate::base::request::{Operation, Request};
use crate::cluster::k8s::dynamic::REQUEST_TIMEOUT;
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient, kind_ref};
use crate::cluster::k8s::stored_runs::{StoredRun, chaos_object_ref, firebreak_ref};
use crate::guard::judge::{self, Pass, Verdict};
use crate::guard::policy::Reason;
use crate::run::pin;
use crate::run::pin::{FENCE_ANNOTATION, RUN_NAMESPACE_ANNOTATION, RUN_UID_LABEL};
use crate::run::sanctioned::RUN_KIND;
use crate::server::webhook::deadline::within;

/// Field path of the label that names the run of an object.
const LABELS_FIELD: &str = "metadata.labels";

const PART_OF_A_RUN: Pass = Pass::harmless("it is a part of a run, which was judged");

/// Checks objects against the runs that they claim to belong to.
pub struct Fence {
    client: DynamicClient,
    /// firebreak's ServiceAccount, the only user that may create such objects.
    service_account: String,
}

/// Result of checking an object against its run.
#[derive(Debug, Clone, PartialEq, Eq)]
enum FenceResult {
    /// The object is the one that the run injects. It still has to be judged like any other.
    Matches,
    /// The object is the one that the run injects, and was already judged as the run's native
    /// fault.
    AlreadyJudged,
    /// The object does not match the run, for this reason.
    Denied(String),
}

impl Fence {
    /// Creates a fence for a firebreak installation in `namespace`.
    #[must_use]
    pub(crate) fn new(client: Client, namespace: &str) -> Self {
        Self {
            client: DynamicClient::new(client),
            service_account: crate::admit::account(namespace),
        }
    }

    pub(crate) fn account(&self) -> &str {
        &self.service_account
    }

    /// Returns the verdict on the creation of an object that claims to belong to a run, or `None`
    /// if the request is to be judged normally.
    pub(crate) async fn verdict(&self, request: &Request) -> Option<Verdict> {
        let is_firebreak = request.user.name == self.service_account;
        if is_firebreak && is_native_dry_run(request) {
            let reason = "dry run of a native fault that firebreak has already judged";
            return Some(Verdict::passed(request, Pass::harmless(reason)));
        }
        let object = claiming_object(request)?;
        let result = if is_firebreak {
            let checked = within(REQUEST_TIMEOUT, Box::pin(self.check(object))).await;
            checked.unwrap_or_else(|_| {
                FenceResult::Denied("failed to read its run in time".to_owned())
            })
        } else {
            FenceResult::Denied(format!(
                "objects of a run can be created only by {}",
                self.service_account
            ))
        };
        match result {
            FenceResult::Matches => None,
            FenceResult::AlreadyJudged => Some(Verdict::passed(request, PART_OF_A_RUN)),
            FenceResult::Denied(reason) => {
                Some(judge::deny_always(request, Reason::NotOfItsRun, LABELS_FIELD, &reason))
            }
        }
    }

    /// Returns the verdict on firebreak's removal of a pod for a run. The run was judged as a whole,
    /// with its Exemptions, which the request for one pod does not show.
    pub(crate) async fn removal_verdict(&self, request: &Request) -> Option<Verdict> {
        let target = &request.target;
        let is_removal = target.kind == "Eviction"
            || target.kind == "Pod" && request.operation == Operation::Delete;
        if !is_removal || request.user.name != self.service_account {
            return None;
        }
        if request.dry_run {
            let reason = "dry run of a native fault, which firebreak judges as a run";
            return Some(Verdict::passed(request, Pass::harmless(reason)));
        }
        let kind = kind_ref(GROUP, VERSION, RUN_KIND, "");
        let runs = within(REQUEST_TIMEOUT, self.client.list(&kind, "", Consistency::Latest))
            .await
            .ok()?
            .ok()?;
        runs.into_iter()
            .filter_map(|run| StoredRun::read(run).ok())
            .filter(|run| run.status.phase == RunPhase::Injecting)
            .flat_map(|run| run.status.pinned.unwrap_or_default())
            .any(|pod| pod.namespace == target.namespace && pod.name == target.name)
            .then(|| Verdict::passed(request, PART_OF_A_RUN))
    }

    async fn check(&self, object: &Object) -> FenceResult {
        let it = object.reference();
        let namespace = object.annotation(RUN_NAMESPACE_ANNOTATION).unwrap_or(&it.namespace);
        let name = object.label(pin::RUN_LABEL).unwrap_or(&it.name);
        match self.client.get(&firebreak_ref(RUN_KIND, namespace, name)).await {
            Ok(Some(run)) => match StoredRun::read(run) {
                Ok(run) => check_against_run(object, &run),
                Err(problem) => FenceResult::Denied(format!(
                    "failed to parse the ExperimentRun of this object: {problem}"
                )),
            },
            Ok(None) => {
                FenceResult::Denied(format!("ExperimentRun {namespace}/{name} does not exist"))
            }
            Err(error) => FenceResult::Denied(format!(
                "failed to get the ExperimentRun of this object: {error}"
            )),
        }
    }
}

/// Whether the request is a dry run of a native fault ahead of its injection, which has no effect.
fn is_native_dry_run(request: &Request) -> bool {
    let object = request.object.as_ref().filter(|_| request.dry_run);
    object.is_some_and(|it| is_native_kind(it) && it.annotation(FENCE_ANNOTATION).is_some())
}

/// Whether runs create this kind for native faults, which are judged as faults and not as objects.
fn is_native_kind(object: &Object) -> bool {
    object.is("networking.k8s.io", "NetworkPolicy") || object.is("batch", "Job")
}

/// Whether `object` contains everything in `expected`. The API server adds defaults for omitted
/// fields.
fn covers(object: &Value, expected: &Value) -> bool {
    match (object, expected) {
        (Value::Object(object), Value::Object(expected)) => {
            expected.iter().all(|(name, expected)| {
                let same = if name == "limits" { has_same_limits } else { covers };
                object.get(name).is_some_and(|it| same(it, expected))
            })
        }
        (Value::Array(object), Value::Array(expected)) => {
            object.len() == expected.len()
                && object.iter().zip(expected).all(|(it, expected)| covers(it, expected))
        }
        _ => object == expected,
    }
}

/// Whether the same resources are limited. Quantities are ignored: the API server normalizes them,
/// such as `1000m` to `1`, and no verdict depends on them.
fn has_same_limits(object: &Value, expected: &Value) -> bool {
    let expected = expected.as_object().into_iter();
    let mut names = expected.flat_map(serde_json::Map::keys);
    names.all(|name| object.get(name).is_some())
}

/// Returns the object being created if it claims to belong to a run. Excludes dry runs, which have
/// no effect, and objects that a controller derives from one that was judged: Litmus copies all
/// labels of a ChaosEngine to its Job, its pods and its ChaosResult, but no annotations.
fn claiming_object(request: &Request) -> Option<&Object> {
    let creates = request.operation == Operation::Create && request.subresource.is_empty();
    let object = request.object.as_ref().filter(|_| creates && !request.dry_run)?;
    let fenced = object.annotation(FENCE_ANNOTATION).is_some();
    let is_derived = object.is("batch", "Job") || object.is("litmuschaos.io", "ChaosResult");
    let of_engine = is_derived && !fenced;
    let claims = object.label(RUN_UID_LABEL).is_some() || fenced;
    (claims && !of_engine && !object.is("", "Pod")).then_some(object)
}

fn check_against_run(object: &Object, run: &StoredRun) -> FenceResult {
    let status = &run.status;
    let deny = |reason: &str| FenceResult::Denied(format!("{} {reason}", run.object.reference()));
    let Some(recorded) = &status.chaos_object else {
        return deny("has no chaos object");
    };
    if object.label(RUN_UID_LABEL) != Some(run.uid()) {
        return deny("does not have the UID in the object's label");
    }
    if status.phase != RunPhase::Injecting {
        return FenceResult::Denied(format!(
            "{} is in phase {:?}, expected Injecting",
            run.object.reference(),
            status.phase
        ));
    }
    if status.fence.is_none() || object.annotation(FENCE_ANNOTATION) != status.fence.as_deref() {
        return deny("has a different fence token");
    }
    if recorded.uid.is_some() {
        return deny("has already created its chaos object");
    }
    if chaos_object_ref(recorded) != *object.reference() {
        return deny("creates a different chaos object");
    }
    let is_template = run.experiment().is_some_and(|frozen| frozen.template.is_some());
    if is_template || !is_native_kind(object) {
        return FenceResult::Matches;
    }
    let [actual, expected] = [object.value(), &recorded.object].map(|it| it.get("spec"));
    if actual.zip(expected).is_some_and(|(actual, expected)| covers(actual, expected)) {
        FenceResult::AlreadyJudged
    } else {
        deny("creates this object with a different spec")
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::request::User;

    fn chaos(kind: &str) -> Value {
        let api = match kind {
            "NetworkPolicy" => "networking.k8s.io/v1",
            "Pod" => "v1",
            _ => "chaos-mesh.org/v1alpha1",
        };
        json!({"apiVersion": api, "kind": kind,
            "metadata": {"name": "drill-1", "namespace": "db", "labels": {"firebreak.dev/run": "drill-1", RUN_UID_LABEL: "u"},
                "annotations": {FENCE_ANNOTATION: "f"}},
            "spec": {"action": "pod-kill"}})
    }

    fn run(kind: &str, change: &Value) -> StoredRun {
        let recorded = chaos(kind);
        let mut status = json!({"phase": "Injecting", "fence": "f", "chaosObject": {
            "apiVersion": recorded["apiVersion"], "kind": kind, "namespace": "db", "name": "drill-1",
            "object": recorded}});
        for (key, value) in change.as_object().unwrap() {
            status[key] = value.clone();
        }
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-1", "namespace": "db", "uid": "u"},
            "spec": {"experiment": "drill"}, "status": status});
        StoredRun::read(Object::new(value).unwrap()).unwrap()
    }

    fn object(value: Value) -> Object {
        Object::new(value).unwrap()
    }

    #[test]
    fn object_passes_only_while_its_run_is_injecting() {
        let fits = |change: Value| {
            check_against_run(&object(chaos("PodChaos")), &run("PodChaos", &change))
                == FenceResult::Matches
        };
        assert!(fits(json!({})));
        assert!(!fits(json!({"phase": "Reserving"})));
        assert!(!fits(json!({"phase": "Active"})));
        assert!(!fits(json!({"fence": "g"})));
        assert!(!fits(json!({"fence": null})));
        assert!(!fits(json!({"chaosObject": null})));
    }

    #[test]
    fn object_that_differs_from_the_run_status_is_denied() {
        let mut other = chaos("PodChaos");
        other["metadata"]["name"] = json!("drill-2");
        let result = check_against_run(&object(other), &run("PodChaos", &json!({})));
        assert!(matches!(result, FenceResult::Denied(_)), "{result:?}");
        let mut job = chaos("Job");
        job["apiVersion"] = json!("batch/v1");
        job["spec"]["limits"] = json!({"cpu": "1000m"});
        let mut of_job = run("PodChaos", &json!({}));
        let recorded = of_job.status.chaos_object.as_mut().unwrap();
        (recorded.api_version, recorded.kind) = ("batch/v1".to_owned(), "Job".to_owned());
        recorded.object = job.clone();
        // The API server adds defaults for omitted fields.
        job["spec"]["suspend"] = json!(false);
        job["spec"]["limits"] = json!({"cpu": "1"});
        assert_eq!(check_against_run(&object(job.clone()), &of_job), FenceResult::AlreadyJudged);
        let mut unlimited = job.clone();
        unlimited["spec"]["limits"] = json!({});
        assert!(matches!(check_against_run(&object(unlimited), &of_job), FenceResult::Denied(_)));
        job["spec"]["action"] = json!("all");
        assert!(matches!(check_against_run(&object(job), &of_job), FenceResult::Denied(_)));
        let policy = run("NetworkPolicy", &json!({}));
        assert_eq!(
            check_against_run(&object(chaos("NetworkPolicy")), &policy),
            FenceResult::AlreadyJudged
        );
        let mut wider = chaos("NetworkPolicy");
        wider["spec"] = json!({"podSelector": {}});
        let result = check_against_run(&object(wider), &policy);
        assert!(matches!(result, FenceResult::Denied(_)), "{result:?}");
    }

    #[test]
    fn object_that_claims_no_run_is_judged_normally() {
        let request = |value: Value| Request::create(object(value), User::named("jane"));
        assert!(claiming_object(&request(chaos("PodChaos"))).is_some());
        assert!(claiming_object(&request(chaos("Pod"))).is_none());
        let mut job = chaos("Job");
        job["apiVersion"] = json!("batch/v1");
        assert!(claiming_object(&request(job.clone())).is_some());
        job["metadata"]["annotations"] = json!({});
        assert!(claiming_object(&request(job)).is_none());
        let mut result = chaos("ChaosResult");
        result["apiVersion"] = json!("litmuschaos.io/v1alpha1");
        result["metadata"]["annotations"] = json!({});
        assert!(claiming_object(&request(result)).is_none());
        let mut dry = request(chaos("PodChaos"));
        dry.dry_run = true;
        assert!(claiming_object(&dry).is_none() && !is_native_dry_run(&dry));
        let mut partition = request(chaos("NetworkPolicy"));
        assert!(!is_native_dry_run(&partition));
        partition.dry_run = true;
        assert!(is_native_dry_run(&partition));
        let mut plain = chaos("PodChaos");
        plain["metadata"] = json!({"name": "it", "namespace": "db"});
        assert!(claiming_object(&request(plain)).is_none());
    }
}
