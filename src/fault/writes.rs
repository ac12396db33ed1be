//! Which writes of a chaos object inject, which only keep books, and which forge the books.
//!
//! Chaos Mesh and Litmus keep their records in the objects people write, without a status
//! subresource. A record is trusted input to the tool: where one is present the selector is not
//! asked at all.

use serde_json::Value;

use super::{CHAOS_MESH, Experiment, LITMUS, Surroundings, Unreadable, argo, kube_monkey};
use crate::object::Object;

/// The annotation that pauses an experiment or a Schedule of Chaos Mesh.
pub const PAUSE: &str = "experiment.chaos-mesh.org/pause";
/// The annotation by which Chaos Mesh drops an object without recovery.
pub(super) const FORCED_CLEANUP: &str = "chaos-mesh.chaos-mesh.org/cleanFinalizer";
/// The label by which a Schedule of Chaos Mesh knows its runs, in every namespace and whoever has made them. They are
/// paused with it, and go on with it.
pub(super) const OWNER: &str = "managed-by";
const FINALIZERS: &[&str] = &["metadata", "finalizers"];
const RECOVERY: &str = "chaos-mesh/records";
/// Where Chaos Mesh notes down the pods that an experiment holds.
pub(super) const RECORDS: &[&str] = &["status", "experiment", "containerRecords"];
const DESIRED_PHASE: &[&str] = &["status", "experiment", "desiredPhase"];
const ENGINE_STATE: &[&str] = &["spec", "engineState"];
const ENGINE_STATUS: &[&str] = &["status", "engineStatus"];
const SCHEDULE_STATE: &[&str] = &["spec", "scheduleState"];
/// The label by which Litmus finds what it has to stop: everything that it makes for an engine.
pub(crate) const STOP_LABEL: &str = "chaosUID";
/// The finalizer with which Litmus aborts before the object goes.
pub(super) const ABORT: &str = "chaosengine.litmuschaos.io/finalizer";

/// By what programs are put to rest, where it is none or true: API group, and field of the spec.
const RESTING: &[(&str, &str)] = &[
    ("", "replicas"),
    ("apps", "replicas"),
    ("batch", "parallelism"),
    ("batch", "suspend"),
];

/// Objects that Chaos Mesh writes for itself; written by hand they inject without a selector.
pub const INTERNAL: &[&str] = &[
    "PodNetworkChaos",
    "PodIOChaos",
    "PodHttpChaos",
    "WorkflowNode",
];

/// The lists of what they do, and to whom.
const RULES: &[&str] = &["actions", "ipsets", "iptables", "rules", "tcs"];

/// Whether only its tool is meant to write this object.
#[must_use]
pub fn is_internal(object: &Object) -> bool {
    let reference = object.reference();
    reference.group == CHAOS_MESH && INTERNAL.contains(&reference.kind.as_str())
}

/// A status on a new object that would make its tool skip the selector. The empty shells that the
/// tool's own mutating webhook adds are none.
#[must_use]
pub fn forged_status(object: &Object) -> Option<Unreadable> {
    if engine_is_active(object)
        && let Some(value) = filled(object, ENGINE_STATUS)
    {
        let found = format!("a status written by hand ({value})");
        let expected = "an engine without status";
        return Some(Unreadable::new("status.engineStatus", found, expected));
    }
    if object.reference().group != CHAOS_MESH {
        return None;
    }
    [(RECORDS, "records"), (DESIRED_PHASE, "a desired phase")]
        .into_iter()
        .find_map(|(path, what)| {
            let value = filled(object, path)?;
            Some(Unreadable::new(
                path.join("."),
                format!("{what} written by hand ({value})"),
                "an object without status",
            ))
        })
}

/// A change of records that only the tool may make: it would select again, or hit what the records
/// name.
#[must_use]
pub fn forged_change(old: &Object, new: &Object) -> Option<Unreadable> {
    let label = new.label(STOP_LABEL);
    if new.is(LITMUS, "ChaosEngine") && label.is_some() && label != old.label(STOP_LABEL) {
        return Some(Unreadable::new(
            "metadata.labels.chaosUID",
            format!("\"{}\" written by hand", label.unwrap_or_default()),
            "no such label: with it, stopping the engine stops nothing",
        ));
    }
    if old.reference().group != CHAOS_MESH || old.at(RECORDS) == new.at(RECORDS) {
        return None;
    }
    Some(Unreadable::new(
        "status.experiment.containerRecords",
        "records changed by hand, after which the experiment is injected again",
        "the records as they were, or a new object under a new name",
    ))
}

/// Whether an update that leaves the spec alone lets an experiment act: it is un-paused, or about to be, runs again,
/// its fault is about to be orphaned, or a workload enrols for chaos.
#[must_use]
pub fn arms(old: &Object, new: &Object) -> bool {
    match old.reference().group.as_str() {
        CHAOS_MESH => {
            let unpaused = is_paused(old) && !is_paused(new);
            let unguarded = guarded(old, RECOVERY) && !guarded(new, RECOVERY);
            let left = forced(new) && !forced(old) || unguarded;
            let orphaned = left && holds_a_fault(new);
            unpaused || orphaned || is_handed_over(old, new)
        }
        LITMUS => {
            let orphaned = guarded(old, ABORT) && !guarded(new, ABORT) && engine_is_running(new);
            // One that is said to be over while it is active is run again, even if it ran all the time.
            let goes_on = engine_is_running(old) && engine_is_running(new);
            orphaned || engine_is_active(new) && !goes_on
        }
        "apps" => kube_monkey::enrols(old, new),
        _ => false,
    }
}

/// Whether an update stops an experiment and forges nothing on the way. Whatever else it writes is
/// judged when the experiment is set going again.
#[must_use]
pub fn stops(old: &Object, new: &Object) -> bool {
    if new.reference().group == argo::GROUP {
        return halts(old, new);
    }
    let says = |path: &[&str], word: &str| text(new, path) == Some(word);
    let honest = old.at(ENGINE_STATUS) == new.at(ENGINE_STATUS);
    new.is(LITMUS, "ChaosEngine") && says(ENGINE_STATE, "stop") && honest
        || new.is(LITMUS, "ChaosSchedule") && says(SCHEDULE_STATE, "halt")
        || is_internal(new) && recovers(old, new)
}

/// Whether an update takes rules away, and does nothing else.
fn recovers(old: &Object, new: &Object) -> bool {
    let rules = |object: &Object, list: &str| {
        let rules = object.at(&["spec", list]).and_then(Value::as_array);
        rules.cloned().unwrap_or_default()
    };
    let adds_none = |&list: &&str| {
        let known = rules(old, list);
        rules(new, list).iter().all(|rule| known.contains(rule))
    };
    let changes = old.at(&["spec"]) != new.at(&["spec"]);
    changes && changes_only(RULES, old, new) && RULES.iter().all(adds_none)
}

/// Whether an update does nothing to what runs programs but put it to rest. What goes on after that is judged then: its
/// spec, or the pods that are made of it.
#[must_use]
pub fn rests(old: &Object, new: &Object) -> bool {
    let group = new.reference().group.as_str();
    let is_still = |value: &Value| value.as_bool() == Some(true) || value.as_u64() == Some(0);
    let still = |(of, key): &&(&str, &str)| {
        let value = new.at(&["spec", *key]);
        *of == group && value.is_some_and(is_still)
    };
    let mut rows = RESTING.iter().filter(still);
    rows.any(|(_, key)| changes_only(&[*key], old, new)) && !arms(old, new)
}

/// Whether an update by the account of a tool may be the fault itself, which was judged, or its end: another image of a
/// pod, taints of a node, another number of pods.
#[must_use]
pub fn carries_out(old: &Object, new: &Object) -> bool {
    let scales = new.reference().group == "apps" && changes_only(&["replicas"], old, new);
    new.is("", "Pod") || new.is("", "Node") || scales && !arms(old, new)
}

/// Whether an update by the controller that keeps its books in an object sets nothing new going. Litmus stops engines, and
/// leaves out of their specs what it does not know; they do the same after that. What else others change in a spec is
/// theirs, as far as anybody knows.
#[must_use]
pub fn is_bookkeeping(old: &Object, new: &Object) -> bool {
    let others = new.reference().group != LITMUS;
    // A definition does nothing by itself, whatever it has engines do, and Litmus keeps no books there.
    let does_the_same = || !new.is(LITMUS, "ChaosExperiment") && deeds(old) == deeds(new);
    others || old.at(&["spec"]) == new.at(&["spec"]) || is_at_rest(new) || does_the_same()
}

/// Whether Litmus starts nothing by an object.
fn is_at_rest(object: &Object) -> bool {
    let halted = matches!(text(object, SCHEDULE_STATE), Some("halt" | "complete"));
    object.is(LITMUS, "ChaosEngine") && text(object, ENGINE_STATE) == Some("stop")
        || object.is(LITMUS, "ChaosSchedule") && halted
}

/// What an object does, as far as it tells by itself, without what is only said of it.
pub(super) fn deeds(object: &Object) -> Result<Option<Experiment>, Unreadable> {
    let read = super::read(object, Surroundings::NONE)?;
    Ok(read.map(|it| Experiment {
        notes: Vec::new(),
        ..it
    }))
}

/// Whether Litmus still works on an engine, or would start it at once, whatever its status says:
/// one that is stopped while it ran goes on until its operator has found everything.
#[must_use]
pub fn engine_is_at_work(object: &Object) -> bool {
    let is_engine = object.is(LITMUS, "ChaosEngine");
    is_engine && (engine_is_active(object) || text(object, ENGINE_STATUS) == Some("initialized"))
}

/// Whether an update does nothing to a workflow but end it, or keep it from going on.
fn halts(old: &Object, new: &Object) -> bool {
    let ends = text(new, &["spec", "shutdown"]).is_some_and(|word| !word.is_empty());
    let waits = new.at(&["spec", "suspend"]) == Some(&Value::Bool(true));
    (ends || waits) && changes_only(&["shutdown", "suspend"], old, new)
}

/// Whether nothing of a spec is changed but these fields.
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

/// Whether Chaos Mesh is told to pause an object.
#[must_use]
pub fn is_paused(object: &Object) -> bool {
    object.annotation(PAUSE) == Some("true")
}

/// Whether an experiment that is paused comes under a Schedule, which lets it go on without anybody being asked.
fn is_handed_over(old: &Object, new: &Object) -> bool {
    let owner = new.label(OWNER);
    let changes = owner.is_some() && owner != old.label(OWNER);
    changes && is_paused(new) && new.reference().kind != "Schedule"
}

/// Whether an experiment is paused until a Schedule lets it go on that has not made it. Whoever lets the Schedule go on
/// is asked about the runs that it makes, and about nothing else that bears its label.
#[must_use]
pub fn awaits_schedule(object: &Object) -> bool {
    let reference = object.reference();
    let is_experiment = reference.group == CHAOS_MESH && reference.kind != "Schedule";
    let is_run = object.controller().is_some();
    is_experiment && !is_run && is_paused(object) && object.label(OWNER).is_some()
}

fn forced(object: &Object) -> bool {
    object.annotation(FORCED_CLEANUP) == Some("forced")
}

/// Whether the tool will recover before the object goes.
fn guarded(object: &Object, finalizer: &str) -> bool {
    let finalizers = object.at(FINALIZERS).and_then(Value::as_array);
    finalizers.is_some_and(|all| all.iter().any(|it| it.as_str() == Some(finalizer)))
}

fn holds_a_fault(object: &Object) -> bool {
    let records = object.at(RECORDS).and_then(Value::as_array);
    let live = |record: &Value| record.get("phase").and_then(Value::as_str) != Some("Not Injected");
    records.is_some_and(|records| records.iter().any(live))
}

fn engine_is_active(object: &Object) -> bool {
    let is_engine = object.is(LITMUS, "ChaosEngine");
    is_engine && matches!(text(object, ENGINE_STATE), None | Some("active" | ""))
}

/// A finished or stopped engine that is set active, or left active, runs again from the start.
fn engine_is_running(object: &Object) -> bool {
    let status = text(object, ENGINE_STATUS);
    engine_is_active(object) && !matches!(status, Some("completed" | "stopped"))
}

fn text<'a>(object: &'a Object, path: &[&str]) -> Option<&'a str> {
    object.at(path).and_then(Value::as_str)
}

fn filled<'a>(object: &'a Object, path: &[&str]) -> Option<&'a Value> {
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
        let kind = if api_version == "apps/v1" {
            "StatefulSet"
        } else {
            "Job"
        };
        let metadata = json!({"name": "x", "namespace": "db", "labels": labels});
        let value =
            json!({"apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": spec});
        Object::new(value).unwrap()
    }

    #[test]
    fn what_is_only_put_to_rest_starts_nothing_any_more() {
        let (none, enrolled) = (json!({}), json!({"kube-monkey/enabled": "enabled"}));
        let cases = [
            ("batch/v1", &none, json!({"suspend": true}), true),
            ("batch/v1", &none, json!({"parallelism": 0}), true),
            ("batch/v1", &none, json!({"suspend": false}), false),
            ("apps/v1", &none, json!({"replicas": 0}), true),
            ("apps/v1", &none, json!({"replicas": 1}), false),
            (
                "apps/v1",
                &none,
                json!({"replicas": 0, "template": {}}),
                false,
            ),
            ("apps/v1", &none, json!({"suspend": true}), false),
            ("apps/v1", &enrolled, json!({"replicas": 0}), false),
        ];
        for (api_version, labels, spec, expected) in cases {
            let before = object(api_version, &none, &none);
            let after = object(api_version, labels, &spec);
            assert_eq!(rests(&before, &after), expected, "{labels} {spec}");
        }
    }

    #[test]
    fn a_label_of_litmus_on_a_job_forges_no_engine() {
        let none = json!({});
        let before = object("batch/v1", &none, &none);
        let after = object("batch/v1", &json!({"chaosUID": "a"}), &none);
        assert_eq!(forged_change(&before, &after), None);
    }

    /// An object of Chaos Mesh that has hit a pod.
    fn chaos(kind: &str, metadata: &Value, spec: &Value) -> Object {
        let status = json!({"experiment": {"containerRecords": [{"phase": "Injected"}]}});
        Object::new(json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind,
            "metadata": metadata, "spec": spec, "status": status
        }))
        .unwrap()
    }

    #[test]
    fn a_fault_is_orphaned_by_the_write_that_takes_its_recovery_away() {
        let loose = json!({});
        let held = json!({"finalizers": [RECOVERY]});
        let dropped = json!({"finalizers": [RECOVERY], "annotations": {FORCED_CLEANUP: "forced"}});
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
    fn an_experiment_waits_for_a_schedule_and_a_schedule_for_none() {
        let metadata = json!({"labels": {OWNER: "nightly"}, "annotations": {PAUSE: "true"}});
        for (kind, expected) in [("PodChaos", true), ("Schedule", false)] {
            let object = chaos(kind, &metadata, &json!({}));
            assert_eq!(awaits_schedule(&object), expected, "{kind}");
        }
    }

    #[test]
    fn rules_are_taken_away_by_an_update_that_does_nothing_else() {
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
    fn a_spec_where_there_was_none_is_more_than_a_rest() {
        let before = object("batch/v1", &json!({}), &Value::Null);
        let after = object("batch/v1", &json!({}), &json!({"suspend": true}));
        assert!(!rests(&before, &after));
    }

    #[test]
    fn records_of_any_type_are_forged_unless_they_are_empty() {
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
