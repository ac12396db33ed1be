//! Finds the worst joint draw: an upper bound from one flow, then the exact result by enumerating
//! what a flow cannot decide (which nodes, and which side of each partition).

use std::cmp::Reverse;

use super::combinatorics::{Split, combinations, next_combination, splits};
use super::draw::sorted;
use super::flow::{Objective, Pick, count_u32, largest_union};
use super::problem::Problem;

/// The maximum number of wanted items that one joint draw may take, and a joint draw that takes
/// that many. The witness is smaller if `max_taken` is only an upper bound.
#[derive(Debug, Clone)]
pub(super) struct WorstDraw {
    pub(super) max_taken: u32,
    pub(super) witness: Vec<u32>,
}

/// Returns the worst joint draw, or `None` if no draw takes the required item.
pub(super) fn worst_draw(problem: &Problem, objective: &Objective) -> Option<WorstDraw> {
    let search = Search::new(problem, objective);
    if search.needs_one_flow() {
        let witness = search.evaluate(0, &[])?;
        return Some(WorstDraw { max_taken: count_u32(witness.iter()), witness });
    }
    let max_taken = search.bound()?;
    let mut best = BestDraw::new(max_taken);
    best.offer(search.evaluate(0, &search.fullest_nodes()));
    let exact = best.reached || search.search_exhaustively(&mut best);
    let max_taken = if exact { count_u32(best.witness.iter()) } else { max_taken };
    Some(WorstDraw { max_taken, witness: best.witness })
}

struct Search<'a> {
    problem: &'a Problem,
    objective: &'a Objective,
    /// The splits worth trying for each partition, largest loss first.
    splits: Vec<Vec<Split>>,
    /// Number of wanted items on each node.
    weights: Vec<u32>,
}

impl<'a> Search<'a> {
    fn new(problem: &'a Problem, objective: &'a Objective) -> Self {
        let splits = problem.cuts.iter().map(|cut| splits(cut, objective)).collect();
        let weights = problem.items_by_node.iter().map(|items| objective.count(items)).collect();
        Self { problem, objective, splits, weights }
    }

    /// Whether a single flow is exact: there are no draws of nodes, and every partition has one
    /// split.
    fn needs_one_flow(&self) -> bool {
        self.problem.node_draws.is_empty() && self.split_combinations() == 1
    }

    fn split_combinations(&self) -> usize {
        self.splits.iter().fold(1, |combination_count: usize, splits| {
            combination_count.saturating_mul(splits.len())
        })
    }

    fn weight(&self, node: u32) -> u32 {
        self.weights[node as usize]
    }

    /// Returns an upper bound on the wanted items that any joint draw may take. A draw of nodes is
    /// relaxed to a draw of as many single items as its fullest nodes host. A partition is relaxed
    /// to a draw, from both sides together, of as many items as the larger side may lose.
    fn bound(&self) -> Option<u32> {
        let nodes = self.problem.node_draws.iter().map(|draw| {
            let hosts = self.by_weight(&draw.candidates);
            let hosted = hosts.iter().flat_map(|node| &self.problem.items_by_node[*node as usize]);
            let heaviest = hosts.iter().take(draw.most as usize).map(|node| self.weight(*node));
            (merged(hosted), heaviest.fold(0, u32::saturating_add))
        });
        let cuts = self.problem.cuts.iter().map(|cut| {
            let side = |limit: u32, items| limit.min(self.objective.count(items));
            let from = &cut.from;
            let to = &cut.to;
            let larger = side(from.most, &from.candidates).max(side(to.most, &to.candidates));
            let either = merged(from.candidates.iter().chain(&to.candidates));
            (either, larger.saturating_mul(cut.copies))
        });
        let relaxed: Vec<(Vec<u32>, u32)> = nodes.chain(cuts).collect();
        let mut picks = self.pod_picks();
        picks.extend(relaxed.iter().map(|(candidates, limit)| Pick { candidates, limit: *limit }));
        Some(count_u32(largest_union(&picks, self.objective.clone())?.iter()))
    }

    fn pod_picks(&self) -> Vec<Pick<'a>> {
        let picks = self.problem.pods.iter();
        picks.map(|choice| Pick { candidates: &choice.candidates, limit: choice.most }).collect()
    }

    /// Returns the largest set taken with the given combination of splits and exactly these nodes.
    fn evaluate(&self, combination: usize, nodes: &[u32]) -> Option<Vec<u32>> {
        let mut objective = self.objective.clone();
        let mut taken = Vec::new();
        for item in nodes.iter().flat_map(|node| &self.problem.items_by_node[*node as usize]) {
            if objective.wants(*item) {
                objective.exclude(*item);
                taken.push(*item);
            }
        }
        let mut picks = self.pod_picks();
        let mut combination = combination;
        for (cut, splits) in self.problem.cuts.iter().zip(&self.splits) {
            let (from, to) = splits[combination % splits.len()];
            combination /= splits.len();
            picks.push(Pick { candidates: &cut.from.candidates, limit: from });
            picks.push(Pick { candidates: &cut.to.candidates, limit: to });
        }
        taken.extend(largest_union(&picks, objective)?);
        Some(taken)
    }

    /// Returns the nodes that host wanted items, fullest first.
    fn by_weight(&self, nodes: &[u32]) -> Vec<u32> {
        let mut nodes: Vec<u32> =
            nodes.iter().copied().filter(|node| self.weight(*node) > 0).collect();
        nodes.sort_by_key(|node| Reverse(self.weight(*node)));
        nodes
    }

    /// Returns a greedy joint draw of nodes: each draw takes the fullest ones that are still free.
    fn fullest_nodes(&self) -> Vec<u32> {
        let mut drawn = Vec::new();
        let mut free = vec![true; self.problem.items_by_node.len()];
        for draw in &self.problem.node_draws {
            let mut hosts = self.by_weight(&draw.candidates);
            hosts.retain(|node| free[*node as usize]);
            hosts.truncate(draw.most as usize);
            for node in &hosts {
                free[*node as usize] = false;
            }
            drawn.extend(hosts);
        }
        drawn
    }

    /// Tries every joint draw that may be the worst. Returns false without trying if that would
    /// exceed the effort limit.
    fn search_exhaustively(&self, best: &mut BestDraw) -> bool {
        let all: Vec<u32> = (0..).zip(&self.weights).map(|(node, _)| node).collect();
        let nodes = self.by_weight(&all);
        let size = self.drawable(&nodes);
        let combination_count = self.split_combinations();
        let tries = combinations(nodes.len(), size).saturating_mul(combination_count);
        if tries.saturating_mul(self.problem.size()) > self.problem.effort {
            return false;
        }
        let mut chosen: Vec<usize> = (0..size).collect();
        loop {
            let drawn: Vec<u32> = chosen.iter().map(|at| nodes[*at]).collect();
            if self.drawable(&drawn) == size {
                (0..combination_count)
                    .take_while(|combination| best.offer(self.evaluate(*combination, &drawn)))
                    .for_each(drop);
            }
            if best.reached || !next_combination(&mut chosen, nodes.len()) {
                return true;
            }
        }
    }

    /// Returns how many of the nodes one joint draw can take.
    fn drawable(&self, nodes: &[u32]) -> usize {
        let mut wanted = vec![false; self.problem.items_by_node.len()];
        for node in nodes {
            wanted[*node as usize] = true;
        }
        let draws = self.problem.node_draws.iter();
        let picks: Vec<_> =
            draws.map(|draw| Pick { candidates: &draw.candidates, limit: draw.most }).collect();
        largest_union(&picks, Objective { wanted, required: None }).map_or(0, |drawn| drawn.len())
    }
}

/// The best joint draw so far.
struct BestDraw {
    witness: Vec<u32>,
    bound: u32,
    /// Whether the witness reaches the bound, so that no better one exists.
    reached: bool,
}

impl BestDraw {
    fn new(bound: u32) -> Self {
        Self { witness: Vec::new(), bound, reached: bound == 0 }
    }

    /// Keeps `taken` if it is larger than the witness. Returns whether to continue searching.
    fn offer(&mut self, taken: Option<Vec<u32>>) -> bool {
        if let Some(taken) = taken.filter(|taken| taken.len() > self.witness.len()) {
            self.reached = count_u32(taken.iter()) >= self.bound;
            self.witness = taken;
        }
        !self.reached
    }
}

fn merged<'i>(items: impl Iterator<Item = &'i u32>) -> Vec<u32> {
    sorted(items.copied().collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::guard::blast::draw::{Choice, Draw, Victims};

    #[test]
    fn either_side_of_each_partition_may_be_lost() {
        let side = |candidates: &[u32]| Choice { candidates: candidates.to_vec(), most: 3 };
        let cut = |from: &[u32], to: &[u32]| Draw {
            victims: Victims::Cut { from: side(from), to: side(to) },
            copies: 1,
        };
        // The worst is the larger side of the first and the smaller of the second.
        let draws = [cut(&[0, 1, 2], &[4]), cut(&[0, 1], &[3])];
        let problem = Problem::of_group(&[0, 1, 2, 3, 4], &draws, |_| None::<u32>);
        let objective = Objective { wanted: vec![true; 5], required: None };
        assert_eq!(worst_draw(&problem, &objective).map(|worst| worst.max_taken), Some(4));
    }
}
