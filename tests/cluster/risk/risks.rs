//! `firebreak risks` on a live cluster, and the same findings in the server.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::cli::cli_reads::firebreak;
use crate::harness::TestCluster;
use crate::harness::replicas::ReplicaSettings;
use crate::support::guarded::GuardedCluster;
use crate::support::receiver::Receiver;
use crate::support::runs::text;
use crate::support::sandbox::{Sandbox, ensure, soon};

fn risks(cluster: &TestCluster, flag: &str) -> Value {
    let live = format!("--kubeconfig={}", cluster.kubeconfig().display());
    let (code, out, err) = firebreak(&["risks", &live, "-ojson", flag]);
    assert_eq!(code, Some(0), "{out}{err}");
    serde_json::from_str(&out).unwrap()
}

fn items(list: &Value) -> &[Value] {
    list.as_array().unwrap()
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

pub(crate) fn view_role_gets_findings_and_one_line_of_unknowns(cluster: &TestCluster) {
    let sandbox = Sandbox::new(cluster);
    let namespace = "viewed-risks";
    sandbox.create_databases(&[namespace.to_owned()]);
    sandbox.create(&json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding", "metadata": {"name": "risks-viewer"},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "view"},
        "subjects": [{"kind": "ServiceAccount", "namespace": namespace, "name": "viewer"}]}));
    let account = cluster.service_account_kubeconfig(namespace, "viewer");
    let file = cluster.dir().join("risks-viewer.kubeconfig");
    std::fs::write(&file, account.to_string()).unwrap();
    let live = format!("--kubeconfig={}", file.display());
    soon("the viewer sees the database", || {
        let (code, out, err) = firebreak(&["risks", &live, "--all"]);
        let gaps: Vec<&str> = out.lines().filter(|line| line.starts_with("incomplete:")).collect();
        let names_nodes = matches!(gaps[..], [gap] if gap.starts_with("incomplete: Node"));
        ensure(
            code == Some(0) && out.contains("viewed-risks/pg") && names_nodes,
            format!("{out}{err}"),
        )
    });
    let (code, out, err) = firebreak(&["risks", &live, "--lose=zone/us-east-1a"]);
    assert_eq!(code, Some(2), "{out}{err}");
    assert!(err.contains("is unknown without the nodes"), "{err}");
}
