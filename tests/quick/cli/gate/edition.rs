//! What `edition: 2027` means in a policy.

use firebreak::guard::judge::Decision;
use serde_json::{Value, json};

use super::{PROJECT, assert_output, check, in_shop, kill, kill_replica, policy, repository};
use crate::guard::deletion::world::{assert_allowed, assert_denied, by, request};
use crate::support::objects::merged;
use crate::support::world::World;

fn world(instances: usize, spec: &Value) -> World {
    World::cnpg(instances).without("BlastRadiusPolicy", "").and(policy(spec))
}

fn short() -> Value {
    json!({"edition": 2027, "protects": {"databases": ["postgresql"]}})
}

fn eviction(pod: &str, user: &str) -> Value {
    let eviction = in_shop("policy/v1", "Eviction", pod, &json!({}));
    let target = json!({"name": pod, "subResource": "eviction", "resource": {"group": "", "version": "v1", "resource": "pods"}});
    by(user, merged(request("CREATE", &Value::Null, &eviction), &target))
}

#[test]
fn edition_and_protects_guard_chaos_maintenance_and_data() {
    let world = world(3, &short());
    assert_denied(&world.create(&kill(&json!({"mode": "one"}))), "PrimaryAtRisk");
    assert_allowed(&world.create(&kill_replica()));
    assert_denied(&world.delete("Cluster", "orders"), "DeletionUnconfirmed");
    for user in ["engineer", "system:serviceaccount:karpenter:karpenter"] {
        assert_denied(&world.judge(&eviction("orders-1", user)), "switch over");
        assert_allowed(&world.judge(&eviction("orders-2", user)));
    }
}

#[test]
fn limit_for_chaos_does_not_block_a_drain() {
    let spec = merged(short(), &json!({"limits": {"database": {"backup": {"maxAge": "26h"}}}}));
    let world = world(3, &spec);
    assert_denied(&world.create(&kill_replica()), "BackupStale");
    assert_allowed(&world.judge(&eviction("orders-2", "engineer")));
}

#[test]
fn postgresql_is_the_engine_only_under_the_edition() {
    let spec = json!({"protects": {"databases": ["postgresql"]}, "limits": {"database": {}}});
    assert_eq!(world(3, &spec).create(&kill(&json!({}))).decision, Decision::Allow);
    assert_denied(&world(3, &merged(spec, &short())).create(&kill(&json!({}))), "PrimaryAtRisk");
}

#[test]
fn setting_wins_and_leaves_the_other_defaults_of_its_section() {
    let limits = json!({"limits": {"database": {"primary": "WithHealthyStandby"}}, "deletions": {"secondPerson": true}});
    let world = world(3, &merged(short(), &limits));
    assert_allowed(&world.create(&kill(&json!({"mode": "one"}))));
    assert_denied(&world.delete("Cluster", "orders"), "DeletionUnconfirmed");
    let unready = json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}});
    assert_denied(
        &world.with("Pod", "orders-3", &unready).create(&kill_replica()),
        "DatabaseUnhealthy",
    );
}

#[test]
fn policy_with_match_conditions_gets_no_deletions() {
    let conditions = json!({"matchConditions": [{"name": "always", "expression": "true"}]});
    let world = world(3, &merged(short(), &conditions));
    assert_denied(&world.create(&kill(&json!({}))), "PrimaryAtRisk");
    assert_eq!(world.delete("Cluster", "orders").decision, Decision::Allow);
}

#[test]
fn unknown_edition_is_refused_with_the_known_ones() {
    let repository = repository();
    assert_output(
        &check(&repository, &["--edition=2030"]),
        2,
        &["unknown edition \"2030\", expected 2027"],
    );
    for edition in [json!(2030), json!("next"), json!([2027])] {
        repository.write("apps/policy.yaml", &policy(&json!({"edition": edition})));
        assert_output(&check(&repository, &[]), 2, &["spec.edition", "2027"]);
    }
    repository.remove("apps/policy.yaml").write(PROJECT, &json!({"edition": 2026}));
    assert_output(&check(&repository, &[]), 2, &[".firebreak.yaml:1", "expected 2027"]);
}
