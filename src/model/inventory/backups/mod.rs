//! The facts about backups and restores, whichever operator, tool or script made them.

pub(super) mod mounted_claims;
pub(super) mod store;
pub(super) mod restore_point;
pub(super) mod facts;
pub(super) mod restore_test;
pub(super) mod foreign;
pub(super) mod external;
pub(super) mod cron_job;
pub(super) mod restore_job;
pub(super) mod attest;
pub(super) mod records;
pub(super) mod restored_copy;
pub(super) mod volumes;
pub(super) mod dumps;
mod dump_defects;
