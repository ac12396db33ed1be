//! The parts of `make soak` that need a control plane.

pub(crate) mod endurance;
pub(crate) mod schedules;
