//! The verdicts of `check` and `audit` as JSON, and for CI systems.

use std::collections::BTreeMap;
use std::io::Write;

use serde::Serialize;

use super::verdicts::CheckOutput;
use crate::base::source::SourceLocation;
use crate::cli::inputs::repository::unrendered::Unrendered;
use crate::cli::report::formats::entry::verdict_text;
use crate::cli::report::formats::location::RepoRoot;
use crate::cli::report::formats::{Findings, ReportEntry};
use crate::cli::report::{self, CheckReport, VERSION};
use crate::gate::Finding;

/// The JSON report. [`CheckReport`] is released, and so gets no new field.
#[derive(Serialize)]
struct FullReport {
    #[serde(flatten)]
    report: CheckReport,
    unrendered: Vec<Unrendered>,
    remarks: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    risks: Option<serde_json::Value>,
}

impl CheckOutput {
    pub(super) fn write_json(self, out: &mut dyn Write) -> anyhow::Result<()> {
        let summary = self.summary();
        let (policies, policies_from) = self.policies;
        let assumed = self.has_assumed_pods;
        let chaos = self.judged.into_iter();
        let results = chaos
            .filter(|judged| {
                judged.verdict.passed.is_none() || !judged.verdict.unchecked_fields.is_empty()
            })
            .map(|judged| {
                report::build_check_result(
                    judged.source,
                    &judged.verdict,
                    assumed,
                    &self.destination,
                )
            })
            .collect();
        let report = CheckReport {
            version: VERSION,
            policies,
            policies_from,
            results,
            unprotected: self
                .previews
                .iter()
                .filter_map(|preview| preview.unprotected(&self.destination))
                .collect(),
            skipped: self.loaded.skipped,
            failures: self.loaded.failures,
            summary,
        };
        report::write(
            out,
            &FullReport {
                report,
                unrendered: self.unrendered,
                remarks: self.remarks,
                risks: self.risks.map(|risks| risks.json),
            },
        )
    }

    /// Converts the results to `Findings` for the CI output formats.
    pub(in crate::cli::commands) fn findings(&self, docs: Option<String>) -> Findings {
        let tree = RepoRoot::discover();
        let unprotected =
            self.previews.iter().filter_map(|preview| preview.unprotected(&self.destination));
        let key = |source: &SourceLocation, name: &str| {
            (source.file.clone(), source.line, name.to_owned())
        };
        let unprotected = unprotected.map(|it| (key(&it.source, &it.object.name), it));
        let unprotected: BTreeMap<_, _> = unprotected.collect();
        let judged = self.judged.iter().map(|judged| {
            let Finding { source, verdict, .. } = judged;
            let location = (source.file.clone(), source.line);
            let positions = self.loaded.places.get(&location);
            let entry = ReportEntry {
                text: verdict_text(verdict, &self.exempt, &self.destination),
                ..ReportEntry::from_verdict(&tree, source, positions, verdict, &self.destination)
            };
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
        entries.extend(self.risks.iter().flat_map(|risks| risks.entries.clone()));
        entries.sort_by(|a, b| a.place.cmp(&b.place));
        Findings {
            command: self.command,
            entries,
            counts: self.counts_line(),
            remarks: [self.policies_line()]
                .into_iter()
                .chain(self.remarks.clone())
                .chain(self.notes.clone())
                .chain(self.gate_line())
                .collect(),
            docs,
        }
    }
}
