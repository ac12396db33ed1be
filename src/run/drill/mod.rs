//! What a restore drill needs as an experiment. `recover` has the restore itself.

pub(crate) mod failed_experiments;
pub(crate) mod warnings;
