//! Waiting for a run: what happens to it is told as it happens, and on a terminal also how far it is now.
//!
//! Whoever waits only looks: the run goes on when they stop.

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

/// How often it is looked how far a run is.
const LOOK: Duration = Duration::from_secs(1);
/// For how long nobody may answer.
const PATIENCE: Duration = Duration::from_mins(1);
/// The exit code where a run is not over in time.
const LATE: u8 = 6;
/// The exit code of who is interrupted, as shells have it.
const INTERRUPTED: u8 = 130;
/// What a run ends with that was only to be tried.
const TRIED: &str = "DryRun";

/// A run that is waited for.
pub struct Followed {
    runs: Api<ExperimentRun>,
    called: Called,
}

/// The outcome of a wait that failed. Its codes are those of runs, so that none is taken for another.
#[must_use]
pub fn failed(error: &anyhow::Error) -> Outcome {
    if !is_broken_pipe(error) {
        say(&format!("{error:#}"));
    }
    Outcome::Ended(code(None))
}

/// The exit code of an end.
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

/// Says that a run goes on of which nothing more is told, and how it can be ended.
pub fn goes_on(run: &Called, why: &str) {
    say(&format!(
        "{run} {why}, and goes on: `firebreak stop {run}` ends it, `firebreak status` tells how far it is"
    ));
}

impl Followed {
    /// A run of this cluster.
    #[must_use]
    pub fn new(client: Client, called: Called) -> Self {
        Self {
            runs: Api::namespaced(client, &called.namespace),
            called,
        }
    }

    /// Tells what happens until it is over, the time is, or somebody interrupts.
    ///
    /// # Errors
    /// When it cannot be seen any more.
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
                (format!("is not over after {}", format_duration(timeout)), LATE)
            }
            Ok(()) = tokio::signal::ctrl_c() => ("is not waited for any more".to_owned(), INTERRUPTED),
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
                goes_on(&self.called, "has nobody left who reads of it");
            })?;
            bar.set_message(progress(&run, now));
            tokio::time::sleep(LOOK).await;
        }
    }

    /// The run as it is now. An API server that is away for a moment ends no wait.
    async fn look(&self) -> anyhow::Result<ExperimentRun> {
        let begun = Instant::now();
        loop {
            match ask(self.runs.get_opt(&self.called.name)).await {
                Ok(Some(run)) => return Ok(run),
                Ok(None) => bail!("{} is gone: somebody has deleted it", self.called),
                Err(error) if has_status(&error, &[401, 403]) || begun.elapsed() > PATIENCE => {
                    let run = &self.called;
                    return Err(error.context(format!("{run} goes on, and cannot be seen")));
                }
                Err(_) => tokio::time::sleep(LOOK).await,
            }
        }
    }
}

/// A line on a terminal's standard error that tells how far it is.
fn bar() -> ProgressBar {
    let bar = ProgressBar::new_spinner();
    if let Ok(style) = ProgressStyle::with_template("{spinner} {wide_msg}") {
        bar.set_style(style);
    }
    bar.enable_steady_tick(Duration::from_millis(200));
    bar
}

/// What was told of a run so far.
#[derive(Default)]
struct Diary {
    /// Until when.
    told: Option<Timestamp>,
    /// What was seen last, where there is no terminal that shows it.
    seen: String,
}

impl Diary {
    /// Writes what has happened since, and with `all` also what is seen that nothing came of yet.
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

/// What has happened, and with the end of a phase how long that took.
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

/// How far a run is, in a line of which nothing is an order to the terminal.
fn progress(run: &ExperimentRun, now: Timestamp) -> String {
    let status = run.status.clone().unwrap_or_default();
    let made = run.metadata.creation_timestamp.as_ref().map(|it| it.0);
    let since = status.since.map(|it| it.0).or(made).unwrap_or(now);
    let took = format_duration(elapsed(since, now));
    let seen = seen(run, &status);
    let colon = if seen.is_empty() { "" } else { ": " };
    on_one_line(&format!("{} for {took}{colon}{seen}", word(status.phase)))
}

/// What was seen at the last look, of what the phase waits for; empty where that is nothing that anybody could see.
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
            let stuck = stuck.map(|_| "the fault does not end, somebody has to look");
            stuck.unwrap_or_default().to_owned()
        }
        PhaseWord::Verifying => {
            let recovery = status.recovery.as_ref();
            match recovery.map(|it| (it.first_good, it.missing.join("; "))) {
                Some((Some(_), _)) => {
                    "everything is as it should be, and has to stay so".to_owned()
                }
                Some((None, missing)) => missing,
                None => String::new(),
            }
        }
        PhaseWord::Reserving | PhaseWord::Injecting | PhaseWord::Closing | PhaseWord::Closed => {
            String::new()
        }
    }
}

/// That somebody has to agree, where it waits for that.
fn approval(run: &ExperimentRun) -> String {
    let frozen = run.spec.frozen.as_ref();
    let required = frozen.is_some_and(|it| it.approval == ApprovalWord::Required);
    if required && run.spec.approved_by.is_none() {
        let run = Called::from_object(run);
        format!("it waits for somebody who agrees: `firebreak approve {run}`")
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
        None if count > 0 => format!("{count} of {count} checks hold, and have to for a while"),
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

/// How a run ended, in a line.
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

    /// A run to which somebody has to agree, as it was made fifty seconds ago.
    fn run(status: &Value) -> ExperimentRun {
        let frozen = json!({"hypothesis": "it holds", "approval": "Required", "native": {"podDelete": {}},
            "workload": {"kind": "StatefulSet", "name": "pg"}});
        let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-1", "namespace": "db", "creationTimestamp": "2026-10-01T10:00:00Z"},
            "spec": {"experiment": "drill", "frozen": frozen}, "status": status});
        serde_json::from_value(run).unwrap()
    }

    /// One that has been in a phase for twenty seconds, and says this besides.
    fn since(phase: &str, said: &Value) -> ExperimentRun {
        let mut status = said.clone();
        status["phase"] = json!(phase);
        status["since"] = json!("2026-10-01T10:00:30Z");
        run(&status)
    }

    fn looks(name: &str, result: &str, seen: &str) -> Value {
        json!({"name": name, "result": result, "seen": seen, "at": "2026-10-01T10:00:40Z"})
    }

    /// A phase, what a run says in it, and the line that tells how far it is.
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
            "Reverting for 20s: the fault does not end, somebody has to look"),
        ("Verifying", r#"{"recovery": {"clockStart": "2026-10-01T10:00:30Z", "deadline": "2026-10-01T10:02:30Z",
            "missing": ["NotReady: 2 of 3 members are ready", "Busy: a backup"]}}"#,
            "Verifying for 20s: NotReady: 2 of 3 members are ready; Busy: a backup"),
        ("Verifying", r#"{"recovery": {"clockStart": "2026-10-01T10:00:30Z", "deadline": "2026-10-01T10:02:30Z",
            "firstGood": "2026-10-01T10:00:40Z"}}"#,
            "Verifying for 20s: everything is as it should be, and has to stay so"),
    ];

    #[test]
    fn a_line_tells_how_far_it_is_and_what_it_waits_for() {
        let agrees = "it waits for somebody who agrees: `firebreak approve db/drill-1`";
        assert_eq!(
            progress(&run(&Value::Null), now()),
            format!("Pending for 50s: {agrees}")
        );
        for (phase, said, line) in LINES {
            let said = serde_json::from_str(said).unwrap();
            assert_eq!(progress(&since(phase, &said), now()), line);
        }
        let mut checks = vec![looks("Busy", "Good", "nothing keeps it busy")];
        let line = |checks: &[Value]| {
            let run = since("Preflight", &json!({"checks": checks}));
            progress(&run, now())
        };
        let hold = "Preflight for 20s: 1 of 1 checks hold, and have to for a while";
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
