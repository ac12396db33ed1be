//! Experiments and drills: validation, the library and the state machine.

pub(crate) mod experiments;
mod restore;
pub(crate) mod state_machine;
pub(crate) mod validation;
