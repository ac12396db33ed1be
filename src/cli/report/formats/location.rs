//! File locations relative to the repository root, which is how CI systems identify files.

use std::path::{Path, PathBuf};

use crate::base::source::SourceLocation;
use crate::base::yaml::Position;

/// A location in a file.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FileLocation {
    /// Path relative to the repository root, with `/` as separator. A file outside the repository
    /// keeps the path it was given with.
    pub(crate) file: String,
    /// 1-based line; 1 if unknown.
    pub(crate) line: usize,
    /// 1-based column in characters; 1 if unknown.
    pub(crate) column: usize,
}

/// Base directory of reported paths: the repository root, or else the working directory.
#[derive(Debug, Clone, Default)]
pub(crate) struct RepoRoot {
    root: Option<PathBuf>,
}

impl RepoRoot {
    /// Finds the repository that contains the working directory.
    #[must_use]
    pub(crate) fn discover() -> Self {
        let cwd = std::env::current_dir().and_then(|it| it.canonicalize());
        let root = cwd.ok().map(|cwd| {
            let mut dirs = cwd.ancestors();
            let root = dirs.find(|it| it.join(".git").exists());
            root.map_or_else(|| cwd.clone(), Path::to_owned)
        });
        Self { root }
    }

    /// Returns the location of a position in `file`, which is a path as the user gave it.
    #[must_use]
    pub(crate) fn locate(&self, file: &str, Position { line, column }: Position) -> FileLocation {
        FileLocation {
            file: self.relative_path(file).unwrap_or_else(|| file.to_owned()),
            line: line.max(1),
            column: column.max(1),
        }
    }

    /// Returns the location at which an object starts. Objects from a live cluster have no file and
    /// are reported as `-`, like standard input.
    #[must_use]
    pub(crate) fn start(&self, SourceLocation { file, line }: &SourceLocation) -> FileLocation {
        let file = if file.is_empty() { "-" } else { file.as_str() };
        self.locate(file, Position { line: *line, column: 1 })
    }

    /// Returns the path of `file` relative to the root. Symlinks in its directories are resolved,
    /// but the file itself is not, because a symlink has its own path in the repository.
    fn relative_path(&self, file: &str) -> Option<String> {
        let path = Path::new(file);
        let dir = path.parent().filter(|_| file != "-")?;
        let dir = if dir.as_os_str().is_empty() { Path::new(".") } else { dir };
        let resolved = dir.canonicalize().ok()?.join(path.file_name()?);
        let relative = resolved.strip_prefix(self.root.as_ref()?).ok()?;
        let parts: Vec<_> = relative.iter().map(|it| it.to_string_lossy()).collect();
        Some(parts.join("/"))
    }
}
