//! Inputs that were not judged because they could not be read or rendered.

use std::fmt;
use std::path::{Path, PathBuf};

use serde::Serialize;

pub(super) const CORRECT_OR_EXCLUDE: &str = "correct it, or leave it out with --exclude";

/// Why an input was not judged, and what to do about it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct Problem {
    cause: String,
    fix: String,
}

/// An input that was not judged, before it is reported.
#[derive(PartialEq, Eq)]
pub(super) struct NotJudged {
    pub(super) path: PathBuf,
    pub(super) problem: Problem,
    pub(super) has_chaos: bool,
}

/// A file, kustomization or chart that was not judged.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Unrendered {
    pub(crate) file: String,
    #[serde(flatten)]
    pub(crate) problem: Problem,
}

impl Problem {
    pub(super) fn new(cause: impl Into<String>, fix: impl Into<String>) -> Self {
        Self { cause: cause.into(), fix: fix.into() }
    }

    pub(super) fn about(self, subject: impl fmt::Display) -> Self {
        Self { cause: format!("{subject}: {}", self.cause), ..self }
    }

    /// Makes the paths below a directory relative to it.
    pub(super) fn without_prefix(self, dir: &Path) -> Self {
        let prefix = format!("{}/", dir.display());
        Self { cause: self.cause.replace(&prefix, ""), fix: self.fix.replace(&prefix, "") }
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
