//! Runs every experiment of the library in the playground.
//!
//! One experiment per injection mechanism runs in full. The others are dry runs, which stop before
//! injecting, unless `FIREBREAK_LIBRARY=whole` is set. Full runs are sequential for each database
//! engine, and concurrent across engines.

use std::collections::{BTreeMap, BTreeSet};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::harness::TestCluster;
use crate::support::runs::{RUN_TIMEOUT, recovery, text};

/// Number of faults in the library that need no replica cluster.
const SCENARIOS: usize = 70;
/// Number of dry runs that run sequentially in one lane. Running all at once causes timeouts on a
/// small host.
const DRY_RUNS_PER_LANE: usize = 3;
/// Time after which a lane with a failure skips its remaining experiments, each of which could run
/// into its timeout.
const FAILED_LANE_TIMEOUT: Duration = Duration::from_mins(2);
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// Duration of faults in this test.
const FAULT_DURATION: &str = "10s";
/// Label that names an experiment's database engine. `ANY` is its value for experiments that apply
/// to any engine.
const ENGINE_LABEL: &str = "firebreak.dev/engine";
const ANY: &str = "Any";

/// Shortens the durations of an experiment to seconds.
pub(super) fn shorten(mut experiment: Value) -> Value {
    let spec = &mut experiment["spec"];
    spec["preflight"]["stableFor"] = json!("1s");
    for (field, value) in recovery("1s").as_object().into_iter().flatten() {
        spec["recovery"][field] = value.clone();
    }
    for fault in ["/template/spec", "/native/drain", "/native/partition"] {
        if let Some(duration) = spec.pointer_mut(&format!("{fault}/duration")) {
            *duration = json!(FAULT_DURATION);
        }
    }
    let variables = spec.pointer_mut("/template/spec/experiments/0/spec/components/env");
    let variables = variables.and_then(Value::as_array_mut).into_iter().flatten();
    for variable in variables.filter(|it| text(it, "/name") == "TOTAL_CHAOS_DURATION") {
        variable["value"] = json!(FAULT_DURATION.trim_end_matches('s'));
    }
    experiment
}

/// An experiment, and whether it is a dry run.
type Entry<'e> = (&'e Value, bool);

/// Asserts that each experiment ends as its file declares: denied, or injected and recovered.
pub(super) fn assert_declared_outcomes(cluster: &TestCluster, experiments: &[Value]) {
    let all_full = std::env::var("FIREBREAK_LIBRARY").is_ok_and(|it| it == "whole");
    let mut mechanisms = BTreeSet::new();
    let library = experiments.iter().filter(|it| !expected_verdict(it).is_empty());
    // The drills have been admitted, but there is no backup to restore.
    let library = library.filter(|it| it.pointer("/spec/native/restore").is_none());
    let library = library
        .filter(|file| file["metadata"]["annotations"]["firebreak.dev/needs"] != "ReplicaCluster");
    let (full_runs, dry_runs): (Vec<&Value>, Vec<&Value>) = library.partition(|it| {
        let is_first =
            !expected_verdict(it).starts_with("Deny") && mechanisms.insert(mechanism(it));
        all_full || is_first
    });
    assert_eq!(full_runs.len() + dry_runs.len(), SCENARIOS);
    let dry_runs: Vec<Entry> = dry_runs.into_iter().map(|it| (it, true)).collect();
    let mut failures =
        run_lanes(cluster, dry_runs.chunks(DRY_RUNS_PER_LANE).map(<[Entry]>::to_vec));
    let mut lanes: BTreeMap<&str, Vec<Entry>> = BTreeMap::new();
    for experiment in full_runs {
        let engine = experiment["metadata"]["labels"][ENGINE_LABEL].as_str();
        let lane = lanes.entry(engine.unwrap_or(ANY)).or_default();
        lane.push((experiment, false));
    }
    // These may overlap with any other lane, and a fault that ends before the guard observes it
    // keeps its reservation for a while.
    failures.extend(run_lanes(cluster, lanes.remove(ANY)));
    if failures.is_empty() {
        failures = run_lanes(cluster, lanes.into_values());
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Runs lanes concurrently, each in order, and returns their failures.
fn run_lanes<'e>(
    cluster: &TestCluster,
    lanes: impl IntoIterator<Item = Vec<Entry<'e>>>,
) -> Vec<String> {
    thread::scope(|scope| {
        let lanes = lanes.into_iter();
        let handles = lanes.map(|lane| scope.spawn(|| run_lane(cluster, lane)));
        let handles: Vec<_> = handles.collect();
        let handles = handles.into_iter();
        handles.flat_map(|it| it.join().expect("the lane should not panic")).collect()
    })
}

/// Runs one lane and returns its failures. After a failure, stops once [`FAILED_LANE_TIMEOUT`] has
/// passed.
fn run_lane(cluster: &TestCluster, lane: Vec<Entry<'_>>) -> Vec<String> {
    let started = Instant::now();
    let mut failures = Vec::new();
    for entry in lane {
        if !failures.is_empty() && started.elapsed() > FAILED_LANE_TIMEOUT {
            break;
        }
        failures.extend(check_outcome(cluster, entry));
    }
    failures
}

/// Returns the injection mechanism: the kind of a chaos object, or a native fault.
fn mechanism(experiment: &Value) -> String {
    let native = experiment["spec"]["native"].as_object().into_iter().flatten();
    let native: Vec<&str> = native.map(|(fault, _)| fault.as_str()).collect();
    text(experiment, "/spec/template/kind").to_owned() + &native.concat()
}

/// Returns the verdict that a library experiment declares, or an empty string for other
/// experiments.
fn expected_verdict(experiment: &Value) -> &str {
    let expects = &experiment["metadata"]["annotations"]["firebreak.dev/expects"];
    expects.as_str().unwrap_or_default()
}

/// Runs an experiment, and describes the outcome if it is not the declared one.
fn check_outcome(cluster: &TestCluster, (experiment, dry_run): Entry<'_>) -> Option<String> {
    let name = text(experiment, "/metadata/name");
    let expects = expected_verdict(experiment);
    let outcome = run_experiment(cluster, experiment, dry_run);
    let denied = expects.starts_with("Deny");
    let fault = experiment["spec"]["template"].to_string();
    // Simulated pods show only the faults that take them down.
    let is_unseen = experiment["spec"]["template"]["kind"].is_string()
        && !["PodChaos", "pod-delete", "node-"].iter().any(|sign| fault.contains(sign));
    let expected_prefix = if denied {
        "Denied"
    } else if is_unseen && !dry_run {
        "Inconclusive (InjectionUnconfirmed): injection not verified"
    } else {
        "Passed"
    };
    (!outcome.starts_with(expected_prefix))
        .then(|| format!("{name}, expected {expects}: {outcome}"))
}

/// Creates a run of an experiment and returns its outcome.
fn run_experiment(cluster: &TestCluster, experiment: &Value, dry_run: bool) -> String {
    let metadata = &experiment["metadata"];
    let namespace = text(metadata, "/namespace");
    let name = text(metadata, "/name");
    let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"experiment": name, "approvedBy": "test user", "dryRun": dry_run}});
    if let Err(error) = cluster.create(&run, "experimentruns") {
        return error;
    }
    let path = format!("/apis/firebreak.dev/v1alpha1/namespaces/{namespace}/experimentruns/{name}");
    let run = poll_until(cluster, &path, |it| {
        text(it, "/status/phase") == "Closed" && it["metadata"]["finalizers"].is_null()
    });
    let [outcome, reason, message] =
        ["outcome", "reason", "message"].map(|it| text(&run["status"], &format!("/{it}")));
    let outcome = match reason {
        "DryRun" if dry_run => "Passed",
        // The run is skipped in both cases.
        "Denied" | "WouldBreachMinimum" => "Denied",
        _ => outcome,
    };
    format!("{outcome} ({reason}): {message}")
}

/// Polls the object at `path` until `is_done` or a timeout, and returns its last state.
fn poll_until(cluster: &TestCluster, path: &str, is_done: impl Fn(&Value) -> bool) -> Value {
    let started = Instant::now();
    loop {
        let object = cluster.get(path);
        if is_done(&object) || started.elapsed() > RUN_TIMEOUT {
            return object;
        }
        thread::sleep(POLL_INTERVAL);
    }
}
