//! Risks and drains.

pub(crate) mod long;
pub(crate) mod upgrade_nodes;
