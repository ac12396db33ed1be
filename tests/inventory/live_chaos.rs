//! Detection of live chaos objects, which uses their records and not their conditions.

use std::sync::Arc;

use firebreak::blast::measure;
use firebreak::cli::examples::now;
use firebreak::fault::{self, Aim, Namespaces, Surroundings};
use firebreak::inventory::{Inventory, Live, Origin, live};
use firebreak::judge::judge;
use firebreak::object::Object;
use firebreak::policy::PolicySet;
use firebreak::request::{Request, User};
use serde_json::{Value, json};

fn object(value: Value) -> Object {
    Object::new(value).unwrap()
}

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

fn found(objects: &[Object]) -> Live {
    live(objects, &Inventory::from_objects(&pods(), Origin::Recorded))
}

#[test]
fn records_and_the_desired_phase_tell_what_is_live() {
    let cases = [
        ("pod-failure", json!({}), Some(None)),
        (
            "pod-failure",
            json!({"experiment": {"desiredPhase": "Stop"}}),
            None,
        ),
        ("pod-kill", records(&["Injected"], "Run"), None),
        (
            "pod-kill",
            records(&["Injected", "Not Injected"], "Run"),
            Some(Some(2)),
        ),
        ("pod-failure", records(&["Injected"], "Run"), Some(Some(1))),
        (
            "pod-failure",
            records(&["Not Injected"], "Run"),
            Some(Some(1)),
        ),
        ("pod-failure", records(&["Not Injected"], "Stop"), None),
        (
            "pod-failure",
            records(&["Not Injected/Wait"], "Stop"),
            Some(Some(1)),
        ),
        ("pod-failure", records(&["Injected"], "Stop"), Some(Some(1))),
    ];
    for (action, status, expected) in cases {
        let live = found(&[chaos(action, &status)]);
        let held = live
            .experiments
            .first()
            .map(|it| it.records.as_ref().map(Vec::len));
        assert_eq!(held, expected, "{action} {status}");
        assert!(live.unread.is_empty());
    }
}

#[test]
fn what_is_paused_until_a_schedule_lets_it_go_on_stays_live() {
    let pause = json!({"experiment.chaos-mesh.org/pause": "true"});
    let paused = |labels: &Value, owners: &Value| {
        let recovered = chaos("pod-failure", &records(&["Not Injected"], "Stop"));
        let mut value = recovered.value().clone();
        value["metadata"]["annotations"] = pause.clone();
        value["metadata"]["labels"] = labels.clone();
        value["metadata"]["ownerReferences"] = owners.clone();
        found(&[object(value)]).experiments.len()
    };
    let schedule = json!([{"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
        "name": "nightly", "controller": true}]);
    let (none, nightly) = (json!({}), json!({"managed-by": "nightly"}));
    assert_eq!(paused(&nightly, &json!([])), 1);
    assert_eq!(
        paused(&none, &json!([])),
        0,
        "unpausing it goes through admission"
    );
    assert_eq!(
        paused(&nightly, &schedule),
        0,
        "it is a run that the Schedule owns"
    );
}

#[test]
fn a_schedule_between_its_ticks_holds_nothing() {
    let schedule = object(json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
        "metadata": {"name": "nightly", "namespace": "db"},
        "spec": {
            "schedule": "0 3 * * *", "type": "PodChaos", "historyLimit": 1,
            "concurrencyPolicy": "Forbid",
            "podChaos": {"action": "pod-kill", "mode": "one", "selector": {}}
        }
    }));
    let over = vec![schedule.reference().clone()];
    let nothing = Live {
        over,
        ..Live::default()
    };
    assert_eq!(found(&[schedule]), nothing);
}

#[test]
fn what_cannot_be_read_leaves_everything_unknown() {
    let broken = object(json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "broken", "namespace": "db"},
        "spec": {"action": "pod-kill", "mode": "sometimes", "selector": {}}
    }));
    let live = found(&[broken]);
    assert_eq!(live.unread.len(), 1);
    let inventory = Inventory::from_objects(&pods(), Origin::Recorded).with_live(live);
    let experiment = fault::read(&chaos("pod-kill", &Value::Null), Surroundings::NONE)
        .unwrap()
        .unwrap();
    let unknown = measure(&experiment, &inventory).unknown;
    assert!(unknown[0].what.contains("db/broken"), "{unknown:?}");
}

#[test]
fn a_pod_under_a_pod_failure_is_not_healthy_though_it_is_ready() {
    let objects = [chaos("pod-failure", &records(&["Injected"], "Run"))];
    let inventory = Inventory::from_objects(&pods(), Origin::Recorded);
    let live = live(&objects, &inventory);
    let inventory = inventory.with_live(live);
    let healthy = inventory.pods().filter(|(_, pod)| pod.healthy).count();
    assert_eq!(healthy, 2);
    let experiment = fault::read(&chaos("pod-kill", &Value::Null), Surroundings::NONE)
        .unwrap()
        .unwrap();
    let impact = &measure(&experiment, &inventory).impacts[0];
    assert_eq!(
        (impact.healthy, impact.remaining),
        (2, 1),
        "the impact includes the live experiment"
    );
}

#[test]
fn a_machine_that_is_stopped_takes_its_pods_with_it_whatever_its_record_names() {
    let node = object(json!({
        "apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"},
        "spec": {"providerID": "aws:///eu-west-1a/i-0123"}
    }));
    let mut there = pods()[0].value().clone();
    there["spec"] = json!({"nodeName": "n1"});
    let mut objects = pods();
    objects.extend([node, object(there)]);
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
    let live = live(&[stop], &inventory);
    let inventory = inventory.with_live(live);
    let experiment = fault::read(&chaos("pod-kill", &Value::Null), Surroundings::NONE)
        .unwrap()
        .unwrap();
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
fn the_status_of_an_engine_proves_nothing_while_it_is_active() {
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
        let found = found(&[engine(state, status)]);
        assert_eq!(found.experiments.len(), live, "{state} {status}");
        assert!(found.unread.is_empty());
    }
}

#[test]
fn words_that_a_tool_does_not_have_end_nothing() {
    let forged = |mut value: Value| {
        for word in ["Succeeded", "Complete", "Accomplished"] {
            value["status"]["phase"] = json!(word);
            value["status"]["conditions"] = json!([{"type": word, "status": "True"}]);
            let found = found(&[object(value.clone())]);
            assert_eq!(found.experiments.len(), 1, "{value}");
        }
    };
    forged(engine("active", "initialized").value().clone());
    forged(
        chaos("pod-failure", &records(&["Injected"], "Run"))
            .value()
            .clone(),
    );
}

#[test]
fn a_chaosblade_in_error_is_live_while_it_may_hit_anybody() {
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
        let found = found(&[blade(&experiments)]);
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
fn what_an_engine_does_is_counted_once() {
    let definition = object(json!({
        "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
        "metadata": {"name": "pod-network-loss", "namespace": "db"},
        "spec": {"definition": {
            "image": "litmuschaos/go-runner:latest", "command": ["/bin/bash"],
            "args": ["-c", "./experiments -name pod-network-loss"]
        }}
    }));
    let schedule = schedule();
    let world = |with: &[&Object]| {
        let all: Vec<Object> = pods()
            .into_iter()
            .chain(with.iter().map(|it| (*it).clone()))
            .collect();
        let inventory = Inventory::from_objects(&all, Origin::Recorded);
        live(&all, &inventory).experiments.len()
    };
    let running = engine("active", "initialized");
    assert_eq!(world(&[&definition]), 0);
    assert_eq!(world(&[&definition, &running]), 1);
    assert_eq!(
        world(&[&definition, &schedule]),
        1,
        "the schedule counts before its ChaosEngine exists"
    );
    assert_eq!(world(&[&definition, &schedule, &running]), 1);
}

/// Whether `user` creating `new` exceeds `maxConcurrent: 1`, given the `existing` objects.
fn is_crowded(new: &Object, user: &str, beside: &[Object]) -> bool {
    let policy = object(json!({
        "apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "alone"}, "spec": {"limits": {"maxConcurrent": 1}}
    }));
    let policies = PolicySet::compile([&policy]).unwrap();
    let inventory = Inventory::from_objects(&pods(), Origin::Recorded);
    let live = live(beside, &inventory);
    let inventory = inventory.with_live(live);
    let request = Request::create(new.clone(), User::named(user));
    let verdict = judge(&inventory, &policies, &request, now());
    let mut violations = verdict.violations.iter();
    violations.any(|it| it.word() == "ConcurrencyExceeded")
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
    let held = records(&["Injected"], "Run");
    let (own, other) = (step("drill", "a", &held), step("other", "a", &held));
    let new = step("drill", "b", &Value::Null);
    assert!(!is_crowded(&new, TOOL, std::slice::from_ref(&own)));
    assert!(is_crowded(&new, TOOL, &[other]));
    // Any user can set the label, so it counts only for the tool's ServiceAccount.
    assert!(is_crowded(&new, "engineer", &[own]));
}

#[test]
fn a_step_is_not_counted_beside_its_workflow_and_whatever_else_is_live_is() {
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
    let running = [
        of_drill("Workflow", "drill", &workflow),
        of_drill("WorkflowNode", "a-x7k2p", &node),
    ];
    assert_eq!(found(&running).experiments.len(), 2);
    let step = of_drill("PodChaos", "a-x7k2p-b5fmd", &kill);
    assert!(!is_crowded(&step, TOOL, &running));
    // Any user can set the label. An object that is not a step is concurrent with the workflow.
    assert!(is_crowded(&step, "engineer", &running));
    assert!(is_crowded(&chaos("pod-kill", &Value::Null), TOOL, &running));
    let other = chaos("pod-failure", &records(&["Injected"], "Run"));
    assert!(is_crowded(&step, TOOL, &[other]));
}

#[test]
fn an_engine_is_not_counted_beside_the_schedule_that_starts_it() {
    let own = engine("active", "");
    let mut other = own.value().clone();
    other["metadata"]["name"] = json!("other");
    let beside = [schedule()];
    assert!(!is_crowded(&own, "scheduler", &beside));
    assert!(is_crowded(&object(other), "scheduler", &beside));
}

/// Builds a chaos object that selects pods in these namespaces.
fn aimed(name: &str, namespaces: &[&str], status: &Value) -> Object {
    let mut value = chaos("pod-failure", status).value().clone();
    value["metadata"]["name"] = json!(name);
    value["spec"]["selector"]["namespaces"] = json!(namespaces);
    object(value)
}

#[test]
fn a_verdict_looks_at_what_is_live_near_its_victims_and_at_what_may_be_anywhere() {
    let nothing = Value::Null;
    let mut live = found(&[
        aimed("elsewhere", &["shop"], &nothing),
        aimed("here", &["db"], &nothing),
        aimed("anywhere", &["db"], &nothing),
        aimed("both", &["db", "shop"], &nothing),
        aimed("recorded", &["shop"], &records(&["Injected"], "Run")),
        aimed("nobody", &["db"], &records(&[], "Run")),
    ]);
    assert_eq!(live.experiments.len(), 6);
    // Other tools can select pods in all namespaces.
    let anywhere = Arc::make_mut(&mut live.experiments[2].experiment);
    let Aim::Pods(target) = &mut anywhere.faults[0].aim else {
        panic!("expected a fault that targets pods");
    };
    target.selection.queries[0].namespaces = Namespaces::All;
    let inventory = Inventory::from_objects(&pods(), Origin::Recorded).with_live(live);
    let near = |places: &[&str]| {
        let near = inventory.active_in(places.iter().copied()).into_iter();
        let names = near.map(|at| inventory.active()[at].experiment.object.name.clone());
        names.collect::<Vec<_>>()
    };
    assert_eq!(near(&["db"]), ["here", "anywhere", "both", "recorded"]);
    assert_eq!(near(&["shop"]), ["elsewhere", "anywhere", "both"]);
    assert_eq!(near(&["db", "shop"]).len(), 5);
    assert_eq!(near(&["void"]), ["anywhere"]);
}
