//! Side effects that the state machine of a run requests from the controller. All are idempotent.

use crate::api::experiment::status::{ChaosObject, UndoStatus};

/// An action to execute after the status that requests it has been stored.
#[derive(Debug, Clone, PartialEq)]
pub enum RunEffect {
    /// Add the finalizer, so that the run cannot be deleted before it is closed.
    Hold,
    /// Remove the finalizer.
    LetGo,
    /// Create a backup with this name, unless it exists.
    BackUp(String),
    /// Reserve the pinned pods in the ledgers, unless they are already reserved.
    Reserve,
    /// Release the run's reservations.
    Release,
    /// Create the chaos object, unless one with that name exists.
    Create(Box<ChaosObject>),
    /// Apply a native fault that has no chaos object: remove the pinned pods (by UID), scale the
    /// workload, or cordon the pods' nodes.
    Apply,
    /// Ask the chaos tool to stop the chaos object.
    Stop(Box<ChaosObject>),
    /// Delete the chaos object, with a UID precondition.
    Delete(Box<ChaosObject>),
    /// Force removal of a chaos object whose tool does not remove its finalizer. Used when the
    /// victims are gone, and the fault with them.
    Force(Box<ChaosObject>),
    /// Revert one recorded change.
    PutBack(UndoStatus),
    /// Delete leftover objects that carry the run's label.
    Sweep,
    /// Stop all experiments on the database until a person has investigated.
    Halt {
        /// Human-readable reason for the stop.
        reason: String,
    },
    /// Emit an Event, once per reason.
    Tell {
        /// Machine-readable reason.
        reason: String,
        /// Human-readable message.
        message: String,
    },
}
