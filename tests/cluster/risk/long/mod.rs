//! Tests that CI leaves out.

pub(crate) mod node_loss;
pub(crate) mod risks;
