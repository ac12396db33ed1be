//! Runs the set-up commands of the guides, and then looks for what they left open.

use std::collections::BTreeSet;
use std::fs;

use serde_json::{Value, json};

use crate::harness::audit::ACCOUNT;
use crate::harness::nodes::stateful_set;
use crate::harness::{TestCluster, until};
use crate::support::installation::path;
use crate::support::runbook::{commands, run_shell};
use crate::support::runs::{RunFixture, text};
use crate::support::sandbox::ensure;

fn page(name: &str) -> String {
    fs::read_to_string(path(&format!("docs/{name}.md"))).unwrap()
}

fn shell(cluster: &TestCluster, command: &str) -> String {
    run_shell(cluster, command).unwrap_or_else(|output| panic!("{output}"))
}

pub(crate) fn guides_leave_nothing_open(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        cluster.ensure_namespace("billing");
        let runs = RunFixture::start(cluster, 1, Some("billing"));
        cluster.kubectl(&["delete", "blastradiuspolicies", "--all"]).succeeds();
        shell(cluster, "kubectl apply --filename tests/data/web-shop.yaml");
        enable_runs(cluster);
        shell(cluster, commands(&page("guides/teams"), "Give the team its role")[0]);
        shell(cluster, "kubectl create rolebinding edit --namespace shop --clusterrole edit --group shop-developers");
        cluster.create_stateful_set("billing", "invoices", 3);
        // The team writes an experiment while it still has access to `billing`. The webhook caches that for these groups.
        shell(cluster, "kubectl create rolebinding lent --namespace billing --clusterrole edit --group shop-developers");
        shell(cluster, "kubectl annotate namespace billing firebreak.dev/trusted-namespaces=shop");
        until("the experiment is stored", || write_experiment(cluster, "stored", "shop-developers --as-group earlier"));
        shell(cluster, "kubectl delete rolebinding lent --namespace billing");
        shell(cluster, "kubectl annotate namespace billing firebreak.dev/trusted-namespaces-");
        apply_starter_policy(cluster);
        check_later_database(cluster);
        check_other_namespace(&runs);
    });
}

fn enable_runs(cluster: &TestCluster) {
    shell(
        cluster,
        "kubectl apply --filename manifests/run-access.yaml --filename manifests/run-bindings.yaml",
    );
    let bind = |namespace: &str, arguments: &str, denial: &str| {
        let command = format!(
            "kubectl create rolebinding {arguments} --namespace {namespace} --as {ACCOUNT} --dry-run=server"
        );
        until(denial, || {
            let output = run_shell(cluster, &command).unwrap_or_else(|output| output);
            ensure(output.contains(denial), output)
        });
    };
    bind(
        "default",
        "firebreak-run-access --clusterrole firebreak-run-access --serviceaccount firebreak:firebreak",
        "only in a namespace with the label",
    );

    let permissions = |namespace: &str| {
        cluster
            .kubectl(&["auth", "can-i", "--list", "--namespace", namespace])
            .impersonate(ACCOUNT)
            .succeeds()
    };
    let before = permissions("default");
    for (label, is_enabled) in [("=enabled", true), ("=no", false), ("=enabled", true)] {
        shell(
            cluster,
            &format!("kubectl label namespace shop --overwrite firebreak.dev/runs{label}"),
        );
        until("the binding follows the label", || {
            ensure(permissions("shop").contains("pods/eviction") == is_enabled, "not yet")
        });
    }
    for arguments in [
        "firebreak-run-access --clusterrole firebreak-run-access --serviceaccount shop:firebreak",
        "firebreak-run-access --clusterrole firebreak-run-access --user someone",
        "firebreak-run-access --clusterrole firebreak-suites --serviceaccount firebreak:firebreak",
        "lasting --clusterrole firebreak-run-access --serviceaccount firebreak:firebreak",
    ] {
        bind("shop", arguments, "only the role firebreak-run-access, and only to itself");
    }
    assert_eq!(unordered(&permissions("default")), unordered(&before));
    assert!(!before.contains("pods/eviction"), "{before}");
}

/// Returns the words of each row. The API server merges roles in no fixed order.
fn unordered(table: &str) -> BTreeSet<BTreeSet<&str>> {
    table.lines().map(|row| row.split([' ', '[', ']']).collect()).collect()
}

/// Follows the installation from watching first to Deny.
fn apply_starter_policy(cluster: &TestCluster) {
    let page = page("install");
    let enforce = commands(&page, "Enforce")[1];

    shell(cluster, commands(&page, "Watch first")[0]);
    let findings = doctor(cluster);
    assert!(findings.contains("no policy denies chaos: violations on 0 databases"), "{findings}");
    assert!(findings.contains(enforce), "{findings}");
    shell(cluster, enforce);
}

fn doctor(cluster: &TestCluster) -> String {
    run_shell(cluster, "firebreak doctor --verbose").unwrap_or_else(|output| output)
}

fn check_later_database(cluster: &TestCluster) {
    let mut database = stateful_set("shop", "ledger", 3);
    database["metadata"]["annotations"] =
        json!({"firebreak.dev/database": "postgresql", "firebreak.dev/role-label": "role=primary"});
    cluster.apply(database.to_string());
    cluster.wait_pods_ready("shop", "ledger", 3);
    shell(cluster, "kubectl label pod ledger-0 --namespace shop role=primary");
    let kill = "kubectl create --dry-run=server --filename tests/data/assurance/draft-policy-omits-databases/kill-primary.yaml";
    until("the kill of the primary is denied", || {
        let output = run_shell(cluster, kill).unwrap_or_else(|output| output);
        ensure(
            output.contains("denied the request") && output.contains("ledger-0, the primary"),
            output,
        )
    });
    let findings = doctor(cluster);
    assert!(findings.contains("protected by baseline\n"), "{findings}");
    assert!(findings.contains("may inject faults only in billing, shop"), "{findings}");

    // The draft writes no database limit: the edition supplies it.
    let spec = cluster.kubectl(&["get", "blastradiuspolicy", "baseline"]).json()["spec"].clone();
    let patch = |spec: Value| {
        let patch = format!("--patch={}", json!({"spec": spec}));
        cluster
            .kubectl(&["patch", "blastradiuspolicy", "baseline", "--type=merge", &patch])
            .succeeds();
    };
    patch(json!({"edition": null, "deletions": null}));
    let findings = doctor(cluster);
    assert!(findings.contains("no database limit covers it"), "{findings}");
    patch(spec);
    until("the edition applies again", || {
        let output = run_shell(cluster, kill).unwrap_or_else(|output| output);
        ensure(output.contains("denied the request"), output)
    });
}

/// Writes an experiment in `shop` on a workload in `billing`, as a member of a group.
fn write_experiment(cluster: &TestCluster, name: &str, group: &str) -> Result<String, String> {
    let experiment = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
        "metadata": {"name": name, "namespace": "shop"},
        "spec": {"hypothesis": "it recovers", "workload": {"kind": "StatefulSet", "name": "invoices", "namespace": "billing"},
            "targets": "Any", "native": {"podDelete": {}}, "preflight": {"stableFor": "1s"}, "safety": {"minHealthy": 1},
            "recovery": {"deadline": "2m", "stableFor": "1s"}}});
    run_shell(
        cluster,
        &format!(
            "echo '{experiment}' | kubectl create --as someone --as-group {group} --filename -"
        ),
    )
}

/// firebreak may inject in `billing` too, for the team there.
fn check_other_namespace(runs: &RunFixture<'_>) {
    let cluster = runs.cluster();
    let pods = cluster.ready_pods("billing", "app=invoices");
    let denial = write_experiment(cluster, "new", "shop-developers").unwrap_err();
    assert!(denial.contains("has not consented"), "{denial}");
    runs.create_run("shop", "stored", "unwilling");
    let run = runs.assert_outcome("unwilling", "Skipped", "Denied");
    assert!(text(&run, "/status/message").contains("has not consented"), "{run}");

    // The team's own permissions also keep it out.
    let patch = r#"--patch={"spec": {"teams": {"requireConsent": false}}}"#;
    cluster.kubectl(&["patch", "blastradiuspolicy", "baseline", "--type=merge", patch]).succeeds();
    until("the change of the policy is seen", || {
        let denial = write_experiment(cluster, "new", "shop-developers").unwrap_err();
        ensure(denial.contains("you must be allowed to delete pods"), denial)
    });
    runs.create_run("shop", "stored", "stored");
    let run = runs.assert_outcome("stored", "Skipped", "Denied");
    assert!(
        text(&run, "/status/message").contains("its author someone may not delete pods"),
        "{run}"
    );
    assert_eq!(cluster.ready_pods("billing", "app=invoices"), pods);

    // An author who has the permission only through a group still has it when the run starts.
    shell(
        cluster,
        "kubectl create clusterrolebinding platform --clusterrole cluster-admin --group platform",
    );
    until("the role is bound", || write_experiment(cluster, "platform", "platform"));
    runs.create_run("shop", "platform", "platform");
    runs.assert_outcome("platform", "Passed", "Recovered");
}
