//! The facts about backups and restores, whichever operator, tool or script made them.

pub(super) mod mounted_claims;
pub(super) mod store;
pub(super) mod restore_point;
pub(super) mod facts;
pub(super) mod restore_test;
pub(super) mod foreign;
pub(super) mod external;
pub(crate) mod cron_job;
pub(super) mod restore_job;
pub(crate) mod attest;
pub(crate) mod records;
pub(crate) mod restored_copy;
pub(crate) mod volumes;
pub(super) mod dumps;
mod dump_defects;
pub(crate) mod namespace_filter;
