//! Faults that target pods but affect everything on their nodes.

use std::cmp::Reverse;
use std::ops::Range;

use super::draw::{Choice, Draw, Victims, sorted};
use super::radius::FaultReach;
use super::reach::{ids, pods_on};
use crate::chaos::Spillover;
use crate::model::inventory::{Inventory, NodeId, PodId};

/// Extends the draws of a fault from the selected pods to their nodes.
pub(super) struct SpilloverExpander<'i> {
    pub(super) inventory: &'i Inventory,
    pub(super) spillover: Spillover,
    /// Whether the draw consumes memory in its pods. Without a limit, that is the node's memory.
    pub(super) stresses_memory: bool,
    /// Whether selection happens later, when the pods may be on any node.
    pub(super) later: bool,
}

impl SpilloverExpander<'_> {
    /// Expands a draw to every pod that it affects. On entry, `summary` must hold the selected pods
    /// as its candidates.
    pub(super) fn widen(&self, draw: Draw, summary: &mut FaultReach) -> Vec<Draw> {
        let is_contained = self.spillover == Spillover::Nobody && !self.stresses_memory;
        if is_contained || matches!(draw.victims, Victims::Nodes(_)) {
            return vec![draw];
        }
        let covers = |pod: &PodId| self.affects_node(*pod);
        let Some(first) = summary.candidates.iter().copied().find(covers) else {
            return vec![draw];
        };
        if self.spillover == Spillover::SharedNetwork {
            summary.on_node_network = Some(first);
        }
        let nodes = self.nodes(&ids(&summary.candidates));
        if nodes.is_empty() {
            return vec![draw];
        }
        let nodes: Vec<NodeId> = nodes.into_iter().map(NodeId).collect();
        let hosted = nodes.iter().flat_map(|node| &self.inventory.node(*node).pods);
        summary.candidates = sorted(summary.candidates.iter().chain(hosted).copied().collect());
        summary.nodes = nodes;
        let copies = draw.copies;
        let victims = self.victims(draw).into_iter();
        victims.map(|victims| Draw { victims, copies }).collect()
    }

    /// Whether hitting a pod affects every pod on its node.
    fn affects_node(&self, pod: PodId) -> bool {
        let pod = self.inventory.pod(pod);
        self.spillover.affects_node(pod.host_network)
            || self.stresses_memory && pod.unlimited_memory.is_some()
    }

    fn victims(&self, draw: Draw) -> Vec<Victims> {
        match draw.victims {
            Victims::Pods(choice) => self.split_choice(choice),
            Victims::Each { sets, most: max_count } => {
                let sets = Choice::of_each(sets, max_count, draw.copies).into_iter();
                sets.flat_map(|set| self.split_choice(set)).collect()
            }
            Victims::Cut { from, to } => {
                vec![Victims::Cut { from: self.widen_side(from), to: self.widen_side(to) }]
            }
            Victims::Nodes(choice) => vec![Victims::Nodes(choice)],
        }
    }

    /// Splits a choice of pods into a choice of their nodes and a choice of the pods that are
    /// affected alone. If both are non-empty, each gets the full count, which is an upper bound.
    fn split_choice(&self, choice: Choice) -> Vec<Victims> {
        let Choice { candidates, most: max_count } = choice;
        let nodes = self.nodes(&candidates);
        let is_alone = |pod: &u32| self.hosts(*pod).is_empty() || self.is_unscheduled(*pod);
        let alone = candidates.into_iter().filter(is_alone).collect();
        let choice = |candidates| Choice { candidates, most: max_count };
        vec![Victims::Nodes(choice(nodes)), Victims::Pods(choice(alone))]
    }

    /// Expands one side of a partition to every pod that is cut off with it. The count is an upper
    /// bound: the pods on the fullest nodes, plus those yet to be scheduled.
    fn widen_side(&self, side: Choice) -> Choice {
        let nodes = self.nodes(&side.candidates).into_iter();
        let hosted: Vec<Vec<u32>> = nodes.map(|node| pods_on(self.inventory, node)).collect();
        let alone = side.candidates.iter().map(|_| 1);
        let mut sizes: Vec<usize> = hosted.iter().map(Vec::len).chain(alone).collect();
        sizes.sort_unstable_by_key(|size| Reverse(*size));
        let will_be_scheduled =
            |pod: &&u32| self.is_unscheduled(**pod) && !self.hosts(**pod).is_empty();
        let pending = side.candidates.iter().filter(will_be_scheduled).count();
        let drawn = side.most as usize;
        let max_count = sizes.iter().take(drawn).sum::<usize>() + pending.min(drawn);
        let candidates = hosted.into_iter().flatten().chain(side.candidates);
        Choice {
            candidates: sorted(candidates.collect()),
            most: u32::try_from(max_count).unwrap_or(u32::MAX),
        }
    }

    /// Returns the nodes that are affected as a whole if one of these pods is hit.
    fn nodes(&self, pods: &[u32]) -> Vec<u32> {
        let hosts = pods.iter().map(|pod| self.hosts(*pod));
        // Pods that may be on any node all have the same range, so deduplicate first.
        let hosts = sorted(hosts.map(|it| (it.start, it.end)).collect());
        let nodes = hosts.into_iter().flat_map(|(start, end)| start..end);
        sorted(nodes.collect())
    }

    /// Whether a pod has no node yet or its node is gone. No drawn node includes such a pod.
    fn is_unscheduled(&self, pod: u32) -> bool {
        self.inventory.nodes_of(PodId(pod)).is_empty()
    }

    /// Returns the nodes that may be affected as a whole if the pod is hit; empty if only the pod
    /// is.
    fn hosts(&self, pod: u32) -> Range<u32> {
        let pod = PodId(pod);
        if !self.affects_node(pod) {
            0..0
        } else if self.later {
            0..u32::try_from(self.inventory.nodes().len()).unwrap_or(u32::MAX)
        } else {
            self.inventory.nodes_of(pod)
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::base::object::Object;
    use crate::model::inventory::Origin;

    /// Builds an inventory from pairs of pod name and node name.
    fn inventory_of(pods: [(&str, &str); 3]) -> Inventory {
        let pods = pods.map(|(name, node)| {
            let pod = json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": name, "namespace": "db"}, "spec": {"nodeName": node}});
            Object::new(pod).unwrap()
        });
        Inventory::from_objects(&pods, Origin::Recorded)
    }

    fn one_of(ids: &[u32]) -> Choice {
        Choice { candidates: ids.to_vec(), most: 1 }
    }

    #[test]
    fn side_counts_unscheduled_pod_only_for_later_selection() {
        let inventory = inventory_of([("a", "a"), ("b", "b"), ("waits", "")]);
        let max_count = |later, ids: &[u32]| {
            let expander = SpilloverExpander {
                inventory: &inventory,
                spillover: Spillover::Node,
                stresses_memory: false,
                later,
            };
            expander.widen_side(one_of(ids)).most
        };
        assert_eq!([max_count(false, &[0]), max_count(true, &[0])], [1, 1]);
        assert_eq!([max_count(false, &[2]), max_count(true, &[2])], [1, 2]);
    }

    #[test]
    fn each_set_hits_its_own_nodes_now_and_any_node_later() {
        let inventory = inventory_of([("a", "a"), ("b", "b"), ("c", "c")]);
        let taken = |later| {
            let expander = SpilloverExpander {
                inventory: &inventory,
                spillover: Spillover::Node,
                stresses_memory: false,
                later,
            };
            let sets = vec![one_of(&[0]), one_of(&[2])];
            let victims = Victims::Each { sets, most: 2 };
            expander.victims(Draw { victims, copies: 1 })
        };
        let nodes = |ids: &[u32]| [Victims::Nodes(one_of(ids)), Victims::Pods(one_of(&[]))];
        assert_eq!(taken(false), [nodes(&[0]), nodes(&[2])].concat());
        assert_eq!(taken(true), [nodes(&[0, 1, 2]), nodes(&[0, 1, 2])].concat());
    }
}
