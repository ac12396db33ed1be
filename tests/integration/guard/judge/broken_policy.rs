//! An invalid policy in the cluster denies all chaos until it is fixed, because its intended limits
//! are unknown.

use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::examples::now;
use firebreak::guard::judge::{Decision, Verdict, judge};
use firebreak::guard::policy::{PolicySet, Reason};
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::{Value, json};

use crate::support::objects::{blast_radius_policy, object};

fn policy(name: &str, limits: &Value) -> Object {
    object(blast_radius_policy(name, &json!({"enforcement": "Audit", "limits": limits})))
}

fn kill() -> Object {
    object(json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill", "namespace": "shop"},
        "spec": {"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["shop"]}}}))
}

fn verdict(policies: &PolicySet, object: Object) -> Verdict {
    let world = examples::world().unwrap().into_iter();
    let world: Vec<Object> = world.map(|manifest| manifest.object).collect();
    let inventory = Inventory::from_objects(&world, Origin::Recorded);
    let request = Request::create(object, User::named("jane"));
    judge(&inventory, policies, &request, now())
}

fn reasons(verdict: &Verdict) -> Vec<(&str, Reason)> {
    let violations = verdict.violations.iter();
    violations.map(|it| (it.policy.as_str(), it.reason)).collect()
}

#[test]
fn invalid_policy_denies_all_chaos_and_is_named_in_the_denial() {
    let good = policy("good", &json!({}));
    let lax = policy("typo", &json!({}));
    let typo = policy("typo", &json!({"maxPod": 3}));
    let fixed = PolicySet::in_force([&good, &lax]);
    let allowed = verdict(&fixed, kill());
    assert_eq!(allowed.decision, Decision::Allow, "{}", allowed.explain());
    let broken = PolicySet::in_force([&good, &typo]);
    let denied = verdict(&broken, kill());
    assert_eq!(denied.decision, Decision::Deny);
    assert_eq!(reasons(&denied)[0], ("typo", Reason::PolicyInvalid));
    let text = denied.explain();
    assert!(text.contains("spec.limits.maxPod: unknown field"), "{text}");
}

#[test]
fn invalid_policy_allows_ordinary_objects_and_its_own_fix() {
    let typo = policy("typo", &json!({"maxPod": 3}));
    let broken = PolicySet::in_force([&typo]);
    let harmless = json!({"apiVersion": "apps/v1", "kind": "Deployment",
        "metadata": {"name": "web", "namespace": "shop"},
        "spec": {"template": {"spec": {"containers": [{"name": "web", "image": "nginx"}]}}}});
    let passed = verdict(&broken, object(harmless));
    assert_eq!(passed.decision, Decision::Allow, "{}", passed.explain());
    let fix = Request {
        operation: Operation::Update,
        old_object: Some(typo),
        ..Request::create(policy("typo", &json!({"maxPods": 3})), User::named("jane"))
    };
    let unavailable = Inventory::new_unavailable("the cluster was never listed");
    let verdict = judge(&unavailable, &broken, &fix, now());
    assert_eq!(verdict.decision, Decision::Allow, "{}", verdict.explain());
}

#[test]
fn invalid_exemption_is_ignored() {
    let good = policy("good", &json!({}));
    let exemption = object(json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
        "metadata": {"name": "typo"}, "spec": {"limit": []}}));
    let set = PolicySet::in_force([&good, &exemption]);
    assert_eq!(set.exemptions().len(), 0);
    assert_eq!(verdict(&set, kill()).decision, Decision::Allow);
}

#[test]
fn unknown_policies_deny_all_chaos() {
    let denied = verdict(&PolicySet::unknown("they have not been listed yet"), kill());
    assert_eq!(denied.decision, Decision::Deny);
    assert_eq!(reasons(&denied), [("", Reason::PolicyInvalid)]);
    let text = denied.explain();
    assert!(text.contains("they have not been listed yet"), "{text}");
}
