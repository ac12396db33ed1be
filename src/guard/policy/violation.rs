//! Violations of limits and rules.

use super::Reason;
use crate::api::policy::EnforcementAction;
use crate::api::policy::permit;
use crate::base::advice::Advice;
use crate::model::inventory::GroupId;

/// Value of [`Violation::limit`] for a request whose effect is unbounded, so that it exceeds every
/// limit.
pub(crate) const EVERY_LIMIT: &str = "every limit";

/// Value of [`Violation::limit`] for a policy or exemption that does not compile.
pub(crate) const COMPILATION: &str = "compilation";

/// Action to take when a policy is violated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Enforcement {
    /// The violation is only recorded.
    Audit,
    /// The violation is returned as a warning.
    Warn,
    /// The request is denied.
    Deny,
}

impl From<EnforcementAction> for Enforcement {
    fn from(action: EnforcementAction) -> Self {
        match action {
            EnforcementAction::Deny => Self::Deny,
            EnforcementAction::Warn => Self::Warn,
            EnforcementAction::Audit => Self::Audit,
        }
    }
}

/// A violation of one limit or rule.
#[derive(Debug, Clone, PartialEq)]
pub struct Violation {
    /// Machine-readable reason. A rule may override it; see [`Violation::reason_name`].
    pub reason: Reason,
    /// The custom reason that the policy sets for a rule.
    pub(crate) custom_reason: Option<String>,
    /// Name of the policy. Empty if the denial does not depend on a policy.
    pub policy: String,
    /// Name of the limit as written in the policy, such as `maxSharePercent`. For a rule, `rule`
    /// followed by its name.
    pub limit: String,
    /// The measured value.
    pub measured: String,
    /// The permitted value.
    pub(crate) permitted: String,
    /// The field of the chaos object to change. Empty if no change would help.
    pub field: String,
    /// Human-readable description of the measured value, the limit and the affected object.
    pub message: String,
    /// Advice on how to resolve the violation. Empty if there is none.
    pub remedy: Advice,
    /// Action to take for this violation.
    pub enforcement: Enforcement,
    /// The affected database or workload.
    pub group: Option<GroupId>,
    /// Name of the exemption that lifts the violation, if any.
    pub exempted_by: Option<String>,
    /// For a `Blackout`, the names of all blackouts that the fault would run in.
    pub blackouts: Vec<String>,
}

impl Violation {
    /// Returns the permits that together lift this violation, and the fewest others.
    pub(crate) fn narrowest_permits(&self) -> Vec<String> {
        if !self.blackouts.is_empty() {
            return self.blackouts.iter().map(|name| permit::of_blackout(name)).collect();
        }

        let has_several_limits =
            [Reason::BackupStale, Reason::IntensityExceeded, Reason::RuleNotKept];
        if has_several_limits.contains(&self.reason) && permit::is_valid(&self.limit) {
            vec![self.limit.clone()]
        } else {
            vec![self.reason_name().to_owned()]
        }
    }

    /// Returns a violation with this reason that denies, and whose other fields are empty.
    pub(crate) fn new(reason: Reason) -> Self {
        Self {
            reason,
            custom_reason: None,
            policy: String::new(),
            limit: String::new(),
            measured: String::new(),
            permitted: String::new(),
            field: String::new(),
            message: String::new(),
            remedy: Advice::default(),
            enforcement: Enforcement::Deny,
            group: None,
            exempted_by: None,
            blackouts: Vec::new(),
        }
    }

    /// Whether it violates `spec.deletions`.
    pub(crate) fn is_about_deletion(&self) -> bool {
        [Reason::DeletionWithoutBackup, Reason::DeletionUnconfirmed].contains(&self.reason)
    }

    /// Whether the request would destroy the data of a database, or let it be overwritten.
    pub(crate) fn destroys_data(&self) -> bool {
        let of_updates = [
            Reason::DatabaseRemoved,
            Reason::EmptySuccessor,
            Reason::RestoreOverwritesClaims,
            Reason::VolumeShared,
            Reason::BackupArchiveShared,
        ];
        self.is_about_deletion() || of_updates.contains(&self.reason)
    }

    /// Returns the machine-readable reason, which is the rule's custom reason if it has one.
    #[must_use]
    pub fn reason_name(&self) -> &str {
        self.custom_reason.as_deref().unwrap_or(self.reason.name())
    }

    /// Returns the policy and the violated limit or rule. The fingerprints of SARIF and GitLab
    /// findings are derived from this string, so it must stay stable.
    #[must_use]
    pub(crate) fn source(&self) -> String {
        let Self { policy, limit, .. } = self;
        if limit == EVERY_LIMIT || self.reason.is_from_cel() {
            format!("policy {policy}, {limit}")
        } else {
            format!("policy {policy}, limit {limit}")
        }
    }

    /// Names the policies and the limit of this violation for a message. Returns `None` if the
    /// object itself is at fault, whatever the policies say.
    pub(crate) fn label_for(&self, policies: &[&str]) -> Option<String> {
        let limit = self.limit.as_str();
        if self.policy.is_empty() || limit == EVERY_LIMIT && self.reason.needs_no_policy() {
            return None;
        }
        let policies = match policies {
            [policy] => format!("policy {policy}"),
            _ => format!("policies {}", policies.join(", ")),
        };
        Some(match limit {
            EVERY_LIMIT | COMPILATION => policies,
            _ if self.reason.is_from_cel() => format!("{policies}, {limit}"),
            _ => format!("{policies}, limit {limit}"),
        })
    }

    /// Like [`Self::label_for`], for the violation's own policy.
    pub(crate) fn label(&self) -> Option<String> {
        self.label_for(&[&self.policy])
    }
}

/// Formats a count with a regular noun, such as "1 pod" or "2 pods".
pub(super) fn quantity(count: u32, noun: &str) -> String {
    let suffix = if count == 1 { "" } else { "s" };
    format!("{count} {noun}{suffix}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::guard::policy::limits::limit_names;

    #[test]
    fn every_limit_can_be_permitted_by_its_name() {
        for name in limit_names().filter(|it| *it != EVERY_LIMIT) {
            assert!(permit::is_valid(name), "{name}");
        }
        for invalid in ["database", "maxDurations.Sleep", "rule ", EVERY_LIMIT] {
            assert!(!permit::is_valid(invalid), "{invalid}");
        }
    }

    #[test]
    fn rule_with_the_name_of_a_built_in_reason_stays_a_rule() {
        let violation = Violation {
            custom_reason: Some("WritesCanStall".to_owned()),
            ..Violation::new(Reason::RuleNotKept)
        };
        assert_eq!(violation.reason, Reason::RuleNotKept);
        assert_eq!(violation.reason_name(), "WritesCanStall");
    }
}
