//! Expands path arguments into files and reads them.

use std::collections::BTreeSet;
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

pub use crate::compat::cli_paths::cli_inputs_files::*;

/// Maximum size of a file in bytes.
const MAX_FILE_BYTES: u64 = 256 << 20;

/// File extensions of manifests.
pub const MANIFEST_EXTENSIONS: &[&str] = &["yaml", "yml", "json"];

/// Result of walking a directory.
#[derive(Debug, Default)]
pub struct DirListing {
    /// Files, sorted by path.
    pub files: Vec<PathBuf>,
    /// Directories that could not be read and symlinks that could not be followed.
    pub failures: Vec<(PathBuf, io::Error)>,
}

/// Finds the manifests in a directory, recursively and following symlinks. Each directory is
/// visited once. Hidden files and directories are skipped.
#[must_use]
pub fn find_manifests(directory: &Path) -> DirListing {
    find_by_extension(directory, MANIFEST_EXTENSIONS)
}

/// Expands path arguments in order. A file is returned as is, and a directory is searched for files
/// with these extensions.
///
/// # Errors
/// Fails if a directory cannot be read.
pub fn expand_paths(paths: &[String], extensions: &[&str]) -> anyhow::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for path in paths.iter().map(Path::new) {
        if !path.is_dir() {
            files.push(path.to_owned());
            continue;
        }
        let listing = find_by_extension(path, extensions);
        if let Some((path, error)) = listing.failures.first() {
            anyhow::bail!("{}: {error}", path.display());
        }
        files.extend(listing.files);
    }
    Ok(files)
}

/// Finds the files with these extensions in a directory, recursively and following symlinks. Each
/// directory is visited once. Hidden files and directories are skipped.
#[must_use]
pub fn find_by_extension(directory: &Path, extensions: &[&str]) -> DirListing {
    let mut listing = DirListing::default();
    let mut visited = BTreeSet::new();
    let mut pending = vec![directory.to_owned()];
    while let Some(next) = pending.pop() {
        match children(&next, &mut visited) {
            Err(error) => listing.failures.push((next, error)),
            Ok(children) => {
                for child in children {
                    classify_entry(child, extensions, &mut listing, &mut pending);
                }
            }
        }
    }
    listing.files.sort();
    listing
}

/// Returns the entries of a directory, or none if it was already visited under any path.
fn children(directory: &Path, visited: &mut BTreeSet<PathBuf>) -> io::Result<Vec<PathBuf>> {
    if !visited.insert(directory.canonicalize()?) {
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

fn classify_entry(
    child: PathBuf,
    extensions: &[&str],
    listing: &mut DirListing,
    pending: &mut Vec<PathBuf>,
) {
    let matches = has_extension(&child, extensions);
    match fs::metadata(&child) {
        Ok(metadata) if metadata.is_dir() => pending.push(child),
        Ok(metadata) if metadata.is_file() && matches => listing.files.push(child),
        Err(error) if matches => listing.failures.push((child, error)),
        // Ignore broken symlinks that do not have one of the extensions.
        Ok(_) | Err(_) => {}
    }
}

/// Whether a path has one of these extensions.
#[must_use]
pub fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    let extension = path.extension().and_then(|extension| extension.to_str());
    extension.is_some_and(|extension| extensions.contains(&extension))
}

/// Reads a file as text.
///
/// # Errors
/// Fails if the file cannot be read, is too large or is not valid UTF-8.
pub fn read_file(path: &Path) -> Result<String, String> {
    let file = fs::File::open(path).map_err(|error| error.to_string())?;
    read_stream(file)
}

/// Reads a stream as text.
///
/// # Errors
/// Fails if the stream cannot be read, is too large or is not valid UTF-8.
pub fn read_stream(stream: impl Read) -> Result<String, String> {
    let mut bytes = Vec::new();
    let mut bounded = stream.take(MAX_FILE_BYTES + 1);
    let length = bounded.read_to_end(&mut bytes);
    let length = length.map_err(|error| error.to_string())?;
    if u64::try_from(length).map_or(true, |length| length > MAX_FILE_BYTES) {
        let max_mib = MAX_FILE_BYTES >> 20;
        return Err(format!("input exceeds the size limit of {max_mib} MiB"));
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
