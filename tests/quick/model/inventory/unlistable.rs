//! Kinds that the API server serves but firebreak cannot list. Unknown state is treated as the
//! worst case.

use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::chaos;
use firebreak::cli::inputs::examples;
use firebreak::guard::judge::{Decision, judge};
use firebreak::guard::policy::{PolicySet, Reason};
use firebreak::model::inventory::{Inventory, watched_kinds};
use serde_json::{Value, json};

use super::assessed::{AssessedDatabase, LastBackup};
use crate::support::examples::{default_policies, example_objects};
use crate::support::objects::blast_radius_policy;
use crate::support::world::{LIST_ERROR, World, policy_with_limits, with_unlistable};

fn chaos(selector: &Value) -> Request {
    let chaos = json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "x", "namespace": "chaos"},
        "spec": {"action": "pod-failure", "mode": "one", "duration": "1m", "selector": selector}
    });
    Request::create(Object::new(chaos).unwrap(), User::named("engineer"))
}

#[test]
fn unlistable_kind_never_blocks_the_eviction_of_a_healthy_replica() {
    let mut world = example_objects();
    let owner = json!({"apiVersion": "mongodbcommunity.mongodb.com/v1", "kind": "MongoDBCommunity", "name": "docs", "controller": true});
    for index in 0..3 {
        let metadata = json!({"name": format!("docs-{index}"), "namespace": "databases", "labels": {"app": "docs"}, "ownerReferences": [owner]});
        let status =
            json!({"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]});
        world.push(
            Object::new(
                json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "status": status}),
            )
            .unwrap(),
        );
    }
    let cluster = World::from_objects(&world).cache();
    let set =
        policy_with_limits(&json!({"respectBudgets": true, "database": {"state": "Healthy"}}));
    let evict = |inventory: &Inventory, name: &str| {
        let eviction = json!({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name, "namespace": "databases"}});
        let request = Request::create(Object::new(eviction).unwrap(), User::named("engineer"));
        judge(
            inventory,
            &set,
            &Request { subresource: "eviction".to_owned(), ..request },
            examples::now(),
        )
    };
    for kind in watched_kinds() {
        let unknown = with_unlistable(&cluster, kind.group, kind.kind);
        for replica in ["pg-eu-2", "docs-2"] {
            let verdict = evict(&unknown, replica);
            assert_ne!(
                verdict.decision,
                Decision::Deny,
                "{replica} without {kind:?}: {:?}",
                verdict.violations
            );
        }
        assert_eq!(
            evict(&unknown, "pg-eu-1").decision,
            Decision::Deny,
            "the primary without {kind:?}"
        );
    }
    let unknown = with_unlistable(&cluster, "mongodbcommunity.mongodb.com", "MongoDBCommunity");
    assert!(
        evict(&unknown, "docs-2")
            .warnings
            .iter()
            .any(|warning| warning.plain().contains("firebreak doctor"))
    );
}

#[test]
fn unlistable_target_or_chaos_kind_makes_inventory_unavailable() {
    let cluster = World::example().cache();
    let api = json!({"namespaces": ["pake-api"], "labelSelectors": {"app": "pake-api"}});
    for (group, kind) in [
        ("", "Pod"),
        ("", "Namespace"),
        ("", "Service"),
        ("apps", "ReplicaSet"),
        ("pxc.percona.com", "PerconaXtraDBCluster"),
        ("chaos-mesh.org", "PodChaos"),
        ("chaos-mesh.org", "NewChaos"),
        ("litmuschaos.io", "ChaosEngine"),
        ("networking.k8s.io", "NetworkPolicy"),
    ] {
        let inventory = with_unlistable(&cluster, group, kind);
        let verdict = judge(&inventory, &default_policies(), &chaos(&api), examples::now());
        let violation = &verdict.violations[0];
        assert_eq!(violation.reason, Reason::InventoryUnavailable, "{kind}");
        for expected in [kind, LIST_ERROR, "list", "watch"] {
            assert!(violation.message.contains(expected), "{}", violation.message);
        }
    }
}

#[test]
fn unlistable_pdbs_violate_respect_budgets() {
    let cluster = World::example().cache();
    let inventory = with_unlistable(&cluster, "policy", "PodDisruptionBudget");
    let request = chaos(&json!({"namespaces": ["pake-api"]}));
    let verdict =
        |limits| judge(&inventory, &policy_with_limits(&limits), &request, examples::now());
    let found = verdict(json!({"respectBudgets": true}));
    assert_eq!(found.violations[0].reason, Reason::BudgetExceeded);
    let message = &found.violations[0].message;
    assert!(message.contains("PodDisruptionBudget") && message.contains(LIST_ERROR), "{message}");
    assert_eq!(verdict(json!({"maxPods": 9})).decision, Decision::Allow);
}

#[test]
fn unlistable_backup_kind_makes_backup_unknown_and_database_busy() {
    let cluster = World::example().cache();
    let known = cluster.inventory();
    let database = |inventory: &Inventory, kind: &str| {
        let mut groups = inventory.groups().map(|it| it.1);
        let found = groups.find(|it| it.kind == kind).unwrap();
        AssessedDatabase::new(inventory, found)
    };
    let pxc = "PerconaXtraDBCluster";
    assert!(matches!(database(&known, pxc).backup, LastBackup::At(_)));
    for (kind, concerned, spared) in [
        ("PerconaXtraDBClusterBackup", pxc, "Cluster"),
        ("PerconaXtraDBClusterRestore", pxc, "Cluster"),
    ] {
        let unknown = with_unlistable(&cluster, "pxc.percona.com", kind);
        let found = database(&unknown, concerned);
        assert!(matches!(&found.backup, LastBackup::Unknown(why) if why.contains(kind)));
        assert_eq!(found.point_in_time, None);
        assert!(found.busy.is_some());
        assert_eq!(database(&unknown, spared), database(&known, spared));
    }
    let unknown = with_unlistable(&cluster, "velero.io", "Backup");
    assert_eq!(database(&unknown, pxc), database(&known, pxc));
    let plain = |inventory: &Inventory| database(inventory, "StatefulSet").backup;
    assert_ne!(plain(&unknown), plain(&known));
}

#[test]
fn unlistable_rbac_means_any_permission_is_assumed() {
    let role = json!({
        "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole",
        "metadata": {"name": "none"}, "rules": []
    });
    let binding = |kind: &str, namespace: &str| {
        json!({
            "apiVersion": "rbac.authorization.k8s.io/v1", "kind": kind,
            "metadata": {"name": "none", "namespace": namespace},
            "roleRef": {"kind": "ClusterRole", "name": "none"},
            "subjects": [{"kind": "ServiceAccount", "name": "runner", "namespace": "web"}]
        })
    };
    let mut objects = example_objects();
    let more = [role, binding("RoleBinding", "web"), binding("ClusterRoleBinding", "")];
    objects.extend(more.map(|it| Object::new(it).unwrap()));
    let cluster = World::from_objects(&objects).cache();
    let job = Object::new(json!({
        "apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "x", "namespace": "web"},
        "spec": {"template": {"metadata": {"labels": {"chaos-type": "kill"}}, "spec": {
            "serviceAccountName": "runner",
            "containers": [{"name": "main", "image": "kubectl",
                "command": ["sh", "-c", "kubectl delete pod $(cat target) -n percona"]}]
        }}}
    }))
    .unwrap();
    let read = |inventory: &Inventory| {
        let read = chaos::read(&job, inventory.referenced_objects()).unwrap();
        read.map_or(0, |it| it.faults.len())
    };
    let known = read(&cluster.inventory());
    for kind in ["ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"] {
        let unknown = with_unlistable(&cluster, "rbac.authorization.k8s.io", kind);
        assert_eq!(unknown.unavailable(), None);
        assert!(!unknown.referenced_objects().knows(("rbac.authorization.k8s.io", "RoleBinding")));
        assert!(read(&unknown) >= known.max(1), "{kind}");
    }
}

#[test]
fn inventory_recovers_when_a_kind_becomes_listable() {
    let mut cluster = World::example().cache();
    cluster.set_list_error("", "Pod", Some(LIST_ERROR.to_owned()));
    assert!(cluster.inventory().unavailable().is_some());
    cluster.set_list_error("", "Pod", None);
    assert_eq!(cluster.inventory().unavailable(), None);
}

/// Builds a pod with one container, and a PVC volume that the container may mount.
fn pod(container: &Value) -> Value {
    json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "x", "namespace": "web", "labels": {"chaosUID": "x"}},
        "spec": {"restartPolicy": "Never", "containers": [container],
            "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}})
}

#[test]
fn ordinary_workloads_are_allowed_while_inventory_is_stale() {
    const REPLICAS: &str = "system:serviceaccount:kube-system:replicaset-controller";
    const JOBS: &str = "system:serviceaccount:kube-system:job-controller";
    let web_pod = pod(&json!({"name": "web", "image": "nginx"}));
    let deployment = json!({"apiVersion": "apps/v1", "kind": "Deployment",
        "metadata": {"name": "web", "namespace": "web"},
        "spec": {"replicas": 2, "template": {"spec": web_pod["spec"]}}});
    let writing_pod = pod(&json!({"name": "dump", "image": "dump",
        "volumeMounts": [{"name": "data", "mountPath": "/data"}]}));
    let killing_pod = pod(&json!({"name": "kill", "image": "kubectl",
        "command": ["sh", "-c", "kubectl delete pod pg-0 -n db"]}));
    let litmus_pod = pod(&json!({"name": "fault", "image": "litmuschaos/go-runner:3.0.0"}));
    let inventory = Inventory::new_unavailable("pods was last seen 5m ago");
    let policies = policy_with_limits(&json!({"minHealthy": 1}));
    for (user, object, expected) in [
        (REPLICAS, &web_pod, Decision::Allow),
        ("jane", &deployment, Decision::Allow),
        (JOBS, &writing_pod, Decision::Allow),
        ("jane", &writing_pod, Decision::Allow),
        (JOBS, &killing_pod, Decision::Allow),
        ("jane", &litmus_pod, Decision::Deny),
    ] {
        let request = Request::create(Object::new(object.clone()).unwrap(), User::named(user));
        let verdict = judge(&inventory, &policies, &request, examples::now());
        assert_eq!(verdict.decision, expected, "{user}: {object}");
    }
}

#[test]
fn stale_inventory_allows_updates_unless_they_add_chaos() {
    let deployment = |container: Value| {
        let value = json!({"apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": {"name": "web", "namespace": "web"},
            "spec": {"replicas": 2, "template": {"spec": {"containers": [container]}}}});
        Object::new(value).unwrap()
    };
    let nginx = |version: u8| json!({"name": "web", "image": format!("nginx:{version}")});
    let stress = json!({"name": "web", "image": "stress-ng", "args": ["--vm", "4"]});
    let inventory = Inventory::new_unavailable("pods was last seen 5m ago");
    let policies = policy_with_limits(&json!({"minHealthy": 1}));
    for (container, expected) in [(nginx(2), Decision::Allow), (stress, Decision::Deny)] {
        let request = Request {
            operation: Operation::Update,
            old_object: Some(deployment(nginx(1))),
            ..Request::create(deployment(container), User::named("jane"))
        };
        let verdict = judge(&inventory, &policies, &request, examples::now());
        assert_eq!(verdict.decision, expected, "{}", verdict.explain());
    }
}

#[test]
fn taint_is_allowed_without_an_inventory() {
    let node = |taints: Value| {
        let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"},
            "spec": {"taints": taints}});
        Object::new(node).unwrap()
    };
    let inventory = Inventory::new_unavailable("nodes was last seen 5m ago");
    let policies = policy_with_limits(&json!({"minHealthy": 1}));
    for (effect, expected) in [("NoSchedule", Decision::Allow), ("NoExecute", Decision::Allow)] {
        let tainted = node(json!([{"key": "example.com/old", "effect": effect}]));
        let request = Request {
            operation: Operation::Update,
            old_object: Some(node(json!([]))),
            ..Request::create(tainted, User::named("jane"))
        };
        let verdict = judge(&inventory, &policies, &request, examples::now());
        assert_eq!(verdict.decision, expected, "{effect}");
    }
}

#[test]
fn policies_are_validated_without_an_inventory() {
    let broken =
        Object::new(blast_radius_policy("p", &json!({"limits": {"maxPods": "many"}}))).unwrap();
    let request = Request::create(broken, User::named("engineer"));
    let inventory = Inventory::new_unavailable("the cluster was never listed");
    let verdict = judge(&inventory, &PolicySet::default(), &request, examples::now());
    assert_eq!(verdict.violations[0].reason, Reason::PolicyInvalid);
}

#[test]
fn unlistable_roles_make_the_impact_of_a_live_script_unknown() {
    let job = json!({
        "apiVersion": "batch/v1", "kind": "Job",
        "metadata": {"name": "script", "namespace": "db", "labels": {"chaos-type": "kill"}},
        "spec": {"template": {"spec": {"containers": [{"name": "main", "image": "python:3",
            "command": ["sh", "-c", "python /scripts/kill.py"]}]}}}
    });
    let pod_chaos = chaos(&json!({"namespaces": ["db"]})).object.unwrap();
    let cluster = World::from_objects(&[Object::new(job).unwrap(), pod_chaos]).cache();
    assert!(cluster.inventory().unreadable().is_empty());
    let unknown = with_unlistable(&cluster, "rbac.authorization.k8s.io", "Role");
    let unread = unknown.unreadable();
    assert_eq!(unread.len(), 1, "{unread:?}");
    assert!(unread[0].contains("script is live and its permissions are unknown"));
}
