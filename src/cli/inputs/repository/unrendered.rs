//! Inputs that were not judged because they could not be read or rendered.

use std::collections::BTreeSet;
use std::fmt;
use std::path::{Path, PathBuf};

use ignore::{DirEntry, WalkBuilder};
use serde::Serialize;

use super::kustomization::{Kustomization, find_in};
use super::scratch;
use super::tools::ELLIPSIS;
use crate::base::source::normalize;

pub(super) const CORRECT_OR_EXCLUDE: &str = "correct it, or leave it out with --exclude";

/// Why an input was not judged, and what to do about it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct Problem {
    cause: String,
    fix: String,
}

/// What something would have been rendered from.
#[derive(Debug, Clone, Default)]
pub(super) struct Inputs {
    /// Files and directories, which need not exist.
    pub(super) paths: Vec<PathBuf>,
    /// What does not come from those, such as the variables of a deployer. It is spelled alike in every revision.
    pub(super) settings: BTreeSet<String>,
    pub(super) tool: Option<OtherTool>,
}

/// What the text of its inputs shows, if only another tool can render something.
#[derive(Debug, Clone, Copy)]
pub(super) struct OtherTool {
    pub(super) may_hold_database: bool,
}

/// An input that was not judged, before it is reported.
pub(super) struct NotJudged {
    pub(super) path: PathBuf,
    pub(super) problem: Problem,
    pub(super) has_chaos: bool,
    pub(super) inputs: Inputs,
}

/// A file, kustomization or chart that was not judged.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Unrendered {
    pub(crate) file: String,
    #[serde(flatten)]
    pub(crate) problem: Problem,
    #[serde(skip)]
    pub(super) inputs: Inputs,
}

impl Inputs {
    pub(super) fn of(paths: impl IntoIterator<Item = PathBuf>) -> Self {
        Self { paths: paths.into_iter().collect(), ..Self::default() }
    }

    /// Returns those of a kustomization and its bases. Of the directory of a base, only what it lists counts.
    pub(super) fn of_tree(tree: &[Kustomization]) -> Self {
        let mut paths = Vec::new();
        for member in tree {
            paths.push(member.file.clone());
            paths.extend(member.local.iter().filter(|path| find_in(path).is_none()).cloned());
        }
        Self::of(paths)
    }

    /// Whether one of the `changed` files, which have absolute paths, is among them.
    pub(super) fn include_any(&self, changed: &[PathBuf], working_dir: &Path) -> bool {
        let mut places = Vec::new();
        for path in self.paths.iter().map(|path| working_dir.join(path)) {
            places.push(normalize(&path));
            places.extend(path.canonicalize());
            let below = WalkBuilder::new(&path).standard_filters(false).build().flatten();
            let links = below.filter(DirEntry::path_is_symlink);
            places.extend(links.filter_map(|link| link.path().canonicalize().ok()));
        }
        // To Git, a symlink or a submodule above an input is a file.
        let is_at =
            |file: &PathBuf, place: &PathBuf| file.starts_with(place) || place.starts_with(file);
        changed.iter().any(|file| places.iter().any(|place| is_at(file, place)))
    }
}

impl Unrendered {
    pub(crate) fn is_of_other_tool(&self) -> bool {
        self.inputs.tool.is_some()
    }

    /// A broken manifest, kustomization or chart always may.
    pub(crate) fn may_hold_database(&self) -> bool {
        self.inputs.tool.is_none_or(|tool| tool.may_hold_database)
    }
}

impl NotJudged {
    /// Adds it to a list, in which each problem of a file is once.
    pub(super) fn add_to(mut self, all: &mut Vec<Self>) {
        let is_same = |other: &&mut Self| {
            other.path == self.path
                && other.problem == self.problem
                && other.has_chaos == self.has_chaos
        };
        if let Some(known) = all.iter_mut().find(is_same) {
            known.inputs.paths.append(&mut self.inputs.paths);
            known.inputs.settings.append(&mut self.inputs.settings);
        } else {
            all.push(self);
        }
    }
}

impl Problem {
    /// Whether it has the cause of a problem in a temporary copy of the repository.
    pub(super) fn has_cause_of(&self, copy: &Self) -> bool {
        // What is left of a tool's long error depends on the lengths of the paths in it.
        if self.cause.contains(ELLIPSIS) || copy.cause.contains(ELLIPSIS) {
            return self.cause.split(" failed: ").next() == copy.cause.split(" failed: ").next();
        }
        let is_same = |(own, other): (&str, &str)| {
            own == other
                || other.contains(scratch::PREFIX)
                    && own.rsplit('/').next() == other.rsplit('/').next()
        };
        let (own, other) = (self.cause.split(' '), copy.cause.split(' '));
        own.clone().count() == other.clone().count() && own.zip(other).all(is_same)
    }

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
