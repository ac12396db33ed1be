//! The command line.

mod basis;
pub(crate) mod deep_rules;
pub(crate) mod demo;
mod gate;
pub(crate) mod shared_renders;
