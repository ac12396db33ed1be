//! Tests that every record of a run agrees with its status: the chaos object, the API server's
//! audit log, the replicas' metrics and logs, and Events.

use std::collections::BTreeMap;
use std::thread;

use serde_json::{Value, json};

use crate::harness::audit::ACCOUNT;
use crate::harness::until;
use crate::support::guarded::PLACE;
use crate::support::runs::{Runs, text};
use crate::support::tools::Mood;
use crate::tool_failures::{failure, lasting, spec};

/// Name of a run, extra fields for its experiment's spec, and the expected outcome and reason.
type Row = (&'static str, fn() -> Value, (&'static str, &'static str));

const ROWS: [Row; 3] = [
    ("told-passed", || json!({}), ("Passed", "Recovered")),
    ("told-aborted", || json!({}), ("Aborted", "UserAbort")),
    ("told-failed", never, ("Failed", "RecoveryDeadlineExceeded")),
];

/// Returns a spec whose recovery probe can never succeed.
fn never() -> Value {
    let probe =
        json!({"name": "nobody", "interval": "1s", "tcp": {"host": "127.0.0.1", "port": 1}});
    json!({"recovery": {"deadline": "40s", "stableFor": "2s", "poll": "35s", "probes": [probe]}})
}

pub(crate) fn what_is_told_of_a_run_agrees_with_its_status(runs: &Runs<'_>) {
    thread::scope(|scope| {
        for row in ROWS {
            scope.spawn(move || agrees(runs, row));
        }
    });
}

fn agrees(runs: &Runs<'_>, (name, besides, (outcome, reason)): Row) {
    let mut said = spec(failure, name, Mood::Prompt);
    if outcome == "Aborted" {
        said = lasting(said);
    }
    let besides = besides()
        .as_object()
        .expect("the extra fields are an object")
        .clone();
    said.as_object_mut()
        .expect("the spec is an object")
        .extend(besides);
    runs.begin(name, &said);
    let begun = runs.reaches(name, &["Active"]);
    is_marked(runs, &begun);
    if outcome == "Aborted" {
        runs.abort(name);
    }
    let run = runs.ends(name, (outcome, reason));
    is_measured(&run);
    is_noted(runs, name);
    is_logged(runs, &run);
    is_in_events(runs, &run);
    is_counted(runs, &run);
    runs.leaves_nothing(name);
}

/// Asserts that the chaos object refers to its run and selects the pinned pod.
fn is_marked(runs: &Runs<'_>, run: &Value) {
    let made = runs.made(text(run, "/metadata/uid"));
    let [made] = made.as_slice() else {
        panic!("{made:?}");
    };
    let (metadata, status) = (&made["metadata"], &run["status"]);
    assert_eq!(
        metadata["labels"]["firebreak.dev/run"],
        run["metadata"]["name"]
    );
    assert_eq!(
        metadata["annotations"]["firebreak.dev/fence"],
        status["fence"]
    );
    assert_eq!(metadata["uid"], status["chaosObject"]["uid"]);
    let pinned = &status["pinned"][0]["name"];
    assert_eq!(made["spec"]["selector"]["pods"][PLACE], json!([pinned]));
}

/// Asserts that both recovery times in the status agree.
fn is_measured(run: &Value) {
    let status = &run["status"];
    let most = status["recovery"]["seconds"]["high"].as_f64();
    let told = status["metrics"]["timeToRecoverySeconds"].as_f64();
    assert_eq!(told, most, "{status:#}");
    assert_eq!(most.is_none(), status["outcome"] == "Failed", "{status:#}");
}

/// Asserts that the audit log records who created the chaos object, and the webhook's verdict.
fn is_noted(runs: &Runs<'_>, name: &str) {
    let asked = runs.bed().asked().into_iter();
    let own = asked.filter(|it| it.verb == "create" && it.resource == "podchaos" && !it.dry);
    let mut own: Vec<_> = own.filter(|it| it.name == name).collect();
    // A request that timed out is retried, and the retry gets AlreadyExists.
    let made = own.iter().filter(|it| it.code == 201).count();
    assert!(made <= 1, "{name} was created {made} times");
    own.sort_by_key(|it| it.code != 201);
    let made = own.first().expect("the audit log has a create request");
    assert_eq!(made.by, ACCOUNT);
    let said = |key: &str| made.said.get(key).map(String::as_str);
    assert_eq!(said("decision"), Some("Allow"), "{:?}", made.said);
    let worst = said("worst-case").unwrap_or_default();
    let expected = format!("it can hit 1 of 3 pods of StatefulSet {PLACE}/{name}");
    assert!(worst.starts_with(&expected), "{worst}");
}

/// Asserts that the replicas logged each phase once, and `Closing` with the outcome and reason.
fn is_logged(runs: &Runs<'_>, run: &Value) {
    let name = text(run, "/metadata/name");
    let whole = format!("ExperimentRun {PLACE}/{name}");
    let logs = runs.guarded.guards.each.iter().map(|it| it.process.log());
    let mut lines: Vec<Value> = Vec::new();
    for log in logs {
        let read = log.lines().filter_map(|it| serde_json::from_str(it).ok());
        let own = |it: &Value| it["message"] == "ExperimentRun changed phase" && it["run"] == whole;
        lines.extend(read.filter(own));
    }
    let mut phases: Vec<&str> = lines.iter().map(|it| text(it, "/after")).collect();
    let count = phases.len();
    phases.sort_unstable();
    phases.dedup();
    assert_eq!(phases.len(), count, "{name}: {lines:?}");
    let closing = lines.iter().find(|it| it["after"] == "Closing");
    let closing = closing.unwrap_or_else(|| panic!("{name}: {lines:?}"));
    let outcome = format!("Some({})", text(run, "/status/outcome"));
    assert_eq!(closing["outcome"], outcome);
    assert_eq!(closing["reason"], run["status"]["reason"]);
}

/// Asserts that Warning Events were emitted only for what did not go as planned.
fn is_in_events(runs: &Runs<'_>, run: &Value) {
    let name = text(run, "/metadata/name");
    let field =
        format!("involvedObject.name={name},involvedObject.kind=ExperimentRun,type=Warning");
    let path = format!("/api/v1/namespaces/{PLACE}/events?fieldSelector={field}");
    let events = runs.bed().list(&path);
    let reasons: Vec<&str> = events.iter().map(|it| text(it, "/reason")).collect();
    let known = ["/status/reason", "/status/revert/reason"].map(|it| text(run, it));
    assert!(
        reasons.iter().all(|it| known.contains(it)),
        "{name}: {reasons:?}"
    );
    let aborted = run["status"]["outcome"] == "Aborted";
    assert_eq!(
        reasons.contains(&"UserAbort"),
        aborted,
        "{name}: {reasons:?}"
    );
    assert!(
        run["status"]["outcome"] != "Passed" || reasons.is_empty(),
        "{reasons:?}"
    );
}

/// Sums an experiment's non-zero samples of a metric over all replicas, by `outcome` label.
fn numbers(runs: &Runs<'_>, family: &str, name: &str) -> BTreeMap<String, f64> {
    let (family, own) = (format!("{family}{{"), format!("experiment=\"{name}\""));
    let mut all = BTreeMap::new();
    for replica in &runs.guarded.guards.each {
        // If a scrape fails, the caller retries.
        let page = replica.probe("/metrics").unwrap_or_default();
        let lines = page
            .lines()
            .filter(|it| it.starts_with(&family) && it.contains(&own));
        for line in lines {
            let (labels, number) = line.rsplit_once(' ').expect("the sample has a value");
            let number: f64 = number.trim().parse().expect("the value is a number");
            let outcome = labels.split_once("outcome=\"").map_or("", |(_, rest)| rest);
            let outcome = outcome.split('"').next().unwrap_or_default();
            if number > 0.0 {
                *all.entry(outcome.to_owned()).or_default() += number;
            }
        }
    }
    all
}

/// Waits until the metrics agree with the status. Leader-only metrics are updated on the leader's
/// next pass.
fn is_counted(runs: &Runs<'_>, run: &Value) {
    let (name, status) = (text(run, "/metadata/name"), &run["status"]);
    let outcome = text(run, "/status/outcome");
    let recovery = if outcome == "Failed" {
        "Late"
    } else {
        "InTime"
    };
    let hit = status["watch"]["hit"].as_array().map_or(0, Vec::len);
    let hit = f64::from(u32::try_from(hit).expect("the count fits in a u32"));
    let ended: jiff::Timestamp = text(run, "/status/since")
        .parse()
        .expect("status.since is a timestamp");
    let ended = ended.as_duration().as_secs_f64();
    let mut expected = vec![
        ("firebreak_runs_total", outcome, 1.0),
        ("firebreak_recoveries_total", recovery, 1.0),
        ("firebreak_injections_total", "Confirmed", 1.0),
        ("firebreak_pods_affected_total", "", hit),
        ("firebreak_last_run_timestamp_seconds", outcome, ended),
    ];
    if let Some(most) = status["recovery"]["seconds"]["high"].as_f64() {
        expected.push(("firebreak_recovery_seconds_sum", "", most));
        expected.push(("firebreak_last_recovery_seconds", "", most));
    }
    until(&format!("the metrics agree with {name}"), || {
        for (family, word, number) in &expected {
            let found = numbers(runs, family, name);
            let close = found
                .get(*word)
                .is_some_and(|it| (it - number).abs() < 1e-3);
            if !close || found.len() != 1 {
                return Err(format!("{family}: {found:?}, expected {word} {number}"));
            }
        }
        Ok(())
    });
}
