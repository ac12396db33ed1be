//! Runs every experiment of the library in the playground.
//!
//! One experiment per injection mechanism runs in full. The others are dry runs, which stop before
//! injecting, unless `FIREBREAK_LIBRARY=whole` is set. Full runs are sequential for each database
//! engine, and concurrent across engines.

use std::collections::{BTreeMap, BTreeSet};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::of_kind;
use crate::harness::Bed;
use crate::support::runs::{LONGEST, recovery, text};

/// Number of experiments in the library.
const SCENARIOS: usize = 69;
/// Number of dry runs that run sequentially in one lane. Running all at once causes timeouts on a
/// small host.
const TRIED_IN_A_ROW: usize = 3;
/// Time after which a lane with a failure skips its remaining experiments, each of which could run
/// into its timeout.
const PATIENCE: Duration = Duration::from_mins(2);
const LOOK: Duration = Duration::from_millis(500);
/// Duration of faults in this test.
const LASTS: &str = "10s";
/// Label that names an experiment's database engine. `ANY` is its value for experiments that apply
/// to any engine.
const ENGINE: &str = "firebreak.dev/engine";
const ANY: &str = "Any";

/// Shortens the durations of an experiment to seconds.
pub(super) fn hurried(mut experiment: Value) -> Value {
    let spec = &mut experiment["spec"];
    spec["preflight"]["stableFor"] = json!("1s");
    for (field, value) in recovery("1s").as_object().into_iter().flatten() {
        spec["recovery"][field] = value.clone();
    }
    for fault in ["/template/spec", "/native/drain", "/native/partition"] {
        if let Some(duration) = spec.pointer_mut(&format!("{fault}/duration")) {
            *duration = json!(LASTS);
        }
    }
    let variables = spec.pointer_mut("/template/spec/experiments/0/spec/components/env");
    let variables = variables
        .and_then(Value::as_array_mut)
        .into_iter()
        .flatten();
    for variable in variables.filter(|it| text(it, "/name") == "TOTAL_CHAOS_DURATION") {
        variable["value"] = json!(LASTS.trim_end_matches('s'));
    }
    experiment
}

/// An experiment, and whether it is a dry run.
type Entry<'e> = (&'e Value, bool);

/// Asserts that each experiment ends as its file declares: denied, or injected and recovered.
pub(super) fn does_as_it_says(bed: &Bed, experiments: &[Value]) {
    let all_whole = std::env::var("FIREBREAK_LIBRARY").is_ok_and(|it| it == "whole");
    let mut done = BTreeSet::new();
    let jobs = of_kind("Job");
    let library = experiments.iter().chain(&jobs);
    let library = library.filter(|it| !expected(it).is_empty());
    let (whole, tried): (Vec<&Value>, Vec<&Value>) = library.partition(|it| {
        let is_first = !expected(it).starts_with("Deny") && done.insert(does(it));
        all_whole || is_first || it["kind"] == "Job"
    });
    assert_eq!(whole.len() + tried.len(), SCENARIOS);
    let tried: Vec<Entry> = tried.into_iter().map(|it| (it, true)).collect();
    let mut wrong = beside_each_other(bed, tried.chunks(TRIED_IN_A_ROW).map(<[Entry]>::to_vec));
    let mut lanes: BTreeMap<&str, Vec<Entry>> = BTreeMap::new();
    for experiment in whole {
        let engine = experiment["metadata"]["labels"][ENGINE].as_str();
        let lane = lanes.entry(engine.unwrap_or(ANY)).or_default();
        lane.push((experiment, false));
    }
    // These may overlap with any other lane, and a fault that ends before the guard observes it
    // keeps its reservation for a while.
    wrong.extend(beside_each_other(bed, lanes.remove(ANY)));
    if wrong.is_empty() {
        wrong = beside_each_other(bed, lanes.into_values());
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Runs lanes concurrently, each in order, and returns their failures.
fn beside_each_other<'e>(
    bed: &Bed,
    lanes: impl IntoIterator<Item = Vec<Entry<'e>>>,
) -> Vec<String> {
    thread::scope(|scope| {
        let lanes = lanes.into_iter();
        let each = lanes.map(|lane| scope.spawn(|| wrong_of(bed, lane)));
        let each: Vec<_> = each.collect();
        let each = each.into_iter();
        each.flat_map(|it| it.join().expect("the lane should not panic"))
            .collect()
    })
}

/// Runs one lane and returns its failures. After a failure, stops once [`FAILED_LANE_TIMEOUT`] has
/// passed.
fn wrong_of(bed: &Bed, lane: Vec<Entry<'_>>) -> Vec<String> {
    let (begun, mut all) = (Instant::now(), Vec::new());
    for entry in lane {
        if !all.is_empty() && begun.elapsed() > PATIENCE {
            break;
        }
        all.extend(wrong(bed, entry));
    }
    all
}

/// Returns the injection mechanism: the kind of a chaos object, or a native fault.
fn does(experiment: &Value) -> String {
    let native = experiment["spec"]["native"]
        .as_object()
        .into_iter()
        .flatten();
    let native: Vec<&str> = native.map(|(what, _)| what.as_str()).collect();
    text(experiment, "/spec/template/kind").to_owned() + &native.concat()
}

/// Returns the verdict that a library experiment declares, or an empty string for other
/// experiments.
fn expected(experiment: &Value) -> &str {
    let expects = &experiment["metadata"]["annotations"]["firebreak.dev/expects"];
    expects.as_str().unwrap_or_default()
}

/// Runs an experiment, and describes the outcome if it is not the declared one.
fn wrong(bed: &Bed, (experiment, only_tried): Entry<'_>) -> Option<String> {
    let name = text(experiment, "/metadata/name");
    let expects = expected(experiment);
    let became = match text(experiment, "/kind") {
        "Job" => job(bed, experiment),
        _ => run(bed, experiment, only_tried),
    };
    let denied = expects.starts_with("Deny");
    let right = if denied { "Denied" } else { "Passed" };
    (!became.starts_with(right)).then(|| format!("{name}, expected {expects}: {became}"))
}

/// Creates a run of an experiment and returns its outcome.
fn run(bed: &Bed, experiment: &Value, only_tried: bool) -> String {
    let metadata = &experiment["metadata"];
    let (place, name) = (text(metadata, "/namespace"), text(metadata, "/name"));
    let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
        "metadata": {"name": name, "namespace": place},
        "spec": {"experiment": name, "approvedBy": "test user", "dryRun": only_tried}});
    if let Err(why) = bed.create(&run, "experimentruns") {
        return why;
    }
    let path = format!("/apis/firebreak.dev/v1alpha1/namespaces/{place}/experimentruns/{name}");
    let run = looked_at(bed, &path, |it| {
        text(it, "/status/phase") == "Closed" && it["metadata"]["finalizers"].is_null()
    });
    let [outcome, reason, message] =
        ["outcome", "reason", "message"].map(|it| text(&run["status"], &format!("/{it}")));
    let outcome = match reason {
        "DryRun" if only_tried => "Passed",
        // The run is skipped in both cases.
        "Denied" | "WouldBreachMinimum" => "Denied",
        _ => outcome,
    };
    format!("{outcome} ({reason}): {message}")
}

/// Creates a Job, which its file declares as suspended, resumes it, and returns its outcome.
fn job(bed: &Bed, job: &Value) -> String {
    if let Err(why) = bed.create(job, "jobs") {
        return format!("Denied: {why}");
    }
    let metadata = &job["metadata"];
    let (place, name) = (text(metadata, "/namespace"), text(metadata, "/name"));
    let path = format!("/apis/batch/v1/namespaces/{place}/jobs/{name}");
    let begun = bed.request(("PATCH", &path), Some(&json!({"spec": {"suspend": false}})));
    if let Err(why) = begun {
        return format!("Denied: {why}");
    }
    let done = looked_at(bed, &path, |it| it["status"]["succeeded"] == 1);
    let deletion = json!({"propagationPolicy": "Background"});
    let deleted = bed.request(("DELETE", &path), Some(&deletion));
    if done["status"]["succeeded"] == 1 && deleted.is_ok() {
        "Passed".to_owned()
    } else {
        format!("{} {deleted:?}", done["status"])
    }
}

/// Polls the object at `path` until `is_done` or a timeout, and returns its last state.
fn looked_at(bed: &Bed, path: &str, is_over: impl Fn(&Value) -> bool) -> Value {
    let begun = Instant::now();
    loop {
        let object = bed.get(path);
        if is_over(&object) || begun.elapsed() > LONGEST {
            return object;
        }
        thread::sleep(LOOK);
    }
}
