//! `firebreak status`: shows emergency stops, live chaos and the progress of experiment runs.

pub(crate) mod chaos;
mod fleet;
mod notices;
mod paused;
#[cfg(test)]
mod replay;
mod run;
pub(crate) mod table;

use std::collections::BTreeMap;
use std::io::Write;
use std::time::{Duration, Instant};

use clap::Args;
use jiff::Timestamp;
use kube::api::ListParams;
use kube::{Api, Client, ResourceExt as _};
use serde::Serialize;

use crate::api::experiment::ExperimentRun;
use crate::api::experiment::recovery::BoundsStatus;
use crate::api::experiment::status::{RunOutcome, RunPhase};
use crate::api::stop::EmergencyStop;
use crate::api::stop::StoppedObject;
use crate::base::advice::Destination;
use crate::base::identity::{self, AUTHOR};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::lookup::{
    NamespacedName, explain_not_installed, has_status, require_namespace, with_timeout,
};
use crate::cli::report::{self, VERSION};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::sanitize::{print_diagnostic, sanitize_text};
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::run::availability;
use crate::run::supervise::stop::CREATED_BY;
use chaos::ChaosOverview;
use table::{Screen, Table};

use crate::cli::inputs::webhook_state::WebhookState;
pub(crate) use chaos::ChaosRow;
use paused::PausedRow;

const EMERGENCY_STOP_KIND: &str = "EmergencyStop";

/// Interval between polls with `--watch`.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Interval between reads of the chaos with `--watch`, which list the whole cluster.
const CHAOS_POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Arguments of `status`.
#[derive(Debug, Clone, Args)]
pub(crate) struct StatusArgs {
    /// Run to show in full, as NAME or NAMESPACE/NAME
    #[arg(conflicts_with_all = ["watch", "all_namespaces"])]
    run: Option<String>,
    /// Show only the runs in this namespace, and the chaos that is in it or targets it
    #[arg(short, long)]
    namespace: Option<String>,
    /// Show runs in all namespaces. This is the default without --namespace
    #[arg(short = 'A', long)]
    all_namespaces: bool,
    /// Watch for changes
    #[arg(short, long)]
    watch: bool,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: TableFormat,
    #[command(flatten)]
    live: LiveClusterArgs,
    /// Whether other clusters write to the same output, so that it cannot be redrawn.
    #[arg(skip)]
    shares_output: bool,
}

/// Output of `status --format json`.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct StatusReport {
    /// Schema version.
    pub(crate) version: &'static str,
    /// Kinds that the user is forbidden to list. The report says nothing about their objects.
    pub(crate) unseen: Vec<&'static str>,
    /// EmergencyStops, sorted by name.
    pub(crate) emergency_stops: Vec<StopRow>,
    /// Runs, unfinished ones first, then newest first.
    pub(crate) runs: Vec<RunRow>,
    /// Chaos objects that have a fault in effect or can still start one.
    pub(crate) chaos: Vec<ChaosRow>,
    /// Errors that leave `chaos` incomplete.
    pub(crate) chaos_errors: Vec<String>,
    #[serde(flatten)]
    notices: notices::Notices,
    /// Chaos objects that firebreak has paused.
    paused: Vec<PausedRow>,
    /// The syncs that paused chaos can block.
    blocked_syncs: Vec<String>,
    /// Whether the validating webhook responds. Nothing is enforced unless it does.
    webhook: WebhookState,
    /// Whether firebreak's CRDs exist.
    installed: bool,
    /// The cluster, and the namespace if only one is shown.
    searched: String,
    /// The author of each EmergencyStop that has one, by name of the stop.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    stop_authors: BTreeMap<String, String>,
    /// The phase of each open run as people read it, by its namespace and name.
    #[serde(skip)]
    phases: BTreeMap<(String, String), String>,
    #[serde(skip)]
    destination: Destination,
}

impl Default for StatusReport {
    fn default() -> Self {
        Self {
            version: VERSION,
            unseen: Vec::new(),
            emergency_stops: Vec::new(),
            runs: Vec::new(),
            chaos: Vec::new(),
            chaos_errors: Vec::new(),
            notices: notices::Notices::default(),
            paused: Vec::new(),
            blocked_syncs: Vec::new(),
            webhook: WebhookState::NotVerified,
            installed: true,
            searched: String::new(),
            stop_authors: BTreeMap::new(),
            phases: BTreeMap::new(),
            destination: Destination::default(),
        }
    }
}

impl StatusReport {
    fn set_chaos(&mut self, (chaos, webhook): (ChaosOverview, WebhookState)) {
        (self.chaos, self.chaos_errors) = (chaos.live, chaos.errors);
        self.notices = chaos.notices;
        self.blocked_syncs = chaos.syncs.lines(webhook.warning().is_none());
        (self.paused, self.webhook) = (chaos.paused, webhook);
    }
}

/// An EmergencyStop.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct StopRow {
    /// Name of the EmergencyStop.
    pub(crate) name: String,
    /// Reason given by its creator.
    pub(crate) reason: String,
    /// True if it has no scope and so stops all runs.
    pub(crate) everything: bool,
    /// Number of runs and other chaos objects that have not stopped yet.
    pub(crate) stopping: u32,
    /// Number of runs and other chaos objects that have stopped.
    pub(crate) stopped: u32,
    /// The chaos objects and runs in its scope.
    pub(crate) objects: Vec<StoppedObject>,
}

/// An ExperimentRun.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RunRow {
    /// Namespace of the run.
    pub(crate) namespace: String,
    /// Name of the run.
    pub(crate) name: String,
    /// Name of its SanctionedExperiment, in the same namespace.
    pub(crate) experiment: String,
    /// True for a dry run, which injects no faults.
    pub(crate) dry_run: bool,
    /// Current phase.
    pub(crate) phase: RunPhase,
    /// Outcome of the run.
    pub(crate) outcome: Option<RunOutcome>,
    /// Whether firebreak observed the fault itself. Absent if nothing was injected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) verified: Option<bool>,
    /// Whether nothing probed the target during the fault.
    #[serde(skip)]
    pub(crate) is_unmeasured: bool,
    /// Machine-readable reason for the outcome.
    pub(crate) reason: Option<String>,
    /// Human-readable explanation of the outcome.
    pub(crate) message: Option<String>,
    /// Pods that the run may hit, as `namespace/name`.
    pub(crate) targets: Vec<String>,
    /// Time that recovery took.
    pub(crate) recovery: Option<SecondsRange>,
    /// The same in milliseconds, unless an earlier release measured it.
    pub(crate) recovery_milliseconds: Option<BoundsStatus>,
    /// Creation time.
    pub(crate) created: Option<Timestamp>,
}

/// Bounds of a duration, in seconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub(crate) struct SecondsRange {
    /// Lower bound.
    pub(crate) low: u64,
    /// Upper bound.
    pub(crate) high: u64,
}

/// Returns the author of each stop that has one, by name of the stop.
pub(crate) fn stop_authors<'s>(
    stops: impl Iterator<Item = &'s EmergencyStop>,
) -> BTreeMap<String, String> {
    stops
        .filter_map(|stop| {
            let annotation = |key| stop.annotations().get(key).map(String::as_str);
            Some((stop.name_any(), identity::describe(annotation(AUTHOR), annotation(CREATED_BY))?))
        })
        .collect()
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
            objects: status.objects,
        }
    }
}

impl From<&ExperimentRun> for RunRow {
    fn from(run: &ExperimentRun) -> Self {
        let status = run.status.clone().unwrap_or_default();
        let message = availability::message(&run.spec, &status);
        let is_unmeasured = availability::is_unmeasured(&run.spec, &status);
        let pinned = status.pinned.iter().flatten();
        let recovery = status.recovery.as_ref().and_then(|it| it.seconds);
        Self {
            namespace: run.namespace().unwrap_or_default(),
            name: run.name_any(),
            experiment: run.spec.experiment.clone(),
            dry_run: run.spec.dry_run,
            phase: status.phase,
            outcome: status.outcome,
            // Release 0.1.0 recorded no evidence.
            verified: status
                .injection
                .map(|it| it.verified)
                .or(status.injected_at.and(Some(false))),
            is_unmeasured,
            reason: status.reason,
            message,
            targets: pinned.map(|it| format!("{}/{}", it.namespace, it.name)).collect(),
            recovery: recovery.map(|it| SecondsRange { low: it.low, high: it.high }),
            recovery_milliseconds: status.recovery.and_then(|it| it.milliseconds),
            created: run.metadata.creation_timestamp.as_ref().map(|it| it.0),
        }
    }
}

impl StatusArgs {
    /// Prints the status.
    ///
    /// # Errors
    /// Fails if the status cannot be read. With `--watch`, failed polls after the first are
    /// reported and retried.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        if self.all_namespaces || self.run.is_some() {
            return self.show(out);
        }
        let live = self.live.for_team_records(self.namespace.as_deref())?;
        Self { live, ..self.clone() }.show(out)
    }

    fn show(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        self.live.try_with_client(async |client| {
            if let Some(name) = &self.run {
                let name = NamespacedName::parse(name, self.namespace.as_deref(), &client)?;
                return run::show(
                    &client,
                    &self.live.describe()?,
                    &name,
                    self.format.into(),
                    out,
                )
                .await
                .map(|()| Outcome::Fine);
            }
            let mut first = self.fetch(&client, true).await?;
            let chaos = self.fetch_chaos(&client).await;
            first.set_chaos(chaos.clone());
            let is_empty =
                first.runs.is_empty() && first.chaos.is_empty() && first.paused.is_empty();
            if is_empty && self.live.team().is_none() {
                Box::pin(require_namespace(&client, self.selected())).await?;
            }
            // A team asks only about its namespace, and the output says that no other was read.
            let scope = self.live.team().map(crate::cli::inputs::team::gap);
            let complete = first.unseen.is_empty() && first.chaos_errors.iter().all(|error| Some(error) == scope.as_ref());
            if !first.unseen.is_empty() {
                print_diagnostic(
                    "listing EmergencyStops is forbidden, so active stops cannot be shown; ask for a ClusterRoleBinding to the role firebreak-stop-viewer",
                );
            }
            if self.watch {
                self.follow(&client, first, chaos, out).await?;
            } else {
                self.write_once(&first, out)?;
            }
            Ok(if complete { Outcome::Fine } else { Outcome::Failed })
        })
    }

    /// Returns the only namespace to show.
    fn selected(&self) -> Option<&str> {
        self.namespace.as_deref().filter(|_| !self.all_namespaces)
    }

    async fn fetch_chaos(&self, client: &Client) -> (ChaosOverview, WebhookState) {
        let namespace = self.selected();
        let dynamic = DynamicClient::new(client.clone());
        let destination = self.live.destination();
        let (mut overview, webhook) = tokio::join!(
            Box::pin(chaos::fetch(client, namespace, self.live.team(), &destination)),
            Box::pin(WebhookState::check(&dynamic))
        );
        overview.notices.add_commands(&destination);
        (overview, webhook)
    }

    /// Lists emergency stops and runs. With `allow_partial`, a user who may not list EmergencyStops
    /// still gets the runs.
    async fn fetch(&self, client: &Client, allow_partial: bool) -> anyhow::Result<StatusReport> {
        let stops: Api<EmergencyStop> = Api::all(client.clone());
        let runs: Api<ExperimentRun> = match self.selected() {
            Some(namespace) => Api::namespaced(client.clone(), namespace),
            None => Api::all(client.clone()),
        };
        let params = ListParams::default();
        let (stops, installed) = match with_timeout(stops.list(&params)).await {
            Err(error) if allow_partial && has_status(&error, &[403]) => (None, true),
            Err(error) if has_status(&error, &[404]) => (Some(Vec::new()), false),
            other => (Some(other?.items), true),
        };
        let runs = if installed {
            match with_timeout(runs.list(&params)).await {
                Err(error) if has_status(&error, &[403]) && self.selected().is_none() => {
                    return Err(
                        error.context("you may not read all namespaces; pass your own --namespace")
                    );
                }
                listed => listed.map_err(explain_not_installed)?.items,
            }
        } else {
            Vec::new()
        };
        let cluster = self.live.describe()?;
        let namespace = self.selected().map(|name| format!("namespace {name} of "));
        let phases = runs.iter().filter_map(run::open_phase).collect();
        let mut runs: Vec<RunRow> = runs.iter().map(RunRow::from).collect();
        runs.sort_by_key(|it| {
            let finished = it.phase == RunPhase::Closed;
            (finished, std::cmp::Reverse(it.created), it.name.clone())
        });
        let destination = self.live.destination();
        let mut emergency_stops: Vec<StopRow> = stops.iter().flatten().map(StopRow::from).collect();
        let objects = emergency_stops.iter_mut().flat_map(|stop| &mut stop.objects);
        for object in objects {
            object.address(&destination);
        }
        Ok(StatusReport {
            unseen: stops.is_none().then_some(EMERGENCY_STOP_KIND).into_iter().collect(),
            destination,
            emergency_stops,
            runs,
            stop_authors: stop_authors(stops.iter().flatten()),
            phases,
            installed,
            searched: namespace.unwrap_or_default() + &cluster,
            ..StatusReport::default()
        })
    }

    fn write_once(&self, report: &StatusReport, out: &mut dyn Write) -> anyhow::Result<()> {
        match self.format {
            TableFormat::Json => report::write(out, report),
            TableFormat::Text | TableFormat::Wide => Ok(write!(out, "{}", self.text(report))?),
        }
    }

    fn text(&self, report: &StatusReport) -> String {
        sanitize_text(&Table::new(self.format).render(report, Timestamp::now()))
    }

    /// Prints changes until interrupted. Redraws in place on a terminal, and appends lines
    /// otherwise.
    async fn follow(
        &self,
        client: &Client,
        first: StatusReport,
        mut chaos: (ChaosOverview, WebhookState),
        out: &mut dyn Write,
    ) -> anyhow::Result<()> {
        // If EmergencyStops could be listed at first, losing that permission later is reported as
        // an error.
        let allow_partial = !first.unseen.is_empty();
        let can_redraw = self.format != TableFormat::Json && !self.shares_output;
        let screen = can_redraw.then(Screen::new).flatten();
        let mut table = Table::new(self.format);
        let mut previous = None;
        let mut chaos_read_at = Instant::now();
        let mut current = Ok(first);
        loop {
            match (current, &screen) {
                (Ok(current), Some(screen)) => screen.show(&self.text(&current)),
                (Ok(current), None) if previous.as_ref() != Some(&current) => {
                    if self.format == TableFormat::Json {
                        report::write(out, &current)?;
                    } else {
                        let now = Timestamp::now();
                        let changes = table.render_changes(previous.as_ref(), &current, now);
                        write!(out, "{}", sanitize_text(&changes))?;
                    }
                    out.flush()?;
                    previous = Some(current);
                }
                (Ok(_), None) => {}
                (Err(error), Some(screen)) => screen.show(&format!("{error:#}; retrying\n")),
                (Err(error), None) => print_diagnostic(&format!("{error:#}; retrying")),
            }
            tokio::time::sleep(POLL_INTERVAL).await;
            current = self.fetch(client, allow_partial).await;
            if let Ok(current) = &mut current {
                if chaos_read_at.elapsed() >= CHAOS_POLL_INTERVAL {
                    (chaos, chaos_read_at) = (self.fetch_chaos(client).await, Instant::now());
                }
                current.set_chaos(chaos.clone());
            }
        }
    }
}
