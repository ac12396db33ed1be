//! Measures how the cost of a verdict scales with pods, policies and live experiments. One
//! dimension grows while the others stay at their baseline. Measurements are interleaved in one
//! process, so results are ratios between adjacent samples.
//!
//! `cargo bench -p firebreak-benches --bench scale` prints tables. Given a directory after `--`, it also writes charts
//! there.

#![allow(
    clippy::unwrap_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    reason = "benchmarks panic on unexpected errors, read the clock and print their results"
)]

mod chart;
#[allow(dead_code, reason = "each benchmark uses only part of the module")]
#[path = "../support/large_cluster.rs"]
mod cluster;

use std::hint::black_box;
use std::time::{Duration, Instant};

use chart::{Chart, Line, format_number};
use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::cli::inputs::examples::now;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::guard::judge::{Decision, judge};
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{ClusterCache, Inventory, find_live};
use serde_json::{Value, json};

/// Pods in the baseline cluster, which has the default policies and no live experiments.
const PODS: usize = 10_000;

/// Number of samples per measurement, and minimum duration of a sample.
const SAMPLES: usize = 15;
const MIN_SAMPLE_TIME: Duration = Duration::from_millis(4);

/// Indexes of the target workload and of its namespace, which has twenty workloads.
const TARGET_WORKLOAD: usize = 61;
const TARGET_NAMESPACE: usize = 3;
/// A database in that namespace whose pods match a shipped profile.
const PROFILED_WORKLOAD: usize = 63;
const PER_NAMESPACE: usize = 20;

fn object(value: Value) -> Object {
    Object::new(value).unwrap()
}

fn inventory(pods: usize) -> Inventory {
    let mut cluster = ClusterCache::default();
    for value in cluster::objects(pods) {
        cluster.put(object(value));
    }
    cluster.inventory()
}

/// Returns a pod-failure PodChaos that targets `value` pods of a workload.
fn chaos(name: &str, workload: usize, value: usize) -> Object {
    let namespace = format!("team-{}", workload / PER_NAMESPACE);
    let labels = json!({"app.kubernetes.io/instance": format!("service-{workload}")});
    object(json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"action": "pod-failure", "mode": "fixed", "value": value.to_string(), "duration": "5m",
            "selector": {"namespaces": [namespace], "labelSelectors": labels}}}))
}

fn default_policies() -> Vec<Value> {
    let read = ManifestReader::default().read_text("policies", BUILT_IN_POLICIES);
    let manifests = read.manifests.iter();
    manifests.map(|it| it.object.value().clone()).collect()
}

/// Returns `count` copies of the `default` policy. All but the first `matching` protect the
/// namespaces of other teams.
fn policies(count: usize, matching: usize) -> PolicySet {
    let defaults = default_policies();
    let mut template = defaults.iter();
    let template = template.find(|it| it["metadata"]["name"] == "default");
    let named = (0..count).map(|index| {
        let mut value = template.unwrap().clone();
        value["metadata"]["name"] = json!(format!("policy-{index}"));
        if index >= matching {
            let team = json!({"matchLabels": {"team": format!("team-{index}")}});
            value["spec"]["protects"] = json!({"namespaces": team});
        }
        object(value)
    });
    PolicySet::compile(&named.collect::<Vec<_>>()).unwrap()
}

/// Returns `inventory` with `count` live experiments, assigned round-robin to `workloads` other
/// than the target.
fn with_live(
    inventory: &Inventory,
    count: usize,
    workloads: impl Iterator<Item = usize> + Clone,
) -> Inventory {
    let others = workloads.filter(|it| *it != TARGET_WORKLOAD).cycle().take(count);
    let objects =
        others.enumerate().map(|(index, workload)| chaos(&format!("live-{index}"), workload, 1));
    let experiments = find_live(&objects.collect::<Vec<_>>(), inventory);
    assert_eq!(experiments.experiments.len(), count);
    inventory.clone().with_live(experiments)
}

/// One point of a chart: its line, its x value and the operation to measure.
struct Case<'a> {
    line: &'static str,
    count: usize,
    operation: Box<dyn Fn() + 'a>,
    samples: Vec<f64>,
}

impl<'a> Case<'a> {
    fn new(line: &'static str, count: usize, operation: impl Fn() + 'a) -> Self {
        let operation = Box::new(operation);
        Self { line, count, operation, samples: Vec::new() }
    }

    /// Measures the verdict on failing `hit` of five pods, of which two must remain.
    fn verdict(
        line: &'static str,
        count: usize,
        inventory: &'a Inventory,
        policies: &'a PolicySet,
        hit: usize,
    ) -> Self {
        let request = Request::create(chaos("bench", TARGET_WORKLOAD, hit), User::default());
        let verdict = judge(inventory, policies, &request, now());
        let expected = if hit > 2 { Decision::Deny } else { Decision::Allow };
        assert_eq!(verdict.decision, expected, "{line} {count}: {verdict:?}");
        Self::new(line, count, move || {
            drop(black_box(judge(inventory, policies, &request, now())));
        })
    }

    /// Measures the verdict on failing one replica of a database that a profile describes.
    fn profiled(pods: usize, inventory: &'a Inventory, policies: &'a PolicySet) -> Self {
        let mut chaos = chaos("bench", PROFILED_WORKLOAD, 1).value().clone();
        chaos["spec"]["selector"]["labelSelectors"]["role"] = json!("replica");
        let request = Request::create(object(chaos), User::default());
        let verdict = judge(inventory, policies, &request, now());
        assert_eq!(verdict.decision, Decision::Allow, "{verdict:?}");
        Self::new("allowed, on a database with a profile", pods, move || {
            drop(black_box(judge(inventory, policies, &request, now())));
        })
    }

    /// Repeats the operation for one sample and records its mean duration, in microseconds.
    fn sample(&mut self) {
        let start = Instant::now();
        let mut iterations = 0.0;
        while start.elapsed() < MIN_SAMPLE_TIME {
            (self.operation)();
            iterations += 1.0;
        }
        self.samples.push(start.elapsed().as_secs_f64() * 1e6 / iterations);
    }

    fn median(&self) -> f64 {
        let mut samples = self.samples.clone();
        samples.sort_by(f64::total_cmp);
        samples[samples.len() / 2]
    }
}

/// Measures the cases interleaved and prints the results. Also writes a chart if a directory was
/// given.
fn compare(file: &str, title: &str, x_label: &str, mut cases: Vec<Case<'_>>) {
    for _ in 0..SAMPLES {
        cases.iter_mut().for_each(Case::sample);
    }
    println!("\n{title}");
    let mut lines: Vec<Line<'_>> = Vec::new();
    for case in &cases {
        let count = format_number(f64::from(u32::try_from(case.count).unwrap()));
        let median = case.median();
        println!("{:44} {count:>8} {x_label:18} {median:>10.1} µs", case.line);
        let point = [f64::from(u32::try_from(case.count).unwrap()), median];
        match lines.iter_mut().find(|line| line.name == case.line) {
            Some(line) => line.points.push(point),
            None => lines.push(Line { name: case.line, points: vec![point] }),
        }
    }
    let dir = std::env::args().skip(1).find(|it| !it.starts_with('-'));
    if let Some(dir) = dir {
        let chart = Chart { title, axes: [x_label, "µs"], lines };
        std::fs::create_dir_all(&dir).unwrap();
        std::fs::write(format!("{dir}/{file}.svg"), chart.svg()).unwrap();
    }
}

fn by_pods(baseline: &Inventory, defaults: &PolicySet) {
    let small = inventory(1_000);
    let large = inventory(100_000);
    let clusters = [(1_000, &small), (PODS, baseline), (100_000, &large)];
    let cases = clusters.into_iter().flat_map(|(pods, inventory)| {
        [("allowed", 1), ("denied, with a suggestion", 4)]
            .map(|(line, hit)| Case::verdict(line, pods, inventory, defaults, hit))
            .into_iter()
            .chain([Case::profiled(pods, inventory, defaults)])
    });
    compare("pods", "Verdict latency by number of pods", "pods", cases.collect());
}

fn by_policies(baseline: &Inventory) {
    let sets = [1, 100, 1_000].map(|count| (count, policies(count, count), policies(count, 1)));
    let cases = sets.iter().flat_map(|(count, all, one)| {
        [("all protect the target", all), ("one protects the target", one)]
            .map(|(line, set)| Case::verdict(line, *count, baseline, set, 1))
    });
    compare("policies", "Verdict latency by number of policies", "policies", cases.collect());
}

fn by_live(baseline: &Inventory, defaults: &PolicySet) {
    let same_namespace = TARGET_NAMESPACE * PER_NAMESPACE..(TARGET_NAMESPACE + 1) * PER_NAMESPACE;
    let other_namespaces = (0..PODS / 5).filter(|it| !same_namespace.contains(it));
    let far =
        [1, 100, 10_000].map(|count| (count, with_live(baseline, count, other_namespaces.clone())));
    let near =
        [1, 100, 1_000].map(|count| (count, with_live(baseline, count, same_namespace.clone())));
    let mut cases = Vec::new();
    for (count, inventory) in &near {
        cases.push(Case::verdict("live in the same namespace", *count, inventory, defaults, 1));
    }
    for (count, inventory) in &far {
        cases.push(Case::verdict("live in other namespaces", *count, inventory, defaults, 1));
        cases.push(Case::verdict(
            "live in other namespaces, denied",
            *count,
            inventory,
            defaults,
            4,
        ));
        cases.push(Case::new("applying reservations", *count, || {
            drop(black_box(inventory.with_reserved(Vec::new(), Vec::new())));
        }));
    }
    compare("live", "Verdict latency by number of live experiments", "live experiments", cases);
}

fn main() {
    let defaults: Vec<Object> = default_policies().into_iter().map(object).collect();
    let baseline = inventory(PODS);
    let defaults = PolicySet::compile(&defaults).unwrap();
    by_pods(&baseline, &defaults);
    by_policies(&baseline);
    by_live(&baseline, &defaults);
}
