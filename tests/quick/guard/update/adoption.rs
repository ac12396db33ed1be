//! A workload that is created over existing pods or claims.

use firebreak::admit::view::View;
use serde_json::{Value, json};

use super::{assert_silent, assert_warned, claim, container, image, stateful_set};
use crate::guard::deletion::world::{assert_denied, deletion, in_shop, judge, orphaning, request};
use crate::support::objects::merged;
use crate::support::world::World;

fn manifest(world: &World) -> Value {
    let selector =
        json!({"spec": {"selector": {"matchLabels": {"app.kubernetes.io/instance": "db"}}}});
    merged(world.get("StatefulSet", "db"), &selector)
}

#[test]
fn volumes_of_a_stateful_set_are_resized_without_a_confirmation() {
    let world = stateful_set("etcd", "etcd:v3.5.1", 3);
    let old = manifest(&world);
    assert_warned(&world.judge(&orphaning(deletion(&old))), "nothing replaces one until");

    let orphaned = world.without("StatefulSet", "db").with(
        "Pod",
        "db",
        &json!({"metadata": {"ownerReferences": null}}),
    );
    let larger = json!({"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "40Gi"}}}});
    assert_silent(
        &orphaned
            .create(&merged(old.clone(), &json!({"spec": {"volumeClaimTemplates": [larger]}}))),
    );
    assert_denied(&orphaned.create(&merged(old, &json!({"spec": {"replicas": 1}}))), "QuorumLost");
}

#[test]
fn workload_of_any_kind_on_the_claims_of_a_deleted_one_is_compared_with_that() {
    let running = stateful_set("postgresql", "postgres:16.3", 1);
    let gone = running.clone().without("StatefulSet", "db").without("Pod", "db");
    let mut inventory = gone.cache().inventory();
    gone.cache().remember_departed(&mut inventory, &running.cache().inventory());

    let view = View { inventory: inventory.into(), policies: gone.policies().into() };
    let create = |object: &Value| judge(&view, &request("CREATE", &Value::Null, object));
    assert_silent(&create(&merged(manifest(&running), &image("postgres:16.4"))));
    assert_denied(
        &create(&merged(manifest(&running), &image("postgres:17.0"))),
        "from version 16 to 17",
    );

    let pod = json!({"spec": {"containers": [container("postgres:17.0")], "volumes": [claim("data-db-0")]}});
    let deployment = in_shop("apps/v1", "Deployment", "other", &json!({"spec": {"template": pod}}));
    assert_denied(&create(&deployment), "from version 16 to 17");
}

#[test]
fn workload_on_a_claim_with_a_retained_volume_is_compared_too() {
    let bound = json!({"spec": {"volumeName": "volume"}});
    let spec = json!({"persistentVolumeReclaimPolicy": "Retain", "claimRef": {"namespace": "shop", "name": "data-db-0"}});
    let volume = json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "volume"}, "spec": spec});
    let running = stateful_set("postgresql", "postgres:16.3", 1)
        .with("PersistentVolumeClaim", "data-db-0", &bound)
        .and(volume);
    let gone = running.clone().without("StatefulSet", "db").without("Pod", "db");
    let mut inventory = gone.cache().inventory();
    gone.cache().remember_departed(&mut inventory, &running.cache().inventory());

    let view = View { inventory: inventory.into(), policies: gone.policies().into() };
    let upgraded = merged(manifest(&running), &image("postgres:17.0"));
    assert_denied(
        &judge(&view, &request("CREATE", &Value::Null, &upgraded)),
        "from version 16 to 17",
    );
}
