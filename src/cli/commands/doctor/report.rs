//! The findings of `doctor`, and their text and JSON forms.

use std::fmt::Write as _;

use serde::Serialize;

use super::protection::Protection;
use crate::base::advice::{Advice, Destination};
use crate::base::object::escape_to_one_line;
use crate::cli::report::VERSION;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::style::Paint;

/// The text format shows this many details of a finding. JSON has all of them.
const MAX_SHOWN_DETAILS: usize = 8;

/// Subject of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub(super) enum Check {
    Guards,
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
    Ports,
    Deletions,
    Data,
    Overrides,
    Upgrade,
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
pub(super) struct Finding<Fix = Advice> {
    pub(super) check: Check,
    pub(super) status: Status,
    pub(super) message: String,
    pub(super) details: Vec<String>,
    pub(super) fix: Option<Fix>,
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

    pub(super) fn fix(mut self, fix: impl Into<Advice>) -> Self {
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
    findings: Vec<Finding<String>>,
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
        destination: &Destination,
    ) -> Self {
        let count = |status| findings.iter().filter(|it| it.status == status).count();
        let summary = DoctorSummary {
            problems: count(Status::Problem),
            warnings: count(Status::Warning),
            not_verified: count(Status::NotVerified),
        };

        let render = |Finding { check, status, message, details, fix }: Finding| Finding {
            check,
            status,
            message,
            details,
            fix: fix.map(|fix| fix.sentence(destination)),
        };
        let findings = findings.into_iter().map(render).collect();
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

    /// Without `is_verbose`, only the findings that need attention are shown in full.
    pub(super) fn text(&self, is_verbose: bool) -> String {
        let mut text = self.protection.as_ref().map(ToString::to_string).unwrap_or_default();
        let mut heading = None;
        let is_shown = |finding: &&Finding<String>| {
            is_verbose || ![Status::Ok, Status::Note].contains(&finding.status)
        };
        for finding in self.findings.iter().filter(is_shown) {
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
        if !is_verbose {
            text.push_str(&self.summary_of_others());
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

    /// Returns one line for the notes of each check, and one for all checks that are ok.
    fn summary_of_others(&self) -> String {
        let mut checks: Vec<Check> = Vec::new();
        for finding in &self.findings {
            if !checks.contains(&finding.check) {
                checks.push(finding.check);
            }
        }
        let mut text = "Other checks, which --verbose shows in full\n".to_owned();
        let mut passed = Vec::new();
        for check in checks {
            let findings = || self.findings.iter().filter(|finding| finding.check == check);
            let notes: Vec<&Finding<String>> =
                findings().filter(|finding| finding.status == Status::Note).collect();
            if let [first, others @ ..] = notes.as_slice() {
                let more = if others.is_empty() {
                    String::new()
                } else {
                    format!(" (and {} more)", others.len())
                };
                let _ = writeln!(
                    text,
                    "  {}  {}{more}",
                    label(Status::Note),
                    escape_to_one_line(&first.message)
                );
            } else if findings().all(|finding| finding.status == Status::Ok) {
                passed.push(check.heading());
            }
        }
        if !passed.is_empty() {
            let _ = writeln!(text, "  {}  {}", label(Status::Ok), passed.join(", "));
        }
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
        DoctorReport::new(String::new(), None, findings.collect(), Destination::CURRENT)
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
    fn short_text_does_not_grow_with_the_databases_and_calls_no_check_ok_that_has_a_warning() {
        let mut findings = vec![Check::Databases.finding(Status::Ok, "healthy"); 50];
        findings.extend(vec![Check::Backups.finding(Status::Note, "no backup").fix("add one"); 50]);
        let text = |findings: &[Finding]| {
            DoctorReport::new(String::new(), None, findings.to_vec(), Destination::CURRENT)
                .text(false)
        };
        let short = text(&findings);
        assert!(short.lines().count() == 5 && short.contains("no backup (and 49 more)"), "{short}");
        assert!(short.contains("ok            Databases"), "{short}");
        findings.push(Check::Databases.finding(Status::Warning, "paused").fix("resume it"));
        let warned = text(&findings);
        assert!(warned.contains("fix: resume it") && !warned.contains("ok   "), "{warned}");
    }

    #[test]
    fn text_shortens_details_and_lets_no_message_forge_a_line() {
        let finding = Check::Runs.finding(Status::Note, "off\n  ok  forged");
        let finding = finding.details((0..11).map(|it| it.to_string())).fix("enable");
        let text =
            DoctorReport::new(String::new(), None, vec![finding], Destination::CURRENT).text(true);
        let lines: Vec<&str> = text.lines().map(str::trim).collect();
        assert!(lines[1].ends_with("forged"), "{text}");
        assert_eq!(lines[9..12], ["7", "and 3 more", "fix: enable"]);
    }
}
