//! Faults that target pods but affect everything on their nodes.

use std::cmp::Reverse;
use std::ops::Range;

use super::draw::{Choice, Draw, Victims, sorted};
use super::radius::FaultReach;
use super::reach::{ids, pods_on};
use crate::fault::Spread;
use crate::inventory::{Inventory, NodeId, PodId};

/// Extends the draws of a fault from the selected pods to their nodes.
pub(super) struct Around<'i> {
    pub(super) inventory: &'i Inventory,
    pub(super) spread: Spread,
    /// Whether selection happens later, when the pods may be on any node.
    pub(super) later: bool,
}

impl Around<'_> {
    /// Expands a draw to every pod that it affects. On entry, `summary` must hold the selected pods
    /// as its candidates.
    pub(super) fn widen(&self, draw: Draw, told: &mut FaultReach) -> Vec<Draw> {
        if self.spread == Spread::Nobody || matches!(draw.victims, Victims::Nodes(_)) {
            return vec![draw];
        }
        let covers = |pod: &PodId| self.spread.covers(self.inventory.pod(*pod).host_network);
        let Some(first) = told.candidates.iter().copied().find(covers) else {
            return vec![draw];
        };
        if self.spread == Spread::SharedNetwork {
            told.on_node_network = Some(first);
        }
        let nodes = self.nodes(&ids(&told.candidates));
        if nodes.is_empty() {
            return vec![draw];
        }
        let nodes: Vec<NodeId> = nodes.into_iter().map(NodeId).collect();
        let hosted = nodes
            .iter()
            .flat_map(|node| &self.inventory.node(*node).pods);
        told.candidates = sorted(told.candidates.iter().chain(hosted).copied().collect());
        told.nodes = nodes;
        let copies = draw.copies;
        let victims = self.victims(draw).into_iter();
        victims.map(|victims| Draw { victims, copies }).collect()
    }

    fn victims(&self, draw: Draw) -> Vec<Victims> {
        match draw.victims {
            Victims::Pods(choice) => self.parted(choice),
            Victims::Each { sets, most } => {
                let sets = Choice::of_each(sets, most, draw.copies).into_iter();
                sets.flat_map(|set| self.parted(set)).collect()
            }
            Victims::Cut { from, to } => vec![Victims::Cut {
                from: self.side(from),
                to: self.side(to),
            }],
            Victims::Nodes(choice) => vec![Victims::Nodes(choice)],
        }
    }

    /// Splits a choice of pods into a choice of their nodes and a choice of the pods that are
    /// affected alone. If both are non-empty, each gets the full count, which is an upper bound.
    fn parted(&self, choice: Choice) -> Vec<Victims> {
        let Choice { candidates, most } = choice;
        let nodes = self.nodes(&candidates);
        let is_alone = |pod: &u32| self.hosts(*pod).is_empty() || self.is_nowhere(*pod);
        let alone = candidates.into_iter().filter(is_alone).collect();
        let choice = |candidates| Choice { candidates, most };
        vec![Victims::Nodes(choice(nodes)), Victims::Pods(choice(alone))]
    }

    /// Expands one side of a partition to every pod that is cut off with it. The count is an upper
    /// bound: the pods on the fullest nodes, plus those yet to be scheduled.
    fn side(&self, side: Choice) -> Choice {
        let nodes = self.nodes(&side.candidates).into_iter();
        let hosted: Vec<Vec<u32>> = nodes.map(|node| pods_on(self.inventory, node)).collect();
        let alone = side.candidates.iter().map(|_| 1);
        let mut sizes: Vec<usize> = hosted.iter().map(Vec::len).chain(alone).collect();
        sizes.sort_unstable_by_key(|size| Reverse(*size));
        let comes = |pod: &&u32| self.is_nowhere(**pod) && !self.hosts(**pod).is_empty();
        let coming = side.candidates.iter().filter(comes).count();
        let drawn = side.most as usize;
        let most = sizes.iter().take(drawn).sum::<usize>() + coming.min(drawn);
        let candidates = hosted.into_iter().flatten().chain(side.candidates);
        Choice {
            candidates: sorted(candidates.collect()),
            most: u32::try_from(most).unwrap_or(u32::MAX),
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
    fn is_nowhere(&self, pod: u32) -> bool {
        self.inventory.nodes_of(PodId(pod)).is_empty()
    }

    /// Returns the nodes that may be affected as a whole if the pod is hit; empty if only the pod
    /// is.
    fn hosts(&self, pod: u32) -> Range<u32> {
        let pod = PodId(pod);
        if !self.spread.covers(self.inventory.pod(pod).host_network) {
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
    use crate::inventory::Origin;
    use crate::object::Object;

    /// Builds an inventory from pairs of pod name and node name.
    fn placed(pods: [(&str, &str); 3]) -> Inventory {
        let pods = pods.map(|(name, node)| {
            let pod = json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": name, "namespace": "db"}, "spec": {"nodeName": node}});
            Object::new(pod).unwrap()
        });
        Inventory::from_objects(&pods, Origin::Recorded)
    }

    fn one_of(ids: &[u32]) -> Choice {
        Choice {
            candidates: ids.to_vec(),
            most: 1,
        }
    }

    #[test]
    fn a_side_has_room_for_a_pod_without_a_node_only_where_it_will_come_to_one() {
        let inventory = placed([("a", "a"), ("b", "b"), ("waits", "")]);
        let most = |later, ids: &[u32]| {
            let around = Around {
                inventory: &inventory,
                spread: Spread::Node,
                later,
            };
            around.side(one_of(ids)).most
        };
        assert_eq!([most(false, &[0]), most(true, &[0])], [1, 1]);
        assert_eq!([most(false, &[2]), most(true, &[2])], [1, 2]);
    }

    #[test]
    fn each_set_takes_the_nodes_of_its_pods_and_later_any() {
        let inventory = placed([("a", "a"), ("b", "b"), ("c", "c")]);
        let taken = |later| {
            let around = Around {
                inventory: &inventory,
                spread: Spread::Node,
                later,
            };
            let sets = vec![one_of(&[0]), one_of(&[2])];
            let victims = Victims::Each { sets, most: 2 };
            around.victims(Draw { victims, copies: 1 })
        };
        let nodes = |ids: &[u32]| [Victims::Nodes(one_of(ids)), Victims::Pods(one_of(&[]))];
        assert_eq!(taken(false), [nodes(&[0]), nodes(&[2])].concat());
        assert_eq!(taken(true), [nodes(&[0, 1, 2]), nodes(&[0, 1, 2])].concat());
    }
}
