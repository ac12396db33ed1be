//! Errors remembered per run: permanent ones, so that the request is not retried until the run
//! times out, and the latest one, so that the run can report it.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// Error messages by run UID. Held in memory, so the next leader tries once more.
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
