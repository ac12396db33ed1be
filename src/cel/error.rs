//! Compile errors and their source locations.

use std::fmt;

/// A byte range in the source of an expression.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct Span {
    pub(super) start: usize,
    pub(super) end: usize,
}

impl Span {
    /// Returns the smallest span that covers both.
    pub(super) fn union(self, other: Self) -> Self {
        Self { start: self.start.min(other.start), end: self.end.max(other.end) }
    }
}

/// A syntax or type error in an expression.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CompileError {
    /// Description of the error.
    pub message: String,
    /// Line number, starting at 1.
    pub(crate) line: usize,
    /// Column in characters, starting at 1.
    pub(crate) column: usize,
    /// The text of that line.
    pub(crate) source: String,
}

impl CompileError {
    /// Creates an error at a byte offset of `source`.
    pub(super) fn at(source: &str, offset: usize, message: impl Into<String>) -> Self {
        let before = source.get(..offset).unwrap_or(source);
        let start = before.rfind('\n').map_or(0, |at| at + 1);
        let line = source.get(start..).unwrap_or_default();
        Self {
            message: message.into(),
            line: before.matches('\n').count() + 1,
            column: before.get(start..).unwrap_or_default().chars().count() + 1,
            source: line.lines().next().unwrap_or_default().to_owned(),
        }
    }

    /// Creates an error at a line and column, both starting at 1.
    pub(super) fn at_line(source: &str, line: usize, column: usize, message: String) -> Self {
        let text = source.lines().nth(line.saturating_sub(1));
        Self {
            message,
            line: line.max(1),
            column: column.max(1),
            source: text.unwrap_or_default().to_owned(),
        }
    }
}

/// Number of characters shown on each side of the error location.
const CONTEXT_CHARS: usize = 60;

impl fmt::Display for CompileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { message, line, column, source } = self;
        let from = column.saturating_sub(1).saturating_sub(CONTEXT_CHARS);
        let snippet: String = source.chars().skip(from).take(2 * CONTEXT_CHARS).collect();
        let snippet = snippet.replace('\t', " ");
        let caret = column.saturating_sub(from);
        writeln!(f, "line {line}, column {column}: {message}")?;
        writeln!(f, "    {snippet}")?;
        write!(f, "    {:>caret$}", "^")
    }
}

/// Returns `; did you mean …?` with the closest known name, or an empty string if none is close.
pub(super) fn did_you_mean<'n>(
    name: &str,
    candidates: impl IntoIterator<Item = &'n str>,
) -> String {
    let distance_if_close = |other: &&str| {
        let distance = strsim::osa_distance(name, other);
        let length = name.chars().count();
        (length > 3 && distance <= length.div_ceil(3)).then_some(distance)
    };
    let candidates = candidates.into_iter().filter(|other| *other != name);
    let found = candidates.filter_map(|other| Some((distance_if_close(&other)?, other))).min();
    found.map_or_else(String::new, |(_, other)| format!("; did you mean `{other}`?"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_points_at_its_location() {
        let error = CompileError::at("a &&\n  'ä' + $", 14, "unexpected `$`");
        assert_eq!(
            error.to_string(),
            "line 2, column 9: unexpected `$`\n      'ä' + $\n            ^"
        );
    }

    #[test]
    fn long_line_is_truncated_around_the_error() {
        let source = format!("{}$", "a + ".repeat(100));
        let text = CompileError::at(&source, 400, "no").to_string();
        let lines: Vec<_> = text.lines().collect();
        assert_eq!(lines[0], "line 1, column 401: no");
        assert_eq!(lines[1].chars().nth(lines[2].len() - 1), Some('$'));
    }

    #[test]
    fn closest_name_is_suggested_only_if_similar() {
        let candidates = ["startsWith", "endsWith", "size"];
        assert_eq!(did_you_mean("startWith", candidates), "; did you mean `startsWith`?");
        assert_eq!(did_you_mean("frobnicate", candidates), "");
    }
}
