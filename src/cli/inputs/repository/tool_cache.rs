//! The outputs of kustomize and Helm, which the deployers of a repository and both of its revisions share.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use super::unrendered::Problem;

/// Its keys are [fingerprints](super::fingerprint::Fingerprint).
#[derive(Debug, Default)]
pub(super) struct ToolCache(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    outputs: BTreeMap<String, String>,
    /// An error names files, so it holds only for the place at which it occurred.
    problems: BTreeMap<(String, PathBuf), Problem>,
}

impl ToolCache {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn get_or_run(
        &self,
        key: String,
        place: &Path,
        run: impl FnOnce() -> Result<String, Problem>,
    ) -> Result<String, Problem> {
        let located = (key, place.to_owned());
        if let Some(output) = self.state().outputs.get(&located.0) {
            return Ok(output.clone());
        }
        if let Some(problem) = self.state().problems.get(&located) {
            return Err(problem.clone());
        }
        let result = run();
        match &result {
            Ok(output) => drop(self.state().outputs.insert(located.0, output.clone())),
            Err(problem) => drop(self.state().problems.insert(located, problem.clone())),
        }
        result
    }
}
