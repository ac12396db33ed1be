//! A temporary directory, in which a deployer's changes are made without touching the repository.

use std::fs::{self, Permissions};
use std::io;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::path::{Path, PathBuf};

use tempfile::TempDir;

use super::deployers::Source;

/// The start of the name of each temporary directory.
pub(super) const PREFIX: &str = "firebreak-";

/// Removed when dropped.
pub(super) struct Scratch(TempDir);

impl Scratch {
    pub(super) fn new() -> io::Result<Self> {
        // Paths in it are compared with canonical ones, and on macOS the parent is behind a symbolic link.
        let parent = std::env::temp_dir().canonicalize()?;
        let owner_only = Permissions::from_mode(0o700);
        tempfile::Builder::new().prefix(PREFIX).permissions(owner_only).tempdir_in(parent).map(Self)
    }

    pub(super) fn write(&self, name: &str, text: &str) -> io::Result<PathBuf> {
        let file = self.0.path().join(name);
        fs::write(&file, text)?;
        Ok(file)
    }

    /// Returns the directory that stands for the root of the repository.
    pub(super) fn root(&self) -> PathBuf {
        self.0.path().join("repository")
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
