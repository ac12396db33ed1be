//! Backups that users attest with an annotation, where no other record exists.

use super::records::CompletedOperation;
use super::restore_point::RestorePoint;
use crate::base::object::Object;
use crate::model::inventory::data::database::UNDELETED_FROM;

/// Annotation that holds the completion time of a database's last backup.
pub(crate) const LAST_BACKUP: &str = "firebreak.dev/last-backup-time";

/// Returns the backup attested by the annotation on `resource`, unless the resource is being
/// deleted. `own` are the backups that its operator has recorded.
pub(super) fn attested_by_resource(
    resource: Option<&Object>,
    own: &[RestorePoint],
) -> Vec<CompletedOperation> {
    let Some(resource) = resource.filter(|resource| !resource.is_terminating()) else {
        return Vec::new();
    };
    let mut all = attested(resource.annotation(LAST_BACKUP).into_iter());
    // `undelete` writes the annotation about a backup of the operator. Once the operator has that or a later one on
    // record, the annotation would only pass for a second backup in an unknown store.
    if resource.annotation(UNDELETED_FROM).is_some() {
        let newest = own.iter().filter(|point| point.lack.is_none()).map(|point| point.time).max();
        all.retain(|backup| backup.finished_at.is_none() || backup.finished_at > newest);
    }
    all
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
