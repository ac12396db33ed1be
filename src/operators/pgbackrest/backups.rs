//! pgBackRest settings and status, as exposed by the PostgreSQL operators.

use jiff::Timestamp;
use serde_json::Value;

use super::resources::{Cluster, Job, Spec, Status};
use crate::model::inventory::backups::records::CompletedOperation;
use crate::model::inventory::database::evidence::Evidence;
use crate::model::inventory::{
    BackupFacts, BackupSchedule, BackupSource, BackupStore, EncryptionKey, Lack, LogArchive,
    RestorePoint, RunningBackup,
};

/// Whether a repository is configured. Without one, WAL is discarded.
pub(in crate::operators) fn has_repository(resource: &Value) -> bool {
    !Cluster::of(resource).spec.repos.is_empty()
}

/// Returns the schedules of all repositories.
pub(in crate::operators) fn schedules(spec: &Spec<'_>) -> Vec<BackupSchedule> {
    let all = spec.repos.iter().flat_map(|repo| {
        [repo.full_schedule, repo.differential_schedule, repo.incremental_schedule]
    });
    all.filter(|cron| !cron.is_empty()).map(|cron| BackupSchedule::new(cron, "")).collect()
}

/// Returns the facts in the status of a PostgresCluster.
pub(crate) fn facts(evidence: &Evidence<'_>, restores: &[CompletedOperation]) -> BackupFacts {
    let cluster = Cluster::of(evidence.value());
    let mut facts = evidence.backup_facts(restores);
    for (backup, repository) in backups(&cluster.status) {
        if let Some(point) = facts.add(backup, BackupSource::Operator) {
            locate(point, repository, &cluster);
        }
    }

    let in_use = facts.points.iter().filter(|point| point.lack.is_none());
    BackupFacts {
        log: log_archive(&cluster, in_use.map(|point| point.time).max()),
        earliest: facts.oldest_base(None),
        schedules: schedules(&cluster.spec),
        running: running_backups(evidence),
        ..facts
    }
}

/// Sets the store and the key of a backup from the name of its repository, which may be empty.
pub(in crate::operators) fn locate(point: &mut RestorePoint, name: &str, cluster: &Cluster<'_>) {
    if name.is_empty() {
        return;
    }
    let Cluster { spec, status } = cluster;

    // The operator creates the stanza again after the location of a repository has changed.
    let has_moved =
        status.repos.iter().any(|repo| repo.name == name && repo.has_stanza == Some(false));
    match spec.repos.iter().find(|repo| repo.name == name && !has_moved) {
        Some(repo) => point.store = BackupStore::of(repo.settings),
        None => point.lack = Some(Lack::Store(format!("the repository {name}"))),
    }

    let is_encrypted = spec.option(name, "cipher-type").is_some_and(|cipher| cipher != "none");
    point.key = is_encrypted.then(|| EncryptionKey {
        holder: format!("the Secret with {name}-cipher-pass"),
        is_owned: false,
    });
}

/// Returns the successful backups in the status, each with its repository. The initial backup for
/// creating replicas ended when its condition became true.
fn backups<'v>(status: &Status<'v>) -> Vec<(CompletedOperation, &'v str)> {
    let mut completed = Vec::new();
    for (description, job) in status.backups().filter(|(_, job)| job.has_succeeded()) {
        let backup = CompletedOperation { description, finished_at: job.completion_time };
        completed.push((backup, job.repo));
    }

    let created = status.conditions.holding("PGBackRestReplicaCreate");
    let finished_at = created.and_then(|condition| condition.since);
    for name in status.with_initial_backup() {
        let description = format!("the initial backup in {name}");
        completed.push((CompletedOperation { description, finished_at }, name));
    }
    completed
}

/// Returns the restore in the status, if it succeeded. Its start stands in for a missing
/// completion time.
pub(crate) fn restores(evidence: &Evidence<'_>) -> Vec<CompletedOperation> {
    let restore = Cluster::of(evidence.value()).status.restore.filter(Job::has_succeeded);
    Vec::from_iter(restore.map(|job| CompletedOperation {
        description: format!("restore {}", job.id),
        finished_at: job.completion_time.or(job.start_time),
    }))
}

pub(crate) fn running_restore(evidence: &Evidence<'_>) -> Option<String> {
    let restore = Cluster::of(evidence.value()).status.restore.filter(Job::is_running)?;
    Some(format!("restore {} is running", restore.id))
}

pub(crate) fn running_backups(evidence: &Evidence<'_>) -> Vec<RunningBackup> {
    let status = Cluster::of(evidence.value()).status;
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
fn log_archive(cluster: &Cluster<'_>, verified: Option<Timestamp>) -> LogArchive {
    if cluster.spec.repos.is_empty() {
        return LogArchive::Off;
    }

    let failed_since = cluster
        .status
        .backups()
        .find(|(_, job)| job.has_only_failed() && job.start_time > verified);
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
