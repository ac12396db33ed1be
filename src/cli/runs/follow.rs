//! Waits for a run and prints its events as they happen. On a terminal, also shows the current
//! progress.
//!
//! Waiting is read-only: the run continues if the user stops waiting.

use std::fmt::Debug;
use std::io::Write;
use std::time::{Duration, Instant};

use anyhow::bail;
use indicatif::{ProgressBar, ProgressStyle};
use jiff::Timestamp;
use kube::{Api, Client};

use crate::calendar::format_duration;
use crate::cli::lookup::{Called, ask, elapsed, has_status};
use crate::cli::shown::{self, say};
use crate::cli::style::Paint;
use crate::cli::{Outcome, is_broken_pipe};
use crate::object::on_one_line;
use crate::run::spec::ExperimentRun;
use crate::run::spec::sanctioned::ApprovalWord;
use crate::run::spec::status::{
    CheckStatus, ExperimentRunStatus, Happening, OutcomeWord, PhaseWord, ResultWord, WatchStatus,
};

const LOOK: Duration = Duration::from_secs(1);
/// Maximum time to keep retrying while the API server is unavailable.
const PATIENCE: Duration = Duration::from_mins(1);
/// Exit code if the run does not finish within `--timeout`.
const LATE: u8 = 6;
/// Exit code on SIGINT, following the shell convention.
const INTERRUPTED: u8 = 130;
/// Status reason of a completed dry run.
const TRIED: &str = "DryRun";

/// Follows a run until it finishes.
pub struct Followed {
    runs: Api<ExperimentRun>,
    called: Called,
}

/// Reports an error during the wait. Uses the exit code of a run error, so that it cannot be
/// mistaken for another run outcome.
#[must_use]
pub fn failed(error: &anyhow::Error) -> Outcome {
    if !is_broken_pipe(error) {
        say(&format!("{error:#}"));
    }
    Outcome::Ended(code(None))
}

/// Maps the outcome of a run to an exit code.
fn code(outcome: Option<OutcomeWord>) -> u8 {
    match outcome {
        Some(OutcomeWord::Passed) => 0,
        Some(OutcomeWord::Failed) => 1,
        Some(OutcomeWord::Aborted) => 2,
        Some(OutcomeWord::Inconclusive) => 3,
        Some(OutcomeWord::Skipped) => 4,
        Some(OutcomeWord::Error) | None => 5,
    }
}

/// Tells the user that the run continues unobserved, and how to stop it.
pub fn goes_on(run: &Called, why: &str) {
    say(&format!(
        "{run} {why}; the run continues: stop it with `firebreak stop {run}`, or check it with `firebreak status`"
    ));
}

impl Followed {
    /// Creates a follower for the named run.
    #[must_use]
    pub fn new(client: Client, called: Called) -> Self {
        Self {
            runs: Api::namespaced(client, &called.namespace),
            called,
        }
    }

    /// Prints events until the run finishes, the timeout expires, or the user interrupts.
    ///
    /// # Errors
    /// Fails if the run can no longer be read.
    pub async fn end(
        &self,
        timeout: Option<Duration>,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let late = async {
            match timeout {
                Some(timeout) => tokio::time::sleep(timeout).await,
                None => std::future::pending().await,
            }
        };
        let (why, code) = tokio::select! {
            ended = self.told(out) => return ended,
            () = late => {
                let timeout = timeout.unwrap_or_default();
                (format!("did not finish within {}", format_duration(timeout)), LATE)
            }
            Ok(()) = tokio::signal::ctrl_c() => ("is no longer being followed".to_owned(), INTERRUPTED),
        };
        goes_on(&self.called, &why);
        Ok(Outcome::Ended(code))
    }

    async fn told(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let bar = bar();
        let plain = bar.is_hidden();
        let mut diary = Diary::default();
        loop {
            let run = self.look().await?;
            let now = Timestamp::now();
            let written = bar.suspend(|| diary.write(&run, (now, plain), out));
            let status = run.status.clone().unwrap_or_default();
            if status.phase == PhaseWord::Closed {
                bar.finish_and_clear();
                written?;
                writeln!(out, "{}", shown::seen(&ended(&status)))?;
                let tried = status.reason.as_deref() == Some(TRIED);
                let code = if tried { 0 } else { code(status.outcome) };
                return Ok(Outcome::Ended(code));
            }
            written.inspect_err(|_| {
                bar.finish_and_clear();
                goes_on(
                    &self.called,
                    "cannot be followed because writing the output failed",
                );
            })?;
            bar.set_message(progress(&run, now));
            tokio::time::sleep(LOOK).await;
        }
    }

    /// Gets the run, retrying so that a short API server outage does not end the wait.
    async fn look(&self) -> anyhow::Result<ExperimentRun> {
        let begun = Instant::now();
        loop {
            match ask(self.runs.get_opt(&self.called.name)).await {
                Ok(Some(run)) => return Ok(run),
                Ok(None) => bail!("{} was deleted", self.called),
                Err(error) if has_status(&error, &[401, 403]) || begun.elapsed() > PATIENCE => {
                    let run = &self.called;
                    return Err(
                        error.context(format!("failed to get run {run}; the run continues"))
                    );
                }
                Err(_) => tokio::time::sleep(LOOK).await,
            }
        }
    }
}

/// Creates the progress spinner, which is drawn on stderr if that is a terminal.
fn bar() -> ProgressBar {
    let bar = ProgressBar::new_spinner();
    if let Ok(style) = ProgressStyle::with_template("{spinner} {wide_msg}") {
        bar.set_style(style);
    }
    bar.enable_steady_tick(Duration::from_millis(200));
    bar
}

/// Prints each event of a run once.
#[derive(Default)]
struct Diary {
    /// Time of the last event printed.
    told: Option<Timestamp>,
    /// Last observation, used to avoid repeats when there is no terminal to show it.
    seen: String,
}

impl Diary {
    /// Writes the new events. If `with_observations` is set, also writes the current observation
    /// when it has changed.
    fn write(
        &mut self,
        run: &ExperimentRun,
        (now, all): (Timestamp, bool),
        out: &mut dyn Write,
    ) -> std::io::Result<()> {
        let status = run.status.clone().unwrap_or_default();
        for (it, took) in happened(run, &status) {
            if self.told.is_none_or(|told| it.at.0 > told) {
                let took = took.map_or_else(String::new, |took| {
                    format!(" (after {})", format_duration(took))
                });
                writeln!(
                    out,
                    "{}",
                    line(it.at.0, it.phase, &format!("{}{took}", it.what))
                )?;
            }
        }
        self.told = status.timeline.last().map(|it| it.at.0).or(self.told);
        let seen = seen(run, &status);
        if all && !seen.is_empty() && seen != self.seen {
            writeln!(out, "{}", line(now, status.phase, &seen))?;
        }
        self.seen = seen;
        out.flush()
    }
}

fn line(at: Timestamp, phase: PhaseWord, what: &str) -> String {
    shown::seen(&format!("{at:.0}  {:<9}  {what}", word(phase)))
}

fn word(word: impl Debug) -> String {
    format!("{word:?}")
}

/// Returns the timeline. An event that ends a phase comes with the duration of that phase.
fn happened<'s>(
    run: &ExperimentRun,
    status: &'s ExperimentRunStatus,
) -> Vec<(&'s Happening, Option<Duration>)> {
    let made = run.metadata.creation_timestamp.as_ref().map(|it| it.0);
    let mut entered = made;
    let following = status.timeline.iter().skip(1).map(|it| it.phase);
    let following = following.chain([status.phase]);
    let each = status.timeline.iter().zip(following).map(|(it, next)| {
        if next == it.phase {
            return (it, None);
        }
        let took = entered.map(|entered| elapsed(entered, it.at.0));
        entered = Some(it.at.0);
        (it, took.filter(|took| !took.is_zero()))
    });
    each.collect()
}

/// Formats the progress of a run as one line, with control characters escaped.
fn progress(run: &ExperimentRun, now: Timestamp) -> String {
    let status = run.status.clone().unwrap_or_default();
    let made = run.metadata.creation_timestamp.as_ref().map(|it| it.0);
    let since = status.since.map(|it| it.0).or(made).unwrap_or(now);
    let took = format_duration(elapsed(since, now));
    let seen = seen(run, &status);
    let colon = if seen.is_empty() { "" } else { ": " };
    on_one_line(&format!("{} for {took}{colon}{seen}", word(status.phase)))
}

/// Describes the last observation of whatever the current phase waits for. Empty if the phase has
/// nothing to observe.
fn seen(run: &ExperimentRun, status: &ExperimentRunStatus) -> String {
    match status.phase {
        PhaseWord::Pending => approval(run),
        PhaseWord::Preflight => checks(&status.checks),
        PhaseWord::BackingUp => {
            let name = status.backup.as_ref().and_then(|it| it.name.as_deref());
            name.map_or_else(String::new, |name| format!("backup {name}"))
        }
        PhaseWord::Active => status.watch.as_ref().map_or_else(String::new, watched),
        PhaseWord::Reverting => {
            let stuck = status.revert.as_ref().and_then(|it| it.stuck_since);
            let stuck =
                stuck.map(|_| "the fault has not been reverted and needs manual intervention");
            stuck.unwrap_or_default().to_owned()
        }
        PhaseWord::Verifying => {
            let recovery = status.recovery.as_ref();
            match recovery.map(|it| (it.first_good, it.missing.join("; "))) {
                Some((Some(_), _)) => "healthy; waiting for it to stay healthy".to_owned(),
                Some((None, missing)) => missing,
                None => String::new(),
            }
        }
        PhaseWord::Reserving | PhaseWord::Injecting | PhaseWord::Closing | PhaseWord::Closed => {
            String::new()
        }
    }
}

/// Returns a hint if the run is waiting for approval, or else an empty string.
fn approval(run: &ExperimentRun) -> String {
    let frozen = run.spec.frozen.as_ref();
    let required = frozen.is_some_and(|it| it.approval == ApprovalWord::Required);
    if required && run.spec.approved_by.is_none() {
        let run = Called::from_object(run);
        format!("waiting for approval: `firebreak approve {run}`")
    } else {
        String::new()
    }
}

fn checks(checks: &[CheckStatus]) -> String {
    let good = |it: &&CheckStatus| it.result == ResultWord::Good;
    let open = checks.iter().find(|it| !good(it));
    let count = checks.iter().filter(good).count();
    match open {
        Some(open) => format!("{}: {}", open.name, open.seen),
        None if count > 0 => {
            format!("{count} of {count} checks passed; waiting for them to stay stable")
        }
        None => String::new(),
    }
}

fn watched(watch: &WatchStatus) -> String {
    let breaches = watch.breaches.iter();
    let breaches = breaches.map(|it| format!("{}: {}", it.reason, it.seen));
    let hit = (!watch.hit.is_empty()).then(|| format!("hit {}", watch.hit.join(", ")));
    let parts: Vec<String> = hit.into_iter().chain(breaches).collect();
    parts.join("; ")
}

/// Formats the outcome of a run as one line.
fn ended(status: &ExperimentRunStatus) -> String {
    let reason = status.reason.as_deref().unwrap_or_default();
    let message = status.message.as_deref().unwrap_or_default();
    match status.outcome {
        Some(outcome) => {
            let text = format!("{} ({reason}): {message}", word(outcome));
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
    fn since(phase: &str, said: &Value) -> ExperimentRun {
        let mut status = said.clone();
        status["phase"] = json!(phase);
        status["since"] = json!("2026-10-01T10:00:30Z");
        run(&status)
    }

    fn looks(name: &str, result: &str, seen: &str) -> Value {
        json!({"name": name, "result": result, "seen": seen, "at": "2026-10-01T10:00:40Z"})
    }

    /// Phase, status fields and the expected progress line.
    #[rustfmt::skip]
    const LINES: [(&str, &str, &str); 7] = [
        ("BackingUp", r#"{"backup": {"name": "drill-1"}}"#, "BackingUp for 20s: backup drill-1"),
        ("Injecting", "{}", "Injecting for 20s"),
        ("Active", r#"{"watch": {"hit": ["pg-1"]}}"#, "Active for 20s: hit pg-1"),
        ("Active", r#"{"watch": {"hit": ["pg-1"], "breaches": [{"reason": "NoWritableMember",
            "since": "2026-10-01T10:00:40Z", "samples": 1, "seen": "no ready member is the primary"}]}}"#,
            "Active for 20s: hit pg-1; NoWritableMember: no ready member is the primary"),
        ("Reverting", r#"{"revert": {"reason": "UserAbort", "requestedAt": "2026-10-01T10:00:30Z",
            "stuckSince": "2026-10-01T10:00:40Z"}}"#,
            "Reverting for 20s: the fault has not been reverted and needs manual intervention"),
        ("Verifying", r#"{"recovery": {"clockStart": "2026-10-01T10:00:30Z", "deadline": "2026-10-01T10:02:30Z",
            "missing": ["NotReady: 2 of 3 members are ready", "Busy: a backup"]}}"#,
            "Verifying for 20s: NotReady: 2 of 3 members are ready; Busy: a backup"),
        ("Verifying", r#"{"recovery": {"clockStart": "2026-10-01T10:00:30Z", "deadline": "2026-10-01T10:02:30Z",
            "firstGood": "2026-10-01T10:00:40Z"}}"#,
            "Verifying for 20s: healthy; waiting for it to stay healthy"),
    ];

    #[test]
    fn a_line_tells_how_far_it_is_and_what_it_waits_for() {
        let agrees = "waiting for approval: `firebreak approve db/drill-1`";
        assert_eq!(
            progress(&run(&Value::Null), now()),
            format!("Pending for 50s: {agrees}")
        );
        for (phase, said, line) in LINES {
            let said = serde_json::from_str(said).unwrap();
            assert_eq!(progress(&since(phase, &said), now()), line);
        }
        let mut checks = vec![looks("Busy", "Good", "no operation in progress")];
        let line = |checks: &[Value]| {
            let run = since("Preflight", &json!({"checks": checks}));
            progress(&run, now())
        };
        let hold = "Preflight for 20s: 1 of 1 checks passed; waiting for them to stay stable";
        assert_eq!(line(&checks), hold);
        checks.push(looks("Probe:web", "Waiting", "\u{1b}[2J\nPassed"));
        assert_eq!(
            line(&checks),
            "Preflight for 20s: Probe:web: \\u{1b}[2J\\u{a}Passed"
        );
    }

    #[test]
    fn without_a_terminal_there_is_a_line_each_time_that_something_else_is_awaited() {
        let written = |plain: bool| {
            let (mut diary, mut out) = (Diary::default(), Vec::new());
            for seen in ["1 of 3", "1 of 3", "2 of 3"] {
                let checks = json!({"checks": [looks("NotReady", "Waiting", seen)]});
                let run = since("Preflight", &checks);
                diary.write(&run, (now(), plain), &mut out).unwrap();
            }
            String::from_utf8(out).unwrap()
        };
        let line = |seen: &str| format!("2026-10-01T10:00:50Z  Preflight  NotReady: {seen}\n");
        assert_eq!(written(true), line("1 of 3") + &line("2 of 3"));
        assert_eq!(written(false), "");
    }
}
