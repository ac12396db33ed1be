//! The run controller starts a scheduled experiment in an in-memory cluster, on the real clock.

use std::time::Duration;

use serde_json::{Value, json};

use crate::support::run_cluster::{GROUP, RunCluster, clock, lead};

#[tokio::test]
async fn scheduled_run_goes_through_its_phases_and_deletes_one_pod() {
    // The cluster's clock starts at 10:00.
    let cluster = RunCluster::new(&json!({
        "hypothesis": "the workload recovers",
        "workload": {"kind": "StatefulSet", "name": "ledger"},
        "schedules": [{"schedule": "0 10 * * *"}],
        "targets": "Any",
        "native": {"podDelete": {}},
        "preflight": {"stableFor": "1s"},
        "recovery": {"deadline": "60s", "stableFor": "1s", "poll": "1s"},
    }));
    let runs = || -> Vec<Value> {
        let runs = cluster.list(&format!("{GROUP}/namespaces/db/experimentruns"));
        runs.iter().map(|run| run["status"].clone()).collect()
    };
    let is_closed = || runs().iter().any(|status| status["phase"] == "Closed");
    lead(&cluster.scheduler(&clock()), Duration::from_mins(3), is_closed).await;

    let [status] = <[Value; 1]>::try_from(runs()).expect("the schedule starts one run");
    assert_eq!(status["outcome"], "Passed", "{status:#}");
    let timeline = status["timeline"].as_array().unwrap();
    let mut phases: Vec<&str> =
        timeline.iter().filter_map(|entry| entry["phase"].as_str()).collect();
    phases.dedup();
    assert_eq!(
        phases,
        [
            "Pending",
            "Preflight",
            "Reserving",
            "Injecting",
            "Active",
            "Reverting",
            "Verifying",
            "Closing"
        ]
    );
    assert_eq!(cluster.deleted_pod_count(), 1);
}
