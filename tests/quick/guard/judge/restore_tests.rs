//! `database.backup.maxRestoreTestAge`: which RestoreTests count for which database.

use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::guard::judge::{Verdict, judge};
use firebreak::guard::policy::{PolicySet, Reason};
use firebreak::model::inventory::{ClusterCache, trim_for_recording};
use serde_json::{Value, json};

use crate::support::objects::{object, ready_pod, stateful_set_owner};
use crate::support::world::World;

const NOW: &str = "2026-11-21T10:00:00Z";
const YESTERDAY: &str = "2026-11-20T10:00:00Z";

fn pod(labels: &Value) -> Value {
    let metadata = json!({"labels": labels, "ownerReferences": stateful_set_owner("orders")});
    ready_pod("shop/orders-0", &json!({"metadata": metadata}))
}

fn stateful_set(uid: &str) -> Value {
    json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "orders", "namespace": "shop", "uid": uid}, "spec": {"replicas": 1}})
}

/// Returns databases whose identity has the UID `u1`, each with the kind of that object.
fn databases() -> [(&'static str, Vec<Value>); 3] {
    let resource = |api_version: &str, kind: &str| {
        json!({"apiVersion": api_version, "kind": kind,
            "metadata": {"name": "orders", "namespace": "shop", "uid": "u1"}, "spec": {}})
    };
    let plain = pod(&json!({"firebreak.dev/database": "mysql"}));
    let cnpg = pod(&json!({"cnpg.io/cluster": "orders", "cnpg.io/podRole": "instance"}));
    let profile = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "DatabaseProfile",
        "metadata": {"name": "store"}, "spec": {"engine": "store", "groupBy": ["store"],
            "members": {"matchExpressions": [{"key": "store", "operator": "Exists"}]},
            "resource": {"group": "example.com", "kind": "Store"}}});
    [
        ("StatefulSet", vec![plain, stateful_set("u1")]),
        ("Cluster", vec![cnpg, resource("postgresql.cnpg.io/v1", "Cluster")]),
        (
            "Store",
            vec![
                pod(&json!({"store": "orders"})),
                stateful_set("u2"),
                resource("example.com/v1", "Store"),
                profile,
            ],
        ),
    ]
}

fn restore_test(namespace: &str, uid: &str, at: &str) -> Value {
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "RestoreTest",
        "metadata": {"name": at, "namespace": namespace},
        "spec": {"database": {"name": "orders", "uid": uid}, "restoredAt": at, "run": "drill-1"}})
}

/// Builds the cluster from trimmed objects, as a snapshot has them.
fn cluster(database: &[Value], tests: &[Value]) -> ClusterCache {
    let objects = database.iter().chain(tests).cloned().map(object);
    let trimmed: Vec<Object> = objects.filter_map(|it| trim_for_recording(&it)).collect();
    World::from_objects(&trimmed).cache()
}

fn verdict(cluster: &ClusterCache, backup: &Value) -> Verdict {
    let policy = object(json!({"apiVersion": "firebreak.dev/v1alpha1",
        "kind": "BlastRadiusPolicy", "metadata": {"name": "p"},
        "spec": {"limits": {"database": {"backup": backup}}}}));
    let chaos = object(json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill", "namespace": "shop"},
        "spec": {"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["shop"]}}}));
    let policies = PolicySet::compile([&policy]).unwrap();
    let request = Request::create(chaos, User::named("engineer"));
    let now = NOW.parse().unwrap();
    judge(&cluster.inventory(), &policies, &request, now)
}

/// Returns the message of the violation of a limit of seven days, which `onUnknown` must not lift.
fn denial(cluster: &ClusterCache) -> Option<String> {
    let limit = json!({"maxRestoreTestAge": "7d", "onUnknown": "Allow"});
    let mut violations = verdict(cluster, &limit).violations.into_iter();
    let found = violations.find(|it| it.reason == Reason::RestoreTestStale)?;
    assert_eq!(found.limit, "database.backup.maxRestoreTestAge");
    Some(format!("{}; {}", found.message, found.remedy.plain()))
}

#[test]
fn identity_is_the_custom_resource_or_else_the_workload() {
    for (kind, database) in databases() {
        let inventory = cluster(&database, &[]).inventory();
        let (_, group) = inventory.groups().next().unwrap();
        let identity = group.identity().unwrap();
        let mut objects = database.iter();
        let expected = objects.find(|it| it["kind"] == kind).unwrap();
        assert_eq!(identity.api_version, expected["apiVersion"]);
        let found = [&*identity.kind, &*identity.name, &*identity.uid];
        assert_eq!(found, [kind, "orders", "u1"]);
    }
}

#[test]
fn only_a_recent_test_of_the_same_database_admits_chaos() {
    let never = Some("has never passed");
    let future = "2026-11-22T10:00:00Z";
    let rows = [
        (vec![("shop", "u1", YESTERDAY)], None),
        (vec![("shop", "u1", "2026-11-14T10:00:00Z")], None),
        (vec![("shop", "u1", future), ("shop", "u1", YESTERDAY)], None),
        (
            vec![("shop", "u1", "2026-11-14T09:00:00Z")],
            Some("passed 169h ago, which exceeds the limit of 168h"),
        ),
        (vec![], never),
        (vec![("shop", "u2", YESTERDAY)], never),
        (vec![("other", "u1", YESTERDAY)], never),
        (vec![("shop", "u1", future)], never),
        (vec![("shop", "u1", "soon")], never),
    ];
    for (kind, database) in databases() {
        for (tests, expected) in &rows {
            let tests = tests.iter().map(|it| restore_test(it.0, it.1, it.2));
            let tests: Vec<Value> = tests.collect();
            let found = denial(&cluster(&database, &tests));
            assert_eq!(found.is_some(), expected.is_some(), "{kind}: {tests:?}");
            if let Some((found, expected)) = found.zip(*expected) {
                assert!(found.contains(expected), "{found}");
                assert!(found.contains("`native.restore`"), "{found}");
            }
        }
    }
}

#[test]
fn database_without_a_uid_matches_no_test() {
    let database = [pod(&json!({"firebreak.dev/database": "mysql"})), stateful_set("")];
    let cluster = cluster(&database, &[restore_test("shop", "", YESTERDAY)]);
    assert!(denial(&cluster).is_some());
}

#[test]
fn unlistable_restore_tests_affect_only_policies_that_set_the_limit() {
    for (kind, database) in databases() {
        let listed = cluster(&database, &[restore_test("shop", "u1", YESTERDAY)]);
        let mut unlisted = listed.clone();
        let error = "restoretests is forbidden";
        unlisted.set_list_error("firebreak.dev", "RestoreTest", Some(error.to_owned()));
        assert!(denial(&unlisted).unwrap().contains(error), "{kind}");
        let other_limit = json!({"maxAge": "1d"});
        assert_eq!(
            verdict(&unlisted, &other_limit).violations,
            verdict(&listed, &other_limit).violations
        );
    }
}
