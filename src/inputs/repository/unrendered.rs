//! Inputs that were not judged because they could not be read or rendered.

use std::fmt;

use serde::Serialize;

pub(super) const CORRECT_OR_EXCLUDE: &str = "correct it, or leave it out with --exclude";

/// Why an input was not judged, and what to do about it.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Problem {
    cause: String,
    fix: &'static str,
}

/// A file, kustomization or chart that was not judged.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Unrendered {
    pub(crate) file: String,
    #[serde(flatten)]
    pub(crate) problem: Problem,
}

impl Problem {
    pub(super) fn new(cause: impl Into<String>, fix: &'static str) -> Self {
        let cause = cause.into();
        Self { cause, fix }
    }

    pub(super) fn remote(url: &str) -> Self {
        Self::new(format!("{url} is remote"), "specify --remote-bases to download it")
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}; {}", self.cause, self.fix)
    }
}
