//! Errors remembered per run: permanent ones, so that the request is not retried until the run
//! times out, and the latest one, so that the run can report it.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// Error messages by run UID. Held in memory, so the next leader tries once more.
#[derive(Default)]
pub(super) struct RunErrors(Mutex<BTreeMap<String, String>>);

impl RunErrors {
    pub(super) fn record(&self, uid: &str, message: String) {
        let mut errors = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        errors.insert(uid.to_owned(), message);
    }

    pub(super) fn get(&self, uid: &str) -> Option<String> {
        let errors = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        errors.get(uid).cloned()
    }

    pub(super) fn forget(&self, uid: &str) {
        let mut errors = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        errors.remove(uid);
    }
}
