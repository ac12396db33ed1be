//! Backup state of a CloudNativePG Cluster, from Backup objects, the Cluster status and the
//! ObjectStores of plugins.

use jiff::{SignedDuration, Timestamp};
use serde_json::Value;

use super::archive::{Archive, Store};
use super::first_backup::may_precede_archive;
use crate::base::address::without_credentials;
use crate::base::object::Object;
use crate::model::inventory::backups::attest::LAST_BACKUP;
use crate::model::inventory::backups::records::OperationSchema;
use crate::model::inventory::cache::kinds::VOLUME_SNAPSHOT;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::{
    condition, count, is_set, is_true, list, text, timestamp,
};
use crate::model::inventory::{
    BackupFacts, BackupSource, BackupStore, Lack, LogArchive, LogUse, RestorePoint, UNDELETED_FROM,
};
use crate::operators::cnpg::{CNPG_BACKUP, OBJECT_STORE};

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

pub(super) const SNAPSHOT: &str = "volumeSnapshot";

/// Pointer to the in-tree object store for backups and WAL, which needs no plugin.
pub(super) const IN_TREE: &str = "/spec/backup/barmanObjectStore";

/// Difference between the times that a Backup and its Cluster report for the same backup.
const STATUS_TOLERANCE: SignedDuration = SignedDuration::from_secs(1);

/// Pointer to the last backup in a recovery window of an ObjectStore.
const LAST_IN_STORE: &str = "/lastSuccessfulBackupTime";

/// Whether WAL archiving is configured.
fn archives_wal(evidence: &Evidence<'_>) -> bool {
    let resource = evidence.value();
    let plugins = list(resource, "/spec/plugins").iter();
    let mut archivers = plugins.filter(|it| enabled(it) && is_true(it, "/isWALArchiver"));
    let configured = archivers.next().is_some() || is_set(resource, IN_TREE);
    configured && !skips_wal(evidence)
}

fn skips_wal(evidence: &Evidence<'_>) -> bool {
    evidence.annotation("cnpg.io/skipWalArchiving") == "enabled"
}

/// Whether WAL goes to an archive. The operator also gives it to a plugin without `isWALArchiver`.
fn has_wal(evidence: &Evidence<'_>) -> bool {
    let has_archive = |cluster| !Archive::all_of(cluster).is_empty();
    archives_wal(evidence) || evidence.resource.is_some_and(has_archive) && !skips_wal(evidence)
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

pub(super) fn method(backup: &Object) -> &str {
    let methods = ["/status/method", "/spec/method"].map(|field| text(backup.value(), field));
    methods.into_iter().find(|method| !method.is_empty()).unwrap_or_default()
}

/// Whether a plugin is enabled, which is the default.
pub(super) fn enabled(plugin: &Value) -> bool {
    plugin.pointer("/enabled") != Some(&Value::Bool(false))
}

pub(super) fn facts(evidence: &Evidence<'_>) -> BackupFacts {
    let archives = evidence.resource.map(Archive::all_of).unwrap_or_default();
    let mut facts = BackupFacts {
        schedules: super::schedules::schedules(evidence),
        running: BACKUPS.running(evidence),
        major_version: count(evidence.value(), "/status/pgDataImageInfo/majorVersion"),
        log: log_archive(evidence),
        log_store: archives.first().map(|archive| archive.backup_store(evidence.world)),
        snapshots: snapshot_names(evidence),
        ..evidence.backup_facts(&[])
    };
    for backup in BACKUPS.succeeded(evidence) {
        add_backup(evidence, &archives, backup, &mut facts);
    }
    let first_recoverable = archives
        .iter()
        .filter(|_| has_wal(evidence))
        .filter_map(|archive| add_reported(evidence, archive, &mut facts))
        .min();
    // Retention removes backups from the store, so its report overrides the Backup objects.
    facts.earliest = first_recoverable.or_else(|| facts.oldest_base(None));
    add_lack_of_archive(evidence, first_recoverable, &mut facts);
    facts
}

fn log_archive(evidence: &Evidence<'_>) -> LogArchive {
    if !has_wal(evidence) {
        return LogArchive::Off;
    }
    match condition(evidence.value(), ARCHIVING) {
        Some("False") => LogArchive::broken(ARCHIVE_FAILS),
        Some("True") => LogArchive::Working,
        Some(_) => LogArchive::unknown("its ContinuousArchiving condition is not True"),
        None => LogArchive::unknown("it has no ContinuousArchiving condition"),
    }
}

fn add_backup<'e>(
    evidence: &Evidence<'e>,
    archives: &[Archive<'e>],
    backup: &'e Object,
    facts: &mut BackupFacts,
) {
    let Some(point) = facts.add(BACKUPS.completed(backup), BackupSource::Operator) else {
        return;
    };
    point.object = Some(backup.reference().name.clone());
    point.major_version = count(backup.value(), "/status/majorVersion");
    if method(backup) == SNAPSHOT {
        point.source = snapshot_source(evidence, backup);
    } else if evidence.resource.is_some() {
        point.log_use = LogUse::Required;
        match store_of(evidence, archives, backup) {
            Ok(store) => point.store = store,
            Err(lack) => {
                let path = backup.value()["status"]["destinationPath"].as_str();
                point.destination = path.map(without_credentials);
                point.lack = Some(lack);
            }
        }
    }
}

/// Finds a Backup in the Cluster's archives. An in-tree Backup names its location. One of the plugin
/// does not, but the plugin reports the range of the backups of each server.
fn store_of<'e>(
    evidence: &Evidence<'e>,
    archives: &[Archive<'e>],
    backup: &'e Object,
) -> Result<BackupStore, Lack> {
    let status = &backup.value()["status"];
    if !has_wal(evidence) {
        return Err(Lack::Log);
    }
    if is_set(status, "/destinationPath") {
        let own = Archive::inline(status, evidence.name);
        let is_present = own.is_among(archives, evidence.world);
        return is_present.then(|| own.backup_store(evidence.world)).ok_or(Lack::PresentArchive);
    }
    let Some(archive @ Archive { store: Store::Object(namespace, name), .. }) = archives.first()
    else {
        return Ok(BackupStore::Unnamed);
    };
    let Some(store) = evidence.world.find(OBJECT_STORE, namespace, name) else {
        let lack = Lack::Store(format!("ObjectStore {name}"));
        return if evidence.is_recorded() { Err(lack) } else { Ok(BackupStore::Unknown) };
    };
    let windows = &store.value()["status"]["serverRecoveryWindow"];
    let is_unchanged = |object: &Object| object.generation() == Some(1);
    if is_set(&windows[archive.server], LAST_IN_STORE)
        || is_unchanged(store) && evidence.resource.is_some_and(is_unchanged)
    {
        Ok(archive.backup_store(evidence.world))
    } else if windows.as_object().into_iter().flatten().any(|(server, window)| {
        timestamp(window, LAST_IN_STORE).is_some_and(|last| {
            server == evidence.name || Some(last) == timestamp(status, "/stoppedAt")
        })
    }) {
        Err(Lack::PresentArchive)
    } else {
        Err(Lack::Confirmation(
            "is not confirmed yet, because the status of its ObjectStore does not list it",
        ))
    }
}

/// Adds the last backup that the status of an archive reports, unless a Backup describes it already.
/// Returns the first recoverability point.
fn add_reported<'e>(
    evidence: &Evidence<'e>,
    archive: &Archive<'e>,
    facts: &mut BackupFacts,
) -> Option<Timestamp> {
    let (status, last) = match archive.store {
        Store::Object(namespace, name) => {
            let store = evidence.world.find(OBJECT_STORE, namespace, name)?;
            (&store.value()["status"]["serverRecoveryWindow"][archive.server], LAST_IN_STORE)
        }
        Store::Inline(_) => (&evidence.value()["status"], "/lastSuccessfulBackup"),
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
    let first = timestamp(status, "/firstRecoverabilityPoint").filter(is_present);
    let is_described = |time: &Timestamp| {
        facts.points.iter().any(|point| {
            point.time.duration_since(*time).abs() <= STATUS_TOLERANCE && point.lack.is_none()
        })
    };
    let last = timestamp(status, last).or_else(|| recorded_by_undelete(evidence));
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
    first_recoverable: Option<Timestamp>,
    facts: &mut BackupFacts,
) {
    let needs_archive =
        |point: &RestorePoint| point.log_use == LogUse::Required && point.lack.is_none();
    let cluster = evidence.resource.filter(|_| has_wal(evidence) && !facts.points.is_empty());
    let other = cluster.and_then(|cluster| super::archive::other_writer(cluster, evidence.world));
    let newest =
        facts.points.iter().filter(|point| needs_archive(point)).map(|point| point.time).max();
    let lack = if let Some(other) = other {
        facts.log = LogArchive::Broken(format!("{other} writes its WAL to the same archive"));
        Lack::OwnArchive(other.to_string())
    } else if newest.and_then(|newest| may_precede_archive(evidence, newest, first_recoverable))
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
