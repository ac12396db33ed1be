//! `firebreak dr import`: converts disaster recovery scenarios to valid SanctionedExperiments. If a
//! cluster is given, also checks that their runs would be admitted there.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::PathBuf;

use anyhow::bail;
use clap::Args;
use jiff::Timestamp;

use super::{guard, scenarios};
use crate::cli::inputs::manifest::Reading;
use crate::cli::windows::{Beside, Held};
use crate::cli::{Outcome, schedule};
use crate::object::{Object, on_one_line};
use crate::run::disaster::{LOGIN, List, Scenario};
use crate::run::spec::probe::ProbeSpec;

/// Workload kinds. Any other kind is treated as a database.
const WORKLOADS: [&str; 3] = ["Deployment", "StatefulSet", "DaemonSet"];

/// Arguments of `dr import`.
#[derive(Debug, Clone, Args)]
pub struct Importing {
    /// JSON file with the scenario list
    file: PathBuf,
    /// Namespace of the generated experiments
    #[arg(long)]
    namespace: String,
    /// Database that the experiments target, as KIND/NAME
    #[arg(long)]
    database: String,
    /// Override the target of one scenario, as SCENARIO=KIND/NAME, where SCENARIO is its name with
    /// underscores. The kinds Deployment, StatefulSet and DaemonSet select a workload
    #[arg(long)]
    target: Vec<String>,
    #[command(flatten)]
    beside: Beside,
    /// Time to evaluate policies at, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    now: Option<Timestamp>,
}

/// The default target and the per-scenario overrides.
struct Targets {
    usual: (String, String),
    others: BTreeMap<String, (String, String)>,
}

impl Targets {
    fn parse(database: &str, others: &[String]) -> anyhow::Result<Self> {
        let mut all = BTreeMap::new();
        for other in others {
            let Some((slug, target)) = other.split_once('=') else {
                bail!("invalid --target {other:?}: expected SCENARIO=KIND/NAME");
            };
            all.insert(slug.to_owned(), subject(target)?);
        }
        Ok(Self {
            usual: subject(database)?,
            others: all,
        })
    }

    fn of(&self, scenario: &Scenario) -> (&str, &str, &str) {
        let (kind, name) = self.others.get(&scenario.slug).unwrap_or(&self.usual);
        let workload = WORKLOADS.contains(&kind.as_str());
        let key = if workload { "workload" } else { "database" };
        (key, kind, name)
    }
}

fn subject(text: &str) -> anyhow::Result<(String, String)> {
    match text.split_once('/') {
        Some((kind, name)) if !kind.is_empty() && !name.is_empty() => {
            Ok((kind.to_owned(), name.to_owned()))
        }
        _ => bail!("invalid target {text:?}: expected KIND/NAME"),
    }
}

impl Importing {
    /// Prints the experiments, and a comment with the reason for each scenario that cannot be
    /// imported.
    ///
    /// # Errors
    /// Fails if the list or the cluster cannot be read, or the output cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let targets = Targets::parse(&self.database, &self.target)?;
        let list = scenarios(&self.file)?;
        let mut others = targets.others.keys();
        let unknown = others.find(|slug| list.scenarios.iter().all(|it| it.slug != **slug));
        if let Some(slug) = unknown {
            bail!("--target names scenario {slug:?}, which is not in the list");
        }
        let held = if self.beside.is_given()? {
            Some(self.beside.read(&mut Reading::default())?)
        } else {
            None
        };
        let mut failed = 0;
        for scenario in list.scenarios.iter().filter(|it| it.enabled) {
            match self.imported((&list, scenario), &targets, held.as_ref()) {
                Ok(text) => write!(out, "---\n{text}")?,
                Err(why) => {
                    failed += 1;
                    let told = format!("{}: not imported: {why}", scenario.name);
                    writeln!(out, "# {}", on_one_line(&told))?;
                }
            }
        }
        Ok(Outcome::of(0, failed))
    }

    /// Converts a scenario to the YAML of a valid experiment.
    fn imported(
        &self,
        (list, scenario): (&List, &Scenario),
        targets: &Targets,
        held: Option<&Held>,
    ) -> Result<String, String> {
        if let Some(error) = list.error(scenario) {
            return Err(format!("{}: {}", error.field, error.message));
        }
        let value = scenario.experiment(&self.namespace, targets.of(scenario));
        let object = Object::new(value.clone()).map_err(|error| error.to_string())?;
        let sanctioned = schedule::compiled(&object).map_err(|wrong| wrong.to_string())?;
        if let Some(held) = held {
            let now = self.now.unwrap_or_else(Timestamp::now);
            let elsewhere = |why: String| {
                let slug = &scenario.slug;
                format!("{why}; use --target {slug}=KIND/NAME to choose another target")
            };
            let denied = guard::denied(&sanctioned, held, now).map_err(elsewhere)?;
            if !denied.is_empty() {
                return Err(format!("its runs would be denied: {}", denied.join("; ")));
            }
        }
        let text = serde_saphyr::to_string(&value).map_err(|error| error.to_string())?;
        Ok(format!(
            "{}{text}",
            remark(scenario, &sanctioned.spec.safety.probes)
        ))
    }
}

/// Returns a YAML comment that tells the author how data loss is checked.
fn remark(scenario: &Scenario, probes: &[ProbeSpec]) -> String {
    match (scenario.keeps_data(), probes) {
        (false, _) => String::new(),
        (true, []) => {
            "# This scenario allows no data loss, but no probe checks that. See docs/probes.md.\n"
                .to_owned()
        }
        (true, _) => {
            format!("# The probes log in with the Secret {LOGIN} in the same namespace.\n")
        }
    }
}
