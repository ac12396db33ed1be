//! The defaults of policies and commands, and the gate for pull requests.

mod base;
mod defaults;
mod init;
mod layouts;
mod lost_data;
mod permissions;
mod policies;
mod random_edits;
mod references;
mod rendered;
mod sources;
mod unjudged;

use serde_json::{Value, json};

use crate::guard::deletion::commits::{DATABASE_FILE, Repository, database, flux};
use crate::guard::deletion::world::{NOW, in_shop, policy};
use crate::support::command::CommandOutput;
use crate::support::objects::{annotated, list_of, merged};
use crate::support::shop::assert_output;
use crate::support::world::World;

const PROJECT: &str = ".firebreak.yaml";
const KILL_FILE: &str = "apps/kill.yaml";

/// Returns a repository in which Flux deploys one database. It has no policy of its own.
fn repository() -> Repository {
    let repository = Repository::deployed_by(&flux("apps", &json!({})));
    repository.remove("policy.yaml").write(PROJECT, &project(&json!({}))).commit();
    repository
}

fn project(settings: &Value) -> Value {
    merged(json!({"edition": 2027}), settings)
}

fn gate(repository: &Repository) -> CommandOutput {
    repository.0.run(&["check", "--base=HEAD", "--now", NOW])
}

fn check(repository: &Repository, flags: &[&str]) -> CommandOutput {
    repository.0.run(&[&["check", "--now", NOW], flags].concat())
}

/// Returns a PodChaos on all members of the database `orders`, with other settings.
fn kill(settings: &Value) -> Value {
    let selector = json!({"labelSelectors": {"cnpg.io/cluster": "orders"}});
    let spec = merged(json!({"action": "pod-kill", "mode": "all", "selector": selector}), settings);
    in_shop("chaos-mesh.org/v1alpha1", "PodChaos", "kill", &json!({"spec": spec}))
}

fn kill_replica() -> Value {
    kill(
        &json!({"mode": "one", "selector": {"labelSelectors": {"cnpg.io/instanceRole": "replica"}}}),
    )
}

fn named(name: &str, spec: &Value) -> Value {
    merged(policy(spec), &json!({"metadata": {"name": name}}))
}

fn with_reason(object: Value, reason: &str) -> Value {
    annotated(object, &json!({"firebreak.dev/relaxed-because": reason}))
}

/// Returns the snapshot of a world, with these policies in the place of its own.
fn snapshot(world: World, policies: &[Value]) -> Value {
    let mut items = world.without("BlastRadiusPolicy", "").objects;
    items.extend_from_slice(policies);
    list_of(&items)
}

#[track_caller]
fn assert_passes(output: &CommandOutput) {
    assert_output(output, 0, &["passed: nothing new"]);
}

#[track_caller]
fn assert_lacks(output: &CommandOutput, text: &str) {
    assert!(!output.describe().contains(text), "{text:?} found in\n{}", output.describe());
}
