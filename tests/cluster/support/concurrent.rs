//! Tests that run concurrently, because an experiment run mostly waits. They share the guard
//! replicas, and each has its own pods.

use std::collections::BTreeMap;
use std::panic::resume_unwind;
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};

use crate::harness::{Bed, lock};
use crate::support::guarded::PLACE;
use crate::support::runs::Runs;

/// Name and function of a concurrent test.
pub(crate) type Shared = (&'static str, fn(&Runs<'_>));

/// Number of guard replicas that the tests share.
const GUARDS: usize = 2;

/// The selected concurrent tests and their threads.
pub(crate) struct Together {
    wanted: Vec<Shared>,
    begun: Mutex<Option<BTreeMap<&'static str, JoinHandle<()>>>>,
}

impl Together {
    pub(crate) fn new(wanted: Vec<Shared>) -> Self {
        Self {
            wanted,
            begun: Mutex::default(),
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.wanted.is_empty()
    }

    /// Waits for one test and propagates its panic. The first call starts all tests. Their shared
    /// fixture is dropped when the last one ends.
    pub(crate) fn wait(&self, name: &str, bed: &'static Bed) {
        let mut begun = lock(&self.begun);
        let begun = begun.get_or_insert_with(|| self.begin(bed));
        let test = begun
            .remove(name)
            .expect("the test should have been started");
        if let Err(failure) = test.join() {
            resume_unwind(failure);
        }
    }

    fn begin(&self, bed: &'static Bed) -> BTreeMap<&'static str, JoinHandle<()>> {
        let runs = Arc::new(Runs::start(bed, GUARDS, Some(PLACE)));
        let begin = |(name, test): &Shared| {
            let (runs, test) = (Arc::clone(&runs), *test);
            let thread = thread::Builder::new().name((*name).to_owned());
            (
                *name,
                thread
                    .spawn(move || test(&runs))
                    .expect("the test thread should spawn"),
            )
        };
        self.wanted.iter().map(begin).collect()
    }
}
