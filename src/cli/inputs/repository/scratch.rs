//! A temporary directory, in which a deployer's changes are made without touching the repository.

use std::fs::{self, DirBuilder};
use std::io;
use std::os::unix::fs::{DirBuilderExt as _, symlink};
use std::path::{Path, PathBuf};

use super::deployers::Source;

/// The start of the name of each temporary directory.
pub(super) const PREFIX: &str = "firebreak-";

/// Removed when dropped.
pub(super) struct Scratch(PathBuf);

impl Scratch {
    pub(super) fn new() -> io::Result<Self> {
        let path = std::env::temp_dir().join(format!("{PREFIX}{:x}", fastrand::u64(..)));
        DirBuilder::new().mode(0o700).create(&path)?;
        path.canonicalize().map(Self)
    }

    pub(super) fn write(&self, name: &str, text: &str) -> io::Result<PathBuf> {
        let file = self.0.join(name);
        fs::write(&file, text)?;
        Ok(file)
    }

    /// Returns the directory that stands for the root of the repository.
    pub(super) fn root(&self) -> PathBuf {
        self.0.join("repository")
    }

    /// Mirrors a repository with symbolic links, except that one file in the source's directory gets
    /// a new text. Returns the path of that file.
    pub(super) fn mirror(&self, source: &Source, name: &Path, text: &str) -> io::Result<PathBuf> {
        let relative = source.dir.strip_prefix(&source.root).map_err(io::Error::other)?;
        let mut original = source.root.clone();
        let mut copy = self.root();
        for step in &relative.join(name) {
            fs::create_dir(&copy)?;
            for entry in fs::read_dir(&original)? {
                let entry = entry?;
                if entry.file_name() != step {
                    symlink(entry.path(), copy.join(entry.file_name()))?;
                }
            }
            original.push(step);
            copy.push(step);
        }
        fs::write(&copy, text)?;
        Ok(copy)
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        // What is left behind does not change the result.
        let _ = fs::remove_dir_all(&self.0);
    }
}
