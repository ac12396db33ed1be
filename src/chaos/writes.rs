//! Classifies writes to chaos objects: those that inject, those that only update the tool's status
//! records, and those that forge them.
//!
//! Chaos Mesh and Litmus store their records in the objects that users write, without a status
//! subresource. The tool trusts a record: if one is present, the selector is not evaluated at all.

use serde_json::Value;

use super::{
    CHAOS_MESH, Experiment, LITMUS, ReferencedObjects, Unreadable, argo, kube_monkey, unsupported,
};
use crate::base::object::Object;

/// The annotation that pauses an experiment or a Schedule of Chaos Mesh.
pub(crate) const PAUSE: &str = "experiment.chaos-mesh.org/pause";
/// The annotation that makes Chaos Mesh delete an object without recovery.
pub(super) const FORCED_CLEANUP: &str = "chaos-mesh.chaos-mesh.org/cleanFinalizer";
/// The label by which a Chaos Mesh Schedule finds its runs, in any namespace and regardless of
/// their creator. They are paused and resumed with it.
pub(super) const SCHEDULE_LABEL: &str = "managed-by";
const FINALIZERS: &[&str] = &["metadata", "finalizers"];
const RECOVERY_FINALIZER: &str = "chaos-mesh/records";
/// Path at which Chaos Mesh records the target pods of an experiment.
pub(super) const RECORDS: &[&str] = &["status", "experiment", "containerRecords"];
const DESIRED_PHASE: &[&str] = &["status", "experiment", "desiredPhase"];
const ENGINE_STATE: &[&str] = &["spec", "engineState"];
const ENGINE_STATUS: &[&str] = &["status", "engineStatus"];
const SCHEDULE_STATE: &[&str] = &["spec", "scheduleState"];
/// The label by which Litmus finds the objects to stop. It is on everything that Litmus creates for
/// an engine.
pub(crate) const STOP_LABEL: &str = "chaosUID";
/// The finalizer with which Litmus aborts an engine before it is deleted.
pub(super) const ABORT_FINALIZER: &str = "chaosengine.litmuschaos.io/finalizer";

/// API group and spec field that stop a workload when set to zero or true.
const SUSPEND_FIELDS: &[(&str, &str)] = &[
    ("", "replicas"),
    ("apps", "replicas"),
    ("batch", "parallelism"),
    ("batch", "suspend"),
    (unsupported::DATADOG, "paused"),
];

/// Kinds that Chaos Mesh writes for its own use. Written manually, they inject without a selector.
pub(crate) const INTERNAL: &[&str] =
    &["PodNetworkChaos", "PodIOChaos", "PodHttpChaos", "WorkflowNode"];

/// Spec fields of internal objects that list the faults and their targets.
pub(super) const RULE_FIELDS: &[&str] = &["actions", "ipsets", "iptables", "rules", "tcs"];

/// Whether only its tool is meant to write this object.
#[must_use]
pub(crate) fn is_internal(object: &Object) -> bool {
    let reference = object.reference();
    reference.group == CHAOS_MESH && INTERNAL.contains(&reference.kind.as_str())
}

/// Returns an error if a new object has a status that would make its tool skip the selector. The
/// empty values that the tool's own mutating webhook adds are ignored.
#[must_use]
pub(crate) fn forged_status(object: &Object) -> Option<Unreadable> {
    if engine_is_active(object)
        && let Some(value) = non_empty_at(object, ENGINE_STATUS)
    {
        let found = format!("a manually written status ({value})");
        let expected = "a ChaosEngine without status";
        return Some(Unreadable::new("status.engineStatus", found, expected));
    }
    if object.reference().group != CHAOS_MESH {
        return None;
    }
    [(RECORDS, "records"), (DESIRED_PHASE, "a desired phase")].into_iter().find_map(
        |(path, description)| {
            let value = non_empty_at(object, path)?;
            Some(Unreadable::new(
                path.join("."),
                format!("{description} set manually ({value})"),
                "an object without status",
            ))
        },
    )
}

/// Returns an error for a change of records that only the tool may make. The tool would select
/// again, or hit the pods that the records name.
#[must_use]
pub(crate) fn forged_change(old: &Object, new: &Object) -> Option<Unreadable> {
    let label = new.label(STOP_LABEL);
    if new.is(LITMUS, "ChaosEngine") && label.is_some() && label != old.label(STOP_LABEL) {
        return Some(Unreadable::new(
            "metadata.labels.chaosUID",
            format!("\"{}\" set manually", label.unwrap_or_default()),
            "no such label, because it prevents stopping the ChaosEngine",
        ));
    }
    if old.reference().group != CHAOS_MESH || old.at(RECORDS) == new.at(RECORDS) {
        return None;
    }
    Some(Unreadable::new(
        "status.experiment.containerRecords",
        "records changed manually, which injects the experiment again",
        "unchanged records, or a new object with a new name",
    ))
}

/// Whether an update that leaves the spec unchanged lets an experiment act: it is resumed or about
/// to be, it runs again, its fault is about to be orphaned, or a workload opts in to chaos.
#[must_use]
pub(crate) fn arms(old: &Object, new: &Object) -> bool {
    match old.reference().group.as_str() {
        CHAOS_MESH => {
            let unpaused = is_paused(old) && !is_paused(new);
            let finalizer_removed =
                has_finalizer(old, RECOVERY_FINALIZER) && !has_finalizer(new, RECOVERY_FINALIZER);
            let skips_recovery =
                has_forced_cleanup(new) && !has_forced_cleanup(old) || finalizer_removed;
            let orphaned = skips_recovery && has_injected_fault(new);
            unpaused || orphaned || is_adopted_by_schedule(old, new)
        }
        LITMUS => {
            let orphaned = has_finalizer(old, ABORT_FINALIZER)
                && !has_finalizer(new, ABORT_FINALIZER)
                && engine_is_running(new);
            // An active engine whose status is set to finished is run again, even if it never
            // stopped.
            let keeps_running = engine_is_running(old) && engine_is_running(new);
            orphaned || engine_is_active(new) && !keeps_running
        }
        "apps" => kube_monkey::enrols(old, new),
        _ => false,
    }
}

/// Whether an update stops an experiment. For a ChaosEngine, the update must not also change
/// `status.engineStatus`, which would forge its state. Other changes are judged when the experiment
/// is resumed.
#[must_use]
pub(crate) fn stops(old: &Object, new: &Object) -> bool {
    if new.reference().group == argo::GROUP {
        return halts(old, new);
    }
    let has_value = |path: &[&str], keyword: &str| string_at(new, path) == Some(keyword);
    let status_unchanged = old.at(ENGINE_STATUS) == new.at(ENGINE_STATUS);
    new.is(LITMUS, "ChaosEngine") && has_value(ENGINE_STATE, "stop") && status_unchanged
        || new.is(LITMUS, "ChaosSchedule") && has_value(SCHEDULE_STATE, "halt")
        || is_internal(new) && only_removes_rules(old, new)
        || [unsupported::CHAOSMETA, unsupported::CHAOSMETA_LEGACY]
            .contains(&new.reference().group.as_str())
            && has_value(&["spec", "targetPhase"], "recover")
}

/// Whether an update only removes rules.
fn only_removes_rules(old: &Object, new: &Object) -> bool {
    let rules = |object: &Object, list: &str| {
        let rules = object.at(&["spec", list]).and_then(Value::as_array);
        rules.cloned().unwrap_or_default()
    };
    let adds_none = |&list: &&str| {
        let existing = rules(old, list);
        rules(new, list).iter().all(|rule| existing.contains(rule))
    };
    let changes = old.at(&["spec"]) != new.at(&["spec"]);
    changes && changes_only(RULE_FIELDS, old, new) && RULE_FIELDS.iter().all(adds_none)
}

/// Whether an update only suspends a workload or scales it to zero. When it is resumed, its spec or
/// its pods are judged.
#[must_use]
pub(crate) fn only_suspends(old: &Object, new: &Object) -> bool {
    let group = new.reference().group.as_str();
    let is_suspending = |value: &Value| value.as_bool() == Some(true) || value.as_u64() == Some(0);
    let suspends = |(of, key): &&(&str, &str)| {
        let value = new.at(&["spec", *key]);
        *of == group && value.is_some_and(is_suspending)
    };
    let mut rows = SUSPEND_FIELDS.iter().filter(suspends);
    rows.any(|(_, key)| changes_only(&[*key], old, new)) && !arms(old, new)
}

/// Whether an update by a tool's ServiceAccount may be the injection or recovery of a fault that
/// was already judged: a change of a pod's image, a node's taints or a replica count.
#[must_use]
pub(crate) fn executes_fault(old: &Object, new: &Object) -> bool {
    let scales = new.reference().group == "apps" && changes_only(&["replicas"], old, new);
    new.is("", "Pod") || new.is("", "Node") || scales && !arms(old, new)
}

/// Whether an update by the controller that stores its state in an object starts nothing new.
/// Litmus stops engines and drops unknown fields from their specs, which does not change what they
/// do. Spec changes by other tools' controllers are assumed to be their own.
#[must_use]
pub(crate) fn is_bookkeeping(old: &Object, new: &Object) -> bool {
    let is_other_tool = new.reference().group != LITMUS;
    // A ChaosExperiment has no faults of its own, whatever it makes engines do, and Litmus stores
    // no state in it.
    let same_faults =
        || !new.is(LITMUS, "ChaosExperiment") && read_without_notes(old) == read_without_notes(new);
    is_other_tool || old.at(&["spec"]) == new.at(&["spec"]) || is_stopped(new) || same_faults()
}

/// Whether a Litmus object is stopped, so that it starts nothing.
fn is_stopped(object: &Object) -> bool {
    let halted = matches!(string_at(object, SCHEDULE_STATE), Some("halt" | "complete"));
    object.is(LITMUS, "ChaosEngine") && string_at(object, ENGINE_STATE) == Some("stop")
        || object.is(LITMUS, "ChaosSchedule") && halted
}

/// Reads the experiment of an object without its referenced objects, and drops the notes.
pub(super) fn read_without_notes(object: &Object) -> Result<Option<Experiment>, Unreadable> {
    let read = super::read(object, ReferencedObjects::NONE)?;
    Ok(read.map(|it| Experiment { notes: Vec::new(), ..it }))
}

/// Whether Litmus is still running an engine or would start it immediately, regardless of its
/// status. An engine that is stopped while running continues until the operator has found all its
/// objects.
#[must_use]
pub(crate) fn engine_is_busy(object: &Object) -> bool {
    let is_engine = object.is(LITMUS, "ChaosEngine");
    is_engine
        && (engine_is_active(object) || string_at(object, ENGINE_STATUS) == Some("initialized"))
}

/// Whether an update only shuts down or suspends a workflow.
fn halts(old: &Object, new: &Object) -> bool {
    let ends = string_at(new, &["spec", "shutdown"]).is_some_and(|keyword| !keyword.is_empty());
    let waits = new.at(&["spec", "suspend"]) == Some(&Value::Bool(true));
    (ends || waits) && changes_only(&["shutdown", "suspend"], old, new)
}

/// Whether an update changes no spec fields other than `keys`.
fn changes_only(keys: &[&str], old: &Object, new: &Object) -> bool {
    let rest = |object: &Object| {
        let mut spec = object.value().get("spec").cloned().unwrap_or_default();
        if let Some(spec) = spec.as_object_mut() {
            spec.retain(|key, _| !keys.contains(&key.as_str()));
        }
        spec
    };
    rest(old) == rest(new)
}

/// Whether an object has the Chaos Mesh pause annotation.
#[must_use]
pub(crate) fn is_paused(object: &Object) -> bool {
    object.annotation(PAUSE) == Some("true")
}

/// Whether a paused experiment is attached to a Schedule, which can resume it without it being
/// judged.
fn is_adopted_by_schedule(old: &Object, new: &Object) -> bool {
    let owner = new.label(SCHEDULE_LABEL);
    let changes = owner.is_some() && owner != old.label(SCHEDULE_LABEL);
    changes && is_paused(new) && new.reference().kind != "Schedule"
}

/// Whether an experiment is paused until it is resumed by a Schedule that did not create it.
/// Resuming a Schedule is judged only on the runs that it creates, not on other objects with its
/// label.
#[must_use]
pub(crate) fn awaits_schedule(object: &Object) -> bool {
    let reference = object.reference();
    let is_experiment = reference.group == CHAOS_MESH && reference.kind != "Schedule";
    let is_run = object.controller().is_some();
    is_experiment && !is_run && is_paused(object) && object.label(SCHEDULE_LABEL).is_some()
}

fn has_forced_cleanup(object: &Object) -> bool {
    object.annotation(FORCED_CLEANUP) == Some("forced")
}

/// Whether the object has this finalizer, so that the tool recovers before the object is deleted.
fn has_finalizer(object: &Object, finalizer: &str) -> bool {
    let finalizers = object.at(FINALIZERS).and_then(Value::as_array);
    finalizers.is_some_and(|all| all.iter().any(|it| it.as_str() == Some(finalizer)))
}

fn has_injected_fault(object: &Object) -> bool {
    let records = object.at(RECORDS).and_then(Value::as_array);
    let live = |record: &Value| record.get("phase").and_then(Value::as_str) != Some("Not Injected");
    records.is_some_and(|records| records.iter().any(live))
}

fn engine_is_active(object: &Object) -> bool {
    let is_engine = object.is(LITMUS, "ChaosEngine");
    is_engine && matches!(string_at(object, ENGINE_STATE), None | Some("active" | ""))
}

/// A finished or stopped engine that is set active, or left active, runs again from the start.
fn engine_is_running(object: &Object) -> bool {
    let status = string_at(object, ENGINE_STATUS);
    engine_is_active(object) && !matches!(status, Some("completed" | "stopped"))
}

fn string_at<'a>(object: &'a Object, path: &[&str]) -> Option<&'a str> {
    object.at(path).and_then(Value::as_str)
}

fn non_empty_at<'a>(object: &'a Object, path: &[&str]) -> Option<&'a Value> {
    let value = object.at(path)?;
    let empty = match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(map) => map.is_empty(),
        Value::Bool(_) | Value::Number(_) => false,
    };
    (!empty).then_some(value)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn object(api_version: &str, labels: &Value, spec: &Value) -> Object {
        let kind = if api_version == "apps/v1" { "StatefulSet" } else { "Job" };
        let metadata = json!({"name": "x", "namespace": "db", "labels": labels});
        let value =
            json!({"apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": spec});
        Object::new(value).unwrap()
    }

    #[test]
    fn only_suspends_accepts_no_other_change() {
        let none = json!({});
        let enrolled = json!({"kube-monkey/enabled": "enabled"});
        let cases = [
            ("batch/v1", &none, json!({"suspend": true}), true),
            ("batch/v1", &none, json!({"parallelism": 0}), true),
            ("batch/v1", &none, json!({"suspend": false}), false),
            ("apps/v1", &none, json!({"replicas": 0}), true),
            ("apps/v1", &none, json!({"replicas": 1}), false),
            ("apps/v1", &none, json!({"replicas": 0, "template": {}}), false),
            ("apps/v1", &none, json!({"suspend": true}), false),
            ("apps/v1", &enrolled, json!({"replicas": 0}), false),
        ];
        for (api_version, labels, spec, expected) in cases {
            let before = object(api_version, &none, &none);
            let after = object(api_version, labels, &spec);
            assert_eq!(only_suspends(&before, &after), expected, "{labels} {spec}");
        }
    }

    #[test]
    fn chaos_uid_label_on_a_job_is_not_forged() {
        let none = json!({});
        let before = object("batch/v1", &none, &none);
        let after = object("batch/v1", &json!({"chaosUID": "a"}), &none);
        assert_eq!(forged_change(&before, &after), None);
    }

    /// Returns a Chaos Mesh object that has injected a fault into a pod.
    fn chaos(kind: &str, metadata: &Value, spec: &Value) -> Object {
        let status = json!({"experiment": {"containerRecords": [{"phase": "Injected"}]}});
        Object::new(json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind,
            "metadata": metadata, "spec": spec, "status": status
        }))
        .unwrap()
    }

    #[test]
    fn update_that_disables_recovery_orphans_the_fault() {
        let loose = json!({});
        let held = json!({"finalizers": [RECOVERY_FINALIZER]});
        let dropped =
            json!({"finalizers": [RECOVERY_FINALIZER], "annotations": {FORCED_CLEANUP: "forced"}});
        for (before, after, expected) in [
            (&held, &held, false),
            (&held, &loose, true),
            (&held, &dropped, true),
            (&loose, &loose, false),
            (&dropped, &dropped, false),
        ] {
            let [old, new] = [before, after].map(|it| chaos("PodChaos", it, &json!({})));
            assert_eq!(arms(&old, &new), expected, "{before} to {after}");
        }
    }

    #[test]
    fn experiment_awaits_schedule_but_schedule_does_not() {
        let metadata =
            json!({"labels": {SCHEDULE_LABEL: "nightly"}, "annotations": {PAUSE: "true"}});
        for (kind, expected) in [("PodChaos", true), ("Schedule", false)] {
            let object = chaos(kind, &metadata, &json!({}));
            assert_eq!(awaits_schedule(&object), expected, "{kind}");
        }
    }

    #[test]
    fn update_that_only_removes_rules_is_a_stop() {
        let before = json!({"device": "eth0", "tcs": [{"type": "netem"}, {"type": "bandwidth"}]});
        for (after, expected) in [
            (json!({"device": "eth0", "tcs": [{"type": "netem"}]}), true),
            (json!({"device": "eth0"}), true),
            (json!({"device": "eth0", "tcs": [{"type": "other"}]}), false),
            (json!({"device": "eth1", "tcs": []}), false),
            (before.clone(), false),
        ] {
            let [old, new] = [&before, &after].map(|it| chaos("PodNetworkChaos", &json!({}), it));
            assert_eq!(stops(&old, &new), expected, "{after}");
        }
    }

    #[test]
    fn adding_a_spec_is_not_a_suspension() {
        let before = object("batch/v1", &json!({}), &Value::Null);
        let after = object("batch/v1", &json!({}), &json!({"suspend": true}));
        assert!(!only_suspends(&before, &after));
    }

    #[test]
    fn non_empty_records_of_any_type_are_forged() {
        for (records, forged) in [
            (Value::Null, false),
            (json!({}), false),
            (json!({"id": "db/pg-0"}), true),
            (json!(0), true),
        ] {
            let kill = Object::new(json!({
                "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
                "status": {"experiment": {"containerRecords": records}}
            }));
            assert_eq!(forged_status(&kill.unwrap()).is_some(), forged, "{records}");
        }
    }
}
