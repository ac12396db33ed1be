//! Blast radius, verdicts and deletions.

pub(crate) mod blast;
pub(crate) mod deletion;
pub(crate) mod judge;
