//! Pool of control planes. While tests wait on one cluster, tests on another can use the CPU.

use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::{Arc, Condvar, Mutex, PoisonError};

use crate::harness::{Binaries, TestCluster, lock};

/// Pool size unless `FIREBREAK_CLUSTERS` is set. More control planes would saturate a host with two
/// CPUs.
const DEFAULT_SIZE: usize = 2;

/// Returns the pool size for a number of tests.
pub(crate) fn size(tests: usize) -> usize {
    let limit = std::env::var("FIREBREAK_CLUSTERS").map_or(DEFAULT_SIZE, |limit| {
        limit.parse().expect("FIREBREAK_CLUSTERS should be a number")
    });
    tests.min(limit).max(1)
}

/// Control planes that tests use one after another. Each starts when it is first needed.
pub(crate) struct Pool {
    binaries: Binaries,
    /// An entry for each test that may start now. `None` stands for a cluster that has to start.
    free: Mutex<Vec<Option<&'static TestCluster>>>,
    released: Condvar,
    running: Arc<Mutex<Vec<&'static TestCluster>>>,
}

impl Pool {
    pub(crate) fn new(binaries: Binaries, size: usize) -> Self {
        Self {
            binaries,
            free: Mutex::new(vec![None; size]),
            released: Condvar::new(),
            running: Arc::default(),
        }
    }

    /// Runs a test that has a cluster to itself. A test that fails has not cleaned up, so its
    /// cluster is shut down, and the next test gets a new one.
    pub(crate) fn run(&self, test: impl FnOnce(&'static TestCluster)) {
        let slot = self.take_slot();
        let mut used = None;
        let result = catch_unwind(AssertUnwindSafe(|| {
            test(used.insert(slot.unwrap_or_else(|| self.start())));
        }));
        if let Some(cluster) = used.take_if(|_| result.is_err()) {
            lock(&self.running).retain(|other| !std::ptr::eq(*other, cluster));
            cluster.shutdown(true);
        }
        lock(&self.free).push(used);
        self.released.notify_one();
        if let Err(failure) = result {
            resume_unwind(failure);
        }
    }

    /// Takes a cluster out of the pool for good, for tests that share it.
    pub(crate) fn take(&self) -> &'static TestCluster {
        let slot = self.take_slot();
        lock(&self.free).insert(0, None);
        self.released.notify_one();
        slot.unwrap_or_else(|| self.start())
    }

    /// Shuts down all clusters.
    pub(crate) fn shutdown(&self, keep_logs: bool) {
        for cluster in lock(&self.running).drain(..) {
            cluster.shutdown(keep_logs);
        }
    }

    fn take_slot(&self) -> Option<&'static TestCluster> {
        let free = self.released.wait_while(lock(&self.free), |free| free.is_empty());
        free.unwrap_or_else(PoisonError::into_inner).pop().flatten()
    }

    fn start(&self) -> &'static TestCluster {
        let cluster: &TestCluster = Box::leak(Box::new(TestCluster::start(self.binaries.clone())));
        lock(&self.running).push(cluster);
        let running = Arc::clone(&self.running);
        cluster.on_interrupt(move || lock(&running).iter().for_each(|other| other.shutdown(false)));
        cluster
    }
}
