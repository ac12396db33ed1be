//! `firebreak test`: runs policy tests, which specify the expected verdicts on chaos objects.

#![allow(clippy::disallowed_methods, reason = "this module does I/O and reads the clock")]

pub(crate) mod case;
pub(crate) mod coverage;
pub(crate) mod expected;
pub(crate) mod findings;
pub(crate) mod yaml;
pub(crate) mod markdown;
pub(crate) mod report;
pub(crate) mod fixture;
pub(crate) mod update;

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};
use clap::Args;
use jiff::Timestamp;

use crate::cli::inputs::files;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::report::VERSION;
use crate::cli::report::formats::{CiFormat, ReportFormat};
use crate::cli::terminal::sanitize::{print_diagnostic, write_sanitized};
use crate::cli::terminal::{Format, Outcome};
use case::{ParsedTests, PolicyTest, TestFile};
use coverage::{Coverage, CoverageReport};
use expected::{DiffLine, ExpectedVerdict, compare};
use fixture::{Fixture, ManifestCache};
use markdown::MarkdownParser;
use report::{TestReport, TestResult, format_diff};
use update::LineEdit;
use yaml::YamlParser;

/// Extensions of files that may contain tests.
const EXTENSIONS: &[&str] = &["md", "yaml", "yml", "json"];

/// Default time for tests, fixed so that results do not depend on the day they run. It is a
/// Tuesday.
const DEFAULT_NOW: &str = "2026-11-24T12:00:00Z";

/// Arguments of `test`.
#[derive(Debug, Clone, Args)]
pub(crate) struct TestArgs {
    /// Files or directories with tests, written in Markdown or as YAML with a `tests` list
    #[arg(required = true)]
    paths: Vec<String>,
    /// Files or directories with the policies and Exemptions for tests that do not specify their
    /// own
    #[arg(long)]
    policy: Vec<String>,
    /// Files or directories with the base cluster state that tests add to, from
    /// `kubectl get -o yaml` or `firebreak snapshot`
    #[arg(long)]
    world: Vec<String>,
    /// Namespace for objects that do not specify one
    #[arg(long, short, default_value = "default")]
    namespace: String,
    /// Time at which to judge in tests that do not specify one, in RFC 3339 format
    #[arg(long, default_value = DEFAULT_NOW)]
    now: Timestamp,
    /// Run only the tests whose name contains this text
    #[arg(long, value_name = "TEXT")]
    only: Vec<String>,
    /// Rewrite the expectations of failing tests in place, so that you can review the diff
    #[arg(long)]
    update: bool,
    /// Exit with code 1 if the tests violate less than this percentage of the limits and rules
    #[arg(long, value_name = "PERCENT", conflicts_with = "only")]
    min_coverage: Option<usize>,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: ReportFormat,
}

/// State shared by all tests, and their results.
struct Session<'a> {
    args: &'a TestArgs,
    cache: ManifestCache<'a>,
    base: Fixture,
    coverage: Coverage,
    report: TestReport,
}

impl TestArgs {
    /// Runs the tests and writes the results.
    ///
    /// # Errors
    /// Fails if the shared inputs cannot be read, there are no tests, or a file or the output
    /// cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let reader = ManifestReader { namespace: &self.namespace, ..ManifestReader::default() };
        let cache = ManifestCache::new(reader.without_size_limit());
        let base = self.base_fixture(&cache)?;
        let mut session = Session {
            args: self,
            cache,
            base,
            coverage: Coverage::default(),
            report: TestReport { version: VERSION, ..TestReport::default() },
        };
        session.coverage.register(&session.base.rules);
        for path in files::expand_paths(&self.paths, EXTENSIONS)? {
            session.run_file(path)?;
        }
        let mut report = session.report;
        dedup_failures(&mut report.failures);
        if report.results.is_empty() && report.failures.is_empty() {
            bail!(
                "no tests found in {}, expected a heading followed by `yaml object` and `text \
                 expected` blocks, or YAML with a `tests` list{}",
                self.paths.join(", "),
                if self.only.is_empty() { "" } else { ", with a name that matches --only" }
            );
        }
        let covered = || session.coverage.report(self.min_coverage);
        report.coverage = self.only.is_empty().then(covered);
        match self.format {
            ReportFormat::Plain(Format::Text) => {
                write_sanitized(out, |out| report.write_text(out))?;
            }
            ReportFormat::Plain(Format::Json) => crate::cli::report::write(out, &report)?,
            ReportFormat::In(CiFormat::Markdown) => report.write_markdown(out)?,
            ReportFormat::In(form) => findings::from_report(&report).write(out, form)?,
        }
        let shortfall = report.coverage.as_ref().and_then(CoverageReport::unmet_minimum);
        let failed = report.summary.failed + usize::from(shortfall.is_some());
        Ok(Outcome::from_counts(failed, report.failures.len()))
    }

    /// Loads the default fixture from `--world` and `--policy`.
    fn base_fixture(&self, cache: &ManifestCache<'_>) -> anyhow::Result<Fixture> {
        let read = |paths: &[String]| {
            let loaded = paths.iter().map(|path| cache.load(Path::new(path)));
            let loaded = loaded.collect::<Result<Vec<_>, _>>();
            loaded.map_err(|errors| {
                let lines: Vec<String> = errors.iter().map(ToString::to_string).collect();
                anyhow::anyhow!("{}", lines.join("\n"))
            })
        };
        let world = read(&self.world).context("failed to read world")?;
        let rules = read(&self.policy).context("failed to read policy")?;
        Ok(Fixture::default().with_world(&world).with_policies(&rules))
    }

    fn is_selected(&self, test: &PolicyTest) -> bool {
        let mut only = self.only.iter();
        self.only.is_empty() || only.any(|text| test.name.contains(text.as_str()))
    }
}

/// Removes duplicate failures, which occur when several tests use the same file.
fn dedup_failures(failures: &mut Vec<InputFailure>) {
    let mut reported = std::collections::BTreeSet::new();
    failures.retain(|failure| reported.insert(failure.to_string()));
}

impl Session<'_> {
    /// Runs the tests of a file.
    fn run_file(&mut self, path: PathBuf) -> anyhow::Result<()> {
        let file = path.display().to_string();
        let text =
            files::read_file(&path).map_err(|message| anyhow::anyhow!("{file}: {message}"))?;
        let test_file = TestFile { path, file, text };
        let ParsedTests { all, failures, skipped } = self.parse_file(&test_file);
        self.report.failures.extend(failures);
        let skipped = skipped.map(|line| test_file.source(line));
        self.report.skipped.extend(skipped);
        let expectations = all.iter().flat_map(|test| &test.expected);
        let full_by_default =
            expectations.filter_map(ExpectedVerdict::has_full_messages).any(|is_full| is_full);
        let mut edits = Vec::new();
        for test in all.iter().filter(|test| self.args.is_selected(test)) {
            edits.extend(self.run_test(&test_file, test, full_by_default));
        }
        if !edits.is_empty() {
            files::ensure_rewritable(&test_file.text).with_context(|| test_file.file.clone())?;
            let text = update::apply_edits(&test_file.text, &edits);
            fs::write(&test_file.path, text).with_context(|| test_file.file.clone())?;
        }
        Ok(())
    }

    fn parse_file(&self, test_file: &TestFile) -> ParsedTests {
        let cache = &self.cache;
        let base = &self.base;
        let now = self.args.now;
        if update::is_yaml(&test_file.path) {
            let parser = YamlParser { sheet: test_file, shelf: cache, base, now };
            parser.parse()
        } else {
            let markdown = MarkdownParser { sheet: test_file, shelf: cache, base, now };
            markdown.parse()
        }
    }

    /// Runs a test. With `--update`, returns the edit that makes a failing test pass.
    fn run_test(
        &mut self,
        test_file: &TestFile,
        test: &PolicyTest,
        full_by_default: bool,
    ) -> Option<LineEdit> {
        let verdicts = match test.run(&mut self.coverage) {
            Ok(verdicts) => verdicts,
            Err(errors) => {
                self.report.failures.extend(errors);
                return None;
            }
        };
        if test.allows_for_lack_of_world() {
            print_diagnostic(&format!(
                "warning: {}: the test has no pods, so its chaos hits nothing; specify --world, or give the test a `world`",
                test_file.source(test.line)
            ));
        }
        let difference = compare(&test.expected, &verdicts);
        let passed = difference.iter().all(|DiffLine { sign, .. }| *sign == ' ');
        let edit = (!passed && self.args.update)
            .then(|| update::build_edit(test_file, test, &verdicts, full_by_default))
            .transpose();
        let edit = edit.unwrap_or_else(|errors| {
            self.report.failures.push(errors);
            None
        });
        self.report.add(TestResult {
            source: test_file.source(test.line),
            name: test.name.clone(),
            outcome: match (passed, &edit) {
                (true, _) => "passed",
                (false, Some(_)) => "rewritten",
                (false, None) => "failed",
            },
            verdicts,
            difference: if passed { Vec::new() } else { format_diff(&difference) },
        });
        edit
    }
}
