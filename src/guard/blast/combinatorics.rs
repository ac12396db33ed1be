//! Enumeration of the splits of a partition and of combinations of nodes.

use std::cmp::Reverse;

use super::flow::Objective;
use super::problem::Cut;

/// A distribution of the copies of a partition over its sides: the maximum number of items taken on
/// each.
pub(super) type Split = (u32, u32);

/// Returns the ways to distribute the copies of a partition, each of which costs the group one
/// side. A side needs no more copies than it takes to lose all of it. If there are enough for both
/// sides, there is only one split.
pub(super) fn splits(cut: &Cut, objective: &Objective) -> Vec<Split> {
    let reach = (objective.count(&cut.from.candidates), objective.count(&cut.to.candidates));
    let from = reach.0.div_ceil(cut.from.most);
    let to = reach.1.div_ceil(cut.to.most);
    let copies = cut.copies.min(from.saturating_add(to));
    let split = |on_from: u32| {
        let on_to = copies - on_from;
        (cut.from.most.saturating_mul(on_from), cut.to.most.saturating_mul(on_to))
    };
    let ways = copies.saturating_sub(to)..=copies.min(from);
    let mut splits: Vec<Split> = ways.map(split).collect();
    let lost = |split: &Split| split.0.min(reach.0).saturating_add(split.1.min(reach.1));
    splits.sort_by_key(|split| Reverse(lost(split)));
    splits
}

/// Returns the binomial coefficient of `total` and `size`, saturating on overflow.
pub(super) fn combinations(total: usize, size: usize) -> usize {
    let size = size.min(total - size.min(total));
    (0..size)
        .try_fold(1_usize, |ways, at| Some(ways.checked_mul(total - at)? / (at + 1)))
        .unwrap_or(usize::MAX)
}

/// Advances to the next combination of positions below `total`. Returns false if there is none.
pub(super) fn next_combination(chosen: &mut [usize], total: usize) -> bool {
    let size = chosen.len();
    let Some(at) = (0..size).rev().find(|at| chosen[*at] < total - (size - at)) else {
        return false;
    };
    let start = chosen[at] + 1;
    for (position, next) in chosen[at..].iter_mut().zip(start..) {
        *position = next;
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn combinations_saturates_on_overflow() {
        let cases = [
            (0, 0, 1),
            (4, 0, 1),
            (4, 4, 1),
            (5, 2, 10),
            (5, 3, 10),
            (200, 100, usize::MAX),
            (200, 199, 200),
        ];
        for (total, size, ways) in cases {
            assert_eq!(combinations(total, size), ways, "{size} of {total}");
        }
    }
}
