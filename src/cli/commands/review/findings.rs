//! Converts a `review` report to findings for CI systems: one entry per object, with any change
//! located at the limit or rule that causes it, and one per ineffective limit, rule or Exemption of
//! the new version.

use super::report::{ChangeKind, ObjectChange, ReviewReport};
use super::text::{
    change_label, counts, describe_idle, describe_shadowing, diff_violations, reasons,
};
use super::version::PolicyVersion;
use crate::base::source::SourceLocation;
use crate::cli::report::formats::location::{FileLocation, RepoRoot};
use crate::cli::report::formats::{EntryStatus, Finding, Findings, ReportEntry, Severity};

/// Converts a report to findings, located in the new version `after`. `fails` selects the changes
/// that fail the command.
#[must_use]
pub(crate) fn from_report(
    report: &ReviewReport,
    after: &PolicyVersion,
    fails: impl Fn(ChangeKind) -> bool,
) -> Findings {
    let repo = RepoRoot::discover();
    let changes = report.changes.iter();
    let changes = changes.map(|it| change_entry(it, fails(it.change), &repo, after));
    let same = report.same.iter().map(|(source, object)| {
        let status = EntryStatus::Fine("unchanged");
        ReportEntry::from_findings(repo.start(source), &object.to_string(), status, Vec::new())
    });
    let skipped = report.skipped.iter();
    let skipped = skipped.map(|it| ReportEntry::skipped(&repo, it, "not a Kubernetes object"));
    let failures = report.failures.iter().map(|it| ReportEntry::from_failure(&repo, it));
    let judged = changes.chain(same).chain(skipped).chain(failures);
    let mut entries: Vec<ReportEntry> = judged.chain(ineffective_entries(report, &repo)).collect();
    entries.sort_by(|a, b| a.place.cmp(&b.place));
    Findings {
        command: "firebreak review",
        entries,
        counts: counts(report),
        remarks: vec![format!("{} to {}", report.from, report.to)],
        docs: None,
    }
}

fn change_entry(
    change: &ObjectChange,
    fails: bool,
    repo: &RepoRoot,
    after: &PolicyVersion,
) -> ReportEntry {
    let reason = match change.change {
        ChangeKind::Denied => "NewlyDenied",
        ChangeKind::Allowed => "NewlyAllowed",
        ChangeKind::Reasons => "OtherReasons",
    };
    let (severity, status) = match (fails, change.change) {
        (true, _) => (Severity::Error, EntryStatus::Wrong(change_label(change))),
        (false, ChangeKind::Denied | ChangeKind::Allowed) => {
            (Severity::Warning, EntryStatus::Fine(change_label(change)))
        }
        (false, ChangeKind::Reasons) => (Severity::Note, EntryStatus::Fine(change_label(change))),
    };
    let lines = [change_label(change).to_owned()].into_iter().chain(reasons(change));
    let message = lines.collect::<Vec<_>>().join("\n");
    let start = repo.start(&change.source);
    let location = locate_cause(change, repo, after).unwrap_or_else(|| start.clone());
    let finding = Finding::new(reason, severity, location, &message);
    ReportEntry::from_findings(start, &change.object.to_string(), status, vec![finding])
}

/// Locates the limit or rule that causes a change: the first that is newly violated or no longer
/// violated. Returns `None` if its policy is not in the new version.
fn locate_cause(
    change: &ObjectChange,
    repo: &RepoRoot,
    after: &PolicyVersion,
) -> Option<FileLocation> {
    let sign = match change.change {
        ChangeKind::Denied | ChangeKind::Reasons => '+',
        ChangeKind::Allowed => '-',
    };
    let mut differing = diff_violations(&change.before, &change.after);
    let (_, violation) = differing.find(|(it, _)| *it == sign)?;
    let (file, position) = after.locate(&violation.policy, &violation.limit)?;
    Some(repo.locate(file, position))
}

/// Returns an entry for each ineffective limit, rule and Exemption of the new version.
fn ineffective_entries<'a>(
    report: &'a ReviewReport,
    repo: &'a RepoRoot,
) -> impl Iterator<Item = ReportEntry> + 'a {
    let unused = report.unused.iter().map(move |it| {
        let name = format!("{} of policy {}", it.clause, it.policy);
        note_entry(repo, &it.source, &name, "LimitUnused", "not violated by any object")
    });
    let shadowed = report.shadowed.iter().map(move |it| {
        let name = format!("{} of policy {}", it.clause, it.policy);
        let others = describe_shadowing(it.denied, &it.beside);
        note_entry(repo, &it.source, &name, "LimitShadowed", &others)
    });
    let exemptions = report.exemptions.iter().map(move |it| {
        let name = format!("Exemption {}", it.name);
        note_entry(repo, &it.source, &name, "ExemptionIdle", &describe_idle(it))
    });
    unused.chain(shadowed).chain(exemptions)
}

fn note_entry(
    repo: &RepoRoot,
    source: &SourceLocation,
    name: &str,
    reason: &'static str,
    message: &str,
) -> ReportEntry {
    let location = repo.start(source);
    let finding = Finding::new(reason, Severity::Note, location.clone(), message);
    ReportEntry::from_findings(location, name, EntryStatus::Fine("ineffective"), vec![finding])
}
