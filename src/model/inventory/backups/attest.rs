//! Backups that users attest with an annotation, where no other record exists.

use super::records::CompletedOperation;
use crate::base::object::Object;

/// Annotation that holds the completion time of a database's last backup.
pub(crate) const LAST_BACKUP: &str = "firebreak.dev/last-backup-time";

/// Returns the backup attested by the annotation on `resource`, unless the resource is being
/// deleted.
pub(super) fn attested_by_resource(resource: Option<&Object>) -> Vec<CompletedOperation> {
    let not_deleting = |it: &&Object| !it.is_terminating();
    let live = resource.filter(not_deleting);
    attested(live.and_then(|it| it.annotation(LAST_BACKUP)).into_iter())
}

/// Returns one backup per annotation value. A value that is not a timestamp gives a backup without
/// a completion time.
pub(super) fn attested<'o>(annotation: impl Iterator<Item = &'o str>) -> Vec<CompletedOperation> {
    let success = |annotation: &str| CompletedOperation {
        description: format!("annotation {LAST_BACKUP}=\"{annotation}\""),
        finished_at: annotation.parse().ok(),
    };
    annotation.map(success).collect()
}
