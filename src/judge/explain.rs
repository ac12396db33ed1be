//! Renders a verdict as text. `kubectl apply` and the CLI show the same lines.

use std::fmt::Write as _;
use std::time::Duration;

use super::{Assessment, Court, Decision, Prospect, Suggestion, Verdict};
use crate::blast::{BlastRadius, Impact};
use crate::calendar::duration::format_duration;
use crate::fault::{
    self, Aim, EXTREME_LOSS, Effect, Experiment, Fault, Lifetime, Mode, Note, Target,
};
use crate::inventory::Inventory;
use crate::policy::{self, Enforcement, Violation};
use crate::request::User;

/// Warning for a cluster without policies.
pub(super) const UNPROTECTED: &str =
    "no BlastRadiusPolicy is in effect, so nothing is protected and all requests are allowed";

/// Headline for an experiment that currently matches no pods.
pub(crate) const NOBODY: &str =
    "it matches no pods now, but can hit pods that appear before it ends";

/// Maximum length of a warning that the API server does not truncate, in characters.
const LONGEST_WARNING: usize = 256;

/// Maximum number of pods that are named in a witness.
const WITNESSES: usize = 5;

/// Describes the worst case, with one line for each database or workload.
pub(super) fn headline(
    experiment: &Experiment,
    blast: &BlastRadius,
    inventory: &Inventory,
) -> Vec<Prospect> {
    // Finished pods do not count towards the size of any group.
    let counted = |impact: &&Impact| impact.size > 0 || impact.hits > 0;
    let impacts = blast.impacts.iter().filter(counted);
    let prospect = |impact| Prospect {
        sentence: line(experiment, impact, inventory),
        witness: witness(impact, inventory),
    };
    let unknown = blast.unknown.iter();
    let unknown = unknown.map(|unknown| Prospect::from(unknown.what.as_str()));
    let cuts = blast.faults.iter().flat_map(|reach| &reach.cuts);
    let cuts = cuts.map(|cut| Prospect::from(cut.as_str()));
    let lines: Vec<Prospect> = impacts.map(prospect).chain(cuts).chain(unknown).collect();
    if experiment.faults.is_empty() {
        return vec!["it injects no faults".into()];
    }
    let over = |fault: &Fault| fault.lifetime == Lifetime::Never;
    match (lines.is_empty(), blast.candidates.is_empty()) {
        (false, _) => lines,
        (true, _) if experiment.faults.iter().all(over) => {
            vec!["it injects no faults because it has already ended".into()]
        }
        (true, true) => vec![NOBODY.into()],
        (true, false) => vec!["it matches only pods that have finished".into()],
    }
}

fn line(experiment: &Experiment, impact: &Impact, inventory: &Inventory) -> String {
    let reaching = impact
        .faults
        .iter()
        .filter_map(|index| experiment.faults.get(*index));
    let faults: Vec<&Fault> = reaching.collect();
    let mut text = format!(
        "it can hit {} of {} pods of {}",
        impact.hits,
        impact.size,
        inventory.group(impact.group)
    );
    if let Some(lifetime) = faults.iter().map(|fault| fault.lifetime).max() {
        let _ = write!(text, " {}", lasting(lifetime));
    }
    if let Some(target) = faults.first().and_then(|fault| target(fault)) {
        let _ = write!(text, " ({})", mode(target.mode));
    }
    text
}

fn witness(impact: &Impact, inventory: &Inventory) -> String {
    let pods = impact.witness.iter().take(WITNESSES);
    let names: Vec<&str> = pods.map(|pod| inventory.pod(*pod).name.as_str()).collect();
    let names = names.join(", ");
    match impact.witness.len().saturating_sub(WITNESSES) {
        0 => names,
        more => format!("{names} and {more} more"),
    }
}

fn target(fault: &Fault) -> Option<&Target> {
    match &fault.aim {
        Aim::Pods(target) | Aim::Each { target, .. } | Aim::Cut { from: target, .. } => {
            Some(target)
        }
        Aim::Nodes(_) | Aim::Isolation(_) | Aim::Unknown(_) => None,
    }
}

/// Formats the lifetime of a fault as a phrase.
pub(crate) fn lasting(lifetime: Lifetime) -> String {
    match lifetime {
        Lifetime::For(duration) => format!("for {}", format_duration(duration)),
        Lifetime::Instant => "once".to_owned(),
        Lifetime::Forever => "indefinitely".to_owned(),
        Lifetime::Never => "never, because it has already ended".to_owned(),
    }
}

/// Formats a selection mode as a phrase.
fn mode(mode: Mode) -> String {
    match mode {
        Mode::One => "mode one".to_owned(),
        Mode::All => "mode all".to_owned(),
        Mode::Fixed(count) => format!("mode fixed, value \"{count}\""),
        Mode::Percent(percent) => format!("mode fixed-percent, value \"{percent}\""),
        Mode::UpToPercent(percent) => format!("mode random-max-percent, value \"{percent}\""),
        Mode::AtLeastOne(percent) => format!("{percent}%, at least one pod"),
        Mode::Nearest { percent, most } if most < u64::MAX => {
            format!("{percent}%, at most {most}")
        }
        Mode::Nearest { percent, .. } => format!("{percent}%, rounded to the nearest pod"),
    }
}

/// Returns the warnings for a verdict, each truncated to the API server's limit.
pub(super) fn warnings(
    assessment: &Assessment,
    verdict: &Verdict,
    court: Court<'_>,
) -> Vec<String> {
    let experiment = &assessment.experiment;
    let mut warnings: Vec<String> = Vec::new();
    if court.policies.is_empty() {
        warnings.push(UNPROTECTED.to_owned());
        warnings.extend(experiment.refusals.iter().map(ToString::to_string));
    }
    warnings.extend(verdict.counting(Enforcement::Warn).map(summary));
    for violation in &verdict.violations {
        if let Some(exemption) = &violation.exempted_by {
            let reason = violation.word();
            warnings.push(format!("{reason} is lifted by Exemption {exemption}"));
        }
    }
    warnings.extend(experiment.notes.iter().map(note));
    warnings.extend(tool_warnings(verdict, court));
    warnings.extend(keeps_out_its_runs(assessment, verdict, court));
    warnings.extend(assessment.doubts(court.inventory));
    warnings.extend(waits_for_a_node(assessment));
    warnings.extend(on_the_network_of_a_node(assessment, court.inventory));
    warnings.extend(without_a_grace(assessment, court.inventory));
    if verdict.decision == Decision::Deny {
        warnings.extend(cut_by_loss(experiment));
    }
    if court.inventory.assumed() {
        warnings.push("pods were inferred from manifests and assumed to be healthy".to_owned());
    }
    warnings.iter().map(|warning| shortened(warning)).collect()
}

impl Assessment {
    /// Returns one warning for each reachable database whose state may have been read incorrectly
    /// or may be out of date.
    #[must_use]
    pub fn doubts(&self, inventory: &Inventory) -> Vec<String> {
        let reached = self.blast.impacts.iter().map(|impact| impact.group);
        let doubt = |id| {
            let doubt = inventory.group(id).database.as_ref()?.doubt.as_ref()?;
            let name = inventory.group_name(id);
            Some(format!(
                "the state of {name} may have been read incorrectly: {doubt}"
            ))
        };
        reached.filter_map(doubt).collect()
    }
}

/// Formats a note as a warning.
pub(super) fn note(note: &Note) -> String {
    shortened(&format!("{}: {}", note.field, note.message))
}

/// Explains why packet loss counts as isolation: the action is still named after the loss, even
/// when the loss is high enough to cut a pod off.
fn cut_by_loss(experiment: &Experiment) -> Option<String> {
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
fn waits_for_a_node(assessment: &Assessment) -> Option<String> {
    let mut faults = assessment.blast.faults.iter();
    let waits = faults.any(|reach| reach.fails);
    waits.then(|| {
        "the experiment names a node that does not exist; the chaos tool waits for that node, and any pod may be running there by then"
            .to_owned()
    })
}

/// Warns that a network fault on a `hostNetwork` pod also affects its node.
fn on_the_network_of_a_node(assessment: &Assessment, inventory: &Inventory) -> Option<String> {
    let mut faults = assessment.blast.faults.iter();
    let pod = inventory.pod(faults.find_map(|reach| reach.on_node_network)?);
    Some(format!(
        "pod {}/{} uses the host network; the chaos tool either rejects the fault or disrupts the whole node",
        pod.namespace, pod.name
    ))
}

/// API group and kind of databases whose operator does not notice that a force-killed primary is
/// gone.
const MISLED: &[(&str, &str)] = &[("postgresql.cnpg.io", "Cluster")];

/// Warns that killing a primary without a grace period does not test failover.
fn without_a_grace(assessment: &Assessment, inventory: &Inventory) -> Vec<String> {
    let Assessment { experiment, blast } = assessment;
    let at_once = |index: &usize| {
        let intensity = experiment.faults.get(*index).map(|fault| fault.intensity);
        intensity.is_some_and(|it| it.grace == Some(Duration::ZERO))
    };
    let hit = blast.impacts.iter().filter(|impact| impact.primary);
    let killed = hit.filter(|impact| impact.faults.iter().any(at_once));
    let groups = killed.map(|impact| inventory.group(impact.group));
    let misled = groups.filter(|it| MISLED.contains(&(&it.api_group, &it.kind)));
    misled
        .map(|group| {
            format!(
                "the primary of {group} would be killed without a grace period, so its operator \
                 would not notice that it is gone; use a grace period of at least 1 second to \
                 test a real failover"
            )
        })
        .collect()
}

/// Warns about what the chaos tool does after one of its runs or steps is denied.
fn tool_warnings(verdict: &Verdict, court: Court<'_>) -> Option<String> {
    let object = court.request.object.as_ref()?;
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
fn keeps_out_its_runs(
    assessment: &Assessment,
    verdict: &Verdict,
    court: Court<'_>,
) -> Option<String> {
    let account = fault::account_of_runs(&assessment.experiment.object)?;
    // If the tool is installed elsewhere, its ServiceAccount has a different name.
    let is_known = court.policies.accounts().tools.is_empty();
    if !is_known || verdict.decision == Decision::Deny {
        return None;
    }
    let case = court.case(&assessment.experiment, &assessment.blast);
    let user = User::named(account);
    let (place, name) = user.as_service_account()?;
    let user = User::service_account(place, name);
    let policy = policy::barring(court.policies, &case, &user)?;
    Some(format!(
        "the runs or steps of this object would be denied: they are created by {account}, which is not in accounts.allow of policy {policy}"
    ))
}

pub(super) fn summary(violation: &Violation) -> String {
    format!(
        "{} ({}): {}",
        violation.word(),
        violation.label(),
        violation.message
    )
}

fn shortened(text: &str) -> String {
    if text.chars().count() <= LONGEST_WARNING {
        return text.to_owned();
    }
    let cut: String = text.chars().take(LONGEST_WARNING - 1).collect();
    format!("{cut}…")
}

impl Verdict {
    /// Renders the verdict as human-readable text: the worst case, followed by the violations.
    #[must_use]
    pub fn explain(&self) -> String {
        let word = match self.decision {
            Decision::Allow => "allowed",
            Decision::Warn => "allowed, with warnings",
            Decision::Deny => "denied",
        };
        let mut text = format!("{} is {word}\n", self.subject);
        for line in &self.headline {
            let _ = writeln!(text, "  {}", line.sentence);
            if !line.witness.is_empty() {
                let _ = writeln!(text, "    for example {}", line.witness);
            }
        }
        let shown: Vec<&Violation> = self
            .violations
            .iter()
            .filter(|v| v.exempted_by.is_none())
            .collect();
        if !shown.is_empty() {
            text.push('\n');
        }
        let width = shown.iter().map(|v| v.word().len()).max().unwrap_or(0);
        for violation in shown {
            text.push_str(&paragraph(violation, width));
        }
        if let Some(suggestion) = &self.suggestion {
            let _ = writeln!(text, "\n  {}", suggestion.sentence());
        }
        text
    }
}

fn paragraph(violation: &Violation, width: usize) -> String {
    let source = if violation.policy.is_empty() {
        String::new()
    } else {
        format!("{}: ", violation.label())
    };
    let indent = format!("\n  {:width$}  ", "");
    let message = violation.message.replace('\n', &indent);
    let mut text = format!("  {:width$}  {source}{message}\n", violation.word());
    let place = (!violation.field.is_empty()).then(|| format!("at {}", violation.field));
    let remedy = (!violation.remedy.is_empty()).then(|| violation.remedy.clone());
    let advice: Vec<String> = place.into_iter().chain(remedy).collect();
    if !advice.is_empty() {
        let _ = writeln!(text, "  {:width$}  {}", "", advice.join(": "));
    }
    text
}

impl Suggestion {
    /// Renders the suggestion as a sentence.
    #[must_use]
    pub fn sentence(&self) -> String {
        let changes: Vec<String> = self
            .changes
            .iter()
            .map(|change| format!("{}: {}", change.field, change.value))
            .collect();
        format!("the request would be allowed with {}", changes.join(", "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_is_told_with_its_bound_and_an_end_that_has_passed_as_that() {
        let bounded = Mode::Nearest {
            percent: 50,
            most: 2,
        };
        assert_eq!(mode(bounded), "50%, at most 2");
        assert_eq!(
            lasting(Lifetime::Never),
            "never, because it has already ended"
        );
    }
}
