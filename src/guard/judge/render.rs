//! Renders a verdict as text. `kubectl apply` and the CLI show the same lines.

use std::fmt::Write as _;

use super::{Decision, Suggestion, Verdict};
use crate::guard::policy::{Enforcement, ReasonCode, Violation};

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
        let text = [&it.limit, &it.message, &it.field, &it.remedy];
        (it.reason_name(), it.enforcement, text)
    };
    let mut positions = std::collections::BTreeMap::new();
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

    /// Writes the violation and its remedy, after a column of `width` for the reason.
    fn write(&self, text: &mut String, width: usize) {
        let violation = self.violation;
        let mode = match violation.enforcement {
            Enforcement::Audit => " (Audit)",
            Enforcement::Warn => " (Warn)",
            Enforcement::Deny => "",
        };
        let label = violation.label_for(&self.policies);
        let label = label.map_or_else(String::new, |it| format!("{it}{mode}: "));
        let indent = format!("\n  {:width$}  ", "");
        let message = violation.message.replace('\n', &indent);
        let _ = write!(text, "  {:width$}  {label}{message}", violation.reason_name());
        let is_named = violation.message.starts_with(&violation.field);
        let location = (!is_named).then(|| format!("at {}", violation.field));
        let remedy =
            (!violation.remedy.is_empty()).then(|| violation.remedy.replace('\n', &indent));
        let advice: Vec<String> = location.into_iter().chain(remedy).collect();
        if !advice.is_empty() {
            let _ = write!(text, "{indent}{}", advice.join(": "));
        }
        text.push('\n');
    }
}

/// The command that prints an Exemption for an object that the webhook denies.
pub(crate) const EXEMPT_IN_CLUSTER: &str = "firebreak exempt FILE --for 2h --reason TEXT --context";

impl Verdict {
    /// Renders the verdict as human-readable text: the worst case, followed by the violations.
    #[must_use]
    pub fn explain(&self) -> String {
        self.explain_with(EXEMPT_IN_CLUSTER)
    }

    /// Like [`Self::explain`], with another command that prints an Exemption.
    pub(crate) fn explain_with(&self, exempt: &str) -> String {
        let outcome = match self.decision {
            _ if self.would_be_denied() => "allowed, but a policy in Audit mode would deny it",
            Decision::Allow => "allowed",
            Decision::Warn => "allowed, with warnings",
            Decision::Deny => "denied",
        };
        let mut text = format!("{} is {outcome}\n", self.subject);
        for line in &self.headline {
            let _ = writeln!(text, "  {}", line.sentence);
            if !line.witness.is_empty() {
                let _ = writeln!(text, "    for example {}", line.witness);
            }
        }
        let shown = merge_violations(self.violations.iter().filter(|it| it.exempted_by.is_none()));
        let widths = shown.iter().map(|it| it.violation.reason_name().len());
        if let Some(width) = widths.max() {
            text.push('\n');
            for violation in &shown {
                violation.write(&mut text, width);
            }
        }
        let suggestion = self.suggestion.as_ref().map(Suggestion::sentence);
        let advice: Vec<String> = suggestion.into_iter().chain(self.exception(exempt)).collect();
        if !advice.is_empty() {
            let _ = writeln!(text, "\n  {}", advice.join("\n  "));
        }
        text
    }

    /// Says how to get an exception to a denial, or that there is none.
    fn exception(&self, command: &str) -> Option<String> {
        let denials: Vec<&Violation> = self.enforced(Enforcement::Deny).collect();
        let first = denials.first()?;
        // The exception to a removal is the override, which its remedy explains.
        if self.assessment.iter().any(|assessed| assessed.experiment.is_removal()) {
            return None;
        }
        let is_fixed =
            |denial: &&&Violation| denial.code().needs_no_policy() || denial.policy.is_empty();
        if let Some(fixed) = denials.iter().find(is_fixed) {
            // An invalid policy needs a fix and a transient failure needs a retry, not an exception.
            let is_obvious = fixed.code() == ReasonCode::PolicyInvalid
                || ReasonCode::TRANSIENT.contains(&fixed.code());
            return (!is_obvious).then(|| format!("no Exemption can lift {}", fixed.reason_name()));
        }
        // The exception to these is the confirmation, which their remedy explains.
        if first.is_about_deletion() {
            return None;
        }
        if self.subject.kind == "ExperimentSuite" {
            return Some("for an exception, apply the suite and run `firebreak exempt` on the database's SanctionedExperiment".to_owned());
        }
        // Taints, and the pods of controllers, have no file.
        let has_manifest = !["Node", "Pod"].contains(&self.subject.kind.as_str());
        if has_manifest {
            return Some(format!("for an exception, `{command}` prints an Exemption"));
        }
        let mut reasons: Vec<&str> = denials.iter().map(|it| it.reason_name()).collect();
        reasons.dedup();
        let is_one_policy = denials.iter().all(|it| it.policy == first.policy);
        let policies = if is_one_policy {
            format!("policy {}", first.policy)
        } else {
            "these policies".to_owned()
        };
        Some(format!(
            "for an exception, create an Exemption from {policies} that permits {}",
            reasons.join(", ")
        ))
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
