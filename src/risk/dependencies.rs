//! Checks that no node or zone takes the proxies, the storage or the operator of a database whose
//! members would survive its loss.

use std::collections::{BTreeMap, BTreeSet};

use super::finding::Findings;
use super::{Domain, Reason, Subject};
use crate::model::inventory::{
    Dependency, DependencyRole, Inventory, NodeId, PodId, SoleWriter, Writer,
};

const DOMAINS: [Domain; 2] = [Domain::Node, Domain::Zone];
/// Number of nodes or zones that are examined for each dependency of a database.
const MAX_PLACES: usize = 3;

/// For each dependency, the nodes and the zones whose loss it does not survive, and its parts left then.
pub(super) struct WeakPlaces<'i>(Vec<Weakness<'i>>);

struct Weakness<'i> {
    intact: usize,
    places: [BTreeMap<&'i str, usize>; 2],
}

impl<'i> WeakPlaces<'i> {
    pub(super) fn of(inventory: &'i Inventory) -> Self {
        let dependencies = inventory.dependencies().iter();
        Self(dependencies.map(|dependency| Weakness::of(dependency, inventory)).collect())
    }
}

impl<'i> Weakness<'i> {
    fn of(dependency: &'i Dependency, inventory: &'i Inventory) -> Self {
        let intact = dependency.intact(inventory).count();
        let places = DOMAINS.map(|domain| {
            let mut left = BTreeMap::new();
            for part in dependency.intact(inventory) {
                let nodes = part.nodes(inventory);
                let names: BTreeSet<&str> =
                    nodes.filter_map(|node| domain.of_node(inventory.node(node))).collect();
                for name in names {
                    *left.entry(name).or_insert(intact) -= 1;
                }
            }
            left.retain(|_, left| *left < dependency.needs && intact >= dependency.needs);
            left
        });
        Self { intact, places }
    }
}

/// Returns how many parts of a dependency are left if these nodes take it down.
pub(super) fn left_after(
    dependency: &Dependency,
    inventory: &Inventory,
    is_lost: impl Fn(NodeId) -> bool,
) -> Option<usize> {
    dependency.left_without(inventory, |part| part.nodes(inventory).any(&is_lost))
}

pub(super) fn check(subject: &Subject<'_>, weak: &WeakPlaces<'_>, findings: &mut Findings) {
    for (index, dependency, _) in subject.dependencies() {
        let intact = weak.0[index].intact;
        let name = &dependency.name;
        if let Some(failure) = &dependency.failure {
            findings
                .add(Reason::DependencyDown, format!("{name}: {failure}"))
                .fix(format!("repair {name}"));
        } else if dependency.parts.is_empty() {
            findings
                .add(Reason::DependencyUnknown, format!("the replicas of {name} were not read"))
                .fix(
                    "grant the permission to list replicas.longhorn.io, or take the snapshot again",
                );
        } else if intact < dependency.needs {
            findings
                .add(Reason::DependencyDown, format!("{name} is down {}", dependency.tally(intact)))
                .fix(format!("repair {name}"));
        } else if subject.is_assumed
            && dependency.role == DependencyRole::Proxy
            && intact == 1
            && subject.group.size > 1
        {
            findings
                .add(Reason::NodeLossTakesProxy, format!("{name} has one pod"))
                .fix(advice(dependency, Domain::Node));
        }
    }
    for (position, domain) in DOMAINS.into_iter().enumerate() {
        let mut places = BTreeSet::new();
        for (index, dependency, _) in subject.dependencies() {
            let own = weak.0[index].places[position].keys().copied();
            let holds_writer = |place: &&str| {
                subject.writers().iter().any(|pod| subject.place(*pod, domain) == Some(place))
            };
            let own =
                own.filter(|place| !dependency.role.enables_failover() || holds_writer(place));
            places.extend(own.take(MAX_PLACES));
        }
        for place in places {
            let failed = subject.dependencies().filter_map(|(index, dependency, members)| {
                Some((dependency, members, *weak.0[index].places[position].get(place)?))
            });
            check_place(subject, domain, place, &failed.collect::<Vec<_>>(), findings);
        }
    }
}

fn advice(dependency: &Dependency, domain: Domain) -> String {
    let is_about_zones = domain == Domain::Zone && dependency.role != DependencyRole::Storage;
    let scope = if is_about_zones { " by zone" } else { "" };
    format!("for {}, {}{scope}", dependency.name, dependency.remedy)
}

/// Reports what the dependencies that fail with a place add to the loss of the members there.
fn check_place(
    subject: &Subject<'_>,
    domain: Domain,
    place: &str,
    failed: &[(&Dependency, &[PodId], usize)],
    findings: &mut Findings,
) {
    let mut lost = subject.split(domain).remove(&Some(place)).unwrap_or_default();
    let is_redundant = subject.group.size > 1;
    let has_writer = subject.writers().iter().any(|writer| lost.contains(writer));
    if !lost.is_empty() && subject.lose(&lost).is_outage() {
        return;
    }
    lost.extend(failed.iter().flat_map(|(_, members, _)| *members));
    let is_blocked = !lost.is_empty() && subject.lose(&super::distinct(lost)).is_outage();
    for (dependency, _, left) in failed {
        let (reasons, consequence) = match dependency.role {
            DependencyRole::Storage if is_blocked => {
                ([Reason::NodeLossTakesStorage, Reason::ZoneLossTakesStorage], "blocks volumes in")
            }
            DependencyRole::Proxy if is_redundant => {
                ([Reason::NodeLossTakesProxy, Reason::ZoneLossTakesProxy], "takes")
            }
            DependencyRole::Operator | DependencyRole::Plugin if has_writer => (
                [Reason::NodeLossDelaysFailover, Reason::ZoneLossDelaysFailover],
                "takes the primary and",
            ),
            DependencyRole::Storage
            | DependencyRole::Proxy
            | DependencyRole::Operator
            | DependencyRole::Plugin => continue,
        };
        let place = format!("{}/{place}", domain.name());
        let evidence =
            format!("losing {place} {consequence} {} {}", dependency.name, dependency.tally(*left));
        let finding = findings.add(reasons[usize::from(domain == Domain::Zone)], evidence);
        if !finding.subjects.contains(&place) {
            finding.about(place);
        }
        // Users expect their operator to matter, but not its plugin.
        if dependency.role == DependencyRole::Plugin && !finding.subjects.contains(&dependency.name)
        {
            finding.about(dependency.name.clone());
        }
        finding.fix(advice(dependency, domain));
    }
}

impl<'i> Subject<'i> {
    /// Returns the index of each dependency, and for storage the members whose volumes it holds.
    pub(super) fn dependencies(
        &self,
    ) -> impl Iterator<Item = (usize, &'i Dependency, &'i [PodId])> + use<'i> {
        let inventory = self.inventory;
        inventory.reliances(self.id).iter().map(move |own| {
            (own.dependency, &inventory.dependencies()[own.dependency], own.members.as_slice())
        })
    }

    /// Returns the members that writes go to, as far as they are known.
    pub(super) fn writers(&self) -> &'i [PodId] {
        match (&self.database.writer, self.database.replication.sole_writer) {
            (Writer::Any { .. }, Some(SoleWriter::Routed)) => self.database.routed_writers(),
            _ => self.primaries(),
        }
    }
}
