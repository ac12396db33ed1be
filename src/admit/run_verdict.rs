//! Judges a SanctionedExperiment like the chaos that its runs will create.

use jiff::Timestamp;

use super::experiment::offline_verdict;
use super::obstacles::{NOT_PINNED, Obstacle, PRIMARY_UNKNOWN, TARGET_NOT_FOUND, obstacles};
use super::policy_preview::{JudgedRun, PreviewContext, holds_at_run_time};
use super::{DEFAULT_NAMESPACE, account};
use crate::inventory::Inventory;
use crate::judge::{Decision, ImpactSummary, Verdict, merge_violations};
use crate::policy::{Enforcement, PolicySet, Reason, Violation};
use crate::request::Request;
use crate::run::restore::warnings::warnings as drill_warnings;
use crate::run::sanctioned::CompiledExperiment;
use crate::run::spec::sanctioned::TargetRole;

/// Maximum number of possible runs that are judged during admission, which has a deadline.
const MAX_RUNS_ON_APPLY: usize = 32;

/// Headline of the verdict on a restore drill.
const RESTORE_DRILL: &str = "a restore drill, which injects no fault";

/// Reasons that do not depend on the target's pods.
const TARGET_INDEPENDENT: [Reason; 8] = [
    Reason::ProtectedTarget,
    Reason::AccountDenied,
    Reason::ActionDenied,
    Reason::EffectDenied,
    Reason::DurationExceeded,
    Reason::DurationMissing,
    Reason::IntensityExceeded,
    Reason::RuleNotKept,
];

/// Returns the verdict on the worst possible run of a SanctionedExperiment, with the violations of
/// all possible runs. Returns `None` if the request writes no SanctionedExperiment.
pub(crate) fn judge_runs(
    request: &Request,
    inventory: &Inventory,
    policies: &PolicySet,
    now: Timestamp,
) -> Option<Verdict> {
    let validated = offline_verdict(request)?;
    if validated.decision == Decision::Deny || validated.passed.is_some() {
        return Some(validated);
    }
    let object = request.object.as_ref()?;
    let unjudged = |cause: String| Verdict {
        warnings: vec![format!("its runs were not judged: {cause}")],
        ..validated.clone()
    };
    let sanctioned = match CompiledExperiment::compile(object, inventory.referenced_objects()) {
        Ok(sanctioned) => sanctioned,
        Err(problems) => return Some(unjudged(problems.first()?.to_string())),
    };
    let context = PreviewContext {
        sanctioned: &sanctioned,
        inventory,
        policies,
        user: &account(DEFAULT_NAMESPACE),
        now,
    };
    let mut obstacles = obstacles(&sanctioned, inventory);
    let mut verdict = match context.runs(usize::MAX) {
        _ if sanctioned.spec.restore().is_some() => {
            obstacles.retain(|_| !inventory.is_from_manifests());
            Verdict {
                headline: vec![ImpactSummary::from(RESTORE_DRILL)],
                warnings: drill_warnings(
                    &sanctioned.spec,
                    &sanctioned.namespace,
                    inventory.referenced_objects(),
                ),
                ..validated.clone()
            }
        }
        Ok(_)
            if obstacles
                .iter()
                .any(|obstacle| obstacle.reason == NOT_PINNED) =>
        {
            validated.clone()
        }
        Ok(runs) => merge(request, &sanctioned, runs).unwrap_or_else(unjudged),
        Err(cause) if inventory.is_from_manifests() => {
            // The cluster may have the target or the role label that the manifests lack.
            obstacles.retain(|it| ![TARGET_NOT_FOUND, PRIMARY_UNKNOWN].contains(&it.reason));
            let mut verdict = without_target(request, context, cause);
            let is_repeated = |text: &String| obstacles.iter().any(|it| it.message == *text);
            verdict.warnings.retain(|it| !is_repeated(it));
            verdict
        }
        Err(cause) if obstacles.iter().any(|it| it.message == cause) => validated.clone(),
        Err(cause) => unjudged(cause),
    };
    let warnings = obstacles.iter().map(Obstacle::warning);
    verdict.warnings.splice(..0, warnings);
    Some(verdict)
}

/// Returns a warning for each violation that would deny a run.
pub(crate) fn denied_run_warnings(request: &Request, context: PreviewContext<'_>) -> Vec<String> {
    let runs = context.runs(MAX_RUNS_ON_APPLY);
    let merged = runs.and_then(|runs| merge(request, context.sanctioned, runs));
    let denials = merged.iter().flat_map(|it| it.enforced(Enforcement::Deny));
    // The ServiceAccount of the runs is only assumed, and a transient failure says nothing about them.
    let is_certain = |it: &&Violation| {
        it.reason != Reason::AccountDenied && !Reason::TRANSIENT.contains(&it.reason)
    };
    let denials = merge_violations(denials.filter(is_certain));
    let warning = |summary: String| format!("its runs would be denied: {summary}");
    let warnings = denials.iter().map(|it| warning(it.summary()));
    warnings.map(crate::backup::truncate_warning).collect()
}

/// Judges an experiment whose target is not in the manifests by the limits that need no pods.
fn without_target(request: &Request, context: PreviewContext<'_>, cause: String) -> Verdict {
    let run = context.run_without_target().ok();
    let violations = run.iter().flat_map(|it| &it.violations);
    let violations = violations.filter(|it| TARGET_INDEPENDENT.contains(&it.reason));
    let violations = violations.map(|it| locate(it.clone(), context.sanctioned));
    Verdict {
        headline: vec![ImpactSummary::from(crate::judge::PODS_NOT_IN_FILES)],
        warnings: vec![cause],
        ..Verdict::of(request, violations.collect())
    }
}

fn merge(
    request: &Request,
    sanctioned: &CompiledExperiment,
    runs: impl Iterator<Item = JudgedRun>,
) -> Result<Verdict, String> {
    let applies = |it: &Violation| holds_at_run_time(it, sanctioned);
    let severity = |it: &Verdict| {
        let impacts = it.assessment.iter().flat_map(|it| &it.blast.impacts);
        let worst = impacts.map(|it| (it.primary, it.lost)).max();
        (it.decision, worst)
    };
    let (mut worst, mut violations) = (None::<Verdict>, Vec::new());
    for run in runs {
        let (mut run, _) = run?;
        let own = std::mem::take(&mut run.violations).into_iter();
        for violation in own.filter(applies).map(|it| locate(it, sanctioned)) {
            if !violations.contains(&violation) {
                violations.push(violation);
            }
        }
        if worst
            .as_ref()
            .is_none_or(|it| severity(&run) > severity(it))
        {
            worst = Some(run);
        }
    }
    violations.sort_by_key(|it| it.reason);
    let mut verdict = Verdict {
        subject: request.target.clone(),
        // It would change the pinned object, not the experiment.
        suggestion: None,
        ..worst.ok_or("the experiment has no eligible target")?
    };
    if let Some(assessment) = &mut verdict.assessment {
        assessment.experiment.object = request.target.clone();
    }
    verdict.set_violations(violations);
    Ok(verdict)
}

/// Points a violation of a run at the field of the experiment that resolves it.
fn locate(mut violation: Violation, sanctioned: &CompiledExperiment) -> Violation {
    let is_about_role = [Reason::PrimaryAtRisk, Reason::StandbysTooFew].contains(&violation.reason);
    if is_about_role && sanctioned.spec.targets != TargetRole::Replicas {
        "spec.targets".clone_into(&mut violation.field);
        "set it to Replicas".clone_into(&mut violation.remedy);
    } else if sanctioned.spec.native.is_none() && !violation.field.is_empty() {
        violation.field = format!("spec.template.{}", violation.field);
    }
    violation
}
