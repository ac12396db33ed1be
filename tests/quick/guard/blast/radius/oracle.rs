//! Computes the worst case from its definition, by enumerating every draw of every fault and every
//! joint draw.

use std::collections::BTreeSet;

use firebreak::chaos::{
    Action, Effect, Experiment, Fault, FaultTarget, Lifetime, Mode, Overlap, SetGrouping,
    Spillover, Target, Tool,
};
use firebreak::model::inventory::{ActiveExperiment, Inventory, PodId, SelectionTime};

use super::links::Network;
use super::victims::{Choice, DrawVictims, pods_on, spread_to_nodes};

/// Maximum number of pods in an inventory that is measured by brute force.
pub(super) const MAX_PODS: usize = 7;

/// Bit set of pods.
pub(super) type Pods = u16;

/// State of a group: the lost members, and whether a draw degraded a possible primary.
pub(super) type State = u16;
/// State bit for a possible primary that is degraded but not lost.
pub(super) const PRIMARY_DEGRADED: State = 1 << MAX_PODS;
const STATE_COUNT: usize = 2 << MAX_PODS;

pub(super) fn set<'p>(pods: impl IntoIterator<Item = &'p PodId>) -> Pods {
    pods.into_iter().fold(0, |set, pod| set | 1 << pod.0)
}

/// Set of distinct states.
#[derive(Debug, Clone)]
pub(super) struct States {
    present: [bool; STATE_COUNT],
    all: Vec<State>,
}

impl States {
    fn of(states: impl IntoIterator<Item = State>) -> Self {
        let mut found = Self { present: [false; STATE_COUNT], all: Vec::new() };
        for state in states {
            if !std::mem::replace(&mut found.present[state as usize], true) {
                found.all.push(state);
            }
        }
        found
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = State> + Clone {
        self.all.iter().copied()
    }

    /// Returns the union of every pair of states from `self` and `other`.
    fn join(&self, other: &Self) -> Self {
        let pairs = self.iter().flat_map(|one| other.iter().map(move |it| one | it));
        Self::of(pairs)
    }
}

/// A draw, shared by one or more faults.
#[derive(Debug, Clone)]
pub(super) struct Draw {
    victims: DrawVictims,
    copies: u32,
    effects: Vec<Effect>,
}

impl Draw {
    /// Returns the pods selected on each side. If the draw is not a partition, all are on the first
    /// side.
    pub(super) fn sides(&self) -> (Pods, Pods) {
        self.victims.sides()
    }

    /// Returns every selected pod, whether or not it can be drawn.
    pub(super) fn selected(&self) -> Pods {
        let (one, other) = self.victims.sides();
        one | other
    }

    /// Returns every pod that some draw can hit.
    pub(super) fn reach(&self) -> Pods {
        self.victims.reach()
    }

    /// Whether pods other than the drawn ones are affected. If so, the measurement is an upper
    /// bound.
    pub(super) fn is_node_wide(&self) -> bool {
        matches!(self.victims, DrawVictims::NodeWide(..))
    }

    fn join_copies(&self, once: Vec<State>) -> States {
        let once = States::of(once);
        let none = States::of([0]);
        let copies = self.copies.min(u32::try_from(MAX_PODS).unwrap());
        (0..copies).fold(none, |all, _| all.join(&once))
    }

    fn hits(&self, scope: Pods) -> States {
        self.join_copies(self.victims.drawn(scope).iter().map(|(one, other)| one | other).collect())
    }

    /// Returns the possible states of a group. The draw must not be a partition.
    fn states(&self, group: Pods, writers: Pods) -> States {
        let state = |(one, other): (Pods, Pods)| {
            let hit = one | other;
            let outcome = |effect: &Effect| match effect {
                Effect::Degraded if hit & writers == 0 => 0,
                Effect::Degraded => PRIMARY_DEGRADED,
                Effect::Isolated | Effect::Down | Effect::Corrupting => hit,
            };
            self.effects.iter().fold(0, |all, it| all | outcome(it))
        };
        self.join_copies(self.victims.drawn(group).into_iter().map(state).collect())
    }

    /// Whether it affects the traffic between two sides, not the pods on them.
    pub(super) fn is_partition(&self) -> bool {
        self.victims.is_cut() && self.effects.iter().any(|it| *it <= Effect::Isolated)
    }

    /// Returns the possible states of the network in a group after one draw, and the number of
    /// draws.
    pub(super) fn networks(&self, group: Pods) -> (BTreeSet<Network>, u32) {
        let network = |(one, other): (Pods, Pods)| match self.effects.iter().max() {
            Some(Effect::Degraded) | None => Network::default(),
            Some(Effect::Isolated) if self.victims.is_cut() => Network::with_cut(one, other),
            Some(_) => Network::with_down(one | other),
        };
        let all = self.victims.drawn(group).into_iter().map(network);
        (all.collect(), self.copies)
    }

    /// Returns the most members of a group that one draw must be counted as hitting. If a partition
    /// ends within the group, that is its smaller side, and otherwise its sources.
    pub(super) fn certain_hits(&self, group: Pods) -> u32 {
        let ends_within = self.sides().1 & !group == 0;
        let hits = |(one, other): (Pods, Pods)| match self.is_partition() {
            true if ends_within && other != 0 => one.count_ones().min(other.count_ones()),
            true if ends_within && self.sides().1 != 0 => one.count_ones().min(1),
            true => one.count_ones(),
            false => (one | other).count_ones(),
        };
        self.victims.drawn(group).into_iter().map(hits).max().unwrap_or(0)
    }

    /// Returns the effects of the faults that share the draw, if it can hit one of these pods.
    pub(super) fn effects_on(&self, pods: Pods) -> Vec<Effect> {
        let drawn = self.victims.drawn(pods);
        let hit = drawn.iter().any(|(one, other)| one | other != 0);
        self.effects.iter().copied().filter(|_| hit).collect()
    }

    pub(super) fn takes_down(&self, pods: Pods) -> bool {
        self.effects_on(pods).iter().any(|effect| effect.takes_down())
    }

    fn nodes(&self) -> (u32, u32) {
        match &self.victims {
            DrawVictims::Nodes(hosts, max) => {
                let nodes = hosts.iter().fold(0, |set, (node, _)| set | 1 << node.0);
                (nodes, max.saturating_mul(self.copies))
            }
            DrawVictims::Pods(_)
            | DrawVictims::Cut(..)
            | DrawVictims::Each(..)
            | DrawVictims::NodeWide(..) => (0, 0),
        }
    }
}

/// Returns every state of a group that some joint draw produces.
pub(super) fn states(draws: &[Draw], group: Pods, writers: Pods) -> States {
    let all = draws.iter().map(|draw| draw.states(group, writers));
    all.fold(States::of([0]), |joint, one| joint.join(&one))
}

/// Returns every subset of `scope` that some joint draw hits.
pub(super) fn hits(draws: &[Draw], scope: Pods) -> States {
    let all = draws.iter().map(|draw| draw.hits(scope));
    all.fold(States::of([0]), |joint, one| joint.join(&one))
}

/// Returns the maximum number of nodes in a joint draw, trying every set of nodes that can be split
/// among the draws.
pub(super) fn max_nodes(draws: &[Draw]) -> u32 {
    let sets = draws.iter().map(|draw| {
        let (nodes, max) = draw.nodes();
        let below = (0_u16..16).filter(move |set| u32::from(*set) & !nodes == 0);
        States::of(below.filter(move |set| set.count_ones() <= max))
    });
    let joint = sets.fold(States::of([0]), |joint, one| joint.join(&one));
    joint.iter().map(State::count_ones).max().unwrap_or(0)
}

/// Groups the faults of a tool by shared draw. Faults that never act are skipped.
pub(super) fn draws(faults: &[Fault], tool: Tool, inventory: &Inventory) -> Vec<Draw> {
    let mut shared: Vec<(&Fault, Draw)> = Vec::new();
    let acting = faults.iter();
    for fault in acting.filter(|fault| fault.lifetime != Lifetime::Never) {
        let same = |other: &Fault| {
            (&other.field, &other.aim) == (&fault.field, &fault.aim)
                && (other.overlap, other.later) == (fault.overlap, fault.later)
                && Spillover::of(other, tool) == Spillover::of(fault, tool)
        };
        if let Some((_, draw)) = shared.iter_mut().find(|(other, _)| same(other)) {
            // The same effect on the same victims counts once: a partition has only one outcome.
            if !draw.effects.contains(&fault.effect) {
                draw.effects.push(fault.effect);
            }
            continue;
        }
        let copies = match fault.overlap {
            Overlap::AtMost(copies) => copies.max(1),
            Overlap::Unbounded => u32::MAX,
        };
        let spread = Spillover::of(fault, tool);
        // One object may stress both CPU and memory in the pods that it draws.
        let stresses_memory = faults.iter().any(|it| same(it) && is_memory_stress(it));
        shared.extend(victims_of(fault, inventory).map(|victims| {
            let effects = vec![fault.effect];
            let victims = spread_to_nodes(victims, spread, stresses_memory, inventory, fault.later);
            (fault, Draw { victims, copies, effects })
        }));
    }
    shared.into_iter().map(|(_, draw)| draw).collect()
}

/// Returns the draws of a live experiment: its recorded victims, or else everything it may still
/// draw.
pub(super) fn live(active: &ActiveExperiment, inventory: &Inventory) -> Vec<Draw> {
    let Some(records) = &active.records else {
        let Experiment { faults, tool, .. } = &*active.experiment;
        return draws(faults, *tool, inventory);
    };
    let effects = active.experiment.faults.iter().map(|fault| fault.effect);
    let choice = Choice { among: set(records), max: u32::MAX };
    vec![Draw {
        victims: spread_to_nodes(
            DrawVictims::Pods(choice),
            active.experiment.spillover(),
            active.experiment.faults.iter().any(is_memory_stress),
            inventory,
            false,
        ),
        copies: 1,
        effects: vec![effects.max().unwrap_or(Effect::Down)],
    }]
}

fn is_memory_stress(fault: &Fault) -> bool {
    fault.action == Action::MemoryStress
}

fn victims_of(fault: &Fault, inventory: &Inventory) -> Option<DrawVictims> {
    let view = if fault.later { SelectionTime::Later } else { SelectionTime::Now };
    let choice = |target: &Target| {
        let mut found = inventory.select(&target.selection, view);
        if found.fails {
            found = inventory.select(&target.selection, SelectionTime::Later);
        }
        Choice { among: set(&found.pods), max: max_draws(target.mode, found.listed) }
    };
    match &fault.aim {
        FaultTarget::Pods(target) => Some(DrawVictims::Pods(choice(target))),
        FaultTarget::Each { target, sets, most: max } => {
            Some(per_set_victims(inventory, target, sets, *max, view))
        }
        FaultTarget::Cut { from, to } => Some(DrawVictims::Cut(choice(from), choice(to))),
        FaultTarget::Nodes(target) => {
            let nodes = inventory.select_nodes(target, view);
            let max = max_draws(target.mode, nodes.len());
            let hosts = nodes.iter().map(|id| (*id, pods_on(inventory, *id)));
            Some(DrawVictims::Nodes(hosts.collect(), max))
        }
        FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => None,
    }
}

/// Groups the selected pods into one set per key.
fn per_set_victims(
    inventory: &Inventory,
    target: &Target,
    sets: &SetGrouping,
    max: u32,
    view: SelectionTime,
) -> DrawVictims {
    let found = inventory.select(&target.selection, view);
    let keys = |id: &PodId| {
        let pod = inventory.pod(*id);
        match (sets, &pod.owner) {
            (SetGrouping::Labels(labels), _) => {
                let value = |label: &String| pod.label(label).to_owned();
                labels.iter().map(value).collect()
            }
            (SetGrouping::Owners, Some(owner)) if owner.kind != "Deployment" => {
                vec![format!("{} {owner:?}", pod.namespace)]
            }
            (SetGrouping::Owners, _) => vec![format!("{id:?}")],
        }
    };
    let all: Vec<(String, PodId)> =
        found.pods.iter().flat_map(|id| keys(id).into_iter().map(|key| (key, *id))).collect();
    let repeats = found.listed.saturating_sub(found.pods.len());
    let mut names: Vec<&String> = all.iter().map(|(key, _)| key).collect();
    names.sort();
    names.dedup();
    let set_of = |name: &String| {
        let members: Vec<PodId> = all.iter().filter(|it| it.0 == *name).map(|it| it.1).collect();
        Choice { among: set(&members), max: self::max_draws(target.mode, members.len() + repeats) }
    };
    DrawVictims::Each(names.into_iter().map(set_of).collect(), max)
}

/// Returns the number of entries that `mode` draws from a list, rounded as the tool does.
fn max_draws(mode: Mode, listed: usize) -> u32 {
    let listed = u32::try_from(listed).unwrap();
    let percent = |percent: u32| listed * percent;
    match mode {
        Mode::One => listed.min(1),
        Mode::All => listed,
        Mode::Fixed(count) => listed.min(u32::try_from(count).unwrap()),
        Mode::Percent(pct) | Mode::UpToPercent(pct) => percent(pct).div_ceil(100),
        Mode::AtLeastOne(pct) => (percent(pct) / 100).max(1).min(listed),
        Mode::Nearest { percent: pct, most: max } => {
            let quotient = percent(pct) / 100;
            let remainder = percent(pct) % 100;
            let up = u32::from(remainder >= 50);
            listed.min(quotient + up).min(u32::try_from(max).unwrap())
        }
    }
}
