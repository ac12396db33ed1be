//! Risks and drains.

pub(crate) mod brute_force;
pub(crate) mod cases;
pub(crate) mod fixes;
