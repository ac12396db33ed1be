//! Blast radius, verdicts, deletions and updates.

pub(crate) mod blast;
pub(crate) mod deletion;
pub(crate) mod judge;
mod update;
