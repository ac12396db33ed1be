//! `firebreak review`: compares the verdicts of two versions of the policies on the same chaos
//! objects.

#![allow(clippy::disallowed_methods, reason = "this module does I/O and reads the clock")]

pub(crate) mod compare;
pub(crate) mod diff;
pub(crate) mod findings;
pub(crate) mod objects;
pub(crate) mod markdown;
pub(crate) mod report;
pub(crate) mod text;
pub(crate) mod version;
pub(crate) mod clauses;

use std::io::Write;
use std::path::Path;

use anyhow::bail;
use clap::{Args, ValueEnum};

use crate::base::object::escape_to_one_line;
use crate::base::source::SourceLocation;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::policy_files::located;
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::inputs::repository::git::merge_base;
use crate::cli::inputs::repository::revision::Checkout;
use crate::cli::report::formats::markdown::escape;
use crate::cli::report::formats::{CiFormat, ReportFormat};
use crate::cli::terminal::sanitize::{print_diagnostic, write_sanitized};
use crate::cli::terminal::{Format, Outcome};
use crate::gate::weakened_policies::{self, WeakenedPolicy};
use crate::guard::policy::Enforcement;
use objects::ReviewInputArgs;
use report::{ChangeKind, ReviewReport, ReviewTerms, review_clusters};
use version::PolicyVersion;

const NOTHING_COMPARED: &str = "no chaos object was compared, so nothing is known about the change; name \
    files with chaos objects, or list them in the `paths` of .firebreak.yaml";

/// Arguments of `review`.
#[derive(Debug, Clone, Args)]
pub(crate) struct ReviewArgs {
    /// Old version of the policies: a directory, a file, or a revision of the current git
    /// repository
    #[arg(long, value_name = "VERSION")]
    from: String,
    /// New version of the policies. Defaults to the working directory
    #[arg(long, value_name = "VERSION", default_value = ".")]
    to: String,
    /// Files or directories that contain the policies, within both versions. Defaults to
    /// all of each version
    #[arg(long, value_name = "PATH")]
    policy: Vec<String>,
    #[command(flatten)]
    against: ReviewInputArgs,
    /// Changes that cause exit code 1
    #[arg(long, value_enum, value_name = "WHAT", default_value_t)]
    fail_on: FailOn,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: ReportFormat,
}

/// Changes that fail a review.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum FailOn {
    /// Newly denied and newly allowed chaos objects.
    #[default]
    Any,
    /// Newly denied chaos objects.
    Denied,
    /// Newly allowed chaos objects.
    Allowed,
    /// Never fail on changes.
    Never,
}

impl ReviewArgs {
    /// Judges the same objects with both versions and writes the differences.
    ///
    /// # Errors
    /// Fails if a version or the cluster cannot be read, or the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let from = self.old_version()?;
        let mut before = PolicyVersion::read(&from, &self.policy)?;
        let mut after = PolicyVersion::read(&self.to, &self.policy)?;
        if before.written.is_empty() && after.written.is_empty() {
            let from = &self.from;
            let to = &self.to;
            bail!("no BlastRadiusPolicy in {from} or {to}, expected at least one");
        }
        // A new directory exists in only one version, so a path must be missing from both to be an
        // error.
        let mut missing = before.missing.iter();
        if let Some(path) = missing.find(|it| after.missing.contains(it)) {
            let from = &self.from;
            let to = &self.to;
            bail!(
                "--policy {path:?} not found in {from} or {to}, expected a path in at least one of them"
            );
        }
        let names_only_new_places =
            !self.policy.is_empty() && !before.missing.is_empty() && after.missing.is_empty();
        if names_only_new_places {
            (before, after) = self.with_old_places(&from)?.unwrap_or((before, after));
        }
        let mut clusters = self.against.read_clusters()?;
        before.name.clone_from(&self.from);
        let file_time = self.against.file_time()?;
        if let Some(time) = &file_time {
            before.set = time.adjust(&before.set);
            after.set = time.adjust(&after.set);
            for objects in &mut clusters {
                objects.now = time.now;
            }
        }
        let weakened = self.weakened(&before, &after)?;
        let terms = ReviewTerms {
            weakened: &weakened,
            judges_windows: file_time.is_none(),
            destination: &self.against.inputs.meant.destination(),
        };
        let unjudged: Vec<_> = clusters
            .iter()
            .flat_map(|objects| compare::without_pods(objects, &after.set))
            .collect();
        let (mut report, uncounted) = review_clusters(&before, &after, clusters, terms);
        if report.summary.compared == 0 && report.failures.is_empty() {
            let source = SourceLocation::without_line(&self.to);
            report.failures.push(InputFailure::at(source, NOTHING_COMPARED));
        }
        self.conclude(&report, &after, &uncounted, &unjudged, out)
    }

    /// Writes the report. `unjudged` describes the objects whose pods are unknown.
    fn conclude(
        &self,
        report: &ReviewReport,
        after: &PolicyVersion,
        uncounted: &[&WeakenedPolicy],
        unjudged: &[InputFailure],
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let describe = |weakened: &&WeakenedPolicy| {
            let message = weakened.violation(Enforcement::Warn).message;
            escape_to_one_line(&format!("warning: policy {}: {message}", weakened.name()))
        };
        let mut warnings: Vec<String> = uncounted.iter().map(describe).collect();
        warnings.extend(unjudged.iter().map(|object| format!("warning: {object}")));
        self.write(report, after, &warnings, out)?;
        Ok(self.outcome(report, unjudged.len()))
    }

    fn write(
        &self,
        report: &ReviewReport,
        after: &PolicyVersion,
        warnings: &[String],
        out: &mut dyn Write,
    ) -> anyhow::Result<()> {
        match self.format {
            ReportFormat::Plain(Format::Text) => {
                write_sanitized(out, |out| {
                    text::write_list(out, ("", "", "\n"), warnings.iter().cloned())?;
                    text::write(out, report)
                })?;
            }
            ReportFormat::Plain(Format::Json) => {
                for warning in warnings {
                    print_diagnostic(warning);
                }
                crate::cli::report::write(out, report)?;
            }
            ReportFormat::In(CiFormat::Markdown) => {
                markdown::write(out, report)?;
                text::write_list(
                    out,
                    ("", "- ", "\n"),
                    warnings.iter().map(|warning| escape(warning)),
                )?;
            }
            ReportFormat::In(form) => {
                let fails = |change| self.fail_on.fails_on(change);
                for warning in warnings {
                    print_diagnostic(warning);
                }
                findings::from_report(report, after, fails).write(out, form)?;
            }
        }
        Ok(())
    }

    /// Whether it compares the working directory with a revision.
    fn is_of_branch(&self) -> bool {
        self.to == "." && !Path::new(&self.from).exists()
    }

    /// Returns the version to compare with. A branch is compared with the commit at which it left that revision.
    fn old_version(&self) -> anyhow::Result<String> {
        if !self.is_of_branch() {
            return Ok(self.from.clone());
        }
        let tip = version::resolve(&self.from)?;
        let common = merge_base(&tip);
        Ok(if common == tip { self.from.clone() } else { common })
    }

    /// Finds the policies that the gate would report: as they are written, and as they are deployed.
    fn weakened(
        &self,
        before: &PolicyVersion,
        after: &PolicyVersion,
    ) -> anyhow::Result<Vec<WeakenedPolicy>> {
        let [base, head] = if self.is_of_branch() {
            self.against.read_placed(&Checkout::of(&self.from, &[])?)?
        } else {
            Default::default()
        };

        let [old, new] = [before, after].map(|version| located(&version.written));
        Ok(weakened_policies::of_versions([old, new], [&base, &head]))
    }

    /// Reads both versions with the files that a policy has left, because it may have moved to a
    /// path of `--policy`. Returns `None` if there are no such files.
    fn with_old_places(
        &self,
        from: &str,
    ) -> anyhow::Result<Option<(PolicyVersion, PolicyVersion)>> {
        let old_places = version::files_that_lost_a_policy(from, &self.to)?;
        if old_places.is_empty() {
            return Ok(None);
        }
        print_diagnostic(&format!(
            "note: policies may have moved from {}, so those are compared too; to choose their old place, add it with --policy",
            old_places.join(", ")
        ));
        let paths = [self.policy.clone(), old_places].concat();
        Ok(Some((PolicyVersion::read(from, &paths)?, PolicyVersion::read(&self.to, &paths)?)))
    }

    fn outcome(&self, report: &ReviewReport, unjudged: usize) -> Outcome {
        let denied = report.summary.denied;
        let allowed = report.summary.allowed;
        let change = [(ChangeKind::Denied, denied), (ChangeKind::Allowed, allowed)];
        let failing = change.iter().filter(|(change, _)| self.fail_on.fails_on(*change));
        Outcome::from_counts(
            failing.map(|(_, count)| count).sum(),
            report.failures.len() + unjudged,
        )
    }
}

impl FailOn {
    /// Whether this kind of change causes exit code 1.
    fn fails_on(self, change: ChangeKind) -> bool {
        match self {
            Self::Any => change != ChangeKind::Reasons,
            Self::Denied => change == ChangeKind::Denied,
            Self::Allowed => change == ChangeKind::Allowed,
            Self::Never => false,
        }
    }
}

impl HasInputs for ReviewArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        self.against.inputs()
    }
}
