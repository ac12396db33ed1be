//! Switches each change on, and runs the tests that reach it until one fails.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::sync::Mutex;

use rayon::prelude::*;

use crate::build::Built;
use crate::change::Mutation;
use crate::tests::{Test, noticed};

/// How long tests may take for one change, in seconds; so much has noticed nearly all that any test notices.
const PATIENCE: f64 = 60.0;

/// After how many changes it is told how far it has come.
const TOLD_EVERY: usize = 100;

/// How often each test has noticed a change of a function or of a file.
type Noticed = HashMap<String, HashMap<String, usize>>;

/// The changes that no test notices; each is named as soon as that is known.
pub(crate) fn unnoticed<'m>(
    mutations: &[&'m Mutation],
    tests: &[Test],
    built: &Built,
) -> Vec<&'m Mutation> {
    let before = Mutex::new(Noticed::new());
    eprintln!("{} changes are switched on in turn", mutations.len());
    // In their order, so that a run that is interrupted has told of everything up to a place.
    let all = mutations.iter().copied().enumerate().map(|(at, mutation)| {
        if at % TOLD_EVERY == 0 {
            eprintln!("{at} of {}: {}", mutations.len(), mutation.place);
        }
        mutation
    });
    let is_unnoticed = |mutation: &&Mutation| !hunt(mutation, tests, built, &before);
    let mut unnoticed: Vec<&Mutation> = all.par_bridge().filter(is_unnoticed).collect();
    unnoticed.sort_by_key(|it| it.number);
    unnoticed
}

/// Whether a test notices a change. Those that noticed others near it come first, then the quickest.
fn hunt(mutation: &Mutation, tests: &[Test], built: &Built, before: &Mutex<Noticed>) -> bool {
    let file = mutation.place.split(' ').next().unwrap_or_default();
    let near = [mutation.place.as_str(), file];
    let mut reaching: Vec<&Test> = tests
        .iter()
        .filter(|test| test.reaches.contains(&mutation.number))
        .collect();
    {
        let before = before.lock().expect("nobody panics with it");
        let times =
            |at: &str, test: &Test| before.get(at).and_then(|it| it.get(&test.name)).copied();
        reaching.sort_by(|a, b| a.seconds.total_cmp(&b.seconds));
        reaching.sort_by_key(|test| Reverse(near.map(|at| times(at, test))));
    }
    let (mut left, mut spent) = (reaching.as_slice(), 0.0);
    while !left.is_empty() && spent < PATIENCE {
        // The first few notice most; the others share the time that it takes to start a program.
        let most = if left.len() == reaching.len() { 4 } else { 40 };
        let (batch, rest) = left.split_at(batch(left, most));
        left = rest;
        let seconds: f64 = batch.iter().map(|test| test.seconds).sum();
        spent += seconds;
        let on = ("MUTANT", &*mutation.number.to_string());
        if let Some(by) = noticed(built, batch, on, 10.0 + 5.0 * seconds) {
            let mut before = before.lock().expect("nobody panics with it");
            for at in near {
                *before
                    .entry(at.to_owned())
                    .or_default()
                    .entry(by.clone())
                    .or_default() += 1;
            }
            return true;
        }
    }
    let tried = reaching.len() - left.len();
    println!(
        "{} (line {}, MUTANT={}, {tried} of {} tests)",
        mutation.name,
        mutation.line,
        mutation.number,
        reaching.len()
    );
    false
}

/// How many of the first tests run together: of one program, and for a few seconds.
fn batch(tests: &[&Test], most: usize) -> usize {
    let mut seconds = 0.0;
    let together = tests.iter().take(most).take_while(|test| {
        let fits = seconds < 4.0 && test.program == tests[0].program;
        seconds += test.seconds;
        fits
    });
    together.count()
}
