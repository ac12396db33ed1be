//! A new Cluster with the data of a restore, beside the original.

use serde_json::{Value, json};

use super::drill::{CLUSTER_LABEL, member_labels, with_target};
use crate::base::object::Object;
use crate::recover::new_database::Replacement;

const FOR_OLD_NAMES: &str =
    "that certificate is for the original's Services; clients that verify it need the new CA";

pub(super) const REPLACEMENT: Replacement = Replacement {
    with_target,
    exclusive_fields: &[
        ("/replica", "it would follow another Cluster, and take no writes"),
        ("/managed/services/additional", "those Services have fixed names"),
        ("/serviceTemplate", "the address of a Pooler's Service stays with the original"),
        ("/certificates/serverTLSSecret", FOR_OLD_NAMES),
        ("/certificates/serverCASecret", FOR_OLD_NAMES),
    ],
    defaults,
    pod_labels,
};

fn pod_labels(cluster: &str, _: &Value, companions: &[Object]) -> Vec<Value> {
    let mut all = vec![member_labels(cluster, "primary"), member_labels(cluster, "replica")];
    for pooler in companions.iter().map(Object::reference).filter(|own| own.kind == "Pooler") {
        all.push(json!({
            CLUSTER_LABEL: cluster, "cnpg.io/poolerName": pooler.name, "cnpg.io/podRole": "pooler",
            "app.kubernetes.io/component": "pooler", "app.kubernetes.io/instance": cluster,
            "app.kubernetes.io/managed-by": "cloudnative-pg", "app.kubernetes.io/name": "postgresql",
        }));
    }
    all
}

/// Returns what the CRD and the mutating webhook of version 1.30 fill in.
fn defaults() -> Value {
    let parameters = json!({
        "archive_mode": "on", "archive_timeout": "5min", "dynamic_shared_memory_type": "posix",
        "full_page_writes": "on", "log_destination": "csvlog", "log_directory": "/controller/log",
        "log_filename": "postgres", "log_rotation_age": "0", "log_rotation_size": "0",
        "log_truncate_on_rotation": "false", "logging_collector": "on", "max_parallel_workers": "32",
        "max_replication_slots": "32", "max_worker_processes": "32", "shared_memory_type": "mmap",
        "shared_preload_libraries": "", "ssl_max_protocol_version": "TLSv1.3",
        "ssl_min_protocol_version": "TLSv1.3", "wal_keep_size": "512MB", "wal_level": "logical",
        "wal_log_hints": "on", "wal_receiver_timeout": "5s", "wal_sender_timeout": "5s",
    });
    let monitoring = json!({
        "customQueriesConfigMap": [{"key": "queries", "name": "cnpg-default-monitoring"}],
        "disableDefaultQueries": false, "enablePodMonitor": false,
    });
    let slots = json!({
        "highAvailability": {"enabled": true, "slotPrefix": "_cnpg_"},
        "synchronizeReplicas": {"enabled": true}, "updateInterval": 30,
    });
    let isolation = json!({"connectionTimeout": 1000, "enabled": true, "requestTimeout": 1000});
    json!({
        "affinity": {"podAntiAffinityType": "preferred"},
        "backup": {"target": "prefer-standby"},
        "enablePDB": true, "enableSuperuserAccess": false, "failoverDelay": 0, "logLevel": "info",
        "maxSyncReplicas": 0, "minSyncReplicas": 0, "postgresGID": 26, "postgresUID": 26,
        "monitoring": monitoring,
        "postgresql": {"parameters": parameters, "syncReplicaElectionConstraint": {"enabled": false}},
        "primaryUpdateMethod": "restart", "primaryUpdateStrategy": "unsupervised",
        "probes": {"liveness": {"isolationCheck": isolation}},
        "replicationSlots": slots,
        "resources": {},
        "smartShutdownTimeout": 180, "startDelay": 3600, "stopDelay": 1800, "switchoverDelay": 3600,
        "storage": {"resizeInUseVolumes": true},
        "walStorage": {"resizeInUseVolumes": true},
    })
}
