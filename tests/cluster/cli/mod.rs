//! The command line.

pub(crate) mod cli_reads;
pub(crate) mod console;
pub(crate) mod credentials;
pub(crate) mod doctor;
pub(crate) mod fleet;
pub(crate) mod version;
