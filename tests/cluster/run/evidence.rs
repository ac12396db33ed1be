//! Tests that every record of a run agrees with its status: the chaos object, the API server's
//! audit log, the replicas' metrics and logs, and Events.

use std::collections::BTreeMap;
use std::thread;

use serde_json::{Value, json};

use crate::harness::audit::ACCOUNT;
use crate::harness::until;
use crate::run::tool_failures::{long_running, pod_failure, template_spec};
use crate::support::guarded::GUARDED_NAMESPACE;
use crate::support::runs::{RunFixture, text};
use crate::support::sandbox::{ensure, soon};
use crate::support::tools::ToolBehaviour;

/// Name of a run, extra fields for its experiment's spec, and the expected outcome and reason.
type Case = (&'static str, fn() -> Value, (&'static str, &'static str));

const CASES: [Case; 3] = [
    ("evidence-passed", || json!({}), ("Passed", "Recovered")),
    ("evidence-aborted", || json!({}), ("Aborted", "UserAbort")),
    ("evidence-failed", failing_recovery, ("Failed", "RecoveryDeadlineExceeded")),
];

/// Returns a spec whose recovery probe can never succeed.
fn failing_recovery() -> Value {
    let probe =
        json!({"name": "closed-port", "interval": "1s", "tcp": {"host": "127.0.0.1", "port": 1}});
    json!({"recovery": {"deadline": "40s", "stableFor": "2s", "poll": "35s", "probes": [probe]}})
}

pub(crate) fn audit_log_metrics_logs_and_events_match_run_status(runs: &RunFixture<'_>) {
    thread::scope(|scope| {
        for case in CASES {
            scope.spawn(move || check_run(runs, case));
        }
    });
}

fn check_run(runs: &RunFixture<'_>, (name, extra, (outcome, reason)): Case) {
    let mut run_spec = template_spec(pod_failure, name, ToolBehaviour::Prompt);
    if outcome == "Aborted" {
        run_spec = long_running(run_spec);
    }
    let extra = extra().as_object().expect("the extra fields are an object").clone();
    run_spec.as_object_mut().expect("the spec is an object").extend(extra);
    runs.launch(name, &run_spec);
    let active = runs.wait_phase(name, &["Active"]);
    check_chaos_object(runs, &active);
    if outcome == "Aborted" {
        runs.abort(name);
    }
    let run = runs.assert_outcome(name, outcome, reason);
    check_recovery_time(&run);
    check_audit_log(runs, name);
    check_logs(runs, &run);
    check_events(runs, &run);
    check_metrics(runs, &run);
    runs.wait_cleaned_up(name);
}

/// Asserts that the chaos object refers to its run and selects the pinned pod.
fn check_chaos_object(runs: &RunFixture<'_>, run: &Value) {
    let created = runs.created_objects(text(run, "/metadata/uid"));
    let [created] = created.as_slice() else {
        panic!("{created:?}");
    };
    let metadata = &created["metadata"];
    let status = &run["status"];
    assert_eq!(metadata["labels"]["firebreak.dev/run"], run["metadata"]["name"]);
    assert_eq!(metadata["annotations"]["firebreak.dev/fence"], status["fence"]);
    assert_eq!(metadata["uid"], status["chaosObject"]["uid"]);
    let pinned = &status["pinned"][0]["name"];
    assert_eq!(created["spec"]["selector"]["pods"][GUARDED_NAMESPACE], json!([pinned]));
}

/// Asserts that both recovery times in the status agree.
fn check_recovery_time(run: &Value) {
    let status = &run["status"];
    let upper_bound = status["recovery"]["seconds"]["high"].as_f64();
    let reported = status["metrics"]["timeToRecoverySeconds"].as_f64();
    assert_eq!(reported, upper_bound, "{status:#}");
    assert_eq!(upper_bound.is_none(), status["outcome"] == "Failed", "{status:#}");
}

/// Asserts that the audit log records who created the chaos object, and the webhook's verdict.
fn check_audit_log(runs: &RunFixture<'_>, name: &str) {
    let requests = runs.cluster().audit_events().into_iter();
    let creates =
        requests.filter(|it| it.verb == "create" && it.resource == "podchaos" && !it.dry_run);
    let mut creates: Vec<_> = creates.filter(|it| it.name == name).collect();
    // A request that timed out is retried, and the retry gets AlreadyExists.
    let created = creates.iter().filter(|it| it.code == 201).count();
    assert!(created <= 1, "{name} was created {created} times");
    creates.sort_by_key(|it| it.code != 201);
    let created = creates.first().expect("the audit log has a create request");
    assert_eq!(created.user, ACCOUNT);
    let annotation = |key: &str| created.annotations.get(key).map(String::as_str);
    assert_eq!(annotation("decision"), Some("Allow"), "{:?}", created.annotations);
    let worst = annotation("worst-case").unwrap_or_default();
    let expected = format!("it can hit 1 of 3 pods of StatefulSet {GUARDED_NAMESPACE}/{name}");
    assert!(worst.starts_with(&expected), "{worst}");
}

/// Asserts that the replicas logged each phase once, and `Closing` with the outcome and reason.
fn check_logs(runs: &RunFixture<'_>, run: &Value) {
    let name = text(run, "/metadata/name");
    let reference = format!("ExperimentRun {GUARDED_NAMESPACE}/{name}");
    let logs = runs.guarded.guards.all.iter().map(|it| it.process.log());
    let mut lines: Vec<Value> = Vec::new();
    for log in logs {
        let parsed = log.lines().filter_map(|it| serde_json::from_str(it).ok());
        let is_phase_change =
            |it: &Value| it["message"] == "ExperimentRun changed phase" && it["run"] == reference;
        lines.extend(parsed.filter(is_phase_change));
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

/// Asserts that an aborted or failed run has a Warning Event with its reason, and a passed run none.
fn check_events(runs: &RunFixture<'_>, run: &Value) {
    let name = text(run, "/metadata/name");
    let field =
        format!("involvedObject.name={name},involvedObject.kind=ExperimentRun,type=Warning");
    let path = format!("/api/v1/namespaces/{GUARDED_NAMESPACE}/events?fieldSelector={field}");
    let has_passed = run["status"]["outcome"] == "Passed";
    let expected = ["/status/reason", "/status/revert/reason"].map(|it| text(run, it));
    // Events are emitted in the background, after the status is stored.
    let reasons = soon(&format!("{name} has an Event {}", expected[0]), || {
        let events = runs.cluster().list(&path);
        let reasons = events.iter().map(|it| text(it, "/reason").to_owned());
        let reasons: Vec<String> = reasons.collect();
        let is_complete = has_passed || reasons.iter().any(|it| it == expected[0]);
        ensure(is_complete, format_args!("{reasons:?}")).map(|()| reasons)
    });
    assert!(reasons.iter().all(|it| expected.contains(&it.as_str())), "{name}: {reasons:?}");
    assert!(!has_passed || reasons.is_empty(), "{name}: {reasons:?}");
}

/// Sums an experiment's non-zero samples of a metric over all replicas, by `outcome` label.
fn samples_by_outcome(runs: &RunFixture<'_>, family: &str, name: &str) -> BTreeMap<String, f64> {
    let family = format!("{family}{{");
    let experiment_label = format!("experiment=\"{name}\"");
    let mut all = BTreeMap::new();
    for replica in &runs.guarded.guards.all {
        // If a scrape fails, the caller retries.
        let metrics = replica.probe("/metrics").unwrap_or_default();
        let lines =
            metrics.lines().filter(|it| it.starts_with(&family) && it.contains(&experiment_label));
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
fn check_metrics(runs: &RunFixture<'_>, run: &Value) {
    let name = text(run, "/metadata/name");
    let status = &run["status"];
    let outcome = text(run, "/status/outcome");
    let recovery = if outcome == "Failed" { "Late" } else { "InTime" };
    let hit = status["watch"]["hit"].as_array().map_or(0, Vec::len);
    let hit = f64::from(u32::try_from(hit).expect("the count fits in a u32"));
    let ended_at: jiff::Timestamp =
        text(run, "/status/since").parse().expect("status.since is a timestamp");
    let ended_at = ended_at.as_duration().as_secs_f64();
    let mut expected = vec![
        ("firebreak_runs_total", outcome, 1.0),
        ("firebreak_recoveries_total", recovery, 1.0),
        ("firebreak_injections_total", "Confirmed", 1.0),
        ("firebreak_pods_affected_total", "", hit),
        ("firebreak_last_run_timestamp_seconds", outcome, ended_at),
    ];
    if let Some(upper_bound) = status["recovery"]["seconds"]["high"].as_f64() {
        expected.push(("firebreak_recovery_seconds_sum", "", upper_bound));
        expected.push(("firebreak_last_recovery_seconds", "", upper_bound));
    }
    until(&format!("the metrics agree with {name}"), || {
        for (family, label, number) in &expected {
            let found = samples_by_outcome(runs, family, name);
            let close = found.get(*label).is_some_and(|it| (it - number).abs() < 1e-3);
            if !close || found.len() != 1 {
                return Err(format!("{family}: {found:?}, expected {label} {number}"));
            }
        }
        Ok(())
    });
}
