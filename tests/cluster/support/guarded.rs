//! Fixture with a protected StatefulSet and guard replicas, which are in the admission chain and
//! have the shipped RBAC permissions.

use std::time::Duration;

use serde_json::{Value, json};

use crate::harness::balancer::Balancer;
use crate::harness::ca::TestCa;
use crate::harness::load::ReviewCase;
use crate::harness::replicas::{ReplicaSettings, Replicas};
use crate::harness::webhook::{WebhookRegistration, webhook_configurations};
use crate::harness::{KubectlOutput, TestCluster, until, within};

/// Namespace of the protected workload.
pub(crate) const GUARDED_NAMESPACE: &str = "guarded";

/// Number of pods in the StatefulSet. The policy requires two to stay healthy.
pub(crate) const PODS: usize = 3;

const POLICY: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: guarded}
spec:
  protects: {namespaces: {matchLabels: {kubernetes.io/metadata.name: guarded}}}
  limits: {minHealthy: 2}
";

/// Time limit for verdicts to reflect the state of the cluster.
pub(crate) const SYNC_TIMEOUT: Duration = Duration::from_mins(5);

/// Returns a `pod-failure` PodChaos for `pods` pods.
pub(crate) fn chaos(name: &str, pods: usize) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": GUARDED_NAMESPACE},
        "spec": {"action": "pod-failure", "mode": "fixed", "value": pods.to_string(), "duration": "5m",
            "selector": {"namespaces": [GUARDED_NAMESPACE], "labelSelectors": {"app": "ledger"}}}})
}

/// Returns the AdmissionReview for a dry-run create of an object.
pub(crate) fn review(object: &Value) -> Value {
    let metadata = &object["metadata"];
    json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
        "uid": format!("review of {}", metadata["name"]),
        "kind": {"group": "chaos-mesh.org", "version": "v1alpha1", "kind": object["kind"]},
        "operation": "CREATE", "dryRun": true, "namespace": metadata["namespace"], "name": metadata["name"],
        "userInfo": {"username": "engineer", "groups": ["system:authenticated"]}, "object": object}})
}

/// Returns a mix of allowed and denied requests. Pods in other namespaces are unprotected.
pub(crate) fn review_cases() -> Vec<ReviewCase> {
    let mut elsewhere = chaos("elsewhere", PODS);
    elsewhere["spec"]["selector"]["namespaces"] = json!(["default"]);
    let rows = [
        (chaos("one", 1), None),
        (chaos("two", 2), Some("MinHealthyBreached")),
        (elsewhere, None),
        (chaos("all", PODS), Some("MinHealthyBreached")),
        (chaos("again", 2), Some("MinHealthyBreached")),
    ];
    let case = |(object, denied): (Value, _)| ReviewCase { review: review(&object), denied };
    rows.map(case).into()
}

/// A cluster with a protected StatefulSet and guard replicas.
pub(crate) struct GuardedCluster<'a> {
    pub(crate) cluster: &'a TestCluster,
    pub(crate) guards: Replicas,
    pub(crate) registration: WebhookRegistration<'a>,
}

impl<'a> GuardedCluster<'a> {
    /// Sets up the fixture with `count` replicas.
    pub(crate) fn start(
        cluster: &'a TestCluster,
        count: usize,
        settings: &ReplicaSettings<'_>,
    ) -> Self {
        Self::with_webhooks(cluster, count, settings, webhook_configurations("webhooks.yaml"))
    }

    /// Like [`Self::start`], with these webhook configurations.
    pub(crate) fn with_webhooks(
        cluster: &'a TestCluster,
        count: usize,
        settings: &ReplicaSettings<'_>,
        configurations: Vec<Value>,
    ) -> Self {
        cluster.install_crds();
        cluster.ensure_nodes();
        cluster.create_stateful_set(GUARDED_NAMESPACE, "ledger", PODS);
        cluster.apply(POLICY);
        cluster.narrow_baseline();

        let balancer = Balancer::new(Vec::new());
        let port = balancer.port();
        let ca = settings.server_ca.map(TestCa::pem);
        let registration = cluster.register(configurations, port, ca.as_deref());
        Self { guards: cluster.serve_behind(balancer, count, settings), cluster, registration }
    }

    /// Creates an object as a server-side dry run.
    pub(crate) fn dry_run(&self, object: &Value) -> KubectlOutput {
        let create = ["create", "--dry-run=server", "-f", "-"];
        self.cluster.kubectl(&create).input(object.to_string()).run()
    }

    pub(crate) fn create(&self, name: &str, pods: usize) -> Result<String, String> {
        let create = self.cluster.kubectl(&["create", "-f", "-"]);
        let output = create.input(chaos(name, pods).to_string()).run();
        match output.code {
            Some(0) => Ok(output.stdout),
            _ => Err(output.describe()),
        }
    }

    /// Waits until the guard's cache is in sync: chaos on one pod is allowed, and on two is denied.
    pub(crate) fn wait_synced(&self) {
        within(SYNC_TIMEOUT, "verdicts reflect the cluster state", || {
            let one = self.dry_run(&chaos("dry", 1));
            let two = self.dry_run(&chaos("dry", 2));
            let denied = two.code != Some(0) && two.stderr.contains("MinHealthyBreached");
            if one.code == Some(0) && denied {
                Ok(())
            } else {
                Err(format!("{}\n{}", one.describe(), two.describe()))
            }
        });
    }

    /// Returns the BlastLedgers, which hold the reservations.
    pub(crate) fn ledgers(&self) -> Value {
        let path = "/apis/firebreak.dev/v1alpha1/namespaces/firebreak/blastledgers";
        self.cluster.get(path)["items"].clone()
    }

    /// Waits until the leader has observed the object of the first reservation.
    pub(crate) fn wait_confirmed(&self) {
        until("the reservation is confirmed", || {
            let ledgers = self.ledgers();
            let state = ledgers.pointer("/0/spec/reservations/0/state");
            if state == Some(&json!("Confirmed")) { Ok(()) } else { Err(ledgers.to_string()) }
        });
    }

    /// Deletes all PodChaos objects and waits until nothing is reserved.
    pub(crate) fn delete_chaos(&self) {
        let delete = ["delete", "podchaos", "--all", "--namespace", GUARDED_NAMESPACE];
        self.cluster.kubectl(&delete).succeeds();
        until("the ledger is empty", || {
            let remaining = self.ledgers();
            if remaining.as_array().is_some_and(Vec::is_empty) {
                Ok(())
            } else {
                Err(remaining.to_string())
            }
        });
    }
}

impl Drop for GuardedCluster<'_> {
    fn drop(&mut self) {
        self.guards.all.clear();
        let group_path = "/apis/firebreak.dev/v1alpha1";
        let policy = format!("{group_path}/blastradiuspolicies/guarded");
        drop(self.cluster.request("DELETE", &policy, None));
        // This waits for the controller to remove its finalizer.
        let chaos = ["delete", "podchaos", "--all", "--namespace", GUARDED_NAMESPACE];
        drop(self.cluster.kubectl(&chaos).run());
        let ledgers = format!("{group_path}/namespaces/firebreak/blastledgers");
        drop(self.cluster.request("DELETE", &ledgers, None));
        self.cluster.delete_leader_state();
    }
}
