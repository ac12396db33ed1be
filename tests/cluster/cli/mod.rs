//! The command line.

pub(crate) mod cli_reads;
pub(crate) mod console;
pub(crate) mod long;
