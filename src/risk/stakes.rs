//! Lowers the severity of findings where less is at stake than their reasons suggest.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::finding::Findings;
use super::{Domain, Reason, Severity, Subject, Topic};
use crate::model::assessment::{Assessment, is_cache};
use crate::model::inventory::Inventory;

/// The findings that say that a backup may not be there when it is needed.
const BACKUP_DOUBTS: [Reason; 7] = [
    Reason::NoBackup,
    Reason::BackupStale,
    Reason::BackupInfrequent,
    Reason::BackupArchiveShared,
    Reason::BackupUnknown,
    Reason::BackupLostWithDatabase,
    Reason::RestoreDrillFailed,
];

/// The number of zones and regions that the nodes of a cluster are known to be in.
#[derive(Clone, Copy)]
pub(super) struct Topology {
    zones: usize,
    regions: usize,
    has_nodes: bool,
}

impl Topology {
    pub(super) fn of(inventory: &Inventory) -> Self {
        let count = |domain: Domain| {
            let names = inventory.nodes().filter_map(|(_, node)| domain.of_node(node));
            names.collect::<BTreeSet<_>>().len()
        };
        Self {
            zones: count(Domain::Zone),
            regions: count(Domain::Region),
            has_nodes: inventory.nodes().any(|(_, node)| node.known),
        }
    }
}

pub(super) fn weigh(
    subject: &Subject<'_>,
    topology: Topology,
    now: Timestamp,
    findings: &mut Findings,
) {
    let has_backup = Assessment::of(subject.inventory, subject.group, now)
        .is_some_and(|database| database.latest().is_ok())
        && !BACKUP_DOUBTS.iter().any(|reason| findings.has(*reason));
    let by_design = design_severity(subject, has_backup, findings);
    let reasons: Vec<Reason> = findings.by_reason.keys().copied().collect();
    for reason in reasons {
        let Some(domain) = domain_of(reason) else { continue };
        let is_outage = [Topic::Members, Topic::Storage].contains(&reason.topic());
        if let Some(severity) = by_design.filter(|_| is_outage) {
            findings.lower(reason, severity);
        }
        // No change to a database helps against the loss of the cluster's only zone.
        if domain == Domain::Zone && topology.zones == 1 {
            findings.lower(reason, Severity::Low);
        }
    }
    if has_backup && !findings.has(Reason::BackupInCluster) {
        findings.lower(Reason::NoCopyOutsideRegion, Severity::Low);
    }
    let lacks_label = |domain: &String| match domain.as_str() {
        "zone" => topology.zones == 0,
        "region" => topology.regions == 0,
        _ => false,
    };
    let placement = findings.by_reason.get(&Reason::PlacementUnknown);
    // A cluster on one site has no such labels at all.
    if topology.has_nodes
        && placement.is_some_and(|finding| {
            !finding.subjects.is_empty() && finding.subjects.iter().all(lacks_label)
        })
    {
        findings.lower(Reason::PlacementUnknown, Severity::Low);
    }
}

fn domain_of(reason: Reason) -> Option<Domain> {
    let name = reason.name().to_lowercase();
    Domain::ALL.into_iter().find(|domain| name.starts_with(domain.name()))
}

/// Returns the severity of an outage of a database that was set up without failover. Its owner has
/// chosen the downtime, so what counts is whether the data would survive.
fn design_severity(
    subject: &Subject<'_>,
    has_backup: bool,
    findings: &Findings,
) -> Option<Severity> {
    let Subject { inventory, group, database, .. } = subject;
    let lacks_failover = subject.operator.is_none()
        && !subject.primaries().is_empty()
        && database.standbys.is_empty()
        && group.profile().is_none();
    if group.size > 1 && !lacks_failover {
        return None;
    }
    let is_tested =
        !findings.has(Reason::BackupNeverRestored) && !findings.has(Reason::RestoreNotRecent);
    let is_on_one_disk = group.size <= 1
        && subject
            .healthy
            .iter()
            .any(|member| inventory.is_tied_to_its_node(inventory.pod(*member)));
    let has_no_copy =
        findings.has(Reason::NoBackup) || findings.has(Reason::BackupLostWithDatabase);
    Some(match (has_backup, is_on_one_disk && !is_cache(&database.engine)) {
        (true, _) if is_tested => Severity::Low,
        (false, true) if has_no_copy => Severity::Critical,
        (false, true) => Severity::High,
        (true, _) | (false, false) => Severity::Medium,
    })
}
