//! Recognizes a CloudNativePG backup that may start before its archive does.
//!
//! A backup from a standby starts at the standby's last restartpoint. A Cluster without an archive
//! discards its WAL, so that segment can be gone when an archive is added, and the operator records
//! a success all the same. No object says when archiving began.

use jiff::{SignedDuration, Timestamp};

use super::backups::{BACKUPS, SNAPSHOT, method};
use super::resources::{BackupStatus, ClusterStatus};
use crate::base::object::Object;
use crate::model::inventory::cache::kinds::RESTORE_TEST;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::{count, text, timestamp};

/// A first Backup that is created this soon after its Cluster was applied together with it.
const SAME_APPLY: SignedDuration = SignedDuration::from_secs(30);

/// Whether nothing shows that the first segment of the Backup that finished at `newest` is archived.
/// Returns `None` if the records are too incomplete to suspect it.
pub(super) fn may_precede_archive(
    evidence: &Evidence<'_>,
    newest: Timestamp,
    first_recoverable: Option<Timestamp>,
) -> Option<bool> {
    let cluster = evidence.resource?;
    let created = |backup: &Object| timestamp(backup.value(), "/metadata/creationTimestamp");
    let backups: Vec<&Object> = BACKUPS
        .succeeded(evidence)
        .filter(|backup| method(backup) != SNAPSHOT && created(backup) >= evidence.created())
        .collect();
    let last =
        backups.iter().find(|backup| BACKUPS.completed(backup).finished_at == Some(newest))?;
    let first = backups.iter().filter_map(|backup| created(backup)).min()?;
    let may_be_added =
        cluster.generation() > Some(1) && first.duration_since(evidence.created()?) > SAME_APPLY;
    let start = first_segment(last)?;
    // A later restartpoint than that of another backup was reached after archiving began.
    let is_covered = backups.iter().any(|other| {
        first_segment(other).is_some_and(|segment| {
            segment < start || segment == start && !is_from_standby(other, cluster)
        })
    });
    let has_earlier_backup = first_recoverable.is_some_and(|point| point < first);
    Some(
        may_be_added && !is_covered && !has_earlier_backup && !was_restored_since(evidence, newest),
    )
}

/// Returns the name of the first WAL segment that a backup needs, without its timeline.
fn first_segment(backup: &Object) -> Option<String> {
    BackupStatus::of(backup).begin_wal.get(8..).map(str::to_owned)
}

fn is_from_standby(backup: &Object, cluster: &Object) -> bool {
    let targets =
        [text(backup.value(), "/spec/target"), text(cluster.value(), "/spec/backup/target")];
    let (taken, status) = (BackupStatus::of(backup), ClusterStatus::of(cluster.value()));
    let pod = taken.instance.pod_name;
    let was_primary =
        pod == status.current_primary && status.current_primary_timestamp <= taken.started_at;

    targets.into_iter().find(|target| !target.is_empty()) != Some("primary")
        && count(cluster.value(), "/spec/instances") > Some(1)
        && !pod.is_empty()
        && !was_primary
}

fn was_restored_since(evidence: &Evidence<'_>, finished: Timestamp) -> bool {
    let uid = evidence.resource.and_then(Object::uid).unwrap_or_default();
    let tests =
        evidence.world.with_field(RESTORE_TEST, evidence.namespace, "/spec/database/uid", uid);
    tests.iter().any(|test| timestamp(test.value(), "/spec/restoredAt") >= Some(finished))
}
