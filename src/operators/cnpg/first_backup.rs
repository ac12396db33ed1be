//! Recognizes a CloudNativePG backup that may start before its archive does.
//!
//! A backup from a standby starts at the standby's last restartpoint. A Cluster without an archive
//! discards its WAL, so that segment can be gone when an archive is added, and the operator records
//! a success all the same. No object says when archiving began.

use jiff::{SignedDuration, Timestamp};

use super::backups::{BACKUPS, Cluster};
use super::resources::Backup;
use crate::base::object::Object;
use crate::model::inventory::cache::kinds::RESTORE_TEST;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::timestamp;
use crate::operators::typed::Typed;

/// A first Backup that is created this soon after its Cluster was applied together with it.
const SAME_APPLY: SignedDuration = SignedDuration::from_secs(30);

/// Whether nothing shows that the first segment of the Backup that finished at `newest` is archived.
/// Returns `None` if the records are too incomplete to suspect it.
pub(super) fn may_precede_archive(
    evidence: &Evidence<'_>,
    cluster: &Cluster<'_>,
    newest: Timestamp,
    first_recoverable: Option<Timestamp>,
) -> Option<bool> {
    let created = |backup: &Object| timestamp(backup.value(), "/metadata/creationTimestamp");
    let backups: Vec<(Option<Timestamp>, Backup<'_>)> = BACKUPS
        .succeeded(evidence)
        .map(|object| (created(object), Backup::of(object.value())))
        .filter(|(created, backup)| !backup.is_snapshot() && *created >= evidence.created())
        .collect();
    let (_, last) = backups.iter().find(|(_, backup)| backup.stopped_at == Some(newest))?;

    let first = backups.iter().filter_map(|(created, _)| *created).min()?;
    let may_be_added = evidence.resource?.generation() > Some(1)
        && first.duration_since(evidence.created()?) > SAME_APPLY;

    // A later restartpoint than that of another backup was reached after archiving began.
    let start = first_segment(last)?;
    let is_covered = backups.iter().any(|(_, other)| {
        first_segment(other).is_some_and(|segment| {
            segment < start || (segment == start && !is_from_standby(other, cluster))
        })
    });

    let has_earlier_backup = first_recoverable.is_some_and(|point| point < first);
    Some(
        may_be_added && !is_covered && !has_earlier_backup && !was_restored_since(evidence, newest),
    )
}

/// Returns the name of the first WAL segment that a backup needs, without its timeline.
fn first_segment<'b>(backup: &Backup<'b>) -> Option<&'b str> {
    backup.begin_wal.get(8..)
}

pub(super) fn is_from_standby(backup: &Backup<'_>, cluster: &Cluster<'_>) -> bool {
    let Cluster { spec, status, .. } = cluster;
    let target = if backup.target.is_empty() { spec.backup_target } else { backup.target };
    let was_primary =
        backup.member == status.current_primary && status.promoted_at <= backup.started_at;

    target != "primary" && spec.instances > 1 && !backup.member.is_empty() && !was_primary
}

pub(super) fn was_restored_since(evidence: &Evidence<'_>, finished: Timestamp) -> bool {
    let uid = evidence.resource.and_then(Object::uid).unwrap_or_default();
    let tests =
        evidence.world.with_field(RESTORE_TEST, evidence.namespace, "/spec/database/uid", uid);
    tests.iter().any(|test| timestamp(test.value(), "/spec/restoredAt") >= Some(finished))
}
