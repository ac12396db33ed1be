//! The results of a request to stop a chaos object, and the children that no request may touch.

use super::existing::ChaosObject;
use super::remains::{Remains, affected_pods};
use super::stop::StopMethod;
use crate::api::stop::StopState;
use crate::base::advice::Command;

/// The result of asking for an object to be stopped.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Attempt {
    /// No request was sent, because an earlier one is in effect or none would help.
    NotSent,
    Accepted,
    /// Chaos Mesh refused the pause, and the object was deleted.
    DeletedInstead,
    /// Chaos Mesh ends it with its Schedule or Workflow.
    LeftToParent,
    Failed(StopError),
}

impl Attempt {
    pub(crate) fn is_update_refused(&self) -> bool {
        matches!(self, Self::Failed(error) if error.kind == StopErrorKind::UpdateRefused)
    }

    /// Returns the attempt for a child that must not be touched yet, given that for its parent. A
    /// Chaos Mesh Schedule that still runs unpauses its children, and a Workflow creates a deleted
    /// step again. Either would inject the fault a second time.
    pub(crate) fn instead_of_request(
        child: &ChaosObject<'_>,
        parent: &ChaosObject<'_>,
        of_parent: &Self,
    ) -> Option<Self> {
        if !follows_parent(child, parent) {
            return None;
        }
        let is_schedule = parent.reference().kind == "Schedule";
        let is_deleted = StopMethod::of(child) == StopMethod::Delete;
        match of_parent {
            Self::Failed(error) if is_schedule || is_deleted => Some(Self::Failed(StopError {
                message: format!("{} would restart it, so stop that first", parent.reference()),
                kind: StopErrorKind::ParentRuns { is_permanent: error.is_permanent() },
            })),
            Self::Failed(_) => None,
            Self::NotSent if is_schedule || !is_deleted => None,
            Self::NotSent | Self::Accepted | Self::DeletedInstead | Self::LeftToParent => {
                Some(Self::LeftToParent)
            }
        }
    }
}

/// Whether Chaos Mesh pauses or deletes a child together with its parent.
pub(crate) fn follows_parent(child: &ChaosObject<'_>, parent: &ChaosObject<'_>) -> bool {
    parent.reference().group == "chaos-mesh.org"
        && child.object.controller().is_some()
        && child.reference().kind != "Workflow"
}

/// A failed request to stop an object.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct StopError {
    pub(crate) message: String,
    pub(crate) kind: StopErrorKind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum StopErrorKind {
    /// A retry may succeed.
    Transient,
    /// A retry would fail too.
    Permanent,
    /// Chaos Mesh's authorization webhook denies every update by this user.
    UpdateRefused,
    /// The tool's own webhook does not respond, so no user can update the object.
    ToolDown,
    /// Its parent could not be stopped.
    ParentRuns { is_permanent: bool },
}

impl StopError {
    fn is_permanent(&self) -> bool {
        match self.kind {
            StopErrorKind::Permanent | StopErrorKind::UpdateRefused => true,
            StopErrorKind::Transient | StopErrorKind::ToolDown => false,
            StopErrorKind::ParentRuns { is_permanent } => is_permanent,
        }
    }

    /// Returns the state, message and command of the object. `request` is the command that failed.
    pub(super) fn describe(
        &self,
        chaos: &ChaosObject<'_>,
        request: Option<Command>,
    ) -> (StopState, String, Option<Command>) {
        let deletion = || Some(StopMethod::Delete.command(chaos.reference()));
        let command = match self.kind {
            StopErrorKind::Transient | StopErrorKind::Permanent => request,
            StopErrorKind::UpdateRefused => deletion(),
            StopErrorKind::ToolDown if affected_pods(chaos).is_empty() => {
                Remains::of(chaos).command.or_else(deletion)
            }
            StopErrorKind::ToolDown | StopErrorKind::ParentRuns { .. } => None,
        };
        if self.is_permanent() {
            (StopState::NotStoppable, self.message.clone(), command)
        } else {
            (StopState::Stopping, format!("{}; retrying", self.message), command)
        }
    }
}
