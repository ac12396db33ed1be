//! Adversarial chaos objects, generated from the tools' own CRDs. Each must get a verdict, and the
//! verdict must never report fewer hits than a slow, literal implementation of its selector finds.
//!
//! `FIREBREAK_CASES` and `FIREBREAK_SEED` set the number of cases and the first seed. A failure
//! prints the seed of its object.

mod literal;
mod generator;

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use fastrand::Rng;
use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::cli::inputs::examples::now;
use firebreak::guard::judge::{Decision, Verdict, judge};
use firebreak::model::inventory::{Inventory, PodId};
use serde_json::{Value, json};

use crate::support::examples::default_policies;
use crate::support::seeds::{cases, seeds};
use crate::support::upstream;
use crate::support::world::World;
use generator::Kind;
use literal::{Pod, SSD_NODE, select};

/// Directories of the upstream data with the tools' CRDs.
const CRD_DIRS: [&str; 2] = ["chaos-mesh/crds", "litmus/crds"];
/// Name suffixes of the kinds that can inject faults.
const ACTIVE_KIND_SUFFIXES: [&str; 5] = ["Chaos", "Schedule", "Workflow", "WorkflowNode", "Engine"];

/// Time limit for one verdict in a release build.
const MAX_VERDICT_TIME: Duration = Duration::from_millis(10);

const fn pod(
    namespace: &'static str,
    name: &'static str,
    labels: [(&'static str, &'static str); 2],
    node: &'static str,
) -> Pod {
    Pod { namespace, name, labels, node, phase: "Running" }
}

/// A database, its clients, and its last backup, which has completed.
const PODS: [Pod; 6] = [
    pod("db", "pg-0", [("app", "pg"), ("role", "primary")], "node-0"),
    pod("db", "pg-1", [("app", "pg"), ("role", "replica")], "node-1"),
    pod("db", "pg-2", [("app", "pg"), ("role", "replica")], "node-2"),
    pod("web", "api-0", [("app", "api"), ("tier", "web")], "node-0"),
    pod("web", "api-1", [("app", "api"), ("tier", "web")], "node-1"),
    Pod { phase: "Succeeded", ..pod("db", "job-0", [("app", "job"), ("tier", "batch")], "node-1") },
];

fn world() -> Inventory {
    let nodes = ["node-0", "node-1", "node-2"].map(|name| {
        let disk = if name == SSD_NODE { "ssd" } else { "hdd" };
        json!({"apiVersion": "v1", "kind": "Node",
            "metadata": {"name": name, "labels": {"disk": disk}}})
    });
    let namespaces = ["db", "web"]
        .map(|name| json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}));
    let set = |namespace: &str, name: &str, replicas: usize| {
        json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": name, "namespace": namespace},
            "spec": {"replicas": replicas, "selector": {"matchLabels": {"app": name}}}})
    };
    let pods = PODS.iter().map(|pod| {
        let owner = pod.name.split('-').next();
        let owners = json!([{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": owner, "controller": true}]);
        let labels: serde_json::Map<String, Value> =
            pod.labels.iter().map(|(key, value)| ((*key).to_owned(), json!(value))).collect();
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": pod.name, "namespace": pod.namespace, "labels": labels, "ownerReferences": owners},
            "spec": {"nodeName": pod.node, "containers": [{"name": "main", "image": "x"}]},
            "status": {"phase": pod.phase, "conditions": [{"type": "Ready", "status": "True"}]}})
    });
    let sets = [set("db", "pg", 3), set("web", "api", 2)];
    let all = nodes.into_iter().chain(namespaces).chain(sets).chain(pods);
    World::new(all).inventory()
}

/// Loads the kinds that can inject faults.
fn kinds() -> Vec<Kind> {
    let mut kinds = Vec::new();
    for dir in CRD_DIRS {
        let files = upstream::require().join(dir).read_dir().unwrap();
        let mut files: Vec<_> = files.map(|it| it.unwrap().path()).collect();
        files.retain(|it| it.extension().is_some_and(|it| it == "yaml"));
        files.sort();
        let contents = files.iter().map(|it| std::fs::read_to_string(it).unwrap());
        let defined = contents.flat_map(|it| Kind::read(&it));
        kinds.extend(
            defined
                .filter(|it| ACTIVE_KIND_SUFFIXES.iter().any(|suffix| it.name.ends_with(suffix))),
        );
    }
    kinds
}

/// Checks that the verdict reports at least as many hits per workload as a draw from these pods can
/// cause. Returns the number of workloads that may be hit.
fn check_soundness(
    verdict: &Verdict,
    (list, max): &(Vec<usize>, usize),
    world: &Inventory,
) -> Result<usize, String> {
    let assessment = verdict.assessment.as_ref();
    // An unknown blast radius exceeds every limit.
    let is_bounded = assessment.is_some_and(|it| it.blast.unknown.is_empty());
    if verdict.decision == Decision::Deny && !is_bounded {
        return Ok(0);
    }
    let number = |id: &PodId| {
        let it = world.pod(*id);
        PODS.iter().position(|pod| *pod.name == *it.name)
    };
    let mut hit = 0;
    for (id, group) in world.groups() {
        let members: BTreeSet<usize> = group.members.iter().filter_map(number).collect();
        let drawn: BTreeSet<usize> =
            list.iter().copied().filter(|it| members.contains(it)).collect();
        let hits = drawn.len().min(*max);
        let impacts = assessment.into_iter().flat_map(|it| &it.blast.impacts);
        let reported = impacts.filter(|it| it.group == id).map(|it| it.hits as usize);
        let reported = reported.sum::<usize>();
        if reported < hits {
            return Err(format!(
                "{group}: {hits} pods may be hit, but the verdict reports {reported}"
            ));
        }
        hit += usize::from(hits > 0);
    }
    Ok(hit)
}

/// Returns the part of an object that selects pods: its spec, or the chaos spec embedded in a
/// Schedule.
fn selecting_spec(manifest: &Value) -> &Value {
    let spec = &manifest["spec"];
    let kind = spec["type"].as_str().filter(|_| manifest["kind"] == "Schedule");
    match kind.and_then(|it| it.strip_suffix("Chaos")) {
        Some(kind) => &spec[kind.to_lowercase() + "Chaos"],
        None => spec,
    }
}

/// Returns a verdict and the time it took. The machine may be busy, so in release builds, where the
/// limit applies, a slow verdict is timed ten times and the fastest time counts.
fn timed(evaluate: impl Fn() -> Verdict) -> (Verdict, Duration) {
    let once = || {
        let start = Instant::now();
        let verdict = evaluate();
        (verdict, start.elapsed())
    };
    let (verdict, first) = once();
    let counts = !cfg!(debug_assertions);
    let more = if counts && first > MAX_VERDICT_TIME { 9 } else { 0 };
    let elapsed = (0..more).map(|_| once().1).fold(first, Duration::min);
    (verdict, elapsed)
}

#[test]
#[ignore = "needs upstream"]
fn verdict_never_underestimates_generated_objects() {
    let kinds = kinds();
    let world = world();
    let policies = default_policies();
    assert!(!kinds.is_empty(), "no upstream CRDs found");
    let mut compared = 0;
    let mut hitting = 0;
    let mut slowest = (Duration::ZERO, 0);
    let mut failures = BTreeMap::new();
    let cases = cases();
    for seed in seeds(cases) {
        let mut rng = Rng::with_seed(seed);
        let manifest = kinds[rng.usize(..kinds.len())].generate(&mut rng);
        let Ok(object) = Object::new(manifest) else {
            continue;
        };
        let namespace = object.reference().namespace.clone();
        let request = Request::create(object, User::named("jane"));
        let (verdict, elapsed) = timed(|| judge(&world, &policies, &request, now()));
        slowest = slowest.max((elapsed, seed));
        let manifest = request.object.as_ref().unwrap().value();
        let spec = selecting_spec(manifest);
        let Some(mut drawn) = select(spec, &namespace, &PODS) else {
            continue;
        };
        // With a far end, only the traffic between two sides is affected, and the smaller side may
        // be a single pod. `blast::radius` checks the sides against the links that are cut.
        if spec["target"].is_object() {
            drawn.1 = drawn.1.min(1);
        }
        compared += 1;
        let result = check_soundness(&verdict, &drawn, &world);
        hitting += u64::from(result.as_ref().is_ok_and(|hit| *hit > 0));
        if let Err(error) = result {
            let kind = manifest["kind"].as_str().unwrap_or_default().to_owned();
            let describe =
                || format!("seed {seed}: {error}\n{}\n{}", manifest["spec"], verdict.explain());
            failures.entry((kind, error.clone())).or_insert_with(describe);
        }
    }
    let (slowest_time, slowest_seed) = slowest;
    println!(
        "{cases} objects, {compared} selections compared, {hitting} of them may hit a pod, slowest verdict {slowest_time:?} (seed {slowest_seed})"
    );
    assert!(compared > cases / 10 && hitting >= compared / 100);
    assert!(cfg!(debug_assertions) || slowest_time <= MAX_VERDICT_TIME, "{slowest:?}");
    assert!(failures.is_empty(), "{}", failures.into_values().collect::<Vec<_>>().join("\n"));
}
