//! Risks and drains.

pub(crate) mod brute_force;
pub(crate) mod cases;
