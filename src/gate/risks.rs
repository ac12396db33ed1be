//! Tells the risks that a commit adds from those that its base already had.

use std::collections::BTreeMap;

use super::ClusterIdentity;
use crate::model::assessment::is_cache;
use crate::model::inventory::{Group, Inventory};
use crate::risk::{Finding, Level, Reason, Severity, Topic};

/// The risks of the base.
pub(crate) struct KnownRisks<'k> {
    /// The base, as the user named it.
    base: &'k str,
    identities: Vec<&'k ClusterIdentity>,
    inventories: Vec<&'k Inventory>,
    /// By the names of their cluster and their database.
    findings: BTreeMap<(String, String), Vec<(Reason, Level)>>,
}

impl<'k> KnownRisks<'k> {
    pub(crate) fn new(
        base: &'k str,
        clusters: impl Iterator<Item = (&'k ClusterIdentity, &'k Inventory)>,
    ) -> Self {
        let (identities, inventories) = clusters.unzip();
        Self { base, identities, inventories, findings: BTreeMap::new() }
    }

    pub(crate) fn add(&mut self, cluster: &ClusterIdentity, group: &Group, finding: &Finding) {
        let known = self.findings.entry((cluster.name.clone(), group.to_string())).or_default();
        known.push((finding.reason, finding.level()));
    }

    /// Whether a finding in a cluster of the commit, which is among `clusters`, is new or worse. A backup that the
    /// base shows and the commit does not makes the finding graver.
    pub(crate) fn is_new(
        &self,
        finding: &mut Finding,
        group: &Group,
        cluster: &ClusterIdentity,
        clusters: &[&ClusterIdentity],
    ) -> bool {
        let positions =
            cluster.counterparts_for(&group.namespace, &group.name, clusters, &self.identities);

        for position in &positions {
            let key = (self.identities[*position].name.clone(), group.to_string());
            let mut earlier = self.findings.get(&key).into_iter().flatten();
            if earlier.any(|known| is_no_worse(finding, *known)) {
                return false;
            }
        }

        let shows_no_backup =
            finding.reason == Reason::BackupUnknown && finding.severity == Severity::Unknown;
        if shows_no_backup
            && positions.iter().any(|position| has_data(self.inventories[*position], group))
        {
            let base = self.base;
            finding.severity = Severity::High;
            finding.fix = format!("compare its backup job or schedule with that at {base}, and correct it: a job must dump all data, from this database's Service, to lasting storage").into();
            finding.evidence.insert(
                0,
                format!("the manifests show a backup of it at {base}, and no longer do"),
            );
        }
        true
    }
}

/// Whether a finding fails a gate that has these thresholds. `Unknown` stands only for itself.
pub(crate) fn fails_gate(finding: &Finding, thresholds: &[Severity]) -> bool {
    let level = finding.level();
    thresholds.iter().any(|threshold| match threshold {
        Severity::Unknown => level == Level::Open(Severity::Unknown),
        Severity::Critical | Severity::High | Severity::Medium | Severity::Low => {
            level <= Level::Open(*threshold)
        }
    })
}

/// Whether an inventory has the database of another, and that is no mere cache.
fn has_data(inventory: &Inventory, group: &Group) -> bool {
    let written = inventory.id_of(group).and_then(|id| inventory.group(id).database.as_ref());
    if let Some(database) = written {
        return !is_cache(&database.engine);
    }

    let mut all = inventory.declared().iter();
    let declared = all.find(|declared| {
        declared.group.resource() == group.resource() && declared.group.unit == group.unit
    });
    declared.is_some_and(|declared| !is_cache(&declared.engine))
}

/// Whether a finding is no worse than an earlier one. A step towards a fix often swaps a finding for a milder one.
fn is_no_worse(new: &Finding, (reason, level): (Reason, Level)) -> bool {
    // No backup in sight is worse than one that may or may not hold the data.
    let weight = |reason: Reason, level: Level| {
        if (reason, level) == (Reason::BackupUnknown, Level::Open(Severity::Unknown)) {
            Level::Open(Severity::High)
        } else {
            level
        }
    };

    // Backups that are rare, untested or badly placed exist. To have none is another finding.
    if may_lack_backups(new.reason, new.level()) && !may_lack_backups(reason, level) {
        return false;
    }

    let is_related = new.reason == reason
        || new.reason.topic() == reason.topic()
            && reason.topic() != Topic::Other
            && (new.level() != level || reason.topic() == Reason::NoBackup.topic());
    is_related && weight(new.reason, new.level()) >= weight(reason, level)
}

/// Whether an open finding says that no more backups may be taken, or that none is usable.
fn may_lack_backups(reason: Reason, level: Level) -> bool {
    [Reason::NoBackup, Reason::BackupStale].contains(&reason) && level != Level::Accepted
        || (reason, level) == (Reason::BackupUnknown, Level::Open(Severity::Unknown))
}
