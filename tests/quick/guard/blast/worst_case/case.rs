//! Small random problems, and shrinking of failing ones.

use std::ops::RangeInclusive;

use fastrand::Rng;
use firebreak::guard::blast::worst_case::{Choice, Draw, Victims};

/// Number of pods, which are numbered from 0.
pub(super) const PODS: u32 = 6;
/// Number of nodes, which are numbered from 0.
const NODES: u32 = 5;

/// Bit set of pods.
pub(super) type Pods = u8;
/// A group and the draws that apply to it.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Case {
    pub(super) draws: Vec<Draw>,
    /// Node of each pod.
    pub(super) node_of: [u32; PODS as usize],
    /// Class of each pod, such as its namespace.
    pub(super) class_of: [u32; PODS as usize],
    pub(super) members: Pods,
    pub(super) healthy: Pods,
    pub(super) writers: Pods,
    pub(super) standbys: Pods,
}

pub(super) fn members(of: Pods) -> Vec<u32> {
    (0..8).filter(|pod| of >> pod & 1 == 1).collect()
}

pub(super) fn set(of: impl IntoIterator<Item = u32>) -> Pods {
    of.into_iter().fold(0, |set, pod| set | 1 << pod)
}

fn random_set(rng: &mut Rng, of: Pods) -> Pods {
    let dense = rng.bool();
    let mask = rng.u8(..);
    of & if dense { mask | rng.u8(..) } else { mask }
}

fn random_choice(rng: &mut Rng, below: u32) -> Choice {
    let candidates = members(random_set(rng, set(0..below)));
    let max = if rng.u8(..8) == 0 { u32::MAX } else { rng.u32(0..=3) };
    Choice { candidates, most: max }
}

fn random_draw(rng: &mut Rng) -> Draw {
    let victims = match rng.u8(..5) {
        0 | 1 => Victims::Pods(random_choice(rng, PODS)),
        4 => random_sets(rng),
        2 => Victims::Nodes(random_choice(rng, NODES)),
        _ => Victims::Cut { from: random_choice(rng, PODS), to: random_choice(rng, PODS) },
    };
    let copies = *rng.choice(&[1, 1, 1, 1, 2, 3, 0, u32::MAX]).unwrap();
    Draw { victims, copies }
}

/// Generates either per-set limits or a total limit. With both the result is only a bound, which
/// has its own test.
fn random_sets(rng: &mut Rng) -> Victims {
    let mut sets: Vec<Choice> = (0..rng.usize(..3)).map(|_| random_choice(rng, PODS)).collect();
    let bounded = rng.bool();
    if bounded {
        for set in &mut sets {
            set.most = u32::MAX;
        }
    }
    let max = if bounded { rng.u32(..4) } else { u32::MAX };
    Victims::Each { sets, most: max }
}

pub(super) fn random_case(rng: &mut Rng, draws: RangeInclusive<usize>) -> Case {
    let pod_count = rng.u32(1..=PODS);
    let all_pods = set(0..pod_count);
    let members = random_set(rng, all_pods) | random_set(rng, all_pods);
    Case {
        draws: (0..rng.usize(draws)).map(|_| random_draw(rng)).collect(),
        node_of: std::array::from_fn(|_| rng.u32(..NODES)),
        class_of: std::array::from_fn(|_| rng.u32(..3)),
        members,
        healthy: random_set(rng, members),
        writers: random_set(rng, members) & random_set(rng, members),
        standbys: random_set(rng, members),
    }
}

/// Returns every variant of the case that has one element removed.
pub(super) fn simpler(case: &Case) -> Vec<Case> {
    let mut all = Vec::new();
    for at in 0..case.draws.len() {
        let mut smaller = case.clone();
        smaller.draws.remove(at);
        all.push(smaller);
        for draw in simpler_draws(&case.draws[at]) {
            let mut smaller = case.clone();
            smaller.draws[at] = draw;
            all.push(smaller);
        }
    }
    for pod in members(case.members) {
        let mask = !(1 << pod);
        all.push(Case {
            members: case.members & mask,
            healthy: case.healthy & mask,
            writers: case.writers & mask,
            standbys: case.standbys & mask,
            ..case.clone()
        });
        all.push(Case { writers: case.writers & mask, ..case.clone() });
        all.push(Case { standbys: case.standbys & mask, ..case.clone() });
        all.push(Case { healthy: case.healthy & mask, ..case.clone() });
    }
    all.retain(|smaller| smaller != case);
    all
}

fn simpler_draws(draw: &Draw) -> Vec<Draw> {
    let with = |victims| Draw { victims, copies: draw.copies };
    let mut all: Vec<Draw> = match &draw.victims {
        Victims::Pods(choice) => {
            simpler_choices(choice).map(|smaller| with(Victims::Pods(smaller))).collect()
        }
        Victims::Nodes(choice) => {
            simpler_choices(choice).map(|smaller| with(Victims::Nodes(smaller))).collect()
        }
        Victims::Each { sets, most: max } => {
            let fewer = (0..sets.len()).map(|at| {
                let mut sets = sets.clone();
                sets.remove(at);
                with(Victims::Each { sets, most: *max })
            });
            fewer.collect()
        }
        Victims::Cut { from, to } => {
            let cut = |from: &Choice, to: &Choice| {
                with(Victims::Cut { from: from.clone(), to: to.clone() })
            };
            let left = simpler_choices(from).map(|smaller| cut(&smaller, to));
            left.chain(simpler_choices(to).map(|smaller| cut(from, &smaller))).collect()
        }
    };
    let fewer = draw.copies.min(PODS).saturating_sub(1);
    all.push(Draw { copies: fewer, ..draw.clone() });
    all
}

fn simpler_choices(choice: &Choice) -> impl Iterator<Item = Choice> {
    let without = (0..choice.candidates.len()).map(|at| {
        let mut smaller = choice.clone();
        smaller.candidates.remove(at);
        smaller
    });
    let fewer = choice.most.min(PODS).saturating_sub(1);
    without.chain([Choice { most: fewer, ..choice.clone() }])
}
