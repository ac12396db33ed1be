//! Rollouts, edits of pods and drains, as the members that they take away.

use firebreak::guard::judge::{Decision, Verdict};
use serde_json::{Value, json};

use super::{assert_silent, assert_warned, container, down, pod_spec, scale, stateful_set};
use crate::guard::deletion::world::{assert_denied, in_shop, policy, request};
use crate::support::objects::merged;
use crate::support::world::World;

fn etcd(replicas: usize, spec: &Value) -> World {
    stateful_set("etcd", "etcd", replicas).with("StatefulSet", "db", &json!({"spec": spec}))
}

fn parallel() -> Value {
    json!({"podManagementPolicy": "Parallel"})
}

fn restart(world: &World) -> Verdict {
    world.update("StatefulSet", "db", &pod_spec(&json!({"terminationGracePeriodSeconds": 40})))
}

#[test]
fn rollout_is_denied_only_if_kubernetes_would_not_wait_for_the_member_that_is_down() {
    assert_denied(&restart(&etcd(3, &parallel()).with("Pod", "db-0", &down())), "restarts db-2");

    assert_silent(&restart(&etcd(3, &parallel())));
    assert_silent(&restart(&etcd(3, &json!({})).with("Pod", "db-0", &down())));
    assert_silent(&restart(&etcd(5, &parallel()).with("Pod", "db-0", &down())));
}

#[test]
fn rollout_that_may_repair_the_database_passes() {
    let last_is_down = etcd(3, &parallel()).with("Pod", "db-2", &down());
    assert_silent(&restart(&last_is_down));
    assert_silent(&restart(&last_is_down.with("Pod", "db-0", &down())));
    assert_silent(&restart(&etcd(3, &parallel()).without("Pod", "db-2")));

    // This is the advice of the denial.
    let by_hand = json!({"spec": {"updateStrategy": {"type": "OnDelete"}}});
    let update = merged(pod_spec(&json!({"terminationGracePeriodSeconds": 50})), &by_hand);
    assert_silent(&etcd(3, &parallel()).with("Pod", "db-0", &down()).update(
        "StatefulSet",
        "db",
        &update,
    ));
}

#[test]
fn rollout_of_a_database_without_a_spare_member_is_announced() {
    assert_warned(&restart(&etcd(2, &parallel())), "has no quorum");

    let two_at_once = json!({"updateStrategy": {"rollingUpdate": {"maxUnavailable": 2}}});
    assert_warned(&restart(&etcd(3, &two_at_once)), "restarts db-2, db-1");
}

#[test]
fn resize_of_a_pod_counts_only_if_it_restarts_the_server() {
    let with_memory = |memory: &str, policy: &str| {
        let settings = json!({"resources": {"limits": {"memory": memory}},
            "resizePolicy": [{"resourceName": "memory", "restartPolicy": policy}]});
        json!({"spec": {"containers": [merged(container("etcd"), &settings)]}})
    };
    let resize = |world: &World, policy: &str| {
        let [old, new] = ["1Gi", "2Gi"]
            .map(|memory| merged(world.get("Pod", "db-1"), &with_memory(memory, policy)));
        world.judge(&merged(request("UPDATE", &old, &new), &json!({"subResource": "resize"})))
    };

    let degraded = etcd(3, &json!({})).with("Pod", "db-0", &down());
    assert_denied(&resize(&degraded, "RestartContainer"), "restarts db-1");
    assert_silent(&resize(&degraded, "NotRequired"));
    assert_silent(&resize(&etcd(3, &json!({})), "RestartContainer"));
}

#[test]
fn member_beyond_the_size_of_its_stateful_set_counts_as_gone() {
    let shrinking = etcd(5, &json!({"replicas": 3}));
    assert_denied(&shrinking.delete("Pod", "db-0"), "QuorumLost");
}

/// Returns a Patroni cluster whose primary is `db-0`, on a node with this spec.
fn patroni(node: &Value) -> World {
    let role = |role: &str| json!({"metadata": {"labels": {"spilo-role": role, "role": role}}});
    stateful_set("postgresql", "postgres:16", 3)
        .with(
            "StatefulSet",
            "db",
            &json!({"metadata": {"annotations": {"firebreak.dev/database": "postgresql"}}}),
        )
        .with("Pod", "db", &role("replica"))
        .with("Pod", "db-0", &role("master"))
        .with("Node", "one", &json!({"spec": node}))
}

fn evict_primary(world: &World) -> Verdict {
    let eviction = in_shop("policy/v1", "Eviction", "db-0", &json!({}));
    world.judge(&merged(
        request("CREATE", &Value::Null, &eviction),
        &json!({"subResource": "eviction"}),
    ))
}

#[test]
fn primary_leaves_a_node_that_is_being_drained() {
    let karpenter = json!({"taints": [{"key": "karpenter.sh/disrupted", "effect": "NoSchedule"}]});
    for node in [json!({"unschedulable": true}), karpenter] {
        let world = patroni(&node);
        assert_warned(&evict_primary(&world), "writes stop until a standby has taken over");
        assert_eq!(world.delete("Pod", "db-0").decision, Decision::Deny);
        assert_denied(&evict_primary(&world.with("Pod", "db-1", &down())), "retry when");
    }

    assert_denied(&evict_primary(&patroni(&json!({}))), "switch over");

    let strict = policy(
        &json!({"edition": 2027, "protects": {"databases": ["*"]}, "drains": {"whenStuck": "Deny"}}),
    );
    let world =
        patroni(&json!({"unschedulable": true})).without("BlastRadiusPolicy", "").and(strict);
    assert_denied(&evict_primary(&world), "switch over");
}

#[test]
fn scale_takes_the_highest_ordinals_although_the_first_pod_is_missing() {
    let scale_down = |world: &World| world.judge(&scale(&world.get("StatefulSet", "db"), 3, 2));

    assert_silent(&scale_down(&etcd(3, &parallel())));
    assert_denied(&scale_down(&etcd(3, &parallel()).without("Pod", "db-0")), "1 of the 2 members");

    // Here db-1 and db-2 are the members that stay.
    let from_one =
        etcd(4, &json!({"replicas": 3, "ordinals": {"start": 1}})).without("Pod", "db-0");
    assert_silent(&scale_down(&from_one));
    assert_denied(&scale_down(&from_one.without("Pod", "db-1")), "1 of the 2 members");
}

#[test]
fn autoscaler_is_judged_by_the_size_of_its_target_although_a_pod_is_missing() {
    let target = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db"});
    let spec = json!({"spec": {"scaleTargetRef": target, "minReplicas": 2, "maxReplicas": 3}});
    let autoscaler = in_shop("autoscaling/v2", "HorizontalPodAutoscaler", "db", &spec);

    let world = etcd(3, &parallel()).without("Pod", "db-0");
    assert_denied(&world.judge(&request("CREATE", &Value::Null, &autoscaler)), "scale to 2");
}
