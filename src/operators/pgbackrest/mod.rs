//! pgBackRest, with which Crunchy's operator and Percona's operator for PostgreSQL take backups.

pub(super) mod defaults;
pub(super) mod backups;
