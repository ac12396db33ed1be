//! Default backups.

pub(crate) mod backup_objects;
pub(crate) mod backups;
pub(crate) mod backup_lifecycle;
pub(crate) mod gitops;
pub(crate) mod storage;
