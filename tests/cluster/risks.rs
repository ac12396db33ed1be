//! `firebreak risks` on a live cluster, and the same findings in the server.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::cli_reads::firebreak;
use crate::harness::TestCluster;
use crate::harness::nodes::{NODES, stateful_set};
use crate::harness::replicas::ReplicaSettings;
use crate::support::guarded::GuardedCluster;
use crate::support::receiver::Receiver;
use crate::support::runs::text;
use crate::support::sandbox::{Sandbox, ensure, soon};

const NAMESPACE: &str = "risks";
/// Name, engine, size and quorum.
const DATABASES: [(&str, &str, usize, usize); 3] =
    [("pg", "postgresql", 3, 2), ("small", "etcd", 3, 2), ("large", "etcd", 5, 3)];

fn risks(cluster: &TestCluster, flag: &str) -> Value {
    let live = format!("--kubeconfig={}", cluster.kubeconfig().display());
    let (code, out, err) = firebreak(&["risks", &live, "-ojson", flag]);
    assert_eq!(code, Some(0), "{out}{err}");
    serde_json::from_str(&out).unwrap()
}

fn items(list: &Value) -> &[Value] {
    list.as_array().unwrap()
}

/// Waits until all members are ready, and labels those of `pg` as its operator would.
fn settle(sandbox: &Sandbox<'_>, primary: &str) {
    for (name, _, size, _) in DATABASES {
        sandbox.cluster.wait_pods_ready(NAMESPACE, name, size);
    }
    for pod in ["pg-0", "pg-1", "pg-2"] {
        let role = if pod == primary { "primary" } else { "replica" };
        sandbox.patch(
            &format!("/api/v1/namespaces/{NAMESPACE}/pods/{pod}"),
            &json!({"metadata": {"labels": {"role": role}}}),
        );
    }
}

fn create_databases(sandbox: &Sandbox<'_>) {
    for index in 0..6 {
        let name = format!("extra-{index}");
        let labels = json!({"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": NODES[index % 3].1});
        sandbox.create(&json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": labels}}));
    }
    sandbox.create_namespace(NAMESPACE);
    for (name, engine, size, _) in DATABASES {
        let mut database = stateful_set(NAMESPACE, name, size);
        database["metadata"]["annotations"] = json!({"firebreak.dev/database": engine});
        let term = json!({"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": name}}});
        database["spec"]["template"]["spec"]["affinity"] =
            json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}});
        sandbox.create(&database);
    }
}

/// The databases have no PodDisruptionBudgets, so only the order protects them.
pub(crate) fn nodes_are_drained_in_waves_without_losing_quorum(cluster: &TestCluster) {
    let sandbox = Sandbox::new(cluster);
    let mut primary = "pg-0";
    create_databases(&sandbox);
    settle(&sandbox, primary);
    let order = risks(cluster, "--drain-order");
    assert!(items(&order["waves"]).len() < 9, "{order}");
    let original = cluster.ready_pods(NAMESPACE, "app");
    cluster.kubectl(&["cordon", "--selector=kubernetes.io/hostname"]).succeeds();
    for wave in items(&order["waves"]) {
        for switchover in items(&wave["switchovers"]) {
            assert_eq!(switchover["from"], primary);
            primary = text(switchover, "/to");
            settle(&sandbox, primary);
        }
        let nodes: Vec<&str> = items(&wave["nodes"]).iter().filter_map(Value::as_str).collect();
        let before = cluster.ready_pods(NAMESPACE, "app");
        cluster
            .kubectl(
                &[&["drain", "--ignore-daemonsets", "--force", "--timeout=5m"], &nodes[..]]
                    .concat(),
            )
            .succeeds();
        // A replacement has another UID, so these members were up throughout the wave.
        let mut untouched = cluster.ready_pods(NAMESPACE, "app");
        untouched.retain(|pod| before.contains(pod));
        assert!(untouched.iter().any(|(pod, _)| pod == primary), "{wave}");
        for (name, _, _, quorum) in DATABASES {
            assert!(
                untouched.iter().filter(|(pod, _)| pod.starts_with(name)).count() >= quorum,
                "{name}: {wave}"
            );
        }
        cluster.kubectl(&[&["uncordon"], &nodes[..]].concat()).succeeds();
        settle(&sandbox, primary);
    }
    assert!(cluster.ready_pods(NAMESPACE, "app").iter().all(|pod| !original.contains(pod)));
}

pub(crate) fn server_exports_and_notifies_findings(cluster: &TestCluster) {
    let sandbox = Sandbox::new(cluster);
    let namespace = "exported-risks";
    sandbox.create_databases(&[namespace.to_owned()]);
    let own = |kind: &str, spec: Value| json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": kind, "metadata": {"name": "risks"}, "spec": spec});
    let run = json!({"namespace": namespace, "name": "pruned", "experiment": "kill", "target": {"kind": "StatefulSet", "name": "pg"},
        "time": "2026-01-01T00:00:00Z", "fault": "PodKill", "outcome": "Failed", "conclusive": true});
    sandbox.create(&own("HistoryPage", json!({"runs": [run]})));
    let guarded = GuardedCluster::start(cluster, 1, &ReplicaSettings::default());
    let receiver = Receiver::start(cluster, "never busy");
    sandbox.create(&json!({"apiVersion": "v1", "kind": "Secret", "stringData": {"url": format!("{}/risks", receiver.url)},
        "metadata": {"name": "firebreak-notifications", "namespace": "firebreak"}}));
    sandbox.create(&own("NotificationRoute", json!({"format": "Slack", "url": {"key": "url"}, "events": ["RiskFound"], "namespaces": [namespace]})));
    let sent = |reason: &str| receiver.requests("/risks", reason).len();
    soon("an existing finding is sent", || ensure(sent("FaultFailed") > 0, sent("")));
    sandbox.create(&json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "pg", "namespace": namespace},
        "spec": {"maxUnavailable": 0, "selector": {"matchLabels": {"app": "pg"}}}}));
    soon("the new finding is sent", || ensure(sent("BudgetBlocksDrains") > 0, sent("")));
    assert_eq!(["FaultFailed", "BudgetBlocksDrains", "FaultNeverPassed"].map(sent), [1, 1, 0]);

    let report = risks(cluster, &format!("--namespace={namespace}"));
    let listed: BTreeSet<&str> =
        items(&report["findings"]).iter().map(|finding| text(finding, "/reason")).collect();
    let metrics = guarded.guards.all[0].probe("/metrics").unwrap();
    let exported: BTreeSet<&str> = metrics
        .lines()
        .filter(|line| line.starts_with("firebreak_database_risk{") && line.contains(namespace))
        .filter_map(|line| line.split_once("reason=\"")?.1.split('"').next())
        .collect();
    assert_eq!(exported, listed);
}
