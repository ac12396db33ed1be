//! Measures how the cost of a verdict scales with pods, policies and live experiments. One
//! dimension grows while the others stay at their baseline. Measurements are interleaved in one
//! process, so results are ratios between adjacent samples.
//!
//! `cargo bench --bench scale` prints tables. Given a directory after `--`, it also writes charts
//! there.

#![allow(
    clippy::unwrap_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    reason = "benchmarks panic on unexpected errors, read the clock and print their results"
)]

mod chart;
#[allow(dead_code, reason = "each benchmark uses only part of the module")]
mod cluster;

use std::hint::black_box;
use std::time::{Duration, Instant};

use chart::{Chart, Line, number};
use firebreak::cli::examples::now;
use firebreak::cli::inputs::DEFAULT_POLICIES;
use firebreak::cli::inputs::manifest::Reader;
use firebreak::inventory::{Cluster, Inventory, live};
use firebreak::judge::{Decision, judge};
use firebreak::object::Object;
use firebreak::policy::PolicySet;
use firebreak::request::{Request, User};
use serde_json::{Value, json};

/// Pods in the baseline cluster, which has the default policies and no live experiments.
const PODS: usize = 10_000;

/// Number of samples per measurement, and minimum duration of a sample.
const TURNS: usize = 15;
const TURN: Duration = Duration::from_millis(4);

/// Indexes of the target workload and of its namespace, which has twenty workloads.
const OWN: usize = 61;
const PLACE: usize = 3;
const PER_NAMESPACE: usize = 20;

fn object(value: Value) -> Object {
    Object::new(value).unwrap()
}

fn inventory(pods: usize) -> Inventory {
    let mut cluster = Cluster::default();
    for value in cluster::objects(pods) {
        cluster.put(object(value));
    }
    cluster.inventory()
}

/// Returns a pod-failure PodChaos that targets `value` pods of a workload.
fn chaos(name: &str, workload: usize, value: usize) -> Object {
    let place = format!("team-{}", workload / PER_NAMESPACE);
    let labels = json!({"app.kubernetes.io/instance": format!("service-{workload}")});
    object(
        json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": place},
        "spec": {"action": "pod-failure", "mode": "fixed", "value": value.to_string(), "duration": "5m",
            "selector": {"namespaces": [place], "labelSelectors": labels}}}),
    )
}

fn shipped() -> Vec<Value> {
    let read = Reader::default().read_text("policies", DEFAULT_POLICIES);
    let manifests = read.manifests.iter();
    manifests.map(|it| it.object.value().clone()).collect()
}

/// Returns `count` copies of the `default` policy. All but the first `matching` protect the
/// namespaces of other teams.
fn policies(count: usize, everywhere: usize) -> PolicySet {
    let shipped = shipped();
    let mut found = shipped.iter();
    let found = found.find(|it| it["metadata"]["name"] == "default");
    let named = (0..count).map(|at| {
        let mut value = found.unwrap().clone();
        value["metadata"]["name"] = json!(format!("policy-{at}"));
        if at >= everywhere {
            let team = json!({"matchLabels": {"team": format!("team-{at}")}});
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
    let others = workloads.filter(|it| *it != OWN).cycle().take(count);
    let objects = others
        .enumerate()
        .map(|(at, workload)| chaos(&format!("live-{at}"), workload, 1));
    let found = live(&objects.collect::<Vec<_>>(), inventory);
    assert_eq!(found.experiments.len(), count);
    inventory.clone().with_live(found)
}

/// One point of a chart: its line, its x value and the operation to measure.
struct Case<'a> {
    line: &'static str,
    many: usize,
    done: Box<dyn Fn() + 'a>,
    took: Vec<f64>,
}

impl<'a> Case<'a> {
    fn new(line: &'static str, many: usize, done: impl Fn() + 'a) -> Self {
        let done = Box::new(done);
        Self {
            line,
            many,
            done,
            took: Vec::new(),
        }
    }

    /// Measures the verdict on failing `hit` of five pods, of which two must remain.
    fn verdict(
        line: &'static str,
        many: usize,
        (inventory, policies): (&'a Inventory, &'a PolicySet),
        hit: usize,
    ) -> Self {
        let request = Request::create(chaos("bench", OWN, hit), User::default());
        let verdict = judge(inventory, policies, &request, now());
        let expected = if hit > 2 {
            Decision::Deny
        } else {
            Decision::Allow
        };
        assert_eq!(verdict.decision, expected, "{line} {many}: {verdict:?}");
        Self::new(line, many, move || {
            drop(black_box(judge(inventory, policies, &request, now())));
        })
    }

    /// Repeats the operation for one sample and records its mean duration, in microseconds.
    fn turn(&mut self) {
        let (begun, mut times) = (Instant::now(), 0.0);
        while begun.elapsed() < TURN {
            (self.done)();
            times += 1.0;
        }
        self.took.push(begun.elapsed().as_secs_f64() * 1e6 / times);
    }

    fn median(&self) -> f64 {
        let mut took = self.took.clone();
        took.sort_by(f64::total_cmp);
        took[took.len() / 2]
    }
}

/// Measures the cases interleaved and prints the results. Also writes a chart if a directory was
/// given.
fn compare(file: &str, (title, across): (&str, &str), mut cases: Vec<Case<'_>>) {
    for _ in 0..TURNS {
        cases.iter_mut().for_each(Case::turn);
    }
    println!("\n{title}");
    let mut lines: Vec<Line<'_>> = Vec::new();
    for case in &cases {
        let (many, median) = (
            number(f64::from(u32::try_from(case.many).unwrap())),
            case.median(),
        );
        println!("{:44} {many:>8} {across:18} {median:>10.1} µs", case.line);
        let point = [f64::from(u32::try_from(case.many).unwrap()), median];
        match lines.iter_mut().find(|line| line.name == case.line) {
            Some(line) => line.points.push(point),
            None => lines.push(Line {
                name: case.line,
                points: vec![point],
            }),
        }
    }
    let folder = std::env::args().skip(1).find(|it| !it.starts_with('-'));
    if let Some(folder) = folder {
        let chart = Chart {
            title,
            axes: [across, "µs"],
            lines,
        };
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(format!("{folder}/{file}.svg"), chart.svg()).unwrap();
    }
}

fn by_pods(usual: &Inventory, shipped: &PolicySet) {
    let (few, many) = (inventory(1_000), inventory(100_000));
    let clusters = [(1_000, &few), (PODS, usual), (100_000, &many)];
    let cases = clusters.into_iter().flat_map(|(pods, inventory)| {
        [("allowed", 1), ("denied, with a suggestion", 4)]
            .map(|(line, hit)| Case::verdict(line, pods, (inventory, shipped), hit))
    });
    compare(
        "pods",
        ("Verdict latency by number of pods", "pods"),
        cases.collect(),
    );
}

fn by_policies(usual: &Inventory) {
    let sets = [1, 100, 1_000].map(|count| (count, policies(count, count), policies(count, 1)));
    let cases = sets.iter().flat_map(|(count, all, one)| {
        [
            ("all protect the target", all),
            ("one protects the target", one),
        ]
        .map(|(line, set)| Case::verdict(line, *count, (usual, set), 1))
    });
    compare(
        "policies",
        ("Verdict latency by number of policies", "policies"),
        cases.collect(),
    );
}

fn by_live(usual: &Inventory, shipped: &PolicySet) {
    let here = PLACE * PER_NAMESPACE..(PLACE + 1) * PER_NAMESPACE;
    let elsewhere = (0..PODS / 5).filter(|it| !here.contains(it));
    let far = [1, 100, 10_000].map(|count| (count, with_live(usual, count, elsewhere.clone())));
    let near = [1, 100, 1_000].map(|count| (count, with_live(usual, count, here.clone())));
    let mut cases = Vec::new();
    for (count, inventory) in &near {
        cases.push(Case::verdict(
            "live in the same namespace",
            *count,
            (inventory, shipped),
            1,
        ));
    }
    for (count, inventory) in &far {
        let both = (inventory, shipped);
        cases.push(Case::verdict("live in other namespaces", *count, both, 1));
        cases.push(Case::verdict(
            "live in other namespaces, denied",
            *count,
            both,
            4,
        ));
        cases.push(Case::new("applying reservations", *count, || {
            drop(black_box(inventory.with_reserved(Vec::new(), Vec::new())));
        }));
    }
    compare(
        "live",
        (
            "Verdict latency by number of live experiments",
            "live experiments",
        ),
        cases,
    );
}

fn main() {
    let shipped: Vec<Object> = shipped().into_iter().map(object).collect();
    let (usual, shipped) = (inventory(PODS), PolicySet::compile(&shipped).unwrap());
    by_pods(&usual, &shipped);
    by_policies(&usual);
    by_live(&usual, &shipped);
}
