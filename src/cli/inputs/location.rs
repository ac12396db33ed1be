//! Where an input comes from, and why it could not be read. These are part of the JSON reports.

use serde::Serialize;

use crate::base::object::escape_to_one_line;
use crate::base::source::SourceLocation;

/// An input that could not be read.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct InputFailure {
    /// Path as given.
    pub(crate) file: String,
    /// Line, 1-based. 0 if unknown.
    pub(crate) line: usize,
    /// Column, 1-based. 0 if unknown.
    pub(crate) column: usize,
    /// Description of the error and of what was expected.
    pub(crate) message: String,
}

impl InputFailure {
    /// Creates a failure at a location, without a column.
    #[must_use]
    pub(crate) fn at(
        SourceLocation { file, line }: SourceLocation,
        message: impl Into<String>,
    ) -> Self {
        Self { file, line, column: 0, message: message.into() }
    }
}

impl std::fmt::Display for InputFailure {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let file = escape_to_one_line(&self.file);
        let message = &self.message;
        match (self.line, self.column) {
            (0, _) => write!(f, "{file}: {message}"),
            (line, 0) => write!(f, "{file}:{line}: {message}"),
            (line, column) => write!(f, "{file}:{line}:{column}: {message}"),
        }
    }
}

/// Origin of the policies.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum PolicyOrigin {
    /// Passed with `--policy`.
    Given,
    /// In force in the world or live cluster.
    World,
    /// The built-in default, used because there were no others.
    Shipped,
}
