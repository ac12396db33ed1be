//! `firebreak plan`: shows what an experiment would hit, without evaluating policies.

mod drafted_stores;
pub(crate) mod offers;
pub(crate) mod report;

use std::fmt::Write as _;
use std::io::Write;

use clap::Args;
use jiff::Timestamp;

use crate::admit::{Context, admit, own_object};
use crate::api::policy::GROUP;
use crate::base::advice::Advice;
use crate::base::request::{Request, User};
use crate::base::source::SourceLocation;
use crate::cli::inputs::policies::{ActivePolicies, PolicyOverride, ReadOptions};
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::inputs::repository::RepositoryArgs;
use crate::cli::inputs::{ClusterInputs, InputArgs};
use crate::cli::report::{VERSION, footer};
use crate::cli::terminal::sanitize::write_sanitized;
use crate::cli::terminal::{Format, Outcome};
use crate::guard::judge::{NO_MATCHING_PODS, Pass, Verdict};
use crate::guard::policy::PolicySet;
use crate::model::inventory::Inventory;
use crate::run::sanctioned::{KIND, is_restore_drill};
use crate::run::suite::{self, Suite};
use report::{GroupPlan, Plan, PlanReport, PlanSummary};

/// Arguments of `plan`.
#[derive(Debug, Clone, Args)]
pub(crate) struct PlanArgs {
    /// Files, directories, or `-` for standard input. Accepts YAML, JSON, Lists, kustomizations and
    /// Helm charts. Defaults to the paths of the project file, or with --backup to the cluster's databases
    paths: Vec<String>,
    #[command(flatten)]
    inputs: InputArgs,
    #[command(flatten)]
    repository: RepositoryArgs,
    /// Show the backup configuration that could be added to existing databases, as a patch and as
    /// kubectl commands. Nothing is changed. Without paths, --namespace selects the databases
    #[arg(long)]
    backup: bool,
    /// Files or directories with the BackupDefaults to use for --backup, instead of those in the
    /// world or the live cluster, and any ObjectStores that they need. Policies in them are ignored
    #[arg(long, visible_alias = "policy", value_name = "PATH", requires = "backup")]
    backup_defaults: Vec<String>,
    /// The project's policy files, of which only the DatabaseProfiles matter here.
    #[arg(skip)]
    profiles: Vec<String>,
    /// The namespace whose databases get offers. The project's default namespace selects none.
    #[arg(skip)]
    selected_namespace: Option<String>,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: Format,
}

/// Returns a line that is equal if two clusters have the same plan for an object.
fn outline(source: &impl std::fmt::Display, verdicts: &[crate::guard::judge::Verdict]) -> String {
    let impacts: Vec<_> =
        verdicts.iter().map(|verdict| (&verdict.subject, &verdict.headline)).collect();
    format!("{source} {impacts:?}")
}

impl PlanArgs {
    /// Computes and writes the blast radius of every input.
    ///
    /// # Errors
    /// Fails if the world cannot be read or the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let with_policies = self.backup && self.backup_defaults.is_empty();
        let overrides = PolicyOverride::read(&self.profiles)?;
        let options = ReadOptions::new(with_policies).with_profiles(overrides.profiles());
        let mut objects = self.inputs.read_repository(&self.repository, &self.paths)?;
        let mut clusters =
            self.inputs.load_clusters(&mut objects, &self.paths, &User::default(), options)?;
        objects
            .undeployed_line()
            .iter()
            .for_each(|line| crate::cli::terminal::sanitize::print_diagnostic(line));
        if self.backup {
            return self.run_backup(clusters, out);
        }
        let skipped = std::mem::take(&mut clusters[0].loaded.skipped);
        let failures = std::mem::take(&mut clusters[0].loaded.failures);
        let mut summary = PlanSummary {
            failed: failures.len(),
            skipped: skipped.len(),
            ..PlanSummary::default()
        };
        let mut results = Vec::new();
        let mut seen = std::collections::BTreeSet::new();
        let all = clusters.iter().map(|cluster| &cluster.loaded);
        for (loaded, subject) in
            all.flat_map(|loaded| loaded.subjects.iter().map(move |subject| (loaded, subject)))
        {
            let inventory = &loaded.inventory;
            let verdicts = assess_all(&subject.request, inventory, loaded.now);
            if clusters.len() > 1 && !seen.insert(outline(&subject.source, &verdicts)) {
                continue;
            }
            summary.read += 1;
            for verdict in verdicts {
                // A verdict without an assessment is for a policy, which causes no chaos either.
                let unmeasured = verdict.assessment.is_none() && verdict.warnings.is_empty();
                if verdict.passed.is_some() || unmeasured {
                    let pass = verdict.passed.unwrap_or(Pass::NO_CHAOS);
                    summary.passes.count(pass, &verdict.subject.kind);
                } else {
                    let plan = plan(subject.source.clone(), &verdict, inventory, loaded.now);
                    summary.count(&plan);
                    results.push(plan);
                }
            }
        }
        let report = PlanReport { version: VERSION, results, skipped, failures, summary };
        match self.format {
            Format::Text => write_sanitized(out, |out| write_text(out, &report))?,
            Format::Json => crate::cli::report::write(out, &report)?,
        }
        Ok(Outcome::from_counts(0, report.summary.failed))
    }

    fn run_backup(
        &self,
        mut clusters: Vec<ClusterInputs>,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let overrides = PolicyOverride::read(&self.backup_defaults)?;
        let mut offers = Vec::new();
        for ClusterInputs { loaded, .. } in &mut clusters {
            let rules = ActivePolicies::choose(&overrides, std::mem::take(&mut loaded.permitted))?;
            if let Some(namespace) = &self.selected_namespace {
                loaded.subjects.retain(|subject| subject.request.target.namespace == *namespace);
            }
            offers.extend(
                loaded
                    .inspect_databases(&rules, |query| offers::offer(query, &overrides.stores))?,
            );
        }
        let loaded = clusters.swap_remove(0).loaded;
        let destination = self.inputs.meant.live.destination();
        for offer in &mut offers {
            offer.address(&destination);
        }
        let failed = loaded.failures.len();
        offers::write_offers(out, offers, loaded, self.format)?;
        Ok(Outcome::from_counts(0, failed))
    }
}

/// Assesses an object, or each experiment of a suite.
fn assess_all(request: &Request, inventory: &Inventory, now: Timestamp) -> Vec<Verdict> {
    let Some(Ok(suite)) =
        own_object(request).filter(|object| object.is(GROUP, suite::KIND)).map(Suite::compile)
    else {
        return vec![assess(request, inventory, now)];
    };
    let selected = suite.select(inventory);
    if selected.is_empty() {
        return vec![Verdict::passed(request, Pass::no_database("it selects no database"))];
    }
    selected
        .iter()
        .flat_map(|(_, group)| {
            suite.spec.steps.iter().filter_map(|step| suite.experiment(group, step))
        })
        .map(|experiment| assess(&Request::create(experiment, User::default()), inventory, now))
        .collect()
}

/// Judges a request with no policies, which yields the assessment without violations.
fn assess(request: &Request, inventory: &Inventory, now: Timestamp) -> Verdict {
    let verdict = admit(Context::preview(inventory, &PolicySet::default()), request, now);
    match own_object(request) {
        _ if verdict.assessment.is_some() || verdict.passed.is_some() => verdict,
        None => verdict,
        Some(object) if !object.is(GROUP, KIND) && !object.is(GROUP, suite::KIND) => {
            Verdict::passed(request, Pass::NO_CHAOS)
        }
        Some(object) if is_restore_drill(object) => {
            Verdict::passed(request, Pass::harmless("a restore drill injects no fault"))
        }
        Some(_) if verdict.violations.is_empty() => {
            Verdict::passed(request, Pass::not_checked("its target was not found"))
        }
        Some(_) => Verdict {
            warnings: verdict.violations.iter().map(|error| Advice::from(&error.message)).collect(),
            ..verdict
        },
    }
}

fn plan(source: SourceLocation, verdict: &Verdict, inventory: &Inventory, now: Timestamp) -> Plan {
    if let Some(assessment) = &verdict.assessment {
        return report::plan(source, assessment, inventory, now);
    }
    let problem = verdict.warnings.first().map(Advice::plain);
    report::unreadable(source, &verdict.subject, problem.as_deref().unwrap_or("unreadable"))
}

fn write_text(out: &mut dyn Write, report: &PlanReport) -> anyhow::Result<()> {
    for plan in &report.results {
        writeln!(out, "{}", describe(plan))?;
    }
    footer::write_skipped(out, &report.skipped, &report.failures)?;
    let summary = &report.summary;
    summary.passes.write_as("not measured", out)?;
    let line = footer::counts_line(
        summary.read,
        &[(summary.measured, "measured")],
        &[
            (summary.passes.total(), "not measured"),
            (summary.skipped, "skipped"),
            (summary.failed, "unreadable"),
        ],
    );
    writeln!(out, "{line}")?;
    Ok(())
}

/// Appends the impact on one database or workload.
fn describe_group(text: &mut String, group: &GroupPlan) {
    let _ = writeln!(
        text,
        "  {} {}/{}{}: hits {} of {}, {} of {} healthy left{}{}",
        group.kind,
        group.namespace,
        group.name,
        group.unit.as_ref().map_or_else(String::new, |unit| format!(" ({unit})")),
        group.hits,
        group.size,
        group.remaining,
        group.healthy,
        if group.primary_at_risk { ", primary at risk" } else { "" },
        if group.quorum_kept == Some(false) { ", quorum lost" } else { "" },
    );
    if let (Some(engine), Some(reason)) = (&group.engine, &group.recognised_by) {
        let _ = writeln!(text, "    {engine}, recognized by {reason}");
        let backup = group.backup.as_deref().unwrap_or("unknown");
        let restored = group.restored.as_deref().unwrap_or("unknown");
        let _ = writeln!(text, "    last backup {backup}, last restore {restored}");
    }
}

fn describe(plan: &Plan) -> String {
    let mut text = format!("{}: {}\n", plan.source, plan.object);
    for problem in &plan.unreadable {
        let _ = writeln!(text, "  {problem}");
    }
    if !plan.actions.is_empty() {
        let duration = plan.duration.as_deref().unwrap_or("no time limit");
        let _ = writeln!(
            text,
            "  {} ({}), {duration}",
            plan.actions.join(", "),
            plan.effects.join(", ")
        );
    }
    for group in &plan.groups {
        describe_group(&mut text, group);
    }
    if plan.groups.is_empty() && plan.nodes.is_empty() && plan.unreadable.is_empty() {
        let _ = writeln!(text, "  {NO_MATCHING_PODS}");
    }
    let lists =
        [("candidates", &plan.pods), ("nodes", &plan.nodes), ("for example", &plan.witness)];
    for (name, list) in lists.into_iter().filter(|(_, list)| !list.is_empty()) {
        let _ = writeln!(text, "  {name}: {}", list.join(", "));
    }
    for warning in &plan.warnings {
        let _ = writeln!(text, "  warning: {warning}");
    }
    text
}

impl HasInputs for PlanArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        self.selected_namespace = self.inputs.namespace.clone().filter(|_| self.paths.is_empty());
        let inputs = Inputs::of_files(&mut self.inputs, &mut self.repository);
        if self.backup {
            return Inputs { needs_cluster: self.paths.is_empty(), ..inputs };
        }
        Inputs {
            paths: Some(&mut self.paths),
            needs_paths: true,
            policies: Some(&mut self.profiles),
            ..inputs
        }
    }
}
