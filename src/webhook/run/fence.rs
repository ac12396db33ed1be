//! The fence: an object that claims to belong to a run can be created only while that run is
//! injecting it. The run is read from etcd, not from a cache, so that a replica that was stalled
//! cannot inject for a run that has moved on.

use kube::Client;
use serde_json::Value;

use crate::judge::{self, Verdict};
use crate::k8s::dynamic::Reach;
use crate::k8s::stored_runs::{RUN, Stored, own, reference};
use crate::object::Object;
use crate::policy::Reason;
use crate::request::{Operation, Request};
use crate::run::pin;
use crate::run::pin::{FENCE, RUN_NAMESPACE, RUN_UID};
use crate::run::spec::status::PhaseWord;

/// Field path of the label that names the run of an object.
const FIELD: &str = "metadata.labels";

/// Checks objects against the runs that they claim to belong to.
pub struct Fence {
    reach: Reach,
    /// firebreak's ServiceAccount, the only user that may create such objects.
    account: String,
}

/// Result of checking an object against its run.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Said {
    /// The object is the one that the run injects. It still has to be judged like any other.
    Fits,
    /// The object is the one that the run injects, and was already judged as the run's native
    /// fault.
    Judged,
    /// The object does not match the run, for this reason.
    Refused(String),
}

impl Fence {
    /// Creates a fence for a firebreak installation in `namespace`.
    #[must_use]
    pub fn new(client: Client, namespace: &str) -> Self {
        Self {
            reach: Reach::new(client),
            account: crate::k8s::account(namespace),
        }
    }

    /// Returns the verdict on the creation of an object that claims to belong to a run, or `None`
    /// if the request is to be judged normally.
    pub async fn verdict(&self, request: &Request) -> Option<Verdict> {
        let own = request.user.name == self.account;
        if own && is_tried(request) {
            let why = "dry run of a native fault that firebreak has already judged";
            return Some(Verdict::passed(request, why));
        }
        let object = claimed(request)?;
        let said = if own {
            Box::pin(self.said(object)).await
        } else {
            Said::Refused(format!(
                "objects of a run can be created only by {}",
                self.account
            ))
        };
        match said {
            Said::Fits => None,
            Said::Judged => Some(Verdict::passed(
                request,
                "the object belongs to a run that was already judged",
            )),
            Said::Refused(why) => Some(judge::forbid(request, Reason::NotOfItsRun, FIELD, &why)),
        }
    }

    async fn said(&self, object: &Object) -> Said {
        let it = object.reference();
        let place = object.annotation(RUN_NAMESPACE).unwrap_or(&it.namespace);
        let name = object.label(pin::RUN).unwrap_or(&it.name);
        match self.reach.get(&own(RUN, (place, name))).await {
            Ok(Some(run)) => match Stored::read(run) {
                Ok(run) => said(object, &run),
                Err(problem) => Said::Refused(format!(
                    "failed to parse the ExperimentRun of this object: {problem}"
                )),
            },
            Ok(None) => Said::Refused(format!("ExperimentRun {place}/{name} does not exist")),
            Err(failure) => Said::Refused(format!(
                "failed to get the ExperimentRun of this object: {failure}"
            )),
        }
    }
}

/// Whether the request is a dry run of a native fault ahead of its injection, which has no effect.
fn is_tried(request: &Request) -> bool {
    let object = request.object.as_ref().filter(|_| request.dry_run);
    object.is_some_and(|it| is_of_native(it) && it.annotation(FENCE).is_some())
}

/// Whether runs create this kind for native faults, which are judged as faults and not as objects.
fn is_of_native(object: &Object) -> bool {
    object.is("networking.k8s.io", "NetworkPolicy") || object.is("batch", "Job")
}

/// Whether `object` contains everything in `expected`. The API server adds defaults for omitted
/// fields.
fn covers(object: &Value, asked: &Value) -> bool {
    match (object, asked) {
        (Value::Object(object), Value::Object(asked)) => asked.iter().all(|(name, asked)| {
            let same = if name == "limits" { limits } else { covers };
            object.get(name).is_some_and(|it| same(it, asked))
        }),
        (Value::Array(object), Value::Array(asked)) => {
            object.len() == asked.len()
                && object
                    .iter()
                    .zip(asked)
                    .all(|(it, asked)| covers(it, asked))
        }
        _ => object == asked,
    }
}

/// Whether the same resources are limited. Quantities are ignored: the API server normalizes them,
/// such as `1000m` to `1`, and no verdict depends on them.
fn limits(object: &Value, asked: &Value) -> bool {
    let asked = asked.as_object().into_iter();
    let mut names = asked.flat_map(serde_json::Map::keys);
    names.all(|name| object.get(name).is_some())
}

/// Returns the object being created if it claims to belong to a run. Excludes dry runs, which have
/// no effect, and objects that a controller derives from one that was judged: Litmus copies all
/// labels of a ChaosEngine to its Job, but no annotations.
fn claimed(request: &Request) -> Option<&Object> {
    let creates = request.operation == Operation::Create && request.subresource.is_empty();
    let object = request
        .object
        .as_ref()
        .filter(|_| creates && !request.dry_run)?;
    let fenced = object.annotation(FENCE).is_some();
    let of_engine = object.is("batch", "Job") && !fenced;
    let claims = object.label(RUN_UID).is_some() || fenced;
    (claims && !of_engine && !object.is("", "Pod")).then_some(object)
}

fn said(object: &Object, run: &Stored) -> Said {
    let status = &run.status;
    let refused = |why: &str| Said::Refused(format!("{} {why}", run.object.reference()));
    let Some(made) = &status.chaos_object else {
        return refused("has no chaos object");
    };
    if object.label(RUN_UID) != Some(run.uid()) {
        return refused("does not have the UID in the object's label");
    }
    if status.phase != PhaseWord::Injecting {
        return Said::Refused(format!(
            "{} is in phase {:?}, expected Injecting",
            run.object.reference(),
            status.phase
        ));
    }
    if status.fence.is_none() || object.annotation(FENCE) != status.fence.as_deref() {
        return refused("has a different fence token");
    }
    if made.uid.is_some() {
        return refused("has already created its chaos object");
    }
    if reference(made) != *object.reference() {
        return refused("creates a different chaos object");
    }
    if !is_of_native(object) {
        return Said::Fits;
    }
    let [is, asked] = [object.value(), &made.object].map(|it| it.get("spec"));
    if is.zip(asked).is_some_and(|(is, asked)| covers(is, asked)) {
        Said::Judged
    } else {
        refused("creates this object with a different spec")
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::request::User;

    fn chaos(kind: &str) -> Value {
        let api = match kind {
            "NetworkPolicy" => "networking.k8s.io/v1",
            "Pod" => "v1",
            _ => "chaos-mesh.org/v1alpha1",
        };
        json!({"apiVersion": api, "kind": kind,
            "metadata": {"name": "drill-1", "namespace": "db", "labels": {"firebreak.dev/run": "drill-1", RUN_UID: "u"},
                "annotations": {FENCE: "f"}},
            "spec": {"action": "pod-kill"}})
    }

    fn run(kind: &str, change: &Value) -> Stored {
        let made = chaos(kind);
        let mut status = json!({"phase": "Injecting", "fence": "f", "chaosObject": {
            "apiVersion": made["apiVersion"], "kind": kind, "namespace": "db", "name": "drill-1",
            "object": made}});
        for (key, value) in change.as_object().unwrap() {
            status[key] = value.clone();
        }
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-1", "namespace": "db", "uid": "u"},
            "spec": {"experiment": "drill"}, "status": status});
        Stored::read(Object::new(value).unwrap()).unwrap()
    }

    fn object(value: Value) -> Object {
        Object::new(value).unwrap()
    }

    #[test]
    fn only_what_a_run_injects_now_gets_through() {
        let fits = |change: Value| {
            said(&object(chaos("PodChaos")), &run("PodChaos", &change)) == Said::Fits
        };
        assert!(fits(json!({})));
        assert!(!fits(json!({"phase": "Reserving"})));
        assert!(!fits(json!({"phase": "Active"})));
        assert!(!fits(json!({"fence": "g"})));
        assert!(!fits(json!({"fence": null})));
        assert!(!fits(json!({"chaosObject": null})));
    }

    #[test]
    fn what_the_run_did_not_write_down_is_another_object() {
        let mut other = chaos("PodChaos");
        other["metadata"]["name"] = json!("drill-2");
        let said_to = said(&object(other), &run("PodChaos", &json!({})));
        assert!(matches!(said_to, Said::Refused(_)), "{said_to:?}");
        let mut job = chaos("Job");
        job["apiVersion"] = json!("batch/v1");
        job["spec"]["limits"] = json!({"cpu": "1000m"});
        let mut of_job = run("PodChaos", &json!({}));
        let made = of_job.status.chaos_object.as_mut().unwrap();
        (made.api_version, made.kind) = ("batch/v1".to_owned(), "Job".to_owned());
        made.object = job.clone();
        // The API server adds defaults for omitted fields.
        job["spec"]["suspend"] = json!(false);
        job["spec"]["limits"] = json!({"cpu": "1"});
        assert_eq!(said(&object(job.clone()), &of_job), Said::Judged);
        let mut free = job.clone();
        free["spec"]["limits"] = json!({});
        assert!(matches!(said(&object(free), &of_job), Said::Refused(_)));
        job["spec"]["action"] = json!("all");
        assert!(matches!(said(&object(job), &of_job), Said::Refused(_)));
        let policy = run("NetworkPolicy", &json!({}));
        assert_eq!(said(&object(chaos("NetworkPolicy")), &policy), Said::Judged);
        let mut wider = chaos("NetworkPolicy");
        wider["spec"] = json!({"podSelector": {}});
        let said_to = said(&object(wider), &policy);
        assert!(matches!(said_to, Said::Refused(_)), "{said_to:?}");
    }

    #[test]
    fn what_does_not_say_that_it_is_of_a_run_is_judged_like_everything_else() {
        let request = |value: Value| Request::create(object(value), User::named("jane"));
        assert!(claimed(&request(chaos("PodChaos"))).is_some());
        assert!(claimed(&request(chaos("Pod"))).is_none());
        let mut job = chaos("Job");
        job["apiVersion"] = json!("batch/v1");
        assert!(claimed(&request(job.clone())).is_some());
        job["metadata"]["annotations"] = json!({});
        assert!(claimed(&request(job)).is_none());
        let mut dry = request(chaos("PodChaos"));
        dry.dry_run = true;
        assert!(claimed(&dry).is_none() && !is_tried(&dry));
        let mut partition = request(chaos("NetworkPolicy"));
        assert!(!is_tried(&partition));
        partition.dry_run = true;
        assert!(is_tried(&partition));
        let mut plain = chaos("PodChaos");
        plain["metadata"] = json!({"name": "it", "namespace": "db"});
        assert!(claimed(&request(plain)).is_none());
    }
}
