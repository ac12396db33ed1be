//! Tests how quickly runs react to watch events, and what slow, failed or silent requests delay.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::{NODE, TIMEOUT, native, template, with_drain_run};
use crate::support::fake_api::Action;
use crate::support::objects::blast_radius_policy;
use crate::support::run_cluster::{GROUP, POD, RUN, RunCluster, clock, lead_during};

const SECOND: Duration = Duration::from_secs(1);
const CHAOS: &str = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";

impl RunCluster {
    /// Waits for the run to enter a phase, and panics if it does not do so in time.
    async fn expect_phase(&self, phase: &str, limit: Duration) {
        let is_in_time = self.wait_until(limit, || self.phase() == phase).await;
        assert!(is_in_time, "not {phase} within {limit:?}: {:#}", self.status(RUN));
    }

    /// Fails the next lists of all ExperimentRuns. Returns the number that have yet to fail.
    fn fail_run_lists(&self, count: usize) -> Arc<AtomicUsize> {
        let failures_left = Arc::new(AtomicUsize::new(count));
        let counter = Arc::clone(&failures_left);
        self.hook(move |_, request| {
            let lists_all_runs =
                request.is_list() && request.path() == format!("{GROUP}/experimentruns");
            if !lists_all_runs || counter.load(Ordering::SeqCst) == 0 {
                return Action::Pass;
            }
            counter.fetch_sub(1, Ordering::SeqCst);
            Action::fail(500, "no")
        });
        failures_left
    }

    fn set_role(&self, pod: &str, role: &str) {
        self.patch(pod, &json!({"metadata": {"labels": {"role": role}}}));
    }

    /// Returns the paths of the run's target and of the other replica.
    fn replicas(&self) -> (String, String) {
        let is_first = self.status(RUN)["pinned"][0]["name"] == "ledger-1";
        let (target, other) = if is_first { (1, 2) } else { (2, 1) };
        (format!("{POD}{target}"), format!("{POD}{other}"))
    }

    /// Simulates Chaos Mesh: waits for the PodChaos, and restarts the container of its target.
    async fn inject_pod_failure(&self, ready: &str) {
        let exists = self.wait_until(TIMEOUT, || self.get(CHAOS).is_some()).await;
        assert!(exists, "{:#}", self.status(RUN));
        let (target, _) = self.replicas();
        let id = format!("db/{}", target.rsplit('/').next().unwrap());
        let record = json!({"id": id, "selectorKey": ".", "phase": "Injected", "injectedCount": 1});
        self.set_status(
            CHAOS,
            json!({"experiment": {"desiredPhase": "Run", "containerRecords": [record]}}),
        );
        let status = json!({"conditions": [{"type": "Ready", "status": ready}],
            "containerStatuses": [{"name": "main", "ready": ready == "True", "restartCount": 1}]});
        self.patch(&target, &json!({"status": status}));
        self.expect_phase("Active", SECOND).await;
    }

    /// Labels the replica that is not the target as a second primary for some time.
    async fn split_brain(&self, lasts: Duration) {
        let (_, other) = self.replicas();
        self.set_role(&other, "primary");
        sleep(lasts / 2).await;
        // Trigger a second sample.
        self.patch(RUN, &json!({"metadata": {"annotations": {"touched": "true"}}}));
        sleep(lasts / 2).await;
        self.set_role(&other, "replica");
    }
}

/// Creates a run against a replica of a database whose primary is `ledger-0`.
fn with_database(mut spec: Value) -> RunCluster {
    spec["database"] = spec.as_object_mut().unwrap().remove("workload").unwrap();
    spec["targets"] = json!("Replicas");
    spec["safety"] = json!({"minHealthy": 1});
    if let Some(labels) = spec.pointer_mut("/template/spec/selector/labelSelectors") {
        labels["role"] = json!("replica");
    }
    let cluster = RunCluster::new(&spec);
    let annotations =
        json!({"firebreak.dev/database": "postgresql", "firebreak.dev/role-label": "role=primary"});
    let set = "/apis/apps/v1/namespaces/db/statefulsets/ledger";
    cluster.patch(set, &json!({"metadata": {"annotations": annotations}}));
    for (index, role) in ["primary", "replica", "replica"].iter().enumerate() {
        cluster.set_role(&format!("{POD}{index}"), role);
    }
    cluster.create_run(&json!({"experiment": "drill"}));
    cluster
}

fn without_stability_period(mut spec: Value) -> Value {
    spec["preflight"]["stableFor"] = json!("0s");
    spec
}

#[tokio::test(start_paused = true)]
async fn idle_replicas_send_no_list_or_get() {
    let mut spec = native();
    spec["schedules"] = json!([{"schedule": "0 3 * * *"}]);
    let cluster = RunCluster::new(&spec);
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let leader = cluster.scheduler(&clock);
    let follower = cluster.scheduler(&clock);
    lead_during(&leader, async {
        let idle = async {
            cluster.expect_phase("Closed", TIMEOUT).await;
            sleep(Duration::from_secs(30)).await;
            cluster.take_requests();
            sleep(Duration::from_mins(10)).await;
        };
        tokio::select! {
            () = leader.run_monitor() => {}
            () = follower.run_monitor() => {}
            () = idle => {}
        }
    })
    .await;
    let mut reads = cluster.take_requests();
    reads.retain(|request| !request.is_write() && !request.is_watch());
    assert!(reads.is_empty(), "{reads:?}");
}

#[tokio::test(start_paused = true)]
async fn run_without_stability_period_injects_within_a_second() {
    for spec in [native(), template()] {
        let cluster = RunCluster::new(&without_stability_period(spec));
        // With a policy, the run needs a reservation.
        let policy = blast_radius_policy("p", &json!({"limits": {"minHealthy": 1}}));
        cluster.create(policy);
        let is_injected = || cluster.deleted_pod_count() > 0 || cluster.get(CHAOS).is_some();
        let is_in_time = lead_during(&cluster.scheduler(&clock()), async {
            sleep(SECOND * 7).await;
            cluster.create_run(&json!({"experiment": "drill"}));
            cluster.wait_until(SECOND, is_injected).await
        })
        .await;
        assert!(is_in_time, "{:#}", cluster.status(RUN));
    }
}

#[tokio::test(start_paused = true)]
async fn emergency_stop_aborts_run_within_three_seconds_while_watches_are_silent() {
    // The stop arrives at different times between two lists of the stops.
    for delay in [0, 700, 1_400].map(Duration::from_millis) {
        let cluster = with_drain_run(&json!({"duration": "10m"}));
        let is_uncordoned = || cluster.get(NODE).unwrap()["spec"]["unschedulable"] != true;
        let is_in_time = lead_during(&cluster.scheduler(&clock()), async {
            cluster.expect_phase("Active", TIMEOUT).await;
            sleep(SECOND + delay).await;
            assert!(!is_uncordoned());
            cluster.silence_watches();
            cluster.create_stop();
            cluster.wait_until(SECOND * 3, is_uncordoned).await
        })
        .await;
        let status = cluster.status(RUN);
        assert!(is_in_time, "{delay:?}: {status:#}");
        assert_eq!(status["revert"]["reason"], "EmergencyStop", "{status:#}");
    }
}

#[tokio::test(start_paused = true)]
async fn promoted_target_ends_run_within_a_second_whether_ready_or_not() {
    for ready in ["True", "False"] {
        let cluster = with_database(template());
        lead_during(&cluster.scheduler(&clock()), async {
            cluster.inject_pod_failure(ready).await;
            sleep(SECOND * 6).await;
            assert_eq!(cluster.phase(), "Active", "{:#}", cluster.status(RUN));
            cluster.set_role(&format!("{POD}0"), "replica");
            cluster.set_role(&cluster.replicas().0, "primary");
            cluster.expect_phase("Reverting", SECOND).await;
        })
        .await;
        let status = cluster.status(RUN);
        assert_eq!(status["revert"]["reason"], "TargetDrift", "{status:#}");
    }
}

#[tokio::test(start_paused = true)]
async fn two_primaries_abort_fault_only_if_they_last() {
    for (millis, reason) in [(600, None), (7_000, Some("SplitBrain"))] {
        let cluster = with_database(template());
        lead_during(&cluster.scheduler(&clock()), async {
            cluster.inject_pod_failure("False").await;
            cluster.split_brain(Duration::from_millis(millis)).await;
            sleep(SECOND * 10).await;
        })
        .await;
        let status = cluster.status(RUN);
        assert_eq!(status["revert"]["reason"].as_str(), reason, "{status:#}");
    }
}

#[tokio::test(start_paused = true)]
async fn two_primaries_fail_recovery_only_if_they_last() {
    for (millis, reason) in [(600, "Recovered"), (4_000, "SplitBrain")] {
        let cluster = with_database(native());
        lead_during(&cluster.scheduler(&clock()), async {
            cluster.expect_phase("Verifying", TIMEOUT).await;
            cluster.split_brain(Duration::from_millis(millis)).await;
            cluster.expect_phase("Closed", TIMEOUT).await;
        })
        .await;
        let status = cluster.status(RUN);
        assert_eq!(status["reason"], reason, "{status:#}");
    }
}

#[tokio::test(start_paused = true)]
async fn recovery_interval_is_narrow_and_true_and_needs_few_writes() {
    let mut spec = native();
    spec["recovery"]["poll"] = json!("15s");
    let cluster = RunCluster::new(&spec);
    cluster.kubelet().pod_startup = Duration::from_millis(12_345);
    cluster.create_run(&json!({"experiment": "drill"}));
    let run_writes = || cluster.writes().iter().filter(|write| write.path == RUN).count();
    let writes = lead_during(&cluster.scheduler(&clock()), async {
        cluster.expect_phase("Verifying", TIMEOUT).await;
        let before = run_writes();
        cluster.expect_phase("Closing", TIMEOUT).await;
        run_writes() - before
    })
    .await;
    let recovery = &cluster.status(RUN)["recovery"];
    let start: Timestamp = recovery["clockStart"].as_str().unwrap().parse().unwrap();
    let ready_at = cluster.kubelet().last_ready_at.unwrap();
    let actual = ready_at.duration_since(start).as_millis();
    let bound = |name: &str| i128::from(recovery["milliseconds"][name].as_u64().unwrap());
    let low = bound("low");
    let high = bound("high");
    assert!((low..=high).contains(&actual), "{actual}: {recovery:#}");
    assert!(high - low < 1_000, "{recovery:#}");
    // Storing every sample would take about 30 writes.
    assert!(writes <= 6, "{writes}");
}

#[tokio::test(start_paused = true)]
async fn failed_initial_list_is_retried_promptly() {
    let cluster = RunCluster::new(&native());
    cluster.create_run(&json!({"experiment": "drill"}));
    let failures_left = cluster.fail_run_lists(2);
    let started = cluster.expect_phase("Preflight", SECOND * 3);
    lead_during(&cluster.scheduler(&clock()), started).await;
    assert_eq!(failures_left.load(Ordering::SeqCst), 0);
}

#[tokio::test(start_paused = true)]
async fn failed_relist_after_a_closed_watch_is_retried_promptly() {
    let cluster = RunCluster::new(&native());
    let failures_left = lead_during(&cluster.scheduler(&clock()), async {
        sleep(SECOND).await;
        let failures_left = cluster.fail_run_lists(1);
        cluster.close_watches();
        cluster.create_run(&json!({"experiment": "drill"}));
        cluster.expect_phase("Preflight", SECOND * 5).await;
        failures_left
    })
    .await;
    assert_eq!(failures_left.load(Ordering::SeqCst), 0);
}

#[tokio::test(start_paused = true)]
async fn slow_experiment_requests_do_not_delay_run() {
    let mut durations = Vec::new();
    for is_slow in [false, true] {
        let cluster = RunCluster::new(&native());
        cluster.create_run(&json!({"experiment": "drill"}));
        let started = Instant::now();
        lead_during(&cluster.scheduler(&clock()), async {
            // From this phase on, the run no longer depends on its SanctionedExperiment.
            cluster.expect_phase("Preflight", TIMEOUT).await;
            if is_slow {
                cluster.slow_down("/sanctionedexperiments");
            }
            cluster.expect_phase("Closed", TIMEOUT).await;
        })
        .await;
        let status = cluster.status(RUN);
        assert_eq!(status["outcome"], "Passed", "{status:#}");
        durations.push(started.elapsed());
    }
    assert!(durations[1] < durations[0] + SECOND, "{durations:?}");
}

#[tokio::test(start_paused = true)]
async fn run_in_preflight_injects_nothing_after_its_experiment_is_deleted() {
    let cluster = RunCluster::new(&native());
    cluster.create_run(&json!({"experiment": "drill"}));
    lead_during(&cluster.scheduler(&clock()), async {
        cluster.expect_phase("Preflight", TIMEOUT).await;
        cluster.remove(&format!("{GROUP}/namespaces/db/sanctionedexperiments/drill"));
        cluster.expect_phase("Closed", TIMEOUT).await;
    })
    .await;
    assert_eq!(cluster.deleted_pod_count(), 0, "{:#}", cluster.status(RUN));
}

#[tokio::test(start_paused = true)]
async fn slow_or_failing_run_does_not_delay_another() {
    for is_slow in [true, false] {
        let cluster = RunCluster::new(&native());
        cluster.add_namespace("other", &without_stability_period(native()));
        cluster.create_run(&json!({"experiment": "drill"}));
        let mut rejection = None;
        if is_slow {
            cluster.slow_down("/experimentruns/drill-now");
        } else {
            rejection = Some(cluster.reject_writes("/drill-now/status", 500));
        }
        let path = format!("{GROUP}/namespaces/other/experimentruns/second");
        let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "second", "namespace": "other", "creationTimestamp": "2026-10-01T10:00:00Z"},
            "spec": {"experiment": "drill"}});
        lead_during(&cluster.scheduler(&clock()), async {
            sleep(SECOND).await;
            cluster.create(run);
            let is_injected = || !cluster.pod_deletions().is_empty();
            let is_in_time = cluster.wait_until(SECOND, is_injected).await;
            assert!(is_in_time, "{is_slow}: {:#}", cluster.status(&path));
            if let Some(rejection) = rejection {
                rejection.remove();
            }
            cluster.expect_phase("Closed", TIMEOUT).await;
        })
        .await;
        assert_eq!(cluster.deleted_pod_count(), 1, "{:#}", cluster.status(RUN));
    }
}
