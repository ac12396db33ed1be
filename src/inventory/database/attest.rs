//! Backups that users attest with an annotation, where no other record exists.

use super::backup::Success;
use crate::object::Object;

/// Annotation that holds the completion time of a database's last backup.
pub(super) const LAST_BACKUP: &str = "firebreak.dev/last-backup-time";

/// Returns the backup attested by the annotation on `resource`, unless the resource is being
/// deleted.
pub(super) fn by_resource(resource: Option<&Object>) -> Vec<Success> {
    let stays = |it: &&Object| !it.is_leaving();
    let said = resource.filter(stays);
    attested(said.and_then(|it| it.annotation(LAST_BACKUP)).into_iter())
}

/// Returns one backup per annotation value. A value that is not a timestamp gives a backup without
/// a completion time.
pub(super) fn attested<'o>(said: impl Iterator<Item = &'o str>) -> Vec<Success> {
    let success = |said: &str| Success {
        what: format!("annotation {LAST_BACKUP}=\"{said}\""),
        at: said.parse().ok(),
    };
    said.map(success).collect()
}
