//! Runs `firebreak check` on ordinary workloads under the default policies. They are denied only on
//! evidence.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::source::{root, source, sources};

const DATA: &str = "tests/data/ordinary";

fn check(arguments: &[&str]) -> CommandOutput {
    let mut command = firebreak_command(&[&["check", "--format=json"], arguments].concat());
    command.current_dir(root().join(DATA)).output().unwrap().into()
}

/// Returns the name of each object with a violation of this enforcement, and the reason.
fn violations(report: &Value, enforcement: &str) -> BTreeSet<(String, String)> {
    let text = |it: &Value| it.as_str().unwrap().to_owned();
    let mut found = BTreeSet::new();
    for result in report["results"].as_array().unwrap() {
        let all = result["violations"].as_array().unwrap().iter();
        let all = all.filter(|it| it["enforcement"] == enforcement);
        found.extend(all.map(|it| (text(&result["object"]["name"]), text(&it["reason"]))));
    }
    found
}

#[test]
fn each_case_gets_its_verdict() {
    let table = source(&format!("{DATA}/cases.tsv")).text;
    let rows = table.lines().filter(|it| !it.starts_with('#'));
    let mut listed = BTreeSet::new();
    for row in rows {
        let [file, world, reason] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{row}");
        };
        let output = check(&[file, "--world", world, "--now=2026-12-26T06:00:00Z"]);
        let denied = violations(&output.json(), "Deny");
        let as_expected = match reason {
            "-" => output.code == Some(0) && denied.is_empty(),
            reason => output.code == Some(1) && denied.iter().any(|it| it.1 == reason),
        };
        assert!(as_expected, "{row}: {}", output.describe());
        listed.extend([file, world].map(|it| format!("{DATA}/{it}")));
    }
    for file in sources(DATA) {
        let is_case = !file.path.contains("/corpus") && !file.path.ends_with("cases.tsv");
        assert!(!is_case || listed.contains(&file.path), "{} has no row", file.path);
    }
}

#[test]
fn no_workload_of_the_corpus_is_denied() {
    let output = check(&["corpus", "--world=corpus-world.yaml"]);
    assert_eq!(output.code, Some(0), "{}", output.describe());
    assert_eq!(violations(&output.json(), "Deny"), BTreeSet::new());
    let findings = violations(&output.json(), "Audit");
    assert!(findings.len() >= 10, "{findings:?}");
    assert!(findings.iter().all(|it| it.1 == "SuspectedChaos"), "{findings:?}");
}

#[test]
fn network_policies_for_cilium_calico_and_openshift_are_suspected_but_not_denied() {
    let files = sources(&format!("{DATA}/corpus-network"));
    assert!(!files.is_empty());
    for file in files {
        let path = root().join(&file.path);
        let output = check(&[path.to_str().unwrap(), "--world=corpus-network-world.yaml"]);
        assert_eq!(output.code, Some(0), "{}", output.describe());
        assert!(!violations(&output.json(), "Audit").is_empty(), "{}", file.path);
    }
}

#[test]
fn every_harmful_workload_is_denied_in_the_world_of_the_corpus() {
    let output = check(&["corpus-harmful.yaml", "--world=corpus-world.yaml"]);
    let denied = violations(&output.json(), "Deny").into_iter();
    let denied: BTreeSet<String> = denied.map(|it| it.0).collect();
    let text = source(&format!("{DATA}/corpus-harmful.yaml")).text;
    assert_eq!(denied.len(), text.matches("\nkind: ").count(), "{denied:?}");
}

#[test]
fn a_policy_can_opt_in_to_denying_suspicion() {
    let policy = |level: &str| {
        let policy = format!(
            "{{apiVersion: firebreak.dev/v1alpha1, kind: BlastRadiusPolicy, metadata: {{name: strict}},\n\
             spec: {{suspectedChaos: {level}, limits: {{database: {{primary: Never}}}}}}}}\n"
        );
        let dir = TempDir::with(&[("policy.yaml", &policy)]);
        let policy = format!("--policy={}", dir.path().display());
        let output = check(&["corpus", "--world=corpus-world.yaml", &policy]);
        (output.code, violations(&output.json(), level))
    };
    let (code, findings) = policy("Audit");
    assert_eq!((code, findings.is_empty()), (Some(0), false));
    assert_eq!(policy("Warn"), (Some(0), findings.clone()));
    assert_eq!(policy("Deny"), (Some(1), findings));
}

#[test]
fn the_audit_reports_existing_cron_jobs() {
    let mut command = firebreak_command(&[
        "audit",
        "--format=json",
        "--world=corpus-world.yaml",
        "--world=corpus/backups.yaml",
    ]);
    let output = CommandOutput::from(command.current_dir(root().join(DATA)).output().unwrap());
    let names = violations(&output.json(), "Audit").into_iter().map(|it| it.0);
    let expected = ["prune-backup-objects", "prune-volume-snapshots", "restore-test"];
    assert_eq!(
        (output.code, names.collect::<Vec<_>>()),
        (Some(0), expected.map(str::to_owned).to_vec())
    );
}
