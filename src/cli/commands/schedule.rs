//! `firebreak schedule next`: lists upcoming ticks, how clock changes affect them, and which of
//! them cannot start a run because a policy window is closed.

use std::io::Write;

use anyhow::{Context as _, bail};
use clap::{Args, Subcommand};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde::Serialize;

use crate::api::policy::GROUP;
use crate::base::calendar::{Dialect, Schedule, zone};
use crate::base::object::Object;
use crate::cli::inputs::manifest::{ManifestReader, ManifestSet};
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::inputs::windows::{
    BlockingWindow, ClusterPolicies, ClusterPolicyArgs, describe_closed,
};
use crate::cli::report::{self, VERSION};
use crate::cli::terminal::sanitize::write_sanitized;
use crate::cli::terminal::style::Paint;
use crate::cli::terminal::{Format, Outcome};
use crate::run::sanctioned::{CompiledExperiment, KIND};

use crate::cli::inputs::records::compile_experiment;

/// Arguments of `schedule`.
#[derive(Debug, Clone, Args)]
pub(crate) struct ScheduleArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Clone, Subcommand)]
enum Command {
    /// Print the upcoming ticks of SanctionedExperiments or of a schedule expression
    Next(NextArgs),
}

#[derive(Debug, Clone, Args)]
struct NextArgs {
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
    cluster_policies: ClusterPolicyArgs,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: Format,
}

/// Output of `schedule next --format json`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct TicksReport {
    version: &'static str,
    schedules: Vec<ScheduleTicks>,
}

/// A schedule and its ticks.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct ScheduleTicks {
    #[serde(skip_serializing_if = "Option::is_none")]
    experiment: Option<String>,
    schedule: String,
    time_zone: String,
    /// Reason that the experiment's target is unknown. Set only if a policy window may block a
    /// tick.
    #[serde(skip_serializing_if = "Option::is_none")]
    unknown: Option<String>,
    ticks: Vec<TickRow>,
}

/// A tick, or a time that is dropped because of a clock change.
#[derive(Debug, Serialize)]
struct TickRow {
    #[serde(rename = "utc")]
    instant: Timestamp,
    local: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    note: Option<&'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    closed: Vec<BlockingWindow>,
}

const SHIFTED: &str = "shifted: the scheduled time is skipped when clocks go forward";
const DROPPED: &str = "dropped: the scheduled time repeats when clocks go back";

impl HasInputs for ScheduleArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        let Command::Next(args) = &mut self.command;
        args.cluster_policies.inputs()
    }
}

impl ScheduleArgs {
    /// Runs the subcommand.
    ///
    /// # Errors
    /// Fails if a file cannot be read, a schedule is invalid, or the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let Command::Next(next) = &self.command;
        next.run(out)
    }
}

impl NextArgs {
    fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let from = self.from.unwrap_or_else(Timestamp::now);
        let mut read = read(&self.paths)?;
        let experiments = filter_experiments(&read);
        let cluster = self.cluster_policies.read(&mut read)?;
        let schedules = match &self.schedule {
            Some(text) => vec![self.schedule_ticks(None, text, &self.time_zone, from, &cluster)?],
            None => self.experiment_ticks(&experiments, from, &cluster)?,
        };
        if schedules.is_empty() {
            let paths = self.paths.join(", ");
            bail!("no schedule found in {paths}: expected a SanctionedExperiment with `schedules`");
        }
        let report = TicksReport { version: VERSION, schedules };
        match self.format {
            Format::Json => report::write(out, &report)?,
            Format::Text => write_sanitized(out, |out| write_text(out, &report))?,
        }
        Ok(Outcome::Fine)
    }

    fn experiment_ticks(
        &self,
        experiments: &[Object],
        from: Timestamp,
        cluster: &ClusterPolicies,
    ) -> anyhow::Result<Vec<ScheduleTicks>> {
        let mut all = Vec::new();
        for object in experiments {
            let sanctioned = compile_experiment(object)?;
            for tick in &sanctioned.spec.schedules {
                let zone_name = tick.time_zone.as_deref().unwrap_or("UTC");
                all.push(self.schedule_ticks(
                    Some(&sanctioned),
                    &tick.schedule,
                    zone_name,
                    from,
                    cluster,
                )?);
            }
        }
        Ok(all)
    }

    fn schedule_ticks(
        &self,
        experiment: Option<&CompiledExperiment>,
        text: &str,
        zone_name: &str,
        from: Timestamp,
        cluster: &ClusterPolicies,
    ) -> anyhow::Result<ScheduleTicks> {
        let zone = zone(zone_name)?;
        // An experiment that has not been applied yet is treated as created at `from`.
        let created = experiment.map(|it| it.timetable.created);
        let anchor = created.filter(|it| *it != Timestamp::UNIX_EPOCH);
        let anchor = anchor.unwrap_or(from);
        let anchored = |dialect| {
            let schedule = Schedule::parse(text, dialect, &zone)?;
            Ok::<_, anyhow::Error>(schedule.anchored(anchor))
        };
        let timetable =
            anchored(Dialect::Ours).with_context(|| format!("invalid schedule {text:?}"))?;
        if !timetable.is_possible() {
            bail!("schedule {text:?} matches no date");
        }
        let standard = anchored(Dialect::Standard)?;
        let mut ticks = tick_rows(&timetable, &standard, from, &zone, self.count);
        for row in ticks.iter_mut().filter(|row| row.note != Some(DROPPED)) {
            row.closed = cluster.closed_windows(experiment, row.instant);
        }
        let closed = ticks.iter().any(|row| !row.closed.is_empty());
        Ok(ScheduleTicks {
            experiment: experiment.map(|it| format!("{}/{}", it.namespace, it.name)),
            schedule: text.to_owned(),
            time_zone: zone_name.to_owned(),
            unknown: experiment.filter(|_| closed).and_then(|it| cluster.unknown_target_reason(it)),
            ticks,
        })
    }
}

fn read(paths: &[String]) -> anyhow::Result<ManifestSet> {
    let read = ManifestReader::default().read(paths, &mut std::io::stdin());
    Ok(read.into_result()?)
}

fn filter_experiments(read: &ManifestSet) -> Vec<Object> {
    let objects = read.manifests.iter().map(|it| &it.object);
    objects.filter(|it| it.is(GROUP, KIND)).cloned().collect()
}

/// Returns the ticks, merged with those that a Kubernetes CronJob would fire but firebreak drops.
fn tick_rows(
    schedule: &Schedule,
    standard: &Schedule,
    from: Timestamp,
    zone: &TimeZone,
    count: usize,
) -> Vec<TickRow> {
    let ticks = ticks_after(schedule, from, |_, so_far| so_far < count);
    let last = ticks.last().copied().unwrap_or(from);
    let standard_ticks = ticks_after(standard, from, |tick, _| tick <= last);
    let shifted = |tick: &Timestamp| (!standard_ticks.contains(tick)).then_some(SHIFTED);
    let mut rows: Vec<(Timestamp, Option<&str>)> =
        ticks.iter().map(|tick| (*tick, shifted(tick))).collect();
    let dropped = standard_ticks.iter().filter(|tick| !ticks.contains(tick));
    rows.extend(dropped.map(|tick| (*tick, Some(DROPPED))));
    rows.sort_by_key(|row| row.0);
    rows.into_iter()
        .map(|(instant, note)| TickRow {
            instant,
            local: format_local(instant, zone),
            note,
            closed: Vec::new(),
        })
        .collect()
}

/// Collects the ticks after `from` while `keep_going` returns true. It is called with each tick and
/// the number collected so far.
fn ticks_after(
    schedule: &Schedule,
    from: Timestamp,
    keep_going: impl Fn(Timestamp, usize) -> bool,
) -> Vec<Timestamp> {
    let mut all: Vec<Timestamp> = Vec::new();
    while let Some(next) = schedule.next_after(all.last().copied().unwrap_or(from))
        && keep_going(next, all.len())
    {
        all.push(next);
    }
    all
}

fn format_local(instant: Timestamp, zone: &TimeZone) -> String {
    let local = instant.to_zoned(zone.clone());
    local.strftime("%a %Y-%m-%d %H:%M:%S %Z").to_string()
}

fn write_text(out: &mut dyn Write, report: &TicksReport) -> anyhow::Result<()> {
    for (index, entry) in report.schedules.iter().enumerate() {
        if index > 0 {
            writeln!(out)?;
        }
        let prefix = entry.experiment.as_ref();
        let prefix = prefix.map_or_else(String::new, |name| format!("{name}: "));
        writeln!(out, "{prefix}{} in {}", entry.schedule, entry.time_zone)?;
        if let Some(reason) = &entry.unknown {
            let warning = format!("{reason}, so the windows of every policy are applied");
            writeln!(out, "  {}", Paint::warning(&warning))?;
        }
        for row in &entry.ticks {
            let closed = describe_closed(&row.closed);
            let parts = [&row.local, row.note.unwrap_or_default(), &closed];
            let parts: Vec<&str> = parts.into_iter().filter(|it| !it.is_empty()).collect();
            writeln!(out, "  {}  {}", row.instant, parts.join("  "))?;
        }
    }
    Ok(())
}
