//! Converts a `test` report to findings for CI systems: one entry per test, and one per limit or
//! rule that no test violates.

use super::coverage::UncoveredClause;
use super::report::{TestReport, TestResult, coverage_summary};
use crate::cli::report::formats::location::RepoRoot;
use crate::cli::report::formats::{EntryStatus, Finding, Findings, ReportEntry, Severity};

/// Converts a report to findings.
#[must_use]
pub(crate) fn from_report(report: &TestReport) -> Findings {
    let repo = RepoRoot::discover();
    let results = report.results.iter().map(|it| test_entry(it, &repo));
    let skip_reason = "tests backups, not policies";
    let skipped = report.skipped.iter();
    let skipped = skipped.map(|it| ReportEntry::skipped(&repo, it, skip_reason));
    let failures = report.failures.iter().map(|it| ReportEntry::from_failure(&repo, it));
    let coverage = report.coverage.iter();
    let untested = coverage.clone().flat_map(|coverage| {
        let below_minimum = coverage.unmet_minimum().is_some();
        let missing = coverage.missing.iter();
        missing.map(move |it| (it, below_minimum))
    });
    let untested =
        untested.map(|(it, below_minimum)| self::untested_entry(it, below_minimum, &repo));
    let entries = results.chain(skipped).chain(failures).chain(untested);
    let mut entries: Vec<ReportEntry> = entries.collect();
    entries.sort_by(|a, b| a.place.cmp(&b.place));
    Findings {
        command: "firebreak test",
        entries,
        counts: report.counts(),
        remarks: coverage.map(coverage_summary).collect(),
        docs: None,
    }
}

fn test_entry(result: &TestResult, repo: &RepoRoot) -> ReportEntry {
    let location = repo.start(&result.source);
    let failed = result.outcome == "failed";
    let status =
        if failed { EntryStatus::Wrong(result.outcome) } else { EntryStatus::Fine(result.outcome) };
    let finding = failed.then(|| {
        let difference = result.difference.join("\n");
        let message = format!("actual verdict (+) differs from expected (-):\n{difference}");
        Finding::new("TestFailed", Severity::Error, location.clone(), &message)
    });
    ReportEntry::from_findings(
        location.clone(),
        &result.name,
        status,
        finding.into_iter().collect(),
    )
}

/// Builds the entry for a limit or rule that no test violates. It is an error if coverage is
/// `below_minimum`.
fn untested_entry(missing: &UncoveredClause, below_minimum: bool, repo: &RepoRoot) -> ReportEntry {
    let location = repo.start(&missing.source);
    let name = missing.name();
    let reason = missing.reason();
    let (severity, status) = if below_minimum {
        (Severity::Error, EntryStatus::Wrong("untested"))
    } else {
        (Severity::Note, EntryStatus::LeftAside(reason.to_owned()))
    };
    let finding = Finding::new("LimitUntested", severity, location.clone(), reason);
    ReportEntry::from_findings(location, &name, status, vec![finding])
}
