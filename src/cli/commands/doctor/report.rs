//! The findings of `doctor`, and their text and JSON forms.

use std::fmt::Write as _;

use serde::Serialize;

use super::protection::Protection;
use crate::base::object::escape_to_one_line;
use crate::cli::report::VERSION;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::style::Paint;

/// The text format shows this many details of a finding. JSON has all of them.
const MAX_SHOWN_DETAILS: usize = 8;

/// Subject of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub(super) enum Check {
    Webhook,
    Certificate,
    Cluster,
    Policies,
    Teams,
    Databases,
    Backups,
    Tools,
    Operators,
    Permissions,
    Stops,
    Runs,
    Probes,
    Memory,
    Confinement,
    Deletions,
    Data,
    Overrides,
    Rollback,
}

/// Result of a check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub(super) enum Status {
    Ok,
    /// An optional feature is off, or there is nothing to check.
    Note,
    /// firebreak works, but does less than its user may expect.
    Warning,
    /// A request that the check needs was forbidden or failed.
    NotVerified,
    Problem,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(super) struct Finding {
    pub(super) check: Check,
    pub(super) status: Status,
    pub(super) message: String,
    pub(super) details: Vec<String>,
    pub(super) fix: Option<String>,
}

impl Check {
    /// JSON keeps the released name of the check of the guard on pods.
    pub(super) fn heading(self) -> String {
        if self == Self::Deletions { "Pods".to_owned() } else { format!("{self:?}") }
    }

    pub(super) fn finding(self, status: Status, message: impl Into<String>) -> Finding {
        Finding { check: self, status, message: message.into(), details: Vec::new(), fix: None }
    }

    /// Returns the finding of a check whose request failed with `error`.
    pub(super) fn not_verified(self, message: &str, error: &str, permission: &str) -> Finding {
        self.finding(Status::NotVerified, message)
            .details([error.to_owned()])
            .fix(format!("run this command again as a user who may {permission}"))
    }
}

impl Finding {
    pub(super) fn details(mut self, details: impl IntoIterator<Item = String>) -> Self {
        self.details.extend(details);
        self
    }

    pub(super) fn fix(mut self, fix: impl Into<String>) -> Self {
        self.fix = Some(fix.into());
        self
    }
}

/// Output of `doctor --format json`.
#[derive(Debug, Serialize)]
pub(super) struct DoctorReport {
    version: &'static str,
    /// Namespace of the installation.
    namespace: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    protection: Option<Protection>,
    findings: Vec<Finding>,
    summary: DoctorSummary,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct DoctorSummary {
    problems: usize,
    warnings: usize,
    not_verified: usize,
}

impl DoctorReport {
    pub(super) fn new(
        namespace: String,
        protection: Option<Protection>,
        findings: Vec<Finding>,
    ) -> Self {
        let count = |status| findings.iter().filter(|it| it.status == status).count();
        let summary = DoctorSummary {
            problems: count(Status::Problem),
            warnings: count(Status::Warning),
            not_verified: count(Status::NotVerified),
        };
        Self { version: VERSION, namespace, protection, findings, summary }
    }

    /// Returns the outcome. A check that failed to run does not count as passed.
    pub(super) fn outcome(&self) -> Outcome {
        match (self.summary.problems, self.summary.not_verified) {
            (1.., _) => Outcome::Denied,
            (0, 1..) => Outcome::Failed,
            (0, 0) => Outcome::Fine,
        }
    }

    pub(super) fn text(&self) -> String {
        let mut text = self.protection.as_ref().map(ToString::to_string).unwrap_or_default();
        let mut heading = None;
        for finding in &self.findings {
            if heading.replace(finding.check) != Some(finding.check) {
                let _ = writeln!(text, "{}", finding.check.heading());
            }
            let message = escape_to_one_line(&finding.message);
            let _ = writeln!(text, "  {}  {message}", label(finding.status));
            let (shown, hidden) =
                finding.details.split_at(finding.details.len().min(MAX_SHOWN_DETAILS));
            let more = (!hidden.is_empty()).then(|| format!("and {} more", hidden.len()));
            let fix = finding.fix.as_ref().map(|it| format!("fix: {it}"));
            for line in shown.iter().chain(&more).chain(&fix) {
                let _ = writeln!(text, "{:18}{}", "", escape_to_one_line(line));
            }
        }
        let _ = writeln!(
            text,
            "\n{}, {}, {} not verified",
            counted(self.summary.problems, "problem"),
            counted(self.summary.warnings, "warning"),
            self.summary.not_verified
        );
        text
    }
}

fn label(status: Status) -> String {
    match status {
        Status::Ok => "ok          ".to_owned(),
        Status::Note => "note        ".to_owned(),
        Status::Warning => Paint::warning("warning     "),
        Status::NotVerified => Paint::warning("not verified"),
        Status::Problem => Paint::failure("problem     "),
    }
}

/// Formats a count with its noun, such as `2 databases`.
pub(super) fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(statuses: &[Status]) -> DoctorReport {
        let findings = statuses.iter().map(|it| Check::Runs.finding(*it, "message"));
        DoctorReport::new(String::new(), None, findings.collect())
    }

    #[test]
    fn only_problems_and_unverified_checks_fail() {
        let harmless = [Status::Ok, Status::Note, Status::Warning];
        assert_eq!(report(&harmless).outcome(), Outcome::Fine);
        assert_eq!(report(&[Status::NotVerified]).outcome(), Outcome::Failed);
        let both = [Status::NotVerified, Status::Problem];
        assert_eq!(report(&both).outcome(), Outcome::Denied);
    }

    #[test]
    fn text_shortens_details_and_lets_no_message_forge_a_line() {
        let finding = Check::Runs.finding(Status::Note, "off\n  ok  forged");
        let finding = finding.details((0..11).map(|it| it.to_string())).fix("enable");
        let text = DoctorReport::new(String::new(), None, vec![finding]).text();
        let lines: Vec<&str> = text.lines().map(str::trim).collect();
        assert!(lines[1].ends_with("forged"), "{text}");
        assert_eq!(lines[9..12], ["7", "and 3 more", "fix: enable"]);
    }
}
