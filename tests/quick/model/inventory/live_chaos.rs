//! Detection of live chaos objects, which uses their records and not their conditions.

use std::sync::Arc;

use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::chaos;
use firebreak::chaos::{FaultTarget, Namespaces, ReferencedObjects};
use firebreak::cli::inputs::examples::now;
use firebreak::guard::blast::measure;
use firebreak::guard::judge::judge;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, LiveChaos, Origin, find_live};
use serde_json::{Value, json};

use crate::support::objects::{blast_radius_policy, object};

fn pods() -> Vec<Object> {
    let pod = |index: usize| {
        object(json!({
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {
                "name": format!("pg-{index}"), "namespace": "db", "labels": {"app": "pg"},
                "ownerReferences": [
                    {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "pg", "controller": true}
                ]
            },
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
        }))
    };
    (0..3).map(pod).collect()
}

fn chaos(action: &str, status: &Value) -> Object {
    object(json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "live", "namespace": "db"},
        "spec": {
            "action": action, "mode": "one", "duration": "1h",
            "selector": {"labelSelectors": {"app": "pg"}}
        },
        "status": status
    }))
}

fn records(phases: &[&str], desired: &str) -> Value {
    let record = |(index, phase): (usize, &&str)| json!({"id": format!("db/pg-{index}"), "selectorKey": ".", "phase": phase});
    let records: Vec<Value> = phases.iter().enumerate().map(record).collect();
    json!({"experiment": {"containerRecords": records, "desiredPhase": desired}})
}

fn live_among_pods(objects: &[Object]) -> LiveChaos {
    find_live(objects, &Inventory::from_objects(&pods(), Origin::Recorded))
}

#[test]
fn records_and_desired_phase_determine_liveness() {
    let cases = [
        ("pod-failure", json!({}), Some(None)),
        ("pod-failure", json!({"experiment": {"desiredPhase": "Stop"}}), None),
        ("pod-kill", records(&["Injected"], "Run"), None),
        ("pod-kill", records(&["Injected", "Not Injected"], "Run"), Some(Some(2))),
        ("pod-failure", records(&["Injected"], "Run"), Some(Some(1))),
        ("pod-failure", records(&["Not Injected"], "Run"), Some(Some(1))),
        ("pod-failure", records(&["Not Injected"], "Stop"), None),
        ("pod-failure", records(&["Not Injected/Wait"], "Stop"), Some(Some(1))),
        ("pod-failure", records(&["Injected"], "Stop"), Some(Some(1))),
    ];
    for (action, status, expected) in cases {
        let live = live_among_pods(&[chaos(action, &status)]);
        let record_count = live.experiments.first().map(|it| it.records.as_ref().map(Vec::len));
        assert_eq!(record_count, expected, "{action} {status}");
        assert!(live.unread.is_empty());
    }
}

#[test]
fn paused_chaos_that_a_schedule_can_resume_stays_live() {
    let pause = json!({"experiment.chaos-mesh.org/pause": "true"});
    let paused = |labels: &Value, owners: &Value| {
        let recovered = chaos("pod-failure", &records(&["Not Injected"], "Stop"));
        let mut value = recovered.value().clone();
        value["metadata"]["annotations"] = pause.clone();
        value["metadata"]["labels"] = labels.clone();
        value["metadata"]["ownerReferences"] = owners.clone();
        live_among_pods(&[object(value)]).experiments.len()
    };
    let schedule = json!([{"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
        "name": "nightly", "controller": true}]);
    let none = json!({});
    let nightly = json!({"managed-by": "nightly"});
    assert_eq!(paused(&nightly, &json!([])), 1);
    assert_eq!(paused(&none, &json!([])), 0, "unpausing it goes through admission");
    assert_eq!(paused(&nightly, &schedule), 0, "it is a run that the Schedule owns");
}

#[test]
fn schedule_between_ticks_is_not_live() {
    let schedule = object(json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
        "metadata": {"name": "nightly", "namespace": "db"},
        "spec": {
            "schedule": "0 3 * * *", "type": "PodChaos", "historyLimit": 1,
            "concurrencyPolicy": "Forbid",
            "podChaos": {"action": "pod-kill", "mode": "one", "selector": {}}
        }
    }));
    let ended = vec![schedule.reference().clone()];
    let expected = LiveChaos { over: ended, ..LiveChaos::default() };
    assert_eq!(live_among_pods(&[schedule]), expected);
}

#[test]
fn unreadable_live_object_makes_the_blast_radius_unknown() {
    let broken = object(json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "broken", "namespace": "db"},
        "spec": {"action": "pod-kill", "mode": "sometimes", "selector": {}}
    }));
    let live = live_among_pods(&[broken]);
    assert_eq!(live.unread.len(), 1);
    let inventory = Inventory::from_objects(&pods(), Origin::Recorded).with_live(live);
    let experiment =
        chaos::read(&chaos("pod-kill", &Value::Null), ReferencedObjects::NONE).unwrap().unwrap();
    let unknown = measure(&experiment, &inventory).unknown;
    assert!(unknown[0].what.contains("db/broken"), "{unknown:?}");
}

#[test]
fn ready_pod_under_pod_failure_is_unhealthy() {
    let objects = [chaos("pod-failure", &records(&["Injected"], "Run"))];
    let inventory = Inventory::from_objects(&pods(), Origin::Recorded);
    let live = find_live(&objects, &inventory);
    let inventory = inventory.with_live(live);
    let healthy = inventory.pods().filter(|(_, pod)| pod.healthy).count();
    assert_eq!(healthy, 2);
    let experiment =
        chaos::read(&chaos("pod-kill", &Value::Null), ReferencedObjects::NONE).unwrap().unwrap();
    let impact = &measure(&experiment, &inventory).impacts[0];
    assert_eq!(
        (impact.healthy, impact.remaining),
        (2, 1),
        "the impact includes the live experiment"
    );
}

#[test]
fn stopped_machine_hits_its_pods_although_no_record_names_them() {
    let node = object(json!({
        "apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"},
        "spec": {"providerID": "aws:///eu-west-1a/i-0123"}
    }));
    let mut pod_on_node = pods()[0].value().clone();
    pod_on_node["spec"] = json!({"nodeName": "n1"});
    let mut objects = pods();
    objects.extend([node, object(pod_on_node)]);
    let machine = r#"{"awsRegion":"eu-west-1","ec2Instance":"i-0123"}"#;
    let record = json!({"id": machine, "selectorKey": ".", "phase": "Injected"});
    let stop = object(json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "AWSChaos",
        "metadata": {"name": "stop", "namespace": "db"},
        "spec": {
            "action": "ec2-stop", "awsRegion": "eu-west-1", "ec2Instance": "i-0123",
            "duration": "1h"
        },
        "status": {"experiment": {"desiredPhase": "Run", "containerRecords": [record]}}
    }));
    let inventory = Inventory::from_objects(&objects, Origin::Recorded);
    let live = find_live(&[stop], &inventory);
    let inventory = inventory.with_live(live);
    let experiment =
        chaos::read(&chaos("pod-kill", &Value::Null), ReferencedObjects::NONE).unwrap().unwrap();
    let impact = &measure(&experiment, &inventory).impacts[0];
    assert_eq!((impact.healthy, impact.remaining), (3, 1));
}

/// Builds a Litmus ChaosEngine with this `engineState` and `engineStatus`.
fn engine(state: &str, status: &str) -> Object {
    object(json!({
        "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
        "metadata": {"name": "cut", "namespace": "db"},
        "spec": {
            "engineState": state,
            "appinfo": {"appns": "db", "applabel": "app=pg", "appkind": "statefulset"},
            "experiments": [{"name": "pod-network-loss"}]
        },
        "status": {"engineStatus": status}
    }))
}

#[test]
fn active_engine_is_live_regardless_of_status() {
    let cases = [
        ("active", "", 1),
        ("active", "initialized", 1),
        ("active", "completed", 1),
        ("active", "stopped", 1),
        ("stop", "initialized", 1),
        ("stop", "completed", 0),
        ("stop", "stopped", 0),
        ("stop", "", 0),
    ];
    for (state, status, live) in cases {
        let found = live_among_pods(&[engine(state, status)]);
        assert_eq!(found.experiments.len(), live, "{state} {status}");
        assert!(found.unread.is_empty());
    }
}

#[test]
fn status_values_of_other_tools_do_not_end_an_experiment() {
    let forged = |mut value: Value| {
        for phase in ["Succeeded", "Complete", "Accomplished"] {
            value["status"]["phase"] = json!(phase);
            value["status"]["conditions"] = json!([{"type": phase, "status": "True"}]);
            let found = live_among_pods(&[object(value.clone())]);
            assert_eq!(found.experiments.len(), 1, "{value}");
        }
    };
    forged(engine("active", "initialized").value().clone());
    forged(chaos("pod-failure", &records(&["Injected"], "Run")).value().clone());
}

#[test]
fn chaosblade_in_error_is_live_while_it_may_affect_a_pod() {
    let blade = |experiments: &Value| {
        object(json!({
            "apiVersion": "chaosblade.io/v1alpha1", "kind": "ChaosBlade",
            "metadata": {"name": "blade"},
            "spec": {"experiments": [{"scope": "pod", "target": "pod", "action": "fail", "matchers": [
                {"name": "namespace", "value": ["db"]}, {"name": "labels", "value": ["app=pg"]}
            ]}]},
            "status": {"phase": "Error", "expStatuses": experiments}
        }))
    };
    let failed =
        |victims: Value| json!([{"success": false, "state": "Error", "resStatuses": victims}]);
    let cases = [
        (failed(json!([{"success": false}, {"success": true}])), 1),
        (failed(json!([{"success": false}, {"state": "Error"}])), 1),
        (json!([]), 1),
        (Value::Null, 1),
        (failed(json!([{"success": false}, {"success": false}])), 0),
        (failed(Value::Null), 0),
    ];
    for (experiments, live) in cases {
        let found = live_among_pods(&[blade(&experiments)]);
        assert_eq!(found.experiments.len(), live, "{experiments}");
        assert!(found.unread.is_empty());
    }
}

/// Builds a ChaosSchedule that immediately starts the active ChaosEngine.
fn schedule() -> Object {
    object(json!({
        "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosSchedule",
        "metadata": {"name": "cut", "namespace": "db"},
        "spec": {
            "schedule": {"now": true},
            "engineTemplateSpec": engine("active", "").value()["spec"]
        }
    }))
}

#[test]
fn engine_is_counted_once() {
    let chaos_experiment = object(json!({
        "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
        "metadata": {"name": "pod-network-loss", "namespace": "db"},
        "spec": {"definition": {
            "image": "litmuschaos/go-runner:latest", "command": ["/bin/bash"],
            "args": ["-c", "./experiments -name pod-network-loss"]
        }}
    }));
    let schedule = schedule();
    let world = |with: &[&Object]| {
        let all: Vec<Object> =
            pods().into_iter().chain(with.iter().map(|it| (*it).clone())).collect();
        let inventory = Inventory::from_objects(&all, Origin::Recorded);
        find_live(&all, &inventory).experiments.len()
    };
    let running = engine("active", "initialized");
    assert_eq!(world(&[&chaos_experiment]), 0);
    assert_eq!(world(&[&chaos_experiment, &running]), 1);
    assert_eq!(
        world(&[&chaos_experiment, &schedule]),
        1,
        "the schedule counts before its ChaosEngine exists"
    );
    assert_eq!(world(&[&chaos_experiment, &schedule, &running]), 1);
}

/// Whether `user` creating `new` exceeds `maxConcurrent: 1`, given the `existing` objects.
fn exceeds_concurrency(new: &Object, user: &str, existing: &[Object]) -> bool {
    let policy = object(blast_radius_policy("alone", &json!({"limits": {"maxConcurrent": 1}})));
    let policies = PolicySet::compile([&policy]).unwrap();
    let inventory = Inventory::from_objects(&pods(), Origin::Recorded);
    let live = find_live(existing, &inventory);
    let inventory = inventory.with_live(live);
    let request = Request::create(new.clone(), User::named(user));
    let verdict = judge(&inventory, &policies, &request, now());
    let mut violations = verdict.violations.iter();
    violations.any(|it| it.reason_name() == "ConcurrencyExceeded")
}

const TOOL: &str = "system:serviceaccount:chaos-mesh:chaos-controller-manager";

#[test]
fn steps_of_one_workflow_are_one_experiment() {
    let step = |workflow: &str, name: &str, status: &Value| {
        let mut value = chaos("pod-failure", status).value().clone();
        value["metadata"]["name"] = json!(name);
        value["metadata"]["labels"] = json!({"chaos-mesh.org/workflow": workflow});
        object(value)
    };
    let injected = records(&["Injected"], "Run");
    let own = step("drill", "a", &injected);
    let other = step("other", "a", &injected);
    let new = step("drill", "b", &Value::Null);
    assert!(!exceeds_concurrency(&new, TOOL, std::slice::from_ref(&own)));
    assert!(exceeds_concurrency(&new, TOOL, &[other]));
    // Any user can set the label, so it counts only for the tool's ServiceAccount.
    assert!(exceeds_concurrency(&new, "engineer", &[own]));
}

#[test]
fn step_is_concurrent_with_everything_but_its_workflow() {
    let select = json!({"labelSelectors": {"app": "pg"}});
    let kill = json!({"action": "pod-kill", "mode": "one", "selector": select});
    let of_drill = |kind: &str, name: &str, spec: &Value| {
        object(json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind,
            "metadata": {
                "name": name, "namespace": "db", "labels": {"chaos-mesh.org/workflow": "drill"}
            },
            "spec": spec
        }))
    };
    let template = json!({"name": "a", "templateType": "PodChaos", "podChaos": kill});
    let workflow = json!({"entry": "a", "templates": [template]});
    let node = json!({"type": "PodChaos", "podChaos": kill});
    let running =
        [of_drill("Workflow", "drill", &workflow), of_drill("WorkflowNode", "a-x7k2p", &node)];
    assert_eq!(live_among_pods(&running).experiments.len(), 2);
    let step = of_drill("PodChaos", "a-x7k2p-b5fmd", &kill);
    assert!(!exceeds_concurrency(&step, TOOL, &running));
    // Any user can set the label. An object that is not a step is concurrent with the workflow.
    assert!(exceeds_concurrency(&step, "engineer", &running));
    assert!(exceeds_concurrency(&chaos("pod-kill", &Value::Null), TOOL, &running));
    let other = chaos("pod-failure", &records(&["Injected"], "Run"));
    assert!(exceeds_concurrency(&step, TOOL, &[other]));
}

#[test]
fn engine_is_not_concurrent_with_its_own_schedule() {
    let own = engine("active", "");
    let mut other = own.value().clone();
    other["metadata"]["name"] = json!("other");
    let existing = [schedule()];
    assert!(!exceeds_concurrency(&own, "scheduler", &existing));
    assert!(exceeds_concurrency(&object(other), "scheduler", &existing));
}

/// Builds a chaos object that selects pods in these namespaces.
fn chaos_targeting(name: &str, namespaces: &[&str], status: &Value) -> Object {
    let mut value = chaos("pod-failure", status).value().clone();
    value["metadata"]["name"] = json!(name);
    value["spec"]["selector"]["namespaces"] = json!(namespaces);
    object(value)
}

#[test]
fn active_in_returns_chaos_in_given_or_all_namespaces() {
    let no_status = Value::Null;
    let mut live = live_among_pods(&[
        chaos_targeting("elsewhere", &["shop"], &no_status),
        chaos_targeting("here", &["db"], &no_status),
        chaos_targeting("anywhere", &["db"], &no_status),
        chaos_targeting("both", &["db", "shop"], &no_status),
        chaos_targeting("recorded", &["shop"], &records(&["Injected"], "Run")),
        chaos_targeting("missing", &["db"], &records(&[], "Run")),
    ]);
    assert_eq!(live.experiments.len(), 6);
    // Other tools can select pods in all namespaces.
    let anywhere = Arc::make_mut(&mut live.experiments[2].experiment);
    let FaultTarget::Pods(target) = &mut anywhere.faults[0].aim else {
        panic!("expected a fault that targets pods");
    };
    target.selection.queries[0].namespaces = Namespaces::All;
    let inventory = Inventory::from_objects(&pods(), Origin::Recorded).with_live(live);
    let near = |namespaces: &[&str]| {
        let near = inventory.active_in(namespaces.iter().copied()).into_iter();
        let names = near.map(|at| inventory.active()[at].experiment.object.name.clone());
        names.collect::<Vec<_>>()
    };
    assert_eq!(near(&["db"]), ["here", "anywhere", "both", "recorded"]);
    assert_eq!(near(&["shop"]), ["elsewhere", "anywhere", "both"]);
    assert_eq!(near(&["db", "shop"]).len(), 5);
    assert_eq!(near(&["void"]), ["anywhere"]);
}
