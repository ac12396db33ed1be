//! The control planes of a run: tests that wait on one leave the processor to those on another.

use std::ops::Deref;
use std::sync::{Condvar, Mutex, OnceLock};
use std::thread;

use crate::harness::{Bed, Programs, lock};

/// How many there are, unless `FIREBREAK_BEDS` says otherwise: with more, a machine with two processors would be
/// busy with them alone.
const USUAL: usize = 2;

static BEDS: OnceLock<Vec<Bed>> = OnceLock::new();

/// Those that no test has.
static FREE: Mutex<Vec<&'static Bed>> = Mutex::new(Vec::new());
static GIVEN_BACK: Condvar = Condvar::new();

/// One that a test has for itself.
pub(crate) struct Own(&'static Bed);

/// How many there are to be for so many tests.
pub(crate) fn wanted(tests: usize) -> usize {
    let most = std::env::var("FIREBREAK_BEDS").ok();
    let most = most.map_or(USUAL, |it| it.parse().expect("FIREBREAK_BEDS is a number"));
    tests.min(most).max(1)
}

/// Starts so many. They end when the run is interrupted.
pub(crate) fn start(programs: &Programs, count: usize) {
    let start = |number| {
        let programs = programs.clone();
        move || Bed::start(programs, number)
    };
    let starting: Vec<_> = (0..count).map(|it| thread::spawn(start(it))).collect();
    let beds = starting.into_iter().map(|it| it.join().expect("it starts"));
    let beds = BEDS.get_or_init(|| beds.collect());
    lock(&FREE).extend(beds);
    beds[0].when_interrupted(|| beds.iter().for_each(|it| it.end(false)));
}

/// One that no other test has; waits for it.
pub(crate) fn take() -> Own {
    let free = GIVEN_BACK.wait_while(lock(&FREE), |free| free.is_empty());
    let mut free = free.unwrap_or_else(std::sync::PoisonError::into_inner);
    Own(free.remove(0))
}

/// Ends them all.
pub(crate) fn end(failed: bool) {
    let beds = BEDS.get().into_iter().flatten();
    beds.for_each(|it| it.end(failed));
}

impl Deref for Own {
    type Target = &'static Bed;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl Drop for Own {
    fn drop(&mut self) {
        lock(&FREE).push(self.0);
        GIVEN_BACK.notify_one();
    }
}
