//! What a verdict says of the way back, and the guard on the update that frees a kept volume.

use firebreak::guard::judge::Decision;
use serde_json::{Value, json};

use super::world::{CONFIRM, assert_allowed, assert_denied, by, request};
use crate::support::objects::{annotated, merged};
use crate::support::world::World;

const VOLUME: &str = "PersistentVolume";

fn kept(world: World) -> World {
    let kept = json!({"metadata": {"annotations": {"firebreak.dev/first-reclaim-policy": "Delete"}},
        "spec": {"persistentVolumeReclaimPolicy": "Retain"}});
    world.with(VOLUME, "pv-", &kept).with_rule(&json!({"require": "Confirmation"}))
}

fn plain(engine: &str, replicas: usize) -> World {
    kept(World::shop([]).with_stateful_set(
        "db",
        replicas,
        &json!({"app.kubernetes.io/name": engine}),
        None,
    ))
}

/// Returns the warnings of the confirmed deletion of the namespace.
fn promise(world: &World) -> String {
    let confirmed = json!({"metadata": {"annotations": super::world::confirmation("db,orders")}});
    let verdict = world.clone().with("Namespace", "shop", &confirmed).delete("Namespace", "shop");
    assert_allowed(&verdict);
    verdict.warning_lines().join("\n")
}

#[test]
fn denial_names_what_goes_with_the_namespace_and_the_command_that_saves_it() {
    let variable = json!({"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "login", "key": "root"}}});
    let pod = json!({"containers": [{"name": "main", "image": "main", "env": [variable]}],
        "volumes": [{"name": "settings", "configMap": {"name": "settings"}}, {"name": "tls", "secret": {"secretName": "tls", "optional": true}}]});
    assert!(promise(&plain("mysql", 1)).contains("brings it back"));
    let world =
        plain("mysql", 1).with("StatefulSet", "db", &json!({"spec": {"template": {"spec": pod}}}));
    assert_denied(
        &world.delete("Namespace", "shop"),
        "kubectl get --namespace shop configmap/settings secret/login --ignore-not-found -o json",
    );
    assert!(
        promise(&world).ends_with("also needs what goes with it: ConfigMap settings, Secret login")
    );
    let of_chart = world.with(
        "StatefulSet",
        "db",
        &json!({"metadata": {"labels": {"app.kubernetes.io/managed-by": "Helm"}}}),
    );
    assert!(promise(&of_chart).ends_with("goes with it: Secret login"));
}

#[test]
fn nothing_is_promised_without_a_rule_for_the_first_member() {
    assert!(promise(&plain("etcd", 3)).contains("brings it back"));
    assert!(
        promise(&plain("mariadb-galera", 3)).contains("no rule for which member must start first")
    );
}

#[test]
fn only_the_volumes_of_the_primary_matter_where_standbys_are_cloned() {
    let unkept = json!({"spec": {"persistentVolumeReclaimPolicy": "Delete"}});
    assert!(
        promise(&kept(World::cnpg(2)).with(VOLUME, "pv-orders-2", &unkept))
            .contains("brings it back")
    );
    let warnings = promise(&kept(World::cnpg(2)).with(VOLUME, "pv-orders-1", &unkept));
    assert!(warnings.contains("the volumes of its primary, orders-1, are not kept"), "{warnings}");
}

#[test]
fn volume_on_a_node_that_is_gone_gives_nothing_back() {
    let node = |name: &str| json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}});
    let on = |key: &str| {
        json!({"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [
        {"matchExpressions": [{"key": key, "operator": "In", "values": ["old"]}]}]}}}})
    };
    let local = plain("mysql", 1).with(VOLUME, "pv-", &on("kubernetes.io/hostname"));
    assert!(promise(&local.clone().and(node("old"))).contains("brings it back"));
    assert!(promise(&local.and(node("new"))).contains("on a node that is gone"));
    // An autoscaler can add a node to the zone.
    let zonal = plain("mysql", 1).with(VOLUME, "pv-", &on("topology.kubernetes.io/zone"));
    assert!(promise(&zonal.and(node("new"))).contains("brings it back"));
}

fn freeing(volume: &Value) -> Value {
    request(
        "UPDATE",
        volume,
        &merged(volume.clone(), &json!({"spec": {"persistentVolumeReclaimPolicy": "Delete"}})),
    )
}

#[test]
fn freeing_a_kept_volume_needs_what_its_deletion_would() {
    let world = plain("mysql", 1);
    let bound = world.get(VOLUME, "pv-data-db-0");
    assert_allowed(&world.judge(&freeing(&bound)));
    let released = merged(bound, &json!({"status": {"phase": "Released"}}));
    assert_denied(&world.judge(&freeing(&released)), "the loss is not confirmed");
    let by_ann = json!({CONFIRM: "db", "firebreak.dev/deletion-confirmed-by": r#"["ann"]"#,
        "firebreak.dev/deletion-confirmed-at": "2026-11-21T07:00:00Z"});
    let confirmed = freeing(&annotated(released.clone(), &by_ann));
    assert_allowed(&world.judge(&confirmed));
    assert_denied(
        &world.clone().with_rule(&json!({"maxConfirmationAge": "1h"})).judge(&confirmed),
        "lapsed after 1h",
    );
    let strict = world.clone().with_rule(&json!({"secondPerson": true}));
    assert_denied(&strict.judge(&by("ann", confirmed.clone())), "two people must agree");
    assert_allowed(&strict.judge(&by("ben", confirmed)));
    let of_another_team = json!({"spec": {"protects": {"namespaces": ["billing"]}}});
    assert_allowed(
        &world.with("BlastRadiusPolicy", "keep", &of_another_team).judge(&freeing(&released)),
    );
}

#[test]
fn kept_volume_is_guarded_while_it_is_reserved_and_against_another_claim() {
    let world = plain("mysql", 1).without("Pod", "db").without("StatefulSet", "db");
    for phase in ["Released", "Available"] {
        let world = world.clone().with(VOLUME, "pv-", &json!({"status": {"phase": phase}}));
        let update = |spec: Value| world.update(VOLUME, "pv-data-db-0", &json!({"spec": spec}));
        assert_denied(&world.delete(VOLUME, "pv-data-db-0"), "the data of a deleted claim");
        assert_denied(
            &update(json!({"persistentVolumeReclaimPolicy": "Recycle"})),
            "destroys the data",
        );
        assert_denied(&update(json!({"claimRef": null})), "lets another claim overwrite");
        assert_denied(
            &update(json!({"claimRef": {"namespace": "other"}})),
            "lets another claim overwrite",
        );
        assert_allowed(&update(json!({"claimRef": {"name": "data-db-1"}})));
    }
}

#[test]
fn only_an_override_for_the_data_of_its_namespace_frees_a_kept_volume() {
    let world = plain("mysql", 1);
    let volume = world.get(VOLUME, "pv-data-db-0");
    let request = freeing(&merged(volume, &json!({"status": {"phase": "Released"}})));
    let overridden = |namespace: &str, scope: Value| {
        let spec = json!({"policies": ["*"], "permits": ["Override"], "objects": {"namespaces": [namespace]}, "reason": "the pool is full",
            "approvedBy": "on-call", "from": "2026-11-21T09:55:00Z", "until": "2026-11-21T10:10:00Z", "override": scope});
        world.clone().and(json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption", "metadata": {"name": "now"}, "spec": spec}))
    };
    assert_eq!(overridden("shop", json!({"data": true})).judge(&request).decision, Decision::Allow);
    for refusing in [
        overridden("shop", json!({})),
        overridden("billing", json!({"data": true})),
        overridden("shop", json!({"data": true, "database": "other"})),
        overridden("shop", json!({"data": true})).with_rule(&json!({"secondPerson": true})),
    ] {
        assert_denied(&refusing.judge(&request), "the loss is not confirmed");
    }
}

#[test]
fn deletion_of_the_only_claim_names_undelete_without_a_promise() {
    let confirmed = json!({"metadata": {"annotations": super::world::confirmation("db")}});
    let world = plain("mysql", 1).with("PersistentVolumeClaim", "data-db-0", &confirmed);
    let verdict = world.delete("PersistentVolumeClaim", "data-db-0");
    assert_allowed(&verdict);
    let warnings = verdict.warning_lines().join("\n");
    assert!(warnings.contains("`firebreak undelete shop/db` says how"), "{warnings}");
}

#[test]
fn deletion_of_the_resource_saves_what_the_loss_of_the_namespace_would_take_too() {
    let store = json!({"destinationPath": "s3://backups", "s3Credentials": {"accessKeyId": {"name": "s3", "key": "id"}}});
    let world = kept(World::cnpg(1)).with(
        "Cluster",
        "orders",
        &json!({"spec": {"backup": {"barmanObjectStore": store}}}),
    );
    assert_denied(
        &world.delete("Cluster", "orders"),
        "secret/orders-app secret/s3 --ignore-not-found -o json",
    );
}
