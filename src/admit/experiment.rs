//! Validates a SanctionedExperiment, and judges it like the chaos that its runs will create.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::configuration::validated;
use super::identities::is_rewritten;
use super::obstacles::{NOT_PINNED, Obstacle, ObstacleKind, obstacles};
use super::policy_preview::{PreviewContext, holds_at_run_time};
use super::reach::unwilling_namespace;
use super::{Context, Occasion};
use crate::api::experiment::restore::RestoreSpec;
use crate::api::experiment::sanctioned::TargetRole;
use crate::api::reason_traits::DependsOn;
use crate::base::advice::{Advice, advice};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::chaos::ReferencedObjects;
use crate::guard::judge::{
    Gap, ImpactSummary, PODS_NOT_IN_FILES, Verdict, deny_always, merge_violations,
};
use crate::guard::policy::{Enforcement, Reason, Violation, consent_remedy};
use crate::run::drill::warnings::warnings as drill_warnings;
use crate::run::logins;
use crate::run::sanctioned::CompiledExperiment;

/// Maximum number of possible runs that are judged during admission, which has a deadline.
const MAX_RUNS_ON_APPLY: usize = 32;

/// Headline of the verdict on a restore drill.
const RESTORE_DRILL: &str = "a restore drill, which injects no fault";

/// Decides on a SanctionedExperiment. Its target and the objects that its template refers to may be
/// applied later, so their absence is only a warning.
pub(super) fn admit(
    context: Context<'_>,
    request: &Request,
    object: &Object,
    now: Timestamp,
) -> Verdict {
    let alone = match CompiledExperiment::compile(object, ReferencedObjects::NONE) {
        Ok(sanctioned) => sanctioned,
        Err(problems) => return validated(request, object, problems),
    };
    let is_preview = context.occasion == Occasion::Preview;
    let is_unchanged = |old: &Object| old.at(&["spec"]) == object.at(&["spec"]);
    if !is_preview && request.old_object.iter().any(is_unchanged) {
        return allowed(request, Vec::new());
    }
    if let Some(denial) = consent_denial(context, request, object) {
        return denial;
    }
    let resolved = CompiledExperiment::compile(object, context.inventory.referenced_objects());
    if let (true, Err(problems)) = (is_preview, &resolved) {
        let problems: Vec<String> = problems.iter().map(ToString::to_string).collect();
        return unjudged(request, problems.join("; "), false);
    }
    let runs = PreviewContext {
        sanctioned: &resolved.unwrap_or(alone),
        inventory: context.inventory,
        policies: context.policies,
        user: &context.run_account(),
        now,
    };
    let mut obstacles = obstacles(runs.sanctioned, runs.inventory);
    let from_manifests = is_preview && runs.inventory.is_from_manifests();
    if from_manifests {
        // The cluster may have the target or the role label that the manifests lack.
        let doubts = [ObstacleKind::TargetNotFound, ObstacleKind::PrimaryUnknown];
        obstacles.retain(|obstacle| !doubts.contains(&obstacle.kind));
    }
    let mut verdict = match runs.sanctioned.spec.restore() {
        Some(restore) => drill(request, runs, restore),
        None if is_preview => worst_run(request, runs, &obstacles),
        None => allowed(request, denied_run_warnings(request, runs)),
    };
    verdict.warnings.retain(|warning| {
        obstacles.iter().all(|obstacle| Advice::from(&obstacle.message) != *warning)
    });
    verdict.warnings.splice(..0, obstacles.iter().map(Obstacle::warning));
    if is_preview && verdict.gap.is_none() {
        verdict.gap = obstacles.first().map(|obstacle| Gap::Obstacle(obstacle.message.clone()));
    }
    verdict.warnings.extend(logins::permission_warnings(object, context.inventory));
    let CompiledExperiment { spec, namespace, .. } = runs.sanctioned;
    let warnings = logins::wrong_database(spec, namespace, context.inventory)
        .into_iter()
        .chain(crate::run::forecast::warning(object, spec, context.inventory))
        .chain(logins::connection_warnings(spec, namespace, context.inventory));
    verdict.warnings.extend(warnings.map(Advice::from));
    verdict
}

/// Denies an experiment that targets a namespace without its consent. If that Namespace is unknown,
/// the runs are checked instead. Suspending the experiment needs no consent.
fn consent_denial(context: Context<'_>, request: &Request, object: &Object) -> Option<Verdict> {
    let target = unwilling_namespace(object, context.policies, context.inventory)?;
    context.inventory.namespace(target)?.object.as_ref()?;
    let source = &object.reference().namespace;
    let cause = format!(
        "namespace {target} has not consented to experiments from {source} (teams.requireConsent); {}",
        consent_remedy(target, source)
    );
    is_rewritten(object, request.old_object.as_ref(), "suspend")
        .then(|| deny_always(request, Reason::AccountDenied, "spec", &cause))
}

fn allowed(request: &Request, warnings: Vec<Advice>) -> Verdict {
    Verdict { warnings, ..Verdict::of(request, Vec::new()) }
}

fn unjudged(request: &Request, cause: String, is_reported: bool) -> Verdict {
    let warning = (!is_reported).then(|| advice!["its runs were not judged: ", &cause]);
    Verdict { gap: Some(Gap::NoRun(cause)), ..allowed(request, Vec::from_iter(warning)) }
}

fn drill(request: &Request, runs: PreviewContext<'_>, restore: &RestoreSpec) -> Verdict {
    let CompiledExperiment { spec, namespace, .. } = runs.sanctioned;
    let spec = &logins::with_real_names(spec, namespace, runs.inventory);
    let mut warnings = drill_warnings(spec, namespace, runs.inventory.referenced_objects());
    if let Some(time) = restore.point_in_time.as_ref().filter(|time| time.0 > runs.now) {
        let problem = "spec.native.restore.pointInTime is in the future";
        warnings.push(format!("{problem}, so no run can pass before {}", time.0).into());
    }
    Verdict { headline: vec![ImpactSummary::from(RESTORE_DRILL)], ..allowed(request, warnings) }
}

/// Returns the verdict on the worst possible run, with the violations of all possible runs.
fn worst_run(request: &Request, runs: PreviewContext<'_>, obstacles: &[Obstacle]) -> Verdict {
    if let Some(obstacle) = obstacles.iter().find(|obstacle| obstacle.kind == NOT_PINNED) {
        return unjudged(request, obstacle.message.clone(), true);
    }
    let cause = match merge(request, runs, usize::MAX) {
        Ok(verdict) => return verdict,
        Err(cause) => cause,
    };
    let is_reported = obstacles.iter().any(|obstacle| obstacle.kind == cause.kind);
    if !runs.inventory.is_from_manifests() || cause.kind == NOT_PINNED {
        return unjudged(request, cause.message, is_reported);
    }
    // Some limits need no pods.
    let violations = runs
        .run_without_target()
        .into_iter()
        .flat_map(|run| run.violations)
        .filter(|violation| violation.reason.traits().depends_on == DependsOn::Request)
        .map(|violation| locate(violation, runs.sanctioned, false));
    Verdict {
        headline: vec![ImpactSummary::from(PODS_NOT_IN_FILES)],
        warnings: Vec::from_iter((!is_reported).then(|| Advice::from(&cause.message))),
        gap: Some(Gap::TargetNotInFiles(cause.message)),
        ..Verdict::of(request, violations.collect())
    }
}

/// Returns a warning for each violation that would deny a run.
fn denied_run_warnings(request: &Request, runs: PreviewContext<'_>) -> Vec<Advice> {
    let merged = merge(request, runs, MAX_RUNS_ON_APPLY);
    // The ServiceAccount of the runs is only assumed, and a transient failure says nothing about them.
    let denials =
        merged.iter().flat_map(|verdict| verdict.enforced(Enforcement::Deny)).filter(|denial| {
            denial.reason != Reason::AccountDenied && !Reason::TRANSIENT.contains(&denial.reason)
        });
    merge_violations(denials)
        .iter()
        .map(|denial| advice!["its runs would be denied: ", denial.summary()])
        .collect()
}

fn merge(request: &Request, runs: PreviewContext<'_>, limit: usize) -> Result<Verdict, Obstacle> {
    let severity = |verdict: &Verdict| {
        let impacts = verdict.assessment.iter().flat_map(|assessment| &assessment.blast.impacts);
        (verdict.decision, impacts.map(|impact| (impact.primary, impact.lost)).max())
    };
    let mut worst = allowed(request, Vec::new());
    let mut violations = Vec::new();
    let mut policies = BTreeSet::new();
    let mut is_first = true;
    runs.runs(limit, |mut run, _| {
        policies.append(&mut run.policies);
        let own = std::mem::take(&mut run.violations)
            .into_iter()
            .filter(|violation| holds_at_run_time(violation, runs.sanctioned));
        let mut impacts = run.assessment.iter().flat_map(|assessment| &assessment.blast.impacts);
        let is_alone = impacts.any(|impact| impact.primary && impact.size == 1);
        for violation in own.map(|violation| locate(violation, runs.sanctioned, is_alone)) {
            if !violations.contains(&violation) {
                violations.push(violation);
            }
        }
        if is_first || severity(&run) > severity(&worst) {
            (worst, is_first) = (run, false);
        }
    })?;
    violations.sort_by_key(|violation| violation.reason.report_order());
    worst.subject = request.target.clone();
    worst.policies = policies;
    // It would change the pinned object, not the experiment.
    worst.suggestion = None;
    if let Some(assessment) = &mut worst.assessment {
        assessment.experiment.object = request.target.clone();
    }
    worst.set_violations(violations);
    Ok(worst)
}

/// Points a violation of a run at the field of the experiment that resolves it. `is_alone` says that the primary which it
/// hits is the only member.
fn locate(mut violation: Violation, sanctioned: &CompiledExperiment, is_alone: bool) -> Violation {
    let is_about_role = [Reason::PrimaryAtRisk, Reason::StandbysTooFew].contains(&violation.reason);
    if is_about_role && is_alone {
        "spec.targets".clone_into(&mut violation.field);
        violation.remedy = "the database has no standby to hit or to promote: add one first".into();
    } else if is_about_role && sanctioned.spec.targets != TargetRole::Replicas {
        "spec.targets".clone_into(&mut violation.field);
        violation.remedy = "set it to Replicas".into();
        if violation.reason == Reason::PrimaryAtRisk {
            violation.remedy = violation.remedy.with(", or allow sanctioned failovers with limits.database.primaryInRuns: WithHealthyStandby in that policy");
        }
    } else if sanctioned.spec.native.is_none() && !violation.field.is_empty() {
        violation.field = format!("spec.template.{}", violation.field);
    }
    violation
}
