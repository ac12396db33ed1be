//! Computes the blast radius: the worst case of an experiment against an inventory.
//!
//! - `reach` resolves each fault into a `draw`: the pods it targets now or later
//!   (`future_matches`), the pods that share their nodes (`spillover`), and the pods that a
//!   `partition` or a NetworkPolicy (`isolation`) cuts off, which depends on their `sides`.
//! - `impact` computes how much each database, workload and PodDisruptionBudget can lose to all
//!   draws together.
//! - Each such computation is a `problem`. Its `worst_case` is found by a maximum `flow` or by
//!   enumeration (`search`, `combinatorics`).
//! - `radius` holds the result types.
//! - `stalls` finds the databases whose commits wait for a member that is cut off or frozen.
//! - `dependents` finds those that lose their proxies, their operator or their storage.

mod reach;
mod draw;
mod spillover;
mod future_matches;
mod partition;
mod sides;
mod dependencies;
mod isolation;
mod blocked;
mod peer_ports;
mod impact;
mod problem;
pub mod worst_case;
mod flow;
mod search;
mod combinatorics;
mod radius;
mod outage;
mod stalls;
mod dependents;

pub(crate) use blocked::{BlockedConnection, blocked_connections};
pub(crate) use dependents::{DependencyLoss, lost_dependencies};
pub(crate) use outage::measure_outage;
pub use radius::{BlastRadius, BudgetImpact, Impact};
pub(crate) use radius::{ConcurrentExperiment, FaultReach, UnresolvedItem};
pub(crate) use stalls::{Stall, StallCause, stalls};

use std::collections::BTreeSet;

use crate::chaos::{Experiment, Fault, FaultTarget};
use crate::model::inventory::{GroupId, Inventory, PastExperiment, PodId};
use draw::{Draw, Victims, sorted};
use impact::FaultSet;
use reach::ResolvedFault;
use worst_case::max_pods_hit;

/// Computes the worst case of `experiment` on `inventory`, including the experiments that are
/// already live.
#[must_use]
pub fn measure(experiment: &Experiment, inventory: &Inventory) -> BlastRadius {
    let own = reach::resolve_experiment(experiment, inventory);
    let candidates = candidates(&own);
    let groups = groups(&candidates, inventory);
    let nearby = nearby_experiments(&groups, inventory);
    let resolve = |at: &usize| Some(reach::resolve_live(inventory.active().get(*at)?, inventory));
    let live: Vec<Vec<ResolvedFault>> = nearby.iter().filter_map(resolve).collect();
    let concurrent = concurrent_experiments(&groups, nearby.into_iter().zip(&live), inventory);
    let fault_set = FaultSet::new(inventory, &own, &live);
    let all = max_pods_hit(&fault_set.hits, |node| reach::pods_on(inventory, node));
    let namespaces = distinct_values(&candidates, |pod| inventory.pod(pod).namespace.as_str());
    let budgets = budget_impacts(&namespaces, inventory, &fault_set);
    BlastRadius {
        impacts: groups.iter().map(|group| fault_set.impact(*group)).collect(),
        pods: all.lost,
        nodes: max_nodes_hit(&own),
        namespaces,
        zones: zones(&candidates, inventory),
        witness: all.witness.into_iter().map(PodId).collect(),
        lifetime: experiment.faults.iter().map(|it| it.lifetime).max(),
        budgets,
        unknown: unresolved_items(experiment, inventory, &own),
        concurrent,
        candidates,
        faults: own.into_iter().map(|reach| reach.summary).collect(),
    }
}

/// Whether a finished experiment could reach a database or workload, or another unit of the same
/// resource.
#[must_use]
pub fn reaches(past: &PastExperiment, group: GroupId, inventory: &Inventory) -> bool {
    let compute = || groups(&candidates(&reach::resolve_live(&past.was, inventory)), inventory);
    overlaps(group, past.reached(compute), inventory)
}

fn candidates(own: &[ResolvedFault]) -> Vec<PodId> {
    sorted(own.iter().flat_map(|reach| &reach.summary.candidates).copied().collect())
}

fn groups(candidates: &[PodId], inventory: &Inventory) -> Vec<GroupId> {
    sorted(candidates.iter().map(|pod| inventory.pod(*pod).group).collect())
}

/// Returns the live experiments that may overlap with `groups`. Looking up by namespace is enough:
/// a group, the other units of its resource and the PDBs of its pods all share one.
fn nearby_experiments(groups: &[GroupId], inventory: &Inventory) -> BTreeSet<usize> {
    let namespaces = groups.iter().map(|id| inventory.group(*id).namespace.as_str());
    inventory.active_in(namespaces)
}

/// Returns the distinct, non-empty values of an attribute of the candidates, sorted.
fn distinct_values<'i>(candidates: &[PodId], attribute: impl Fn(PodId) -> &'i str) -> Vec<String> {
    let mut values: Vec<&str> = candidates.iter().map(|pod| attribute(*pod)).collect();
    values.dedup();
    let mut values = sorted(values);
    values.retain(|attribute| !attribute.is_empty());
    values.into_iter().map(str::to_owned).collect()
}

fn zones(candidates: &[PodId], inventory: &Inventory) -> Vec<String> {
    distinct_values(candidates, |pod| {
        let node = inventory.pod(pod).node;
        node.map_or("", |node| inventory.node(node).zone.as_str())
    })
}

/// Returns the maximum number of nodes hit at once.
fn max_nodes_hit(own: &[ResolvedFault]) -> u32 {
    let drawn = |draw: &Draw| match &draw.victims {
        Victims::Nodes(choice) => {
            Some(Draw { victims: Victims::Pods(choice.clone()), copies: draw.copies })
        }
        Victims::Pods(_) | Victims::Cut { .. } | Victims::Each { .. } => None,
    };
    let all = reach::distinct(own.iter()).flat_map(|reach| &reach.draws);
    let draws: Vec<Draw> = all.filter_map(drawn).collect();
    if draws.is_empty() { 0 } else { max_pods_hit(&draws, |_| Vec::new()).lost }
}

fn budget_impacts(
    namespaces: &[String],
    inventory: &Inventory,
    fault_set: &FaultSet<'_>,
) -> Vec<BudgetImpact> {
    let indexes = namespaces.iter().flat_map(|namespace| inventory.budgets_in(namespace));
    indexes.filter_map(|budget| fault_set.budget(budget)).collect()
}

fn unresolved_items(
    experiment: &Experiment,
    inventory: &Inventory,
    own: &[ResolvedFault],
) -> Vec<UnresolvedItem> {
    let describe = |(index, fault): (usize, &Fault)| match &fault.aim {
        FaultTarget::Unknown(describe) => {
            Some(UnresolvedItem { fault: Some(index), what: describe.clone() })
        }
        FaultTarget::Nodes(target) => {
            let found = own.get(index).is_some_and(|it| !it.summary.nodes.is_empty());
            let machines = target.nodes.iter().flat_map(|nodes| &nodes.machines);
            let missing: Vec<&str> = machines.map(String::as_str).collect();
            (!found && !missing.is_empty()).then(|| UnresolvedItem {
                fault: Some(index),
                what: format!(
                    "machine \"{}\" matches no node in this cluster",
                    missing.join("\", \"")
                ),
            })
        }
        FaultTarget::Pods(_)
        | FaultTarget::Each { .. }
        | FaultTarget::Cut { .. }
        | FaultTarget::Isolation(_) => None,
    };
    let own = experiment.faults.iter().enumerate().filter_map(describe);
    let unread = inventory
        .unreadable()
        .iter()
        .chain(inventory.invalid_profiles())
        .map(|describe| UnresolvedItem { fault: None, what: describe.clone() });
    own.chain(unread).collect()
}

/// Whether `reached` contains the group or another unit of the same resource.
fn overlaps(group: GroupId, reached: &[GroupId], inventory: &Inventory) -> bool {
    let mut units = inventory.units(group);
    !reached.is_empty() && units.any(|unit| reached.binary_search(&unit).is_ok())
}

fn concurrent_experiments<'a>(
    groups: &[GroupId],
    live: impl Iterator<Item = (usize, &'a Vec<ResolvedFault>)>,
    inventory: &Inventory,
) -> Vec<ConcurrentExperiment> {
    let mut found = Vec::new();
    for (active, reaches) in live {
        let reached = self::groups(&candidates(reaches), inventory);
        let both = groups.iter().filter(|group| overlaps(**group, &reached, inventory));
        found.extend(both.map(|group| ConcurrentExperiment { active, group: *group }));
    }
    found
}
