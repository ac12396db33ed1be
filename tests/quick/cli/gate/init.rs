//! `firebreak init` sets a repository up, and the line that it prints is the whole gate.

use serde_json::json;

use super::{
    DATABASE_FILE, KILL_FILE, PROJECT, Repository, assert_lacks, assert_output, assert_passes,
    check, database, flux, gate, kill, policy, repository,
};
use crate::support::objects::annotated;
use crate::support::source::source;

const DRAFT: &str = "firebreak/policies.yaml";

fn text(repository: &Repository, file: &str) -> String {
    std::fs::read_to_string(repository.0.path().join(file)).unwrap()
}

fn initialized() -> Repository {
    let repository = Repository::deployed_by(&flux("apps", &json!({})));
    repository.remove("policy.yaml").commit();
    repository.git(&["branch", "--move", "--force", "main"]);
    assert_output(&repository.0.run(&["init"]), 0, &["firebreak check --base main\n"]);
    repository
}

#[test]
fn commit_of_init_passes_its_own_gate_and_later_dangers_do_not() {
    let repository = initialized();
    assert_passes(&gate(&repository));
    repository.commit();
    assert_output(&gate(repository.write(KILL_FILE, &kill(&json!({})))), 1, &["PrimaryAtRisk"]);
    assert_lacks(&gate(&repository), "(Audit)");
    assert_output(
        &gate(repository.remove(KILL_FILE).remove(DATABASE_FILE)),
        1,
        &["DeletionUnconfirmed"],
    );
}

#[test]
fn draft_is_the_built_in_policy() {
    let repository = initialized();
    let built_in = source("policies/baseline.yaml").text;
    let (_, policies) = built_in.split_once("---").unwrap();
    let draft = text(&repository, DRAFT);
    assert!(draft.ends_with(policies), "{draft}");
    assert_eq!(repository.0.run(&["init", "policy"]).out, draft);
}

#[test]
fn init_overwrites_nothing() {
    let repository = initialized();
    let edited = text(&repository, DRAFT) + "# ours\n";
    repository.0.add(DRAFT, &edited);
    let project = text(&repository, PROJECT);
    assert_output(&repository.0.run(&["init"]), 0, &["Wrote no draft", "Left .firebreak.yaml"]);
    assert_eq!((text(&repository, DRAFT), text(&repository, PROJECT)), (edited, project));
}

#[test]
fn init_extends_a_project_file_and_drafts_nothing_beside_other_policies() {
    let repository = repository();
    repository.write("apps/policy.yaml", &policy(&json!({})));
    repository.0.add(PROJECT, "# ours\npaths: [apps]");
    assert_output(&repository.0.run(&["init"]), 0, &["apps/policy.yaml"]);
    assert_eq!(text(&repository, PROJECT), "# ours\npaths: [apps]");
    assert!(!repository.0.path().join(DRAFT).exists());

    repository.remove("apps/policy.yaml").0.add(PROJECT, "{paths: [apps]}");
    assert_output(&repository.0.run(&["init"]), 2, &["add `policies: [firebreak/policies.yaml]`"]);
    assert_eq!(text(&repository, PROJECT), "{paths: [apps]}");

    repository.0.add(PROJECT, "# ours\npaths: [apps]");
    assert_output(&repository.0.run(&["init"]), 0, &[DRAFT]);
    let extended = format!("# ours\npaths: [apps]\npolicies: [{DRAFT}]\n");
    assert_eq!(text(&repository, PROJECT), extended);
}

#[test]
fn new_risk_fails_the_same_command_until_it_is_accepted() {
    let repository = repository();
    assert_output(&gate(&repository), 0, &["already in HEAD"]);
    assert_lacks(&gate(&repository), "NoBackup");
    repository.write("apps/sales.yaml", &database("sales"));
    assert_output(
        &gate(&repository),
        1,
        &["has the new risk NoBackup", "failed, new since HEAD: shop/sales (NoBackup)"],
    );
    let report = check(&repository, &["--base=HEAD", "-o=json"]).json();
    assert!(
        report["risks"].as_array().unwrap().iter().any(|risk| risk["name"] == "sales"),
        "{report}"
    );
    assert_output(&check(&repository, &["--base=HEAD", "-o=sarif"]), 1, &["\"NoBackup\""]);
    assert_output(&check(&repository, &[".", "--base=HEAD", "--no-project"]), 1, &["NoBackup"]);

    let accepted =
        json!({"firebreak.dev/accept-risk.NoBackup": "2026-12-01 it is rebuilt each night"});
    assert_passes(&gate(
        repository.write("apps/sales.yaml", &annotated(database("sales"), &accepted)),
    ));
}

#[test]
fn risks_fails_on_a_high_finding_unless_told_not_to() {
    let repository = repository();
    assert_output(&repository.0.run(&["risks", "."]), 1, &["NoBackup"]);
    assert_output(&repository.0.run(&["risks", ".", "--no-project"]), 1, &["NoBackup"]);
    assert_output(&repository.0.run(&["risks", ".", "--fail-on=never"]), 0, &["NoBackup"]);
}
