//! `firebreak undelete`: brings a deleted database back.
//!
//! `choose` finds its record, `unrecorded` stands in for one that is gone, `values` adds what it left out, and `remains` finds what is left of it. The planner of the assessment decides which members
//! start, `plan` turns that into objects, and `plan_text` shows them. `successor` and `obstacles` say what the user has to do first. `steps` makes
//! the writes, each of which first looks whether it has been made, and `next_steps` says what is left to do. `inspect`
//! reads volumes to find the primary.

mod choose;
mod unrecorded;
mod values;
mod remains;
mod plan;
mod plan_text;
mod successor;
mod obstacles;
mod wait;
mod steps;
mod next_steps;
mod inspect;
#[cfg(test)]
mod tests;

use std::io::Write;
use std::time::Duration;

use anyhow::anyhow;
use clap::{Args, ValueEnum};

use crate::base::advice::{Command, command};
use crate::base::calendar::parse_own_duration;
use crate::base::object::{Object, ObjectRef};
use crate::cli::commands::backups::BackupsArgs;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::inputs::session::{Session, Stop, parse_database, with_namespace};
use crate::cli::terminal::Outcome;
use crate::cluster::k8s::dynamic::DynamicClient;
use plan::Plan;
use successor::Successor;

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
    /// The namespace and the name that those two arguments give.
    #[arg(skip)]
    database: (String, String),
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
    session: &'u Session<'o>,
    client: &'u DynamicClient,
}

impl UndeleteArgs {
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let Some(name) = self.name.clone() else {
            return BackupsArgs::of_deleted(&self.live, self.namespace.clone()).run(out);
        };
        let database = with_namespace(name, self.namespace.as_deref(), &self.live)?;
        let args = &Self { database, ..self.clone() };
        Session::run(&self.live, out, async |session| {
            Box::pin(Undeleter { args, session, client: &session.client }.run()).await
        })
    }
}

impl Undeleter<'_, '_> {
    async fn run(&self) -> anyhow::Result<()> {
        let record = Box::pin(self.choose()).await?;
        let mut record = Box::pin(self.closed(record)).await?;
        if let Some(path) = &self.args.manifest {
            let reader = ManifestReader::with_namespace(&record.namespace);
            let read = reader.read(std::slice::from_ref(path), &mut std::io::stdin().lock());
            let manifests = read.into_result()?.manifests;
            values::complete(&mut record, manifests.iter().map(|manifest| &manifest.object));
        }

        let remains = Box::pin(self.remains(&record)).await?;
        self.say(&remains.describe())?;
        if self.args.inspect {
            return Box::pin(self.inspect(&remains)).await;
        }
        let plan = match Box::pin(self.successor(&remains)).await? {
            Successor::None => Box::pin(self.plan(&remains)).await?,
            Successor::Unfinished(unbound) => Plan::finishing(&remains, unbound)?,
        };
        self.say(&plan.describe(&self.existing(&plan).await))?;
        Box::pin(self.require_prerequisites(&plan)).await?;
        if self.is_agreed()? {
            Box::pin(self.carry_out(&plan)).await?;
            self.say(&Box::pin(self.next_steps(&plan)).await)?;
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

    fn say(&self, text: &str) -> anyhow::Result<()> {
        self.session.say(text)
    }

    /// Returns this command for one deletion, with further options.
    fn command(&self, uid: &str, options: Command) -> String {
        let (namespace, name) = &self.args.database;
        let is_dry_run = self.args.dry_run && options == Command::default();
        let again = command!("firebreak undelete {}/{}", namespace, name)
            .flag("--uid", (!uid.is_empty()).then_some(uid))
            .flag("--manifest", &self.args.manifest)
            .append(options)
            .switch("--dry-run", is_dry_run);
        self.session.line(&again)
    }

    /// Returns `None` also for a kind that firebreak cannot address.
    async fn get(&self, object: &ObjectRef) -> anyhow::Result<Option<Object>> {
        if object.name.is_empty() || crate::cluster::k8s::dynamic::plural_of(object).is_none() {
            return Ok(None);
        }
        self.client
            .list_one(object)
            .await
            .map_err(|error| anyhow!("failed to read {object}: {error}"))
    }
}
