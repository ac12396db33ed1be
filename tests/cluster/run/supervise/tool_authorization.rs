//! Tests stops with the webhook of a default Chaos Mesh installation, which refuses every update by a
//! user who could not create the object.

use serde_json::{Value, json};

use crate::harness::TestCluster;
use crate::harness::audit::ACCOUNT;
use crate::harness::replicas::ReplicaSettings;
use crate::manifests::install::can_i;
use crate::run::supervise::stops::{apply_stop, cli, reported_states, wait_status};
use crate::support::foreign_chaos::{ForeignChaos, NAMESPACE};
use crate::support::guarded::GuardedCluster;
use crate::support::sandbox::{PAUSE, Sandbox, annotation, ensure, soon};
use crate::support::tools::authorization;

const ROLE: &str = "/apis/rbac.authorization.k8s.io/v1/clusterroles/firebreak-stops";

pub(crate) fn stop_ends_chaos_and_never_touches_the_child_of_a_running_schedule(
    cluster: &TestCluster,
) {
    let foreign = ForeignChaos::create(Sandbox::new(cluster));
    own_step(&foreign);
    let _guarded = GuardedCluster::start(cluster, 1, &ReplicaSettings::default());
    let _webhook = authorization::start(&foreign.sandbox, cluster);
    let shipped = cluster.get(ROLE)["rules"].take();
    let mut earlier = shipped.as_array().unwrap().clone();
    earlier.retain(|rule| rule["verbs"] != json!(["create"]));
    set_rules(&foreign, &earlier.into(), false);
    wait_doctor(cluster, "Warning");

    let before = cluster.audit_events().len();
    let stop = apply_stop(&foreign, "incident", &json!({}));
    wait_status(cluster, &stop, "has deleted the experiment, and reports the Schedule", |status| {
        let states = reported_states(status);
        let has = |name: &str, state: &str| states.get(name).is_some_and(|found| found == state);
        has("failure", "Stopped")
            && has("mesh-schedule", "NotStoppable")
            && has("schedule-child", "NotStoppable")
    });
    assert!(foreign.get("failure").is_err());
    let mut requests = cluster.audit_events().into_iter().skip(before);
    assert!(!requests.any(|request| request.user == ACCOUNT && request.name == "schedule-child"));

    set_rules(&foreign, &shipped, true);
    for (name, key) in
        [("mesh-schedule", PAUSE), ("mesh-workflow", "workflow.chaos-mesh.org/abort")]
    {
        soon(&format!("{name} is stopped"), || {
            ensure(annotation(&foreign.get(name)?, key) == "true", "it is not")
        });
    }
    wait_doctor(cluster, "Ok");
    // Chaos Mesh ends these with their parents, which would replace them if they were deleted.
    for name in ["schedule-child", "workflow-step"] {
        foreign.get(name).unwrap();
    }
    assert!(can_i(cluster, &["create", "schedules.chaos-mesh.org", "--all-namespaces"]).is_err());
}

/// Makes a WorkflowNode the owner of the step, as Chaos Mesh does. An orphan is stopped by itself.
fn own_step(foreign: &ForeignChaos<'_>) {
    let api_version = "chaos-mesh.org/v1alpha1";
    let node = foreign.sandbox.create(&json!({"apiVersion": api_version, "kind": "WorkflowNode",
        "metadata": {"name": "fail", "namespace": NAMESPACE, "labels": {"chaos-mesh.org/workflow": "mesh-workflow"}},
        "spec": {"templateName": "fail", "workflowName": "mesh-workflow", "type": "PodChaos",
            "startTime": "2026-01-01T00:00:00Z"}}));
    let owner = json!({"apiVersion": api_version, "kind": "WorkflowNode", "name": "fail",
        "uid": node["metadata"]["uid"], "controller": true});
    foreign
        .sandbox
        .patch(&foreign.path("workflow-step"), &json!({"metadata": {"ownerReferences": [owner]}}));
}

/// Replaces the rules of firebreak's role, and waits until they are in effect.
fn set_rules(foreign: &ForeignChaos<'_>, rules: &Value, may_pause: bool) {
    foreign.sandbox.patch(ROLE, &json!({"rules": rules}));
    let attributes = json!({"group": "chaos-mesh.org", "resource": "schedule", "verb": "create"});
    let review = json!({"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview",
        "spec": {"user": ACCOUNT, "resourceAttributes": attributes}});
    let path = "/apis/authorization.k8s.io/v1/subjectaccessreviews";
    soon("the rules are in effect", || {
        let answer = foreign.sandbox.cluster.request("POST", path, Some(&review))?;
        ensure(answer["status"]["allowed"] == may_pause, &answer["status"])
    });
}

fn wait_doctor(cluster: &TestCluster, status: &str) {
    soon(&format!("doctor reports {status} for stops"), || {
        let (_, output) = cli(cluster, &["doctor", "--format=json"]);
        let report: Value = serde_json::from_str(&output).map_err(|_| output.clone())?;
        let mut findings = report["findings"].as_array().into_iter().flatten();
        ensure(
            findings.any(|finding| finding["check"] == "Stops" && finding["status"] == status),
            output,
        )
    });
}
