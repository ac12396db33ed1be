//! Reader for Pods and the workloads that create them. Several readers apply to each, because its
//! behaviour depends on its labels and on the commands in its containers.

use serde_json::Value;

use super::{
    Action, Experiment, Fault, FaultTarget, Note, ReadResult, Recurrence, ReferencedObjects, Tool,
    Unreadable, chaoskube, krkn, kube_monkey, litmus, raw,
};
use crate::base::object::{Field, Object};

/// A reader of one aspect of a workload. Returns `None` if that aspect is absent.
type WorkloadReader = fn(&Object, &ReferencedObjects) -> ReadResult;

/// All readers that may find chaos in a workload. Their results are merged.
const WORKLOAD_READERS: &[WorkloadReader] =
    &[raw::read_workload, krkn::read, litmus::read_program, kube_monkey::read, chaoskube::read];

/// Path of the pod template, by API group and kind.
const TEMPLATES: &[(&str, &str, &[&str])] = &[
    ("", "Pod", &[]),
    ("", "ReplicationController", &["spec", "template"]),
    ("apps", "DaemonSet", &["spec", "template"]),
    ("apps", "Deployment", &["spec", "template"]),
    ("apps", "ReplicaSet", &["spec", "template"]),
    ("apps", "StatefulSet", &["spec", "template"]),
    ("batch", "Job", &["spec", "template"]),
    ("batch", "CronJob", &["spec", "jobTemplate", "spec", "template"]),
];

/// Reads all chaos in a workload, assuming that it all happens at the same time.
pub(super) fn read(object: &Object, referenced: &ReferencedObjects) -> ReadResult {
    let mut merged: Option<Experiment> = None;
    for reader in WORKLOAD_READERS {
        let found = reader(object, referenced)?;
        merged = match (merged, found) {
            (Some(one), Some(other)) => Some(merge(one, other)),
            (one, other) => one.or(other),
        };
    }
    Ok(merged)
}

/// Whether a workload may be live chaos, regardless of the objects it refers to: it declares itself
/// as chaos, disrupts something while it runs, or cannot be read.
#[must_use]
pub(crate) fn may_be_live(object: &Object) -> bool {
    let labelled = raw::is_marked(object);
    let acts = |it: &Experiment| runs_once(object) && it.faults.iter().any(is_active_fault);
    labelled
        || match read(object, ReferencedObjects::NONE) {
            Ok(found) => found.is_some_and(|it| it.declared || acts(&it)),
            Err(_) => true,
        }
}

/// Returns true if the audit needs the commands of a workload: they are evidence or a suspicion. A workload with an owner
/// is audited through that owner.
pub(crate) fn runs_for_audit(object: &Object) -> bool {
    let is_found = |read: ReadResult| {
        read.ok().flatten().is_some_and(|it| it.faults.iter().any(is_active_fault))
    };
    object.controller().is_none()
        && is_workload(object)
        && raw::has_known_container(object)
        && (is_found(raw::read_workload(object, ReferencedObjects::NONE))
            || is_found(raw::read_suspicion(object, ReferencedObjects::NONE)))
}

/// Whether an object is a CronJob that mounts a PVC for writing.
pub(crate) fn writes_to_claim(object: &Object) -> bool {
    object.is("batch", "CronJob") && has_mount(raw::read_suspicion(object, ReferencedObjects::NONE))
}

/// Whether an object is a CronJob whose commands erase a PVC.
pub(crate) fn erases_claim(object: &Object) -> bool {
    object.is("batch", "CronJob") && has_mount(raw::read_workload(object, ReferencedObjects::NONE))
}

fn has_mount(read: ReadResult) -> bool {
    read.ok().flatten().is_some_and(|experiment| !experiment.faults.iter().all(is_active_fault))
}

/// Whether an object runs to completion and is itself responsible for its commands: a Job, or a Pod
/// without a controller.
#[must_use]
pub(crate) fn runs_once(object: &Object) -> bool {
    object.is("batch", "Job") || object.is("", "Pod") && object.controller().is_none()
}

/// Whether a fault of a workload is an action. Mounting a PVC is not, because the workload may
/// never touch it.
#[must_use]
pub(crate) fn is_active_fault(fault: &Fault) -> bool {
    fault.action != Action::DiskCorruption || !matches!(fault.aim, FaultTarget::Pods(_))
}

/// Merges two experiments that run at the same time.
pub(super) fn merge(one: Experiment, other: Experiment) -> Experiment {
    let gap = |recurrence: &Recurrence| recurrence.shortest_gap;
    Experiment {
        faults: concat::<Fault>(one.faults, other.faults),
        notes: concat::<Note>(one.notes, other.notes),
        refusals: concat::<Unreadable>(one.refusals, other.refusals),
        // Only one schedule can be reported. Each fault's overlap already reflects its own.
        schedule: one.schedule.into_iter().chain(other.schedule).min_by_key(gap),
        // Prefer the tool whose runs do not pass through admission.
        tool: if other.tool.runs_are_objects() { one.tool } else { other.tool },
        dormant: one.dormant && other.dormant,
        declared: one.declared || other.declared,
        ..one
    }
}

fn concat<T>(mut some: Vec<T>, more: Vec<T>) -> Vec<T> {
    some.extend(more);
    some
}

/// Whether an object is a Pod or creates Pods.
#[must_use]
pub(crate) fn is_workload(object: &Object) -> bool {
    template(object).is_some()
}

/// Returns the metadata and spec of the pods that an object runs, or `None` if it runs none.
///
/// A workload scaled to zero runs nothing, and stopping chaos that way must not be denied. When it
/// is scaled up, its pods are judged one by one.
fn running_template(object: &Object) -> Option<Field<'_>> {
    let scaled = object.at(&["spec", "replicas"]);
    let stopped = scaled.and_then(Value::as_u64) == Some(0);
    template(object).filter(|_| !stopped)
}

/// Returns the pod template, or the Pod itself, regardless of the replica count.
fn template(object: &Object) -> Option<Field<'_>> {
    let (_, _, path) = TEMPLATES.iter().find(|(group, kind, _)| object.is(group, kind))?;
    Some(path.iter().fold(object.root(), |field, key| field.get(key)))
}

/// Returns the containers that an object runs. Init containers come first; they may keep running as
/// sidecars.
pub(super) fn containers(object: &Object) -> Result<Vec<Field<'_>>, Unreadable> {
    let Some(template) = running_template(object) else {
        return Ok(Vec::new());
    };
    let pod = template.get("spec");
    let mut containers = pod.get("initContainers").items()?;
    containers.extend(pod.get("containers").items()?);
    Ok(containers)
}

/// Returns an unresolved fault for each container that `predicate` matches.
pub(super) fn unresolved_faults(
    object: &Object,
    description: &str,
    predicate: fn(&Field<'_>) -> bool,
) -> Result<Vec<Fault>, Unreadable> {
    let containers = containers(object)?;
    let running = containers.iter().filter(|it| predicate(it));
    Ok(running.map(|it| Fault::unresolved(it.path(), description)).collect())
}

/// Returns the name of a container's image, without registry, tag and digest.
pub(super) fn image<'a>(container: &Field<'a>) -> &'a str {
    let image = container.peek("image").and_then(Value::as_str);
    let untagged = image.unwrap_or_default().split('@').next();
    let name = untagged.unwrap_or_default().rsplit('/').next();
    name.unwrap_or_default().split(':').next().unwrap_or_default()
}

/// Returns a container's `command` followed by its `args`. Either is ignored unless it is a list of
/// strings.
pub(super) fn command_line<'a>(container: &Field<'a>) -> impl Iterator<Item = &'a str> + use<'a> {
    let lists = ["command", "args"].map(|name| container.peek(name).and_then(Value::as_array));
    let lists = lists.into_iter().flatten();
    let valid = lists.filter(|list| list.iter().all(Value::is_string));
    valid.flatten().filter_map(Value::as_str)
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
    fn results_of_two_readers_are_merged() {
        let experiment = |field: &str, declared: bool| Experiment {
            dormant: !declared,
            declared,
            ..super::experiment(
                &object("apps/v1", "Deployment"),
                Tool::Kubernetes,
                vec![Fault::unresolved(field, "it is code")],
            )
        };
        let both = merge(experiment("a", false), experiment("b", true));
        let fields: Vec<&str> = both.faults.iter().map(|it| it.field.as_str()).collect();
        assert_eq!(fields, ["a", "b"]);
        assert!(both.declared && !both.dormant);
    }

    #[test]
    fn template_path_depends_on_kind() {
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
    fn deployment_does_not_run_once() {
        assert!(runs_once(&object("v1", "Pod")));
        assert!(!runs_once(&object("apps/v1", "Deployment")));
        assert!(is_workload(&object("apps/v1", "Deployment")));
        assert!(!is_workload(&object("v1", "ConfigMap")));
    }

    #[test]
    fn workload_may_be_live_if_it_acts_and_runs_once() {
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
        assert!(!is_live("apps/v1", "Deployment", &json!({"template": {"spec": kill}})));
    }
}
