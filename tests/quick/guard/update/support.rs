//! The loss of a node, of an operator, and of the plugin that a switchover needs.

use serde_json::{Value, json};

use super::{assert_silent, assert_warned, down, guarded, pod_spec, scale, stateful_set};
use crate::guard::deletion::world::{assert_denied, by, deletion, in_shop};
use crate::support::objects::{merged, owned_by};
use crate::support::world::World;

fn on(node: &str) -> Value {
    json!({"spec": {"nodeName": node}})
}

/// Adds a Deployment with one ready pod on the first node.
fn with_program(world: World, name: &str) -> World {
    let labels = json!({"metadata": {"labels": {"app.kubernetes.io/name": name}}});
    let workload = in_shop(
        "apps/v1",
        "Deployment",
        name,
        &json!({"spec": {"replicas": 1, "template": labels}}),
    );
    let status = json!({"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
    let pod = [on("one"), status, owned_by(&workload)]
        .iter()
        .fold(in_shop("v1", "Pod", name, &labels), merged);
    world.and(workload).and(pod)
}

#[test]
fn deletion_of_a_node_counts_as_the_loss_of_its_pods_unless_a_controller_asks() {
    let world = stateful_set("etcd", "etcd", 3).with("Pod", "db-2", &on("two"));
    assert_denied(&world.delete("Node", "one"), "loses its quorum without db-0 and db-1");
    assert_denied(&world.delete("Node", "one"), "kubectl drain one");
    assert_silent(&world.delete("Node", "two"));
    assert_silent(
        &world
            .clone()
            .with("Pod", "db-0", &down())
            .with("Pod", "db-1", &down())
            .delete("Node", "one"),
    );
    for controller in
        ["system:serviceaccount:karpenter:karpenter", "system:cloud-controller-manager"]
    {
        assert_silent(&world.judge(&by(controller, deletion(&world.get("Node", "one")))));
    }
}

#[test]
fn upgrade_of_an_operator_names_the_databases_that_it_may_restart() {
    let version = |tag: &str| {
        pod_spec(&json!({"containers": [{"name": "manager", "image": format!("operator:{tag}")}]}))
    };
    let world = with_program(guarded(World::cnpg(3)), "cloudnative-pg").with(
        "Deployment",
        "cloudnative-pg",
        &version("1"),
    );

    assert_warned(
        &world.update("Deployment", "cloudnative-pg", &version("2")),
        "may then restart Cluster shop/orders",
    );
    assert_silent(&world.update(
        "Deployment",
        "cloudnative-pg",
        &pod_spec(&json!({"priorityClassName": "high"})),
    ));
}

#[test]
fn operator_that_is_stopped_or_deleted_gets_a_warning() {
    for instances in [1, 3] {
        let world = with_program(guarded(World::cnpg(instances)), "cloudnative-pg");
        let expected = "stops what manages Cluster shop/orders";
        assert_warned(&world.delete("Deployment", "cloudnative-pg"), expected);
        assert_warned(
            &world.judge(&scale(&world.get("Deployment", "cloudnative-pg"), 1, 0)),
            expected,
        );
        assert_silent(&world.judge(&scale(&world.get("Deployment", "cloudnative-pg"), 1, 2)));
    }
}

#[test]
fn last_pod_of_a_plugin_waits_for_the_switchover_that_needs_it() {
    let plugins = json!({"spec": {"plugins": [{"name": "barman-cloud.cloudnative-pg.io", "parameters": {"barmanObjectName": "bucket"}}]}});
    let world = guarded(World::cnpg(2).with("Cluster", "orders", &plugins)).with(
        "Pod",
        "orders-2",
        &on("two"),
    );
    let world = with_program(world, "plugin-barman-cloud");
    assert_silent(&world.delete("Pod", "plugin-barman-cloud"));
    let cordoned = json!({"spec": {"unschedulable": true}});
    let draining = world.with("Node", "one", &cordoned);
    assert_denied(
        &draining.delete("Pod", "plugin-barman-cloud"),
        "retry when the switchover has finished",
    );
    // No switchover can start, so the drain would wait for good.
    assert_silent(&draining.with("Node", "two", &cordoned).delete("Pod", "plugin-barman-cloud"));
}
