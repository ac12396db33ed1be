//! Percona Operator for MongoDB.

pub(crate) mod defaults;
pub(crate) mod members;
mod replset;
