//! Digests of what kustomize or Helm would read. Runs with the same digest have the same output, in any revision.

use std::fs;
use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ring::digest::{Context, SHA256};

use super::kustomization::{Kustomization, directory};
use crate::cli::inputs::files::MAX_FILE_BYTES;

pub(super) struct Fingerprint {
    digest: Context,
    /// Whether the tool is known to read nothing else.
    is_complete: bool,
}

impl Fingerprint {
    /// Starts with the options of a tool.
    pub(super) fn new(options: &str) -> Self {
        let mut this = Self { digest: Context::new(&SHA256), is_complete: true };
        this.add(options);
        this
    }

    pub(super) fn add(&mut self, part: impl AsRef<[u8]>) {
        self.digest.update(&part.as_ref().len().to_le_bytes());
        self.digest.update(part.as_ref());
    }

    pub(super) fn add_file(&mut self, file: &Path) {
        let is_readable =
            file.metadata().is_ok_and(|it| it.is_file() && it.len() <= MAX_FILE_BYTES);
        match is_readable.then(|| fs::read(file)) {
            Some(Ok(content)) => self.add(content),
            Some(Err(_)) | None => self.is_complete = false,
        }
    }

    /// Adds all that a directory holds, hidden files included.
    pub(super) fn add_directory(&mut self, dir: &Path) {
        let entries = fs::read_dir(dir).and_then(Iterator::collect::<Result<Vec<_>, _>>);
        let Ok(mut entries) = entries else {
            self.is_complete = false;
            return;
        };
        entries.sort_by_key(fs::DirEntry::file_name);
        self.add(entries.len().to_le_bytes());
        for entry in entries {
            let path = entry.path();
            self.add(entry.file_name().as_encoded_bytes());
            if path.is_symlink() || path.ends_with(".git") {
                self.is_complete = false;
            } else if path.is_dir() {
                self.add("directory");
                self.add_directory(&path);
            } else {
                self.add("file");
                self.add_file(&path);
            }
        }
    }

    /// Adds a kustomization and those that it includes. Their texts hold the names of all other files.
    pub(super) fn add_tree(&mut self, tree: &[Kustomization]) {
        let dirs: Vec<Option<PathBuf>> =
            tree.iter().map(|member| directory(&member.file).canonicalize().ok()).collect();
        for member in tree {
            self.is_complete &= member.has_known_inputs();
            self.add_file(&member.file);
            for path in &member.local {
                let dir = path.is_dir().then(|| path.canonicalize().ok()).flatten();
                // Through symlinks, the same name can mean another of the bases.
                if let Some(position) = dirs.iter().position(|own| dir.is_some() && *own == dir) {
                    self.add(format!("base {position}"));
                } else {
                    self.add("file");
                    self.add_file(path);
                }
            }
        }
    }

    /// Returns the digest. If that may lack an input, it holds only for the run at `place`.
    pub(super) fn finish(mut self, place: &Path) -> String {
        if !self.is_complete {
            self.add(place.as_os_str().as_encoded_bytes());
        }
        STANDARD.encode(self.digest.finish())
    }
}
