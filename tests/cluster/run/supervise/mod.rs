//! Breaches and stops.

pub(crate) mod breaches;
pub(crate) mod stops;
pub(crate) mod syncs;
pub(crate) mod tool_authorization;
