//! `firebreak run`, `stop`, `resume` and `approve`. For runs, these commands only write the desired
//! state, and the leader in the cluster acts on it. Other chaos they stop and resume themselves.

mod action;
mod approve;
mod by_server;
pub mod follow;
mod progress;
mod resume;
pub(crate) mod stop_all;
mod stop_fleet;
mod stop_object;

use std::io::Write;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context as _, bail};
use clap::Args;
use jiff::Timestamp;
use k8s_openapi::api::authentication::v1::SelfSubjectReview;
use kube::api::{Patch, PostParams};
use kube::{Api, Client};
use serde_json::{Value, json};

use crate::api::experiment::run::ExperimentRunSpec;
use crate::api::experiment::status::RunPhase;
use crate::api::experiment::{ExperimentRun, SanctionedExperiment};
use crate::base::calendar::parse_own_duration;
use crate::cli::commands::report::{Report, get_run, parse_report_path};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::lookup::{
    NamespacedName, explain_not_installed, has_status, is_outcome_unknown, list_visible,
    with_timeout,
};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cluster::k8s::dynamic::patch_params;
use crate::run::sanctioned::RUN_KIND;
use crate::run::state::STOP_REASON;
use follow::RunFollower;
use stop_all::{Scope, stop_all};
use stop_object::{ChaosName, stop_object};

pub(crate) use action::Action;
pub use approve::ApproveArgs;
pub(crate) use progress::render_objects;
pub(crate) use resume::ResumeArgs;

pub use crate::compat::cli_paths::cli_runs::*;

/// Arguments of `run`.
#[derive(Debug, Clone, Args)]
pub struct RunArgs {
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
    #[arg(long, value_name = "DURATION", requires = "wait", value_parser = parse_own_duration)]
    timeout: Option<Duration>,
    /// Write the report of the run to this .html, .md, .json or .xml (JUnit) file, whatever its
    /// outcome. Can be repeated
    #[arg(long = "report", value_name = "FILE", requires = "wait", value_parser = parse_report_path)]
    reports: Vec<PathBuf>,
    /// Run all checks and choose the targets, but inject no faults
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    live: LiveClusterArgs,
}

/// Arguments of `stop`.
#[derive(Debug, Clone, Args)]
pub struct StopArgs {
    /// Run or chaos object to stop, as `status` lists it: NAME, NAMESPACE/NAME or KIND/NAMESPACE/NAME.
    /// A chaos object is stopped with its parent and siblings. Without a target, lists the runs that
    /// can be stopped
    #[arg(value_name = "TARGET")]
    run: Option<String>,
    /// Namespace of the target, by default that of the kubeconfig context. With --all, stops only the
    /// chaos that can hit this namespace
    #[arg(short, long)]
    namespace: Option<String>,
    /// End all chaos of all tools and wait until it has stopped. Creates an EmergencyStop, which
    /// denies new chaos until `firebreak resume`
    #[arg(long, conflicts_with = "run")]
    all: bool,
    /// Like --all, for the chaos that can hit this database or workload: NAME or NAMESPACE/NAME
    #[arg(long, value_name = "NAME", conflicts_with = "run")]
    database: Option<String>,
    /// Have the server delete the pod that a stop or `status` names, if you may not: NAME or NAMESPACE/NAME
    #[arg(long, value_name = "POD", conflicts_with_all = ["run", "all", "database"])]
    delete_pod: Option<String>,
    /// Maximum time to wait for chaos objects to stop. With 0s, asks for them to stop and does not wait
    #[arg(long, value_name = "DURATION", default_value = "2m", value_parser = parse_own_duration)]
    timeout: Duration,
    /// Reason for stopping, recorded for other users to see
    #[arg(long, default_value = "")]
    reason: String,
    #[command(flatten)]
    live: LiveClusterArgs,
}

impl RunArgs {
    /// Creates a run and, with `--wait`, waits for it to finish.
    ///
    /// # Errors
    /// Fails if the run cannot be created. With `--wait`, errors are mapped to a run exit code
    /// instead.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let result = self.live.try_with_client(async |client| {
            let run = self.create_run(&client).await?;
            let written = writeln!(out, "{run} created").and_then(|()| out.flush());
            written.inspect_err(|_| follow::warn_run_continues(&run, "was created"))?;
            if !self.wait {
                print_diagnostic(&format!(
                    "note: the run may still be skipped; check it with `firebreak status {run}`"
                ));
                return Ok(Outcome::Fine);
            }
            let follower = RunFollower::new(client.clone(), run.clone());
            let outcome = follower.wait(self.timeout, out).await?;
            if !self.reports.is_empty() {
                let report = Report::of_run(&get_run(&client, &run).await?, Timestamp::now())
                    .in_cluster(&self.live.describe().await?);
                self.reports.iter().try_for_each(|file| report.save(file))?;
            }
            Ok(outcome)
        });
        match result {
            Err(error) if self.wait => Ok(follow::report_failure(&error)),
            other => other,
        }
    }

    async fn create_run(&self, client: &Client) -> anyhow::Result<NamespacedName> {
        let experiment =
            NamespacedName::parse(&self.experiment, self.namespace.as_deref(), client)?;
        let experiments: Api<SanctionedExperiment> =
            Api::namespaced(client.clone(), &experiment.namespace);
        let found = with_timeout(experiments.get_opt(&experiment.name)).await;
        if found.map_err(explain_not_installed)?.is_none() {
            let existing: Vec<SanctionedExperiment> =
                list_visible(client, &experiment.namespace).await?;
            let existing = existing.iter().map(NamespacedName::from_object);
            return Err(experiment.not_found("SanctionedExperiment", existing));
        }
        let spec = ExperimentRunSpec {
            experiment: experiment.name.clone(),
            dry_run: self.dry_run,
            ..ExperimentRunSpec::default()
        };
        let runs: Api<ExperimentRun> = Api::namespaced(client.clone(), &experiment.namespace);
        // Scheduled runs are suffixed with minutes, so a suffix in seconds cannot collide with
        // them. A run that was started in the same second takes the next one.
        let first = Timestamp::now().as_second();
        let mut second = first;
        let (name, created) = loop {
            let name = format!("{}-{second}", experiment.name);
            let run = ExperimentRun::new(&name, spec.clone());
            let created = with_timeout(runs.create(&PostParams::default(), &run)).await;
            let is_taken = created.as_ref().is_err_and(|error| has_status(error, &[409]));
            if !is_taken || second - first >= MAX_TAKEN_NAMES {
                break (name, created);
            }
            second += 1;
        };
        let run_name = NamespacedName { namespace: experiment.namespace, name };
        match created {
            // Warn the user, because a retry could create a second run.
            Err(error) if is_outcome_unknown(&error) => Err(error.context(format!(
                "{run_name} may have been created despite the error; check with `firebreak status`"
            ))),
            created => created.map(|_| run_name),
        }
    }
}

/// Number of names in use that a new run passes over.
const MAX_TAKEN_NAMES: i64 = 5;

/// Applies a merge patch to a run and returns the updated run.
async fn patch_run(
    client: &Client,
    run: &NamespacedName,
    body: Value,
) -> anyhow::Result<ExperimentRun> {
    let runs: Api<ExperimentRun> = Api::namespaced(client.clone(), &run.namespace);
    let patch = Patch::Merge(body);
    let patched = with_timeout(runs.patch(&run.name, &patch_params(), &patch)).await;
    let is_missing = |error: &anyhow::Error| has_status(error, &[404]);
    if !patched.as_ref().is_err_and(is_missing) {
        return patched;
    }
    Err(run.not_found("run", unfinished_runs(client, &run.namespace).await?))
}

/// Lists the unfinished runs that the user can see.
async fn unfinished_runs(client: &Client, namespace: &str) -> anyhow::Result<Vec<NamespacedName>> {
    let existing: Vec<ExperimentRun> = list_visible(client, namespace).await?;
    let unfinished = existing.iter().filter(|it| !is_finished(it));
    Ok(unfinished.map(NamespacedName::from_object).collect())
}

fn is_finished(run: &ExperimentRun) -> bool {
    let status = run.status.as_ref();
    status.is_some_and(|it| it.phase == RunPhase::Closed)
}

impl StopArgs {
    /// Stops one run, one chaos object, or all chaos in a scope.
    ///
    /// # Errors
    /// Fails if the request cannot be written to the cluster.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        self.live.try_with_client(async |client| self.stop(client, out).await)
    }

    async fn stop(&self, client: Client, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let namespace = self.namespace.as_deref();
        if let Some(pod) = &self.delete_pod {
            let pod = NamespacedName::parse(pod, namespace, &client)?;
            return Box::pin(by_server::delete_pod(client, &pod, out)).await;
        }
        let scope = match (&self.run, &self.database) {
            (Some(target), _) => return Box::pin(self.stop_one(client, target, out)).await,
            (None, Some(name)) => Scope::Database(NamespacedName::parse(name, namespace, &client)?),
            (None, None) if self.all => self.namespace.clone().map_or(Scope::All, Scope::Namespace),
            (None, None) => return self.fail_without_name(&client).await,
        };
        Box::pin(stop_all(client, &scope, self, out)).await
    }

    /// Aborts the run with this name, or else stops the chaos object.
    async fn stop_one(
        &self,
        client: Client,
        target: &str,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let name = ChaosName::parse(target, self.namespace.as_deref(), &client)?;
        let as_run = match &name.kind {
            Some(kind) if !kind.eq_ignore_ascii_case(RUN_KIND) => None,
            Some(_) | None => match patch_run(&client, &name.name, self.abort_patch()).await {
                Ok(run) => {
                    let state =
                        if is_finished(&run) { "has already finished" } else { "is stopping" };
                    writeln!(out, "{} {state}", name.name)?;
                    return Ok(Outcome::Fine);
                }
                Err(error) => Some(error),
            },
        };
        Box::pin(stop_object(client, &name, as_run, self, out)).await
    }

    /// Builds the merge patch that aborts a run, including the reason if one was given.
    fn abort_patch(&self) -> Value {
        let mut body = json!({"spec": {"abort": true}});
        if !self.reason.is_empty() {
            body["metadata"] = json!({"annotations": {STOP_REASON: self.reason}});
        }
        body
    }

    /// Returns the error for `stop` without a run name, listing the runs that could be stopped.
    async fn fail_without_name(&self, client: &Client) -> anyhow::Result<Outcome> {
        let default_namespace = client.default_namespace();
        let unfinished =
            unfinished_runs(client, self.namespace.as_deref().unwrap_or(default_namespace)).await?;
        let unfinished: Vec<String> = unfinished.iter().map(ToString::to_string).collect();
        let unfinished = match unfinished.as_slice() {
            [] => String::new(),
            unfinished => format!("; unfinished runs: {}", unfinished.join(", ")),
        };
        bail!("specify a run or a chaos object, or --all to stop all chaos{unfinished}")
    }
}

/// Returns the current user name from a SelfSubjectReview.
pub(crate) async fn whoami(client: Client) -> anyhow::Result<String> {
    let reviews: Api<SelfSubjectReview> = Api::all(client);
    let request = SelfSubjectReview::default();
    let review = with_timeout(reviews.create(&PostParams::default(), &request)).await;
    let review = review.context("failed to determine your user name; specify --by")?;
    let user = review.status.and_then(|it| it.user_info);
    let name = user.and_then(|it| it.username);
    name.context("failed to determine your user name; specify --by")
}
