//! Experiments and drills.

pub(crate) mod aborts;
pub(crate) mod databases;
pub(crate) mod denials;
pub(crate) mod evidence;
pub(crate) mod native_faults;
pub(crate) mod restores;
pub(crate) mod scheduling;
pub(crate) mod suites;
pub(crate) mod supervise;
pub(crate) mod tool_failures;
