//! Percona Operator for MySQL, which runs Percona Server.

pub(crate) mod defaults;
pub(crate) mod members;
