//! Entries and findings: each object has one entry, which lists all of its findings.

use std::fmt::Write as _;

use super::place::{Place, Tree};
use super::{once, visible};
use crate::cli::backups::Unprotected;
use crate::cli::report::{Failure, Source};
use crate::judge::{Decision, Verdict};
use crate::object::on_one_line;
use crate::policy::{Enforcement, Violation};
use crate::yaml::{Position, Positions};

/// Result for one object or one unreadable input.
#[derive(Debug, Clone)]
pub struct Entry {
    /// Location of the start of the object.
    pub place: Place,
    /// Display name, such as `PodChaos payments/kill-half`. Empty if the entry is about a whole
    /// input.
    pub name: String,
    /// Outcome for the object.
    pub ending: Ending,
    /// Full explanation, as printed to a terminal.
    pub text: String,
    /// Problems found in the object.
    pub findings: Vec<Finding>,
}

/// Outcome of an entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Ending {
    /// Passed. Holds the label to display.
    Fine(&'static str),
    /// Failed, so the command exits with code 1. Holds the label to display.
    Wrong(&'static str),
    /// The input could not be read.
    Unread,
    /// Skipped without being judged. Holds the reason.
    LeftAside(String),
}

/// Severity of a finding, ordered from lowest to highest. Reports list the highest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// Informational.
    Note,
    /// Needs attention.
    Warning,
    /// Fails the object or the command.
    Error,
}

/// A single problem.
#[derive(Debug, Clone)]
pub struct Finding {
    /// Machine-readable reason.
    pub reason: String,
    /// Reason under which the finding is documented. Equals `reason` unless a rule sets a custom
    /// one.
    pub explained: &'static str,
    /// Severity.
    pub weight: Weight,
    /// Location of the offending field.
    pub place: Place,
    /// One-sentence description, followed by separate lines for the remedy and the policy.
    pub message: String,
    /// The policy, limit and field concerned. Stable when values in the message change.
    pub source: String,
    /// Name of the Exemption that lifts the finding, if any. A lifted finding does not count.
    pub lifted_by: Option<String>,
}

impl Ending {
    /// Returns the label to display.
    #[must_use]
    pub fn word(&self) -> &'static str {
        match self {
            Self::Fine(word) | Self::Wrong(word) => word,
            Self::Unread => "unreadable",
            Self::LeftAside(_) => "not judged",
        }
    }
}

impl Entry {
    /// Creates an entry whose text consists of the messages of its findings.
    #[must_use]
    pub fn found(place: Place, name: &str, ending: Ending, findings: Vec<Finding>) -> Self {
        let text: Vec<&str> = findings.iter().map(|it| it.message.as_str()).collect();
        Self {
            place,
            name: on_one_line(name),
            ending,
            text: text.join("\n"),
            findings,
        }
    }

    /// Whether the input could be read.
    #[must_use]
    pub fn is_read(&self) -> bool {
        self.ending != Ending::Unread
    }

    /// Returns the distinct reasons of the findings that no Exemption lifts.
    #[must_use]
    pub fn reasons(&self) -> Vec<&str> {
        let counting = self.findings.iter().filter(|it| it.lifted_by.is_none());
        once(counting.map(|it| it.reason.as_str()))
    }

    /// Returns the highest severity among the findings that no Exemption lifts.
    #[must_use]
    pub fn weight(&self) -> Option<Weight> {
        let counting = self.findings.iter().filter(|it| it.lifted_by.is_none());
        counting.map(|it| it.weight).max()
    }

    /// Creates an entry from a verdict. Findings are located with `positions`, if available.
    #[must_use]
    pub fn judged(
        tree: &Tree,
        (source, positions): (&Source, Option<&Positions>),
        verdict: &Verdict,
    ) -> Self {
        // For a recorded AdmissionReview, field paths are relative to the object inside it.
        let positions = positions.map(|it| it.below("request.object").unwrap_or(it));
        let place = |field: &str| {
            let begins = Position {
                line: source.line,
                column: 1,
            };
            let found = positions.filter(|_| !field.is_empty());
            tree.place(&source.file, found.map_or(begins, |it| it.locate(field)))
        };
        let violations = verdict.violations.iter();
        let ending = match (verdict.passed, verdict.decision) {
            (Some(why), _) => Ending::LeftAside(why.to_owned()),
            (None, Decision::Allow) => Ending::Fine("allowed"),
            (None, Decision::Warn) => Ending::Fine("allowed, with warnings"),
            (None, Decision::Deny) => Ending::Wrong("denied"),
        };
        Self {
            place: place(""),
            name: visible(&verdict.subject.to_string()),
            text: said(verdict),
            ending,
            findings: violations
                .map(|it| Finding::of(it, place(&it.field)))
                .collect(),
        }
    }

    /// Creates an entry for an input that could not be read.
    #[must_use]
    pub fn unread(tree: &Tree, failure: &Failure) -> Self {
        let position = Position {
            line: failure.line,
            column: failure.column,
        };
        let place = tree.place(&failure.file, position);
        let (word, message) = ("InputUnreadable", &failure.message);
        let finding = Finding::new(word, Weight::Error, place.clone(), message);
        Self::found(place, "", Ending::Unread, vec![finding])
    }

    /// Creates an entry for a skipped document.
    #[must_use]
    pub fn skipped(tree: &Tree, source: &Source, why: &str) -> Self {
        let ending = Ending::LeftAside(why.to_owned());
        Self::found(tree.start(source), "", ending, Vec::new())
    }

    /// Adds the finding that this database has no backups.
    #[must_use]
    pub fn without_backups(mut self, found: &Unprotected) -> Self {
        let place = self.place.clone();
        let finding = Finding::new("NoBackups", Weight::Warning, place, &found.sentence());
        self.text = format!("{} has {}", self.name, finding.message);
        self.findings.push(finding);
        self
    }
}

impl Finding {
    /// Creates a finding that is not a policy violation.
    #[must_use]
    pub fn new(word: &'static str, weight: Weight, place: Place, message: &str) -> Self {
        Self {
            reason: word.to_owned(),
            explained: word,
            weight,
            place,
            message: visible(message),
            source: String::new(),
            lifted_by: None,
        }
    }

    fn of(violation: &Violation, place: Place) -> Self {
        let Violation { field, remedy, .. } = violation;
        let mut message = violation.message.clone();
        let advice = match (field.is_empty(), remedy.is_empty()) {
            (true, true) => String::new(),
            (true, false) => remedy.clone(),
            (false, true) => format!("at {field}"),
            (false, false) => format!("at {field}; {remedy}"),
        };
        let policy = if violation.policy.is_empty() {
            String::new()
        } else {
            violation.source()
        };
        for line in [advice, policy.clone()] {
            if !line.is_empty() {
                let _ = write!(message, "\n{line}");
            }
        }
        Self {
            reason: violation.word().to_owned(),
            explained: violation.reason.name(),
            weight: match violation.enforcement {
                Enforcement::Audit => Weight::Note,
                Enforcement::Warn => Weight::Warning,
                Enforcement::Deny => Weight::Error,
            },
            place,
            message: visible(&message),
            source: format!("{policy} {field}"),
            lifted_by: violation.exempted_by.clone(),
        }
    }
}

/// Renders a verdict as for a terminal, without colors. Empty if the object was not judged.
fn said(verdict: &Verdict) -> String {
    if verdict.passed.is_some() {
        return String::new();
    }
    let mut text = verdict.explain();
    for warning in &verdict.warnings {
        let _ = write!(text, "\n  warning: {warning}");
    }
    visible(text.trim_end())
}
