//! Describes the worst case of an experiment, and the warnings that go with it.

use std::fmt::Write as _;
use std::time::Duration;

use super::render::MergedViolation;
use super::{Assessment, Decision, ImpactSummary, JudgeContext, Verdict, merge_violations};
use crate::base::advice::Advice;
use crate::base::calendar::duration::format_duration;
use crate::base::request::User;
use crate::chaos::{
    self, Action, EXTREME_LOSS, Effect, Experiment, Fault, Lifetime, Mode, Note, Tool,
};
use crate::guard::blast::{BlastRadius, Impact};
use crate::guard::policy::{self, Enforcement};
use crate::model::assessment::Health;
use crate::model::inventory::Inventory;
use crate::operators::DatabaseOperator;

/// Warning for a cluster without policies.
pub(super) const NO_POLICY_WARNING: &str =
    "no BlastRadiusPolicy is in effect, so nothing is protected and all requests are allowed";

/// Headline for an experiment that currently matches no pods.
pub(crate) const NO_MATCHING_PODS: &str =
    "it matches no pods now, but can hit pods that appear before it ends";

/// Headline for an experiment whose pods the manifests do not define.
pub(crate) const PODS_NOT_IN_FILES: &str =
    "it targets pods that are not in the files, so its worst case is unknown";

/// Maximum number of pods that are named in a witness.
const MAX_WITNESS_PODS: usize = 5;

/// Start of the headline's line for one database or workload.
pub(super) const IMPACT_START: &str = "it can hit ";

/// Describes the worst case, with one line for each database or workload.
pub(super) fn headline(
    experiment: &Experiment,
    blast: &BlastRadius,
    inventory: &Inventory,
) -> Vec<ImpactSummary> {
    // Finished pods do not count towards the size of any group.
    let counted = |impact: &&Impact| impact.size > 0 || impact.hits > 0;
    let impacts = blast.impacts.iter().filter(counted);
    let to_line = |impact| ImpactSummary {
        sentence: describe_impact(experiment, impact, inventory),
        witness: witness(impact, inventory),
    };
    let unknown = blast.unknown.iter();
    let unknown = unknown.map(|unknown| ImpactSummary::from(unknown.what.as_str()));
    let cuts = blast.faults.iter().flat_map(|reach| &reach.cuts);
    let cuts = cuts.map(|cut| ImpactSummary::from(cut.as_str()));
    let mut lines: Vec<ImpactSummary> = impacts.map(to_line).chain(cuts).chain(unknown).collect();
    if policy::has_unlisted_targets(experiment, blast, inventory) {
        lines.push(PODS_NOT_IN_FILES.into());
    }
    if experiment.faults.is_empty() {
        return vec!["it injects no faults".into()];
    }
    let has_ended = |fault: &Fault| fault.lifetime == Lifetime::Never;
    match (lines.is_empty(), blast.candidates.is_empty()) {
        (false, _) => lines,
        (true, _) if experiment.faults.iter().all(has_ended) => {
            vec!["it injects no faults because it has already ended".into()]
        }
        (true, true) => vec![NO_MATCHING_PODS.into()],
        (true, false) => vec!["it matches only pods that have finished".into()],
    }
}

/// A node has pods of many workloads, and the violations name the databases that matter.
pub(super) fn taint_headline(blast: &BlastRadius, node: &str) -> Vec<ImpactSummary> {
    let count = blast.candidates.len();
    let pods = if count == 1 { "pod" } else { "pods" };
    vec![format!("it evicts {count} {pods} from {node}").as_str().into()]
}

fn describe_impact(experiment: &Experiment, impact: &Impact, inventory: &Inventory) -> String {
    let reaching = impact.faults.iter().filter_map(|index| experiment.faults.get(*index));
    let faults: Vec<&Fault> = reaching.collect();
    let mut text = format!(
        "{IMPACT_START}{} of {} pods of {}",
        impact.hits,
        impact.size,
        inventory.group(impact.group)
    );
    if let Some(lifetime) = faults.iter().map(|fault| fault.lifetime).max() {
        let _ = write!(text, " {}", describe_lifetime(lifetime));
    }
    // A pod deletion or eviction names its pod, so it has no selection mode.
    let is_named = |mode: Mode| {
        mode == Mode::All
            && !experiment.declared
            && ["Pod", "Eviction"].contains(&experiment.object.kind.as_str())
    };
    let target = faults.first().and_then(|fault| fault.pod_target());
    if let Some(target) = target.filter(|target| !is_named(target.mode)) {
        let _ = write!(text, " ({})", describe_mode(target.mode));
    }
    text
}

fn witness(impact: &Impact, inventory: &Inventory) -> String {
    let pods = impact.witness.iter().take(MAX_WITNESS_PODS);
    let names: Vec<&str> = pods.map(|pod| inventory.pod(*pod).name.as_str()).collect();
    let names = names.join(", ");
    match impact.witness.len().saturating_sub(MAX_WITNESS_PODS) {
        0 => names,
        more => format!("{names} and {more} more"),
    }
}

/// Formats the lifetime of a fault as a phrase.
pub(crate) fn describe_lifetime(lifetime: Lifetime) -> String {
    match lifetime {
        Lifetime::For(duration) => format!("for {}", format_duration(duration)),
        Lifetime::Instant => "once".to_owned(),
        Lifetime::Forever => "indefinitely".to_owned(),
        Lifetime::Never => "never, because it has already ended".to_owned(),
    }
}

/// Formats a selection mode as a phrase.
fn describe_mode(mode: Mode) -> String {
    match mode {
        Mode::One => "mode one".to_owned(),
        Mode::All => "mode all".to_owned(),
        Mode::Fixed(count) => format!("mode fixed, value \"{count}\""),
        Mode::Percent(percent) => format!("mode fixed-percent, value \"{percent}\""),
        Mode::UpToPercent(percent) => format!("mode random-max-percent, value \"{percent}\""),
        Mode::AtLeastOne(percent) => format!("{percent}%, at least one pod"),
        Mode::Nearest { percent, most: max } if max < u64::MAX => {
            format!("{percent}%, at most {max}")
        }
        Mode::Nearest { percent, .. } => format!("{percent}%, rounded to the nearest pod"),
    }
}

/// Names the Exemption that lifts each violation, once for all policies that have the same limit.
pub(super) fn exemption_warnings(verdict: &Verdict) -> impl Iterator<Item = String> {
    let mut warnings = Vec::new();
    for violation in &verdict.violations {
        let Some(exemption) = &violation.exempted_by else { continue };
        let warning = format!("{} is lifted by Exemption {exemption}", violation.reason_name());
        if !warnings.contains(&warning) {
            warnings.push(warning);
        }
    }
    warnings.into_iter()
}

/// Returns a warning for each violation that only warns, or that an Exemption lifts.
pub(crate) fn violation_warnings(verdict: &Verdict) -> Vec<Advice> {
    let exempted = exemption_warnings(verdict).map(Advice::from);
    warned_violations(verdict).into_iter().chain(exempted).collect()
}

/// Returns a warning for each violation that only warns.
pub(crate) fn warned_violations(verdict: &Verdict) -> Vec<Advice> {
    let warned = merge_violations(verdict.enforced(Enforcement::Warn));
    warned.iter().map(|merged| merged.summary().into()).collect()
}

/// Returns the warnings for a verdict.
pub(super) fn warnings(
    assessment: &Assessment,
    verdict: &Verdict,
    context: JudgeContext<'_>,
) -> Vec<Advice> {
    let experiment = &assessment.experiment;
    let mut warnings: Vec<String> = Vec::new();
    if context.policies.is_empty() {
        warnings.push(NO_POLICY_WARNING.to_owned());
        warnings.extend(experiment.refusals.iter().map(ToString::to_string));
    }
    let warned = merge_violations(verdict.enforced(Enforcement::Warn));
    warnings.extend(warned.iter().map(MergedViolation::summary));
    warnings.extend(exemption_warnings(verdict));
    warnings.extend(experiment.notes.iter().map(note));
    warnings.extend(tool_warnings(verdict, context));
    warnings.extend(denied_runs_warning(assessment, verdict, context));
    warnings.extend(assessment.state_warnings(context.inventory));
    warnings.extend(missing_node_warning(assessment));
    warnings.extend(sidecar_warning(assessment, context.inventory));
    warnings.extend(super::liveness::warning(assessment, context.inventory));
    warnings.extend(host_network_warning(assessment, context.inventory));
    warnings.extend(grace_period_warnings(assessment, context.inventory));

    let mut warnings: Vec<Advice> = warnings.into_iter().map(Advice::from).collect();
    if verdict.decision == Decision::Deny {
        warnings.extend(packet_loss_warning(experiment).map(Advice::from));
    } else {
        let case = context.case(experiment, &assessment.blast);
        warnings.extend(policy::caveats(&case, context.policies, &verdict.violations));
        let maintenance = policy::Maintenance::of(context.policies, &case);
        warnings
            .extend(maintenance.and_then(policy::Maintenance::archive_warning).map(Advice::from));
        if !warned.is_empty() && policy::is_stuck(&verdict.violations, &case) {
            warnings.push(policy::STUCK_EVICTION.into());
        }
    }
    if context.inventory.assumed() {
        warnings.push("pods were inferred from manifests and assumed to be healthy".into());
    }
    warnings
}

impl Assessment {
    /// Returns the warnings for each reachable database whose state may have been read incorrectly
    /// or may be out of date.
    #[must_use]
    pub(crate) fn state_warnings(&self, inventory: &Inventory) -> Vec<String> {
        let reached = self.blast.impacts.iter().map(|impact| impact.group);
        let warning = |id| {
            let group = inventory.group(id);
            let database = group.database.as_ref()?;
            Some(match &database.doubt {
                Some(doubt) => {
                    format!("the state of {group} may have been read incorrectly: {doubt}")
                }
                None => format!("{group}: {}", database.warning.as_ref()?),
            })
        };
        let assumption = |id| {
            let group = inventory.group(id);
            Some(format!("{group}: {}", Health::of(inventory, group)?.unverified_standbys()?))
        };
        reached.flat_map(|id| [warning(id), assumption(id)]).flatten().collect()
    }
}

/// Formats a note as a warning.
pub(super) fn note(note: &Note) -> String {
    format!("{}: {}", note.field, note.message)
}

/// Explains why packet loss counts as isolation: the action is still named after the loss, even
/// when the loss is high enough to cut a pod off.
fn packet_loss_warning(experiment: &Experiment) -> Option<String> {
    let cuts = |fault: &Fault| {
        let percent = fault.intensity.loss_percent.filter(|it| *it < 100)?;
        (fault.effect == Effect::Isolated).then(|| (fault.action.name(), percent))
    };
    let (action, percent) = experiment.faults.iter().find_map(cuts)?;
    Some(format!(
        "{action} of {percent}% counts as isolation because replication cannot get through; \
         below {EXTREME_LOSS}% it counts only as degradation"
    ))
}

/// Warns about a fault whose tool cannot select pods yet. It is judged by what the tool may select
/// later.
fn missing_node_warning(assessment: &Assessment) -> Option<String> {
    let mut faults = assessment.blast.faults.iter();
    let waits = faults.any(|reach| reach.fails);
    waits.then(|| {
        "the experiment names a node that does not exist; the chaos tool waits for that node, and any pod may be running there by then"
            .to_owned()
    })
}

/// Warns that Chaos Mesh's `pod-failure` can outlast its experiment in a native sidecar.
fn sidecar_warning(assessment: &Assessment, inventory: &Inventory) -> Option<String> {
    let Assessment { experiment, blast } = assessment;
    let faults = experiment.faults.iter().zip(&blast.faults);
    let pod = faults
        .filter(|(fault, _)| {
            experiment.tool == Tool::ChaosMesh && fault.action == Action::PodFailure
        })
        .flat_map(|(_, reach)| &reach.candidates)
        .map(|id| inventory.pod(*id))
        .find(|pod| pod.has_sidecar_with_startup_command)?;
    Some(format!(
        "{} can stay down after a pod-failure until it is deleted, because the startup probe of its sidecar runs a command; use pod-kill instead",
        pod.name
    ))
}

/// Warns that a network fault on a `hostNetwork` pod also affects its node.
fn host_network_warning(assessment: &Assessment, inventory: &Inventory) -> Option<String> {
    let mut faults = assessment.blast.faults.iter();
    let pod = inventory.pod(faults.find_map(|reach| reach.on_node_network)?);
    Some(format!(
        "pod {}/{} uses the host network; the chaos tool either rejects the fault or disrupts the whole node",
        pod.namespace, pod.name
    ))
}

/// Warns that a primary which is killed without a grace period can outlive its pod object.
fn grace_period_warnings(assessment: &Assessment, inventory: &Inventory) -> Vec<String> {
    let Assessment { experiment, blast } = assessment;
    let is_force_kill = |index: &usize| {
        let intensity = experiment.faults.get(*index).map(|fault| fault.intensity);
        intensity.is_some_and(|it| it.grace == Some(Duration::ZERO))
    };
    let hit = blast.impacts.iter().filter(|impact| impact.primary);
    let killed = hit.filter(|impact| impact.faults.iter().any(is_force_kill));
    let groups = killed.map(|impact| inventory.group(impact.group));
    let affected = groups.filter(|group| {
        DatabaseOperator::of(&group.api_group).is_some_and(|operator| {
            operator.needs_grace_period && group.kind.eq_ignore_ascii_case(operator.singular)
        })
    });
    affected
        .map(|group| {
            format!(
                "the primary of {group} would be killed without a grace period, so its pod object \
                 goes before its process does, and the old primary may still run for a moment"
            )
        })
        .collect()
}

/// Warns about what the chaos tool does after one of its runs or steps is denied.
fn tool_warnings(verdict: &Verdict, context: JudgeContext<'_>) -> Option<String> {
    let object = context.request.object.as_ref()?;
    let (kind, name) = object.controller()?;
    let next = match kind {
        "Schedule" => "starts no further runs until it is changed",
        "WorkflowNode" => "continues with the next step, or never finishes if it has no deadline",
        _ => return None,
    };
    let denied = verdict.decision == Decision::Deny;
    denied.then(|| format!("after this denial, the parent {kind} {name} {next}"))
}

/// Warns if a policy would deny the runs or steps of this object. They are created by the chaos
/// tool's ServiceAccount, not by the object's author, so the problem would otherwise show up only
/// when the first one is denied.
fn denied_runs_warning(
    assessment: &Assessment,
    verdict: &Verdict,
    context: JudgeContext<'_>,
) -> Option<String> {
    let account = chaos::child_creator_account(&assessment.experiment.object)?;
    // If the tool is installed elsewhere, its ServiceAccount has a different name.
    let is_default_install = context.policies.accounts().tools.is_empty();
    if !is_default_install || verdict.decision == Decision::Deny {
        return None;
    }
    let case = context.case(&assessment.experiment, &assessment.blast);
    let user = User::named(account);
    let (namespace, name) = user.as_service_account()?;
    let user = User::service_account(namespace, name);
    let policy = policy::policy_excluding_user(context.policies, &case, &user)?;
    Some(format!(
        "the runs or steps of this object would be denied: they are created by {account}, which is not in accounts.allow of policy {policy}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn describes_capped_percentage_and_expired_lifetime() {
        let bounded = Mode::Nearest { percent: 50, most: 2 };
        assert_eq!(describe_mode(bounded), "50%, at most 2");
        assert_eq!(describe_lifetime(Lifetime::Never), "never, because it has already ended");
    }
}
