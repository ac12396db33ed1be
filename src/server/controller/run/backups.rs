//! Backups before a run: the age of the newest backup, and taking one that is named after the run.
//!
//! Most operators have a backup resource (`backup_objects`). If a CronJob backs up the database, it
//! is triggered once more (`backup_jobs`). A PostgresCluster is triggered by an annotation
//! (`backup_manual`).

use jiff::Timestamp;
use serde_json::{Value, json};

use super::{backup_jobs, backup_manual, backup_objects};
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient, named_ref};
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::model::assessment::{Assessment, NoBackup};
use crate::model::inventory::Group;
use crate::operators::BackupResource;
use crate::operators::ManualBackup;
use crate::run::observed::BackupState;
use crate::run::pin::{MANAGED_BY, RUN_LABEL};

/// Label with the UID of the run that a backup was taken for. The backup is not part of the fault,
/// and is retained when the run's objects are deleted.
const BACKUP_FOR_LABEL: &str = "firebreak.dev/backup-for";

/// Method of taking an on-demand backup of a database.
enum BackupMethod<'g> {
    /// Create a backup object of the operator.
    Object(&'static BackupResource),
    /// Annotate the database.
    Manual(&'static ManualBackup),
    /// Create a Job from the CronJob with this namespace and name.
    Job(&'g str, &'g str),
}

fn backup_method(group: &Group) -> Result<BackupMethod<'_>, String> {
    if let Some(kind) = backup_objects::resource_for(group) {
        return Ok(BackupMethod::Object(kind));
    }
    if let Some(manual) = backup_manual::method_for(group) {
        return Ok(BackupMethod::Manual(manual));
    }
    let job = group.database.as_deref().and_then(|it| it.backed_up_by.as_ref());
    let job = job.map(|(namespace, name)| BackupMethod::Job(namespace, name));
    job.ok_or_else(|| format!("no supported backup method for {group}"))
}

/// Returns the object that reports the state of the backup `name`.
fn reference(method: &BackupMethod<'_>, group: &Group, name: &str) -> ObjectRef {
    match method {
        BackupMethod::Object(kind) => {
            named_ref(&group.api_group, kind.version, kind.kind, &group.namespace, name)
        }
        BackupMethod::Manual(manual) => manual.reference(group),
        BackupMethod::Job(namespace, _) => named_ref("batch", "v1", "Job", namespace, name),
    }
}

/// Observes the newest backup of a database or, while the run waits for one that it requested, that
/// backup.
pub(super) async fn observe(
    client: &DynamicClient,
    loaded: &LoadedRun,
    database: Assessment<'_>,
    cache: &BackupCache,
) -> BackupState {
    let requested = loaded.run.status.backup.as_ref();
    let requested = requested.filter(|backup| backup.finished_at.is_none());
    if let Some(name) = requested.and_then(|backup| backup.name.as_deref()) {
        return observe_requested(client, database, name, loaded, cache).await;
    }
    match database.latest() {
        Ok(backup) => BackupState::At { finished: backup.point.time, own: false },
        Err(NoBackup::Missing) => BackupState::Never,
        Err(NoBackup::Unusable(flaw)) => BackupState::Unknown(flaw.to_string()),
        Err(NoBackup::Unknown(cause)) => BackupState::Unknown(cause),
    }
}

async fn observe_requested(
    client: &DynamicClient,
    database: Assessment<'_>,
    name: &str,
    loaded: &LoadedRun,
    cache: &BackupCache,
) -> BackupState {
    let group = database.group;
    let method = match backup_method(group) {
        Ok(method) => method,
        Err(message) => return BackupState::Failed(message),
    };
    match client.get(&reference(&method, group, name)).await {
        Ok(Some(found)) => backup_state(&method, database, &found, name, &loaded.run.uid),
        Ok(None) => {
            let since = loaded.run.status.since.map(|it| it.0);
            missing_backup_state(&method, database, since, cache)
        }
        Err(failure) => BackupState::Unknown(failure.to_string()),
    }
}

/// Returns the state of the backup `name` from its object, checking that it belongs to the run
/// `uid`.
fn backup_state(
    method: &BackupMethod<'_>,
    database: Assessment<'_>,
    found: &Object,
    name: &str,
    uid: &str,
) -> BackupState {
    match method {
        BackupMethod::Manual(manual) => manual.backup_state(found, name),
        BackupMethod::Object(_) | BackupMethod::Job(..)
            if found.label(BACKUP_FOR_LABEL) != Some(uid) =>
        {
            BackupState::Failed(format!(
                "backup {name} already exists and does not belong to this run"
            ))
        }
        BackupMethod::Object(kind) => kind.backup_state(found, database.backed_up_at()),
        BackupMethod::Job(..) => backup_jobs::backup_state(found),
    }
}

/// Returns the state of a backup whose object does not exist. A backup that cannot be requested has
/// failed. A Job may be deleted as soon as it finishes, but its CronJob records when that was.
fn missing_backup_state(
    method: &BackupMethod<'_>,
    database: Assessment<'_>,
    since: Option<Timestamp>,
    cache: &BackupCache,
) -> BackupState {
    match (method, database.backed_up_at()) {
        (BackupMethod::Object(kind), _) => {
            let reason = kind.unsupported_reason(database.group, cache);
            reason.map_or(BackupState::Never, BackupState::Failed)
        }
        (BackupMethod::Job(..), Some(finished)) if since.is_some_and(|since| finished >= since) => {
            BackupState::At { finished, own: true }
        }
        _ => BackupState::Never,
    }
}

/// Requests the backup `name`, unless it already exists.
pub(super) async fn request(
    client: &DynamicClient,
    loaded: &LoadedRun,
    name: &str,
    group: &Group,
    cache: &BackupCache,
) -> Result<(), ApiError> {
    let silent = ApiError::Unavailable;
    let method = backup_method(group).map_err(silent)?;
    let it = reference(&method, group, name);
    let (spec, owners) = match &method {
        BackupMethod::Object(kind) => (kind.spec(group, cache).map_err(silent)?, Value::Null),
        BackupMethod::Manual(manual) => return manual.request(client, &it, name).await,
        BackupMethod::Job(namespace, cron_job) => {
            backup_jobs::desired_job(client, namespace, cron_job).await?
        }
    };
    let object =
        backup_object(&loaded.run.name, &loaded.run.uid, &it, &spec, owners).map_err(silent)?;
    match client.create(&object, false).await {
        Ok(_) => Ok(()),
        Err(error) if error.is_conflict() => Ok(()),
        Err(other) => Err(other),
    }
}

/// Builds the backup object for a run from its spec and owner references.
fn backup_object(
    run: &str,
    uid: &str,
    it: &ObjectRef,
    spec: &Value,
    owners: Value,
) -> Result<Object, String> {
    let labels = json!({RUN_LABEL: run, BACKUP_FOR_LABEL: uid, MANAGED_BY.0: MANAGED_BY.1});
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
    use crate::base::yaml;
    use crate::model::inventory::{ClusterCache, Inventory};

    /// Test case: a kind of database, the request for a backup of it, and the statuses of that
    /// backup.
    struct Case {
        api: &'static str,
        kind: &'static str,
        spec: &'static str,
        /// Related objects in the cluster.
        related: &'static str,
        /// Request body, without the name, namespace and labels that all cases share.
        request_body: &'static str,
        /// Status of a running backup, of one that completed at 10:05, and of a failed one.
        statuses: [&'static str; 3],
    }

    #[rustfmt::skip]
    const CASES: [Case; 9] = [
        Case {
            api: "pxc.percona.com/v1", kind: "PerconaXtraDBCluster",
            spec: "{backup: {storages: {store: {type: s3}}}}", related: "",
            request_body: "{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBClusterBackup,
                spec: {pxcCluster: main, storageName: store}}",
            statuses: ["{state: Running}", "{state: Succeeded, completed: '2026-10-01T10:05:00Z'}", "{state: Failed}"],
        },
        Case {
            api: "ps.percona.com/v1", kind: "PerconaServerMySQL",
            spec: "{backup: {enabled: true, storages: {store: {type: s3}}}}", related: "",
            request_body: "{apiVersion: ps.percona.com/v1, kind: PerconaServerMySQLBackup,
                spec: {clusterName: main, storageName: store}}",
            statuses: ["{state: Starting}", "{state: Succeeded, completed: '2026-10-01T10:05:00Z'}", "{state: Error}"],
        },
        Case {
            api: "psmdb.percona.com/v1", kind: "PerconaServerMongoDB",
            spec: "{replsets: [{name: rs0, size: 3}], backup: {enabled: true, storages: {store: {type: s3}}}}", related: "",
            request_body: "{apiVersion: psmdb.percona.com/v1, kind: PerconaServerMongoDBBackup,
                spec: {clusterName: main, storageName: store}}",
            statuses: ["{state: requested}", "{state: ready, completed: '2026-10-01T10:05:00Z'}", "{state: error}"],
        },
        Case {
            api: "postgresql.cnpg.io/v1", kind: "Cluster",
            spec: "{instances: 3, backup: {barmanObjectStore: {destinationPath: 's3://backups'}}}", related: "",
            request_body: "{apiVersion: postgresql.cnpg.io/v1, kind: Backup,
                spec: {cluster: {name: main}, method: barmanObjectStore}}",
            statuses: ["{phase: started}", "{phase: completed, stoppedAt: '2026-10-01T10:05:00Z'}", "{phase: failed}"],
        },
        Case {
            api: "pgv2.percona.com/v2", kind: "PerconaPGCluster",
            spec: "{backups: {pgbackrest: {repos: [{name: repo2}, {name: repo1}]}}}", related: "",
            request_body: "{apiVersion: pgv2.percona.com/v2, kind: PerconaPGBackup, spec: {pgCluster: main, repoName: repo2}}",
            statuses: ["{state: Running}", "{state: Succeeded, completed: '2026-10-01T10:05:00Z'}", "{state: Failed}"],
        },
        Case {
            api: "postgres-operator.crunchydata.com/v1beta1", kind: "PostgresCluster",
            spec: "{backups: {pgbackrest: {manual: {repoName: repo1}}}}", related: "",
            request_body: "{metadata: {uid: d, annotations: {postgres-operator.crunchydata.com/pgbackrest-backup: drill-1}}}",
            statuses: ["{pgbackrest: {manualBackup: {id: drill-1}}}",
                "{pgbackrest: {manualBackup: {id: drill-1, succeeded: 1, completionTime: '2026-10-01T10:05:00Z'}}}",
                "{pgbackrest: {manualBackup: {id: drill-1, finished: true, failed: 1}}}"],
        },
        Case {
            api: "acid.zalan.do/v1", kind: "postgresql", spec: "{numberOfInstances: 2}",
            related: "{apiVersion: batch/v1, kind: CronJob, metadata: {name: logical-backup-main, namespace: db, uid: c},
                spec: {schedule: 30 0 * * *, jobTemplate: {spec: {backoffLimit: 1, ttlSecondsAfterFinished: 5}}}}",
            request_body: "{apiVersion: batch/v1, kind: Job, spec: {backoffLimit: 1, ttlSecondsAfterFinished: 600},
                metadata: {ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: logical-backup-main, uid: c,
                    controller: true}]}}",
            statuses: ["{active: 1}",
                "{completionTime: '2026-10-01T10:05:00Z', conditions: [{type: Complete, status: 'True'}]}",
                "{conditions: [{type: Failed, status: 'True'}]}"],
        },
        Case {
            api: "mysql.oracle.com/v2", kind: "InnoDBCluster",
            spec: "{instances: 3, backupProfiles: [{name: dump}]}", related: "",
            request_body: "{apiVersion: mysql.oracle.com/v2, kind: MySQLBackup,
                spec: {clusterName: main, backupProfileName: dump}}",
            statuses: ["{status: Running}", "{status: Completed, completionTime: '2026-10-01T10:05:00Z'}",
                "{status: Error}"],
        },
        Case {
            api: "k8s.mariadb.com/v1alpha1", kind: "MariaDB", spec: "{replicas: 1}",
            related: "{apiVersion: k8s.mariadb.com/v1alpha1, kind: PhysicalBackup, metadata: {name: daily, namespace: db},
                    spec: {mariaDbRef: {name: main}, schedule: {cron: 0 2 * * *}, storage: {s3: {prefix: main}}}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: daily-1, namespace: db,
                    labels: {physicalbackup.k8s.mariadb.com/name: daily}},
                    status: {completionTime: '2026-10-01T10:05:00Z', conditions: [{type: Complete, status: 'True'}]}}",
            request_body: "{apiVersion: k8s.mariadb.com/v1alpha1, kind: PhysicalBackup,
                spec: {mariaDbRef: {name: main}, storage: {s3: {prefix: main/before-runs}}}}",
            statuses: ["{}", "{conditions: [{type: Complete, status: 'True', reason: JobComplete}]}",
                "{conditions: [{type: Complete, status: 'True', reason: JobFailed}]}"],
        },
    ];

    fn read(text: &str) -> Vec<Value> {
        let documents = yaml::read(text, yaml::MAX_DOCUMENT_BYTES).into_iter();
        documents.map(|it| it.unwrap().value).collect()
    }

    /// A cluster whose first object is the database, with its inventory and backup cache.
    struct World {
        objects: Vec<Object>,
        inventory: Inventory,
        cache: BackupCache,
    }

    impl Case {
        /// Builds a database of this kind, with or without backup configuration.
        fn world(&self, configured: bool) -> World {
            let mut spec = read(self.spec).remove(0);
            let fields = spec.as_object_mut().unwrap();
            fields.retain(|field, _| configured || !field.starts_with("backup"));
            let database = json!({"apiVersion": self.api, "kind": self.kind,
                "metadata": {"name": "main", "namespace": "db", "uid": "d"}, "spec": spec});
            let others = if configured { self.related } else { "" };
            let all = [database].into_iter().chain(read(others));
            let objects: Vec<Object> = all.map(|it| Object::new(it).unwrap()).collect();
            let mut cluster = ClusterCache::default();
            for it in &objects {
                cluster.put(it.clone());
            }
            World {
                inventory: cluster.inventory(),
                cache: BackupCache::from_cluster(&cluster),
                objects,
            }
        }

        /// Returns the complete expected request body.
        fn expected(&self) -> Value {
            let mut body = read(self.request_body).remove(0);
            if body["kind"].is_string() {
                let labels = json!({RUN_LABEL: "drill-1", BACKUP_FOR_LABEL: "u", MANAGED_BY.0: MANAGED_BY.1});
                body["metadata"]["name"] = json!("drill-1");
                body["metadata"]["namespace"] = json!("db");
                body["metadata"]["labels"] = labels;
            }
            body
        }
    }

    impl World {
        fn group(&self) -> &Group {
            let kind = self.objects[0].reference().kind.as_str();
            let mut groups = self.inventory.groups_in("db");
            let found = groups.find(|(_, it)| it.kind == kind);
            found.unwrap_or_else(|| panic!("no {kind}")).1
        }

        fn database(&self) -> Assessment<'_> {
            Assessment::lasting(&self.inventory, self.group()).unwrap()
        }

        /// Returns the request body that is sent to the API server.
        fn request_body(&self, method: &BackupMethod<'_>) -> Value {
            let it = reference(method, self.group(), "drill-1");
            let (spec, owners) = match method {
                BackupMethod::Object(kind) => {
                    (kind.spec(self.group(), &self.cache).unwrap(), Value::Null)
                }
                BackupMethod::Manual(manual) => {
                    return manual.request_patch(&self.objects[0], "drill-1").unwrap();
                }
                BackupMethod::Job(..) => backup_jobs::job_from_template(&self.objects[1]).unwrap(),
            };
            let object = backup_object("drill-1", "u", &it, &spec, owners).unwrap();
            object.value().clone()
        }

        /// Returns the backup state once the created object, or the annotated database, has
        /// `status`.
        fn state_for(&self, method: &BackupMethod<'_>, body: &Value, status: &str) -> BackupState {
            let mut found = body.clone();
            if let BackupMethod::Manual(_) = method {
                found = self.objects[0].value().clone();
                found["metadata"]["annotations"] = body["metadata"]["annotations"].clone();
            }
            found["metadata"]["creationTimestamp"] = json!("2026-10-01T10:00:00Z");
            found["status"] = read(status).remove(0);
            let found = Object::new(found).unwrap();
            backup_state(method, self.database(), &found, "drill-1", "u")
        }
    }

    #[test]
    fn request_and_status_match_each_operator() {
        for case in &CASES {
            let kind = case.kind;
            let world = case.world(true);
            let method = backup_method(world.group()).unwrap();
            let body = world.request_body(&method);
            assert_eq!(body, case.expected(), "{kind}");
            let states = case.statuses.map(|it| world.state_for(&method, &body, it));
            let [running, completed, failed] = states;
            let finished = "2026-10-01T10:05:00Z".parse().unwrap();
            assert_eq!(running, BackupState::Running, "{kind}");
            let own = true;
            assert_eq!(completed, BackupState::At { finished, own }, "{kind}");
            assert!(matches!(failed, BackupState::Failed(_)), "{kind}: {failed:?}");
        }
    }

    #[test]
    fn unconfigured_backup_fails_immediately() {
        for case in &CASES {
            let world = case.world(false);
            let database = world.database();
            let state = match backup_method(database.group) {
                Err(message) => BackupState::Failed(message),
                Ok(method @ BackupMethod::Manual(_)) => {
                    backup_state(&method, database, &world.objects[0], "drill-1", "u")
                }
                Ok(method) => missing_backup_state(&method, database, None, &world.cache),
            };
            assert!(matches!(state, BackupState::Failed(_)), "{}: {state:?}", case.kind);
        }
    }
}
