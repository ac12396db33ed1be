//! A member that restarts must be admitted by its namespace again.

use serde_json::{Value, json};

use super::{assert_silent, container, guarded, pod_spec, stateful_set};
use crate::guard::deletion::world::{assert_denied, in_shop};
use crate::support::objects::merged;
use crate::support::world::World;

fn requesting(memory: &str) -> Value {
    let resources = json!({"resources": {"requests": {"memory": memory}}});
    pod_spec(&json!({"containers": [merged(container("etcd:v3.5.1"), &resources)]}))
}

fn etcd() -> World {
    stateful_set("etcd", "etcd:v3.5.1", 3).with("StatefulSet", "db", &requesting("100Mi"))
}

fn restart() -> Value {
    json!({"spec": {"template": {"metadata": {"annotations": {"kubectl.kubernetes.io/restartedAt": "now"}}}}})
}

fn quota(key: &str, hard: &str) -> Value {
    in_shop(
        "v1",
        "ResourceQuota",
        "team",
        &json!({"spec": {"hard": {key: hard}}, "status": {"used": {key: "300Mi"}}}),
    )
}

#[test]
fn all_new_members_must_fit_the_quota_in_a_cluster_and_in_its_snapshot() {
    let live = etcd().and(quota("requests.memory", "600Mi"));
    let old = live.get("StatefulSet", "db");

    for world in [live.snapshot(), live] {
        let update = |memory| {
            let new = merged(old.clone(), &requesting(memory));
            world.judge(&crate::guard::deletion::world::request("UPDATE", &old, &new))
        };
        assert_silent(&update("200Mi"));
        assert_denied(&update("201Mi"), "exceed requests.memory of the ResourceQuota team");
    }
}

#[test]
fn restart_is_denied_under_a_quota_that_came_later() {
    assert_denied(
        &etcd().and(quota("memory", "200Mi")).update("StatefulSet", "db", &restart()),
        "ResourceQuota team",
    );

    let needs_limits = etcd().and(quota("limits.memory", "8Gi"));
    assert_denied(&needs_limits.update("StatefulSet", "db", &restart()), "requires limits.memory");

    let defaults =
        json!({"spec": {"limits": [{"type": "Container", "default": {"memory": "1Gi"}}]}});
    assert_silent(&needs_limits.and(in_shop("v1", "LimitRange", "defaults", &defaults)).update(
        "StatefulSet",
        "db",
        &restart(),
    ));
}

#[test]
fn members_of_an_operator_must_be_within_the_limit_range() {
    let limits = json!({"spec": {"limits": [{"type": "Container", "max": {"cpu": "1"}}]}});
    let world = guarded(World::cnpg(3)).and(in_shop("v1", "LimitRange", "small", &limits));
    let update = |cpu: &str| {
        world.update("Cluster", "orders", &json!({"spec": {"resources": {"limits": {"cpu": cpu}}}}))
    };

    assert_silent(&update("1"));
    assert_denied(&update("1100m"), "outside the LimitRange small");
}

#[test]
fn priority_class_must_exist_if_the_classes_were_read() {
    let class = json!({"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "high"}});
    let update = |world: World, name: &str| {
        world.update("StatefulSet", "db", &pod_spec(&json!({"priorityClassName": name})))
    };

    assert_silent(&update(etcd().and(class.clone()), "high"));
    assert_denied(&update(etcd().and(class), "hihg"), "the PriorityClass hihg does not exist");
    assert_silent(&update(etcd(), "hihg"));
}

#[test]
fn update_that_meets_the_pod_security_level_passes() {
    let world = etcd().with(
        "Namespace",
        "shop",
        &json!({"metadata": {"labels": {"pod-security.kubernetes.io/enforce": "restricted"}}}),
    );
    let context = json!({"securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}});
    let confined = json!({"securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}},
        "containers": [merged(container("etcd:v3.5.1"), &context)]});

    assert_denied(&world.update("StatefulSet", "db", &restart()), "Pod Security level restricted");
    assert_silent(&world.update("StatefulSet", "db", &pod_spec(&confined)));
}
