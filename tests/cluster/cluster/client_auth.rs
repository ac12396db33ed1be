//! Tests client certificate authentication of the real binary in the admission chain.

use crate::harness::TestCluster;
use crate::harness::ca::TestCa;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::{NO_POLICY_WARNING, webhook_configurations};

const OBJECT: &str = "
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata: {name: served, namespace: default}
spec: {action: pod-kill, mode: all, duration: 30s, selector: {namespaces: [default]}}
";

/// Starts a webhook that requires client certificates signed by `client_ca`, and returns kubectl's
/// output for a dry run.
fn dry_run_with_client_ca(cluster: &TestCluster, client_ca: &str) -> String {
    cluster.install_crds();
    let server_ca = TestCa::new("firebreak test: webhook CA");
    let settings = ReplicaSettings {
        server_ca: Some(&server_ca),
        client_ca: Some(client_ca),
        ..ReplicaSettings::default()
    };
    let guards = cluster.serve(1, &settings);
    let port = guards.balancer.port();
    let _registered =
        cluster.register(webhook_configurations("webhooks.yaml"), port, Some(&server_ca.pem()));
    let create = ["create", "--dry-run=server", "-f", "-"];
    cluster.kubectl(&create).input(OBJECT).run().describe()
}

pub(crate) fn api_server_client_certificate_is_accepted(cluster: &TestCluster) {
    let output = dry_run_with_client_ca(cluster, &cluster.control_plane().webhook_client_ca_pem());
    assert!(output.contains(NO_POLICY_WARNING), "{output}");
}

pub(crate) fn client_certificate_from_another_ca_is_rejected(cluster: &TestCluster) {
    let output = dry_run_with_client_ca(cluster, &cluster.control_plane().endpoint().ca);
    assert!(output.contains("failed calling webhook"), "{output}");
}
