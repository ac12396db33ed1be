//! `risks --base`: reports the findings that a change adds or makes worse.

use std::collections::BTreeSet;
use std::io::Write;

use super::overview::names_by_reason;
use super::report::RisksReport;
use super::row::Row;
use super::{RiskInput, RisksArgs, RisksFormat};
use crate::cli::inputs::repository::revision::Checkout;
use crate::cli::report::footer;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::gate::{self, KnownRisks};
use crate::risk::Severity;

pub(super) fn unnamed(inputs: Vec<RiskInput>) -> Vec<(String, RiskInput)> {
    inputs.into_iter().map(|input| (String::new(), input)).collect()
}

pub(super) fn name(row: &Row<'_>) -> String {
    format!("{} ({})", row.database_in_cluster(), row.finding.reason.name())
}

impl RisksArgs {
    pub(super) fn compare(&self, base: &str, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let checkout = Checkout::of(base, &self.paths)?;
        let before = unnamed(self.read_repository(Some(&checkout))?);
        let after = unnamed(self.read_repository(None)?);
        let mut old = BTreeSet::new();
        let (gaps, unread) = self.new_gaps(&before[0].1, &after[0].1, &checkout, &mut old);
        let mut report = self.new_findings(&before, &after, base, &mut old)?;
        report.gaps = gaps;
        report.remarks.extend(footer::known_line(base, old.len()));
        self.write_report(&report, out)?;
        let failing = names_by_reason(report.findings.iter().filter(|row| self.fails_gate(row)));
        let outcome = Outcome::from_counts(failing.len(), unread.len());
        let line = footer::gate_line(base, failing.into_iter().chain(unread));
        match self.format {
            RisksFormat::Text | RisksFormat::Wide => writeln!(out, "{line}")?,
            RisksFormat::Json | RisksFormat::Sarif | RisksFormat::Markdown => {
                print_diagnostic(&line);
            }
        }
        Ok(outcome)
    }

    /// Returns the findings that are new or worse than at `base`, and adds the names of the others to `old`.
    pub(super) fn new_findings<'i>(
        &self,
        before: &[(String, RiskInput)],
        after: &'i [(String, RiskInput)],
        base: &str,
        old: &mut BTreeSet<String>,
    ) -> anyhow::Result<RisksReport<'i>> {
        let clusters = before.iter().map(|(_, input)| (&input.identity, &input.inventory));
        let mut known = KnownRisks::new(base, clusters);
        let whole = Self { namespace: None, database: None, ..self.clone() };
        whole.assess(before, Vec::new(), false, &mut |input, row| {
            known.add(&input.identity, row.group, &row.finding);
            false
        })?;

        let clusters: Vec<_> = after.iter().map(|(_, input)| &input.identity).collect();
        self.assess(after, Vec::new(), false, &mut |input, row| {
            let is_new = known.is_new(&mut row.finding, row.group, &input.identity, &clusters);
            if !is_new && row.finding.accepted.is_none() {
                old.insert(name(row));
            }
            is_new
        })
    }

    /// Returns the gaps that are new, and the names of those that fail the gate. Adds the others to `old`.
    fn new_gaps(
        &self,
        before: &RiskInput,
        after: &RiskInput,
        checkout: &Checkout,
        old: &mut BTreeSet<String>,
    ) -> (Vec<String>, Vec<String>) {
        let mut gaps = Vec::new();
        let mut unread = Vec::new();
        for (position, (file, gap)) in after.unread_files.iter().zip(&after.gaps).enumerate() {
            let label = format!("{file} (not read)");
            if before
                .unread_files
                .iter()
                .any(|earlier| checkout.place_of(earlier) == checkout.place_of(file))
            {
                old.insert(label);
            } else {
                gaps.push(gap.clone());
                unread.extend(
                    (position < after.failures || self.thresholds().contains(&Severity::Unknown))
                        .then_some(label),
                );
            }
        }
        (gaps, unread)
    }

    pub(super) fn fails_gate(&self, row: &Row<'_>) -> bool {
        gate::fails_gate(&row.finding, &self.thresholds())
    }
}
