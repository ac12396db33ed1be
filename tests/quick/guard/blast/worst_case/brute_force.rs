//! Enumerates every draw and every joint draw of a small problem.

use firebreak::guard::blast::worst_case::{Choice, Victims};

use super::case::{Case, PODS, Pods, members, set};

/// Bit set of pod sets.
pub(super) type Outcomes = u64;

/// Returns every set that one draw of the choice can produce.
fn subsets(choice: &Choice) -> Vec<u8> {
    let candidates = set(choice.candidates.iter().copied());
    let size = choice.most.min(candidates.count_ones());
    (0..=u8::MAX).filter(|s| s & !candidates == 0 && s.count_ones() == size).collect()
}

/// Returns every subset of a possible draw.
fn subsets_up_to(choice: &Choice) -> Vec<u8> {
    let candidates = set(choice.candidates.iter().copied());
    let fits = |s: &u8| s & !candidates == 0 && s.count_ones() <= choice.most;
    (0..=u8::MAX).filter(fits).collect()
}

/// Returns the union of every pair of sets from `ones` and `others`.
fn join(ones: Outcomes, others: Outcomes) -> Outcomes {
    let mut unions = 0;
    for one in pod_sets(ones) {
        for other in pod_sets(others) {
            unions |= 1 << (one | other);
        }
    }
    unions
}

pub(super) fn pod_sets(outcomes: Outcomes) -> impl Iterator<Item = Pods> + Clone {
    (0..64).filter(move |set| outcomes >> set & 1 == 1)
}

impl Case {
    pub(super) fn pods_on(&self, node: u32) -> Vec<u32> {
        (0..PODS).filter(|pod| self.node_of[*pod as usize] == node).collect()
    }

    /// Returns every set of pods that one draw takes. `cut` gives the outcomes of a partition
    /// between two sides.
    fn outcomes(&self, victims: &Victims, cut: impl Fn(Pods, Pods) -> [Pods; 2]) -> Outcomes {
        let sets: Vec<Pods> = match victims {
            Victims::Pods(choice) => subsets(choice),
            Victims::Nodes(choice) => {
                let hosted = |nodes| set(members(nodes).iter().flat_map(|n| self.pods_on(*n)));
                subsets(choice).into_iter().map(hosted).collect()
            }
            Victims::Each { sets, most: max } => {
                let one =
                    |choice| subsets_up_to(choice).into_iter().fold(0, |all, set| all | 1 << set);
                let all = sets.iter().map(one).fold(1, join);
                pod_sets(all).filter(|set| set.count_ones() <= *max).collect()
            }
            Victims::Cut { from, to } => {
                let from = subsets(from);
                let to = subsets(to);
                from.iter().flat_map(|one| to.iter().flat_map(|two| cut(*one, *two))).collect()
            }
        };
        sets.into_iter().fold(0, |all, set| all | 1 << set)
    }

    /// Returns every set of pods that a joint draw takes. Copies are capped at the number of pods,
    /// because a copy that takes no additional pod changes nothing.
    fn joint(&self, cut: impl Fn(Pods, Pods) -> [Pods; 2]) -> Outcomes {
        let mut joint = 1;
        for draw in &self.draws {
            let outcomes = self.outcomes(&draw.victims, &cut);
            for _ in 0..draw.copies.min(PODS) {
                joint = join(joint, outcomes);
            }
        }
        joint
    }

    /// Returns every set of pods that a joint draw can make the group lose. A partition loses
    /// either side, provided that both sides contain members.
    pub(super) fn losses(&self) -> Outcomes {
        self.joint(|from, to| {
            let inner = from & self.members != 0 && to & self.members != 0;
            if inner { [from, to] } else { [0, 0] }
        })
    }

    /// Returns every set of pods that a joint draw hits.
    pub(super) fn hits(&self) -> Outcomes {
        self.joint(|from, to| [from | to; 2])
    }

    pub(super) fn classes(&self, pods: Pods) -> Pods {
        set(members(pods).iter().map(|pod| self.class_of[*pod as usize]))
    }
}
