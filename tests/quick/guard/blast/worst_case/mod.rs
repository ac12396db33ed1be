//! The worst-case solver, compared with brute force on small problems. Brute force enumerates every
//! draw of every fault and every joint draw.
//!
//! `FIREBREAK_CASES` and `FIREBREAK_SEED` set the number of cases and the first seed. To repeat one
//! case, set its seed and a count of 1.

mod brute_force;
mod case;
mod litmus;

use std::ops::RangeInclusive;

use fastrand::Rng;
use firebreak::guard::blast::worst_case::{
    Choice, Draw, Loss, Problem, Victims, max_classes_hit, max_pods_hit,
};

use brute_force::pod_sets;
use case::{Case, Pods, members, random_case, set, simpler};

use crate::support::seeds::{cases, seeds};

/// Checks that a result equals brute force if it is exact, and is not below it if it is a bound.
fn check_loss(
    label: &str,
    found: &Loss,
    sets: &(impl Iterator<Item = Pods> + Clone),
) -> Result<(), String> {
    let max = sets.clone().map(Pods::count_ones).max().unwrap_or(0);
    let witness = set(found.witness.iter().copied());
    if found.lost < max || found.is_exact() && found.lost != max {
        return Err(format!("{label}: found {found:?}, brute force {max}"));
    }
    let distinct = witness.count_ones() as usize == found.witness.len();
    if !distinct || !sets.clone().any(|set| set & witness == witness) {
        return Err(format!("{label}: no draw contains the witness of {found:?}"));
    }
    Ok(())
}

/// Compares every result with brute force. If `effort` is limited, only bounds are required.
fn check(case: &Case, effort: Option<usize>) -> Result<(), String> {
    let group = members(case.members);
    let node_of = |pod: u32| case.node_of.get(pod as usize).copied();
    let mut problem = Problem::of_group(&group, &case.draws, node_of);
    let mut touched =
        Problem::of_classes(&case.draws, |pod| case.class_of[pod as usize], |n| case.pods_on(n));
    if let Some(steps) = effort {
        (problem, touched) = (problem.with_effort(steps), touched.with_effort(steps));
    }
    let losses = case.losses();
    let hits = case.hits();
    let loss = problem.loss(|pod| case.healthy >> pod & 1 == 1);
    let classes = touched.loss(|_| true);
    check_loss("loss", &loss, &pod_sets(losses).map(|lost| lost & case.healthy))?;
    let touched = pod_sets(hits).map(|hit| case.classes(hit));
    check_loss("classes", &classes, &touched)?;
    let hit = max_pods_hit(&case.draws, |n| case.pods_on(n));
    check_loss("hit", &hit, &pod_sets(hits))?;

    let found = problem.standbys_left(&members(case.writers), &members(case.standbys));
    let expected = pod_sets(losses)
        .filter(|lost| lost & case.writers != 0)
        .map(|lost| (case.standbys & !lost).count_ones())
        .min();
    if found.is_some() != expected.is_some() || found > expected {
        return Err(format!("standbys: found {found:?}, brute force {expected:?}"));
    }
    if effort.is_none() && !(loss.is_exact() && classes.is_exact() && found == expected) {
        return Err(format!("not exact: {loss:?}, {classes:?}, {found:?}, expected {expected:?}"));
    }
    Ok(())
}

/// Shrinks the case by removing one element at a time for as long as it still fails.
fn shrink(mut case: Case, fails: impl Fn(&Case) -> bool) -> Case {
    while let Some(smaller) = simpler(&case).into_iter().find(|smaller| fails(smaller)) {
        case = smaller;
    }
    case
}

/// Checks random cases, each generated from its own seed.
fn check_random(cases: u64, draws: RangeInclusive<usize>, effort: Option<usize>) {
    for seed in seeds(cases) {
        let case = random_case(&mut Rng::with_seed(seed), draws.clone());
        if check(&case, effort).is_err() {
            let case = shrink(case, |case| check(case, effort).is_err());
            let difference = check(&case, effort).unwrap_err();
            panic!("seed {seed}: {difference}\n{case:#?}");
        }
    }
}

#[test]
fn worst_case_matches_brute_force() {
    check_random(cases(), 0..=3, None);
}

#[test]
fn worst_case_of_many_faults_matches_brute_force() {
    check_random(cases() / 20, 4..=7, None);
}

#[test]
fn bound_is_never_below_brute_force() {
    check_random(cases() / 2, 0..=5, Some(0));
}

#[test]
fn bound_is_never_below_brute_force_when_effort_runs_out() {
    check_random(cases() / 100, 15..=30, Some(1000));
}

// ── examples ─────────────────────────────────────────────────────────────────────────────────

fn choice(candidates: impl IntoIterator<Item = u32>, max: u32) -> Choice {
    Choice { candidates: candidates.into_iter().collect(), most: max }
}

fn pods(candidates: impl IntoIterator<Item = u32>, max: u32) -> Draw {
    Draw { victims: Victims::Pods(choice(candidates, max)), copies: 1 }
}

fn nodes(candidates: impl IntoIterator<Item = u32>, max: u32) -> Draw {
    Draw { victims: Victims::Nodes(choice(candidates, max)), copies: 1 }
}

fn cut(from: Choice, to: Choice) -> Draw {
    Draw { victims: Victims::Cut { from, to }, copies: 1 }
}

fn group(members: &[u32], draws: &[Draw]) -> Problem {
    Problem::of_group(members, draws, Some)
}

fn lost(members: &[u32], draws: &[Draw]) -> u32 {
    let loss = group(members, draws).loss(|_| true);
    assert!(loss.is_exact(), "{loss:?}");
    loss.lost
}

#[test]
fn candidates_outside_the_group_do_not_dilute_a_draw() {
    assert_eq!(lost(&[10, 20, 30], &[pods(0..100_000, 2)]), 2);
    assert_eq!(lost(&[10, 20, 30], &[pods([5, 20, 99], 2)]), 1);
}

#[test]
fn a_pod_that_two_draws_hit_is_lost_once() {
    assert_eq!(lost(&[1, 2, 3], &[pods([1], 1), pods([1], 1)]), 1);
    assert_eq!(lost(&[1, 2, 3], &[pods([1, 2], 1), pods([1], 1)]), 2);
    assert_eq!(lost(&[1, 2, 3], &[pods([1, 2], 1), pods([2, 3], 1), pods([1, 3], 1)]), 3);
}

#[test]
fn sets_are_drawn_separately_up_to_a_total_limit() {
    let each = |max, copies| Draw {
        victims: Victims::Each {
            sets: vec![choice([1, 2, 3], 1), choice([4, 5], 1), choice([6], 1)],
            most: max,
        },
        copies,
    };
    let all = [1, 2, 3, 4, 5, 6];
    let bound = |members: &[u32], draw: Draw| group(members, &[draw]).loss(|_| true).lost;
    assert_eq!(lost(&all, &[each(u32::MAX, 1)]), 3);
    assert_eq!(lost(&[1, 2, 3], &[each(u32::MAX, 1)]), 1);
    assert_eq!(lost(&all, &[each(1, 1)]), 1);
    assert_eq!(lost(&all, &[each(0, 1)]), 0);
    assert_eq!(lost(&[1, 2, 3], &[each(2, 1)]), 1);
    assert_eq!(bound(&all, each(2, 1)), 2);
    assert_eq!(bound(&all, each(2, 2)), 4);
    assert_eq!(lost(&all, &[each(3, 2)]), 5);
}

#[test]
fn draws_that_overlap_in_time_add_up() {
    let draw = Draw { copies: 2, ..pods(0..9, 2) };
    assert_eq!(lost(&[1, 2, 3, 4, 5, 6], &[draw]), 4);
    let draw = Draw { copies: u32::MAX, ..pods(0..9, 2) };
    assert_eq!(lost(&[1, 2, 3, 4, 5, 6], &[draw]), 6);
}

#[test]
fn an_unhealthy_member_cannot_be_lost() {
    let loss = group(&[1, 2, 3], &[pods([1, 2], 2)]).loss(|pod| pod != 2);
    assert_eq!(loss, Loss { lost: 1, witness: vec![1] });
}

#[test]
fn drawn_node_loses_every_member_on_it() {
    let on = |pod: u32| Some(pod / 10);
    let members = [10, 11, 20, 21, 22, 30];
    let worst = |draws: &[Draw]| Problem::of_group(&members, draws, on).loss(|_| true).lost;
    assert_eq!(worst(&[nodes([1, 2, 3], 1)]), 3);
    assert_eq!(worst(&[nodes([1, 2, 3], 1), nodes([2], 1)]), 5);
    assert_eq!(worst(&[nodes([1, 2, 3], 1), pods([20, 21, 22], 3)]), 5);
}

#[test]
fn partition_loses_its_larger_side_only_within_the_group() {
    let members = [1, 2, 3, 4, 5];
    assert_eq!(lost(&members, &[cut(choice([1, 2], 9), choice([3, 4, 5], 9))]), 3);
    assert_eq!(lost(&members, &[cut(choice([1, 2], 9), choice([3, 4, 5], 1))]), 2);
    assert_eq!(lost(&members, &[cut(choice([1, 2], 9), choice([7, 8, 9], 9))]), 0);
    let never = Draw { copies: 0, ..cut(choice([1, 2], 9), choice([3, 4, 5], 9)) };
    assert_eq!(lost(&members, &[never]), 0);
}

#[test]
fn a_partition_hits_both_its_sides() {
    let draw = cut(choice([1, 2], 9), choice([3, 8, 9], 9));
    assert_eq!(lost(&[1, 2, 3], &draw.sides()), 3);
    assert_eq!(lost(&[1, 2, 3], &[draw]), 2);
}

#[test]
fn single_pod_draw_cannot_hit_both_primary_and_standby() {
    let members = [0, 1, 2];
    let left = |draws: &[Draw]| group(&members, draws).standbys_left(&[0], &[1, 2]);
    assert_eq!(left(&[pods([0, 1, 2], 1)]), Some(2));
    assert_eq!(left(&[pods([0, 1, 2], 2)]), Some(1));
    assert_eq!(left(&[pods([0, 1, 2], 1), pods([0, 1, 2], 1)]), Some(1));
    assert_eq!(left(&[pods([0], 1), pods([1, 2], 2)]), Some(0));
    assert_eq!(left(&[pods([1, 2], 2)]), None);
}

#[test]
fn a_group_of_thousands_is_measured_exactly() {
    let members: Vec<u32> = (0..5000).collect();
    let draws = [pods(0..5000, 1500), nodes(0..5000, 1000), pods((0..5000).step_by(2), 900)];
    assert_eq!(lost(&members, &draws), 3400);
    assert_eq!(lost(&members, &draws[..1]), 1500);
}

/// Builds a problem in which pod `n` runs on node `n / 10`.
fn on_nodes(members: &[u32], draws: &[Draw]) -> Problem {
    Problem::of_group(members, draws, |pod| Some(pod / 10))
}

#[test]
fn node_search_is_bounded_and_skips_nodes_without_healthy_members() {
    // The fullest node hosts only pods that the other draw takes anyway.
    let draws = [nodes([1, 2, 3], 1), pods([10, 11], 2)];
    let loss = |steps| {
        let problem = on_nodes(&[10, 11, 20, 30], &draws).with_effort(steps);
        problem.loss(|pod| pod != 30)
    };
    // 12 steps: two nodes, each with four members and two candidates to examine.
    let found = loss(12);
    let bound = loss(11);
    assert_eq!((found.lost, found.is_exact()), (3, true));
    assert_eq!((bound.lost, bound.is_exact()), (3, false));
}

#[test]
fn witness_prefers_the_fullest_nodes_on_a_tie() {
    let draws = [nodes([1, 2], 1), pods([10], 1)];
    let loss = on_nodes(&[10, 11, 20], &draws).loss(|_| true);
    assert_eq!((loss.lost, loss.witness), (2, vec![10, 11]));
}

#[test]
fn maximum_number_of_classes_hit_is_counted() {
    let zone = |pod: u32| pod % 3;
    let no_pods = |_| Vec::new();
    assert_eq!(max_classes_hit(&[pods(0..100, 2)], zone, no_pods).lost, 2);
    assert_eq!(max_classes_hit(&[pods(0..100, 7)], zone, no_pods).lost, 3);
    assert_eq!(max_classes_hit(&[pods([0, 3, 6], 3)], zone, no_pods).lost, 1);
    let rack = |node: u32| vec![node, node + 1];
    assert_eq!(max_classes_hit(&[nodes([0, 1], 1)], zone, rack).lost, 2);
}
