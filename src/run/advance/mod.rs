//! The state machine of a run, with one file per phase.
//!
//! Each step returns a status to store and the effects to execute once it is stored. A new leader
//! therefore knows what was about to be done, and every effect is idempotent. There is a single
//! exit path: whatever ends a run, its fault is reverted, recovery is awaited, and its reservations
//! are released.

mod pending;
mod preflight;
mod backing_up;
mod reserving;
mod injecting;
mod confirming;
mod active;
mod reverting;
mod verifying;
mod closing;
mod drill;

mod clients;
mod engine;
mod job_end;
mod members;
mod replication;
mod tampered;
mod transition;

#[cfg(test)]
mod fixture;

use jiff::Timestamp;

use super::clients::ClientView;
use super::effect::RunEffect;
use super::observed::Observed;
use super::state::Run;
use crate::api::experiment::status::{ExperimentRunStatus, RunPhase};
pub(crate) use drill::{DrillEffect, DrillObserved, advance_drill};
pub(crate) use replication::members_read_in_preflight;
pub(crate) use transition::DURATION_OVER;
use transition::Transition;

/// The result of advancing a run once.
#[derive(Debug, Clone, PartialEq)]
pub struct Step {
    /// Status to store, if it differs from the current one.
    pub status: ExperimentRunStatus,
    /// Effects to execute, in order, after the status is stored.
    pub effects: Vec<RunEffect>,
    /// Latest time for the next reconcile; `None` if the run is finished.
    pub wake: Option<Timestamp>,
}

/// Computes the next step of a run. Deterministic: the same arguments always give the same step.
#[must_use]
pub fn advance(run: &Run, observed: &Observed, now: Timestamp) -> Step {
    advance_with(run, observed, ClientView::default(), now)
}

/// Like [`advance`], with what the target's clients have seen.
pub(crate) fn advance_with(
    run: &Run,
    observed: &Observed,
    clients: ClientView,
    now: Timestamp,
) -> Step {
    let mut transition = Transition::new(run, observed, now);
    transition.clients = clients;
    if !tampered::repair(&mut transition)
        && !transition.abort_if_required()
        && !confirming::revert_if_tool_failed(&mut transition)
    {
        match run.status.phase {
            RunPhase::Pending => pending::step(&mut transition),
            RunPhase::Preflight => preflight::step(&mut transition),
            RunPhase::BackingUp => backing_up::step(&mut transition),
            RunPhase::Reserving => reserving::step(&mut transition),
            RunPhase::Injecting => injecting::step(&mut transition),
            RunPhase::Active => active::step(&mut transition),
            RunPhase::Reverting => reverting::step(&mut transition),
            RunPhase::Verifying => verifying::step(&mut transition),
            RunPhase::Closing => closing::step(&mut transition),
            RunPhase::Closed => closing::step_closed(&mut transition),
        }
    }
    transition.finish()
}
