//! Backups that are custom resources of an operator: how to build the spec, and how to read the
//! status.

use jiff::Timestamp;
use serde_json::Value;

use crate::base::object::Object;
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::cluster::k8s::stored_runs::created;
use crate::model::inventory::Group;
use crate::operators::{BackupResource, Completion, DatabaseOperator};
use crate::run::observed::BackupState;

/// Returns the backup resource for a database, if its operator has one.
pub(super) fn resource_for(group: &Group) -> Option<&'static BackupResource> {
    DatabaseOperator::of(&group.api_group)
        .filter(|operator| group.kind == operator.kind)?
        .backup
        .as_ref()
}

/// Returns the group and kind of every supported backup resource.
pub(super) fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    DatabaseOperator::by_group()
        .filter_map(|operator| Some((operator.group, operator.backup.as_ref()?.kind)))
}

impl BackupResource {
    /// Builds the spec of a backup of a database.
    pub(super) fn spec(&self, group: &Group, cache: &BackupCache) -> Result<Value, String> {
        let database =
            find(group, cache).ok_or_else(|| format!("{group} is not in the watch cache"))?;
        let backups = cache.objects_of_kind(&group.api_group, self.kind, &group.namespace);
        (self.spec)(&database, &backups.unwrap_or_default())
            .ok_or_else(|| format!("{group} has no backup storage configured"))
    }

    /// Returns the reason why no backup of a database can be requested, if one is known.
    pub(super) fn unsupported_reason(&self, group: &Group, cache: &BackupCache) -> Option<String> {
        find(group, cache)?;
        self.spec(group, cache).err()
    }

    /// Returns the state of a backup object. `newest` is the completion time of the newest backup
    /// that produced data.
    pub(super) fn backup_state(&self, backup: &Object, newest: Option<Timestamp>) -> BackupState {
        match &self.completion {
            Completion::StateField { state, succeeded, failed, finished } => {
                from_state_field(backup, state, succeeded, failed, finished)
            }
            Completion::CompleteCondition => from_condition(backup, newest),
        }
    }
}

fn find(group: &Group, cache: &BackupCache) -> Option<Object> {
    cache
        .objects_of_kind(&group.api_group, &group.kind, &group.namespace)?
        .into_iter()
        .find(|database| group.name == database.reference().name)
}

fn from_state_field(
    backup: &Object,
    state: &str,
    succeeded: &str,
    failed: &[&str],
    finished: &str,
) -> BackupState {
    let text = |path: &str| backup.value().pointer(path).and_then(Value::as_str);
    let state = text(state).unwrap_or_default();
    let finished: Option<Timestamp> = text(finished).and_then(|it| it.parse().ok());
    match finished {
        Some(finished) if state == succeeded => BackupState::At { finished, own: true },
        _ if failed.contains(&state) => {
            BackupState::Failed(format!("the backup is in state {state:?}"))
        }
        _ => BackupState::Running,
    }
}

fn from_condition(backup: &Object, newest: Option<Timestamp>) -> BackupState {
    const FAILED: &str = "JobFailed";
    let conditions = backup.root().get("status").get("conditions");
    let conditions = conditions.items().unwrap_or_default();
    let failed = conditions.iter().any(|it| it.get("reason").string() == Ok(Some(FAILED)));
    let since = created(backup);
    match newest.filter(|newest| since.is_some_and(|since| *newest >= since)) {
        _ if failed => {
            BackupState::Failed(format!("the backup has a condition with reason {FAILED}"))
        }
        Some(finished) if backup.has_condition(&["Complete"]) => {
            BackupState::At { finished, own: true }
        }
        Some(_) | None => BackupState::Running,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn resource(name: &str) -> &'static BackupResource {
        DatabaseOperator::all()
            .find(|operator| operator.is_called(name))
            .unwrap()
            .backup
            .as_ref()
            .unwrap()
    }

    fn database(spec: &Value) -> Object {
        Object::new(json!({"apiVersion": "example.com/v1", "kind": "Database",
            "metadata": {"name": "main", "namespace": "db"}, "spec": spec}))
        .unwrap()
    }

    fn spec_for(name: &str, spec: &Value) -> Option<Value> {
        (resource(name).spec)(&database(spec), &[])
    }

    #[test]
    fn spec_is_operator_specific_and_requires_storage() {
        let storages = json!({"backup": {"storages": {"b": {}, "a": {}}}});
        assert_eq!(
            spec_for("pxc", &storages),
            Some(json!({"pxcCluster": "main", "storageName": "a"}))
        );
        for operator in DatabaseOperator::by_group().filter(|operator| operator.backup.is_some()) {
            assert_eq!(spec_for(operator.singular, &json!({})), None, "{}", operator.kind);
        }
        let plugin = json!({"plugins": [{"name": "barman-cloud.cloudnative-pg.io"}]});
        assert_eq!(spec_for("cluster", &plugin).unwrap()["method"], "plugin");
    }

    #[test]
    fn backup_uses_the_storage_of_the_schedule() {
        let into = |kind, list: &str, entry: Value, b: Value| {
            let backup = json!({"storages": {"a": {}, "b": b, "c": {}}, list: [entry],
                "pitr": {"storageName": "a"}});
            spec_for(kind, &json!({ "backup": backup })).unwrap()["storageName"].clone()
        };
        let named = json!({"storageName": "c"});
        assert_eq!(into("pxc", "schedule", named.clone(), json!({})), "c");
        assert_eq!(into("psmdb", "tasks", named, json!({"main": true})), "c");
        assert_eq!(into("psmdb", "tasks", json!({}), json!({"main": true})), "b");
        assert_eq!(into("pxc", "schedule", json!({}), json!({})), "b");
    }

    #[test]
    fn mariadb_backup_uses_scheduled_storage_with_own_prefix() {
        let scheduled = json!({"apiVersion": "k8s.mariadb.com/v1alpha1", "kind": "PhysicalBackup",
            "metadata": {"name": "daily", "namespace": "db"},
            "spec": {"mariaDbRef": {"name": "main"}, "schedule": {"cron": "0 2 * * *"},
                "storage": {"s3": {"bucket": "b", "prefix": "db/main"}}}});
        let mut earlier = scheduled.clone();
        earlier["metadata"]["name"] = json!("a-drill-1");
        earlier["spec"] =
            json!({"mariaDbRef": {"name": "main"}, "storage": {"s3": {"bucket": "old"}}});
        let backups = [earlier, scheduled].map(|backup| Object::new(backup).unwrap());
        let spec = (resource("mariadb").spec)(&database(&json!({})), &backups).unwrap();
        let expected = json!({"mariaDbRef": {"name": "main"},
            "storage": {"s3": {"bucket": "b", "prefix": "db/main/before-runs"}}});
        assert_eq!(spec, expected);
    }

    #[test]
    fn backup_is_complete_with_success_state_and_timestamp() {
        let backup = |status: Value| {
            let value = json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBClusterBackup",
                "metadata": {"name": "drill-1", "namespace": "db"}, "status": status});
            resource("pxc").backup_state(&Object::new(value).unwrap(), None)
        };
        let completed = "2026-10-01T10:00:00Z";
        assert!(matches!(
            backup(json!({"state": "Succeeded", "completed": completed})),
            BackupState::At { own: true, .. }
        ));
        assert_eq!(backup(json!({"state": "Succeeded"})), BackupState::Running);
        assert_eq!(backup(json!({})), BackupState::Running);
        assert!(matches!(backup(json!({"state": "Failed"})), BackupState::Failed(_)));
    }

    #[test]
    fn complete_condition_needs_a_newer_successful_backup() {
        let state_of = |reason: &str, newest: &str| {
            let value = json!({"apiVersion": "k8s.mariadb.com/v1alpha1", "kind": "PhysicalBackup",
                "metadata": {"name": "drill-1", "namespace": "db",
                    "creationTimestamp": "2026-10-01T10:00:00Z"},
                "status": {"conditions": [{"type": "Complete", "status": "True", "reason": reason}]}});
            resource("mariadb").backup_state(&Object::new(value).unwrap(), newest.parse().ok())
        };
        let after = "2026-10-01T10:05:00Z";
        assert!(matches!(state_of("JobFailed", after), BackupState::Failed(_)));
        assert!(matches!(state_of("JobComplete", after), BackupState::At { own: true, .. }));
        let before = "2026-10-01T09:00:00Z";
        assert_eq!(state_of("JobComplete", before), BackupState::Running);
        assert_eq!(state_of("JobComplete", ""), BackupState::Running);
    }
}
