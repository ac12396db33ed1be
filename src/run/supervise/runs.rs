//! How far an ExperimentRun has stopped.

use crate::api::experiment::status::{ExperimentRunStatus, RunPhase, UndoAction, UndoStatus};
use crate::api::stop::{StopState, StoppedObject};
use crate::base::advice::{Command, Shell, command};
use crate::base::object::ObjectRef;

/// Whether a run is in a phase in which its fault can be in effect.
pub(crate) fn may_have_fault(status: &ExperimentRunStatus) -> bool {
    (RunPhase::Injecting..=RunPhase::Reverting).contains(&status.phase)
}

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
    let (state, message) = if status.phase < RunPhase::Injecting {
        (StopState::Stopped, "injected nothing")
    } else if may_have_fault(status) && has_changes {
        (
            StopState::Stopping,
            "waiting for the firebreak controller to revert the changes in status.undo",
        )
    } else if may_have_fault(status) && is_live {
        (StopState::Stopping, "waiting for its chaos object")
    } else {
        (StopState::Stopped, "no fault is in effect")
    };

    // These are the controller's own requests, so they do no harm if it gets there first.
    let reverts = status.undo.iter().filter(|undo| !undo.done).filter_map(revert_command);
    let command = reverts
        .reduce(|all, next| all.shell(Shell::And).append(next))
        .filter(|_| state != StopState::Stopped);
    StoppedObject::new(run, state, message.to_owned(), command)
}

fn revert_command(undo: &UndoStatus) -> Option<Command> {
    match undo.what {
        UndoAction::Uncordon => Some(command!("kubectl uncordon {}", undo.name)),
        UndoAction::Scale => {
            let workload = format!("{}/{}", undo.kind.to_lowercase(), undo.name);
            Some(command!(
                "kubectl scale {} -n {} --replicas={}",
                workload,
                undo.namespace,
                undo.replicas?
            ))
        }
        UndoAction::Delete | UndoAction::Rank => None,
    }
}

/// Whether an entry of a stop is the chaos object of a run.
pub(crate) fn is_object_of(run: &ExperimentRunStatus, entry: &StoppedObject) -> bool {
    run.chaos_object.as_ref().is_some_and(|own| {
        (&own.kind, &own.namespace, &own.name) == (&entry.kind, &entry.namespace, &entry.name)
    })
}
