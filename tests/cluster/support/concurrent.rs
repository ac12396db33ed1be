//! Tests that run concurrently, because an experiment run mostly waits. They share the guard
//! replicas, and each has its own pods.

use std::collections::BTreeMap;
use std::panic::resume_unwind;
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};

use crate::harness::{TestCluster, lock};
use crate::support::guarded::GUARDED_NAMESPACE;
use crate::support::pool::Pool;
use crate::support::runs::RunFixture;

/// Name and function of a concurrent test.
pub(crate) type ConcurrentTest = (&'static str, fn(&RunFixture<'_>));

/// Number of guard replicas that the tests share.
const REPLICAS: usize = 2;

/// The selected concurrent tests and their threads.
pub(crate) struct ConcurrentTests {
    selected: Vec<ConcurrentTest>,
    threads: Mutex<Option<BTreeMap<&'static str, JoinHandle<()>>>>,
}

impl ConcurrentTests {
    pub(crate) fn new(selected: Vec<ConcurrentTest>) -> Self {
        Self { selected, threads: Mutex::default() }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.selected.is_empty()
    }

    /// Waits for one test and propagates its panic. The first call starts all tests. Their shared
    /// fixture is dropped when the last one ends.
    pub(crate) fn wait(&self, name: &str, pool: &Pool) {
        let test = lock(&self.threads)
            .get_or_insert_with(|| self.spawn_all(pool.take()))
            .remove(name)
            .expect("the test should have been started");
        if let Err(failure) = test.join() {
            resume_unwind(failure);
        }
    }

    fn spawn_all(&self, cluster: &'static TestCluster) -> BTreeMap<&'static str, JoinHandle<()>> {
        let runs = Arc::new(RunFixture::start(cluster, REPLICAS, Some(GUARDED_NAMESPACE)));
        let spawn = |(name, test): &ConcurrentTest| {
            let runs = Arc::clone(&runs);
            let test = *test;
            let thread = thread::Builder::new().name((*name).to_owned());
            (*name, thread.spawn(move || test(&runs)).expect("the test thread should spawn"))
        };
        self.selected.iter().map(spawn).collect()
    }
}
