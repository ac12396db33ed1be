//! `firebreak undelete`: brings a deleted database back.
//!
//! `recover::undelete` plans and decides. `read` reads the cluster for it, `steps` makes the writes, each of which first
//! looks whether it has been made, and `inspect` runs the pods that read volumes.

mod read;
mod wait;
mod steps;
mod inspect;
#[cfg(test)]
mod tests;

use std::io::Write;
use std::path::Path;
use std::time::Duration;

use anyhow::{anyhow, bail};
use clap::{Args, ValueEnum};
use jiff::Timestamp;

use crate::api::history::database_record::DatabaseRecord;
use crate::base::advice::AdvisedError;
use crate::base::calendar::parse_own_duration;
use crate::cli::commands::backups::BackupsArgs;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::inputs::session::{Session, Stop, numbered, parse_database, with_namespace};
use crate::cli::terminal::Outcome;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::recover::undelete::found::Found;
use crate::recover::undelete::plan::{Next, Plan};
use crate::recover::undelete::{self, Planner, Refusal, Request, values};

/// Arguments of `undelete`.
#[derive(Debug, Clone, Args)]
pub(crate) struct UndeleteArgs {
    /// The deleted database. Without it, all are listed
    #[arg(value_name = "NAMESPACE/NAME", value_parser = parse_database)]
    #[arg(required_if_eq_any = [("inspect", "true"), ("yes", "true")])]
    name: Option<(String, String)>,
    /// Namespace of the database. Defaults to the namespace of the kubeconfig context
    #[arg(long, short)]
    namespace: Option<String>,
    #[command(flatten)]
    live: LiveClusterArgs,
    /// UID of the one to bring back, if several of this name were deleted
    #[arg(long)]
    uid: Option<String>,
    /// What to bring it back from. Defaults to its volumes if they are left
    #[arg(long, value_enum)]
    from: Option<Source>,
    /// The member whose volumes have the newest data, if the record does not show it
    #[arg(long, value_name = "MEMBER")]
    primary: Option<String>,
    /// File or directory with its manifests, from which the values are taken that its record left out
    #[arg(long, value_name = "PATH")]
    manifest: Option<String>,
    /// Only read the volumes, each with a short-lived pod, and say which member was the primary
    #[arg(long, conflicts_with_all = ["from", "primary"])]
    inspect: bool,
    /// Only show the plan
    #[arg(long)]
    dry_run: bool,
    /// Do not ask
    #[arg(long, short)]
    yes: bool,
    /// Maximum time to wait for each step
    #[arg(long, value_name = "DURATION", value_parser = parse_own_duration, default_value = "30m")]
    timeout: Duration,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Source {
    Volumes,
    Backup,
}

/// One run of the command.
struct Undeleter<'u, 'o> {
    args: &'u UndeleteArgs,
    request: &'u Request,
    session: &'u Session<'o>,
    client: &'u DynamicClient,
}

impl UndeleteArgs {
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let Some(name) = self.name.clone() else {
            return BackupsArgs::of_deleted(&self.live, self.namespace.clone()).run(out);
        };
        let (namespace, name) = with_namespace(name, self.namespace.as_deref(), &self.live)?;
        let request = &Request {
            namespace,
            name,
            uid: self.uid.clone(),
            source: self.from.map(|source| match source {
                Source::Volumes => undelete::Source::Volumes,
                Source::Backup => undelete::Source::Backup,
            }),
            primary: self.primary.clone(),
            manifest: self.manifest.clone(),
            is_dry_run: self.dry_run,
        };
        Session::run(&self.live, out, async |session| {
            Box::pin(Undeleter { args: self, request, session, client: &session.client }.run())
                .await
        })
    }
}

impl Undeleter<'_, '_> {
    async fn run(&self) -> anyhow::Result<()> {
        let (record, found) = Box::pin(self.deleted_database()).await?;
        let planner = self.planner(&found);
        let remains = planner.remains(&record);
        self.say(&remains.describe())?;

        if !self.args.inspect {
            match planner.plan(&remains).map_err(|refusal| self.stop(refusal))? {
                Next::CarryOut(plan) => return Box::pin(self.follow(planner, &plan, &record)).await,
                Next::Compare => self.say(
                    "\nIts members elect their primary, so another one may have taken over while they were deleted.",
                )?,
            }
        }
        let Some(primary) = Box::pin(self.inspect(planner, &remains, &record)).await? else {
            return Ok(());
        };

        // The inspection has changed the volumes, and may have created the namespace.
        let request = Request { primary: Some(primary), ..self.request.clone() };
        let mut found = Box::pin(self.read_namespace()).await?;
        Box::pin(self.read_for(&record, &mut found)).await?;
        let planner = Planner { request: &request, found: &found };
        let remains = planner.remains(&record);
        match planner.plan(&remains).map_err(|refusal| self.stop(refusal))? {
            Next::CarryOut(plan) => Box::pin(self.follow(planner, &plan, &record)).await,
            Next::Compare => bail!("the volumes have changed meanwhile; run this again"),
        }
    }

    /// Returns the record of the database once that has gone, and all that a plan for it has to know.
    async fn deleted_database(&self) -> anyhow::Result<(DatabaseRecord, Found)> {
        let mut found = Box::pin(self.read_namespace()).await?;
        let (mut record, note) =
            self.planner(&found).choose(Timestamp::now()).map_err(|refusal| self.stop(refusal))?;
        if let Some(note) = note {
            self.say(&note)?;
        }

        let is_present = found
            .get(&record.reference())
            .is_some_and(|present| present.uid() == Some(&record.uid));
        if is_present || record.gone_at.is_none() {
            record = Box::pin(self.closed(record, &mut found)).await?;
            found = Box::pin(self.read_namespace()).await?;
        }

        if let Some(path) = &self.args.manifest {
            let reader = ManifestReader::with_namespace(&record.namespace);
            let read = reader.read(std::slice::from_ref(path), &mut std::io::stdin().lock());
            let manifests = read.into_result()?.manifests;
            values::complete(&mut record, manifests.iter().map(|manifest| &manifest.object));
        }
        Box::pin(self.read_for(&record, &mut found)).await?;
        Ok((record, found))
    }

    /// Shows a plan, and carries it out if nothing is in its way and the user agrees.
    async fn follow(
        &self,
        planner: Planner<'_>,
        plan: &Plan<'_>,
        record: &DatabaseRecord,
    ) -> anyhow::Result<()> {
        self.say(&plan.describe(planner.found))?;
        let warnings = planner.warnings(plan);
        if !warnings.is_empty() {
            self.say(&self.session.text(&warnings))?;
        }
        self.require_no_saved_logins(plan)?;
        planner.require_prerequisites(plan).map_err(|refusal| self.stop(refusal))?;
        if !self.is_agreed()? {
            return Ok(());
        }

        Box::pin(self.carry_out(&plan.steps(), record)).await?;
        let (heading, steps) = planner.next_steps(plan);
        let steps: Vec<String> = steps.iter().map(|step| self.session.text(step)).collect();
        self.say(&format!("\n{heading} Left to do:\n{}", numbered(&steps)))
    }

    /// Stops if `--yes` would change a password that the user has saved. Without it, the question leaves the time to
    /// create the Secrets.
    fn require_no_saved_logins(&self, plan: &Plan<'_>) -> anyhow::Result<()> {
        if self.args.yes
            && !self.args.dry_run
            && let Some(file) = plan.file_with_old_logins()
            && Path::new(&file).exists()
        {
            bail!(Stop(vec![
                format!("You have saved the old password in {file}, so nothing was changed."),
                "Do as above, or move that file away to get a new password. Then run this again."
                    .to_owned(),
            ]));
        }
        Ok(())
    }

    fn is_agreed(&self) -> anyhow::Result<bool> {
        if self.args.dry_run {
            return Ok(false);
        }
        if !self.args.yes {
            self.session.ask()?;
        }
        Ok(true)
    }

    fn planner<'p>(&'p self, found: &'p Found) -> Planner<'p> {
        Planner { request: self.request, found }
    }

    fn stop(&self, refusal: Refusal) -> anyhow::Error {
        match refusal {
            Refusal::Blocked(advice) => anyhow!(Stop(vec![self.session.text(&advice)])),
            Refusal::Invalid(advice) => anyhow!(AdvisedError(advice)),
        }
    }

    fn say(&self, text: &str) -> anyhow::Result<()> {
        self.session.say(text)
    }
}
