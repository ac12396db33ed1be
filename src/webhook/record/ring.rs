//! The folder of recorded reviews: a file each, written whole or not at all, the oldest removed where there is no
//! room for another.

use std::collections::VecDeque;
use std::fs::{self, DirBuilder, OpenOptions};
use std::io::{self, Write as _};
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};

/// How files end that are whole, and those that are being written.
const WHOLE: &str = "json";
const BEGUN: &str = "part";

/// The files of a folder.
pub(super) struct Ring {
    folder: PathBuf,
    most: u64,
    /// Those that are there, oldest first, with their bytes; not known before the first is written, and after
    /// anything went wrong.
    files: Option<VecDeque<(PathBuf, u64)>>,
}

impl Ring {
    /// The files of this folder, with so many bytes at most.
    pub(super) fn new(folder: PathBuf, most: u64) -> Self {
        Self {
            folder,
            most,
            files: None,
        }
    }

    /// Writes a file of this name, which sorts behind those before it. Whoever is killed meanwhile leaves no half
    /// of it.
    ///
    /// # Errors
    /// When it cannot be written, or is larger than all may be together.
    pub(super) fn put(&mut self, name: &str, text: &str) -> io::Result<()> {
        let bytes = text.len() as u64;
        if bytes > self.most {
            let most = self.most;
            let why = format!("{bytes} bytes for one review, expected {most} or less");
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

    /// What is in the folder, which is made where it is not there. What was begun by one who died is removed.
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

/// Removes a file that may be gone already.
fn removed(path: &Path) -> io::Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        Ok(()) | Err(_) => Ok(()),
    }
}

/// Writes a file under another name first.
fn write(path: &Path, text: &str) -> io::Result<()> {
    let begun = path.with_extension(BEGUN);
    let mut how = OpenOptions::new();
    let how = how.write(true).create(true).truncate(true).mode(0o600);
    let written = how
        .open(&begun)
        .and_then(|mut file| file.write_all(text.as_bytes()));
    let written = written.and_then(|()| fs::rename(&begun, path));
    if written.is_err() {
        // Where there is no room, half a file takes what there is.
        let _ = fs::remove_file(&begun);
    }
    written
}
