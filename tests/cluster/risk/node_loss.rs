//! Compares what `risks --lose` predicts with what the real scheduler does once the nodes are gone.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::harness::nodes::{NODES, stateful_set};
use crate::harness::{TestCluster, until};
use crate::support::runbook::run_shell;
use crate::support::runs::text;
use crate::support::sandbox::ensure;

const NAMESPACE: &str = "node-loss";
const HOST: &str = "kubernetes.io/hostname";
const ZONE: &str = "topology.kubernetes.io/zone";
const DATABASES: [&str; 7] =
    ["free", "zonal", "local", "apart-zones", "apart-nodes", "skewed", "min-domains"];

/// Returns a database whose name says what restricts its placement.
fn database(name: &str) -> Value {
    let mut workload = stateful_set(NAMESPACE, name, 3);
    let claim = json!({"accessModes": ["ReadWriteOnce"], "storageClassName": "", "resources": {"requests": {"storage": "1Gi"}}});
    let selector = json!({"matchLabels": {"app": name}});
    let apart = |key: &str| json!({"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": key, "labelSelector": selector}]}}});
    let spread = |min_domains: Option<usize>| json!({"topologySpreadConstraints": [{"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector, "minDomains": min_domains}]});
    let placement = match name {
        "apart-zones" => apart(ZONE),
        "apart-nodes" => apart(HOST),
        "skewed" => spread(None),
        "min-domains" => spread(Some(3)),
        _ => json!({}),
    };
    let patch = json!({"metadata": {"annotations": {"firebreak.dev/database": "etcd"}},
        "spec": {"template": {"spec": placement}, "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}]}});
    json_patch::merge(&mut workload, &patch);
    workload
}

/// Returns a second node for each zone, and the volumes.
fn infrastructure() -> Vec<Value> {
    let mut objects = Vec::new();
    for (index, (node, zone)) in NODES.iter().enumerate() {
        let name = format!("extra-{index}");
        objects.push(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": {HOST: name, ZONE: zone}}}));
        for database in DATABASES {
            let claim = format!("data-{database}-{index}");
            let tie = |key: &str, value: &str| json!({"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]}]}});
            let affinity = match database {
                "zonal" => tie(ZONE, zone),
                "local" => tie(HOST, node),
                _ => Value::Null,
            };
            objects.push(json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": claim},
                "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "nfs": {"server": "nfs.example", "path": "/data"},
                    "claimRef": {"namespace": NAMESPACE, "name": claim}, "nodeAffinity": affinity}}));
        }
    }
    objects
}

/// Returns the fate of each member that is lost.
fn predictions(cluster: &TestCluster, domain: &str) -> BTreeMap<String, String> {
    let command = format!("firebreak risks --lose {domain} -o json || true");
    let answer: Value = serde_json::from_str(&run_shell(cluster, &command).unwrap()).unwrap();
    let databases = answer["databases"].as_array().unwrap().iter();
    databases
        .flat_map(|database| database["lostMembers"].as_array().unwrap())
        .map(|member| (text(member, "/name").to_owned(), text(member, "/fate").to_owned()))
        .collect()
}

/// Waits until exactly these members are unschedulable, and all others run outside the lost nodes.
fn wait_for_pending(cluster: &TestCluster, expected: &BTreeSet<&str>, lost_nodes: &[&str]) {
    until(&format!("exactly {expected:?} are unschedulable"), || {
        let pods = cluster.list(&format!("/api/v1/namespaces/{NAMESPACE}/pods"));
        let is_unschedulable = |pod: &&Value| {
            let mut conditions = pod["status"]["conditions"].as_array().into_iter().flatten();
            conditions.any(|condition| condition["reason"] == "Unschedulable")
        };
        let pending: BTreeSet<&str> =
            pods.iter().filter(is_unschedulable).map(|pod| text(pod, "/metadata/name")).collect();
        let nodes = pods.iter().filter_map(|pod| pod["spec"]["nodeName"].as_str());
        let placed = nodes.filter(|node| !lost_nodes.contains(node)).count();
        let is_settled = placed + pending.len() == 3 * DATABASES.len();
        ensure(is_settled && pending == *expected, format!("{pending:?}, and {placed} placed"))
    });
}

/// Loses the nodes, first with their Node objects left and then without. Returns the predictions.
fn lose(cluster: &TestCluster, domain: &str, nodes: &[&str]) -> BTreeMap<String, String> {
    cluster.ensure_nodes();
    cluster.apply_all(infrastructure());
    cluster.kubectl(&["wait", "--for=condition=Ready", "--timeout=5m", "node", "--all"]).succeeds();
    cluster.apply_all(DATABASES.map(database));
    for name in DATABASES {
        cluster.wait_pods_ready(NAMESPACE, name, 3);
    }
    let fates = predictions(cluster, domain);
    let with_fate = |wanted: &[&str]| {
        let members = fates.iter().filter(|(_, fate)| wanted.contains(&fate.as_str()));
        members.map(|(name, _)| name.as_str()).collect::<BTreeSet<_>>()
    };
    assert!(with_fate(&["Unknown"]).is_empty(), "{fates:?}");
    // The node controller would set the taint `unreachable`, and would remove it from a simulated node.
    for node in nodes {
        cluster.kubectl(&["taint", "node", node, "example.com/lost=:NoSchedule"]).succeeds();
    }
    for node in nodes {
        let on_node = format!("--field-selector=spec.nodeName={node}");
        cluster.kubectl(&["delete", "pods", "-n", NAMESPACE, "--wait=false", &on_node]).succeeds();
    }
    wait_for_pending(cluster, &with_fate(&["Pending", "PendingUntilRemoved"]), nodes);
    cluster.kubectl(&[&["delete", "node"], nodes].concat()).succeeds();
    // The scheduler retries an unschedulable pod after five minutes, and a new one at once.
    for member in with_fate(&["Pending", "PendingUntilRemoved"]) {
        cluster.kubectl(&["delete", "pod", member, "-n", NAMESPACE, "--wait=false"]).succeeds();
    }
    wait_for_pending(cluster, &with_fate(&["Pending"]), nodes);
    fates
}

pub(crate) fn members_stay_pending_or_come_back_as_predicted(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        cluster.ensure_namespace(NAMESPACE);
        let (node, _) = NODES[0];
        let fates = lose(cluster, &format!("node/{node}"), &[node]);
        assert_eq!(fates["local-0"], "Pending");

        let (node, zone) = NODES[1];
        let fates = lose(cluster, &format!("zone/{zone}"), &[node, "extra-1"]);
        let of_database = |database: &str| {
            let own = fates.iter().filter(|(member, _)| member.starts_with(database));
            own.map(|(_, fate)| fate.as_str()).collect::<Vec<_>>()
        };
        for database in ["zonal", "local", "apart-zones", "min-domains"] {
            assert_eq!(of_database(database), ["Pending"], "{database}: {fates:?}");
        }
        assert_eq!(of_database("skewed"), ["PendingUntilRemoved"], "{fates:?}");
        assert!(fates.values().any(|fate| fate == "Rescheduled"), "{fates:?}");
    });
}
