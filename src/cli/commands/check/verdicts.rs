//! Prints the verdicts of `check` and `audit`.

use std::collections::BTreeMap;
use std::io::Write;

use serde::Serialize;

use super::NOT_EVALUATED;
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::chaos::{Fault, Namespaces};
use crate::cli::inputs::LoadedInputs;
use crate::cli::inputs::location::{PolicyOrigin, SourceLocation};
use crate::cli::inputs::policies::ActivePolicies;
use crate::cli::inputs::policy_files::PolicyFiles;
use crate::cli::inputs::repository::clusters::ClusterIdentity;
use crate::cli::inputs::repository::unrendered::Unrendered;
use crate::cli::report::backup_defaults::{self, BackupPreview};
use crate::cli::report::formats::entry::verdict_text;
use crate::cli::report::formats::location::RepoRoot;
use crate::cli::report::formats::{Finding, Findings, ReportEntry, Severity};
use crate::cli::report::{self, CheckReport, Summary, VERSION, footer};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::columns::short_list;
use crate::cli::terminal::style::Paint;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::{Enforcement, Violation, did_you_mean, nearest};
use crate::model::inventory::Inventory;

/// A verdict and the location of its object.
pub(in crate::cli::commands) struct LocatedVerdict {
    pub(in crate::cli::commands) source: SourceLocation,
    pub(in crate::cli::commands) verdict: Verdict,
    /// Whether limits were not evaluated, because the files do not define the pods of the object.
    pub(super) lacks_pods: bool,
}

/// Says so if an object matches no pods, and selects a namespace that the cluster lacks. That is no
/// error, because the same change may add the namespace.
pub(super) fn missing_namespace(verdict: &Verdict, inventory: &Inventory) -> Option<String> {
    let assessment = verdict.assessment.as_ref()?;
    if !assessment.blast.candidates.is_empty() {
        return None;
    }
    let targets = assessment.experiment.faults.iter().filter_map(Fault::pod_target);
    let queries = targets.flat_map(|target| &target.selection.queries);
    let mut named = queries.flat_map(|query| match &query.namespaces {
        Namespaces::Named(names) => names.as_slice(),
        Namespaces::All | Namespaces::Labelled(_) | Namespaces::Annotated { .. } => &[],
    });
    let missing = named.find(|name| inventory.namespace(name).is_none())?;
    let hint = did_you_mean(nearest(missing, inventory.namespaces().map(|(name, _)| name)));
    let subject = &verdict.subject;
    Some(format!("warning: {subject} matches no pods: namespace {missing:?} not found{hint}"))
}

/// The JSON report. [`CheckReport`] is released, and so gets no new field.
#[derive(Serialize)]
struct FullReport {
    #[serde(flatten)]
    report: CheckReport,
    unrendered: Vec<Unrendered>,
    remarks: Vec<String>,
}

/// The verdicts in one cluster.
pub(in crate::cli) struct ClusterVerdicts {
    pub(in crate::cli::commands) identity: ClusterIdentity,
    pub(in crate::cli::commands) judged: Vec<LocatedVerdict>,
    pub(in crate::cli::commands) previews: Vec<BackupPreview>,
    pub(in crate::cli::commands) loaded: LoadedInputs,
    pub(in crate::cli) rules: ActivePolicies,
    pub(in crate::cli::commands) policy_files: PolicyFiles,
    pub(in crate::cli::commands) remarks: Vec<String>,
    /// Warnings about the policies, for standard error.
    pub(super) diagnostics: Vec<String>,
}

/// All output of one invocation.
pub(in crate::cli::commands) struct CheckOutput {
    /// Whether an object without pods is a failure of the input, instead of a finding.
    pub(in crate::cli::commands) requires_world: bool,
    /// The command that prints an Exemption for a denied object.
    pub(in crate::cli) exempt: String,
    pub(in crate::cli::commands) unrendered: Vec<Unrendered>,
    pub(in crate::cli) command: &'static str,
    pub(in crate::cli::commands) judged: Vec<LocatedVerdict>,
    pub(in crate::cli::commands) previews: Vec<BackupPreview>,
    pub(in crate::cli::commands) loaded: LoadedInputs,
    /// The names of the policies of all clusters, and their origin.
    pub(in crate::cli::commands) policies: (Vec<String>, PolicyOrigin),
    pub(in crate::cli::commands) has_assumed_pods: bool,
    /// The number of warnings that went to standard error.
    pub(in crate::cli::commands) diagnostics: usize,
    /// The revision that it was compared with.
    pub(in crate::cli::commands) base: Option<String>,
    /// What the verdicts as a whole rest on, or leave out.
    pub(in crate::cli::commands) remarks: Vec<String>,
}

impl CheckOutput {
    fn summary(&self) -> Summary {
        let mut summary = Summary {
            failed: self.loaded.failures.len(),
            skipped: self.loaded.skipped.len(),
            ..Summary::default()
        };
        for LocatedVerdict { verdict, lacks_pods, .. } in &self.judged {
            summary.count(verdict);
            summary.partly_judged += usize::from(*lacks_pods);
        }
        summary
    }

    fn denied(&self) -> impl Iterator<Item = &Verdict> {
        self.judged
            .iter()
            .map(|judged| &judged.verdict)
            .filter(|verdict| verdict.decision == Decision::Deny)
    }

    pub(in crate::cli) fn outcome(&self) -> Outcome {
        Outcome::from_counts(self.denied().count(), self.loaded.failures.len())
    }

    /// Names what fails a comparison.
    fn gate_line(&self) -> Option<String> {
        let base = self.base.as_ref()?;
        let denied = self.denied().map(|verdict| {
            format!(
                "{} ({})",
                verdict.subject,
                short_list(verdict.enforced(Enforcement::Deny).map(Violation::reason_name))
            )
        });
        let unread =
            self.loaded.failures.iter().map(|failure| format!("{} (not judged)", failure.file));
        Some(footer::gate_line(base, denied.chain(unread)))
    }

    /// Unlike the JSON summary, which counts decisions, this counts an allowed object by its warnings.
    fn counts_line(&self) -> String {
        let mut summary = self.summary();
        let allowed = self
            .judged
            .iter()
            .map(|judged| &judged.verdict)
            .filter(|verdict| verdict.passed.is_none() && verdict.decision == Decision::Allow);
        let warned = allowed.filter(|verdict| !verdict.warnings.is_empty()).count();
        summary.allowed -= warned;
        summary.warned += warned;
        let others = self.diagnostics
            + self.remarks.iter().filter(|remark| remark.starts_with("warning: ")).count();
        counts_line(&summary, self.unrendered.len(), others)
    }

    fn policies_line(&self) -> String {
        let (names, origin) = self.policies.clone();
        if origin == PolicyOrigin::World && self.loaded.inventory.is_from_manifests() {
            format!("policies: {} (from the manifests, valid)", names.join(", "))
        } else {
            footer::policies_line(&names, origin)
        }
    }

    pub(super) fn write_json(self, out: &mut dyn Write) -> anyhow::Result<()> {
        let summary = self.summary();
        let (policies, policies_from) = self.policies;
        let assumed = self.has_assumed_pods;
        let chaos = self.judged.into_iter();
        let results = chaos
            .filter(|judged| judged.verdict.passed.is_none())
            .map(|judged| report::build_check_result(judged.source, &judged.verdict, assumed))
            .collect();
        let report = CheckReport {
            version: VERSION,
            policies,
            policies_from,
            results,
            unprotected: self.previews.iter().filter_map(BackupPreview::unprotected).collect(),
            skipped: self.loaded.skipped,
            failures: self.loaded.failures,
            summary,
        };
        report::write(
            out,
            &FullReport { report, unrendered: self.unrendered, remarks: self.remarks },
        )
    }

    /// Converts the results to `Findings` for the CI output formats.
    pub(in crate::cli::commands) fn findings(&self, docs: Option<String>) -> Findings {
        let tree = RepoRoot::discover();
        let unprotected = self.previews.iter().filter_map(BackupPreview::unprotected);
        let key = |source: &SourceLocation, name: &str| {
            (source.file.clone(), source.line, name.to_owned())
        };
        let unprotected = unprotected.map(|it| (key(&it.source, &it.object.name), it));
        let unprotected: BTreeMap<_, _> = unprotected.collect();
        let judged = self.judged.iter().map(|LocatedVerdict { source, verdict, lacks_pods }| {
            let location = (source.file.clone(), source.line);
            let positions = self.loaded.places.get(&location);
            let mut entry = ReportEntry {
                text: verdict_text(verdict, &self.exempt),
                ..ReportEntry::from_verdict(&tree, source, positions, verdict)
            };
            if *lacks_pods && !self.requires_world {
                let location = entry.place.clone();
                entry.findings.push(Finding::new(
                    "NotEvaluated",
                    Severity::Warning,
                    location,
                    NOT_EVALUATED,
                ));
            }
            match unprotected.get(&key(source, &verdict.subject.name)) {
                Some(database) => entry.without_backups(database),
                None => entry,
            }
        });
        let skipped = self.loaded.skipped.iter();
        let skipped = skipped.map(|it| ReportEntry::skipped(&tree, it, "not a Kubernetes object"));
        let failures = self.loaded.failures.iter();
        let failures = failures.map(|it| ReportEntry::from_failure(&tree, it));
        let has_failed =
            |file: &str| self.loaded.failures.iter().any(|failure| failure.file == file);
        let unrendered = self
            .unrendered
            .iter()
            .filter(|input| !has_failed(&input.file))
            .map(|input| ReportEntry::unrendered(&tree, input));
        let mut entries: Vec<ReportEntry> =
            judged.chain(skipped).chain(failures).chain(unrendered).collect();
        entries.sort_by(|a, b| a.place.cmp(&b.place));
        Findings {
            command: self.command,
            entries,
            counts: self.counts_line(),
            remarks: [self.policies_line()]
                .into_iter()
                .chain(self.remarks.clone())
                .chain(self.gate_line())
                .collect(),
            docs,
        }
    }

    pub(in crate::cli::commands) fn write_text(
        &self,
        out: &mut dyn Write,
        with_diff: bool,
    ) -> anyhow::Result<()> {
        for judged in &self.judged {
            if judged.verdict.passed.is_none() {
                judged.write_text(out, &self.exempt)?;
            }
        }
        if with_diff {
            for preview in &self.previews {
                preview.write_diff(out)?;
            }
        } else {
            backup_defaults::write_notices(out, &self.previews)?;
        }
        footer::write_skipped(out, &self.loaded.skipped, &self.loaded.failures)?;
        writeln!(out, "{}", self.policies_line())?;
        for remark in &self.remarks {
            writeln!(out, "{remark}")?;
        }
        footer::write_not_judged(out, "not judged", &self.summary().not_judged)?;
        writeln!(out, "{}", self.counts_line())?;
        if let Some(line) = self.gate_line() {
            writeln!(out, "{line}")?;
        }
        Ok(())
    }
}

impl LocatedVerdict {
    fn write_text(&self, out: &mut dyn Write, exempt: &str) -> anyhow::Result<()> {
        let prefix = self.source.prefix();
        let verdict = &self.verdict;
        let text = verdict.explain_with(exempt);
        let (first, rest) = text.split_once('\n').unwrap_or((&text, ""));
        let first = Paint::decision(verdict.decision, first);
        writeln!(out, "{prefix}{first}\n{rest}")?;
        // Those about a policy have gone to standard error, with their positions.
        if verdict.subject.group == GROUP
            && [POLICY, EXEMPTION].contains(&verdict.subject.kind.as_str())
        {
            return Ok(());
        }
        for warning in verdict.short_warnings() {
            writeln!(out, "  {}", Paint::warning(&format!("warning: {warning}")))?;
        }
        if !verdict.warnings.is_empty() {
            writeln!(out)?;
        }
        Ok(())
    }
}

fn counts_line(summary: &Summary, unrendered: usize, other_warnings: usize) -> String {
    let unreadable = format!("denied ({} not understood)", summary.unreadable);
    let denied = match summary.unreadable {
        0 => "denied",
        _ => &unreadable,
    };
    footer::counts_line(
        summary.read,
        &[
            (summary.denied, denied),
            (summary.warned, "with warnings"),
            (summary.allowed, "allowed"),
        ],
        &[
            (summary.would_be_denied, "would be denied without Audit mode"),
            (summary.partly_judged, "judged without pods"),
            (footer::total(&summary.not_judged), "not judged"),
            (summary.skipped, "skipped"),
            (summary.failed, "unreadable"),
            (unrendered, "not rendered"),
            (other_warnings, if other_warnings == 1 { "other warning" } else { "other warnings" }),
        ],
    )
}
