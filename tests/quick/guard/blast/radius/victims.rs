//! Pods that one draw of a fault may hit, directly or through a shared node.

use std::collections::BTreeSet;

use firebreak::chaos::Spillover;
use firebreak::model::inventory::{Inventory, NodeId};

use super::oracle::{MAX_PODS, Pods};

/// A choice of up to `max` pods from `among`.
#[derive(Debug, Clone)]
pub(super) struct Choice {
    pub(super) among: Pods,
    pub(super) max: u32,
}

impl Choice {
    /// Returns the subsets of `scope` that a draw may hit. Any number of its picks may fall outside
    /// `scope`.
    fn draws(&self, scope: Pods) -> impl Iterator<Item = Pods> + Clone {
        let among = self.among & scope;
        let max = self.max;
        let subsets = std::iter::successors(Some(among), move |set| {
            set.checked_sub(1).map(|less| less & among)
        });
        subsets.filter(move |set| set.count_ones() <= max)
    }
}

/// Possible victims of one fault.
#[derive(Debug, Clone)]
pub(super) enum DrawVictims {
    Pods(Choice),
    Cut(Choice, Choice),
    /// Sets of pods, and the total limit across them.
    Each(Vec<Choice>, u32),
    /// Pods on each node, and the number of nodes drawn.
    Nodes(Vec<(NodeId, Pods)>, u32),
    /// The drawn victims, and for each pod the other pods that are affected with it.
    NodeWide(Box<DrawVictims>, [Pods; MAX_PODS]),
}

impl DrawVictims {
    pub(super) fn is_cut(&self) -> bool {
        match self {
            Self::Cut(..) => true,
            Self::NodeWide(drawn, _) => drawn.is_cut(),
            Self::Pods(_) | Self::Each(..) | Self::Nodes(..) => false,
        }
    }

    /// Returns the pods selected on each side. If the draw is not a partition, all are on the first
    /// side.
    pub(super) fn sides(&self) -> (Pods, Pods) {
        match self {
            Self::Pods(choice) => (choice.among, 0),
            Self::Cut(from, to) => (from.among, to.among),
            Self::Each(sets, _) => (sets.iter().fold(0, |all, set| all | set.among), 0),
            Self::Nodes(hosts, _) => (hosts.iter().fold(0, |all, (_, pods)| all | pods), 0),
            Self::NodeWide(drawn, neighbours) => {
                let (one, other) = drawn.sides();
                (with_neighbours(one, neighbours), with_neighbours(other, neighbours))
            }
        }
    }

    /// Returns every pod that some draw can hit.
    pub(super) fn reach(&self) -> Pods {
        let drawn = |choice: &Choice| if choice.max > 0 { choice.among } else { 0 };
        match self {
            Self::Pods(choice) => drawn(choice),
            Self::Cut(from, to) => drawn(from) | drawn(to),
            Self::Each(_, 0) | Self::Nodes(_, 0) => 0,
            Self::Each(sets, _) => sets.iter().fold(0, |all, set| all | drawn(set)),
            Self::Nodes(hosts, _) => hosts.iter().fold(0, |all, (_, pods)| all | pods),
            Self::NodeWide(drawn, neighbours) => with_neighbours(drawn.reach(), neighbours),
        }
    }

    /// Returns the sets of pods that one draw can hit, each as a pair of sides.
    pub(super) fn drawn(&self, scope: Pods) -> Vec<(Pods, Pods)> {
        match self {
            Self::Pods(choice) => choice.draws(scope).map(|pods| (pods, 0)).collect(),
            Self::Cut(from, to) => {
                let pairs = from
                    .draws(scope)
                    .flat_map(|one| to.draws(scope).map(move |other| (one, other)));
                pairs.collect()
            }
            Self::Each(sets, max) => {
                let mut all: Vec<Pods> = vec![0];
                for set in sets {
                    let joined = |one: Pods| set.draws(scope).map(move |other| one | other);
                    all = all.iter().flat_map(|one| joined(*one).collect::<Vec<_>>()).collect();
                    all.sort_unstable();
                    all.dedup();
                }
                all.retain(|pods| pods.count_ones() <= *max);
                all.into_iter().map(|pods| (pods, 0)).collect()
            }
            Self::Nodes(hosts, max) => {
                let sets = (0_u32..1 << hosts.len()).filter(|set| set.count_ones() <= *max);
                let taken = |set: u32| {
                    let taken = hosts.iter().enumerate().filter(|(at, _)| set >> at & 1 == 1);
                    taken.fold(0, |all, (_, (_, pods))| all | pods & scope)
                };
                sets.map(|set| (taken(set), 0)).collect()
            }
            Self::NodeWide(drawn, neighbours) => {
                // A pod in scope may be affected because a pod outside the scope was drawn.
                let drawn = drawn.drawn(Pods::MAX).into_iter();
                let affected = |pods| with_neighbours(pods, neighbours) & scope;
                let affected: BTreeSet<_> =
                    drawn.map(|(one, other)| (affected(one), affected(other))).collect();
                affected.into_iter().collect()
            }
        }
    }
}

/// Returns these pods plus the pods that are affected with them.
fn with_neighbours(pods: Pods, neighbours: &[Pods; MAX_PODS]) -> Pods {
    let drawn = neighbours.iter().enumerate();
    let drawn = drawn.filter(|(at, _)| pods >> at & 1 == 1);
    drawn.fold(pods, |all, (_, others)| all | others)
}

/// Extends a draw to the pods that share a node with its victims. Only one future placement is
/// tried: scheduled pods stay on their nodes, and unscheduled pods go to the first node.
pub(super) fn spread_to_nodes(
    victims: DrawVictims,
    spread: Spillover,
    stresses_memory: bool,
    inventory: &Inventory,
    later: bool,
) -> DrawVictims {
    // Without a limit on its cgroup, a process can take all memory of the node.
    let shared = inventory.pods().filter(|(_, pod)| {
        let has_limit = pod.assumed || pod.label("tier") == super::cluster::LIMITED_TIER;
        spread.affects_node(pod.host_network) || stresses_memory && !has_limit
    });
    let shared: Vec<_> = shared.collect();
    if shared.is_empty() || matches!(victims, DrawVictims::Nodes(..)) {
        return victims;
    }
    let mut neighbours = [0; MAX_PODS];
    let first = (later && inventory.nodes().len() > 0).then_some(NodeId(0));
    for (id, pod) in shared {
        neighbours[id.0 as usize] = pod.node.or(first).map_or(0, |node| pods_on(inventory, node));
    }
    DrawVictims::NodeWide(Box::new(victims), neighbours)
}

/// Returns the pods on a node, including assumed pods, which may run anywhere.
pub(super) fn pods_on(inventory: &Inventory, node: NodeId) -> Pods {
    let here = inventory
        .pods()
        .filter(|(_, pod)| pod.node == Some(node) || (pod.assumed && pod.node_name.is_empty()));
    here.fold(0, |set, (id, _)| set | 1 << id.0)
}
