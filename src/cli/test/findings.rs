//! Converts a `test` report to findings for CI systems: one entry per test, and one per limit or
//! rule that no test violates.

use super::coverage::Missing;
use super::report::{TestReport, TestResult, covered};
use crate::cli::formats::place::Tree;
use crate::cli::formats::{Ending, Entry, Finding, Findings, Weight};

/// Converts a report to findings.
#[must_use]
pub fn of(report: &TestReport) -> Findings {
    let tree = Tree::here();
    let results = report.results.iter().map(|it| tested(it, &tree));
    let about = "tests backups, not policies";
    let skipped = report.skipped.iter();
    let skipped = skipped.map(|it| Entry::skipped(&tree, it, about));
    let failures = report.failures.iter().map(|it| Entry::unread(&tree, it));
    let coverage = report.coverage.iter();
    let untested = coverage.clone().flat_map(|coverage| {
        let short = coverage.short_of().is_some();
        let missing = coverage.missing.iter();
        missing.map(move |it| (it, short))
    });
    let untested = untested.map(|(it, short)| self::untested(it, short, &tree));
    let entries = results.chain(skipped).chain(failures).chain(untested);
    let mut entries: Vec<Entry> = entries.collect();
    entries.sort_by(|a, b| a.place.cmp(&b.place));
    Findings {
        command: "firebreak test",
        entries,
        counts: report.counts(),
        remarks: coverage.map(covered).collect(),
        docs: None,
    }
}

fn tested(result: &TestResult, tree: &Tree) -> Entry {
    let place = tree.start(&result.source);
    let failed = result.outcome == "failed";
    let ending = if failed {
        Ending::Wrong(result.outcome)
    } else {
        Ending::Fine(result.outcome)
    };
    let finding = failed.then(|| {
        let difference = result.difference.join("\n");
        let message = format!("actual verdict (+) differs from expected (-):\n{difference}");
        Finding::new("TestFailed", Weight::Error, place.clone(), &message)
    });
    Entry::found(
        place.clone(),
        &result.name,
        ending,
        finding.into_iter().collect(),
    )
}

/// Builds the entry for a limit or rule that no test violates. It is an error if coverage is
/// `below_minimum`.
fn untested(missing: &Missing, short: bool, tree: &Tree) -> Entry {
    let place = tree.start(&missing.source);
    let (name, why) = (missing.name(), missing.why());
    let (weight, ending) = if short {
        (Weight::Error, Ending::Wrong("untested"))
    } else {
        (Weight::Note, Ending::LeftAside(why.to_owned()))
    };
    let finding = Finding::new("LimitUntested", weight, place.clone(), why);
    Entry::found(place, &name, ending, vec![finding])
}
