//! The fields of a MariaDB and of its backups that decide a restore.

use jiff::Timestamp;
use serde_json::Value;

use crate::operators::TypedFields;
use crate::operators::typed::{Conditions, Typed, below, field, typed};

typed! {
    pub(super) struct Spec<'v> {
        replicates: bool = "/replication/enabled",
        bootstrap: Option<Bootstrap<'v>> = "/bootstrapFrom",
        /// The name of the PointInTimeRecovery that archives its binary log.
        log_archive: &'v str = "/pointInTimeRecoveryRef/name",
        has_empty_root_password: bool = "/rootEmptyPassword",
        root_secret: Reference<'v> = "/rootPasswordSecretKeyRef",
        user_secret: Option<Reference<'v>> = "/passwordSecretKeyRef",
        replication_secret: Reference<'v> = "/replication/replica/replPasswordSecretKeyRef",
    }

    pub(super) struct Bootstrap<'v> {
        backup: &'v str = "/backupRef/name",
        backup_kind: &'v str = "/backupRef/kind",
        snapshot: &'v str = "/volumeSnapshotRef/name",
    }

    pub(super) struct Reference<'v> {
        name: Option<&'v str> = "/name",
    }

    pub(super) struct Status<'v> {
        conditions: Conditions<'v> = "/conditions",
        last_archived: Option<Timestamp> = "/pointInTimeRecovery/lastArchivedTime",
    }

    /// What a backup or a restore has in common with the others.
    pub(super) struct Operation<'v> {
        database: &'v str = "/spec/mariaDbRef/name",
        database_namespace: &'v str = "/spec/mariaDbRef/namespace",
        database_kind: &'v str = "/spec/mariaDbRef/kind",
        conditions: Conditions<'v> = "/status/conditions",
    }

    /// A Backup or a PhysicalBackup.
    pub(super) struct Backup<'v> {
        storage: &'v Value = "/spec/storage",
        /// The template of a claim that the operator creates.
        new_claim: Option<&'v Value> = "/spec/storage/persistentVolumeClaim",
        claim: Option<&'v str> = "/spec/storage/volume/persistentVolumeClaim/claimName",
        snapshot_class: &'v str = "/spec/storage/volumeSnapshot/volumeSnapshotClassName",
        databases: Vec<&'v str> = "/spec/databases",
        schedule: Option<Schedule<'v>> = "/spec/schedule",
        time_zone: &'v str = "/spec/timeZone",
        conditions: Conditions<'v> = "/status/conditions",
        last_scheduled: Option<&'v str> = "/status/lastScheduleTime",
        last_request: &'v str = "/status/lastScheduleOnDemand",
    }

    pub(super) struct Schedule<'v> {
        cron: &'v str = "/cron",
        is_suspended: bool = "/suspend",
        is_immediate: Option<bool> = "/immediate",
        /// A new value asks for a backup.
        request: &'v str = "/onDemand",
    }
}

impl<'v> Spec<'v> {
    pub(super) fn of_database(database: &'v Value) -> Self {
        field(database, "/spec")
    }
}

impl<'v> Status<'v> {
    pub(super) fn of_database(database: &'v Value) -> Self {
        field(database, "/status")
    }

    pub(super) fn is_restored(&self) -> bool {
        self.conditions.holding("BackupRestored").is_some()
    }
}

impl Backup<'_> {
    /// Its condition is true after both success and failure.
    pub(super) fn has_run(&self) -> bool {
        self.last_scheduled.is_some() || self.conditions.holding("Complete").is_some()
    }
}

pub(super) fn typed_fields() -> TypedFields {
    let of_backups = [Operation::pointers(), Backup::pointers()].concat();
    vec![
        ("MariaDB", [below::<Spec<'_>>("/spec"), below::<Status<'_>>("/status")].concat()),
        ("Backup", of_backups.clone()),
        ("PhysicalBackup", of_backups),
        ("Restore", Operation::pointers()),
    ]
}
