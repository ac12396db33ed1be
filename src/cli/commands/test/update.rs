//! Rewrites expectations in place, for `--update`.

use std::path::Path;

use super::case::{LineSpan, PolicyTest, TestFile};
use super::expected::{ActualVerdict, ExpectedVerdict};
use super::yaml::format_expect;
use crate::cli::inputs::files::{self, MANIFEST_EXTENSIONS};
use crate::cli::inputs::location::InputFailure;

/// Replacement for a range of lines.
pub(crate) struct LineEdit {
    span: LineSpan,
    lines: Vec<String>,
}

/// Whether a test file is YAML rather than Markdown.
#[must_use]
pub(crate) fn is_yaml(path: &Path) -> bool {
    files::has_extension(path, MANIFEST_EXTENSIONS)
}

/// Builds the edit that makes a test expect the actual verdicts. It keeps the test's level of
/// detail, and uses `full_by_default` if the test lists no reasons.
///
/// # Errors
/// Fails if the expectation shares a line with other fields.
pub(crate) fn build_edit(
    test_file: &TestFile,
    test: &PolicyTest,
    actual: &[ActualVerdict],
    full_by_default: bool,
) -> Result<LineEdit, InputFailure> {
    let before = test.expected.iter().find_map(ExpectedVerdict::has_full_messages);
    let full = before.unwrap_or(full_by_default);
    let expected = actual.iter().enumerate().map(|(index, actual)| {
        let old = test.expected.get(index);
        // Keep the `...` wildcard if the old expectation had it.
        let open = old.is_some_and(|old| old.open && !old.reasons.is_empty());
        ExpectedVerdict { open, ..ExpectedVerdict::from_actual(actual, full) }
    });
    let span = test.place.clone();
    let lines = if is_yaml(&test_file.path) {
        if !span.indent.trim_matches([' ', '-']).is_empty() {
            let message = "cannot rewrite `expect` here, expected it on a line of its own";
            return Err(test_file.failure(span.lines.start, message));
        }
        expected.map(|it| format_expect(&it)).collect()
    } else {
        let expected: Vec<ExpectedVerdict> = expected.collect();
        let lines = expected.iter().flat_map(ExpectedVerdict::lines);
        lines.map(str::to_owned).collect()
    };
    Ok(LineEdit { span, lines })
}

/// Applies all edits to `text`.
#[must_use]
pub(crate) fn apply_edits(text: &str, edits: &[LineEdit]) -> String {
    let mut lines: Vec<String> = text.split_inclusive('\n').map(str::to_owned).collect();
    let mut edits: Vec<&LineEdit> = edits.iter().collect();
    // Apply from the end, so that the line numbers of the other edits stay valid.
    edits.sort_by_key(|edit| std::cmp::Reverse(edit.span.lines.start));
    for LineEdit { span, lines: new } in edits {
        let end = span.lines.end.saturating_sub(1).min(lines.len());
        let start = span.lines.start.saturating_sub(1).min(end);
        let new = new.iter().map(|line| format!("{}{line}\n", span.indent));
        lines.splice(start..end, new);
    }
    lines.concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn edits_insert_and_replace_lines() {
        let edit = |lines, indent: &str, new: &[&str]| LineEdit {
            span: LineSpan { lines, indent: indent.to_owned() },
            lines: new.iter().map(|line| (*line).to_owned()).collect(),
        };
        let edits = [edit(2..2, "", &["Allow"]), edit(3..5, "  ", &["Deny", "A"])];
        assert_eq!(apply_edits("a\nb\nc\nd\ne", &edits), "a\nAllow\nb\n  Deny\n  A\ne");
    }
}
