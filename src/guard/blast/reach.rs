//! Resolves faults into draws: what each fault can reach in the inventory, and how much of it at
//! once.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::draw::{Choice, Draw, Victims, sorted};
use super::future_matches::{arm, record_empty_workloads};
use super::isolation::{IsolatedMembers, isolated_members};
use super::partition::Partition;
use super::radius::FaultReach;
use super::spillover::SpilloverExpander;
use super::worst_case::max_pods_hit;
use crate::chaos::{
    self, Action, Effect, Experiment, Fault, FaultTarget, Isolation, Lifetime, NodeQuery,
    NodeTarget, Overlap, Spillover, Target,
};
use crate::model::inventory::{
    ActiveExperiment, Candidates, GroupId, Inventory, NodeId, PodId, SelectionTime,
};

/// A fault resolved against the inventory.
pub(super) struct ResolvedFault {
    /// Effect on the pods that it hits.
    pub(super) effect: Effect,
    /// Draws over pod and node ids. There are several if the fault affects the entire node of some
    /// pods but not of others.
    pub(super) draws: Vec<Draw>,
    /// Details of a partition, which affects only some of the traffic.
    cut_off: Option<CutOff>,
    /// Summary that is reported in the blast radius.
    pub(super) summary: FaultReach,
    /// Index of the first fault of the experiment that hits the same victims by the same draw.
    pub(super) same_draw: usize,
}

/// The pods and links that a partition cuts off.
struct CutOff {
    /// Draws of the pods that get the effect. The others that it hits are degraded: they are cut
    /// off from some pods, but not from their own group.
    lost: Vec<Draw>,
    links: BTreeMap<GroupId, Draw>,
}

impl ResolvedFault {
    /// Whether a pod that gets its effect no longer counts as healthy.
    pub(super) fn takes_down(&self) -> bool {
        self.effect.takes_down()
    }

    /// Returns the draws of the pods that get its effect.
    pub(super) fn losses(&self) -> &[Draw] {
        self.cut_off.as_ref().map_or(&self.draws, |cut| &cut.lost)
    }

    /// Returns the two ends of a partition within each group that has members at both.
    pub(super) fn links(&self) -> Option<&BTreeMap<GroupId, Draw>> {
        self.cut_off.as_ref().map(|cut| &cut.links)
    }

    /// Returns the worst effect on these pods, or `None` if it cannot hit any.
    pub(super) fn effect_on(&self, pods: &[PodId]) -> Option<Effect> {
        let touch = |draws: &[Draw]| draws.iter().any(|draw| self.touches(draw, pods));
        touch(&self.draws).then(|| match &self.cut_off {
            Some(cut) if !touch(&cut.lost) => Effect::Degraded,
            Some(_) | None => self.effect,
        })
    }

    fn touches(&self, draw: &Draw, pods: &[PodId]) -> bool {
        let touches = |choice: &Choice| !choice.is_empty() && intersects(pods, &choice.candidates);
        match &draw.victims {
            Victims::Pods(choice) => touches(choice),
            Victims::Each { sets, most } => *most > 0 && sets.iter().any(touches),
            Victims::Nodes(choice) => {
                let hosted = |pod: &PodId| self.summary.candidates.binary_search(pod).is_ok();
                !choice.is_empty() && pods.iter().any(hosted)
            }
            Victims::Cut { from, to } => touches(from) || touches(to),
        }
    }
}

/// Yields one fault per draw. Of faults that share a draw, the one that reaches furthest counts.
pub(super) fn distinct<'a>(
    reaches: impl Iterator<Item = &'a ResolvedFault>,
) -> impl Iterator<Item = &'a ResolvedFault> {
    let extent = |reach: &ResolvedFault| (reach.summary.nodes.len(), reach.effect);
    let mut widest: Vec<&ResolvedFault> = Vec::new();
    for reach in reaches {
        match widest.iter_mut().find(|it| it.same_draw == reach.same_draw) {
            Some(other) if extent(reach) > extent(other) => *other = reach,
            Some(_) => {}
            None => widest.push(reach),
        }
    }
    widest.into_iter()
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
    let repeats = experiment.repeats_unchecked();
    let reach = |(index, fault): (usize, &Fault)| {
        let expander = SpilloverExpander {
            inventory,
            spillover: Spillover::of(fault, experiment.tool),
            stresses_memory: fault.action == Action::MemoryStress,
            later: fault.later,
        };
        let same_draw = faults.iter().position(|other| shares_draw(fault, other));
        let fault = &*without_awaited_rounds(experiment, fault, inventory);
        let mut reach = resolve_fault(fault, same_draw.unwrap_or(index), &expander);
        if reach.same_draw != index {
            reach.summary.cuts.clear();
        }
        if repeats && fault.lifetime == Lifetime::Instant {
            record_empty_workloads(&fault.aim, inventory, &mut reach.summary);
        }
        reach
    };
    faults.iter().enumerate().map(reach).collect()
}

/// Returns a fault without overlap if its tool waits for every candidate to be replaced. A reader
/// knows that only where the selection names the kind of the owners.
fn without_awaited_rounds<'f>(
    experiment: &Experiment,
    fault: &'f Fault,
    inventory: &Inventory,
) -> Cow<'f, Fault> {
    let owner_kinds = |target: &Target| {
        let pods = inventory.select(&target.selection, SelectionTime::Later).pods;
        pods.into_iter().map(|id| inventory.pod(id).owner.as_ref().map(|it| it.kind.as_str()))
    };
    if !chaos::waits_for_recovery(experiment, fault, owner_kinds) {
        return Cow::Borrowed(fault);
    }
    Cow::Owned(Fault { overlap: Overlap::AtMost(1), ..fault.clone() })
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
/// draw. The faults of a partition already name the recorded pods of each side.
pub(super) fn resolve_live(active: &ActiveExperiment, inventory: &Inventory) -> Vec<ResolvedFault> {
    let is_partition =
        |fault: &Fault| matches!(&fault.aim, FaultTarget::Cut { from, .. } if from.is_recorded());
    let has_sides = active.experiment.faults.iter().any(is_partition);
    let Some(records) = active.records.as_ref().filter(|_| !has_sides) else {
        return resolve_experiment(&active.experiment, inventory);
    };
    let records = sorted(records.clone());
    let effect = active.experiment.faults.iter().map(|fault| fault.effect).max();
    let choice = Choice { candidates: ids(&records), most: u32::MAX };
    let draw = Draw { victims: Victims::Pods(choice), copies: 1 };
    let mut summary = FaultReach { candidates: records, ..FaultReach::default() };
    let expander = SpilloverExpander {
        inventory,
        spillover: active.experiment.spillover(),
        stresses_memory: active.experiment.stresses_memory(),
        later: false,
    };
    vec![ResolvedFault {
        effect: effect.unwrap_or(Effect::Down),
        draws: expander.widen(draw, &mut summary),
        cut_off: None,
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
    let view = SelectionTime::of(fault);
    let copies = copies(fault.overlap);
    let victims = if fault.lifetime == Lifetime::Never {
        Victims::Pods(Choice::default())
    } else {
        victims(&fault.aim, inventory, view, &mut summary)
    };
    let (draws, cut_off) = match (&fault.aim, victims) {
        (FaultTarget::Cut { to: far_end, .. }, Victims::Cut { from, to })
            if fault.effect <= Effect::Isolated =>
        {
            let partition = Partition { inventory, from, to, far_end: &far_end.selection, copies };
            partition_draws(partition, expander, &mut summary)
        }
        (_, victims) => {
            let draws = expander.widen(Draw { victims, copies }, &mut summary);
            (draws.into_iter().flat_map(split_sides).collect(), None)
        }
    };
    summary.hits = max_pods_hit(&draws, |node| pods_on(inventory, node)).lost;
    ResolvedFault { effect: fault.effect, draws, cut_off, summary, same_draw }
}

/// Splits a draw with two sides, which a fault that stops or corrupts pods hits alike.
fn split_sides(draw: Draw) -> Vec<Draw> {
    if matches!(draw.victims, Victims::Cut { .. }) { draw.sides() } else { vec![draw] }
}

/// Returns the draws of the pods that a partition hits, and of those that it cuts off. A source on
/// the host network counts as if all traffic of its node were affected.
fn partition_draws(
    mut partition: Partition<'_>,
    expander: &SpilloverExpander<'_>,
    summary: &mut FaultReach,
) -> (Vec<Draw>, Option<CutOff>) {
    let copies = partition.copies;
    let draw = |victims| Draw { victims, copies };
    let pods = |choice: &Choice| choice.candidates.iter().copied().map(PodId).collect();
    let from = partition.from.clone();
    let to = partition.to.clone();
    let mut far_end = FaultReach { candidates: pods(&to), ..FaultReach::default() };
    let ends = Victims::Cut { from: Choice::default(), to };
    if let Some(Victims::Cut { to, .. }) =
        expander.widen(draw(ends), &mut far_end).pop().map(|it| it.victims)
    {
        partition.to = to;
    }
    summary.candidates = pods(&from);
    let mut sources = expander.widen(draw(Victims::Pods(from)), summary);
    if summary.nodes.is_empty() {
        let victims = partition.victims(summary);
        let lost = victims.lost.into_iter().map(Victims::Pods).map(draw);
        let lost = lost.collect();
        let links = victims.links;
        return (vec![draw(victims.hit)], Some(CutOff { lost, links }));
    }
    for lost in partition.leaderless_far_end(&mut summary.cuts) {
        summary.candidates = sorted([pods(&lost), summary.candidates.clone()].concat());
        sources.push(draw(Victims::Pods(lost)));
    }
    (sources, None)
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
) -> Victims {
    match fault_target {
        FaultTarget::Pods(target) => {
            let choice = choice(target, inventory, view, summary);
            let empty = choice.candidates.is_empty() && !selects_by_pvc(target);
            arm(&[target], inventory, summary, empty);
            Victims::Pods(choice)
        }
        FaultTarget::Each { target, sets, most } => {
            let found = inventory.select(&target.selection, view);
            let draw = |set: &Candidates| choice_of(target, set);
            let sets = inventory.partition(&found, sets).iter().map(draw).collect();
            summary.fails = found.fails;
            arm(&[target], inventory, summary, found.pods.is_empty());
            summary.candidates = found.pods;
            Victims::Each { sets, most: *most }
        }
        FaultTarget::Cut { from, to } => {
            let from_side = choice(from, inventory, view, summary);
            let to_side = choice(to, inventory, view, summary);
            let empty = from_side.candidates.is_empty()
                || (to_side.candidates.is_empty() && !selects_by_address(to));
            arm(&[from], inventory, summary, empty);
            summary.candidates = sorted(std::mem::take(&mut summary.candidates));
            Victims::Cut { from: from_side, to: to_side }
        }
        FaultTarget::Nodes(target) => node_victims(target, inventory, view, summary),
        FaultTarget::Isolation(isolation) => isolation_victims(isolation, inventory, summary),
        FaultTarget::Unknown(_) => Victims::Pods(Choice::default()),
    }
}

/// Returns the victims of a NetworkPolicy, which are all cut off at once.
fn isolation_victims(
    isolation: &Isolation,
    inventory: &Inventory,
    summary: &mut FaultReach,
) -> Victims {
    let IsolatedMembers { lost, cuts } = isolated_members(isolation, inventory);
    let candidates = ids(&lost);
    (summary.candidates, summary.cuts) = (lost, cuts);
    Victims::Pods(Choice { candidates, most: u32::MAX })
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
    Choice { candidates: ids(&found.pods), most: u32::try_from(most).unwrap_or(u32::MAX) }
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
