//! Verdicts, from the request to the denial.

mod liveness;
pub(crate) mod messages;
pub(crate) mod policies;
pub(crate) mod recorded_traffic;
pub(crate) mod restore_tests;
pub(crate) mod spec;
pub(crate) mod stops;
pub(crate) mod wording;
