//! A run that may hit a primary adds a probe that writes, and goes on without it where that cannot log in.

use std::time::Duration;

use serde_json::{Value, json};

use crate::support::run_cluster::{GROUP, RUN, RunCluster, USER_WITHOUT_SECRETS, clock, lead};
use crate::support::source::source;
use crate::support::world::World;

const SECRET: &str = "postgres.orders.credentials.postgresql.acid.zalan.do";

/// Returns a cluster with a database of Zalando's operator, whose Secrets are missing.
fn cluster_with(fields: &Value) -> RunCluster {
    let mut spec = json!({"hypothesis": "it fails over", "database": {"kind": "postgresql", "name": "orders"},
        "targets": "Primary", "native": {"podDelete": {}}, "preflight": {"stableFor": "3s"}});
    json_patch::merge(&mut spec, fields);
    let cluster = RunCluster::new(&spec);

    let text = source("tests/data/operators/logical-backup-store-is-not-read/world.yaml").text;
    let world = World::from_yaml(&text.replace("ledger", "orders").replace("shop", "db"));
    for object in world.to_objects() {
        cluster.create(object.value().clone());
    }
    cluster
}

/// Returns the status after pre-flight.
async fn run(cluster: &RunCluster) -> Value {
    cluster.create_run(&json!({"experiment": "drill"}));
    let has_left_preflight = || !["", "Pending", "Preflight"].contains(&cluster.phase().as_str());
    lead(&cluster.scheduler(&clock()), Duration::from_mins(10), has_left_preflight).await;
    cluster.status(RUN)
}

fn has_read_secret(cluster: &RunCluster) -> bool {
    cluster.take_requests().iter().any(|request| request.path().ends_with(SECRET))
}

#[tokio::test(start_paused = true)]
async fn run_goes_on_if_the_default_probe_cannot_log_in() {
    let cluster = cluster_with(&json!({}));
    let status = run(&cluster).await;

    assert!(has_read_secret(&cluster));
    assert_eq!(status["phase"], "Reserving", "{status}");
    assert_eq!(status["defaultProbe"]["enabled"], false);
    assert!(status["defaultProbe"]["message"].as_str().unwrap().contains(SECRET), "{status}");
}

#[tokio::test(start_paused = true)]
async fn default_probe_reads_no_secret_that_the_author_may_not() {
    let cluster = cluster_with(&json!({}));
    let patch =
        json!({"metadata": {"annotations": {"firebreak.dev/author": USER_WITHOUT_SECRETS}}});
    cluster.patch(&format!("{GROUP}/namespaces/db/sanctionedexperiments/drill"), &patch);
    let status = run(&cluster).await;

    assert!(!has_read_secret(&cluster));
    assert_eq!(status["phase"], "Reserving", "{status}");
    let message = status["defaultProbe"]["message"].as_str().unwrap();
    assert!(message.contains("its author sam may not get"), "{status}");
}

#[tokio::test(start_paused = true)]
async fn run_on_replicas_or_with_its_own_sql_probe_adds_none() {
    let own = json!({"recovery": {"probes": [{"name": "reads", "sql": {}}]}});

    for fields in [json!({"targets": "Replicas"}), own] {
        let status = run(&cluster_with(&fields)).await;
        assert_eq!(status["phase"], "Reserving", "{status}");
        assert!(status["defaultProbe"].is_null(), "{status}");
    }
}
