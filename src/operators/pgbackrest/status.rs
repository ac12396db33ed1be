//! What the status of a PostgresCluster says about pgBackRest. The assessment and the planner of a
//! restore both read it here, so that they agree on the backups.

use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;

use crate::model::inventory::objects::lenient::text;

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(in crate::operators) struct Status {
    pub(in crate::operators) repos: Vec<Repository>,
    scheduled_backups: Vec<Job>,
    pub(in crate::operators) manual_backup: Option<Job>,
    pub(in crate::operators) restore: Option<Job>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(in crate::operators) struct Repository {
    pub(in crate::operators) name: String,
    pub(in crate::operators) stanza_created: Option<bool>,
    pub(in crate::operators) replica_create_backup_complete: bool,
}

/// The Job of a backup or of a restore.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(in crate::operators) struct Job {
    /// What the user has put into the annotation that asks for it. A scheduled backup has none.
    pub(in crate::operators) id: String,
    cron_job_name: String,
    pub(in crate::operators) repo: String,
    pub(in crate::operators) start_time: Option<Timestamp>,
    pub(in crate::operators) completion_time: Option<Timestamp>,
    pub(in crate::operators) finished: Option<bool>,
    active: u32,
    succeeded: u32,
    /// Counts pods, also those of attempts that a later one made up for.
    failed: u32,
}

impl Status {
    pub(in crate::operators) fn of(cluster: &Value) -> Self {
        let mut status = Self::deserialize(&cluster["status"]["pgbackrest"]).unwrap_or_default();

        // Only the spec has the repository of the manual backup.
        if let Some(manual) = &mut status.manual_backup {
            text(cluster, "/spec/backups/pgbackrest/manual/repoName").clone_into(&mut manual.repo);
        }
        status
    }

    /// Returns the backups, each with a description.
    pub(in crate::operators) fn backups(&self) -> impl Iterator<Item = (String, &Job)> {
        let scheduled = self.scheduled_backups.iter();
        let scheduled =
            scheduled.map(|job| (format!("scheduled backup {}", job.cron_job_name), job));
        let manual =
            self.manual_backup.iter().map(|job| (format!("manual backup {}", job.id), job));
        scheduled.chain(manual)
    }

    /// Returns the repositories that have the backup from which replicas are created.
    pub(in crate::operators) fn with_initial_backup(&self) -> impl Iterator<Item = &str> {
        let complete = self.repos.iter().filter(|repo| repo.replica_create_backup_complete);
        complete.map(|repo| repo.name.as_str())
    }

    pub(in crate::operators) fn restore_id(&self) -> &str {
        self.restore.as_ref().map_or("", |restore| &restore.id)
    }
}

impl Job {
    pub(in crate::operators) fn has_succeeded(&self) -> bool {
        self.succeeded > 0
    }

    pub(in crate::operators) fn has_only_failed(&self) -> bool {
        self.failed > 0 && !self.has_succeeded()
    }

    pub(in crate::operators) fn is_running(&self) -> bool {
        self.finished == Some(false) || self.active > 0
    }
}
