//! Manual backups of a PostgresCluster.

use crate::base::object::Object;
use crate::operators::ManualBackup;
use crate::operators::pgbackrest::resources::Cluster;
use crate::run::observed::BackupState;

pub(super) const MANUAL_BACKUP: ManualBackup = ManualBackup {
    version: "v1beta1",
    annotation: "postgres-operator.crunchydata.com/pgbackrest-backup",
    settings: "spec.backups.pgbackrest.manual",
    reported_state,
};

fn reported_state(database: &Object, name: &str) -> Option<BackupState> {
    let backup = Cluster::of(database.value()).status.manual_backup.filter(|job| job.id == name)?;

    if let Some(finished) = backup.completion_time
        && backup.has_succeeded()
    {
        return Some(BackupState::At { finished, own: true });
    }

    // The Job retries until it is finished.
    if backup.finished == Some(true) && !backup.has_succeeded() {
        let cause = "the PostgresCluster reports that the manual backup failed";
        return Some(BackupState::Failed(cause.to_owned()));
    }
    Some(BackupState::Running)
}
