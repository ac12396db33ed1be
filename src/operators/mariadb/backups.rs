//! Backup state of a MariaDB. A backup's status reports "complete" even if it failed, so success is
//! determined from the objects that the backup created: Jobs, CronJobs and VolumeSnapshots.

use jiff::Timestamp;

use super::resources::{Backup, Operation, Spec, Status};
use crate::base::object::Object;
use crate::model::inventory::backups::records::{CompletedOperation, kind_and_name, latest};
use crate::model::inventory::backups::restored_copy;
use crate::model::inventory::cache::kinds::{CRON_JOB, JOB, Kind, VOLUME_SNAPSHOT};
use crate::model::inventory::cache::lookup::key_of;
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::{condition, is_set, is_true, list, timestamp};
use crate::model::inventory::objects::workload::controller;
use crate::model::inventory::{
    BackupFacts, BackupSchedule, BackupSource, BackupStore, LogArchive, LogUse, Origin,
    RestorePoint, RunningBackup, missing_snapshot_class,
};
use crate::operators::mariadb::{
    MARIADB, MARIADB_BACKUP, MARIADB_PHYSICAL_BACKUP, MARIADB_RECOVERY, MARIADB_RESTORE,
};
use crate::operators::typed::Typed;

const PHYSICAL: Kind = MARIADB_PHYSICAL_BACKUP;
const LOGICAL: Kind = MARIADB_BACKUP;
const RESTORE: Kind = MARIADB_RESTORE;
const KINDS: [Kind; 2] = [PHYSICAL, LOGICAL];

/// Kinds that a backup creates, each with the pointer to its time of success.
const ARTIFACT_KINDS: [(Kind, &str); 3] = [
    (JOB, "/status/completionTime"),
    (CRON_JOB, "/status/lastSuccessfulTime"),
    (VOLUME_SNAPSHOT, "/status/creationTime"),
];

const PHYSICAL_BACKUP_LABEL: &str = "physicalbackup.k8s.mariadb.com/name";

pub(super) fn facts(evidence: &Evidence<'_>) -> BackupFacts {
    let mut facts = evidence.backup_facts(&restores(evidence));
    for backup in backups(evidence) {
        facts.schedules.extend(schedule(backup, evidence));
        for (artifact, at) in artifacts(evidence, backup) {
            if evidence.is_recorded() && is_running(artifact) {
                facts.running.push(RunningBackup::of(artifact, "is running"));
            }
            if !succeeded(artifact, at) {
                continue;
            }
            if let Some(omission) = omission(backup) {
                facts.may_have_more(Some(omission));
            } else if let Some(point) = facts.add(success((artifact, at)), BackupSource::Operator) {
                locate(point, backup, artifact, evidence);
            }
        }
        facts.may_have_more(has_unknown_outcome(evidence, backup).then(|| {
            format!(
                "{} ran, but none of the objects that it created is in the inventory",
                kind_and_name(backup)
            )
        }));
    }
    facts.earliest = facts.oldest_base(None);
    if let Some(CompletedOperation { description, finished_at: Some(time) }) =
        bootstrap_backup(evidence)
    {
        let point = RestorePoint::new(description, time, BackupSource::Operator);
        facts.points.push(RestorePoint { store: BackupStore::Unknown, ..point });
    }
    facts.log_store = Some(log_store(evidence));
    BackupFacts { log: log_archive(evidence), ..facts }
}

fn locate(point: &mut RestorePoint, backup: &Object, artifact: &Object, evidence: &Evidence<'_>) {
    let fields = Backup::of(backup.value());
    point.store = BackupStore::of(fields.storage);

    // The operator gives a claim that it creates the name of the backup.
    let created = fields.new_claim.map(|_| backup.reference().name.as_str());
    if let Some(claim) = fields.claim.or(created)
        && namespace(backup) == evidence.namespace
    {
        point.destination = Some(format!("pvc/{claim}"));
    }

    if artifact.reference().kind == VOLUME_SNAPSHOT.name() {
        point.source = BackupSource::of_snapshot(artifact, evidence.world);
    }
    if backup.reference().kind == LOGICAL.name() {
        point.log_use = LogUse::None;
    }
}

/// Says so if a backup lists specific databases. There is no way to check that the list is complete.
fn omission(backup: &Object) -> Option<String> {
    (!Backup::of(backup.value()).databases.is_empty()).then(|| {
        format!(
            "{} covers only the databases that it lists; omit spec.databases to back up all of them",
            kind_and_name(backup)
        )
    })
}

/// Returns the backups of this database. A `mariaDbRef` may point to another kind or another
/// namespace.
fn backups<'e>(evidence: &Evidence<'e>) -> Vec<&'e Object> {
    let all = KINDS.iter().flat_map(|kind| referring(evidence, *kind));
    all.collect()
}

fn referring<'e>(
    evidence: &Evidence<'e>,
    kind: Kind,
) -> impl Iterator<Item = &'e Object> + use<'e> {
    let name = evidence.name;
    let ns = evidence.namespace;
    let target_of = |object: &Object| {
        let operation = Operation::of(object.value());
        let target_ns = match operation.database_namespace {
            "" => namespace(object),
            ns => ns,
        };
        let counts = !object.is_terminating() && ["", "MariaDB"].contains(&operation.database_kind);
        Vec::from_iter(counts.then(|| key_of(target_ns, operation.database)))
    };
    evidence.world.lookup(kind, "mariaDbRef", target_of, &[key_of(ns, name)]).into_iter()
}

/// Returns the objects that a backup created, each with the pointer to its time of success.
fn artifacts<'e>(
    evidence: &Evidence<'e>,
    backup: &'e Object,
) -> impl Iterator<Item = (&'e Object, &'static str)> + use<'e> {
    let reference = backup.reference();
    let world = evidence.world;
    let created_by_backup = move |object: &Object| {
        let owner = controller(object);
        let owned = owner.is_some_and(|it| {
            it.resource() == (LOGICAL.group(), &*reference.kind) && it.name == reference.name
        });
        let labelled = reference.kind == PHYSICAL.name()
            && object.label(PHYSICAL_BACKUP_LABEL) == Some(reference.name.as_str());
        let live = !object.is_terminating();
        live && (owned || labelled)
    };
    ARTIFACT_KINDS.iter().flat_map(move |(kind, at)| {
        let objects = world.in_namespace(*kind, namespace(backup));
        objects.filter(move |it| created_by_backup(it)).map(move |it| (it, *at))
    })
}

/// Whether a Job may have been created by a backup.
pub(super) fn is_artifact(object: &Object) -> bool {
    let owned = controller(object).is_some_and(|it| it.api_group == LOGICAL.group());
    owned || object.label(PHYSICAL_BACKUP_LABEL).is_some()
}

fn successes<'e>(evidence: &Evidence<'e>, backup: &'e Object) -> Vec<CompletedOperation> {
    let succeeded = artifacts(evidence, backup).filter(|(object, at)| succeeded(object, at));
    succeeded.map(success).collect()
}

fn success((artifact, at): (&Object, &str)) -> CompletedOperation {
    CompletedOperation {
        description: kind_and_name(artifact),
        finished_at: timestamp(artifact.value(), at),
    }
}

fn succeeded(object: &Object, at: &str) -> bool {
    let value = object.value();
    match object.reference().kind.as_str() {
        "Job" => condition(value, "Complete") == Some("True"),
        "VolumeSnapshot" => is_true(value, "/status/readyToUse"),
        _ => is_set(value, at),
    }
}

/// Whether a backup reports that it ran, but no object remains that shows the outcome.
fn has_unknown_outcome<'e>(evidence: &Evidence<'e>, backup: &'e Object) -> bool {
    Backup::of(backup.value()).has_run() && artifacts(evidence, backup).next().is_none()
}

/// Returns the backup that the database was bootstrapped from. It holds the database's initial
/// data, so it counts even though it is older than the database.
fn bootstrap_backup(evidence: &Evidence<'_>) -> Option<CompletedOperation> {
    let from = Spec::of_database(evidence.value()).bootstrap?;
    if !restores(evidence).is_empty() {
        return None;
    }

    let (kind, at) = ARTIFACT_KINDS[2];
    let snapshot = evidence.world.find(kind, evidence.namespace, from.snapshot);
    let snapshot = snapshot.filter(|it| succeeded(it, at)).map(|it| CompletedOperation {
        description: kind_and_name(it),
        finished_at: timestamp(it.value(), at),
    });

    let kind = if from.backup_kind == PHYSICAL.name() { PHYSICAL } else { LOGICAL };
    let backup = evidence.world.find(kind, evidence.namespace, from.backup);
    let of_backup = backup.map(|it| successes(evidence, it)).unwrap_or_default();
    snapshot.into_iter().chain(of_backup).max_by_key(|backup| backup.finished_at)
}

/// Returns the successful restores, excluding the one that bootstrapped the database.
fn restores(evidence: &Evidence<'_>) -> Vec<CompletedOperation> {
    let first = format!("{}-restore", evidence.name);
    let bootstrapped = Spec::of_database(evidence.value()).bootstrap.is_some();
    let restores = referring(evidence, RESTORE);
    let later = restores.filter(|it| !(bootstrapped && it.reference().name == first));
    let success = |object: &Object| {
        let conditions = Operation::of(object.value()).conditions;
        let complete = conditions.holding("Complete")?;
        (complete.reason == "JobComplete").then(|| CompletedOperation {
            description: kind_and_name(object),
            finished_at: complete.since,
        })
    };
    later.filter_map(success).collect()
}

/// Returns when the database was last restored, in place or into another database.
pub(super) fn restored(evidence: &Evidence<'_>) -> Option<Timestamp> {
    latest(&restores(evidence)).max(last_copied(evidence))
}

fn last_copied(evidence: &Evidence<'_>) -> Option<Timestamp> {
    let own = backups(evidence);
    let candidates = own.iter().flat_map(|backup| {
        let source = "/spec/bootstrapFrom/backupRef/name";
        evidence.world.with_field(MARIADB, namespace(backup), source, &backup.reference().name)
    });
    restored_copy::latest_copy(evidence, candidates, |copy| {
        let from = Spec::of_database(copy.value()).bootstrap.unwrap_or_default();
        let kind = if from.backup_kind.is_empty() { LOGICAL.name() } else { from.backup_kind };
        let is_origin = |backup: &&Object| {
            let reference = backup.reference();
            let same_namespace = namespace(backup) == namespace(copy);
            same_namespace && reference.kind == kind && reference.name == from.backup
        };
        Status::of_database(copy.value()).is_restored() && own.iter().any(is_origin)
    })
}

/// Describes a restore that is running, or a backup that is about to start.
pub(super) fn unfinished(evidence: &Evidence<'_>) -> Option<String> {
    if evidence.world.origin == Origin::Manifests {
        return None;
    }
    let backups = backups(evidence);
    let mut restores = referring(evidence, RESTORE);
    let is_unfinished =
        |restore: &&Object| Operation::of(restore.value()).conditions.holding("Complete").is_none();
    if let Some(restore) = restores.find(is_unfinished) {
        return Some(format!("{} has not finished", kind_and_name(restore)));
    }

    let has_bootstrap = Spec::of_database(evidence.value()).bootstrap.is_some();
    if has_bootstrap && !Status::of_database(evidence.value()).is_restored() {
        return Some("its bootstrap backup has not been restored yet".to_owned());
    }
    let due = backups.iter().find(|it| is_due(evidence, it))?;
    Some(format!("{} has not started", kind_and_name(due)))
}

fn is_running(object: &Object) -> bool {
    let value = object.value();
    let is = |kind: &str| condition(value, kind) == Some("True");
    match object.reference().kind.as_str() {
        "Job" => !is("Complete") && !is("Failed") && !is_true(value, "/spec/suspend"),
        "CronJob" => !list(value, "/status/active").is_empty(),
        _ => !is_true(value, "/status/readyToUse") && !is_set(value, "/status/error"),
    }
}

/// Whether a backup is about to start, because it has never run or was requested on demand.
fn is_due<'e>(evidence: &Evidence<'e>, backup: &'e Object) -> bool {
    let fields = Backup::of(backup.value());
    if let Some(schedule) = &fields.schedule {
        if !schedule.request.is_empty() && schedule.request != fields.last_request {
            return true;
        }

        // Only a PhysicalBackup runs before the first time of its schedule.
        let is_physical = backup.reference().kind == PHYSICAL.name();
        if schedule.is_suspended || schedule.is_immediate == Some(false) || !is_physical {
            return false;
        }
    }
    !fields.has_run() && artifacts(evidence, backup).next().is_none()
}

/// Returns the state of the binary log archive. In a cluster, enabling it is not enough: a log must
/// have been archived already.
fn log_archive(evidence: &Evidence<'_>) -> LogArchive {
    let status = Status::of_database(evidence.value());
    let is_archived = status.conditions.status("BinlogsArchived");
    match status.last_archived {
        _ if Spec::of_database(evidence.value()).log_archive.is_empty() => LogArchive::Off,
        _ if is_archived == Some("False") => {
            LogArchive::broken("its BinlogsArchived condition is False")
        }
        _ if !evidence.is_recorded() => LogArchive::Working,
        Some(at) if is_archived == Some("True") => LogArchive::LastWrite(at),
        Some(at) => LogArchive::Until(at),
        None => LogArchive::broken("no binary log has been archived yet"),
    }
}

fn log_store(evidence: &Evidence<'_>) -> BackupStore {
    let name = Spec::of_database(evidence.value()).log_archive;
    let archives = evidence.world.readable_in(MARIADB_RECOVERY, evidence.namespace);
    let archive = archives.and_then(|archives| archives.get(name));
    archive.map_or(BackupStore::Unknown, |archive| {
        BackupStore::of(&archive.value()["spec"]["storage"])
    })
}

fn schedule(backup: &Object, evidence: &Evidence<'_>) -> Option<BackupSchedule> {
    let fields = Backup::of(backup.value());
    let schedule = fields.schedule.filter(|schedule| !schedule.cron.is_empty())?;

    let missing_class = missing_snapshot_class(fields.snapshot_class, evidence.world)
        .map(|phrase| format!("{} {phrase}", kind_and_name(backup)));
    Some(
        BackupSchedule::new(schedule.cron, fields.time_zone)
            .paused_if(schedule.is_suspended)
            .with_mismatch(omission(backup).or(missing_class)),
    )
}
