//! Tests `firebreak doctor` against a real API server, while parts of the installation fail in turn.

use serde_json::Value;

use crate::cli::cli_reads::firebreak;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::with_max_timeouts;
use crate::harness::{TestCluster, until};
use crate::support::guarded::GuardedCluster;

/// An administrator that only `doctor` uses, so that the audit log shows its requests.
const USER: &str = "system:serviceaccount:firebreak:doctor";

/// Waits until `doctor` exits with `code`, and has these checks with these statuses.
fn expect(flags: &[&str], code: i32, expected: &[(&str, &str)]) -> Value {
    until(&format!("doctor reports {expected:?}"), || {
        let (ended, out, err) = firebreak(&[&["doctor", "--format=json"], flags].concat());
        let report: Value = serde_json::from_str(&out).map_err(|_| err)?;
        let findings = report["findings"].as_array().unwrap();
        let is_found = |(check, status): &(&str, &str)| {
            findings.iter().any(|it| it["check"] == *check && it["status"] == *status)
        };
        if ended == Some(code) && expected.iter().all(is_found) { Ok(report) } else { Err(out) }
    })
}

pub(crate) fn findings_follow_the_installation_and_nothing_is_stored(cluster: &TestCluster) {
    let mut guarded = GuardedCluster::start(cluster, 1, &ReplicaSettings::default());
    guarded.wait_synced();
    let account = cluster.service_account_kubeconfig("firebreak", "doctor");
    let kubeconfig = cluster.dir().join("doctor.kubeconfig");
    std::fs::write(&kubeconfig, account.to_string()).unwrap();
    let flags = ["--kubeconfig", kubeconfig.to_str().unwrap()];

    check_without_permissions(&flags);

    let role = "--clusterrole=cluster-admin";
    let user = format!("--user={USER}");
    cluster.kubectl(&["create", "clusterrolebinding", "doctor", role, &user]).succeeds();
    let healthy = [
        ("Webhook", "Ok"),
        ("Certificate", "Ok"),
        ("Policies", "Ok"),
        ("Permissions", "Ok"),
        ("Stops", "Ok"),
        ("Confinement", "Ok"),
        ("Guards", "Problem"),
    ];
    let report = expect(&flags, 1, &healthy);
    assert!(report.to_string().contains("StatefulSet guarded/ledger"), "{report}");

    cluster.apply(include_str!("../../../manifests/volumes.yaml"));
    let deletions = deletion_configuration(cluster);
    let deletions = cluster.register(deletions, guarded.guards.balancer.port(), None);
    expect(&flags, 0, &[("Deletions", "Ok")]);

    check_unconfined(cluster, &flags);
    check_memory(cluster, &flags);

    check_rollback(&flags);

    let policy = ["blastradiuspolicy", "guarded"];
    cluster.kubectl(&["delete", "clusterrolebinding", "firebreak-stops"]).succeeds();
    expect(&flags, 1, &[("Stops", "Problem"), ("Webhook", "Ok")]);

    cluster.kubectl(&[&["delete"], &policy[..]].concat()).succeeds();
    // The stored baseline protects nothing here, and still aborts chaos on a breach.
    let report = expect(&flags, 1, &[("Stops", "Problem")]).to_string();
    assert!(report.contains("baseline (Deny) protects nothing that runs now"), "{report}");
    assert!(report.contains("`onBreach: Abort` in policy baseline needs"), "{report}");

    guarded.guards.all.clear();
    expect(&flags, 1, &[("Webhook", "Problem"), ("Deletions", "Problem")]);
    drop(deletions);
    cluster.kubectl(&["delete", "clusterrolebinding", "doctor"]).succeeds();
    assert_nothing_was_stored(cluster);
}

fn check_without_permissions(flags: &[&str]) {
    let report = expect(flags, 2, &[("Webhook", "NotVerified")]);
    for finding in report["findings"].as_array().unwrap() {
        assert_eq!(finding["status"], "NotVerified", "{finding}");
    }
}

fn check_rollback(flags: &[&str]) {
    let report = expect(flags, 0, &[]);
    assert!(!report.to_string().to_lowercase().contains("rollback"), "{report}");

    expect(&[flags, &["--rollback-to=0.6.0"]].concat(), 0, &[("Rollback", "Ok")]);
}

fn check_unconfined(cluster: &TestCluster, flags: &[&str]) {
    let binding = "validatingadmissionpolicybinding/firebreak-confinement";
    cluster.kubectl(&["delete", binding]).succeeds();
    expect(flags, 1, &[("Confinement", "Problem")]);

    let manifest = concat!(env!("CARGO_MANIFEST_DIR"), "/manifests/confinement.yaml");
    cluster.kubectl(&["apply", "--server-side", "--force-conflicts", "-f", manifest]).succeeds();
    expect(flags, 0, &[("Confinement", "Ok")]);
}

/// Returns the configurations that guard pods and data, with the address and CA of the registered one.
fn deletion_configuration(cluster: &TestCluster) -> Vec<Value> {
    let configuration =
        cluster.kubectl(&["get", "validatingwebhookconfiguration", "firebreak"]).json();
    let mut deletions = with_max_timeouts("guard-pods.yaml");
    deletions.extend(with_max_timeouts("guard-data.yaml"));

    let lists =
        deletions.iter_mut().filter_map(|object| object.get_mut("webhooks")?.as_array_mut());
    for webhook in lists.flatten() {
        webhook["clientConfig"] = configuration["webhooks"][0]["clientConfig"].clone();
    }
    deletions
}

fn assert_nothing_was_stored(cluster: &TestCluster) {
    let mut writes = cluster.audit_events();
    writes.retain(|it| it.user == USER && it.is_write());
    assert!(writes.iter().any(|it| it.dry_run));
    for it in writes {
        assert!(it.dry_run || it.resource.ends_with("reviews"), "{} {}", it.verb, it.resource);
    }
}

fn check_memory(cluster: &TestCluster, flags: &[&str]) {
    let kubectl = |line: &str| {
        let arguments: Vec<&str> = line.split(' ').chain(["--namespace=firebreak"]).collect();
        cluster.kubectl(&arguments).succeeds();
    };
    kubectl("create deployment firebreak --image=firebreak --replicas=0");
    kubectl("set resources deployment firebreak --limits=memory=32Mi");
    let report = expect(flags, 0, &[("Memory", "Warning")]).to_string();
    let advised =
        report.split("resources.limits.memory=").nth(1).unwrap().split(',').next().unwrap();
    kubectl(&format!("set resources deployment firebreak --limits=memory={advised}"));
    assert!(!expect(flags, 0, &[]).to_string().contains("resources.limits.memory"));
    kubectl("delete deployment firebreak");
}
