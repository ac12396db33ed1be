//! `firebreak dr coverage`: shows which scenarios have an experiment, whether its runs would be
//! allowed, and when one last passed.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::path::PathBuf;

use anyhow::Context as _;
use clap::Args;
use jiff::Timestamp;
use serde_json::Value;

use crate::admit::{Context, admit};
use crate::api::policy::GROUP;
use crate::base::object::{Object, escape_to_one_line};
use crate::base::request::{Request, User};
use crate::cli::inputs::cluster::read_world;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::inputs::scenarios::read_scenarios;
use crate::cli::inputs::windows::{ClusterPolicies, ClusterPolicyArgs};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::stored_runs::list_all;
use crate::guard::policy::{Enforcement, Violation};
use crate::run::disaster::{SCENARIO, Scenario};
use crate::run::sanctioned::KIND;
use crate::run::sanctioned::is_restore_drill;

const RUN_KIND: &str = "ExperimentRun";

/// Arguments of `dr coverage`.
#[derive(Debug, Clone, Args)]
pub(super) struct CoverageArgs {
    /// JSON file with the scenario list
    file: PathBuf,
    /// Files with SanctionedExperiments, in addition to those of the cluster
    experiments: Vec<String>,
    #[command(flatten)]
    pub(super) cluster_policies: ClusterPolicyArgs,
    /// Time to evaluate policies at, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    now: Option<Timestamp>,
}

/// What is known about the experiment of a scenario.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Coverage {
    last_passed: Option<Timestamp>,
    admission: Admission,
    name: String,
}

/// Whether the runs of an experiment would be admitted, from worst to best.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Admission {
    Denied(String),
    NotJudged,
    Allowed,
}

impl CoverageArgs {
    pub(super) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let list = read_scenarios(&self.file)?;
        let coverage = self.coverage_by_scenario(&list.scenarios)?;
        let mut scenarios: Vec<&Scenario> = list.scenarios.iter().collect();
        scenarios.sort_by_key(|it| std::cmp::Reverse(it.risk()));
        for it in &scenarios {
            let state = match (coverage.get(&it.slug), it.enabled) {
                (Some(coverage), _) => coverage.describe(),
                (None, true) => "marked as automated, but has no experiment".to_owned(),
                (None, false) => format!("not automated: {}", it.manual_reason()),
            };
            let name = escape_to_one_line(&it.name);
            writeln!(out, "{:>3}  {name:<40}  {state}", it.risk())?;
        }
        write_totals(out, &scenarios, &coverage)?;
        Ok(Outcome::Fine)
    }

    /// Returns the best coverage of each scenario that has an experiment.
    fn coverage_by_scenario(
        &self,
        scenarios: &[Scenario],
    ) -> anyhow::Result<BTreeMap<String, Coverage>> {
        let reader = ManifestReader::default();
        let mut files = reader.read(&self.experiments, &mut io::stdin()).into_result()?;
        let mut objects: Vec<Object> = files.manifests.iter().map(|it| it.object.clone()).collect();
        objects.extend(self.cluster_objects()?);
        let cluster = self.cluster_policies.read(&mut files)?;
        let now = self.now.unwrap_or_else(Timestamp::now);
        let mut best = BTreeMap::new();
        let mut seen = BTreeSet::new();
        for experiment in objects.iter().filter(|it| it.is(GROUP, KIND)) {
            let reference = experiment.reference();
            let name = format!("{}/{}", reference.namespace, reference.name);
            // A file overrides the cluster's copy.
            let is_first = seen.insert(name.clone());
            let Some(slug) = experiment.annotation(SCENARIO).filter(|_| is_first) else {
                continue;
            };
            let named: Vec<&Scenario> =
                scenarios.iter().filter(|scenario| scenario.is_named(slug)).collect();
            let Some(Scenario { slug, .. }) =
                named.iter().find(|scenario| named.len() == 1 || scenario.slug == slug)
            else {
                print_diagnostic(&format!(
                    "warning: {name} names the scenario {slug:?}, which matches {} in the list",
                    named.len()
                ));
                continue;
            };
            let coverage = Coverage {
                last_passed: last_passed(experiment, &objects),
                admission: admission(experiment, &cluster, now),
                name,
            };
            if best.get(slug).is_none_or(|it| coverage > *it) {
                best.insert(slug.to_owned(), coverage);
            }
        }
        Ok(best)
    }

    /// Returns the experiments and runs of the cluster, if one is given.
    fn cluster_objects(&self) -> anyhow::Result<Vec<Object>> {
        let cluster = self.cluster_policies.cluster();
        if !cluster.is_live()? {
            let world = read_world(&ManifestReader::default(), &cluster.world)?;
            let objects = world.manifests.into_iter().map(|it| it.object);
            return Ok(objects.filter(|it| it.reference().group == GROUP).collect());
        }
        cluster.live.with_client(async |client| {
            let client = DynamicClient::new(client);
            let mut objects = Vec::new();
            for kind in [KIND, RUN_KIND] {
                let listed = list_all(&client, kind).await;
                let listed = listed.map_err(|error| anyhow::anyhow!("{error}"));
                objects.extend(listed.with_context(|| format!("failed to list {kind}s"))?);
            }
            Ok(objects)
        })?
    }
}

fn admission(experiment: &Object, cluster: &ClusterPolicies, now: Timestamp) -> Admission {
    let request = Request::create(experiment.clone(), User::default());
    let context = Context::preview(&cluster.inventory, &cluster.policies);
    let verdict = admit(context, &request, now);
    let denials = verdict.enforced(Enforcement::Deny);
    let reasons: BTreeSet<&str> = denials.map(Violation::reason_name).collect();
    if !reasons.is_empty() {
        Admission::Denied(Vec::from_iter(reasons).join(", "))
    } else if verdict.assessment.is_some()
        || is_restore_drill(experiment) && verdict.warnings.is_empty()
    {
        Admission::Allowed
    } else {
        Admission::NotJudged
    }
}

/// Returns the time at which the latest run of an experiment that passed was closed. A run whose
/// fault was not verified proves nothing, so it does not count.
fn last_passed(experiment: &Object, objects: &[Object]) -> Option<Timestamp> {
    let experiment = experiment.reference();
    let passed_at = |run: &Object| {
        let spec = &run.value()["spec"];
        let status = &run.value()["status"];
        let has_passed = run.reference().namespace == experiment.namespace
            && spec["experiment"] == experiment.name.as_str()
            && status["outcome"] == "Passed"
            && status["injection"]["verified"] != Value::Bool(false);
        let last = status["timeline"].as_array()?.last().filter(|_| has_passed)?;
        last["at"].as_str()?.parse().ok()
    };
    let runs = objects.iter().filter(|it| it.is(GROUP, RUN_KIND));
    runs.filter_map(passed_at).max()
}

impl Coverage {
    fn describe(&self) -> String {
        let admission = match &self.admission {
            Admission::Allowed => "would be allowed".to_owned(),
            Admission::Denied(reasons) => format!("would be denied ({reasons})"),
            Admission::NotJudged => "not judged (target not found)".to_owned(),
        };
        let passed = match self.last_passed {
            Some(at) => format!("last passed at {at}"),
            None => "no passed run found".to_owned(),
        };
        format!("has experiment {}; {admission}; {passed}", self.name)
    }
}

/// Writes the totals for each component, and for the whole list.
fn write_totals(
    out: &mut dyn Write,
    scenarios: &[&Scenario],
    coverage: &BTreeMap<String, Coverage>,
) -> io::Result<()> {
    let totals = |scenarios: &[&Scenario]| {
        let covered = scenarios.iter().filter_map(|it| coverage.get(&it.slug));
        let allowed = covered.clone().filter(|it| it.admission == Admission::Allowed);
        let passed = covered.clone().filter(|it| it.last_passed.is_some());
        format!(
            "{} of {} scenarios have an experiment, {} would be allowed, {} have passed",
            covered.count(),
            scenarios.len(),
            allowed.count(),
            passed.count()
        )
    };
    let mut components: BTreeMap<String, (&str, Vec<&Scenario>)> = BTreeMap::new();
    for scenario in scenarios {
        for component in scenario.list_items("affected_components") {
            // The scenarios spell the same component with and without capitals.
            let entry = components.entry(component.to_lowercase());
            entry.or_insert((component, Vec::new())).1.push(scenario);
        }
    }
    writeln!(out, "\nBy component:")?;
    for (component, affected) in components.into_values() {
        writeln!(out, "     {component:<40}  {}", totals(&affected))?;
    }
    let automated = scenarios.iter().filter(|it| it.enabled).count();
    writeln!(out, "\n{}; {automated} are marked as automated", totals(scenarios))
}
