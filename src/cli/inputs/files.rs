//! Expands path arguments into files and reads them.

use std::collections::BTreeSet;
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// Maximum size of a file in bytes.
const LARGEST_FILE: u64 = 256 << 20;

/// File extensions of manifests.
pub const MANIFESTS: &[&str] = &["yaml", "yml", "json"];

/// Result of walking a directory.
#[derive(Debug, Default)]
pub struct Found {
    /// Files, sorted by path.
    pub files: Vec<PathBuf>,
    /// Directories that could not be read and symlinks that could not be followed.
    pub failures: Vec<(PathBuf, io::Error)>,
}

/// Finds the manifests in a directory, recursively and following symlinks. Each directory is
/// visited once. Hidden files and directories are skipped.
#[must_use]
pub fn below(directory: &Path) -> Found {
    with_endings(directory, MANIFESTS)
}

/// Expands path arguments in order. A file is returned as is, and a directory is searched for files
/// with these extensions.
///
/// # Errors
/// Fails if a directory cannot be read.
pub fn given(paths: &[String], endings: &[&str]) -> anyhow::Result<Vec<PathBuf>> {
    let mut all = Vec::new();
    for path in paths.iter().map(Path::new) {
        if !path.is_dir() {
            all.push(path.to_owned());
            continue;
        }
        let found = with_endings(path, endings);
        if let Some((path, error)) = found.failures.first() {
            anyhow::bail!("{}: {error}", path.display());
        }
        all.extend(found.files);
    }
    Ok(all)
}

/// Finds the files with these extensions in a directory, recursively and following symlinks. Each
/// directory is visited once. Hidden files and directories are skipped.
#[must_use]
pub fn with_endings(directory: &Path, endings: &[&str]) -> Found {
    let mut found = Found::default();
    let mut seen = BTreeSet::new();
    let mut waiting = vec![directory.to_owned()];
    while let Some(next) = waiting.pop() {
        match children(&next, &mut seen) {
            Err(error) => found.failures.push((next, error)),
            Ok(children) => {
                for child in children {
                    sort_in((child, endings), &mut found, &mut waiting);
                }
            }
        }
    }
    found.files.sort();
    found
}

/// Returns the entries of a directory, or none if it was already visited under any path.
fn children(directory: &Path, seen: &mut BTreeSet<PathBuf>) -> io::Result<Vec<PathBuf>> {
    if !seen.insert(directory.canonicalize()?) {
        return Ok(Vec::new());
    }
    let mut children = Vec::new();
    for entry in fs::read_dir(directory)? {
        let entry = entry?;
        if !entry.file_name().as_encoded_bytes().starts_with(b".") {
            children.push(entry.path());
        }
    }
    // The order determines the path under which a directory with several paths is visited.
    children.sort_by(|a, b| b.cmp(a));
    Ok(children)
}

fn sort_in((child, endings): (PathBuf, &[&str]), found: &mut Found, waiting: &mut Vec<PathBuf>) {
    let wanted = ends_with(&child, endings);
    match fs::metadata(&child) {
        Ok(metadata) if metadata.is_dir() => waiting.push(child),
        Ok(metadata) if metadata.is_file() && wanted => found.files.push(child),
        Err(error) if wanted => found.failures.push((child, error)),
        // Ignore broken symlinks that do not have one of the extensions.
        Ok(_) | Err(_) => {}
    }
}

/// Whether a path has one of these extensions.
#[must_use]
pub fn ends_with(path: &Path, endings: &[&str]) -> bool {
    let ending = path.extension().and_then(|ending| ending.to_str());
    ending.is_some_and(|ending| endings.contains(&ending))
}

/// Reads a file as text.
///
/// # Errors
/// Fails if the file cannot be read, is too large or is not valid UTF-8.
pub fn text(path: &Path) -> Result<String, String> {
    let file = fs::File::open(path).map_err(|error| error.to_string())?;
    text_of(file)
}

/// Reads a stream as text.
///
/// # Errors
/// Fails if the stream cannot be read, is too large or is not valid UTF-8.
pub fn text_of(stream: impl Read) -> Result<String, String> {
    let mut bytes = Vec::new();
    let mut bounded = stream.take(LARGEST_FILE + 1);
    let length = bounded.read_to_end(&mut bytes);
    let length = length.map_err(|error| error.to_string())?;
    if u64::try_from(length).map_or(true, |length| length > LARGEST_FILE) {
        let largest = LARGEST_FILE >> 20;
        return Err(format!("input exceeds the size limit of {largest} MiB"));
    }
    String::from_utf8(bytes).map_err(|error| {
        let valid = error
            .as_bytes()
            .iter()
            .take(error.utf8_error().valid_up_to());
        let line = valid.filter(|byte| **byte == b'\n').count() + 1;
        format!("line {line} is not valid UTF-8")
    })
}
