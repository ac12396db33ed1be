//! The commands of the guides.

pub(crate) mod quick_start;
pub(crate) mod set_up;
