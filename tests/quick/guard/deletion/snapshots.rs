//! The gate with a snapshot that is behind the repository.

use serde_json::{Value, json};

use super::commits::{DATABASE_FILE, Repository, database, flux};
use super::world::{CONFIRM, NOW, in_shop, policy};
use crate::support::command::CommandOutput;
use crate::support::objects::{annotated, blast_radius_policy, merged};
use crate::support::shop::assert_output;
use crate::support::world::World;

const FLAGS: [&str; 1] = ["--world=world.json"];

fn requiring(requirement: &str) -> Value {
    policy(&json!({"deletions": {"require": requirement}}))
}

/// Returns a policy that replaces the built-in one.
fn baseline(changes: &Value, reason: &str) -> Value {
    let policy = blast_radius_policy("baseline", &merged(json!({"edition": 2027}), changes));
    annotated(policy, &json!({"firebreak.dev/relaxed-because": reason}))
}

fn limiting(pods: usize) -> Value {
    policy(&json!({"limits": {"maxPods": pods}}))
}

fn kill_all() -> Value {
    let selector = json!({"labelSelectors": {"cnpg.io/cluster": "orders"}});
    let spec = json!({"spec": {"action": "pod-kill", "mode": "all", "selector": selector}});
    in_shop("chaos-mesh.org/v1alpha1", "PodChaos", "kill", &spec)
}

/// Returns a repository with these files. Its snapshot has the `deployed` policy, and a database of two
/// members with a recent backup.
fn repository(deployed: Option<Value>, files: &[(&str, &Value)]) -> Repository {
    let mut world = World::cnpg(2).backed_up("2026-11-21T02:00:00Z", &json!({}));
    world.objects.retain(|object| object["kind"] != "BlastRadiusPolicy");
    world.objects.extend(deployed);
    let repository = Repository::deployed_by(&flux("apps", &json!({})));
    repository.remove("policy.yaml");
    for (file, content) in files {
        repository.write(file, content);
    }
    repository.write("world.json", &world.to_list());
    repository.commit();
    repository
}

fn check(repository: &Repository) -> CommandOutput {
    repository.check(&FLAGS)
}

#[test]
fn policies_of_the_repository_apply_and_a_copy_is_no_conflict() {
    let strict = requiring("Confirmation");
    let files = [("policy.yaml", &strict), ("apps/copy.yaml", &strict)];
    for deployed in [None, Some(requiring("Backup"))] {
        for count in 1..=files.len() {
            let repository = repository(deployed.clone(), &files[..count]);
            let removed = check(repository.remove(DATABASE_FILE));
            assert_output(&removed, 1, &["DeletionUnconfirmed", "keep (from the repository)"]);
        }
    }
}

#[test]
fn policies_of_one_name_apply_together() {
    let strict = requiring("Confirmation");
    let weak = requiring("Backup");
    let repository = repository(None, &[("apps/strict.yaml", &strict), ("apps/weak.yaml", &weak)]);
    assert_output(
        &check(repository.remove(DATABASE_FILE)),
        1,
        &["policy keep", "DeletionUnconfirmed"],
    );
}

#[test]
fn laxer_policy_applies_besides_the_one_of_its_name() {
    let lax = requiring("Confirmation");
    let lax_default = merged(lax.clone(), &json!({"metadata": {"name": "baseline"}}));
    for (deployed, own, denial) in
        [(Some(limiting(1)), &lax, "maxPods"), (None, &lax_default, "PrimaryAtRisk")]
    {
        let repository = repository(deployed, &[("apps/policy.yaml", own)]);
        repository.write("apps/kill.yaml", &kill_all()).remove(DATABASE_FILE);
        let output = check(&repository);
        assert_output(&output, 1, &[denial, "DeletionUnconfirmed"]);
        // An Exemption must be able to name both as the cluster will.
        assert!(!output.describe().contains("-in-repository"), "{}", output.describe());
    }
}

#[test]
fn defaults_of_the_api_server_are_no_difference() {
    let written = policy(&json!({"limits": {"database": {"maxUnits": 1}}}));
    let database = json!({"maxUnits": 1, "primary": "Never", "quorum": "Keep"});
    let stored =
        policy(&json!({"enforcement": "Deny", "protects": {}, "limits": {"database": database}}));
    let output = check(&repository(Some(stored), &[("apps/policy.yaml", &written)]));
    assert_output(&output, 0, &["keep (from the cluster)"]);
    assert!(!output.describe().contains("from the repository"), "{}", output.describe());
}

#[test]
fn invalid_policy_is_denied() {
    let repository = repository(Some(limiting(2)), &[]);
    repository.write("apps/policy.yaml", &requiring("Nothing"));
    assert_output(&check(&repository), 1, &["BlastRadiusPolicy keep is denied"]);
}

#[test]
fn gate_needs_a_backup_unless_an_enforced_policy_guards_the_database() {
    let world = World::cnpg(2).without("BlastRadiusPolicy", "");
    let snapshot = world.to_list();
    for spec in [
        json!({"deletions": {"enforcement": "Audit"}}),
        json!({"protects": {"databases": ["redis"]}}),
    ] {
        let repository = repository(None, &[("apps/policy.yaml", &baseline(&spec, "a trial"))]);
        repository.write("world.json", &snapshot).commit();
        repository.remove(DATABASE_FILE);
        assert_output(&check(&repository), 1, &["DeletionWithoutBackup", "default-deletions"]);
    }
}

#[test]
fn lax_copy_does_not_hide_a_stricter_policy() {
    let files = [("apps/policy.yaml", &limiting(1)), ("drafts/policy.yaml", &limiting(3))];
    let repository = repository(Some(limiting(2)), &files);
    assert_output(&check(repository.write("apps/kill.yaml", &kill_all())), 1, &["maxPods"]);
}

#[test]
fn change_cannot_relax_the_policy_that_judges_it() {
    let repository = repository(Some(limiting(1)), &[("apps/policy.yaml", &limiting(1))]);
    repository.write("apps/policy.yaml", &limiting(2));
    repository.write("apps/kill.yaml", &kill_all());
    assert_output(&check(&repository), 1, &["PolicyWeakened", "PodChaos shop/kill is denied"]);
}

#[test]
fn change_cannot_allow_its_own_removal() {
    let repository = repository(None, &[]);
    let relaxed = baseline(&json!({"deletions": {"require": "Backup"}}), "backups are enough");
    repository.write("apps/policy.yaml", &relaxed);
    assert_output(&check(repository.remove(DATABASE_FILE)), 1, &["DeletionUnconfirmed"]);

    repository.write(DATABASE_FILE, &database("orders")).commit();
    assert_output(&check(repository.remove(DATABASE_FILE)), 0, &["0 denied"]);
}

#[test]
fn check_without_a_base_shows_the_old_findings() {
    let files = [("apps/policy.yaml", &limiting(1)), ("apps/kill.yaml", &kill_all())];
    let repository = repository(Some(limiting(2)), &files);
    assert_output(&check(&repository), 0, &["leave out --base"]);
    let run = |flags: &[&str]| repository.0.run(&[&["check", ".", "--now", NOW], flags].concat());
    assert_output(&run(&FLAGS), 1, &["PodChaos shop/kill is denied"]);
}

#[test]
fn printed_exemption_passes_the_gate_once_the_cluster_has_it() {
    let repository = repository(Some(limiting(2)), &[("apps/policy.yaml", &limiting(1))]);
    let denial = check(repository.write("apps/kill.yaml", &kill_all())).out;
    let command = denial.split('`').find(|code| code.starts_with("firebreak exempt")).unwrap();
    let mut arguments: Vec<&str> =
        command.split(' ').skip(1).map(|word| word.trim_matches('\'')).collect();
    let reason = arguments.iter().position(|word| *word == "TEXT").unwrap();
    arguments[reason] = "a drill";
    arguments.push("--approved-by=the database team");
    let exemption = repository.0.run(&arguments);
    assert_output(&exemption, 0, &["kind: Exemption"]);

    repository.0.add("apps/exemption.yaml", &exemption.out);
    repository.remove("apps/kill.yaml").commit();
    repository.write("apps/kill.yaml", &kill_all());
    assert_output(&check(&repository), 1, &["apply once they have synced"]);

    repository.0.add("synced.yaml", &exemption.out);
    repository.remove("apps/kill.yaml").commit();
    repository.write("apps/kill.yaml", &kill_all());
    let synced = repository.check(&[&FLAGS[..], &["--world=synced.yaml"]].concat());
    assert_output(&synced, 0, &["0 denied"]);
}

#[test]
fn merged_confirmation_asks_for_a_new_snapshot() {
    let rule = json!({"deletions": {"require": "Confirmation", "maxConfirmationAge": "1h"}});
    let confirmed = annotated(database("orders"), &json!({CONFIRM: "orders"}));
    let repository = repository(Some(policy(&rule)), &[(DATABASE_FILE, &confirmed)]);
    assert_output(&check(repository.remove(DATABASE_FILE)), 1, &["replace the snapshot"]);
}
