//! The report of `firebreak risks`. Its JSON form is a stable API.

use std::collections::BTreeMap;
use std::io::{self, Write};

use jiff::Timestamp;
use serde::ser::SerializeMap as _;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

use super::{changes, in_cluster};
use crate::inputs::kubectl::ClusterFlags;
use crate::inputs::location::{InputFailure, SourceLocation};
use crate::inputs::records::{Records, not_installed};
use crate::inventory::{Group, GroupId, Inventory};
use crate::k8s::stored_runs::RUN_KIND;
use crate::object::escape_to_one_line;
use crate::report::VERSION;
use crate::report::formats::location::RepoRoot;
use crate::report::formats::{self, EntryStatus, Findings, ReportEntry};
use crate::risk::{Copies, Finding, Level, Limits, Severity, assess, linked_copies};
use crate::run::history::HISTORY_PAGE;
use crate::run::sanctioned::KIND;
use crate::run::spec::history::ReportedRun;
use crate::terminal::columns::columns;
use crate::terminal::output::TableFormat;

/// The groups to report, each with the location of its manifest.
pub(super) type Selected<'i> = BTreeMap<GroupId, Option<&'i SourceLocation>>;

#[derive(Serialize)]
pub(crate) struct RisksReport<'i> {
    version: &'static str,
    now: Timestamp,
    pub(crate) gaps: Vec<String>,
    pub(crate) summary: Summary,
    pub(crate) findings: Vec<Row<'i>>,
    #[serde(skip)]
    limits: Limits,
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
    pub(super) flags: &'i ClusterFlags,
}

pub(crate) struct Row<'i> {
    cluster: &'i str,
    flags: &'i ClusterFlags,
    pub(crate) group: &'i Group,
    source: Option<&'i SourceLocation>,
    /// Whether the database exists only as a manifest, so that its file identifies it.
    is_manifest: bool,
    pub(crate) finding: Finding,
}

/// Returns the runs on record, or the reason why some may be missing. Without the CRDs there are none.
pub(super) fn runs_of(records: &Records) -> Result<Vec<&ReportedRun>, &str> {
    let absent = [RUN_KIND, KIND, HISTORY_PAGE].map(not_installed);
    match records.gaps.iter().find(|gap| !absent.contains(gap)) {
        Some(gap) => Err(gap),
        None => Ok(records.history().into_iter().map(|(run, _)| run).collect()),
    }
}

/// Returns [`RisksReport::of`] as JSON.
pub(crate) fn report_of(
    inventory: &Inventory,
    records: &Records,
    namespace: &str,
    now: Timestamp,
    others: &[&Inventory],
) -> Value {
    json!(RisksReport::of(inventory, records, namespace, now, others))
}

impl<'i> RisksReport<'i> {
    pub(super) fn new(limits: Limits, gaps: Vec<String>) -> Self {
        Self {
            version: VERSION,
            now: limits.now,
            gaps,
            summary: Summary::default(),
            findings: Vec::new(),
            limits,
        }
    }

    /// Assesses a namespace, or all if it is empty. `others` are the other clusters of the fleet.
    pub(crate) fn of(
        inventory: &'i Inventory,
        records: &Records,
        namespace: &str,
        now: Timestamp,
        others: &[&Inventory],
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
        let selected = inventory
            .groups()
            .filter(|(_, group)| namespace.is_empty() || group.namespace == namespace)
            .map(|(id, _)| (id, None))
            .collect();
        report.add(
            ClusterSource { name: "", flags: ClusterFlags::NONE },
            inventory,
            runs_of(records),
            &copies,
            &selected,
        );
        report
    }

    pub(super) fn add(
        &mut self,
        ClusterSource { name: cluster, flags }: ClusterSource<'i>,
        inventory: &'i Inventory,
        runs: Result<Vec<&ReportedRun>, &str>,
        copies: &Copies,
        selected: &Selected<'i>,
    ) {
        let summary = &mut self.summary;
        summary.databases += selected
            .keys()
            .map(|id| inventory.group(*id))
            .filter(|group| group.database.is_some() && !group.is_scratch)
            .count();
        for finding in assess(inventory, runs, copies, self.limits) {
            let Some(&source) = selected.get(&finding.group) else {
                continue;
            };
            *match finding.level() {
                Level::Accepted => &mut summary.accepted,
                Level::Open(Severity::Critical) => &mut summary.critical,
                Level::Open(Severity::High) => &mut summary.high,
                Level::Open(Severity::Medium) => &mut summary.medium,
                Level::Open(Severity::Low) => &mut summary.low,
                Level::Open(Severity::Unknown) => &mut summary.unknown,
            } += 1;
            let group = inventory.group(finding.group);
            let is_manifest = inventory.is_from_manifests();
            self.findings.push(Row { cluster, flags, group, source, is_manifest, finding });
        }
        self.findings.sort_by_key(|row| row.finding.rank());
    }

    /// Whether the report fails `--fail-on` with this value.
    pub(super) fn reaches(&self, threshold: Severity) -> bool {
        if threshold == Severity::Unknown {
            return self.summary.unknown > 0 || !self.gaps.is_empty();
        }
        self.findings.iter().any(|row| row.finding.level() <= Level::Open(threshold))
    }

    pub(crate) fn write_table(&self, out: &mut dyn Write) -> io::Result<()> {
        self.write_columns(out, TableFormat::Text)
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
            for line in columns(&rows).lines() {
                writeln!(out, "{}", line.trim_start())?;
            }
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
            let level = match reason.severity() {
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

impl Row<'_> {
    fn cells(&self) -> [String; 6] {
        let Self { group, finding, .. } = self;
        let detail = match &finding.accepted {
            Some(accepted) => format!("until {}: {}", accepted.until, accepted.reason),
            None if finding.subjects.is_empty() => {
                finding.evidence.first().cloned().unwrap_or_default()
            }
            None => finding.subjects.join(", "),
        };
        let origin = match self.source {
            Some(source) if self.is_manifest => source.to_string(),
            _ => self.cluster.to_owned(),
        };
        let database =
            format!("{}/{} {}", group.namespace, group.name, group.unit).trim_end().to_owned();
        [
            origin,
            finding.level().name().to_owned(),
            database,
            finding.reason.name().to_owned(),
            detail,
            finding.fix.clone(),
        ]
    }

    fn explanation(&self) -> Vec<String> {
        let finding = &self.finding;
        // The place to change a manifest is its file.
        let commands = finding.remedy.changes.iter().filter(|_| !self.is_manifest);
        finding
            .evidence
            .iter()
            .cloned()
            .chain(
                finding.accepted.iter().map(|accepted| {
                    format!("accepted until {}: {}", accepted.until, accepted.reason)
                }),
            )
            .chain([format!("fix: {}", finding.fix)])
            .chain(commands.map(|change| format!("  {}", changes::command(change, self.flags))))
            .chain(finding.proof.map(|proof| format!("experiment: {}", proof.describe(self.group))))
            .map(|line| escape_to_one_line(&line))
            .collect()
    }
}

impl Serialize for Row<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { group, finding, .. } = self;
        let mut map = serializer.serialize_map(None)?;
        if !self.cluster.is_empty() {
            map.serialize_entry("cluster", self.cluster)?;
        }
        map.serialize_entry("kind", &*group.kind)?;
        map.serialize_entry("namespace", &*group.namespace)?;
        map.serialize_entry("name", &*group.name)?;
        map.serialize_entry("unit", &(!group.unit.is_empty()).then_some(&*group.unit))?;
        map.serialize_entry("source", &self.source)?;
        map.serialize_entry("severity", finding.reason.severity().name())?;
        map.serialize_entry("reason", finding.reason.name())?;
        map.serialize_entry("summary", finding.reason.meaning())?;
        map.serialize_entry("subjects", &finding.subjects)?;
        map.serialize_entry("evidence", &finding.evidence)?;
        map.serialize_entry("fix", &finding.fix)?;
        let remedy = &finding.remedy;
        let changes: Vec<Value> =
            remedy.changes.iter().map(|change| changes::to_json(change, self.flags)).collect();
        map.serialize_entry("prerequisites", &remedy.prerequisites)?;
        map.serialize_entry("changes", &changes)?;
        map.serialize_entry("restartsMembers", &remedy.restarts_members)?;
        let experiment = finding.proof.map(|proof| json!({"description": proof.describe(group), "manifest": proof.manifest(group)}));
        map.serialize_entry("experiment", &experiment)?;
        let accepted = finding
            .accepted
            .as_ref()
            .map(|accepted| json!({"until": accepted.until, "reason": accepted.reason}));
        map.serialize_entry("accepted", &accepted)?;
        map.end()
    }
}
