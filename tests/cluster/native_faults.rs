//! Tests native faults that change existing objects: the objects are restored when the run ends,
//! whatever its outcome.

use std::thread;
use std::time::Duration;

use serde_json::{Value, json};

use crate::harness::nodes::{TAKES_ITS_TIME, slow_pods, stateful_set};
use crate::harness::{Bed, Beside, stays, until};
use crate::support::guarded::{PLACE, PODS};
use crate::support::runs::{RUN_UID, Runs, text};

/// Label on an object that a run has changed.
const CHANGED_BY: &str = "firebreak.dev/changed-by";

/// Fault duration that is long enough to observe the fault on any machine.
const WHILE: &str = "60s";

const PASSED: (&str, &str) = ("Passed", "Recovered");
const ABORTED: (&str, &str) = ("Aborted", "UserAbort");

fn fewer(lasts: &str) -> Value {
    json!({"native": {"scale": {"by": 1, "duration": lasts}}})
}

/// Returns a workload's `spec.replicas` and the UID of the run that changed it.
fn wanted(bed: &Bed, (plural, name): (&str, &str)) -> (Value, Value) {
    let path = format!("/apis/apps/v1/namespaces/{PLACE}/{plural}/{name}");
    let mut it = bed
        .request(("GET", &path), None)
        .expect("the workload exists");
    let mark = it["metadata"]["labels"][CHANGED_BY].take();
    (it["spec"]["replicas"].take(), mark)
}

/// Checks that a run removes exactly the pinned pods, and restores them afterwards.
fn has_fewer_for_a_while(runs: &Runs<'_>, of: (&str, &str), ended: (&str, &str)) {
    let name = of.1;
    let run = runs.reaches(name, &["Active"]);
    let uid = &run["metadata"]["uid"];
    assert_eq!(
        wanted(runs.bed(), of),
        (json!(PODS - 1), uid.clone()),
        "{name}"
    );
    let left = runs.pods(name);
    let before = run["status"]["before"]
        .as_array()
        .expect("status.before lists the members");
    let is_gone = |it: &&Value| left.iter().all(|(_, uid)| uid != text(it, "/uid"));
    let gone: Vec<&Value> = before
        .iter()
        .filter(is_gone)
        .map(|it| &it["name"])
        .collect();
    assert_eq!(gone, [&run["status"]["pinned"][0]["name"]]);
    if ended == ABORTED {
        runs.abort(name);
    }
    runs.ends(name, ended);
    assert_eq!(wanted(runs.bed(), of), (json!(PODS), Value::Null), "{name}");
    runs.leaves_nothing(name);
    runs.bed().all_ready(PLACE, name, PODS);
}

pub(crate) fn a_workload_has_fewer_pods_for_a_while(runs: &Runs<'_>) {
    let set = |name: &'static str, lasts: &str, ended: (&'static str, &'static str)| {
        runs.begin(name, &fewer(lasts));
        move || has_fewer_for_a_while(runs, ("statefulsets", name), ended)
    };
    let deployment = || {
        let name = "scaled-deployment";
        let mut it = stateful_set(PLACE, name, PODS);
        it["kind"] = json!("Deployment");
        for field in ["podManagementPolicy", "serviceName"] {
            it["spec"]
                .as_object_mut()
                .expect("the spec is an object")
                .remove(field);
        }
        runs.bed().apply(it.to_string());
        let mut spec = fewer(WHILE);
        spec["workload"] = json!({"kind": "Deployment", "name": name});
        runs.experiment((PLACE, name), &spec);
        runs.bed().all_ready(PLACE, name, PODS);
        runs.run((PLACE, name), name);
        has_fewer_for_a_while(runs, ("deployments", name), PASSED);
        let delete = ["delete", "deployment", name, "--namespace", PLACE];
        runs.bed().kubectl(&delete).succeeds();
    };
    thread::scope(|scope| {
        scope.spawn(set("scaled", WHILE, PASSED));
        scope.spawn(set("scaled-till-ended", "10m", ABORTED));
        scope.spawn(deployment);
    });
}

pub(crate) fn what_a_run_has_changed_that_is_gone_is_put_back(runs: &Runs<'_>) {
    let name = "forgotten";
    let mut set = stateful_set(PLACE, name, PODS - 1);
    set["metadata"]["labels"] = json!({CHANGED_BY: "nobody", "firebreak.dev/run": "nobody"});
    let change = json!({"from": PODS, "to": PODS - 1}).to_string();
    set["metadata"]["annotations"] = json!({"firebreak.dev/change": change});
    runs.bed().apply(set.to_string());
    runs.bed().all_ready(PLACE, name, PODS);
    assert_eq!(
        wanted(runs.bed(), ("statefulsets", name)),
        (json!(PODS), Value::Null)
    );
}

/// Simulates the kubelet for the pods that KWOK ignores, until the result is dropped.
fn slow_nodes(bed: &Bed) -> Beside {
    let client = bed.admin_client();
    bed.beside(async move {
        loop {
            // Errors are retried on the next iteration.
            drop(slow_pods(&client).await);
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    })
}

pub(crate) fn a_node_is_put_under_load_and_relieved(bed: &Bed) {
    let runs = Runs::start(bed, 1, None);
    let name = "stressed";
    let stress = json!({"duration": "10m", "image": "example/stress:1",
        "command": ["stress-ng", "--cpu", "1"], "limits": {"cpu": "1", "memory": "64Mi"}});
    bed.stateful_set(PLACE, name, PODS);
    // Without the scheduler, the Job's pod stays pending and generates no load yet.
    bed.control_plane().kill("kube-scheduler");
    let workload = json!({"kind": "StatefulSet", "name": name});
    let spec = json!({"native": {"stress": stress}, "workload": workload});
    runs.experiment((PLACE, name), &spec);
    runs.run((PLACE, name), name);
    let run = runs.reaches(name, &["Injecting"]);
    let label = format!("{RUN_UID}={}", text(&run, "/metadata/uid"));
    let list = format!("/api/v1/namespaces/{PLACE}/pods?labelSelector={label}");
    let load = || bed.list(&list).pop().ok_or("no stress pod exists");
    let waiting = until("the stress pod is pending", load);
    let path = format!(
        "/api/v1/namespaces/{PLACE}/pods/{}",
        text(&waiting, "/metadata/name")
    );
    let slow = json!({"metadata": {"annotations": {TAKES_ITS_TIME: "true"}}});
    bed.request(("PATCH", &path), Some(&slow))
        .expect("the stress pod is patched");
    let _nodes = slow_nodes(bed);
    stays(Duration::from_secs(5), || {
        let phase = runs.until(name, "is observed", |_| true).phases.pop();
        if phase.as_deref() == Some("Injecting") {
            Ok(())
        } else {
            Err(format!("{phase:?}"))
        }
    });
    bed.control_plane().launch("kube-scheduler");
    let run = runs.reaches(name, &["Active"]);
    let spec = load().expect("the stress pod exists")["spec"].take();
    assert_eq!(spec["nodeName"], run["status"]["pinned"][0]["node"]);
    assert_eq!(
        spec["containers"][0]["resources"]["limits"],
        stress["limits"]
    );
    runs.abort(name);
    runs.ends(name, ABORTED);
    runs.leaves_nothing(name);
    assert!(load().is_err());
    bed.all_ready(PLACE, name, PODS);
}
