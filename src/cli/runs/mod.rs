//! `firebreak run`, `stop` and `approve`: control the runs of sanctioned experiments. These
//! commands only write the desired state. The leader in the cluster acts on it.

pub mod follow;

use std::io::Write;
use std::time::Duration;

use anyhow::{Context as _, bail};
use clap::Args;
use jiff::Timestamp;
use k8s_openapi::api::authentication::v1::SelfSubjectReview;
use kube::api::{ListParams, Patch, PatchParams, PostParams};
use kube::{Api, Client, ResourceExt as _};
use serde_json::{Value, json};

use super::Outcome;
use super::inputs::live::Live;
use super::lookup::{Called, all, ask, has_status, is_unanswered, uninstalled};
use crate::calendar::parse_duration;
use crate::run::spec::run::ExperimentRunSpec;
use crate::run::spec::status::PhaseWord;
use crate::run::spec::stop::{EmergencyStop, EmergencyStopSpec};
use crate::run::spec::{ExperimentRun, SanctionedExperiment};
use crate::run::state::STOP_REASON;
use follow::Followed;

/// Name of the EmergencyStop that `stop --all` creates.
const ALL: &str = "stop-all";

/// Arguments of `run`.
#[derive(Debug, Clone, Args)]
pub struct Running {
    /// SanctionedExperiment to run, as NAME or NAMESPACE/NAME
    experiment: String,
    /// Namespace of the experiment. Defaults to the namespace of the kubeconfig context
    #[arg(short, long)]
    namespace: Option<String>,
    /// Wait for the run to finish and print its progress. Exit codes: 0 passed, 1 failed, 2
    /// aborted, 3 inconclusive, 4 skipped, 5 error, 6 not finished within --timeout. A dry run that
    /// would have proceeded exits with 0
    #[arg(long)]
    wait: bool,
    /// Maximum time to wait, such as 30m. The run continues after the timeout
    #[arg(long, value_name = "DURATION", requires = "wait", value_parser = parse_duration)]
    timeout: Option<Duration>,
    /// Run all checks and choose the targets, but inject no faults
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    live: Live,
}

/// Arguments of `stop`.
#[derive(Debug, Clone, Args)]
pub struct Stopping {
    /// Run to stop, as NAME or NAMESPACE/NAME. If omitted and --all is not set, lists the runs that
    /// can be stopped
    run: Option<String>,
    /// Namespace of the run. Defaults to the namespace of the kubeconfig context
    #[arg(short, long)]
    namespace: Option<String>,
    /// Create an EmergencyStop that stops all runs and blocks new ones until it is deleted
    #[arg(long, conflicts_with_all = ["run", "namespace"])]
    all: bool,
    /// Reason for stopping, recorded for other users to see
    #[arg(long, default_value = "")]
    reason: String,
    #[command(flatten)]
    live: Live,
}

/// Arguments of `approve`.
#[derive(Debug, Clone, Args)]
pub struct Approving {
    /// Run to approve, as NAME or NAMESPACE/NAME
    run: String,
    /// Namespace of the run. Defaults to the namespace of the kubeconfig context
    #[arg(short, long)]
    namespace: Option<String>,
    /// Name of the approver. Defaults to your user name as reported by the API server
    #[arg(long)]
    by: Option<String>,
    #[command(flatten)]
    live: Live,
}

impl Running {
    /// Creates a run and, with `--wait`, waits for it to finish.
    ///
    /// # Errors
    /// Fails if the run cannot be created. With `--wait`, errors are mapped to a run exit code
    /// instead.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let ended = self.live.told(async |client| {
            let run = self.make(&client).await?;
            let told = writeln!(out, "{run} created").and_then(|()| out.flush());
            told.inspect_err(|_| follow::goes_on(&run, "was created"))?;
            if self.wait {
                Followed::new(client, run).end(self.timeout, out).await
            } else {
                Ok(Outcome::Fine)
            }
        });
        match ended {
            Err(error) if self.wait => Ok(follow::failed(&error)),
            other => other,
        }
    }

    async fn make(&self, client: &Client) -> anyhow::Result<Called> {
        let wanted = Called::read(&self.experiment, self.namespace.as_deref(), client)?;
        let experiments: Api<SanctionedExperiment> =
            Api::namespaced(client.clone(), &wanted.namespace);
        let found = ask(experiments.get_opt(&wanted.name)).await;
        if found.map_err(uninstalled)?.is_none() {
            let known: Vec<SanctionedExperiment> = all(client, &wanted.namespace).await?;
            let known = known.iter().map(Called::from_object);
            return Err(wanted.missing("SanctionedExperiment", known));
        }
        // Scheduled runs are suffixed with minutes, so a suffix in seconds cannot collide with
        // them.
        let name = format!("{}-{}", wanted.name, Timestamp::now().as_second());
        let spec = ExperimentRunSpec {
            experiment: wanted.name,
            dry_run: self.dry_run,
            ..ExperimentRunSpec::default()
        };
        let runs: Api<ExperimentRun> = Api::namespaced(client.clone(), &wanted.namespace);
        let run = ExperimentRun::new(&name, spec);
        let made = ask(runs.create(&PostParams::default(), &run)).await;
        let called = Called {
            namespace: wanted.namespace,
            name,
        };
        match made {
            // Warn the user, because a retry could create a second run.
            Err(error) if is_unanswered(&error) => Err(error.context(format!(
                "{called} may have been created despite the error; check with `firebreak status`"
            ))),
            made => made.map(|_| called),
        }
    }
}

/// Applies a merge patch to a run and returns the updated run.
async fn change(client: &Client, run: &Called, wanted: Value) -> anyhow::Result<ExperimentRun> {
    let runs: Api<ExperimentRun> = Api::namespaced(client.clone(), &run.namespace);
    let patch = Patch::Merge(wanted);
    let changed = ask(runs.patch(&run.name, &PatchParams::default(), &patch)).await;
    let is_missing = |error: &anyhow::Error| has_status(error, &[404]);
    if !changed.as_ref().is_err_and(is_missing) {
        return changed;
    }
    Err(run.missing("run", open(client, &run.namespace).await?))
}

/// Lists the unfinished runs that the user can see.
async fn open(client: &Client, namespace: &str) -> anyhow::Result<Vec<Called>> {
    let known: Vec<ExperimentRun> = all(client, namespace).await?;
    let open = known.iter().filter(|it| !is_over(it));
    Ok(open.map(Called::from_object).collect())
}

fn is_over(run: &ExperimentRun) -> bool {
    let status = run.status.as_ref();
    status.is_some_and(|it| it.phase == PhaseWord::Closed)
}

impl Stopping {
    /// Stops one run or all runs.
    ///
    /// # Errors
    /// Fails if the request cannot be written to the cluster.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        self.live.told(async |client| {
            match &self.run {
                Some(run) => {
                    let run = Called::read(run, self.namespace.as_deref(), &client)?;
                    let changed = change(&client, &run, self.abort()).await?;
                    let told = if is_over(&changed) {
                        "has already finished"
                    } else {
                        "is stopping"
                    };
                    writeln!(out, "{run} {told}")?;
                }
                None if self.all => self.everything(client, out).await?,
                None => self.unnamed(&client).await?,
            }
            Ok(Outcome::Fine)
        })
    }

    /// Builds the merge patch that aborts a run, including the reason if one was given.
    fn abort(&self) -> Value {
        let mut wanted = json!({"spec": {"abort": true}});
        if !self.reason.is_empty() {
            wanted["metadata"] = json!({"annotations": {STOP_REASON: self.reason}});
        }
        wanted
    }

    /// Returns the error for `stop` without a run name, listing the runs that could be stopped.
    async fn unnamed(&self, client: &Client) -> anyhow::Result<()> {
        let usual = client.default_namespace();
        let open = open(client, self.namespace.as_deref().unwrap_or(usual)).await?;
        let open: Vec<String> = open.iter().map(ToString::to_string).collect();
        let open = match open.as_slice() {
            [] => String::new(),
            open => format!("; unfinished runs: {}", open.join(", ")),
        };
        bail!("specify a run, or --all to stop all runs{open}")
    }

    async fn everything(&self, client: Client, out: &mut dyn Write) -> anyhow::Result<()> {
        let stops: Api<EmergencyStop> = Api::all(client);
        let mut name = ALL.to_owned();
        if !self.stop(&stops, &name).await? {
            name = format!("{ALL}-{}", Timestamp::now().as_second());
            if !self.stop(&stops, &name).await? {
                bail!(
                    "failed to stop all runs: EmergencyStop {name} already exists and may not cover all of them"
                );
            }
        }
        writeln!(
            out,
            "stopping all runs; new runs are blocked until you run `kubectl delete emergencystop {name}`"
        )?;
        Ok(())
    }

    /// Creates the EmergencyStop `name` and returns whether it stops all runs. An existing one with
    /// that name may have a scope or be terminating.
    async fn stop(&self, stops: &Api<EmergencyStop>, name: &str) -> anyhow::Result<bool> {
        let spec = EmergencyStopSpec {
            reason: self.reason.clone(),
            scope: None,
        };
        let stop = EmergencyStop::new(name, spec);
        let made = ask(stops.create(&PostParams::default(), &stop)).await;
        let Err(error) = made else {
            return Ok(true);
        };
        if !has_status(&error, &[409]) {
            return Err(uninstalled(error));
        }
        // Use list, because that is the RBAC permission that users have. If the user may create but
        // not list, the caller creates another EmergencyStop.
        let called = ListParams::default().fields(&format!("metadata.name={name}"));
        let Ok(there) = ask(stops.list(&called)).await else {
            return Ok(false);
        };
        let stays = |it: &EmergencyStop| it.metadata.deletion_timestamp.is_none();
        let whole = |it: &EmergencyStop| it.spec.scope.is_none() && stays(it);
        let mut there = there.iter();
        Ok(there.any(|it| it.name_any() == name && whole(it)))
    }
}

impl Approving {
    /// Approves a run.
    ///
    /// # Errors
    /// Fails if the run cannot be patched, or the approver cannot be determined.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        self.live.told(async |client| {
            let run = Called::read(&self.run, self.namespace.as_deref(), &client)?;
            let by = match &self.by {
                Some(by) => by.clone(),
                None => whoami(client.clone()).await?,
            };
            let wanted = json!({"spec": {"approvedBy": by}});
            let changed = change(&client, &run, wanted).await?;
            if is_over(&changed) {
                bail!("{run} has already finished and cannot be approved");
            }
            writeln!(out, "{run} approved by {by}")?;
            Ok(Outcome::Fine)
        })
    }
}

/// Returns the current user name from a SelfSubjectReview.
async fn whoami(client: Client) -> anyhow::Result<String> {
    let reviews: Api<SelfSubjectReview> = Api::all(client);
    let asked = SelfSubjectReview::default();
    let review = ask(reviews.create(&PostParams::default(), &asked)).await;
    let review = review.context("failed to determine your user name; specify --by")?;
    let user = review.status.and_then(|it| it.user_info);
    let name = user.and_then(|it| it.username);
    name.context("failed to determine your user name; specify --by")
}
