//! The worst case: the most that a group may lose to all concurrent draws.
//!
//! A mode such as *one* or *fixed-percent* draws at random, so every possible draw must be
//! considered. Faults draw independently of each other. A group loses the union of their draws
//! inside it, and a pod hit by two draws is lost once. Every query here has the form *which joint
//! draw takes the most of these pods*.
//!
//! # Why the result is exact
//!
//! **Draws of pods.** A draw takes up to `k` of its candidates. Candidates outside the group do not
//! dilute it, because every pick may land inside. A joint draw that never picks the same pod twice
//! is an assignment of pods to draws with at most `k` pods each, and every such assignment is a
//! joint draw. The largest assignment is a maximum flow (see `flow`), found by augmenting paths.
//! `c` concurrent draws of the same fault are one draw of `c × k`.
//!
//! **A pod that must be hit.** Augmenting moves pods between draws but never removes one from the
//! union, and it ends at a largest union from any starting point. The required pod is therefore
//! taken first and the flow grows around it: a pod that can be taken at all is part of some largest
//! union.
//!
//! **Draws of nodes.** A drawn node costs every pod on it, which a flow cannot express. Drawing one
//! more node never spares a pod, so only the largest sets of nodes that the node draws can take
//! together need to be tried. (Whether they can take a set is again a flow.) For each set, the pod
//! draws flow over the remaining pods.
//!
//! **Partitions.** An inner partition, with members of the group on both sides, costs the group
//! whichever side is worse. A partition with members on one side only costs nothing. Sides are
//! drawn independently, so a partition is inner whenever each side can draw a member; a pod on both
//! sides counts. Every combination of lost sides is tried. (`measure` knows which side a group
//! keeps, and passes the other as a draw of pods.)
//!
//! # When it is an upper bound
//!
//! One flow first computes a bound on a relaxed problem. A draw of nodes counts as a draw of as
//! many single pods as its fullest nodes host, and a partition as a draw, from both sides together,
//! of as many pods as its larger side may lose. Every real joint draw is also a relaxed one, so the
//! bound is never too low. Then one greedy joint draw is evaluated. If it reaches the bound, as it
//! nearly always does, both are exact. Otherwise all joint draws are tried, provided that their
//! number times the size of the problem is within [`Problem::with_effort`] (more than enough for
//! six partitions or twelve nodes). If not, the result is the bound, and [`Loss::is_exact`] reports
//! that.

use super::flow::{Objective, count_u32};
use super::search::worst_draw;

pub use super::draw::{Choice, Draw, Victims};
pub use super::problem::Problem;

/// The largest possible simultaneous loss.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Loss {
    /// Number of items lost; never too low.
    pub lost: u32,
    /// Items taken by one worst joint draw, ascending. Fewer than `lost` if that is only a bound.
    pub witness: Vec<u32>,
}

impl Loss {
    /// Creates the loss of one joint draw.
    fn of(witness: Vec<u32>) -> Self {
        Self { lost: count_u32(witness.iter()), witness }
    }

    /// Whether the witness attains `lost`.
    #[must_use]
    pub fn is_exact(&self) -> bool {
        self.witness.len() == self.lost as usize
    }
}

impl Problem {
    /// Returns the maximum number of healthy members that one joint draw may take.
    #[must_use]
    pub fn loss(&self, healthy: impl Fn(u32) -> bool) -> Loss {
        if let Some(choice) = self.single_draw() {
            let healthy = |item: u32| healthy(self.items[item as usize]);
            return Loss::of(self.ids_of(&choice.take_wanted(1, healthy)));
        }
        let wanted = self.items.iter().map(|id| healthy(*id)).collect();
        // Without a required item there is always a result.
        worst_draw(self, &Objective { wanted, required: None }).map_or_else(
            || Loss { lost: count_u32(self.items.iter()), witness: Vec::new() },
            |worst| Loss { lost: worst.max_taken, witness: self.ids_of(&worst.witness) },
        )
    }

    /// Returns the minimum number of `standbys` (ascending, distinct members) left by any joint
    /// draw that takes at least one of the `primaries`. Returns `None` if no draw can take a
    /// primary.
    #[must_use]
    pub fn standbys_left(&self, primaries: &[u32], standbys: &[u32]) -> Option<u32> {
        let lists_standby = |id: u32| standbys.binary_search(&id).is_ok();
        let is_standby: Vec<bool> = self.items.iter().map(|id| lists_standby(*id)).collect();
        let lost_with = |primary: &u32| {
            let primary = self.items.binary_search(primary).ok()?;
            let mut wanted = is_standby.clone();
            let extra = u32::from(!wanted[primary]);
            wanted[primary] = true;
            let required = u32::try_from(primary).ok();
            Some(worst_draw(self, &Objective { wanted, required })?.max_taken.saturating_sub(extra))
        };
        let lost = primaries.iter().filter_map(lost_with).max()?;
        Some(count_u32(standbys.iter()).saturating_sub(lost))
    }

    /// Returns the draw of pods if it is the only draw.
    fn single_draw(&self) -> Option<&Choice> {
        match self.pods.as_slice() {
            [choice] if self.cuts.is_empty() && self.node_draws.is_empty() => Some(choice),
            _ => None,
        }
    }

    fn ids_of(&self, items: &[u32]) -> Vec<u32> {
        let mut ids: Vec<u32> = items.iter().map(|item| self.items[*item as usize]).collect();
        ids.sort_unstable();
        ids
    }
}

/// Returns the maximum number of distinct pods, healthy or not, that one joint draw may hit.
/// `pods_on` returns the pods on a node. Both sides of a partition count as hit.
#[must_use]
pub fn max_pods_hit(draws: &[Draw], pods_on: impl Fn(u32) -> Vec<u32>) -> Loss {
    if let [draw] = draws
        && let Victims::Pods(choice) = &draw.victims
    {
        // Most experiments are a single draw of pods, for which any candidates will do.
        return Loss::of(choice.take_wanted(draw.copies, |_| true));
    }
    max_classes_hit(draws, |pod| pod, pods_on)
}

/// Returns the maximum number of distinct classes (namespaces, zones, nodes) that one joint draw
/// may hit. `class_of` returns the class of a pod, and `pods_on` the pods on a node.
#[must_use]
pub fn max_classes_hit(
    draws: &[Draw],
    class_of: impl Fn(u32) -> u32,
    pods_on: impl Fn(u32) -> Vec<u32>,
) -> Loss {
    Problem::of_classes(draws, class_of, pods_on).loss(|_| true)
}
