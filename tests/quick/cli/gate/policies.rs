//! Which policies judge a cluster, what they leave out, and how their edits are shown.

use serde_json::{Value, json};

use super::{KILL_FILE, Repository, assert_lacks, assert_output, assert_passes, check, database};
use super::{gate, in_shop, kill, named, repository, with_reason};
use crate::support::objects::{annotated, merged};

fn etcd(namespace: &str, replicas: u32) -> Value {
    let labels = json!({"app.kubernetes.io/name": "etcd"});
    let server = json!({"name": "etcd", "image": "quay.io/coreos/etcd:v3.5.17", "volumeMounts": [{"name": "data", "mountPath": "/data"}]});
    let spec = json!({"replicas": replicas, "selector": {"matchLabels": labels}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
        "template": {"metadata": {"labels": labels}, "spec": {"containers": [server]}}});
    json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "etcd", "namespace": namespace}, "spec": spec})
}

fn baseline(spec: &Value) -> Value {
    with_reason(named("baseline", &merged(json!({"edition": 2027}), spec)), "a test needs it")
}

#[test]
fn each_cluster_is_judged_by_its_own_policies_whatever_the_overlays_are_called() {
    // One sorts before the production overlay, and one after it.
    for lax in ["dev", "staging"] {
        let [lax_etcd, lax_policy] =
            ["etcd", "policy"].map(|name| format!("overlays/{lax}/{name}.yaml"));
        let repository = Repository::with(&[
            (&lax_etcd, &etcd("kv", 7)),
            (&lax_policy, &baseline(&json!({"updates": {"whenHarmful": "Warn"}}))),
            ("overlays/prod/etcd.yaml", &etcd("kv", 7)),
        ]);
        repository.remove("policy.yaml").commit();

        let in_lax = repository.write(&lax_etcd, &etcd("kv", 3)).check(&[]);
        assert_output(&in_lax, 0, &["is allowed, with warnings", "QuorumLost"]);
        let in_production = repository.write("overlays/prod/etcd.yaml", &etcd("kv", 3)).check(&[]);
        assert_output(
            &in_production,
            1,
            &["overlays/prod/etcd.yaml:1: StatefulSet kv/etcd is denied"],
        );
    }
}

fn excepting(name: &str, reason: &str) -> Value {
    baseline(
        &json!({"protects": {"except": [{"namespace": "shop", "name": name, "reason": reason}]}}),
    )
}

#[test]
fn policy_excepts_one_database_and_not_its_namesake_elsewhere() {
    let repository = repository();
    repository.write("policy.yaml", &excepting("orders", "it is rebuilt each night")).commit();

    repository.write(KILL_FILE, &kill(&json!({})));
    let excepted =
        "no policy protects Cluster shop/orders, which is excepted: it is rebuilt each night";
    assert_output(&gate(&repository), 0, &[excepted]);

    let elsewhere = json!({"metadata": {"namespace": "billing"}});
    repository.write("apps/billing.yaml", &merged(database("orders"), &elsewhere)).commit();
    repository.write(KILL_FILE, &merged(kill(&json!({})), &elsewhere));
    assert_output(&gate(&repository), 1, &["PrimaryAtRisk", "billing/orders"]);
}

#[test]
fn exception_needs_a_reason_and_is_a_weakening() {
    let repository = repository();
    repository.write("policy.yaml", &excepting("orders", "it is rebuilt each night")).commit();

    assert_passes(&gate(repository.write("policy.yaml", &excepting("orders", "other words"))));
    assert_output(
        &gate(repository.write("policy.yaml", &excepting("sales", "the same"))),
        1,
        &["PolicyWeakened", "sales"],
    );
    assert_output(
        &check(repository.write("policy.yaml", &excepting("orders", " ")), &[]),
        2,
        &["reason"],
    );
}

#[test]
fn database_that_no_policy_protects_is_named() {
    let repository = repository();
    assert_lacks(&check(&repository, &[]), "no policy protects");

    repository.write("policy.yaml", &baseline(&json!({"protects": {"namespaces": ["billing"]}})));
    assert_output(
        &check(&repository, &[]),
        0,
        &["warning: no policy protects Cluster shop/orders"],
    );
}

#[test]
fn database_of_a_remote_chart_that_no_policy_protects_is_named() {
    let spec = json!({"spec": {"chart": {"spec": {"chart": "qdrant", "version": "1.12.0"}}}});
    let release = in_shop("helm.toolkit.fluxcd.io/v2", "HelmRelease", "search", &spec);
    let repository = repository();
    repository.write("apps/search.yaml", &release);
    assert_lacks(&check(&repository, &[]), "no policy protects");

    repository.write("policy.yaml", &baseline(&json!({"protects": {"namespaces": ["billing"]}})));
    let output = check(&repository, &[]);
    let warning = output.out.lines().find(|line| line.contains("no policy protects"));
    assert!(warning.is_some_and(|line| line.contains("shop/search")), "{}", output.describe());
}

/// The gate goes on applying the built-in policy, but a cluster does not.
#[test]
fn first_baseline_that_is_laxer_than_the_built_in_one_is_a_weakening() {
    let policy = |spec: &Value| json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "baseline"}, "spec": spec});
    let failovers = policy(
        &json!({"edition": 2027, "limits": {"database": {"primary": "WithHealthyStandby"}}}),
    );
    let without_edition = policy(&json!({"limits": {"maxDuration": "1m"}}));

    let watching = policy(&json!({"edition": 2027, "enforcement": "Audit"}));

    for lax in [&failovers, &without_edition, &watching] {
        assert_output(&gate(repository().write("policy.yaml", lax)), 1, &["PolicyWeakened"]);
    }

    let reason = json!({"metadata": {"annotations": {"firebreak.dev/relaxed-because": "we test failovers"}}});
    let explained = merged(failovers, &reason);
    assert_output(&gate(repository().write("policy.yaml", &explained)), 0, &["we test failovers"]);

    let stricter = policy(&json!({"edition": 2027, "limits": {"maxDuration": "1m"}}));
    assert_passes(&gate(repository().write("policy.yaml", &stricter)));
}

#[test]
fn weakening_shows_the_part_that_differs() {
    let leaving_out = |names: Value| {
        let requirement = json!({"key": "cnpg.io/cluster", "operator": "NotIn", "values": names});
        named(
            "shop",
            &json!({"protects": {"pods": {"matchExpressions": [requirement]}}, "limits": {"maxPods": 1}}),
        )
    };
    let repository = repository();
    repository.write("apps/policy.yaml", &leaving_out(json!(["reports"]))).commit();

    repository.write("apps/policy.yaml", &leaving_out(json!(["reports", "invoices"])));
    assert_output(
        &gate(&repository),
        1,
        &["it adds invoices to protects.pods.matchExpressions[].values"],
    );
}

#[test]
fn second_policy_of_one_name_is_an_error() {
    let with_limit = |duration: &str| named("shop", &json!({"limits": {"maxDuration": duration}}));
    let repository = repository();
    repository.write("apps/a.yaml", &with_limit("5m")).commit();

    repository.write("apps/z.yaml", &with_limit("50m"));
    assert_output(&gate(&repository), 2, &["the policy shop is also declared at", "apps/a.yaml:1"]);
}

#[test]
fn policy_that_kustomize_would_leave_out_no_longer_applies() {
    let policy = named("shop", &json!({"limits": {"maxDuration": "5m"}}));
    let repository = repository();
    repository
        .write("apps/kustomization.yaml", &json!({"resources": ["orders.yaml", "policy.yaml"]}));
    repository.write("apps/policy.yaml", &policy).commit();

    let local = annotated(policy, &json!({"config.kubernetes.io/local-config": "true"}));
    assert_output(&gate(repository.write("apps/policy.yaml", &local)), 1, &["PolicyWeakened"]);
}

#[test]
fn denied_experiment_of_a_policy_test_does_not_fail_the_gate() {
    let repository = repository();
    repository.write("policies/too-wide.yaml", &kill(&json!({})));
    assert_output(&gate(&repository), 1, &["PrimaryAtRisk"]);

    let test = |object: &str| {
        format!("tests:\n  - {{name: all, object: {object}, expect: {{decision: Deny}}}}\n")
    };
    repository.0.add("policies/tests.yaml", &test("too-wide.yaml"));
    assert_output(&gate(&repository), 0, &["not deployed, and so left out"]);

    // A test cannot take deployed chaos out of the gate.
    repository.write(KILL_FILE, &kill(&json!({}))).0.add("apps/tests.yaml", &test("kill.yaml"));
    assert_output(&gate(&repository), 1, &["PrimaryAtRisk"]);
}

#[test]
fn baseline_does_not_abort_in_the_place_of_a_stricter_policy() {
    let strict = |action: &str| {
        named("production", &json!({"limits": {"minHealthy": 2}, "onBreach": action}))
    };
    let repository = repository();
    repository.write("apps/policy.yaml", &strict("Abort")).commit();

    let output = gate(repository.write("apps/policy.yaml", &strict("Report")));
    assert_output(&output, 1, &["PolicyWeakened", "onBreach from Abort to Report"]);
}

#[test]
fn shorter_retention_is_a_weakening() {
    let store = |days: &str| {
        in_shop(
            "barmancloud.cnpg.io/v1",
            "ObjectStore",
            "store",
            &json!({"spec": {"retentionPolicy": days}}),
        )
    };
    let repository = repository();
    repository.write("apps/store.yaml", &store("30d")).commit();

    assert_passes(&gate(repository.write("apps/store.yaml", &store("8w"))));
    let lowered = r#"it lowers spec.retentionPolicy from "30d" to "7d""#;
    assert_output(&gate(repository.write("apps/store.yaml", &store("7d"))), 1, &[lowered]);
    repository.write("apps/store.yaml", &with_reason(store("7d"), "the law allows no more"));
    assert_output(&gate(&repository), 0, &[lowered, "the law allows no more"]);
}

#[test]
fn backup_defaults_that_keep_fewer_backups_are_a_weakening() {
    let text = crate::support::source::source("policies/backup-defaults.yaml").text;
    let repository = repository();
    repository.0.add("apps/defaults.yaml", &text);
    repository.commit();

    assert!(text.contains("keep: 7"));
    repository.0.add("apps/defaults.yaml", &text.replace("keep: 7", "keep: 2"));
    assert_output(&gate(&repository), 1, &["PolicyWeakened", "keep from 7 to 2"]);
}
