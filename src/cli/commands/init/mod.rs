//! `firebreak init`: sets a repository up, or prints a first policy, experiments, a suite, a profile, a drill or backup defaults.

mod backup_defaults;
mod backup_lookup;
mod database;
mod drill;
mod experiment;
mod library;
mod related;
mod retarget;
mod policy;
mod profile;
mod pipeline;
mod repository;
mod suite;

use std::io::Write;
use std::path::PathBuf;

use anyhow::bail;
use clap::{Args, Subcommand};
use jiff::Timestamp;

use crate::cli::inputs::cluster::ClusterArgs;
use crate::cli::inputs::manifest::ManifestSet;
use crate::cli::inputs::policies::{ActivePolicies, PolicyOverride, ReadOptions, WorldPolicies};
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::terminal::Outcome;
use crate::guard::policy::{PolicySet, did_you_mean, nearest};
use crate::model::inventory::{Group, Inventory};

/// Namespaces of Kubernetes, firebreak, the chaos tools and the infrastructure that databases depend
/// on, as in the built-in policies. Those that start with `kube-` or `openshift-` count too.
const SYSTEM_NAMESPACES: [&str; 8] = [
    "kube-system",
    "kube-public",
    "kube-node-lease",
    "firebreak",
    "chaos-mesh",
    "litmus",
    "rook-ceph",
    "cert-manager",
];

/// Arguments of `init`.
#[derive(Debug, Clone, Args)]
pub(in crate::cli) struct InitArgs {
    #[command(subcommand)]
    command: Option<InitCommand>,
    /// The project file that the repository already has.
    #[arg(skip)]
    project_file: Option<PathBuf>,
}

#[derive(Debug, Clone, Subcommand)]
enum InitCommand {
    /// Print the built-in policies as a draft, which replaces them once it is applied
    Policy(policy::PolicyArgs),
    /// Print SanctionedExperiments that the policies of a cluster allow, or one from the library
    ///
    /// Exits with 1 if they allow none.
    Experiment(experiment::ExperimentArgs),
    /// Print an ExperimentSuite for each engine, with the steps that the policies of a cluster allow
    ///
    /// Exits with 1 if they allow none.
    Suite(JudgeArgs),
    /// Print a draft of a DatabaseProfile for the pods of a workload
    ///
    /// Reads --world, the world of the project file, or else the current context.
    Profile(profile::ProfileArgs),
    /// Print a restore drill for a database, and the roles and Secret keys that it lacks
    ///
    /// Reads --world, the world of the project file, or else the current context.
    Drill(drill::DrillArgs),
    /// Print BackupDefaults for a database's kind and namespace, and the roles and Secret keys that they lack
    ///
    /// Reads --world, the world of the project file, or else the current context.
    BackupDefaults(backup_defaults::BackupDefaultsArgs),
}

impl InitArgs {
    pub(in crate::cli) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let Some(command) = &self.command else {
            return repository::set_up(self.project_file.as_deref(), out);
        };
        match command {
            InitCommand::Policy(policy) => policy.run(out),
            InitCommand::Experiment(experiment) => experiment.run(out),
            InitCommand::Suite(suite) => suite.print_suites(out),
            InitCommand::Profile(profile) => profile.run(out),
            InitCommand::Drill(drill) => drill.run(out),
            InitCommand::BackupDefaults(defaults) => defaults.run(out),
        }
    }
}

/// Arguments that select a cluster and some of its namespaces.
#[derive(Debug, Clone, Args)]
struct ScopeArgs {
    #[command(flatten)]
    cluster: ClusterArgs,
    /// Namespace to look in. Can be repeated. Defaults to all except the system namespaces
    #[arg(long = "namespace", short, value_name = "NAMESPACE")]
    namespaces: Vec<String>,
}

impl ScopeArgs {
    /// Reads the cluster.
    fn read(&self, options: ReadOptions<'_>) -> anyhow::Result<(Inventory, WorldPolicies)> {
        if self.cluster.is_absent()? {
            bail!("no cluster was given: specify --world, or --context for a live cluster");
        }
        let (inventory, policies) = self.cluster.read_with(&mut ManifestSet::default(), options)?;
        if let Some(cause) = inventory.unavailable() {
            bail!("failed to read the cluster: {cause}");
        }
        let mut wanted = self.namespaces.iter();
        if let Some(name) = wanted.find(|it| inventory.namespace(it).is_none()) {
            let hint = did_you_mean(nearest(name, inventory.namespaces().map(|(name, _)| name)));
            bail!("namespace {name:?} not found{hint}");
        }
        Ok((inventory, policies))
    }

    fn covers(&self, group: &Group) -> bool {
        match self.namespaces.as_slice() {
            [] => !is_system(&group.namespace),
            names => names.iter().any(|name| *name == group.namespace),
        }
    }

    /// Returns the databases and long-running workloads in the selected namespaces.
    fn groups<'i>(&self, inventory: &'i Inventory) -> Vec<&'i Group> {
        let is_lasting = |group: &&Group| {
            group.database.is_some() || ["Deployment", "StatefulSet"].contains(&&*group.kind)
        };
        let groups = inventory.groups().map(|(_, group)| group);
        groups.filter(|group| self.covers(group)).filter(is_lasting).collect()
    }
}

/// Arguments of the commands that judge what they print.
#[derive(Debug, Clone, Args)]
struct JudgeArgs {
    #[command(flatten)]
    scope: ScopeArgs,
    /// Files or directories with policies to apply besides those of the cluster and the
    /// built-in ones
    #[arg(long)]
    policy: Vec<String>,
    /// Time at which to judge, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    now: Option<Timestamp>,
}

impl JudgeArgs {
    /// Reads the cluster, and the policies that apply in it.
    fn read(&self) -> anyhow::Result<(Inventory, PolicySet)> {
        let overrides = PolicyOverride::read(&self.policy)?;
        let (inventory, found) = self.scope.read(overrides.read_options())?;
        let policies = ActivePolicies::choose(&overrides, found)?.set;
        if let Some(broken) = policies.broken().first() {
            bail!("failed to load the policies: {broken}");
        }
        Ok((inventory, policies))
    }
}

fn is_system(namespace: &str) -> bool {
    let mut prefixes = ["kube-", "openshift-"].iter();
    SYSTEM_NAMESPACES.contains(&namespace) || prefixes.any(|it| namespace.starts_with(it))
}

/// Returns a comment line for each of the first items, and one that counts the rest.
fn comment_list(items: impl ExactSizeIterator<Item = String>) -> String {
    const MAX_LINES: usize = 20;
    let omitted = items.len().saturating_sub(MAX_LINES);
    let rest = (omitted > 0).then(|| format!("and {omitted} more"));
    let lines = items.take(MAX_LINES).chain(rest);
    lines.map(|it| crate::cli::terminal::yaml_text::comment(&format!("  {it}"))).collect()
}

impl HasInputs for InitArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        let Some(command) = &mut self.command else {
            return Inputs { project_file: Some(&mut self.project_file), ..Inputs::default() };
        };
        let (cluster, policies) = match command {
            InitCommand::Policy(args) => (&mut args.scope.cluster, None),
            InitCommand::Experiment(experiment::ExperimentArgs { judge: args, .. })
            | InitCommand::Suite(args) => (&mut args.scope.cluster, Some(&mut args.policy)),
            InitCommand::Profile(args) => (&mut args.cluster, None),
            InitCommand::Drill(args) => (&mut args.database.scope.cluster, None),
            InitCommand::BackupDefaults(args) => (&mut args.database.scope.cluster, None),
        };
        Inputs::of_cluster(cluster, policies)
    }
}
