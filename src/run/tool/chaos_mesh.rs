//! Reads Chaos Mesh state from the per-victim records and the controller's desired phase.

use serde_json::{Value, json};

use crate::base::object::{Object, ObjectRef};
use crate::chaos::{self, Lifetime, PodRules, ReferencedObjects};
use crate::run::observed::ToolState;

/// Whether the fault is instantaneous. Such a fault is over once all targets were hit, and is never
/// paused.
fn is_instant(object: &Object) -> bool {
    let read = chaos::read(object, ReferencedObjects::NONE).ok().flatten();
    read.is_some_and(|it| it.faults.iter().all(|fault| fault.lifetime == Lifetime::Instant))
}

pub(crate) fn state(object: &Object) -> ToolState {
    let experiment = object.root().get("status").get("experiment");
    let desired = experiment.get("desiredPhase").string().ok().flatten();
    let stopping = desired == Some("Stop");
    let records = experiment.get("containerRecords");
    if !records.is_set() {
        return ToolState::Beginning;
    }
    let Ok(records) = records.items() else {
        return ToolState::Beginning;
    };
    let phases: Vec<&str> = records
        .iter()
        .map(|it| it.get("phase").string().ok().flatten().unwrap_or_default())
        .collect();
    let all = |phase: &str| phases.iter().all(|it| *it == phase);
    let missed_one = chaos::records(object).iter().any(was_never_injected);
    match (is_instant(object), stopping) {
        (true, _) if all("Injected") => ToolState::Over,
        // The duration counts from the object's creation, so a controller that comes too late
        // injects nothing.
        (false, true) if all("Not Injected") && (missed_one || phases.is_empty()) => {
            ToolState::Void
        }
        (false, true) if all("Not Injected") && chaos::is_paused(object) => ToolState::Stopped,
        (false, true) if all("Not Injected") => ToolState::Over,
        (false, true) if !missed_one => ToolState::InEffect,
        (false, false) if all("Injected") => ToolState::InEffect,
        // A record that is still waiting for injection is injected first and recovered afterwards.
        (true | false, _) => ToolState::Beginning,
    }
}

fn was_never_injected(record: &Value) -> bool {
    record["injectedCount"] == 0
}

/// Describes the error of an experiment that is over, and that was never injected into some target.
pub(super) fn failure(object: &Object) -> Option<String> {
    let phase = object.at(&["status", "experiment", "desiredPhase"])?;
    let has_missed = *phase == "Stop" && chaos::records(object).iter().any(was_never_injected);
    has_missed.then(|| error(object))?
}

/// Describes the error of the last attempt to inject or recover.
pub(crate) fn error(object: &Object) -> Option<String> {
    Some(format!("Chaos Mesh reports: {}", chaos::recorded_error(object)?))
}

/// Returns the objects with rules that the daemon has yet to apply for an experiment. It would apply
/// them whenever it returns, even after the experiment has ended.
pub(crate) fn pending_rules(object: &Object) -> Vec<ObjectRef> {
    chaos::records(object)
        .iter()
        .filter(|record| record["phase"] == "Not Injected/Wait")
        .filter_map(chaos::recorded_pod)
        .filter_map(|(namespace, pod)| PodRules::reference(object.reference(), namespace, pod))
        .collect()
}

/// Whether an experiment is over and failed before it was injected into any target, so that only its
/// [`pending_rules`] could still take effect.
pub(crate) fn has_only_pending_rules(object: &Object) -> bool {
    let is_untouched = |record: &Value| {
        record["phase"] == "Not Injected"
            || record["phase"] == "Not Injected/Wait" && was_never_injected(record)
    };
    failure(object).is_some() && chaos::records(object).iter().all(is_untouched)
}

pub(super) fn stop(object: &Object) -> Option<Value> {
    let pause = json!({"metadata": {"annotations": {chaos::PAUSE: "true"}}});
    (!is_instant(object)).then_some(pause)
}

pub(super) fn force() -> Value {
    let forced = "chaos-mesh.chaos-mesh.org/cleanFinalizer";
    json!({"metadata": {"annotations": {forced: "forced"}}})
}
