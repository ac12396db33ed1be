//! How far an ExperimentRun has stopped.

use crate::object::ObjectRef;
use crate::run::spec::status::{ExperimentRunStatus, RunPhase};
use crate::run::spec::stop::{StopState, StoppedObject};

/// Describes a run in the scope of a stop. `objects` are the chaos objects in that scope: a fault
/// that has one ends with it, even while the controller is down.
pub(crate) fn progress(
    run: &ObjectRef,
    status: &ExperimentRunStatus,
    objects: &[StoppedObject],
) -> StoppedObject {
    let is_live = objects
        .iter()
        .filter(|entry| is_object_of(status, entry))
        .any(|it| it.state != StopState::Stopped);
    let has_changes = status.undo.iter().any(|it| !it.done);
    let (state, message) = match status.phase {
        phase if phase < RunPhase::Injecting => (StopState::Stopped, "injected nothing"),
        phase if phase <= RunPhase::Reverting && has_changes => (
            StopState::Stopping,
            "waiting for the firebreak controller to revert the changes in status.undo",
        ),
        phase if phase <= RunPhase::Reverting && is_live => {
            (StopState::Stopping, "waiting for its chaos object")
        }
        _ => (StopState::Stopped, "no fault is in effect"),
    };
    let command = format!("firebreak stop {}/{}", run.namespace, run.name);
    let command = (state != StopState::Stopped).then_some(command);
    StoppedObject::new(run, state, message.to_owned(), command)
}

/// Whether an entry of a stop is the chaos object of a run.
pub(crate) fn is_object_of(run: &ExperimentRunStatus, entry: &StoppedObject) -> bool {
    run.chaos_object.as_ref().is_some_and(|own| {
        (&own.kind, &own.namespace, &own.name) == (&entry.kind, &entry.namespace, &entry.name)
    })
}
