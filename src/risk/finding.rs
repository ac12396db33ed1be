//! Findings, and the experiments that would prove them.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::acceptance::Acceptance;
use super::fix::{Need, Remedy};
use super::{Reason, Severity};
use crate::api::experiment::sanctioned::TargetRole;
use crate::api::policy::{GROUP, VERSION};
use crate::base::advice::{Advice, advice, command};
use crate::model::inventory::{Group, GroupId};
use crate::run::sanctioned::{KIND, MAX_NAME_LEN};

/// The experiment for a real weakness causes the outage that the finding warns of.
const SAFELY: &str = "in staging first";

/// One weakness of one database.
pub(crate) struct Finding {
    pub(crate) group: GroupId,
    pub(crate) reason: Reason,
    pub(crate) severity: Severity,
    /// Whether something is broken now. The others say what could happen.
    pub(crate) is_present: bool,
    /// The nodes, zones, budgets or kinds of fault that it is about.
    pub(crate) subjects: Vec<String>,
    pub(crate) evidence: Vec<String>,
    /// [`ANY_DATABASE`] stands for the database in it, so that databases can share a fix.
    ///
    /// [`ANY_DATABASE`]: crate::base::advice::ANY_DATABASE
    pub(crate) fix: Advice,
    pub(crate) remedy: Remedy,
    /// What the fix has to achieve, until it is found.
    pub(super) need: Option<Need>,
    pub(crate) proof: Option<Proof>,
    pub(crate) accepted: Option<Acceptance>,
    /// Another reason whose acceptance also accepts this finding.
    pub(super) accepted_with: Option<Reason>,
}

/// An experiment that would show a finding to be real, or its fix to work.
#[derive(Clone, Copy)]
pub(crate) enum Proof {
    /// Cuts off this many of these `targets`, which is how a lost node looks to the others.
    Partition(TargetRole, u32),
    Delete(TargetRole),
    Drain(u32),
    Restore,
    /// The drill that failed. A new draft may check less, and would clear the failure.
    FailedDrill,
    /// A fault that needs a chaos tool or an image.
    Library,
}

impl Proof {
    pub(crate) fn describe(self, group: &Group) -> Advice {
        let description = match self {
            Self::Partition(TargetRole::Primary, _) => format!("cut off the primary, {SAFELY}"),
            Self::Partition(_, count) => format!("cut off {count} of its members, {SAFELY}"),
            Self::Delete(TargetRole::Primary) => format!("delete the primary, {SAFELY}"),
            Self::Delete(_) => format!("delete one member, {SAFELY}"),
            Self::Drain(count) => {
                format!("drain {count} of its members from their nodes, {SAFELY}")
            }
            Self::Restore => {
                let draft = command!("firebreak init drill {}/{}", group.namespace, group.name);
                return advice!["run the drill that ", draft, " prints"];
            }
            Self::FailedDrill => "run the failed drill again".to_owned(),
            Self::Library => {
                "adapt a fault of this kind from the library of experiments".to_owned()
            }
        };
        description.into()
    }

    /// Returns a SanctionedExperiment without a schedule, if firebreak can inject the fault itself.
    pub(crate) fn manifest(self, group: &Group) -> Option<Value> {
        let (targets, fault, settings) = match self {
            Self::Partition(targets, count) => {
                (targets, "partition", json!({"count": count, "duration": "1m"}))
            }
            Self::Delete(targets) => (targets, "podDelete", json!({"count": 1})),
            Self::Drain(count) => {
                (TargetRole::Any, "drain", json!({"count": count, "duration": "2m", "evict": true}))
            }
            Self::Restore | Self::FailedDrill | Self::Library => return None,
        };
        let name =
            format!("{fault}-{}-{targets:?}-{}-{}", settings["count"], group.name, group.unit)
                .to_lowercase();
        let name = name[..name.floor_char_boundary(MAX_NAME_LEN)].trim_end_matches(['-', '.']);
        let mut manifest = json!({
            "apiVersion": format!("{GROUP}/{VERSION}"), "kind": KIND,
            "metadata": {"name": name, "namespace": &*group.namespace},
            "spec": {"hypothesis": "The database keeps serving, and recovers.", "targets": targets,
                "database": {"kind": &*group.kind, "name": &*group.name}, "native": {fault: settings}},
        });
        if !group.unit.is_empty() {
            manifest["spec"]["database"]["unit"] = json!(&*group.unit);
        }
        Some(manifest)
    }
}

/// The severity of a finding, unless it is accepted. Worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Level {
    Open(Severity),
    Accepted,
}

impl Level {
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        Severity::ALL.into_iter().map(Self::Open).chain([Self::Accepted])
    }

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Open(severity) => severity.name(),
            Self::Accepted => "Accepted",
        }
    }
}

impl Finding {
    /// Drops the patches and the experiment, which take most of its memory.
    pub(crate) fn without_manifests(self) -> Self {
        Self { remedy: Remedy::default(), proof: None, ..self }
    }

    /// Returns the fix, with the name of its database in it.
    pub(crate) fn fix_for(&self, group: &Group) -> Advice {
        self.fix.clone().for_database(&format!("{}/{}", group.namespace, group.name))
    }

    pub(crate) fn level(&self) -> Level {
        if self.accepted.is_some() { Level::Accepted } else { Level::Open(self.severity) }
    }

    /// Returns the key by which findings are sorted. What is broken now comes first.
    pub(crate) fn rank(&self) -> (bool, bool, Severity) {
        (self.accepted.is_some(), !self.is_present, self.severity)
    }

    pub(super) fn about(&mut self, subject: impl Into<String>) -> &mut Self {
        self.subjects.push(subject.into());
        self
    }

    /// Sets the experiment, unless earlier evidence came with one.
    pub(super) fn proof(&mut self, proof: Proof) -> &mut Self {
        self.proof.get_or_insert(proof);
        self
    }

    /// Sets the fix, unless earlier evidence came with one.
    pub(super) fn fix(&mut self, fix: impl Into<Advice>) {
        if self.fix.is_empty() && self.need.is_none() {
            self.fix = fix.into();
        }
    }

    /// Leaves the fix to be found, unless earlier evidence came with one.
    pub(super) fn need(&mut self, need: Need) {
        if self.fix.is_empty() {
            self.need.get_or_insert(need);
        }
    }
}

/// The findings of one database.
pub(super) struct Findings {
    pub(super) group: GroupId,
    pub(super) by_reason: BTreeMap<Reason, Finding>,
}

impl Findings {
    pub(super) fn new(group: GroupId) -> Self {
        Self { group, by_reason: BTreeMap::new() }
    }

    /// Adds evidence to the finding with this reason.
    pub(super) fn add(&mut self, reason: Reason, evidence: impl Into<String>) -> &mut Finding {
        let finding = self.by_reason.entry(reason).or_insert_with(|| Finding {
            group: self.group,
            reason,
            severity: reason.severity(),
            is_present: [Reason::NotServing, Reason::MembersDown, Reason::DependencyDown]
                .contains(&reason),
            subjects: Vec::new(),
            evidence: Vec::new(),
            fix: Advice::default(),
            remedy: Remedy::default(),
            need: None,
            proof: None,
            accepted: None,
            accepted_with: None,
        });
        finding.evidence.push(evidence.into());
        finding
    }

    pub(super) fn has(&self, reason: Reason) -> bool {
        self.by_reason.contains_key(&reason)
    }

    /// Lowers the severity of a finding, if the database has it.
    pub(super) fn lower(&mut self, reason: Reason, severity: Severity) {
        if let Some(finding) = self.by_reason.get_mut(&reason) {
            let is_milder = severity > finding.severity || finding.severity == Severity::Unknown;
            finding.severity = if is_milder { severity } else { finding.severity };
        }
    }
}
