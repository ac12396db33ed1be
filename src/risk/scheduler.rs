//! Predicts where pods can run, by the scheduler's hard rules.
//!
//! Preferences, host ports, priorities and spread constraints with a skew above 1 are not modelled.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::Domain;
use crate::model::inventory::{Amounts, Inventory, NodeId, Pod, PodId};

pub(super) struct Scheduler<'i> {
    inventory: &'i Inventory,
    /// What is not requested on each node.
    free: BTreeMap<NodeId, Amounts>,
    /// The nodes of each zone.
    pub(super) zones: BTreeMap<Option<&'i str>, Vec<NodeId>>,
    /// For each pod, the topology keys and the pods whose values of them it may not share.
    repelled: BTreeMap<PodId, Vec<(&'i str, PodId)>>,
}

/// The nodes that are being drained, and where their pods have gone.
#[derive(Clone, Default)]
pub(super) struct Moves {
    drained: BTreeSet<NodeId>,
    /// Whether they are deleted too, so that spread constraints no longer count them.
    are_deleted: bool,
    /// The new node of each evicted pod, or `None` if it stays Pending.
    targets: BTreeMap<PodId, Option<NodeId>>,
    added: BTreeMap<NodeId, Amounts>,
}

impl Moves {
    pub(super) fn deleting_nodes() -> Self {
        Self { are_deleted: true, ..Self::default() }
    }

    pub(super) fn pending(&self) -> impl Iterator<Item = PodId> {
        self.targets.iter().filter(|(_, target)| target.is_none()).map(|(pod, _)| *pod)
    }

    pub(super) fn is_drained(&self, node: NodeId) -> bool {
        self.drained.contains(&node)
    }

    pub(super) fn is_pending(&self, pod: PodId) -> bool {
        self.targets.get(&pod) == Some(&None)
    }
}

/// Whether a drain removes a pod. It leaves those of DaemonSets, and static pods.
pub(super) fn is_evicted(pod: &Pod) -> bool {
    let stays =
        pod.owner.as_ref().is_some_and(|owner| owner.kind == "DaemonSet" || owner.kind == "Node");
    !stays && !pod.is_finished() && !pod.is_terminating()
}

/// Whether a pod serves only its own node's storage, so that no other node takes it over.
pub(super) fn is_instance_manager(pod: &Pod) -> bool {
    pod.label("longhorn.io/component") == "instance-manager"
}

impl<'i> Scheduler<'i> {
    /// Returns a scheduler for [`Self::has_room`] alone.
    pub(super) fn for_new_members(inventory: &'i Inventory) -> Self {
        let mut zones = BTreeMap::<_, Vec<NodeId>>::new();
        for (id, node) in inventory.nodes() {
            zones.entry(Domain::Zone.of_node(node)).or_default().push(id);
        }
        let free = inventory.nodes().map(|(id, _)| (id, inventory.unrequested(id))).collect();
        Self { inventory, free, zones, repelled: BTreeMap::new() }
    }

    pub(super) fn for_drains(inventory: &'i Inventory) -> Self {
        let mut scheduler = Self::for_new_members(inventory);
        for (id, pod) in inventory.pods() {
            for rule in pod.spread.iter().filter(|rule| rule.is_anti_affinity) {
                let others = inventory.pods_matching(&pod.namespace, &rule.selector).into_iter();
                for other in
                    others.filter(|other| *other != id && rule.selects(inventory.pod(*other)))
                {
                    scheduler.repelled.entry(id).or_default().push((&rule.topology_key, other));
                    scheduler.repelled.entry(other).or_default().push((&rule.topology_key, id));
                }
            }
        }
        scheduler
    }

    /// Whether a node takes one more pod like this, apart from its volumes and from other pods.
    pub(super) fn has_room(&self, node: NodeId, pod: &Pod) -> bool {
        self.free[&node].covers(pod.needs.requests) && self.inventory.accepts(node, pod)
    }

    /// Returns the moves if these nodes are drained in addition.
    pub(super) fn drain(&self, before: &Moves, nodes: &[NodeId]) -> Moves {
        let inventory = self.inventory;
        let mut moves = before.clone();
        moves.drained.extend(nodes);
        let own = nodes.iter().flat_map(|node| &inventory.node(*node).pods).copied();
        let own = own.filter(|pod| {
            is_evicted(inventory.pod(*pod)) && !is_instance_manager(inventory.pod(*pod))
        });
        let guests = before
            .targets
            .iter()
            .filter(|(_, target)| target.is_some_and(|node| nodes.contains(&node)));
        let mut pods: Vec<PodId> = own.chain(guests.map(|(pod, _)| *pod)).collect();
        pods.sort_by_key(|pod| Reverse(inventory.pod(*pod).needs.requests));
        moves.targets.extend(pods.iter().map(|pod| (*pod, None)));
        for pod in pods {
            if let Some(node) = self.find_node(pod, &moves) {
                let added = moves.added.entry(node).or_default();
                *added = added.plus(inventory.pod(pod).needs.requests);
                moves.targets.insert(pod, Some(node));
            }
        }
        moves
    }

    fn find_node(&self, id: PodId, moves: &Moves) -> Option<NodeId> {
        let inventory = self.inventory;
        let pod = inventory.pod(id);
        let own = inventory.node(pod.node?);
        let taken = self.taken_domains(id, moves);
        // Waves start with the first nodes, so a pod that goes to the last ones is seldom placed again.
        self.free.iter().rev().find_map(|(&node, free)| {
            let other = inventory.node(node);
            let free = free.minus(moves.added.get(&node).copied().unwrap_or_default());
            let is_same_zone = || Domain::Zone.of_node(other) == Domain::Zone.of_node(own);
            let fits = free.covers(pod.needs.requests)
                && !moves.drained.contains(&node)
                && inventory.accepts(node, pod)
                && inventory.volumes_reach(node, pod).unwrap_or_else(is_same_zone)
                && pod
                    .needs
                    .affinity_keys
                    .iter()
                    .all(|key| other.topology(key) == own.topology(key))
                && !taken.iter().any(|(key, values)| {
                    other.topology(key).is_some_and(|value| values.contains(value))
                });
            fits.then_some(node)
        })
    }

    /// Returns the values of each topology key that other pods keep a pod away from.
    fn taken_domains(&self, id: PodId, moves: &Moves) -> BTreeMap<&'i str, BTreeSet<&'i str>> {
        let inventory = self.inventory;
        let domain_of = |pod: PodId, key: &str| {
            let node = moves.targets.get(&pod).copied().unwrap_or(inventory.pod(pod).node)?;
            inventory.node(node).topology(key)
        };
        let mut taken = BTreeMap::<_, BTreeSet<_>>::new();
        for (key, other) in self.repelled.get(&id).into_iter().flatten() {
            taken.entry(*key).or_default().extend(domain_of(*other, key));
        }
        let pod = inventory.pod(id);
        for rule in pod.spread.iter().filter(|rule| !rule.is_anti_affinity && rule.selects(pod)) {
            let key = rule.topology_key.as_str();
            // A domain counts even if all of its nodes are cordoned.
            let nodes = inventory.nodes().filter(|(node, _)| {
                inventory.is_selected_by(*node, pod)
                    && !(moves.are_deleted && moves.drained.contains(node))
            });
            let mut counts: BTreeMap<&str, usize> =
                nodes.filter_map(|(_, node)| Some((node.topology(key)?, 0))).collect();
            let others = inventory.pods_matching(&pod.namespace, &rule.selector).into_iter();
            for value in others.filter_map(|other| domain_of(other, key)) {
                counts.entry(value).and_modify(|count| *count += 1);
            }
            let least = if counts.len() < rule.min_domains {
                Some(0)
            } else {
                counts.values().copied().min()
            };
            let fuller = counts.into_iter().filter(|(_, count)| Some(*count) > least);
            taken.entry(key).or_default().extend(fuller.map(|(value, _)| value));
        }
        taken
    }
}
