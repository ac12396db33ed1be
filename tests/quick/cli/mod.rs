//! The command line.

pub(crate) mod demo;
