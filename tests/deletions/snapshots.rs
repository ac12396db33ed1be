//! `check --base` with a snapshot that has no policy, so that those of the repository apply.

use serde_json::{Value, json};

use super::commits::{DATABASE_FILE, Repository, flux};
use super::world::{World, merged, object, policy};
use crate::support::command::CommandOutput;
use crate::support::shop::assert_output;

fn requiring(requirement: &str) -> Value {
    policy(&json!({"deletions": {"require": requirement}}))
}

/// Returns a repository with these policies, and a snapshot of a database with a recent backup.
fn repository(policies: &[(&str, &Value)]) -> Repository {
    let mut world = World::cnpg(2).backed_up("2026-11-21T02:00:00Z", &json!({}));
    world.0.retain(|object| object["kind"] != "BlastRadiusPolicy");
    let repository = Repository::deployed_by(&flux("apps", &json!({})));
    repository.remove("policy.yaml");
    for (file, policy) in policies {
        repository.write(file, policy);
    }
    repository.write("world.json", &json!({"apiVersion": "v1", "kind": "List", "items": world.0}));
    repository.commit();
    repository
}

fn check(repository: &Repository, flags: &[&str]) -> CommandOutput {
    repository.check(&[&["--world=world.json", "--strict"], flags].concat())
}

#[test]
fn policies_of_the_repository_apply_and_a_copy_is_no_conflict() {
    let strict = requiring("Confirmation");
    let files = [("policy.yaml", &strict), ("apps/copy.yaml", &strict)];
    for count in 1..=files.len() {
        let removed = check(repository(&files[..count]).remove(DATABASE_FILE), &[]);
        assert_output(&removed, 1, &["DeletionUnconfirmed", "those of the repository apply"]);
    }
}

#[test]
fn conflict_fails_until_the_advice_is_followed() {
    let repository = repository(&[
        ("apps/strict.yaml", &requiring("Confirmation")),
        ("apps/weak.yaml", &requiring("Backup")),
    ]);
    repository.remove(DATABASE_FILE);
    let conflict = check(&repository, &[]);
    assert_eq!(conflict.code, Some(2), "{}", conflict.describe());
    for expected in ["apps/weak.yaml:1", "with --policy"] {
        assert!(conflict.describe().contains(expected), "{}", conflict.describe());
    }
    let named = check(&repository, &["--policy=apps/strict.yaml"]);
    assert_output(&named, 1, &["DeletionUnconfirmed"]);
    let corrected = check(repository.remove("apps/weak.yaml"), &[]);
    assert_output(&corrected, 1, &["DeletionUnconfirmed"]);
}

#[test]
fn policy_with_the_name_of_a_default_one_applies_besides_it() {
    let name = json!({"metadata": {"name": "default-databases"}});
    let repository = repository(&[("policy.yaml", &merged(requiring("Confirmation"), &name))]);
    let selector = json!({"labelSelectors": {"cnpg.io/cluster": "orders"}});
    let spec = json!({"spec": {"action": "pod-kill", "mode": "all", "selector": selector}});
    let kill = object("chaos-mesh.org/v1alpha1", "PodChaos", "kill", &spec);
    repository.write("apps/kill.yaml", &kill).remove(DATABASE_FILE);
    let expected = ["built-in-default-databases", "DeletionUnconfirmed"];
    assert_output(&check(&repository, &[]), 1, &expected);
}
