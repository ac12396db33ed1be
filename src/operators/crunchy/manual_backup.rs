//! Manual backups of a PostgresCluster.

use crate::base::object::Object;
use crate::operators::ManualBackup;
use crate::run::observed::BackupState;

pub(super) const MANUAL_BACKUP: ManualBackup = ManualBackup {
    version: "v1beta1",
    annotation: "postgres-operator.crunchydata.com/pgbackrest-backup",
    settings: "spec.backups.pgbackrest.manual",
    reported_state,
};

fn reported_state(database: &Object, name: &str) -> Option<BackupState> {
    let backup = database.root().get("status").get("pgbackrest").get("manualBackup");
    if backup.get("id").string() != Ok(Some(name)) {
        return None;
    }
    let count = |field: &str| backup.get(field).integer().ok().flatten().unwrap_or(0);
    let finished = backup.get("completionTime").string().ok().flatten();
    Some(match finished.and_then(|it| it.parse().ok()) {
        Some(finished) if count("succeeded") > 0 => BackupState::At { finished, own: true },
        // `failed` counts pods, and the Job retries until it is finished.
        _ if count("succeeded") == 0 && backup.get("finished").boolean() == Ok(Some(true)) => {
            BackupState::Failed(
                "the PostgresCluster reports that the manual backup failed".to_owned(),
            )
        }
        Some(_) | None => BackupState::Running,
    })
}
