//! Size-limited directory of recorded reviews, one file each. Files are written atomically, and the
//! oldest are deleted to make space.

use std::collections::VecDeque;
use std::fs::{self, DirBuilder, OpenOptions};
use std::io::{self, Write as _};
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};

/// Extension of complete files. Files that are still being written have `PARTIAL_EXTENSION`.
const EXTENSION: &str = "json";
const PARTIAL_EXTENSION: &str = "part";

/// A directory with a size limit.
pub(super) struct FileRing {
    directory: PathBuf,
    max_bytes: u64,
    /// Existing files with their sizes, oldest first. `None` before the first write and after any
    /// error.
    files: Option<VecDeque<(PathBuf, u64)>>,
}

impl FileRing {
    /// Creates a ring that holds at most `max_bytes` in `directory`.
    pub(super) fn new(directory: PathBuf, max_bytes: u64) -> Self {
        Self { directory, max_bytes, files: None }
    }

    /// Writes a file atomically, so that a killed process leaves no partial recording. `name` must
    /// sort after all earlier names.
    ///
    /// # Errors
    /// Fails if the file cannot be written, or is larger than the size limit of the directory.
    pub(super) fn put(&mut self, name: &str, text: &str) -> io::Result<()> {
        let bytes = text.len() as u64;
        if bytes > self.max_bytes {
            let max_bytes = self.max_bytes;
            let message = format!(
                "recording of {bytes} bytes exceeds the directory limit of {max_bytes} bytes"
            );
            return Err(io::Error::new(io::ErrorKind::FileTooLarge, message));
        }
        let mut files = match self.files.take() {
            Some(files) => files,
            None => self.scan()?,
        };
        let mut total: u64 = files.iter().map(|(_, bytes)| bytes).sum();
        while total + bytes > self.max_bytes
            && let Some((oldest, bytes)) = files.pop_front()
        {
            remove_if_exists(&oldest)?;
            total -= bytes;
        }
        let path = self.directory.join(name).with_extension(EXTENSION);
        write_atomically(&path, text)?;
        files.push_back((path, bytes));
        self.files = Some(files);
        Ok(())
    }

    /// Lists the directory, creating it if necessary. Deletes partial files left by a crashed
    /// process.
    fn scan(&self) -> io::Result<VecDeque<(PathBuf, u64)>> {
        DirBuilder::new().recursive(true).mode(0o700).create(&self.directory)?;
        let mut files = Vec::new();
        for entry in fs::read_dir(&self.directory)? {
            let entry = entry?;
            let path = entry.path();
            let extension = path.extension().and_then(|it| it.to_str());
            if extension == Some(PARTIAL_EXTENSION) {
                remove_if_exists(&path)?;
            } else if extension == Some(EXTENSION) {
                files.push((path, entry.metadata()?.len()));
            }
        }
        files.sort();
        Ok(files.into())
    }
}

/// Deletes a file if it exists.
fn remove_if_exists(path: &Path) -> io::Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        Ok(()) | Err(_) => Ok(()),
    }
}

/// Writes a temporary file and renames it.
fn write_atomically(path: &Path, text: &str) -> io::Result<()> {
    let partial = path.with_extension(PARTIAL_EXTENSION);
    let mut options = OpenOptions::new();
    let options = options.write(true).create(true).truncate(true).mode(0o600);
    let result = options.open(&partial).and_then(|mut file| file.write_all(text.as_bytes()));
    let result = result.and_then(|()| fs::rename(&partial, path));
    if result.is_err() {
        // On a full disk, the partial file would use up the remaining space.
        let _ = fs::remove_file(&partial);
    }
    result
}
