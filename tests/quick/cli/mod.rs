//! The command line.

pub(crate) mod deep_rules;
pub(crate) mod demo;
mod gate;
pub(crate) mod untouched;
