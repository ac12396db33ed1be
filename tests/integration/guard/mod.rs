//! Verdicts.

pub(crate) mod judge;
