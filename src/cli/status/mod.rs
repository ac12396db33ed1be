//! `firebreak status`: what is stopped, and how far runs of sanctioned experiments are.

pub mod table;

use std::io::Write;
use std::time::Duration;

use clap::Args;
use jiff::Timestamp;
use kube::api::ListParams;
use kube::{Api, Client, ResourceExt as _};
use serde::Serialize;

use super::inputs::live::Live;
use super::lookup::{ask, has_status, uninstalled};
use super::report::{self, VERSION};
use super::shown::{say, seen};
use super::{Format, Outcome};
use crate::run::spec::status::{OutcomeWord, PhaseWord};
use crate::run::spec::{EmergencyStop, ExperimentRun};
use table::{Screen, Table};

/// The kind of what stops runs.
const STOP: &str = "EmergencyStop";

/// How often it is looked while it is watched.
const LOOK: Duration = Duration::from_secs(1);

/// Arguments of `status`.
#[derive(Debug, Clone, Args)]
pub struct Telling {
    /// Only runs of this namespace
    #[arg(short, long)]
    namespace: Option<String>,
    /// Runs of every namespace, as without --namespace
    #[arg(short = 'A', long)]
    all_namespaces: bool,
    /// Keep looking, and show what changes
    #[arg(short, long)]
    watch: bool,
    /// How it is written
    #[arg(
        long,
        short = 'o',
        visible_alias = "output",
        value_enum,
        default_value_t
    )]
    format: Format,
    #[command(flatten)]
    live: Live,
}

/// What `status --format json` writes.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StatusReport {
    /// Version of this shape.
    pub version: &'static str,
    /// The kinds that whoever asks may not list, so that nobody can tell here what there is of them.
    pub unseen: Vec<&'static str>,
    /// What stops runs, by name.
    pub emergency_stops: Vec<StopRow>,
    /// The runs: those that are not over first, and of each the newest first.
    pub runs: Vec<RunRow>,
}

/// An EmergencyStop.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StopRow {
    /// Its name.
    pub name: String,
    /// Why, in the words of whoever made it.
    pub reason: String,
    /// Whether it stops everything, and not only what is in its scope.
    pub everything: bool,
    /// How many runs are being ended by it.
    pub stopping: u32,
    /// How many were.
    pub stopped: u32,
}

/// A run.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RunRow {
    /// Its namespace.
    pub namespace: String,
    /// Its name.
    pub name: String,
    /// The SanctionedExperiment that it is of, in the same namespace.
    pub experiment: String,
    /// Whether it only tries, and injects nothing.
    pub dry_run: bool,
    /// Where it is.
    pub phase: PhaseWord,
    /// How it ended.
    pub outcome: Option<OutcomeWord>,
    /// Why, for machines.
    pub reason: Option<String>,
    /// Why, for people.
    pub message: Option<String>,
    /// The pods that it may hit, `namespace/name`.
    pub targets: Vec<String>,
    /// How long recovery took.
    pub recovery: Option<Seconds>,
    /// When it was made.
    pub created: Option<Timestamp>,
}

/// Between which two numbers of seconds something took.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Seconds {
    /// At least.
    pub low: u64,
    /// At most.
    pub high: u64,
}

impl From<&EmergencyStop> for StopRow {
    fn from(stop: &EmergencyStop) -> Self {
        let status = stop.status.clone().unwrap_or_default();
        Self {
            name: stop.name_any(),
            reason: stop.spec.reason.clone(),
            everything: stop.spec.scope.is_none(),
            stopping: status.stopping,
            stopped: status.stopped,
        }
    }
}

impl From<&ExperimentRun> for RunRow {
    fn from(run: &ExperimentRun) -> Self {
        let status = run.status.clone().unwrap_or_default();
        let pinned = status.pinned.iter().flatten();
        let recovery = status.recovery.and_then(|it| it.seconds);
        Self {
            namespace: run.namespace().unwrap_or_default(),
            name: run.name_any(),
            experiment: run.spec.experiment.clone(),
            dry_run: run.spec.dry_run,
            phase: status.phase,
            outcome: status.outcome,
            reason: status.reason,
            message: status.message,
            targets: pinned
                .map(|it| format!("{}/{}", it.namespace, it.name))
                .collect(),
            recovery: recovery.map(|it| Seconds {
                low: it.low,
                high: it.high,
            }),
            created: run.metadata.creation_timestamp.as_ref().map(|it| it.0),
        }
    }
}

impl Telling {
    /// Tells how far everything is.
    ///
    /// # Errors
    /// When it cannot be read. Who watches goes on through what fails later.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        self.live.told(async |client| {
            let first = self.look(&client, true).await?;
            let whole = first.unseen.is_empty();
            if !whole {
                say("EmergencyStops may not be listed: whether anything is stopped is not known");
            }
            if self.watch {
                self.follow(&client, first, out).await?;
            } else {
                self.once(&first, out)?;
            }
            Ok(if whole {
                Outcome::Fine
            } else {
                Outcome::Failed
            })
        })
    }

    /// What there is. Where a part will do, who may not list EmergencyStops sees the runs all the same.
    async fn look(&self, client: &Client, partly: bool) -> anyhow::Result<StatusReport> {
        let stops: Api<EmergencyStop> = Api::all(client.clone());
        let only = self.namespace.as_ref().filter(|_| !self.all_namespaces);
        let runs: Api<ExperimentRun> = match only {
            Some(namespace) => Api::namespaced(client.clone(), namespace),
            None => Api::all(client.clone()),
        };
        let all = ListParams::default();
        let stops = match ask(stops.list(&all)).await {
            Err(error) if partly && has_status(&error, &[403]) => None,
            other => Some(other.map_err(uninstalled)?.items),
        };
        let runs = ask(runs.list(&all)).await.map_err(uninstalled)?;
        let mut runs: Vec<RunRow> = runs.iter().map(RunRow::from).collect();
        runs.sort_by_key(|it| {
            let over = it.phase == PhaseWord::Closed;
            (over, std::cmp::Reverse(it.created), it.name.clone())
        });
        Ok(StatusReport {
            version: VERSION,
            unseen: stops.is_none().then_some(STOP).into_iter().collect(),
            emergency_stops: stops.iter().flatten().map(StopRow::from).collect(),
            runs,
        })
    }

    fn once(&self, report: &StatusReport, out: &mut dyn Write) -> anyhow::Result<()> {
        match self.format {
            Format::Json => report::write(out, report)?,
            Format::Text => write!(out, "{}", seen(&Table::whole(report, Timestamp::now())))?,
        }
        Ok(())
    }

    /// Tells what changes, until somebody ends it: on a terminal in place of what was there, elsewhere line by line.
    async fn follow(
        &self,
        client: &Client,
        first: StatusReport,
        out: &mut dyn Write,
    ) -> anyhow::Result<()> {
        // What was seen before and is not any more is told as what fails.
        let partly = !first.unseen.is_empty();
        let screen = Screen::new().filter(|_| self.format == Format::Text);
        let mut table = Table::default();
        let mut before = None;
        let mut now = Ok(first);
        loop {
            match (now, &screen) {
                (Ok(now), Some(screen)) => {
                    screen.show(&seen(&Table::whole(&now, Timestamp::now())));
                }
                (Ok(now), None) if before.as_ref() != Some(&now) => {
                    match self.format {
                        Format::Json => report::write(out, &now)?,
                        Format::Text => {
                            let news = table.news(before.as_ref(), &now, Timestamp::now());
                            write!(out, "{}", seen(&news))?;
                        }
                    }
                    out.flush()?;
                    before = Some(now);
                }
                (Ok(_), None) => {}
                (Err(error), Some(screen)) => screen.show(&format!("{error:#}; trying again\n")),
                (Err(error), None) => say(&format!("{error:#}; trying again")),
            }
            tokio::time::sleep(LOOK).await;
            now = self.look(client, partly).await;
        }
    }
}
