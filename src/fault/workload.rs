//! Reader for Pods and the workloads that create them. Several readers apply to each, because its
//! behaviour depends on its labels and on the commands in its containers.

use serde_json::Value;

use super::{
    Action, Aim, Experiment, Fault, Note, Reading, Recurrence, Surroundings, Tool, Unreadable,
    chaoskube, krkn, kube_monkey, litmus, raw,
};
use crate::object::{Field, Object};

/// A reader of one aspect of a workload. Returns `None` if that aspect is absent.
type Part = fn(&Object, &Surroundings) -> Reading;

/// All readers that may find chaos in a workload. Their results are merged.
const PARTS: &[Part] = &[
    raw::read_program,
    krkn::read,
    litmus::read_program,
    kube_monkey::read,
    chaoskube::read,
];

/// Path of the pod template, by API group and kind.
const TEMPLATES: &[(&str, &str, &[&str])] = &[
    ("", "Pod", &[]),
    ("", "ReplicationController", &["spec", "template"]),
    ("apps", "DaemonSet", &["spec", "template"]),
    ("apps", "Deployment", &["spec", "template"]),
    ("apps", "ReplicaSet", &["spec", "template"]),
    ("apps", "StatefulSet", &["spec", "template"]),
    ("batch", "Job", &["spec", "template"]),
    (
        "batch",
        "CronJob",
        &["spec", "jobTemplate", "spec", "template"],
    ),
];

/// Reads all chaos in a workload, assuming that it all happens at the same time.
pub(super) fn read(object: &Object, around: &Surroundings) -> Reading {
    let mut joined: Option<Experiment> = None;
    for part in PARTS {
        let found = part(object, around)?;
        joined = match (joined, found) {
            (Some(one), Some(other)) => Some(join(one, other)),
            (one, other) => one.or(other),
        };
    }
    Ok(joined)
}

/// Whether a workload may be live chaos, regardless of the objects it refers to: it declares itself
/// as chaos, disrupts something while it runs, or cannot be read.
#[must_use]
pub fn may_be_live(object: &Object) -> bool {
    let labelled = raw::is_marked(object);
    let acts = |it: &Experiment| runs_once(object) && it.faults.iter().any(strikes);
    labelled
        || match read(object, Surroundings::NONE) {
            Ok(found) => found.is_some_and(|it| it.declared || acts(&it)),
            Err(_) => true,
        }
}

/// Returns true if the audit needs the commands of a workload: they are evidence or a suspicion. A workload with an owner
/// is audited through that owner.
pub(crate) fn runs_for_audit(object: &Object) -> bool {
    let is_found = |read: Reading| {
        read.ok()
            .flatten()
            .is_some_and(|it| it.faults.iter().any(strikes))
    };
    object.controller().is_none()
        && is_workload(object)
        && (is_found(raw::read_program(object, Surroundings::NONE))
            || is_found(raw::read_suspicion(object, Surroundings::NONE)))
}

/// Returns true if the audit needs the volumes of a CronJob: it mounts a PVC for writing.
pub(crate) fn mounts_for_audit(object: &Object) -> bool {
    let read = || raw::read_program(object, Surroundings::NONE);
    object.is("batch", "CronJob") && read().is_ok_and(|it| it.is_some())
}

/// Whether an object runs to completion and is itself responsible for its commands: a Job, or a Pod
/// without a controller.
#[must_use]
pub fn runs_once(object: &Object) -> bool {
    object.is("batch", "Job") || object.is("", "Pod") && object.controller().is_none()
}

/// Whether a fault of a workload is an action. Mounting a PVC is not, because the workload may
/// never touch it.
#[must_use]
pub fn strikes(fault: &Fault) -> bool {
    fault.action != Action::DiskCorruption || !matches!(fault.aim, Aim::Pods(_))
}

/// Merges two experiments that run at the same time.
pub(super) fn join(one: Experiment, other: Experiment) -> Experiment {
    let gap = |recurrence: &Recurrence| recurrence.shortest_gap;
    Experiment {
        faults: joined::<Fault>(one.faults, other.faults),
        notes: joined::<Note>(one.notes, other.notes),
        refusals: joined::<Unreadable>(one.refusals, other.refusals),
        // Only one schedule can be reported. Each fault's overlap already reflects its own.
        schedule: one
            .schedule
            .into_iter()
            .chain(other.schedule)
            .min_by_key(gap),
        // Prefer the tool whose runs do not pass through admission.
        tool: if other.tool.runs_are_objects() {
            one.tool
        } else {
            other.tool
        },
        dormant: one.dormant && other.dormant,
        declared: one.declared || other.declared,
        ..one
    }
}

fn joined<T>(mut some: Vec<T>, more: Vec<T>) -> Vec<T> {
    some.extend(more);
    some
}

/// Whether an object is a Pod or creates Pods.
#[must_use]
pub fn is_workload(object: &Object) -> bool {
    template(object).is_some()
}

/// Returns the metadata and spec of the pods that an object runs, or `None` if it runs none.
///
/// A workload scaled to zero runs nothing, and stopping chaos that way must not be denied. When it
/// is scaled up, its pods are judged one by one.
fn running(object: &Object) -> Option<Field<'_>> {
    let scaled = object.at(&["spec", "replicas"]);
    let stopped = scaled.and_then(Value::as_u64) == Some(0);
    template(object).filter(|_| !stopped)
}

/// Returns the pod template, or the Pod itself, regardless of the replica count.
fn template(object: &Object) -> Option<Field<'_>> {
    let (_, _, path) = TEMPLATES
        .iter()
        .find(|(group, kind, _)| object.is(group, kind))?;
    Some(path.iter().fold(object.root(), |field, key| field.get(key)))
}

/// Returns the containers that an object runs. Init containers come first; they may keep running as
/// sidecars.
pub(super) fn containers(object: &Object) -> Result<Vec<Field<'_>>, Unreadable> {
    let Some(template) = running(object) else {
        return Ok(Vec::new());
    };
    let pod = template.get("spec");
    let mut containers = pod.get("initContainers").items()?;
    containers.extend(pod.get("containers").items()?);
    Ok(containers)
}

/// Returns an unresolved fault for each container that `predicate` matches.
pub(super) fn untold(
    object: &Object,
    what: &str,
    runs_it: fn(&Field<'_>) -> bool,
) -> Result<Vec<Fault>, Unreadable> {
    let containers = containers(object)?;
    let running = containers.iter().filter(|it| runs_it(it));
    Ok(running.map(|it| Fault::untold(it.path(), what)).collect())
}

/// Returns the name of a container's image, without registry, tag and digest.
pub(super) fn image<'a>(container: &Field<'a>) -> &'a str {
    let image = container.get("image").text().ok().flatten();
    let untagged = image.unwrap_or_default().split('@').next();
    let name = untagged.unwrap_or_default().rsplit('/').next();
    name.unwrap_or_default()
        .split(':')
        .next()
        .unwrap_or_default()
}

/// Creates the experiment of an object that declares itself as chaos.
pub(super) fn experiment(object: &Object, tool: Tool, faults: Vec<Fault>) -> Experiment {
    Experiment {
        object: object.reference().clone(),
        tool,
        faults,
        schedule: None,
        notes: Vec::new(),
        refusals: Vec::new(),
        dormant: false,
        declared: true,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn what_two_readers_find_is_joined() {
        let experiment = |field: &str, declared: bool| Experiment {
            dormant: !declared,
            declared,
            ..super::experiment(
                &object("apps/v1", "Deployment"),
                Tool::Kubernetes,
                vec![Fault::untold(field, "it is code")],
            )
        };
        let both = join(experiment("a", false), experiment("b", true));
        let fields: Vec<&str> = both.faults.iter().map(|it| it.field.as_str()).collect();
        assert_eq!(fields, ["a", "b"]);
        assert!(both.declared && !both.dormant);
    }

    #[test]
    fn pods_are_described_where_their_kind_says() {
        let path = |api_version, kind| {
            let object = object(api_version, kind);
            template(&object).map(|field| field.get("spec").path().to_owned())
        };
        assert_eq!(path("v1", "Pod").as_deref(), Some("spec"));
        assert_eq!(
            path("batch/v1", "CronJob").as_deref(),
            Some("spec.jobTemplate.spec.template.spec")
        );
        assert_eq!(path("v1", "Deployment"), None);
    }

    fn object(api_version: &str, kind: &str) -> Object {
        let metadata = json!({"name": "x", "namespace": "db"});
        Object::new(json!({"apiVersion": api_version, "kind": kind, "metadata": metadata})).unwrap()
    }

    #[test]
    fn what_makes_pods_anew_does_not_run_once() {
        assert!(runs_once(&object("v1", "Pod")));
        assert!(!runs_once(&object("apps/v1", "Deployment")));
        assert!(is_workload(&object("apps/v1", "Deployment")));
        assert!(!is_workload(&object("v1", "ConfigMap")));
    }

    #[test]
    fn a_program_may_be_live_where_it_strikes_and_runs_once() {
        let is_live = |api_version: &str, kind: &str, spec: &Value| {
            let mut value = object(api_version, kind).value().clone();
            value["spec"] = json!(spec);
            may_be_live(&Object::new(value).unwrap())
        };
        let kill = json!({"containers": [
            {"name": "c", "image": "kubectl", "command": ["kubectl", "delete", "pod", "pg-0"]}
        ]});
        let mount = json!({
            "containers": [{"name": "c", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}],
            "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-pg-0"}}]
        });
        assert!(is_live("v1", "Pod", &kill));
        assert!(!is_live("v1", "Pod", &mount));
        assert!(!is_live(
            "apps/v1",
            "Deployment",
            &json!({"template": {"spec": kill}})
        ));
    }
}
