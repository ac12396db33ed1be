//! Renders a verdict as text. `kubectl apply` and the CLI show the same lines.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use super::explain::IMPACT_START;
use super::{Decision, ImpactSummary, Suggestion, Verdict};
use crate::base::advice::{Advice, Command, Destination, advice, command};
use crate::guard::policy::DRAINS_LIMIT;
use crate::guard::policy::UPDATES_LIMIT;
use crate::guard::policy::{COMPILATION, EVERY_LIMIT, Enforcement, Reason, Violation};

/// Maximum number of violations of one limit, or of warnings with one wording, that are all listed.
const MAX_LISTED: usize = 5;

/// Maximum number of workloads that the headline lists if few have a violation. The others appear nowhere else.
const MAX_LISTED_IMPACTS: usize = 12;

/// Number of examples that stand for a longer list.
const EXAMPLES: usize = 3;
/// The API server may cut a longer warning off.
const MAX_WARNING_BYTES: usize = 255;
const MAX_BYTES_OF_ALL_WARNINGS: usize = 4096;

/// A violation, and every policy under which it is the same.
pub(crate) struct MergedViolation<'v> {
    pub(crate) violation: &'v Violation,
    policies: Vec<&'v str>,
}

/// Merges violations that differ only in their policy.
pub(crate) fn merge_violations<'v>(
    violations: impl Iterator<Item = &'v Violation>,
) -> Vec<MergedViolation<'v>> {
    let key = |it: &'v Violation| {
        (it.reason_name(), it.enforcement, [&it.limit, &it.message, &it.field], &it.remedy)
    };
    let mut positions = BTreeMap::new();
    let mut merged: Vec<MergedViolation<'v>> = Vec::new();
    for violation in violations {
        let position = *positions.entry(key(violation)).or_insert(merged.len());
        match merged.get_mut(position) {
            Some(same) if same.policies.contains(&violation.policy.as_str()) => {}
            Some(same) => same.policies.push(&violation.policy),
            None => merged.push(MergedViolation { violation, policies: vec![&violation.policy] }),
        }
    }
    merged
}

impl MergedViolation<'_> {
    /// Returns the violation on one line, for a warning.
    pub(crate) fn summary(&self) -> String {
        let reason = self.violation.reason_name();
        let message = &self.violation.message;
        match self.violation.label_for(&self.policies) {
            Some(label) => format!("{reason} ({label}): {message}"),
            None => format!("{reason}: {message}"),
        }
    }

    /// Returns the policies and the limit, as the start of a line.
    fn label(&self) -> String {
        let mode = match self.violation.enforcement {
            Enforcement::Audit => " (Audit)",
            Enforcement::Warn => " (Warn)",
            Enforcement::Deny => "",
        };
        let label = self.violation.label_for(&self.policies);
        label.map_or_else(String::new, |it| format!("{it}{mode}: "))
    }

    /// Returns the field to change and the remedy, if it has either.
    fn advice(&self, destination: &Destination) -> Option<String> {
        let Violation { field, message, remedy, .. } = self.violation;
        let remedy = remedy.text(destination);
        match (message.starts_with(field), remedy.is_empty()) {
            (true, true) => None,
            (true, false) => Some(remedy),
            (false, true) => Some(format!("at {field}")),
            (false, false) => Some(format!("at {field}: {remedy}")),
        }
    }

    /// Whether no example can stand for it. Each invalid field and each deletion needs a step of its own.
    fn needs_own_paragraph(&self) -> bool {
        let violation = self.violation;
        let is_of_object = violation.policy.is_empty()
            || [EVERY_LIMIT, COMPILATION].contains(&violation.limit.as_str());
        violation.is_about_deletion() || is_of_object && violation.group.is_none()
    }
}

/// Gathers the violations of each limit that has too many to list. Every other has a paragraph of its own.
fn paragraphs<'m, 'v>(all: &'m [MergedViolation<'v>]) -> Vec<Vec<&'m MergedViolation<'v>>> {
    let limit = |merged: &MergedViolation<'v>| (merged.violation.reason_name(), merged.label());
    let mut by_limit = BTreeMap::<_, Vec<_>>::new();
    for merged in all.iter().filter(|merged| !merged.needs_own_paragraph()) {
        by_limit.entry(limit(merged)).or_default().push(merged);
    }
    by_limit.retain(|_, alike| alike.len() > MAX_LISTED);
    let mut paragraphs = Vec::new();
    for merged in all {
        match by_limit.get_mut(&limit(merged)) {
            Some(alike) if !merged.needs_own_paragraph() => paragraphs.push(std::mem::take(alike)),
            Some(_) | None => paragraphs.push(vec![merged]),
        }
    }
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs
}

/// Returns the lines that count the violations of one limit and give examples, with as many remedies as they can show.
fn summarize(alike: &[&MergedViolation<'_>], destination: &Destination) -> Vec<String> {
    let groups: BTreeSet<_> = alike.iter().filter_map(|merged| merged.violation.group).collect();
    let extent = if groups.len() == alike.len() {
        format!("for {} workloads", groups.len())
    } else {
        format!("{} times", alike.len())
    };
    let mut by_advice: Vec<(Option<String>, Vec<&str>)> = Vec::new();
    for merged in alike {
        let advice = merged.advice(destination);
        let message = merged.violation.message.as_str();
        match by_advice.iter_mut().find(|(known, _)| *known == advice) {
            Some((_, messages)) => messages.push(message),
            None => by_advice.push((advice, vec![message])),
        }
    }
    let other_remedies = by_advice.len().saturating_sub(EXAMPLES);
    by_advice.truncate(EXAMPLES);
    let examples_each = EXAMPLES / by_advice.len().max(1);
    let mut lines = vec![format!("violated {extent}, for example:")];
    for (advice, messages) in by_advice {
        lines.extend(messages.iter().take(examples_each).map(|message| format!("  {message}")));
        lines.extend(advice);
    }
    if other_remedies > 0 {
        lines.push("some of the others have another remedy".to_owned());
    }
    lines
}

/// Writes violations after a column of `width` for their reasons. Those with the same remedy stand together, above it.
fn write_violations(
    text: &mut String,
    all: &[MergedViolation<'_>],
    width: usize,
    destination: &Destination,
) {
    let mut by_remedy: Vec<(Option<String>, Vec<Vec<&MergedViolation<'_>>>)> = Vec::new();
    for paragraph in paragraphs(all) {
        // A summary has its remedies among its examples.
        let remedy =
            if let [only] = paragraph.as_slice() { only.advice(destination) } else { None };
        match by_remedy.iter_mut().find(|(known, _)| known.is_some() && *known == remedy) {
            Some((_, alike)) => alike.push(paragraph),
            None => by_remedy.push((remedy, vec![paragraph])),
        }
    }
    let indent = format!("\n  {:width$}  ", "");
    for (remedy, paragraphs) in by_remedy {
        for paragraph in &paragraphs {
            let Some(first) = paragraph.first() else { continue };
            let body = match paragraph.len() {
                1 => first.violation.message.clone(),
                _ => summarize(paragraph, destination).join("\n"),
            };
            let reason = first.violation.reason_name();
            let _ = writeln!(
                text,
                "  {reason:width$}  {}{}",
                first.label(),
                body.replace('\n', &indent)
            );
        }
        if let Some(remedy) = remedy {
            let scope = match paragraphs.len() {
                1 => String::new(),
                2 => "for both, ".to_owned(),
                count => format!("for all {count}, "),
            };
            let _ = writeln!(text, "  {:width$}  {scope}{}", "", remedy.replace('\n', &indent));
        }
    }
}

fn words(sentence: &str) -> impl Iterator<Item = &str> {
    sentence.split(' ').map(|word| word.trim_matches([',', ':', ';', '(', ')']))
}

/// Returns the words of a warning without its names and numbers.
fn wording(warning: &str) -> Vec<&str> {
    words(warning).filter(|word| word.chars().all(char::is_alphabetic)).collect()
}

/// Returns the command that prints an Exemption for an object that the webhook denies.
pub(crate) fn exempt_in_cluster() -> Command {
    command!("firebreak exempt FILE --for 2h --reason TEXT --context")
}

impl Verdict {
    /// Renders the verdict as human-readable text: the worst case, followed by the violations.
    #[must_use]
    pub fn explain(&self) -> String {
        self.explain_with(&exempt_in_cluster(), Destination::CURRENT)
    }

    /// Like [`Self::explain`], with another command that prints an Exemption, and for another cluster.
    pub(crate) fn explain_with(&self, exempt: &Command, destination: &Destination) -> String {
        let outcome = match (self.decision, &self.gap) {
            (Decision::Deny, _) => "is denied",
            (_, Some(gap)) => gap.label(),
            _ if self.would_be_denied() => "is allowed, but a policy in Audit mode would deny it",
            (Decision::Allow, None) => "is allowed",
            (Decision::Warn, None) => "is allowed, with warnings",
        };
        let mut text = format!("{} {outcome}\n", self.subject);
        for line in self.short_headline() {
            let _ = writeln!(text, "  {}", line.sentence);
            if !line.witness.is_empty() {
                let _ = writeln!(text, "    for example {}", line.witness);
            }
        }
        let shown = merge_violations(self.violations.iter().filter(|it| it.exempted_by.is_none()));
        let widths = shown.iter().map(|it| it.violation.reason_name().len());
        if let Some(width) = widths.max() {
            text.push('\n');
            write_violations(&mut text, &shown, width, destination);
        }
        let suggestion = self.suggestion.as_ref().map(Suggestion::sentence);
        let exception = self.exception(exempt).map(|step| step.text(destination));
        let advice: Vec<String> = suggestion.into_iter().chain(exception).collect();
        if !advice.is_empty() {
            let _ = writeln!(text, "\n  {}", advice.join("\n  "));
        }
        text
    }

    /// Returns the headline, in which a few workloads stand for many. Those that a violation names come first.
    fn short_headline(&self) -> Vec<ImpactSummary> {
        let (mut impacts, others): (Vec<_>, Vec<_>) =
            self.headline.iter().partition(|line| line.sentence.starts_with(IMPACT_START));
        // Callers drop the assessment to save memory, so only the names connect the lines with the violations.
        let named: BTreeSet<&str> = self
            .violations
            .iter()
            .flat_map(|violation| words(&violation.message))
            .filter(|word| word.contains('/'))
            .collect();
        let is_violated = |line: &ImpactSummary| words(&line.sentence).any(|it| named.contains(it));
        let violated = impacts.iter().filter(|line| is_violated(line)).count();
        if violated <= MAX_LISTED && impacts.len() <= MAX_LISTED_IMPACTS {
            return self.headline.clone();
        }
        impacts.sort_by_cached_key(|line| !is_violated(line));
        let rest = format!("and pods of {} more workloads", impacts.len() - EXAMPLES);
        let rest = ImpactSummary::from(rest.as_str());
        impacts.into_iter().take(EXAMPLES).chain([&rest]).chain(others).cloned().collect()
    }

    /// Returns the warnings for a reader. One stands for many that differ only in their names and numbers.
    pub(crate) fn short_warnings(&self, destination: &Destination) -> Vec<String> {
        let shown = self.warnings.iter().filter(|warning| !self.is_remedy(warning));
        let warnings: Vec<String> = shown.map(|warning| warning.sentence(destination)).collect();

        let mut counts = BTreeMap::<Vec<&str>, usize>::new();
        for warning in &warnings {
            *counts.entry(wording(warning)).or_default() += 1;
        }

        let mut lines = Vec::new();
        let mut summarized = BTreeSet::new();
        for warning in &warnings {
            let key = wording(warning);
            let count = counts.get(&key).copied().unwrap_or_default();
            if count <= MAX_LISTED {
                lines.push(warning.clone());
            } else if summarized.insert(key) {
                lines.push(format!("{warning} (and {} more like it)", count - 1));
            }
        }
        lines
    }

    /// Returns the warnings as kubectl shows them.
    #[must_use]
    pub fn warning_lines(&self) -> Vec<String> {
        let lines = |limit| -> Vec<String> {
            let texts = self.warnings.iter().map(|warning| warning.warning(limit));
            texts.map(|text| text.replace(['\n', '\r'], " ")).collect()
        };

        // The API server cuts warnings only if they are too long together, and may then cut a command in half.
        let whole = lines(MAX_BYTES_OF_ALL_WARNINGS);
        if whole.iter().map(String::len).sum::<usize>() < MAX_BYTES_OF_ALL_WARNINGS {
            whole
        } else {
            lines(MAX_WARNING_BYTES)
        }
    }

    /// Whether a warning only repeats a remedy, for a client that shows nothing but warnings.
    fn is_remedy(&self, warning: &Advice) -> bool {
        let mut of_updates =
            self.violations.iter().filter(|violation| violation.limit == UPDATES_LIMIT);
        of_updates.any(|violation| violation.remedy.gist() == warning.gist())
    }

    /// Returns all that its denial advises about these violations, each step once.
    pub(crate) fn remedy<'v>(&self, violations: impl IntoIterator<Item = &'v Violation>) -> Advice {
        let mut steps: Vec<Advice> = Vec::new();
        for Violation { field, remedy, .. } in violations {
            let step = if field.is_empty() || remedy.is_empty() {
                remedy.clone()
            } else {
                advice![format!("at {field}: "), remedy]
            };
            if !steps.contains(&step) {
                steps.push(step);
            }
        }

        steps.extend(self.suggestion.as_ref().map(|suggestion| suggestion.sentence().into()));
        steps.extend(self.exception(&exempt_in_cluster()));
        Advice::lines(steps)
    }

    /// Says how to get an exception to a denial, or that there is none.
    fn exception(&self, command: &Command) -> Option<Advice> {
        let denials: Vec<&Violation> = self.enforced(Enforcement::Deny).collect();
        let first = denials.first()?;
        // The exception to a removal is the override, which its remedy explains.
        if self.assessment.iter().any(|assessed| assessed.experiment.is_removal()) {
            return None;
        }
        let is_fixed =
            |denial: &&&Violation| denial.reason.needs_no_policy() || denial.policy.is_empty();
        if let Some(fixed) = denials.iter().find(is_fixed) {
            // An invalid policy needs a fix and a transient failure needs a retry, not an exception.
            let is_obvious =
                fixed.reason == Reason::PolicyInvalid || Reason::TRANSIENT.contains(&fixed.reason);
            return (!is_obvious)
                .then(|| format!("no Exemption can lift {}", fixed.reason_name()).into());
        }
        // The way on from a taint is a drain, which its remedy explains.
        if self.subject.kind == "Node" && first.limit == DRAINS_LIMIT {
            return None;
        }
        // The exception to these is the confirmation, which their remedy explains.
        if first.is_about_deletion() || first.limit == UPDATES_LIMIT {
            return None;
        }
        if self.subject.kind == "ExperimentSuite" {
            return Some(advice![
                "for an exception, apply the suite and run ",
                command.clone(),
                " on the database's SanctionedExperiment"
            ]);
        }
        // Taints, and the pods of controllers, have no file.
        let has_manifest = !["Node", "Pod"].contains(&self.subject.kind.as_str());
        if has_manifest {
            return Some(advice!["for an exception, ", command.clone(), " prints an Exemption"]);
        }
        let mut reasons: Vec<&str> = denials.iter().map(|it| it.reason_name()).collect();
        reasons.dedup();
        let is_one_policy = denials.iter().all(|it| it.policy == first.policy);
        let policies = if is_one_policy {
            format!("policy {}", first.policy)
        } else {
            "these policies".to_owned()
        };
        Some(
            format!(
                "for an exception, create an Exemption from {policies} that permits {}",
                reasons.join(", ")
            )
            .into(),
        )
    }
}

impl Suggestion {
    /// Renders the suggestion as a sentence.
    #[must_use]
    pub fn sentence(&self) -> String {
        let changes = self.changes.iter();
        let changes: Vec<String> =
            changes.map(|change| format!("{}: {}", change.field, change.value)).collect();
        format!("the request would be allowed with {}", changes.join(", "))
    }
}
