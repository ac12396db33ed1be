//! What was refused to runs: for good, so that it is not asked for again until their time is over, or the last time that it
//! was tried, so that they can say why.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// Why something was refused, by the uid of the run that asked for it. Whoever leads next asks once more.
#[derive(Default)]
pub(super) struct Refusals(Mutex<BTreeMap<String, String>>);

impl Refusals {
    pub(super) fn note(&self, uid: &str, why: String) {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.insert(uid.to_owned(), why);
    }

    pub(super) fn of(&self, uid: &str) -> Option<String> {
        let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.get(uid).cloned()
    }

    pub(super) fn forget(&self, uid: &str) {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.remove(uid);
    }
}
