//! Audit results for one object: one per violated limit, and one per satisfied policy.

use std::collections::BTreeSet;

use super::judged::Judged;
use crate::policy::{Enforcement, Reason, Violation};
use crate::webhook::backup::Backed;

/// Policy name under which the backup coverage of a database is reported.
const BACKUPS: &str = "backups";
/// Policy name for violations that belong to no policy.
const OURSELVES: &str = "firebreak";
/// Reasons which mean that the evaluation failed, as opposed to finding a violation.
const UNTOLD: [Reason; 3] = [
    Reason::InventoryUnavailable,
    Reason::PolicyInvalid,
    Reason::RuleFailed,
];

/// Outcome of evaluating a policy for an object, ordered worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Word {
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
pub struct PolicyResult {
    /// Outcome of the evaluation.
    pub word: Word,
    /// Name of the policy.
    pub policy: String,
    /// The violated limit or rule. Empty if all are satisfied.
    pub limit: String,
    /// Machine-readable reason. Empty for a pass.
    pub reason: String,
    /// Human-readable message.
    pub message: String,
    /// The exemption that covers the violation, if any.
    pub lifted_by: Option<String>,
}

impl Word {
    /// All outcomes, worst first.
    pub const ALL: [Self; 5] = [Self::Fail, Self::Error, Self::Warn, Self::Skip, Self::Pass];

    /// Returns the value used in reports.
    #[must_use]
    pub fn name(self) -> &'static str {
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
pub fn results(judged: &Judged) -> Vec<PolicyResult> {
    let violations = &judged.verdict.violations;
    let broken: BTreeSet<&str> = violations.iter().map(|it| it.policy.as_str()).collect();
    let kept = judged
        .asked
        .iter()
        .filter(|it| !broken.contains(it.as_str()));
    let kept = kept.map(|policy| PolicyResult {
        word: Word::Pass,
        policy: policy.clone(),
        limit: String::new(),
        reason: String::new(),
        message: "all limits and rules are satisfied".to_owned(),
        lifted_by: None,
    });
    let mut all: Vec<PolicyResult> = violations.iter().map(result).chain(kept).collect();
    all.sort();
    all.dedup();
    all
}

/// Returns the result that reports whether a database has backups, and why not.
#[must_use]
pub fn of_backups(backed: &Backed) -> PolicyResult {
    let (word, reason, message) = match backed {
        Backed::Yes => (Word::Pass, "", "the database has backups".to_owned()),
        Backed::No(why) => (
            Word::Warn,
            "NoBackups",
            format!("the database has no backups: {why}"),
        ),
        Backed::Unknown(why) => (
            Word::Error,
            Reason::BackupUnknown.name(),
            format!("cannot determine whether the database has backups: {why}"),
        ),
    };
    PolicyResult {
        word,
        policy: BACKUPS.to_owned(),
        limit: String::new(),
        reason: reason.to_owned(),
        message,
        lifted_by: None,
    }
}

fn result(violation: &Violation) -> PolicyResult {
    let word = match (violation.enforcement, &violation.exempted_by) {
        (_, Some(_)) => Word::Skip,
        _ if UNTOLD.contains(&violation.reason) => Word::Error,
        (Enforcement::Deny, None) => Word::Fail,
        (Enforcement::Warn | Enforcement::Audit, None) => Word::Warn,
    };
    let policy = match violation.policy.as_str() {
        "" => OURSELVES,
        policy => policy,
    };
    let said = [violation.message.as_str(), &violation.remedy];
    let said: Vec<&str> = said.into_iter().filter(|it| !it.is_empty()).collect();
    PolicyResult {
        word,
        policy: policy.to_owned(),
        limit: violation.limit.clone(),
        reason: violation.word().to_owned(),
        message: said.join("; "),
        lifted_by: violation.exempted_by.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_database_has_passed_only_where_it_is_known_to_have_backups() {
        let why = || "test reason".to_owned();
        let each = [Backed::Yes, Backed::No(why()), Backed::Unknown(why())];
        let words = each.map(|backed| of_backups(&backed).word);
        assert_eq!(words, [Word::Pass, Word::Warn, Word::Error]);
    }
}
