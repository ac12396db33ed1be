//! Follows the steps that `risks --drain-order` prints, with the real scheduler, `kubectl drain` and
//! the eviction webhook. A watch on the pods is the witness.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures::TryStreamExt as _;
use k8s_openapi::api::core::v1::Pod;
use kube::api::{Api, WatchEvent, WatchParams};
use serde_json::{Value, json};

use crate::guard::drains::evict;
use crate::harness::nodes::{NODES, stateful_set};
use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::with_max_timeouts;
use crate::harness::{TestCluster, api_request, lock, until};
use crate::support::guarded::GuardedCluster;
use crate::support::installation::path;
use crate::support::runbook::run_shell;
use crate::support::runs::text;
use crate::support::sandbox::ensure;

const NAMESPACE: &str = "upgrade";
const HOST: &str = "kubernetes.io/hostname";
const ZONE: &str = "topology.kubernetes.io/zone";
/// The name of each workload, its size, and the number of pods that it needs.
const WORKLOADS: [(&str, usize, usize); 7] = [
    ("pg", 3, 2),
    ("etcd", 3, 2),
    ("mysql-pxc", 3, 2),
    ("mysql-haproxy", 2, 1),
    ("api", 2, 1),
    ("operator", 1, 1),
    ("cache", 1, 1),
];

/// What the watch has seen.
#[derive(Default)]
struct Witness {
    /// The labels of each ready pod.
    ready: BTreeMap<String, BTreeMap<String, String>>,
    /// The workloads that had too few pods, and `primary` if the pod of `pg` with that role went.
    outages: BTreeSet<&'static str>,
    /// The member of `pg` that its operator has promoted.
    primary: String,
}

impl Witness {
    fn count(&self, workload: &str) -> usize {
        self.ready.values().filter(|labels| labels["app"] == workload).count()
    }

    fn is_complete(&self) -> bool {
        WORKLOADS.iter().all(|(name, size, _)| self.count(name) == *size)
    }

    fn observe(&mut self, pod: &Pod, is_deleted: bool) {
        let name = pod.metadata.name.clone().unwrap();
        let mut conditions =
            pod.status.iter().flat_map(|status| status.conditions.iter().flatten());
        let is_ready =
            conditions.any(|condition| condition.type_ == "Ready" && condition.status == "True");
        if is_ready && !is_deleted && pod.metadata.deletion_timestamp.is_none() {
            self.ready.insert(name, pod.metadata.labels.clone().unwrap());
        } else if self.ready.remove(&name).is_some() {
            let short: Vec<_> =
                WORKLOADS.iter().filter(|(name, _, needs)| self.count(name) < *needs).collect();
            self.outages.extend(short.into_iter().map(|(name, ..)| *name));
            self.outages.extend((name == self.primary).then_some("primary"));
        }
    }
}

async fn watch(client: kube::Client, witness: Arc<Mutex<Witness>>) {
    let pods = Api::<Pod>::namespaced(client, NAMESPACE);
    let mut version = "0".to_owned();
    loop {
        let mut events = Box::pin(pods.watch(&WatchParams::default(), &version).await.unwrap());
        while let Some(event) = events.try_next().await.unwrap() {
            let is_deleted = matches!(event, WatchEvent::Deleted(_));
            if let WatchEvent::Added(pod) | WatchEvent::Modified(pod) | WatchEvent::Deleted(pod) =
                event
            {
                lock(&witness).observe(&pod, is_deleted);
                version = pod.metadata.resource_version.unwrap();
            }
        }
    }
}

/// Plays the operators: labels the roles of `pg`, and reports the state of `mysql`, which is not
/// ready while a proxy is missing.
async fn operate(client: kube::Client, witness: Arc<Mutex<Witness>>) {
    let status_path = format!(
        "/apis/pxc.percona.com/v1/namespaces/{NAMESPACE}/perconaxtradbclusters/mysql/status"
    );
    loop {
        let mut patches = Vec::new();
        {
            let witness = lock(&witness);
            for (pod, labels) in witness.ready.iter().filter(|(_, labels)| labels["app"] == "pg") {
                let role = if *pod == witness.primary { "primary" } else { "replica" };
                if labels.get("role").is_none_or(|own| own != role) {
                    let path = format!("/api/v1/namespaces/{NAMESPACE}/pods/{pod}");
                    patches.push((path, json!({"metadata": {"labels": {"role": role}}})));
                }
            }
            let members = witness.count("mysql-pxc");
            let state = if members + witness.count("mysql-haproxy") == 5 {
                "ready"
            } else {
                "initializing"
            };
            let status = json!({"state": state, "observedGeneration": 1, "pxc": {"size": 3, "ready": members}});
            patches.push((status_path.clone(), json!({"status": status})));
        }
        for (path, patch) in patches {
            // The next pass repeats a patch that has failed.
            drop(api_request(&client, "PATCH", &path, Some(&patch)).await);
        }
        tokio::time::sleep(Duration::from_millis(300)).await;
    }
}

fn workload(name: &str, size: usize) -> Value {
    let mut workload = stateful_set(NAMESPACE, name, size);
    let pod = &mut workload["spec"]["template"];
    if let Some(component) = name.strip_prefix("mysql-") {
        let labels = json!({"app.kubernetes.io/instance": "mysql", "app.kubernetes.io/component": component,
            "app.kubernetes.io/name": "percona-xtradb-cluster", "app.kubernetes.io/managed-by": "percona-xtradb-cluster-operator"});
        json_patch::merge(&mut pod["metadata"]["labels"], &labels);
    }
    let patch = match name {
        "api" | "operator" | "cache" => {
            json!({"kind": "Deployment", "spec": {"serviceName": null, "podManagementPolicy": null}})
        }
        "pg" | "etcd" => {
            let claim = json!({"accessModes": ["ReadWriteOnce"], "storageClassName": "", "resources": {"requests": {"storage": "1Gi"}}});
            let engine = if name == "pg" { "postgresql" } else { name };
            json!({"metadata": {"annotations": {"firebreak.dev/database": engine}},
                "spec": {"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}]}})
        }
        _ => json!({}),
    };
    // Both pods of `api` share the first node. Each member and proxy of `mysql` is tied to its own.
    let on_nodes = |names: &[&str]| json!({"matchExpressions": [{"key": HOST, "operator": "In", "values": names}]});
    let term = json!({"topologyKey": HOST, "labelSelector": {"matchLabels": {"app": name}}});
    pod["spec"]["affinity"] = match name {
        "api" => {
            json!({"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "preference": on_nodes(&["extra-0"])}]}})
        }
        "mysql-pxc" | "mysql-haproxy" => {
            let nodes = NODES.map(|(node, _)| node);
            let terms = json!({"nodeSelectorTerms": [on_nodes(&nodes[..size])]});
            json!({"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms},
                "podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}})
        }
        _ => json!({}),
    };
    json_patch::merge(&mut workload, &patch);
    workload
}

fn objects() -> Vec<Value> {
    let mut objects = Vec::new();
    for (index, (_, zone)) in NODES.iter().enumerate() {
        let name = format!("extra-{index}");
        objects.push(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": {HOST: name, ZONE: zone}}}));
        for database in ["pg", "etcd"] {
            let claim = format!("data-{database}-{index}");
            let terms =
                json!([{"matchExpressions": [{"key": ZONE, "operator": "In", "values": [zone]}]}]);
            objects.push(json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": claim},
                "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/data"},
                    "claimRef": {"namespace": NAMESPACE, "name": claim}, "nodeAffinity": {"required": {"nodeSelectorTerms": terms}}}}));
        }
    }
    objects.push(json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster", "metadata": {"name": "mysql", "namespace": NAMESPACE},
        "spec": {"pxc": {"size": 3}, "haproxy": {"enabled": true, "size": 2}}}));
    objects.push(json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "api", "namespace": NAMESPACE},
        "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "api"}}}}));
    objects
}

pub(crate) fn printed_steps_cause_no_outage_that_they_do_not_announce(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let webhooks =
            ["webhooks.yaml", "guard-pods.yaml"].into_iter().flat_map(with_max_timeouts).collect();
        let settings = ReplicaSettings {
            flags: &["--certificates-webhooks=firebreak,firebreak-deletions"],
            ..ReplicaSettings::default()
        };
        let guarded = GuardedCluster::with_webhooks(cluster, 1, &settings, webhooks);
        guarded.wait_synced();
        cluster.ensure_namespace(NAMESPACE);
        cluster.apply_all(objects());
        cluster
            .kubectl(&["wait", "--for=condition=Ready", "--timeout=5m", "node", "--all"])
            .succeeds();
        cluster.apply_all(WORKLOADS.map(|(name, size, _)| workload(name, size)));
        cluster.kubectl(&["apply", "-f", &path("policies/baseline.yaml")]).succeeds();
        let witness =
            Arc::new(Mutex::new(Witness { primary: "pg-0".to_owned(), ..Witness::default() }));
        let _watch = cluster.spawn(watch(cluster.admin_client(), Arc::clone(&witness)));
        let _operators = cluster.spawn(operate(cluster.admin_client(), Arc::clone(&witness)));
        settle(&witness);
        cluster.grant_cluster_admin("engineer");
        until("the eviction of the primary is denied", || {
            let output = evict(cluster, "engineer", NAMESPACE, "pg-0");
            ensure(output.contains("switch over from pg-0"), output)
        });
        let original = cluster.ready_pods(NAMESPACE, "app");
        follow_the_order(cluster, &witness);
        assert!(cluster.ready_pods(NAMESPACE, "app").iter().all(|pod| !original.contains(pod)));
        for node in cluster.list("/api/v1/nodes") {
            assert!(
                node["spec"]["unschedulable"].is_null()
                    && node["metadata"]["labels"]["firebreak.dev/drain"].is_null(),
                "{node}"
            );
        }
    });
}

fn settle(witness: &Mutex<Witness>) {
    until("all pods are ready", || {
        let witness = lock(witness);
        ensure(witness.is_complete(), format!("{:?}", witness.ready.keys()))
    });
}

fn follow_the_order(cluster: &TestCluster, witness: &Mutex<Witness>) {
    let mut next = Some("firebreak risks --drain-order --wait 15m".to_owned());
    let mut observed = BTreeSet::new();
    while let Some(command) = next.take() {
        let order = run_shell(cluster, &format!("{command} -o json 2>/dev/null")).unwrap();
        let order: Value = serde_json::from_str(&order).unwrap();
        let wave = &order["waves"][0];
        // Their volumes keep the others in their zones.
        let mut less_spread = order["lessSpread"].as_array().unwrap().iter();
        assert!(less_spread.all(|database| database["name"] == "mysql"), "{order}");
        for step in wave["steps"].as_array().unwrap() {
            match step["command"].as_str() {
                Some(command) if command.contains("--drain-order") => {
                    next = Some(command.to_owned());
                }
                // A drain that hangs fails the test after two minutes, and not after fifteen.
                Some(command) => drop(run_shell(cluster, &command.replace("15m", "2m")).unwrap()),
                None if text(step, "/description").starts_with("Switch over") => {
                    text(wave, "/switchovers/0/to").clone_into(&mut lock(witness).primary);
                }
                None => {}
            }
        }
        settle(witness);
        let announced: Vec<&str> =
            wave["down"].as_array().unwrap().iter().map(|down| text(down, "/name")).collect();
        for outage in std::mem::take(&mut lock(witness).outages) {
            assert!(announced.contains(&outage), "{outage} went down unannounced in {wave}");
            observed.insert(outage);
        }
    }
    assert_eq!(observed, BTreeSet::from(["cache", "operator"]));
}
