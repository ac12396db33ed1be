//! Expands path arguments into files and reads them.

use std::collections::BTreeSet;
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// Maximum size of a file in bytes.
pub(super) const MAX_FILE_BYTES: u64 = 256 << 20;

/// File extensions of manifests.
pub(crate) const MANIFEST_EXTENSIONS: &[&str] = &["yaml", "yml", "json"];

/// Result of walking a directory.
#[derive(Debug, Default)]
pub(crate) struct DirListing {
    /// Files, sorted by path.
    pub(crate) files: Vec<PathBuf>,
    /// Directories that could not be read and symlinks that could not be followed.
    pub(crate) failures: Vec<(PathBuf, io::Error)>,
}

/// Finds the manifests in a directory, recursively and following symlinks. Each directory is
/// visited once. Hidden files and directories are skipped.
#[must_use]
pub(crate) fn find_manifests(directory: &Path) -> DirListing {
    find_by_extension(directory, MANIFEST_EXTENSIONS)
}

/// Expands path arguments in order. A file is returned as is, and a directory is searched for files
/// with these extensions.
///
/// # Errors
/// Fails if a directory cannot be read.
pub(crate) fn expand_paths(paths: &[String], extensions: &[&str]) -> anyhow::Result<Vec<PathBuf>> {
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
pub(crate) fn find_by_extension(directory: &Path, extensions: &[&str]) -> DirListing {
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
pub(crate) fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    let extension = path.extension().and_then(|extension| extension.to_str());
    extension.is_some_and(|extension| extensions.contains(&extension))
}

/// Turns the bytes of a user's file into text, as kubectl does. They are UTF-8, unless a byte order
/// mark says UTF-16. The mark is not part of the text, and invalid bytes become U+FFFD.
pub(crate) fn decode(bytes: &[u8]) -> String {
    let (text, _encoding, _has_invalid_bytes) = encoding_rs::UTF_8.decode(bytes);
    text.into_owned()
}

/// Fails if writing this text back to its file would lose the bytes that [`decode`] has replaced.
pub(crate) fn ensure_rewritable(text: &str) -> anyhow::Result<()> {
    if let Some(index) = text.lines().position(|line| line.contains(char::REPLACEMENT_CHARACTER)) {
        anyhow::bail!(
            "line {} is not valid UTF-8, so the file cannot be rewritten; save it as UTF-8",
            index + 1
        );
    }
    Ok(())
}

/// Reads a file as text.
///
/// # Errors
/// Fails if the file cannot be read or is too large.
pub(crate) fn read_file(path: &Path) -> Result<String, String> {
    let file = fs::File::open(path).map_err(|error| error.to_string())?;
    let size = file.metadata().ok().filter(fs::Metadata::is_file).map_or(0, |it| it.len());
    if size > MAX_FILE_BYTES {
        return Err(too_large());
    }
    // Stopping at a known size saves the read that finds the end, which counts for thousands of small files.
    let known_end = if size == 0 { u64::MAX } else { size };
    read_bounded(file.take(known_end), usize::try_from(size).unwrap_or_default())
}

/// Reads a stream as text.
pub(super) fn read_stream(stream: impl Read) -> Result<String, String> {
    read_bounded(stream, 0)
}

fn read_bounded(stream: impl Read, expected_size: usize) -> Result<String, String> {
    let mut bytes = Vec::with_capacity(expected_size + 1);
    let mut bounded = stream.take(MAX_FILE_BYTES + 1);
    bounded.read_to_end(&mut bytes).map_err(|error| error.to_string())?;
    if bounded.limit() == 0 {
        return Err(too_large());
    }

    Ok(decode(&bytes))
}

fn too_large() -> String {
    format!("input exceeds the size limit of {} MiB", MAX_FILE_BYTES >> 20)
}
