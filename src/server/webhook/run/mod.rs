//! Checks of runs that need the API server: who may write or approve one, and which objects belong to a run.

mod access;
mod fence;

pub(crate) use access::access_denial;
pub(crate) use fence::Fence;
