//! `firebreak test`: runs policy tests, which specify the expected verdicts on chaos objects.

pub mod case;
pub mod coverage;
pub mod expected;
pub mod findings;
pub mod list;
pub mod page;
pub mod report;
pub mod scene;
pub mod update;

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};
use clap::Args;
use jiff::Timestamp;

use super::formats::{Form, Written};
use super::inputs::files;
use super::inputs::manifest::Reader;
use super::report::{Failure, VERSION};
use super::shown::shown;
use super::{Format, Outcome};
use case::{Sheet, Test, Tests};
use coverage::{Coverage, Covered};
use expected::{Expected, Line, compare};
use list::List;
use page::Page;
use report::{TestReport, TestResult, signed};
use scene::{Scene, Shelf};
use update::Edit;

/// Extensions of files that may contain tests.
const ENDINGS: &[&str] = &["md", "yaml", "yml", "json"];

/// Default time for tests, fixed so that results do not depend on the day they run. It is a
/// Tuesday.
const NOON: &str = "2026-11-24T12:00:00Z";

/// Arguments of `test`.
#[derive(Debug, Clone, Args)]
pub struct Testing {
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
    #[arg(long, default_value = NOON)]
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
    #[arg(
        long,
        short = 'o',
        visible_alias = "output",
        value_enum,
        default_value_t
    )]
    format: Written,
}

/// State shared by all tests, and their results.
struct Session<'a> {
    testing: &'a Testing,
    shelf: Shelf<'a>,
    base: Scene,
    coverage: Coverage,
    report: TestReport,
}

impl Testing {
    /// Runs the tests and writes the results.
    ///
    /// # Errors
    /// Fails if the shared inputs cannot be read, there are no tests, or a file or the output
    /// cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let reader = Reader {
            namespace: &self.namespace,
            ..Reader::default()
        };
        let shelf = Shelf::new(reader.of_worlds());
        let base = self.base(&shelf)?;
        let mut session = Session {
            testing: self,
            shelf,
            base,
            coverage: Coverage::default(),
            report: TestReport {
                version: VERSION,
                ..TestReport::default()
            },
        };
        session.coverage.know(&session.base.rules);
        for path in files::given(&self.paths, ENDINGS)? {
            session.sheet(path)?;
        }
        let mut report = session.report;
        tidy(&mut report.failures);
        if report.results.is_empty() && report.failures.is_empty() {
            bail!(
                "no tests found in {}, expected a heading followed by `yaml object` and `text \
                 expected` blocks, or YAML with a `tests` list{}",
                self.paths.join(", "),
                if self.only.is_empty() {
                    ""
                } else {
                    ", with a name that matches --only"
                }
            );
        }
        let covered = || session.coverage.covered(self.min_coverage);
        report.coverage = self.only.is_empty().then(covered);
        match self.format {
            Written::Plain(Format::Text) => shown(out, |out| report.text(out))?,
            Written::Plain(Format::Json) => super::report::write(out, &report)?,
            Written::In(Form::Markdown) => report.markdown(out)?,
            Written::In(form) => findings::of(&report).write(out, form)?,
        }
        let short = report.coverage.as_ref().and_then(Covered::short_of);
        let failed = report.summary.failed + usize::from(short.is_some());
        Ok(Outcome::of(failed, report.failures.len()))
    }

    /// Loads the default fixture from `--world` and `--policy`.
    fn base(&self, shelf: &Shelf<'_>) -> anyhow::Result<Scene> {
        let read = |paths: &[String]| {
            let given = paths.iter().map(|path| shelf.file(Path::new(path)));
            let given = given.collect::<Result<Vec<_>, _>>();
            given.map_err(|wrong| {
                let lines: Vec<String> = wrong.iter().map(ToString::to_string).collect();
                anyhow::anyhow!("{}", lines.join("\n"))
            })
        };
        let world = read(&self.world).context("failed to read world")?;
        let rules = read(&self.policy).context("failed to read policy")?;
        Ok(Scene::default().with_world(&world).with_rules(&rules))
    }

    fn wants(&self, test: &Test) -> bool {
        let mut only = self.only.iter();
        self.only.is_empty() || only.any(|text| test.name.contains(text.as_str()))
    }
}

/// Removes duplicate failures, which occur when several tests use the same file.
fn tidy(failures: &mut Vec<Failure>) {
    let mut told = std::collections::BTreeSet::new();
    failures.retain(|failure| told.insert(failure.to_string()));
}

impl Session<'_> {
    /// Runs the tests of a file.
    fn sheet(&mut self, path: PathBuf) -> anyhow::Result<()> {
        let file = path.display().to_string();
        let text = files::text(&path).map_err(|why| anyhow::anyhow!("{file}: {why}"))?;
        // A byte order mark would hide a heading or key on the first line.
        let text = text.trim_start_matches('\u{feff}').to_owned();
        let sheet = Sheet { path, file, text };
        let Tests {
            all,
            failures,
            skipped,
        } = self.read(&sheet);
        self.report.failures.extend(failures);
        let skipped = skipped.map(|line| sheet.source(line));
        self.report.skipped.extend(skipped);
        let written = all.iter().flat_map(|test| &test.expected);
        let usual = written.filter_map(Expected::is_whole).any(|whole| whole);
        let mut edits = Vec::new();
        for test in all.iter().filter(|test| self.testing.wants(test)) {
            edits.extend(self.test(&sheet, test, usual));
        }
        if !edits.is_empty() {
            let text = update::edited(&sheet.text, &edits);
            fs::write(&sheet.path, text).with_context(|| sheet.file.clone())?;
        }
        Ok(())
    }

    fn read(&self, sheet: &Sheet) -> Tests {
        let (shelf, base, now) = (&self.shelf, &self.base, self.testing.now);
        if update::is_list(&sheet.path) {
            let list = List {
                sheet,
                shelf,
                base,
                now,
            };
            list.tests()
        } else {
            let page = Page {
                sheet,
                shelf,
                base,
                now,
            };
            page.tests()
        }
    }

    /// Runs a test. With `--update`, returns the edit that makes a failing test pass.
    fn test(&mut self, sheet: &Sheet, test: &Test, usual: bool) -> Option<Edit> {
        let verdicts = match test.told(&mut self.coverage) {
            Ok(verdicts) => verdicts,
            Err(wrong) => {
                self.report.failures.extend(wrong);
                return None;
            }
        };
        let difference = compare(&test.expected, &verdicts);
        let passed = difference.iter().all(|Line { sign, .. }| *sign == ' ');
        let edit = (!passed && self.testing.update)
            .then(|| update::edit(sheet, test, &verdicts, usual))
            .transpose();
        let edit = edit.unwrap_or_else(|wrong| {
            self.report.failures.push(wrong);
            None
        });
        self.report.add(TestResult {
            source: sheet.source(test.line),
            name: test.name.clone(),
            outcome: match (passed, &edit) {
                (true, _) => "passed",
                (false, Some(_)) => "rewritten",
                (false, None) => "failed",
            },
            verdicts,
            difference: if passed {
                Vec::new()
            } else {
                signed(&difference)
            },
        });
        edit
    }
}
