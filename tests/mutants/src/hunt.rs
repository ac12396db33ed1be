//! Enables each mutation in turn, and runs the tests that reach it until one fails.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::sync::Mutex;

use rayon::prelude::*;

use crate::build::Built;
use crate::change::Mutation;
use crate::tests::{Test, first_failure};

/// Test time for one mutation, in seconds. This was enough for nearly all mutations that any test
/// catches.
const TEST_BUDGET_SECONDS: f64 = 60.0;

/// Number of mutations between progress messages.
const PROGRESS_INTERVAL: usize = 100;

/// Number of mutations that each test has caught, by function or file.
type CatchCounts = HashMap<String, HashMap<String, usize>>;

/// Returns the mutations that no test catches, and prints each as soon as it is found.
pub(crate) fn survivors<'m>(
    mutations: &[&'m Mutation],
    tests: &[Test],
    built: &Built,
) -> Vec<&'m Mutation> {
    let catches = Mutex::new(CatchCounts::new());
    eprintln!("testing {} mutations", mutations.len());
    // Go in order, so that an interrupted run has covered everything up to some location.
    let all = mutations.iter().copied().enumerate().map(|(at, mutation)| {
        if at % PROGRESS_INTERVAL == 0 {
            eprintln!("{at} of {}: {}", mutations.len(), mutation.location);
        }
        mutation
    });
    let survives = |mutation: &&Mutation| !is_caught(mutation, tests, built, &catches);
    let mut survivors: Vec<&Mutation> = all.par_bridge().filter(survives).collect();
    survivors.sort_by_key(|it| it.number);
    survivors
}

/// Whether a test catches a mutation. Tests that caught nearby mutations run first, then the
/// fastest.
fn is_caught(
    mutation: &Mutation,
    tests: &[Test],
    built: &Built,
    catches: &Mutex<CatchCounts>,
) -> bool {
    let file = mutation.location.split(' ').next().unwrap_or_default();
    let near = [mutation.location.as_str(), file];
    let mut reaching: Vec<&Test> = tests
        .iter()
        .filter(|test| test.reaches.contains(&mutation.number))
        .collect();
    {
        let catches = catches.lock().expect("the lock should not be poisoned");
        let times =
            |at: &str, test: &Test| catches.get(at).and_then(|it| it.get(&test.name)).copied();
        reaching.sort_by(|a, b| a.seconds.total_cmp(&b.seconds));
        reaching.sort_by_key(|test| Reverse(near.map(|at| times(at, test))));
    }
    let (mut remaining, mut spent) = (reaching.as_slice(), 0.0);
    while !remaining.is_empty() && spent < TEST_BUDGET_SECONDS {
        // The first few tests catch most mutations. Larger batches share the cost of starting a
        // process.
        let max_tests = if remaining.len() == reaching.len() {
            4
        } else {
            40
        };
        let (batch, rest) = remaining.split_at(batch(remaining, max_tests));
        remaining = rest;
        let seconds: f64 = batch.iter().map(|test| test.seconds).sum();
        spent += seconds;
        let on = ("MUTANT", &*mutation.number.to_string());
        if let Some(by) = first_failure(built, batch, on, 10.0 + 5.0 * seconds) {
            let mut catches = catches.lock().expect("the lock should not be poisoned");
            for at in near {
                *catches
                    .entry(at.to_owned())
                    .or_default()
                    .entry(by.clone())
                    .or_default() += 1;
            }
            return true;
        }
    }
    let tried = reaching.len() - remaining.len();
    println!(
        "{} (line {}, MUTANT={}, {tried} of {} tests)",
        mutation.name,
        mutation.line,
        mutation.number,
        reaching.len()
    );
    false
}

/// Returns how many of the first tests run as one batch, which uses one binary and takes a few
/// seconds.
fn batch(tests: &[&Test], max_tests: usize) -> usize {
    let mut seconds = 0.0;
    let together = tests.iter().take(max_tests).take_while(|test| {
        let fits = seconds < 4.0 && test.binary == tests[0].binary;
        seconds += test.seconds;
        fits
    });
    together.count()
}
