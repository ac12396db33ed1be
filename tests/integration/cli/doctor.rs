//! `doctor --upgrade` and `doctor --rollback-to`, against a cluster that may only be read.

use serde_json::{Value, json};

use crate::support::fake_api::{Action, LiveCluster};
use crate::support::objects::{blast_radius_policy, resource, yaml_documents};
use crate::support::read_only::read_only_api;
use crate::support::shop::assert_output;
use crate::support::world::World;

const UPGRADE: &str = "doctor --upgrade";
const ROLLBACK: &str = "doctor --rollback-to=0.6.0";

async fn start_cluster(world: &World) -> LiveCluster {
    let cluster = LiveCluster::start(read_only_api(world)).await;
    cluster.install_crd("firebreak.dev/v1alpha1", "BlastRadiusPolicy");
    cluster
}

/// Stores what a command prints, as `| kubectl apply --filename -` does.
fn apply_output_of(cluster: &LiveCluster, line: &str) {
    let draft = cluster.run_line(line);
    assert_output(&draft, 0, &[]);

    for policy in yaml_documents(&draft.out) {
        cluster.put(policy);
    }
}

/// Returns a schedule that kills every member of a database of the example cluster.
fn nightly_kill() -> Value {
    let selector =
        json!({"namespaces": ["databases"], "labelSelectors": {"cnpg.io/cluster": "pg-eu"}});
    let spec = json!({"schedule": "0 3 * * *", "type": "PodChaos",
        "podChaos": {"action": "pod-kill", "mode": "all", "selector": selector}});
    resource("chaos-mesh.org/v1alpha1", "Schedule", "databases/nightly", &json!({"spec": spec}))
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_lists_what_the_baseline_would_deny_and_watching_first_denies_nothing() {
    let cluster = start_cluster(&World::example().and(nightly_kill())).await;

    let expected = [
        "Schedule databases/nightly would be denied",
        "PrimaryAtRisk",
        "would be denied until it is confirmed",
        "would be set to Retain",
        "init policy --audit",
    ];
    assert_output(&cluster.run_line(UPGRADE), 1, &expected);

    apply_output_of(&cluster, "init policy --audit");
    let watching = cluster.run_line(UPGRADE);
    let expected = ["no live chaos object or experiment would be denied, of 1", "set to Retain"];
    assert_output(&watching, 0, &expected);
    assert!(!watching.out.contains("until it is confirmed"), "{}", watching.out);
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_fails_on_a_stored_baseline_that_lacks_guards() {
    let earlier_draft = blast_radius_policy("baseline", &json!({"limits": {"minHealthy": 1}}));
    let cluster = start_cluster(&World::example().and(earlier_draft)).await;

    let expected = ["replaces the built-in one, and lacks its guards", "volumes are not kept"];
    assert_output(&cluster.run_line(UPGRADE), 1, &expected);

    apply_output_of(&cluster, "init policy");
    assert_output(&cluster.run_line(UPGRADE), 0, &[]);
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_does_not_succeed_if_the_policies_cannot_be_listed() {
    let cluster = start_cluster(&World::example()).await;
    let forbidden = Action::fail(403, "blastradiuspolicies is forbidden");
    cluster.on(|request| request.is_for("blastradiuspolicies"), forbidden);

    assert_output(&cluster.run_line(UPGRADE), 2, &["what would be denied is unknown"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn rollback_needs_a_stored_baseline() {
    let cluster = start_cluster(&World::example()).await;

    let expected = ["the built-in policies would no longer guard the cluster", "init policy"];
    assert_output(&cluster.run_line(ROLLBACK), 1, &expected);

    apply_output_of(&cluster, "init policy");
    assert_output(&cluster.run_line(ROLLBACK), 0, &[]);
}

#[tokio::test(flavor = "multi_thread")]
async fn rollback_lists_a_policy_with_match_conditions_that_guards_deletions() {
    let cluster = start_cluster(&World::example()).await;
    apply_output_of(&cluster, "init policy");

    let mut spec = json!({"limits": {"maxPods": 1},
        "matchConditions": [{"name": "always", "expression": "true"}]});
    cluster.put(blast_radius_policy("team", &spec));
    assert_output(&cluster.run_line(ROLLBACK), 0, &[]);

    spec["deletions"] = json!({"require": "Confirmation"});
    cluster.put(blast_radius_policy("team", &spec));
    let expected = ["BlastRadiusPolicy team", "spec.matchConditions cannot guard deletions"];
    assert_output(&cluster.run_line(ROLLBACK), 1, &expected);
}
