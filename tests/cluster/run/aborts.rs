//! Tests that a user can abort a run in any phase.

use std::thread;

use serde_json::{Value, json};

use crate::run::tool_failures::{long_running, pod_failure, template_spec};
use crate::support::guarded::{GUARDED_NAMESPACE, PODS};
use crate::support::operators::with_storage;
use crate::support::runs::{RunFixture, recovery, text};
use crate::support::tools::ToolBehaviour;

const SKIPPED: (&str, &str) = ("Skipped", "UserAbort");
const ABORTED: (&str, &str) = ("Aborted", "UserAbort");
/// Result of a run that was already past its fault: an abort does not change the outcome.
const PASSED: (&str, &str) = ("Passed", "Recovered");

/// A phase, a function from the run's name to a spec that holds the run in that phase, and the
/// expected outcome and reason of an abort there.
type Case = (&'static str, fn(&str) -> Value, (&'static str, &'static str));

/// No spec can hold a run in `Reserving`, `Reverting` or `Closing`, which together take a second.
const PHASES: [Case; 6] = [
    ("Pending", |_| pod_delete_spec(&json!({"approval": "Required"})), SKIPPED),
    ("Preflight", |_| pod_delete_spec(&json!({"preflight": {"stableFor": "10m"}})), SKIPPED),
    (
        "Injecting",
        |name| long_running(template_spec(pod_failure, name, ToolBehaviour::Down)),
        ABORTED,
    ),
    (
        "Active",
        |name| long_running(template_spec(pod_failure, name, ToolBehaviour::Prompt)),
        ABORTED,
    ),
    ("Reverting", |name| template_spec(pod_failure, name, ToolBehaviour::Prompt), PASSED),
    ("Verifying", |_| pod_delete_spec(&json!({"recovery": recovery("8s")})), PASSED),
];

fn pod_delete_spec(extra: &Value) -> Value {
    let mut spec = extra.clone();
    spec["native"] = json!({"podDelete": {"count": 1}});
    spec
}

pub(crate) fn run_can_be_aborted_in_every_phase(runs: &RunFixture<'_>) {
    thread::scope(|scope| {
        for case in PHASES {
            scope.spawn(move || abort_in_phase(runs, case));
        }
        scope.spawn(|| abort_during_backup(runs));
    });
    runs.tools.assert_none_denied();
}

fn abort_in_phase(runs: &RunFixture<'_>, (phase, make_spec, (outcome, reason)): Case) {
    let name = format!("ended-{}", phase.to_lowercase());
    runs.launch(&name, &make_spec(&name));
    runs.wait_phase(&name, &[phase]);
    runs.abort(&name);
    let run = runs.assert_outcome(&name, outcome, reason);
    let injected = ["Active", "Reverting", "Verifying"].contains(&phase);
    assert_eq!(injected, !text(&run, "/status/injectedAt").is_empty(), "{run:#}");
    runs.wait_cleaned_up(&name);
    runs.cluster().wait_pods_ready(GUARDED_NAMESPACE, &name, PODS);
}

/// Uses a database, because only databases have backups. Nothing completes the backup, so the run
/// stays in `BackingUp`.
fn abort_during_backup(runs: &RunFixture<'_>) {
    let name = "ended-backing-up";
    let _operator = with_storage(runs, name);
    let spec = json!({"database": {"kind": "PerconaXtraDBCluster", "name": name}, "backup": {"before": "Always"}});
    runs.create_experiment(GUARDED_NAMESPACE, name, &pod_delete_spec(&spec));
    runs.create_run(GUARDED_NAMESPACE, name, name);
    let run = runs.wait_phase(name, &["BackingUp"]);
    assert!(run["status"]["backup"].is_object(), "{run:#}");
    runs.abort(name);
    runs.assert_outcome(name, "Skipped", "UserAbort");
    runs.wait_cleaned_up(name);
}
