//! Size-limited directory of recorded reviews, one file each. Files are written atomically, and the
//! oldest are deleted to make space.

use std::collections::VecDeque;
use std::fs::{self, DirBuilder, OpenOptions};
use std::io::{self, Write as _};
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};

/// Extension of complete files. Files that are still being written have `PARTIAL_EXTENSION`.
const WHOLE: &str = "json";
const BEGUN: &str = "part";

/// A directory with a size limit.
pub(super) struct Ring {
    folder: PathBuf,
    most: u64,
    /// Existing files with their sizes, oldest first. `None` before the first write and after any
    /// error.
    files: Option<VecDeque<(PathBuf, u64)>>,
}

impl Ring {
    /// Creates a ring that holds at most `max_bytes` in `directory`.
    pub(super) fn new(folder: PathBuf, most: u64) -> Self {
        Self {
            folder,
            most,
            files: None,
        }
    }

    /// Writes a file atomically, so that a killed process leaves no partial recording. `name` must
    /// sort after all earlier names.
    ///
    /// # Errors
    /// Fails if the file cannot be written, or is larger than the size limit of the directory.
    pub(super) fn put(&mut self, name: &str, text: &str) -> io::Result<()> {
        let bytes = text.len() as u64;
        if bytes > self.most {
            let most = self.most;
            let why =
                format!("recording of {bytes} bytes exceeds the directory limit of {most} bytes");
            return Err(io::Error::new(io::ErrorKind::FileTooLarge, why));
        }
        let mut files = match self.files.take() {
            Some(files) => files,
            None => self.look()?,
        };
        let mut held: u64 = files.iter().map(|(_, bytes)| bytes).sum();
        while held + bytes > self.most
            && let Some((oldest, bytes)) = files.pop_front()
        {
            removed(&oldest)?;
            held -= bytes;
        }
        let path = self.folder.join(name).with_extension(WHOLE);
        write(&path, text)?;
        files.push_back((path, bytes));
        self.files = Some(files);
        Ok(())
    }

    /// Lists the directory, creating it if necessary. Deletes partial files left by a crashed
    /// process.
    fn look(&self) -> io::Result<VecDeque<(PathBuf, u64)>> {
        DirBuilder::new()
            .recursive(true)
            .mode(0o700)
            .create(&self.folder)?;
        let mut files = Vec::new();
        for entry in fs::read_dir(&self.folder)? {
            let entry = entry?;
            let path = entry.path();
            let ending = path.extension().and_then(|it| it.to_str());
            if ending == Some(BEGUN) {
                removed(&path)?;
            } else if ending == Some(WHOLE) {
                files.push((path, entry.metadata()?.len()));
            }
        }
        files.sort();
        Ok(files.into())
    }
}

/// Deletes a file if it exists.
fn removed(path: &Path) -> io::Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        Ok(()) | Err(_) => Ok(()),
    }
}

/// Writes a temporary file and renames it.
fn write(path: &Path, text: &str) -> io::Result<()> {
    let begun = path.with_extension(BEGUN);
    let mut how = OpenOptions::new();
    let how = how.write(true).create(true).truncate(true).mode(0o600);
    let written = how
        .open(&begun)
        .and_then(|mut file| file.write_all(text.as_bytes()));
    let written = written.and_then(|()| fs::rename(&begun, path));
    if written.is_err() {
        // On a full disk, the partial file would use up the remaining space.
        let _ = fs::remove_file(&begun);
    }
    written
}
