//! Restores a Percona XtraDB Cluster: an empty cluster is created first, and then a restore into it.

use serde_json::{Value, json};

use super::resources::{self, Backup, Cluster};
use crate::api::experiment::restore::RestoreMethod;
use crate::base::object::{Object, ObjectRef};
use crate::base::words::quotable_error;
use crate::model::inventory::{is_scratch_name, parse_major_minor};
use crate::operators::typed::Typed;
use crate::recover::Drill;
use crate::recover::checks::MYSQL_TABLES;
use crate::recover::fields::{items, merged, pick, with_access_mode};
use crate::recover::progress::{Instance, Progress, failure, reported};
use crate::recover::reason::{Ending, UNSUPPORTED};
use crate::recover::{Blueprint, Kind, Restore};

const GROUP: &str = "pxc.percona.com";
const CLUSTER: Kind = (GROUP, "v1", "PerconaXtraDBCluster");
const RESTORE: Kind = (GROUP, "v1", "PerconaXtraDBClusterRestore");
const BACKUP: Kind = (GROUP, "v1", "PerconaXtraDBClusterBackup");
const CLUSTER_LABEL: &str = "app.kubernetes.io/instance";
const COMPONENT_LABEL: &str = "app.kubernetes.io/component";

/// Older operators write back a cluster's earlier spec when a restore ends, which can undo
/// `patch_before_deletion`. An operator is never older than the `crVersion` that it runs.
const OLDEST_SAFE_VERSION: (u32, u32) = (1, 17);

/// Finalizer of the operator's restore Jobs, which can outlast a drill's restore.
const KEEP_JOB: &str = "internal.percona.com/keep-job";

pub(super) const DRILL: Drill = Drill {
    method: RestoreMethod::PerconaXtraDB,
    kinds: &[CLUSTER, RESTORE],
    backup_kind: Some(BACKUP),
    label: CLUSTER_LABEL,
    tables_query: MYSQL_TABLES,
    blueprint,
    progress,
    retrying_label: None,
    patch_before_deletion: Some(patch_before_deletion),
    patch_while_terminating: None,
    orphaned_job,
    replays_wal: false,
    replacement: None,
    twin: None,
    caveat: Some(
        "drills of Percona XtraDB Cluster have never run with a real database; try this one outside production first",
    ),
};

const COPIED: [&str; 4] = ["crVersion", "initContainer", "initImage", "platform"];
const COPIED_FROM_MEMBERS: [&str; 11] = [
    "containerSecurityContext",
    "image",
    "imagePullPolicy",
    "imagePullSecrets",
    "nodeSelector",
    "podSecurityContext",
    "resources",
    "runtimeClassName",
    "schedulerName",
    "serviceAccountName",
    "tolerations",
];
const COPIED_FROM_BACKUP: [&str; 5] =
    ["image", "imagePullPolicy", "imagePullSecrets", "serviceAccountName", "storages"];

/// Keeps restored replication channels and events from running, whatever `SET PERSIST` stored. The
/// operator's prepare Job reads it too.
const QUIET: &str = "[mysqld]
loose-skip-slave-start
loose-skip-replica-start
loose-persisted-globals-load=OFF
event_scheduler=OFF
";

fn blueprint(restore: &Restore<'_>) -> Result<Blueprint, Ending> {
    let source = &restore.source.resource["spec"];
    let name = restore.scratch.name();
    let cluster = Cluster::of(restore.source.resource);
    if parse_major_minor(cluster.version).is_some_and(|version| version < OLDEST_SAFE_VERSION) {
        let message = "before crVersion 1.17, the operator can delete the source's Secret together \
            with a scratch cluster; upgrade, or set native.restore.job";
        return Err(Ending::new(UNSUPPORTED, message));
    }
    let backup = backup_name(restore)?;
    let Some(volume) = cluster.claim else {
        let message =
            "the operator restores only into a PersistentVolumeClaim; set native.restore.job";
        return Err(Ending::new(UNSUPPORTED, message));
    };

    let claim = with_access_mode(&restore.claim(volume));
    let members = json!({"size": 1, "configuration": configuration(&cluster),
        "volumeSpec": {"persistentVolumeClaim": claim}});
    // The restored system users and encrypted tables need the source's Secrets.
    let secret = |name: &str, suffix: &str| match name {
        "" => format!("{}-{suffix}", restore.source.name),
        name => name.to_owned(),
    };
    let is_plain = cluster.has_tls == Some(false);
    let own = json!({
        "secretsName": secret(cluster.secret, "secrets"),
        "vaultSecretName": secret(cluster.vault_secret, "vault"),
        "tls": is_plain.then(|| json!({"enabled": false})),
        "unsafeFlags": {"pxcSize": true, "proxySize": true, "tls": is_plain},
        "upgradeOptions": {"apply": "disabled"},
        "haproxy": {"enabled": false},
        "proxysql": {"enabled": false},
        "pxc": merged(pick(&source["pxc"], &COPIED_FROM_MEMBERS), &members),
        "backup": pick(&source["backup"], &COPIED_FROM_BACKUP),
    });
    let takes_log = restore.base.is_some_and(|base| base.takes_log);
    let pitr = if takes_log { binary_logs(restore, &cluster)? } else { None };
    let request = json!({"pxcCluster": name, "backupName": backup, "pitr": pitr});
    Ok(Blueprint {
        specs: vec![merged(pick(source, &COPIED), &own), merged(json!({}), &request)],
        claims: vec![claim],
        pod_labels: json!({
            CLUSTER_LABEL: name, COMPONENT_LABEL: "pxc",
            "app.kubernetes.io/managed-by": "percona-xtradb-cluster-operator",
            "app.kubernetes.io/name": "percona-xtradb-cluster",
            "app.kubernetes.io/part-of": "percona-xtradb-cluster",
        }),
        job_labels: Some(json!({
            CLUSTER_LABEL: name, "app.kubernetes.io/name": "percona-xtradb-cluster",
        })),
    })
}

/// Returns the name of the backup to restore. Unlike the other operators, this one does not choose one by itself.
fn backup_name<'r>(restore: &Restore<'r>) -> Result<&'r str, Ending> {
    if let Some(name) = restore.target.backup() {
        let is_completed = |object: &&Object| {
            let backup = Backup::of(object.value());
            backup.cluster == restore.source.name && backup.state == "Succeeded"
        };
        let completed = restore.source.surroundings.backups.iter().filter(is_completed);
        return restore.named_backup(name, completed.map(|object| (object, name)).collect());
    }

    restore.base.and_then(|base| base.object).ok_or_else(|| match restore.target.time() {
        Some(time) => restore.no_backup(&format!("none succeeded in S3 or Azure before {time:.0}")),
        None => restore.no_backup("none has completed"),
    })
}

/// Returns the `pitr` of the restore, if the source archives its binary logs.
fn binary_logs(restore: &Restore<'_>, cluster: &Cluster<'_>) -> Result<Option<Value>, Ending> {
    let from = json!({"storageName": cluster.log_storage});
    match (cluster.archives_log, restore.target.time()) {
        _ if restore.target.backup().is_some() => Ok(None),
        (false, None) => Ok(None),
        (false, Some(_)) => Err(restore.no_backup("a point in time needs spec.backup.pitr")),
        (true, None) => Ok(Some(json!({"type": "latest", "backupSource": from}))),
        (true, Some(it)) => Ok(Some(json!({"type": "date", "backupSource": from,
            "date": it.strftime("%F %T").to_string()}))),
    }
}

/// Returns the source's `my.cnf` without Galera's settings, which could join the source.
fn configuration(cluster: &Cluster<'_>) -> String {
    let lines = cluster.configuration.lines().filter(|line| !line.to_lowercase().contains("wsrep"));
    lines.chain([QUIET]).collect::<Vec<_>>().join("\n")
}

/// Returns the patch that makes the operator delete a scratch cluster's volume and Secrets. The
/// same finalizer deletes the Secret in `secretsName`, so one write replaces that name, and the
/// cluster never has both the finalizer and the source's Secret.
fn patch_before_deletion(object: &Object, name: &str) -> Option<Value> {
    let secret = format!("{name}-secrets");
    let current = object.value();
    let finalizers = json!(["percona.com/delete-pxc-pvc", "percona.com/delete-ssl"]);
    let is_patched =
        Cluster::of(current).secret == secret && current["metadata"]["finalizers"] == finalizers;
    let needs_patch = object.is(CLUSTER.0, CLUSTER.2) && !object.is_terminating() && !is_patched;
    needs_patch.then(|| {
        json!({"spec": {"secretsName": secret},
            "metadata": {"uid": object.uid(), "finalizers": finalizers}})
    })
}

/// For a deleted Job of a scratch restore that the operator's finalizer holds, returns that restore
/// and the patch that releases the Job. The operator releases it only while the restore exists, so
/// the patch is due once that is gone.
fn orphaned_job(job: &Object) -> Option<(ObjectRef, Value)> {
    let (kind, name) = job.controller()?;
    let metadata = &job.value()["metadata"];
    let (held, others): (Vec<_>, Vec<_>) =
        items(&metadata["finalizers"]).partition(|finalizer| *finalizer == KEEP_JOB);
    if !job.is_terminating() || held.is_empty() || kind != RESTORE.2 || !is_scratch_name(name) {
        return None;
    }
    let restore = ObjectRef {
        group: RESTORE.0.to_owned(),
        version: RESTORE.1.to_owned(),
        kind: RESTORE.2.to_owned(),
        namespace: job.reference().namespace.clone(),
        name: name.to_owned(),
    };
    let patch = json!({"metadata": {"uid": job.uid(), "finalizers": others}});
    Some((restore, patch))
}

fn progress(instance: &Instance, cluster: &Value) -> Progress {
    let Some(restore) = instance.objects.get(1) else {
        // The operator restores into the volume of a cluster that has started.
        return match Cluster::of(cluster).state {
            "ready" => Progress::NeedsObject,
            state => reported(CLUSTER.2, state),
        };
    };

    let restore = resources::Restore::of(restore.value());
    match restore.state {
        "Succeeded" => instance.ready_server((COMPONENT_LABEL, "pxc"), restore.completed),
        "Failed" => failure(&quotable_error(restore.comments)),
        state => reported(RESTORE.2, state),
    }
}

/// Whether a Job has the finalizer that [`orphaned_job`] may have to remove.
pub(super) fn is_held_job(job: &Object) -> bool {
    items(&job.value()["metadata"]["finalizers"]).any(|finalizer| *finalizer == KEEP_JOB)
}
