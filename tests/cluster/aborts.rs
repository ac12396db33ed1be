//! Tests that a user can abort a run in any phase.

use std::thread;

use serde_json::{Value, json};

use crate::support::guarded::{PLACE, PODS};
use crate::support::operators::with_storage;
use crate::support::runs::{Runs, recovery, text};
use crate::support::tools::Mood;
use crate::tool_failures::{failure, lasting, spec};

const SKIPPED: (&str, &str) = ("Skipped", "UserAbort");
const ABORTED: (&str, &str) = ("Aborted", "UserAbort");
/// Result of a run that was already past its fault: an abort does not change the outcome.
const PASSED: (&str, &str) = ("Passed", "Recovered");

/// A phase, a function from the run's name to a spec that holds the run in that phase, and the
/// expected outcome and reason of an abort there.
type Row = (
    &'static str,
    fn(&str) -> Value,
    (&'static str, &'static str),
);

/// No spec can hold a run in `Reserving`, `Reverting` or `Closing`, which together take a second.
const PHASES: [Row; 6] = [
    (
        "Pending",
        |_| native(&json!({"approval": "Required"})),
        SKIPPED,
    ),
    (
        "Preflight",
        |_| native(&json!({"preflight": {"stableFor": "10m"}})),
        SKIPPED,
    ),
    (
        "Injecting",
        |name| lasting(spec(failure, name, Mood::Away)),
        ABORTED,
    ),
    (
        "Active",
        |name| lasting(spec(failure, name, Mood::Prompt)),
        ABORTED,
    ),
    (
        "Reverting",
        |name| spec(failure, name, Mood::Prompt),
        PASSED,
    ),
    (
        "Verifying",
        |_| native(&json!({"recovery": recovery("8s")})),
        PASSED,
    ),
];

fn native(besides: &Value) -> Value {
    let mut spec = besides.clone();
    spec["native"] = json!({"podDelete": {"count": 1}});
    spec
}

pub(crate) fn a_run_can_be_ended_in_every_phase(runs: &Runs<'_>) {
    thread::scope(|scope| {
        for row in PHASES {
            scope.spawn(move || ended_in(runs, row));
        }
        scope.spawn(|| ended_while_it_backs_up(runs));
    });
    runs.tools.were_let_be();
}

fn ended_in(runs: &Runs<'_>, (phase, held, ended): Row) {
    let name = format!("ended-{}", phase.to_lowercase());
    runs.begin(&name, &held(&name));
    runs.reaches(&name, &[phase]);
    runs.abort(&name);
    let run = runs.ends(&name, ended);
    let injected = ["Active", "Reverting", "Verifying"].contains(&phase);
    assert_eq!(
        injected,
        !text(&run, "/status/injectedAt").is_empty(),
        "{run:#}"
    );
    runs.leaves_nothing(&name);
    runs.bed().all_ready(PLACE, &name, PODS);
}

/// Uses a database, because only databases have backups. Nothing completes the backup, so the run
/// stays in `BackingUp`.
fn ended_while_it_backs_up(runs: &Runs<'_>) {
    let name = "ended-backing-up";
    let _operator = with_storage(runs, name);
    let spec = json!({"database": {"kind": "PerconaXtraDBCluster", "name": name}, "backup": {"before": "Always"}});
    runs.experiment((PLACE, name), &native(&spec));
    runs.run((PLACE, name), name);
    let run = runs.reaches(name, &["BackingUp"]);
    assert!(run["status"]["backup"].is_object(), "{run:#}");
    runs.abort(name);
    runs.ends(name, SKIPPED);
    runs.leaves_nothing(name);
}
