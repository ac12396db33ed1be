//! Tests the run controller against an in-memory API server with paused Tokio time. Covers pods
//! that recover, write conflicts, and leaders that stop mid-run.

mod authors;
mod default_probe;
mod reactions;
mod schedules;
mod targets;

use std::cell::Cell;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use firebreak::cluster::k8s::Clock;
use firebreak::cluster::k8s::ledger_store::KubeLedgerStore;
use firebreak::cluster::telemetry::metrics::metrics;
use firebreak::server::controller::ledger::run;
use http::Method;
use jiff::SignedDuration;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, timeout};

use crate::cluster::metrics::metric_value;
use crate::support::fake_api::{Action, Reply, path_of};
use crate::support::objects::blast_radius_policy;
use crate::support::run_cluster::{GROUP, POD, RUN, RunCluster, clock, lead, lead_during};

fn native() -> Value {
    json!({"hypothesis": "the workload recovers", "workload": {"kind": "StatefulSet", "name": "ledger"},
        "targets": "Any", "native": {"podDelete": {}}, "preflight": {"stableFor": "3s"},
        "recovery": {"deadline": "60s", "stableFor": "3s", "poll": "1s"}})
}

fn template() -> Value {
    let mut spec = native();
    spec["native"] = Value::Null;
    spec.as_object_mut().unwrap().remove("native");
    spec["template"] = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "spec": {"action": "pod-failure", "mode": "one", "duration": "60s",
            "selector": {"namespaces": ["db"], "labelSelectors": {"app": "ledger"}}}});
    spec
}

const TIMEOUT: Duration = Duration::from_mins(10);

#[tokio::test(start_paused = true)]
async fn pod_is_deleted_once_and_recovery_is_measured() {
    let cluster = RunCluster::new(&native());
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    let passed = || {
        let series = "firebreak_runs_total{database=\"StatefulSet db/ledger\",\
            experiment=\"drill\",fault=\"PodKill\",namespace=\"db\",outcome=\"Passed\"}";
        metric_value(&metrics().encode(), series)
    };
    let before = passed();
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    // Concurrent tests increment the same counter.
    assert!(passed() > before);
    let run = cluster.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
    let high = run["status"]["recovery"]["seconds"]["high"].as_u64().unwrap();
    assert!((5..=15).contains(&high), "{}", run["status"]);
    let recovery_seconds = run["status"]["metrics"]["timeToRecoverySeconds"].as_f64();
    assert_eq!(recovery_seconds.map(|it| it.to_string()), Some(high.to_string()));
    assert_eq!(cluster.deleted_pod_count(), 1);
}

#[tokio::test(start_paused = true)]
async fn pod_removal_uses_pinned_uid_and_grace_period() {
    for how in ["Delete", "Evict"] {
        let mut spec = native();
        spec["native"]["podDelete"] = json!({"how": how, "grace": "5s"});
        let cluster = RunCluster::new(&spec);
        let clock = clock();
        cluster.create_run(&json!({"experiment": "drill"}));
        let scheduler = cluster.scheduler(&clock);
        lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
        let run = cluster.get(RUN).unwrap();
        let status = &run["status"];
        assert_eq!(status["outcome"], "Passed", "{how}: {status}");
        let removals = cluster.pod_deletions();
        assert_eq!(removals.len(), 1, "{how}: {removals:?}");
        assert_eq!(removals[0].body["gracePeriodSeconds"], 5, "{how}");
        let chosen = &status["pinned"][0]["uid"];
        assert_eq!(removals[0].body["preconditions"]["uid"], *chosen, "{how}");
    }
}

#[tokio::test(start_paused = true)]
async fn foreign_leftover_is_reported_but_not_deleted() {
    let cluster = RunCluster::new(&native());
    let clock = clock();
    let leftover = "/apis/networking.k8s.io/v1/namespaces/db/networkpolicies/theirs";
    cluster.create(json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": "theirs", "namespace": "db", "labels": {"chaos-experiment": "a"},
                "creationTimestamp": "2026-10-01T08:00:00Z"},
            "spec": {"podSelector": {}}}));
    cluster.create_run(&json!({"experiment": "drill", "dryRun": true}));
    let scheduler = cluster.scheduler(&clock);
    let is_reported = || !cluster.select(|event| event["reason"] == "ChaosLeftBehind").is_empty();
    lead(&scheduler, TIMEOUT, is_reported).await;
    assert!(is_reported());
    assert!(cluster.get(leftover).is_some());
}

#[tokio::test(start_paused = true)]
async fn concurrent_leaders_delete_only_one_pod() {
    let cluster = RunCluster::new(&native());
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let one = cluster.scheduler(&clock);
    let other = cluster.scheduler(&clock);
    tokio::select! {
        () = other.run_leader() => {}
        () = lead(&one, TIMEOUT, || cluster.phase() == "Closed") => {}
    }
    let run = cluster.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
    assert_eq!(cluster.deleted_pod_count(), 1);
}

#[tokio::test(start_paused = true)]
async fn failover_after_any_write_deletes_at_most_one_pod() {
    for writes in 1..25 {
        let cluster = RunCluster::new(&native());
        let clock = clock();
        cluster.create_run(&json!({"experiment": "drill"}));
        let first = cluster.scheduler(&clock);
        lead(&first, TIMEOUT, || cluster.writes().len() >= writes || cluster.phase() == "Closed")
            .await;
        drop(first);
        sleep(Duration::from_secs(16)).await;
        let next = cluster.scheduler(&clock);
        lead(&next, TIMEOUT, || cluster.phase() == "Closed").await;
        assert_eq!(cluster.phase(), "Closed", "{writes}");
        assert!(cluster.deleted_pod_count() <= 1, "{writes}");
    }
}

#[tokio::test(start_paused = true)]
async fn run_is_skipped_during_emergency_stop() {
    let cluster = RunCluster::new(&native());
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    cluster.create_stop();
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let run = cluster.get(RUN).unwrap();
    assert_eq!(run["status"]["reason"], "EmergencyStop", "{}", run["status"]);
    assert_eq!(run["status"]["outcome"], "Skipped");
    assert_eq!(cluster.deleted_pod_count(), 0);
}

#[tokio::test(start_paused = true)]
async fn frozen_spec_that_differs_from_experiment_is_invalid() {
    let mut other = native();
    other["native"]["podDelete"] = json!({"count": 2});
    for (frozen, reason, deleted) in [(other, "Invalid", 0), (native(), "Recovered", 1)] {
        let cluster = RunCluster::new(&native());
        let clock = clock();
        cluster.create_run(&json!({"experiment": "drill", "frozen": frozen}));
        let scheduler = cluster.scheduler(&clock);
        lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
        let run = cluster.get(RUN).unwrap();
        assert_eq!(run["status"]["reason"], reason, "{}", run["status"]);
        assert_eq!(cluster.deleted_pod_count(), deleted);
    }
}

#[tokio::test(start_paused = true)]
async fn run_restored_from_backup_is_not_executed_again() {
    let cluster = RunCluster::new(&native());
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    assert_eq!(cluster.deleted_pod_count(), 1);
    // A restored object is recreated without its status.
    sleep(Duration::from_mins(10)).await;
    let mut restored = cluster.get(RUN).unwrap();
    restored.as_object_mut().unwrap().remove("status");
    restored["metadata"]["uid"] = Value::Null;
    restored["metadata"]["creationTimestamp"] = json!(clock());
    cluster.create(restored);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let run = cluster.get(RUN).unwrap();
    assert_eq!(run["status"]["reason"], "TooLate", "{}", run["status"]);
    assert_eq!(cluster.deleted_pod_count(), 1);
}

#[tokio::test(start_paused = true)]
async fn run_with_many_targets_advances_despite_slow_responses() {
    let mut spec = native();
    spec["native"]["podDelete"] = json!({"count": 7});
    spec["safety"] = json!({"minHealthy": 0});
    let cluster = RunCluster::new(&spec);
    let clock = clock();
    let set = "/apis/apps/v1/namespaces/db/statefulsets/ledger";
    let mut workload = cluster.get(set).unwrap();
    workload["spec"]["replicas"] = json!(8);
    cluster.put(workload);
    for index in 3..8 {
        cluster.add_pod(&format!("{POD}{index}"));
    }
    cluster.slow_down("/pods/");
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Injecting").await;
    let status = &cluster.get(RUN).unwrap()["status"];
    assert_eq!(status["phase"], "Injecting", "{status}");
}

#[tokio::test(start_paused = true)]
async fn dry_run_selects_targets_but_deletes_nothing() {
    let cluster = RunCluster::new(&native());
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill", "dryRun": true}));
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let run = cluster.get(RUN).unwrap();
    assert_eq!(run["status"]["reason"], "DryRun", "{}", run["status"]);
    assert_eq!(run["status"]["pinned"].as_array().map(Vec::len), Some(1));
    assert_eq!(cluster.deleted_pod_count(), 0);
}

#[tokio::test(start_paused = true)]
async fn follower_reverts_deleted_run_and_nothing_is_left() {
    let chaos = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    let cluster = RunCluster::new(&template());
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || {
        let run = cluster.get(RUN).unwrap_or_default();
        !run["status"]["chaosObject"]["uid"].is_null()
    })
    .await;
    assert!(cluster.get(chaos).is_some());
    assert_eq!(cluster.phase(), "Injecting");
    cluster.patch(RUN, &json!({"metadata": {"deletionTimestamp": "2026-10-01T10:00:00Z"}}));
    // There is no leader, but a follower still reverts the fault.
    let follower = cluster.scheduler(&clock);
    let _ = timeout(Duration::from_mins(2), follower.run_monitor()).await;
    assert!(cluster.get(chaos).is_none(), "{}", cluster.get(RUN).unwrap()["status"]);
    assert_eq!(cluster.phase(), "Reverting");
    lead(&scheduler, TIMEOUT, || cluster.get(RUN).is_none()).await;
    assert!(cluster.get(RUN).is_none());
}

#[tokio::test(start_paused = true)]
async fn tick_creates_one_run_and_orphans_are_deleted() {
    let mut spec = native();
    spec["schedules"] = json!([{"schedule": "5 10 * * *"}]);
    let cluster = RunCluster::new(&spec);
    let clock = clock();
    let orphan = "/apis/networking.k8s.io/v1/namespaces/db/networkpolicies/gone";
    cluster.create(json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": "gone", "namespace": "db", "labels": {
                "firebreak.dev/run": "gone", "firebreak.dev/run-uid": "missing"}},
            "spec": {"podSelector": {}}}));
    let scheduler = cluster.scheduler(&clock);
    let experiment = format!("{GROUP}/namespaces/db/sanctionedexperiments/drill");
    let has_passed = || {
        let status = cluster.get(&experiment).unwrap()["status"].clone();
        status["lastOutcome"] == "Passed"
    };
    lead(&scheduler, Duration::from_mins(30), has_passed).await;
    let status = cluster.get(&experiment).unwrap()["status"].clone();
    assert_eq!(status["lastOutcome"], "Passed", "{status}");
    assert_eq!(status["lastHandledTick"], "2026-10-01T10:05:00Z");
    assert_eq!(status["conditions"][0]["status"], "True");
    assert_eq!(cluster.list(&format!("{GROUP}/namespaces/db/experimentruns")).len(), 1);
    assert_eq!(cluster.get(orphan), None);
}

#[tokio::test(start_paused = true)]
async fn policy_change_reverts_fault_only_if_it_denies_it() {
    let cluster = RunCluster::new(&template());
    let clock = clock();
    cluster.set_max_duration("5m");
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    let chaos_path = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    lead(&scheduler, TIMEOUT, || cluster.get(chaos_path).is_some()).await;
    cluster.set_max_duration("4m");
    lead(&scheduler, Duration::from_secs(10), || false).await;
    assert_eq!(cluster.phase(), "Injecting", "{:#}", cluster.get(RUN).unwrap());
    cluster.set_max_duration("30s");
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let run = cluster.get(RUN).unwrap();
    assert_eq!(run["status"]["reason"], "PolicyChanged", "{:#}", run["status"]);
    let message = run["status"]["message"].as_str().unwrap();
    assert!(message.starts_with("policy p now denies the fault: DurationExceeded"), "{message}");
    assert_eq!(cluster.get(chaos_path), None);
}

#[tokio::test(start_paused = true)]
async fn unreadable_experiment_reverts_fault_and_reports_error() {
    let cluster = RunCluster::new(&template());
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    let chaos_path = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    lead(&scheduler, TIMEOUT, || cluster.get(chaos_path).is_some()).await;
    // Simulate a run that was started by a newer version.
    let mut run = cluster.get(RUN).unwrap();
    run["spec"]["frozen"]["new"] = json!(true);
    cluster.put(run);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let status = &cluster.get(RUN).unwrap()["status"];
    assert_eq!(status["reason"], "ExperimentUnreadable", "{status:#}");
    let message = status["message"].as_str().unwrap();
    assert!(message.contains("unknown field `new`"), "{message}");
    assert_eq!(cluster.get(chaos_path), None);
}

const CRON_JOB: &str = "/apis/batch/v1/namespaces/db/cronjobs/ledger-dump";
const BACKUP: &str = "/apis/batch/v1/namespaces/db/jobs/drill-now";

/// Creates a cluster in which the StatefulSet is a database that a CronJob backs up. The experiment
/// accepts backups up to an hour old.
fn with_backup_cron_job() -> RunCluster {
    let mut spec = native();
    let workload = spec.as_object_mut().unwrap().remove("workload");
    spec["database"] = workload.unwrap();
    spec["backup"] = json!({"before": "IfStale", "maxAge": "1h"});
    spec["startingDeadline"] = json!("1h");
    let cluster = RunCluster::new(&spec);
    let set = "/apis/apps/v1/namespaces/db/statefulsets/ledger";
    let mut database = cluster.get(set).unwrap();
    database["metadata"]["annotations"] = json!({"firebreak.dev/database": "postgresql"});
    cluster.put(database);
    let job = json!({"spec": {"backoffLimit": 1, "template": {"spec": {"restartPolicy": "Never",
        "containers": [{"name": "dump", "image": "dump"}]}}}});
    let cron_job = json!({"apiVersion": "batch/v1", "kind": "CronJob",
        "metadata": {"name": "ledger-dump", "namespace": "db",
            "annotations": {"firebreak.dev/backs-up": "db/ledger"}},
        "spec": {"schedule": "0 2 * * *", "jobTemplate": job}});
    cluster.create(cron_job);
    cluster
}

impl RunCluster {
    /// Sets the status of an object, as its controller would.
    fn set_status(&self, path: &str, status: Value) {
        self.edit(path, |object| object["status"] = status);
    }

    /// Delays the requests whose paths contain a string by three seconds.
    fn slow_down(&self, part: &'static str) {
        self.on(
            move |request| request.path().contains(part),
            Action::Delay(Duration::from_secs(3)),
        );
    }

    /// Stores each status write that changes the run's phase, but never responds to it.
    fn lose_responses_to_phase_changes(&self) {
        self.hook(|api, request| {
            let is_status_write = request.path().strip_suffix("/status") == Some(RUN);
            if is_status_write && api.status(RUN)["phase"] != request.body["status"]["phase"] {
                Action::LoseResponse
            } else {
                Action::Pass
            }
        });
    }
}

#[tokio::test(start_paused = true)]
async fn cron_job_backup_precedes_fault_and_is_reused_while_fresh() {
    let cluster = with_backup_cron_job();
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.get(BACKUP).is_some()).await;
    let job = cluster.get(BACKUP).unwrap_or_default();
    let template = &cluster.get(CRON_JOB).unwrap()["spec"]["jobTemplate"];
    assert_eq!(job["spec"], template["spec"], "{}", cluster.get(RUN).unwrap());
    assert_eq!(job["metadata"]["ownerReferences"][0]["name"], "ledger-dump");
    // No pod is deleted while the backup is running.
    lead(&scheduler, Duration::from_mins(5), || false).await;
    assert_eq!((cluster.phase().as_str(), cluster.deleted_pod_count()), ("BackingUp", 0));
    let completed_at = clock();
    let complete = json!([{"type": "Complete", "status": "True"}]);
    cluster.set_status(BACKUP, json!({"completionTime": completed_at, "conditions": complete}));
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let run = cluster.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
    let backup = &run["status"]["backup"];
    assert_eq!(backup["name"], "drill-now");
    assert!(backup["finishedAt"].is_string(), "{backup}");
    assert_eq!(cluster.deleted_pod_count(), 1);
    // The CronJob records the successful Job, so the next run needs no new backup.
    cluster.set_status(CRON_JOB, json!({"lastSuccessfulTime": completed_at}));
    cluster.create_run(&json!({"experiment": "drill"}));
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let run = cluster.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
    let backup = &run["status"]["backup"];
    assert!(backup["name"].is_null() && backup["finishedAt"].is_string(), "{backup}");
    assert_eq!(cluster.deleted_pod_count(), 2);
}

#[tokio::test(start_paused = true)]
async fn run_waits_while_backup_cron_job_is_still_active() {
    let cluster = with_backup_cron_job();
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.get(BACKUP).is_some()).await;
    let complete = json!([{"type": "Complete", "status": "True"}]);
    cluster.set_status(CRON_JOB, json!({"active": [{"name": "drill-now"}]}));
    cluster.set_status(BACKUP, json!({"completionTime": clock(), "conditions": complete}));
    lead(&scheduler, Duration::from_secs(10), || false).await;
    assert_eq!((cluster.phase().as_str(), cluster.deleted_pod_count()), ("Reserving", 0));
    cluster.set_status(CRON_JOB, json!({"lastSuccessfulTime": clock()}));
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let run = cluster.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
}

#[tokio::test(start_paused = true)]
async fn failed_backup_skips_run() {
    let cluster = with_backup_cron_job();
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.get(BACKUP).is_some()).await;
    let failed = json!([{"type": "Failed", "status": "True"}]);
    cluster.set_status(BACKUP, json!({"conditions": failed}));
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let status = &cluster.get(RUN).unwrap()["status"];
    let actual = ["outcome", "reason", "message"].map(|it| status[it].as_str().unwrap_or_default());
    assert_eq!(actual, ["Skipped", "BackupFailed", "the backup Job failed"]);
    assert_eq!(cluster.deleted_pod_count(), 0);
}

#[tokio::test(start_paused = true)]
async fn fault_covered_by_exemption_survives_policy_change() {
    let cluster = RunCluster::new(&template());
    let clock = clock();
    let exemption = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
        "metadata": {"name": "longer"},
        "spec": {"reason": "a drill", "approvedBy": "dba-lead", "policies": ["p"],
            "permits": ["DurationExceeded"], "objects": {"names": ["drill-now"]},
            "from": "2026-10-01T09:00:00Z", "until": "2026-10-01T10:01:30Z"}});

    cluster.create(exemption);
    cluster.set_max_duration("30s");
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    let chaos_path = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    lead(&scheduler, TIMEOUT, || cluster.get(chaos_path).is_some()).await;
    // A fault that started now would outlast the exemption.
    lead(&scheduler, Duration::from_secs(30), || false).await;
    cluster.set_max_duration("20s");
    lead(&scheduler, Duration::from_secs(10), || false).await;
    assert_eq!(cluster.phase(), "Injecting", "{:#}", cluster.get(RUN).unwrap());
}

#[tokio::test(start_paused = true)]
async fn permanently_rejected_backup_skips_run_without_waiting() {
    for code in [403, 422] {
        let cluster = with_backup_cron_job();
        let clock = clock();
        cluster.reject_writes("/jobs", code);
        cluster.create_run(&json!({"experiment": "drill"}));
        let scheduler = cluster.scheduler(&clock);
        let soon = Duration::from_mins(2);
        lead(&scheduler, soon, || cluster.phase() == "Closed").await;
        let run = cluster.get(RUN).unwrap();
        let status = &run["status"];
        let actual =
            ["outcome", "reason", "message"].map(|it| status[it].as_str().unwrap_or_default());
        assert_eq!(actual, ["Skipped", "BackupFailed", "no"], "{code}");
        assert_eq!(cluster.deleted_pod_count(), 0);
    }
}

const NODE: &str = "/api/v1/nodes/node";

/// Creates a cluster with a run that drains nodes. All pods are on one node, and a second node is
/// cordoned.
fn with_drain_run(drain: &Value) -> RunCluster {
    let mut spec = native();
    spec["native"] = json!({"drain": drain});
    spec["safety"] = json!({"minHealthy": 0});
    let cluster = RunCluster::new(&spec);
    for (name, cordoned) in [("node", false), ("other", true)] {
        let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name},
            "spec": {"unschedulable": cordoned},
            "status": {"conditions": [{"type": "Ready", "status": "True"}]}});
        cluster.create(node);
    }
    cluster.create_run(&json!({"experiment": "drill"}));
    cluster
}

#[tokio::test(start_paused = true)]
async fn run_label_is_removed_from_externally_uncordoned_node() {
    let cluster = with_drain_run(&json!({"duration": "10m"}));
    let clock = clock();
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Active").await;
    let mut node = cluster.get(NODE).unwrap();
    assert_eq!(node["spec"]["unschedulable"], true, "{node}");
    node["spec"]["unschedulable"] = json!(false);
    cluster.put(node);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Verifying").await;
    let run = cluster.get(RUN).unwrap();
    let reason = &run["status"]["revert"]["reason"];
    assert_eq!(*reason, "InjectionUnconfirmed", "{}", run["status"]);
    let node = cluster.get(NODE).unwrap();
    assert_eq!(node["spec"]["unschedulable"], false, "{node}");
    let mark = &node["metadata"]["labels"]["firebreak.dev/changed-by"];
    assert!(mark.is_null(), "{node}");
}

#[tokio::test(start_paused = true)]
async fn fault_is_reverted_while_status_writes_fail() {
    let cluster = with_drain_run(&json!({"duration": "60s"}));
    let clock = clock();
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Active").await;
    let is_cordoned = || cluster.get(NODE).unwrap()["spec"]["unschedulable"] == true;
    assert!(is_cordoned());
    let rejection = cluster.reject_writes("/drill-now/status", 500);
    lead(&scheduler, Duration::from_mins(2), || !is_cordoned()).await;
    assert!(!is_cordoned());
    assert_eq!(cluster.phase(), "Active");
    rejection.remove();
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let run = cluster.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Aborted", "{}", run["status"]);
}

#[tokio::test(start_paused = true)]
async fn revert_reason_survives_failed_status_writes() {
    let cluster = with_drain_run(&json!({"duration": "10m"}));
    let clock = clock();
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Active").await;
    let path = cluster.create_stop();
    let rejection = cluster.reject_writes("/drill-now/status", 500);
    let is_cordoned = || cluster.get(NODE).unwrap()["spec"]["unschedulable"] == true;
    lead(&scheduler, Duration::from_mins(2), || !is_cordoned()).await;
    assert!(!is_cordoned());
    cluster.remove(&path);
    rejection.remove();
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let run = cluster.get(RUN).unwrap();
    let reason = &run["status"]["reason"];
    assert_eq!(*reason, "EmergencyStop", "{}", run["status"]);
}

#[tokio::test(start_paused = true)]
async fn fault_is_reverted_promptly_after_clock_is_set_back() {
    let cluster = with_drain_run(&json!({"duration": "10m"}));
    let real_clock = clock();
    let behind = Arc::new(AtomicU64::new(0));
    let offset = Arc::clone(&behind);
    let clock: Clock =
        Arc::new(move || real_clock() - Duration::from_secs(offset.load(Ordering::Relaxed)));
    let scheduler = cluster.scheduler(&clock);
    let set_at = Cell::new(None);
    lead(&scheduler, TIMEOUT, || {
        if cluster.phase() == "Active" && set_at.get().is_none() {
            set_at.set(Some(Instant::now()));
            behind.store(900, Ordering::Relaxed);
        }
        cluster.phase() == "Verifying"
    })
    .await;
    let took = set_at.get().unwrap().elapsed();
    let run = cluster.get(RUN).unwrap();
    let reason = &run["status"]["revert"]["reason"];
    assert_eq!(*reason, "Blind", "{}", run["status"]);
    assert!(took < Duration::from_secs(30), "{took:?}");
}

#[tokio::test(start_paused = true)]
async fn follower_with_skewed_clock_does_not_revert_fault() {
    for ahead in [100, -100] {
        let cluster = with_drain_run(&json!({"duration": "60s"}));
        let real_clock = clock();
        let leader = cluster.scheduler(&real_clock);
        let skewed_clock: Clock = Arc::new(move || real_clock() + SignedDuration::from_secs(ahead));
        let follower = cluster.scheduler(&skewed_clock);
        tokio::select! {
            () = follower.run_monitor() => {}
            () = lead(&leader, TIMEOUT, || cluster.phase() == "Verifying") => {}
        }
        let run = cluster.get(RUN).unwrap();
        let reason = &run["status"]["revert"]["reason"];
        assert_eq!(*reason, "DurationOver", "{ahead}: {}", run["status"]);
    }
}

#[tokio::test(start_paused = true)]
async fn node_is_uncordoned_even_if_its_label_was_removed() {
    let cluster = with_drain_run(&json!({"duration": "60s"}));
    let clock = clock();
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Active").await;
    let mut node = cluster.get(NODE).unwrap();
    let labels = node["metadata"]["labels"].as_object_mut().unwrap();
    assert!(labels.remove("firebreak.dev/changed-by").is_some());
    cluster.put(node);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let run = cluster.get(RUN).unwrap();
    assert_eq!(run["status"]["outcome"], "Passed", "{}", run["status"]);
    let node = cluster.get(NODE).unwrap();
    assert_eq!(node["spec"]["unschedulable"], false, "{node}");
}

#[tokio::test(start_paused = true)]
async fn drain_that_cannot_complete_does_not_touch_node() {
    let all = json!({"count": 3, "duration": "60s"});
    let evicted = json!({"count": 1, "duration": "60s", "evict": true});
    for (drain, budget) in [(all, false), (evicted, true)] {
        let cluster = with_drain_run(&drain);
        let clock = clock();
        if budget {
            cluster.reject_writes("/eviction", 429);
        } else {
            let path = format!("{POD}2");
            let mut pod = cluster.get(&path).unwrap();
            pod["spec"]["nodeName"] = json!("other");
            cluster.put(pod);
        }
        let scheduler = cluster.scheduler(&clock);
        lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
        let run = cluster.get(RUN).unwrap();
        assert_eq!(run["status"]["reason"], "Denied", "{}", run["status"]);
        assert!(cluster.writes().iter().all(|write| write.path != NODE), "{drain}");
    }
}

#[tokio::test(start_paused = true)]
async fn passed_run_is_counted_when_write_responses_are_lost() {
    let cluster = with_drain_run(&json!({"duration": "60s"}));
    let clock = clock();
    cluster.lose_responses_to_phase_changes();
    // No other test in this process has a passing NodeDrain run.
    let passed = || {
        let series = "firebreak_runs_total{database=\"StatefulSet db/ledger\",\
            experiment=\"drill\",fault=\"NodeDrain\",namespace=\"db\",outcome=\"Passed\"}";
        metric_value(&metrics().encode(), series) > 0.0
    };
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, passed).await;
    assert!(passed(), "{:#}", cluster.get(RUN).unwrap()["status"]);
}

#[tokio::test(start_paused = true)]
async fn rejected_run_is_counted_when_write_responses_are_lost() {
    let cluster = RunCluster::new(&native());
    let clock = clock();
    let mut other = native();
    other["native"] = json!({"drain": {"duration": "60s"}});
    cluster.create_run(&json!({"experiment": "drill", "frozen": other}));
    cluster.lose_responses_to_phase_changes();
    // No other test in this process has a rejected NodeDrain run.
    let is_counted = || {
        let series = "firebreak_runs_total{database=\"StatefulSet db/ledger\",\
            experiment=\"drill\",fault=\"NodeDrain\",namespace=\"db\",outcome=\"Error\"}";
        metric_value(&metrics().encode(), series) > 0.0
    };
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, is_counted).await;
    assert!(is_counted(), "{:#}", cluster.get(RUN).unwrap()["status"]);
}

#[tokio::test(start_paused = true)]
async fn denied_injection_is_reported_in_run_status() {
    let cluster = RunCluster::new(&template());
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    lead_during(&scheduler, async {
        // The dry run was allowed; only the real request is denied.
        cluster.wait_until(TIMEOUT, || cluster.phase() == "Injecting").await;
        cluster.reject_writes("/podchaos", 403);
        cluster.wait_until(TIMEOUT, || cluster.phase() == "Closed").await;
    })
    .await;
    let status = &cluster.get(RUN).unwrap()["status"];
    assert_eq!(status["reason"], "NotInjected", "{status}");
    let message = status["message"].as_str().unwrap();
    assert!(message.ends_with("last attempt failed: no"), "{message}");
}

#[tokio::test(start_paused = true)]
async fn rejected_injection_is_in_the_timeline_at_once_and_only_once() {
    let cluster = RunCluster::new(&template());
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Injecting").await;
    cluster.reject_writes("/podchaos", 403);
    lead(&scheduler, Duration::from_secs(5), || false).await;
    let timeline = cluster.get(RUN).unwrap()["status"]["timeline"].to_string();
    let event = "failed to inject the fault, and retrying: no";
    assert_eq!(timeline.matches(event).count(), 1, "{timeline}");
}

#[tokio::test(start_paused = true)]
async fn invalid_policy_blocks_injection() {
    let cluster = RunCluster::new(&native());
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Injecting").await;
    // The invalid policy did not exist when the run was judged.
    cluster.set_max_duration("soon");
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let status = &cluster.get(RUN).unwrap()["status"];
    assert_eq!((cluster.phase().as_str(), cluster.deleted_pod_count()), ("Closed", 0));
    let message = status["message"].as_str().unwrap();
    assert!(message.contains("a policy is invalid"), "{message}");
}

#[tokio::test(start_paused = true)]
async fn chaos_object_is_not_created_if_run_labels_are_stripped() {
    let cluster = RunCluster::new(&template());
    let clock = clock();
    // A mutating webhook strips the labels of every new object.
    cluster.hook(|_, request| {
        if request.method == Method::POST {
            request.body["metadata"]["labels"] = Value::Null;
        }
        Action::Pass
    });
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    let status = &cluster.get(RUN).unwrap()["status"];
    assert_eq!(status["reason"], "Denied", "{status}");
    let chaos_path = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    assert!(cluster.get(chaos_path).is_none());
}

#[tokio::test(start_paused = true)]
async fn slow_event_writes_do_not_delay_revert() {
    let cluster = RunCluster::new(&template());
    let clock = clock();
    cluster.create_run(&json!({"experiment": "drill"}));
    let scheduler = cluster.scheduler(&clock);
    let chaos_path = "/apis/chaos-mesh.org/v1alpha1/namespaces/db/podchaos/drill-now";
    lead(&scheduler, TIMEOUT, || cluster.get(chaos_path).is_some()).await;
    let mut run = cluster.get(RUN).unwrap();
    run["spec"]["abort"] = json!(true);
    cluster.put(run);
    cluster.slow_down("/events");
    let started = Cell::new(None);
    lead(&scheduler, TIMEOUT, || {
        if cluster.phase() == "Reverting" && started.get().is_none() {
            started.set(Some(Instant::now()));
        }
        let object = cluster.get(chaos_path).unwrap_or_default();
        object["metadata"]["annotations"]["experiment.chaos-mesh.org/pause"] == "true"
    })
    .await;
    let took = started.get().unwrap().elapsed();
    assert!(took < Duration::from_secs(2), "{took:?}");
}

#[tokio::test(start_paused = true)]
async fn next_leader_does_not_recreate_deleted_emergency_stop() {
    let cluster = RunCluster::new(&template());
    let clock = clock();
    let spec = template()["template"]["spec"].clone();
    let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "spec": spec,
        "metadata": {"name": "drill-now", "namespace": "db", "uid": "chaos", "finalizers": ["held"]}});

    cluster.create(chaos.clone());
    cluster.create_run(&json!({"experiment": "drill", "frozen": template()}));
    // The run found a data inconsistency, and stays open until its chaos object is gone.
    let chaos_status = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "namespace": "db", "name": "drill-now", "uid": "chaos", "object": chaos});
    let status = json!({"phase": "Closing", "since": "2026-10-01T10:00:00Z", "outcome": "Failed",
        "reason": "DataInconsistency", "chaosObject": chaos_status});
    cluster.set_status(RUN, status);
    let stop = || cluster.list(&format!("{GROUP}/emergencystops")).first().map(path_of);
    lead(&cluster.scheduler(&clock), Duration::from_secs(10), || false).await;
    let stop_path = stop().unwrap();
    cluster.remove(&stop_path);
    lead(&cluster.scheduler(&clock), Duration::from_secs(10), || false).await;
    assert_eq!((cluster.phase().as_str(), stop()), ("Closing", None));
}

#[tokio::test(start_paused = true)]
async fn run_name_too_long_for_a_label_still_creates_emergency_stop() {
    let cluster = RunCluster::new(&native());
    let clock = clock();
    let name = format!("drill-{}", "a".repeat(60));
    let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
        "metadata": {"name": name, "namespace": "db", "creationTimestamp": "2026-10-01T10:00:00Z"},
        "spec": {"experiment": "drill", "frozen": native()},
        "status": {"phase": "Closing", "since": "2026-10-01T10:00:00Z", "outcome": "Failed",
            "reason": "DataInconsistency"}});

    cluster.create(run);
    lead(&cluster.scheduler(&clock), Duration::from_secs(10), || false).await;
    assert!(!cluster.list(&format!("{GROUP}/emergencystops")).is_empty());
}

/// Creates a run that deletes a pod of a workload that a policy protects, so the run needs a
/// reservation.
fn with_protected_workload() -> RunCluster {
    let mut spec = native();
    spec["safety"] = json!({"minHealthy": 2});
    let cluster = RunCluster::new(&spec);
    let policy = blast_radius_policy("p", &json!({"limits": {"minHealthy": 1}}));

    cluster.create(policy);
    cluster.create_run(&json!({"experiment": "drill"}));
    cluster
}

#[tokio::test(start_paused = true)]
async fn failed_reservation_renewal_is_retried_promptly() {
    let cluster = with_protected_workload();
    let clock = clock();
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Verifying").await;
    cluster.retain_pods(3, "False");
    let ledger = format!("{GROUP}/namespaces/firebreak/blastledgers/statefulset.db.ledger");
    let reservations = || cluster.get(&ledger).unwrap()["spec"]["reservations"].clone();
    let before = reservations();
    let rejection = cluster.reject_writes("/statefulset.db.ledger", 409);
    lead(&scheduler, Duration::from_secs(40), || false).await;
    assert_eq!(reservations(), before);
    rejection.remove();
    lead(&scheduler, Duration::from_secs(5), || false).await;
    assert_eq!(cluster.phase(), "Verifying");
    assert_ne!(reservations(), before);
}

#[tokio::test(start_paused = true)]
async fn reservation_is_held_until_pods_recover_or_workload_is_gone() {
    let set = "/apis/apps/v1/namespaces/db/statefulsets/ledger";
    // The pods recover, the workload is scaled to zero, or the workload is deleted.
    for (pods, exists) in [(3, true), (0, true), (0, false)] {
        let cluster = with_protected_workload();
        let clock = clock();
        let scheduler = cluster.scheduler(&clock);
        let scenario = async {
            lead(&scheduler, TIMEOUT, || cluster.phase() == "Verifying").await;
            cluster.retain_pods(3, "False");
            lead(&scheduler, TIMEOUT, || cluster.phase() == "Closing").await;
            lead(&scheduler, Duration::from_mins(5), || false).await;
            assert_eq!(cluster.phase(), "Closing", "{:#}", cluster.get(RUN).unwrap());
            cluster.retain_pods(pods, "True");
            let mut workload = cluster.remove(set).unwrap();
            workload["spec"]["replicas"] = json!(pods);
            if exists {
                cluster.put(workload);
            }
            lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
            assert_eq!(cluster.phase(), "Closed", "{pods} {exists}");
        };
        let ledgers = Arc::new(KubeLedgerStore::new(cluster.client(), "firebreak"));
        tokio::select! {
            () = run(ledgers, Arc::new(cluster.clone()), None) => {}
            () = scenario => {}
        }
    }
}

#[tokio::test(start_paused = true)]
async fn only_transient_webhook_denials_are_retried() {
    for (reasons, expected) in [
        (&["ReservationFailed"][..], "DryRun"),
        (&["InventoryUnavailable"], "DryRun"),
        (&["PolicyInvalid", "InventoryUnavailable"], "Denied"),
        (&["MinHealthyBreached"], "Denied"),
        (&[], "Denied"),
    ] {
        let cluster = RunCluster::new(&template());
        let clock = clock();
        cluster.create_run(&json!({"experiment": "drill", "dryRun": true}));
        let rejection = cluster.on(
            |request| request.is_write() && request.path().ends_with("/podchaos"),
            Action::Respond(Reply::denial("no", reasons)),
        );
        let scheduler = cluster.scheduler(&clock);
        lead(&scheduler, Duration::from_secs(30), || false).await;
        rejection.remove();
        lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
        let status = &cluster.get(RUN).unwrap()["status"];
        assert_eq!(status["reason"], expected, "{reasons:?}: {status}");
    }
}

/// Makes ledger writes fail for the given duration. Returns the final status of the run and the
/// number of deleted pods.
async fn run_with_ledger_outage(outage: Duration) -> (Value, usize) {
    let cluster = with_protected_workload();
    let clock = clock();
    let rejection = cluster.reject_writes("/blastledgers", 500);
    let scheduler = cluster.scheduler(&clock);
    lead(&scheduler, outage, || cluster.phase() == "Closed").await;
    assert_eq!(cluster.deleted_pod_count(), 0);
    rejection.remove();
    lead(&scheduler, TIMEOUT, || cluster.phase() == "Closed").await;
    (cluster.get(RUN).unwrap()["status"].clone(), cluster.deleted_pod_count())
}

#[tokio::test(start_paused = true)]
async fn run_outwaits_short_ledger_outage_and_reports_long_one() {
    let (status, deleted) = run_with_ledger_outage(Duration::from_secs(30)).await;
    assert_eq!((&status["outcome"], deleted), (&json!("Passed"), 1), "{status}");
    let (status, deleted) = run_with_ledger_outage(TIMEOUT).await;
    assert_eq!((&status["reason"], deleted), (&json!("NotReserved"), 0), "{status}");
    let message = status["message"].as_str().unwrap();
    assert!(message.contains("failed: failed to reserve targets in the ledger"), "{message}");
}
