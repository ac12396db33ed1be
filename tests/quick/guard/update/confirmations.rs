//! What policies make of a surprise, and the ways past a denial.

use firebreak::guard::judge::Decision;
use serde_json::{Value, json};

use super::{assert_silent, assert_warned, deployment, image, scale, stateful_set};
use crate::guard::deletion::world::assert_denied;
use crate::support::objects::annotated;
use crate::support::world::World;

const CONFIRM_UPDATE: &str = "firebreak.dev/confirm-update";

fn shrink(world: &World) -> firebreak::guard::judge::Verdict {
    world.judge(&scale(&world.get("StatefulSet", "db"), 3, 1))
}

fn etcd() -> World {
    stateful_set("etcd", "etcd", 3)
}

fn with_policy(spec: &Value) -> World {
    etcd().with("BlastRadiusPolicy", "keep", &json!({"spec": spec}))
}

#[test]
fn older_policy_warns_and_names_the_safe_way() {
    let older = shrink(&with_policy(&json!({"edition": null, "limits": {"minHealthy": 1}})));
    assert_warned(&older, "QuorumLost");
    assert_warned(&older, "etcdctl member remove");
    assert_warned(
        &shrink(&with_policy(&json!({"updates": {"whenHarmful": "Warn"}}))),
        "QuorumLost",
    );
    assert_denied(
        &shrink(&with_policy(&json!({"edition": null, "updates": {"whenHarmful": "Deny"}}))),
        "QuorumLost",
    );
    assert_silent(&shrink(&with_policy(&json!({"protects": {"databases": ["mysql"]}}))));
    let audited = shrink(&with_policy(&json!({"enforcement": "Audit"})));
    assert_eq!((audited.decision, audited.violations.len()), (Decision::Allow, 1));
}

#[test]
fn printed_confirmation_admits_only_its_reason_and_only_for_a_while() {
    assert_denied(
        &shrink(&etcd()),
        "statefulset.apps/db 'firebreak.dev/confirm-update=2026-11-28 QuorumLost'",
    );
    let confirmed = |value: &str| {
        shrink(&etcd().with(
            "StatefulSet",
            "db",
            &annotated(json!({}), &json!({CONFIRM_UPDATE: value})),
        ))
    };
    assert_warned(&confirmed("2026-11-28 QuorumLost"), "as confirmed");
    assert_warned(&confirmed("2026-11-21 VolumeShared, QuorumLost"), "as confirmed");
    assert_denied(&confirmed("2026-11-28 VolumeShared"), "2026-11-28 VolumeShared,QuorumLost");
    assert_denied(&confirmed("2026-11-20 QuorumLost"), "ended on 2026-11-20");
    assert_denied(&confirmed("2099-01-01 QuorumLost"), "more than 31 days");
    for malformed in ["true", "QuorumLost", "2026-11-28", "", "9999-12-32 QuorumLost"] {
        assert_denied(&confirmed(malformed), "is not a date and reasons");
    }
}

#[test]
fn confirmed_version_admits_no_later_one() {
    let world = deployment().with(
        "Deployment",
        "db",
        &annotated(json!({}), &json!({"firebreak.dev/confirm-version": "17"})),
    );
    assert_warned(&world.update("Deployment", "db", &image("postgres:17")), "as confirmed");
    assert_denied(
        &world.update("Deployment", "db", &image("postgres:18")),
        "firebreak.dev/confirm-version=18",
    );
}

#[test]
fn confirmed_deletion_admits_the_loss_of_a_volume_only_while_it_would_admit_the_deletion() {
    let volume = json!({"name": "data", "persistentVolumeClaim": {"claimName": "other"}});
    let moves = json!({"spec": {"template": {"spec": {"volumes": [volume]}}}});
    let confirmed = |name: &str, time: Option<&str>| {
        let annotations = json!({"firebreak.dev/confirm-deletion": name, "firebreak.dev/deletion-confirmed-at": time});
        let world = deployment().with("Deployment", "db", &annotated(json!({}), &annotations));
        world.update("Deployment", "db", &moves)
    };

    assert_warned(&confirmed("db", Some("2026-11-21T09:00:00Z")), "as confirmed");
    assert_denied(&confirmed("db", Some("2026-11-19T09:00:00Z")), "DatabaseRemoved");
    assert_denied(&confirmed("elsewhere/db", Some("2026-11-21T09:00:00Z")), "DatabaseRemoved");
    // It came with the object, as when it is left in Git.
    assert_denied(&confirmed("db", None), "DatabaseRemoved");
}

#[test]
fn override_lifts_the_denial_for_its_database() {
    assert_denied(&shrink(&etcd()), "firebreak exempt --override --database shop/db --for 15m");
    let overridden = |database: &str| {
        let spec = json!({"policies": ["*"], "permits": ["Override"], "objects": {"namespaces": ["shop"]}, "reason": "an incident", "approvedBy": "on-call",
            "from": "2026-11-21T09:55:00Z", "until": "2026-11-21T10:10:00Z", "override": {"database": database}});
        shrink(&etcd().and(json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption", "metadata": {"name": "now"}, "spec": spec})))
    };
    assert_eq!(overridden("db").decision, Decision::Allow);
    assert_eq!(overridden("other").decision, Decision::Deny);
}
