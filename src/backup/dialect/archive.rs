//! Checks the WAL archive location of a CloudNativePG cluster: it must have been probed, and it
//! must be empty. A cluster that starts with another cluster's archive waits forever.

use super::case::{Case, EPOCH};
use crate::backup::injection::{Left, Why};
use crate::backup::spec::S3Spec;
use crate::object::{Field, Object};

/// Whether `path` and `endpoint` refer to the bucket of the defaults, the only one that was
/// verified to be writable.
pub(super) fn is_tried(s3: &S3Spec, path: &str, endpoint: Option<&str>) -> bool {
    let path = path.strip_prefix("s3://");
    let below = path.and_then(|path| path.strip_prefix(s3.bucket.as_str()));
    let endpoint = endpoint.unwrap_or_default().trim_end_matches('/');
    let tried = s3.endpoint_url.as_deref().unwrap_or_default();
    below.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        && endpoint == tried.trim_end_matches('/')
}

/// Whether a recovery source is stored under `server_name`. `implied` is the name that it uses if
/// it sets no `serverName`.
pub(super) fn serves(parameters: &Field<'_>, implied: Option<&str>, own: &str) -> bool {
    let said = parameters.get("serverName").text().ok().flatten();
    let said = said.filter(|name| !name.is_empty());
    said.or(implied).is_none_or(|name| name == own)
}

/// Checks that the cluster does not recover from the location that it would archive to.
pub(super) fn begins_elsewhere(
    case: &Case<'_>,
    same: impl Fn(&Field<'_>) -> bool,
) -> Result<(), Left> {
    if !case.spec().get("bootstrap").get("recovery").is_set() {
        return Ok(());
    }
    let sources = case.spec().get("externalClusters").items()?;
    if sources.iter().any(same) {
        let message = "spec.bootstrap.recovery: the cluster recovers from the location that its backups would be written to, which is not empty; no backups are added";
        return Err(Left::new(Why::SamePlace, message));
    }
    Ok(())
}

/// Checks that the cluster does not recover from a named Backup, whose location is unknown here.
pub(super) fn begins_from_no_backup(case: &Case<'_>) -> Result<(), Left> {
    let recovery = case.spec().get("bootstrap").get("recovery");
    if recovery.get("backup").is_set() {
        let message = "spec.bootstrap.recovery.backup: cannot determine whether that Backup is in the location that new backups would be written to; no backups are added";
        return Err(Left::new(Why::Unknown, message));
    }
    Ok(())
}

/// Checks that the ObjectStore's status shows no archive under `server_name`, which an earlier
/// cluster may have used.
pub(super) fn is_unused(store: &Object, own: &str) -> Result<(), String> {
    let archive = store.at(&["status", "serverRecoveryWindow", own]);
    if archive.is_none() {
        return Ok(());
    }
    Err(format!(
        "already has an archive for {own:?}, but a new cluster needs an empty one: set the annotation {EPOCH} to use another name"
    ))
}
