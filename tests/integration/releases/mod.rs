//! Compatibility and releases.

pub(crate) mod compat;
pub(crate) mod release;
pub(crate) mod released;
mod stored;
