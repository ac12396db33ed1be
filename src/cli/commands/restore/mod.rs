//! `firebreak restore`: creates a copy of a database as it was, beside the original.
//!
//! `original` reads the database, and `reach` refuses a time that its backups lack. `plan` builds the objects by the
//! recipe of a drill, and `follow` creates them and waits. `next_steps` and `drill` say what came of it, and `discard`
//! deletes a copy. Nothing here writes to the original.

mod target;
mod queries;
mod original;
mod reach;
mod plan;
mod discard;
mod follow;
mod next_steps;
mod drill;

use std::io::Write;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::bail;
use clap::{ArgGroup, Args};
use jiff::Timestamp;

use crate::base::advice::{Command, command};
use crate::base::calendar::parse_own_duration;
use crate::base::selector_text::is_dns_label;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::session::{Session, Stop, parse_database, with_namespace};
use crate::cli::terminal::Outcome;
use crate::model::inventory::{Inventory, is_scratch_name};
use target::{Target, parse_backup, parse_target};

/// Arguments of `restore`.
#[derive(Debug, Clone, Args)]
#[command(group(ArgGroup::new("target").args(["to", "backup"])))]
pub(crate) struct RestoreArgs {
    /// The database, or with --discard its copy
    #[arg(value_name = "NAMESPACE/NAME", value_parser = parse_database)]
    database: (String, String),
    /// Namespace of the database. Defaults to the namespace of the kubeconfig context
    #[arg(long, short)]
    namespace: Option<String>,
    #[command(flatten)]
    live: LiveClusterArgs,
    /// The time, such as "20m ago" or "2027-03-08 14:05:00+01:00", or `latest` for all that is archived
    #[arg(long, value_name = "TIME", value_parser = parse_target)]
    to: Option<Target>,
    /// Restore this backup as it is: a Backup object, a label of pgBackRest, or the file of a dump
    #[arg(long, value_name = "NAME", value_parser = parse_backup)]
    backup: Option<Target>,
    /// Create a real database of this name, with all members and backups of its own, in place of a copy
    #[arg(long, value_name = "NAME", value_parser = parse_new_name, requires = "target", conflicts_with = "drill")]
    new_database: Option<String>,
    /// Check the copy as a drill does, and discard it. FILE has the drill; the default is the draft of `init drill`
    #[arg(long, value_name = "FILE", num_args = 0..=1, require_equals = true)]
    #[expect(clippy::option_option, reason = "the flag has an optional value")]
    drill: Option<Option<PathBuf>>,
    /// Delete a copy that this command has made
    #[arg(long, conflicts_with_all = ["target", "new_database", "drill", "dry_run"])]
    discard: bool,
    /// Only print the plan and the manifests
    #[arg(long)]
    dry_run: bool,
    /// Do not ask
    #[arg(long, short)]
    yes: bool,
    /// Maximum time to wait for the restore
    #[arg(long, value_name = "DURATION", value_parser = parse_own_duration, default_value = "2h")]
    timeout: Duration,
}

fn parse_new_name(text: &str) -> Result<String, &'static str> {
    if !is_dns_label(text) || is_scratch_name(text) {
        return Err(
            "expected a name of lower-case letters, digits and dashes that is not that of a copy",
        );
    }
    Ok(text.to_owned())
}

/// One run of the command.
struct Restorer<'r, 'o> {
    args: &'r RestoreArgs,
    session: &'r Session<'o>,
    namespace: &'r str,
    now: Timestamp,
}

impl RestoreArgs {
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let database =
            with_namespace(self.database.clone(), self.namespace.as_deref(), &self.live)?;
        Self { database, ..self.clone() }.restore_or_discard(out)
    }

    fn restore_or_discard(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let now = Timestamp::now();
        let (namespace, name) = &self.database;
        let inventory = if self.discard {
            None
        } else {
            Some(self.live.for_team(Some(namespace))?.read_for_one_database()?.cluster.inventory())
        };
        Session::run(&self.live, out, async |session| {
            let restorer = Restorer { args: self, session, namespace, now };
            match &inventory {
                Some(inventory) => Box::pin(restorer.restore(inventory)).await,
                None => Box::pin(restorer.discard_named(name)).await,
            }
        })
    }
}

impl Restorer<'_, '_> {
    async fn restore(&self, inventory: &Inventory) -> anyhow::Result<()> {
        let args = self.args;
        let original = Box::pin(self.original(inventory)).await?;
        let target = match args.to.as_ref().or(args.backup.as_ref()) {
            Some(target) => target.clone(),
            None if args.drill.is_some() => original.target_of_drill(self.now),
            None => return self.session.say(&self.describe_reach(&original)),
        };
        let plan = Box::pin(self.plan(&original, target)).await?;
        let mut description = self.describe_plan(&original, &plan);
        let earlier_run = self.earlier_run(&plan).await?;
        if let Some(earlier_run) = &earlier_run {
            description = format!("{description}\n{earlier_run}");
        } else if plan.target == Target::Latest
            && args.drill.is_none()
            && let Some(unarchived) = self.unarchived_writes(&original).await
        {
            description = format!("{description}\n{unarchived}");
        }
        if args.dry_run {
            return self.session.say(&plan.manifests_after(&description)?);
        }
        self.session.say(&description)?;
        // A drill leaves nothing behind, and runs where no one can answer.
        if !args.yes && args.drill.is_none() {
            self.session.ask()?;
        }
        // An earlier run has read the archive when that was shorter, and a named backup is restored without it.
        let archived = if earlier_run.is_some() || args.backup.is_some() {
            None
        } else {
            self.last_archived_segment(&original).await
        };
        let outcome = Box::pin(self.follow(&plan, archived.as_deref())).await?;
        if args.drill.is_some() {
            return Box::pin(self.finish_drill(&original, &plan, outcome)).await;
        }
        match outcome {
            Ok(restored) => {
                self.session.say(&Box::pin(self.next_steps(&original, &plan, &restored)).await?)
            }
            // The user may have worked in it, and its pod may be down only for now.
            Err(failure) if earlier_run.is_some() && args.new_database.is_none() => {
                bail!(Stop(vec![
                    format!("The copy {} does not run: {}.", plan.name, failure.ending.message),
                    "It is from an earlier run, so it stays. To start again, first discard it:"
                        .to_owned(),
                    self.command(&plan.name, &command!("--discard")),
                ]))
            }
            Err(failure) => bail!(Stop(Box::pin(self.give_up(&original, &plan, &failure)).await?)),
        }
    }

    /// Returns this command with other options.
    fn command(&self, name: &str, options: &Command) -> String {
        self.session.line(
            &command!("firebreak restore {}/{}", self.namespace, name).append(options.clone()),
        )
    }
}
