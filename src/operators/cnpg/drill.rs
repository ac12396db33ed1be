//! Restores a CloudNativePG Cluster from its object store, in-tree or through the Barman Cloud
//! plugin.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::auto_conf::without_alter_system;
use crate::api::experiment::restore::RestoreMethod;
use crate::run::restore::Drill;
use crate::run::restore::fields::{condition, items, merged, pick, time, with_access_mode};
use crate::run::restore::progress::{Instance, Progress, failure, reported, text};
use crate::run::restore::reason::{Ending, UNSUPPORTED};
use crate::run::restore::{Blueprint, Kind, Restore, postgres};
use crate::run::suite::experiments::POSTGRES_TABLES;

const CLUSTER: Kind = ("postgresql.cnpg.io", "v1", "Cluster");
const BACKUP: Kind = ("postgresql.cnpg.io", "v1", "Backup");
const CLUSTER_LABEL: &str = "cnpg.io/cluster";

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
    replacement: Some(replacement),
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
    let source = &restored_spec(restore)?;
    let name = restore.scratch.name();
    let backup_finished_at =
        latest_backup(restore, restore.target_time().unwrap_or(Timestamp::MAX));
    if latest_backup(restore, Timestamp::MAX).is_none() && restore.source.never_backed_up {
        return Err(restore.no_backup("none has completed"));
    }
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
        "bootstrap": {"recovery": recovery(restore, source)?},
        "externalClusters": [source["externalClusters"][0]],
    });
    Ok(Blueprint {
        specs: vec![merged(
            merged(pick(source, &COPIED), &own),
            &without_alter_system(restore.source.resource),
        )],
        claims,
        pod_labels: json!({
            CLUSTER_LABEL: name, "cnpg.io/instanceName": format!("{name}-1"),
            "cnpg.io/instanceRole": "primary", "cnpg.io/podRole": "instance", "role": "primary",
            "app.kubernetes.io/component": "database", "app.kubernetes.io/instance": name,
            "app.kubernetes.io/managed-by": "cloudnative-pg", "app.kubernetes.io/name": "postgresql",
        }),
        job_labels: Some(json!({
            CLUSTER_LABEL: name, "cnpg.io/instanceName": format!("{name}-1"),
            "cnpg.io/jobRole": "full-recovery",
        })),
        backup_finished_at,
    })
}

fn restored_spec(restore: &Restore<'_>) -> Result<Value, Ending> {
    let source = &restore.source.resource["spec"];
    super::recovery::restored_spec(source, restore.source.name).ok_or_else(|| {
        if source["backup"]["volumeSnapshot"].is_object() {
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
fn recovery(restore: &Restore<'_>, source: &Value) -> Result<Value, Ending> {
    // The operator creates no application Secret for a replica cluster.
    let is_replica = source["replica"]["enabled"] == true;
    let secret = (!is_replica).then(|| json!({"name": format!("{}-app", restore.source.name)}));
    let own = json!({"secret": secret, "recoveryTarget": recovery_target(restore)?});
    Ok(merged(own, &source["bootstrap"]["recovery"]))
}

/// Returns null for all that is archived.
fn recovery_target(restore: &Restore<'_>) -> Result<Value, Ending> {
    let Some(name) = restore.backup else {
        return Ok(json!(restore.postgres_target_time().map(|it| json!({"targetTime": it}))));
    };
    let backup = restore.named_backup(name, "/spec/cluster/name", |backup| {
        backup["status"]["phase"] == "completed" && backup["spec"]["method"] != "volumeSnapshot"
    })?;
    Ok(json!({"backupID": backup["status"]["backupId"], "targetImmediate": true}))
}

fn replacement(restore: &Restore<'_>, spec: Value) -> Result<Value, Ending> {
    let recovery = json!({"recoveryTarget": recovery_target(restore)?});
    // Further Services have fixed names, which the source still uses.
    let mut spec = merged(spec, &json!({"bootstrap": {"recovery": recovery}}));
    if let Some(Value::Object(services)) = spec.pointer_mut("/managed/services") {
        services.remove("additional");
    }
    Ok(spec)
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

/// Returns the completion time of the latest backup in the object store, up to a time.
fn latest_backup(restore: &Restore<'_>, until: Timestamp) -> Option<Timestamp> {
    let cluster = restore.source.resource;
    let is_own = |it: &&Value| {
        it["spec"]["cluster"]["name"] == restore.source.name
            && it["spec"]["method"] != "volumeSnapshot"
            && it["status"]["phase"] == "completed"
    };
    let backups = restore.source.backups.iter().map(crate::base::object::Object::value);
    let times = backups.filter(is_own).map(|it| &it["status"]["stoppedAt"]);
    let reported = &cluster["status"]["lastSuccessfulBackupByMethod"]["barmanObjectStore"];
    let created = time(&cluster["metadata"]["creationTimestamp"]);
    let times = times.chain([reported]).filter_map(time).filter(|it| *it <= until);
    // An earlier backup belongs to a deleted Cluster of the same name.
    times.filter(|it| Some(*it) >= created).max()
}

fn progress(instance: &Instance, cluster: &Value) -> Progress {
    let status = &cluster["status"];
    let phase = format!("{} {}", text(&status["phase"]), text(&status["phaseReason"]));
    if condition(cluster, "Ready")["status"] == "True" {
        instance.ready_server(("cnpg.io/podRole", "instance"), None)
    } else if phase.contains("unrecoverable") {
        failure(&phase)
    } else {
        reported("Cluster", &phase)
    }
}
