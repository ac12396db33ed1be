//! Hands the attempts of a run's probes to the controller, which charts them.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};

use crate::run::series::Attempt;

/// Number of attempts that are retained until the controller takes them.
const MAX_LOGGED_ATTEMPTS: usize = 4_096;

/// The latest attempts of the probes of one run.
#[derive(Clone, Default)]
pub(super) struct AttemptLog(Arc<Mutex<VecDeque<Attempt>>>);

impl AttemptLog {
    pub(super) fn push(&self, attempt: Attempt) {
        let mut log = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if log.len() >= MAX_LOGGED_ATTEMPTS {
            log.pop_front();
        }
        log.push_back(attempt);
    }

    pub(super) fn take(&self) -> VecDeque<Attempt> {
        std::mem::take(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}
