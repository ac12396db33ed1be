//! pgBackRest settings and status, as exposed by the PostgreSQL operators.

use jiff::Timestamp;
use serde_json::Value;

use crate::model::inventory::backups::records::CompletedOperation;
use crate::model::inventory::database::evidence::Evidence;
use crate::model::inventory::objects::lenient::{count, is_true, list, text, timestamp};
use crate::model::inventory::{
    BackupFacts, BackupSchedule, BackupSource, BackupStore, EncryptionKey, Lack, LogArchive,
    RestorePoint, RunningBackup,
};

const SCHEDULES: [&str; 3] = ["full", "differential", "incremental"];

/// Whether a repository is configured. Without one, WAL is discarded.
pub(in crate::operators) fn has_repository(resource: &Value) -> bool {
    !list(resource, "/spec/backups/pgbackrest/repos").is_empty()
}

/// Returns the schedules of all repositories.
pub(crate) fn schedules(resource: &Value) -> Vec<BackupSchedule> {
    let repositories = list(resource, "/spec/backups/pgbackrest/repos").iter();
    let repo_schedules =
        |it| SCHEDULES.map(|kind| text(it, &format!("/schedules/{kind}")).to_owned());
    let all = repositories.flat_map(repo_schedules).filter(|it| !it.is_empty());
    all.map(|schedule| BackupSchedule::new(&schedule, "")).collect()
}

/// Returns the backup jobs in the status, each with a description.
fn jobs<'e>(evidence: &Evidence<'e>) -> Vec<(String, &'e Value)> {
    let status = "/status/pgbackrest";
    let scheduled = list(evidence.value(), &format!("{status}/scheduledBackups"));
    let name = |it| format!("scheduled backup {}", text(it, "/cronJobName"));
    let mut jobs: Vec<(String, &Value)> = scheduled.iter().map(|it| (name(it), it)).collect();
    let manual = evidence.value().pointer(&format!("{status}/manualBackup"));
    jobs.extend(manual.map(|it| (format!("manual backup {}", text(it, "/id")), it)));
    jobs
}

fn restore<'e>(evidence: &Evidence<'e>) -> Option<(String, &'e Value)> {
    let restore = evidence.value().pointer("/status/pgbackrest/restore")?;
    Some((format!("restore {}", text(restore, "/id")), restore))
}

/// Returns the facts in the status of a PostgresCluster.
pub(crate) fn facts(evidence: &Evidence<'_>, restores: &[CompletedOperation]) -> BackupFacts {
    let resource = evidence.value();
    let mut facts = evidence.backup_facts(restores);
    for (backup, repository) in backups(evidence) {
        if let Some(point) = facts.add(backup, BackupSource::Operator) {
            locate(point, repository, resource);
        }
    }
    let in_use = facts.points.iter().filter(|point| point.lack.is_none());
    BackupFacts {
        log: log_archive(evidence, in_use.map(|point| point.time).max()),
        earliest: facts.oldest_base(None),
        schedules: schedules(resource),
        running: running_backups(evidence),
        ..facts
    }
}

/// Sets the store and the key of a backup from the name of its repository, which may be empty.
pub(in crate::operators) fn locate(point: &mut RestorePoint, name: &str, resource: &Value) {
    if name.is_empty() || resource.is_null() {
        return;
    }
    let find =
        |pointer| list(resource, pointer).iter().find(|repository| repository["name"] == name);
    // The operator creates the stanza again after the location of a repository has changed.
    let has_moved =
        find("/status/pgbackrest/repos").is_some_and(|status| status["stanzaCreated"] == false);
    match find("/spec/backups/pgbackrest/repos").filter(|_| !has_moved) {
        Some(repository) => point.store = BackupStore::of(repository),
        None => point.lack = Some(Lack::Store(format!("the repository {name}"))),
    }
    let cipher =
        resource["spec"]["backups"]["pgbackrest"]["global"][format!("{name}-cipher-type")].as_str();
    point.key = cipher.filter(|cipher| *cipher != "none").map(|_| EncryptionKey {
        holder: format!("the Secret with {name}-cipher-pass"),
        is_owned: false,
    });
}

/// Returns the successful backups in the status, each with its repository. The initial backup for
/// creating replicas ended when its condition became true.
fn backups<'e>(evidence: &Evidence<'e>) -> Vec<(CompletedOperation, &'e str)> {
    let resource = evidence.value();
    let mut conditions = list(resource, "/status/conditions").iter();
    let created = conditions
        .find(|found| found["type"] == "PGBackRestReplicaCreate" && found["status"] == "True");
    let initial = list(resource, "/status/pgbackrest/repos")
        .iter()
        .filter(|repo| is_true(repo, "/replicaCreateBackupComplete"))
        .map(|repo| {
            let name = text(repo, "/name");
            let finished_at =
                created.and_then(|condition| timestamp(condition, "/lastTransitionTime"));
            (
                CompletedOperation {
                    description: format!("the initial backup in {name}"),
                    finished_at,
                },
                name,
            )
        });
    // Only the manual backup has an ID, and its repository is in the spec.
    let repository = |job: &'e Value| match text(job, "/id") {
        "" => text(job, "/repo"),
        _ => text(resource, "/spec/backups/pgbackrest/manual/repoName"),
    };
    jobs(evidence)
        .into_iter()
        .filter_map(|(description, job)| Some((success((description, job))?, repository(job))))
        .chain(initial)
        .collect()
}

/// Returns the restore in the status, if it succeeded. Its start stands in for a missing
/// completion time.
pub(crate) fn restores(evidence: &Evidence<'_>) -> Vec<CompletedOperation> {
    let dated = |(description, job)| {
        let mut restore = success((description, job))?;
        restore.finished_at = restore.finished_at.or(timestamp(job, "/startTime"));
        Some(restore)
    };
    restore(evidence).and_then(dated).into_iter().collect()
}

/// Reads a Job that succeeded. `failed` counts the pods of earlier attempts.
fn success((description, job): (String, &Value)) -> Option<CompletedOperation> {
    (count(job, "/succeeded") > Some(0))
        .then(|| CompletedOperation { description, finished_at: timestamp(job, "/completionTime") })
}

fn in_progress((description, job): (String, &Value)) -> Option<RunningBackup> {
    (job["finished"] == false || count(job, "/active") > Some(0)).then(|| RunningBackup {
        description: format!("{description} is running"),
        started: timestamp(job, "/startTime"),
    })
}

pub(crate) fn running_restore(evidence: &Evidence<'_>) -> Option<String> {
    Some(in_progress(restore(evidence)?)?.description)
}

pub(crate) fn running_backups(evidence: &Evidence<'_>) -> Vec<RunningBackup> {
    jobs(evidence).into_iter().filter_map(in_progress).collect()
}

/// Returns the state of the WAL archive. The status does not report it, but a backup succeeds only
/// once its WAL is archived.
fn log_archive(evidence: &Evidence<'_>, verified: Option<Timestamp>) -> LogArchive {
    if !has_repository(evidence.value()) {
        return LogArchive::Off;
    }
    let failed_since = |(_, job): &(String, &Value)| {
        let failed = count(job, "/failed") > Some(0) && count(job, "/succeeded") <= Some(0);
        failed && timestamp(job, "/startTime") > verified
    };
    match (jobs(evidence).into_iter().find(failed_since), verified) {
        (Some((description, _)), _) => LogArchive::Unknown(format!(
            "only a backup verifies its log archive, and {description} has failed"
        )),
        (None, Some(at)) => LogArchive::VerifiedAt(at),
        (None, None) => {
            LogArchive::unknown("no backup with a completion time verifies its log archive")
        }
    }
}
