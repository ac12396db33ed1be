//! Whom one draw of a fault may hit, and who feels it with them.

use std::collections::BTreeSet;

use firebreak::fault::Spread;
use firebreak::inventory::{Inventory, NodeId};

use super::oracle::{PODS, Pods};

/// Up to so many of these.
#[derive(Debug, Clone)]
pub(super) struct Choice {
    pub(super) among: Pods,
    pub(super) most: u32,
}

impl Choice {
    /// What a draw may take of `scope`: it may spend any part of its number elsewhere.
    fn draws(&self, scope: Pods) -> impl Iterator<Item = Pods> + Clone {
        let (among, most) = (self.among & scope, self.most);
        let subsets = std::iter::successors(Some(among), move |set| {
            set.checked_sub(1).map(|less| less & among)
        });
        subsets.filter(move |set| set.count_ones() <= most)
    }
}

/// Whom one fault may hit.
#[derive(Debug, Clone)]
pub(super) enum Whom {
    Pods(Choice),
    Cut(Choice, Choice),
    /// Sets of pods, and how many in all.
    Each(Vec<Choice>, u32),
    /// The pods on each node, and how many nodes.
    Nodes(Vec<(NodeId, Pods)>, u32),
    /// Whoever is drawn, and who else feels it, for each pod that may be.
    Around(Box<Whom>, [Pods; PODS]),
}

impl Whom {
    pub(super) fn is_cut(&self) -> bool {
        match self {
            Self::Cut(..) => true,
            Self::Around(drawn, _) => drawn.is_cut(),
            Self::Pods(_) | Self::Each(..) | Self::Nodes(..) => false,
        }
    }

    /// What is selected on each side; of a draw without sides all is on the first.
    pub(super) fn sides(&self) -> (Pods, Pods) {
        match self {
            Self::Pods(choice) => (choice.among, 0),
            Self::Cut(from, to) => (from.among, to.among),
            Self::Each(sets, _) => (sets.iter().fold(0, |all, set| all | set.among), 0),
            Self::Nodes(hosts, _) => (hosts.iter().fold(0, |all, (_, pods)| all | pods), 0),
            Self::Around(drawn, company) => {
                let (one, other) = drawn.sides();
                (with(one, company), with(other, company))
            }
        }
    }

    /// Every pod that some draw can hit.
    pub(super) fn reach(&self) -> Pods {
        let drawn = |choice: &Choice| if choice.most > 0 { choice.among } else { 0 };
        match self {
            Self::Pods(choice) => drawn(choice),
            Self::Cut(from, to) => drawn(from) | drawn(to),
            Self::Each(_, 0) | Self::Nodes(_, 0) => 0,
            Self::Each(sets, _) => sets.iter().fold(0, |all, set| all | drawn(set)),
            Self::Nodes(hosts, _) => hosts.iter().fold(0, |all, (_, pods)| all | pods),
            Self::Around(drawn, company) => with(drawn.reach(), company),
        }
    }

    /// The sets of pods that one draw hits, a pair of sides each.
    pub(super) fn drawn(&self, scope: Pods) -> Vec<(Pods, Pods)> {
        match self {
            Self::Pods(choice) => choice.draws(scope).map(|pods| (pods, 0)).collect(),
            Self::Cut(from, to) => {
                let pairs = from
                    .draws(scope)
                    .flat_map(|one| to.draws(scope).map(move |other| (one, other)));
                pairs.collect()
            }
            Self::Each(sets, most) => {
                let mut all: Vec<Pods> = vec![0];
                for set in sets {
                    let joined = |one: Pods| set.draws(scope).map(move |other| one | other);
                    all = all
                        .iter()
                        .flat_map(|one| joined(*one).collect::<Vec<_>>())
                        .collect();
                    all.sort_unstable();
                    all.dedup();
                }
                all.retain(|pods| pods.count_ones() <= *most);
                all.into_iter().map(|pods| (pods, 0)).collect()
            }
            Self::Nodes(hosts, most) => {
                let sets = (0_u32..1 << hosts.len()).filter(|set| set.count_ones() <= *most);
                let taken = |set: u32| {
                    let taken = hosts
                        .iter()
                        .enumerate()
                        .filter(|(at, _)| set >> at & 1 == 1);
                    taken.fold(0, |all, (_, (_, pods))| all | pods & scope)
                };
                sets.map(|set| (taken(set), 0)).collect()
            }
            Self::Around(drawn, company) => {
                // Whoever is hit may be so because of somebody outside of the scope.
                let drawn = drawn.drawn(Pods::MAX).into_iter();
                let felt = |pods| with(pods, company) & scope;
                let felt: BTreeSet<_> =
                    drawn.map(|(one, other)| (felt(one), felt(other))).collect();
                felt.into_iter().collect()
            }
        }
    }
}

/// These pods, and who else feels what befalls them.
fn with(pods: Pods, company: &[Pods; PODS]) -> Pods {
    let drawn = company.iter().enumerate();
    let drawn = drawn.filter(|(at, _)| pods >> at & 1 == 1);
    drawn.fold(pods, |all, (_, others)| all | others)
}

/// A draw with everybody who feels it. Of all the places where pods may be later one is tried: they stay where they are,
/// and those without a node come to the first.
pub(super) fn felt(whom: Whom, spread: Spread, (inventory, later): (&Inventory, bool)) -> Whom {
    let shared = inventory
        .pods()
        .filter(|(_, pod)| spread.covers(pod.host_network));
    let shared: Vec<_> = shared.collect();
    if shared.is_empty() || matches!(whom, Whom::Nodes(..)) {
        return whom;
    }
    let mut company = [0; PODS];
    let first = (later && inventory.nodes().len() > 0).then_some(NodeId(0));
    for (id, pod) in shared {
        company[id.0 as usize] = pod.node.or(first).map_or(0, |node| on(inventory, node));
    }
    Whom::Around(Box::new(whom), company)
}

/// The pods on a node, with those that may run anywhere.
pub(super) fn on(inventory: &Inventory, node: NodeId) -> Pods {
    let here = inventory
        .pods()
        .filter(|(_, pod)| pod.node == Some(node) || (pod.assumed && pod.node_name.is_empty()));
    here.fold(0, |set, (id, _)| set | 1 << id.0)
}
