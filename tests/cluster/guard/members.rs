//! Requests of different kinds that race for the members of one database, behind a real API server.
//!
//! Every node is cordoned before a race, so no member comes back, and the pods that are left show the worst moment.

use std::thread;
use std::time::Duration;

use futures::future::join_all;
use serde_json::{Value, json};

use crate::guard::deletions::Fixture;
use crate::guard::maintenance::Removal;
use crate::harness::balancer::{Backend, Balancer, Mode};
use crate::harness::nodes::stateful_set;
use crate::harness::webhook::with_max_timeouts;
use crate::harness::{TestCluster, api_request, until};
use crate::support::guarded::chaos;
use crate::support::sandbox::ensure;

const ROUNDS: usize = 20;

const POLICY: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: keep}
spec:
  protects: {databases: ['*']}
  drains: {}
  updates: {}
  limits: {database: {quorum: Keep, primary: WithHealthyStandby}}
";

/// A method, a path and a body.
type Call = (&'static str, String, Value);

fn scale(namespace: &str, replicas: usize) -> Call {
    let path = format!("/apis/apps/v1/namespaces/{namespace}/statefulsets/etcd/scale");
    ("PATCH", path, json!({"spec": {"replicas": replicas}}))
}

fn restart(namespace: &str) -> Call {
    let path = format!("/apis/apps/v1/namespaces/{namespace}/statefulsets/etcd");
    (
        "PATCH",
        path,
        json!({"spec": {"template": {"metadata": {"annotations": {"restarted": "now"}}}}}),
    )
}

fn evict_first(namespace: &str) -> Call {
    let eviction =
        json!({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "etcd-0"}});
    ("POST", format!("/api/v1/namespaces/{namespace}/pods/etcd-0/eviction"), eviction)
}

fn fail_first(namespace: &str) -> Call {
    let mut failure = chaos("first", 1);
    failure["metadata"]["namespace"] = namespace.into();
    failure["spec"]["selector"] = json!({"pods": {namespace: ["etcd-0"]}});
    ("POST", format!("/apis/chaos-mesh.org/v1alpha1/namespaces/{namespace}/podchaos"), failure)
}

/// Sends the calls at once, and returns the errors.
fn send_at_once(cluster: &TestCluster, calls: &[Call]) -> Vec<String> {
    let client = cluster.client_without_retries();
    let requests = calls.iter().map(async |(method, path, body)| {
        api_request(&client, method, path, Some(body)).await.err()
    });
    cluster.block_on(join_all(requests)).into_iter().flatten().collect()
}

/// Creates an etcd in each of some namespaces, and waits until every replica of firebreak knows them.
fn add_databases(fixture: &Fixture<'_>, prefix: &str, count: usize, size: usize) -> Vec<String> {
    let cluster = fixture.cluster;
    let namespaces: Vec<String> = (0..count).map(|round| format!("{prefix}-{round}")).collect();

    let mut objects = Vec::new();
    for namespace in &namespaces {
        cluster.ensure_namespace(namespace);
        let mut set = stateful_set(namespace, "etcd", size);
        set["metadata"]["annotations"] = json!({"firebreak.dev/database": "etcd"});
        objects.push(set);
    }
    cluster.apply_all(objects);

    for namespace in &namespaces {
        cluster.wait_pods_ready(namespace, "etcd", size);
    }
    for _ in 0..2 * fixture.guarded.guards.all.len() {
        fixture.expect("ann", &namespaces[count - 1], "scale statefulset/etcd --replicas=1", false);
    }
    namespaces
}

fn cordon_every_node(cluster: &TestCluster) {
    cluster.kubectl(&["cordon", "--selector=kubernetes.io/hostname"]).succeeds();
}

fn ready_members(cluster: &TestCluster, namespace: &str) -> usize {
    let is_ready = |pod: &&Value| {
        let mut conditions = pod["status"]["conditions"].as_array().into_iter().flatten();
        pod["metadata"]["deletionTimestamp"].is_null()
            && conditions
                .any(|condition| condition["type"] == "Ready" && condition["status"] == "True")
    };
    cluster.list(&format!("/api/v1/namespaces/{namespace}/pods")).iter().filter(is_ready).count()
}

pub(crate) fn updates_and_removals_never_add_up_to_a_lost_quorum(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = Fixture::with_replicas(cluster, 2, with_max_timeouts);
        cluster.apply(POLICY);
        let [scaled, restarted, failed] =
            ["scale", "restart", "chaos"].map(|race| add_databases(&fixture, race, ROUNDS, 3));
        let [shrunk, shrunk_slowly] =
            ["shrink", "slowly"].map(|race| add_databases(&fixture, race, ROUNDS, 5));
        cordon_every_node(cluster);

        let race = |calls: [Call; 2]| {
            let errors = send_at_once(cluster, &calls);
            assert_eq!(errors.len(), 1, "{calls:?}: {errors:?}");
            assert!(errors[0].contains("firebreak.dev\" denied"), "{errors:?}");
        };
        for round in 0..ROUNDS {
            race([scale(&scaled[round], 2), evict_first(&scaled[round])]);
            race([restart(&restarted[round]), evict_first(&restarted[round])]);
            race([scale(&failed[round], 2), fail_first(&failed[round])]);
            race_for_an_archive(cluster, &failed[round]);

            let errors =
                [4, 3, 2].map(|size| send_at_once(cluster, &[scale(&shrunk[round], size)]));
            assert!(
                errors[0].is_empty() && errors[2].concat().contains("QuorumLost"),
                "{errors:?}"
            );
            shrink_step_by_step(cluster, &shrunk_slowly[round]);
        }

        // The StatefulSet controller has done all that it can by then.
        thread::sleep(Duration::from_secs(10));
        for namespace in scaled.iter().chain(&restarted) {
            assert_eq!(ready_members(cluster, namespace), 2, "{namespace}");
        }
        for namespace in shrunk.iter().chain(&shrunk_slowly) {
            assert!((3..5).contains(&ready_members(cluster, namespace)), "{namespace}");
        }
    });
}

/// Scales five members down, each time after the last pod has gone. They have no claims, so nothing is left of them.
fn shrink_step_by_step(cluster: &TestCluster, namespace: &str) {
    for size in [4, 3] {
        until("the scale-down is admitted", || {
            let errors = send_at_once(cluster, &[scale(namespace, size)]);
            ensure(errors.is_empty(), errors.concat())
        });
        until("the pod is gone", || {
            let pods = cluster.list(&format!("/api/v1/namespaces/{namespace}/pods"));
            ensure(pods.len() == size, format!("{} pods", pods.len()))
        });
    }

    // Until the cache shows that too, the request is denied for another reason.
    until("the last scale-down is denied for the quorum", || {
        let errors = send_at_once(cluster, &[scale(namespace, 2)]).concat();
        assert!(errors.contains("firebreak.dev\" denied"), "{namespace}: {errors:?}");
        ensure(errors.contains("QuorumLost"), errors)
    });
}

/// Creates two Clusters at once, which name the same archive.
fn race_for_an_archive(cluster: &TestCluster, namespace: &str) {
    let key = json!({"name": "s3", "key": "key"});
    let store = json!({"destinationPath": format!("s3://backups/{namespace}"), "serverName": "shared",
        "s3Credentials": {"accessKeyId": key, "secretAccessKey": key}});
    let spec =
        json!({"instances": 1, "storage": {"size": "1Gi"}, "backup": {"barmanObjectStore": store}});

    let calls = ["one", "other"].map(|name| {
        let resource = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "metadata": {"name": name}, "spec": spec});
        ("POST", format!("/apis/postgresql.cnpg.io/v1/namespaces/{namespace}/clusters"), resource)
    });
    let errors = send_at_once(cluster, &calls);
    assert!(errors.len() == 1 && errors[0].contains("BackupArchiveShared"), "{errors:?}");
}

pub(crate) fn reservation_outlasts_another_slow_webhook(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = Fixture::with_replicas(cluster, 2, with_max_timeouts);
        cluster.apply(POLICY);
        let namespaces = add_databases(&fixture, "slow", ROUNDS, 3);
        cordon_every_node(cluster);

        // It never answers, so the API server goes on after its timeout.
        let silent = Balancer::new(Vec::new());
        silent.set_mode(Mode::Hold);
        cluster.apply_all([json!({
            "apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": {"name": "slow"},
            "webhooks": [{"name": "slow.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None",
                "failurePolicy": "Ignore", "timeoutSeconds": 8, "clientConfig": {"url": format!("https://127.0.0.1:{}", silent.port())},
                "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods/eviction"]}]}],
        })]);
        thread::sleep(Duration::from_secs(2));

        thread::scope(|scope| {
            for namespace in &namespaces {
                scope.spawn(move || {
                    let first = scope.spawn(move || Removal::Eviction.send(cluster, namespace, &[0]));
                    thread::sleep(Duration::from_secs(6));
                    assert!(!first.is_finished(), "the other webhook is not slow");

                    let second = Removal::Eviction.send(cluster, namespace, &[1]).concat();
                    assert!(second.contains("QuorumLost"), "{namespace}: {second:?}");
                    assert_eq!(first.join().unwrap(), [""; 0]);
                    assert_eq!(ready_members(cluster, namespace), 2, "{namespace}");
                });
            }
        });
    });
}

pub(crate) fn stale_replica_decides_from_what_it_last_knew(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let proxy = Balancer::new(vec![Backend { address: cluster.control_plane().address(), probe: None }]);
        let fixture = Fixture::behind_proxy(cluster, 1, with_max_timeouts, Some(proxy.port()));
        cluster.apply(POLICY);
        let [namespace] = &add_databases(&fixture, "stale", 1, 3)[..] else { unreachable!() };

        proxy.set_mode(Mode::Mute);
        let mut unseen = stateful_set(namespace, "pg", 1);
        unseen["spec"]["template"]["spec"]["containers"][0]["image"] = "postgres:16.4".into();
        unseen["spec"]["volumeClaimTemplates"] = json!([{"metadata": {"name": "data"},
            "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}]);
        cluster.apply_all([unseen]);
        until("the cache is stale", || {
            let output = fixture.guarded.dry_run(&chaos("dry", 1)).describe();
            ensure(output.contains("is stale"), output)
        });

        let send = |request: &str| fixture.send("ann", namespace, request).describe();
        let expect = |request: &str, parts: &[&str]| {
            let output = send(request);
            assert!(parts.iter().all(|part| output.contains(part)), "{request}: {output}");
        };
        expect("scale statefulset/etcd --replicas=1", &["denied", "QuorumLost"]);
        expect("set image statefulset/pg main=postgres:17.0", &["denied", "MajorVersionChanged"]);
        assert_eq!(Removal::Eviction.send(cluster, namespace, &[0, 1, 2]).len(), 3);

        // It counts what it has admitted since, although neither its cache nor a ledger shows that.
        expect("scale statefulset/etcd --replicas=2", &["scaled", "has not heard from the API server for"]);
        thread::sleep(Duration::from_secs(50));
        expect("rollout restart statefulset/etcd", &["denied", "QuorumLost"]);
        assert_eq!(ready_members(cluster, namespace), 2);
    });
}
