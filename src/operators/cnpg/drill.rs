//! Restores a CloudNativePG Cluster from its object store, in-tree or through the Barman Cloud
//! plugin.

use serde_json::{Value, json};

use super::auto_conf::without_alter_system;
use super::resources::{Backup, ClusterSpec, ClusterStatus};
use crate::api::experiment::restore::RestoreMethod;
use crate::operators::typed::Typed;
use crate::recover::Drill;
use crate::recover::checks::POSTGRES_TABLES;
use crate::recover::fields::{items, merged, pick, with_access_mode};
use crate::recover::progress::{Instance, Progress, failure, reported};
use crate::recover::reason::{Ending, UNSUPPORTED};
use crate::recover::{Blueprint, Kind, Restore, postgres};

const CLUSTER: Kind = ("postgresql.cnpg.io", "v1", "Cluster");
const BACKUP: Kind = ("postgresql.cnpg.io", "v1", "Backup");
pub(super) const CLUSTER_LABEL: &str = "cnpg.io/cluster";

pub(super) const DRILL: Drill = Drill {
    method: RestoreMethod::CloudNativePG,
    kinds: &[CLUSTER],
    backup_kind: Some(BACKUP),
    label: CLUSTER_LABEL,
    tables_query: POSTGRES_TABLES,
    blueprint,
    progress,
    retrying_label: None,
    patch_before_deletion: None,
    patch_while_terminating: None,
    orphaned_job: |_| None,
    replays_wal: true,
    replacement: Some(super::replacement::REPLACEMENT),
    twin: Some(super::twin::TWIN),
    caveat: None,
};

const COPIED: [&str; 15] = [
    "envFrom",
    "ephemeralVolumeSource",
    "imageCatalogRef",
    "imageName",
    "imagePullPolicy",
    "imagePullSecrets",
    "podSecurityContext",
    "postgresGID",
    "postgresUID",
    "resources",
    "schedulerName",
    "seccompProfile",
    "securityContext",
    "serviceAccountName",
    "serviceAccountTemplate",
];

fn blueprint(restore: &Restore<'_>) -> Result<Blueprint, Ending> {
    let source = &with_target(restore, restored_spec(restore)?)?;
    let name = restore.scratch.name();
    let mut claims = Vec::new();
    let mut storage = |source: &Value| {
        let (storage, claim) = storage(restore, source)?;
        claims.push(claim);
        Some(storage)
    };
    let tablespace = |it: &Value| {
        let storage = json!({"storage": storage(&it["storage"])});
        merged(pick(it, &["name", "owner", "temporary"]), &storage)
    };
    let tablespaces: Vec<Value> = items(&source["tablespaces"]).map(tablespace).collect();
    let postgresql = &source["postgresql"];
    let own = json!({
        "instances": 1,
        "enablePDB": false,
        "smartShutdownTimeout": 1,
        "stopDelay": 30,
        "affinity": pick(&source["affinity"], &["nodeAffinity", "nodeSelector", "tolerations"]),
        "postgresql": merged(
            pick(postgresql, &["extensions", "pg_hba"]),
            &json!({"parameters": postgres::parameters(&postgresql["parameters"]),
                "shared_preload_libraries": postgres::libraries(postgresql)}),
        ),
        "storage": storage(&source["storage"]),
        "walStorage": storage(&source["walStorage"]),
        "tablespaces": (!tablespaces.is_empty()).then_some(tablespaces),
        "bootstrap": {"recovery": recovery(restore, source)},
        "externalClusters": source["bootstrap"]["recovery"]["source"].is_string().then(|| [&source["externalClusters"][0]]),
    });
    Ok(Blueprint {
        specs: vec![merged(
            merged(pick(source, &COPIED), &own),
            &without_alter_system(restore.source.resource),
        )],
        claims,
        pod_labels: member_labels(&name, "primary"),
        job_labels: Some(json!({
            CLUSTER_LABEL: name, "cnpg.io/instanceName": format!("{name}-1"),
            "cnpg.io/jobRole": "full-recovery",
        })),
    })
}

fn restored_spec(restore: &Restore<'_>) -> Result<Value, Ending> {
    let source = &restore.source.resource["spec"];
    super::recovery::restored_spec(source, restore.source.name).ok_or_else(|| {
        if ClusterSpec::of(source).snapshots.is_some() {
            Ending::new(
                UNSUPPORTED,
                "only backups in an object store can be restored; set native.restore.job",
            )
        } else {
            restore.no_backup("it has no object store")
        }
    })
}

/// Returns `bootstrap.recovery`. The instance uses the source's application Secret, because the
/// operator would otherwise give the application user a new password.
fn recovery(restore: &Restore<'_>, source: &Value) -> Value {
    // The operator creates no application Secret for a replica cluster.
    let is_replica = ClusterSpec::of(source).is_replica;
    let secret = (!is_replica).then(|| json!({"name": format!("{}-app", restore.source.name)}));
    merged(merged(json!({}), &json!({"secret": secret})), &source["bootstrap"]["recovery"])
}

/// Takes the spec that restores all of the present archive, and returns the one for this restore.
pub(super) fn with_target(restore: &Restore<'_>, spec: Value) -> Result<Value, Ending> {
    let target = if let Some(name) = restore.target.backup() {
        let completed =
            Backup::completed(&restore.source.surroundings.backups, restore.source.name);
        let backup = restore.named_backup(name, completed)?;
        json!({"backupID": backup.id, "targetImmediate": true})
    } else {
        json!(restore.postgres_target_time().map(|time| json!({"targetTime": time})))
    };
    let mut changes = json!({"bootstrap": {"recovery": {"recoveryTarget": target}}});

    // The operator then takes the place of the archive, and its keys, from the status of the Backup.
    if let Some(base) = restore.base.filter(|base| base.is_in_earlier_archive) {
        changes["bootstrap"]["recovery"]["backup"] = json!({"name": base.object});
        changes["bootstrap"]["recovery"]["source"] = Value::Null;
    }
    if let Some(image) = ClusterStatus::of_cluster(restore.source.resource).image_of_data() {
        changes["imageName"] = image.into();
        changes["imageCatalogRef"] = Value::Null;
    }
    Ok(merged(spec, &changes))
}

/// Returns the labels that the operator gives a member with this role.
pub(super) fn member_labels(cluster: &str, role: &str) -> Value {
    json!({
        CLUSTER_LABEL: cluster, "cnpg.io/instanceName": format!("{cluster}-1"),
        "cnpg.io/instanceRole": role, "cnpg.io/podRole": "instance", "role": role,
        "app.kubernetes.io/component": "database", "app.kubernetes.io/instance": cluster,
        "app.kubernetes.io/managed-by": "cloudnative-pg", "app.kubernetes.io/name": "postgresql",
    })
}

/// Returns a storage configuration like the source's, and the claim that results from it.
fn storage(restore: &Restore<'_>, source: &Value) -> Option<(Value, Value)> {
    source.as_object()?;
    let mut template = source["pvcTemplate"].clone();
    if let Some(class) = source["storageClass"].as_str() {
        template = merged(template, &json!({"storageClassName": class}));
    }
    if let Some(size) = source["size"].as_str() {
        let resources = json!({"resources": {"requests": {"storage": size}}});
        template = merged(template, &resources);
    }
    let claim = with_access_mode(&restore.claim(&template));
    let size = &claim["resources"]["requests"]["storage"];
    Some((json!({"size": size, "pvcTemplate": claim}), claim))
}

fn progress(instance: &Instance, cluster: &Value) -> Progress {
    let status = ClusterStatus::of_cluster(cluster);
    let phase = format!("{} {}", status.phase, status.phase_reason);
    if status.conditions.holding("Ready").is_some() {
        instance.ready_server(("cnpg.io/podRole", "instance"), None)
    } else if phase.contains("unrecoverable") {
        failure(&phase)
    } else {
        reported("Cluster", &phase)
    }
}
