//! The dependencies of a Helm chart that `helm dependency build` has put into its `charts` directory.

use std::fs;
use std::io;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::deployers::items;
use super::releases::read_values;

/// Returns the archive or the directory of a dependency, if the chart in `dir` has it in that version.
pub(super) fn find(dir: &Path, name: &str, version: &str) -> Option<PathBuf> {
    let charts = dir.join("charts");
    if charts.join(name).is_dir() {
        return Some(charts.join(name));
    }

    let version = version.trim_start_matches('v');
    let is_range =
        version.split('.').count() < 3 || version.contains(['x', '*', ' ', '^', '~', '<', '>']);
    let is_its_archive = |file: &str| {
        let rest = file.strip_prefix(name).and_then(|rest| rest.strip_prefix('-'));
        let Some(found) = rest.and_then(|rest| rest.strip_suffix(".tgz")) else { return false };
        let found = found.trim_start_matches('v');
        found == version || is_range && found.starts_with(|first: char| first.is_ascii_digit())
    };
    let mut entries = fs::read_dir(&charts).ok()?.flatten();
    entries
        .find(|entry| is_its_archive(&entry.file_name().to_string_lossy()))
        .map(|entry| entry.path())
}

/// Returns the dependencies of the chart in `dir`, each in the version that its lock file names.
pub(super) fn locked(dir: &Path) -> Vec<Value> {
    let chart = read_values(&dir.join("Chart.yaml")).unwrap_or_default();
    let lock = read_values(&dir.join("Chart.lock")).unwrap_or_default();

    let mut all: Vec<Value> = items(&chart["dependencies"]).cloned().collect();
    for dependency in all.iter_mut().filter(|dependency| dependency.is_object()) {
        // A lock file that is out of date must not hide a new exact version.
        let is_exact = text(dependency, "version")
            .starts_with(|first: char| first.is_ascii_digit())
            && !text(dependency, "version").contains(['x', '*', ' ']);
        let entry = items(&lock["dependencies"]).find(|entry| entry["name"] == dependency["name"]);
        if !is_exact && let Some(entry) = entry {
            dependency["version"] = entry["version"].clone();
        }
    }
    all
}

pub(super) fn text<'v>(dependency: &'v Value, field: &str) -> &'v str {
    dependency[field].as_str().unwrap_or_default()
}

/// Gives the `copy` of a chart at another revision the dependencies of the `original` that it names too. Git usually
/// ignores them, so the revision has none.
pub(super) fn share(original: &Path, copy: &Path) -> io::Result<()> {
    let of_original = locked(original);

    for dependency in locked(copy) {
        let [name, version] = ["name", "version"].map(|field| text(&dependency, field));
        if name.contains('/') || find(copy, name, version).is_some() {
            continue;
        }
        let Some(built) = find(original, name, version) else { continue };

        let (target, link) = match text(&dependency, "repository").strip_prefix("file://") {
            // The archive was made of files that the change may have edited.
            Some(path) => (copy.join(path), copy.join("charts").join(name)),
            None if built.is_file() || of_original.contains(&dependency) => {
                let link = copy.join("charts").join(built.file_name().unwrap_or_default());
                (built, link)
            }
            None => continue,
        };
        if target.exists() {
            fs::create_dir_all(copy.join("charts"))?;
            symlink(target, link)?;
        }
    }
    Ok(())
}
