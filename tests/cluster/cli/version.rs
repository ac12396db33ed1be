//! Tests `firebreak version` against a real API server.

use serde_json::{Value, json};

use crate::cli::cli_reads::firebreak;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until};
use crate::support::guarded::GuardedCluster;

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Waits until `version` succeeds and prints `expected`.
fn expect(cluster: &TestCluster, flags: &[&str], expected: &str) -> String {
    let kubeconfig = cluster.kubeconfig().to_str().unwrap();
    until(&format!("version prints {expected:?}"), || {
        match firebreak(&[&["--kubeconfig", kubeconfig, "version"], flags].concat()) {
            (Some(0), out, _) if out.contains(expected) => Ok(out),
            (_, out, err) => Err(out + &err),
        }
    })
}

pub(crate) fn server_version_follows_the_installation(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let kubernetes = cluster.get("/version")["gitVersion"].clone();
        let absent = format!(
            "Client Version: {VERSION}\nServer Version: not installed\nKubernetes Version: {}\n",
            kubernetes.as_str().unwrap()
        );
        expect(cluster, &[], &absent);

        let mut guarded = GuardedCluster::start(cluster, 1, &ReplicaSettings::default());
        guarded.wait_synced();
        expect(cluster, &[], &format!("Server Version: {VERSION}\n"));
        expect(cluster, &["--as=nobody"], "unknown, because you may not");

        // The version is the webhook's own, whatever the tag of the image says.
        let labels = json!({"app.kubernetes.io/name": "firebreak"});
        cluster.apply_all([json!({"apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": {"name": "firebreak", "namespace": "default", "labels": labels},
            "spec": {"replicas": 0, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels},
                "spec": {"containers": [{"name": "firebreak", "image": "firebreak:9.9.9"}]}}}})]);
        let report: Value = serde_json::from_str(&expect(cluster, &["-o", "json"], "9.9.9")).unwrap();
        let server = json!({"installed": true, "version": VERSION, "webhook": "Responding",
            "image": "firebreak:9.9.9", "kubernetesVersion": kubernetes});
        assert_eq!(report["server"], server);

        guarded.guards.all.clear();
        expect(cluster, &[], "does not respond; run `firebreak doctor`\nServer Image: firebreak:9.9.9\n");
    });
}
