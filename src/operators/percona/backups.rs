//! Backup state from the Backup and Restore objects of Percona's operators.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::Value;

use crate::base::object::Object;
use crate::model::inventory::backups::records::{CompletedOperation, OperationSchema, latest};
use crate::model::inventory::cache::kinds::VOLUME_SNAPSHOT;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::{condition, text, timestamp};
use crate::model::inventory::{
    BackupFacts, BackupSchedule, BackupSource, BackupStore, Lack, LogArchive, LogUse, RestorePoint,
};
use crate::operators::percona_mongodb::PSMDB_BACKUP;
use crate::operators::percona_xtradb::PXC_BACKUP;

const STORAGE_TYPES: [&str; 5] = ["azure", "filesystem", "gcs", "minio", "s3"];
const CREATED: &str = "/metadata/creationTimestamp";

/// The successful backups and restores of one database.
pub(in crate::operators) struct BackupHistory {
    pub(crate) facts: BackupFacts,
    /// Time of the last restore.
    pub(crate) restored: Option<Timestamp>,
    /// The latest restorable time that any backup reports.
    pub(in crate::operators) restorable_until: Option<Timestamp>,
    /// Whether the log has a gap since the newest backup.
    pub(in crate::operators) has_gap: bool,
}

impl BackupHistory {
    pub(crate) fn of(
        evidence: &Evidence<'_>,
        backups: &OperationSchema,
        restores: &OperationSchema,
    ) -> Self {
        let time = |object: &Object, pointer| timestamp(object.value(), pointer);
        // The end of some restores is not recorded. A backup that was requested before such a
        // restore holds the earlier data, even if it finished later.
        let undated = restores.succeeded(evidence);
        let undated = undated.filter(|it| time(it, restores.finished_at).is_none());
        let requested = undated.filter_map(|it| time(it, CREATED)).max();
        let is_later = |it: &&Object| time(it, CREATED).is_none_or(|at| Some(at) >= requested);
        let mut objects: Vec<&Object> = backups.succeeded(evidence).filter(is_later).collect();
        objects.sort_by_cached_key(|backup| time(backup, backups.finished_at));
        let restore = |it| CompletedOperation::restore(it, restores.finished_at);
        let restores: Vec<_> = restores.succeeded(evidence).map(restore).collect();

        let mut facts = evidence.backup_facts(&restores);
        let mut bases = BTreeMap::new();
        for backup in &objects {
            let source = BackupSource::of_backup_object(backup, evidence.name);
            if let Some(point) = facts.add(backups.completed(backup), source) {
                point.object = Some(backup.reference().name.clone());
                locate(point, backup.value(), evidence);
                if let Some(source) = snapshot_source(backup, evidence) {
                    point.source = source;
                }
                link_to_base(point, backup.value(), &mut bases);
                if is_on_claim(backup.value(), evidence.value()) {
                    point.log_use = LogUse::None;
                }
            }
        }
        let before_gap = |it: &&&Object| condition(it.value(), "PITRReady") == Some("False");
        let gaps = objects.iter().filter(before_gap);
        let gap = gaps.filter_map(|it| time(it, backups.finished_at)).max();
        facts.earliest = facts.oldest_base(gap);
        facts.running = backups.running(evidence);
        let restorable = objects.iter();
        let restorable = restorable.filter_map(|it| time(it, "/status/latestRestorableTime"));

        // Only a backup that the log can be replayed on closes a gap.
        let newest_base = facts.points.iter().rfind(|point| point.log_use != LogUse::None);
        Self {
            restored: latest(&restores),
            restorable_until: restorable.max().filter(|at| Some(*at) >= facts.since),
            has_gap: newest_base.is_some_and(|newest| Some(newest.time) == gap),
            facts,
        }
    }

    /// Returns the state of a log archive that is configured, by the time that the backups report.
    pub(in crate::operators) fn reported_log(&self) -> LogArchive {
        let unknown = || LogArchive::unknown("no backup reports a latest restorable time");
        self.restorable_until.map_or_else(unknown, LogArchive::Until)
    }

    pub(in crate::operators) fn into_facts(
        self,
        log: LogArchive,
        schedules: Vec<BackupSchedule>,
    ) -> BackupFacts {
        BackupFacts { schedules, log, ..self.facts }
    }
}

/// Whether a backup is one of XtraDB on a PersistentVolumeClaim. The operator refuses to replay binary logs on those.
fn is_on_claim(backup: &Value, cluster: &Value) -> bool {
    let storage = &cluster["spec"]["backup"]["storages"][text(backup, "/spec/storageName")];
    backup["kind"] == PXC_BACKUP.name()
        && match text(backup, "/status/destination") {
            "" => storage["type"] == "filesystem",
            destination => destination.starts_with("pvc/"),
        }
}

/// Returns the source of a backup that is a VolumeSnapshot, and so is in none of the stores.
fn snapshot_source(backup: &Object, evidence: &Evidence<'_>) -> Option<BackupSource> {
    let spec = &backup.value()["spec"];
    if spec["method"] != "volumeSnapshot" && spec["type"] != "external" {
        return None;
    }
    let fields = ["/status/snapshot/dataVolumeSnapshotRef", "/status/snapshots/0/snapshotName"];
    let name = fields.into_iter().find_map(|field| backup.value().pointer(field)?.as_str());
    let name = name.unwrap_or(&backup.reference().name);
    Some(match evidence.world.find(VOLUME_SNAPSHOT, evidence.namespace, name) {
        Some(snapshot) => BackupSource::of_snapshot(snapshot, evidence.world),
        None => BackupSource::of_unread_snapshot(name),
    })
}

/// Sets the store of a backup. Its status has the settings from when it was taken.
fn locate(point: &mut RestorePoint, backup: &Value, evidence: &Evidence<'_>) {
    let status = &backup["status"];
    point.destination = status["destination"].as_str().map(str::to_owned);
    point.store = match text(backup, "/spec/storageName") {
        _ if text(status, "/destination").starts_with("pvc/") => BackupStore::Volume(String::new()),
        _ if status["storage"].is_object() => BackupStore::of(&status["storage"]),
        _ if STORAGE_TYPES.iter().any(|kind| status[kind].is_object()) => BackupStore::of(status),
        "" => BackupStore::Unnamed,
        name => BackupStore::of(&evidence.value()["spec"]["backup"]["storages"][name]),
    };
    point.key = crate::operators::percona_mongodb::members::encryption_key(evidence, backup);
    crate::operators::pgbackrest::backups::locate(
        point,
        text(backup, "/spec/repoName"),
        evidence.value(),
    );
}

/// Ties an incremental backup to the last full one in its storage, whose deletion takes it along.
fn link_to_base<'b>(
    point: &mut RestorePoint,
    backup: &'b Value,
    bases: &mut BTreeMap<&'b str, BackupSource>,
) {
    let storage = text(backup, "/spec/storageName");
    let is_mongodb = backup["kind"] == PSMDB_BACKUP.name();
    match (text(backup, "/spec/type"), bases.get(storage)) {
        ("incremental", None) => point.lack = Some(Lack::Base),
        ("incremental", Some(base)) if point.source == BackupSource::Operator => {
            point.source = base.clone();
        }
        ("incremental", Some(BackupSource::Finalized { name, .. })) => {
            point.base = Some(name.clone());
        }
        ("incremental", Some(_)) => {}
        (kind, _) if is_mongodb && kind != "incremental-base" => {}
        _ => drop(bases.insert(storage, point.source.clone())),
    }
}
