//! Benchmarks the hot path, a single verdict, at several cluster sizes. Results are reported as
//! ratios.

#![allow(
    clippy::unwrap_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    missing_docs,
    reason = "benchmarks panic on unexpected errors, read the clock and print their results"
)]

use std::time::{Duration, Instant};

use criterion::{BenchmarkId, Criterion, criterion_group, criterion_main};
use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::cli::inputs::examples::now;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::guard::judge::judge;
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::{Value, json};

/// Pods per StatefulSet.
const MEMBERS: usize = 5;

/// Pods per namespace.
const PER_NAMESPACE: usize = 100;

fn object(value: Value) -> Object {
    Object::new(value).unwrap()
}

/// Builds a cluster of five-pod StatefulSets, twenty per namespace.
fn cluster(pods: usize) -> Inventory {
    let mut objects = Vec::new();
    for index in 0..pods / PER_NAMESPACE {
        objects.push(object(json!({
            "apiVersion": "v1", "kind": "Namespace", "metadata": {"name": format!("ns-{index}")}
        })));
    }
    for index in 0..pods / MEMBERS {
        let namespace = format!("ns-{}", index * MEMBERS / PER_NAMESPACE);
        let name = format!("app-{index}");
        objects.push(object(json!({
            "apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": name, "namespace": namespace}, "spec": {"replicas": MEMBERS}
        })));
        objects.extend((0..MEMBERS).map(|ordinal| pod(&namespace, &name, ordinal)));
    }
    Inventory::from_objects(&objects, Origin::Recorded)
}

fn pod(namespace: &str, owner: &str, ordinal: usize) -> Object {
    object(json!({
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {
            "name": format!("{owner}-{ordinal}"), "namespace": namespace,
            "labels": {"app": owner, "tier": "backend"},
            "ownerReferences": [
                {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": owner, "controller": true}
            ]
        },
        "spec": {"containers": [{"name": "main", "image": "example"}]},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
    }))
}

fn pod_chaos() -> Value {
    json!({
        "action": "pod-failure", "mode": "fixed", "value": "2", "duration": "5m",
        "selector": {"namespaces": ["ns-3"], "labelSelectors": {"app": "app-63"}}
    })
}

fn request(kind: &str, spec: &Value) -> Request {
    let value = json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": kind,
        "metadata": {"name": "bench", "namespace": "ns-3"}, "spec": spec
    });
    Request::create(object(value), User::default())
}

fn schedule() -> Request {
    request(
        "Schedule",
        &json!({
            "schedule": "0 10 * * 2", "type": "PodChaos", "historyLimit": 2,
            "concurrencyPolicy": "Forbid", "podChaos": pod_chaos()
        }),
    )
}

fn workflow() -> Request {
    let names: Vec<String> = (0..50).map(|index| format!("step-{index}")).collect();
    let mut chaos = pod_chaos();
    chaos.as_object_mut().unwrap().remove("duration");
    let mut templates = vec![json!({
        "name": "entry", "templateType": "Serial", "deadline": "50m", "children": names
    })];
    templates.extend(names.iter().map(|name| {
        json!({"name": name, "templateType": "PodChaos", "deadline": "1m", "podChaos": chaos})
    }));
    request("Workflow", &json!({"entry": "entry", "templates": templates}))
}

fn policies(copies: usize) -> PolicySet {
    let mut objects = Vec::new();
    for copy in 0..copies {
        for manifest in ManifestReader::default().read_text("policies", BUILT_IN_POLICIES).manifests
        {
            let mut value = manifest.object.value().clone();
            let name = format!("{}-{copy}", manifest.object.reference().name);
            value["metadata"]["name"] = json!(name);
            objects.push(object(value));
        }
    }
    PolicySet::compile(&objects).unwrap()
}

fn bench_judge_by_cluster_size(criterion: &mut Criterion) {
    let default_policies = policies(1);
    let mut group = criterion.benchmark_group("judge");
    for pods in [1_000, 10_000, 100_000] {
        let inventory = cluster(pods);
        let mut bench = |name: &str, request: &Request, policies: &PolicySet| {
            group.bench_function(BenchmarkId::new(name, pods), |bencher| {
                bencher.iter(|| judge(&inventory, policies, request, now()));
            });
        };
        let podchaos = request("PodChaos", &pod_chaos());
        bench("one PodChaos", &podchaos, &default_policies);
        if pods == 10_000 {
            bench("a Schedule", &schedule(), &default_policies);
            bench("a Workflow of 50", &workflow(), &default_policies);
            bench("20 policies", &podchaos, &policies(20));
        }
    }
    group.finish();
}

/// Number of verdicts sampled for tail latency.
const VERDICTS: usize = 50_000;

/// Prints the median and 99th percentile latency of a verdict, in addition to criterion's means.
fn tail_latency(_: &mut Criterion) {
    let policies = policies(1);
    let request = request("PodChaos", &pod_chaos());
    for pods in [1_000, 10_000, 100_000] {
        let inventory = cluster(pods);
        let time_verdict = |_| {
            let start = Instant::now();
            std::hint::black_box(judge(&inventory, &policies, &request, now()));
            start.elapsed()
        };
        let mut times: Vec<Duration> = (0..VERDICTS).map(time_verdict).collect();
        times.sort_unstable();
        let median = times[VERDICTS / 2];
        let p99 = times[VERDICTS / 100 * 99];
        println!("judge/tail/{pods}: median {median:?}, p99 {p99:?}");
    }
}

criterion_group!(benches, bench_judge_by_cluster_size, tail_latency);
criterion_main!(benches);
