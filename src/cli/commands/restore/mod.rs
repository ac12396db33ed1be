//! `firebreak restore`: creates a copy of a database as it was, beside the original.
//!
//! `recover` plans and decides, and this command reads the cluster for it and carries out its steps. `original` reads the
//! database, `reach`, `workers` and `plan_text` say what can and will be done, and `follow` creates the objects and waits.
//! `tables`, `next_steps` and `drill` go on from there, and `discard` deletes a copy. Only `tables` writes to the original.

mod target;
pub(super) mod server;
pub(super) mod original;
mod reach;
mod workers;
pub(super) mod plan_text;
mod discard;
pub(super) mod follow;
mod tables;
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
use crate::recover::plan::{Plan, Purpose, Request, plan};
use crate::recover::target::Target;
use follow::{earlier_run, require_own_name};
use original::Original;
use target::{parse_backup, parse_target};

/// Arguments of `restore`.
#[derive(Debug, Clone, Args)]
#[command(group(ArgGroup::new("target").args(["to", "backup"])))]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag")]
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
    /// Bring this table back from the copy into the original, or beside a table of its name. Can be repeated
    #[arg(long, value_name = "NAME", requires = "target", conflicts_with_all = ["drill", "new_database"])]
    table: Vec<String>,
    /// Load the tables under other names, with only their columns and rows, even if their own names are free
    #[arg(long, requires = "table")]
    beside: bool,
    /// The database inside the server that has the tables, or that a drill checks. Defaults to the application's
    #[arg(id = "inner_database", long = "database", value_name = "NAME")]
    inner_database: Option<String>,
    /// Create a real database of this name, with all members and backups of its own, in place of a copy
    #[arg(long, value_name = "NAME", value_parser = parse_new_name, requires = "target", conflicts_with = "drill")]
    new_database: Option<String>,
    /// Check the copy as a drill does, and discard it. FILE has the drill; the default is the draft of `init drill`
    #[arg(long, value_name = "FILE", num_args = 0..=1, require_equals = true)]
    #[expect(clippy::option_option, reason = "the flag has an optional value")]
    drill: Option<Option<PathBuf>>,
    /// Delete a copy that this command has made
    #[arg(long, conflicts_with_all = ["target", "new_database", "drill", "dry_run", "inner_database"])]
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
pub(super) struct Restorer<'r, 'o> {
    pub(super) args: &'r RestoreArgs,
    pub(super) session: &'r Session<'o>,
    pub(super) namespace: &'r str,
    pub(super) now: Timestamp,
}

impl RestoreArgs {
    /// Returns the arguments of a plain `--drill`. Like a twin, its copy is used once, and no later run continues with it.
    pub(super) fn of_drill(
        database: (String, String),
        live: &LiveClusterArgs,
        timeout: Duration,
    ) -> Self {
        Self {
            database,
            namespace: None,
            live: live.clone(),
            to: None,
            backup: None,
            table: Vec::new(),
            beside: false,
            inner_database: None,
            new_database: None,
            drill: Some(None),
            discard: false,
            dry_run: false,
            yes: true,
            timeout,
        }
    }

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
            None if args.drill.is_some() => original.drill.target(self.now),
            None => return self.session.say(&self.describe_reach(&original)),
        };

        let request = self.request(&original, target);
        if let Some(name) = &args.new_database {
            require_own_name(&original, name, &request.origin())?;
        }
        let mut plan = plan(&request, inventory, &original.surroundings)
            .map_err(|refusal| self.explain_refusal(&original, &request.target, &refusal))?;
        let mut description = self.describe_plan(&original, &plan);
        let earlier_run = earlier_run(&original, &plan, &request.origin())?;
        match &earlier_run {
            Some(note) => description.push(note.clone()),
            None => description.extend(Box::pin(self.ask_original(&original, &mut plan)).await?),
        }

        let description = description.join("\n");
        let has_copy = earlier_run.is_some();
        if args.dry_run && has_copy && !args.table.is_empty() {
            return Box::pin(self.preview_tables(&original, &mut plan)).await;
        }
        if args.dry_run {
            return self.session.say(&plan_text::manifests_after(&description, &plan)?);
        }
        self.session.say(&description)?;
        // A drill leaves nothing behind, and runs where no one can answer. Tables have a question of their own.
        let is_asked_later = has_copy && !args.table.is_empty();
        if !args.yes && args.drill.is_none() && !is_asked_later {
            self.session.ask()?;
        }

        let outcome = Box::pin(self.follow(&original, &mut plan)).await?;
        if args.drill.is_some() {
            return Box::pin(self.finish_drill(&original, &plan, outcome)).await;
        }
        match outcome {
            Ok(restored) if args.table.is_empty() => {
                self.session.say(&Box::pin(self.next_steps(&original, &plan, &restored)).await?)
            }
            Ok(restored) => Box::pin(self.bring_tables_back(&original, &plan, &restored)).await,
            // The user may have worked in it, and its pod may be down only for now.
            Err(failure) if has_copy && args.new_database.is_none() => {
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

    /// Checks what only the original's server knows, and returns the lines that this adds to the plan.
    async fn ask_original(
        &self,
        original: &Original<'_>,
        plan: &mut Plan,
    ) -> anyhow::Result<Vec<String>> {
        let workers = async {
            if self.args.new_database.is_none() {
                return Ok(None);
            }
            self.check_workers(original).await.map(Some)
        };
        let (archive, workers) = tokio::join!(self.check_archive(original, plan), workers);
        Ok(archive?.into_iter().chain(workers?).collect())
    }

    pub(super) fn request<'q>(&'q self, original: &'q Original<'_>, target: Target) -> Request<'q> {
        let purpose = match (&self.args.new_database, &self.args.drill) {
            (Some(name), _) => Purpose::NewDatabase(name),
            (None, Some(_)) => Purpose::Drill,
            (None, None) => Purpose::Copy,
        };
        Request {
            group: original.database.group,
            purpose,
            target,
            method: original.method,
            spec: &original.drill,
            started_at: self.now,
            time_to_check: Duration::ZERO,
        }
    }

    /// Returns the options of this run, with a target that does not move.
    fn options_for(&self, target: &Target) -> Command {
        let args = self.args;
        let drill = match &args.drill {
            Some(Some(path)) => command!("--drill={}", path.display()),
            Some(None) => command!("--drill"),
            None => Command::default(),
        };
        target
            .options()
            .flag("--new-database", &args.new_database)
            .append(drill)
            .args(args.inner_database.iter().map(|name| format!("--database={name}")))
            .args(args.table.iter().map(|name| format!("--table={name}")))
            .switch("--beside", args.beside)
    }

    /// Returns this command with other options.
    pub(super) fn command(&self, name: &str, options: &Command) -> String {
        self.session.line(
            &command!("firebreak restore {}/{}", self.namespace, name).append(options.clone()),
        )
    }
}
