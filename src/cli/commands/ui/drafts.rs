//! What the user has typed into the editors, so that a reload or Back does not lose it. It stays in memory.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

use super::params::Params;

const MAX_DRAFTS: usize = 64;

/// The form of each editor by the address of its page, newest first.
#[derive(Default)]
pub(super) struct Drafts(Mutex<VecDeque<(String, Params)>>);

impl Drafts {
    pub(super) fn save(&self, address: &str, form: Params) {
        let mut drafts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        drafts.retain(|(other, _)| other != address);
        drafts.push_front((address.to_owned(), form));
        drafts.truncate(MAX_DRAFTS);
    }

    pub(super) fn find(&self, address: &str) -> Option<Params> {
        let drafts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        drafts.iter().find(|(other, _)| other == address).map(|(_, form)| form.clone())
    }
}
