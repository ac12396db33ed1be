//! Schedule runs and workflow steps, which the chaos tool creates: the ServiceAccounts that a
//! policy must allow for them, and their minimum interval to other experiments.

use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::guard::judge::{Decision, Verdict, judge};
use firebreak::guard::policy::{PolicySet, Violation};
use firebreak::model::inventory::Inventory;
use serde_json::{Value, json};

use crate::support::objects::{blast_radius_policy, object, ready_pod, stateful_set_owner};
use crate::support::world::World;

const TOOL: &str = "system:serviceaccount:chaos-mesh:chaos-controller-manager";

fn world(chaos: &[Object]) -> Inventory {
    let fields = json!({"metadata": {"labels": {"app": "web"}, "ownerReferences": stateful_set_owner("web")},
        "spec": {"containers": [{"name": "web"}]}});
    let pods = (0..3).map(|index| ready_pod(&format!("shop/web-{index}"), &fields));
    World::new(pods.chain(World::from_objects(chaos).objects)).live_inventory()
}

/// Judges a create request at 10:00 under a policy with these limits.
fn judge_with_limits(world: &Inventory, limits: &Value, (user, object): (User, Object)) -> Verdict {
    judge_with(&[policy(limits)], world, user, object)
}

fn policy(limits: &Value) -> Object {
    object(blast_radius_policy("p", &json!({"limits": limits})))
}

/// Judges a create request at 10:00 under these policies and exemptions.
fn judge_with(rules: &[Object], world: &Inventory, user: User, object: Object) -> Verdict {
    let policies = PolicySet::compile(rules).unwrap();
    let now = "2026-11-21T10:00:00Z".parse().unwrap();
    judge(world, &policies, &Request::create(object, user), now)
}

fn kill() -> Value {
    json!({"action": "pod-kill", "mode": "one", "selector": {"labelSelectors": {"app": "web"}}})
}

/// Builds a Schedule that kills a pod every night.
fn nightly() -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
        "metadata": {"name": "nightly", "namespace": "shop"},
        "spec": {"schedule": "0 3 * * *", "type": "PodChaos", "historyLimit": 1,
            "concurrencyPolicy": "Forbid", "podChaos": kill()}})
}

/// Builds a PodChaos that the named Schedule owns.
fn run(name: &str, schedule: &str) -> Value {
    let owner = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule", "name": schedule,
        "controller": true});
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": "shop", "ownerReferences": [owner]},
        "spec": kill()})
}

#[test]
fn schedule_gets_a_warning_if_its_runs_would_be_denied() {
    let rows = [
        (json!(["group:sre"]), true),
        (json!(["group:sre", "system:serviceaccount:chaos-*:*"]), false),
        (json!(["group:sre", "group:system:serviceaccounts"]), false),
    ];
    for (allow, expected) in rows {
        let user = User { groups: vec!["sre".to_owned()], ..User::named("jane") };
        let limits = json!({"accounts": {"allow": allow}});
        let verdict = judge_with_limits(&world(&[]), &limits, (user, object(nightly())));
        assert_eq!(verdict.decision, Decision::Allow, "{}", verdict.explain());
        let warned = verdict.warnings.iter().any(|it| it.plain().contains(TOOL));
        assert_eq!(warned, expected, "{allow}: {:?}", verdict.warnings);
    }
}

#[test]
fn argo_workflow_starts_immediately_even_if_it_applies_a_schedule() {
    let workflow = |script: &str| {
        let container = json!({"image": "k8s", "command": ["sh", "-c"], "args": [script]});
        let applies = json!({"action": "create", "manifest": nightly().to_string()});
        object(json!({"apiVersion": "argoproj.io/v1alpha1", "kind": "Workflow",
            "metadata": {"name": "drill", "namespace": "shop"},
            "spec": {"templates": [{"name": "a", "resource": applies}, {"name": "b", "container": container}]}}))
    };
    let mut closed = policy(&json!({})).value().clone();
    closed["spec"]["windows"] = json!({"allow": [{"from": "12:00", "to": "13:00"}]});
    let exemption = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
        "metadata": {"name": "quarterly"},
        "spec": {"reason": "quarterly drill", "approvedBy": "dba-lead", "policies": ["p"],
            "permits": ["MaxShareExceeded"], "objects": {"names": ["drill"]},
            "from": "2026-11-21T09:00:00Z", "until": "2026-11-21T17:00:00Z"}});
    let share_policy = policy(&json!({"maxSharePercent": 10}));
    let before = [finished_kill("2026-11-21T09:55:00Z")];
    let kills = "kubectl delete pod -l app=web -n shop";
    let kills_late = format!("sleep 36000; {kills}");
    let rows = [
        (vec![object(closed)], world(&[]), kills, "OutsideWindow"),
        (vec![policy(&json!({"minInterval": "10m"}))], world(&before), kills, "IntervalTooShort"),
        (
            vec![share_policy, object(exemption)],
            world(&[]),
            kills_late.as_str(),
            "MaxShareExceeded",
        ),
    ];
    for (rules, world, script, expected) in rows {
        let verdict = judge_with(&rules, &world, User::named("jane"), workflow(script));
        let unexempted = verdict.violations.iter();
        let mut unexempted = unexempted.filter(|it| it.exempted_by.is_none());
        let violated = unexempted.any(|it| it.reason_name() == expected);
        assert!(violated, "{expected}: {}", verdict.explain());
    }
}

/// Builds a finished run that killed a pod at this time.
fn finished_kill(at: &str) -> Object {
    let event = json!({"operation": "Apply", "type": "Succeeded", "timestamp": at});
    let record =
        json!({"id": "shop/web-0", "selectorKey": ".", "phase": "Injected", "events": [event]});
    let mut value = run("first", "often");
    value["status"] = json!({"experiment": {"containerRecords": [record], "desiredPhase": "Run"}});
    object(value)
}

/// Builds the WorkflowNode that Chaos Mesh creates for a workflow step, marked as accomplished.
fn workflow_node(name: &str) -> Object {
    object(json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "WorkflowNode",
        "metadata": {"name": name, "namespace": "shop", "labels": {"chaos-mesh.org/workflow": "drill"}},
        "spec": {"type": "Schedule", "workflowName": "drill"},
        "status": {"conditions": [{"type": "Accomplished", "status": "True"}]}}))
}

/// Builds a Schedule whose label and owner declare it a step of the workflow `drill`.
fn schedule_step() -> Object {
    object(json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
        "metadata": {"name": "b-q2wer-k8t4d", "namespace": "shop",
            "labels": {"chaos-mesh.org/workflow": "drill"},
            "ownerReferences": [{"kind": "WorkflowNode", "name": "b-q2wer", "controller": true}]},
        "spec": {"schedule": "@every 1h", "type": "PodChaos", "historyLimit": 1,
            "concurrencyPolicy": "Forbid", "podChaos": kill()}}))
}

/// Builds a run of `schedule_step`.
fn run_of_step() -> Object {
    object(run("b-q2wer-k8t4d-9dfgh", "b-q2wer-k8t4d"))
}

#[test]
fn min_interval_does_not_apply_within_a_workflow() {
    let mut step = finished_kill("2026-11-21T09:59:00Z").value().clone();
    step["metadata"] = json!({"name": "a-x7k2p", "namespace": "shop",
        "labels": {"chaos-mesh.org/workflow": "drill"}});
    // Any user can set labels and owner references, so the WorkflowNode must exist.
    for (node_name, expected) in [("b-q2wer", Decision::Allow), ("c-z4xcv", Decision::Deny)] {
        let world = world(&[object(step.clone()), schedule_step(), workflow_node(node_name)]);
        let run = (User::named(TOOL), run_of_step());
        let verdict = judge_with_limits(&world, &json!({"minInterval": "10m"}), run);
        assert_eq!(verdict.decision, expected, "{}", verdict.explain());
    }
}

#[test]
fn the_runs_of_a_step_and_the_other_steps_are_one_experiment() {
    let step = object(json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "a-x7k2p", "namespace": "shop", "labels": {"chaos-mesh.org/workflow": "drill"}},
        "spec": kill()}));
    let run = run_of_step();
    for (node_name, expected) in [("b-q2wer", Decision::Allow), ("c-z4xcv", Decision::Deny)] {
        for (existing, new) in [(&step, &run), (&run, &step)] {
            let world = world(&[existing.clone(), schedule_step(), workflow_node(node_name)]);
            let new = (User::named(TOOL), new.clone());
            let verdict = judge_with_limits(&world, &json!({"maxConcurrent": 1}), new);
            assert_eq!(verdict.decision, expected, "{}", verdict.explain());
        }
    }
}

#[test]
fn an_exemption_for_a_workflow_covers_the_runs_of_its_steps() {
    let exemption = |accounts: &Value| {
        object(json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
            "metadata": {"name": "quarterly"},
            "spec": {"reason": "quarterly drill", "approvedBy": "dba-lead", "policies": ["p"],
                "permits": ["MaxShareExceeded"], "objects": {"kinds": ["Workflow"], "names": ["drill"]},
                "accounts": accounts, "from": "2026-11-21T09:00:00Z", "until": "2026-11-21T17:00:00Z"}}))
    };
    let share_policy = policy(&json!({"maxSharePercent": 10}));
    let judge_run = |node_name: &str, accounts: &Value| {
        let world = world(&[schedule_step(), workflow_node(node_name)]);
        let rules = [share_policy.clone(), exemption(accounts)];
        judge_with(&rules, &world, User::named(TOOL), run_of_step())
    };
    for (node_name, expected) in [("b-q2wer", Decision::Allow), ("c-z4xcv", Decision::Deny)] {
        let verdict = judge_run(node_name, &Value::Null);
        assert_eq!(verdict.decision, expected, "{}", verdict.explain());
    }
    let denied = judge_run("b-q2wer", &json!({"allow": ["group:dba"]}));
    let remedy = &denied.violations[0].remedy;
    assert!(remedy.plain().contains("covers the parent Workflow shop/drill"), "{remedy:?}");
}

#[test]
fn new_workflow_does_not_own_earlier_steps_with_its_label() {
    let mut kill_before = finished_kill("2026-11-21T09:59:00Z").value().clone();
    kill_before["metadata"] = json!({"name": "a", "namespace": "shop",
        "labels": {"chaos-mesh.org/workflow": "drill"}});
    let workflow = |status: &Value| {
        object(json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Workflow",
            "metadata": {"name": "drill", "namespace": "shop"},
            "spec": {"entry": "a", "templates": [{"name": "a", "templateType": "PodChaos", "podChaos": kill()}]},
            "status": status}))
    };
    let done = json!({"conditions": [{"type": "Accomplished", "status": "True"}]});
    for (existing, expected) in [(vec![], true), (vec![workflow(&done)], false)] {
        let mut chaos = vec![object(kill_before.clone())];
        chaos.extend(existing);
        let new = (User::named("jane"), workflow(&Value::Null));
        let verdict = judge_with_limits(&world(&chaos), &json!({"minInterval": "10m"}), new);
        let mut reasons = verdict.violations.iter().map(Violation::reason_name);
        let violated = reasons.any(|it| it == "IntervalTooShort");
        assert_eq!(violated, expected, "{}", verdict.explain());
    }
}

#[test]
fn finished_experiment_counts_for_min_interval() {
    let often = run("second", "often");
    let other = run("second", "other");
    let rows = [
        ("2026-11-21T09:55:00Z", TOOL, &other, Some("5m")),
        ("2026-11-21T09:55:00Z", "jane", &often, Some("5m")),
        // The interval between two runs of one Schedule was judged with the Schedule.
        ("2026-11-21T09:55:00Z", TOOL, &often, None),
        // Each run of a Schedule is judged when it is created.
        ("2026-11-21T09:55:00Z", "jane", &nightly(), None),
        // Timestamps have a resolution of one second, and tools do not start exactly on time.
        ("2026-11-21T09:50:06Z", TOOL, &other, Some("9m54s")),
        ("2026-11-21T09:50:05Z", TOOL, &other, None),
        ("2026-11-21T09:40:00Z", "jane", &other, None),
    ];
    for (at, user, new, expected) in rows {
        let limits = json!({"minInterval": "10m"});
        let new = (User::named(user), object(new.clone()));
        let verdict = judge_with_limits(&world(&[finished_kill(at)]), &limits, new);
        let measured = verdict.violations.iter().map(|it| it.measured.as_str());
        let measured: Vec<&str> = measured.collect();
        let expected: Vec<&str> = expected.into_iter().collect();
        assert_eq!(measured, expected, "{at} {user}: {}", verdict.explain());
    }
}

#[test]
fn reactivated_engine_must_wait_after_its_own_last_run() {
    let engine = |state: &str, created: &str| {
        object(json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
            "metadata": {"name": "cut", "namespace": "shop", "creationTimestamp": created},
            "spec": {"engineState": state, "experiments": [{"name": "pod-network-loss"}],
                "appinfo": {"appns": "shop", "applabel": "app=web", "appkind": "statefulset"}},
            "status": {"engineStatus": "completed"}}))
    };
    let policies = PolicySet::compile(&[policy(&json!({"minInterval": "10m"}))]).unwrap();
    let now = "2026-11-21T10:00:00Z".parse().unwrap();
    let rows =
        [("2026-11-21T09:55:00Z", Decision::Deny), ("2026-11-21T09:45:00Z", Decision::Allow)];
    for (created, expected) in rows {
        let stopped = engine("stop", created);
        let again = Request {
            operation: Operation::Update,
            old_object: Some(stopped.clone()),
            ..Request::create(engine("active", created), User::named("jane"))
        };
        let verdict = judge(&world(&[stopped]), &policies, &again, now);
        assert_eq!(verdict.decision, expected, "{}", verdict.explain());
    }
}
