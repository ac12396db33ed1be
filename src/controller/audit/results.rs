//! What an audit says of one object: a result for each limit that is not kept, and one for each policy that is.

use std::collections::BTreeSet;

use super::judged::Judged;
use crate::policy::{Enforcement, Reason, Violation};
use crate::webhook::backup::Backed;

/// Under which name it is said whether a database has backups.
const BACKUPS: &str = "backups";
/// Who says what no policy has to.
const OURSELVES: &str = "firebreak";
/// What could not be judged, as against what was and is not kept.
const UNTOLD: [Reason; 3] = [
    Reason::InventoryUnavailable,
    Reason::PolicyInvalid,
    Reason::RuleFailed,
];

/// How a policy's word on an object ends, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Word {
    /// It would be denied.
    Fail,
    /// It could not be judged.
    Error,
    /// Somebody should look.
    Warn,
    /// An exemption lifts what is not kept.
    Skip,
    /// It is kept.
    Pass,
}

/// What one policy says of one object.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct PolicyResult {
    /// How it ends.
    pub word: Word,
    /// The policy.
    pub policy: String,
    /// The limit or rule in it; empty where all of them are kept.
    pub limit: String,
    /// Why, the word for machines; empty where it is kept.
    pub reason: String,
    /// The same, a sentence.
    pub message: String,
    /// The exemption that lifts it, if one does.
    pub lifted_by: Option<String>,
}

impl Word {
    /// Each of them, the worst first.
    pub const ALL: [Self; 5] = [Self::Fail, Self::Error, Self::Warn, Self::Skip, Self::Pass];

    /// The word itself, as reports spell it.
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

/// What is said of an object, the worst first. Nothing is, where no policy has a say in it.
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
        message: "it keeps every limit and rule".to_owned(),
        lifted_by: None,
    });
    let mut all: Vec<PolicyResult> = violations.iter().map(result).chain(kept).collect();
    all.sort();
    all.dedup();
    all
}

/// What is said of a database: why it has no backups, where it has none.
#[must_use]
pub fn of_backups(backed: &Backed) -> PolicyResult {
    let (word, reason, message) = match backed {
        Backed::Yes => (Word::Pass, "", "backups of it are made".to_owned()),
        Backed::No(why) => (Word::Warn, "NoBackups", format!("it has no backups: {why}")),
        Backed::Unknown(why) => (
            Word::Error,
            Reason::BackupUnknown.name(),
            format!("whether it has backups is not known: {why}"),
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
        let why = || "of this".to_owned();
        let each = [Backed::Yes, Backed::No(why()), Backed::Unknown(why())];
        let words = each.map(|backed| of_backups(&backed).word);
        assert_eq!(words, [Word::Pass, Word::Warn, Word::Error]);
    }
}
