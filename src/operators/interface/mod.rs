//! What general code may ask of an operator.

pub(super) mod settings;
pub(super) mod data;
