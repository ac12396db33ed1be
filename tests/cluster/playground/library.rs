//! Every experiment of the library, run in the playground: one for each way in which something is carried out whole, the
//! others up to where they would inject, unless `FIREBREAK_LIBRARY=whole` asks for all. What is run whole is run one after
//! the other for one kind of database, and beside each other for several.

use std::collections::{BTreeMap, BTreeSet};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::of_kind;
use crate::harness::Bed;
use crate::support::runs::{LONGEST, recovery, text};

/// How many experiments the library has.
const SCENARIOS: usize = 69;
/// How many of those that are only tried wait for each other: all at once are more than a small machine answers in time.
const TRIED_IN_A_ROW: usize = 3;
/// For how long others are tried after one that is wrong: each of them could take as long as it may.
const PATIENCE: Duration = Duration::from_mins(2);
/// How often it is looked at.
const LOOK: Duration = Duration::from_millis(500);
/// How long faults last here.
const LASTS: &str = "10s";
/// The label that says for which kind of database one is, and what it says of those that are for any.
const ENGINE: &str = "firebreak.dev/engine";
const ANY: &str = "Any";

/// The same experiment, for who has seconds.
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

/// An experiment, and whether it is only tried.
type Entry<'e> = (&'e Value, bool);

/// Each does what its file says: it is denied, or injected and gotten over.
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
    // Those may meet any of the others, and what was over before the guard saw it is held for a while.
    wrong.extend(beside_each_other(bed, lanes.remove(ANY)));
    if wrong.is_empty() {
        wrong = beside_each_other(bed, lanes.into_values());
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// What is wrong in lanes that go on at the same time, each from its first to its last, or until something was wrong for long.
fn beside_each_other<'e>(
    bed: &Bed,
    lanes: impl IntoIterator<Item = Vec<Entry<'e>>>,
) -> Vec<String> {
    thread::scope(|scope| {
        let lanes = lanes.into_iter();
        let each = lanes.map(|lane| scope.spawn(|| wrong_of(bed, lane)));
        let each: Vec<_> = each.collect();
        let each = each.into_iter();
        each.flat_map(|it| it.join().expect("a lane")).collect()
    })
}

/// What is wrong in one of them.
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

/// What carries it out: a kind of a chaos tool, or one of the ways of firebreak itself.
fn does(experiment: &Value) -> String {
    let native = experiment["spec"]["native"]
        .as_object()
        .into_iter()
        .flatten();
    let native: Vec<&str> = native.map(|(what, _)| what.as_str()).collect();
    text(experiment, "/spec/template/kind").to_owned() + &native.concat()
}

/// What the guard says to an experiment of the library, by its file; nothing of others.
fn expected(experiment: &Value) -> &str {
    let expects = &experiment["metadata"]["annotations"]["firebreak.dev/expects"];
    expects.as_str().unwrap_or_default()
}

/// What became of an experiment, where its file says something else.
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

/// How a run of an experiment ended.
fn run(bed: &Bed, experiment: &Value, only_tried: bool) -> String {
    let metadata = &experiment["metadata"];
    let (place, name) = (text(metadata, "/namespace"), text(metadata, "/name"));
    let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
        "metadata": {"name": name, "namespace": place},
        "spec": {"experiment": name, "approvedBy": "whoever tests", "dryRun": only_tried}});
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
        // It is skipped, whoever forbids it.
        "Denied" | "WouldBreachMinimum" => "Denied",
        _ => outcome,
    };
    format!("{outcome} ({reason}): {message}")
}

/// What became of a Job that is created as its file has it, which is suspended, and then let go on.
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

/// What stands at a path once it is over, or has taken too long.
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
