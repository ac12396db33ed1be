//! Reports never flatter, also of the runs that earlier releases stored.

use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir};
use crate::support::shop::assert_output;

const RUNS: &str = include_str!("../../data/runs-of-0.2.0.yaml");
const FIRST_RELEASE: &str = include_str!("../../data/released/6695b20/stored/closed-run.json");
const FAILED: &str = "staging/orders-replica-1798367997";
const PASSED: &str = "search/etcd-pod-delete-1798367997";
const TEXT_FORMATS: [&str; 3] = ["markdown", "html", "junit"];

fn report(world: &str, subject: &str, format: &str) -> CommandOutput {
    let flags = ["--world=runs.yaml", "--now=2026-12-27T12:00:00Z", "-o", format];
    let output =
        TempDir::with(&[("runs.yaml", world)]).run(&[&["report", subject], &flags[..]].concat());
    // A report of a period counts denials, which only the history has.
    let is_incomplete = subject.starts_with("--since") && !world.contains("HistoryPage");
    assert_eq!(output.code, Some(if is_incomplete { 2 } else { 0 }), "{}", output.describe());
    output
}

fn unchecked(report: &Value) -> Vec<&str> {
    let checks = report["checks"].as_array().unwrap().iter();
    let checks = checks.filter(|check| check["verdict"] == "Not checked");
    checks.map(|check| check["name"].as_str().unwrap()).collect()
}

#[test]
fn checks_are_titled_as_preflight_and_what_was_not_reported_is_not_checked() {
    for (world, run, expected) in [
        (RUNS, FAILED, &["Lagging"][..]),
        (RUNS, PASSED, &["Unhealthy", "NoPrimary", "SplitBrain", "Lagging"]),
        (
            FIRST_RELEASE,
            "experiments/pxc-pod-delete-1798272076",
            &["NoPrimary", "SplitBrain", "Lagging"],
        ),
    ] {
        assert_eq!(unchecked(&report(world, run, "json").json()), expected);
        for format in TEXT_FORMATS {
            let text = report(world, run, format).out;
            assert!(text.contains("Pre-flight checks"), "{text}");
            assert_eq!(text.matches("Not checked").count(), expected.len(), "{text}");
            assert!(!text.contains("all pre-flight checks passed"), "{text}");
        }
    }
    let expected = [
        "| NotReady | Passed | 3 of 3 members are ready |",
        "| Lagging | Not checked | replication lag is not reported |",
        "pre-flight checks: 7 passed; not checked: replication lag",
    ];
    assert_output(&report(RUNS, FAILED, "markdown"), 0, &expected);
}

#[test]
fn run_that_never_recovered_misses_its_target_and_is_counted() {
    let row = "| Recovery time | Did not recover | at most 30s | Missed |";
    assert_output(&report(RUNS, FAILED, "markdown"), 0, &[row]);
    for format in TEXT_FORMATS {
        assert_output(
            &report(RUNS, "--since=7d", format),
            2,
            &["1 run did not recover within 30s"],
        );
    }
    let expected = json!({"runs": 1, "p50": 2.625, "p90": 2.625, "p99": 2.625, "max": 2.625,
        "notRecovered": 1, "deadline": 30.0, "late": 0});
    assert_eq!(report(RUNS, "--since=7d", "json").json()["totals"]["recoverySeconds"], expected);
}

#[test]
fn pruned_runs_that_did_not_recover_or_were_late_are_counted() {
    let run = |name: &str, fault: &str, outcome: &str, reason: &str, took: Option<u64>| {
        json!({"namespace": "db", "name": name, "experiment": name, "time": "2026-12-26T10:00:00Z", "fault": fault,
            "outcome": outcome, "reason": reason, "conclusive": outcome != "Skipped", "recoveryMilliseconds": took})
    };
    let runs = [
        run("never", "PodKill", "Failed", "RecoveryDeadlineExceeded", None),
        run("aborted", "PodKill", "Aborted", "NoWritableMember", None),
        run("late", "PodKill", "Failed", "RecoveryDeadlineExceeded", Some(150_000)),
        run("skipped", "PodKill", "Skipped", "NotReady", None),
        run("drill", "Restore", "Failed", "RestoreFailed", None),
    ];
    let page = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "HistoryPage",
        "metadata": {"name": "runs-2026-12-26"}, "spec": {"runs": runs}});
    let expected =
        "slowest 2m30s; **2 runs did not recover by the deadline; 1 recovered after the deadline**";
    assert_output(&report(&page.to_string(), "--since=7d", "markdown"), 0, &[expected]);
}

#[test]
fn reports_name_the_cluster_the_people_and_the_exemptions() {
    let annotations = "annotations: {firebreak.dev/requester: alice, firebreak.dev/approver: bob}";
    let exempted = "  - {at: '2026-12-27T10:40:21Z', phase: Injecting, what: admitted by Exemption game-day}\n";
    let injected = "  - {at: '2026-12-27T10:40:42.718287516Z', phase: Injecting";
    let world = RUNS
        .replace(
            "1798367997, namespace: staging",
            &format!("1798367997, namespace: staging, {annotations}"),
        )
        .replace(injected, &format!("{exempted}{injected}"));
    let expected = ["recorded in runs.yaml", "alice", "bob", "game-day"];
    for format in ["markdown", "html", "junit", "json"] {
        assert_output(&report(&world, FAILED, format), 0, &expected);
        let named = if format == "junit" { 1 } else { expected.len() };
        assert_output(&report(&world, "--since=7d", format), 2, &expected[..named]);
    }
    assert_output(&report(RUNS, FAILED, "markdown"), 0, &["| Exemptions | None recorded |"]);
}

#[test]
fn period_report_flags_databases_without_a_backup() {
    let world = include_str!("../../../examples/world/pg-eu.yaml");
    let documents =
        world.split("\n---\n").filter(|document| !document.contains("\nkind: Backup\n"));
    let without = documents.collect::<Vec<_>>().join("\n---\n");
    let without: Vec<&str> = without
        .lines()
        .filter(|line| {
            !line.contains("LastBackupSucceeded") && !line.contains("lastSuccessfulBackupTime")
        })
        .collect();
    let without = without.join("\n");
    for format in TEXT_FORMATS {
        assert!(!report(world, "--since=7d", format).out.contains("No backup"));
        let text = report(&without, "--since=7d", format).out;
        let mut lines = text.lines();
        assert!(lines.any(|line| line.contains("backup:") && line.contains("pg-eu")), "{text}");
    }
    let state =
        |world| report(world, "--since=7d", "json").json()["databases"][0]["backup"].clone();
    assert_eq!([state(world), state(&without)], ["Completed", "None"]);
}

#[test]
fn figures_that_were_not_measured_take_one_line_with_the_remedy() {
    for format in TEXT_FORMATS {
        let text = report(RUNS, PASSED, format).out;
        let lines: Vec<&str> = text.lines().filter(|line| line.contains("Not measured")).collect();
        assert_eq!(lines.len(), 1, "{text}");
        for part in ["downtime", "data lost", "safety.probes", "WriteThenRead"] {
            assert!(lines[0].contains(part), "{part}: {}", lines[0]);
        }
    }
    let row = "| Recovery time | 0-2.7s | at most 5m | Met |";
    assert_output(&report(RUNS, PASSED, "markdown"), 0, &[row]);
}

#[test]
fn phases_and_events_fit_the_fault() {
    let deletion = "podDelete: {count: 1, how: Delete}";
    for (fault, expected, unexpected) in [
        (deletion, &["Cleanup", "nothing to undo"][..], &["Reverting", "reverted"][..]),
        ("partition: {duration: 30s}", &["Reverting", "fault reverted"], &["Cleanup"]),
        (
            "restore: {}",
            &["Restoring", "Checking", "Cleanup"],
            &["Injecting", "Reverting", "Injection"],
        ),
    ] {
        for format in ["markdown", "html"] {
            let output = report(&RUNS.replace(deletion, fault), FAILED, format);
            assert_output(&output, 0, expected);
            for word in unexpected {
                assert!(!output.out.contains(word), "{word}: {}", output.out);
            }
        }
    }
}

#[test]
fn isolation_that_was_found_missing_is_a_warning() {
    for (seen, verdict) in [("not in force", "Warning"), ("not verified", "Not checked")] {
        let world = RUNS.replace(
            "name: Busy, result: Good, seen: no operation is in progress",
            &format!("name: NetworkIsolation, result: Unknown, seen: {seen}"),
        );
        let row = format!("| NetworkIsolation | {verdict} | {seen} |");
        assert_output(&report(&world, FAILED, "markdown"), 0, &[&row]);
    }
}
