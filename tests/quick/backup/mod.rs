//! Default backups.

pub(crate) mod spec;
