//! The blast radius on full inventories, compared with brute force. Brute force enumerates every
//! draw of every fault, and every joint draw, including those of live experiments.
//!
//! `FIREBREAK_CASES` and `FIREBREAK_SEED` set the number of cases and the first seed. A failure
//! prints the seed that generates its scenario first.

mod examples;
mod case;
mod compare;
mod faults;
mod generated;
mod links;
mod oracle;
mod victims;
mod cluster;

use fastrand::Rng;
use firebreak::chaos::{Effect, Experiment, Fault, FaultTarget, Mode, Overlap};
use firebreak::guard::blast::{BlastRadius, measure};
use firebreak::model::inventory::Inventory;

use case::{Case, Scenario};
use compare::BruteForce;

use crate::support::seeds::{cases, seeds};

/// Number of experiments measured per scenario.
const EXPERIMENTS_PER_SCENARIO: u64 = 10;

fn check(case: &Case) -> Result<(), String> {
    let inventory = case.scenario.inventory();
    let found = measure(&case.experiment, &inventory);
    BruteForce::new(&case.experiment, &inventory).check(&found)
}

/// Calls `check` with random scenarios, each generated from its own seed, and random experiments.
fn for_each_scenario(
    cases: u64,
    experiment: fn(&mut Rng) -> Experiment,
    check: impl Fn(&mut Rng, u64, (&Scenario, &Inventory), Vec<Experiment>),
) {
    for seed in seeds(cases.div_ceil(EXPERIMENTS_PER_SCENARIO)) {
        let mut rng = Rng::with_seed(seed);
        let (scenario, inventory) = Scenario::random(&mut rng);
        let experiments = (0..EXPERIMENTS_PER_SCENARIO).map(|_| experiment(&mut rng)).collect();
        check(&mut rng, seed, (&scenario, &inventory), experiments);
    }
}

/// Compares measurements with brute force.
fn compare(cases: u64, experiment: fn(&mut Rng) -> Experiment) {
    for_each_scenario(cases, experiment, |_, seed, (scenario, inventory), experiments| {
        for experiment in experiments {
            let found = measure(&experiment, inventory);
            if BruteForce::new(&experiment, inventory).check(&found).is_ok() {
                continue;
            }
            let scenario = scenario.clone();
            let case = Case { scenario, experiment }.shrink(|case| check(case).is_err());
            let difference = check(&case).unwrap_err();
            panic!("seed {seed}: {difference}\n{}", case.describe());
        }
    });
}

#[test]
fn blast_radius_matches_brute_force() {
    compare(cases() * 3 / 4, |rng| faults::experiment(rng, 3));
}

#[test]
fn blast_radius_of_chaos_mesh_objects_matches_brute_force() {
    compare(cases() / 4, faults::chaos_mesh);
}

#[test]
fn blast_radius_bounds_brute_force_for_node_wide_faults() {
    compare(cases() / 10, faults::node_wide);
}

#[test]
fn blast_radius_bounds_brute_force_for_memory_stress() {
    compare(cases() / 10, faults::memory_stress);
}

/// Returns the experiment with one fault drawing more targets, or overlapping more often. Faults
/// with the same field change too, so that shared draws stay shared.
fn enlarge(rng: &mut Rng, experiment: &Experiment) -> Experiment {
    let mut larger = experiment.clone();
    let field = larger.faults[rng.usize(..larger.faults.len())].field.clone();
    let variant = rng.u8(..3);
    for fault in larger.faults.iter_mut().filter(|it| it.field == field) {
        match (&mut fault.aim, variant) {
            (_, 0) => fault.overlap = widen_overlap(fault.overlap),
            (FaultTarget::Cut { to: target, .. }, 1)
            | (
                FaultTarget::Cut { from: target, .. }
                | FaultTarget::Pods(target)
                | FaultTarget::Each { target, .. },
                _,
            ) => {
                target.mode = widen_mode(target.mode);
            }
            (FaultTarget::Nodes(target), _) => target.mode = widen_mode(target.mode),
            (FaultTarget::Isolation(_) | FaultTarget::Unknown(_), _) => {}
        }
    }
    larger
}

fn widen_mode(mode: Mode) -> Mode {
    match mode {
        Mode::One => Mode::Fixed(2),
        Mode::Fixed(count) => Mode::Fixed(count + 1),
        Mode::Percent(percentage) => Mode::Percent((percentage + 30).min(100)),
        Mode::UpToPercent(percentage) => Mode::UpToPercent((percentage + 30).min(100)),
        Mode::AtLeastOne(percentage) => Mode::AtLeastOne((percentage + 30).min(100)),
        Mode::Nearest { percent, most: max } => {
            Mode::Nearest { percent: (percent + 30).min(100), most: max + 1 }
        }
        Mode::All => Mode::All,
    }
}

fn widen_overlap(overlap: Overlap) -> Overlap {
    match overlap {
        Overlap::AtMost(copies) => Overlap::AtMost(copies + 1),
        Overlap::Unbounded => Overlap::Unbounded,
    }
}

/// Whether `more` includes every impact of `less`.
fn includes(more: &BlastRadius, less: &BlastRadius) -> bool {
    let impacts = less.impacts.iter().all(|less| {
        let mut found = more.impacts.iter().filter(|it| it.group == less.group);
        found.any(|more| {
            more.hits >= less.hits
                && more.lost >= less.lost
                && more.primary >= less.primary
                && more.effect >= less.effect
                && more.standbys_left.unwrap_or(u32::MAX) <= less.standbys_left.unwrap_or(u32::MAX)
                && (more.quorum_kept != Some(true) || less.quorum_kept != Some(false))
        })
    });
    let budgets = less.budgets.iter().all(|less| {
        let mut found = more.budgets.iter().filter(|it| it.budget == less.budget);
        found.any(|more| more.lost >= less.lost)
    });
    more.pods >= less.pods && more.nodes >= less.nodes && impacts && budgets
}

#[test]
fn larger_draw_never_shrinks_the_blast_radius() {
    let experiment = |rng: &mut Rng| faults::experiment(rng, 3);
    for_each_scenario(cases() / 10, experiment, |rng, seed, (_, inventory), experiments| {
        for experiment in experiments {
            let larger = enlarge(rng, &experiment);
            let less = measure(&experiment, inventory);
            let more = measure(&larger, inventory);
            // A larger partition may cost a group another side. `network::monotonic`
            // compares the verdicts on those.
            let is_partition = |it: &Fault| {
                matches!(it.aim, FaultTarget::Cut { .. }) && it.effect <= Effect::Isolated
            };
            let mut faults = experiment.faults.iter().zip(&larger.faults);
            if faults.any(|(less, more)| less != more && is_partition(less)) {
                continue;
            }
            assert!(includes(&more, &less), "seed {seed}: {experiment:?}\n{less:?}\n{more:?}");
        }
    });
}

#[test]
fn blast_radius_is_deterministic_and_ignores_object_order() {
    let experiment = |rng: &mut Rng| faults::experiment(rng, 3);
    for_each_scenario(cases() / 20, experiment, |rng, seed, (scenario, inventory), experiments| {
        let mut shuffled = scenario.clone();
        rng.shuffle(&mut shuffled.cluster.world.objects);
        let again = scenario.inventory();
        let shuffled = shuffled.inventory();
        let inventories = [inventory, &again, &shuffled];
        for experiment in experiments {
            let [found, again, shuffled] = &inventories.map(|it| measure(&experiment, it));
            assert_eq!(found, again, "seed {seed}");
            assert_eq!(found, shuffled, "seed {seed}");
        }
    });
}
