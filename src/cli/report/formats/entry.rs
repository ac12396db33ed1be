//! Entries and findings: each object has one entry, which lists all of its findings.

use std::fmt::Write as _;

use super::location::{FileLocation, RepoRoot};
use super::unique;
use crate::base::advice::{Command, Destination};
use crate::base::object::escape_invisible;
use crate::base::object::escape_to_one_line;
use crate::base::source::SourceLocation;
use crate::base::yaml::{Position, Positions};
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::repository::unrendered::Unrendered;
use crate::cli::report::backup_defaults::UnprotectedDatabase;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::judge::{Pass, PassKind, exempt_in_cluster};
use crate::guard::policy::{Enforcement, Violation};

/// Result for one object or one unreadable input.
#[derive(Debug, Clone)]
pub(crate) struct ReportEntry {
    /// Location of the start of the object.
    pub(crate) place: FileLocation,
    /// Display name, such as `PodChaos payments/kill-half`. Empty if the entry is about a whole
    /// input.
    pub(crate) name: String,
    /// Outcome for the object.
    pub(crate) ending: EntryStatus,
    /// Full explanation, as printed to a terminal.
    pub(crate) text: String,
    /// Problems found in the object.
    pub(crate) findings: Vec<Finding>,
}

/// Outcome of an entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum EntryStatus {
    /// Passed. Holds the label to display.
    Fine(&'static str),
    /// Failed, so the command exits with code 1. Holds the label to display.
    Wrong(&'static str),
    /// The input could not be read.
    Unread,
    /// Skipped without being judged. Holds the reason.
    LeftAside(String),
    /// No policy was asked about the object.
    Passed(Pass),
}

/// Severity of a finding, ordered from lowest to highest. Reports list the highest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Severity {
    /// Informational.
    Note,
    /// Needs attention.
    Warning,
    /// Fails the object or the command.
    Error,
}

/// A single problem.
#[derive(Debug, Clone)]
pub(crate) struct Finding {
    /// Machine-readable reason.
    pub(crate) reason: String,
    /// Reason under which the finding is documented. Equals `reason` unless a rule sets a custom
    /// one.
    pub(crate) explained: &'static str,
    /// Severity.
    pub(crate) weight: Severity,
    /// Location of the offending field.
    pub(crate) place: FileLocation,
    /// One-sentence description, followed by separate lines for the remedy and the policy.
    pub(crate) message: String,
    /// The policy, limit and field concerned. Stable when values in the message change.
    pub(crate) source: String,
    /// Name of the Exemption that lifts the finding, if any. A lifted finding does not count.
    pub(crate) lifted_by: Option<String>,
}

impl EntryStatus {
    /// Returns the label to display.
    #[must_use]
    pub(crate) fn label(&self) -> &'static str {
        match self {
            Self::Fine(label) | Self::Wrong(label) => label,
            Self::Unread => "unreadable",
            Self::LeftAside(_) => PassKind::NotChecked.label(),
            Self::Passed(pass) => pass.kind.label(),
        }
    }
}

impl ReportEntry {
    /// Creates an entry whose text consists of the messages of its findings.
    #[must_use]
    pub(crate) fn from_findings(
        location: FileLocation,
        name: &str,
        status: EntryStatus,
        findings: Vec<Finding>,
    ) -> Self {
        let text: Vec<&str> = findings.iter().map(|it| it.message.as_str()).collect();
        Self {
            place: location,
            name: escape_to_one_line(name),
            ending: status,
            text: text.join("\n"),
            findings,
        }
    }

    /// Whether the input could be read.
    #[must_use]
    pub(crate) fn is_readable(&self) -> bool {
        self.ending != EntryStatus::Unread
    }

    /// Returns the distinct reasons of the findings that no Exemption lifts.
    #[must_use]
    pub(crate) fn reasons(&self) -> Vec<&str> {
        let unexempted = self.findings.iter().filter(|it| it.lifted_by.is_none());
        unique(unexempted.map(|it| it.reason.as_str()))
    }

    /// Returns the highest severity among the findings that no Exemption lifts.
    #[must_use]
    pub(crate) fn max_severity(&self) -> Option<Severity> {
        let unexempted = self.findings.iter().filter(|it| it.lifted_by.is_none());
        unexempted.map(|it| it.weight).max()
    }

    /// Creates an entry from a verdict. Findings are located with `positions`, if available.
    #[must_use]
    pub(crate) fn from_verdict(
        repo: &RepoRoot,
        source: &SourceLocation,
        positions: Option<&Positions>,
        verdict: &Verdict,
        destination: &Destination,
    ) -> Self {
        // For a recorded AdmissionReview, field paths are relative to the object inside it.
        let positions = positions.map(|it| it.below("request.object").unwrap_or(it));
        let locate = |field: &str| {
            let start = Position { line: source.line, column: 1 };
            let field_positions = positions.filter(|_| !field.is_empty());
            repo.locate(&source.file, field_positions.map_or(start, |it| it.locate(field)))
        };
        let violations = verdict.violations.iter();
        let status = match (verdict.decision, verdict.passed, &verdict.gap) {
            (Decision::Deny, ..) => EntryStatus::Wrong("denied"),
            (_, Some(pass), _) => EntryStatus::Passed(pass),
            (_, None, Some(gap)) => EntryStatus::Fine(gap.label()),
            (Decision::Allow, None, None) => EntryStatus::Fine("allowed"),
            (Decision::Warn, None, None) => EntryStatus::Fine("allowed, with warnings"),
        };
        Self {
            place: locate(""),
            name: escape_invisible(&verdict.subject.to_string()),
            text: verdict_text(verdict, &exempt_in_cluster(), destination),
            ending: status,
            findings: violations
                .map(|it| Finding::from_violation(it, locate(&it.field), destination))
                .collect(),
        }
    }

    /// Creates an entry for an input that could not be read.
    #[must_use]
    pub(crate) fn from_failure(repo: &RepoRoot, failure: &InputFailure) -> Self {
        let position = Position { line: failure.line, column: failure.column };
        let location = repo.locate(&failure.file, position);
        let reason = "InputUnreadable";
        let message = &failure.message;
        let finding = Finding::new(reason, Severity::Error, location.clone(), message);
        Self::from_findings(location, "", EntryStatus::Unread, vec![finding])
    }

    /// Creates an entry for an input that could not be rendered, and shows no sign of chaos.
    pub(crate) fn unrendered(repo: &RepoRoot, input: &Unrendered) -> Self {
        let location = repo.locate(&input.file, Position { line: 1, column: 1 });
        let message = input.problem.to_string();
        let finding = Finding::new("NotRendered", Severity::Warning, location.clone(), &message);
        Self::from_findings(location, "", EntryStatus::LeftAside(message), vec![finding])
    }

    /// Creates an entry for a skipped document.
    #[must_use]
    pub(crate) fn skipped(repo: &RepoRoot, source: &SourceLocation, reason: &str) -> Self {
        let status = EntryStatus::LeftAside(reason.to_owned());
        Self::from_findings(repo.start(source), "", status, Vec::new())
    }

    /// Adds the finding that this database has no backups.
    #[must_use]
    pub(crate) fn without_backups(mut self, unprotected: &UnprotectedDatabase) -> Self {
        let location = self.place.clone();
        let finding =
            Finding::new("NoBackups", Severity::Warning, location, &unprotected.message());
        let line = format!("{} has {}", self.name, finding.message);
        self.text = if self.findings.is_empty() { line } else { format!("{}\n{line}", self.text) };
        self.findings.push(finding);
        self
    }
}

impl Finding {
    /// Creates a finding that is not a policy violation.
    #[must_use]
    pub(crate) fn new(
        reason: &'static str,
        severity: Severity,
        location: FileLocation,
        message: &str,
    ) -> Self {
        Self {
            reason: reason.to_owned(),
            explained: reason,
            weight: severity,
            place: location,
            message: escape_invisible(message),
            source: String::new(),
            lifted_by: None,
        }
    }

    fn from_violation(
        violation: &Violation,
        location: FileLocation,
        destination: &Destination,
    ) -> Self {
        let Violation { field, remedy, .. } = violation;
        let remedy = remedy.text(destination);
        let mut message = violation.message.clone();
        let advice = match (field.is_empty(), remedy.is_empty()) {
            (true, true) => String::new(),
            (true, false) => remedy,
            (false, true) => format!("at {field}"),
            (false, false) => format!("at {field}; {remedy}"),
        };
        let policy = if violation.policy.is_empty() { String::new() } else { violation.source() };
        for line in [advice, violation.label().unwrap_or_default()] {
            if !line.is_empty() {
                let _ = write!(message, "\n{line}");
            }
        }
        Self {
            reason: violation.reason_name().to_owned(),
            explained: violation.reason.name(),
            weight: match violation.enforcement {
                Enforcement::Audit => Severity::Note,
                Enforcement::Warn => Severity::Warning,
                Enforcement::Deny => Severity::Error,
            },
            place: location,
            message: escape_invisible(&message),
            source: format!("{policy} {field}"),
            lifted_by: violation.exempted_by.clone(),
        }
    }
}

/// Renders a verdict as for a terminal, without colors. Empty if the object was not judged.
pub(crate) fn verdict_text(
    verdict: &Verdict,
    exempt: &Command,
    destination: &Destination,
) -> String {
    if verdict.passed.is_some() {
        return String::new();
    }
    let mut text = verdict.explain_with(exempt, destination);
    for warning in verdict.short_warnings(destination) {
        let _ = write!(text, "\n  warning: {warning}");
    }
    escape_invisible(text.trim_end())
}
