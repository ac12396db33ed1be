//! Finds the last result of each kind of fault for each database.

use std::collections::BTreeMap;

use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::api::history::ReportedRun;
use crate::model::inventory::{GroupId, Inventory, Writer};
use crate::run::failover::Shortfall;
use crate::run::history::RESTORE;
use crate::run::target;

/// A kind of fault, by what it shows about a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FaultKind {
    Failover,
    MemberLoss,
    Network,
    Resources,
    Disk,
    Node,
    Restore,
    Other,
}

impl FaultKind {
    const ALL: [Self; 8] = [
        Self::Failover,
        Self::MemberLoss,
        Self::Network,
        Self::Resources,
        Self::Disk,
        Self::Node,
        Self::Restore,
        Self::Other,
    ];

    /// Returns the kind of a run. Runs store their action as a string, and may be from any release.
    fn of(run: &ReportedRun) -> Self {
        let matches =
            |kind: &Self| kind.action_prefixes().iter().any(|prefix| run.fault.starts_with(prefix));
        let kind = Self::ALL.into_iter().find(matches).unwrap_or(Self::Other);

        let is_failover = run.primary && Shortfall::from_reason(&run.reason).is_none();
        if kind == Self::MemberLoss && is_failover { Self::Failover } else { kind }
    }

    /// Returns the starts of the names of its actions. The first kind that matches counts.
    fn action_prefixes(self) -> &'static [&'static str] {
        match self {
            Self::MemberLoss => &["Pod", "Container", "Scale"],
            Self::Network => &["Network", "Dns"],
            Self::Resources => &["Cpu", "Memory", "NodeStress"],
            Self::Disk => &["Io", "Disk", "Block", "Volume"],
            Self::Node => &["Node", "Machine"],
            Self::Restore => &[RESTORE],
            Self::Failover | Self::Other => &[],
        }
    }

    /// Returns the name in reports, which is a stable API.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Failover => "Failover",
            Self::MemberLoss => "Member loss",
            Self::Network => "Network",
            Self::Resources => "Resources",
            Self::Disk => "Disk",
            Self::Node => "Node",
            Self::Restore => "Restore",
            Self::Other => "Other",
        }
    }
}

/// The conclusive runs on each database or workload, newest first.
pub(crate) struct Coverage<'r>(BTreeMap<GroupId, Vec<&'r ReportedRun>>);

impl<'r> Coverage<'r> {
    /// Assigns runs, which are given newest first, to the groups that their targets name now.
    pub(crate) fn new(runs: impl Iterator<Item = &'r ReportedRun>, inventory: &Inventory) -> Self {
        let mut targets = BTreeMap::new();
        let mut groups = BTreeMap::<_, Vec<_>>::new();
        for run in runs.filter(|it| it.conclusive) {
            let Some(it) = &run.target else { continue };
            let key = (&run.namespace, &it.namespace, &it.kind, &it.name, &it.unit);
            let group = targets.entry(key).or_insert_with(|| {
                let spec = SanctionedExperimentSpec {
                    workload: run.target.clone(),
                    ..SanctionedExperimentSpec::default()
                };
                target::find(&spec, &run.namespace, inventory).ok()
            });
            if let Some(group) = group {
                groups.entry(*group).or_default().push(run);
            }
        }
        Self(groups)
    }

    pub(crate) fn runs(&self, group: GroupId) -> &[&'r ReportedRun] {
        self.0.get(&group).map_or(&[], Vec::as_slice)
    }

    /// Returns each kind of fault that applies to a database, with its last run.
    pub(crate) fn last_runs(
        &self,
        group: GroupId,
        inventory: &Inventory,
    ) -> Vec<(FaultKind, Option<&'r ReportedRun>)> {
        let database = inventory.group(group).database.as_ref();
        let has_no_leader =
            database.is_some_and(|database| matches!(database.writer, Writer::Any { .. }));
        let last_run =
            |kind| self.runs(group).iter().copied().find(|run| FaultKind::of(run) == kind);
        let is_expected =
            |kind| kind != FaultKind::Other && !(kind == FaultKind::Failover && has_no_leader);
        FaultKind::ALL
            .into_iter()
            .map(|kind| (kind, last_run(kind)))
            .filter(|(kind, run)| run.is_some() || is_expected(*kind))
            .collect()
    }
}
