//! Checks of runs that need the API server: who may write a drill, and which objects belong to a run.

mod drill_access;
mod fence;

pub(crate) use drill_access::drill_denial;
pub use fence::Fence;

pub use crate::compat::server_paths::webhook_run::*;
