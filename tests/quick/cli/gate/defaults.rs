//! What a cluster does without any setting, what a narrow policy adds, and what `edition: 2027` means in a policy.

use firebreak::guard::judge::Decision;
use serde_json::{Value, json};

use super::{
    PROJECT, assert_output, check, in_shop, kill, kill_replica, named, policy, repository,
    with_reason,
};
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
fn postgresql_is_the_engine_in_every_policy() {
    let spec = json!({"protects": {"databases": ["postgresql"]}, "limits": {"database": {}}});
    assert_denied(&world(3, &spec).create(&kill(&json!({}))), "PrimaryAtRisk");
}

#[test]
fn narrow_policy_adds_only_what_it_says() {
    let closed = json!({"allow": [{"from": "03:00", "to": "03:01"}]});
    let world = world(3, &json!({"windows": closed}));

    assert_denied(&world.create(&kill_replica()), "OutsideWindow");
    for member in ["orders-1", "orders-2"] {
        assert_allowed(&world.judge(&eviction(member, "engineer")));
    }
    assert_eq!(world.delete("Cluster", "orders").decision, Decision::Allow);
}

#[test]
fn hours_bind_maintenance_only_if_the_policy_says_so() {
    let closed = json!({"allow": [{"from": "03:00", "to": "03:01"}]});
    let world = world(3, &json!({"windows": closed, "drains": {"judgeAs": "Chaos"}}));

    assert_denied(&world.judge(&eviction("orders-2", "engineer")), "OutsideWindow");
}

#[test]
fn empty_section_has_the_safe_defaults() {
    let limited = world(3, &json!({"limits": {"database": {}}}));
    let autoscaler = "system:serviceaccount:karpenter:karpenter";
    assert_denied(&limited.judge(&eviction("orders-1", autoscaler)), "switch over");

    let unready = json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}});
    let degraded = limited.with("Pod", "orders-3", &unready);
    assert_denied(&degraded.create(&kill_replica()), "DatabaseUnhealthy");

    let guarded = world(3, &json!({"deletions": {}}));
    assert_denied(&guarded.delete("Cluster", "orders"), "DeletionUnconfirmed");
}

#[test]
fn watching_still_warns_of_a_loss_of_data() {
    let world = world(3, &merged(short(), &json!({"enforcement": "Audit"})));

    let deletion = world.delete("Cluster", "orders");
    assert_eq!(deletion.decision, Decision::Allow);
    let warnings = deletion.warning_lines().join("\n");
    assert!(warnings.contains("only watches, and would deny this"), "{warnings}");
    assert!(warnings.contains("orders"), "{warnings}");

    let chaos = world.create(&kill(&json!({})));
    assert!(
        chaos.warnings.iter().all(|warning| !warning.plain().contains("only watches")),
        "{chaos:?}"
    );
}

#[test]
fn narrow_policy_never_switches_the_baseline_off() {
    let repository = repository();
    repository.write("apps/kill.yaml", &kill(&json!({})));

    for name in ["durations", "baseline"] {
        let narrow = named(name, &json!({"limits": {"maxDuration": "10m"}}));
        repository.write("narrow.yaml", &with_reason(narrow, "it is all that we need"));
        assert_output(
            &check(&repository, &["--policy=narrow.yaml"]),
            1,
            &["QuorumLost", "baseline"],
        );
    }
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
fn match_conditions_select_only_chaos() {
    let conditions = json!({"matchConditions": [{"name": "never", "expression": "false"}]});
    let world = world(3, &merged(short(), &conditions));

    assert_eq!(world.create(&kill(&json!({}))).decision, Decision::Allow);
    assert_denied(&world.delete("Cluster", "orders"), "DeletionUnconfirmed");
    assert_denied(&world.judge(&eviction("orders-1", "engineer")), "switch over");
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
