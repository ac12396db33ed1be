//! Finds the files that a kustomization uses as patches, which are no objects of their own.

use std::path::{Path, PathBuf};

use super::kustomization::{self, Kustomization, directory};
use super::{Scan, identity};
use crate::base::source::normalize;

impl Scan<'_> {
    pub(super) fn is_patch(&mut self, file: &Path) -> bool {
        self.find_enclosing_patches(directory(file));
        !self.patches.is_empty() && self.patches.contains_key(&identity(file))
    }

    /// Records the patches of the kustomizations in `dir` and above it in its repository.
    pub(super) fn find_enclosing_patches(&mut self, dir: &Path) {
        for dir in dir.ancestors().map(Path::to_owned).chain(parents_of_working_dir(dir)) {
            if !self.searched.insert(dir.clone()) {
                break;
            }
            if let Some(file) = kustomization::find_in(&dir) {
                self.record_patches(&Kustomization::read(&file));
            }
            if dir.join(".git").exists() {
                break;
            }
        }
    }

    pub(super) fn record_patches(&mut self, kustomization: &Kustomization) {
        let patches = kustomization.patches.iter();
        self.patches.extend(patches.map(|patch| (identity(patch), kustomization.file.clone())));
    }
}

/// Returns the parents of the working directory as relative paths, if `dir` is below it.
fn parents_of_working_dir(dir: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    let is_below = dir.is_relative() && !normalize(dir).starts_with("..");
    let working_dir = std::env::current_dir().ok().filter(|_| is_below);
    let depth = working_dir.map_or(0, |it| it.components().count());
    (1..depth).map(|levels| PathBuf::from("../".repeat(levels)))
}
