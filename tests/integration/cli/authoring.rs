//! The commands that write policies, experiments, Exemptions and schemas.

use std::fs;

use firebreak::cli::inputs::manifest::ManifestReader;
use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir};
use crate::support::objects::{blast_radius_policy, merged, namespace};
use crate::support::shop::{LEDGER, assert_output, kill_half, shop};
use crate::support::source::{root, source};

const NOW: &str = "--now=2026-11-21T12:00:00Z";

fn example_world() -> String {
    format!("--world={}", root().join("examples/world").display())
}

/// Returns the objects that a successful command printed.
fn printed(output: &CommandOutput) -> Vec<Value> {
    assert_output(output, 0, &[]);
    let read = ManifestReader::default().read_text("-", &output.out);
    let manifests = read.into_result().unwrap().manifests;
    manifests.iter().map(|it| it.object.value().clone()).collect()
}

fn names(objects: &[Value]) -> Vec<&str> {
    let names = objects.iter().map(|it| it["metadata"]["name"].as_str());
    names.map(Option::unwrap).collect()
}

#[test]
fn initial_policies_are_enforced_unless_they_only_watch() {
    let dir = TempDir::with(&[("kill.yaml", &source("examples/pake/kill-kube-dns.yaml").text)]);
    let world = example_world();

    for (flags, enforcement) in [(&[][..], "Deny"), (&["--audit"], "Audit")] {
        let output = dir.run(&[&["init", "policy", &world], flags].concat());
        let policies = printed(&output);
        assert_eq!(names(&policies), ["baseline-system", "baseline"]);
        assert!(policies.iter().all(|policy| policy["spec"]["enforcement"] == enforcement));

        dir.add("policy.yaml", &output.out);
        assert_output(&dir.run(&["check", "policy.yaml", &world, NOW]), 0, &["2 read: 0 denied"]);

        // Audit mode is for the cluster, and does not open the gate.
        let checked = dir.run(&["check", "kill.yaml", &world, "--policy=policy.yaml", NOW]);
        assert_output(&checked, 1, &["ProtectedTarget"]);
    }
}

#[test]
fn initial_policy_leaves_out_labelled_namespaces_and_guards_the_rest() {
    let dir = TempDir::with(&[]);
    for (name, environment) in [("payments", "production"), ("pull-7", "preview")] {
        let labels = json!({"metadata": {"labels": {"environment": environment}}});
        let ledger = LEDGER.replace("payments", name);
        dir.add(
            &format!("world/{name}.yaml"),
            &format!("{}\n{ledger}", merged(namespace(name), &labels)),
        );
        dir.add(&format!("{name}.yaml"), &kill_half().replace("payments", name));
    }
    let check =
        |file: &str| dir.run(&["check", file, "--world=world", "--policy=policy.yaml", NOW]);

    dir.add("policy.yaml", &dir.run(&["init", "policy"]).out);
    assert_output(&check("pull-7.yaml"), 1, &["MaxShareExceeded"]);

    let draft = dir.run(&["init", "policy", "--except-label=environment=preview"]);
    assert_eq!(names(&printed(&draft)), ["baseline-system", "baseline"]);
    dir.add("policy.yaml", &draft.out);
    assert_output(&check("policy.yaml"), 0, &["2 read: 0 denied"]);
    assert_output(&check("pull-7.yaml"), 0, &["kill-half is allowed"]);
    assert_output(&check("payments.yaml"), 1, &["MaxShareExceeded", "policy baseline"]);

    let without_value = dir.run(&["init", "policy", "--except-label=preview"]);
    assert_output(&without_value, 2, &["such as environment=preview"]);
}

#[test]
fn initial_policy_covers_the_given_namespaces() {
    let shop = shop();
    let policies =
        printed(&shop.run(&["init", "policy", "--world=world", "-n=payments", "--name=no"]));
    assert_eq!(names(&policies), ["no-system", "no"]);
    assert_eq!(policies[1]["spec"]["protects"], json!({"namespaces": ["payments"]}));
    let misspelled = shop.run(&["init", "policy", "--world=world", "-n=paymnts"]);
    assert_output(&misspelled, 2, &["did you mean `payments`?"]);
}

#[test]
fn initial_experiments_have_an_sql_probe_if_the_operator_has_defaults() {
    let dir = TempDir::with(&[]);
    let world = example_world();
    for (target, sql, comment) in [
        ("databases/pg-eu", json!({"mode": "WriteThenRead"}), "firebreak.dev/runs=enabled"),
        ("cluster1", json!({}), "Measures reads"),
        ("mysql", json!(null), "engine: MySQL, host: HOST"),
    ] {
        let output = dir.run(&["init", "experiment", target, &world, NOW]);
        assert_output(&output, 0, &[comment]);
        assert_eq!(printed(&output)[0]["spec"]["safety"]["probes"][0]["sql"], sql);
    }
}

#[test]
fn initial_experiments_are_those_that_the_policies_allow() {
    let dir = TempDir::with(&[]);
    let world = example_world();
    let policy = dir.run(&["init", "policy", &world]).out;
    dir.add("policy.yaml", &policy);
    let output = dir.run(&["init", "experiment", &world, "--policy=policy.yaml", NOW]);
    let experiments = printed(&output);
    assert!(names(&experiments).contains(&"pg-eu-pod-delete"), "{}", output.out);
    assert_output(&output, 0, &["# Left out:", "MinHealthyBreached"]);
    dir.add("experiments.yaml", &output.out);
    let checked = dir.run(&["check", "experiments.yaml", &world, "--policy=policy.yaml", NOW]);
    assert_output(&checked, 0, &[&format!("{} read: 0 denied", experiments.len())]);
    // A policy in Audit mode counts.
    let watching = json!({"enforcement": "Audit", "limits": {"minHealthy": 3}});
    dir.add("policy.yaml", &blast_radius_policy("watching", &watching).to_string());
    let none = dir.run(&["init", "experiment", "pg-eu", &world, "--policy=policy.yaml", NOW]);
    assert_output(&none, 1, &["pod-delete of Cluster databases/pg-eu: MinHealthyBreached"]);
    assert_eq!(none.out, "");
}

fn exempt(dir: &TempDir, file: &str, validity: &str, reason: &str) -> CommandOutput {
    dir.run(&["exempt", file, "--world=world", "--for", validity, "--reason", reason, NOW])
}

/// Asserts that `check` denies a file, and allows it with the Exemption. Returns its spec.
fn assert_exempted(dir: &TempDir, file: &str, reason: &str) -> Value {
    let check = || dir.run(&["check", file, "--world=world", NOW]);
    assert_output(&check(), 1, &[]);
    let output = exempt(dir, file, "2h", reason);
    dir.add("world/exemption.yaml", &output.out);
    assert_output(&check(), 0, &["is lifted by Exemption"]);
    let mut exemptions = printed(&output);
    assert_eq!(exemptions.len(), 1);
    exemptions[0]["spec"].take()
}

#[test]
fn exemption_admits_only_the_object_and_its_reason_stays_text() {
    let shop = shop();
    let reason = "drill: \"yes\" # no\n---\npermits: [QuorumLost]";
    let expected = json!({
        "reason": reason, "approvedBy": "not yet approved", "policies": ["baseline", "production"],
        "permits": ["BudgetExceeded", "MaxShareExceeded"],
        "only": {"actions": ["PodFailure"], "targets": ["StatefulSet/payments/ledger"]},
        "objects": {"kinds": ["PodChaos"], "namespaces": ["payments"], "names": ["kill-half"]},
        "from": "2026-11-21T12:00:00Z", "until": "2026-11-21T14:00:00Z",
    });
    assert_eq!(assert_exempted(&shop, "half.yaml", reason), expected);
    let again = exempt(&shop, "half.yaml", "2h", "again");
    assert_output(&again, 0, &["no Exemption is needed"]);
    assert_eq!(again.out, "");
}

#[test]
fn exemption_covers_an_endless_fault_with_a_generated_name() {
    let shop = shop();
    let endless = kill_half().replace("  duration: 5m\n", "");
    shop.add("endless.yaml", &endless.replace("name: kill-half", "generateName: kill-"));
    let spec = assert_exempted(&shop, "endless.yaml", "drill");
    assert_eq!(spec["permits"][1], "DurationMissing");
    assert_eq!(spec["objects"]["names"], json!(["kill-*"]));
}

#[test]
fn exemption_lifts_one_rule_instead_of_all() {
    let shop = shop();
    shop.add(
        "world/policy.yaml",
        "apiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\nmetadata: {name: rules}\n\
         spec: {rules: [{name: never, expression: 'false'}, {name: always, expression: 'true'}]}\n",
    );
    let spec = assert_exempted(&shop, "one.yaml", "drill");
    assert_eq!(spec["permits"], json!(["rule never"]));
}

#[test]
fn exemption_for_an_experiment_covers_its_runs_and_confirms_the_primary() {
    let experiment = source("manifests/experiments/c02-primary-pod-kill.yaml").text;
    let no_failover = json!({"limits": {"database": {"primary": "Never"}}});
    let policy = blast_radius_policy("no-failover", &no_failover).to_string();
    let dir = TempDir::with(&[("drill.yaml", &experiment), ("policy.yaml", &policy)]);
    let world = example_world();
    let output = dir.run(&[
        "exempt",
        "drill.yaml",
        &world,
        "--policy=policy.yaml",
        "--for=1d",
        "--reason=drill",
        NOW,
    ]);
    let spec = printed(&output)[0]["spec"].take();
    assert_eq!(spec["primary"], "Allowed");
    let names = json!(["c02-primary-pod-kill", "c02-primary-pod-kill-*"]);
    assert_eq!(spec["objects"]["names"], names);
}

#[test]
fn exemption_for_a_recorded_request_names_its_user() {
    let review = source("examples/one-drill/kubectl-delete.review.yaml").text;
    let dir = TempDir::with(&[("review.yaml", &review)]);
    let world = example_world();
    let output = dir.run(&["exempt", "review.yaml", &world, "--for=1h", "--reason=drill", NOW]);
    let spec = printed(&output)[0]["spec"].take();
    let user = spec["accounts"]["allow"][0].as_str().unwrap();
    assert!(review.contains(&format!("username: {user}")), "{user}");
}

#[test]
fn no_exemption_is_printed_if_it_would_not_admit_the_object() {
    let shop = shop();
    shop.add("invalid.yaml", &kill_half().replace("fixed-percent", "most"));
    let long = "x".repeat(1025);
    let cases = [
        (["invalid.yaml", "2h", "drill"], 1, "no Exemption can admit"),
        (["half.yaml", "1m", "drill"], 1, "extend the Exemption"),
        (["half.yaml", "31d", "drill"], 2, "from 1s to 30d"),
        (["half.yaml", "2h", " "], 2, "must not be empty"),
        (["half.yaml", "2h", &long], 2, "at most 1024 characters"),
    ];
    for ([file, validity, reason], code, message) in cases {
        let output = exempt(&shop, file, validity, reason);
        assert_output(&output, code, &[message]);
        assert_eq!(output.out, "");
    }
}

#[test]
fn schemas_use_standard_keywords_and_forbid_unknown_fields() {
    let dir = TempDir::with(&[]);
    let written = dir.run(&["schema", "-o", "schemas"]);
    assert_eq!(written.out.lines().count(), firebreak::api::all_crds().len());
    let text =
        fs::read_to_string(dir.path().join("schemas/blastradiuspolicy_v1alpha1.json")).unwrap();
    assert_eq!(dir.run(&["schema", "blastradiuspolicy"]).out, text);
    let schema: Value = serde_json::from_str(&text).unwrap();
    let spec = &schema["properties"]["spec"]["properties"];
    assert_eq!(spec["limits"]["additionalProperties"], false);
    let types = |parent: &str, name: &str| spec[parent]["properties"][name]["type"].clone();
    assert_eq!(types("limits", "minHealthy"), json!(["integer", "string"]));
    assert_eq!(types("protects", "namespaces"), json!(["array", "object"]));
    let all = dir.run(&["schema"]);
    assert!(!all.out.contains("x-kubernetes"));
    assert_eq!(all.json()["allOf"][0]["then"]["properties"], schema["properties"]);
    assert_output(&dir.run(&["schema", "Exemtion"]), 2, &["did you mean `Exemption`?"]);
}
