//! Percona Operator for XtraDB Cluster.

pub(crate) mod defaults;
pub(crate) mod members;
pub(crate) mod drill;
