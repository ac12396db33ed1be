//! Pool of control planes. While tests wait on one cluster, tests on another can use the CPU.

use std::ops::Deref;
use std::sync::{Condvar, Mutex, OnceLock};
use std::thread;

use crate::harness::{Bed, Programs, lock};

/// Pool size unless `FIREBREAK_BEDS` is set. More control planes would saturate a host with two
/// CPUs.
const USUAL: usize = 2;

static BEDS: OnceLock<Vec<Bed>> = OnceLock::new();

/// Clusters that no test is using.
static FREE: Mutex<Vec<&'static Bed>> = Mutex::new(Vec::new());
static GIVEN_BACK: Condvar = Condvar::new();

/// Exclusive use of a cluster, which returns to the pool on drop.
pub(crate) struct Own(&'static Bed);

/// Returns the pool size for a number of tests.
pub(crate) fn wanted(tests: usize) -> usize {
    let most = std::env::var("FIREBREAK_BEDS").ok();
    let most = most.map_or(USUAL, |it| {
        it.parse().expect("FIREBREAK_BEDS should be a number")
    });
    tests.min(most).max(1)
}

/// Starts `count` clusters. They shut down if the test run is interrupted.
pub(crate) fn start(programs: &Programs, count: usize) {
    let start = |number| {
        let programs = programs.clone();
        move || Bed::start(programs, number)
    };
    let starting: Vec<_> = (0..count).map(|it| thread::spawn(start(it))).collect();
    let beds = starting
        .into_iter()
        .map(|it| it.join().expect("the cluster should start"));
    let beds = BEDS.get_or_init(|| beds.collect());
    lock(&FREE).extend(beds);
    beds[0].when_interrupted(|| beds.iter().for_each(|it| it.end(false)));
}

/// Takes a free cluster, and blocks until there is one.
pub(crate) fn take() -> Own {
    let free = GIVEN_BACK.wait_while(lock(&FREE), |free| free.is_empty());
    let mut free = free.unwrap_or_else(std::sync::PoisonError::into_inner);
    Own(free.remove(0))
}

/// Shuts down all clusters.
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
