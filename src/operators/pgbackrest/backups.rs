//! pgBackRest settings and status, as exposed by the PostgreSQL operators.

use jiff::Timestamp;
use serde_json::Value;

use super::status::{Job, Status};
use crate::model::inventory::backups::records::CompletedOperation;
use crate::model::inventory::database::evidence::Evidence;
use crate::model::inventory::objects::lenient::{list, text, timestamp};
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

/// Returns the facts in the status of a PostgresCluster.
pub(crate) fn facts(evidence: &Evidence<'_>, restores: &[CompletedOperation]) -> BackupFacts {
    let resource = evidence.value();
    let mut facts = evidence.backup_facts(restores);
    for (backup, repository) in backups(evidence) {
        if let Some(point) = facts.add(backup, BackupSource::Operator) {
            locate(point, &repository, resource);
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

    // The operator creates the stanza again after the location of a repository has changed.
    let status = Status::of(resource);
    let has_moved =
        status.repos.iter().any(|repo| repo.name == name && repo.stanza_created == Some(false));
    let mut repositories = list(resource, "/spec/backups/pgbackrest/repos").iter();

    match repositories.find(|repository| repository["name"] == name && !has_moved) {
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
fn backups(evidence: &Evidence<'_>) -> Vec<(CompletedOperation, String)> {
    let status = Status::of(evidence.value());
    let mut completed = Vec::new();

    for (description, job) in status.backups().filter(|(_, job)| job.has_succeeded()) {
        let backup = CompletedOperation { description, finished_at: job.completion_time };
        completed.push((backup, job.repo.clone()));
    }

    let mut conditions = list(evidence.value(), "/status/conditions").iter();
    let created = conditions
        .find(|found| found["type"] == "PGBackRestReplicaCreate" && found["status"] == "True");
    let finished_at = created.and_then(|condition| timestamp(condition, "/lastTransitionTime"));
    for name in status.with_initial_backup() {
        let description = format!("the initial backup in {name}");
        completed.push((CompletedOperation { description, finished_at }, name.to_owned()));
    }
    completed
}

/// Returns the restore in the status, if it succeeded. Its start stands in for a missing
/// completion time.
pub(crate) fn restores(evidence: &Evidence<'_>) -> Vec<CompletedOperation> {
    let restore = Status::of(evidence.value()).restore.filter(Job::has_succeeded);
    Vec::from_iter(restore.map(|job| CompletedOperation {
        description: format!("restore {}", job.id),
        finished_at: job.completion_time.or(job.start_time),
    }))
}

pub(crate) fn running_restore(evidence: &Evidence<'_>) -> Option<String> {
    let restore = Status::of(evidence.value()).restore.filter(Job::is_running)?;
    Some(format!("restore {} is running", restore.id))
}

pub(crate) fn running_backups(evidence: &Evidence<'_>) -> Vec<RunningBackup> {
    let status = Status::of(evidence.value());
    let running = status.backups().filter(|(_, job)| job.is_running());
    running
        .map(|(description, job)| RunningBackup {
            description: format!("{description} is running"),
            started: job.start_time,
        })
        .collect()
}

/// Returns the state of the WAL archive. The status does not report it, but a backup succeeds only
/// once its WAL is archived.
fn log_archive(evidence: &Evidence<'_>, verified: Option<Timestamp>) -> LogArchive {
    if !has_repository(evidence.value()) {
        return LogArchive::Off;
    }

    let status = Status::of(evidence.value());
    let failed_since =
        status.backups().find(|(_, job)| job.has_only_failed() && job.start_time > verified);
    match (failed_since, verified) {
        (Some((description, _)), _) => LogArchive::Unknown(format!(
            "only a backup verifies its log archive, and {description} has failed"
        )),
        (None, Some(at)) => LogArchive::VerifiedAt(at),
        (None, None) => {
            LogArchive::unknown("no backup with a completion time verifies its log archive")
        }
    }
}
