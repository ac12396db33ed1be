//! Checks where the members of a database run, and whether the scheduler has to keep them apart.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::finding::{Findings, Proof};
use super::fix::Need;
use super::loss::{Domain, Harm, Loss};
use super::{Reason, Severity, Subject, healthy};
use crate::api::experiment::sanctioned::TargetRole;
use crate::base::advice::{Advice, advice, command};
use crate::model::inventory::{CommitWait, GroupId, Inventory, PodId, SYNCHRONOUS, Writer};
use crate::operators::{DatabaseOperator, Settings, values_at};

const ENABLE_FAILOVER: &str = "enable automatic failover, or use an operator that has it";

/// The replica clusters and sources that the databases of one cluster are linked with.
#[derive(Default, Clone)]
pub(crate) struct Copies {
    /// The regions of the healthy members of all of them. `None` is an unknown region.
    regions: BTreeMap<GroupId, BTreeSet<Option<String>>>,
    /// Whether a cluster that may hold more could not be read.
    is_partial: bool,
}

/// Returns the copies of each cluster's databases.
pub(crate) fn linked_copies(clusters: &[&Inventory], is_partial: bool) -> Vec<Copies> {
    let links = Inventory::replica_links(clusters);
    let sources: BTreeMap<_, _> = links.iter().map(|link| (link.replica, link.source)).collect();
    // Databases with the same first source hold the same data. A switchover can form a cycle.
    let mut families = BTreeMap::<_, BTreeSet<_>>::new();
    for link in &links {
        let mut chain = BTreeSet::new();
        let mut next = Some(link.replica);
        while chain.insert(next)
            && let Some(source) = next.and_then(|database| sources.get(&database))
        {
            next = *source;
        }
        families.entry(next.unwrap_or(link.replica)).or_default().extend(chain);
    }
    let mut all = vec![Copies { is_partial, ..Copies::default() }; clusters.len()];
    for family in families.values() {
        let mut regions: BTreeSet<_> = family.contains(&None).then_some(None).into_iter().collect();
        for (cluster, id) in family.iter().flatten() {
            let inventory = clusters[*cluster];
            let members = healthy(&inventory.group(*id).members, inventory);
            regions.extend(
                members.iter().map(|pod| Domain::Region.of_pod(*pod, inventory).map(str::to_owned)),
            );
        }
        for (cluster, id) in family.iter().flatten() {
            all[*cluster].regions.entry(*id).or_default().extend(regions.iter().cloned());
        }
    }
    all
}

pub(super) fn check(subject: &Subject<'_>, copies: &Copies, findings: &mut Findings) {
    check_state(subject, findings);
    for domain in Domain::ALL.into_iter().rev() {
        let kind = domain.name();
        let mut survives = true;
        let domains = subject.split(domain);
        for (name, pods) in &domains {
            let Some(name) = name else {
                survives &= check_unplaced(subject, domain, pods, findings);
                continue;
            };
            let loss = subject.lose(pods);
            survives &= !loss.is_outage();
            let is_only_region = domain == Domain::Region && domains.len() == 1;
            if !is_only_region || check_copies(subject, name, copies, findings) {
                add_loss(subject, domain, &format!("{kind}/{name}"), &loss, findings);
            }
        }
        let is_placed = domain == Domain::Node || !domains.contains_key(&None);
        let is_luck = || !subject.is_kept_apart(domain) && !subject.is_pinned(domain);
        if survives && subject.healthy.len() > 1 && is_placed && is_luck() {
            add_luck(subject, domain, findings);
        }
    }
}

/// Reports the members that are down, and the assumptions behind every other finding.
fn check_state(subject: &Subject<'_>, findings: &mut Findings) {
    let Subject { group, database, .. } = subject;
    let explain = advice![
        command!("firebreak databases {}/{}", group.namespace, group.name),
        " shows what was read"
    ];
    let is_plain = subject.operator.is_none() && !subject.inventory.is_operated(subject.id);
    if let Some(claim) = subject.inventory.shared_data_claim(subject.id).filter(|_| is_plain) {
        findings
            .add(Reason::MembersShareVolume, format!("{} members keep their data in the PersistentVolumeClaim {claim}", group.size))
            .about(format!("pvc/{claim}"))
            .proof(Proof::Restore)
            .fix("go back to one replica, and check its data, which two servers may have damaged; for more, use an operator or a chart that sets up replication");
    } else if is_plain
        && group.profile().is_none()
        && matches!(database.writer, Writer::Unknown { .. })
        && group.size > 1
    {
        findings
            .add(
                Reason::ReplicationUnknown,
                "nothing shows that its members replicate, so they may be unrelated databases",
            )
            .fix(advice!["verify this in the database; ", explain.clone()]);
    }
    check_replication(subject, &explain, findings);
}

fn operator_settings(subject: &Subject<'_>) -> &'static Settings {
    DatabaseOperator::of(&subject.group.api_group).map_or(&Settings::WORKLOAD, |own| &own.settings)
}

fn check_replication(subject: &Subject<'_>, explain: &Advice, findings: &mut Findings) {
    let Subject { group, database, .. } = subject;
    if let Some(assumption) = subject.health.unverified_standbys() {
        let fix = (operator_settings(subject).verify_standbys)(&group.namespace, &group.name);
        findings.add(Reason::ReplicationUnknown, assumption).fix(fix);
    }
    // Only a running database labels its primary, and one member has nothing to replicate to.
    let is_hidden = subject.is_assumed && group.profile().is_some();
    if let Some(doubt) =
        subject.doubt().filter(|_| !is_hidden && (group.size > 1 || group.profile().is_some()))
    {
        findings
            .add(Reason::ReplicationUnknown, doubt)
            .fix(advice!["verify this in the database; ", explain.clone()]);
    }
    if database.replication.is_guess && group.size > 1 {
        findings
            .add(
                Reason::ReplicationUnknown,
                "writes may stall, because its replication may be synchronous",
            )
            .proof(Proof::Partition(TargetRole::Replicas, 1))
            .fix(format!("declare the mode with the annotation `{SYNCHRONOUS}`"));
    }
    let is_only_assumed = !findings.has(Reason::ReplicationUnknown);
    for assumption in database.assumptions().iter().filter(|_| group.size > 1) {
        findings
            .add(Reason::ReplicationUnknown, assumption)
            .fix(advice!["verify this in the database; ", explain.clone()]);
    }
    // No change to the database or to permissions would end this.
    if is_only_assumed {
        findings.lower(Reason::ReplicationUnknown, Severity::Low);
    }
}

/// Reports members whose domain is unknown. Returns false if the node of one is fatal wherever it is.
fn check_unplaced(
    subject: &Subject<'_>,
    domain: Domain,
    pods: &[PodId],
    findings: &mut Findings,
) -> bool {
    let fix = if subject.inventory.list_error("", "Node").is_some() {
        "grant the permission to list nodes"
    } else {
        "label the nodes with `topology.kubernetes.io/zone` and `topology.kubernetes.io/region`"
    };
    // The report says once that manifests have no placement.
    if !subject.is_assumed {
        let evidence = format!("the {} of {} is unknown", domain.name(), subject.names(pods));
        findings.add(Reason::PlacementUnknown, evidence).about(domain.name()).fix(fix);
    }
    let mut survives = true;
    if domain == Domain::Node {
        for pod in pods.chunks(1) {
            let loss = subject.lose(pod);
            survives &= !loss.is_outage();
            add_loss(
                subject,
                domain,
                &format!("the node of {}", subject.names(pod)),
                &loss,
                findings,
            );
        }
    }
    survives
}

/// Returns true if a database in one region has a copy in another, and otherwise reports that.
fn check_copies(
    subject: &Subject<'_>,
    region: &str,
    copies: &Copies,
    findings: &mut Findings,
) -> bool {
    let mut regions = copies.regions.get(&subject.id).into_iter().flatten();
    if regions.clone().flatten().any(|other| other != region) {
        return true;
    }
    let replica_cluster = operator_settings(subject).replica_cluster;
    if replica_cluster.is_some() && copies.is_partial || regions.any(Option::is_none) {
        findings
            .add(Reason::PlacementUnknown, format!("a copy outside region/{region} may exist, in a cluster or on nodes that are unknown"))
            .fix("read all clusters with --contexts, and label their nodes with `topology.kubernetes.io/region`");
        return false;
    }
    findings
        .add(
            Reason::NoCopyOutsideRegion,
            format!("every known copy is in region/{region}; backups are not counted"),
        )
        .about(format!("region/{region}"))
        .proof(Proof::Restore)
        .fix(
            replica_cluster
                .unwrap_or("keep a replica or the backups in another region, and accept this risk"),
        );
    false
}

fn add_loss(
    subject: &Subject<'_>,
    domain: Domain,
    place: &str,
    loss: &Loss,
    findings: &mut Findings,
) {
    let Some(harm) = loss.harm else { return };
    let lost = loss.impact.lost;
    let targets = match (subject.primaries(), loss.impact.primary) {
        ([_, ..], true) if lost == 1 => TargetRole::Primary,
        ([_, ..], false) => TargetRole::Replicas,
        _ => TargetRole::Any,
    };
    let is_stranded =
        |pod: &PodId| subject.inventory.is_tied_to_its_node(subject.inventory.pod(*pod));
    let stranded = if harm == Harm::TakesAllMembers && loss.impact.witness.iter().all(is_stranded) {
        "; it cannot start on any other node"
    } else {
        ""
    };
    let finding = findings
        .add(harm.reason(domain), format!("{place}: {}{stranded}", subject.describe(loss)))
        .about(place)
        .proof(Proof::Partition(targets, lost));
    if let Some(instruction) = instruction(subject, domain, harm, loss) {
        finding.fix(instruction);
    } else {
        let voters = loss.impact.voters_lost.as_ref().map(|voters| voters.name.clone());
        finding.need(Need::Survive { domain, voters });
    }
}

/// Returns the fix for a loss that neither more members nor another placement would help against.
fn instruction(subject: &Subject<'_>, domain: Domain, harm: Harm, loss: &Loss) -> Option<String> {
    let text = match harm {
        Harm::StallsWrites if subject.database.replication.waits_for == CommitWait::All => {
            "drain nodes before stopping them; in Galera, `evs.suspect_timeout` bounds the stall"
        }
        Harm::StallsWrites if subject.primaries() == loss.impact.witness => {
            "switch over before stopping its node; otherwise the failover ends the stall"
        }
        Harm::StallsWrites => {
            let setting = subject.settings().synchronous;
            return Some(format!(
                "drain nodes before stopping them, and check which standbys a commit waits for in {setting}"
            ));
        }
        Harm::TakesAllMembers if domain == Domain::Region => {
            "rehearse in staging how its copy in another region is promoted, and accept this risk"
        }
        Harm::TakesPrimary
            if subject.database.standbys.is_empty()
                && subject.operator.is_none()
                && subject.group.profile().is_none() =>
        {
            ENABLE_FAILOVER
        }
        _ if subject.is_degraded() => "repair the members that are down",
        _ if subject.health.complaint().is_some() && subject.group.size > 2 => {
            "repair what its operator reports"
        }
        Harm::TakesPrimary if subject.database.standbys.is_empty() => ENABLE_FAILOVER,
        Harm::TakesLastStandby
        | Harm::BlocksWrites
        | Harm::TakesPrimary
        | Harm::TakesQuorum
        | Harm::TakesAllMembers => return None,
    };
    Some(text.to_owned())
}

fn add_luck(subject: &Subject<'_>, domain: Domain, findings: &mut Findings) {
    let reason = match domain {
        Domain::Node => Reason::NodeSpreadNotEnforced,
        Domain::Zone => Reason::ZoneSpreadNotEnforced,
        Domain::Region => return,
    };
    let resource = subject
        .inventory
        .definition(subject.id)
        .and_then(|definition| definition.resource.as_ref());
    // The assumed pods of an operator lack the rules that it would derive from its resource.
    if let Some(resource) = resource
        && subject.is_assumed
    {
        let settings = subject.settings();
        let mut parts = values_at(resource.value(), settings.members);
        parts.retain(|part| subject.group.unit.is_empty() || part["name"] == *subject.group.unit);
        if parts.is_empty() {
            parts.push(&Value::Null);
        }
        if parts.into_iter().all(|part| (settings.separates)(part) != Some(false)) {
            return;
        }
    }
    let evidence = format!(
        "no required anti-affinity, constraint with enough minDomains, or volume keeps members from sharing a {}",
        domain.name()
    );
    findings.add(reason, evidence).proof(Proof::Drain(1)).need(Need::KeepApart(domain));
}
