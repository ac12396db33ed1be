//! Finds the manifests that the `exclude` of a project file keeps from being checked.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::base::object::short_list;
use crate::base::source::normalize;
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::project::Project;
use crate::cli::inputs::repository::recognize::looks_like_manifest;
use crate::cli::inputs::repository::walk::{Excludes, PathFilter};

/// The patterns of a project file.
pub(super) struct Exclusions {
    /// The canonical directory that they are relative to.
    pub(super) dir: PathBuf,
    patterns: Excludes,
}

impl Exclusions {
    pub(super) fn new(project: &Project, patterns: &[String]) -> anyhow::Result<Self> {
        let dir = normalize(&std::path::absolute(project.dir.join("."))?).canonicalize()?;
        Ok(Self { patterns: Excludes::new(&dir, patterns)?, dir })
    }

    /// Takes an absolute path.
    pub(super) fn hide(&self, file: &Path) -> bool {
        self.patterns.matches(file, &self.dir, false)
    }

    /// Returns the files of the working tree that the patterns hide, and that can decide what is deployed.
    pub(super) fn hidden_manifests(&self) -> BTreeSet<PathBuf> {
        let files = PathFilter::without_excludes().walk(&self.dir).files.into_iter();
        files.filter(|file| self.hide(file) && is_manifest(file)).collect()
    }

    /// Returns the paths of files as the patterns see them.
    pub(super) fn names<'f>(&self, files: impl IntoIterator<Item = &'f PathBuf>) -> Vec<String> {
        let relative = files.into_iter().map(|file| file.strip_prefix(&self.dir).unwrap_or(file));
        relative.map(|file| file.display().to_string()).collect()
    }
}

/// Whether a file has Kubernetes objects, or is a kustomization or a chart.
pub(super) fn is_manifest(file: &Path) -> bool {
    let name = file.file_stem().unwrap_or_default().to_string_lossy().to_lowercase();
    read_file(file).is_ok_and(|text| {
        looks_like_manifest(&text) || ["kustomization", "chart"].contains(&name.as_str())
    })
}

/// Counts the manifests that a project excludes, if there are any.
pub(super) fn summary(project: &Project) -> anyhow::Result<Option<String>> {
    if project.exclude.is_empty() {
        return Ok(None);
    }
    let exclusions = Exclusions::new(project, &project.exclude)?;
    let hidden = exclusions.hidden_manifests();
    if hidden.is_empty() {
        return Ok(None);
    }
    Ok(Some(format!(
        "excluded by the project file, and so not checked ({}): {}",
        hidden.len(),
        short_list(exclusions.names(&hidden))
    )))
}
