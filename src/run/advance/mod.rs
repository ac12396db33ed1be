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
mod active;
mod reverting;
mod verifying;
mod closing;

mod members;
mod tampered;
mod turn;

#[cfg(test)]
mod fixture;

use jiff::Timestamp;

use super::effect::Effect;
use super::observed::Observed;
use super::spec::status::{ExperimentRunStatus, PhaseWord};
use super::state::Run;
pub(crate) use turn::OVER;
use turn::Turn;

/// The result of advancing a run once.
#[derive(Debug, Clone, PartialEq)]
pub struct Step {
    /// Status to store, if it differs from the current one.
    pub status: ExperimentRunStatus,
    /// Effects to execute, in order, after the status is stored.
    pub effects: Vec<Effect>,
    /// Latest time for the next reconcile; `None` if the run is finished.
    pub wake: Option<Timestamp>,
}

/// Computes the next step of a run. Deterministic: the same arguments always give the same step.
#[must_use]
pub fn advance(run: &Run, seen: &Observed, now: Timestamp) -> Step {
    let mut turn = Turn::new(run, seen, now);
    if !tampered::mend(&mut turn) && !turn.end_where_told() {
        match run.status.phase {
            PhaseWord::Pending => pending::step(&mut turn),
            PhaseWord::Preflight => preflight::step(&mut turn),
            PhaseWord::BackingUp => backing_up::step(&mut turn),
            PhaseWord::Reserving => reserving::step(&mut turn),
            PhaseWord::Injecting => injecting::step(&mut turn),
            PhaseWord::Active => active::step(&mut turn),
            PhaseWord::Reverting => reverting::step(&mut turn),
            PhaseWord::Verifying => verifying::step(&mut turn),
            PhaseWord::Closing => closing::step(&mut turn),
            PhaseWord::Closed => closing::closed(&mut turn),
        }
    }
    turn.finish()
}
