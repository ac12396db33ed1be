//! Tests that CI leaves out.

pub(crate) mod quick_start;
pub(crate) mod set_up;
