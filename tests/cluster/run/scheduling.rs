//! Tests sanctioned experiments on a real API server: pods that KWOK simulates are killed and
//! recover, and the leader is killed in the middle of a run.

use std::time::Duration;

use serde_json::{Value, json};

use crate::harness::audit::ACCOUNT;
use crate::harness::balancer::Mode;
use crate::harness::{TestCluster, assert_stays, until, within};
use crate::run::tool_failures::{long_running, pod_failure, template_spec};
use crate::support::guarded::{GUARDED_NAMESPACE, PODS, SYNC_TIMEOUT};
use crate::support::operators::with_storage;
use crate::support::runs::{
    RECOVERY_DEADLINE_SECONDS, RUN_UID, RunFixture, binding, recovery, text,
};
use crate::support::sandbox::ensure;
use crate::support::tools::ToolBehaviour;

/// Annotation on a chaos object that holds the fence of its run.
const FENCE: &str = "firebreak.dev/fence";
const RUN: &str = "firebreak.dev/run";

/// Returns a spec that deletes one pod.
fn pod_delete_spec() -> Value {
    json!({"native": {"podDelete": {"count": 1}}})
}

pub(crate) fn deleted_pod_recovers_and_recovery_is_measured(runs: &RunFixture<'_>) {
    let name = "drill";
    runs.launch(name, &pod_delete_spec());
    let run = runs.assert_outcome(name, "Passed", "Recovered");
    let recovery_seconds = run.pointer("/status/recovery/seconds/high");
    assert!(
        recovery_seconds.is_some_and(
            |recovery_seconds| recovery_seconds.as_u64() <= Some(RECOVERY_DEADLINE_SECONDS)
        ),
        "{run:#}"
    );
    assert_eq!(run["status"]["pinned"].as_array().map(Vec::len), Some(1));
    runs.cluster().wait_pods_ready(GUARDED_NAMESPACE, name, PODS);
    let after = runs.pods(name);
    for member in run["status"]["before"].as_array().expect("status.before lists the members") {
        let pod = text(member, "/name");
        let uid = text(member, "/uid");
        let survived = after.iter().any(|it| it.0 == pod && it.1 == uid);
        assert_eq!(survived, text(&run, "/status/pinned/0/name") != pod, "{pod}");
    }
    runs.wait_cleaned_up(name);
}

pub(crate) fn chaos_with_forged_run_labels_is_denied(runs: &RunFixture<'_>) {
    let name = "fenced";
    let mut forged = pod_failure(name);
    let mut assert_denied = |labels: Value, fence: &str| {
        forged["metadata"] = json!({"name": "forged", "namespace": GUARDED_NAMESPACE, "labels": labels,
            "annotations": {FENCE: fence}});
        let error =
            runs.cluster().create(&forged, "podchaos").expect_err("a forged object must be denied");
        assert!(error.contains("NotOfItsRun"), "{error}");
    };
    assert_denied(json!({RUN: "no-such-run", RUN_UID: "no-such-run"}), "made-up");
    // It is also denied while the run exists, even with the run's own UID and fence.
    runs.launch(name, &long_running(template_spec(pod_failure, name, ToolBehaviour::Prompt)));
    let run = runs.wait_phase(name, &["Injecting"]);
    let run_labels = json!({RUN: name, RUN_UID: run["metadata"]["uid"]});
    for fence in ["made-up", text(&run, "/status/fence")] {
        assert_denied(run_labels.clone(), fence);
    }
    runs.abort(name);
    runs.assert_outcome(name, "Aborted", "UserAbort");
}

pub(crate) fn deleted_run_is_aborted_and_cleaned_up(runs: &RunFixture<'_>) {
    let name = "deleted";
    runs.launch(name, &long_running(template_spec(pod_failure, name, ToolBehaviour::Prompt)));
    runs.wait_phase(name, &["Active"]);
    let path = format!(
        "/apis/firebreak.dev/v1alpha1/namespaces/{GUARDED_NAMESPACE}/experimentruns/{name}"
    );
    runs.cluster().request("DELETE", &path, None).expect("the run is deleted");
    let history = runs.until(name, "is gone", |it| it.deleted);
    assert_eq!(text(&history.run, "/status/reason"), "UserAbort", "{:#}", history.run);
    runs.wait_cleaned_up(name);
    runs.cluster().wait_pods_ready(GUARDED_NAMESPACE, name, PODS);
}

pub(crate) fn run_is_skipped_without_permission_to_inject(runs: &RunFixture<'_>) {
    // firebreak may inject only in another namespace.
    let cluster = runs.cluster();
    let namespace = "elsewhere";
    let name = "denied";
    cluster.ensure_namespace(namespace);
    // No run is given the time to get through its pre-flight checks.
    let launch = |name: &str, mut spec: Value| {
        spec["preflight"] = json!({"stableFor": "1h"});
        runs.launch_in(namespace, name, &spec);
    };
    launch(name, pod_delete_spec());
    let pods = || cluster.ready_pods(namespace, "app=denied");
    cluster.wait_pods_ready(namespace, name, PODS);
    let before = pods();
    let run = runs.assert_outcome(name, "Skipped", "Denied");
    let message = text(&run, "/status/message");
    assert!(message.contains("may not delete pods in namespace elsewhere"), "{message}");
    for (fault, missing) in [
        ("partition", "create networkpolicies in namespace elsewhere"),
        ("scale", "patch statefulsets in namespace elsewhere"),
        ("drain", "patch nodes;"),
    ] {
        let name = format!("denied-{fault}");
        let mut spec = json!({"native": {fault: {"duration": "30s"}}});
        if fault == "scale" {
            spec["native"][fault]["by"] = json!(1);
        }
        launch(&name, spec);
        let run = runs.assert_outcome(&name, "Skipped", "Denied");
        assert!(text(&run, "/status/message").contains(missing), "{run}");
    }
    assert_stays(Duration::from_secs(3), || {
        if pods() == before { Ok(()) } else { Err("a pod was hit".to_owned()) }
    });
    let (_, grant) = message.split_once("kubectl ").unwrap();
    cluster.kubectl(&grant.split(' ').collect::<Vec<_>>()).succeeds();
    launch("granted", pod_delete_spec());
    let path = "/apis/firebreak.dev/v1alpha1/namespaces/elsewhere/experimentruns/granted";
    let run = within(SYNC_TIMEOUT, "the run is checked", || {
        let run = cluster.get(path);
        ensure(run["status"]["checks"].is_array(), &run).map(|()| run)
    });
    assert_eq!(text(&run, "/status/phase"), "Preflight", "{run}");
    cluster.delete_namespace(namespace);
}

pub(crate) fn namespace_with_an_active_run_can_be_deleted(runs: &RunFixture<'_>) {
    let cluster = runs.cluster();
    let namespace = "leaving";
    let name = "left";
    cluster.ensure_namespace(namespace);
    cluster.apply(binding(Some(namespace)).to_string());
    runs.launch_in(
        namespace,
        name,
        &json!({"native": {"partition": {"duration": "10m"}},
        "recovery": {"deadline": "10s", "stableFor": "2s", "poll": "2s"}}),
    );
    runs.wait_phase(name, &["Active"]);
    cluster.delete_namespace(namespace);
    assert!(runs.until(name, "is gone", |it| it.deleted).has_been("Reverting"));
}

/// All phases before `Closed`.
const PHASES: [&str; 9] = [
    "Pending",
    "Preflight",
    "BackingUp",
    "Reserving",
    "Injecting",
    "Active",
    "Reverting",
    "Verifying",
    "Closing",
];

/// Maximum number of runs needed to kill a leader in every phase. Some phases end before the test
/// has found the leader, and a short stall can miss one.
const MAX_DRILLS: usize = 5;

pub(crate) fn new_leader_does_not_inject_again(cluster: &TestCluster) {
    let mut runs = RunFixture::start(cluster, 2, None);
    let mut missed = PHASES.to_vec();
    for drill in 0..MAX_DRILLS {
        let killed = run_while_killing_leaders(&mut runs, &format!("drill-{drill}"));
        println!("killed the leader in {killed:?}");
        missed.retain(|phase| killed.iter().all(|it| it != phase));
        if missed.is_empty() {
            break;
        }
    }
    assert!(missed.is_empty(), "{missed:?}");
    runs.tools.assert_none_denied();
}

/// Starts a run and kills the leader in each phase. Returns the phases in which a leader was
/// killed.
fn run_while_killing_leaders(runs: &mut RunFixture<'_>, name: &str) -> Vec<String> {
    let cluster = runs.cluster();
    let before = cluster.audit_events().len();
    let _operator = with_storage(runs, name);
    runs.create_experiment(GUARDED_NAMESPACE, name, &gated_experiment(name));
    runs.create_run(GUARDED_NAMESPACE, name, name);
    let mut killed: Vec<String> = Vec::new();
    loop {
        let leader = runs.guarded.guards.leader();
        let history = runs.until(name, "changes phase", |it| it.phases.last() != killed.last());
        let phase = history.phases.last().expect("the run has a phase").clone();
        if phase == "Closed" {
            break;
        }
        runs.guarded.guards.all[leader].kill();
        if !killed.is_empty() {
            // One takeover after Lease expiry is enough; skip the wait after that.
            cluster.delete_lease();
        }
        match phase.as_str() {
            "Pending" => runs.approve(name),
            "BackingUp" => complete_backup(cluster),
            _ => {}
        }
        killed.push(phase);
    }
    runs.assert_outcome(name, "Passed", "Recovered");
    runs.wait_cleaned_up(name);
    let requests = cluster.audit_events();
    let own_requests = requests.iter().skip(before).filter(|it| it.user == ACCOUNT && !it.dry_run);
    for resource in ["podchaos", "perconaxtradbclusterbackups"] {
        let created = own_requests
            .clone()
            .filter(|it| it.resource == resource && it.verb == "create" && it.code == 201);
        // The audit log has no 201 for an object that was created but whose response was lost.
        assert!(created.count() <= 1, "{resource}");
    }
    killed
}

/// Returns an experiment on a database that starts only after an approval and a backup.
fn gated_experiment(name: &str) -> Value {
    let mut experiment = template_spec(pod_failure, name, ToolBehaviour::Slow);
    let fault = &mut experiment["template"]["spec"];
    fault["duration"] = json!("20s");
    fault["selector"]["labelSelectors"] = json!({"app.kubernetes.io/instance": name});
    experiment["database"] = json!({"kind": "PerconaXtraDBCluster", "name": name});
    experiment["approval"] = json!("Required");
    experiment["backup"] = json!({"before": "Always"});
    experiment["recovery"] = recovery("5s");
    experiment
}

/// Waits for a requested backup and marks it as succeeded.
fn complete_backup(cluster: &TestCluster) {
    let path = format!(
        "/apis/pxc.percona.com/v1/namespaces/{GUARDED_NAMESPACE}/perconaxtradbclusterbackups"
    );
    until("a backup is requested", || {
        let all = cluster.list(&path);
        let pending = all.iter().find(|it| it["status"].is_null());
        let name = text(pending.ok_or("no pending backup")?, "/metadata/name");
        let now = jiff::Timestamp::now().strftime("%FT%TZ").to_string();
        let status = json!({"status": {"state": "Succeeded", "completed": now}});
        cluster.request("PATCH", &format!("{path}/{name}/status"), Some(&status))
    });
}

pub(crate) fn emergency_stop_aborts_active_runs_and_skips_new_ones(cluster: &TestCluster) {
    let runs = RunFixture::start(cluster, 1, None);
    let name = "drill";
    runs.launch(name, &long_running(template_spec(pod_failure, name, ToolBehaviour::Prompt)));
    runs.wait_phase(name, &["Active"]);
    // Make the webhook unreachable: an emergency stop must not depend on it.
    runs.guarded.guards.balancer.set_mode(Mode::Refuse);
    let error = cluster.create(&crate::support::guarded::chaos("another", 1), "podchaos");
    let error = error.expect_err("creation must fail while the webhook is down");
    assert!(error.contains("failed calling webhook"), "{error}");
    cluster.apply(
        "apiVersion: firebreak.dev/v1alpha1\nkind: EmergencyStop\nmetadata: {name: incident}\n\
         spec: {reason: an incident}\n",
    );
    runs.assert_outcome(name, "Aborted", "EmergencyStop");
    runs.wait_cleaned_up(name);
    cluster.wait_pods_ready(GUARDED_NAMESPACE, name, PODS);
    let before = runs.pods(name);
    runs.create_run(GUARDED_NAMESPACE, name, "another");
    runs.assert_outcome("another", "Skipped", "EmergencyStop");
    assert_eq!(runs.pods(name), before);
    runs.tools.assert_none_denied();
}
