//! Computes the worst case from its definition, by enumerating every draw of every fault and every
//! joint draw.

use firebreak::fault::{
    Aim, Effect, Experiment, Fault, Lifetime, Mode, Overlap, Sets, Spread, Target, Tool,
};
use firebreak::inventory::{Active, Inventory, PodId, View};

use super::whom::{Choice, Whom, felt, on};

/// Maximum number of pods in an inventory that is measured by brute force.
pub(super) const PODS: usize = 7;

/// Bit set of pods.
pub(super) type Pods = u16;

/// State of a group: the lost members, and whether a draw degraded a possible primary.
pub(super) type State = u16;
/// State bit for a possible primary that is degraded but not lost.
pub(super) const SLOWED: State = 1 << PODS;
const STATES: usize = 2 << PODS;

pub(super) fn set<'p>(pods: impl IntoIterator<Item = &'p PodId>) -> Pods {
    pods.into_iter().fold(0, |set, pod| set | 1 << pod.0)
}

/// Set of distinct states.
#[derive(Debug, Clone)]
pub(super) struct States {
    seen: [bool; STATES],
    all: Vec<State>,
}

impl States {
    fn of(states: impl IntoIterator<Item = State>) -> Self {
        let mut found = Self {
            seen: [false; STATES],
            all: Vec::new(),
        };
        for state in states {
            if !std::mem::replace(&mut found.seen[state as usize], true) {
                found.all.push(state);
            }
        }
        found
    }

    pub(super) fn each(&self) -> impl Iterator<Item = State> + Clone {
        self.all.iter().copied()
    }

    /// Returns the union of every pair of states from `self` and `other`.
    fn join(&self, other: &Self) -> Self {
        let pairs = self
            .each()
            .flat_map(|one| other.each().map(move |it| one | it));
        Self::of(pairs)
    }
}

/// A draw, shared by one or more faults.
#[derive(Debug, Clone)]
pub(super) struct Draw {
    whom: Whom,
    copies: u32,
    effects: Vec<Effect>,
}

impl Draw {
    /// Returns the pods selected on each side. If the draw is not a partition, all are on the first
    /// side.
    pub(super) fn sides(&self) -> (Pods, Pods) {
        self.whom.sides()
    }

    /// Returns every selected pod, whether or not it can be drawn.
    pub(super) fn listed(&self) -> Pods {
        let (one, other) = self.whom.sides();
        one | other
    }

    /// Returns every pod that some draw can hit.
    pub(super) fn reach(&self) -> Pods {
        self.whom.reach()
    }

    /// Whether pods other than the drawn ones are affected. If so, the measurement is an upper
    /// bound.
    pub(super) fn spreads(&self) -> bool {
        matches!(self.whom, Whom::Around(..))
    }

    fn joined(&self, once: Vec<State>) -> States {
        let once = States::of(once);
        let none = States::of([0]);
        let copies = self.copies.min(u32::try_from(PODS).unwrap());
        (0..copies).fold(none, |all, _| all.join(&once))
    }

    fn hits(&self, scope: Pods) -> States {
        self.joined(
            self.whom
                .drawn(scope)
                .iter()
                .map(|(one, other)| one | other)
                .collect(),
        )
    }

    /// Returns the possible states of a group, for every outcome of every effect of every draw.
    fn states(&self, group: Pods, writers: Pods) -> States {
        let mut states = Vec::new();
        for (one, other) in self.whom.drawn(group) {
            let each = self.effects.iter();
            let ways = each.map(|effect| self.ways(*effect, (one, other), writers));
            states.extend(ways.fold(vec![0], |all, ways| {
                let pairs = all
                    .iter()
                    .flat_map(|state| ways.iter().map(move |way| state | way));
                pairs.collect()
            }));
        }
        self.joined(states)
    }

    /// Returns the possible states of a group after one effect hits it with these two sides.
    fn ways(&self, effect: Effect, (one, other): (Pods, Pods), writers: Pods) -> Vec<State> {
        let hit = one | other;
        let slow = if hit & writers == 0 { 0 } else { SLOWED };
        let cut = self.whom.is_cut();
        match effect {
            Effect::Degraded => vec![slow],
            Effect::Isolated if cut && (one == 0 || other == 0) => vec![slow],
            Effect::Isolated if cut => vec![one, other],
            Effect::Isolated | Effect::Down | Effect::Corrupting => vec![hit],
        }
    }

    /// Returns, for each fault that shares the draw, its worst possible effect on these pods.
    pub(super) fn effects_on(&self, pods: Pods) -> Vec<Effect> {
        let drawn = self.whom.drawn(pods);
        let hit = drawn.iter().any(|(one, other)| one | other != 0);
        let inner = drawn.iter().any(|(one, other)| *one != 0 && *other != 0);
        let cut = self.whom.is_cut();
        let worst = |effect: &Effect| match effect {
            Effect::Isolated if cut && !inner => Effect::Degraded,
            Effect::Degraded | Effect::Isolated | Effect::Down | Effect::Corrupting => *effect,
        };
        self.effects.iter().filter(|_| hit).map(worst).collect()
    }

    pub(super) fn takes_down(&self, pods: Pods) -> bool {
        self.effects_on(pods)
            .iter()
            .any(|effect| effect.takes_down())
    }

    /// Whether this is a partition shared by faults with different effects. If so, the measurement
    /// is an upper bound.
    pub(super) fn is_mixed_cut(&self) -> bool {
        self.whom.is_cut() && self.effects.iter().any(|it| *it != self.effects[0])
    }

    fn nodes(&self) -> (u32, u32) {
        match &self.whom {
            Whom::Nodes(hosts, most) => {
                let nodes = hosts.iter().fold(0, |set, (node, _)| set | 1 << node.0);
                (nodes, most.saturating_mul(self.copies))
            }
            Whom::Pods(_) | Whom::Cut(..) | Whom::Each(..) | Whom::Around(..) => (0, 0),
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
pub(super) fn most_nodes(draws: &[Draw]) -> u32 {
    let sets = draws.iter().map(|draw| {
        let (nodes, most) = draw.nodes();
        let below = (0_u16..16).filter(move |set| u32::from(*set) & !nodes == 0);
        States::of(below.filter(move |set| set.count_ones() <= most))
    });
    let joint = sets.fold(States::of([0]), |joint, one| joint.join(&one));
    joint.each().map(State::count_ones).max().unwrap_or(0)
}

/// Groups the faults of a tool by shared draw. Faults that never act are skipped.
pub(super) fn draws(faults: &[Fault], tool: Tool, inventory: &Inventory) -> Vec<Draw> {
    let mut shared: Vec<(&Fault, Draw)> = Vec::new();
    let acting = faults.iter();
    for fault in acting.filter(|fault| fault.lifetime != Lifetime::Never) {
        let same = |other: &Fault| {
            (&other.field, &other.aim) == (&fault.field, &fault.aim)
                && (other.overlap, other.later) == (fault.overlap, fault.later)
                && Spread::of(other, tool) == Spread::of(fault, tool)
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
        let spread = Spread::of(fault, tool);
        shared.extend(whom(fault, inventory).map(|whom| {
            let effects = vec![fault.effect];
            let whom = felt(whom, spread, (inventory, fault.later));
            (
                fault,
                Draw {
                    whom,
                    copies,
                    effects,
                },
            )
        }));
    }
    shared.into_iter().map(|(_, draw)| draw).collect()
}

/// Returns the draws of a live experiment: its recorded victims, or else everything it may still
/// draw.
pub(super) fn live(active: &Active, inventory: &Inventory) -> Vec<Draw> {
    let Some(records) = &active.records else {
        let Experiment { faults, tool, .. } = &*active.experiment;
        return draws(faults, *tool, inventory);
    };
    let effects = active.experiment.faults.iter().map(|fault| fault.effect);
    let choice = Choice {
        among: set(records),
        most: u32::MAX,
    };
    vec![Draw {
        whom: felt(
            Whom::Pods(choice),
            active.experiment.spread(),
            (inventory, false),
        ),
        copies: 1,
        effects: vec![effects.max().unwrap_or(Effect::Down)],
    }]
}

fn whom(fault: &Fault, inventory: &Inventory) -> Option<Whom> {
    let view = if fault.later { View::Later } else { View::Now };
    let choice = |target: &Target| {
        let mut found = inventory.select(&target.selection, view);
        if found.fails {
            found = inventory.select(&target.selection, View::Later);
        }
        Choice {
            among: set(&found.pods),
            most: most(target.mode, found.listed),
        }
    };
    match &fault.aim {
        Aim::Pods(target) => Some(Whom::Pods(choice(target))),
        Aim::Each { target, sets, most } => Some(each(inventory, target, sets, (*most, view))),
        Aim::Cut { from, to } => Some(Whom::Cut(choice(from), choice(to))),
        Aim::Nodes(target) => {
            let nodes = inventory.select_nodes(target, view);
            let most = most(target.mode, nodes.len());
            let hosts = nodes.iter().map(|id| (*id, on(inventory, *id)));
            Some(Whom::Nodes(hosts.collect(), most))
        }
        Aim::Isolation(_) | Aim::Unknown(_) => None,
    }
}

/// Groups the selected pods into one set per key.
fn each(inventory: &Inventory, target: &Target, sets: &Sets, (most, view): (u32, View)) -> Whom {
    let found = inventory.select(&target.selection, view);
    let keys = |id: &PodId| {
        let pod = inventory.pod(*id);
        match (sets, &pod.owner) {
            (Sets::Labels(labels), _) => {
                let value = |label: &String| pod.label(label).to_owned();
                labels.iter().map(value).collect()
            }
            (Sets::Owners, Some(owner)) if owner.kind != "Deployment" => {
                vec![format!("{} {owner:?}", pod.namespace)]
            }
            (Sets::Owners, _) => vec![format!("{id:?}")],
        }
    };
    let all: Vec<(String, PodId)> = found
        .pods
        .iter()
        .flat_map(|id| keys(id).into_iter().map(|key| (key, *id)))
        .collect();
    let repeats = found.listed.saturating_sub(found.pods.len());
    let mut names: Vec<&String> = all.iter().map(|(key, _)| key).collect();
    names.sort();
    names.dedup();
    let set_of = |name: &String| {
        let members: Vec<PodId> = all
            .iter()
            .filter(|it| it.0 == *name)
            .map(|it| it.1)
            .collect();
        Choice {
            among: set(&members),
            most: self::most(target.mode, members.len() + repeats),
        }
    };
    Whom::Each(names.into_iter().map(set_of).collect(), most)
}

/// Returns the number of entries that `mode` draws from a list, rounded as the tool does.
fn most(mode: Mode, listed: usize) -> u32 {
    let listed = u32::try_from(listed).unwrap();
    let percent = |percent: u32| listed * percent;
    match mode {
        Mode::One => listed.min(1),
        Mode::All => listed,
        Mode::Fixed(count) => listed.min(u32::try_from(count).unwrap()),
        Mode::Percent(share) | Mode::UpToPercent(share) => percent(share).div_ceil(100),
        Mode::AtLeastOne(share) => (percent(share) / 100).max(1).min(listed),
        Mode::Nearest {
            percent: share,
            most,
        } => {
            let (whole, rest) = (percent(share) / 100, percent(share) % 100);
            let up = u32::from(rest >= 50);
            listed.min(whole + up).min(u32::try_from(most).unwrap())
        }
    }
}
