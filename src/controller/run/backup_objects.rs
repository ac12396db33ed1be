//! Backups that are custom resources of an operator: how to build the spec, and how to read the
//! status.

use jiff::Timestamp;
use serde_json::{Value, json};

use crate::inventory::Group;
use crate::k8s::backup_cache::BackupCache;
use crate::k8s::stored_runs::created;
use crate::object::Object;
use crate::run::observed::BackupState;

/// Describes the backup resource for one kind of database.
pub(super) struct BackupResource {
    group: &'static str,
    database: &'static str,
    pub(super) backup: &'static str,
    pub(super) version: &'static str,
    /// Builds the spec of a backup. Returns `None` if no backup storage is configured.
    spec: fn(&Object, &BackupCache) -> Option<Value>,
    completion: Completion,
}

/// The way in which a backup object reports completion.
enum Completion {
    /// A state field and a completion timestamp.
    StateField {
        state: &'static str,
        succeeded: &'static str,
        failed: &'static [&'static str],
        finished: &'static str,
    },
    /// A `CompleteCondition` condition, which is also true for a failed backup. The inventory must therefore
    /// also show that the backup produced data.
    CompleteCondition,
}

const KINDS: [BackupResource; 7] = [
    BackupResource {
        group: "pxc.percona.com",
        database: "PerconaXtraDBCluster",
        backup: "PerconaXtraDBClusterBackup",
        version: "v1",
        spec: |it, _| {
            Some(json!({"pxcCluster": database_name(it), "storageName": storage(it, "schedule")?}))
        },
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "Succeeded",
            failed: &["Failed"],
            finished: "/status/completed",
        },
    },
    BackupResource {
        group: "ps.percona.com",
        database: "PerconaServerMySQL",
        backup: "PerconaServerMySQLBackup",
        version: "v1",
        spec: |it, _| {
            Some(json!({"clusterName": database_name(it), "storageName": storage(it, "schedule")?}))
        },
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "Succeeded",
            failed: &["Failed", "Error"],
            finished: "/status/completed",
        },
    },
    BackupResource {
        group: "psmdb.percona.com",
        database: "PerconaServerMongoDB",
        backup: "PerconaServerMongoDBBackup",
        version: "v1",
        spec: |it, _| {
            Some(json!({"clusterName": database_name(it), "storageName": storage(it, "tasks")?}))
        },
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "ready",
            failed: &["error"],
            finished: "/status/completed",
        },
    },
    BackupResource {
        group: "pgv2.percona.com",
        database: "PerconaPGCluster",
        backup: "PerconaPGBackup",
        version: "v2",
        spec: |it, _| {
            let repo = it
                .value()
                .pointer("/spec/backups/pgbackrest/repos/0/name")?;
            Some(json!({"pgCluster": database_name(it), "repoName": repo}))
        },
        completion: Completion::StateField {
            state: "/status/state",
            succeeded: "Succeeded",
            failed: &["Failed"],
            finished: "/status/completed",
        },
    },
    BackupResource {
        group: "postgresql.cnpg.io",
        database: "Cluster",
        backup: "Backup",
        version: "v1",
        spec: |it, _| cnpg_spec(it),
        completion: Completion::StateField {
            state: "/status/phase",
            succeeded: "completed",
            failed: &["failed", "invalid backup definition"],
            finished: "/status/stoppedAt",
        },
    },
    BackupResource {
        group: "mysql.oracle.com",
        database: "InnoDBCluster",
        backup: "MySQLBackup",
        version: "v2",
        spec: |it, _| {
            let profile = it.value().pointer("/spec/backupProfiles/0/name")?;
            Some(json!({"clusterName": database_name(it), "backupProfileName": profile}))
        },
        completion: Completion::StateField {
            state: "/status/status",
            succeeded: "Completed",
            failed: &["Error"],
            finished: "/status/completionTime",
        },
    },
    BackupResource {
        group: "k8s.mariadb.com",
        database: "MariaDB",
        backup: "PhysicalBackup",
        version: "v1alpha1",
        spec: mariadb_spec,
        completion: Completion::CompleteCondition,
    },
];

fn database_name(database: &Object) -> &str {
    &database.reference().name
}

/// Returns the storage that backups already use: the first that an enabled entry of `list` names,
/// else the main one, else the first by name that is not used for PITR logs.
fn storage<'d>(database: &'d Object, list: &str) -> Option<&'d str> {
    let backup = database.value().pointer("/spec/backup")?;
    let storages = backup.get("storages")?.as_object()?;
    let entries = backup.get(list).and_then(Value::as_array);
    let is_enabled = |it: &&Value| it.get("enabled") != Some(&Value::Bool(false));
    let named = entries.into_iter().flatten().filter(is_enabled);
    let mut named = named.filter_map(|it| it.get("storageName")?.as_str());
    let is_main = |it: &Value| it.get("main") == Some(&Value::Bool(true));
    let main = storages.iter().find(|(_, it)| is_main(it));
    let logs = backup.pointer("/pitr/storageName").and_then(Value::as_str);
    let names = storages.keys().map(String::as_str);
    named
        .find(|it| storages.contains_key(*it))
        .or(main.map(|(name, _)| name.as_str()))
        .or_else(|| names.min_by_key(|it| (Some(*it) == logs, *it)))
}

fn cnpg_spec(cluster: &Object) -> Option<Value> {
    let spec = cluster.spec();
    let backup = spec.get("backup");
    let plugins = spec.get("plugins").items().unwrap_or_default();
    let archives = plugins
        .iter()
        .filter(|it| it.get("enabled").boolean() != Ok(Some(false)))
        .filter_map(|it| it.get("name").string().ok().flatten());
    let plugin = archives.into_iter().find(|it| it.contains("barman"));
    let cluster = json!({"name": database_name(cluster)});
    match plugin {
        Some(plugin) => Some(json!({"cluster": cluster, "method": "plugin",
            "pluginConfiguration": {"name": plugin}})),
        None if backup.get("barmanObjectStore").is_set() => {
            Some(json!({"cluster": cluster, "method": "barmanObjectStore"}))
        }
        None if backup.get("volumeSnapshot").is_set() => {
            Some(json!({"cluster": cluster, "method": "volumeSnapshot"}))
        }
        None => None,
    }
}

/// Suffix added to the S3 prefix of a scheduled backup for backups that are taken before runs.
const BEFORE_RUNS_SUFFIX: &str = "/before-runs";

/// Builds a PhysicalBackup spec from the scheduled one, stored apart from the backups that the
/// schedule retains. Backups of earlier runs serve as the template only as a last resort, because
/// their storage may have been retired.
fn mariadb_spec(database: &Object, cache: &BackupCache) -> Option<Value> {
    let it = database.reference();
    let all = cache.objects_of_kind("k8s.mariadb.com", "PhysicalBackup", &it.namespace)?;
    let is_for_database = |backup: &&Object| {
        let named = backup.value().pointer("/spec/mariaDbRef/name");
        named.and_then(Value::as_str) == Some(it.name.as_str())
    };
    let all = all.iter().filter(is_for_database);
    let template = all.min_by_key(|it| !it.spec().get("schedule").is_set())?;
    let mut spec = template.value().get("spec")?.clone();
    spec.as_object_mut()?.remove("schedule");
    if let Some(prefix) = spec.pointer_mut("/storage/s3/prefix") {
        let base = prefix.as_str()?.trim_end_matches(BEFORE_RUNS_SUFFIX);
        *prefix = json!(format!("{base}{BEFORE_RUNS_SUFFIX}"));
    }
    Some(spec)
}

/// Returns the backup resource for a database, if its operator has one.
pub(super) fn resource_for(group: &Group) -> Option<&'static BackupResource> {
    KINDS
        .iter()
        .find(|it| group.api_group == it.group && group.kind == it.database)
}

/// Returns the group and kind of every supported backup resource.
pub(super) fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    KINDS.iter().map(|it| (it.group, it.backup))
}

impl BackupResource {
    /// Returns the API group and version of the database and its backups.
    pub(super) fn group_version(&self) -> (&'static str, &'static str) {
        (self.group, self.version)
    }

    /// Builds the spec of a backup of a database.
    pub(super) fn spec(&self, group: &Group, cache: &BackupCache) -> Result<Value, String> {
        let database = self.find(group, cache);
        let database = database.ok_or_else(|| format!("{group} is not in the watch cache"))?;
        (self.spec)(&database, cache).ok_or_else(|| no_storage_message(group))
    }

    /// Returns the reason why no backup of a database can be requested, if one is known.
    pub(super) fn unsupported_reason(&self, group: &Group, cache: &BackupCache) -> Option<String> {
        let database = self.find(group, cache)?;
        let spec = (self.spec)(&database, cache);
        spec.is_none().then(|| no_storage_message(group))
    }

    fn find(&self, group: &Group, cache: &BackupCache) -> Option<Object> {
        let databases = cache.objects_of_kind(self.group, self.database, &group.namespace)?;
        let named = |it: &Object| group.name == database_name(it);
        databases.into_iter().find(named)
    }

    /// Returns the state of a backup object. `newest` is the completion time of the newest backup
    /// that produced data.
    pub(super) fn backup_state(&self, backup: &Object, newest: Option<Timestamp>) -> BackupState {
        match &self.completion {
            Completion::StateField {
                state,
                succeeded,
                failed,
                finished,
            } => from_state_field(backup, state, succeeded, failed, finished),
            Completion::CompleteCondition => from_condition(backup, newest),
        }
    }
}

fn no_storage_message(group: &Group) -> String {
    format!("{group} has no backup storage configured")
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
        Some(finished) if state == succeeded => BackupState::At {
            finished,
            own: true,
        },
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
    let failed = conditions
        .iter()
        .any(|it| it.get("reason").string() == Ok(Some(FAILED)));
    let since = created(backup);
    match newest.filter(|newest| since.is_some_and(|since| *newest >= since)) {
        _ if failed => {
            BackupState::Failed(format!("the backup has a condition with reason {FAILED}"))
        }
        Some(finished) if backup.has_condition(&["Complete"]) => BackupState::At {
            finished,
            own: true,
        },
        Some(_) | None => BackupState::Running,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::ClusterCache;

    fn database(kind: &BackupResource, spec: &Value) -> Object {
        let value = json!({"apiVersion": format!("{}/{}", kind.group, kind.version),
            "kind": kind.database, "metadata": {"name": "main", "namespace": "db"}, "spec": spec});
        Object::new(value).unwrap()
    }

    fn spec_for(kind: usize, spec: &Value) -> Option<Value> {
        let empty_cache = BackupCache::from_cluster(&ClusterCache::default());
        (KINDS[kind].spec)(&database(&KINDS[kind], spec), &empty_cache)
    }

    #[test]
    fn spec_is_operator_specific_and_requires_storage() {
        let storages = json!({"backup": {"storages": {"b": {}, "a": {}}}});
        assert_eq!(
            spec_for(0, &storages),
            Some(json!({"pxcCluster": "main", "storageName": "a"}))
        );
        for (kind, row) in KINDS.iter().enumerate() {
            assert_eq!(spec_for(kind, &json!({})), None, "{}", row.database);
        }
        let plugin = json!({"plugins": [{"name": "barman-cloud.cloudnative-pg.io"}]});
        assert_eq!(spec_for(4, &plugin).unwrap()["method"], "plugin");
    }

    #[test]
    fn backup_uses_the_storage_of_the_schedule() {
        let into = |kind, list: &str, entry: Value, b: Value| {
            let backup = json!({"storages": {"a": {}, "b": b, "c": {}}, list: [entry],
                "pitr": {"storageName": "a"}});
            spec_for(kind, &json!({ "backup": backup })).unwrap()["storageName"].clone()
        };
        let named = json!({"storageName": "c"});
        assert_eq!(into(0, "schedule", named.clone(), json!({})), "c");
        assert_eq!(into(2, "tasks", named, json!({"main": true})), "c");
        assert_eq!(into(2, "tasks", json!({}), json!({"main": true})), "b");
        assert_eq!(into(0, "schedule", json!({}), json!({})), "b");
    }

    #[test]
    fn mariadb_backup_uses_scheduled_storage_with_own_prefix() {
        let mut cluster = ClusterCache::default();
        let scheduled = json!({"apiVersion": "k8s.mariadb.com/v1alpha1", "kind": "PhysicalBackup",
            "metadata": {"name": "daily", "namespace": "db"},
            "spec": {"mariaDbRef": {"name": "main"}, "schedule": {"cron": "0 2 * * *"},
                "storage": {"s3": {"bucket": "b", "prefix": "db/main"}}}});
        let mut earlier = scheduled.clone();
        earlier["metadata"]["name"] = json!("a-drill-1");
        earlier["spec"] =
            json!({"mariaDbRef": {"name": "main"}, "storage": {"s3": {"bucket": "old"}}});
        cluster.put(Object::new(earlier).unwrap());
        cluster.put(Object::new(scheduled).unwrap());
        let cache = BackupCache::from_cluster(&cluster);
        let spec = mariadb_spec(&database(&KINDS[6], &json!({})), &cache).unwrap();
        let expected = json!({"mariaDbRef": {"name": "main"},
            "storage": {"s3": {"bucket": "b", "prefix": "db/main/before-runs"}}});
        assert_eq!(spec, expected);
    }

    #[test]
    fn backup_is_complete_with_success_state_and_timestamp() {
        let backup = |status: Value| {
            let value = json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBClusterBackup",
                "metadata": {"name": "drill-1", "namespace": "db"}, "status": status});
            KINDS[0].backup_state(&Object::new(value).unwrap(), None)
        };
        let completed = "2026-10-01T10:00:00Z";
        assert!(matches!(
            backup(json!({"state": "Succeeded", "completed": completed})),
            BackupState::At { own: true, .. }
        ));
        assert_eq!(backup(json!({"state": "Succeeded"})), BackupState::Running);
        assert_eq!(backup(json!({})), BackupState::Running);
        assert!(matches!(
            backup(json!({"state": "Failed"})),
            BackupState::Failed(_)
        ));
    }

    #[test]
    fn complete_condition_needs_a_newer_successful_backup() {
        let state_of = |reason: &str, newest: &str| {
            let value = json!({"apiVersion": "k8s.mariadb.com/v1alpha1", "kind": "PhysicalBackup",
                "metadata": {"name": "drill-1", "namespace": "db",
                    "creationTimestamp": "2026-10-01T10:00:00Z"},
                "status": {"conditions": [{"type": "Complete", "status": "True", "reason": reason}]}});
            KINDS[6].backup_state(&Object::new(value).unwrap(), newest.parse().ok())
        };
        let after = "2026-10-01T10:05:00Z";
        assert!(matches!(
            state_of("JobFailed", after),
            BackupState::Failed(_)
        ));
        assert!(matches!(
            state_of("JobComplete", after),
            BackupState::At { own: true, .. }
        ));
        let before = "2026-10-01T09:00:00Z";
        assert_eq!(state_of("JobComplete", before), BackupState::Running);
        assert_eq!(state_of("JobComplete", ""), BackupState::Running);
    }
}
