//! The command line.

pub(crate) mod deep_rules;
pub(crate) mod demo;
pub(crate) mod untouched;
