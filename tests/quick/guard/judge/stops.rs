//! Verdicts during an EmergencyStop, and next to chaos that has finished or is paused.

use firebreak::base::request::{Operation, Request, User};
use firebreak::chaos::Recognition;
use firebreak::guard::judge::{Decision, judge};
use firebreak::guard::policy::{Enforcement, PolicySet};
use firebreak::model::inventory::Inventory;
use serde_json::{Value, json};

use crate::support::objects::{merged, object};
use crate::support::world::World;

const MESH: &str = "chaos-mesh.org/v1alpha1";
const LITMUS: &str = "litmuschaos.io/v1alpha1";
const ARGO: &str = "argoproj.io/v1alpha1";
const MESH_CONTROLLER: &str = "system:serviceaccount:chaos-mesh:chaos-controller-manager";
const KUBE_CONTROLLER: &str = "system:kube-controller-manager";
const STOPPED: [&str; 1] = ["EmergencyStop"];
const ALLOWED: [&str; 0] = [];

fn with_metadata(base: &Value, metadata: &Value) -> Value {
    merged(base.clone(), &json!({"metadata": metadata}))
}

fn with_spec(base: &Value, spec: &Value) -> Value {
    merged(base.clone(), &json!({"spec": spec}))
}

fn resource(api_version: &str, kind: &str, spec: &Value) -> Value {
    json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": "a", "namespace": "db"}, "spec": spec})
}

fn own_resource(kind: &str, spec: &Value) -> Value {
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": kind, "metadata": {"name": "p"}, "spec": spec})
}

fn labelled(base: &Value) -> Value {
    with_metadata(base, &json!({"labels": {"chaos-experiment": "drill"}}))
}

fn paused(base: &Value) -> Value {
    with_metadata(base, &json!({"annotations": {"experiment.chaos-mesh.org/pause": "true"}}))
}

fn owned(base: &Value, api_version: &str, kind: &str, name: &str) -> Value {
    let owner = json!({"apiVersion": api_version, "kind": kind, "name": name, "controller": true});
    with_metadata(base, &json!({"ownerReferences": [owner]}))
}

fn pod() -> Value {
    resource("v1", "Pod", &json!({"containers": [{"name": "main", "image": "example/task"}]}))
}

/// Builds a member of the database `db/pg`. The primary is `pg-0`.
fn member(index: u32) -> Value {
    let role = if index == 0 { "primary" } else { "replica" };
    let patch = json!({"metadata": {"name": format!("pg-{index}"), "labels": {"app": "pg", "role": role}},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
    owned(&merged(pod(), &patch), "apps/v1", "StatefulSet", "pg")
}

/// Builds an inventory with the database, the empty namespace `shop` and these objects.
fn world(others: &[Value]) -> Inventory {
    let namespace = |name: &str| json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": {"team": name}}});
    let spec = json!({"replicas": 3, "selector": {"matchLabels": {"app": "pg"}}});
    let metadata = json!({"name": "pg", "annotations":
        {"firebreak.dev/database": "postgresql", "firebreak.dev/role-label": "role=primary"}});
    let set = with_metadata(&resource("apps/v1", "StatefulSet", &spec), &metadata);
    let base = [namespace("db"), namespace("shop"), set, member(0), member(1), member(2)];
    World::new([&base, others].concat()).live_inventory()
}

fn policies(rules: &[Value]) -> PolicySet {
    World::new(rules.to_vec()).policies()
}

fn database_policy() -> Value {
    let limits = json!({"maxConcurrent": 1, "database": {"primary": "Never"}});
    own_resource("BlastRadiusPolicy", &json!({"limits": limits}))
}

/// Returns the reasons for which a request is denied at 10:00.
fn denial(world: &Inventory, policies: &PolicySet, request: &Request) -> Vec<String> {
    let verdict = judge(world, policies, request, "2026-11-21T10:00:00Z".parse().unwrap());
    let denying = verdict.enforced(Enforcement::Deny);
    let reasons: Vec<_> = denying.map(|it| it.reason_name().to_owned()).collect();
    assert_eq!(verdict.decision == Decision::Deny, !reasons.is_empty());
    reasons
}

fn stopped_world() -> Inventory {
    world(&[own_resource("EmergencyStop", &json!({}))])
}

/// Returns the reasons for a denial during a stop, without any policy.
fn during_stop(request: &Request) -> Vec<String> {
    denial(&stopped_world(), &policies(&[]), request)
}

fn create(user: &str, new: &Value) -> Request {
    Request::create(object(new.clone()), User::named(user))
}

fn update(user: &str, old: &Value, new: &Value) -> Request {
    Request {
        operation: Operation::Update,
        old_object: Some(object(old.clone())),
        ..create(user, new)
    }
}

fn delete(old: &Value) -> Request {
    Request { operation: Operation::Delete, object: None, ..update("jane", old, old) }
}

fn failure() -> Value {
    let spec = json!({"action": "pod-failure", "mode": "one", "duration": "10m",
        "selector": {"namespaces": ["db"], "labelSelectors": {"role": "replica"}}});
    resource(MESH, "PodChaos", &spec)
}

fn kill() -> Value {
    with_spec(&failure(), &json!({"action": "pod-kill", "duration": null}))
}

fn recorded(chaos: &Value, pod: &str, phase: &str) -> Value {
    let desired = if phase == "Injected" { "Run" } else { "Stop" };
    let record = json!({"id": format!("db/{pod}"), "selectorKey": ".", "phase": phase});
    let experiment = json!({"desiredPhase": desired, "containerRecords": [record]});
    merged(chaos.clone(), &json!({"status": {"experiment": experiment}}))
}

fn schedule() -> Value {
    let spec = json!({"schedule": "0 * * * *", "type": "PodChaos", "concurrencyPolicy": "Forbid",
        "podChaos": failure()["spec"]});
    resource(MESH, "Schedule", &spec)
}

fn workflow() -> Value {
    let step = json!({"name": "kill", "templateType": "PodChaos", "deadline": "20s", "podChaos": kill()["spec"]});
    resource(MESH, "Workflow", &json!({"entry": "kill", "templates": [step]}))
}

fn engine() -> Value {
    let spec = json!({"engineState": "active", "experiments": [{"name": "pod-delete"}],
        "appinfo": {"appns": "db", "applabel": "role=replica", "appkind": "statefulset"}});
    resource(LITMUS, "ChaosEngine", &spec)
}

fn chaos_schedule() -> Value {
    let spec = json!({"scheduleState": "active", "schedule": {"now": true}, "engineTemplateSpec": engine()["spec"]});
    resource(LITMUS, "ChaosSchedule", &spec)
}

fn job() -> Value {
    let pod = with_spec(&pod(), &json!({"restartPolicy": "Never"}));
    resource("batch/v1", "Job", &json!({"template": {"spec": pod["spec"]}}))
}

fn cron_job() -> Value {
    let spec = json!({"schedule": "0 * * * *", "jobTemplate": {"spec": job()["spec"]}});
    resource("batch/v1", "CronJob", &spec)
}

fn deployment(image: &str) -> Value {
    let spec = json!({"replicas": 2, "selector": {"matchLabels": {"app": "web"}}, "template": {
        "metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": image}]}}});
    resource("apps/v1", "Deployment", &spec)
}

fn chaoskube() -> Value {
    let mut chaoskube = deployment("ghcr.io/linki/chaoskube:v0.34.0");
    chaoskube["spec"]["template"]["spec"]["containers"][0]["args"] =
        json!(["--no-dry-run", "--interval=1h"]);
    chaoskube
}

fn network_policy() -> Value {
    let spec = json!({"podSelector": {"matchLabels": {"role": "replica"}}});
    resource("networking.k8s.io/v1", "NetworkPolicy", &spec)
}

fn argo(kind: &str) -> Value {
    let step = json!({"name": "main", "resource": {"action": "create", "manifest": failure().to_string()}});
    resource(ARGO, kind, &json!({"entrypoint": "main", "templates": [step]}))
}

fn cron_workflow() -> Value {
    let spec = json!({"schedule": "0 * * * *", "workflowSpec": argo("Workflow")["spec"]});
    resource(ARGO, "CronWorkflow", &spec)
}

/// Returns chaos of every tool.
fn all_chaos() -> Vec<Value> {
    let matchers =
        json!([{"name": "namespace", "value": ["db"]}, {"name": "names", "value": ["pg-1"]}]);
    let blade = json!({"experiments": [{"scope": "pod", "target": "pod", "action": "delete", "matchers": matchers}]});
    vec![
        failure(),
        kill(),
        paused(&kill()),
        schedule(),
        workflow(),
        engine(),
        chaos_schedule(),
        resource("chaosblade.io/v1alpha1", "ChaosBlade", &blade),
        argo("Workflow"),
        cron_workflow(),
        chaoskube(),
        labelled(&network_policy()),
        labelled(&job()),
        labelled(&cron_job()),
    ]
}

/// Returns chaos objects in their active and their stopped state.
fn switches() -> Vec<(Value, Value)> {
    let set = |active: Value, spec: &Value| (active.clone(), with_spec(&active, spec));
    let suspend = json!({"suspend": true});
    vec![
        (failure(), paused(&failure())),
        (schedule(), paused(&schedule())),
        set(engine(), &json!({"engineState": "stop"})),
        set(chaos_schedule(), &json!({"scheduleState": "halt"})),
        set(argo("Workflow"), &suspend),
        set(cron_workflow(), &suspend),
        set(labelled(&job()), &suspend),
        set(labelled(&cron_job()), &suspend),
        set(chaoskube(), &json!({"replicas": 0})),
    ]
}

#[test]
fn stop_denies_new_chaos_whatever_the_policies_and_exemptions() {
    let audit = with_spec(&database_policy(), &json!({"enforcement": "Audit"}));
    let exemption = json!({"reason": "drill", "approvedBy": "dba", "policies": ["p"], "permits": ["EmergencyStop"],
        "objects": {"namespaces": ["db"]}, "from": "2026-11-21T09:00:00Z", "until": "2026-11-21T18:00:00Z"});
    let exempted = [database_policy(), own_resource("Exemption", &exemption)].map(object);
    let world = stopped_world();
    for policies in [policies(&[]), policies(&[audit]), PolicySet::in_force(&exempted)] {
        for chaos in all_chaos() {
            let reasons = denial(&world, &policies, &create("jane", &chaos));
            assert_eq!(reasons.first().map(String::as_str), Some("EmergencyStop"), "{chaos}");
        }
    }
}

#[test]
fn stop_denies_the_runs_that_controllers_create() {
    let world = world(&[own_resource("EmergencyStop", &json!({})), labelled(&cron_job())]);
    for (user, run) in [
        (MESH_CONTROLLER, owned(&kill(), MESH, "Schedule", "a")),
        (MESH_CONTROLLER, owned(&kill(), MESH, "WorkflowNode", "a")),
        (KUBE_CONTROLLER, owned(&job(), "batch/v1", "CronJob", "a")),
    ] {
        assert_eq!(denial(&world, &policies(&[]), &create(user, &run)), STOPPED, "{run}");
    }
}

#[test]
fn stop_denies_resuming_and_allows_stopping() {
    for (active, stopped) in switches() {
        assert_eq!(during_stop(&update("jane", &stopped, &active)), STOPPED, "{active}");
        assert_eq!(during_stop(&update("jane", &active, &stopped)), ALLOWED, "{stopped}");
    }
}

#[test]
fn stop_allows_annotating_and_deleting_chaos() {
    for chaos in all_chaos() {
        let annotations = json!({"annotations": {"workflow.chaos-mesh.org/abort": "true"}});
        let annotated = with_metadata(&chaos, &annotations);
        assert_eq!(during_stop(&update("jane", &chaos, &annotated)), ALLOWED, "{chaos}");
        assert_eq!(during_stop(&delete(&chaos)), ALLOWED, "{chaos}");
    }
}

#[test]
fn scoped_stop_denies_chaos_by_its_targets() {
    let namespaces = |team: &str| json!({"namespaces": {"matchLabels": {"team": team}}});
    let database =
        |name: &str| json!({"database": {"kind": "StatefulSet", "namespace": "db", "name": name}});
    let from_shop = with_metadata(&failure(), &json!({"namespace": "shop"}));
    let unknown = with_spec(&engine(), &json!({"experiments": [{"name": "home-made"}]}));
    let unreadable = with_spec(&failure(), &json!({"mode": "unknown"}));
    for (scope, is_covered) in [
        (namespaces("db"), true),
        (namespaces("shop"), false),
        (database("pg"), true),
        (database("other"), false),
        (merged(database("pg"), &namespaces("shop")), false),
    ] {
        let world = world(&[own_resource("EmergencyStop", &json!({"scope": scope}))]);
        let is_stopped = |chaos: &Value| {
            let reasons = denial(&world, &policies(&[]), &create("jane", chaos));
            reasons.iter().any(|it| it == "EmergencyStop")
        };
        for chaos in [&failure(), &from_shop, &schedule(), &engine()] {
            assert_eq!(is_stopped(chaos), is_covered, "{scope}: {chaos}");
        }
        assert!(is_stopped(&unknown) && is_stopped(&unreadable), "{scope}");
    }
}

#[test]
fn labelled_program_without_a_known_fault_is_in_every_scope() {
    // With a role binding in the cluster, the program's account is known to have no permissions.
    let binding = json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
        "metadata": {"name": "admins"}, "roleRef": {"kind": "ClusterRole", "name": "admin"}, "subjects": []});
    let database = json!({"database": {"kind": "StatefulSet", "namespace": "db", "name": "pg"}});

    for spec in [json!({}), json!({"scope": database})] {
        let world = world(&[own_resource("EmergencyStop", &spec), binding.clone()]);
        for program in [pod(), job(), cron_job()] {
            let request = create("jane", &labelled(&program));
            assert_eq!(denial(&world, &policies(&[]), &request), STOPPED, "{spec}: {program}");
        }
    }
}

#[test]
fn stop_allows_the_bookkeeping_of_controllers() {
    let injected = recorded(&failure(), "pg-1", "Injected");
    let finalizer = json!({"finalizers": ["chaos-mesh/records"]});
    for (old, new) in [
        (kill(), recorded(&kill(), "pg-1", "Injected")),
        (failure(), with_metadata(&failure(), &finalizer)),
        (paused(&injected), paused(&recorded(&failure(), "pg-1", "Not Injected"))),
    ] {
        assert_eq!(during_stop(&update(MESH_CONTROLLER, &old, &new)), ALLOWED, "{new}");
    }
}

/// Chaos Mesh kills another pod each time that it fails to save the record of a kill.
#[test]
fn stop_allows_a_looping_controller_to_save_its_records() {
    let policies = policies(&[]).with_recognition(Recognition::Looping);
    let saved = recorded(&kill(), "pg-1", "Injected");
    let request = update("system:serviceaccount:tools:renamed", &kill(), &saved);
    assert_eq!(denial(&world(&[]), &policies, &request), ALLOWED);
    assert_eq!(denial(&stopped_world(), &policies, &request), ALLOWED);
}

#[test]
fn stop_allows_ordinary_work_and_templates() {
    let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"}, "spec": {}});
    let victim = |image: &str| {
        let labels = json!({"kube-monkey/enabled": "enabled", "kube-monkey/identifier": "web",
            "kube-monkey/mtbf": "2", "kube-monkey/kill-mode": "fixed", "kube-monkey/kill-value": "1"});
        with_metadata(&deployment(image), &json!({"labels": labels}))
    };
    let definition = json!({"definition": {"image": "litmuschaos/go-runner:3.20.0", "command": ["/bin/bash"],
        "args": ["-c", "./experiments -name pod-delete"]}});
    let created = [
        pod(),
        job(),
        cron_job(),
        deployment("nginx"),
        network_policy(),
        labelled(&argo("WorkflowTemplate")),
        resource(LITMUS, "ChaosExperiment", &definition),
    ];
    let others = [
        delete(&member(1)),
        Request { subresource: "eviction".to_owned(), ..create("jane", &member(1)) },
        update("jane", &node, &with_spec(&node, &json!({"unschedulable": true}))),
        update("jane", &deployment("web:1"), &deployment("web:2")),
        update("jane", &victim("web:1"), &victim("web:2")),
        create(KUBE_CONTROLLER, &labelled(&member(3))),
        create(KUBE_CONTROLLER, &labelled(&owned(&pod(), "apps/v1", "ReplicaSet", "web"))),
    ];
    for request in created.iter().map(|it| create("jane", it)).chain(others) {
        assert_eq!(during_stop(&request), ALLOWED, "{request:?}");
    }
}

#[test]
fn workflow_blocks_its_database_only_while_it_runs() {
    let with_condition = |base: &Value, name: &str| {
        merged(base.clone(), &json!({"status": {"conditions": [{"type": name, "status": "True"}]}}))
    };
    let spec = json!({"type": "PodChaos", "templateName": "kill", "workflowName": "a", "podChaos": kill()["spec"],
        "startTime": "2026-11-21T09:59:50Z", "deadline": "2026-11-21T10:00:10Z"});
    let node = owned(&resource(MESH, "WorkflowNode", &spec), MESH, "Workflow", "a");
    let node = with_metadata(&node, &json!({"labels": {"chaos-mesh.org/workflow": "a"}}));
    let next = create("jane", &with_metadata(&failure(), &json!({"name": "next"})));
    for (of_workflow, of_node, expected) in [
        ("Scheduled", "ChaosInjected", Some("ConcurrencyExceeded")),
        ("Scheduled", "DeadlineExceed", Some("ConcurrencyExceeded")),
        ("Accomplished", "DeadlineExceed", None),
        ("Accomplished", "Aborted", None),
        ("Accomplished", "ChaosInjected", None),
    ] {
        let world =
            world(&[with_condition(&workflow(), of_workflow), with_condition(&node, of_node)]);
        let reasons = denial(&world, &policies(&[database_policy()]), &next);
        assert_eq!(reasons, expected.as_slice(), "{of_workflow} {of_node}");
    }
}

#[test]
fn resumed_schedule_is_judged_by_the_records_of_its_paused_runs() {
    let request = update("jane", &paused(&schedule()), &schedule());
    for (parent, pod, created, expected) in [
        ("a", "pg-0", "09:55", Some("PrimaryAtRisk")),
        ("a", "pg-0", "09:45", None),
        ("a", "pg-1", "09:55", None),
        ("other", "pg-0", "09:55", None),
    ] {
        let metadata = json!({"name": "run", "labels": {"managed-by": parent},
            "creationTimestamp": format!("2026-11-21T{created}:00Z")});
        let run = paused(&recorded(&failure(), pod, "Not Injected"));
        let run = owned(&with_metadata(&run, &metadata), MESH, "Schedule", parent);
        let world = world(&[paused(&schedule()), run]);
        let reasons = denial(&world, &policies(&[database_policy()]), &request);
        assert_eq!(reasons, expected.as_slice(), "{parent} {pod} {created}");
    }
}

#[test]
fn stop_names_a_database_by_its_profile_resource_or_workload() {
    let profile = json!({"members": {"matchLabels": {"app": "tally"}}, "groupBy": ["cluster"],
        "resource": {"group": "example.com", "kind": "Tally"}});
    let profile = own_resource("DatabaseProfile", &profile);
    let profile = with_metadata(&profile, &json!({"name": "tally.v2"}));
    let member = |set: &str| {
        let labels = json!({"app": "tally", "cluster": "ledger"});
        let metadata = json!({"name": format!("{set}-0"), "labels": labels});
        owned(&with_metadata(&member(1), &metadata), "apps/v1", "StatefulSet", set)
    };
    let kill = json!({"action": "pod-kill", "mode": "all", "selector": {"pods": {"db": ["a-0"]}}});
    let request = create("dev", &resource(MESH, "PodChaos", &kill));
    for (kind, name, expected) in [
        ("tally.v2", "ledger", &STOPPED[..]),
        ("Tally.example.com", "ledger", &STOPPED),
        ("StatefulSet", "b", &STOPPED),
        ("tally.v2", "other", &ALLOWED),
        ("tally", "ledger", &ALLOWED),
    ] {
        let scope = json!({"scope": {"database": {"kind": kind, "namespace": "db", "name": name}}});
        let stop = own_resource("EmergencyStop", &scope);
        let world = world(&[profile.clone(), member("a"), member("b"), stop]);
        let reasons = denial(&world, &policies(&[]), &request);
        assert_eq!(reasons, expected, "{kind} {name}");
    }
}

/// Its pods go on deleting until Litmus' operator has removed them.
#[test]
fn stopped_engine_may_not_delete_members() {
    let env = json!([{"name": "TARGET_PODS", "value": "pg-1"}]);
    let spec = json!({"engineState": "active", "chaosServiceAccount": "litmus-admin",
        "appinfo": {"appns": "db", "applabel": "app=pg", "appkind": "statefulset"},
        "experiments": [{"name": "pod-delete", "spec": {"components": {"env": env}}}]});
    let running = json!({"status": {"engineStatus": "initialized"}});
    let engine = merged(resource(LITMUS, "ChaosEngine", &spec), &running);
    let deletion = Request {
        user: User::named("system:serviceaccount:db:litmus-admin"),
        ..delete(&member(1))
    };
    for (state, expected) in [("active", &ALLOWED[..]), ("stop", &STOPPED)] {
        let world = world(&[with_spec(&engine, &json!({"engineState": state}))]);
        assert_eq!(denial(&world, &policies(&[]), &deletion), expected, "{state}");
    }
}
