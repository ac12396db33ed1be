//! What a user has to know before the first wave: nodes to add, lost spread, and assumptions.

use std::collections::{BTreeMap, BTreeSet};

use super::Drains;
use super::budgets::storage_system;
use super::waves::DrainOrder;
use crate::model::inventory::{NodeId, PodId};
use crate::risk::{Domain, Subject};

/// Maximum number of pods that a note names.
const MAX_NAMED: usize = 5;

/// New nodes without which some evicted pods stay Pending.
pub(crate) struct MissingNodes {
    pub(crate) count: usize,
    /// A node of the same zone and instance type.
    pub(crate) like: NodeId,
    pub(crate) pods: Vec<PodId>,
}

impl Drains<'_> {
    /// Returns the nodes to add, given the pods that stay Pending in each drain. A new node takes the
    /// pods of one that is like it, and serves every wave.
    pub(super) fn missing_nodes(&self, drains: &[Vec<PodId>]) -> Vec<MissingNodes> {
        let inventory = self.inventory;
        let mut missing = BTreeMap::<_, MissingNodes>::new();
        for pending in drains {
            let mut nodes = BTreeMap::<_, BTreeSet<NodeId>>::new();
            for id in pending {
                let pod = inventory.pod(*id);
                let Some(like) =
                    pod.node.filter(|_| !inventory.is_tied_to_its_node(pod) && !self.is_bare(*id))
                else {
                    continue;
                };
                let node = inventory.node(like);
                let pool = (&node.zone, node.labels.get("node.kubernetes.io/instance-type"));
                let drained = nodes.entry(pool).or_default();
                drained.insert(like);
                let entry = missing.entry(pool).or_insert(MissingNodes {
                    count: 0,
                    like,
                    pods: Vec::new(),
                });
                entry.count = entry.count.max(drained.len());
                entry.pods.push(*id);
            }
        }
        missing.into_values().collect()
    }

    fn is_bare(&self, pod: PodId) -> bool {
        let pod = self.inventory.pod(pod);
        pod.owner.is_none() && self.inventory.group(pod.group).database.is_none()
    }

    /// Adds the notes on draining these nodes.
    pub(super) fn add_notes(&self, nodes: &[NodeId], order: &mut DrainOrder) {
        let inventory = self.inventory;
        for MissingNodes { count, like, pods } in &order.missing_nodes {
            let node = inventory.node(*like);
            let noun = if *count == 1 { "node" } else { "nodes" };
            let zone = if node.zone.is_empty() {
                String::new()
            } else {
                format!(" in zone {}", node.zone)
            };
            order.notes.push(format!(
                "add {count} {noun} like {}{zone}; otherwise these pods stay Pending until their own node is back: {}",
                node.name,
                self.names(pods)
            ));
        }
        for node in nodes.iter().filter(|node| inventory.is_cordoned(**node)) {
            order.notes.push(format!(
                "{} is cordoned already, and its wave uncordons it; leave that out if it has to stay cordoned",
                inventory.node(*node).name
            ));
        }
        let evicted: BTreeSet<PodId> =
            nodes.iter().flat_map(|node| self.evicted_from(*node)).collect();
        let systems: BTreeSet<&str> =
            evicted.iter().filter_map(|pod| storage_system(inventory.pod(*pod))).collect();
        order.notes.extend(systems.into_iter().map(|system| {
            format!("{system} lifts its own budgets when that is safe, so it may make a drain wait; its nodes go one at a time")
        }));
        let is_unknown = |pod: &PodId| {
            let pod = inventory.pod(*pod);
            pod.node.is_some_and(|node| inventory.volumes_reach(node, pod).is_none())
        };
        let unknown: Vec<PodId> = evicted.iter().copied().filter(is_unknown).collect();
        if !unknown.is_empty() {
            order.notes.push(format!(
                "the PersistentVolumes of these pods were not read, and are assumed to follow them within a zone: {}",
                self.names(&unknown)
            ));
        }
        for subject in inventory.groups().filter_map(|(id, _)| Subject::of(id, inventory)) {
            if let Some(domain) = [Domain::Zone, Domain::Node]
                .into_iter()
                .find(|domain| may_gather(&subject, *domain, &evicted))
            {
                order.less_spread.push((subject.id, domain));
                order.notes.push(format!(
                    "{} may end less spread: nothing keeps its members in different {}s",
                    subject.group,
                    domain.name()
                ));
            }
        }
    }

    fn names(&self, pods: &[PodId]) -> String {
        let named = pods.iter().take(MAX_NAMED).map(|pod| self.inventory.pod(*pod));
        let names = named
            .map(|pod| format!("{}/{}", pod.namespace, pod.name))
            .collect::<Vec<_>>()
            .join(", ");
        match pods.len().saturating_sub(MAX_NAMED) {
            0 => names,
            more => format!("{names}, and {more} more"),
        }
    }
}

/// Whether an evicted member could start in the domain of another.
fn may_gather(subject: &Subject<'_>, domain: Domain, evicted: &BTreeSet<PodId>) -> bool {
    let inventory = subject.inventory;
    let can_join = |member: &PodId, other: &PodId| {
        let pod = inventory.pod(*member);
        subject.place(*member, domain) != subject.place(*other, domain)
            && inventory.pod(*other).node.is_some_and(|node| {
                inventory.is_selected_by(node, pod)
                    && inventory.volumes_reach(node, pod) != Some(false)
            })
    };
    let mut movers = subject.healthy.iter().filter(|member| evicted.contains(member));
    !subject.is_kept_apart(domain)
        && movers.any(|member| subject.healthy.iter().any(|other| can_join(member, other)))
}
