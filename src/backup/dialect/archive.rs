//! Checks the WAL archive location of a CloudNativePG cluster: it must have been probed, and it
//! must be empty. A cluster that starts with another cluster's archive waits forever.

use super::context::{BACKUP_PATH_EPOCH_ANNOTATION, DialectContext};
use crate::backup::injection::{BackupSkip, BackupSkipReason};
use crate::backup::spec::S3Spec;
use crate::object::{Field, Object};

/// Whether `path` and `endpoint` refer to the bucket of the defaults, the only one that was
/// verified to be writable.
pub(super) fn is_probed_bucket(s3: &S3Spec, path: &str, endpoint: Option<&str>) -> bool {
    let path = path.strip_prefix("s3://");
    let after_bucket = path.and_then(|path| path.strip_prefix(s3.bucket.as_str()));
    let endpoint = endpoint.unwrap_or_default().trim_end_matches('/');
    let probed_endpoint = s3.endpoint_url.as_deref().unwrap_or_default();
    after_bucket.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        && endpoint == probed_endpoint.trim_end_matches('/')
}

/// Whether a recovery source is stored under `server_name`. `implied` is the name that it uses if
/// it sets no `serverName`.
pub(super) fn has_server_name(
    parameters: &Field<'_>,
    implied: Option<&str>,
    server_name: &str,
) -> bool {
    let explicit = parameters.get("serverName").string().ok().flatten();
    let explicit = explicit.filter(|name| !name.is_empty());
    explicit.or(implied).is_none_or(|name| name == server_name)
}

/// Checks that the cluster does not recover from the location that it would archive to.
pub(super) fn check_recovery_source(
    ctx: &DialectContext<'_>,
    is_same_location: impl Fn(&Field<'_>) -> bool,
) -> Result<(), BackupSkip> {
    if !ctx.spec().get("bootstrap").get("recovery").is_set() {
        return Ok(());
    }
    let sources = ctx.spec().get("externalClusters").items()?;
    if sources.iter().any(is_same_location) {
        let message = "spec.bootstrap.recovery: the cluster recovers from the location that its backups would be written to, which is not empty; no backups are added";
        return Err(BackupSkip::new(BackupSkipReason::SamePlace, message));
    }
    Ok(())
}

/// Checks that the cluster does not recover from a named Backup, whose location is unknown here.
pub(super) fn check_no_recovery_backup(ctx: &DialectContext<'_>) -> Result<(), BackupSkip> {
    let recovery = ctx.spec().get("bootstrap").get("recovery");
    if recovery.get("backup").is_set() {
        let message = "spec.bootstrap.recovery.backup: cannot determine whether that Backup is in the location that new backups would be written to; no backups are added";
        return Err(BackupSkip::new(BackupSkipReason::Unknown, message));
    }
    Ok(())
}

/// Checks that the ObjectStore's status shows no archive under `server_name`, which an earlier
/// cluster may have used.
pub(super) fn check_archive_unused(store: &Object, server_name: &str) -> Result<(), String> {
    let archive = store.at(&["status", "serverRecoveryWindow", server_name]);
    if archive.is_none() {
        return Ok(());
    }
    Err(format!(
        "already has an archive for {server_name:?}, but a new cluster needs an empty one: set the annotation {BACKUP_PATH_EPOCH_ANNOTATION} to use another name"
    ))
}
