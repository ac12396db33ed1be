//! One finding of the report of `firebreak risks`, as text and as JSON, which is a stable API.

use serde::ser::SerializeMap as _;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

use super::{changes, in_cluster};
use crate::base::advice::Destination;
use crate::base::object::{escape_to_one_line, short_list};
use crate::base::source::SourceLocation;
use crate::model::inventory::Group;
use crate::risk::Finding;

/// Subjects that only tell findings on backups apart. Their evidence says more.
const BACKUP_ASPECTS: [&str; 3] = ["interval", "schedule", "store"];

pub(crate) struct Row<'i> {
    pub(super) cluster: &'i str,
    pub(super) destination: &'i Destination,
    pub(crate) group: &'i Group,
    pub(super) source: Option<&'i SourceLocation>,
    /// Whether the database exists only as a manifest, so that its file identifies it.
    pub(super) is_manifest: bool,
    /// Whether not even its workloads are known, so that the group of its finding means nothing.
    pub(crate) is_declared: bool,
    /// The clusters that have this finding, if the repository has several.
    pub(super) deployed_in: Vec<&'i str>,
    pub(crate) finding: Finding,
}

impl Row<'_> {
    fn database(&self) -> String {
        let group = self.group;
        format!("{}/{} {}", group.namespace, group.name, group.unit).trim_end().to_owned()
    }

    pub(super) fn database_in_cluster(&self) -> String {
        in_cluster(self.cluster, &self.database()) + &self.cluster_suffix()
    }

    fn cluster_suffix(&self) -> String {
        if self.deployed_in.is_empty() {
            String::new()
        } else {
            format!(" in {}", short_list(&self.deployed_in).replace(", ", " and "))
        }
    }

    pub(super) fn cells(&self) -> [String; 6] {
        let finding = &self.finding;
        let detail = match &finding.accepted {
            Some(accepted) => format!("until {}: {}", accepted.until, accepted.reason),
            None if finding.subjects.is_empty()
                || finding
                    .subjects
                    .iter()
                    .all(|subject| BACKUP_ASPECTS.contains(&subject.as_str())) =>
            {
                finding.evidence.first().cloned().unwrap_or_default()
            }
            None => finding.subjects.join(", "),
        };
        let origin = match self.source {
            Some(source) if self.is_manifest => source.to_string() + &self.cluster_suffix(),
            _ => self.cluster.to_owned(),
        };
        [
            origin,
            finding.level().name().to_owned(),
            self.database(),
            finding.reason.name().to_owned(),
            detail,
            finding.fix_for(self.group).sentence(self.destination),
        ]
    }

    /// Returns the fix after a label: on the same line, or as a numbered list if it has several steps.
    pub(super) fn fix_lines(&self, label: &str) -> Vec<String> {
        let steps = self.finding.fix_for(self.group).step_texts(self.destination);
        if let [only] = steps.as_slice() {
            return vec![format!("{label}: {only}")];
        }
        let numbered = (1..).zip(steps).map(|(number, step)| format!("  {number}. {step}"));
        [format!("{label}:")].into_iter().chain(numbered).collect()
    }

    pub(super) fn explanation(&self) -> Vec<String> {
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
            .chain(self.fix_lines("fix"))
            .chain(
                commands.map(|change| format!("  {}", changes::command(change, self.destination))),
            )
            .chain(finding.proof.map(|proof| {
                format!("experiment: {}", proof.describe(self.group).sentence(self.destination))
            }))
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
        if !self.deployed_in.is_empty() {
            map.serialize_entry("deployedIn", &self.deployed_in)?;
        }
        map.serialize_entry("kind", &*group.kind)?;
        map.serialize_entry("namespace", &*group.namespace)?;
        map.serialize_entry("name", &*group.name)?;
        map.serialize_entry("unit", &(!group.unit.is_empty()).then_some(&*group.unit))?;
        map.serialize_entry("source", &self.source)?;
        map.serialize_entry("severity", finding.severity.name())?;
        map.serialize_entry("reason", finding.reason.name())?;
        map.serialize_entry("summary", finding.reason.meaning())?;
        map.serialize_entry("subjects", &finding.subjects)?;
        map.serialize_entry("evidence", &finding.evidence)?;
        let fix = finding.fix_for(group);
        map.serialize_entry("fix", &fix.sentence(self.destination))?;
        map.serialize_entry("steps", &fix.step_texts(self.destination))?;
        map.serialize_entry("advice", &fix.pieces(self.destination))?;
        let remedy = &finding.remedy;
        let changes: Vec<Value> = remedy
            .changes
            .iter()
            .map(|change| changes::to_json(change, self.destination))
            .collect();
        map.serialize_entry("prerequisites", &remedy.prerequisites)?;
        map.serialize_entry("changes", &changes)?;
        map.serialize_entry("restartsMembers", &remedy.restarts_members)?;
        let experiment = finding.proof.map(|proof| json!({"description": proof.describe(group).sentence(self.destination), "manifest": proof.manifest(group)}));
        map.serialize_entry("experiment", &experiment)?;
        let accepted = finding
            .accepted
            .as_ref()
            .map(|accepted| json!({"until": accepted.until, "reason": accepted.reason}));
        map.serialize_entry("accepted", &accepted)?;
        map.end()
    }
}
