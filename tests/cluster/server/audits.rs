//! Tests audits of existing objects: reports are created, updated and deleted in both report APIs,
//! using the shipped RBAC rules.

use std::time::Duration;

use firebreak::server::controller::audit::{REPORT_APIS, ReportApi};
use serde_json::{Value, json};

use crate::cli::cli_reads::firebreak;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, assert_stays, until, within};
use crate::manifests::rbac::unused_permissions;
use crate::support::guarded::{GUARDED_NAMESPACE, GuardedCluster, SYNC_TIMEOUT, chaos};

/// Returns a report CRD with the fields that both APIs share and require.
pub(crate) fn report_crd(dialect: &ReportApi, kind: &str, plural: &str, scope: &str) -> Value {
    let text = json!({"type": "string"});
    let number = json!({"type": "integer"});
    let one_of = |values: &[&str]| json!({"type": "string", "enum": values});
    let values = ["pass", "fail", "warn", "error", "skip"];
    let counts = values.map(|value| (value.to_owned(), number.clone()));
    let counts: serde_json::Map<String, Value> = counts.into_iter().collect();
    let names = ["apiVersion", "kind", "name", "namespace", "uid"];
    let names = names.map(|name| (name.to_owned(), text.clone()));
    let names: serde_json::Map<String, Value> = names.into_iter().collect();
    let time = json!({"type": "object", "required": ["nanos", "seconds"],
        "properties": {"nanos": number, "seconds": number}});
    let result = json!({"type": "object", "required": ["policy"], "properties": {
        "category": text, "message": text, "policy": text, "rule": text, "source": text,
        "properties": {"type": "object", "additionalProperties": text},
        "result": one_of(&values), "severity": one_of(&["high", "low", "medium"]),
        "scored": {"type": "boolean"}, "timestamp": time}});
    let schema = json!({"type": "object", "properties": {
        "scope": {"type": "object", "properties": names},
        "summary": {"type": "object", "properties": counts},
        "results": {"type": "array", "items": result}}});
    json!({
        "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": format!("{plural}.{}", dialect.group)},
        "spec": {
            "group": dialect.group, "scope": scope,
            "names": {"kind": kind, "plural": plural, "singular": kind.to_lowercase()},
            "versions": [{"name": dialect.version, "served": true, "storage": true,
                "schema": {"openAPIV3Schema": schema}}],
        },
    })
}

/// Returns a cluster-scoped chaos object.
fn blade() -> Value {
    let matcher = |name: &str, value: &str| json!({"name": name, "value": [value]});
    json!({"apiVersion": "chaosblade.io/v1alpha1", "kind": "ChaosBlade", "metadata": {"name": "audited-blade"},
        "spec": {"experiments": [{"scope": "pod", "target": "pod", "action": "fail", "matchers": [
            matcher("namespace", GUARDED_NAMESPACE), matcher("labels", "app=blade-target"),
            matcher("evict-count", "1"), matcher("timeout", "300")]}]}})
}

/// Lists the reports on the two test objects in one report API.
fn list_reports(cluster: &TestCluster, dialect: &ReportApi) -> Vec<Value> {
    let api_version = dialect.api_version();
    let lists = dialect.kinds.iter();
    let all = lists.flat_map(|(_, plural)| cluster.list(&format!("/apis/{api_version}/{plural}")));
    let is_test_report =
        |it: &Value| ["audited", "audited-blade"].map(Value::from).contains(&it["scope"]["name"]);
    all.filter(is_test_report).collect()
}

/// Waits until there are exactly `count` reports, all with the given result.
fn wait_for_reports(
    cluster: &TestCluster,
    dialect: &ReportApi,
    count: usize,
    result: &str,
) -> Vec<Value> {
    let description = format!("{count} reports of {} with result {result}", dialect.group);
    within(SYNC_TIMEOUT, &description, || {
        let current = list_reports(cluster, dialect);
        let has_result =
            |it: &Value| it["results"][0]["result"] == result && it["summary"][result] == 1;
        if current.len() == count && current.iter().all(has_result) {
            Ok(current)
        } else {
            Err(json!(current).to_string())
        }
    })
}

/// Patches the policy to protect the given namespace, with `healthy` as its `minHealthy`.
fn patch_policy(cluster: &TestCluster, namespace: &str, healthy: usize) {
    let selector = json!({"matchLabels": {"kubernetes.io/metadata.name": namespace}});
    let spec = json!({"protects": {"namespaces": selector}, "limits": {"minHealthy": healthy}});
    let path = "/apis/firebreak.dev/v1alpha1/blastradiuspolicies/guarded";
    let patch = json!({"spec": spec});
    until("the policy is patched", || cluster.request("PATCH", path, Some(&patch)));
}

fn check_report_lifecycle(cluster: &TestCluster, dialect: &ReportApi) {
    let scopes = ["Namespaced", "Cluster"];
    let kinds = dialect.kinds.into_iter().zip(scopes);
    cluster
        .apply_all(kinds.map(|((kind, plural), scope)| report_crd(dialect, kind, plural, scope)));
    // Reservations of deleted objects are released after a short delay, and count until then.
    let create = |object: &Value| {
        until("the object is admitted", || {
            let create = cluster.kubectl(&["create", "-f", "-"]);
            let output = create.input(object.to_string()).run();
            if output.code == Some(0) { Ok(()) } else { Err(output.describe()) }
        });
    };
    patch_policy(cluster, GUARDED_NAMESPACE, 2);
    create(&chaos("audited", 1));
    create(&blade());
    let passed = wait_for_reports(cluster, dialect, 2, "pass");
    let versions = |all: &[Value]| -> Vec<Value> {
        let versions = all.iter().map(|it| it["metadata"]["resourceVersion"].clone());
        versions.collect()
    };
    assert_stays(Duration::from_secs(8), || {
        let current = list_reports(cluster, dialect);
        if versions(&current) == versions(&passed) {
            Ok(())
        } else {
            Err(json!(current).to_string())
        }
    });
    patch_policy(cluster, GUARDED_NAMESPACE, 3);
    let failed = wait_for_reports(cluster, dialect, 2, "fail");
    for report in &failed {
        let owner = &report["metadata"]["ownerReferences"][0];
        assert_eq!(owner["uid"], report["scope"]["uid"], "{report}");
        assert_eq!(report["results"][0]["policy"], "guarded");
        assert_eq!(report["results"][0]["rule"], "minHealthy");
    }
    let kubeconfig = cluster.kubeconfig().display().to_string();
    let (code, out, err) = firebreak(&["audit", "--kubeconfig", &kubeconfig]);
    assert_eq!(code, Some(1), "{out}{err}");
    for name in ["PodChaos guarded/audited", "ChaosBlade audited-blade"] {
        assert!(out.contains(&format!("{name} is denied")), "{out}{err}");
    }
    // Objects that no policy applies to get no report.
    patch_policy(cluster, "elsewhere", 3);
    wait_for_reports(cluster, dialect, 0, "fail");
    patch_policy(cluster, GUARDED_NAMESPACE, 3);
    wait_for_reports(cluster, dialect, 2, "fail");
    let namespace_flag = format!("--namespace={GUARDED_NAMESPACE}");
    cluster.kubectl(&["delete", "podchaos", "audited", &namespace_flag]).succeeds();
    cluster.kubectl(&["delete", "chaosblade", "audited-blade"]).succeeds();
    wait_for_reports(cluster, dialect, 0, "fail");
    for (_, plural) in dialect.kinds {
        let name = format!("{plural}.{}", dialect.group);
        cluster.kubectl(&["delete", "crd", &name]).succeeds();
    }
}

pub(crate) fn reports_follow_their_objects_and_use_every_permission(cluster: &TestCluster) {
    let settings = ReplicaSettings { flags: &["--audit=2s"], ..ReplicaSettings::default() };
    let guarded = GuardedCluster::start(cluster, 1, &settings);
    cluster.create_stateful_set(GUARDED_NAMESPACE, "blade-target", 3);
    guarded.wait_synced();
    for dialect in &REPORT_APIS {
        check_report_lifecycle(cluster, dialect);
    }
    let unused_permissions = unused_permissions(cluster, &["firebreak-audits"]);
    assert!(unused_permissions.is_empty(), "{unused_permissions:#?}");
    drop(guarded);
    let namespace_flag = format!("--namespace={GUARDED_NAMESPACE}");
    cluster.kubectl(&["delete", "statefulset", "blade-target", &namespace_flag]).succeeds();
}
