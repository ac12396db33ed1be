//! The short forms in firebreak's resources, and the warnings about them, through `kubectl apply`.

use serde_json::{Value, json};

use crate::harness::ca::TestCa;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until};
use crate::support::guarded::{GUARDED_NAMESPACE, GuardedCluster};

fn resource(kind: &str, spec: &Value) -> String {
    let metadata = json!({"name": "forms"});
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": kind, "metadata": metadata, "spec": spec})
        .to_string()
}

fn policy(namespaces: &Value) -> String {
    let limits = json!({"maxDuration": "1d", "minInterval": "1w"});
    let spec =
        json!({"enforcement": "Audit", "protects": {"namespaces": namespaces}, "limits": limits});
    resource("BlastRadiusPolicy", &spec)
}

fn wait_for_status(cluster: &TestCluster, kind: &str, text: &str) {
    until("the status has the warning", || {
        let status = cluster.kubectl(&["get", kind, "forms"]).json()["status"].to_string();
        status.contains(text).then_some(()).ok_or(status)
    });
}

pub(crate) fn short_forms_are_stored_and_mistakes_get_warnings(cluster: &TestCluster) {
    let server_ca = TestCa::new("firebreak test: webhook CA");
    let settings = ReplicaSettings { server_ca: Some(&server_ca), ..ReplicaSettings::default() };
    let guarded = GuardedCluster::start(cluster, 1, &settings);
    guarded.wait_synced();
    let apply = |flag: &str, text: String| cluster.kubectl(&["apply", flag, "-f", "-"]).input(text);
    let selector = json!({"matchLabels": {"kubernetes.io/metadata.name": GUARDED_NAMESPACE}});
    let list = json!([GUARDED_NAMESPACE]);
    for flag in ["--server-side=true", "--server-side=false"] {
        for namespaces in [&list, &selector, &list] {
            let output = apply(flag, policy(namespaces)).run();
            assert!(
                output.code == Some(0) && !output.stderr.contains("selects"),
                "{}",
                output.describe()
            );
            let stored = cluster.kubectl(&["get", "brp", "forms"]).json();
            assert_eq!(stored["spec"]["protects"]["namespaces"], *namespaces);
        }
    }
    let strict = "--validate=strict";
    for (invalid, message) in [
        (json!({"matchLabel": {"a": "b"}}), "did you mean `matchLabels`?"),
        (json!(GUARDED_NAMESPACE), "a list of namespace names"),
        (json!({"matchLabels": 1}), "must be of type object"),
        (json!([1]), "must be of type string"),
    ] {
        let error = apply(strict, policy(&invalid)).fails();
        assert!(error.contains(message), "{error}");
    }
    let exemption = json!({"reason": "drill", "approvedBy": "dba", "policies": ["gaurded"],
        "permits": ["minHealthy", "database.primary"], "primary": "Allowed", "objects": {"names": ["a"]},
        "from": "2026-01-01T00:00:00Z", "until": "2026-01-02T00:00:00Z"});
    for (kind, text, warning) in [
        ("brp", policy(&json!(["gaurded"])), "selects no namespace"),
        ("exemption", resource("Exemption", &exemption), "names the unknown policy"),
    ] {
        let output = apply(strict, text).run();
        assert!(output.code == Some(0) && output.stderr.contains(warning), "{}", output.describe());
        wait_for_status(cluster, kind, warning);
        cluster.kubectl(&["delete", kind, "forms"]).succeeds();
    }
    let stop = resource("EmergencyStop", &json!({"scope": {"namespaces": list}}));
    apply("--dry-run=server", stop).succeeds();
}
