//! Finds the last result of each kind of fault for each database.

use std::collections::BTreeMap;

use crate::inventory::{GroupId, Inventory, Writer};
use crate::run::history::RESTORE;
use crate::run::spec::history::ReportedRun;
use crate::run::spec::sanctioned::SanctionedExperimentSpec;
use crate::run::target;

pub(super) const FAILOVER: &str = "Failover";
pub(super) const MEMBER_LOSS: &str = "Member loss";
const OTHER: &str = "Other";

/// Kinds of fault, each with the starts of the names of its actions. The first match counts.
const KINDS: [(&str, &[&str]); 7] = [
    (FAILOVER, &[]),
    (MEMBER_LOSS, &["Pod", "Container", "Scale"]),
    ("Network", &["Network", "Dns"]),
    ("Resources", &["Cpu", "Memory", "NodeStress"]),
    ("Disk", &["Io", "Disk", "Block", "Volume"]),
    ("Node", &["Node", "Machine"]),
    (RESTORE, &[RESTORE]),
];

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
    ) -> Vec<(&'static str, Option<&'r ReportedRun>)> {
        let database = inventory.group(group).database.as_ref();
        let has_no_leader =
            database.is_some_and(|database| matches!(database.writer, Writer::Any { .. }));
        KINDS
            .iter()
            .map(|(kind, _)| *kind)
            .chain([OTHER])
            .map(|kind| (kind, self.runs(group).iter().copied().find(|run| kind_of(run) == kind)))
            .filter(|(kind, run)| {
                run.is_some() || *kind != OTHER && !(*kind == FAILOVER && has_no_leader)
            })
            .collect()
    }
}

fn kind_of(run: &ReportedRun) -> &'static str {
    let found = KINDS.iter().find(|it| it.1.iter().any(|start| run.fault.starts_with(start)));
    match found.map_or(OTHER, |it| it.0) {
        MEMBER_LOSS if run.primary => FAILOVER,
        kind => kind,
    }
}
