//! Tests what starts and stops the ticks of a SanctionedExperiment, and how failures are reported.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::sleep;

use super::{TIMEOUT, native};
use crate::support::run_cluster::{RUN, RunCluster, clock, lead, lead_during};

const EXPERIMENT: &str = "/apis/firebreak.dev/v1alpha1/namespaces/db/sanctionedexperiments/drill";
const RUNS: &str = "/apis/firebreak.dev/v1alpha1/experimentruns";
/// Startup time of a pod that misses the recovery deadline.
const SLOW_STARTUP: Duration = Duration::from_secs(70);

fn scheduled(schedule: &str) -> Value {
    let mut spec = native();
    spec["schedules"] = json!([{"schedule": schedule}]);
    spec
}

/// Returns the Warning Events with this reason about the object with this name.
fn warnings(cluster: &RunCluster, name: &str, reason: &str) -> Vec<Value> {
    let mut events = cluster.list("/api/v1/events");
    events.retain(|it| {
        it["type"] == "Warning" && it["involvedObject"]["name"] == name && it["reason"] == reason
    });
    events
}

#[tokio::test(start_paused = true)]
async fn tick_starts_no_run_during_emergency_stop_while_watches_are_silent() {
    let cluster = RunCluster::new(&scheduled("1 10 * * *"));
    lead_during(&cluster.scheduler(&clock()), async {
        sleep(Duration::from_secs(59)).await;
        cluster.silence_watches();
        cluster.create_stop();
        sleep(Duration::from_secs(5)).await;
    })
    .await;
    let status = cluster.status(EXPERIMENT);
    assert_eq!(status["lastSkip"]["reason"], "EmergencyStop", "{status:#}");
    assert_eq!(cluster.list(RUNS), Vec::<Value>::new());
}

#[tokio::test(start_paused = true)]
async fn experiments_with_the_same_name_in_two_namespaces_are_independent() {
    let cluster = RunCluster::new(&native());
    let mut spec = scheduled("1 10 * * *");
    spec["minimumInterval"] = json!("1h");
    cluster.add_namespace("other", &spec);
    // This run is due one minute before the tick in the other namespace.
    cluster.create_run(&json!({"experiment": "drill"}));
    let other = EXPERIMENT.replace("/db/", "/other/");
    let has_passed = || cluster.status(&other)["lastOutcome"] == "Passed";
    lead(&cluster.scheduler(&clock()), Duration::from_mins(2), has_passed).await;
    assert!(has_passed(), "{:#}", cluster.status(&other));
    assert_eq!(cluster.status(RUN)["outcome"], "Passed");
    assert_eq!(cluster.list(RUNS).len(), 2);
}

#[tokio::test(start_paused = true)]
async fn schedule_stopped_by_failures_reports_it_until_resumed() {
    let mut spec = scheduled("1,4,6 10 * * *");
    spec["minimumInterval"] = json!("1m");
    spec["stopAfterFailures"] = json!(1);
    let cluster = RunCluster::new(&spec);
    cluster.kubelet().pod_startup = SLOW_STARTUP;
    let has_next_tick = |status: &Value| status["nextTicks"][0].is_string();
    lead_during(&cluster.scheduler(&clock()), async {
        // The first tick fails, and the second one is skipped.
        sleep(Duration::from_mins(5)).await;
        let status = cluster.status(EXPERIMENT);
        let runs = cluster.list(RUNS);
        let ready = ["type", "status", "reason"].map(|it| &status["conditions"][0][it]);
        assert_eq!(ready, ["Ready", "False", "StoppedAfterFailures"], "{status:#}");
        assert!(!has_next_tick(&status), "{status:#}");
        assert_eq!(runs.len(), 1);
        assert_eq!(warnings(&cluster, "drill", "StoppedAfterFailures").len(), 1);

        cluster.kubelet().pod_startup = Duration::from_secs(2);
        let annotations =
            json!({"firebreak.dev/resumed-after": runs[0]["metadata"]["creationTimestamp"]});
        cluster.patch(EXPERIMENT, &json!({"metadata": {"annotations": annotations}}));
        sleep(Duration::from_secs(1)).await;
        let status = cluster.status(EXPERIMENT);
        assert_eq!(status["conditions"][0]["status"], "True", "{status:#}");
        assert!(has_next_tick(&status), "{status:#}");
        let has_passed = || cluster.status(EXPERIMENT)["lastOutcome"] == "Passed";
        let is_in_time = cluster.wait_until(Duration::from_mins(2), has_passed).await;
        assert!(is_in_time, "{:#}", cluster.status(EXPERIMENT));
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn failed_run_emits_an_event() {
    let cluster = RunCluster::new(&native());
    cluster.kubelet().pod_startup = SLOW_STARTUP;
    cluster.create_run(&json!({"experiment": "drill"}));
    let events = || warnings(&cluster, "drill-now", "RecoveryDeadlineExceeded");
    lead(&cluster.scheduler(&clock()), TIMEOUT, || !events().is_empty()).await;
    let status = cluster.status(RUN);
    assert_eq!(status["outcome"], "Failed", "{status:#}");
    assert_eq!(events().len(), 1);
    assert_eq!(events()[0]["message"], status["message"]);
}
