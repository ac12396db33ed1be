//! Backup state from the Backup and Restore objects of Percona's operators.

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::resources::{Backup, Cluster};
use crate::base::object::Object;
use crate::model::inventory::backups::records::{CompletedOperation, OperationSchema, latest};
use crate::model::inventory::cache::kinds::VOLUME_SNAPSHOT;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::timestamp;
use crate::model::inventory::{
    BackupFacts, BackupSchedule, BackupSource, BackupStore, Lack, LogArchive, LogUse, RestorePoint,
};
use crate::operators::percona_mongodb::PSMDB_BACKUP;
use crate::operators::percona_xtradb::PXC_BACKUP;
use crate::operators::typed::Typed;
use crate::operators::{percona_mongodb, pgbackrest};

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

        let cluster = Cluster::of(evidence.value());
        let mut facts = evidence.backup_facts(&restores);
        let mut bases = BTreeMap::new();
        let (mut gap, mut restorable_until) = (None, None);

        for object in objects {
            let backup = Backup::of(object.value());
            let completed = backups.completed(object);
            restorable_until = restorable_until.max(backup.restorable_until);
            if backup.conditions.status("PITRReady") == Some("False") {
                gap = gap.max(completed.finished_at);
            }

            let source = BackupSource::of_backup_object(object, evidence.name);
            let Some(point) = facts.add(completed, source) else { continue };
            point.object = Some(object.reference().name.clone());
            point.key = percona_mongodb::members::encryption_key(evidence, object.value());
            locate(point, &backup, &cluster, evidence);
            if let Some(source) = snapshot_source(object, &backup, evidence) {
                point.source = source;
            }

            let kind = &object.reference().kind;
            link_to_base(point, &backup, kind == PSMDB_BACKUP.name(), &mut bases);
            // The operator of XtraDB refuses to replay binary logs on a backup on a claim.
            if kind == PXC_BACKUP.name() && is_on_claim(&backup, &cluster) {
                point.log_use = LogUse::None;
            }
        }
        facts.earliest = facts.oldest_base(gap);
        facts.running = backups.running(evidence);

        // Only a backup that the log can be replayed on closes a gap.
        let newest_base = facts.points.iter().rfind(|point| point.log_use != LogUse::None);
        Self {
            restored: latest(&restores),
            restorable_until: restorable_until.filter(|at| Some(*at) >= facts.since),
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

fn is_on_claim(backup: &Backup<'_>, cluster: &Cluster<'_>) -> bool {
    match backup.destination {
        None | Some("") => {
            cluster.storages.get(backup.storage).is_some_and(|storage| storage.kind == "filesystem")
        }
        Some(destination) => destination.starts_with("pvc/"),
    }
}

/// Returns the source of a backup that is a VolumeSnapshot, and so is in none of the stores.
fn snapshot_source(
    object: &Object,
    backup: &Backup<'_>,
    evidence: &Evidence<'_>,
) -> Option<BackupSource> {
    if backup.method != "volumeSnapshot" && backup.kind != "external" {
        return None;
    }

    let name = backup.snapshot_of_data.or_else(|| backup.snapshots.first()?.name);
    let name = name.unwrap_or(&object.reference().name);
    Some(match evidence.world.find(VOLUME_SNAPSHOT, evidence.namespace, name) {
        Some(snapshot) => BackupSource::of_snapshot(snapshot, evidence.world),
        None => BackupSource::of_unread_snapshot(name),
    })
}

/// Sets the store of a backup. Its status has the settings from when it was taken.
fn locate(
    point: &mut RestorePoint,
    backup: &Backup<'_>,
    cluster: &Cluster<'_>,
    evidence: &Evidence<'_>,
) {
    point.destination = backup.destination.map(str::to_owned);
    point.store = if backup.destination.is_some_and(|place| place.starts_with("pvc/")) {
        BackupStore::Volume(String::new())
    } else if let Some(storage) = &backup.recorded_storage {
        BackupStore::of(storage.settings)
    } else if STORAGE_TYPES.iter().any(|kind| backup.status[kind].is_object()) {
        BackupStore::of(backup.status)
    } else if backup.storage.is_empty() {
        BackupStore::Unnamed
    } else {
        BackupStore::of(cluster.storages.get(backup.storage).cloned().unwrap_or_default().settings)
    };

    if !backup.repo.is_empty() && evidence.resource.is_some() {
        let cluster = pgbackrest::resources::Cluster::of(evidence.value());
        pgbackrest::backups::locate(point, backup.repo, &cluster);
    }
}

/// Ties an incremental backup to the last full one in its storage, whose deletion takes it along.
fn link_to_base<'b>(
    point: &mut RestorePoint,
    backup: &Backup<'b>,
    is_mongodb: bool,
    bases: &mut BTreeMap<&'b str, BackupSource>,
) {
    match (backup.kind, bases.get(backup.storage)) {
        ("incremental", None) => point.lack = Some(Lack::Base),
        ("incremental", Some(base)) if point.source == BackupSource::Operator => {
            point.source = base.clone();
        }
        ("incremental", Some(BackupSource::Finalized { name, .. })) => {
            point.base = Some(name.clone());
        }
        ("incremental", Some(_)) => {}
        (kind, _) if is_mongodb && kind != "incremental-base" => {}
        _ => drop(bases.insert(backup.storage, point.source.clone())),
    }
}
