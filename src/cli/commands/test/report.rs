//! Text, Markdown and JSON output of `test`. The JSON format is a stable API, like that of `check`.

use std::io::{self, Write};

use serde::Serialize;

use super::coverage::CoverageReport;
use super::expected::{ActualVerdict, DiffLine};
use crate::base::object::{escape_invisible, escape_to_one_line};
use crate::base::source::SourceLocation;
use crate::cli::inputs::location::InputFailure;
use crate::cli::report::formats::markdown::{code, escape, fenced};
use crate::cli::terminal::style::Paint;

/// Output of `test --format json`.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct TestReport {
    /// Version of the report format.
    pub(crate) version: &'static str,
    /// One result per test, sorted by file and line.
    pub(crate) results: Vec<TestResult>,
    /// Coverage of the policies under test; `null` if only some tests were run.
    pub(crate) coverage: Option<CoverageReport>,
    /// Markdown files that are not policy tests.
    pub(crate) skipped: Vec<SourceLocation>,
    /// Inputs that could not be read. The affected tests were not run.
    pub(crate) failures: Vec<InputFailure>,
    /// Counts.
    pub(crate) summary: TestSummary,
}

/// Result of one test.
#[derive(Debug, Serialize)]
pub(crate) struct TestResult {
    /// Location of the start of the test.
    pub(crate) source: SourceLocation,
    /// Name of the test.
    pub(crate) name: String,
    /// `passed`, `failed` or `rewritten`. A rewritten test failed, and now expects the actual
    /// verdict.
    pub(crate) outcome: &'static str,
    /// Actual verdict for each object.
    pub(crate) verdicts: Vec<ActualVerdict>,
    /// Diff lines: `-` if only expected, `+` if only actual, a space if both. Empty if the test
    /// passed.
    pub(crate) difference: Vec<String>,
}

/// Counts over all tests.
#[derive(Debug, Default, Serialize)]
pub(crate) struct TestSummary {
    /// Tests that were run.
    pub(crate) tests: usize,
    /// Tests that passed.
    pub(crate) passed: usize,
    /// Tests that failed.
    pub(crate) failed: usize,
    /// Tests whose expectation was rewritten.
    pub(crate) rewritten: usize,
}

/// Formats a diff as lines, each prefixed with its sign.
#[must_use]
pub(crate) fn format_diff(difference: &[DiffLine]) -> Vec<String> {
    let lines = difference.iter().flat_map(|line| {
        let parts = line.text.lines();
        parts.map(|part| format!("{}{part}", line.sign))
    });
    lines.collect()
}

impl TestReport {
    /// Adds a result, and counts it.
    pub(crate) fn add(&mut self, result: TestResult) {
        let summary = &mut self.summary;
        summary.tests += 1;
        match result.outcome {
            "passed" => summary.passed += 1,
            "rewritten" => summary.rewritten += 1,
            _ => summary.failed += 1,
        }
        self.results.push(result);
    }

    /// Writes the text output.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub(crate) fn write_text(&self, out: &mut dyn Write) -> io::Result<()> {
        for result in self.results.iter().filter(|it| it.outcome != "passed") {
            let source = &result.source;
            let name = escape_to_one_line(&result.name);
            let head = format!("{source}: {name}: {}", result.outcome);
            writeln!(out, "{}", Paint::failure(&head))?;
            for line in &result.difference {
                writeln!(out, "  {line}")?;
            }
            writeln!(out)?;
        }
        for source in &self.skipped {
            let text = format!("{source}: skipped: tests backups, not policies");
            writeln!(out, "{}", Paint::warning(&text))?;
        }
        for failure in &self.failures {
            writeln!(out, "{}", Paint::failure(&failure.to_string()))?;
        }
        if let Some(coverage) = &self.coverage {
            for missing in &coverage.missing {
                let name = missing.name();
                let reason = missing.reason();
                writeln!(out, "{}: {name}: {reason}", missing.source)?;
            }
            writeln!(out, "{}", coverage_summary(coverage))?;
        }
        writeln!(out, "{}", self.counts())
    }

    /// Writes the report as Markdown, for a CI job summary.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub(crate) fn write_markdown(&self, out: &mut dyn Write) -> io::Result<()> {
        writeln!(out, "### Chaos policy tests\n\n{}\n", self.counts())?;
        for failure in &self.failures {
            writeln!(out, "- {}", escape(&failure.to_string()))?;
        }
        for result in self.results.iter().filter(|it| it.outcome != "passed") {
            let location = code(&result.source.to_string());
            let name = escape(&result.name);
            let difference = fenced("diff", &escape_invisible(&result.difference.join("\n")));
            write!(out, "\n{location} {name}: {}\n\n{difference}", result.outcome)?;
        }
        let Some(coverage) = &self.coverage else {
            return Ok(());
        };
        writeln!(out, "\n<details><summary>{}</summary>\n", coverage_summary(coverage))?;
        for missing in &coverage.missing {
            let location = code(&missing.source.to_string());
            let name = missing.name();
            writeln!(out, "- {location} {}: {}", escape(&name), missing.reason())?;
        }
        writeln!(out, "\n</details>")
    }

    /// Returns the one-line summary with the count of each outcome.
    #[must_use]
    pub(crate) fn counts(&self) -> String {
        let TestSummary { tests, passed, failed, rewritten } = &self.summary;
        let if_nonzero = [(*rewritten, "rewritten"), (self.failures.len(), "unreadable")];
        let if_nonzero = if_nonzero.iter().filter(|(count, _)| *count > 0);
        let if_nonzero = if_nonzero.map(|(count, label)| format!(", {count} {label}"));
        let if_nonzero: String = if_nonzero.collect();
        format!("{tests} run: {passed} passed, {failed} failed{if_nonzero}")
    }
}

/// Returns the one-line summary of coverage.
#[must_use]
pub(crate) fn coverage_summary(coverage: &CoverageReport) -> String {
    let CoverageReport { all, violated, percent, .. } = coverage;
    let shortfall = coverage.unmet_minimum();
    let shortfall = shortfall.map(|min_percent| format!(", below the required {min_percent}%"));
    let shortfall = shortfall.unwrap_or_default();
    format!("coverage: tests violate {violated} of {all} limits and rules ({percent}%){shortfall}")
}
