//! Finds the proxies, operators and storage systems of databases that an experiment can take down.

use std::collections::BTreeSet;
use std::slice;

use super::draw::{Draw, sorted};
use super::impact::losses;
use super::problem::Problem;
use super::reach::{self, ids};
use super::{BlastRadius, nearby_experiments};
use crate::chaos::Experiment;
use crate::model::inventory::{Dependency, GroupId, Inventory, Part, PodId};

/// A dependency that stops working in the worst case.
pub(crate) struct DependencyLoss<'i> {
    pub(crate) dependency: &'i Dependency,
    /// The number of its parts that are left.
    pub(crate) left: usize,
}

/// Returns the dependencies that an experiment can take down, together with those that are live.
pub(crate) fn lost_dependencies<'i>(
    experiment: &Experiment,
    blast: &BlastRadius,
    inventory: &'i Inventory,
) -> Vec<DependencyLoss<'i>> {
    let impacts = blast.impacts.iter().filter(|impact| impact.effect.takes_down());
    let groups: Vec<GroupId> = impacts.map(|impact| impact.group).collect();
    let reached: BTreeSet<usize> =
        groups.iter().flat_map(|group| inventory.dependencies_in(*group)).collect();
    if reached.is_empty() {
        return Vec::new();
    }
    let mut draws: Vec<Draw> = losses(&reach::resolve_experiment(experiment, inventory)).collect();
    for active in nearby_experiments(&groups, inventory)
        .into_iter()
        .filter_map(|index| inventory.active().get(index))
    {
        draws.extend(losses(&reach::resolve_live(active, inventory)));
    }
    let loss = |index: usize| {
        let dependency = inventory.dependencies().get(index)?;
        let intact: Vec<&Part> = dependency.intact(inventory).collect();
        let lost = parts_lost(&intact, &draws, inventory);
        let left = intact.len().saturating_sub(lost);
        (lost > 0 && left < dependency.needs).then_some(DependencyLoss { dependency, left })
    };
    reached.into_iter().filter_map(loss).collect()
}

/// Returns an upper bound on the parts that fail at once. Losing several pods of one counts once.
fn parts_lost(parts: &[&Part], draws: &[Draw], inventory: &Inventory) -> usize {
    let pods = sorted(parts.iter().flat_map(|part| ids(&part.pods)).collect());
    let problem =
        |draws: &[Draw]| Problem::of_group(&pods, draws, |pod| inventory.nodes_of(PodId(pod)));
    // One pod that can be hit stands for each part.
    let stand_ins = |problem: &Problem| -> Vec<u32> {
        let can_fall = |pod: &u32| problem.loss(|lost| lost == *pod).lost > 0;
        parts.iter().filter_map(|part| ids(&part.pods).into_iter().find(can_fall)).collect()
    };
    let of_draw = |draw: &Draw| {
        let own = problem(slice::from_ref(draw));
        let counted = stand_ins(&own);
        own.loss(|pod| counted.contains(&pod)).lost as usize
    };
    let joint = problem(draws);
    let one_by_one: usize = draws.iter().map(of_draw).sum();
    one_by_one.min(joint.loss(|_| true).lost as usize).min(stand_ins(&joint).len())
}
