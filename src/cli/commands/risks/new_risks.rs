//! The risks that a change adds, as a part of `check --base`.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use serde_json::{Value, json};

use super::RisksArgs;
use super::gate::{name, unnamed};
use super::overview::names_by_reason;
use super::row::Row;
use crate::base::advice::{advice, command};
use crate::base::object::{escape_to_one_line, short_list};
use crate::base::source::SourceLocation;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::repository::RepositoryObjects;
use crate::cli::report::formats::ReportEntry;
use crate::model::inventory::ACCEPT_RISK;
use crate::risk::AcceptedRisk;

/// Two revisions of a repository, each with the profiles and BackupDefaults that it names.
pub(crate) struct Change<'c> {
    /// The base revision, as the user named it.
    pub(crate) base: &'c str,
    pub(crate) before: (RepositoryObjects, &'c PolicyOverride),
    pub(crate) after: (RepositoryObjects, &'c PolicyOverride),
    pub(crate) paths: &'c [String],
    pub(crate) accepted_risks: Vec<AcceptedRisk>,
    pub(crate) now: Timestamp,
}

/// What `risks --base` would report, in each form that `check` prints.
#[derive(Default)]
pub(crate) struct NewRisks {
    /// The findings that fail the gate, named once for each reason, and their number.
    pub(crate) failing: Vec<String>,
    pub(crate) count: usize,
    pub(crate) lines: Vec<String>,
    /// The lines that name the other findings.
    pub(crate) remarks: Vec<String>,
    pub(crate) entries: Vec<ReportEntry>,
    pub(crate) json: Value,
}

impl NewRisks {
    pub(crate) fn of(change: Change<'_>) -> anyhow::Result<Self> {
        let Change { base, before, after, paths, accepted_risks, now } = change;
        let args = RisksArgs {
            paths: paths.to_vec(),
            base: Some(base.to_owned()),
            accepted_risks,
            now: Some(now),
            ..RisksArgs::default()
        };
        // The change may be the one that repairs a profile.
        let before = unnamed(args.inputs_of(before.0, before.1).unwrap_or_default());
        let after = unnamed(args.inputs_of(after.0, after.1)?);
        let mut old = BTreeSet::new();
        let report = args.new_findings(&before, &after, base, &mut old)?;
        let (failing, others): (Vec<&Row<'_>>, Vec<_>) =
            report.findings.iter().partition(|row| args.fails_gate(row));
        let lines = describe(&failing);
        let command =
            advice![command!("firebreak risks").args(paths).arg("--all"), " lists them"].plain();
        let mut remarks = Vec::new();
        let others = short_list(others.into_iter().map(|row| match &row.finding.accepted {
            Some(accepted) => {
                format!("{}, accepted until {} ({})", name(row), accepted.until, accepted.reason)
            }
            None => name(row),
        }));
        if !others.is_empty() {
            remarks.push(format!("new risks that do not fail the gate: {others}; {command}"));
        }
        if !old.is_empty() {
            remarks.push(format!(
                "already in {base}, and so no failure (risks: {}); {command}",
                old.len()
            ));
        }
        Ok(Self {
            count: failing.len(),
            failing: names_by_reason(failing.into_iter()),
            remarks,
            lines,
            entries: report.to_findings().entries,
            json: json!(report.findings),
        })
    }
}

/// Returns a paragraph for each kind of finding, with the fix for the first database that has it.
fn describe(rows: &[&Row<'_>]) -> Vec<String> {
    let mut by_cause = BTreeMap::<_, Vec<&Row<'_>>>::new();
    for row in rows {
        by_cause.entry((row.finding.severity, row.finding.reason)).or_default().push(row);
    }
    let mut lines = Vec::new();
    for ((severity, reason), rows) in by_cause {
        let first = rows[0];
        let place = first.source.map(SourceLocation::prefix).unwrap_or_default();
        let database = first.database_in_cluster();
        lines.push(format!(
            "{place}{database} has the new risk {} ({}): {}",
            reason.name(),
            severity.name(),
            reason.meaning()
        ));
        lines.extend(first.finding.evidence.iter().map(|evidence| format!("  {evidence}")));
        lines.extend(first.fix_lines("fix").iter().map(|line| format!("  {line}")));
        lines.push(format!(
            "  to accept it instead, give the database the annotation `{ACCEPT_RISK}{}: YYYY-MM-DD REASON`, with the date on which that expires",
            reason.name()
        ));
        let others =
            rows.iter().map(|row| row.database_in_cluster()).filter(|other| *other != database);
        let others = short_list(others);
        if !others.is_empty() {
            lines.push(format!("  these have it too: {others}"));
        }
        lines.push(String::new());
    }
    lines.iter().map(|line| escape_to_one_line(line)).collect()
}
