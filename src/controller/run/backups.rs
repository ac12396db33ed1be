//! Backups before a run: the age of the newest backup, and taking one that is named after the run.
//!
//! Most operators have a backup resource (`backup_objects`). If a CronJob backs up the database, it
//! is triggered once more (`backup_jobs`). A PostgresCluster is triggered by an annotation
//! (`backup_manual`).

use jiff::Timestamp;
use serde_json::{Value, json};

use super::backup_objects::{self, Kind};
use super::{backup_jobs, backup_manual};
use crate::inventory::{self, Group};
use crate::k8s::backup_cache::Beside;
use crate::k8s::dynamic::{Failure, Reach, named};
use crate::k8s::stored_runs::Open;
use crate::object::{Object, ObjectRef};
use crate::run::observed::Backup;
use crate::run::pin::{MANAGED_BY, RUN};

/// Label with the UID of the run that a backup was taken for. The backup is not part of the fault,
/// and is retained when the run's objects are deleted.
const MADE_FOR: &str = "firebreak.dev/backup-for";

/// Method of taking an on-demand backup of a database.
enum Way<'g> {
    /// Create a backup object of the operator.
    Object(&'static Kind),
    /// Annotate the database.
    Manual,
    /// Create a Job from the CronJob with this namespace and name.
    Job(&'g str, &'g str),
}

fn way(group: &Group) -> Result<Way<'_>, String> {
    if let Some(kind) = backup_objects::kind(group) {
        return Ok(Way::Object(kind));
    }
    if backup_manual::is_for(group) {
        return Ok(Way::Manual);
    }
    let job = group
        .database
        .as_deref()
        .and_then(|it| it.backed_up_by.as_ref());
    let job = job.map(|(namespace, name)| Way::Job(namespace, name));
    job.ok_or_else(|| format!("no supported backup method for {group}"))
}

/// Returns the object that reports the state of the backup `name`.
fn reference(way: &Way<'_>, group: &Group, name: &str) -> ObjectRef {
    match way {
        Way::Object(kind) => named(kind.group(), kind.backup, (&group.namespace, name)),
        Way::Manual => backup_manual::reference(group),
        Way::Job(namespace, _) => named(("batch", "v1"), "Job", (namespace, name)),
    }
}

/// Observes the newest backup of a database or, while the run waits for one that it requested, that
/// backup.
pub(super) async fn look(
    reach: &Reach,
    open: &Open,
    (group, beside): (Option<&Group>, &Beside),
) -> Backup {
    let Some(group) = group else {
        return Backup::Unknown("the database is not in the inventory".to_owned());
    };
    let asked = open.run.status.backup.as_ref();
    let asked = asked.filter(|it| it.finished_at.is_none());
    let newest = group.database.as_deref().map(|it| &it.backup);
    if let Some(name) = asked.and_then(|it| it.name.as_deref()) {
        return own(reach, (group, name), (open, beside)).await;
    }
    match newest {
        Some(inventory::Backup::At(finished)) => Backup::At {
            finished: *finished,
            own: false,
        },
        Some(inventory::Backup::Never) => Backup::Never,
        Some(inventory::Backup::Unknown(why)) => Backup::Unknown(why.clone()),
        None => Backup::Unknown(format!("{group} is not a recognized database")),
    }
}

async fn own(
    reach: &Reach,
    (group, name): (&Group, &str),
    (open, beside): (&Open, &Beside),
) -> Backup {
    let way = match way(group) {
        Ok(way) => way,
        Err(why) => return Backup::Failed(why),
    };
    match reach.get(&reference(&way, group, name)).await {
        Ok(Some(found)) => told((&way, group), &found, (name, &open.run.uid)),
        Ok(None) => {
            let since = open.run.status.since.map(|it| it.0);
            gone((&way, group), (since, beside))
        }
        Err(failure) => Backup::Unknown(failure.to_string()),
    }
}

/// Returns the state of the backup `name` from its object, checking that it belongs to the run
/// `uid`.
fn told((way, group): (&Way<'_>, &Group), found: &Object, (name, uid): (&str, &str)) -> Backup {
    match way {
        Way::Manual => backup_manual::told(found, name),
        Way::Object(_) | Way::Job(..) if found.label(MADE_FOR) != Some(uid) => Backup::Failed(
            format!("backup {name} already exists and does not belong to this run"),
        ),
        Way::Object(kind) => kind.told(found, newest(group)),
        Way::Job(..) => backup_jobs::told(found),
    }
}

/// Returns the state of a backup whose object does not exist. A backup that cannot be requested has
/// failed. A Job may be deleted as soon as it finishes, but its CronJob records when that was.
fn gone((way, group): (&Way<'_>, &Group), (since, beside): (Option<Timestamp>, &Beside)) -> Backup {
    match (way, newest(group)) {
        (Way::Object(kind), _) => {
            let lacks = kind.lacks(group, beside);
            lacks.map_or(Backup::Never, Backup::Failed)
        }
        (Way::Job(..), Some(finished)) if since.is_some_and(|since| finished >= since) => {
            Backup::At {
                finished,
                own: true,
            }
        }
        _ => Backup::Never,
    }
}

/// Returns the completion time of the newest backup that produced data.
fn newest(group: &Group) -> Option<Timestamp> {
    match group.database.as_deref().map(|it| &it.backup) {
        Some(inventory::Backup::At(finished)) => Some(*finished),
        Some(inventory::Backup::Never | inventory::Backup::Unknown(_)) | None => None,
    }
}

/// Requests the backup `name`, unless it already exists.
pub(super) async fn make(
    reach: &Reach,
    open: &Open,
    (name, group, beside): (&str, &Group, &Beside),
) -> Result<(), Failure> {
    let silent = Failure::Silent;
    let way = way(group).map_err(silent)?;
    let it = reference(&way, group, name);
    let wanted = match &way {
        Way::Object(kind) => (kind.spec(group, beside).map_err(silent)?, Value::Null),
        Way::Manual => return backup_manual::ask(reach, &it, name).await,
        Way::Job(namespace, cron_job) => backup_jobs::wanted(reach, (namespace, cron_job)).await?,
    };
    let object = object((&open.run.name, &open.run.uid), &it, wanted).map_err(silent)?;
    match reach.create(&object, false).await {
        Ok(_) => Ok(()),
        Err(there) if there.is_conflict() => Ok(()),
        Err(other) => Err(other),
    }
}

/// Builds the backup object for a run from its spec and owner references.
fn object(
    (run, uid): (&str, &str),
    it: &ObjectRef,
    (spec, owners): (Value, Value),
) -> Result<Object, String> {
    let labels = json!({RUN: run, MADE_FOR: uid, MANAGED_BY.0: MANAGED_BY.1});
    let mut value = json!({"apiVersion": it.api_version(), "kind": it.kind, "spec": spec,
        "metadata": {"name": it.name, "namespace": it.namespace, "labels": labels}});
    if owners.is_array() {
        value["metadata"]["ownerReferences"] = owners;
    }
    Object::new(value).map_err(|error| error.to_string())
}

/// Returns the group and kind of every supported backup resource.
pub(crate) fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    backup_objects::kinds()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::{Cluster, Inventory};
    use crate::yaml;

    /// Test case: a kind of database, the request for a backup of it, and the statuses of that
    /// backup.
    struct Row {
        api: &'static str,
        kind: &'static str,
        spec: &'static str,
        /// Related objects in the cluster.
        beside: &'static str,
        /// Request body, without the name, namespace and labels that all cases share.
        sent: &'static str,
        /// Status of a running backup, of one that completed at 10:05, and of a failed one.
        statuses: [&'static str; 3],
    }

    #[rustfmt::skip]
    const ROWS: [Row; 9] = [
        Row {
            api: "pxc.percona.com/v1", kind: "PerconaXtraDBCluster",
            spec: "{backup: {storages: {store: {type: s3}}}}", beside: "",
            sent: "{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBClusterBackup,
                spec: {pxcCluster: main, storageName: store}}",
            statuses: ["{state: Running}", "{state: Succeeded, completed: '2026-10-01T10:05:00Z'}", "{state: Failed}"],
        },
        Row {
            api: "ps.percona.com/v1", kind: "PerconaServerMySQL",
            spec: "{backup: {enabled: true, storages: {store: {type: s3}}}}", beside: "",
            sent: "{apiVersion: ps.percona.com/v1, kind: PerconaServerMySQLBackup,
                spec: {clusterName: main, storageName: store}}",
            statuses: ["{state: Starting}", "{state: Succeeded, completed: '2026-10-01T10:05:00Z'}", "{state: Error}"],
        },
        Row {
            api: "psmdb.percona.com/v1", kind: "PerconaServerMongoDB",
            spec: "{replsets: [{name: rs0, size: 3}], backup: {enabled: true, storages: {store: {type: s3}}}}", beside: "",
            sent: "{apiVersion: psmdb.percona.com/v1, kind: PerconaServerMongoDBBackup,
                spec: {clusterName: main, storageName: store}}",
            statuses: ["{state: requested}", "{state: ready, completed: '2026-10-01T10:05:00Z'}", "{state: error}"],
        },
        Row {
            api: "postgresql.cnpg.io/v1", kind: "Cluster",
            spec: "{instances: 3, backup: {barmanObjectStore: {destinationPath: 's3://backups'}}}", beside: "",
            sent: "{apiVersion: postgresql.cnpg.io/v1, kind: Backup,
                spec: {cluster: {name: main}, method: barmanObjectStore}}",
            statuses: ["{phase: started}", "{phase: completed, stoppedAt: '2026-10-01T10:05:00Z'}", "{phase: failed}"],
        },
        Row {
            api: "pgv2.percona.com/v2", kind: "PerconaPGCluster",
            spec: "{backups: {pgbackrest: {repos: [{name: repo2}, {name: repo1}]}}}", beside: "",
            sent: "{apiVersion: pgv2.percona.com/v2, kind: PerconaPGBackup, spec: {pgCluster: main, repoName: repo2}}",
            statuses: ["{state: Running}", "{state: Succeeded, completed: '2026-10-01T10:05:00Z'}", "{state: Failed}"],
        },
        Row {
            api: "postgres-operator.crunchydata.com/v1beta1", kind: "PostgresCluster",
            spec: "{backups: {pgbackrest: {manual: {repoName: repo1}}}}", beside: "",
            sent: "{metadata: {uid: d, annotations: {postgres-operator.crunchydata.com/pgbackrest-backup: drill-1}}}",
            statuses: ["{pgbackrest: {manualBackup: {id: drill-1}}}",
                "{pgbackrest: {manualBackup: {id: drill-1, succeeded: 1, completionTime: '2026-10-01T10:05:00Z'}}}",
                "{pgbackrest: {manualBackup: {id: drill-1, failed: 1}}}"],
        },
        Row {
            api: "acid.zalan.do/v1", kind: "postgresql", spec: "{numberOfInstances: 2}",
            beside: "{apiVersion: batch/v1, kind: CronJob, metadata: {name: logical-backup-main, namespace: db, uid: c},
                spec: {schedule: 30 0 * * *, jobTemplate: {spec: {backoffLimit: 1, ttlSecondsAfterFinished: 5}}}}",
            sent: "{apiVersion: batch/v1, kind: Job, spec: {backoffLimit: 1, ttlSecondsAfterFinished: 600},
                metadata: {ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: logical-backup-main, uid: c,
                    controller: true}]}}",
            statuses: ["{active: 1}",
                "{completionTime: '2026-10-01T10:05:00Z', conditions: [{type: Complete, status: 'True'}]}",
                "{conditions: [{type: Failed, status: 'True'}]}"],
        },
        Row {
            api: "mysql.oracle.com/v2", kind: "InnoDBCluster",
            spec: "{instances: 3, backupProfiles: [{name: dump}]}", beside: "",
            sent: "{apiVersion: mysql.oracle.com/v2, kind: MySQLBackup,
                spec: {clusterName: main, backupProfileName: dump}}",
            statuses: ["{status: Running}", "{status: Completed, completionTime: '2026-10-01T10:05:00Z'}",
                "{status: Error}"],
        },
        Row {
            api: "k8s.mariadb.com/v1alpha1", kind: "MariaDB", spec: "{replicas: 1}",
            beside: "{apiVersion: k8s.mariadb.com/v1alpha1, kind: PhysicalBackup, metadata: {name: daily, namespace: db},
                    spec: {mariaDbRef: {name: main}, schedule: {cron: 0 2 * * *}, storage: {s3: {prefix: main}}}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: daily-1, namespace: db,
                    labels: {physicalbackup.k8s.mariadb.com/name: daily}},
                    status: {completionTime: '2026-10-01T10:05:00Z', conditions: [{type: Complete, status: 'True'}]}}",
            sent: "{apiVersion: k8s.mariadb.com/v1alpha1, kind: PhysicalBackup,
                spec: {mariaDbRef: {name: main}, storage: {s3: {prefix: main/before-runs}}}}",
            statuses: ["{}", "{conditions: [{type: Complete, status: 'True', reason: JobComplete}]}",
                "{conditions: [{type: Complete, status: 'True', reason: JobFailed}]}"],
        },
    ];

    fn read(text: &str) -> Vec<Value> {
        let documents = yaml::read(text, yaml::LARGEST).into_iter();
        documents.map(|it| it.unwrap().value).collect()
    }

    /// A cluster whose first object is the database, with its inventory and backup cache.
    struct World {
        objects: Vec<Object>,
        inventory: Inventory,
        beside: Beside,
    }

    impl Row {
        /// Builds a database of this kind, with or without backup configuration.
        fn world(&self, says: bool) -> World {
            let mut spec = read(self.spec).remove(0);
            let fields = spec.as_object_mut().unwrap();
            fields.retain(|field, _| says || !field.starts_with("backup"));
            let database = json!({"apiVersion": self.api, "kind": self.kind,
                "metadata": {"name": "main", "namespace": "db", "uid": "d"}, "spec": spec});
            let others = if says { self.beside } else { "" };
            let all = [database].into_iter().chain(read(others));
            let objects: Vec<Object> = all.map(|it| Object::new(it).unwrap()).collect();
            let mut cluster = Cluster::default();
            for it in &objects {
                cluster.put(it.clone());
            }
            World {
                inventory: cluster.inventory(),
                beside: Beside::of(&cluster),
                objects,
            }
        }

        /// Returns the complete expected request body.
        fn expected(&self) -> Value {
            let mut sent = read(self.sent).remove(0);
            if sent["kind"].is_string() {
                let labels = json!({RUN: "drill-1", MADE_FOR: "u", MANAGED_BY.0: MANAGED_BY.1});
                sent["metadata"]["name"] = json!("drill-1");
                sent["metadata"]["namespace"] = json!("db");
                sent["metadata"]["labels"] = labels;
            }
            sent
        }
    }

    impl World {
        fn group(&self) -> &Group {
            let kind = self.objects[0].reference().kind.as_str();
            let mut groups = self.inventory.groups_in("db");
            let found = groups.find(|(_, it)| it.kind == kind);
            found.unwrap_or_else(|| panic!("no {kind}")).1
        }

        /// Returns the request body that is sent to the API server.
        fn sent(&self, way: &Way<'_>) -> Value {
            let it = reference(way, self.group(), "drill-1");
            let wanted = match way {
                Way::Object(kind) => (kind.spec(self.group(), &self.beside).unwrap(), Value::Null),
                Way::Manual => return backup_manual::asking(&self.objects[0], "drill-1").unwrap(),
                Way::Job(..) => backup_jobs::once(&self.objects[1]).unwrap(),
            };
            let object = object(("drill-1", "u"), &it, wanted).unwrap();
            object.value().clone()
        }

        /// Returns the backup state once the created object, or the annotated database, has
        /// `status`.
        fn tells(&self, way: &Way<'_>, sent: &Value, status: &str) -> Backup {
            let mut found = sent.clone();
            if let Way::Manual = way {
                found = self.objects[0].value().clone();
                found["metadata"]["annotations"] = sent["metadata"]["annotations"].clone();
            }
            found["metadata"]["creationTimestamp"] = json!("2026-10-01T10:00:00Z");
            found["status"] = read(status).remove(0);
            let found = Object::new(found).unwrap();
            told((way, self.group()), &found, ("drill-1", "u"))
        }
    }

    #[test]
    fn each_operator_is_asked_in_its_own_words_and_understood_in_them() {
        for row in &ROWS {
            let (kind, world) = (row.kind, row.world(true));
            let way = way(world.group()).unwrap();
            let sent = world.sent(&way);
            assert_eq!(sent, row.expected(), "{kind}");
            let told = row.statuses.map(|it| world.tells(&way, &sent, it));
            let [running, made, failed] = told;
            let finished = "2026-10-01T10:05:00Z".parse().unwrap();
            assert_eq!(running, Backup::Running, "{kind}");
            let own = true;
            assert_eq!(made, Backup::At { finished, own }, "{kind}");
            assert!(matches!(failed, Backup::Failed(_)), "{kind}: {failed:?}");
        }
    }

    #[test]
    fn what_nobody_can_make_is_not_waited_for() {
        for row in &ROWS {
            let world = row.world(false);
            let group = world.group();
            let told = match way(group) {
                Err(why) => Backup::Failed(why),
                Ok(Way::Manual) => told((&Way::Manual, group), &world.objects[0], ("drill-1", "u")),
                Ok(way) => gone((&way, group), (None, &world.beside)),
            };
            assert!(matches!(told, Backup::Failed(_)), "{}: {told:?}", row.kind);
        }
    }
}
