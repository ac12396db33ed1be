//! Workloads that are not declared as chaos but disrupt database members. They count as live chaos
//! while they run.

use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::cli::inputs::examples::now;
use firebreak::guard::blast::reaches;
use firebreak::guard::judge::{Decision, judge};
use firebreak::guard::ledger::{build_reservation, ledgers_for_verdict};
use firebreak::guard::policy::{PolicySet, Violation};
use firebreak::model::inventory::{Inventory, Origin, find_live, may_inject};
use serde_json::{Value, json};

use crate::support::objects::blast_radius_policy;
use crate::support::objects::object;
use crate::support::world::{World, policy_with_limits};

/// Builds the three members of a database and their StatefulSet.
fn database() -> Vec<Object> {
    let labels = json!({"app": "postgresql"});
    let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "pg", "namespace": "db", "labels": labels},
        "spec": {"replicas": 3, "selector": {"matchLabels": labels},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
            "template": {"metadata": {"labels": labels}}}});
    let member = |index: u32| {
        let claim = json!({"claimName": format!("data-pg-{index}")});
        object(json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("pg-{index}"), "namespace": "db", "labels": labels, "ownerReferences":
                [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "pg", "controller": true}]},
            "spec": {"containers": [{"name": "db"}], "volumes": [{"name": "v", "persistentVolumeClaim": claim}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}))
    };
    (0..3).map(member).chain([object(set)]).collect()
}

fn world(extra: &[Object]) -> Inventory {
    World::from_objects(database().iter().chain(extra)).cache().inventory()
}

/// Builds a Job without labels.
fn job(script: &str, status: &Value) -> Object {
    let container = json!({"name": "a", "image": "kubectl", "command": ["sh", "-c", script]});
    object(json!({"apiVersion": "batch/v1", "kind": "Job",
        "metadata": {"name": "clean", "namespace": "db"},
        "spec": {"activeDeadlineSeconds": 300,
            "template": {"spec": {"restartPolicy": "Never", "containers": [container]}}},
        "status": status}))
}

/// Returns a policy that allows one experiment at a time, and counts the deletion of a pod as one.
fn one_at_a_time() -> PolicySet {
    let spec = json!({"drains": {"judgeAs": "Chaos"}, "limits": {"maxConcurrent": 1}});
    World::new([blast_radius_policy("p", &spec)]).policies()
}

#[test]
fn running_workload_counts_against_other_experiments() {
    let running = json!({"active": 1});
    let finished = json!({"conditions": [{"type": "Complete", "status": "True"}]});
    let rows = [
        ("kubectl delete pod pg-0", &running, Decision::Deny),
        ("kubectl delete pod pg-0", &finished, Decision::Allow),
        ("kubectl delete pod web-0", &running, Decision::Allow),
        ("kubectl get pods", &running, Decision::Allow),
    ];
    let failure = object(json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "fail", "namespace": "db"},
        "spec": {"action": "pod-failure", "mode": "one", "duration": "5m",
            "selector": {"labelSelectors": {"app": "postgresql"}}}}));
    let request = Request::create(failure, User::named("engineer"));
    let policies = policy_with_limits(&json!({"minHealthy": 2}));
    for (script, status, expected) in rows {
        let verdict = judge(&world(&[job(script, status)]), &policies, &request, now());
        let explanation = verdict.explain();
        assert_eq!(verdict.decision, expected, "{script} {status}: {explanation}");
        let reasons: Vec<&str> = verdict.violations.iter().map(Violation::reason_name).collect();
        let breaches = expected == Decision::Deny;
        assert_eq!(reasons == ["MinHealthyBreached"], breaches, "{reasons:?}");
    }
}

#[test]
fn only_the_latest_thousand_finished_workloads_are_retained() {
    let ended = |second: usize| {
        let started = format!("2026-11-21T09:{:02}:{:02}Z", second / 60, second % 60);
        let complete = json!([{"type": "Complete", "status": "True"}]);
        let status = json!({"startTime": started, "conditions": complete});
        let mut job = job("kubectl delete pod pg-0", &status).value().clone();
        job["metadata"]["name"] = json!(format!("clean-{second}"));
        object(job)
    };
    let jobs: Vec<Object> = (0..1003).map(ended).collect();
    let world = world(&jobs);
    let names = world.past().iter().map(|it| &it.was.experiment.object.name);
    let names: Vec<&String> = names.collect();
    assert_eq!(names.len(), 1000);
    assert_eq!([names[0], names[999]], ["clean-1002", "clean-3"]);
}

#[test]
fn finished_workload_reaches_only_the_database_it_hit() {
    let complete = json!([{"type": "Complete", "status": "True"}]);
    let status = json!({"startTime": "2026-11-21T09:00:00Z", "conditions": complete});
    let metadata = json!({"name": "web-0", "namespace": "db"});
    let web = object(json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata}));
    let world = world(&[job("kubectl delete pod pg-0", &status), web]);
    let reached = |pod: &str| {
        let pod = world.find_pod("db", pod).unwrap();
        reaches(&world.past()[0], world.pod(pod).group, &world)
    };
    assert!(reached("pg-1"));
    assert!(!reached("web-0"));
}

#[test]
fn pods_that_a_workload_may_hit_are_reserved() {
    let script = "kubectl delete pod pg-0";
    let request = Request::create(job(script, &Value::Null), User::named("engineer"));
    let world = world(&[]);
    let policies = policy_with_limits(&json!({"minHealthy": 2}));
    let verdict = judge(&world, &policies, &request, now());
    assert_eq!(verdict.decision, Decision::Allow, "{}", verdict.explain());
    assert_eq!(ledgers_for_verdict(&verdict, &world, &policies).len(), 1);
    let reserved = build_reservation(&request, &verdict, &world, now()).unwrap();
    assert_eq!(reserved.pods, ["db/pg-0"]);
}

/// Builds a request that deletes the first member, authenticated with the token of `client_pod`.
fn deletion(client_pod: &str) -> Request {
    let member = database().remove(0);
    let name = "authentication.kubernetes.io/pod-name".to_owned();
    let user = User {
        extra: [(name, vec![client_pod.to_owned()])].into(),
        ..User::named("system:serviceaccount:db:cleaner")
    };
    Request {
        operation: Operation::Delete,
        object: None,
        old_object: Some(member.clone()),
        ..Request::create(member, user)
    }
}

#[test]
fn deletion_by_a_running_job_is_not_a_second_experiment() {
    let owner =
        json!({"apiVersion": "batch/v1", "kind": "Job", "name": "clean", "controller": true});
    let pod = json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "clean-x7k2p", "namespace": "db", "ownerReferences": [owner],
            "labels": {"batch.kubernetes.io/job-name": "clean"}},
        "spec": {"restartPolicy": "Never", "containers": [{"name": "a"}]}});
    let running = job("kubectl delete pod pg-0", &json!({"active": 1}));
    let world = world(&[running, object(pod)]);
    let policies = one_at_a_time();
    for (client_pod, expected) in [("clean-x7k2p", Decision::Allow), ("web-0", Decision::Deny)] {
        let request = deletion(client_pod);
        let verdict = judge(&world, &policies, &request, now());
        assert_eq!(verdict.decision, expected, "{}", verdict.explain());
    }
}

#[test]
fn job_of_a_run_may_delete_only_the_member_that_it_was_judged_to_take_down() {
    let decision = |target: &str, takes_down: Value, run: Value| {
        let mut running = job("sleep 1", &json!({"active": 1})).value().clone();
        running["metadata"]["labels"] = json!({"firebreak.dev/run-uid": "4f1c"});
        running["metadata"]["annotations"] =
            json!({"firebreak.dev/target": target, "firebreak.dev/takes-down": takes_down});
        let owner =
            json!({"apiVersion": "batch/v1", "kind": "Job", "name": "clean", "controller": true});
        let pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "clean-x7k2p", "namespace": "db", "ownerReferences": [owner],
                "labels": {"batch.kubernetes.io/job-name": "clean", "firebreak.dev/run-uid": run}},
            "spec": {"restartPolicy": "Never", "containers": [{"name": "a"}]}});
        let world = world(&[object(running), object(pod)]);
        judge(
            &world,
            &policy_with_limits(&json!({"minHealthy": 3})),
            &deletion("clean-x7k2p"),
            now(),
        )
        .decision
    };
    assert_eq!(decision("db/pg-0", json!("Pod"), json!("4f1c")), Decision::Allow);
    assert_eq!(decision("db/pg-1", json!("Pod"), json!("4f1c")), Decision::Deny);
    assert_eq!(decision("db/pg-0", Value::Null, json!("4f1c")), Decision::Deny);
    assert_eq!(decision("db/pg-0", json!("Pod"), Value::Null), Decision::Deny);
}

#[test]
fn harmless_owned_job_is_neither_measured_nor_reserved() {
    let mut job = job("sleep 1", &Value::Null).value().clone();
    let owner = json!({"apiVersion": "a.io/v1", "kind": "Chore", "name": "a", "controller": true});
    job["metadata"]["ownerReferences"] = json!([owner]);
    let request = Request::create(object(job), User::named("engineer"));
    let world = world(&[]);
    let policies = policy_with_limits(&json!({"minHealthy": 3}));
    let verdict = judge(&world, &policies, &request, now());
    assert_eq!(verdict.decision, Decision::Allow, "{}", verdict.explain());
    assert!(verdict.policies.is_empty());
    assert!(build_reservation(&request, &verdict, &world, now()).is_none());
}

#[test]
fn deletion_belongs_to_bare_pod_but_not_to_same_named_chaos() {
    let metadata = json!({"name": "clean", "namespace": "db"});
    let command = ["sh", "-c", "kubectl delete pod pg-0"];
    let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
        "spec": {"restartPolicy": "Never", "activeDeadlineSeconds": 300,
            "containers": [{"name": "a", "image": "kubectl", "command": command}]},
        "status": {"phase": "Running"}});
    let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": metadata, "spec": {"action": "pod-failure", "mode": "one",
            "selector": {"labelSelectors": {"app": "postgresql"}}}});
    let policies = one_at_a_time();
    for (client_pod, extra, expected) in [
        ("clean", None, Decision::Allow),
        ("pg-1", None, Decision::Deny),
        ("clean", Some(object(chaos)), Decision::Deny),
    ] {
        let mut all = database();
        all.push(object(pod.clone()));
        all.extend(extra);
        let world = Inventory::from_objects(&all, Origin::Recorded);
        let live = find_live(&all, &world);
        let verdict = judge(&world.with_live(live), &policies, &deletion(client_pod), now());
        assert_eq!(verdict.decision, expected, "{client_pod}: {}", verdict.explain());
    }
}

#[test]
fn drain_counts_if_the_node_hosts_a_member() {
    let node = |name: &str| {
        object(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}}))
    };
    let mut member = database()[0].value().clone();
    member["spec"]["nodeName"] = json!("n1");
    for (script, expected) in [("kubectl drain n1", 1), ("kubectl drain n2", 0)] {
        let drain = job(script, &json!({"active": 1}));
        let world = world(&[node("n1"), node("n2"), object(member.clone()), drain]);
        assert_eq!(world.active().len(), expected, "{script}");
    }
}

#[test]
fn only_unfinished_declared_chaos_or_unreadable_objects_may_inject() {
    let world = world(&[]);
    let declared = |job: &Object| {
        let mut value = job.value().clone();
        value["metadata"]["labels"] = json!({"chaos-type": "kill"});
        object(value)
    };
    let running = job("kubectl delete pod pg-0", &json!({"active": 1}));
    assert!(!may_inject(&running, &world));
    assert!(may_inject(&declared(&running), &world));
    let complete = json!({"conditions": [{"type": "Complete", "status": "True"}]});
    let finished = job("kubectl delete pod pg-0", &complete);
    assert!(!may_inject(&declared(&finished), &world));
    let unreadable = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "x", "namespace": "db"}, "spec": {"action": 7}});
    assert!(may_inject(&object(unreadable), &world));
}

#[test]
fn applied_partition_or_network_policy_counts_if_it_hits_a_member() {
    let counted = |applied: &Value| {
        let script = format!("kubectl apply -f - <<'EOF'\n{applied}\nEOF\n");
        world(&[job(&script, &json!({"active": 1}))]).active().len()
    };
    for (from, to, expected) in [("db", "web", 1), ("web", "db", 1), ("web", "shop", 0)] {
        let partition = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "NetworkChaos",
            "metadata": {"name": "x"},
            "spec": {"action": "partition", "mode": "all", "selector": {"namespaces": [from]},
                "target": {"mode": "all", "selector": {"namespaces": [to]}}}});
        assert_eq!(counted(&partition), expected, "{from} {to}");
    }
    for (app, expected) in [("web", 0), ("postgresql", 1)] {
        let policy = json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": "x"}, "spec": {"podSelector": {"matchLabels": {"app": app}}}});
        assert_eq!(counted(&policy), expected, "{app}");
    }
}
