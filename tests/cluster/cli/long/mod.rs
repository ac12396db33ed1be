//! Tests that CI leaves out.

pub(crate) mod doctor;
pub(crate) mod fleet;
pub(crate) mod version;
