//! New databases in the place of deleted ones.

use serde_json::{Value, json};

use super::same_world::{OPERATORS, example};
use super::{assert_silent, assert_warned, guarded, stateful_set};
use crate::guard::deletion::world::assert_denied;
use crate::support::objects::{annotated, merged};
use crate::support::world::World;

fn with_kept_volume(claim: &str) -> World {
    guarded(World::shop([json!({"apiVersion": "v1", "kind": "PersistentVolume",
        "metadata": {"name": "pv-1", "annotations": {"firebreak.dev/first-reclaim-policy": "Delete"}},
        "spec": {"persistentVolumeReclaimPolicy": "Retain", "claimRef": {"namespace": "shop", "name": claim}},
        "status": {"phase": "Released", "lastPhaseTransitionTime": "2026-11-21T09:00:05Z"}})]))
}

fn successor() -> Value {
    stateful_set("postgresql", "postgres:16", 1).get("StatefulSet", "db")
}

#[test]
fn empty_successor_is_denied_for_every_operator() {
    let claims = [
        "db-1",
        "db-instance1-x7kq-pgdata",
        "datadir-db-0",
        "storage-db-0",
        "mongod-data-db-rs0-0",
        "datadir-db-mysql-0",
        "db-instance1-x7kq-pgdata",
        "datadir-db-pxc-0",
        "pgdata-db-0",
    ];
    for ((file, _), claim) in OPERATORS.iter().zip(claims) {
        let named = |name: &str| merged(example(file), &json!({"metadata": {"name": name}}));
        assert_denied(&with_kept_volume(claim).create(&named("db")), "firebreak undelete shop/db");
        assert_silent(&with_kept_volume(claim).create(&named("other")));
    }
    assert_denied(&with_kept_volume("data-db-0").create(&successor()), "kept volumes pv-1");
    assert_silent(&with_kept_volume("data-db-2-0").create(&successor()));
}

#[test]
fn successor_of_a_confirmed_deletion_is_admitted_with_a_warning_that_names_undelete() {
    let deleted = |time: &str, users: &[&str]| {
        let record = json!({"time": time, "user": "engineer", "request": "delete Namespace shop", "kind": "StatefulSet",
            "namespace": "shop", "name": "db", "effect": "destroys all data", "confirmedBy": users});
        let page = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "HistoryPage",
            "metadata": {"name": "deletions-2026-11-21"}, "spec": {"deletions": [record]}});
        with_kept_volume("data-db-0").and(page).create(&successor())
    };
    assert_warned(&deleted("2026-11-21T09:00:00Z", &["engineer"]), "firebreak undelete shop/db");
    assert_denied(&deleted("2026-11-21T09:00:00Z", &[]), "EmptySuccessor");
    assert_denied(&deleted("2026-10-01T09:00:00Z", &["engineer"]), "EmptySuccessor");
}

#[test]
fn database_that_starts_from_data_or_is_confirmed_is_admitted() {
    let create = |annotations: Value| {
        with_kept_volume("data-db-0").create(&annotated(successor(), &annotations))
    };
    assert_silent(&create(json!({"firebreak.dev/undeleted-from": "uid"})));
    assert_warned(
        &create(json!({"firebreak.dev/confirm-update": "2026-11-28 EmptySuccessor"})),
        "as confirmed",
    );
}
