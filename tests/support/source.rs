//! Reads the project's files.

use std::fs;
use std::path::{Path, PathBuf};

/// A file of the project.
pub(crate) struct ProjectFile {
    /// Path relative to the project root, with `/` as the separator.
    pub(crate) path: String,
    /// Contents, with invalid UTF-8 replaced.
    pub(crate) text: String,
}

impl ProjectFile {
    /// Returns the lines with their numbers.
    pub(crate) fn lines(&self) -> impl Iterator<Item = (usize, &str)> {
        (1..).zip(self.text.lines())
    }
}

/// Returns the project root, for any package of the workspace.
pub(crate) fn root() -> &'static Path {
    let mut dirs = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    dirs.find(|dir| dir.join("Cargo.lock").exists()).expect("the project has a lock file")
}

/// Reads the file at `path`, relative to the project root.
pub(crate) fn source(path: &str) -> ProjectFile {
    let bytes = fs::read(root().join(path)).unwrap_or_else(|e| panic!("{path}: {e}"));
    ProjectFile { path: path.to_owned(), text: String::from_utf8_lossy(&bytes).into_owned() }
}

/// Reads every file under `dir`, sorted by path. Skips `.git` and Cargo's build directories.
pub(crate) fn sources(dir: &str) -> Vec<ProjectFile> {
    let mut files = Vec::new();
    let mut dirs = vec![root().join(dir)];
    while let Some(dir) = dirs.pop() {
        for entry in fs::read_dir(&dir).expect("project directory is readable") {
            let path = entry.expect("directory entry is readable").path();
            // cargo tags `target` only if it creates it, and `make binary` may have done so first.
            let is_build_output =
                path == root().join("target") || path.join("CACHEDIR.TAG").exists();
            if path.ends_with(".git") || is_build_output {
                continue;
            }
            let list = if path.is_dir() { &mut dirs } else { &mut files };
            list.push(path);
        }
    }
    files.sort();
    files.iter().map(|path| source(&from_root(path))).collect()
}

/// Reads every Rust file under `dir`.
pub(crate) fn rust_sources(dir: &str) -> Vec<ProjectFile> {
    let mut files = sources(dir);
    files.retain(|file| Path::new(&file.path).extension() == Some("rs".as_ref()));
    files
}

/// Returns all Markdown documentation pages in the repository.
pub(crate) fn pages() -> Vec<ProjectFile> {
    let top_level = ["README.md", "CHANGELOG.md", ".github/CONTRIBUTING.md", ".github/SECURITY.md"];
    let mut pages: Vec<ProjectFile> =
        ["docs", "policies", "examples"].into_iter().flat_map(sources).collect();
    pages.retain(|page| Path::new(&page.path).extension() == Some("md".as_ref()));
    pages.extend(top_level.map(source));
    pages
}

fn from_root(path: &Path) -> String {
    let relative: PathBuf =
        path.strip_prefix(root()).expect("path is under the project root").into();
    let parts: Vec<_> = relative.iter().map(|part| part.to_string_lossy()).collect();
    parts.join("/")
}
