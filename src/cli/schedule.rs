//! `firebreak schedule next`: lists upcoming ticks, how clock changes affect them, and which of
//! them cannot start a run because a policy window is closed.

use std::io::Write;

use anyhow::{Context as _, bail};
use clap::{Args, Subcommand};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde::Serialize;

use super::inputs::manifest::{Reader, Reading};
use super::report::{self, VERSION};
use super::shown::shown;
use super::style::Paint;
use super::windows::{Beside, Closed, Held, told};
use super::{Format, Outcome};
use crate::calendar::{Dialect, Schedule, zone};
use crate::fault::Surroundings;
use crate::object::Object;
use crate::policy::spec::GROUP;
use crate::run::sanctioned::{KIND, Sanctioned};

/// Arguments of `schedule`.
#[derive(Debug, Clone, Args)]
pub struct Schedules {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Clone, Subcommand)]
enum Command {
    /// Print the upcoming ticks of SanctionedExperiments or of a schedule expression
    Next(Next),
}

#[derive(Debug, Clone, Args)]
struct Next {
    /// Files with SanctionedExperiments
    #[arg(required_unless_present = "schedule")]
    paths: Vec<String>,
    /// Schedule expression: five cron fields, a macro such as @weekly, or an interval such as
    /// @every 24h
    #[arg(long, conflicts_with = "paths")]
    schedule: Option<String>,
    /// IANA time zone of the expression
    #[arg(long, default_value = "UTC", requires = "schedule")]
    time_zone: String,
    /// Start time, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    from: Option<Timestamp>,
    /// Number of ticks to print per schedule
    #[arg(long, default_value_t = 5)]
    count: usize,
    #[command(flatten)]
    beside: Beside,
    /// Output format
    #[arg(
        long,
        short = 'o',
        visible_alias = "output",
        value_enum,
        default_value_t
    )]
    format: Format,
}

/// Output of `schedule next --format json`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct TicksReport {
    version: &'static str,
    schedules: Vec<Listed>,
}

/// A schedule and its ticks.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Listed {
    #[serde(skip_serializing_if = "Option::is_none")]
    experiment: Option<String>,
    schedule: String,
    time_zone: String,
    /// Reason that the experiment's target is unknown. Set only if a policy window may block a
    /// tick.
    #[serde(skip_serializing_if = "Option::is_none")]
    unknown: Option<String>,
    ticks: Vec<Row>,
}

/// A tick, or a time that is dropped because of a clock change.
#[derive(Debug, Serialize)]
struct Row {
    #[serde(rename = "utc")]
    instant: Timestamp,
    local: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    note: Option<&'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    closed: Vec<Closed>,
}

const SHIFTED: &str = "shifted: the scheduled time is skipped when clocks go forward";
const DROPPED: &str = "dropped: the scheduled time repeats when clocks go back";

impl Schedules {
    /// Runs the subcommand.
    ///
    /// # Errors
    /// Fails if a file cannot be read, a schedule is invalid, or the output cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let Command::Next(next) = &self.command;
        next.run(out)
    }
}

impl Next {
    fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let from = self.from.unwrap_or_else(Timestamp::now);
        let mut read = read(&self.paths)?;
        let ours = sanctioned(&read);
        let held = self.beside.read(&mut read)?;
        let schedules = match &self.schedule {
            Some(text) => vec![self.listed(None, (text, &self.time_zone), (from, &held))?],
            None => self.of_files(&ours, (from, &held))?,
        };
        if schedules.is_empty() {
            let paths = self.paths.join(", ");
            bail!("no schedule found in {paths}: expected a SanctionedExperiment with `schedules`");
        }
        let report = TicksReport {
            version: VERSION,
            schedules,
        };
        match self.format {
            Format::Json => report::write(out, &report)?,
            Format::Text => shown(out, |out| text(out, &report))?,
        }
        Ok(Outcome::Fine)
    }

    fn of_files(
        &self,
        experiments: &[Object],
        against: (Timestamp, &Held),
    ) -> anyhow::Result<Vec<Listed>> {
        let mut all = Vec::new();
        for object in experiments {
            let sanctioned = compiled(object)?;
            for tick in &sanctioned.spec.schedules {
                let named = tick.time_zone.as_deref().unwrap_or("UTC");
                let written = (tick.schedule.as_str(), named);
                all.push(self.listed(Some(&sanctioned), written, against)?);
            }
        }
        Ok(all)
    }

    fn listed(
        &self,
        of: Option<&Sanctioned>,
        (text, named): (&str, &str),
        (from, held): (Timestamp, &Held),
    ) -> anyhow::Result<Listed> {
        let zone = zone(named)?;
        // An experiment that has not been applied yet is treated as created at `from`.
        let created = of.map(|it| it.timetable.created);
        let anchor = created.filter(|it| *it != Timestamp::UNIX_EPOCH);
        let anchor = anchor.unwrap_or(from);
        let anchored = |dialect| {
            let schedule = Schedule::parse(text, dialect, &zone)?;
            Ok::<_, anyhow::Error>(schedule.anchored(anchor))
        };
        let ours = anchored(Dialect::Ours).with_context(|| format!("invalid schedule {text:?}"))?;
        if !ours.is_possible() {
            bail!("schedule {text:?} matches no date");
        }
        let plain = anchored(Dialect::Standard)?;
        let mut ticks = rows(&ours, &plain, (from, &zone), self.count);
        for row in ticks.iter_mut().filter(|row| row.note != Some(DROPPED)) {
            row.closed = held.closed(of, row.instant);
        }
        let closed = ticks.iter().any(|row| !row.closed.is_empty());
        Ok(Listed {
            experiment: of.map(|it| format!("{}/{}", it.namespace, it.name)),
            schedule: text.to_owned(),
            time_zone: named.to_owned(),
            unknown: of.filter(|_| closed).and_then(|it| held.unknown(it)),
            ticks,
        })
    }
}

fn read(paths: &[String]) -> anyhow::Result<Reading> {
    let read = Reader::default().read(paths, &mut std::io::stdin());
    Ok(read.whole()?)
}

fn sanctioned(read: &Reading) -> Vec<Object> {
    let objects = read.manifests.iter().map(|it| &it.object);
    objects.filter(|it| it.is(GROUP, KIND)).cloned().collect()
}

/// Reads the SanctionedExperiments from manifests.
///
/// # Errors
/// Fails if an input cannot be read.
pub fn experiments(paths: &[String]) -> anyhow::Result<Vec<Object>> {
    Ok(sanctioned(&read(paths)?))
}

/// Validates and compiles a SanctionedExperiment.
///
/// # Errors
/// Returns all validation errors in one message.
pub fn compiled(object: &Object) -> anyhow::Result<Sanctioned> {
    Sanctioned::compile(object, Surroundings::NONE).map_err(|wrong| {
        let wrong: Vec<String> = wrong.iter().map(ToString::to_string).collect();
        anyhow::anyhow!("{}: {}", object.reference(), wrong.join("; "))
    })
}

/// Returns the ticks, merged with those that a Kubernetes CronJob would fire but firebreak drops.
fn rows(
    ours: &Schedule,
    plain: &Schedule,
    (from, zone): (Timestamp, &TimeZone),
    count: usize,
) -> Vec<Row> {
    let ticks = following(ours, from, |_, found| found < count);
    let last = ticks.last().copied().unwrap_or(from);
    let others = following(plain, from, |tick, _| tick <= last);
    let shifted = |tick: &Timestamp| (!others.contains(tick)).then_some(SHIFTED);
    let mut rows: Vec<(Timestamp, Option<&str>)> =
        ticks.iter().map(|tick| (*tick, shifted(tick))).collect();
    let dropped = others.iter().filter(|tick| !ticks.contains(tick));
    rows.extend(dropped.map(|tick| (*tick, Some(DROPPED))));
    rows.sort_by_key(|row| row.0);
    rows.into_iter()
        .map(|(instant, note)| Row {
            instant,
            local: zone_time(instant, zone),
            note,
            closed: Vec::new(),
        })
        .collect()
}

/// Collects the ticks after `from` while `keep_going` returns true. It is called with each tick and
/// the number collected so far.
fn following(
    schedule: &Schedule,
    from: Timestamp,
    wanted: impl Fn(Timestamp, usize) -> bool,
) -> Vec<Timestamp> {
    let mut all: Vec<Timestamp> = Vec::new();
    while let Some(next) = schedule.next_after(all.last().copied().unwrap_or(from))
        && wanted(next, all.len())
    {
        all.push(next);
    }
    all
}

fn zone_time(instant: Timestamp, zone: &TimeZone) -> String {
    let local = instant.to_zoned(zone.clone());
    local.strftime("%a %Y-%m-%d %H:%M:%S %Z").to_string()
}

fn text(out: &mut dyn Write, report: &TicksReport) -> anyhow::Result<()> {
    for (at, listed) in report.schedules.iter().enumerate() {
        if at > 0 {
            writeln!(out)?;
        }
        let of = listed.experiment.as_ref();
        let of = of.map_or_else(String::new, |name| format!("{name}: "));
        writeln!(out, "{of}{} in {}", listed.schedule, listed.time_zone)?;
        if let Some(why) = &listed.unknown {
            let warning = format!("{why}, so the windows of every policy are applied");
            writeln!(out, "  {}", Paint::warning(&warning))?;
        }
        for row in &listed.ticks {
            let closed = told(&row.closed);
            let parts = [&row.local, row.note.unwrap_or_default(), &closed];
            let parts: Vec<&str> = parts.into_iter().filter(|it| !it.is_empty()).collect();
            writeln!(out, "  {}  {}", row.instant, parts.join("  "))?;
        }
    }
    Ok(())
}
