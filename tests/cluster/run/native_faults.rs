//! Tests native faults that change existing objects: the objects are restored when the run ends,
//! whatever its outcome.

use std::thread;
use std::time::Duration;

use serde_json::{Value, json};

use crate::cli::cli_reads::firebreak;
use crate::harness::nodes::{IGNORED_BY_KWOK, stateful_set, sync_ignored_pods};
use crate::harness::{BackgroundTask, TestCluster, assert_stays, until};
use crate::support::guarded::{GUARDED_NAMESPACE, PODS};
use crate::support::runs::{RUN_UID, RunFixture, text};

/// Label on an object that a run has changed.
const CHANGED_BY: &str = "firebreak.dev/changed-by";

/// Fault duration that is long enough to observe the fault on any machine.
const FAULT_DURATION: &str = "60s";

const PASSED: (&str, &str) = ("Passed", "Recovered");
const ABORTED: (&str, &str) = ("Aborted", "UserAbort");

fn scale_down_spec(duration: &str) -> Value {
    json!({"native": {"scale": {"by": 1, "duration": duration}}})
}

/// Returns a workload's `spec.replicas` and the UID of the run that changed it.
fn scale_state(cluster: &TestCluster, plural: &str, name: &str) -> (Value, Value) {
    let path = format!("/apis/apps/v1/namespaces/{GUARDED_NAMESPACE}/{plural}/{name}");
    let mut it = cluster.request("GET", &path, None).expect("the workload exists");
    let changed_by = it["metadata"]["labels"][CHANGED_BY].take();
    (it["spec"]["replicas"].take(), changed_by)
}

/// Checks that a run removes exactly the pinned pods, and restores them afterwards.
fn check_scale_down(runs: &RunFixture<'_>, plural: &str, name: &str, expected: (&str, &str)) {
    let run = runs.wait_phase(name, &["Active"]);
    let uid = &run["metadata"]["uid"];
    assert_eq!(scale_state(runs.cluster(), plural, name), (json!(PODS - 1), uid.clone()), "{name}");
    let remaining = runs.pods(name);
    let before = run["status"]["before"].as_array().expect("status.before lists the members");
    let is_gone = |it: &&Value| remaining.iter().all(|(_, uid)| uid != text(it, "/uid"));
    let gone: Vec<&Value> = before.iter().filter(is_gone).map(|it| &it["name"]).collect();
    assert_eq!(gone, [&run["status"]["pinned"][0]["name"]]);
    if expected == ABORTED {
        runs.abort(name);
    }
    let (outcome, reason) = expected;
    runs.assert_outcome(name, outcome, reason);
    assert_eq!(scale_state(runs.cluster(), plural, name), (json!(PODS), Value::Null), "{name}");
    runs.wait_cleaned_up(name);
    runs.cluster().wait_pods_ready(GUARDED_NAMESPACE, name, PODS);
}

pub(crate) fn scale_fault_removes_pinned_pods_and_restores_them(runs: &RunFixture<'_>) {
    let set = |name: &'static str, duration: &str, expected: (&'static str, &'static str)| {
        runs.launch(name, &scale_down_spec(duration));
        move || check_scale_down(runs, "statefulsets", name, expected)
    };
    let deployment = || {
        let name = "scaled-deployment";
        let mut it = stateful_set(GUARDED_NAMESPACE, name, PODS);
        it["kind"] = json!("Deployment");
        for field in ["podManagementPolicy", "serviceName"] {
            it["spec"].as_object_mut().expect("the spec is an object").remove(field);
        }
        runs.cluster().apply(it.to_string());
        let mut spec = scale_down_spec(FAULT_DURATION);
        spec["workload"] = json!({"kind": "Deployment", "name": name});
        runs.create_experiment(GUARDED_NAMESPACE, name, &spec);
        runs.cluster().wait_pods_ready(GUARDED_NAMESPACE, name, PODS);
        runs.create_run(GUARDED_NAMESPACE, name, name);
        check_scale_down(runs, "deployments", name, PASSED);
        let delete = ["delete", "deployment", name, "--namespace", GUARDED_NAMESPACE];
        runs.cluster().kubectl(&delete).succeeds();
    };
    thread::scope(|scope| {
        scope.spawn(set("scaled", FAULT_DURATION, PASSED));
        scope.spawn(set("scaled-till-ended", "10m", ABORTED));
        scope.spawn(deployment);
    });
}

pub(crate) fn change_left_by_a_deleted_run_is_reverted(runs: &RunFixture<'_>) {
    let name = "forgotten";
    let mut set = stateful_set(GUARDED_NAMESPACE, name, PODS - 1);
    set["metadata"]["labels"] =
        json!({CHANGED_BY: "deleted-run", "firebreak.dev/run": "deleted-run"});
    let change = json!({"from": PODS, "to": PODS - 1}).to_string();
    set["metadata"]["annotations"] = json!({"firebreak.dev/change": change});
    runs.cluster().apply(set.to_string());
    runs.cluster().wait_pods_ready(GUARDED_NAMESPACE, name, PODS);
    assert_eq!(scale_state(runs.cluster(), "statefulsets", name), (json!(PODS), Value::Null));
}

pub(crate) fn stop_reverts_a_scale_down_while_firebreak_is_down(cluster: &TestCluster) {
    let mut runs = RunFixture::start(cluster, 1, None);
    let name = "abandoned";
    runs.launch(name, &scale_down_spec("10m"));
    runs.wait_phase(name, &["Active"]);
    runs.guarded.guards.all[0].take_down();
    assert_eq!(scale_state(cluster, "statefulsets", name).0, PODS - 1);
    let live = format!("--kubeconfig={}", cluster.kubeconfig().display());
    let output = firebreak(&["stop", "--all", "--timeout=10s", &live]);
    cluster.kubectl(&["delete", "emergencystop/stop-all"]).succeeds();
    assert_eq!(
        scale_state(cluster, "statefulsets", name),
        (json!(PODS), Value::Null),
        "{output:?}"
    );
    cluster.delete_lease();
    runs.guarded.guards.all[0].start_again();
    runs.abort(name);
    runs.wait_cleaned_up(name);
}

/// Simulates the kubelet for the pods that KWOK ignores, until the result is dropped.
fn simulate_slow_nodes(cluster: &TestCluster) -> BackgroundTask {
    let client = cluster.admin_client();
    cluster.spawn(async move {
        loop {
            // Errors are retried on the next iteration.
            drop(sync_ignored_pods(&client).await);
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    })
}

pub(crate) fn stress_pod_runs_on_the_pinned_node_and_is_removed(cluster: &TestCluster) {
    let runs = RunFixture::start(cluster, 1, None);
    let name = "stressed";
    let stress = json!({"duration": "10m", "image": "example/stress:1",
        "command": ["stress-ng", "--cpu", "1"], "limits": {"cpu": "1", "memory": "64Mi"}});
    cluster.create_stateful_set(GUARDED_NAMESPACE, name, PODS);
    // Without the scheduler, the Job's pod stays pending and generates no load yet.
    cluster.control_plane().kill("kube-scheduler");
    let workload = json!({"kind": "StatefulSet", "name": name});
    let spec = json!({"native": {"stress": stress}, "workload": workload});
    runs.create_experiment(GUARDED_NAMESPACE, name, &spec);
    runs.create_run(GUARDED_NAMESPACE, name, name);
    let run = runs.wait_phase(name, &["Injecting"]);
    let label = format!("{RUN_UID}={}", text(&run, "/metadata/uid"));
    let list = format!("/api/v1/namespaces/{GUARDED_NAMESPACE}/pods?labelSelector={label}");
    let stress_pod = || cluster.list(&list).pop().ok_or("no stress pod exists");
    let pending = until("the stress pod is pending", stress_pod);
    let path =
        format!("/api/v1/namespaces/{GUARDED_NAMESPACE}/pods/{}", text(&pending, "/metadata/name"));
    let slow = json!({"metadata": {"annotations": {IGNORED_BY_KWOK: "true"}}});
    cluster.request("PATCH", &path, Some(&slow)).expect("the stress pod is patched");
    let _nodes = simulate_slow_nodes(cluster);
    assert_stays(Duration::from_secs(5), || {
        let phase = runs.until(name, "is observed", |_| true).phases.pop();
        if phase.as_deref() == Some("Injecting") { Ok(()) } else { Err(format!("{phase:?}")) }
    });
    cluster.control_plane().launch("kube-scheduler");
    let run = runs.wait_phase(name, &["Active"]);
    let spec = stress_pod().expect("the stress pod exists")["spec"].take();
    assert_eq!(spec["nodeName"], run["status"]["pinned"][0]["node"]);
    assert_eq!(spec["containers"][0]["resources"]["limits"], stress["limits"]);
    runs.abort(name);
    runs.assert_outcome(name, "Aborted", "UserAbort");
    runs.wait_cleaned_up(name);
    assert!(stress_pod().is_err());
    cluster.wait_pods_ready(GUARDED_NAMESPACE, name, PODS);
}
