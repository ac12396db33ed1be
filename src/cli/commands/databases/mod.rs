//! `firebreak databases`: lists the recognized databases, or explains one.

mod assessment;
pub(crate) mod report;
mod text;
pub(crate) mod fleet;

use std::io::Write;

use anyhow::bail;
use clap::Args;
use jiff::Timestamp;

use crate::base::advice::{AdvisedError, advice, command};
use crate::cli::inputs::cluster::ClusterArgs;
use crate::cli::inputs::lookup::NotFound;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::inputs::selector::SelectorArgs;
use crate::cli::report::outage::OutageReport;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::sanitize::write_sanitized;
use crate::guard::policy::{did_you_mean, nearest};
use crate::model::assessment::ephemeral_engine;
use crate::model::inventory::{Group, Inventory};
use report::{DatabaseReport, DatabasesReport};

/// Arguments of `databases`.
#[derive(Debug, Clone, Args)]
pub(crate) struct DatabasesArgs {
    /// Database to explain, as NAME or NAMESPACE/NAME. The name of any of its workloads also works
    name: Option<String>,
    #[command(flatten)]
    cluster: ClusterArgs,
    /// Namespace to list. Defaults to all
    #[arg(long, short)]
    namespace: Option<String>,
    #[command(flatten)]
    labels: SelectorArgs,
    /// Files or directories with DatabaseProfiles to use in addition to those of the cluster
    #[arg(long, visible_alias = "profile")]
    policy: Vec<String>,
    /// Time at which to measure ages, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    now: Option<Timestamp>,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: TableFormat,
}

impl DatabasesArgs {
    fn read(&self) -> anyhow::Result<Inventory> {
        let overrides = PolicyOverride::read(&self.policy)?;
        let namespace = self.namespace.as_deref();
        let name = self.name.as_deref();
        self.cluster.read_visible_inventory(overrides.profiles(), namespace, name)
    }

    fn report(&self, inventory: &Inventory) -> anyhow::Result<DatabasesReport> {
        let groups = select(inventory, self.namespace.as_deref(), self.name.as_deref())?;
        let mut groups = self.labels.narrow(groups, inventory)?;
        // The copy of a restore drill is shown only by name.
        groups.retain(|group| !group.is_scratch || self.name.is_some());
        let now = self.now.unwrap_or_else(Timestamp::now);
        let describe = |group: &Group| DatabaseReport::new(group, inventory, now);
        let destination = self.cluster.destination();
        let outages =
            groups.iter().filter_map(|group| OutageReport::of(inventory, group, now, &destination));
        Ok(DatabasesReport {
            version: crate::cli::report::VERSION,
            outages: outages.collect(),
            databases: groups.into_iter().filter_map(describe).collect(),
            without_volume: self.without_volume(inventory),
            workloads: count_workloads(inventory, self.namespace.as_deref()),
        })
    }

    fn without_volume(&self, inventory: &Inventory) -> Vec<String> {
        let groups = inventory.groups().map(|(_, group)| group);
        let listed = groups.filter(|group| {
            self.name.is_none() && self.namespace.iter().all(|name| group.namespace == *name)
        });
        listed
            .filter_map(|group| Some(format!("{} in {group}", ephemeral_engine(inventory, group)?)))
            .collect()
    }

    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let report = self.report(&self.read()?)?;
        match (self.format, &self.name) {
            (TableFormat::Json, _) => crate::cli::report::write(out, &report)?,
            (TableFormat::Text | TableFormat::Wide, None) => {
                write_sanitized(out, |out| text::list(out, &report, self.format))?;
            }
            (TableFormat::Text | TableFormat::Wide, Some(_)) => {
                write_sanitized(out, |out| text::explain(out, &report))?;
            }
        }
        Ok(Outcome::Fine)
    }
}

/// Counts the workloads and databases of a namespace, or of all.
pub(crate) fn count_workloads(inventory: &Inventory, namespace: Option<&str>) -> usize {
    namespace.map_or(inventory.groups().len(), |name| inventory.groups_in(name).count())
}

/// Returns the databases in a namespace that have a name, which may include the namespace.
///
/// # Errors
/// Fails if the namespace or the name is not found.
pub(crate) fn select<'i>(
    inventory: &'i Inventory,
    namespace: Option<&str>,
    name: Option<&str>,
) -> anyhow::Result<Vec<&'i Group>> {
    let (namespace, name) = match name.and_then(|it| it.split_once('/')) {
        Some((namespace, name)) => (Some(namespace), Some(name)),
        None => (namespace, name),
    };
    let groups = inventory.groups().map(|(_, group)| group);
    let groups = groups.filter(|it| namespace.is_none_or(|name| it.namespace == name));
    let groups: Vec<&Group> = groups.collect();
    let not_found =
        |message| NotFound::only_if(inventory.list_errors().is_empty(), NotFound(message).into());
    let is_missing = |name: &&str| groups.is_empty() && inventory.namespace(name).is_none();
    if let Some(namespace) = namespace.filter(is_missing) {
        let names = inventory.namespaces().map(|(name, _)| name);
        let hint = did_you_mean(nearest(namespace, names));
        return Err(not_found(format!("namespace {namespace:?} not found{hint}")));
    }
    let is_named = |group: &&Group| group.name_match(None, name, inventory).is_some();
    let named = groups.iter().copied().filter(is_named);
    let (databases, workloads): (Vec<_>, Vec<_>) = named.partition(|it| it.database.is_some());
    match (name.filter(|_| databases.is_empty()), workloads.first()) {
        (None, _) => Ok(databases),
        (Some(_), Some(group)) if ephemeral_engine(inventory, group).is_some() => {
            bail!(AdvisedError(advice![
                format!(
                    "{group} is a database without a PersistentVolumeClaim, so its data goes with its pod; see "
                ),
                command!("firebreak risks {}/{}", group.namespace, group.name)
            ]))
        }
        (Some(_), Some(group)) => bail!(AdvisedError(advice![
            format!("{group} is not recognized as a database; "),
            command!("firebreak init profile {}/{}", group.namespace, group.name),
            " drafts a profile for it"
        ])),
        (Some(name), None) => {
            let databases = groups.iter().filter(|it| it.database.is_some());
            let hint = did_you_mean(nearest(name, databases.map(|it| it.name.as_str())));
            Err(not_found(format!("database {name:?} not found{hint}")))
        }
    }
}

impl HasInputs for DatabasesArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs {
            as_of: Some(&mut self.now),
            ..Inputs::of_cluster(&mut self.cluster, Some(&mut self.policy))
        }
    }
}
