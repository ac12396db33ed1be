//! Tests that the leader probes the backup storage, with credentials from a selected namespace or its own.

use firebreak::cluster::tls::EphemeralCa;
use serde_json::{Value, json};

use crate::harness::{TestCluster, within};
use crate::s3::{ID, S3Server, SECRET};
use crate::support::backup_dependencies::{BackupFixture, SYNC_TIMEOUT};

/// Waits until the `StorageReachable` condition has the given status and reason.
fn wait_for_condition(cluster: &TestCluster, status: &str, reason: &str) {
    within(SYNC_TIMEOUT, reason, || {
        let defaults = cluster.kubectl(&["get", "backupdefaults", "tried"]).json();
        let conditions = defaults["status"]["conditions"].as_array().cloned();
        let conditions = conditions.unwrap_or_default();
        let has_condition = |kind: &str, status: &str| {
            let mut all = conditions.iter();
            all.any(|it| {
                it["type"] == *kind
                    && it["status"] == *status
                    && it["observedGeneration"] == defaults["metadata"]["generation"]
            })
        };
        let has_reason = conditions.iter().any(|it| it["reason"] == *reason);
        if has_reason && has_condition("StorageReachable", status) && has_condition("Ready", "True")
        {
            Ok(())
        } else {
            Err(defaults["status"].to_string())
        }
    });
}

pub(crate) fn storage_is_probed_when_annotated(cluster: &TestCluster) {
    let fixture = BackupFixture::start(cluster);
    let store = fixture.cluster.block_on(async { S3Server::start("cluster", None) });
    let mut defaults = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
        "metadata": {"name": "tried", "annotations": {"firebreak.dev/verify-storage": "true"}},
        "spec": {
            "appliesTo": {"databases": ["Cluster"],
                "namespaces": {"matchLabels": {"kubernetes.io/metadata.name": "nowhere"}}},
            "storage": {"name": "store", "s3": {"bucket": "backups", "endpointUrl": store.url,
                "credentialsSecret": "backup-credentials"}},
            "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]}});
    cluster.apply(defaults.to_string());
    wait_for_condition(cluster, "False", "NoKeys");
    let secret = json!({"apiVersion": "v1", "kind": "Secret",
        "metadata": {"name": "backup-credentials", "namespace": "firebreak"},
        "stringData": {"AWS_ACCESS_KEY_ID": ID, "AWS_SECRET_ACCESS_KEY": SECRET}});
    cluster.apply(secret.to_string());
    // A change triggers a probe at once. Otherwise unreachable storage is retried only after a
    // delay.
    defaults["spec"]["jitterMinutes"] = json!(1);
    cluster.apply(defaults.to_string());
    wait_for_condition(cluster, "True", "WrittenAndDeleted");
    assert!(!store.has_objects());
    let log: String = fixture.guards.all.iter().map(|it| it.process.log()).collect();
    assert!(!log.contains(SECRET));
    cluster.kubectl(&["delete", "backupdefaults", "tried"]).succeeds();
    let delete = ["delete", "-f", "-"];
    cluster.kubectl(&delete).input(secret.to_string()).succeeds();
    check_selected_namespace_and_private_ca(cluster, defaults, secret);
}

/// Checks that one Secret is enough, and that `kubectl wait` returns only once the test has passed.
fn check_selected_namespace_and_private_ca(
    cluster: &TestCluster,
    mut defaults: Value,
    mut secret: Value,
) {
    let certificate = EphemeralCa::new(&["127.0.0.1"]).unwrap();
    let store = cluster.block_on(async { S3Server::start("cluster-tls", Some(&certificate)) });
    let wait = |condition: &str| {
        cluster.kubectl(&["wait", "--for", condition, "backupdefaults/tried"]).succeeds();
    };
    secret["metadata"]["namespace"] = json!("default");
    secret["stringData"]["ca.crt"] = json!(certificate.authority);
    cluster.apply(secret.to_string());
    defaults["spec"]["appliesTo"] = json!({"databases": ["*"], "namespaces": ["default"]});
    defaults["spec"]["storage"]["s3"]["endpointUrl"] = json!(store.url);
    cluster.apply(defaults.to_string());
    wait_for_condition(cluster, "False", "NoAnswer");
    wait("condition=PrerequisitesMet=False");
    defaults["spec"]["storage"]["s3"]["caKey"] = json!("ca.crt");
    cluster.apply(defaults.to_string());
    wait("condition=PrerequisitesMet");
    let status = cluster.kubectl(&["get", "backupdefaults", "tried"]).json()["status"].to_string();
    assert!(status.contains("a test object with Secret default/"), "{status}");
    cluster.kubectl(&["delete", "backupdefaults", "tried"]).succeeds();
    cluster.kubectl(&["delete", "-f", "-"]).input(secret.to_string()).succeeds();
}
