//! Gives a scratch PostgresCluster the members and the settings of its source.

use serde_json::{Value, json};

use super::drill::instance;
use crate::base::object::Object;
use crate::recover::Restore;
use crate::recover::fields::{items, merged, pick};
use crate::recover::postgres::{LIBRARIES, libraries_with, listed_libraries, parameters};
use crate::recover::twin::{MARKER_PARAMETER, Twin, Unfinished};

pub(super) const TWIN: Twin = Twin {
    fields: &[
        "authentication",
        "config",
        "image",
        "imagePullPolicy",
        "imagePullSecrets",
        "instances",
        "patroni",
        "postGISVersion",
        "postgresVersion",
        "supplementalGroups",
    ],
    image_fields: &[],
    restore_field: "dataSource",
    settings,
    libraries: |spec| {
        let of_patroni = &spec["patroni"]["dynamicConfiguration"]["postgresql"]["parameters"];
        [listed_libraries(&spec["config"]["parameters"]), listed_libraries(of_patroni)].concat()
    },
    size: |spec| items(&spec["instances"]).map(|set| set["replicas"].as_u64().unwrap_or(1)).sum(),
    switches_over: |_| true,
    major_version: |cluster| cluster.value()["spec"]["postgresVersion"].as_u64(),
    member_label: ("postgres-operator.crunchydata.com/data", "postgres"),
    // The restore has put the libraries there, where they would hide a change of the spec.
    preparation: Some("ALTER SYSTEM RESET shared_preload_libraries"),
    marker: || with_parameter(MARKER_PARAMETER),
    // Each pass counts the updated members first, and only then writes their StatefulSets.
    second_marker: Some(|| with_parameter("firebreak.rehearsal_pass")),
    unfinished,
};

fn with_parameter(name: &str) -> Value {
    let parameters = json!({name: "changed"});
    json!({"patroni": {"dynamicConfiguration": {"postgresql": {"parameters": parameters}}}})
}

/// The settings of Patroni that concern only the members. Others name a source to follow, or slots to keep.
const OF_MEMBERS: [&str; 12] = [
    "check_timeline",
    "failsafe_mode",
    "master_start_timeout",
    "master_stop_timeout",
    "maximum_lag_on_failover",
    "maximum_lag_on_syncnode",
    "primary_start_timeout",
    "primary_stop_timeout",
    "retry_timeout",
    "synchronous_mode",
    "synchronous_mode_strict",
    "synchronous_node_count",
];

fn settings(restore: &Restore<'_>, added_libraries: &[&str]) -> Value {
    let spec = &restore.source.resource["spec"];

    let mut sets = Vec::new();
    for set in items(&spec["instances"]) {
        // Without a budget of its own, the twin holds up no drain.
        let own = json!({"name": set["name"], "replicas": set["replicas"], "minAvailable": 0});
        sets.push(merged(instance(restore, set).0, &own));
    }

    let dynamic = &spec["patroni"]["dynamicConfiguration"];
    let mut patroni = pick(&spec["patroni"], &["leaderLeaseDurationSeconds", "syncPeriodSeconds"]);
    patroni["dynamicConfiguration"] = pick(dynamic, &OF_MEMBERS);
    patroni["dynamicConfiguration"]["postgresql"] = pick(&dynamic["postgresql"], &["use_slots"]);
    let mut patch =
        json!({"authentication": spec["authentication"], "instances": sets, "patroni": patroni});

    let of_patroni = libraries_with(&dynamic["postgresql"]["parameters"], added_libraries);
    if !of_patroni.is_empty() {
        patch["patroni"]["dynamicConfiguration"]["postgresql"]["parameters"][LIBRARIES] =
            of_patroni.join(",").into();
    }
    patch["config"]["parameters"] = parameters(&spec["config"]["parameters"]);
    let of_config = libraries_with(&spec["config"]["parameters"], added_libraries);
    if !of_config.is_empty() {
        patch["config"]["parameters"][LIBRARIES] = of_config.join(",").into();
    }
    patch
}

fn unfinished(cluster: &Object, _: &[&Object], _: bool) -> Option<Unfinished> {
    let status = &cluster.value()["status"];
    if status["observedGeneration"].as_i64() != cluster.generation() {
        return Some(Unfinished::InProgress("the operator has not seen the change".to_owned()));
    }

    let outdated =
        items(&status["instances"]).find(|set| set["updatedReplicas"] != set["replicas"])?;
    Some(Unfinished::InProgress(format!(
        "the operator is replacing the members of the instance set {}",
        outdated["name"].as_str().unwrap_or_default()
    )))
}
