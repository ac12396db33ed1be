//! Default backups.

pub(crate) mod backup_objects;
pub(crate) mod backups;
pub(crate) mod long;
