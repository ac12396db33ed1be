//! Compares firebreak with ValidatingAdmissionPolicies that approximate the shipped policies
//! (`tests/benches/peers`). The API server evaluates those before webhooks and reports only one denial,
//! so the two are installed one at a time.

use std::fs;

use firebreak::guard::policy::BUILT_IN_POLICIES;
use serde_json::{Value, json};

use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, within};
use crate::support::guarded::{GUARDED_NAMESPACE, GuardedCluster, PODS, SYNC_TIMEOUT, chaos};

/// Applied manifests, which are deleted on drop.
struct Applied<'a>(&'a TestCluster, String);

impl<'a> Applied<'a> {
    fn new(cluster: &'a TestCluster, text: &str) -> Self {
        cluster.apply(text);
        Self(cluster, text.to_owned())
    }

    /// Applies the ValidatingAdmissionPolicy that approximates a file in `policies`.
    fn peer(cluster: &'a TestCluster, name: &str) -> Self {
        let root = env!("CARGO_MANIFEST_DIR");
        let path = format!("{root}/tests/benches/peers/{name}.yaml");
        Self::new(cluster, &fs::read_to_string(path).unwrap())
    }
}

impl Drop for Applied<'_> {
    fn drop(&mut self) {
        let delete = ["delete", "--ignore-not-found", "-f", "-"];
        drop(self.0.kubectl(&delete).input(self.1.as_str()).run());
    }
}

/// Waits until an object is denied with the given message, or admitted if there is none. Policy
/// changes take effect after a short delay.
fn wait_for_verdict(cluster: &TestCluster, object: &Value, denied: Option<&str>) {
    within(SYNC_TIMEOUT, &format!("{denied:?} for {object}"), || {
        let create = ["create", "--dry-run=server", "-f", "-"];
        let output = cluster.kubectl(&create).input(object.to_string()).run();
        let as_expected = match denied {
            None => output.code == Some(0),
            Some(message) => output.code != Some(0) && output.stderr.contains(message),
        };
        if as_expected { Ok(()) } else { Err(output.describe()) }
    });
}

fn with_field(mut object: Value, pointer: &str, value: Value) -> Value {
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    object.pointer_mut(parent).unwrap()[key] = value;
    object
}

/// Returns an object of another kind with these spec fields, and the same selector and duration.
fn of_kind(kind: &str, fields: &Value) -> Value {
    let mut object = with_field(chaos("peer", 1), "/kind", json!(kind));
    let spec = object["spec"].as_object_mut().unwrap();
    spec.remove("action");
    spec.extend(fields.as_object().unwrap().clone());
    object
}

pub(crate) fn both_check_the_spec_but_only_firebreak_checks_the_impact(cluster: &TestCluster) {
    cluster.install_crds();
    cluster.ensure_nodes();
    cluster.create_stateful_set(GUARDED_NAMESPACE, "ledger", PODS);
    let rows = [
        (
            with_field(chaos("long", 1), "/spec/duration", json!("2h")),
            Some("longer than an hour"),
            Some("DurationExceeded"),
        ),
        (chaos("one", 1), None, None),
        (chaos("two", 2), None, Some("MaxShareExceeded")),
    ];
    let peer = Applied::peer(cluster, "default");
    for (object, denied, _) in &rows {
        wait_for_verdict(cluster, object, *denied);
    }
    drop(peer);
    let guarded = GuardedCluster::start(cluster, 1, &ReplicaSettings::default());
    // The harness has stored a narrow one, whose fields would stay beside the applied ones.
    cluster.kubectl(&["delete", "blastradiuspolicy", "baseline"]).succeeds();
    let _policies = Applied::new(cluster, BUILT_IN_POLICIES);
    guarded.wait_synced();
    for (object, _, denied) in &rows {
        wait_for_verdict(cluster, object, *denied);
    }
}

/// Objects, each with its expected denial, or `None` if it is admitted.
type Cases = Vec<(Value, Option<&'static str>)>;

fn default_cases() -> Cases {
    let cut_off = json!({"action": "partition", "direction": "to", "duration": "30m"});
    let load = json!({"stressors": {"cpu": {"workers": 1, "load": 100}}});
    let system = json!(["kube-system"]);
    vec![
        (
            with_field(chaos("peer", 1), "/spec/selector/namespaces", system),
            Some("a namespace that is protected"),
        ),
        (of_kind("NetworkChaos", &cut_off), Some("a partition for longer than ten minutes")),
        (of_kind("StressChaos", &load), Some("more than 95 % of the processor")),
    ]
}

/// Only the first failed validation is reported, so each object passes the earlier ones.
fn strict_cases() -> Cases {
    let labelled = |object: Value| {
        let label = json!({"firebreak.dev/chaos": "allowed"});
        with_field(object, "/spec/selector/labelSelectors", label)
    };
    let mistake = json!({"action": "mistake", "volumePath": "/data"});
    let namespaces = json!([GUARDED_NAMESPACE, "default"]);
    // The result of a time window depends on the clock, so use a duration that always extends past
    // it.
    let overnight = with_field(chaos("peer", 1), "/spec/duration", json!("20h"));
    vec![
        (chaos("plain", 1), Some("does not ask for the label")),
        (
            labelled(with_field(chaos("peer", 1), "/spec/selector/namespaces", namespaces)),
            Some("not exactly one namespace"),
        ),
        (labelled(of_kind("IOChaos", &mistake)), Some("a fault that may damage data")),
        (labelled(overnight), Some("not between 09:00 and 16:00")),
    ]
}

fn rules_cases() -> Cases {
    let with_change_ticket = |object: Value| {
        let change = json!({"firebreak.dev/change": "CHG-4711"});
        with_field(object, "/metadata/annotations", change)
    };
    let engine = json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
        "metadata": {"name": "peer", "namespace": GUARDED_NAMESPACE},
        "spec": {"engineState": "active", "chaosServiceAccount": "other-account", "experiments": [{"name": "pod-delete"}]}});
    let anywhere = with_field(chaos("peer", 1), "/spec/selector/namespaces", json!([]));
    let kill = with_field(chaos("peer", 1), "/spec/action", json!("pod-kill"));
    vec![
        (chaos("plain", 1), Some("names no change")),
        (with_change_ticket(anywhere), Some("it names no namespaces")),
        (with_change_ticket(kill), Some("without a grace period")),
        (with_change_ticket(engine), Some("the engine runs as another account")),
        (with_change_ticket(chaos("peer", 1)), None),
    ]
}

pub(crate) fn validating_admission_policies_deny_what_they_can_express(cluster: &TestCluster) {
    cluster.install_crds();
    cluster.ensure_namespace(GUARDED_NAMESPACE);
    let policies =
        [("default", default_cases()), ("strict", strict_cases()), ("rules", rules_cases())];
    for (name, cases) in policies {
        let _peer = Applied::peer(cluster, name);
        for (object, denied) in cases {
            wait_for_verdict(cluster, &object, denied);
        }
    }
}
