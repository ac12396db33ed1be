//! Requests that take a guard, or its records, away.

use firebreak::base::advice::Advice;
use firebreak::guard::judge::{Decision, Verdict};
use serde_json::{Value, json};

use super::world::{assert_denied, by, deletion, policy};
use crate::support::objects::annotated;
use crate::support::world::World;

fn edition() -> Value {
    policy(&json!({"edition": 2027, "protects": {"databases": ["*"]}}))
}

fn guarded() -> World {
    World::cnpg(3).without("BlastRadiusPolicy", "keep").and(edition())
}

fn cluster_scoped(api_version: &str, kind: &str, name: &str) -> Value {
    json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}})
}

fn own_crd(plural: &str) -> Value {
    cluster_scoped(
        "apiextensions.k8s.io/v1",
        "CustomResourceDefinition",
        &format!("{plural}.firebreak.dev"),
    )
}

#[track_caller]
fn assert_warns(verdict: &Verdict, expected: &[&str]) {
    let warnings: Vec<String> = verdict
        .warnings
        .iter()
        .map(Advice::plain)
        .filter(|warning| warning.starts_with("this "))
        .collect();
    assert!(verdict.decision != Decision::Deny, "{}", verdict.explain());
    assert_eq!(warnings, expected);
}

#[test]
fn removal_of_a_guard_is_admitted_and_names_the_databases() {
    let all = "this ends the guard on chaos and maintenance and data for shop/orders";
    let world = guarded();
    for object in
        [edition(), cluster_scoped("v1", "Namespace", "firebreak"), own_crd("blastradiuspolicies")]
    {
        assert_warns(&world.judge(&deletion(&object)), &[all]);
    }
    let update = |spec: Value| world.update("BlastRadiusPolicy", "keep", &json!({"spec": spec}));
    assert_warns(&update(json!({"enforcement": "Audit"})), &[all]);
    assert_warns(
        &update(json!({"deletions": {"enforcement": "Warn"}})),
        &["this ends the guard on data for shop/orders"],
    );
    assert_warns(
        &world.judge(&deletion(&own_crd("historypages"))),
        &["this deletes the history, and the records of shop/orders"],
    );
}

#[test]
fn request_that_leaves_every_guard_is_silent() {
    let mut other = edition();
    other["metadata"]["name"] = "other".into();
    assert_warns(&guarded().and(other).judge(&deletion(&edition())), &[]);
    assert_warns(
        &guarded().update(
            "BlastRadiusPolicy",
            "keep",
            &json!({"spec": {"limits": {"maxPods": 9}}}),
        ),
        &[],
    );
    assert_warns(&guarded().judge(&deletion(&cluster_scoped("v1", "Namespace", "web"))), &[]);
    assert_warns(&guarded().judge(&by("system:apiserver", deletion(&edition()))), &[]);
}

#[test]
fn records_of_kept_volumes_need_a_confirmation_under_the_edition() {
    let volume = json!({"apiVersion": "v1", "kind": "PersistentVolume", "status": {"phase": "Released"},
        "metadata": {"name": "kept", "annotations": {"firebreak.dev/first-reclaim-policy": "Delete"}},
        "spec": {"persistentVolumeReclaimPolicy": "Retain", "claimRef": {"namespace": "shop", "name": "carts-1"}}});
    let crd = own_crd("historypages");
    let world = guarded().and(volume.clone());
    assert_denied(&world.judge(&deletion(&crd)), "the kept volumes of shop/carts-1");
    let confirmed = annotated(crd.clone(), &json!({"firebreak.dev/confirm-deletion": "records"}));
    for verdict in
        [world.judge(&deletion(&confirmed)), World::cnpg(3).and(volume).judge(&deletion(&crd))]
    {
        assert!(
            verdict.decision != Decision::Deny
                && verdict.warnings[0].plain().contains("shop/carts-1"),
            "{verdict:?}"
        );
    }
}
