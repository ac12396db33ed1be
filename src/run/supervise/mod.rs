//! Supervision of chaos after admission, whoever created it.
//!
//! `existing` finds the chaos objects of a cluster and their parents. `stop` knows how each tool
//! ends its chaos, `attempt` what a request can come to, `remains` and `sidecars` what is left
//! afterwards, and `runs` how far a run has stopped. `breach` judges live chaos again, and `stall`
//! finds Schedules that no longer fire. `unlabelled` names the harmful workloads that a stop leaves alone.

pub(crate) mod existing;
pub(crate) mod stop;
pub(crate) mod hold;
pub(crate) mod attempt;
mod remains;
pub(crate) mod sidecars;
pub(crate) mod replacement;
pub(crate) mod runs;
pub(crate) mod breach;
pub(crate) mod stall;
pub(crate) mod unlabelled;

#[cfg(test)]
mod tests;
