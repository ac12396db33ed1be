//! The history and the notifications show what has happened, and not what firebreak has admitted.

use std::net::Ipv4Addr;
use std::time::Duration;

use axum::Router;
use serde_json::{Value, json};

use crate::guard::deletions::{Fixture, subscribe};
use crate::harness::webhook::{WebhookRegistration, with_max_timeouts};
use crate::harness::{TestCluster, until};
use crate::support::caller::Caller;
use crate::support::receiver::Receiver;
use crate::support::sandbox::ensure;

/// Time after which the server has given up a request that had no effect.
const DECISION_TIMEOUT: Duration = Duration::from_secs(37);

const SCALE_DOWN: &str = "scale statefulset/etcd --replicas=0";
const DROP: &str = "delete databases.postgresql.cnpg.io/app";
const DELETE_OWNER: &str = "delete dragonflies.dragonflydb.io/cache";

/// The requests, each with its namespace and a part of its record.
const REQUESTS: [(&str, &str, &str); 5] = [
    ("scaled", SCALE_DOWN, "update StatefulSet scaled/etcd"),
    ("recent", DROP, "delete Database recent/app"),
    ("owned", DELETE_OWNER, "delete Dragonfly owned/cache"),
    ("recent", "delete namespace/recent", "delete Namespace recent"),
    ("recent", "delete blastradiuspolicy/keep", "BlastRadiusPolicy keep"),
];

/// Returns a webhook that denies every request of `ben`.
fn other_webhook() -> Router {
    Router::new().fallback(async |body: String| {
        let request = &serde_json::from_str::<Value>(&body).unwrap()["request"];
        let response = json!({"uid": request["uid"], "allowed": request["userInfo"]["username"] != "ben"});
        json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": response}).to_string()
    })
}

fn register_other<'a>(cluster: &'a TestCluster, port: u16, ca: &str) -> WebhookRegistration<'a> {
    let webhook = json!({"name": "other.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"],
        "failurePolicy": "Fail", "clientConfig": {"service": {"name": "firebreak", "namespace": "firebreak"}},
        "matchConditions": [{"name": "ben", "expression": "request.userInfo.username == 'ben'"}],
        "rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*/*"], "operations": ["UPDATE", "DELETE"]}]});
    let configuration = json!({"apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "ValidatingWebhookConfiguration", "metadata": {"name": "other"}, "webhooks": [webhook]});
    cluster.register(vec![configuration], port, Some(ca))
}

fn install_crd(cluster: &TestCluster, group: &str, kind: &str, plural: &str) {
    let name = format!("{plural}.{group}");
    if cluster.kubectl(&["get", "crd", &name]).run_once().code == Some(0) {
        return;
    }

    let schema = json!({"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}});
    cluster.apply_all([
        json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": name},
        "spec": {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural},
            "versions": [{"name": "v1", "served": true, "storage": true, "schema": schema}]}}),
    ]);
    cluster.kubectl(&["wait", "--for=condition=Established", "crd", &name]).succeeds();
}

fn add_databases(fixture: &Fixture<'_>) {
    let cluster = fixture.cluster;
    fixture.add_etcd("scaled");
    fixture.add_database("recent", "recent");
    let spec = json!({"name": "app", "owner": "app", "cluster": {"name": "orders"}, "databaseReclaimPolicy": "delete"});
    fixture.create("recent", "postgresql.cnpg.io/v1", "Database", "app", json!({"spec": spec}));

    // firebreak does not watch this kind, so it can only see the StatefulSet go.
    fixture.add_etcd("owned");
    let owner = json!({"apiVersion": "dragonflydb.io/v1", "kind": "Dragonfly", "metadata": {"name": "cache", "namespace": "owned"}});
    let uid = &cluster.create(&owner, "dragonflies").unwrap()["metadata"]["uid"];
    let reference = json!({"apiVersion": "dragonflydb.io/v1", "kind": "Dragonfly", "name": "cache", "uid": uid, "controller": true});
    let patch = json!({"metadata": {"ownerReferences": [reference]}});
    cluster
        .request("PATCH", "/apis/apps/v1/namespaces/owned/statefulsets/etcd", Some(&patch))
        .unwrap();
}

/// Adds a policy that admits the requests, and one whose deletion ends a guard.
fn apply_policies(fixture: &Fixture<'_>) {
    let policy = |name: &str, spec: Value| json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": name}, "spec": spec});
    fixture.cluster.apply_all([
        policy("lenient", json!({"enforcement": "Warn", "deletions": {"require": "Backup"}})),
        policy(
            "keep",
            json!({"protects": {"namespaces": ["votes"]}, "deletions": {"require": "Backup"}}),
        ),
    ]);
    fixture.add_etcd("votes");
    fixture.expect("ann", "votes", "delete namespace/votes", false);
}

/// Returns the records of deletions and of removed guards, each as its user and its request or object.
fn records(cluster: &TestCluster) -> Vec<String> {
    let pages = cluster.list("/apis/firebreak.dev/v1alpha1/historypages");
    let mut all = Vec::new();
    for (list, field) in [("deletions", "request"), ("interventions", "object")] {
        let entries = pages.iter().filter_map(|page| page["spec"][list].as_array()).flatten();
        let with_effect =
            entries.filter(|entry| list == "deletions" || entry["endedGuards"].is_array());
        all.extend(with_effect.map(|entry| {
            format!("{}: {}", entry["user"].as_str().unwrap(), entry[field].as_str().unwrap())
        }));
    }
    all
}

/// Sends the reviews of deletions that nobody has requested: of an object that exists, and of one that does not.
fn send_reviews(fixture: &Fixture<'_>) {
    let cluster = fixture.cluster;
    let invented = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "spec": {"instances": 1},
        "metadata": {"name": "invented", "namespace": "recent", "uid": "1"}});

    for object in [cluster.get("/api/v1/namespaces/recent"), invented] {
        let (group, version) =
            firebreak::base::object::group_version(object["apiVersion"].as_str().unwrap());
        let metadata = &object["metadata"];
        let review = json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
            "uid": "1", "operation": "DELETE", "kind": {"group": group, "version": version, "kind": object["kind"]},
            "name": metadata["name"], "namespace": metadata["namespace"].as_str().unwrap_or_default(),
            "userInfo": {"username": "alex"}, "oldObject": object}});

        let replica = &fixture.guarded.guards.all[0];
        let response = Caller::of_webhook(cluster, Ipv4Addr::LOCALHOST.into(), replica)
            .unwrap()
            .review(&review)
            .unwrap();
        assert!(response.contains(r#""allowed":true"#), "{response}");
    }
}

fn send_denied_requests(fixture: &Fixture<'_>) {
    for (namespace, request, _) in REQUESTS {
        let output = fixture.send("ben", namespace, request);
        assert!(output.stderr.contains(r#""other.example.com" denied"#), "{}", output.describe());
    }
}

fn assert_nothing_is_shown(fixture: &Fixture<'_>, receiver: &Receiver) {
    assert_eq!(records(fixture.cluster), [""; 0]);
    for text in ["Database deleted", "Guard removed"] {
        assert!(receiver.requests("/slack", text).is_empty(), "{text}");
    }
    for command in [&["backups", "--deleted"][..], &["undelete"]] {
        let output = fixture.command(command);
        assert!(!output.contains("orders") && !output.contains("invented"), "{output}");
    }
}

pub(crate) fn deletion_is_recorded_only_once_it_has_happened(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        cluster.install_crds();
        install_crd(cluster, "postgresql.cnpg.io", "Database", "databases");
        install_crd(cluster, "dragonflydb.io", "Dragonfly", "dragonflies");

        let mut fixture = Fixture::with_replicas(cluster, 2, with_max_timeouts);
        add_databases(&fixture);
        apply_policies(&fixture);
        let receiver = subscribe(cluster);

        let other = cluster.start_in_process_webhook(other_webhook());
        let _registration = register_other(cluster, other.balancer.port(), &other.ca);
        until("the other webhook is called", || {
            let output = fixture.send("ben", "scaled", &format!("{SCALE_DOWN} --dry-run=server"));
            ensure(output.stderr.contains("other.example.com"), output.describe())
        });

        send_reviews(&fixture);
        send_denied_requests(&fixture);
        std::thread::sleep(DECISION_TIMEOUT);
        assert_nothing_is_shown(&fixture, &receiver);

        // The replica that admits the requests is not the leader, and becomes it while they are recorded.
        let leader = fixture.guarded.guards.leader();
        fixture.guarded.guards.all[leader].take_down();
        fixture.guarded.wait_synced();

        // ben's requests still wait for the events that ann's cause.
        send_denied_requests(&fixture);
        for (namespace, request, record) in REQUESTS {
            let output = fixture.send(
                "ann",
                namespace,
                &format!("{request}{}", if request == SCALE_DOWN { "" } else { " --wait=false" }),
            );
            assert_eq!(output.code, Some(0), "{}", output.describe());

            until(record, || {
                let all = records(cluster);
                ensure(all.contains(&format!("ann: {record}")), format!("{all:?}"))
            });
        }

        for text in ["ann was allowed to delete Namespace recent", "By ann: its deletion ends"] {
            until(text, || receiver.requests("/slack", text).pop().ok_or("none was sent"));
        }
        std::thread::sleep(Duration::from_secs(6));
        let all = records(cluster);
        assert!(all.iter().all(|record| record.starts_with("ann: ")), "{all:?}");
        assert!(receiver.requests("/slack", "ben").is_empty());
    });
}
