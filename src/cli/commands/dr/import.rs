//! `firebreak dr import`: converts disaster recovery scenarios to valid SanctionedExperiments. If a
//! cluster is given, also checks that their runs would be admitted there.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::PathBuf;

use anyhow::bail;
use clap::Args;
use jiff::Timestamp;

use super::preview;
use crate::api::experiment::probe::ProbeSpec;
use crate::base::object::{Object, escape_to_one_line};
use crate::cli::commands::databases::select;
use crate::cli::inputs::manifest::ManifestSet;
use crate::cli::inputs::records::compile_experiment;
use crate::cli::inputs::scenarios::read_scenarios;
use crate::cli::inputs::windows::{ClusterPolicies, ClusterPolicyArgs};
use crate::cli::terminal::Outcome;
use crate::model::inventory::Inventory;
use crate::run::disaster::{PROBE_SECRET, Scenario, ScenarioList};

/// Workload kinds. Any other kind is treated as a database.
const WORKLOAD_KINDS: [&str; 3] = ["Deployment", "StatefulSet", "DaemonSet"];

/// Arguments of `dr import`.
#[derive(Debug, Clone, Args)]
pub(crate) struct DrImportArgs {
    /// JSON file with the scenario list
    file: PathBuf,
    /// Namespace of the generated experiments
    #[arg(long)]
    namespace: String,
    /// Database that the experiments target, as KIND/NAME, or as NAMESPACE/NAME if a cluster is given
    #[arg(long)]
    database: String,
    /// Override the target of one scenario, as SCENARIO=KIND/NAME, where SCENARIO is its name with
    /// underscores. The kinds Deployment, StatefulSet and DaemonSet select a workload
    #[arg(long)]
    target: Vec<String>,
    #[command(flatten)]
    cluster_policies: ClusterPolicyArgs,
    /// Time to evaluate policies at, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    now: Option<Timestamp>,
}

/// The default target and the per-scenario overrides.
struct Targets {
    default_target: (String, String),
    overrides: BTreeMap<String, (String, String)>,
}

impl Targets {
    fn parse(database: &str, overrides: &[String]) -> anyhow::Result<Self> {
        let mut all = BTreeMap::new();
        for entry in overrides {
            let Some((slug, target)) = entry.split_once('=') else {
                bail!("invalid --target {entry:?}: expected SCENARIO=KIND/NAME");
            };
            all.insert(slug.to_owned(), parse_kind_and_name(target)?);
        }
        Ok(Self { default_target: parse_kind_and_name(database)?, overrides: all })
    }

    /// Replaces the namespace in a default target of the form NAMESPACE/NAME with the database's kind.
    fn resolve(&mut self, namespace: &str, inventory: Option<&Inventory>) -> anyhow::Result<()> {
        let (prefix, name) = &mut self.default_target;
        if prefix.starts_with(char::is_uppercase) {
            return Ok(());
        }
        if prefix != namespace {
            bail!(
                "invalid --database {prefix}/{name}: expected the namespace {namespace}, or a kind such as Cluster, before the slash"
            );
        }
        let Some(inventory) = inventory else {
            bail!(
                "the kind of {prefix}/{name} is unknown; specify --context or --world, or name the database as KIND/NAME"
            );
        };
        let kinds: BTreeSet<&str> = select(inventory, Some(namespace), Some(name))?
            .into_iter()
            .map(|group| group.kind.as_str())
            .collect();
        let [kind] = Vec::from_iter(kinds)[..] else {
            bail!("{prefix}/{name} is ambiguous; name the database as KIND/NAME");
        };
        kind.clone_into(prefix);
        Ok(())
    }

    /// Aims a scenario at the one workload that its label selects, such as a proxy or the operator.
    fn follow_label(&mut self, scenario: &Scenario, namespace: &str, inventory: &Inventory) {
        let Some((key, value)) =
            scenario.text("target_label").and_then(|label| label.split_once('='))
        else {
            return;
        };
        let selected: Vec<_> = inventory
            .groups_in(namespace)
            .filter(|(_, group)| {
                group.members.iter().any(|pod| inventory.pod(*pod).label(key) == value)
            })
            .collect();
        if let [(_, group)] = selected[..]
            && group.database.is_none()
            && !self.overrides.keys().any(|name| scenario.is_named(name))
        {
            self.overrides
                .insert(scenario.slug.clone(), (group.kind.to_string(), group.name.to_string()));
        }
    }

    fn for_scenario(&self, scenario: &Scenario) -> (&str, &str, &str) {
        let named = self.overrides.iter().rfind(|(name, _)| scenario.is_named(name));
        let (kind, name) = named.map_or(&self.default_target, |(_, target)| target);
        let workload = WORKLOAD_KINDS.contains(&kind.as_str());
        let key = if workload { "workload" } else { "database" };
        (key, kind, name)
    }
}

fn parse_kind_and_name(text: &str) -> anyhow::Result<(String, String)> {
    match text.split_once('/') {
        Some((kind, name)) if !kind.is_empty() && !name.is_empty() => {
            Ok((kind.to_owned(), name.to_owned()))
        }
        _ => bail!("invalid target {text:?}: expected KIND/NAME"),
    }
}

impl DrImportArgs {
    /// Prints the experiments, and a comment with the reason for each scenario that cannot be
    /// imported.
    ///
    /// # Errors
    /// Fails if the list or the cluster cannot be read, or the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let mut targets = Targets::parse(&self.database, &self.target)?;
        let list = read_scenarios(&self.file)?;
        let mut overrides = targets.overrides.keys();
        let unknown =
            overrides.find(|slug| list.scenarios.iter().all(|scenario| !scenario.is_named(slug)));
        if let Some(slug) = unknown {
            bail!("--target names scenario {slug:?}, which is not in the list");
        }
        let cluster = if self.cluster_policies.is_given()? {
            Some(self.cluster_policies.read(&mut ManifestSet::default())?)
        } else {
            None
        };
        targets.resolve(&self.namespace, cluster.as_ref().map(|cluster| &cluster.inventory))?;
        if !list.scenarios.iter().any(|scenario| scenario.enabled) {
            writeln!(
                out,
                "# No scenario has test_enabled: true. `firebreak dr validate` checks the list."
            )?;
        }
        let mut failed = 0;
        for scenario in list.scenarios.iter().filter(|it| it.enabled) {
            if let Some(cluster) = &cluster {
                targets.follow_label(scenario, &self.namespace, &cluster.inventory);
            }
            match self.import_scenario(&list, scenario, &targets, cluster.as_ref()) {
                Ok(text) => write!(out, "---\n{text}")?,
                Err(reason) => {
                    failed += 1;
                    let message = format!("{}: not imported: {reason}", scenario.name);
                    writeln!(out, "# {}", escape_to_one_line(&message))?;
                }
            }
        }
        Ok(Outcome::from_counts(0, failed))
    }

    /// Converts a scenario to the YAML of a valid experiment.
    fn import_scenario(
        &self,
        list: &ScenarioList,
        scenario: &Scenario,
        targets: &Targets,
        cluster: Option<&ClusterPolicies>,
    ) -> Result<String, String> {
        if let Some(error) = list.first_error(scenario) {
            return Err(format!("{}: {}", error.field, error.message));
        }
        let (key, kind, name) = targets.for_scenario(scenario);
        let mut value = scenario.to_experiment(&self.namespace, key, kind, name);
        scenario.use_native_fault(&mut value);
        scenario.add_recovery_probe(
            &mut value,
            &targets.default_target.0,
            &targets.default_target.1,
        );
        let object = Object::new(value.clone()).map_err(|error| error.to_string())?;
        let sanctioned = compile_experiment(&object).map_err(|invalid| invalid.to_string())?;
        if let Some(cluster) = cluster {
            let now = self.now.unwrap_or_else(Timestamp::now);
            let selects_nothing = |label: &&str| {
                label.split_once('=').filter(|(_, value)| !value.contains(',')).is_some_and(
                    |(key, value)| cluster.inventory.pods().all(|(_, pod)| pod.label(key) != value),
                )
            };
            let with_target_hint = |reason: String| {
                if let Some(label) = scenario.text("target_label").filter(selects_nothing) {
                    return format!("no pod has the label {label}; correct its target_label");
                }
                let slug = &scenario.slug;
                format!("{reason}; use --target {slug}=KIND/NAME to choose another target")
            };
            let denials =
                preview::denial_reasons(&sanctioned, cluster, now).map_err(with_target_hint)?;
            if !denials.is_empty() {
                return Err(format!("its runs would be denied: {}", denials.join("; ")));
            }
        }
        let text = serde_saphyr::to_string(&value).map_err(|error| error.to_string())?;
        Ok(format!("{}{text}", data_loss_comment(scenario, &sanctioned.spec.safety.probes)))
    }
}

/// Returns a YAML comment that tells the author how data loss is checked.
fn data_loss_comment(scenario: &Scenario, probes: &[ProbeSpec]) -> String {
    match (scenario.forbids_data_loss(), probes) {
        (false, _) => String::new(),
        (true, []) => {
            "# This scenario allows no data loss, but no probe checks that. See docs/reference/runs.md#detecting-data-loss.\n"
                .to_owned()
        }
        (true, _) => {
            format!("# The probes log in with the Secret {PROBE_SECRET} in the same namespace.\n")
        }
    }
}
