//! `firebreak resume`: releases an EmergencyStop, restarts a paused chaos object, or restarts a
//! schedule that failures have stopped.

use std::io::Write;
use std::time::Duration;

use anyhow::bail;
use clap::Args;
use kube::api::{DeleteParams, ListParams, Patch};
use kube::{Api, Client, ResourceExt as _};
use serde_json::{Value, json};
use tokio::time::sleep;

use super::stop::all::STOP_ALL_NAME;
use super::stop::by_server;
use super::stop::object::ChaosName;
use crate::api::experiment::status::RunOutcome;
use crate::api::experiment::{ExperimentRun, SanctionedExperiment};
use crate::api::stop::EmergencyStop;
use crate::base::advice::{Destination, advice, command};
use crate::base::object::Object;
use crate::cli::inputs::fleet::{Fleet, FleetCommand};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::lookup::{
    NamespacedName, NotFound, explain_not_installed, has_status, list_visible, with_timeout,
};
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::{print_diagnostic, sanitize_text};
use crate::cluster::k8s::chaos;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::dynamic::patch_params;
use crate::cluster::k8s::resume::unpause;
use crate::model::inventory::STOPPED_BY_STOP;
use crate::model::inventory::{Inventory, Origin};
use crate::run::sanctioned::RESUMED_AFTER;
use crate::run::suite::SUITE_LABEL;
use crate::run::supervise::existing::ExistingChaos;
use crate::run::supervise::stop::{STOPPED_BY, restart_patch};

/// Delay before the first object is resumed, so that the webhook has seen the stop go.
const RELEASE_DELAY: Duration = Duration::from_secs(1);

/// Arguments of `resume`.
#[derive(Debug, Clone, Args)]
pub(crate) struct ResumeArgs {
    /// SanctionedExperiment whose schedule to restart after failures, as NAME or NAMESPACE/NAME, or a
    /// paused chaos object, as KIND/NAMESPACE/NAME. If omitted, releases the EmergencyStop of
    /// `stop --all`, and exits with 1 if it does nothing because only others are in force
    #[arg(conflicts_with_all = ["stop", "unpause"])]
    experiment: Option<String>,
    /// Namespace of the experiment. Defaults to the namespace of the kubeconfig context
    #[arg(short, long, requires = "experiment")]
    namespace: Option<String>,
    /// Release this EmergencyStop instead
    #[arg(long, value_name = "NAME")]
    stop: Option<String>,
    /// Also resume the chaos that the stop has paused. Each object is judged again, and the exit
    /// code is 1 if any stays paused
    #[arg(long)]
    unpause: bool,
    #[command(flatten)]
    live: LiveClusterArgs,
}

/// The result of releasing the selected stops.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Release {
    /// They are released, or no stop was named and none is in force.
    Done,
    /// None of them exists.
    NotFound,
}

impl ResumeArgs {
    pub(super) fn new(
        experiment: Option<String>,
        stop: Option<String>,
        live: LiveClusterArgs,
    ) -> Self {
        Self { experiment, namespace: None, stop, unpause: false, live }
    }

    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let resumed = self.live.try_with_client(async |client| {
            if let Some(name) = &self.experiment {
                let name = ChaosName::parse(name, self.namespace.as_deref(), &client)?;
                if name.kind.is_some() {
                    let (client, destination) =
                        (DynamicClient::new(client), self.live.destination());
                    return Box::pin(restart_object(&client, &name, &destination, out)).await;
                }
                return restart_schedule(&client, &name.name, out).await;
            }
            let release = self.release(Api::all(client.clone()), out).await?;
            if release != Release::Done && !self.unpause {
                return self.outcome_without_work(release);
            }
            Box::pin(self.handle_paused(&DynamicClient::new(client), release, out)).await
        });
        resumed.map_err(|error| {
            if !has_status(&error, &[404]) {
                return error;
            }
            error.context("name the paused chaos object as KIND/NAMESPACE/NAME")
        })
    }

    fn selects(&self, stop: &str) -> bool {
        let suffix = stop.strip_prefix(STOP_ALL_NAME);
        let is_time = |it: &str| it.strip_prefix('-').is_some_and(|it| it.parse::<u64>().is_ok());
        match &self.stop {
            Some(name) => name == stop,
            None => suffix.is_some_and(|it| it.is_empty() || is_time(it)),
        }
    }

    /// Deletes the selected stops. Others may guard a damaged database, so they are only listed.
    async fn release(
        &self,
        stops: Api<EmergencyStop>,
        out: &mut dyn Write,
    ) -> anyhow::Result<Release> {
        let all = with_timeout(stops.list(&ListParams::default())).await;
        let all = all.map_err(explain_not_installed)?.items;
        let (selected, others): (Vec<_>, Vec<_>) =
            all.iter().partition(|it| self.selects(&it.name_any()));
        if self.stop.is_none() && all.is_empty() {
            writeln!(out, "no EmergencyStop is in force")?;
            return Ok(Release::Done);
        }
        for name in selected.iter().map(|it| it.name_any()) {
            with_timeout(stops.delete(&name, &DeleteParams::default())).await?;
            writeln!(out, "EmergencyStop {name} released")?;
        }
        for name in others.iter().map(|it| it.name_any()) {
            writeln!(
                out,
                "{}",
                advice![
                    format!("EmergencyStop {name} is still in force; release it with "),
                    command!("firebreak resume --stop {}", name)
                ]
                .text(&self.live.destination())
            )?;
        }
        Ok(if selected.is_empty() { Release::NotFound } else { Release::Done })
    }

    /// Returns the result of a command that has found nothing to resume.
    fn outcome_without_work(&self, release: Release) -> anyhow::Result<Outcome> {
        match (release, &self.stop) {
            (Release::Done, _) => Ok(Outcome::Fine),
            (Release::NotFound, None) => Ok(Outcome::Denied),
            (Release::NotFound, Some(name)) => {
                bail!(NotFound(format!("EmergencyStop {name} not found")))
            }
        }
    }

    /// Lists or resumes what the selected stops have paused.
    async fn handle_paused(
        &self,
        client: &DynamicClient,
        release: Release,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let listing = chaos::list(client).await;
        let inventory = Inventory::from_objects(&listing.objects, Origin::Recorded);
        let existing = ExistingChaos::find(listing.objects.iter(), &inventory);
        let paused = existing.iter().filter_map(|it| {
            let stop = it.object.annotation(STOPPED_BY_STOP)?;
            let patch = restart_patch(it, &existing)?;
            self.selects(stop).then_some((it.object, patch))
        });
        let paused: Vec<(&Object, Value)> = paused.collect();
        if !self.unpause {
            for (object, _) in &paused {
                writeln!(out, "{} stays paused", object.reference())?;
            }
            if !paused.is_empty() {
                writeln!(out, "to resume what is paused, run this command again with --unpause")?;
            }
            return Ok(Outcome::Fine);
        }
        if paused.is_empty() && listing.errors.is_empty() {
            return self.outcome_without_work(release);
        }
        listing.errors.iter().for_each(|it| print_diagnostic(it));
        sleep(RELEASE_DELAY).await;
        let mut remaining = listing.errors.len();
        for (object, patch) in &paused {
            remaining +=
                usize::from(!restart(client, object, patch, &self.live.destination(), out).await?);
        }
        Ok(Outcome::from_counts(remaining, 0))
    }
}

async fn restart_object(
    client: &DynamicClient,
    name: &ChaosName,
    destination: &Destination,
    out: &mut dyn Write,
) -> anyhow::Result<Outcome> {
    let listing = chaos::list(client).await;
    let inventory = Inventory::from_objects(&listing.objects, Origin::Recorded);
    let existing = ExistingChaos::find(listing.objects.iter(), &inventory);
    let Some(named) = name.find(&existing)? else {
        if let Some(stop) = by_server::release(client, &name.reference()).await {
            writeln!(out, "EmergencyStop {stop} released: the next sync creates the object again")?;
            return Ok(Outcome::Fine);
        }
        return Err(name.not_found(&existing, &listing.errors));
    };
    let root = existing.root(named);
    if let Some(stop) = by_server::release(client, root.reference()).await {
        writeln!(out, "EmergencyStop {stop} released")?;
        sleep(RELEASE_DELAY).await;
    }

    // A CronJob does not restart its suspended Job, and may skip its ticks because of that Job.
    let children = existing.iter().filter(|chaos| {
        chaos.object.annotation(STOPPED_BY).is_some()
            && existing.parent(chaos).is_some_and(|parent| parent.reference() == root.reference())
    });
    let family = std::iter::once(root).chain(children);
    let paused: Vec<(&Object, Value)> =
        family.filter_map(|chaos| Some((chaos.object, restart_patch(chaos, &existing)?))).collect();
    if paused.is_empty() {
        bail!("{} is not paused, or cannot be restarted", root.reference());
    }

    let mut remaining = 0;
    for (object, patch) in &paused {
        remaining += usize::from(!restart(client, object, patch, destination, out).await?);
    }
    Ok(Outcome::from_counts(remaining, 0))
}

/// Resumes an object and prints the result. Returns whether it was resumed.
async fn restart(
    client: &DynamicClient,
    object: &Object,
    patch: &Value,
    destination: &Destination,
    out: &mut dyn Write,
) -> anyhow::Result<bool> {
    let result = match unpause(client, object, patch).await {
        Err(error) if by_server::may_succeed(&error) => {
            Box::pin(by_server::resume(client, object.reference()))
                .await
                .unwrap_or(Err(error.to_string().into()))
        }
        result => result.map_err(|error| error.to_string().into()),
    };
    let state = match &result {
        Err(error) => advice!["stays paused: ", error].text(destination),
        Ok(()) if object.reference().kind == "ChaosEngine" => {
            "resumed: Litmus runs it again in full".to_owned()
        }
        Ok(()) => "resumed".to_owned(),
    };
    writeln!(out, "{}", sanitize_text(&format!("{} {state}", object.reference())))?;
    Ok(result.is_ok())
}

/// Makes the controller disregard the runs of an experiment that exist now.
async fn restart_schedule(
    client: &Client,
    name: &NamespacedName,
    out: &mut dyn Write,
) -> anyhow::Result<Outcome> {
    let experiments: Api<SanctionedExperiment> = Api::namespaced(client.clone(), &name.namespace);
    let found = with_timeout(experiments.get_opt(&name.name)).await;
    let Some(found) = found.map_err(explain_not_installed)? else {
        let existing: Vec<SanctionedExperiment> = list_visible(client, &name.namespace).await?;
        let error = name
            .not_found("SanctionedExperiment", existing.iter().map(NamespacedName::from_object));
        bail!(NotFound(format!("{error}; to release an EmergencyStop, use --stop")));
    };
    let runs: Api<ExperimentRun> = Api::namespaced(client.clone(), &name.namespace);
    let runs = with_timeout(runs.list(&ListParams::default())).await?;
    let finished = runs.iter().filter(|it| {
        it.spec.experiment == name.name && crate::cli::inputs::live_runs::is_finished(it)
    });
    let latest =
        finished.filter_map(|it| it.metadata.creation_timestamp.as_ref()).map(|it| it.0).max();
    // A suite remembers a failure when the experiment is suspended or edited, and its status does not.
    let is_of_suite = found.metadata.labels.iter().any(|labels| labels.contains_key(SUITE_LABEL));
    let has_not_passed = |run: &ExperimentRun| {
        let outcome = run.status.as_ref().and_then(|status| status.outcome);
        run.spec.experiment == name.name
            && !matches!(outcome, None | Some(RunOutcome::Passed | RunOutcome::Skipped))
    };
    let has_failures = found.status.iter().any(|it| it.consecutive_failures > 0)
        || is_of_suite && runs.iter().any(has_not_passed);
    if let Some(latest) = latest.filter(|_| has_failures) {
        let patch = Patch::Merge(json!({"metadata": {"annotations": {RESUMED_AFTER: latest}}}));
        with_timeout(experiments.patch(&name.name, &patch_params(), &patch)).await?;
        writeln!(out, "{name} resumed: its failed runs no longer stop its schedule")?;
    } else {
        writeln!(out, "{name} is not stopped by failures")?;
    }
    if found.spec.suspend {
        writeln!(
            out,
            "{name} is suspended: set spec.suspend to false for its ticks to start runs"
        )?;
    }
    Ok(Outcome::Fine)
}

impl HasInputs for ResumeArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs::of_live(&mut self.live)
    }
}

impl FleetCommand for ResumeArgs {
    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        fleet.print_text(self, Self::run, out)?.conclude(|outcome| *outcome, out)
    }
}
