//! Where an object was read from. These are part of the JSON reports.

use std::path::{Component, Path, PathBuf};

use serde::Serialize;

use super::object::escape_to_one_line;

/// A location in a file.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct SourceLocation {
    /// Path as given, or `-` for standard input.
    pub(crate) file: String,
    /// First line of the object, 1-based.
    pub(crate) line: usize,
}

impl std::fmt::Display for SourceLocation {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}:{}", escape_to_one_line(&self.file), self.line)
    }
}

impl SourceLocation {
    /// Creates a source without a line: a whole file, or a name that stands in for one.
    #[must_use]
    pub(crate) fn without_line(file: impl Into<String>) -> Self {
        let file = file.into();
        let line = 0;
        Self { file, line }
    }

    /// Returns the `file:line: ` prefix for messages, or an empty string if there is no line.
    #[must_use]
    pub(crate) fn prefix(&self) -> String {
        match self.line {
            0 => String::new(),
            _ => format!("{self}: "),
        }
    }
}

/// Where a policy or an Exemption was found.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum PolicySource {
    BuiltIn,
    Cluster,
    /// In the paths of `--policy` or the project file.
    Named,
    /// Among the checked files.
    Repository,
}

impl PolicySource {
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::BuiltIn => "built in",
            Self::Cluster => "from the cluster",
            Self::Named => "named",
            Self::Repository => "from the repository",
        }
    }
}

/// Removes `.` and `..` from a path, without resolving symlinks.
pub(crate) fn normalize(path: &Path) -> PathBuf {
    let mut normal = PathBuf::new();
    for component in path.components() {
        if component == Component::ParentDir && normal.file_name().is_some() {
            normal.pop();
        } else if component != Component::CurDir {
            normal.push(component);
        }
    }
    normal
}
