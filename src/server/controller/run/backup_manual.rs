//! Manual backups of a PostgresCluster. An annotation triggers one, provided that the spec
//! configures manual backups.

use serde_json::{Value, json};

use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient, named_ref};
use crate::model::inventory::Group;
use crate::run::observed::BackupState;

const GROUP: &str = "postgres-operator.crunchydata.com";
const KIND: &str = "PostgresCluster";
/// Annotation that triggers one backup for each new value.
const BACKUP_ANNOTATION: &str = "postgres-operator.crunchydata.com/pgbackrest-backup";

/// Whether the database is backed up through the annotation.
pub(super) fn applies_to(group: &Group) -> bool {
    group.api_group == GROUP && group.kind == KIND
}

pub(super) fn reference(group: &Group) -> ObjectRef {
    named_ref(GROUP, "v1beta1", KIND, &group.namespace, &group.name)
}

/// Requests the backup `name`, unless it has been requested already.
pub(super) async fn request(
    client: &DynamicClient,
    it: &ObjectRef,
    name: &str,
) -> Result<(), ApiError> {
    let found = client.get(it).await?;
    let found = found.ok_or_else(|| ApiError::Unavailable(format!("{it} not found")))?;
    let patch = request_patch(&found, name).map_err(ApiError::Unavailable)?;
    if found.annotation(BACKUP_ANNOTATION) == Some(name) {
        return Ok(());
    }
    client.patch(it, &patch).await
}

/// Returns the patch that requests a backup. Fails if the spec has no `manual` section: the
/// annotation would have no effect, and firebreak does not edit the user's spec.
pub(super) fn request_patch(database: &Object, name: &str) -> Result<Value, String> {
    let manual = database.value().pointer("/spec/backups/pgbackrest/manual");
    if manual.is_none_or(Value::is_null) {
        let it = database.reference();
        let field = "spec.backups.pgbackrest.manual";
        return Err(format!("{it} does not configure manual backups; set {field}"));
    }
    Ok(json!({"metadata": {"uid": database.uid(), "annotations": {BACKUP_ANNOTATION: name}}}))
}

/// Returns the state of the backup that was requested as `name`.
pub(super) fn backup_state(database: &Object, name: &str) -> BackupState {
    let backup = database.root().get("status").get("pgbackrest").get("manualBackup");
    if backup.get("id").string() != Ok(Some(name)) {
        return match request_patch(database, name) {
            Err(message) => BackupState::Failed(message),
            Ok(_) if database.annotation(BACKUP_ANNOTATION) == Some(name) => BackupState::Running,
            Ok(_) => BackupState::Never,
        };
    }
    let count = |field: &str| backup.get(field).integer().ok().flatten().unwrap_or(0);
    let finished = backup.get("completionTime").string().ok().flatten();
    match finished.and_then(|it| it.parse().ok()) {
        Some(finished) if count("succeeded") > 0 => BackupState::At { finished, own: true },
        // `failed` counts pods, and the Job retries until it is finished.
        _ if count("succeeded") == 0 && backup.get("finished").boolean() == Ok(Some(true)) => {
            BackupState::Failed(
                "the PostgresCluster reports that the manual backup failed".to_owned(),
            )
        }
        Some(_) | None => BackupState::Running,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cluster(requested: &str, backup: &Value) -> Object {
        let value = json!({"apiVersion": "postgres-operator.crunchydata.com/v1beta1", "kind": KIND,
            "metadata": {"name": "hippo", "namespace": "db", "annotations": {BACKUP_ANNOTATION: requested}},
            "spec": {"backups": {"pgbackrest": {"manual": {"repoName": "repo1"}}}},
            "status": {"pgbackrest": {"manualBackup": backup}}});
        Object::new(value).unwrap()
    }

    #[test]
    fn only_the_requested_backup_counts() {
        let at = "2026-10-01T10:00:00Z";
        let succeeded =
            |id: &str| json!({"id": id, "finished": true, "succeeded": 1, "completionTime": at});
        assert_eq!(backup_state(&cluster("other", &json!({})), "drill-1"), BackupState::Never);
        assert_eq!(
            backup_state(&cluster("drill-1", &succeeded("other")), "drill-1"),
            BackupState::Running
        );
        let found = backup_state(&cluster("drill-1", &succeeded("drill-1")), "drill-1");
        assert!(matches!(found, BackupState::At { own: true, .. }));
        let mut retried = succeeded("drill-1");
        retried["failed"] = json!(1);
        assert_eq!(backup_state(&cluster("drill-1", &retried), "drill-1"), found);
        let retrying = json!({"id": "drill-1", "finished": false, "failed": 1});
        assert_eq!(backup_state(&cluster("drill-1", &retrying), "drill-1"), BackupState::Running);
        let failed = json!({"id": "drill-1", "finished": true, "failed": 1});
        assert!(matches!(
            backup_state(&cluster("drill-1", &failed), "drill-1"),
            BackupState::Failed(_)
        ));
    }
}
