//! The report of `firebreak risks`. Its JSON form is a stable API.

use std::collections::BTreeMap;
use std::io::{self, Write};

use jiff::Timestamp;
use serde::Serialize;

use super::in_cluster;
use super::row::Row;
use crate::api::history::ReportedRun;
use crate::base::advice::Destination;
use crate::base::object::escape_to_one_line;
use crate::base::source::SourceLocation;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::records::{Records, not_installed};
use crate::cli::report::VERSION;
use crate::cli::report::formats::location::RepoRoot;
use crate::cli::report::formats::{self, EntryStatus, Findings, ReportEntry};
use crate::cli::terminal::columns::{has_headers, table};
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::model::inventory::{Declared, Group, GroupId, Inventory};
use crate::risk::{
    AcceptedRisk, Copies, Finding, Level, Limits, Severity, assess, assess_declared, is_shut_down,
    linked_copies,
};
use crate::run::history::HISTORY_PAGE;
use crate::run::sanctioned::KIND;
use crate::run::sanctioned::RUN_KIND;

const NOT_IN_MANIFESTS: &str = "Manifests do not show where members run, the budgets that operators create, completed backups or runs; read a cluster for those.";

/// The databases and workloads to report, each with the location of its manifest.
#[derive(Default)]
pub(super) struct Selected<'i> {
    pub(super) groups: BTreeMap<GroupId, Option<&'i SourceLocation>>,
    pub(super) declared: Vec<(&'i Declared, Option<&'i SourceLocation>)>,
}

/// A database that was found, whether or not it has findings.
#[derive(Serialize)]
struct Listed<'i> {
    #[serde(skip_serializing_if = "str::is_empty")]
    cluster: &'i str,
    kind: &'i str,
    namespace: &'i str,
    name: &'i str,
    unit: Option<&'i str>,
    engine: &'i str,
    source: Option<&'i SourceLocation>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RisksReport<'i> {
    version: &'static str,
    now: Timestamp,
    pub(crate) gaps: Vec<String>,
    pub(crate) summary: Summary,
    /// What no input of this kind can show. Unlike a gap, it fails no gate.
    #[serde(skip_serializing_if = "Option::is_none")]
    not_shown: Option<&'static str>,
    /// What was left out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) remarks: Vec<String>,
    databases: Vec<Listed<'i>>,
    pub(crate) findings: Vec<Row<'i>>,
    #[serde(skip)]
    limits: Limits,
    /// The acceptances of the project file.
    #[serde(skip)]
    pub(super) accepted_risks: Vec<AcceptedRisk>,
    /// What has been reported about each manifest, with its position among the findings.
    #[serde(skip)]
    said: BTreeMap<String, usize>,
}

#[derive(Default, Serialize)]
pub(crate) struct Summary {
    databases: usize,
    critical: usize,
    high: usize,
    medium: usize,
    low: usize,
    unknown: usize,
    accepted: usize,
}

/// The cluster that findings come from.
#[derive(Clone, Copy)]
pub(super) struct ClusterSource<'i> {
    /// Empty unless it is one of several.
    pub(super) name: &'i str,
    pub(super) destination: &'i Destination,
}

/// Returns the runs on record, or the reason why some may be missing. Without the CRDs there are none.
pub(super) fn runs_of(records: &Records) -> Result<Vec<&ReportedRun>, &str> {
    let absent = [RUN_KIND, KIND, HISTORY_PAGE].map(not_installed);
    match records.gaps.iter().find(|gap| !absent.contains(gap)) {
        Some(gap) => Err(gap),
        None => Ok(records.history().into_iter().map(|(run, _)| run).collect()),
    }
}

impl<'i> RisksReport<'i> {
    pub(super) fn new(limits: Limits, gaps: Vec<String>) -> Self {
        Self {
            version: VERSION,
            now: limits.now,
            gaps,
            summary: Summary::default(),
            not_shown: None,
            remarks: Vec::new(),
            databases: Vec::new(),
            findings: Vec::new(),
            limits,
            accepted_risks: Vec::new(),
            said: BTreeMap::new(),
        }
    }

    /// Assesses a namespace, or all if it is empty. `others` are the other clusters of the fleet.
    pub(crate) fn of(
        inventory: &'i Inventory,
        records: &Records,
        namespace: &str,
        now: Timestamp,
        others: &[&Inventory],
        destination: &'i Destination,
    ) -> Self {
        let gaps = inventory
            .unavailable()
            .map(str::to_owned)
            .into_iter()
            .chain(inventory.invalid_profiles().iter().cloned());
        let mut report = Self::new(Limits::at(now), gaps.collect());
        let is_partial = others.iter().any(|other| other.unavailable().is_some());
        let copies =
            linked_copies(&[others, &[inventory]].concat(), is_partial).pop().unwrap_or_default();
        let is_selected = |group: &Group| namespace.is_empty() || group.namespace == namespace;
        let groups = inventory
            .groups()
            .filter(|(id, group)| is_selected(group) && !inventory.is_implied(*id));
        let declared = inventory.declared().iter().filter(|declared| is_selected(&declared.group));
        let selected = Selected {
            groups: groups.map(|(id, _)| (id, None)).collect(),
            declared: declared.map(|declared| (declared, None)).collect(),
        };
        let rows = report.assess(
            ClusterSource { name: "", destination },
            inventory,
            runs_of(records),
            &copies,
            &selected,
        );
        report.add(rows, None);
        report.findings.sort_by_key(|row| row.finding.rank());
        report
    }

    /// Lists the selected databases, and returns their findings.
    pub(super) fn assess(
        &mut self,
        ClusterSource { name: cluster, destination }: ClusterSource<'i>,
        inventory: &'i Inventory,
        runs: Result<Vec<&ReportedRun>, &str>,
        copies: &Copies,
        selected: &Selected<'i>,
    ) -> Vec<Row<'i>> {
        let mut rows = Vec::new();
        let is_manifest = inventory.is_from_manifests();
        self.not_shown = self.not_shown.or(is_manifest.then_some(NOT_IN_MANIFESTS));
        let row = |group, source, is_declared, finding: Finding| Row {
            cluster,
            destination,
            group,
            source,
            is_manifest,
            is_declared,
            deployed_in: Vec::new(),
            finding,
        };
        for (id, source) in &selected.groups {
            let group = inventory.group(*id);
            let engine = group.database.as_ref().map(|database| database.engine.as_str());
            if let Some(engine) =
                engine.or(inventory.engine_without_volume(*id)).filter(|_| !group.is_scratch)
            {
                self.list(cluster, group, engine, *source);
            }
            if is_shut_down(group) {
                let remark =
                    format!("{group} is shut down, so only its backups and volumes were assessed.");
                if !self.remarks.contains(&remark) {
                    self.remarks.push(remark);
                }
            }
        }
        for finding in assess(inventory, runs, copies, self.limits) {
            if let Some(&source) = selected.groups.get(&finding.group) {
                rows.push(row(inventory.group(finding.group), source, false, finding));
            }
        }
        for &(declared, source) in &selected.declared {
            self.list(cluster, &declared.group, &declared.engine, source);
            for finding in assess_declared(declared, inventory, self.limits) {
                rows.push(row(&declared.group, source, true, finding));
            }
        }
        for row in &mut rows {
            for risk in &self.accepted_risks {
                risk.apply(&mut row.finding, row.group, inventory, self.limits.now);
            }
        }
        rows
    }

    /// Adds the findings of a cluster, which has a name if it is one of several in a repository.
    pub(super) fn add(&mut self, rows: Vec<Row<'i>>, name: Option<&'i str>) {
        for row in rows {
            let finding = &row.finding;
            let said = format!(
                "{} {} {:?}",
                finding.level().name(),
                finding.reason.name(),
                finding.evidence
            );
            let earlier =
                self.said_before(row.group, row.source.filter(|_| row.is_manifest), &said);
            let position = earlier.unwrap_or(self.findings.len());
            if earlier.is_none() {
                self.push(row);
            }
            self.findings[position].deployed_in.extend(name);
        }
    }

    fn list(
        &mut self,
        cluster: &'i str,
        group: &'i Group,
        engine: &'i str,
        source: Option<&'i SourceLocation>,
    ) {
        if self.said_before(group, source, "").is_some() {
            return;
        }
        self.summary.databases += 1;
        self.databases.push(Listed {
            cluster,
            kind: &group.kind,
            namespace: &group.namespace,
            name: &group.name,
            unit: Some(group.unit.as_str()).filter(|unit| !unit.is_empty()),
            engine,
            source,
        });
    }

    /// Returns the finding in which the same was said about a manifest, as when two clusters get one file.
    fn said_before(
        &mut self,
        group: &Group,
        source: Option<&SourceLocation>,
        said: &str,
    ) -> Option<usize> {
        let key = format!("{} {group} {said}", source?);
        let earlier = self.said.get(&key).copied();
        self.said.entry(key).or_insert(self.findings.len());
        earlier
    }

    fn push(&mut self, row: Row<'i>) {
        let summary = &mut self.summary;
        *match row.finding.level() {
            Level::Accepted => &mut summary.accepted,
            Level::Open(Severity::Critical) => &mut summary.critical,
            Level::Open(Severity::High) => &mut summary.high,
            Level::Open(Severity::Medium) => &mut summary.medium,
            Level::Open(Severity::Low) => &mut summary.low,
            Level::Open(Severity::Unknown) => &mut summary.unknown,
        } += 1;
        self.findings.push(row);
    }

    /// Whether the report fails `--fail-on` with this value.
    pub(super) fn reaches(&self, threshold: Severity) -> bool {
        if threshold == Severity::Unknown {
            return self.summary.unknown > 0 || !self.gaps.is_empty();
        }
        self.findings.iter().any(|row| row.finding.level() <= Level::Open(threshold))
    }

    pub(super) fn write_columns(&self, out: &mut dyn Write, format: TableFormat) -> io::Result<()> {
        if let Some(first) = self.findings.first() {
            let origin = match first.cluster {
                "" if first.is_manifest => "FILE",
                "" => "",
                _ => "CLUSTER",
            };
            let header =
                [origin, "SEVERITY", "DATABASE", "REASON", "DETAIL", "FIX"].map(str::to_owned);
            let rows: Vec<_> = [header]
                .into_iter()
                .chain(self.findings.iter().map(Row::cells))
                .map(|row| format.cells(row, 5))
                .collect();
            for line in table(&rows).lines() {
                writeln!(out, "{}", line.trim_start())?;
            }
        }
        if !has_headers() {
            for gap in &self.gaps {
                print_diagnostic(&format!("the report is incomplete: {gap}"));
            }
            return Ok(());
        }
        if !self.findings.is_empty() {
            writeln!(out, "\nFor evidence and fixes, add --explain or --database NAME.")?;
        }
        self.write_summary(out)
    }

    pub(super) fn write_explained(&self, out: &mut dyn Write) -> io::Result<()> {
        for row in &self.findings {
            let finding = &row.finding;
            let [origin, severity, ..] = row.cells();
            let title = format!("{severity} {}: {}", finding.reason.name(), row.group);
            writeln!(out, "{}", escape_to_one_line(&in_cluster(&origin, &title)))?;
            for line in row.explanation() {
                writeln!(out, "  {line}")?;
            }
            if let Some(manifest) = finding.proof.and_then(|proof| proof.manifest(row.group)) {
                writeln!(
                    out,
                    "    targets: {}, native: {}",
                    manifest["spec"]["targets"], manifest["spec"]["native"]
                )?;
            }
            writeln!(out)?;
        }
        self.write_summary(out)
    }

    fn write_summary(&self, out: &mut dyn Write) -> io::Result<()> {
        for gap in &self.gaps {
            writeln!(out, "incomplete: {}", escape_to_one_line(gap))?;
        }
        self.write_counts(out)
    }

    pub(super) fn write_counts(&self, out: &mut dyn Write) -> io::Result<()> {
        for note in self.remarks.iter().map(String::as_str).chain(self.not_shown) {
            writeln!(out, "{note}")?;
        }
        let Summary { databases, critical, high, medium, low, unknown, accepted } = self.summary;
        writeln!(
            out,
            "databases: {databases}; findings: {critical} critical, {high} high, {medium} medium, {low} low, {unknown} unknown, {accepted} accepted"
        )
    }

    /// Converts the gaps, and the findings that are not accepted, for a CI system.
    pub(super) fn to_findings(&self) -> Findings {
        let repo = RepoRoot::discover();
        let nowhere = SourceLocation::without_line("-");
        let entry = |row: &Row<'_>| {
            let reason = row.finding.reason;
            let location = repo.start(row.source.unwrap_or(&nowhere));
            let level = match row.finding.severity {
                Severity::Critical | Severity::High => formats::Severity::Error,
                Severity::Medium => formats::Severity::Warning,
                Severity::Low | Severity::Unknown => formats::Severity::Note,
            };
            let finding = formats::Finding::new(
                reason.name(),
                level,
                location.clone(),
                &row.explanation().join("\n"),
            );
            let name = in_cluster(row.cluster, &row.group.to_string());
            ReportEntry::from_findings(
                location,
                &name,
                EntryStatus::Wrong("at risk"),
                vec![finding],
            )
        };
        let gaps = self
            .gaps
            .iter()
            .map(|gap| ReportEntry::from_failure(&repo, &InputFailure::at(nowhere.clone(), gap)));
        Findings {
            command: "firebreak risks",
            entries: self
                .findings
                .iter()
                .filter(|row| row.finding.accepted.is_none())
                .map(entry)
                .chain(gaps)
                .collect(),
            ..Findings::default()
        }
    }
}
