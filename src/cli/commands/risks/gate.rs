//! `risks --base`: reports the findings that a change adds or makes worse.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;

use super::overview::names_by_reason;
use super::report::RisksReport;
use super::row::Row;
use super::worsening::is_no_worse;
use super::{RiskInput, RisksArgs, RisksFormat};
use crate::cli::inputs::repository::revision::Checkout;
use crate::cli::report::footer;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::gate::ClusterIdentity;
use crate::model::assessment::is_cache;
use crate::model::inventory::Group;
use crate::risk::{Level, Reason, Severity};

/// The findings of the base revision, by the name of their cluster and their database.
type Known = BTreeMap<(String, String), Vec<(Reason, Level)>>;

fn identities(inputs: &[(String, RiskInput)]) -> Vec<&ClusterIdentity> {
    inputs.iter().map(|(_, input)| &input.identity).collect()
}

pub(super) fn unnamed(inputs: Vec<RiskInput>) -> Vec<(String, RiskInput)> {
    inputs.into_iter().map(|input| (String::new(), input)).collect()
}

pub(super) fn name(row: &Row<'_>) -> String {
    format!("{} ({})", row.database_in_cluster(), row.finding.reason.name())
}

impl RiskInput {
    fn has_data_of(&self, group: &Group) -> bool {
        let inventory = &self.inventory;
        let written = inventory
            .id_of(group)
            .and_then(|id| inventory.group(id).database.as_ref())
            .map(|database| &database.engine);
        let declared = inventory
            .declared()
            .iter()
            .find(|own| own.group.resource() == group.resource() && own.group.unit == group.unit);
        written.or(declared.map(|own| &own.engine)).is_some_and(|engine| !is_cache(engine))
    }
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
        let known = self.known_findings(before)?;
        self.assess(after, Vec::new(), false, &mut |input, row| {
            let group = row.group;
            let positions = input.identity.counterparts_for(
                &group.namespace,
                &group.name,
                &identities(after),
                &identities(before),
            );
            let mut earlier = positions.iter().map(|position| &before[*position].1);
            let mut findings = earlier
                .clone()
                .filter_map(|cluster| {
                    known.get(&(cluster.identity.name.clone(), group.to_string()))
                })
                .flatten();
            if findings.any(|finding| is_no_worse(row, *finding)) {
                old.extend(row.finding.accepted.is_none().then(|| name(row)));
                return false;
            }
            if (row.finding.reason, row.finding.severity)
                == (Reason::BackupUnknown, Severity::Unknown)
                && earlier.any(|cluster| cluster.has_data_of(group))
            {
                row.finding.severity = Severity::High;
                row.finding.fix = format!("compare its backup job or schedule with that at {base}, and correct it: a job must dump all data, from this database's Service, to lasting storage").into();
                row.finding.evidence.insert(
                    0,
                    format!("the manifests show a backup of it at {base}, and no longer do"),
                );
            }
            true
        })
    }

    fn known_findings(&self, before: &[(String, RiskInput)]) -> anyhow::Result<Known> {
        let mut known = Known::new();
        let whole = Self { namespace: None, database: None, ..self.clone() };
        whole.assess(before, Vec::new(), false, &mut |input, row| {
            let own =
                known.entry((input.identity.name.clone(), row.group.to_string())).or_default();
            own.push((row.finding.reason, row.finding.level()));
            false
        })?;
        Ok(known)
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
        let level = row.finding.level();
        self.thresholds().iter().any(|threshold| {
            level == Level::Open(*threshold)
                || *threshold != Severity::Unknown && level < Level::Open(*threshold)
        })
    }
}
