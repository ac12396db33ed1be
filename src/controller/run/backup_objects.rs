//! Backups that are custom resources of an operator: how to build the spec, and how to read the
//! status.

use jiff::Timestamp;
use serde_json::{Value, json};

use crate::inventory::Group;
use crate::k8s::backup_cache::Beside;
use crate::k8s::stored_runs::created;
use crate::object::Object;
use crate::run::observed::Backup;

/// Describes the backup resource for one kind of database.
pub(super) struct Kind {
    group: &'static str,
    database: &'static str,
    pub(super) backup: &'static str,
    pub(super) version: &'static str,
    /// Builds the spec of a backup. Returns `None` if no backup storage is configured.
    spec: fn(&Object, &Beside) -> Option<Value>,
    says: Says,
}

/// The way in which a backup object reports completion.
enum Says {
    /// A state field and a completion timestamp.
    Word {
        state: &'static str,
        made: &'static str,
        failed: &'static [&'static str],
        finished: &'static str,
    },
    /// A `Complete` condition, which is also true for a failed backup. The inventory must therefore
    /// also show that the backup produced data.
    Complete,
}

const KINDS: [Kind; 7] = [
    Kind {
        group: "pxc.percona.com",
        database: "PerconaXtraDBCluster",
        backup: "PerconaXtraDBClusterBackup",
        version: "v1",
        spec: |it, _| {
            Some(json!({"pxcCluster": name(it), "storageName": storage(it, "schedule")?}))
        },
        says: Says::Word {
            state: "/status/state",
            made: "Succeeded",
            failed: &["Failed"],
            finished: "/status/completed",
        },
    },
    Kind {
        group: "ps.percona.com",
        database: "PerconaServerMySQL",
        backup: "PerconaServerMySQLBackup",
        version: "v1",
        spec: |it, _| {
            Some(json!({"clusterName": name(it), "storageName": storage(it, "schedule")?}))
        },
        says: Says::Word {
            state: "/status/state",
            made: "Succeeded",
            failed: &["Failed", "Error"],
            finished: "/status/completed",
        },
    },
    Kind {
        group: "psmdb.percona.com",
        database: "PerconaServerMongoDB",
        backup: "PerconaServerMongoDBBackup",
        version: "v1",
        spec: |it, _| Some(json!({"clusterName": name(it), "storageName": storage(it, "tasks")?})),
        says: Says::Word {
            state: "/status/state",
            made: "ready",
            failed: &["error"],
            finished: "/status/completed",
        },
    },
    Kind {
        group: "pgv2.percona.com",
        database: "PerconaPGCluster",
        backup: "PerconaPGBackup",
        version: "v2",
        spec: |it, _| {
            let repo = it
                .value()
                .pointer("/spec/backups/pgbackrest/repos/0/name")?;
            Some(json!({"pgCluster": name(it), "repoName": repo}))
        },
        says: Says::Word {
            state: "/status/state",
            made: "Succeeded",
            failed: &["Failed"],
            finished: "/status/completed",
        },
    },
    Kind {
        group: "postgresql.cnpg.io",
        database: "Cluster",
        backup: "Backup",
        version: "v1",
        spec: |it, _| of_cnpg(it),
        says: Says::Word {
            state: "/status/phase",
            made: "completed",
            failed: &["failed", "invalid backup definition"],
            finished: "/status/stoppedAt",
        },
    },
    Kind {
        group: "mysql.oracle.com",
        database: "InnoDBCluster",
        backup: "MySQLBackup",
        version: "v2",
        spec: |it, _| {
            let profile = it.value().pointer("/spec/backupProfiles/0/name")?;
            Some(json!({"clusterName": name(it), "backupProfileName": profile}))
        },
        says: Says::Word {
            state: "/status/status",
            made: "Completed",
            failed: &["Error"],
            finished: "/status/completionTime",
        },
    },
    Kind {
        group: "k8s.mariadb.com",
        database: "MariaDB",
        backup: "PhysicalBackup",
        version: "v1alpha1",
        spec: of_mariadb,
        says: Says::Complete,
    },
];

fn name(database: &Object) -> &str {
    &database.reference().name
}

/// Returns the storage that backups already use: the first that an enabled entry of `list` names,
/// else the main one, else the first by name that is not used for PITR logs.
fn storage<'d>(database: &'d Object, list: &str) -> Option<&'d str> {
    let backup = database.value().pointer("/spec/backup")?;
    let storages = backup.get("storages")?.as_object()?;
    let entries = backup.get(list).and_then(Value::as_array);
    let on = |it: &&Value| it.get("enabled") != Some(&Value::Bool(false));
    let named = entries.into_iter().flatten().filter(on);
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

fn of_cnpg(cluster: &Object) -> Option<Value> {
    let spec = cluster.spec();
    let backup = spec.get("backup");
    let plugins = spec.get("plugins").items().unwrap_or_default();
    let archives = plugins
        .iter()
        .filter(|it| it.get("enabled").boolean() != Ok(Some(false)))
        .filter_map(|it| it.get("name").text().ok().flatten());
    let plugin = archives.into_iter().find(|it| it.contains("barman"));
    let cluster = json!({"name": name(cluster)});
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
const BEFORE_RUNS: &str = "/before-runs";

/// Builds a PhysicalBackup spec from the scheduled one, stored apart from the backups that the
/// schedule retains. Backups of earlier runs serve as the template only as a last resort, because
/// their storage may have been retired.
fn of_mariadb(database: &Object, beside: &Beside) -> Option<Value> {
    let it = database.reference();
    let all = beside.objects(("k8s.mariadb.com", "PhysicalBackup"), &it.namespace)?;
    let of_this = |backup: &&Object| {
        let named = backup.value().pointer("/spec/mariaDbRef/name");
        named.and_then(Value::as_str) == Some(it.name.as_str())
    };
    let all = all.iter().filter(of_this);
    let model = all.min_by_key(|it| !it.spec().get("schedule").is_set())?;
    let mut spec = model.value().get("spec")?.clone();
    spec.as_object_mut()?.remove("schedule");
    if let Some(prefix) = spec.pointer_mut("/storage/s3/prefix") {
        let place = prefix.as_str()?.trim_end_matches(BEFORE_RUNS);
        *prefix = json!(format!("{place}{BEFORE_RUNS}"));
    }
    Some(spec)
}

/// Returns the backup resource for a database, if its operator has one.
pub(super) fn kind(group: &Group) -> Option<&'static Kind> {
    KINDS
        .iter()
        .find(|it| group.api_group == it.group && group.kind == it.database)
}

/// Returns the group and kind of every supported backup resource.
pub(super) fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    KINDS.iter().map(|it| (it.group, it.backup))
}

impl Kind {
    /// Returns the API group and version of the database and its backups.
    pub(super) fn group(&self) -> (&'static str, &'static str) {
        (self.group, self.version)
    }

    /// Builds the spec of a backup of a database.
    pub(super) fn spec(&self, group: &Group, beside: &Beside) -> Result<Value, String> {
        let database = self.find(group, beside);
        let database = database.ok_or_else(|| format!("{group} is not in the watch cache"))?;
        (self.spec)(&database, beside).ok_or_else(|| nowhere(group))
    }

    /// Returns the reason why no backup of a database can be requested, if one is known.
    pub(super) fn lacks(&self, group: &Group, beside: &Beside) -> Option<String> {
        let database = self.find(group, beside)?;
        let spec = (self.spec)(&database, beside);
        spec.is_none().then(|| nowhere(group))
    }

    fn find(&self, group: &Group, beside: &Beside) -> Option<Object> {
        let databases = beside.objects((self.group, self.database), &group.namespace)?;
        let named = |it: &Object| group.name == name(it);
        databases.into_iter().find(named)
    }

    /// Returns the state of a backup object. `newest` is the completion time of the newest backup
    /// that produced data.
    pub(super) fn told(&self, backup: &Object, newest: Option<Timestamp>) -> Backup {
        match &self.says {
            Says::Word {
                state,
                made,
                failed,
                finished,
            } => by_word(backup, (state, made, failed), finished),
            Says::Complete => by_condition(backup, newest),
        }
    }
}

fn nowhere(group: &Group) -> String {
    format!("{group} has no backup storage configured")
}

fn by_word(
    backup: &Object,
    (state, made, failed): (&str, &str, &[&str]),
    finished: &str,
) -> Backup {
    let text = |path: &str| backup.value().pointer(path).and_then(Value::as_str);
    let state = text(state).unwrap_or_default();
    let finished: Option<Timestamp> = text(finished).and_then(|it| it.parse().ok());
    match finished {
        Some(finished) if state == made => Backup::At {
            finished,
            own: true,
        },
        _ if failed.contains(&state) => Backup::Failed(format!("the backup is in state {state:?}")),
        _ => Backup::Running,
    }
}

fn by_condition(backup: &Object, newest: Option<Timestamp>) -> Backup {
    const FAILED: &str = "JobFailed";
    let conditions = backup.root().get("status").get("conditions");
    let conditions = conditions.items().unwrap_or_default();
    let failed = conditions
        .iter()
        .any(|it| it.get("reason").text() == Ok(Some(FAILED)));
    let since = created(backup);
    match newest.filter(|newest| since.is_some_and(|since| *newest >= since)) {
        _ if failed => Backup::Failed(format!("the backup has a condition with reason {FAILED}")),
        Some(finished) if backup.has_condition(&["Complete"]) => Backup::At {
            finished,
            own: true,
        },
        Some(_) | None => Backup::Running,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::Cluster;

    fn database(kind: &Kind, spec: &Value) -> Object {
        let value = json!({"apiVersion": format!("{}/{}", kind.group, kind.version),
            "kind": kind.database, "metadata": {"name": "main", "namespace": "db"}, "spec": spec});
        Object::new(value).unwrap()
    }

    fn of(kind: usize, spec: &Value) -> Option<Value> {
        let nothing = Beside::of(&Cluster::default());
        (KINDS[kind].spec)(&database(&KINDS[kind], spec), &nothing)
    }

    #[test]
    fn it_is_asked_for_in_the_words_of_each_operator_or_not_at_all() {
        let storages = json!({"backup": {"storages": {"b": {}, "a": {}}}});
        assert_eq!(
            of(0, &storages),
            Some(json!({"pxcCluster": "main", "storageName": "a"}))
        );
        for (kind, row) in KINDS.iter().enumerate() {
            assert_eq!(of(kind, &json!({})), None, "{}", row.database);
        }
        let plugin = json!({"plugins": [{"name": "barman-cloud.cloudnative-pg.io"}]});
        assert_eq!(of(4, &plugin).unwrap()["method"], "plugin");
    }

    #[test]
    fn it_goes_where_those_of_the_schedule_go() {
        let into = |kind, list: &str, entry: Value, b: Value| {
            let backup = json!({"storages": {"a": {}, "b": b, "c": {}}, list: [entry],
                "pitr": {"storageName": "a"}});
            of(kind, &json!({ "backup": backup })).unwrap()["storageName"].clone()
        };
        let named = json!({"storageName": "c"});
        assert_eq!(into(0, "schedule", named.clone(), json!({})), "c");
        assert_eq!(into(2, "tasks", named, json!({"main": true})), "c");
        assert_eq!(into(2, "tasks", json!({}), json!({"main": true})), "b");
        assert_eq!(into(0, "schedule", json!({}), json!({})), "b");
    }

    #[test]
    fn one_of_a_mariadb_goes_where_those_of_its_schedule_go_and_keeps_to_itself() {
        let mut cluster = Cluster::default();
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
        let beside = Beside::of(&cluster);
        let spec = of_mariadb(&database(&KINDS[6], &json!({})), &beside).unwrap();
        let expected = json!({"mariaDbRef": {"name": "main"},
            "storage": {"s3": {"bucket": "b", "prefix": "db/main/before-runs"}}});
        assert_eq!(spec, expected);
    }

    #[test]
    fn it_is_made_when_its_operator_says_so_with_a_time() {
        let backup = |status: Value| {
            let value = json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBClusterBackup",
                "metadata": {"name": "drill-1", "namespace": "db"}, "status": status});
            KINDS[0].told(&Object::new(value).unwrap(), None)
        };
        let completed = "2026-10-01T10:00:00Z";
        assert!(matches!(
            backup(json!({"state": "Succeeded", "completed": completed})),
            Backup::At { own: true, .. }
        ));
        assert_eq!(backup(json!({"state": "Succeeded"})), Backup::Running);
        assert_eq!(backup(json!({})), Backup::Running);
        assert!(matches!(
            backup(json!({"state": "Failed"})),
            Backup::Failed(_)
        ));
    }

    #[test]
    fn a_condition_that_lies_is_believed_with_what_was_left_behind() {
        let told = |reason: &str, newest: &str| {
            let value = json!({"apiVersion": "k8s.mariadb.com/v1alpha1", "kind": "PhysicalBackup",
                "metadata": {"name": "drill-1", "namespace": "db",
                    "creationTimestamp": "2026-10-01T10:00:00Z"},
                "status": {"conditions": [{"type": "Complete", "status": "True", "reason": reason}]}});
            KINDS[6].told(&Object::new(value).unwrap(), newest.parse().ok())
        };
        let after = "2026-10-01T10:05:00Z";
        assert!(matches!(told("JobFailed", after), Backup::Failed(_)));
        assert!(matches!(
            told("JobComplete", after),
            Backup::At { own: true, .. }
        ));
        let before = "2026-10-01T09:00:00Z";
        assert_eq!(told("JobComplete", before), Backup::Running);
        assert_eq!(told("JobComplete", ""), Backup::Running);
    }
}
