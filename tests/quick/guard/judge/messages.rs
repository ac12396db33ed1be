//! The text of denials: what it names, and what it leaves out.

use firebreak::base::request::{Request, User};
use firebreak::cli::inputs::examples;
use firebreak::guard::judge::{Verdict, judge};
use firebreak::guard::policy::PolicySet;
use serde_json::{Value, json};

use crate::support::objects::object;
use crate::support::world::World;

/// Judges an object in the example cluster, under two policies with the same limits.
fn verdict(chaos: Value, limits: &Value) -> Verdict {
    let policies = ["a", "b"].map(|name| {
        object(json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": name}, "spec": {"limits": limits}}))
    });
    let inventory = World::example().inventory();
    let request = Request::create(object(chaos), User::named("jane"));
    judge(&inventory, &PolicySet::compile(&policies).unwrap(), &request, examples::now())
}

fn pod_chaos(action: &str) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "drill", "namespace": "pake-api"},
        "spec": {"action": action, "mode": "all", "selector": {}}})
}

#[test]
fn invalid_object_names_the_field_and_no_policy() {
    let text = verdict(pod_chaos("container-kill"), &json!({})).explain();
    assert_eq!(
        text,
        "PodChaos pake-api/drill is denied\n\n  Unreadable  spec.containerNames is required\n              \
         expected the names of the containers to kill\n\n  no Exemption can lift Unreadable\n"
    );
}

#[test]
fn violation_of_several_policies_is_printed_once() {
    let verdict = verdict(pod_chaos("pod-kill"), &json!({"maxPods": 1}));
    assert_eq!(verdict.violations.len(), 2);
    let text = verdict.explain();
    assert_eq!(text.matches("MaxPodsExceeded").count(), 1, "{text}");
    assert!(text.contains("policies a, b, limit maxPods: "), "{text}");
    assert!(text.contains("`firebreak exempt FILE"), "{text}");
}
