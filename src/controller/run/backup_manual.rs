//! Manual backups of a PostgresCluster. An annotation triggers one, provided that the spec
//! configures manual backups.

use serde_json::{Value, json};

use crate::inventory::Group;
use crate::k8s::dynamic::{Failure, Reach, named};
use crate::object::{Object, ObjectRef};
use crate::run::observed::Backup;

const GROUP: &str = "postgres-operator.crunchydata.com";
const KIND: &str = "PostgresCluster";
/// Annotation that triggers one backup for each new value.
const ASKED: &str = "postgres-operator.crunchydata.com/pgbackrest-backup";

/// Whether the database is backed up through the annotation.
pub(super) fn is_for(group: &Group) -> bool {
    group.api_group == GROUP && group.kind == KIND
}

pub(super) fn reference(group: &Group) -> ObjectRef {
    named((GROUP, "v1beta1"), KIND, (&group.namespace, &group.name))
}

/// Requests the backup `name`, unless it has been requested already.
pub(super) async fn ask(reach: &Reach, it: &ObjectRef, name: &str) -> Result<(), Failure> {
    let found = reach.get(it).await?;
    let found = found.ok_or_else(|| Failure::Silent(format!("{it} not found")))?;
    let patch = asking(&found, name).map_err(Failure::Silent)?;
    if found.annotation(ASKED) == Some(name) {
        return Ok(());
    }
    reach.patch(it, &patch).await
}

/// Returns the patch that requests a backup. Fails if the spec has no `manual` section: the
/// annotation would have no effect, and firebreak does not edit the user's spec.
pub(super) fn asking(database: &Object, name: &str) -> Result<Value, String> {
    let manual = database.value().pointer("/spec/backups/pgbackrest/manual");
    if manual.is_none_or(Value::is_null) {
        let it = database.reference();
        let how = "spec.backups.pgbackrest.manual";
        return Err(format!("{it} does not configure manual backups; set {how}"));
    }
    Ok(json!({"metadata": {"uid": database.uid(), "annotations": {ASKED: name}}}))
}

/// Returns the state of the backup that was requested as `name`.
pub(super) fn told(database: &Object, name: &str) -> Backup {
    let backup = database
        .root()
        .get("status")
        .get("pgbackrest")
        .get("manualBackup");
    if backup.get("id").text() != Ok(Some(name)) {
        return match asking(database, name) {
            Err(why) => Backup::Failed(why),
            Ok(_) if database.annotation(ASKED) == Some(name) => Backup::Running,
            Ok(_) => Backup::Never,
        };
    }
    let count = |field: &str| backup.get(field).integer().ok().flatten().unwrap_or(0);
    let finished = backup.get("completionTime").text().ok().flatten();
    match finished.and_then(|it| it.parse().ok()) {
        _ if count("failed") > 0 => {
            Backup::Failed("the PostgresCluster reports that the manual backup failed".to_owned())
        }
        Some(finished) if count("succeeded") > 0 => Backup::At {
            finished,
            own: true,
        },
        Some(_) | None => Backup::Running,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cluster(asked: &str, backup: &Value) -> Object {
        let value = json!({"apiVersion": "postgres-operator.crunchydata.com/v1beta1", "kind": KIND,
            "metadata": {"name": "hippo", "namespace": "db", "annotations": {ASKED: asked}},
            "spec": {"backups": {"pgbackrest": {"manual": {"repoName": "repo1"}}}},
            "status": {"pgbackrest": {"manualBackup": backup}}});
        Object::new(value).unwrap()
    }

    #[test]
    fn only_the_backup_that_was_asked_for_counts() {
        let at = "2026-10-01T10:00:00Z";
        let made =
            |id: &str| json!({"id": id, "finished": true, "succeeded": 1, "completionTime": at});
        assert_eq!(
            told(&cluster("other", &json!({})), "drill-1"),
            Backup::Never
        );
        assert_eq!(
            told(&cluster("drill-1", &made("other")), "drill-1"),
            Backup::Running
        );
        let found = told(&cluster("drill-1", &made("drill-1")), "drill-1");
        assert!(matches!(found, Backup::At { own: true, .. }));
        let failed = json!({"id": "drill-1", "finished": true, "failed": 1});
        assert!(matches!(
            told(&cluster("drill-1", &failed), "drill-1"),
            Backup::Failed(_)
        ));
    }
}
