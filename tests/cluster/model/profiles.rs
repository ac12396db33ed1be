//! A DatabaseProfile whose custom resource appears later, and is not readable at first, and the
//! objects that the CLI writes for its database.

use serde_json::{Value, json};

use crate::cli::cli_reads::firebreak;
use crate::harness::ca::TestCa;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until};
use crate::support::guarded::{GuardedCluster, chaos};

const PROFILE: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: tally}
spec:
  members: {matchLabels: {app: ledger}}
  resource: {group: tally.example.com, kind: Tally}
  leader: {expression: pod.name == resource.leader}
";

const POLICY: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: tally}
spec: {protects: {databases: [tally]}, limits: {database: {primary: Never}}}
";

const CRD: &str = "
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: tallysets.tally.example.com}
spec:
  group: tally.example.com
  scope: Namespaced
  names: {kind: Tally, plural: tallysets}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
";

const ROLE: &str = "
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: firebreak-tally, labels: {firebreak.dev/aggregate-to-firebreak: 'true'}}
rules: [{apiGroups: [tally.example.com], resources: [tallysets], verbs: [list, watch]}]
";

fn wait_for_status(cluster: &TestCluster, text: &str) -> Value {
    until(&format!("the profile's status has {text:?}"), || {
        let status = cluster.kubectl(&["get", "dbprofile", "tally"]).json()["status"].clone();
        let found = status.to_string();
        found.contains(text).then_some(status).ok_or(found)
    })
}

/// Waits until exactly these of the first two pods are protected as the leader.
fn wait_for_leaders(guarded: &GuardedCluster<'_>, expected: [bool; 2]) {
    until("the verdicts follow the leader", || {
        let outputs = ["ledger-0", "ledger-1"].map(|pod| {
            let mut chaos = chaos("dry", 1);
            chaos["spec"]["selector"] = json!({"pods": {"guarded": [pod]}});
            guarded.dry_run(&chaos)
        });
        let denied = outputs.each_ref().map(|it| it.stderr.contains("PrimaryAtRisk"));
        let allowed = outputs.each_ref().map(|it| it.code == Some(0));
        let is_right = denied == expected && allowed == expected.map(|it| !it);
        is_right.then_some(()).ok_or(outputs.map(|it| it.describe()).join("\n"))
    });
}

pub(crate) fn profile_follows_its_custom_resource_and_reports_what_is_missing(
    cluster: &TestCluster,
) {
    let server_ca = TestCa::new("firebreak test: webhook CA");
    let settings = ReplicaSettings { server_ca: Some(&server_ca), ..ReplicaSettings::default() };
    let guarded = GuardedCluster::start(cluster, 1, &settings);
    guarded.wait_synced();
    let apply = |text: String| cluster.kubectl(&["apply", "-f", "-"]).input(text);
    let error = apply(PROFILE.replace("pod.name", "pod.nmae")).fails();
    assert!(error.contains("spec.leader.expression"), "{error}");
    let output = apply(PROFILE.replace("app: ledger", "app: ledgr")).run();
    assert!(output.stderr.contains("selects no pods"), "{}", output.describe());
    assert_eq!(wait_for_status(cluster, "NoMatch")["databases"], 0);
    cluster.apply(format!("{PROFILE}---{POLICY}"));
    assert_eq!(wait_for_status(cluster, "resource was not found")["databases"], 1);
    wait_for_leaders(&guarded, [true, true]);
    cluster.apply(CRD);
    wait_for_status(cluster, "resources: [tallysets], verbs: [list, watch]");
    // Only this database is affected by the missing permission.
    let mut elsewhere = chaos("elsewhere", 1);
    elsewhere["spec"]["selector"]["namespaces"] = json!(["default"]);
    assert_eq!(guarded.dry_run(&elsewhere).code, Some(0));
    cluster.apply(ROLE);
    for (leader, expected) in [("ledger-0", [true, false]), ("ledger-1", [false, true])] {
        cluster.apply_all([json!({"apiVersion": "tally.example.com/v1", "kind": "Tally",
            "metadata": {"name": "ledger", "namespace": "guarded"}, "leader": leader})]);
        wait_for_leaders(&guarded, expected);
    }
    wait_for_status(cluster, "Matched");
    assert_cli_and_snapshot_agree(cluster);
    assert_generated_objects_take_effect(&guarded);
    let all = [PROFILE, POLICY, CRD, ROLE].join("---");
    cluster.kubectl(&["delete", "-f", "-"]).input(all).succeeds();
    wait_for_leaders(&guarded, [false, false]);
}

fn assert_cli_and_snapshot_agree(cluster: &TestCluster) {
    let live = format!("--kubeconfig={}", cluster.kubeconfig().display());
    let snapshot = cluster.dir().join("profile-snapshot").display().to_string();
    let (code, _, error) = firebreak(&["snapshot", &live, "-o", &snapshot]);
    assert_eq!(code, Some(0), "{error}");
    let explain = |source: &str| firebreak(&["databases", "guarded/ledger", source]);
    let explained = explain(&live);
    assert!(explained.1.contains("ledger-1  primary"), "{explained:?}");
    assert_eq!(explained, explain(&format!("--world={snapshot}")));
}

/// Applies the output of `init policy`, `exempt` and `init experiment`.
fn assert_generated_objects_take_effect(guarded: &GuardedCluster<'_>) {
    let cluster = guarded.cluster;
    let live = format!("--kubeconfig={}", cluster.kubeconfig().display());
    let run = |arguments: &[&str]| {
        let (code, out, err) = firebreak(&[arguments, &[&live]].concat());
        assert_eq!((code, err.as_str()), (Some(0), ""), "{arguments:?}: {out}");
        out
    };
    let apply = |text: &str| {
        let output = cluster.kubectl(&["apply", "-f", "-"]).input(text).run();
        assert_eq!((output.code, output.stderr.as_str()), (Some(0), ""), "{text}");
    };
    let too_long = |name: &str| {
        let mut chaos = chaos(name, 1);
        chaos["spec"]["selector"] = json!({"pods": {"guarded": ["ledger-0"]}});
        chaos["spec"]["duration"] = json!("90m");
        chaos
    };
    let wait_for_denial = |name: &str, expected: bool| {
        until(&format!("the denial of {name} is {expected}"), || {
            let output = guarded.dry_run(&too_long(name));
            let is_denied = output.code != Some(0);
            let is_right =
                is_denied == expected && (!is_denied || output.stderr.contains("DurationExceeded"));
            is_right.then_some(()).ok_or(output.describe())
        });
    };
    let policies = run(&["init", "policy", "--namespace=guarded"]);
    apply(&policies);
    wait_for_denial("exempted", true);
    let file = cluster.dir().join("exempted.json");
    std::fs::write(&file, too_long("exempted").to_string()).unwrap();
    let exemption = run(&["exempt", file.to_str().unwrap(), "--for=2h", "--reason=drill"]);
    apply(&exemption.replace("not yet approved", "the database owner"));
    wait_for_denial("exempted", false);
    wait_for_denial("other", true);
    let experiments = run(&["init", "experiment", "--namespace=guarded"]);
    let applied = cluster.kubectl(&["apply", "-f", "-"]).input(experiments.as_str()).run();
    assert_eq!(applied.code, Some(0), "{}", applied.describe());
    // Only the partition gets a warning, because it depends on the network plugin.
    assert_eq!(applied.stderr.lines().count(), 1, "{}", applied.stderr);
    assert!(applied.stderr.contains("if the network plugin leaves"), "{}", applied.stderr);
    let relaxed = cluster.kubectl(&["apply", "-f", "-"]).input(policies.as_str()).run();
    let warning = "Warning: this ends the guard on data for guarded/ledger\n";
    assert_eq!((relaxed.code, relaxed.stderr.as_str()), (Some(0), warning));
    wait_for_denial("other", false);
    let all = [policies, exemption, experiments].concat();
    cluster.kubectl(&["delete", "-f", "-"]).input(all).succeeds();
}
