//! Renders run status as a table: in full, as appended lines for changed rows, or redrawn in place
//! on a terminal.

use std::fmt::{Debug, Write as _};

use anstream::ColorChoice;
use anstream::adapter::strip_str;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use jiff::Timestamp;

use super::{RunRow, StatusReport, StopRow, WebhookState, chaos, paused};
use crate::api::experiment::recovery::BoundsStatus;
use crate::api::experiment::status::RunPhase;
use crate::api::stop::StopState;
use crate::base::advice::{Destination, advice, command};
use crate::base::calendar::format_age;
use crate::base::object::escape_to_one_line;
use crate::cli::commands::stop::progress::render_objects;
use crate::cli::inputs::lookup::elapsed;
use crate::cli::inputs::webhook_state::NOT_INSTALLED;
use crate::cli::terminal::columns::has_headers;
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::style::Paint;

/// Column headers. Without `-o wide`, AGE is last, so that its changing width moves no other column.
const HEADERS: [&str; 11] = [
    "NAMESPACE/NAME",
    "EXPERIMENT",
    "PHASE",
    "OUTCOME",
    "REASON",
    "TARGETS",
    "RECOVERY",
    "AGE",
    "DRY RUN",
    "CREATED",
    "MESSAGE",
];
/// Number of columns without `-o wide`.
const NARROW: usize = 8;
/// Index of the OUTCOME column.
const OUTCOME_COLUMN: usize = 3;
/// Maximum number of targets listed by name.
const MAX_LISTED_TARGETS: usize = 3;

/// The text of each column of a row.
type Cells = [String; HEADERS.len()];

/// A table that rows are appended to. Each column is as wide as its widest cell so far.
#[derive(Debug, Default)]
pub(crate) struct Table {
    widths: [usize; HEADERS.len()],
    format: TableFormat,
}

impl Table {
    pub(super) fn new(format: TableFormat) -> Self {
        Self { format, ..Self::default() }
    }

    /// Renders the full report, with emergency stops first.
    pub(super) fn render(mut self, report: &StatusReport, now: Timestamp) -> String {
        self.render_changes(None, report, now)
    }

    /// Renders what changed since `before`. On the first call, that is the header and all rows.
    pub(super) fn render_changes(
        &mut self,
        before: Option<&StatusReport>,
        report: &StatusReport,
        now: Timestamp,
    ) -> String {
        let mut text = report.notices.render_outages(before.map(|before| &before.notices));
        text += &render_stop_changes(before, report);
        if before.is_none_or(|before| before.notices != report.notices) {
            text += &report.notices.render(&report.destination);
        }
        text += &render_chaos(before, report, now, self.format);
        let unchanged = |row: &&RunRow| before.is_some_and(|before| before.runs.contains(row));
        let rows: Vec<&RunRow> = report.runs.iter().filter(|row| !unchanged(row)).collect();
        let cells: Vec<Cells> =
            rows.iter().map(|row| self.format.cells(cells(row, report, now), NARROW)).collect();
        if report.runs.is_empty() && before.is_none() && has_headers() {
            text.push_str("no experiment runs found\n");
        }
        let first = !rows.is_empty() && self.widths == [0; HEADERS.len()] && has_headers();
        let headers = first.then(|| self.format.cells(HEADERS, NARROW).map(str::to_owned));
        for row in headers.iter().chain(&cells) {
            for (width, cell) in self.widths.iter_mut().zip(row) {
                *width = cell.chars().count().max(*width);
            }
        }
        if let Some(headers) = &headers {
            let _ = writeln!(text, "{}", self.line(headers, None));
        }
        for (row, cells) in rows.iter().zip(&cells) {
            let _ = writeln!(text, "{}", self.line(cells, Some(row)));
        }
        text
    }

    fn line(&self, cells: &Cells, row: Option<&RunRow>) -> String {
        let padded = cells.iter().zip(self.widths).enumerate();
        let padded = padded.map(|(column, (cell, width))| {
            let text = format!("{cell:<width$}");
            match row.and_then(|row| row.outcome).filter(|_| column == OUTCOME_COLUMN) {
                Some(outcome) => Paint::outcome(outcome, &text),
                None => text,
            }
        });
        let padded: Vec<String> = padded.collect();
        padded.join("  ").trim_end().to_owned()
    }
}

/// Renders the emergency stops that are new, changed or deleted.
fn render_stop_changes(before: Option<&StatusReport>, report: &StatusReport) -> String {
    let mut text = String::new();
    let before_webhook = before.map(|before| before.webhook);
    let is_same_webhook = before_webhook == Some(report.webhook);
    let unchanged = |stop: &&StopRow| {
        is_same_webhook && before.is_some_and(|it| it.emergency_stops.contains(stop))
    };
    if !report.installed {
        if before.is_none_or(|before| before.installed) {
            let _ = writeln!(text, "{}", Paint::failure(NOT_INSTALLED));
        }
    } else if report.emergency_stops.is_empty() && !is_same_webhook {
        if report.webhook == WebhookState::NotResponding {
            let _ = writeln!(
                text,
                "{}",
                Paint::failure(
                    &report.webhook.warning().unwrap_or_default().text(&report.destination)
                )
            );
        } else if before_webhook == Some(WebhookState::NotResponding) {
            let _ = writeln!(
                text,
                "{}",
                report
                    .webhook
                    .warning()
                    .unwrap_or("firebreak's webhook responds again".into())
                    .text(&report.destination)
            );
        }
    }
    for stop in report.emergency_stops.iter().filter(|stop| !unchanged(stop)) {
        let _ = writeln!(
            text,
            "{}",
            Paint::failure(&describe_stop(stop, report.webhook, &report.destination))
        );
        if let Some(author) = report.stop_authors.get(&stop.name) {
            let _ = writeln!(text, "  created by {author}");
        }
        if !stop.objects.is_empty() {
            let _ = writeln!(text, "{}", render_objects(&stop.objects));
        }
    }
    let exists = |name: &str| report.emergency_stops.iter().any(|it| it.name == name);
    let previous = before.iter().flat_map(|it| &it.emergency_stops);
    for stop in previous.filter(|stop| !exists(&stop.name)) {
        let _ = writeln!(text, "EmergencyStop {} was deleted", stop.name);
    }
    text
}

/// Renders all chaos if any of it has changed.
fn render_chaos(
    before: Option<&StatusReport>,
    report: &StatusReport,
    now: Timestamp,
    format: TableFormat,
) -> String {
    let is_stopping = |status: &StatusReport| {
        status.emergency_stops.iter().any(|stop| stop.stopping > 0 && !awaits_recovery(stop))
            || status.runs.iter().any(|run| run.phase == RunPhase::Reverting)
    };
    let current = (&report.chaos, &report.paused, &report.chaos_errors, is_stopping(report));
    if before
        .is_some_and(|it| (&it.chaos, &it.paused, &it.chaos_errors, is_stopping(it)) == current)
    {
        return String::new();
    }
    let mut text = match (report.chaos.as_slice(), report.chaos_errors.as_slice()) {
        ([], []) if is_stopping(report) => {
            "no chaos is known to be live, but some is not yet confirmed as stopped\n".to_owned()
        }
        ([], []) if report.searched.is_empty() => "no chaos is live\n".to_owned(),
        ([], []) => format!("no chaos is live in {}\n", report.searched),
        ([], _) => String::new(),
        (rows, _) => chaos::render(rows, now, format) + "\n",
    };
    text.push_str(&paused::render(&report.paused));
    text.extend(report.blocked_syncs.iter().flat_map(|line| [line, "\n"]));
    if let [first, rest @ ..] = report.chaos_errors.as_slice() {
        let more = if rest.is_empty() {
            String::new()
        } else {
            format!(" (and {} more errors)", rest.len())
        };
        let _ = writeln!(text, "live chaos may be missing: {first}{more}");
    }
    text
}

fn describe_stop(stop: &StopRow, webhook: WebhookState, destination: &Destination) -> String {
    let StopRow { name, reason, .. } = stop;
    let suffix = if reason.is_empty() { String::new() } else { format!(": {reason}") };
    let scope =
        if stop.everything { "new chaos is denied" } else { "new chaos in its scope is denied" };
    let until =
        advice!["until you run ", command!("firebreak resume --stop {}", name)].text(destination);
    let effect = match webhook.warning() {
        None => format!("{scope} {until}"),
        Some(warning) => format!("{}\n  it exists {until}", warning.text(destination)),
    };
    if awaits_recovery(stop) {
        let open = stop.stopping;
        return format!(
            "EMERGENCY STOP {name}{suffix}\n  {effect}; every fault has ended, runs still open: {open}"
        );
    }
    let ending = stop.stopping;
    let ended = stop.stopped;
    format!("EMERGENCY STOP {name}{suffix}\n  {effect}; stopping: {ending}, stopped: {ended}")
}

/// Whether a stop counts only runs whose fault has ended. A run counts as stopping until it closes.
fn awaits_recovery(stop: &StopRow) -> bool {
    stop.stopping > 0
        && !stop.objects.is_empty()
        && stop.objects.iter().all(|object| object.state == StopState::Stopped)
}

fn cells(row: &RunRow, report: &StatusReport, now: Timestamp) -> Cells {
    let or_none = |text: Option<String>| text.unwrap_or_else(|| "-".to_owned());
    let phase = report.phases.get(&(row.namespace.clone(), row.name.clone()));
    let in_seconds = row.recovery.map(|range| BoundsStatus {
        low: range.low.saturating_mul(1_000),
        high: range.high.saturating_mul(1_000),
    });
    let recovery = row.recovery_milliseconds.or(in_seconds);
    [
        format!("{}/{}", row.namespace, row.name),
        row.experiment.clone(),
        phase.cloned().unwrap_or_else(|| variant_name(row.phase)),
        or_none(row.qualified_outcome()),
        or_none(row.reason.clone()),
        or_none(targets(&row.targets)),
        or_none(recovery.map(BoundsStatus::describe_milliseconds)),
        or_none(row.created.map(|created| format_age(elapsed(created, now)))),
        row.dry_run.to_string(),
        or_none(row.created.map(|created| format!("{created:.0}"))),
        or_none(row.message.as_deref().map(escape_to_one_line)),
    ]
}

fn variant_name(value: impl Debug) -> String {
    format!("{value:?}")
}

/// Formats the names of the first targets and the count of the rest.
pub(super) fn targets(all: &[String]) -> Option<String> {
    let names = all.iter().take(MAX_LISTED_TARGETS);
    let names = names.map(|it| it.rsplit('/').next().unwrap_or_default());
    let names: Vec<&str> = names.collect();
    let more = all.len().saturating_sub(MAX_LISTED_TARGETS);
    match (names.as_slice(), more) {
        ([], _) => None,
        (names, 0) => Some(names.join(",")),
        (names, more) => Some(format!("{}+{more}", names.join(","))),
    }
}

/// A terminal area that is redrawn in place.
pub(crate) struct Screen(ProgressBar);

impl Screen {
    /// Returns `None` if stdout is not a terminal.
    #[must_use]
    pub(crate) fn new() -> Option<Self> {
        let bar = ProgressBar::with_draw_target(None, ProgressDrawTarget::stdout());
        bar.set_style(ProgressStyle::with_template("{msg}").ok()?);
        (!bar.is_hidden()).then_some(Self(bar))
    }

    /// Replaces the displayed text.
    pub(crate) fn show(&self, text: &str) {
        let plain = anstream::AutoStream::choice(&std::io::stdout()) == ColorChoice::Never;
        let text = text.trim_end();
        self.0.set_message(if plain { strip_str(text).to_string() } else { text.to_owned() });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::experiment::status::RunOutcome;
    use crate::cli::commands::status::SecondsRange;

    fn now() -> Timestamp {
        "2026-10-01T10:00:00Z".parse().unwrap()
    }

    fn row(name: &str) -> RunRow {
        RunRow {
            recovery_milliseconds: None,
            namespace: "db".to_owned(),
            name: name.to_owned(),
            experiment: "drill".to_owned(),
            dry_run: false,
            phase: RunPhase::Active,
            outcome: None,
            verified: None,
            is_unmeasured: false,
            reason: None,
            message: None,
            targets: vec!["db/pg-1".to_owned()],
            recovery: None,
            created: "2026-10-01T09:57:00Z".parse().ok(),
        }
    }

    fn report(stops: Vec<StopRow>, runs: Vec<RunRow>) -> StatusReport {
        StatusReport { emergency_stops: stops, runs, ..StatusReport::default() }
    }

    fn finished_row(name: &str) -> RunRow {
        RunRow {
            phase: RunPhase::Closed,
            outcome: Some(RunOutcome::Passed),
            reason: Some("Recovered".to_owned()),
            recovery: Some(SecondsRange { low: 6, high: 9 }),
            ..row(name)
        }
    }

    fn plain(text: &str) -> String {
        strip_str(text).to_string()
    }

    #[test]
    fn outcome_says_that_availability_was_not_measured() {
        let stored = serde_json::json!({"metadata": {"name": "drill-1"},
            "spec": {"experiment": "drill", "frozen": {"hypothesis": "it holds"}},
            "status": {"outcome": "Passed", "message": "recovered", "injectedAt": now()}});
        let run: crate::api::experiment::run::ExperimentRun =
            serde_json::from_value(stored).unwrap();
        assert_eq!(
            cells(&RunRow::from(&run), &report(Vec::new(), Vec::new()), now())[3],
            "Passed (not verified, availability not measured)"
        );
    }

    #[test]
    fn run_that_awaits_its_recovery_is_not_called_unconfirmed() {
        let run = serde_json::json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "namespace": "db", "name": "drill-2", "state": "Stopped", "message": "no fault is in effect"});
        let stop = StopRow {
            objects: vec![serde_json::from_value(run).unwrap()],
            name: "incident".to_owned(),
            reason: String::new(),
            everything: true,
            stopping: 1,
            stopped: 0,
        };
        let text = plain(&Table::default().render(&report(vec![stop], Vec::new()), now()));
        assert!(text.contains("every fault has ended, runs still open: 1"), "{text}");
        assert!(text.contains("no chaos is live"), "{text}");
    }

    #[test]
    fn columns_fit_their_content_and_stops_come_first() {
        let stop = StopRow {
            objects: Vec::new(),
            name: "incident".to_owned(),
            reason: "a fire".to_owned(),
            everything: true,
            stopping: 1,
            stopped: 2,
        };
        let status = StatusReport {
            webhook: WebhookState::Responding,
            ..report(vec![stop], vec![row("drill-2"), finished_row("drill-1")])
        };
        assert_eq!(
            plain(&Table::default().render(&status, now())),
            "not checked: whether a database is down, because the databases could not be read\n\
             EMERGENCY STOP incident: a fire\n\
             \x20 new chaos is denied until you run `firebreak resume --stop incident`; stopping: 1, stopped: 2\n\
             no chaos is known to be live, but some is not yet confirmed as stopped\n\
             NAMESPACE/NAME  EXPERIMENT  PHASE   OUTCOME  REASON     TARGETS  RECOVERY  AGE\n\
             db/drill-2      drill       Active  -        -          pg-1     -         3m\n\
             db/drill-1      drill       Closed  Passed   Recovered  pg-1     6-9s      3m\n"
        );
        let empty = Table::default().render(&report(Vec::new(), Vec::new()), now());
        assert!(
            empty.ends_with("be read\nno chaos is live\nno experiment runs found\n"),
            "{empty}"
        );
    }

    #[test]
    fn unchanged_rows_are_not_printed_again() {
        let before = report(Vec::new(), vec![row("drill-2"), finished_row("drill-1")]);
        let after = report(Vec::new(), vec![finished_row("drill-2"), finished_row("drill-1")]);
        let mut table = Table::default();
        table.render_changes(None, &before, now());
        assert_eq!(table.render_changes(Some(&before), &before, now()), "");
        assert_eq!(
            plain(&table.render_changes(Some(&before), &after, now())),
            "db/drill-2      drill       Closed  Passed   Recovered  pg-1     6-9s      3m\n"
        );
    }

    #[test]
    fn long_target_lists_are_truncated() {
        let many: Vec<String> = (0..5).map(|it| format!("db/pg-{it}")).collect();
        assert_eq!(targets(&many).unwrap(), "pg-0,pg-1,pg-2+2");
        assert_eq!(targets(&[]), None);
    }
}
