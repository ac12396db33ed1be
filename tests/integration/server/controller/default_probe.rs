//! A run that may hit a primary adds a probe that writes, and goes on without it where that cannot log in.

use std::time::Duration;

use serde_json::{Value, json};

use crate::support::run_cluster::{GROUP, RUN, RunCluster, USER_WITHOUT_SECRETS, clock, lead};
use crate::support::world::World;

/// The Secret of the user who owns the database.
const SECRET: &str = "app.orders.credentials.postgresql.acid.zalan.do";

/// Returns a cluster with a database of Zalando's operator, whose Secrets are missing.
fn cluster_with(fields: &Value) -> RunCluster {
    let mut spec = json!({"hypothesis": "it fails over", "database": {"kind": "postgresql", "name": "orders"},
        "targets": "Primary", "native": {"podDelete": {}}, "preflight": {"stableFor": "3s"}});
    json_patch::merge(&mut spec, fields);
    let cluster = RunCluster::new(&spec);

    // The clock of the cluster is earlier than the recording, so its pods would not be ready yet.
    let ready = json!({"status": {"conditions": [{"type": "Ready", "status": "True"}]}});
    for object in World::recorded("zalando/backed-up", "db").with("Pod", "orders", &ready).objects {
        cluster.create(object);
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
async fn default_probe_tries_the_superuser_if_there_is_no_database_with_an_owner() {
    let cluster = cluster_with(&json!({}));
    let path = "/apis/acid.zalan.do/v1/namespaces/db/postgresqls/orders";
    cluster.patch(path, &json!({"spec": {"databases": null}}));
    let status = run(&cluster).await;

    let message = status["defaultProbe"]["message"].as_str().unwrap();
    assert!(message.contains("postgres.orders.credentials.postgresql.acid.zalan.do"), "{status}");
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
