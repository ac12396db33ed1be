//! Audit results for one object: one per violated limit, and one per satisfied policy.

use std::collections::BTreeSet;

use crate::base::advice::Destination;
use crate::cluster::k8s::backup::BackupCoverage;
use crate::guard::judge::Verdict;
use crate::guard::policy::{Enforcement, Reason, Violation};

/// Policy name under which the backup coverage of a database is reported.
const BACKUPS_POLICY: &str = "backups";
/// Policy name for violations that belong to no policy.
const BUILT_IN_POLICY: &str = "firebreak";
/// Reasons which mean that the evaluation failed, as opposed to finding a violation.
const EVALUATION_ERRORS: [Reason; 3] =
    [Reason::InventoryUnavailable, Reason::PolicyInvalid, Reason::RuleFailed];

/// Outcome of evaluating a policy for an object, ordered worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ResultKind {
    /// The object would be denied.
    Fail,
    /// The object could not be judged.
    Error,
    /// The object would be admitted, but needs attention.
    Warn,
    /// An exemption covers the violation.
    Skip,
    /// The policy is satisfied.
    Pass,
}

/// Result of one policy for one object.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PolicyResult {
    /// Outcome of the evaluation.
    pub(crate) word: ResultKind,
    /// Name of the policy.
    pub(crate) policy: String,
    /// The violated limit or rule. Empty if all are satisfied.
    pub(crate) limit: String,
    /// Machine-readable reason. Empty for a pass.
    pub(crate) reason: String,
    /// Human-readable message.
    pub(crate) message: String,
    /// The exemption that covers the violation, if any.
    pub(crate) lifted_by: Option<String>,
}

impl ResultKind {
    /// All outcomes, worst first.
    pub(crate) const ALL: [Self; 5] = [Self::Fail, Self::Error, Self::Warn, Self::Skip, Self::Pass];

    /// Returns the value used in reports.
    #[must_use]
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Fail => "fail",
            Self::Error => "error",
            Self::Warn => "warn",
            Self::Skip => "skip",
            Self::Pass => "pass",
        }
    }
}

/// Converts a verdict to results, worst first. Empty if no policy applies to the object.
#[must_use]
pub(crate) fn results(verdict: &Verdict) -> Vec<PolicyResult> {
    let violations = &verdict.violations;
    let violated: BTreeSet<&str> = violations.iter().map(|it| it.policy.as_str()).collect();
    let satisfied = verdict.policies.iter().filter(|it| !violated.contains(it.as_str()));
    let satisfied = satisfied.map(|policy| PolicyResult {
        word: ResultKind::Pass,
        policy: policy.clone(),
        limit: String::new(),
        reason: String::new(),
        message: "all limits and rules are satisfied".to_owned(),
        lifted_by: None,
    });
    let mut all: Vec<PolicyResult> =
        violations.iter().map(violation_result).chain(satisfied).collect();
    all.sort();
    all.dedup();
    all
}

/// Returns the result that reports whether a database has backups, and why not.
#[must_use]
pub(crate) fn backup_result(coverage: &BackupCoverage) -> PolicyResult {
    let (kind, reason, message) = match coverage {
        BackupCoverage::Yes => (ResultKind::Pass, "", "the database has backups".to_owned()),
        BackupCoverage::No(why) => {
            (ResultKind::Warn, "NoBackups", format!("the database has no backups: {why}"))
        }
        BackupCoverage::Unknown(why) => (
            ResultKind::Error,
            Reason::BackupUnknown.name(),
            format!("cannot determine whether the database has backups: {why}"),
        ),
    };
    PolicyResult {
        word: kind,
        policy: BACKUPS_POLICY.to_owned(),
        limit: String::new(),
        reason: reason.to_owned(),
        message,
        lifted_by: None,
    }
}

pub(super) fn violation_result(violation: &Violation) -> PolicyResult {
    let kind = match (violation.enforcement, &violation.exempted_by) {
        (_, Some(_)) => ResultKind::Skip,
        _ if EVALUATION_ERRORS.contains(&violation.reason) => ResultKind::Error,
        (Enforcement::Deny, None) => ResultKind::Fail,
        (Enforcement::Warn | Enforcement::Audit, None) => ResultKind::Warn,
    };
    let policy = match violation.policy.as_str() {
        "" => BUILT_IN_POLICY,
        policy => policy,
    };
    let parts = [violation.message.as_str(), &violation.remedy.text(Destination::UNKNOWN)];
    let parts: Vec<&str> = parts.into_iter().filter(|it| !it.is_empty()).collect();
    PolicyResult {
        word: kind,
        policy: policy.to_owned(),
        limit: violation.limit.clone(),
        reason: violation.reason_name().to_owned(),
        message: parts.join("; "),
        lifted_by: violation.exempted_by.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn database_passes_only_if_known_to_have_backups() {
        let why = || "test reason".to_owned();
        let each = [BackupCoverage::Yes, BackupCoverage::No(why()), BackupCoverage::Unknown(why())];
        let kinds = each.map(|coverage| backup_result(&coverage).word);
        assert_eq!(kinds, [ResultKind::Pass, ResultKind::Warn, ResultKind::Error]);
    }
}
