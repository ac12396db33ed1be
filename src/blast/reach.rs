//! Resolves faults into draws: what each fault can reach in the inventory, and how much of it at
//! once.

use super::draw::{Choice, Draw, Victims, sorted};
use super::future_matches::{arm, record_empty_workloads};
use super::isolation::isolated_members;
use super::partition::partition_victims;
use super::radius::FaultReach;
use super::spillover::SpilloverExpander;
use super::worst_case::max_pods_hit;
use crate::fault::{
    DependencyClass, Effect, Experiment, Fault, FaultTarget, Isolation, Lifetime, NodeQuery,
    NodeTarget, Overlap, Spillover, Target,
};
use crate::inventory::{ActiveExperiment, Candidates, Inventory, NodeId, PodId, SelectionTime};

/// A fault resolved against the inventory.
pub(super) struct ResolvedFault {
    /// Effect on the pods that it hits.
    pub(super) effect: Effect,
    /// Draws over pod and node ids. There are several if the fault affects the entire node of some
    /// pods but not of others.
    pub(super) draws: Vec<Draw>,
    /// Summary that is reported in the blast radius.
    pub(super) summary: FaultReach,
    /// Index of the first fault of the experiment that hits the same victims by the same draw.
    pub(super) same_draw: usize,
}

impl ResolvedFault {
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
        let touches = |choice: &Choice| !choice.is_empty() && intersects(pods, &choice.candidates);
        let touched = match &draw.victims {
            Victims::Pods(choice) => (touches(choice), true),
            Victims::Each { sets, most } => (*most > 0 && sets.iter().any(touches), true),
            Victims::Nodes(choice) => {
                let hosted = |pod: &PodId| self.summary.candidates.binary_search(pod).is_ok();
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
    reaches: impl Iterator<Item = &'a ResolvedFault>,
) -> impl Iterator<Item = &'a ResolvedFault> {
    let mut seen = Vec::new();
    reaches.filter(move |reach| {
        let new = !seen.contains(&reach.same_draw);
        seen.push(reach.same_draw);
        new
    })
}

/// Whether any of the pods is in `ids`, which must be sorted.
fn intersects(pods: &[PodId], ids: &[u32]) -> bool {
    pods.iter().any(|pod| ids.binary_search(&pod.0).is_ok())
}

/// Resolves every fault of the experiment, in order.
pub(super) fn resolve_experiment(
    experiment: &Experiment,
    inventory: &Inventory,
) -> Vec<ResolvedFault> {
    let faults = &experiment.faults;
    let spillover = |fault: &Fault| Spillover::of(fault, experiment.tool);
    let same_draw = |fault: &Fault| {
        let same =
            |other: &Fault| shares_draw(fault, other) && spillover(fault) == spillover(other);
        faults.iter().position(same).unwrap_or_default()
    };
    let repeats = experiment.repeats_unchecked();
    let reach = |fault: &Fault| {
        let expander = SpilloverExpander {
            inventory,
            spillover: spillover(fault),
            later: fault.later,
        };
        let mut reach = resolve_fault(fault, same_draw(fault), &expander);
        if repeats && fault.lifetime == Lifetime::Instant {
            record_empty_workloads(&fault.aim, inventory, &mut reach.summary);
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
pub(super) fn resolve_live(active: &ActiveExperiment, inventory: &Inventory) -> Vec<ResolvedFault> {
    let Some(records) = &active.records else {
        return resolve_experiment(&active.experiment, inventory);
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
    let mut summary = FaultReach {
        candidates: records,
        ..FaultReach::default()
    };
    let expander = SpilloverExpander {
        inventory,
        spillover: active.experiment.spillover(),
        later: false,
    };
    vec![ResolvedFault {
        effect: effect.unwrap_or(Effect::Down),
        draws: expander.widen(draw, &mut summary),
        summary,
        same_draw: 0,
    }]
}

fn resolve_fault(
    fault: &Fault,
    same_draw: usize,
    expander: &SpilloverExpander<'_>,
) -> ResolvedFault {
    let inventory = expander.inventory;
    let mut summary = FaultReach::default();
    let view = if fault.later {
        SelectionTime::Later
    } else {
        SelectionTime::Now
    };
    let victims = if fault.lifetime == Lifetime::Never {
        vec![Victims::Pods(Choice::default())]
    } else {
        victims(&fault.aim, inventory, view, &mut summary)
    };
    let copies = copies(fault.overlap);
    let draws = victims.into_iter().map(|victims| Draw { victims, copies });
    let draws = draws.flat_map(|draw| expander.widen(draw, &mut summary));
    let mut reach = ResolvedFault {
        effect: fault.effect,
        draws: draws.collect(),
        summary,
        same_draw,
    };
    reach.summary.hits = max_pods_hit(&reach.sides(), |node| pods_on(inventory, node)).lost;
    reach
}

fn copies(overlap: Overlap) -> u32 {
    match overlap {
        Overlap::AtMost(copies) => copies.max(1),
        Overlap::Unbounded => u32::MAX,
    }
}

fn victims(
    fault_target: &FaultTarget,
    inventory: &Inventory,
    view: SelectionTime,
    summary: &mut FaultReach,
) -> Vec<Victims> {
    match fault_target {
        FaultTarget::Pods(target) => {
            let choice = choice(target, inventory, view, summary);
            let empty = choice.candidates.is_empty() && !selects_by_pvc(target);
            arm(&[target], inventory, summary, empty);
            vec![Victims::Pods(choice)]
        }
        FaultTarget::Each { target, sets, most } => {
            let found = inventory.select(&target.selection, view);
            let draw = |set: &Candidates| choice_of(target, set);
            let sets = inventory.partition(&found, sets).iter().map(draw).collect();
            summary.fails = found.fails;
            arm(&[target], inventory, summary, found.pods.is_empty());
            summary.candidates = found.pods;
            vec![Victims::Each { sets, most: *most }]
        }
        FaultTarget::Cut { from, to } => {
            let from_side = choice(from, inventory, view, summary);
            let to_side = choice(to, inventory, view, summary);
            let empty = from_side.candidates.is_empty()
                || (to_side.candidates.is_empty() && !selects_by_address(to));
            arm(&[from, to], inventory, summary, empty);
            summary.candidates = sorted(std::mem::take(&mut summary.candidates));
            partition_victims(from_side, to_side, &to.selection, inventory, summary)
        }
        FaultTarget::Nodes(target) => vec![node_victims(target, inventory, view, summary)],
        FaultTarget::Isolation(isolation) => vec![isolation_victims(isolation, inventory, summary)],
        FaultTarget::Unknown(_) => vec![Victims::Pods(Choice::default())],
    }
}

/// Returns the victims of a NetworkPolicy, which are all cut off at once.
fn isolation_victims(
    isolation: &Isolation,
    inventory: &Inventory,
    summary: &mut FaultReach,
) -> Victims {
    let cut_off = isolated_members(isolation, inventory);
    let all = |pods: &[PodId]| Choice {
        candidates: ids(pods),
        most: u32::MAX,
    };
    let (from, to) = (all(&cut_off.from), all(&cut_off.to));
    summary.cuts = cut_off.cuts;
    summary.candidates = sorted(cut_off.from.into_iter().chain(cut_off.to).collect());
    match isolation.ties {
        DependencyClass::Vital => Victims::Cut { from, to },
        DependencyClass::Helpful => Victims::Pods(from),
    }
}

/// Whether the target selects pods by the PVCs they mount. A PVC that no pod mounts belongs to no
/// database, except one that is not running.
fn selects_by_pvc(target: &Target) -> bool {
    let mut queries = target.selection.queries.iter();
    queries.any(|query| query.claims.is_some())
}

/// Whether the far side of a partition is given by addresses only. If they are outside the cluster,
/// the near side loses only external connectivity.
fn selects_by_address(target: &Target) -> bool {
    let queries = &target.selection.queries;
    !queries.is_empty() && queries.iter().all(|query| query.addresses.is_some())
}

fn choice(
    target: &Target,
    inventory: &Inventory,
    view: SelectionTime,
    summary: &mut FaultReach,
) -> Choice {
    let mut found = inventory.select(&target.selection, view);
    if found.fails {
        // The tool retries until the named nodes exist, and selects from the state at that time.
        summary.fails = true;
        found = inventory.select(&target.selection, SelectionTime::Later);
    }
    let choice = choice_of(target, &found);
    summary.candidates.extend(found.pods);
    choice
}

fn choice_of(target: &Target, found: &Candidates) -> Choice {
    let most = target.mode.max_draws(found.listed);
    Choice {
        candidates: ids(&found.pods),
        most: u32::try_from(most).unwrap_or(u32::MAX),
    }
}

/// Returns the victims of a node fault. A selection that matches no node now may match one later,
/// and any pod may run there.
fn node_victims(
    target: &NodeTarget,
    inventory: &Inventory,
    view: SelectionTime,
    summary: &mut FaultReach,
) -> Victims {
    let nodes = inventory.select_nodes(target, view);
    let hosted = nodes.iter().flat_map(|node| &inventory.node(*node).pods);
    summary.candidates = sorted(hosted.copied().collect());
    // A machine that matches no node is unresolved. It does not arm the fault.
    let may_appear = |query: &NodeQuery| query.machines.is_empty();
    summary.armed = nodes.is_empty() && target.nodes.as_ref().is_none_or(may_appear);
    if summary.armed {
        summary.addressable = inventory.groups().map(|(id, _)| id).collect();
        summary.empty = (0..inventory.empty_workloads().len()).collect();
    }
    let most = u32::try_from(target.mode.max_draws(nodes.len())).unwrap_or(u32::MAX);
    let candidates = nodes.iter().map(|node| node.0).collect();
    summary.nodes = nodes;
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
