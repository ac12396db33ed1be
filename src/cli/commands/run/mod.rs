//! `firebreak run`: creates an ExperimentRun, on which the leader in the cluster then acts.

pub(crate) mod follow;

use std::io::Write;
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use jiff::Timestamp;
use kube::api::PostParams;
use kube::{Api, Client};

use super::report::{Report, get_run, parse_report_path};
use crate::api::experiment::run::ExperimentRunSpec;
use crate::api::experiment::{ExperimentRun, SanctionedExperiment};
use crate::base::advice::{advice, command};
use crate::base::calendar::parse_own_duration;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::lookup::{
    NamespacedName, explain_not_installed, has_status, is_outcome_unknown, list_visible,
    with_timeout,
};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use follow::RunFollower;

/// Arguments of `run`.
#[derive(Debug, Clone, Args)]
pub(crate) struct RunArgs {
    /// SanctionedExperiment to run, as NAME or NAMESPACE/NAME
    pub(super) experiment: String,
    /// Namespace of the experiment. Defaults to the namespace of the kubeconfig context
    #[arg(short, long)]
    pub(super) namespace: Option<String>,
    /// Wait for the run to finish and print its progress. Exit codes: 0 passed, 1 failed, 2
    /// aborted, 3 inconclusive, 4 skipped, 5 error, 6 not finished within --timeout. A dry run that
    /// would have proceeded exits with 0
    #[arg(long)]
    pub(super) wait: bool,
    /// Maximum time to wait, such as 30m. The run continues after the timeout
    #[arg(long, value_name = "DURATION", requires = "wait", value_parser = parse_own_duration)]
    pub(super) timeout: Option<Duration>,
    /// Write the report of the run to this .html, .md, .json or .xml (JUnit) file, whatever its
    /// outcome. Can be repeated
    #[arg(long = "report", value_name = "FILE", requires = "wait", value_parser = parse_report_path)]
    pub(super) reports: Vec<PathBuf>,
    /// Run all checks and choose the targets, but inject no faults
    #[arg(long)]
    pub(super) dry_run: bool,
    #[command(flatten)]
    pub(super) live: LiveClusterArgs,
}

impl RunArgs {
    /// Creates a run and, with `--wait`, waits for it to finish.
    ///
    /// # Errors
    /// Fails if the run cannot be created. With `--wait`, errors are mapped to a run exit code
    /// instead.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let result = self.live.try_with_client(async |client| {
            let run = self.create_run(&client).await?;
            let written = writeln!(out, "{run} created").and_then(|()| out.flush());
            written.inspect_err(|_| {
                follow::warn_run_continues(&run, "was created", &self.live.destination());
            })?;
            if !self.wait {
                print_diagnostic(
                    &advice![
                        "note: the run may still be skipped; check it with ",
                        command!("firebreak status {}", run)
                    ]
                    .text(&self.live.destination()),
                );
                return Ok(Outcome::Fine);
            }
            let follower = RunFollower::new(client.clone(), run.clone(), self.live.destination());
            let outcome = follower.wait(self.timeout, out).await?;
            if !self.reports.is_empty() {
                let report = Report::of_run(&get_run(&client, &run).await?, Timestamp::now())
                    .in_cluster(&self.live.describe()?);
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
            Err(error) if is_outcome_unknown(&error) => Err(error.context(
                advice![
                    format!("{run_name} may have been created despite the error; check with "),
                    command!("firebreak status")
                ]
                .text(&self.live.destination()),
            )),
            created => created.map(|_| run_name),
        }
    }
}

/// Number of names in use that a new run passes over.
const MAX_TAKEN_NAMES: i64 = 5;
