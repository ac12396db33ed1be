//! Validates an ExperimentSuite, and judges it by the experiments that it will create.

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::access::{Requirement, of_experiment};
use super::configuration::validated;
use super::obstacles::obstacles;
use super::windows::closed_windows;
use super::{Context, Occasion, experiment};
use crate::api::experiment::suite::{ExperimentSuiteStatus, ProofState};
use crate::api::policy::GROUP;
use crate::base::advice::{Advice, advice};
use crate::base::calendar::duration::format_duration;
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::chaos::Permission;
use crate::guard::judge::{Gap, ImpactSummary, Verdict};
use crate::guard::policy::{Enforcement, PolicySet, Violation};
use crate::model::assessment::Assessment;
use crate::model::inventory::{Group, Inventory};
use crate::run::sanctioned::CompiledExperiment;
use crate::run::suite::experiments::{SAMPLE_NAME, SAMPLE_NAMESPACE};
use crate::run::suite::progress::{Cause, Observed, Planner, RunGate};
use crate::run::suite::{Suite, join_errors};
use crate::run::{forecast, logins, target};

/// Maximum number of databases that are judged during admission, which has a deadline.
const MAX_DATABASES_ON_APPLY: usize = 16;
/// Number of listed namespaces above which the author is checked cluster-wide, for the same reason.
const MAX_CHECKED_NAMESPACES: usize = 16;

/// Judges the experiments of suites.
pub(crate) struct StepJudge<'a> {
    pub(crate) context: Context<'a>,
    pub(crate) now: Timestamp,
}

impl StepJudge<'_> {
    /// Returns the violations of an experiment's runs, or why it has no runs.
    pub(crate) fn violations(&self, experiment: &Object) -> Result<Vec<Violation>, Cause> {
        let inventory = self.context.inventory;
        let compiled = CompiledExperiment::compile(experiment, inventory.referenced_objects()).map_err(|errors| {
            let message = if errors.iter().any(|error| error.field == "spec.native.restore.job") {
                "firebreak cannot restore this kind by itself; set the step's experiment.native.restore.job".to_owned()
            } else {
                join_errors(&errors)
            };
            ("Unsupported".to_owned(), message)
        })?;
        if !inventory.is_from_manifests() {
            if let Some(obstacle) = obstacles(&compiled, inventory).into_iter().next() {
                return Err((obstacle.kind.name().to_owned(), obstacle.message));
            }
            let has_no_backup = |id| {
                Assessment::lasting(inventory, inventory.group(id))
                    .is_some_and(Assessment::has_nothing_to_restore)
            };
            if compiled.spec.restore().is_some_and(|restore| restore.job.is_none())
                && target::find(&compiled.spec, &compiled.namespace, inventory)
                    .is_ok_and(has_no_backup)
            {
                return Err((
                    "NoBackup".to_owned(),
                    "the database has no backup to restore".to_owned(),
                ));
            }
        }
        let context = Context { occasion: Occasion::Preview, ..self.context };
        let verdict = experiment::admit(
            context,
            &Request::create(experiment.clone(), User::default()),
            experiment,
            self.now,
        );
        match verdict.no_run() {
            Some(cause) if verdict.violations.is_empty() => {
                Err(("NoTarget".to_owned(), cause.to_owned()))
            }
            Some(_) | None => Ok(verdict.violations),
        }
    }

    pub(crate) fn planner<'p>(
        &'p self,
        suite: &'p Suite,
        observed: &'p Observed<'p>,
    ) -> Planner<'p> {
        Planner { suite, inventory: self.context.inventory, gate: self, observed, now: self.now }
    }

    /// Adds the violations on one database to a verdict, and a line on how far the database can climb.
    fn preview(&self, suite: &Suite, group: &Group, verdict: &mut Verdict) {
        let mut parts = Vec::new();
        let mut is_blocked = false;
        for (index, step) in suite.spec.steps.iter().enumerate() {
            let Some(experiment) = suite.experiment(group, step) else {
                continue;
            };
            let name = &step.name;
            for warning in logins::permission_warnings(&experiment, self.context.inventory) {
                if !verdict.warnings.contains(&warning) {
                    verdict.warnings.push(warning);
                }
            }
            let forecast = crate::guard::policy::read(&experiment)
                .ok()
                .and_then(|spec| forecast::warning(&experiment, &spec, self.context.inventory));
            verdict.warnings.extend(
                forecast
                    .map(|warning| Advice::from(format!("{name} on {}: {warning}", group.name))),
            );
            let judged = self.violations(&experiment);
            if let Some((reason, message)) = first_obstacle(&judged) {
                is_blocked = true;
                parts.push(format!("{name} cannot run ({reason})"));
                if judged.is_err() || self.context.occasion != Occasion::Preview {
                    verdict
                        .warnings
                        .push(Advice::from(format!("{name} cannot run on {group}: {message}")));
                }
            } else {
                parts.push(if is_blocked {
                    format!("{name} is not reached")
                } else {
                    name.clone()
                });
            }
            for mut violation in judged.unwrap_or_default() {
                if violation.field == "spec.targets" {
                    violation.remedy = "remove the step, or let the policy allow it".into();
                }
                violation.field = format!("spec.steps[{index}]");
                verdict.violations.push(violation);
            }
        }
        verdict.headline.push(ImpactSummary::from(&*format!("{group}: {}", parts.join(", "))));
    }

    /// Describes the state and the pace with which a new suite would start.
    fn overview(&self, suite: &Suite, first: &Group, verdict: &mut Verdict) {
        let observed = Observed::default();
        let planner = self.planner(suite, &observed);
        let status = planner.plan(&ExperimentSuiteStatus::default()).status;
        let halts = status.conditions.iter().filter(|ready| ready.status != "True");
        verdict.warnings.extend(halts.map(|ready| advice!["it starts no runs: ", &ready.message]));
        let selected = status.selected;
        let every = suite.spec.every.0;
        let counts = format!(
            "databases: {selected} selected, {} due, {} cannot start",
            status.due, status.cannot_run
        );
        verdict.headline.push(counts.as_str().into());
        let sample = suite.spec.steps.iter().find_map(|step| {
            CompiledExperiment::compile(
                &suite.experiment(first, step)?,
                planner.inventory.referenced_objects(),
            )
            .ok()
        });
        let Some(sample) = sample else {
            return;
        };
        let runs = selected * suite.spec.steps.len();
        let interval = planner.start_interval(&sample, selected);
        let pace = format!(
            "runs: {runs} every {}, {} apart, at most {} at once",
            format_duration(every),
            format_duration(interval),
            suite.max_open_runs()
        );
        verdict.headline.push(pace.as_str().into());
        let rests = sample
            .timetable
            .minimum_interval
            .as_secs()
            .saturating_mul(suite.spec.steps.len() as u64);
        if interval.as_secs().saturating_mul(runs as u64).max(rests) > every.as_secs() {
            verdict.warnings.push(
                "its runs do not fit into spec.every, so some steps will always be due".into(),
            );
        }
    }
}

fn first_obstacle(judged: &Result<Vec<Violation>, Cause>) -> Option<Cause> {
    match judged {
        Ok(violations) => violations
            .iter()
            .find(|violation| {
                violation.enforcement == Enforcement::Deny && violation.exempted_by.is_none()
            })
            .map(|denial| (denial.reason_name().to_owned(), denial.message.clone())),
        Err(cause) => Some(cause.clone()),
    }
}

impl RunGate for StepJudge<'_> {
    fn obstacle(&self, experiment: &Object) -> Option<Cause> {
        first_obstacle(&self.violations(experiment))
    }

    fn closed_window(&self, experiment: &CompiledExperiment, at: Timestamp) -> Option<String> {
        let Context { inventory, policies, .. } = self.context;
        match closed_windows(experiment, &self.context.run_account(), inventory, policies, at) {
            Ok(closed) => closed.into_iter().next().map(|window| window.why),
            Err(message) => Some(message),
        }
    }
}

/// Decides on a suite. As for one experiment, what would deny a run denies only a preview.
pub(super) fn admit(
    context: Context<'_>,
    request: &Request,
    object: &Object,
    now: Timestamp,
) -> Verdict {
    let suite = match Suite::compile(object) {
        Ok(suite) => suite,
        Err(problems) => return validated(request, object, problems),
    };
    let judge = StepJudge { context, now };
    let selected = suite.select(context.inventory);
    let is_preview = context.occasion == Occasion::Preview;
    let mut verdict = Verdict::of(request, Vec::new());
    let Some((_, first)) = selected.first() else {
        let cause = context.inventory.unavailable().unwrap_or("it selects no database");
        verdict.warnings.push(format!("its runs were not judged: {cause}").into());
        let gap =
            if context.inventory.is_from_manifests() { Gap::TargetNotInFiles } else { Gap::NoRun };
        return Verdict { gap: is_preview.then(|| gap(cause.to_owned())), ..verdict };
    };
    for engine in suite.spec.selector.engines.iter().flatten() {
        if !selected
            .iter()
            .flat_map(|(_, group)| &group.database)
            .any(|database| database.engine == *engine)
        {
            verdict
                .warnings
                .push(Advice::from(format!("no selected database has the engine {engine:?}")));
        }
    }
    if is_preview {
        judge.overview(&suite, first, &mut verdict);
    }
    for (_, group) in
        selected.iter().take(if is_preview { usize::MAX } else { MAX_DATABASES_ON_APPLY })
    {
        judge.preview(&suite, group, &mut verdict);
    }
    let violations = std::mem::take(&mut verdict.violations);
    if is_preview {
        verdict.set_violations(violations);
    }
    verdict
}

/// Returns the progress of a suite's databases: its status without the passes that have expired since,
/// or else the status with which it would start.
pub(crate) fn grid(
    object: &Object,
    inventory: &Inventory,
    policies: &PolicySet,
    now: Timestamp,
) -> Result<ExperimentSuiteStatus, String> {
    let suite = Suite::compile(object).map_err(|errors| join_errors(&errors))?;
    let Some(stored) = object.at(&["status"]) else {
        let judge = StepJudge { context: Context::preview(inventory, policies), now };
        return Ok(judge
            .planner(&suite, &Observed::default())
            .plan(&ExperimentSuiteStatus::default())
            .status);
    };
    let mut status: ExperimentSuiteStatus =
        serde_json::from_value(stored.clone()).map_err(|error| format!("status: {error}"))?;
    for row in &mut status.databases {
        for cell in row
            .steps
            .iter_mut()
            .filter(|cell| cell.state == ProofState::Proven && !suite.is_proven(cell, now))
        {
            cell.state = ProofState::Due;
            if row.state == ProofState::Proven {
                row.state = ProofState::Due;
            }
        }
    }
    status.count();
    Ok(status)
}

/// Returns what the author of a suite needs: all that its experiments need, for any database that it
/// may ever select.
pub(super) fn requirements(object: &Object) -> Vec<Requirement> {
    let Ok(suite) = Suite::compile(object) else {
        return Vec::new();
    };

    let namespaces: Vec<Option<&str>> =
        match object.value()["spec"]["selector"]["namespaces"].as_array() {
            Some(names) if names.len() <= MAX_CHECKED_NAMESPACES => {
                names.iter().map(|name| name.as_str()).collect()
            }
            Some(_) | None => vec![None],
        };
    let create = Permission::new("create", GROUP, "sanctionedexperiments", Some(SAMPLE_NAMESPACE));
    let samples = suite.spec.steps.iter().flat_map(|step| suite.samples(step));
    let mut causes = BTreeMap::new();
    for required in Requirement::each("spec", "a suite creates experiments for you", [create])
        .chain(samples.flat_map(|sample| of_experiment(&sample, SAMPLE_NAMESPACE, None)))
    {
        for namespace in &namespaces {
            let any_of: Vec<Permission> = required
                .any_of
                .iter()
                .map(|permission| generalize(permission, *namespace))
                .collect();
            causes.entry(any_of).or_insert(required.cause);
        }
    }
    causes
        .into_iter()
        .map(|(any_of, cause)| Requirement { field: "spec.steps", cause, any_of })
        .collect()
}

/// Widens a permission of a sample experiment to every database of a namespace, or of the cluster.
fn generalize(permission: &Permission, namespace: Option<&str>) -> Permission {
    let is_fixed = |name: &String| !name.contains(SAMPLE_NAME) && !name.contains(SAMPLE_NAMESPACE);
    let mut wider = permission.clone();
    wider.name = wider.name.filter(is_fixed);
    wider.namespace = match wider.namespace {
        Some(own) if own == SAMPLE_NAMESPACE => namespace.map(str::to_owned),
        other => other.filter(is_fixed),
    };
    wider
}
