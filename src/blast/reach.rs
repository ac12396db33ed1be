//! Resolves faults into draws: what each fault can reach in the inventory, and how much of it at
//! once.

use super::around::Around;
use super::awaited::{arm, await_pods};
use super::cut::cut_apart;
use super::draw::{Choice, Draw, Victims, sorted};
use super::isolation::severed;
use super::radius::FaultReach;
use super::worst_case::most_hit;
use crate::fault::{
    Aim, Effect, Experiment, Fault, Isolation, Lifetime, NodeQuery, NodeTarget, Overlap, Spread,
    Target, Ties,
};
use crate::inventory::{Active, Candidates, Inventory, NodeId, PodId, View};

/// A fault resolved against the inventory.
pub(super) struct Reach {
    /// Effect on the pods that it hits.
    pub(super) effect: Effect,
    /// Draws over pod and node ids. There are several if the fault affects the entire node of some
    /// pods but not of others.
    pub(super) draws: Vec<Draw>,
    /// Summary that is reported in the blast radius.
    pub(super) told: FaultReach,
    /// Index of the first fault of the experiment that hits the same victims by the same draw.
    pub(super) same_draw: usize,
}

impl Reach {
    /// Whether a pod that it hits no longer counts as healthy.
    pub(super) fn takes_down(&self) -> bool {
        self.effect.takes_down()
    }

    /// Returns the draws by which pods are lost. A partition leaves a group one of its sides, but a
    /// fault that stops or corrupts pods does so on both.
    pub(super) fn losses(&self) -> Vec<Draw> {
        if self.effect == Effect::Isolated {
            self.draws.clone()
        } else {
            self.sides()
        }
    }

    /// Returns the draws by which pods are hit, counting both sides of a partition.
    pub(super) fn sides(&self) -> Vec<Draw> {
        self.draws.iter().flat_map(Draw::sides).collect()
    }

    /// Returns the worst effect on these pods, or `None` if it cannot hit any. A partition that has
    /// them on one side only cuts off their clients, which counts as degraded.
    pub(super) fn effect_on(&self, pods: &[PodId]) -> Option<Effect> {
        let effects = self.draws.iter().map(|draw| self.effect_by(draw, pods));
        effects.max().flatten()
    }

    fn effect_by(&self, draw: &Draw, pods: &[PodId]) -> Option<Effect> {
        let touches = |choice: &Choice| !choice.is_empty() && shares(pods, &choice.candidates);
        let touched = match &draw.victims {
            Victims::Pods(choice) => (touches(choice), true),
            Victims::Each { sets, most } => (*most > 0 && sets.iter().any(touches), true),
            Victims::Nodes(choice) => {
                let hosted = |pod: &PodId| self.told.candidates.binary_search(pod).is_ok();
                (!choice.is_empty() && pods.iter().any(hosted), true)
            }
            Victims::Cut { from, to } if self.effect == Effect::Isolated => {
                let sides = (touches(from), touches(to));
                (sides.0 || sides.1, sides.0 && sides.1)
            }
            Victims::Cut { from, to } => (touches(from) || touches(to), true),
        };
        match touched {
            (false, _) => None,
            (true, true) => Some(self.effect),
            (true, false) => Some(Effect::Degraded),
        }
    }
}

/// Yields one fault per draw. Two faults of one chaos object may share a draw.
pub(super) fn distinct<'a>(
    reaches: impl Iterator<Item = &'a Reach>,
) -> impl Iterator<Item = &'a Reach> {
    let mut seen = Vec::new();
    reaches.filter(move |reach| {
        let new = !seen.contains(&reach.same_draw);
        seen.push(reach.same_draw);
        new
    })
}

/// Whether any of the pods is in `ids`, which must be sorted.
fn shares(pods: &[PodId], ids: &[u32]) -> bool {
    pods.iter().any(|pod| ids.binary_search(&pod.0).is_ok())
}

/// Resolves every fault of the experiment, in order.
pub(super) fn reaches(experiment: &Experiment, inventory: &Inventory) -> Vec<Reach> {
    let faults = &experiment.faults;
    let spread = |fault: &Fault| Spread::of(fault, experiment.tool);
    let same_draw = |fault: &Fault| {
        let same = |other: &Fault| shares_draw(fault, other) && spread(fault) == spread(other);
        faults.iter().position(same).unwrap_or_default()
    };
    let goes_on = experiment.goes_on();
    let reach = |fault: &Fault| {
        let around = Around {
            inventory,
            spread: spread(fault),
            later: fault.later,
        };
        let mut reach = reach(fault, same_draw(fault), &around);
        if goes_on && fault.lifetime == Lifetime::Instant {
            await_pods(&fault.aim, inventory, &mut reach.told);
        }
        reach
    };
    faults.iter().map(reach).collect()
}

/// Whether two faults of one experiment hit the same victims. They do not if they select at
/// different times or a different number of times, or if only one of them ever acts.
fn shares_draw(one: &Fault, other: &Fault) -> bool {
    let never = Lifetime::Never;
    one.field == other.field
        && one.aim == other.aim
        && one.overlap == other.overlap
        && one.later == other.later
        && (one.lifetime == never) == (other.lifetime == never)
}

/// Resolves a live experiment from the targets that its tool recorded, or else from what it may
/// draw. The records of a partition do not distinguish its sides, so both count.
pub(super) fn live(active: &Active, inventory: &Inventory) -> Vec<Reach> {
    let Some(records) = &active.records else {
        return reaches(&active.experiment, inventory);
    };
    let records = sorted(records.clone());
    let effect = active
        .experiment
        .faults
        .iter()
        .map(|fault| fault.effect)
        .max();
    let choice = Choice {
        candidates: ids(&records),
        most: u32::MAX,
    };
    let draw = Draw {
        victims: Victims::Pods(choice),
        copies: 1,
    };
    let mut told = FaultReach {
        candidates: records,
        ..FaultReach::default()
    };
    let around = Around {
        inventory,
        spread: active.experiment.spread(),
        later: false,
    };
    vec![Reach {
        effect: effect.unwrap_or(Effect::Down),
        draws: around.widen(draw, &mut told),
        told,
        same_draw: 0,
    }]
}

fn reach(fault: &Fault, same_draw: usize, around: &Around<'_>) -> Reach {
    let inventory = around.inventory;
    let mut told = FaultReach::default();
    let view = if fault.later { View::Later } else { View::Now };
    let victims = if fault.lifetime == Lifetime::Never {
        vec![Victims::Pods(Choice::default())]
    } else {
        victims(&fault.aim, inventory, view, &mut told)
    };
    let copies = copies(fault.overlap);
    let draws = victims.into_iter().map(|victims| Draw { victims, copies });
    let draws = draws.flat_map(|draw| around.widen(draw, &mut told));
    let mut reach = Reach {
        effect: fault.effect,
        draws: draws.collect(),
        told,
        same_draw,
    };
    reach.told.hits = most_hit(&reach.sides(), |node| pods_on(inventory, node)).lost;
    reach
}

fn copies(overlap: Overlap) -> u32 {
    match overlap {
        Overlap::AtMost(copies) => copies.max(1),
        Overlap::Unbounded => u32::MAX,
    }
}

fn victims(aim: &Aim, inventory: &Inventory, view: View, told: &mut FaultReach) -> Vec<Victims> {
    match aim {
        Aim::Pods(target) => {
            let choice = choice(target, inventory, view, told);
            let empty = choice.candidates.is_empty() && !names_claims(target);
            arm(&[target], inventory, told, empty);
            vec![Victims::Pods(choice)]
        }
        Aim::Each { target, sets, most } => {
            let found = inventory.select(&target.selection, view);
            let draw = |set: &Candidates| picked(target, set);
            let sets = inventory.part(&found, sets).iter().map(draw).collect();
            told.fails = found.fails;
            arm(&[target], inventory, told, found.pods.is_empty());
            told.candidates = found.pods;
            vec![Victims::Each { sets, most: *most }]
        }
        Aim::Cut { from, to } => {
            let sides = (
                choice(from, inventory, view, told),
                choice(to, inventory, view, told),
            );
            let empty = sides.0.candidates.is_empty()
                || (sides.1.candidates.is_empty() && !leads_outside(to));
            arm(&[from, to], inventory, told, empty);
            told.candidates = sorted(std::mem::take(&mut told.candidates));
            cut_apart(sides, &to.selection, inventory, told)
        }
        Aim::Nodes(target) => vec![nodes(target, inventory, view, told)],
        Aim::Isolation(isolation) => vec![isolated(isolation, inventory, told)],
        Aim::Unknown(_) => vec![Victims::Pods(Choice::default())],
    }
}

/// Returns the victims of a NetworkPolicy, which are all cut off at once.
fn isolated(isolation: &Isolation, inventory: &Inventory, told: &mut FaultReach) -> Victims {
    let severed = severed(isolation, inventory);
    let all = |pods: &[PodId]| Choice {
        candidates: ids(pods),
        most: u32::MAX,
    };
    let (from, to) = (all(&severed.from), all(&severed.to));
    told.cuts = severed.cuts;
    told.candidates = sorted(severed.from.into_iter().chain(severed.to).collect());
    match isolation.ties {
        Ties::Vital => Victims::Cut { from, to },
        Ties::Helpful => Victims::Pods(from),
    }
}

/// Whether the target selects pods by the PVCs they mount. A PVC that no pod mounts belongs to no
/// database, except one that is not running.
fn names_claims(target: &Target) -> bool {
    let mut queries = target.selection.queries.iter();
    queries.any(|query| query.claims.is_some())
}

/// Whether the far side of a partition is given by addresses only. If they are outside the cluster,
/// the near side loses only external connectivity.
fn leads_outside(target: &Target) -> bool {
    let queries = &target.selection.queries;
    !queries.is_empty() && queries.iter().all(|query| query.addresses.is_some())
}

fn choice(target: &Target, inventory: &Inventory, view: View, told: &mut FaultReach) -> Choice {
    let mut found = inventory.select(&target.selection, view);
    if found.fails {
        // The tool retries until the named nodes exist, and selects from the state at that time.
        told.fails = true;
        found = inventory.select(&target.selection, View::Later);
    }
    let choice = picked(target, &found);
    told.candidates.extend(found.pods);
    choice
}

fn picked(target: &Target, found: &Candidates) -> Choice {
    let most = target.mode.most_draws(found.listed);
    Choice {
        candidates: ids(&found.pods),
        most: u32::try_from(most).unwrap_or(u32::MAX),
    }
}

/// Returns the victims of a node fault. A selection that matches no node now may match one later,
/// and any pod may run there.
fn nodes(target: &NodeTarget, inventory: &Inventory, view: View, told: &mut FaultReach) -> Victims {
    let nodes = inventory.select_nodes(target, view);
    let hosted = nodes.iter().flat_map(|node| &inventory.node(*node).pods);
    told.candidates = sorted(hosted.copied().collect());
    // A machine that matches no node is unresolved. It does not arm the fault.
    let awaited = |query: &NodeQuery| query.machines.is_empty();
    told.armed = nodes.is_empty() && target.nodes.as_ref().is_none_or(awaited);
    if told.armed {
        told.addressable = inventory.groups().map(|(id, _)| id).collect();
        told.empty = (0..inventory.empty_workloads().len()).collect();
    }
    let most = u32::try_from(target.mode.most_draws(nodes.len())).unwrap_or(u32::MAX);
    let candidates = nodes.iter().map(|node| node.0).collect();
    told.nodes = nodes;
    Victims::Nodes(Choice { candidates, most })
}

/// Returns the ids of the pods on a node.
pub(super) fn pods_on(inventory: &Inventory, node: u32) -> Vec<u32> {
    ids(&inventory.node(NodeId(node)).pods)
}

/// Converts pods to raw ids, in the same order.
pub(super) fn ids(pods: &[PodId]) -> Vec<u32> {
    pods.iter().map(|pod| pod.0).collect()
}
