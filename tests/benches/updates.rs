//! Measures the guard on updates, against a verdict on chaos and at two sizes of the cluster.

#![allow(
    clippy::unwrap_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    reason = "benchmarks panic on unexpected errors, read the clock and print their results"
)]

use std::hint::black_box;
use std::time::Instant;

use firebreak::admit::view::View;
use firebreak::admit::view::judge_with_reservations;
use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::guard::judge::{Verdict, judge};
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::ClusterCache;
use serde_json::{Value, json};

/// The allocator that the binary uses.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const SAMPLES: usize = 2_001;
const CLUSTER: [&str; 3] = ["postgresql.cnpg.io/v1", "Cluster", "orders"];
const ETCD: [&str; 3] = ["apps/v1", "StatefulSet", "etcd"];
const WEB: [&str; 3] = ["apps/v1", "Deployment", "web"];

fn object([api_version, kind, name]: [&str; 3], namespace: &str, mut fields: Value) -> Object {
    fields["apiVersion"] = api_version.into();
    fields["kind"] = kind.into();
    fields["metadata"]["name"] = name.into();
    fields["metadata"]["namespace"] = namespace.into();
    Object::new(fields).unwrap()
}

fn pod_spec(name: &str, tag: u32) -> Value {
    json!({"containers": [{"name": name, "image": format!("{name}:3.5.{tag}"), "ports": [{"containerPort": 80}]}]})
}

/// Returns a workload or a resource. A higher `tag` is a minor upgrade.
fn owner(names: [&str; 3], namespace: &str, tag: u32) -> Object {
    let template = json!({"metadata": {"labels": {"app.kubernetes.io/name": names[2]}}, "spec": pod_spec(names[2], tag)});
    let spec = match names {
        CLUSTER => json!({"instances": 3, "imageName": format!("postgresql:16.{tag}")}),
        ETCD => {
            json!({"replicas": 3, "template": template, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]})
        }
        _ => json!({"replicas": 94, "template": template}),
    };
    object(names, namespace, json!({"spec": spec}))
}

/// Returns a cluster whose namespaces each have two databases and 100 pods.
fn view(namespaces: usize) -> View {
    let mut cache = ClusterCache::default();
    for index in 0..namespaces {
        let (namespace, node) = (format!("team-{index}"), format!("node-{index}"));
        let ready = json!([{"type": "Ready", "status": "True"}]);
        cache.put(object(["v1", "Node", &node], "", json!({"status": {"conditions": ready}})));
        for (names, pods) in [(CLUSTER, 3), (ETCD, 3), (WEB, 94)] {
            cache.put(owner(names, &namespace, 1));
            for ordinal in 0..pods {
                let role = if ordinal == 0 { "primary" } else { "replica" };
                let labels = match names {
                    CLUSTER => {
                        json!({"cnpg.io/cluster": "orders", "cnpg.io/instanceRole": role, "cnpg.io/podRole": "instance"})
                    }
                    _ => json!({"app.kubernetes.io/name": names[2]}),
                };
                let owners = json!([{"apiVersion": names[0], "kind": names[1], "name": names[2], "controller": true}]);
                let mut fields = json!({"metadata": {"labels": labels, "ownerReferences": owners}, "spec": pod_spec(names[2], 1),
                    "status": {"phase": "Running", "conditions": ready}});
                fields["spec"]["nodeName"] = node.as_str().into();
                cache.put(object(
                    ["v1", "Pod", &format!("{}-{ordinal}", names[2])],
                    &namespace,
                    fields,
                ));
            }
        }
    }
    // The last release runs this file too, so the policy has no edition. It is warned of the same harms.
    let spec = json!({"spec": {"protects": {"databases": ["*"]}}});
    let policy = object(["firebreak.dev/v1alpha1", "BlastRadiusPolicy", "databases"], "", spec);
    View {
        inventory: cache.inventory().into(),
        policies: PolicySet::compile([&policy]).unwrap().into(),
    }
}

fn upgrade(names: [&str; 3]) -> Request {
    let created = Request::create(owner(names, "team-0", 2), User::named("engineer"));
    Request { operation: Operation::Update, old_object: Some(owner(names, "team-0", 1)), ..created }
}

fn scale_down() -> Request {
    let mut smaller = owner(ETCD, "team-0", 1).value().clone();
    smaller["spec"]["replicas"] = 2.into();
    Request { object: Object::new(smaller).ok(), ..upgrade(ETCD) }
}

fn eviction() -> Request {
    let eviction = object(["policy/v1", "Eviction", "etcd-2"], "team-0", json!({}));
    Request {
        subresource: "eviction".to_owned(),
        ..Request::create(eviction, User::named("engineer"))
    }
}

fn median_microseconds(verdict: impl Fn() -> Verdict) -> f64 {
    let mut times = [(); SAMPLES].map(|()| {
        let started = Instant::now();
        black_box(verdict());
        started.elapsed()
    });
    times.sort_unstable();
    times[SAMPLES / 2].as_secs_f64() * 1e6
}

fn main() {
    let now = "2026-11-21T10:00:00Z".parse().unwrap();
    let [small, large] = [100, 1_000].map(view);
    let time = |view: &View, request: &Request| {
        median_microseconds(|| judge_with_reservations(view, request, now, &[]))
    };
    let selector = json!({"labelSelectors": {"cnpg.io/instanceRole": "replica"}});
    let kill = json!({"spec": {"action": "pod-kill", "mode": "one", "selector": selector}});
    let kill = object(["chaos-mesh.org/v1alpha1", "PodChaos", "kill"], "team-0", kill);
    let chaos = time(&small, &Request::create(kill, User::named("engineer")));
    println!("a verdict on chaos: {chaos:.1} µs");
    let spec = json!({"instances": 3, "imageName": "postgresql:16.1", "logLevel": "warning"});
    let reconfigured = object(CLUSTER, "team-0", json!({"spec": spec}));
    let grown = object(
        CLUSTER,
        "team-0",
        json!({"spec": {"instances": 4, "imageName": "postgresql:16.1"}}),
    );
    for (what, request) in [
        ("another member for a Cluster", Request { object: Some(grown), ..upgrade(CLUSTER) }),
        ("a scale-down of an etcd StatefulSet", scale_down()),
        ("an eviction of a member of etcd", eviction()),
        ("a minor upgrade of a Deployment that is no database", upgrade(WEB)),
        ("a minor upgrade of an etcd StatefulSet", upgrade(ETCD)),
        ("a minor upgrade of a Cluster", upgrade(CLUSTER)),
        (
            "another setting of a Cluster",
            Request { object: Some(reconfigured), ..upgrade(CLUSTER) },
        ),
    ] {
        let own = time(&small, &request);
        let as_chaos =
            median_microseconds(|| judge(&small.inventory, &small.policies, &request, now));
        println!(
            "{what}: {own:.1} µs; {:.2}× that verdict, {:.2}× the search for chaos in it, {:.2}× in ten times the cluster",
            own / chaos,
            own / as_chaos,
            time(&large, &request) / own
        );
    }
}
