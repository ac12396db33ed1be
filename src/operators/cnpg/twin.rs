//! Gives a scratch Cluster the members and the settings of its source.

use serde_json::{Value, json};

use super::resources::ClusterStatus;
use crate::base::object::Object;
use crate::recover::fields::pick;
use crate::recover::twin::{MARKER_PARAMETER, Twin, Unfinished};
use crate::recover::{Restore, postgres};

/// The operator copies it to the pods without a restart.
const MARKER_ANNOTATION: &str = "firebreak.dev/rehearsal";

const HEALTHY: &str = "Cluster in healthy state";

/// Parts of the phases that last until a user acts.
const STUCK: [&str; 4] =
    ["Cluster cannot", "Invalid cluster definition", "invalid image catalog", "unrecoverable"];

pub(super) const TWIN: Twin = Twin {
    fields: &[
        "affinity",
        "env",
        "envFrom",
        "ephemeralVolumeSource",
        "ephemeralVolumesSizeLimit",
        "failoverDelay",
        "imageCatalogRef",
        "imageName",
        "imagePullPolicy",
        "imagePullSecrets",
        "instances",
        "livenessProbeTimeout",
        "logLevel",
        "maxSyncReplicas",
        "minSyncReplicas",
        "podSecurityContext",
        "postgresGID",
        "postgresUID",
        "postgresql",
        "primaryLease",
        "primaryUpdateMethod",
        "probes",
        "projectedVolumeTemplate",
        "replicationSlots",
        "resources",
        "schedulerName",
        "seccompProfile",
        "securityContext",
        "smartShutdownTimeout",
        "startDelay",
        "stopDelay",
        "storage",
        "switchoverDelay",
        "tablespaces",
        "walStorage",
    ],
    image_fields: &["imageCatalogRef", "imageName"],
    restore_field: "bootstrap",
    settings,
    libraries: |spec| postgres::listed_libraries(&spec["postgresql"]),
    size: |spec| spec["instances"].as_u64().unwrap_or(1),
    switches_over: |spec| spec["primaryUpdateMethod"] == "switchover",
    major_version: |cluster| {
        ClusterStatus::of_cluster(cluster.value()).major_version.map(u64::from)
    },
    member_label: ("cnpg.io/podRole", "instance"),
    preparation: None,
    marker: || {
        json!({
            "inheritedMetadata": {"annotations": {MARKER_ANNOTATION: "changed"}},
            "postgresql": {"parameters": {MARKER_PARAMETER: "changed"}},
        })
    },
    second_marker: None,
    unfinished,
};

/// The fields that a drill leaves out or overrides, and that a twin has as they are.
const WHOLE_FIELDS: [&str; 15] = [
    "ephemeralVolumesSizeLimit",
    "failoverDelay",
    "instances",
    "livenessProbeTimeout",
    "logLevel",
    "maxSyncReplicas",
    "minSyncReplicas",
    "primaryLease",
    "primaryUpdateMethod",
    "probes",
    "replicationSlots",
    "smartShutdownTimeout",
    "startDelay",
    "stopDelay",
    "switchoverDelay",
];

fn settings(restore: &Restore<'_>, added_libraries: &[&str]) -> Value {
    let spec = &restore.source.resource["spec"];
    let postgresql = &spec["postgresql"];

    // The operator's own rule is about the twin's pods. One of the user's could keep the original's pods off a node.
    let affinity =
        pick(&spec["affinity"], &["enablePodAntiAffinity", "podAntiAffinityType", "topologyKey"]);
    let others = ["pg_ident", "promotionTimeout", "syncReplicaElectionConstraint"];
    let mut patch = json!({"affinity": affinity, "postgresql": pick(postgresql, &others)});

    for field in WHOLE_FIELDS {
        patch[field] = spec[field].clone();
    }

    patch["postgresql"][postgres::LIBRARIES] =
        postgres::libraries_with(postgresql, added_libraries).into();
    // Standbys that are no members follow the original, so the twin would wait for them forever.
    if postgresql["synchronous"].is_object() {
        let fields =
            ["dataDurability", "failoverQuorum", "maxStandbyNamesFromCluster", "method", "number"];
        patch["postgresql"]["synchronous"] = pick(&postgresql["synchronous"], &fields);
    }
    patch
}

fn unfinished(cluster: &Object, members: &[&Object], has_marker: bool) -> Option<Unfinished> {
    let status = ClusterStatus::of_cluster(cluster.value());
    if status.phase != HEALTHY {
        let report = format!("the Cluster reports: {} {}", status.phase, status.phase_reason);
        if STUCK.iter().any(|part| status.phase.contains(part)) {
            return Some(Unfinished::Stuck(report));
        }
        return Some(Unfinished::InProgress(report));
    }

    // The status does not say which generation it is about.
    let is_unseen =
        has_marker && members.iter().any(|pod| pod.annotation(MARKER_ANNOTATION).is_none());
    is_unseen.then(|| Unfinished::InProgress("the operator has not seen the change".to_owned()))
}
