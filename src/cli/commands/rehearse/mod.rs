//! `firebreak rehearse`: tries a change or a fault on a twin of a database.
//!
//! `run::rehearsal` decides, and this command reads the cluster for it and carries out its steps. `subject` reads what is to
//! be tried, and `planning` plans the twin, which `restore` then creates. `watch` observes it, `steps` does the work on it,
//! and `summary` reports. Nothing here writes to the original.

mod subject;
mod planning;
mod watch;
mod summary;
mod steps;

use std::io::Write;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::bail;
use clap::{ArgGroup, Args};
use jiff::Timestamp;
use tokio::time::Instant;

use super::report::parse_report_path;
use super::restore::{RestoreArgs, Restorer};
use crate::api::experiment::status::RunOutcome;
use crate::base::advice::command;
use crate::base::calendar::parse_own_duration;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::session::{Session, Stop, parse_database, with_namespace};
use crate::cli::terminal::Outcome;
use crate::model::inventory::Inventory;
use crate::run::rehearsal::Conclusion;
use planning::Planned;
use subject::Subject;
use summary::Record;

/// Arguments of `rehearse`.
#[derive(Debug, Clone, Args)]
#[command(group(ArgGroup::new("subject").args(["database", "file"]).required(true).multiple(true)))]
pub(crate) struct RehearseArgs {
    /// The database. Without a file, all members of its twin are killed at once
    #[arg(value_name = "NAMESPACE/NAME", value_parser = parse_database)]
    database: Option<(String, String)>,
    /// The changed manifest of a database, a chaos object or a SanctionedExperiment, or - for standard input
    #[arg(long = "filename", short = 'f', value_name = "FILE")]
    file: Option<String>,
    /// Namespace of the database. Defaults to the namespace of the kubeconfig context
    #[arg(long, short)]
    namespace: Option<String>,
    #[command(flatten)]
    live: LiveClusterArgs,
    /// Leave the twin running afterwards
    #[arg(long)]
    keep: bool,
    /// Write the report to this .html, .md, .json or .xml (JUnit) file, whatever the outcome. Can be repeated
    #[arg(long = "report", value_name = "FILE", value_parser = parse_report_path)]
    reports: Vec<PathBuf>,
    /// Only print what the twin needs, and its manifest
    #[arg(long)]
    dry_run: bool,
    /// Do not ask
    #[arg(long, short)]
    yes: bool,
    /// Maximum time to wait for the restore, and again for the rollout or the recovery
    #[arg(long, value_name = "DURATION", value_parser = parse_own_duration, default_value = "1h")]
    timeout: Duration,
}

impl RehearseArgs {
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let named = self.database.clone().unwrap_or_default();
        let (namespace, name) = with_namespace(named, self.namespace.as_deref(), &self.live)?;
        let objects = subject::read_objects(self.file.as_deref(), &namespace)?;

        let namespace = if name.is_empty() { subject::namespace_of(&objects) } else { namespace };
        let inventory =
            self.live.for_team(Some(&namespace))?.read_for_one_database()?.cluster.inventory();
        let subject = Subject::find(&objects, (&namespace, &name), &inventory)?;

        let database = (subject.database.namespace.to_string(), subject.database.name.to_string());
        let args = RestoreArgs::of_drill(database.clone(), &self.live, self.timeout);
        Session::run(&self.live, out, async |session| {
            let restorer =
                Restorer { args: &args, session, namespace: &database.0, now: Timestamp::now() };
            Box::pin(self.rehearse(&restorer, &subject, &inventory)).await
        })
    }

    async fn rehearse(
        &self,
        restorer: &Restorer<'_, '_>,
        subject: &Subject<'_>,
        inventory: &Inventory,
    ) -> anyhow::Result<()> {
        let session = restorer.session;
        let mut planned = Box::pin(Planned::new(restorer, subject, inventory)).await?;
        if self.dry_run {
            return session.say(&planned.manifests()?);
        }

        session.say(&planned.describe())?;
        // A change that was made just before, such as a new extension, can decide the outcome.
        if let Some(note) =
            restorer.check_archive(&planned.original, &mut planned.plan.clone()).await?
        {
            session.say(&note)?;
            planned.limits.push(
                "It has only what the original had archived when the rehearsal began.".to_owned(),
            );
        }
        if !self.yes {
            session.ask()?;
        }
        let discard = restorer.command(&planned.plan.name, &command!("--discard"));
        session.say(&format!("\nIf this is interrupted, discard the twin with:\n{discard}\n"))?;

        let mut record = Record::new(&planned);
        let conclusion = match Box::pin(self.try_on_twin(restorer, &mut planned, &mut record)).await
        {
            Ok(conclusion) => conclusion,
            Err(error) => Conclusion::new(RunOutcome::Error, "Interrupted", &format!("{error:#}")),
        };

        // The answer matters more than a failure to write it down or to clean up, so it comes first.
        let report = record.report(&planned, &conclusion)?.in_cluster(&self.live.describe()?);
        session.say(&record.describe(&planned, &conclusion, &report, session))?;
        let saved = self.reports.iter().try_for_each(|file| report.save(file));

        if self.keep {
            session.say(&format!(
                "\nThe twin {} stays. To discard it:\n{discard}",
                planned.plan.name
            ))?;
        } else {
            session.say("")?;
            restorer.discard(planned.plan.copy(restorer.namespace), planned.plan.method).await?;
        }
        saved?;

        if conclusion.outcome != RunOutcome::Passed {
            bail!(Stop(vec!["The rehearsal has not passed.".to_owned()]));
        }
        Ok(())
    }

    async fn try_on_twin(
        &self,
        restorer: &Restorer<'_, '_>,
        planned: &mut Planned<'_>,
        record: &mut Record,
    ) -> anyhow::Result<Conclusion> {
        let started = Instant::now();
        if let Err(failure) =
            Box::pin(restorer.follow(&planned.original, &mut planned.plan)).await?
        {
            // That says nothing about the change, so it is no failure of the rehearsal.
            let message = format!("the twin was not restored: {}", failure.ending.message);
            return Ok(Conclusion::new(RunOutcome::Error, failure.ending.reason, &message));
        }

        let mut watch = watch::Watch::new(restorer, planned, self.timeout, started);
        let conclusion = Box::pin(steps::rehearse(&mut watch, record)).await;
        watch.remove_helpers().await?;
        conclusion
    }
}
