//! Benchmarks 16 CEL rules on a 5 KiB object with a blast radius of 50 pods, against the same
//! policy without rules, and the compilation of one rule. Results are reported as differences and
//! ratios.

#![allow(clippy::unwrap_used, missing_docs, reason = "benchmarks panic on unexpected errors")]

use std::hint::black_box;

use criterion::{Criterion, criterion_group, criterion_main};
use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::chaos;
use firebreak::chaos::Experiment;
use firebreak::cli::inputs::examples::now;
use firebreak::guard::blast;
use firebreak::guard::blast::BlastRadius;
use firebreak::guard::policy::rules::environment;
use firebreak::guard::policy::{PolicyCase, PolicySet, evaluate};
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::{Value, json};

/// Number of candidate pods of the experiment.
const PODS: usize = 50;

/// Rules that read the object, the request and the namespace.
const OBJECT_RULES: [&str; 16] = [
    "object.metadata.namespace == 'shop'",
    "object.spec.mode in ['fixed', 'one', 'all']",
    "has(object.spec.duration) && duration(object.spec.duration) <= duration('10m')",
    "object.metadata.?labels.team.orValue('') != ''",
    "object.metadata.name.matches('^[a-z0-9-]+$')",
    "!request.userInfo.username.startsWith('system:anonymous')",
    "request.userInfo.groups.exists(g, g == 'sre')",
    "object.spec.selector.namespaces.all(n, n == 'shop')",
    "object.metadata.annotations.all(k, size(k) < 100)",
    "object.spec.selector.labelSelectors.app == 'web'",
    "size(object.metadata.name) <= 63",
    "request.operation in ['CREATE', 'UPDATE']",
    "oldObject == null || oldObject.spec == object.spec",
    "object.metadata.?annotations['note-7'].orValue('').contains('lorem')",
    "object.spec.action.lowerAscii() == object.spec.action",
    "now.getDayOfWeek() < 7",
];

/// Rules that read the blast radius.
const BLAST_RULES: [&str; 16] = [
    "blast.pods.size() <= 50",
    "blast.groups.all(g, g.remaining >= 0)",
    "blast.groups.exists(g, g.size >= 50)",
    "blast.namespaces.all(n, n == 'shop')",
    "blast.zones.size() <= 3",
    "blast.nodes.size() <= 50",
    "blast.pods.all(p, p.namespace == 'shop')",
    "blast.groups.all(g, g.share <= 100)",
    "experiment.actions.all(a, a != 'KernelFault')",
    "experiment.effects.all(e, e != 'Corrupting')",
    "blast.hits <= 50",
    "experiment.kind == 'PodChaos'",
    "blast.groups.map(g, g.hits).sum() <= 50",
    "experiment.duration == null || experiment.duration <= duration('10m')",
    "blast.groups.filter(g, g.kind == 'StatefulSet').size() == 1",
    "blast.pods.exists(p, p.name == 'web-49')",
];

fn object(value: Value) -> Object {
    Object::new(value).unwrap()
}

fn cluster() -> Inventory {
    let pods = (0..PODS).map(|ordinal| {
        object(json!({
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {
                "name": format!("web-{ordinal}"), "namespace": "shop", "labels": {"app": "web"},
                "ownerReferences": [
                    {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "web", "controller": true}
                ]
            },
            "spec": {"nodeName": format!("node-{ordinal}")},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
        }))
    });
    let nodes = (0..PODS).map(|index| {
        let zone = format!("zone-{}", index % 3);
        object(json!({
            "apiVersion": "v1", "kind": "Node",
            "metadata": {"name": format!("node-{index}"), "labels": {"topology.kubernetes.io/zone": zone}}
        }))
    });
    let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}});
    let set = json!({
        "apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "web", "namespace": "shop"}, "spec": {"replicas": PODS}
    });
    let objects = [namespace, set].map(object).into_iter();
    let objects: Vec<Object> = objects.chain(nodes).chain(pods).collect();
    Inventory::from_objects(&objects, Origin::Recorded)
}

/// Returns a 5 KiB chaos object that consists mostly of annotations.
fn chaos() -> Object {
    let note = "lorem ipsum dolor sit amet ".repeat(8);
    let notes = (0..21).map(|index| (format!("note-{index}"), json!(note)));
    let chaos = json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {
            "name": "web-down", "namespace": "shop", "labels": {"team": "shop"},
            "annotations": notes.collect::<serde_json::Map<_, _>>()
        },
        "spec": {
            "action": "pod-failure", "mode": "fixed", "value": "50", "duration": "5m",
            "selector": {"namespaces": ["shop"], "labelSelectors": {"app": "web"}}
        }
    });
    assert!((5_000..6_000).contains(&chaos.to_string().len()));
    object(chaos)
}

fn policy(rules: &[&str]) -> PolicySet {
    let rules: Vec<Value> = rules
        .iter()
        .enumerate()
        .map(|(index, rule)| json!({"name": format!("rule-{index}"), "expression": rule}))
        .collect();
    let policy = object(json!({
        "apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "bench"}, "spec": {"rules": rules}
    }));
    PolicySet::compile(&[policy]).unwrap()
}

/// Owned data that a `PolicyCase` borrows.
struct Fixture {
    request: Request,
    experiment: Experiment,
    blast: BlastRadius,
    inventory: Inventory,
}

impl Fixture {
    fn new() -> Self {
        let inventory = cluster();
        let user = User {
            name: "jo".to_owned(),
            groups: vec!["dev".to_owned(), "sre".to_owned()],
            ..User::default()
        };
        let request = Request::create(chaos(), user);
        let read = chaos::read(request.object.as_ref().unwrap(), inventory.referenced_objects());
        let experiment = read.unwrap().unwrap();
        let blast = blast::measure(&experiment, &inventory);
        assert_eq!(blast.candidates.len(), PODS);
        Self { request, experiment, blast, inventory }
    }

    fn case(&self) -> PolicyCase<'_> {
        PolicyCase {
            request: &self.request,
            experiment: &self.experiment,
            blast: &self.blast,
            inventory: &self.inventory,
            now: now(),
        }
    }
}

fn benchmark(criterion: &mut Criterion) {
    let fixture = Fixture::new();
    let case = fixture.case();
    let mut group = criterion.benchmark_group("rules");
    let mut bench = |name: &str, rules: &[&str]| {
        let policies = policy(rules);
        assert_eq!(evaluate(&policies, &case), [], "all rules must be satisfied");
        group.bench_function(name, |bencher| {
            bencher.iter(|| evaluate(black_box(&policies), black_box(&case)));
        });
    };
    bench("none", &[]);
    bench("16 that do not read the blast radius", &OBJECT_RULES);
    bench("16 that read the blast radius", &BLAST_RULES);
    let mixed: Vec<&str> = OBJECT_RULES[..8].iter().chain(&BLAST_RULES[..8]).copied().collect();
    bench("16, half of each", &mixed);
    group.bench_function("compiling one", |bencher| {
        let environment = environment();
        bencher.iter(|| environment.compile(black_box(OBJECT_RULES[2])).unwrap());
    });
    group.finish();
}

criterion_group!(benches, benchmark);
criterion_main!(benches);
