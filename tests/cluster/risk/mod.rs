//! Risks and drains.

pub(crate) mod node_loss;
pub(crate) mod risks;
pub(crate) mod upgrade_nodes;
