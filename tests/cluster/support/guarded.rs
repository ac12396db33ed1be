//! Fixture with a protected StatefulSet and guard replicas, which are in the admission chain and
//! have the shipped RBAC permissions.

use std::time::Duration;

use serde_json::{Value, json};

use crate::harness::authority::Authority;
use crate::harness::balancer::Balancer;
use crate::harness::load::Question;
use crate::harness::replicas::{Replicas, Settings};
use crate::harness::webhook::{Registered, registrations};
use crate::harness::{Bed, Ended, until, within};

/// Namespace of the protected workload.
pub(crate) const PLACE: &str = "guarded";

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
pub(crate) const LONG: Duration = Duration::from_mins(5);

/// Returns a `pod-failure` PodChaos for `pods` pods.
pub(crate) fn chaos(name: &str, pods: usize) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": PLACE},
        "spec": {"action": "pod-failure", "mode": "fixed", "value": pods.to_string(), "duration": "5m",
            "selector": {"namespaces": [PLACE], "labelSelectors": {"app": "ledger"}}}})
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
pub(crate) fn questions() -> Vec<Question> {
    let mut elsewhere = chaos("elsewhere", PODS);
    elsewhere["spec"]["selector"]["namespaces"] = json!(["default"]);
    let rows = [
        (chaos("one", 1), None),
        (chaos("two", 2), Some("MinHealthyBreached")),
        (elsewhere, None),
        (chaos("all", PODS), Some("MinHealthyBreached")),
        (chaos("again", 2), Some("MinHealthyBreached")),
    ];
    let question = |(object, denied): (Value, _)| Question {
        review: review(&object),
        denied,
    };
    rows.map(question).into()
}

/// A cluster with a protected StatefulSet and guard replicas.
pub(crate) struct Guarded<'a> {
    pub(crate) bed: &'a Bed,
    pub(crate) guards: Replicas,
    pub(crate) registered: Registered<'a>,
}

impl<'a> Guarded<'a> {
    /// Sets up the fixture with `count` replicas.
    pub(crate) fn start(bed: &'a Bed, count: usize, settings: &Settings<'_>) -> Self {
        bed.define_kinds();
        bed.nodes();
        bed.stateful_set(PLACE, "ledger", PODS);
        bed.apply(POLICY);
        let balancer = Balancer::new(Vec::new());
        let (files, port) = (registrations("webhooks.yaml"), balancer.port());
        let authority = settings.servers.map(Authority::pem);
        let registered = bed.register(files, port, authority.as_deref());
        Self {
            guards: bed.serve_behind(balancer, count, settings),
            bed,
            registered,
        }
    }

    /// Creates an object as a server-side dry run.
    pub(crate) fn tried(&self, object: &Value) -> Ended {
        let create = ["create", "--dry-run=server", "-f", "-"];
        self.bed.kubectl(&create).input(object.to_string()).run()
    }

    pub(crate) fn create(&self, name: &str, pods: usize) -> Result<String, String> {
        let create = self.bed.kubectl(&["create", "-f", "-"]);
        let ended = create.input(chaos(name, pods).to_string()).run();
        match ended.code {
            Some(0) => Ok(ended.out),
            _ => Err(ended.told()),
        }
    }

    /// Waits until the guard's cache is in sync: chaos on one pod is allowed, and on two is denied.
    pub(crate) fn judges(&self) {
        within(LONG, "verdicts reflect the cluster state", || {
            let (one, two) = (self.tried(&chaos("dry", 1)), self.tried(&chaos("dry", 2)));
            let denied = two.code != Some(0) && two.err.contains("MinHealthyBreached");
            if one.code == Some(0) && denied {
                Ok(())
            } else {
                Err(format!("{}\n{}", one.told(), two.told()))
            }
        });
    }

    /// Returns the BlastLedgers, which hold the reservations.
    pub(crate) fn ledgers(&self) -> Value {
        let path = "/apis/firebreak.dev/v1alpha1/namespaces/firebreak/blastledgers";
        self.bed.get(path)["items"].clone()
    }

    /// Waits until the leader has observed the object of the first reservation.
    pub(crate) fn is_seen(&self) {
        until("the reservation is confirmed", || {
            let ledgers = self.ledgers();
            let state = ledgers.pointer("/0/spec/reservations/0/state");
            if state == Some(&json!("Confirmed")) {
                Ok(())
            } else {
                Err(ledgers.to_string())
            }
        });
    }

    /// Deletes all PodChaos objects and waits until nothing is reserved.
    pub(crate) fn forget(&self) {
        let delete = ["delete", "podchaos", "--all", "--namespace", PLACE];
        self.bed.kubectl(&delete).succeeds();
        until("the ledger is empty", || {
            let left = self.ledgers();
            if left.as_array().is_some_and(Vec::is_empty) {
                Ok(())
            } else {
                Err(left.to_string())
            }
        });
    }
}

impl Drop for Guarded<'_> {
    fn drop(&mut self) {
        self.guards.each.clear();
        let ours = "/apis/firebreak.dev/v1alpha1";
        let policy = format!("{ours}/blastradiuspolicies/guarded");
        drop(self.bed.request(("DELETE", &policy), None));
        // This waits for the controller to remove its finalizer.
        let chaos = ["delete", "podchaos", "--all", "--namespace", PLACE];
        drop(self.bed.kubectl(&chaos).run());
        let ledgers = format!("{ours}/namespaces/firebreak/blastledgers");
        drop(self.bed.request(("DELETE", &ledgers), None));
        self.bed.forget_leader();
    }
}
