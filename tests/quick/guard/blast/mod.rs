//! The blast radius, compared with brute force.

pub(crate) mod isolation;
pub(crate) mod network;
pub(crate) mod radius;
pub(crate) mod worst_case;
