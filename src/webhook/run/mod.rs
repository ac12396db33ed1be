//! Admission of SanctionedExperiments, and of objects that claim to belong to a run.

mod validate;
mod drill_access;
mod fence;

pub(crate) use drill_access::drill_denial;
pub use fence::Fence;
pub use validate::verdict;

pub use crate::compat::server_paths::webhook_run::*;
