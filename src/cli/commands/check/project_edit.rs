//! Reads what a change does to the project file, and which files that hides from later checks.

use std::path::{Path, PathBuf};

use super::exclusions::{Exclusions, is_manifest};
use super::gate::Gate;
use crate::base::source::SourceLocation;
use crate::gate::ProjectEdit;

impl Gate<'_> {
    /// Returns the place for a finding that has no file of its own.
    pub(super) fn project_location(&self) -> SourceLocation {
        let of_base = self.base.project.as_ref().and_then(|project| project.file.as_ref());
        match self.run.project.file.as_ref().or(of_base) {
            Some(file) => SourceLocation { file: file.display().to_string(), line: 1 },
            None => SourceLocation::without_line("."),
        }
    }

    /// Returns `None` if both sides share one project file, as rendered output does.
    pub(super) fn project_edit(&self) -> anyhow::Result<Option<ProjectEdit<'_>>> {
        let checkout = &self.base.checkout;
        let (old, new) = (self.base.project.as_ref(), &self.run.project);
        if checkout.place_of(&new.dir).is_none() && !checkout.is_of_commit() {
            return Ok(None);
        }

        let mut dropped_paths = old.map(|old| old.paths.clone()).unwrap_or_default();
        dropped_paths.retain(|path| {
            Path::new(path).exists()
                && !new.paths.is_empty()
                && checkout.union(&new.paths, std::slice::from_ref(path)) != new.paths
        });

        Ok(Some(ProjectEdit {
            before: old.map(|old| &old.written),
            after: &new.written,
            dropped_paths,
            newly_excluded: self.newly_hidden()?,
            changed_and_excluded: self.hidden_changes()?,
        }))
    }

    /// Returns the exclusions of the base and of the change.
    fn exclusions(&self) -> anyhow::Result<[Exclusions; 2]> {
        let new = &self.run.project;
        let patterns = self.base.project.as_ref().map_or(&[][..], |old| &old.exclude);
        // The change may be the one that repairs a pattern.
        let old = Exclusions::new(new, patterns).or_else(|_| Exclusions::new(new, &[]))?;
        Ok([old, Exclusions::new(new, &new.exclude)?])
    }

    /// Lists the manifests that a new pattern hides, or a pattern that hid none at the base.
    fn newly_hidden(&self) -> anyhow::Result<Vec<String>> {
        let project = &self.run.project;
        if project.exclude.is_empty() {
            return Ok(Vec::new());
        }

        let [old, new] = self.exclusions()?;
        let mut hidden = new.hidden_manifests();
        let changed = self.base.checkout.changed_files()?;
        hidden.extend(changed.iter().filter(|file| new.hide(file) && is_manifest(file)).cloned());
        let was_manifest = |file: &&PathBuf| {
            self.base.checkout.place_of(file).is_some_and(|place| is_manifest(&place))
        };
        let earlier: Vec<&PathBuf> = hidden
            .iter()
            .chain(&changed)
            .filter(|file| old.hide(file))
            .filter(was_manifest)
            .collect();
        let mut in_use = Vec::new();
        for pattern in &project.exclude {
            let own = Exclusions::new(project, std::slice::from_ref(pattern))?;
            if earlier.iter().any(|file| own.hide(file)) {
                in_use.push(own);
            }
        }
        let is_accepted =
            |file: &PathBuf| old.hide(file) && in_use.iter().any(|pattern| pattern.hide(file));
        Ok(new.names(hidden.iter().filter(|file| !is_accepted(file))))
    }

    /// Lists the files that the change both touches and newly excludes.
    fn hidden_changes(&self) -> anyhow::Result<Vec<String>> {
        if self.run.project.exclude.is_empty() {
            return Ok(Vec::new());
        }

        let [old, new] = self.exclusions()?;
        let own_file = self.run.project.file.as_ref().and_then(|file| file.canonicalize().ok());
        let mut hidden = self.base.checkout.changed_files()?;
        hidden.retain(|file| new.hide(file) && !old.hide(file) && Some(file) != own_file.as_ref());
        Ok(new.names(&hidden))
    }
}
