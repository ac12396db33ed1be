//! `check` without pods to judge by: the chaos object decides what it can, and the rest is reported
//! as not evaluated.

use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir};

const WEB: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: web}]}
";

/// Returns a PodChaos that fails one web pod for a minute, with these fields replaced.
fn chaos(changes: &Value) -> Value {
    let mut spec = json!({"action": "pod-failure", "mode": "one", "duration": "1m",
        "selector": {"labelSelectors": {"app": "web"}}});
    for (field, value) in changes.as_object().unwrap() {
        spec[field] = value.clone();
    }
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "drill", "namespace": "shop"}, "spec": spec})
}

fn check(object: &Value, policy: Option<Value>, arguments: &[&str]) -> CommandOutput {
    let dir = TempDir::with(&[("chaos.json", &object.to_string()), ("web.yaml", WEB)]);
    let mut all = vec!["check", "chaos.json"];
    if let Some(spec) = policy {
        let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "p"}, "spec": spec});
        dir.add("policy.json", &policy.to_string());
        all.extend(["--policy", "policy.json"]);
    }
    dir.run(&[&all, arguments].concat())
}

fn reasons(object: &Value, policy: Option<Value>, arguments: &[&str]) -> String {
    let report = check(object, policy, &[arguments, &["--format=json"]].concat()).json();
    let violations = report["results"][0]["violations"].as_array().unwrap().iter();
    let reasons: Vec<&str> = violations.map(|it| it["reason"].as_str().unwrap()).collect();
    reasons.join(" ")
}

#[test]
fn default_policies_decide_what_the_object_shows() {
    let all_down = "MinHealthyBreached MaxShareExceeded";
    let cases = [
        (json!({}), ""),
        (json!({"action": "pod-kill", "duration": null}), ""),
        (json!({"mode": "fixed", "value": "9"}), ""),
        (json!({"mode": "fixed-percent", "value": "50"}), ""),
        (json!({"mode": "fixed-percent", "value": "51"}), "MaxShareExceeded"),
        (json!({"mode": "random-max-percent", "value": "80"}), "MaxShareExceeded"),
        (json!({"mode": "all"}), all_down),
        (json!({"mode": "all", "selector": {"pods": {"shop": ["web-0"]}}}), ""),
        (json!({"mode": "all", "selector": {"labelSelectors": {"role": "replica"}}}), ""),
        (json!({"mode": "all", "selector": {"nodes": ["node-1"]}}), ""),
        (json!({"duration": "2h"}), "DurationExceeded"),
        (json!({"duration": null}), "DurationMissing"),
        (json!({"selector": {"namespaces": ["kube-system"]}}), "ProtectedTarget"),
        (json!({"selector": {"pods": {"kube-system": ["coredns-1"]}}}), "ProtectedTarget"),
    ];
    for (changes, expected) in cases {
        assert_eq!(reasons(&chaos(&changes), None, &[]), expected, "{changes}");
    }
}

#[test]
fn protected_namespace_is_denied_although_another_has_pods() {
    let selector = json!({"namespaces": ["shop", "kube-system"], "labelSelectors": {"app": "web"}});
    let object = chaos(&json!({"selector": selector}));
    assert_eq!(reasons(&object, None, &["web.yaml"]), "ProtectedTarget");
}

#[test]
fn policy_applies_only_where_the_files_prove_that_it_protects() {
    let cases = [
        (json!({}), true),
        (json!({"pods": {"matchLabels": {"app": "web"}}}), true),
        (json!({"pods": {"matchLabels": {"tier": "critical"}}}), false),
        (json!({"namespaces": {"matchLabels": {"kubernetes.io/metadata.name": "shop"}}}), true),
        (json!({"namespaces": {"matchLabels": {"environment": "production"}}}), false),
        (json!({"databases": ["*"]}), false),
    ];
    for (protects, applies) in cases {
        let policy = json!({"protects": protects, "limits": {"maxDuration": "30s"}});
        let expected = if applies { "DurationExceeded" } else { "" };
        assert_eq!(reasons(&chaos(&json!({})), Some(policy), &[]), expected, "{protects}");
    }
}

#[test]
fn rules_on_the_object_are_evaluated_and_rules_on_pods_are_not() {
    let rule = |expression: &str| {
        let policy = json!({"variables": [{"name": "hits", "expression": "blast.hits"}],
            "rules": [{"name": "r", "expression": expression}]});
        reasons(&chaos(&json!({})), Some(policy), &[])
    };
    assert_eq!(rule("has(object.metadata.labels)"), "RuleNotKept");
    assert_eq!(rule("blast.hits > 0"), "");
    assert_eq!(rule("variables.hits > 0"), "");
    assert_eq!(rule("namespaceObject.metadata.name == 'x'"), "");
}

#[test]
fn intensity_is_limited_without_pods() {
    let mut stress = chaos(&json!({"stressors": {"cpu": {"workers": 1, "load": 100}}}));
    stress["kind"] = json!("StressChaos");
    stress["spec"].as_object_mut().unwrap().remove("action");
    assert_eq!(reasons(&stress, None, &[]), "IntensityExceeded");
}

#[test]
fn missing_pods_fail_with_or_without_require_world() {
    let object = chaos(&json!({}));
    for flags in [&[][..], &["--require-world"]] {
        let failed = check(&object, None, flags);
        assert_eq!(failed.code, Some(2), "{}", failed.describe());
        assert!(failed.out.contains("specify --world or --context"), "{}", failed.out);
        assert!(failed.out.contains("1 could not be judged without pods"), "{}", failed.out);

        let complete = check(&object, None, &[&["web.yaml"], flags].concat());
        assert_eq!(complete.code, Some(0), "{}", complete.describe());
        assert!(!complete.out.contains("--world"), "{}", complete.out);
    }
}

#[test]
fn audit_mode_counts_what_it_would_deny() {
    let policy = json!({"enforcement": "Audit", "limits": {"maxDuration": "30s"}});
    let text = check(&chaos(&json!({})), Some(policy.clone()), &["web.yaml"]);
    assert_eq!(text.code, Some(0), "{}", text.describe());
    for expected in ["a policy in Audit mode would deny it", "1 would be denied without Audit mode"]
    {
        assert!(text.out.contains(expected), "{}", text.out);
    }
    let report = check(&chaos(&json!({})), Some(policy), &["web.yaml", "--format=json"]).json();
    assert_eq!(report["summary"]["wouldBeDenied"], 1);
}

#[test]
fn project_file_cannot_make_missing_pods_pass() {
    let object = chaos(&json!({})).to_string();
    for required in [false, true] {
        let project = format!("requireWorld: {required}");
        let dir = TempDir::with(&[("chaos.json", &object), (".firebreak.yaml", &project)]);
        let ended = dir.run(&["check"]);
        assert_eq!(ended.code, Some(2), "{}", ended.describe());
        assert!(ended.out.contains("specify --world"), "{}", ended.describe());
    }
}
