//! Tests experiments on databases without an operator: their readiness, and the names of their
//! targets.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::sleep;

use super::{TIMEOUT, native};
use crate::support::objects::{FIREBREAK, blast_radius_policy, resource};
use crate::support::run_cluster::{RUN, RunCluster, clock, lead_during};
use crate::support::world::World;

const EXPERIMENT: &str = "/apis/firebreak.dev/v1alpha1/namespaces/db/sanctionedexperiments/drill";
const SETS: &str = "/apis/apps/v1/namespaces/db/statefulsets";
const PODS: &str = "/api/v1/namespaces/db/pods";

/// Returns a cluster with the PostgreSQL StatefulSet `ledger` and the MySQL release `mysql`.
fn cluster(spec: &Value) -> RunCluster {
    let cluster = RunCluster::new(spec);
    let all = World::load("tests/data/without-operators.yaml").to_objects();
    for set in all.iter().filter(|it| it.is("apps", "StatefulSet")) {
        let name = &set.reference().name;
        let set = set.value();
        cluster.create(set.clone());
        for index in 0..set["spec"]["replicas"].as_u64().unwrap() {
            let path = format!("{PODS}/{name}-{index}");
            cluster.add_pod(&path);
            let mut pod = set["spec"]["template"].clone();
            pod["metadata"]["ownerReferences"] = json!([{"apiVersion": "apps/v1",
                "kind": "StatefulSet", "name": name, "controller": true}]);
            pod["metadata"]["labels"]["app"] = json!(name);
            cluster.patch(&path, &pod);
        }
    }
    cluster
}

/// Waits for a resync, and returns the status, reason and message of the `Ready` condition.
async fn ready(cluster: &RunCluster) -> String {
    sleep(Duration::from_secs(31)).await;
    let condition = &cluster.status(EXPERIMENT)["conditions"][0];
    let fields = ["status", "reason", "message"].map(|it| condition[it].as_str().unwrap());
    fields.join(" ")
}

#[tokio::test(start_paused = true)]
async fn experiment_on_plain_postgresql_runs_once_it_has_the_annotations_it_asks_for() {
    let mut spec = native();
    spec["targets"] = json!("Replicas");
    let cluster = cluster(&spec);
    let annotate = |key: &str, value: &str| {
        let patch = json!({"metadata": {"annotations": {key: value}}});
        cluster.patch(&format!("{SETS}/ledger"), &patch);
    };
    lead_during(&cluster.scheduler(&clock()), async {
        let first = ready(&cluster).await;
        assert!(first.starts_with("False DatabaseUncertain"), "{first}");
        for annotation in ["firebreak.dev/database", "firebreak.dev/role-label"] {
            assert!(first.contains(annotation), "{first}");
        }
        annotate("firebreak.dev/database", "postgresql");
        let second = ready(&cluster).await;
        assert!(second.starts_with("False PrimaryUnknown"), "{second}");
        annotate("firebreak.dev/role-label", "writer=yes");
        let label = json!({"metadata": {"labels": {"writer": "yes"}}});
        cluster.patch(&format!("{PODS}/ledger-0"), &label);
        let third = ready(&cluster).await;
        assert!(third.starts_with("True "), "{third}");

        cluster.create_run(&json!({"experiment": "drill"}));
        cluster.wait_until(TIMEOUT, || cluster.phase() == "Closed").await;
    })
    .await;
    let status = cluster.status(RUN);
    assert_eq!(status["outcome"], "Passed", "{status:#}");
    assert_ne!(status["pinned"][0]["name"], "ledger-0");
}

#[tokio::test(start_paused = true)]
async fn stop_on_a_database_ends_a_run_that_scaled_one_of_its_workloads_to_zero() {
    let mut spec = native();
    spec["workload"]["name"] = json!("mysql-secondary");
    spec["native"] = json!({"scale": {"by": 2, "duration": "5m"}});
    let cluster = cluster(&spec);
    let replicas =
        || cluster.get(&format!("{SETS}/mysql-secondary")).unwrap()["spec"]["replicas"].clone();
    cluster.create_run(&json!({"experiment": "drill"}));
    lead_during(&cluster.scheduler(&clock()), async {
        let is_scaled = cluster.wait_until(TIMEOUT, || replicas() == 0).await;
        assert!(is_scaled, "{:#}", cluster.status(RUN));
        assert_eq!(cluster.status(EXPERIMENT)["target"], "StatefulSet db/mysql");
        for index in 0..2 {
            cluster.remove(&format!("{PODS}/mysql-secondary-{index}"));
        }
        sleep(Duration::from_mins(1)).await;
        assert_eq!(cluster.phase(), "Active", "{:#}", cluster.status(RUN));
        let scope = json!({"database": {"kind": "StatefulSet", "name": "mysql"}});
        cluster.patch(&cluster.create_stop(), &json!({"spec": {"scope": scope}}));
        sleep(Duration::from_secs(10)).await;
        assert_eq!(replicas(), 2, "{:#}", cluster.status(RUN));
    })
    .await;
}

/// Returns a cluster in which only the profile `tally` makes `ledger` a database, led by `ledger-2`.
fn profiled_cluster(fields: &Value) -> RunCluster {
    let mut spec = native();
    let target = json!({"workload": null, "database": {"kind": "tally", "name": "ledger"}});
    json_patch::merge(&mut spec, &target);
    json_patch::merge(&mut spec, fields);
    let cluster = RunCluster::new(&spec);

    let profile = json!({"members": {"matchLabels": {"app": "ledger"}}, "leader": {"expression": "pod.ordinal == 2"}});
    cluster.create(resource(FIREBREAK, "DatabaseProfile", "tally", &json!({"spec": profile})));
    let policy =
        json!({"protects": {"databases": ["tally"]}, "limits": {"database": {"primary": "Never"}}});
    cluster.create(blast_radius_policy("tally", &policy));
    cluster.create_run(&json!({"experiment": "drill"}));
    cluster
}

/// Waits for the run to end, and returns its status.
async fn finish(cluster: &RunCluster) -> Value {
    let closed = cluster.wait_until(TIMEOUT, || cluster.phase() == "Closed");
    lead_during(&cluster.scheduler(&clock()), closed).await;
    cluster.status(RUN)
}

#[tokio::test(start_paused = true)]
async fn run_spares_the_leader_that_only_a_profile_identifies() {
    let cluster = profiled_cluster(&json!({"targets": "Replicas"}));
    let status = finish(&cluster).await;
    assert_eq!(status["outcome"], "Passed", "{status:#}");
    assert_ne!(status["pinned"][0]["name"], "ledger-2");
    assert_eq!(cluster.deleted_pod_count(), 1);

    let cluster = profiled_cluster(&json!({"targets": "Primary"}));
    let status = finish(&cluster).await;
    assert!(status.to_string().contains("PrimaryAtRisk"), "{status:#}");
    assert_eq!(cluster.deleted_pod_count(), 0);
}

#[tokio::test(start_paused = true)]
async fn stop_on_a_profile_skips_a_run_that_names_the_workload() {
    for (kind, outcome) in [("tally", "Skipped"), ("other", "Passed")] {
        let cluster =
            profiled_cluster(&json!({"targets": "Replicas", "database": {"kind": "StatefulSet"}}));
        let scope = json!({"database": {"kind": kind, "name": "ledger"}});
        cluster.patch(&cluster.create_stop(), &json!({"spec": {"scope": scope}}));
        let status = finish(&cluster).await;
        assert_eq!(status["outcome"], outcome, "{status:#}");
    }
}
