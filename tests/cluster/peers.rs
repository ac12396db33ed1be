//! Compares firebreak with ValidatingAdmissionPolicies that approximate the shipped policies
//! (`benches/peers`). The API server evaluates those before webhooks and reports only one denial,
//! so the two are installed one at a time.

use std::fs;

use firebreak::cli::inputs::DEFAULT_POLICIES;
use serde_json::{Value, json};

use crate::harness::replicas::Settings;
use crate::harness::{Bed, within};
use crate::support::guarded::{Guarded, LONG, PLACE, PODS, chaos};

/// Applied manifests, which are deleted on drop.
struct Applied<'a>(&'a Bed, String);

impl<'a> Applied<'a> {
    fn new(bed: &'a Bed, text: &str) -> Self {
        bed.apply(text);
        Self(bed, text.to_owned())
    }

    /// Applies the ValidatingAdmissionPolicy that approximates a file in `policies`.
    fn peer(bed: &'a Bed, name: &str) -> Self {
        let root = env!("CARGO_MANIFEST_DIR");
        let path = format!("{root}/benches/peers/{name}.yaml");
        Self::new(bed, &fs::read_to_string(path).unwrap())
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
fn is_answered(bed: &Bed, object: &Value, denied: Option<&str>) {
    within(LONG, &format!("{denied:?} for {object}"), || {
        let create = ["create", "--dry-run=server", "-f", "-"];
        let ended = bed.kubectl(&create).input(object.to_string()).run();
        let as_expected = match denied {
            None => ended.code == Some(0),
            Some(word) => ended.code != Some(0) && ended.err.contains(word),
        };
        if as_expected {
            Ok(())
        } else {
            Err(ended.told())
        }
    });
}

fn with(mut object: Value, pointer: &str, value: Value) -> Value {
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    object.pointer_mut(parent).unwrap()[key] = value;
    object
}

/// Returns an object of another kind with these spec fields, and the same selector and duration.
fn of_kind(kind: &str, says: &Value) -> Value {
    let mut object = with(chaos("peer", 1), "/kind", json!(kind));
    let spec = object["spec"].as_object_mut().unwrap();
    spec.remove("action");
    spec.extend(says.as_object().unwrap().clone());
    object
}

pub(crate) fn what_stands_in_the_text_both_deny_and_what_comes_of_it_the_guard_alone(bed: &Bed) {
    bed.define_kinds();
    bed.nodes();
    bed.stateful_set(PLACE, "ledger", PODS);
    let rows = [
        (
            with(chaos("long", 1), "/spec/duration", json!("2h")),
            Some("longer than an hour"),
            Some("DurationExceeded"),
        ),
        (chaos("one", 1), None, None),
        (chaos("two", 2), None, Some("MaxShareExceeded")),
    ];
    let peer = Applied::peer(bed, "default");
    for (object, denied, _) in &rows {
        is_answered(bed, object, *denied);
    }
    drop(peer);
    let guarded = Guarded::start(bed, 1, &Settings::default());
    let _policies = Applied::new(bed, DEFAULT_POLICIES);
    guarded.judges();
    for (object, _, denied) in &rows {
        is_answered(bed, object, *denied);
    }
}

/// Objects, each with its expected denial, or `None` if it is admitted.
type Said = Vec<(Value, Option<&'static str>)>;

fn by_default() -> Said {
    let cut_off = json!({"action": "partition", "direction": "to", "duration": "30m"});
    let load = json!({"stressors": {"cpu": {"workers": 1, "load": 100}}});
    let system = json!(["kube-system"]);
    vec![
        (
            with(chaos("peer", 1), "/spec/selector/namespaces", system),
            Some("a namespace that is protected"),
        ),
        (
            of_kind("NetworkChaos", &cut_off),
            Some("a partition for longer than ten minutes"),
        ),
        (
            of_kind("StressChaos", &load),
            Some("more than 95 % of the processor"),
        ),
    ]
}

/// Only the first failed validation is reported, so each object passes the earlier ones.
fn strictly() -> Said {
    let labelled = |object: Value| {
        let label = json!({"firebreak.dev/chaos": "allowed"});
        with(object, "/spec/selector/labelSelectors", label)
    };
    let mistake = json!({"action": "mistake", "volumePath": "/data"});
    let places = json!([PLACE, "default"]);
    // The result of a time window depends on the clock, so use a duration that always extends past
    // it.
    let overnight = with(chaos("peer", 1), "/spec/duration", json!("20h"));
    vec![
        (chaos("plain", 1), Some("does not ask for the label")),
        (
            labelled(with(chaos("peer", 1), "/spec/selector/namespaces", places)),
            Some("not exactly one namespace"),
        ),
        (
            labelled(of_kind("IOChaos", &mistake)),
            Some("a fault that may damage data"),
        ),
        (labelled(overnight), Some("not between 09:00 and 16:00")),
    ]
}

fn by_rules() -> Said {
    let changed = |object: Value| {
        let change = json!({"firebreak.dev/change": "CHG-4711"});
        with(object, "/metadata/annotations", change)
    };
    let engine = json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
        "metadata": {"name": "peer", "namespace": PLACE},
        "spec": {"engineState": "active", "chaosServiceAccount": "somebody", "experiments": [{"name": "pod-delete"}]}});
    let anywhere = with(chaos("peer", 1), "/spec/selector/namespaces", json!([]));
    let kill = with(chaos("peer", 1), "/spec/action", json!("pod-kill"));
    vec![
        (chaos("plain", 1), Some("names no change")),
        (changed(anywhere), Some("it names no namespaces")),
        (changed(kill), Some("without a grace period")),
        (changed(engine), Some("the engine runs as another account")),
        (changed(chaos("peer", 1)), None),
    ]
}

pub(crate) fn what_a_validating_admission_policy_can_say_it_says(bed: &Bed) {
    bed.define_kinds();
    bed.namespace(PLACE);
    let policies = [
        ("default", by_default()),
        ("strict", strictly()),
        ("rules", by_rules()),
    ];
    for (name, said) in policies {
        let _peer = Applied::peer(bed, name);
        for (object, denied) in said {
            is_answered(bed, &object, denied);
        }
    }
}
