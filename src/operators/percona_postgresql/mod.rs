//! Percona Operator for PostgreSQL.

pub(crate) mod defaults;
pub(crate) mod members;
