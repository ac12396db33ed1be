//! Computes the blast radius: the worst case of an experiment against an inventory.
//!
//! - `reach` resolves each fault into a `draw`: the pods it targets now or later
//!   (`future_matches`), the pods that share their nodes (`spillover`), and the pods that a
//!   `partition` or a NetworkPolicy (`isolation`) cuts off.
//! - `impact` computes how much each database, workload and PodDisruptionBudget can lose to all
//!   draws together.
//! - Each such computation is a `problem`. Its `worst_case` is found by a maximum `flow` or by
//!   enumeration (`search`, `combinatorics`).
//! - `radius` holds the result types.

mod reach;
mod draw;
mod around;
mod awaited;
mod cut;
mod helpers;
mod isolation;
mod peer_ports;
mod impact;
mod problem;
pub mod worst_case;
mod flow;
mod search;
mod ways;
mod radius;

pub(crate) use isolation::certainly_isolates;
pub use radius::{BlastRadius, BudgetImpact, Concurrent, FaultReach, Impact, Unknown};

use std::collections::BTreeSet;

use crate::fault::{Aim, Experiment, Fault};
use crate::inventory::{GroupId, Inventory, Past, PodId};
use draw::{Draw, Victims, sorted};
use impact::Play;
use reach::Reach;
use worst_case::most_hit;

/// Computes the worst case of `experiment` on `inventory`, including the experiments that are
/// already live.
#[must_use]
pub fn measure(experiment: &Experiment, inventory: &Inventory) -> BlastRadius {
    let own = reach::reaches(experiment, inventory);
    let candidates = candidates(&own);
    let groups = groups(&candidates, inventory);
    let near = near(&groups, inventory);
    let resolve = |at: &usize| Some(reach::live(inventory.active().get(*at)?, inventory));
    let live: Vec<Vec<Reach>> = near.iter().filter_map(resolve).collect();
    let concurrent = concurrent(&groups, near.into_iter().zip(&live), inventory);
    let play = Play::new(inventory, &own, &live);
    let all = most_hit(&play.hits, |node| reach::pods_on(inventory, node));
    let namespaces = places(&candidates, |pod| inventory.pod(pod).namespace.as_str());
    let budgets = budgets(&namespaces, inventory, &play);
    BlastRadius {
        impacts: groups.iter().map(|group| play.impact(*group)).collect(),
        pods: all.lost,
        nodes: nodes(&own),
        namespaces,
        zones: zones(&candidates, inventory),
        witness: all.witness.into_iter().map(PodId).collect(),
        lifetime: experiment.faults.iter().map(|it| it.lifetime).max(),
        budgets,
        unknown: unknown(experiment, inventory, &own),
        concurrent,
        candidates,
        faults: own.into_iter().map(|reach| reach.told).collect(),
    }
}

/// Whether a finished experiment could reach a database or workload, or another unit of the same
/// resource.
#[must_use]
pub fn reaches(past: &Past, group: GroupId, inventory: &Inventory) -> bool {
    let work_out = || groups(&candidates(&reach::live(&past.was, inventory)), inventory);
    meets(group, past.reached(work_out), inventory)
}

fn candidates(own: &[Reach]) -> Vec<PodId> {
    sorted(
        own.iter()
            .flat_map(|reach| &reach.told.candidates)
            .copied()
            .collect(),
    )
}

fn groups(candidates: &[PodId], inventory: &Inventory) -> Vec<GroupId> {
    sorted(
        candidates
            .iter()
            .map(|pod| inventory.pod(*pod).group)
            .collect(),
    )
}

/// Returns the live experiments that may overlap with `groups`. Looking up by namespace is enough:
/// a group, the other units of its resource and the PDBs of its pods all share one.
fn near(groups: &[GroupId], inventory: &Inventory) -> BTreeSet<usize> {
    let places = groups
        .iter()
        .map(|id| inventory.group(*id).namespace.as_str());
    inventory.active_in(places)
}

/// Returns the distinct, non-empty values of an attribute of the candidates, sorted.
fn places<'i>(candidates: &[PodId], place: impl Fn(PodId) -> &'i str) -> Vec<String> {
    let mut places: Vec<&str> = candidates.iter().map(|pod| place(*pod)).collect();
    places.dedup();
    let mut places = sorted(places);
    places.retain(|place| !place.is_empty());
    places.into_iter().map(str::to_owned).collect()
}

fn zones(candidates: &[PodId], inventory: &Inventory) -> Vec<String> {
    places(candidates, |pod| {
        let node = inventory.pod(pod).node;
        node.map_or("", |node| inventory.node(node).zone.as_str())
    })
}

/// Returns the maximum number of nodes hit at once.
fn nodes(own: &[Reach]) -> u32 {
    let drawn = |draw: &Draw| match &draw.victims {
        Victims::Nodes(choice) => Some(Draw {
            victims: Victims::Pods(choice.clone()),
            copies: draw.copies,
        }),
        Victims::Pods(_) | Victims::Cut { .. } | Victims::Each { .. } => None,
    };
    let all = reach::distinct(own.iter()).flat_map(|reach| &reach.draws);
    let draws: Vec<Draw> = all.filter_map(drawn).collect();
    if draws.is_empty() {
        0
    } else {
        most_hit(&draws, |_| Vec::new()).lost
    }
}

fn budgets(namespaces: &[String], inventory: &Inventory, play: &Play<'_>) -> Vec<BudgetImpact> {
    let near = namespaces
        .iter()
        .flat_map(|namespace| inventory.budgets_in(namespace));
    near.filter_map(|budget| play.budget(budget)).collect()
}

fn unknown(experiment: &Experiment, inventory: &Inventory, own: &[Reach]) -> Vec<Unknown> {
    let what = |(index, fault): (usize, &Fault)| match &fault.aim {
        Aim::Unknown(what) => Some(Unknown {
            fault: Some(index),
            what: what.clone(),
        }),
        Aim::Nodes(target) => {
            let found = own.get(index).is_some_and(|it| !it.told.nodes.is_empty());
            let machines = target.nodes.iter().flat_map(|nodes| &nodes.machines);
            let missing: Vec<&str> = machines.map(String::as_str).collect();
            (!found && !missing.is_empty()).then(|| Unknown {
                fault: Some(index),
                what: format!(
                    "machine \"{}\" matches no node in this cluster",
                    missing.join("\", \"")
                ),
            })
        }
        Aim::Pods(_) | Aim::Each { .. } | Aim::Cut { .. } | Aim::Isolation(_) => None,
    };
    let own = experiment.faults.iter().enumerate().filter_map(what);
    let unread = inventory.unread().iter().map(|what| Unknown {
        fault: None,
        what: what.clone(),
    });
    own.chain(unread).collect()
}

/// Whether `reached` contains the group or another unit of the same resource.
fn meets(group: GroupId, reached: &[GroupId], inventory: &Inventory) -> bool {
    let mut units = inventory.units(group);
    !reached.is_empty() && units.any(|unit| reached.binary_search(&unit).is_ok())
}

fn concurrent<'a>(
    groups: &[GroupId],
    live: impl Iterator<Item = (usize, &'a Vec<Reach>)>,
    inventory: &Inventory,
) -> Vec<Concurrent> {
    let mut found = Vec::new();
    for (active, reaches) in live {
        let reached = self::groups(&candidates(reaches), inventory);
        let both = groups
            .iter()
            .filter(|group| meets(**group, &reached, inventory));
        found.extend(both.map(|group| Concurrent {
            active,
            group: *group,
        }));
    }
    found
}
