//! Velero, which backs up whole namespaces.

pub(crate) mod backups;
pub(crate) mod filters;
