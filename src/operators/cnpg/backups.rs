//! Backup state of a CloudNativePG Cluster, from Backup objects, the Cluster status and the
//! ObjectStores of plugins.

use jiff::{SignedDuration, Timestamp};

use super::archive::{Archive, Store, other_writer};
use super::first_backup::{is_from_standby, may_precede_archive, was_restored_since};
use super::resources::{Backup, ClusterSpec, ClusterStatus, ObjectStore, RecoveryWindow};
use crate::base::address::without_credentials;
use crate::base::object::Object;
use crate::model::inventory::backups::attest::LAST_BACKUP;
use crate::model::inventory::backups::records::OperationSchema;
use crate::model::inventory::cache::kinds::VOLUME_SNAPSHOT;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::{
    BackupFacts, BackupSource, BackupStore, Lack, LogArchive, LogUse, RestorePoint, UNDELETED_FROM,
};
use crate::operators::cnpg::{CNPG_BACKUP, OBJECT_STORE};
use crate::operators::typed::Typed;

pub(super) const BACKUPS: OperationSchema = OperationSchema {
    kind: CNPG_BACKUP,
    database_name: "/spec/cluster/name",
    state: "/status/phase",
    succeeded: "completed",
    failed: &["failed", "invalid backup definition"],
    finished_at: "/status/stoppedAt",
};

pub(super) const ARCHIVING: &str = "ContinuousArchiving";

pub(super) const ARCHIVE_FAILS: &str = "WAL archiving is failing";

/// Difference between the times that a Backup and its Cluster report for the same backup.
const STATUS_TOLERANCE: SignedDuration = SignedDuration::from_secs(1);

/// A Cluster, read once.
pub(super) struct Cluster<'e> {
    pub(super) spec: ClusterSpec<'e>,
    pub(super) status: ClusterStatus<'e>,
    archives: Vec<Archive<'e>>,
    /// Whether WAL goes to an archive. The operator also gives it to a plugin without `isWALArchiver`.
    has_wal: bool,
}

impl<'e> Cluster<'e> {
    fn of(evidence: &Evidence<'e>) -> Self {
        let spec = ClusterSpec::of_cluster(evidence.value());
        let archives =
            evidence.resource.map(|cluster| Archive::in_spec(&spec, cluster)).unwrap_or_default();

        let has_archive =
            !archives.is_empty() || spec.enabled_plugins().any(|plugin| plugin.archives_wal);
        let has_wal = has_archive && evidence.annotation("cnpg.io/skipWalArchiving") != "enabled";
        Self { spec, status: ClusterStatus::of_cluster(evidence.value()), archives, has_wal }
    }
}

fn snapshot_source(evidence: &Evidence<'_>, backup: &Object) -> BackupSource {
    let name = &backup.reference().name;
    let label = "/metadata/labels/cnpg.io~1backupName";
    match evidence.world.with_field(VOLUME_SNAPSHOT, evidence.namespace, label, name).first() {
        Some(snapshot) => BackupSource::of_snapshot(snapshot, evidence.world),
        None => BackupSource::of_unread_snapshot(name),
    }
}

fn snapshot_names(evidence: &Evidence<'_>) -> Vec<String> {
    let label = "/metadata/labels/cnpg.io~1cluster";
    let snapshots =
        evidence.world.with_field(VOLUME_SNAPSHOT, evidence.namespace, label, evidence.name);
    snapshots.iter().map(|snapshot| snapshot.reference().name.clone()).collect()
}

pub(super) fn facts(evidence: &Evidence<'_>) -> BackupFacts {
    let cluster = Cluster::of(evidence);
    let mut facts = BackupFacts {
        schedules: super::schedules::schedules(evidence, &cluster.spec),
        running: BACKUPS.running(evidence),
        major_version: cluster.status.major_version,
        log: log_archive(&cluster),
        log_store: cluster.archives.first().map(|archive| archive.backup_store(evidence.world)),
        snapshots: snapshot_names(evidence),
        ..evidence.backup_facts(&[])
    };

    for backup in BACKUPS.succeeded(evidence) {
        add_backup(evidence, &cluster, backup, &mut facts);
    }

    let mut first_recoverable = None;
    if cluster.has_wal {
        let archives = cluster.archives.iter();
        first_recoverable = archives
            .filter_map(|archive| add_reported(evidence, &cluster, archive, &mut facts))
            .min();
    }

    // Retention removes backups from the store, so its report overrides the Backup objects.
    facts.earliest = first_recoverable.or_else(|| facts.oldest_base(None));
    add_lack_of_archive(evidence, &cluster, first_recoverable, &mut facts);
    facts
}

fn log_archive(cluster: &Cluster<'_>) -> LogArchive {
    if !cluster.has_wal {
        return LogArchive::Off;
    }
    match cluster.status.conditions.status(ARCHIVING) {
        Some("False") => LogArchive::broken(ARCHIVE_FAILS),
        Some("True") => LogArchive::Working,
        Some(_) => LogArchive::unknown("its ContinuousArchiving condition is not True"),
        None => LogArchive::unknown("it has no ContinuousArchiving condition"),
    }
}

fn add_backup<'e>(
    evidence: &Evidence<'e>,
    cluster: &Cluster<'e>,
    object: &'e Object,
    facts: &mut BackupFacts,
) {
    let Some(point) = facts.add(BACKUPS.completed(object), BackupSource::Operator) else {
        return;
    };

    let backup = Backup::of(object.value());
    point.object = Some(object.reference().name.clone());
    point.major_version = backup.major_version;

    if backup.is_snapshot() {
        point.source = snapshot_source(evidence, object);
    } else if evidence.resource.is_some() {
        point.log_use = LogUse::Required;
        // A standby cannot have the primary end the last segment that the backup needs.
        if is_from_standby(&backup, cluster) && !was_restored_since(evidence, point.time) {
            let timeout = LogArchive::timeout(evidence.resource);
            let archived = timeout.and_then(|timeout| point.time.checked_add(timeout).ok());
            point.log_archived_by = Some(archived.unwrap_or(Timestamp::MAX));
        }

        match store_of(evidence, cluster, &backup) {
            Ok(store) => point.store = store,
            Err(lack) => {
                let path = backup.store.path;
                point.destination = (!path.is_empty()).then(|| without_credentials(path));
                point.lack = Some(lack);
            }
        }
    }
}

/// Finds a Backup in the Cluster's archives. An in-tree Backup names its location. One of the plugin
/// does not, but the plugin reports the range of the backups of each server.
fn store_of<'e>(
    evidence: &Evidence<'e>,
    cluster: &Cluster<'e>,
    backup: &Backup<'e>,
) -> Result<BackupStore, Lack> {
    if !cluster.has_wal {
        return Err(Lack::Log);
    }
    if !backup.store.path.is_empty() {
        let archive = Archive::inline(&backup.store, evidence.name);
        let is_present = archive.is_among(&cluster.archives, evidence.world);
        return is_present
            .then(|| archive.backup_store(evidence.world))
            .ok_or(Lack::PresentArchive);
    }

    let Some(archive @ Archive { store: Store::Object(namespace, name), .. }) =
        cluster.archives.first()
    else {
        return Ok(BackupStore::Unnamed);
    };
    let Some(store) = evidence.world.find(OBJECT_STORE, namespace, name) else {
        let lack = Lack::Store(format!("ObjectStore {name}"));
        return if evidence.is_recorded() { Err(lack) } else { Ok(BackupStore::Unknown) };
    };

    let windows = ObjectStore::of(store.value()).windows;
    let is_listed = windows.get(archive.server).is_some_and(|window| window.last_backup.is_some());
    let is_unchanged = |object: &Object| object.generation() == Some(1);
    if is_listed || (is_unchanged(store) && evidence.resource.is_some_and(is_unchanged)) {
        return Ok(archive.backup_store(evidence.world));
    }

    let is_under_other_name = windows.iter().any(|(server, window)| {
        window.last_backup.is_some()
            && (*server == evidence.name || window.last_backup == backup.stopped_at)
    });
    if is_under_other_name {
        return Err(Lack::PresentArchive);
    }
    Err(Lack::Confirmation(
        "is not confirmed yet, because the status of its ObjectStore does not list it",
    ))
}

/// Adds the last backup that the status of an archive reports, unless a Backup describes it already.
/// Returns the first recoverability point.
fn add_reported<'e>(
    evidence: &Evidence<'e>,
    cluster: &Cluster<'e>,
    archive: &Archive<'e>,
    facts: &mut BackupFacts,
) -> Option<Timestamp> {
    let window = match archive.store {
        Store::Object(namespace, name) => {
            let store = evidence.world.find(OBJECT_STORE, namespace, name)?;
            ObjectStore::of(store.value()).windows.remove(archive.server).unwrap_or_default()
        }
        Store::Inline(_) => {
            let ClusterStatus { first_recoverable, last_backup, .. } = cluster.status;
            RecoveryWindow { first_recoverable, last_backup }
        }
    };

    // The status describes the former archive, or major version, until the next backup.
    let is_inline = matches!(archive.store, Store::Inline(_));
    let former = facts
        .points
        .iter()
        .filter(|point| {
            is_inline && point.lack.is_some()
                || point.major_version.is_some() && point.major_version < facts.major_version
        })
        .map(|point| point.time)
        .max();
    let is_present = |time: &Timestamp| {
        Some(*time) >= evidence.data_since()
            && former.is_none_or(|former| time.duration_since(former) > STATUS_TOLERANCE)
    };
    let first = window.first_recoverable.filter(is_present);
    let is_described = |time: &Timestamp| {
        facts.points.iter().any(|point| {
            point.time.duration_since(*time).abs() <= STATUS_TOLERANCE && point.lack.is_none()
        })
    };
    let last = window.last_backup.or_else(|| recorded_by_undelete(evidence));
    if let Some(time) = last.filter(|time| is_present(time) && !is_described(time)) {
        let name = "the last backup in its archive".to_owned();
        facts.points.push(RestorePoint {
            store: archive.backup_store(evidence.world),
            store_used_since: first.unwrap_or(time),
            log_use: LogUse::Required,
            ..RestorePoint::new(name, time, BackupSource::Operator)
        });
    }
    first
}

/// Returns the last backup before a deletion. The status has it again only after the next backup. A Cluster whose spec
/// has changed since may have another archive.
fn recorded_by_undelete(evidence: &Evidence<'_>) -> Option<Timestamp> {
    let cluster = evidence.resource?;
    if cluster.annotation(UNDELETED_FROM).is_none() || cluster.generation() != Some(1) {
        return None;
    }
    cluster.annotation(LAST_BACKUP)?.parse().ok()
}

/// Records what the archive lacks for all backups that need it.
fn add_lack_of_archive(
    evidence: &Evidence<'_>,
    cluster: &Cluster<'_>,
    first_recoverable: Option<Timestamp>,
    facts: &mut BackupFacts,
) {
    if !cluster.has_wal || facts.points.is_empty() {
        return;
    }

    let needs_archive =
        |point: &RestorePoint| point.log_use == LogUse::Required && point.lack.is_none();
    let other = evidence.resource.and_then(|resource| other_writer(resource, evidence.world));
    let newest =
        facts.points.iter().filter(|point| needs_archive(point)).map(|point| point.time).max();
    let lack = if let Some(other) = other {
        facts.log = LogArchive::Broken(format!("{other} writes its WAL to the same archive"));
        Lack::OwnArchive(other.to_string())
    } else if newest
        .and_then(|newest| may_precede_archive(evidence, cluster, newest, first_recoverable))
        == Some(true)
    {
        Lack::FirstSegment
    } else {
        return;
    };
    for point in facts.points.iter_mut().filter(|point| needs_archive(point)) {
        point.lack = Some(lack.clone());
    }
}
