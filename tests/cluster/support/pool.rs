//! Pool of control planes. While tests wait on one cluster, tests on another can use the CPU.

use std::ops::Deref;
use std::sync::{Condvar, Mutex, OnceLock};
use std::thread;

use crate::harness::{Binaries, TestCluster, lock};

/// Pool size unless `FIREBREAK_CLUSTERS` is set. More control planes would saturate a host with two
/// CPUs.
const DEFAULT_SIZE: usize = 2;

static CLUSTERS: OnceLock<Vec<TestCluster>> = OnceLock::new();

/// Clusters that no test is using.
static FREE: Mutex<Vec<&'static TestCluster>> = Mutex::new(Vec::new());
static RELEASED: Condvar = Condvar::new();

/// Exclusive use of a cluster, which returns to the pool on drop.
pub(crate) struct PooledCluster(&'static TestCluster);

/// Returns the pool size for a number of tests.
pub(crate) fn size(tests: usize) -> usize {
    let limit = std::env::var("FIREBREAK_CLUSTERS").ok();
    let limit =
        limit.map_or(DEFAULT_SIZE, |it| it.parse().expect("FIREBREAK_CLUSTERS should be a number"));
    tests.min(limit).max(1)
}

/// Starts `count` clusters. They shut down if the test run is interrupted.
pub(crate) fn start(binaries: &Binaries, count: usize) {
    let start = |number| {
        let binaries = binaries.clone();
        move || TestCluster::start(binaries, number)
    };
    let starting: Vec<_> = (0..count).map(|it| thread::spawn(start(it))).collect();
    let clusters = starting.into_iter().map(|it| it.join().expect("the cluster should start"));
    let clusters = CLUSTERS.get_or_init(|| clusters.collect());
    lock(&FREE).extend(clusters);
    clusters[0].on_interrupt(|| clusters.iter().for_each(|it| it.shutdown(false)));
}

/// Takes a free cluster, and blocks until there is one.
pub(crate) fn take() -> PooledCluster {
    let free = RELEASED.wait_while(lock(&FREE), |free| free.is_empty());
    let mut free = free.unwrap_or_else(std::sync::PoisonError::into_inner);
    PooledCluster(free.remove(0))
}

/// Shuts down all clusters.
pub(crate) fn shutdown(failed: bool) {
    let clusters = CLUSTERS.get().into_iter().flatten();
    clusters.for_each(|it| it.shutdown(failed));
}

impl Deref for PooledCluster {
    type Target = &'static TestCluster;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl Drop for PooledCluster {
    fn drop(&mut self) {
        lock(&FREE).push(self.0);
        RELEASED.notify_one();
    }
}
