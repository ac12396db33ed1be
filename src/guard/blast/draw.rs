//! The draws of a fault: its candidates, how many are picked, and how often.

use std::cmp::Ordering;

/// Any subset of the candidates up to a maximum size, drawn without replacement.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Choice {
    /// The ids that may be drawn, ascending and distinct.
    pub candidates: Vec<u32>,
    /// Maximum number drawn; may exceed the number of candidates.
    pub most: u32,
}

/// The possible victims of one fault.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Draw {
    /// Pods or nodes that may be hit.
    pub victims: Victims,
    /// Number of independent draws that may be in effect at the same time.
    pub copies: u32,
}

/// Pods or nodes that one draw may hit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Victims {
    /// Pods.
    Pods(Choice),
    /// The two sides of a partition, drawn independently.
    Cut {
        /// One side.
        from: Choice,
        /// The other side.
        to: Choice,
    },
    /// Nodes, and with each node every pod on it.
    Nodes(Choice),
    /// Sets of pods that are drawn from independently, with a limit on the total.
    Each {
        /// The candidate pods of each set, and the maximum number drawn from it.
        sets: Vec<Choice>,
        /// Maximum number of pods over all sets.
        most: u32,
    },
}

impl Draw {
    /// Splits a partition into one draw per side, and returns other draws unchanged. Both sides are
    /// hit, although a group loses only one.
    #[must_use]
    pub fn sides(&self) -> Vec<Self> {
        let copies = self.copies;
        let alone = |choice: &Choice| Self { victims: Victims::Pods(choice.clone()), copies };
        match &self.victims {
            Victims::Cut { from, to } => vec![alone(from), alone(to)],
            Victims::Pods(_) | Victims::Nodes(_) | Victims::Each { .. } => vec![self.clone()],
        }
    }
}

impl Choice {
    /// Restricts the choice to `ids` and renumbers it by position in `ids`. The count stays the
    /// same, because every pick may land inside.
    pub(super) fn within(&self, ids: &[u32]) -> Self {
        Self { candidates: positions(ids, &self.candidates), most: self.most }
    }

    /// Returns the choice made `copies` times. The union may be any set up to `copies` times the
    /// size.
    pub(super) fn repeated(self, copies: u32) -> Self {
        Self { most: self.most.saturating_mul(copies), ..self }
    }

    /// Converts draws from several sets, limited to `max_total` pods, into plain choices. If both
    /// the per-set limits and the total apply, only the lower one is used, which is an upper bound.
    pub(super) fn of_each(sets: Vec<Self>, max_total: u32, copies: u32) -> Vec<Self> {
        let all = sorted(sets.iter().flat_map(|set| &set.candidates).copied().collect());
        let size = |ids: &[u32]| u32::try_from(ids.len()).unwrap_or(u32::MAX);
        let drawn = |set: &Self| set.most.saturating_mul(copies).min(size(&set.candidates));
        let per_set_total = sets.iter().map(drawn).fold(0, u32::saturating_add);
        if per_set_total <= max_total.saturating_mul(copies) {
            return sets;
        }
        vec![Self { candidates: all, most: max_total }]
    }

    /// Returns as many wanted candidates as `copies` draws can take. Without competing draws, it
    /// does not matter which.
    pub(super) fn take_wanted(&self, copies: u32, wanted: impl Fn(u32) -> bool) -> Vec<u32> {
        let wanted = self.candidates.iter().copied().filter(|id| wanted(*id));
        wanted.take(self.most.saturating_mul(copies) as usize).collect()
    }

    /// Whether nothing can be drawn.
    pub(super) fn is_empty(&self) -> bool {
        self.most == 0 || self.candidates.is_empty()
    }
}

/// Sorts and deduplicates `items`.
pub(super) fn sorted<T: Ord>(mut items: Vec<T>) -> Vec<T> {
    items.sort_unstable();
    items.dedup();
    items
}

/// Returns the positions in `ids` of the values that are also in `others`. Both must be sorted.
///
/// Uses galloping search on both lists, so the cost follows the shorter one even when the longer
/// has a hundred thousand entries.
pub(super) fn positions(ids: &[u32], others: &[u32]) -> Vec<u32> {
    let mut found = Vec::with_capacity(ids.len().min(others.len()));
    let mut at = 0;
    let mut other = 0;
    while let (Some(id), Some(value)) = (ids.get(at), others.get(other)) {
        match id.cmp(value) {
            Ordering::Less => at = gallop(ids, at, *value),
            Ordering::Greater => other = gallop(others, other, *id),
            Ordering::Equal => {
                found.extend(u32::try_from(at));
                at += 1;
                other += 1;
            }
        }
    }
    found
}

/// Returns the first position at or after `start` whose value is at least `value`.
fn gallop(ids: &[u32], start: usize, value: u32) -> usize {
    let is_below = |id: &u32| *id < value;
    let mut low = start;
    let mut step = 1;
    while ids.get(low + step).is_some_and(is_below) {
        low += step;
        step *= 2;
    }
    let high = (low + step).min(ids.len());
    low + ids[low..high].partition_point(is_below)
}

#[cfg(test)]
mod tests {
    use super::{Choice, positions};

    #[test]
    fn positions_returns_indexes_of_shared_values() {
        let long: Vec<u32> = (0..1000).map(|n| n * 3).collect();
        assert_eq!(positions(&[0, 1, 30, 2997, 5000], &long), [0, 2, 3]);
        assert_eq!(positions(&long, &[0, 1, 30, 2997, 5000]), [0, 10, 999]);
        assert!(positions(&[], &long).is_empty());
        assert_eq!(positions(&[7], &[7]), [0]);
    }

    #[test]
    fn sets_stay_separate_within_total_limit() {
        let set = |candidates: &[u32]| Choice { candidates: candidates.to_vec(), most: 1 };
        let sets = || vec![set(&[1, 2, 3]), set(&[4, 5])];
        assert_eq!(Choice::of_each(sets(), 2, 1), sets());
        assert_eq!(Choice::of_each(sets(), 1, 1), [set(&[1, 2, 3, 4, 5])]);
    }
}
