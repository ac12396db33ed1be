//! What a run does next: the whole of its life, one phase a file.
//!
//! The answer is a status to be stored, and what is to be done once it is. So what was about to be done is
//! known to whoever continues, and everything that is done may be done again. There is one way out: whatever
//! ends a run, its fault is reverted, its recovery awaited, and what was promised to it given back.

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

/// What a run does next.
#[derive(Debug, Clone, PartialEq)]
pub struct Step {
    /// What is to be stored, if it is not what is.
    pub status: ExperimentRunStatus,
    /// What is to be done then, in this order.
    pub effects: Vec<Effect>,
    /// When to look again at the latest; none: it is over.
    pub wake: Option<Timestamp>,
}

/// What a run does next. The same arguments always give the same step.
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
