//! Reads which standbys of a CloudNativePG Cluster have followed its last change of primary.
//!
//! A standby reports the timeline of its last restartpoint, and the operator copies that only when it
//! reconciles the Cluster. So an old timeline shows a stuck standby only in a report that was made
//! after a restartpoint was due.

use jiff::{SignedDuration, Timestamp};

use super::backups::BACKUPS;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::{count, list, text, timestamp};
use crate::model::inventory::{Database, Pod, Writer};

/// PostgreSQL's default and maximum of `checkpoint_timeout`.
const DEFAULT_CHECKPOINT_TIMEOUT: SignedDuration = SignedDuration::from_mins(5);
const MAX_CHECKPOINT_TIMEOUT: SignedDuration = SignedDuration::from_hours(24);

/// The primary spreads its first checkpoint over one interval. A standby starts its restartpoint within
/// a second one, and spreads it over a third.
const INTERVALS_TO_RESTARTPOINT: i32 = 3;

/// Sorts the standbys that report an old timeline into those that are stuck, and those that may be.
pub(super) fn apply(evidence: &Evidence<'_>, database: &mut Database) {
    let cluster = evidence.value();
    let Writer::Known(primaries) = &database.writer else {
        return;
    };
    // With this probe, a standby is Ready only while it streams.
    if text(cluster, "/spec/probes/readiness/type") == "streaming" {
        return;
    }
    // Zero means unknown.
    let older = 1..count(cluster, "/status/timelineID").unwrap_or(0);
    let timeline = |pod: &Pod| {
        count(&cluster["status"]["instancesReportedState"][pod.name.as_str()], "/timeLineID")
    };
    let is_old = |pod: &Pod| timeline(pod).is_some_and(|timeline| older.contains(&timeline));
    let standbys = || evidence.members().filter(|(id, pod)| pod.healthy && !primaries.contains(id));
    let another_has_followed = standbys().any(|(_, pod)| timeline(pod) == Some(older.end));
    let replication = &mut database.replication;
    for (id, pod) in standbys().filter(|(_, pod)| is_old(pod)) {
        if is_overdue(evidence, pod).unwrap_or(another_has_followed) {
            replication.stuck.push(id);
        } else {
            replication.unverified.push(id);
        }
    }
    database.standbys.retain(|standby| !replication.stuck.contains(standby));
}

/// Whether a standby's report was made after its restartpoint was due, if the status has the times.
fn is_overdue(evidence: &Evidence<'_>, standby: &Pod) -> Option<bool> {
    let promoted = timestamp(evidence.value(), "/status/currentPrimaryTimestamp")?;
    let followed = promoted.max(standby.ready_since().unwrap_or(promoted));
    let setting = text(evidence.value(), "/spec/postgresql/parameters/checkpoint_timeout");
    let due = checkpoint_timeout(setting) * INTERVALS_TO_RESTARTPOINT;
    Some(last_reconcile(evidence)?.duration_since(followed) > due)
}

/// Returns the last time at which the operator is known to have reconciled the Cluster. A backup
/// changes the status when it starts, so the report is new by its end.
fn last_reconcile(evidence: &Evidence<'_>) -> Option<Timestamp> {
    let conditions = list(evidence.value(), "/status/conditions").iter();
    let ready = conditions.filter(|condition| condition["type"] == "Ready");
    let backups =
        BACKUPS.succeeded(evidence).map(|backup| timestamp(backup.value(), "/status/startedAt"));
    ready.map(|condition| timestamp(condition, "/lastTransitionTime")).chain(backups).max()?
}

fn checkpoint_timeout(setting: &str) -> SignedDuration {
    if setting.is_empty() {
        return DEFAULT_CHECKPOINT_TIMEOUT;
    }
    let parsed = setting.parse().map(SignedDuration::from_secs).or_else(|_| setting.parse());
    parsed.unwrap_or(MAX_CHECKPOINT_TIMEOUT).clamp(SignedDuration::ZERO, MAX_CHECKPOINT_TIMEOUT)
}
