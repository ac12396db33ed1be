//! Waits for a run and prints its events as they happen. On a terminal, also shows the current
//! progress.
//!
//! The run continues if the user stops waiting, unless they take up the offer to abort it.

use std::collections::BTreeSet;
use std::io::{IsTerminal as _, Write};
use std::time::{Duration, Instant};

use anyhow::bail;
use indicatif::{ProgressBar, ProgressStyle};
use jiff::Timestamp;
use kube::{Api, Client};

use crate::api::experiment::ExperimentRun;
use crate::api::experiment::sanctioned::ApprovalPolicy;
use crate::api::experiment::status::{
    CheckOutcome, ExperimentRunStatus, RunOutcome, RunPhase, TimelineEntry, WatchStatus,
};
use crate::base::advice::{Destination, advice, command};
use crate::base::calendar::{format_duration, format_measured};
use crate::base::object::escape_to_one_line;
use crate::cli::inputs::lookup::{NamespacedName, elapsed, has_status, with_timeout};
use crate::cli::terminal::sanitize::{self, print_diagnostic};
use crate::cli::terminal::style::Paint;
use crate::cli::terminal::{Outcome, is_broken_pipe};
use crate::cluster::k8s::stored_runs::approval_request;
use crate::recover::network::ISOLATION_CHECK;
use crate::run::narrative::{Narrative, preflight_summary};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Maximum time to keep retrying while the API server is unavailable.
const RETRY_TIMEOUT: Duration = Duration::from_mins(1);
/// Exit code if the run does not finish within `--timeout`.
const EXIT_TIMEOUT: u8 = 6;
/// Exit code on SIGINT, following the shell convention.
const EXIT_INTERRUPTED: u8 = 130;
/// Name of the check that counts the ready members.
const MEMBERS_CHECK: &str = "NotReady";
/// Status reason of a completed dry run.
const DRY_RUN_REASON: &str = "DryRun";

/// Time in which a second Ctrl-C aborts the run.
const ABORT_OFFER: Duration = Duration::from_secs(5);

/// Follows a run until it finishes.
pub(crate) struct RunFollower {
    runs: Api<ExperimentRun>,
    name: NamespacedName,
    destination: Destination,
}

/// Reports an error during the wait. Uses the exit code of a run error, so that it cannot be
/// mistaken for another run outcome.
#[must_use]
pub(crate) fn report_failure(error: &anyhow::Error) -> Outcome {
    if !is_broken_pipe(error) {
        print_diagnostic(&format!("{error:#}"));
    }
    Outcome::Ended(exit_code(None))
}

/// Maps the outcome of a run to an exit code.
fn exit_code(outcome: Option<RunOutcome>) -> u8 {
    match outcome {
        Some(RunOutcome::Passed) => 0,
        Some(RunOutcome::Failed) => 1,
        Some(RunOutcome::Aborted) => 2,
        Some(RunOutcome::Inconclusive) => 3,
        Some(RunOutcome::Skipped) => 4,
        Some(RunOutcome::Error) | None => 5,
    }
}

/// Tells the user that the run continues unobserved, and how to stop it.
pub(crate) fn warn_run_continues(run: &NamespacedName, state: &str, destination: &Destination) {
    print_diagnostic(
        &advice![
            format!("{run} {state}; the run continues: stop it with "),
            command!("firebreak stop {}", run),
            ", or check it with ",
            command!("firebreak status")
        ]
        .text(destination),
    );
}

impl RunFollower {
    /// Creates a follower for the named run.
    #[must_use]
    pub(crate) fn new(client: Client, name: NamespacedName, destination: Destination) -> Self {
        Self { runs: Api::namespaced(client, &name.namespace), name, destination }
    }

    /// Prints events until the run finishes, the timeout expires, or the user interrupts.
    ///
    /// # Errors
    /// Fails if the run can no longer be read.
    pub(crate) async fn wait(
        &self,
        timeout: Option<Duration>,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let deadline = async {
            match timeout {
                Some(timeout) => tokio::time::sleep(timeout).await,
                None => std::future::pending().await,
            }
        };
        let (state, code) = tokio::select! {
            result = self.follow(out) => return result,
            () = deadline => {
                let timeout = timeout.unwrap_or_default();
                (format!("did not finish within {}", format_duration(timeout)), EXIT_TIMEOUT)
            }
            Ok(()) = tokio::signal::ctrl_c() => ("is no longer being followed".to_owned(), EXIT_INTERRUPTED),
        };
        if code == EXIT_INTERRUPTED && self.is_abort_wanted().await {
            crate::cli::inputs::live_runs::patch_run(
                &self.runs.clone().into_client(),
                &self.name,
                serde_json::json!({"spec": {"abort": true}}),
            )
            .await?;
            writeln!(out, "{} is stopping", self.name)?;
        } else {
            warn_run_continues(&self.name, &state, &self.destination);
        }
        Ok(Outcome::Ended(code))
    }

    /// Offers a user at a terminal to abort the run.
    async fn is_abort_wanted(&self) -> bool {
        if !std::io::stdin().is_terminal() {
            return false;
        }
        print_diagnostic(&format!(
            "to abort {} and end its fault, press Ctrl-C again within {}",
            self.name,
            format_duration(ABORT_OFFER)
        ));
        matches!(tokio::time::timeout(ABORT_OFFER, tokio::signal::ctrl_c()).await, Ok(Ok(())))
    }

    async fn follow(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let bar = spinner();
        let plain = bar.is_hidden();
        let mut printer =
            EventPrinter { destination: self.destination.clone(), ..EventPrinter::default() };
        loop {
            let run = self.get_run().await?;
            let now = Timestamp::now();
            let written = bar.suspend(|| printer.write(&run, now, plain, out));
            let status = run.status.clone().unwrap_or_default();
            if status.phase == RunPhase::Closed {
                bar.finish_and_clear();
                written?;
                for line in isolation_warning(&status).into_iter().chain([outcome_line(&status)]) {
                    writeln!(out, "{}", sanitize::sanitize_text(&line))?;
                }
                let is_dry_run = status.reason.as_deref() == Some(DRY_RUN_REASON);
                let code = if is_dry_run { 0 } else { exit_code(status.outcome) };
                return Ok(Outcome::Ended(code));
            }
            written.inspect_err(|_| {
                bar.finish_and_clear();
                warn_run_continues(
                    &self.name,
                    "cannot be followed because writing the output failed",
                    &self.destination,
                );
            })?;
            bar.set_message(progress_line(&run, now, &self.destination));
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Gets the run, retrying so that a short API server outage does not end the wait.
    async fn get_run(&self) -> anyhow::Result<ExperimentRun> {
        let started = Instant::now();
        loop {
            match with_timeout(self.runs.get_opt(&self.name.name)).await {
                Ok(Some(run)) => return Ok(run),
                Ok(None) => bail!("{} was deleted", self.name),
                Err(error)
                    if has_status(&error, &[401, 403]) || started.elapsed() > RETRY_TIMEOUT =>
                {
                    let run = &self.name;
                    return Err(
                        error.context(format!("failed to get run {run}; the run continues"))
                    );
                }
                Err(_) => tokio::time::sleep(POLL_INTERVAL).await,
            }
        }
    }
}

/// Says so if the scratch instance of a drill was not known to be cut off from the network.
fn isolation_warning(status: &ExperimentRunStatus) -> Option<String> {
    let check = status.checks.iter().find(|check| check.name == ISOLATION_CHECK)?;
    (check.result != CheckOutcome::Good)
        .then(|| format!("warning: the network isolation of the copy was {}", check.seen))
}

/// Creates the progress spinner, which is drawn on stderr if that is a terminal.
fn spinner() -> ProgressBar {
    let bar = ProgressBar::new_spinner();
    if let Ok(style) = ProgressStyle::with_template("{spinner} {wide_msg}") {
        bar.set_style(style);
    }
    bar.enable_steady_tick(Duration::from_millis(200));
    bar
}

/// Prints each event of a run once.
#[derive(Default)]
struct EventPrinter {
    destination: Destination,
    /// Time of the last event printed.
    printed_until: Option<Timestamp>,
    /// The states that have been printed, each with its phase. A probe that flaps goes through the same ones again and again.
    printed_states: BTreeSet<(RunPhase, String)>,
}

impl EventPrinter {
    /// Writes the new events. If `with_observations` is set, also writes the current observation
    /// when it has changed.
    fn write(
        &mut self,
        run: &ExperimentRun,
        now: Timestamp,
        with_observations: bool,
        out: &mut dyn Write,
    ) -> std::io::Result<()> {
        let status = run.status.clone().unwrap_or_default();
        let narrative = Narrative::new(&run.spec, &status);
        for (it, duration) in timeline_with_durations(run, &status) {
            if self.printed_until.is_none_or(|printed_until| it.at.0 > printed_until) {
                let duration = duration.map_or_else(String::new, |duration| {
                    format!(" (after {})", format_measured(duration))
                });
                let phase = narrative.phase_name(it.phase);
                let event = narrative.event(it);
                writeln!(out, "{}", format_line(it.at.0, &phase, &(event + &duration)))?;
            }
        }
        self.printed_until = status.timeline.last().map(|it| it.at.0).or(self.printed_until);
        let observation = describe_observation(run, &status, &self.destination);
        // The steps of a drill differ only in their details.
        let state = if status.restore.is_some() {
            observation.clone()
        } else {
            without_details(&observation)
        };
        if with_observations
            && !observation.is_empty()
            && self.printed_states.insert((status.phase, state))
        {
            writeln!(out, "{}", format_line(now, &narrative.phase(), &observation))?;
        }
        out.flush()
    }
}

/// Returns the names of what fails, without the details that change with every sample. The count of ready members is kept.
fn without_details(observation: &str) -> String {
    let parts = observation.split("; ").map(|part| match part.split_once(": ") {
        Some((name, _)) if name != MEMBERS_CHECK => name,
        Some(_) | None => part,
    });
    parts.collect::<Vec<_>>().join("; ")
}

fn format_line(at: Timestamp, phase: &str, message: &str) -> String {
    sanitize::sanitize_text(&format!("{at:.0}  {phase:<9}  {message}"))
}

/// Returns the timeline. An event that ends a phase comes with the duration of that phase.
fn timeline_with_durations<'s>(
    run: &ExperimentRun,
    status: &'s ExperimentRunStatus,
) -> Vec<(&'s TimelineEntry, Option<Duration>)> {
    let created = run.metadata.creation_timestamp.as_ref().map(|it| it.0);
    let mut entered = created;
    let next_phases = status.timeline.iter().skip(1).map(|it| it.phase);
    let next_phases = next_phases.chain([status.phase]);
    let events = status.timeline.iter().zip(next_phases).map(|(it, next)| {
        if next == it.phase {
            return (it, None);
        }
        let duration = entered.map(|entered| elapsed(entered, it.at.0));
        entered = Some(it.at.0);
        (it, duration.filter(|duration| !duration.is_zero()))
    });
    events.collect()
}

/// Formats the progress of a run as one line, with control characters escaped.
fn progress_line(run: &ExperimentRun, now: Timestamp, destination: &Destination) -> String {
    let status = run.status.clone().unwrap_or_default();
    let created = run.metadata.creation_timestamp.as_ref().map(|it| it.0);
    let since = status.since.map(|it| it.0).or(created).unwrap_or(now);
    let duration = format_measured(elapsed(since, now));
    let observation = describe_observation(run, &status, destination);
    let colon = if observation.is_empty() { "" } else { ": " };
    escape_to_one_line(&format!(
        "{} for {duration}{colon}{observation}",
        Narrative::new(&run.spec, &status).phase()
    ))
}

/// Describes the last observation of whatever the current phase waits for. Empty if the phase has
/// nothing to observe.
fn describe_observation(
    run: &ExperimentRun,
    status: &ExperimentRunStatus,
    destination: &Destination,
) -> String {
    if let Some(waiting) = status.restore.as_ref().and_then(|it| it.waiting_for.as_ref()) {
        return waiting.clone();
    }
    match status.phase {
        RunPhase::Pending => approval_hint(run, destination),
        RunPhase::Preflight => describe_checks(run, status),
        RunPhase::BackingUp => {
            let name = status.backup.as_ref().and_then(|it| it.name.as_deref());
            name.map_or_else(String::new, |name| format!("backup {name}"))
        }
        RunPhase::Active => status.watch.as_ref().map_or_else(String::new, describe_watch),
        RunPhase::Reverting => {
            let stuck = status.revert.as_ref().and_then(|it| it.stuck_since);
            let stuck = stuck.map(|_| "the cleanup is stuck and needs manual intervention");
            stuck.unwrap_or_default().to_owned()
        }
        RunPhase::Verifying => {
            let recovery = status.recovery.as_ref();
            match recovery.map(|it| (it.first_good, it.missing.join("; "))) {
                Some((Some(_), _)) => "healthy; waiting for it to stay healthy".to_owned(),
                Some((None, missing)) => missing,
                None => String::new(),
            }
        }
        RunPhase::Reserving | RunPhase::Injecting | RunPhase::Closing | RunPhase::Closed => {
            String::new()
        }
    }
}

/// Returns a hint if the run is waiting for approval, or else an empty string.
fn approval_hint(run: &ExperimentRun, destination: &Destination) -> String {
    let frozen = run.spec.frozen.as_ref();
    let required = frozen.is_some_and(|it| it.approval == ApprovalPolicy::Required);
    let is_asked = run.status.as_ref().and_then(approval_request).is_some();
    if is_asked || required && run.spec.approved_by.is_none() {
        let run = NamespacedName::from_object(run);
        advice!["waiting for approval: ", command!("firebreak approve {}", run)].text(destination)
    } else {
        String::new()
    }
}

fn describe_checks(run: &ExperimentRun, status: &ExperimentRunStatus) -> String {
    let with = |result| status.checks.iter().filter(move |check| check.result == result);
    // The checks that may be unknown without holding up the run are those of the target, which come first.
    let awaited = with(CheckOutcome::Bad)
        .chain(with(CheckOutcome::Waiting))
        .chain(with(CheckOutcome::Unknown).rev())
        .next();
    match awaited {
        Some(check) if status.good_since.is_none() => format!("{}: {}", check.name, check.seen),
        _ if status.checks.is_empty() => String::new(),
        _ => {
            let summary = preflight_summary(&Narrative::new(&run.spec, status).checks());
            format!("{summary}; waiting for them to stay stable")
        }
    }
}

fn describe_watch(watch: &WatchStatus) -> String {
    let breaches = watch.breaches.iter();
    let breaches = breaches.map(|it| format!("{}: {}", it.reason, it.seen));
    let hit = (!watch.hit.is_empty()).then(|| format!("hit {}", watch.hit.join(", ")));
    let parts: Vec<String> = hit.into_iter().chain(breaches).collect();
    parts.join("; ")
}

/// Formats the outcome of a run as one line.
fn outcome_line(status: &ExperimentRunStatus) -> String {
    let reason = status.reason.as_deref().unwrap_or_default();
    let message = status.message.as_deref().unwrap_or_default();
    match status.outcome {
        Some(outcome) => {
            let text = format!("{outcome:?} ({reason}): {message}");
            Paint::outcome(outcome, &text)
        }
        None => format!("({reason}): {message}"),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn now() -> Timestamp {
        "2026-10-01T10:00:50Z".parse().unwrap()
    }

    /// Returns a run that requires approval and was created 50 seconds ago.
    fn run(status: &Value) -> ExperimentRun {
        let frozen = json!({"hypothesis": "it holds", "approval": "Required", "native": {"podDelete": {}},
            "workload": {"kind": "StatefulSet", "name": "pg"}});
        let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-1", "namespace": "db", "creationTimestamp": "2026-10-01T10:00:00Z"},
            "spec": {"experiment": "drill", "frozen": frozen}, "status": status});
        serde_json::from_value(run).unwrap()
    }

    /// Returns a run that has been in `phase` for 20 seconds, with additional status fields.
    fn run_in_phase(phase: &str, fields: &Value) -> ExperimentRun {
        let mut status = fields.clone();
        status["phase"] = json!(phase);
        status["since"] = json!("2026-10-01T10:00:30Z");
        run(&status)
    }

    fn check_status_json(name: &str, result: &str, observation: &str) -> Value {
        json!({"name": name, "result": result, "seen": observation, "at": "2026-10-01T10:00:40Z"})
    }

    /// Phase, status fields and the expected progress line.
    #[rustfmt::skip]
    const PROGRESS_CASES: [(&str, &str, &str); 7] = [
        ("BackingUp", r#"{"backup": {"name": "drill-1"}}"#, "BackingUp for 20s: backup drill-1"),
        ("Injecting", "{}", "Injecting for 20s"),
        ("Active", r#"{"watch": {"hit": ["pg-1"]}}"#, "Active for 20s: hit pg-1"),
        ("Active", r#"{"watch": {"hit": ["pg-1"], "breaches": [{"reason": "NoWritableMember",
            "since": "2026-10-01T10:00:40Z", "samples": 1, "seen": "no ready member is the primary"}]}}"#,
            "Active for 20s: hit pg-1; NoWritableMember: no ready member is the primary"),
        ("Reverting", r#"{"revert": {"reason": "UserAbort", "requestedAt": "2026-10-01T10:00:30Z",
            "stuckSince": "2026-10-01T10:00:40Z"}}"#,
            "Cleanup for 20s: the cleanup is stuck and needs manual intervention"),
        ("Verifying", r#"{"recovery": {"clockStart": "2026-10-01T10:00:30Z", "deadline": "2026-10-01T10:02:30Z",
            "missing": ["NotReady: 2 of 3 members are ready", "Busy: a backup"]}}"#,
            "Verifying for 20s: NotReady: 2 of 3 members are ready; Busy: a backup"),
        ("Verifying", r#"{"recovery": {"clockStart": "2026-10-01T10:00:30Z", "deadline": "2026-10-01T10:02:30Z",
            "firstGood": "2026-10-01T10:00:40Z"}}"#,
            "Verifying for 20s: healthy; waiting for it to stay healthy"),
    ];

    #[test]
    fn progress_line_shows_phase_and_pending_condition() {
        let approval = "waiting for approval: `firebreak approve db/drill-1`";
        assert_eq!(
            progress_line(&run(&Value::Null), now(), Destination::CURRENT),
            format!("Pending for 50s: {approval}")
        );
        for (phase, fields, line) in PROGRESS_CASES {
            let fields = serde_json::from_str(fields).unwrap();
            assert_eq!(
                progress_line(&run_in_phase(phase, &fields), now(), Destination::CURRENT),
                line
            );
        }
        let mut checks = vec![check_status_json("Busy", "Good", "no operation in progress")];
        let line = |checks: &[Value]| {
            let run = run_in_phase("Preflight", &json!({"checks": checks}));
            progress_line(&run, now(), Destination::CURRENT)
        };
        let expected =
            "Preflight for 20s: all pre-flight checks passed; waiting for them to stay stable";
        assert_eq!(line(&checks), expected);
        checks.push(check_status_json("Lagging", "Good", "replication lag is not reported"));
        assert!(line(&checks).contains("1 passed; not checked: replication lag; waiting"));
        checks.push(check_status_json("Probe:web", "Waiting", "\u{1b}[2J\nPassed"));
        assert_eq!(line(&checks), "Preflight for 20s: Probe:web: \\u{1b}[2J\\u{a}Passed");
    }

    #[test]
    fn plain_output_prints_a_line_when_the_observation_changes() {
        let written = |plain: bool| {
            let mut printer = EventPrinter::default();
            let mut out = Vec::new();
            for observation in ["1 of 3", "1 of 3", "2 of 3"] {
                let checks =
                    json!({"checks": [check_status_json("NotReady", "Waiting", observation)]});
                let run = run_in_phase("Preflight", &checks);
                printer.write(&run, now(), plain, &mut out).unwrap();
            }
            String::from_utf8(out).unwrap()
        };
        let line = |observation: &str| {
            format!("2026-10-01T10:00:50Z  Preflight  NotReady: {observation}\n")
        };
        assert_eq!(written(true), line("1 of 3") + &line("2 of 3"));
        assert_eq!(written(false), "");
    }

    #[test]
    fn new_measurement_of_the_same_failure_prints_no_line() {
        let mut printer = EventPrinter::default();
        let mut out = Vec::new();
        let printed = [
            "writes: 3 of 5 attempts failed (60%) in 30s",
            "writes: 4 of 6 attempts failed (67%) in 30s",
            "NotReady: 1 of 3 members are ready",
            "NotReady: 2 of 3 members are ready",
            "writes: timed out",
        ]
        .map(|missing| {
            let recovery = json!({"recovery": {"clockStart": now(), "deadline": now(),
                "missing": [missing]}});
            let run = run_in_phase("Verifying", &recovery);
            out.clear();
            printer.write(&run, now(), true, &mut out).unwrap();
            !out.is_empty()
        });
        assert_eq!(printed, [true, false, true, true, false]);
    }

    #[test]
    fn drill_whose_copy_was_not_cut_off_gets_a_warning() {
        let warning = |result: &str| {
            let check = check_status_json(ISOLATION_CHECK, result, "not in force: a port answered");
            isolation_warning(&serde_json::from_value(json!({"checks": [check]})).unwrap())
        };
        assert_eq!(warning("Good"), None);
        assert!(warning("Unknown").unwrap().ends_with("was not in force: a port answered"));
    }
}
