//! What a PostgresCluster or a PerconaPGCluster says about pgBackRest. The assessment and the planner of a restore both
//! read it here, so that they agree on the backups.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::Value;

use crate::operators::TypedField;
use crate::operators::typed::{Conditions, Typed, below, field, typed};

typed! {
    pub(in crate::operators) struct Spec<'v> {
        repos: Vec<Repository<'v>> = "/backups/pgbackrest/repos",
        /// The options of pgBackRest.
        options: BTreeMap<&'v str, &'v Value> = "/backups/pgbackrest/global",
        configuration: Vec<ConfigurationSource<'v>> = "/backups/pgbackrest/configuration",
        manual_repo: &'v str = "/backups/pgbackrest/manual/repoName",
        restore: RestoreRequest<'v> = "/backups/pgbackrest/restore",
        restores_in_place: bool = "/backups/pgbackrest/restore/enabled",
        source_bucket: Option<&'v Value> = "/dataSource/pgbackrest",
        source_cluster: Option<&'v Value> = "/dataSource/postgresCluster",
        is_standby: bool = "/standby/enabled",
        is_shut_down: bool = "/shutdown",
        users: Option<Vec<User<'v>>> = "/users",
    }

    pub(in crate::operators) struct Repository<'v> {
        settings: &'v Value = "",
        name: &'v str = "/name",
        s3: Option<S3Bucket<'v>> = "/s3",
        gcs_bucket: Option<&'v str> = "/gcs/bucket",
        azure: Option<&'v Value> = "/azure",
        volume: Option<&'v Value> = "/volume",
        full_schedule: &'v str = "/schedules/full",
        differential_schedule: &'v str = "/schedules/differential",
        incremental_schedule: &'v str = "/schedules/incremental",
    }

    pub(in crate::operators) struct S3Bucket<'v> {
        name: Option<&'v str> = "/bucket",
        endpoint: &'v str = "/endpoint",
    }

    pub(in crate::operators) struct ConfigurationSource<'v> {
        secret: Option<&'v str> = "/secret/name",
    }

    pub(in crate::operators) struct User<'v> {
        name: Option<&'v str> = "/name",
    }

    /// A restore in place, in the spec of a cluster or of Percona's restore object.
    pub(in crate::operators) struct RestoreRequest<'v> {
        source: Option<&'v str> = "/clusterName",
        options: Vec<&'v str> = "/options",
    }

    pub(in crate::operators) struct Status<'v> {
        conditions: Conditions<'v> = "/conditions",
        instance_sets: Vec<InstanceSetStatus> = "/instances",
        repos: Vec<RepositoryStatus<'v>> = "/pgbackrest/repos",
        scheduled_backups: Vec<Job<'v>> = "/pgbackrest/scheduledBackups",
        manual_backup: Option<Job<'v>> = "/pgbackrest/manualBackup",
        restore: Option<Job<'v>> = "/pgbackrest/restore",
    }

    pub(in crate::operators) struct InstanceSetStatus {
        ready: u32 = "/readyReplicas",
    }

    pub(in crate::operators) struct RepositoryStatus<'v> {
        name: &'v str = "/name",
        has_stanza: Option<bool> = "/stanzaCreated",
        /// Whether it has the backup from which replicas are created.
        has_initial_backup: bool = "/replicaCreateBackupComplete",
    }

    /// The Job of a backup or of a restore.
    pub(in crate::operators) struct Job<'v> {
        /// What the user has put into the annotation that asks for it. A scheduled backup has none.
        id: &'v str = "/id",
        cron_job_name: &'v str = "/cronJobName",
        repo: &'v str = "/repo",
        start_time: Option<Timestamp> = "/startTime",
        completion_time: Option<Timestamp> = "/completionTime",
        finished: Option<bool> = "/finished",
        active: u32 = "/active",
        succeeded: u32 = "/succeeded",
        /// Counts pods, also those of attempts that a later one made up for.
        failed: u32 = "/failed",
    }
}

pub(in crate::operators) struct Cluster<'v> {
    pub(in crate::operators) spec: Spec<'v>,
    pub(in crate::operators) status: Status<'v>,
}

impl<'v> Cluster<'v> {
    pub(in crate::operators) fn of(cluster: &'v Value) -> Self {
        Self::of_parts(field(cluster, "/spec"), field(cluster, "/status"))
    }

    pub(in crate::operators) fn of_parts(spec: &'v Value, status: &'v Value) -> Self {
        let (spec, mut status) = (Spec::of(spec), Status::of(status));

        // Only the spec has the repository of the manual backup.
        if let Some(manual) = &mut status.manual_backup {
            manual.repo = spec.manual_repo;
        }
        Self { spec, status }
    }

    pub(in crate::operators) fn pointers() -> Vec<TypedField> {
        [below::<Spec<'_>>("/spec"), below::<Status<'_>>("/status")].concat()
    }
}

impl<'v> Spec<'v> {
    /// Returns an option of a repository, such as its `path`.
    pub(in crate::operators) fn option(&self, repo: &str, name: &str) -> Option<&'v str> {
        self.options.get(format!("{repo}-{name}").as_str())?.as_str()
    }
}

impl Repository<'_> {
    pub(in crate::operators) fn is_bucket(&self) -> bool {
        self.s3.is_some() || self.gcs_bucket.is_some() || self.azure.is_some()
    }
}

impl<'v> Status<'v> {
    /// Returns the backups, each with a description.
    pub(in crate::operators) fn backups(&self) -> impl Iterator<Item = (String, &Job<'v>)> {
        let scheduled = self.scheduled_backups.iter();
        let scheduled =
            scheduled.map(|job| (format!("scheduled backup {}", job.cron_job_name), job));
        let manual =
            self.manual_backup.iter().map(|job| (format!("manual backup {}", job.id), job));
        scheduled.chain(manual)
    }

    /// Returns the repositories that have the backup from which replicas are created.
    pub(in crate::operators) fn with_initial_backup(&self) -> impl Iterator<Item = &'v str> {
        self.repos.iter().filter(|repo| repo.has_initial_backup).map(|repo| repo.name)
    }

    pub(in crate::operators) fn restore_id(&self) -> &'v str {
        self.restore.as_ref().map_or("", |restore| restore.id)
    }
}

impl Job<'_> {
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
