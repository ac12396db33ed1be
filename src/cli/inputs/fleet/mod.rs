//! A fleet: several kubeconfig contexts that one command reads or acts on.

mod calls;
mod responses;

use std::io::Write;
use std::time::Duration;

use anyhow::ensure;

use super::cluster::{ClusterArgs, inventory, read_worlds};
use super::live::LiveClusterArgs;
use super::manifest::ManifestReader;
use super::project::{HasInputs, Project};
use super::repository::world::is_repository;
use crate::base::calendar::parse_own_duration;
use crate::cli::inputs::project_lookup::ProjectArgs;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::model::inventory::Origin;
pub(crate) use calls::no_response;
pub(crate) use responses::Responses;

/// A command that also works on a fleet.
pub(crate) trait FleetCommand: HasInputs + Clone + Send + 'static {
    /// Whether the clusters of a repository in `--world` are a fleet for it.
    const READS_REPOSITORIES: bool = false;

    fn run_fleet(&self, fleet: &Fleet, out: &mut dyn Write) -> anyhow::Result<Outcome>;
}

/// The arguments of a command, and those that select a fleet and the project file.
#[derive(Debug, clap::Args)]
pub(crate) struct InFleet<T: clap::Args> {
    #[command(flatten)]
    pub(crate) args: T,
    /// Kubeconfig contexts to use in parallel, separated by commas. Defaults to the contexts of the
    /// project file. Exits with 2 if any of them fails
    #[arg(long, value_name = "NAMES", value_delimiter = ',', value_parser = parse_context, conflicts_with = "context")]
    contexts: Vec<String>,
    /// Use every context of the kubeconfig
    #[arg(long, conflicts_with_all = ["context", "contexts"])]
    all_contexts: bool,
    /// Maximum time to wait for each of several contexts
    #[arg(long, value_name = "DURATION", default_value = "30s", value_parser = parse_timeout)]
    cluster_timeout: Duration,
    #[command(flatten)]
    project: ProjectArgs,
}

#[derive(Clone)]
pub(crate) struct Fleet {
    /// The name of each context and the access to it, or the reason why it cannot be used.
    pub(crate) clusters: Vec<(String, Result<LiveClusterArgs, String>)>,
    /// Time after which a cluster is given up.
    pub(crate) timeout: Duration,
}

fn parse_context(text: &str) -> anyhow::Result<String> {
    ensure!(!text.trim().is_empty(), "expected the name of a context");
    Ok(text.trim().to_owned())
}

fn parse_timeout(text: &str) -> anyhow::Result<Duration> {
    let timeout = parse_own_duration(text)?;
    ensure!(!timeout.is_zero(), "expected more than 0s");
    Ok(timeout)
}

impl<T: clap::Args + FleetCommand> InFleet<T> {
    /// Runs the command on the selected fleet, or calls `single` if there is none.
    pub(crate) fn run(
        &self,
        single: fn(&T, &mut dyn Write) -> anyhow::Result<Outcome>,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let mut args = self.args.clone();
        let inputs = args.inputs();
        let is_live_only = inputs.live.is_some();
        let has_world = inputs.cluster.as_ref().is_some_and(|cluster| !cluster.world.is_empty());
        // A command that was given paths has no cluster among its inputs.
        let live = inputs.into_live().cloned();
        let names_files = has_world || live.is_none();
        let live = live.unwrap_or_default();
        let names_fleet = self.all_contexts || !self.contexts.is_empty();
        ensure!(
            !(names_fleet && names_files),
            "--contexts and --all-contexts cannot be combined with --world or paths, expected either live clusters or files"
        );
        let names_nothing = !names_fleet && !names_files && live.is_unnamed();
        let project = match (is_live_only, names_nothing) {
            (false, _) => self.project.load()?,
            (true, true) => self.project.load_contexts()?,
            (true, false) => Project::default(),
        };
        let names = if names_fleet {
            &self.contexts
        } else if names_nothing && !project.contexts.is_empty() {
            print_diagnostic(&format!(
                "note: using the project's contexts, {}; specify --context for one cluster",
                project.contexts.join(", ")
            ));
            &project.contexts
        } else {
            project.fill(args.inputs())?;
            if let Some(cluster) = args.inputs().cluster.filter(|_| T::READS_REPOSITORIES)
                && let Some(fleet) = Fleet::of_repository(cluster)?
            {
                return args.run_fleet(&fleet, out);
            }
            return single(&args, out);
        };
        let fleet = Fleet { clusters: live.for_contexts(names)?, timeout: self.cluster_timeout };
        let mut inputs = args.inputs();
        inputs.cluster = None;
        project.fill(inputs)?;
        args.run_fleet(&fleet, out)
    }
}

impl Fleet {
    /// Returns the clusters of a world that is a repository, if it deploys several. A single one is left in `cluster`.
    fn of_repository(cluster: &mut ClusterArgs) -> anyhow::Result<Option<Self>> {
        if cluster.is_live()? || !cluster.world.iter().any(|path| is_repository(path)) {
            return Ok(None);
        }
        let mut worlds = read_worlds(&ManifestReader::default(), &cluster.world)?;
        if worlds.len() < 2 {
            cluster.live.deployed = worlds.pop().map(|(_, world)| world.into());
            return Ok(None);
        }
        let has_workloads = worlds.iter().any(|(_, world)| {
            cluster.require_workloads(&inventory(world, Origin::Manifests)).is_ok()
        });
        let mut clusters: Vec<(String, _)> = Vec::new();
        for (identity, world) in worlds {
            let mut name = identity.label().to_owned();
            if clusters.iter().any(|(other, _)| *other == name) {
                name = format!("{name} ({})", clusters.len() + 1);
            }
            let mut access = LiveClusterArgs::default();
            access.deployed = Some(world.into());
            access.has_siblings = has_workloads;
            clusters.push((name, Ok(access)));
        }
        Ok(Some(Self { clusters, timeout: Duration::from_hours(1) }))
    }

    pub(crate) fn is_repository(&self) -> bool {
        self.clusters.iter().flat_map(|(_, access)| access).any(|access| access.deployed.is_some())
    }

    pub(crate) fn with_timeout(&self, timeout: Duration) -> Self {
        Self { timeout, ..self.clone() }
    }

    /// Calls `read` for each cluster in parallel, and waits for all of them.
    pub(crate) fn read<C: FleetCommand, T: Send + 'static>(
        &self,
        command: &C,
        read: impl Fn(&C) -> anyhow::Result<T> + Clone + Send + 'static,
    ) -> Responses<T> {
        self.start(command, move |command, _| read(command)).finish()
    }
}
