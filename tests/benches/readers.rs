//! Benchmarks the readers on each chaos kind and on ordinary objects, then 10,000 mixed manifests
//! from parsing to verdict. Results are reported as ratios.

#![allow(
    clippy::unwrap_used,
    clippy::disallowed_methods,
    missing_docs,
    reason = "benchmarks panic on unexpected errors and read the clock"
)]

use criterion::{Criterion, Throughput, criterion_group, criterion_main};
use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::chaos;
use firebreak::chaos::ReferencedObjects;
use firebreak::cli::inputs::examples::{examples, now, world};
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::guard::judge::judge;
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::{Value, json};

/// Directory of examples that express the same drill for every chaos tool.
const DRILL_EXAMPLES_DIR: &str = "one-drill/";

/// Number of mixed manifests, half of which are chaos objects.
const MIXED: usize = 10_000;

fn objects_of(values: impl IntoIterator<Item = Value>) -> Vec<Object> {
    let objects = values.into_iter();
    objects.map(|value| Object::new(value).unwrap()).collect()
}

/// Returns the objects of the drill, with their file names.
fn drill_objects() -> Vec<(String, Object)> {
    let drill = examples().unwrap().into_iter().filter_map(|example| {
        let name = example.file.strip_prefix(DRILL_EXAMPLES_DIR)?.trim_end_matches(".yaml");
        let object = example.review.pointer("/request/object")?.clone();
        let is_manifest = !name.ends_with(".review") && object.is_object();
        is_manifest.then(|| (name.to_owned(), Object::new(object).unwrap()))
    });
    drill.collect()
}

/// Returns common non-chaos objects, both of kinds that a reader inspects and of kinds that none
/// does.
fn ordinary_objects() -> Vec<(String, Object)> {
    let container = json!({"name": "main", "image": "registry.example/shop:1.2",
                           "command": ["/shop", "--port=8080"]});
    let template =
        json!({"metadata": {"labels": {"app": "shop"}}, "spec": {"containers": [container]}});
    let kinds = [
        ("v1", "ConfigMap", json!({})),
        ("v1", "Pod", template["spec"].clone()),
        ("apps/v1", "Deployment", json!({"replicas": 3, "template": template})),
        ("apps/v1", "StatefulSet", json!({"replicas": 3, "template": template})),
        ("batch/v1", "Job", json!({"template": template})),
        (
            "networking.k8s.io/v1",
            "NetworkPolicy",
            json!({"podSelector": {"matchLabels": {"app": "shop"}},
                "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "web"}}}]}]}),
        ),
    ];
    let named = kinds.map(|(version, kind, spec)| {
        let metadata = json!({"name": "shop", "namespace": "shop", "labels": {"app": "shop"}});
        json!({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec})
    });
    let objects = objects_of(named).into_iter();
    objects.map(|object| (format!("ordinary {}", object.reference().kind), object)).collect()
}

fn bench_read(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("read");
    for (name, object) in drill_objects().into_iter().chain(ordinary_objects()) {
        group.bench_function(name, |bencher| {
            bencher.iter(|| chaos::read(&object, ReferencedObjects::NONE));
        });
    }
    group.finish();
}

/// Returns a YAML stream that alternates chaos and ordinary objects, cycling through all kinds.
fn mixed_manifests() -> String {
    let chaos = drill_objects();
    let ordinary = ordinary_objects();
    let text = (0..MIXED).map(|index| {
        let kinds = if index % 2 == 0 { &chaos } else { &ordinary };
        let (_, object) = &kinds[index / 2 % kinds.len()];
        let mut value = object.value().clone();
        value["metadata"]["name"] = json!(format!("mixed-{index}"));
        format!("---\n{value}\n")
    });
    text.collect()
}

fn bench_check(criterion: &mut Criterion) {
    let world: Vec<Object> = world().unwrap().into_iter().map(|it| it.object).collect();
    let inventory = Inventory::from_objects(&world, Origin::Recorded);
    let policies = ManifestReader::default().read_text("policies", BUILT_IN_POLICIES);
    let policies: Vec<Object> = policies.manifests.into_iter().map(|it| it.object).collect();
    let policies = PolicySet::compile(&policies).unwrap();
    let text = mixed_manifests();
    let mut group = criterion.benchmark_group("check");
    group.throughput(Throughput::Elements(MIXED as u64)).sample_size(10);
    group.bench_function("10,000 mixed manifests", |bencher| {
        bencher.iter(|| {
            let manifests = ManifestReader::default().read_text("mixed.yaml", &text).manifests;
            let verdicts = manifests.into_iter().map(|manifest| {
                let request = Request::create(manifest.object, User::default());
                judge(&inventory, &policies, &request, now()).decision
            });
            verdicts.collect::<Vec<_>>()
        });
    });
    group.finish();
}

criterion_group!(benches, bench_read, bench_check);
criterion_main!(benches);
