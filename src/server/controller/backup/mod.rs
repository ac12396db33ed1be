//! The backup controller. The leader reconciles the objects that take backups of each database
//! (`plan`, `steps`, `rollout`), reports which databases BackupDefaults protect and what
//! the others wait for (`status`, `prerequisites`, `pending`, `reconcile`) and, if enabled, checks that their storage accepts backups
//! (`storage`, `credentials`, `bucket`).

mod bucket;
mod credentials;
mod plan;
mod pending;
mod prerequisites;
mod rollout;
mod status;
mod steps;
mod storage;
mod reconcile;

pub use bucket::{BucketError, S3Credentials, probe};
pub(crate) use {reconcile::run, storage::verify};
