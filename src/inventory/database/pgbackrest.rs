//! pgBackRest settings and status, as exposed by the PostgreSQL operators.

use serde_json::Value;

use super::backup::{CompletedOperation, latest};
use super::evidence::Evidence;
use crate::inventory::LogArchive;
use crate::inventory::lenient::{count, is_true, list, text, timestamp};

const SCHEDULES: [&str; 3] = ["full", "differential", "incremental"];

/// Whether a repository is configured. Without one, WAL is discarded.
pub(super) fn has_repository(resource: &Value) -> bool {
    !list(resource, "/spec/backups/pgbackrest/repos").is_empty()
}

/// Returns the schedules of all repositories.
pub(super) fn schedules(resource: &Value) -> Vec<(String, Option<String>)> {
    let repositories = list(resource, "/spec/backups/pgbackrest/repos").iter();
    let repo_schedules =
        |it| SCHEDULES.map(|kind| text(it, &format!("/schedules/{kind}")).to_owned());
    let all = repositories.flat_map(repo_schedules).filter(|it| !it.is_empty());
    all.map(|schedule| (schedule, None)).collect()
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

/// Returns the successful backups in the status that are in a repository of the spec. The initial
/// backup for creating replicas ended when its condition became true.
pub(super) fn backups(evidence: &Evidence<'_>) -> Vec<CompletedOperation> {
    let resource = evidence.value();
    let reported = list(resource, "/status/pgbackrest/repos");
    let is_in_use = |name: &str| {
        let is_named = |repo: &&Value| text(repo, "/name") == name;
        let mut specified = list(resource, "/spec/backups/pgbackrest/repos").iter();
        // The operator creates the stanza again after the location of a repository has changed.
        let status = reported.iter().find(is_named);
        name.is_empty()
            || specified.any(|repo| is_named(&repo))
                && status.is_none_or(|status| status["stanzaCreated"] != false)
    };
    let mut conditions = list(resource, "/status/conditions").iter();
    let created = conditions
        .find(|found| found["type"] == "PGBackRestReplicaCreate" && found["status"] == "True");
    let initial = reported
        .iter()
        .filter(|repo| is_true(repo, "/replicaCreateBackupComplete"))
        .filter(|repo| is_in_use(text(repo, "/name")))
        .map(|repo| CompletedOperation {
            description: format!("the initial backup in {}", text(repo, "/name")),
            finished_at: created.and_then(|condition| timestamp(condition, "/lastTransitionTime")),
        });
    jobs(evidence)
        .into_iter()
        .filter(|(_, job)| is_in_use(text(job, "/repo")))
        .filter_map(success)
        .chain(initial)
        .collect()
}

/// Returns the restore in the status, if it succeeded. Its start stands in for a missing
/// completion time.
pub(super) fn restores(evidence: &Evidence<'_>) -> Vec<CompletedOperation> {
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

/// Describes a restore or backup that the status reports as in progress.
pub(super) fn running(evidence: &Evidence<'_>) -> Option<String> {
    let in_progress = |job: &Value| {
        let unfinished = job.pointer("/finished") == Some(&Value::Bool(false));
        unfinished || count(job, "/active").unwrap_or(0) > 0
    };
    let all = restore(evidence).into_iter().chain(jobs(evidence));
    let mut running = all.filter(|(_, job)| in_progress(job));
    running.next().map(|(description, _)| format!("{description} is running"))
}

/// Returns the state of the WAL archive. The status does not report it, but a backup succeeds only
/// once its WAL is archived.
pub(super) fn log_archive(evidence: &Evidence<'_>) -> LogArchive {
    if !has_repository(evidence.value()) {
        return LogArchive::Off;
    }
    let verified = latest(&backups(evidence));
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
