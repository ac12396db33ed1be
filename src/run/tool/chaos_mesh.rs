//! Reads Chaos Mesh state from the per-victim records and the controller's desired phase.

use serde_json::{Value, json};

use crate::fault::{self, Lifetime, ReferencedObjects};
use crate::object::{Field, Object};
use crate::run::observed::ToolState;

/// Whether the fault is instantaneous. Such a fault is over once all targets were hit, and is never
/// paused.
fn is_instant(object: &Object) -> bool {
    let read = fault::read(object, ReferencedObjects::NONE).ok().flatten();
    read.is_some_and(|it| {
        it.faults
            .iter()
            .all(|fault| fault.lifetime == Lifetime::Instant)
    })
}

pub(super) fn state(object: &Object) -> ToolState {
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
    let never = |it: &Field<'_>| it.get("injectedCount").integer().ok().flatten() == Some(0);
    match (is_instant(object), stopping) {
        (true, _) if all("Injected") => ToolState::Over,
        // The duration counts from the object's creation, so a controller that comes too late
        // injects nothing.
        (false, true) if all("Not Injected") && records.iter().all(never) => ToolState::Void,
        (false, true) if all("Not Injected") && fault::is_paused(object) => ToolState::Stopped,
        (false, true) if all("Not Injected") => ToolState::Over,
        // A record that is still waiting for injection is injected first and recovered afterwards.
        (false, true) => ToolState::InEffect,
        (false, false) if all("Injected") => ToolState::InEffect,
        (true, _) | (false, false) => ToolState::Beginning,
    }
}

pub(super) fn stop(object: &Object) -> Option<Value> {
    let pause = json!({"metadata": {"annotations": {fault::PAUSE: "true"}}});
    (!is_instant(object)).then_some(pause)
}

pub(super) fn force() -> Value {
    let forced = "chaos-mesh.chaos-mesh.org/cleanFinalizer";
    json!({"metadata": {"annotations": {forced: "forced"}}})
}
