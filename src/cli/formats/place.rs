//! File locations relative to the repository root, which is how CI systems identify files.

use std::path::{Path, PathBuf};

use crate::cli::report::Source;
use crate::yaml::Position;

/// A location in a file.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// Path relative to the repository root, with `/` as separator. A file outside the repository
    /// keeps the path it was given with.
    pub file: String,
    /// 1-based line; 1 if unknown.
    pub line: usize,
    /// 1-based column in characters; 1 if unknown.
    pub column: usize,
}

/// Base directory of reported paths: the repository root, or else the working directory.
#[derive(Debug, Clone, Default)]
pub struct Tree {
    root: Option<PathBuf>,
}

impl Tree {
    /// Finds the repository that contains the working directory.
    #[must_use]
    pub fn here() -> Self {
        let here = std::env::current_dir().and_then(|it| it.canonicalize());
        let root = here.ok().map(|here| {
            let mut folders = here.ancestors();
            let root = folders.find(|it| it.join(".git").exists());
            root.map_or_else(|| here.clone(), Path::to_owned)
        });
        Self { root }
    }

    /// Returns the location of a position in `file`, which is a path as the user gave it.
    #[must_use]
    pub fn place(&self, file: &str, Position { line, column }: Position) -> Place {
        Place {
            file: self.below(file).unwrap_or_else(|| file.to_owned()),
            line: line.max(1),
            column: column.max(1),
        }
    }

    /// Returns the location at which an object starts. Objects from a live cluster have no file and
    /// are reported as `-`, like standard input.
    #[must_use]
    pub fn start(&self, Source { file, line }: &Source) -> Place {
        let file = if file.is_empty() { "-" } else { file.as_str() };
        self.place(
            file,
            Position {
                line: *line,
                column: 1,
            },
        )
    }

    /// Returns the path of `file` relative to the root. Symlinks in its directories are resolved,
    /// but the file itself is not, because a symlink has its own path in the repository.
    fn below(&self, file: &str) -> Option<String> {
        let path = Path::new(file);
        let folder = path.parent().filter(|_| file != "-")?;
        let folder = if folder.as_os_str().is_empty() {
            Path::new(".")
        } else {
            folder
        };
        let found = folder.canonicalize().ok()?.join(path.file_name()?);
        let inner = found.strip_prefix(self.root.as_ref()?).ok()?;
        let parts: Vec<_> = inner.iter().map(|it| it.to_string_lossy()).collect();
        Some(parts.join("/"))
    }
}
