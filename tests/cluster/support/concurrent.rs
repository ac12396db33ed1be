//! Tests that go on at the same time: most of what a run takes is waiting. They share guards, and each has pods of
//! its own.

use std::collections::BTreeMap;
use std::panic::resume_unwind;
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};

use crate::harness::{Bed, lock};
use crate::support::guarded::PLACE;
use crate::support::runs::Runs;

/// One of them: its name, and how it is done.
pub(crate) type Shared = (&'static str, fn(&Runs<'_>));

/// How many guards they share.
const GUARDS: usize = 2;

/// Those that are wanted.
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

    /// Waits until one of them is over, and fails as it did. The first that is waited for has all of them begin;
    /// what they share ends with the last.
    pub(crate) fn wait(&self, name: &str, bed: &'static Bed) {
        let mut begun = lock(&self.begun);
        let begun = begun.get_or_insert_with(|| self.begin(bed));
        let test = begun.remove(name).expect("it was begun");
        if let Err(failure) = test.join() {
            resume_unwind(failure);
        }
    }

    fn begin(&self, bed: &'static Bed) -> BTreeMap<&'static str, JoinHandle<()>> {
        let runs = Arc::new(Runs::start(bed, GUARDS, Some(PLACE)));
        let begin = |(name, test): &Shared| {
            let (runs, test) = (Arc::clone(&runs), *test);
            let thread = thread::Builder::new().name((*name).to_owned());
            (*name, thread.spawn(move || test(&runs)).expect("a thread"))
        };
        self.wanted.iter().map(begin).collect()
    }
}
