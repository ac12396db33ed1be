//! The decisions of `firebreak rehearse`, which tries a change or a fault on a twin of a database.
//!
//! `recover::twin` plans the twin, and `room` says whether it fits. `change` and `fault` turn the user's file into what is
//! done to the twin. `client` writes meanwhile, `obstacles` says whether the twin has settled, and `data` what is left.
//! `outcome` gives the result, unless `slots` finds that the same would cost the original a replication slot.

pub(crate) mod change;
pub(crate) mod fault;
pub(crate) mod room;
mod unshown;
pub(crate) mod client;
pub(crate) mod server_log;
pub(crate) mod obstacles;
pub(crate) mod data;
pub(crate) mod outcome;
pub(crate) mod slots;

use crate::api::experiment::status::RunOutcome;
use crate::recover::reason::one_line;

/// The result of a rehearsal.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Conclusion {
    pub(crate) outcome: RunOutcome,
    pub(crate) reason: &'static str,
    pub(crate) message: String,
}

impl Conclusion {
    pub(crate) fn new(outcome: RunOutcome, reason: &'static str, message: &str) -> Self {
        Self { outcome, reason, message: one_line(message) }
    }

    pub(crate) fn failed(reason: &'static str, message: &str) -> Self {
        Self::new(RunOutcome::Failed, reason, message)
    }

    pub(crate) fn inconclusive(reason: &'static str, message: &str) -> Self {
        Self::new(RunOutcome::Inconclusive, reason, message)
    }
}
