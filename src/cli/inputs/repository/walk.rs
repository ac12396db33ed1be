//! Finds the files in a repository that may be manifests, without ignored and excluded ones.

use std::cell::RefCell;
use std::collections::{BTreeMap, HashSet};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use anyhow::Context as _;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use ignore::{DirEntry, WalkBuilder};

use super::kustomization;
use super::other_tools::Tool;
use crate::base::source::normalize;
use crate::cli::inputs::files::{DirListing, MANIFEST_EXTENSIONS, has_extension};

/// Patterns in `.gitignore` syntax, and the directory that they are relative to.
#[derive(Debug, Clone)]
pub(crate) struct Excludes {
    base: PathBuf,
    patterns: Gitignore,
}

impl Excludes {
    /// Compiles patterns that are relative to the directory `base`.
    pub(crate) fn new(base: &Path, patterns: &[String]) -> anyhow::Result<Self> {
        let base = normalize(&std::path::absolute(base.join("."))?);
        let mut builder = GitignoreBuilder::new(".");
        for pattern in patterns {
            // Shells complete directories as `./name/` or as absolute paths.
            let anchored = pattern.strip_prefix("./").map(Path::new);
            let anchored = anchored.or_else(|| Path::new(pattern).strip_prefix(&base).ok());
            let line = anchored.map_or_else(|| pattern.clone(), |it| format!("/{}", it.display()));
            let added = builder.add_line(None, &line);
            added.with_context(|| format!("invalid exclude pattern {pattern:?}"))?;
        }
        let patterns = builder.build()?;
        Ok(Self { base, patterns })
    }

    /// Whether a path is excluded. One outside the base directory is taken relative to `root`.
    pub(crate) fn matches(&self, path: &Path, root: &Path, is_dir: bool) -> bool {
        let relative = path.strip_prefix(&self.base).or_else(|_| path.strip_prefix(root));
        relative.is_ok_and(|it| self.patterns.matched_path_or_any_parents(it, is_dir).is_ignore())
    }
}

/// The `.sourceignore` files, with which Flux leaves files out of a repository.
pub(super) struct SourceIgnore {
    root: PathBuf,
    by_directory: RefCell<BTreeMap<PathBuf, Gitignore>>,
    /// The `spec.ignore` of the GitRepository, which overrules the files.
    of_source: Gitignore,
}

impl SourceIgnore {
    pub(super) fn in_repository(root: &Path) -> Self {
        Self {
            root: root.to_owned(),
            by_directory: RefCell::default(),
            of_source: Gitignore::empty(),
        }
    }

    pub(super) fn with_patterns(self, patterns: &str) -> Self {
        let mut builder = GitignoreBuilder::new(&self.root);
        for line in patterns.lines() {
            // Flux takes an invalid pattern to match nothing.
            drop(builder.add_line(None, line));
        }
        Self { of_source: builder.build().unwrap_or_else(|_| Gitignore::empty()), ..self }
    }

    /// Takes a canonical path. The nearest file that has a rule for it decides.
    pub(super) fn matches(&self, file: &Path) -> bool {
        if file.starts_with(&self.root) {
            let rule = self.of_source.matched_path_or_any_parents(file, false);
            if !rule.is_none() {
                return rule.is_ignore();
            }
        }

        let mut read = self.by_directory.borrow_mut();
        let mut directories =
            file.ancestors().skip(1).take_while(|dir| dir.starts_with(&self.root));
        let decision = directories.find_map(|dir| {
            let rules = read
                .entry(dir.to_owned())
                .or_insert_with(|| Gitignore::new(dir.join(".sourceignore")).0);
            let rule = rules.matched_path_or_any_parents(file, false);
            (!rule.is_none()).then(|| rule.is_ignore())
        });
        decision == Some(true)
    }
}

/// Decides which paths of a directory are read.
#[derive(Debug, Clone)]
pub(crate) struct PathFilter {
    pub(crate) working_dir: PathBuf,
    pub(crate) excludes: Vec<Excludes>,
    /// Canonical paths of the world, which is not judged.
    pub(crate) world: Vec<PathBuf>,
    pub(crate) use_gitignore: bool,
}

impl PathFilter {
    /// Returns a filter that leaves out nothing.
    pub(super) fn everything() -> Self {
        let working_dir = PathBuf::new();
        Self { working_dir, excludes: Vec::new(), world: Vec::new(), use_gitignore: false }
    }

    /// Returns a filter that leaves out only what Git ignores.
    pub(crate) fn without_excludes() -> Self {
        Self { use_gitignore: true, ..Self::everything() }
    }

    /// Whether a path that was found from the directory `root` is excluded or part of the world.
    pub(crate) fn rejects(&self, path: &Path, root: &Path, is_dir: bool) -> bool {
        let absolute = |path: &Path| normalize(&self.working_dir.join(path));
        let is_excluded = !self.excludes.is_empty() && {
            let path = absolute(path);
            let root = absolute(root);
            self.excludes.iter().any(|it| it.matches(&path, &root, is_dir))
        };
        is_excluded || ((is_dir || self.may_be_world_file(path)) && self.is_in_world(path))
    }

    /// Whether a path is part of the world.
    pub(crate) fn is_in_world(&self, path: &Path) -> bool {
        let is_inside = |path: PathBuf| self.world.iter().any(|it| path.starts_with(it));
        !self.world.is_empty() && path.canonicalize().is_ok_and(is_inside)
    }

    /// Saves resolving the path of every file in a directory that is not part of the world.
    fn may_be_world_file(&self, path: &Path) -> bool {
        let has_same_name = self.world.iter().any(|it| it.file_name() == path.file_name());
        has_same_name || (!self.world.is_empty() && path.is_symlink())
    }

    /// Lists the manifests and kustomizations below `root`, following symlinks. Each directory is
    /// visited once. Hidden files and directories are skipped.
    pub(crate) fn walk(&self, root: &Path) -> DirListing {
        self.list(root, true)
    }

    /// Like [`Self::walk`], with the hidden files, which Flux and Argo CD deploy too.
    pub(super) fn walk_with_hidden(&self, root: &Path) -> DirListing {
        self.list(root, false)
    }

    fn list(&self, root: &Path, skips_hidden: bool) -> DirListing {
        let in_repository = super::kustomization::git_root(root).is_some();
        let visited = Mutex::new(Visited::starting_at(root));
        let filter = self.clone();
        let start = root.to_owned();
        let is_wanted = move |entry: &DirEntry| {
            let path = entry.path();
            let is_dir = entry.file_type().is_some_and(|it| it.is_dir());
            let is_new = || visited.lock().map_or(true, |mut visited| visited.insert(entry));
            (is_dir || is_candidate(path))
                && !path.ends_with(".git")
                && !path.ends_with(".github")
                && !filter.rejects(path, &start, is_dir)
                && (!is_dir || is_new())
        };
        // A user's global rules do not apply, so that a commit gives the same result everywhere.
        let walk = WalkBuilder::new(root)
            .standard_filters(false)
            .hidden(skips_hidden)
            .git_ignore(self.use_gitignore)
            .parents(self.use_gitignore && in_repository)
            .require_git(in_repository)
            .follow_links(true)
            .sort_by_file_path(|a, b| a.as_os_str().cmp(b.as_os_str()))
            .filter_entry(is_wanted)
            .build();
        let mut listing = DirListing::default();
        for entry in walk {
            match entry {
                Ok(entry) if entry.file_type().is_some_and(|it| it.is_file()) => {
                    listing.files.push(entry.into_path());
                }
                Ok(_) => {}
                Err(error) => listing.failures.extend(self.failure(error, root)),
            }
        }
        listing
    }

    /// Returns an error that may hide manifests. Symlink loops and invalid ignore rules hide none.
    fn failure(&self, error: ignore::Error, root: &Path) -> Option<(PathBuf, io::Error)> {
        let ignore::Error::WithPath { path, err } = error else {
            return None;
        };
        let is_dir = path.is_dir();
        let matters = (is_dir || is_candidate(&path)) && !self.rejects(&path, root, is_dir);
        Some((path, err.into_io_error()?)).filter(|_| matters)
    }
}

/// The directories that a walk has entered.
struct Visited {
    canonical: HashSet<PathBuf>,
    /// The canonical paths from the root to the latest one. Resolving each would take a system call for every name in it.
    ancestors: Vec<PathBuf>,
}

impl Visited {
    fn starting_at(root: &Path) -> Self {
        let root = root.canonicalize().unwrap_or_default();
        Self { canonical: HashSet::from([root.clone()]), ancestors: vec![root] }
    }

    /// Takes the directories in the order of the walk. Returns whether this one is new.
    fn insert(&mut self, dir: &DirEntry) -> bool {
        self.ancestors.truncate(dir.depth());
        let path = match self.ancestors.last() {
            Some(parent) if !dir.path_is_symlink() => parent.join(dir.file_name()),
            Some(_) | None => dir.path().canonicalize().unwrap_or_else(|_| dir.path().to_owned()),
        };
        self.ancestors.push(path.clone());
        self.canonical.insert(path)
    }
}

fn is_candidate(path: &Path) -> bool {
    has_extension(path, MANIFEST_EXTENSIONS)
        || kustomization::has_reserved_name(path)
        || Tool::of_name(path).is_some()
}
