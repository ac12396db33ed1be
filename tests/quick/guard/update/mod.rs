//! Tests of the guard on updates, and the worlds that they share.

mod adoption;
mod confirmations;
mod creation;
mod every_field;
mod fields;
mod members;
mod namespace;
mod operators;
mod same_world;
mod support;
mod workloads;

use firebreak::guard::judge::{Decision, Verdict};
use serde_json::{Value, json};

use super::deletion::world::{in_shop, policy, request};
use crate::support::objects::{merged, owned_by};
use crate::support::world::World;

/// Returns a world with two nodes, whose only policy has the edition.
fn guarded(world: World) -> World {
    let node = |name: &str| {
        let status = json!({"conditions": [{"type": "Ready", "status": "True"}], "allocatable": {"cpu": "4", "memory": "8Gi", "pods": "110"}});
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}}, "status": status})
    };
    let placed = if world.objects.iter().any(|object| object["kind"] == "Pod") {
        world.with("Pod", "", &json!({"spec": {"nodeName": "one"}}))
    } else {
        world
    };
    placed.without("BlastRadiusPolicy", "keep").and(edition()).and(node("one")).and(node("two"))
}

fn edition() -> Value {
    policy(&json!({"edition": 2027, "protects": {"databases": ["*"]}}))
}

fn container(image: &str) -> Value {
    json!({"name": "server", "image": image, "ports": [{"containerPort": 1234}],
        "volumeMounts": [{"name": "data", "mountPath": "/var/lib/postgresql/data"}]})
}

/// Returns the StatefulSet `db` of an image, with ready members.
fn stateful_set(engine: &str, image: &str, replicas: usize) -> World {
    let labels = json!({"app.kubernetes.io/name": engine, "app.kubernetes.io/instance": "db"});
    let pod = json!({"spec": {"containers": [container(image)]}});
    let world = World::shop([]).with_stateful_set("db", replicas, &labels, None);
    guarded(world.with("Pod", "db", &pod).with(
        "StatefulSet",
        "db",
        &json!({"spec": {"template": pod}}),
    ))
}

/// Returns the PostgreSQL Deployment `db`, whose pod has the claim `data`.
fn deployment() -> World {
    let labels = json!({"app.kubernetes.io/name": "postgresql"});
    let pod = json!({"metadata": {"labels": labels},
        "spec": {"containers": [container("postgres:16.3")], "volumes": [claim("data")]}});
    let spec = json!({"spec": {"replicas": 1, "strategy": {"type": "Recreate"}, "template": pod}});
    let workload = in_shop("apps/v1", "Deployment", "db", &spec);
    let mut world = World::shop([workload.clone()]);
    world.add_member("db-1", "data", &labels, &workload);
    guarded(world.with("Pod", "db", &merged(pod, &owned_by(&workload))))
}

fn claim(name: &str) -> Value {
    json!({"name": "data", "persistentVolumeClaim": {"claimName": name}})
}

/// Returns the patch that changes the spec of a workload's pods.
fn pod_spec(spec: &Value) -> Value {
    json!({"spec": {"template": {"spec": spec}}})
}

fn image(image: &str) -> Value {
    pod_spec(&json!({"containers": [container(image)]}))
}

fn down() -> Value {
    json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}})
}

/// Returns the request that `kubectl scale` sends for an object.
fn scale(object: &Value, from: u64, to: u64) -> Value {
    let scale = |replicas: u64| {
        // A Scale omits a count of zero.
        let spec = if replicas == 0 { json!({}) } else { json!({"replicas": replicas}) };
        let metadata = json!({"name": object["metadata"]["name"], "namespace": object["metadata"]["namespace"]});
        json!({"apiVersion": "autoscaling/v1", "kind": "Scale", "metadata": metadata, "spec": spec})
    };
    let (group, version) =
        firebreak::base::object::group_version(object["apiVersion"].as_str().unwrap());
    let resource = format!("{}s", object["kind"].as_str().unwrap().to_lowercase());
    let fields = json!({"subResource": "scale", "resource": {"group": group, "version": version, "resource": resource}});
    merged(request("UPDATE", &scale(from), &scale(to)), &fields)
}

#[track_caller]
fn assert_silent(verdict: &Verdict) {
    assert!(
        verdict.violations.is_empty() && verdict.warnings.is_empty(),
        "{}{:?}",
        verdict.explain(),
        verdict.warnings
    );
}

#[track_caller]
fn assert_warned(verdict: &Verdict, expected: &str) {
    let is_said = verdict.warnings.iter().any(|warning| warning.plain().contains(expected));
    assert!(
        verdict.decision != Decision::Deny && is_said,
        "expected {expected:?} in:\n{}{:?}",
        verdict.explain(),
        verdict.warnings
    );
}
