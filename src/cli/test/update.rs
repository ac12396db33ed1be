//! Rewrites expectations in place, for `--update`.

use std::path::Path;

use super::case::{Place, Sheet, Test};
use super::expected::{Expected, Told};
use super::list::field;
use crate::cli::inputs::files::{self, MANIFESTS};
use crate::cli::report::Failure;

/// Replacement for a range of lines.
pub struct Edit {
    place: Place,
    lines: Vec<String>,
}

/// Whether a test file is YAML rather than Markdown.
#[must_use]
pub fn is_list(path: &Path) -> bool {
    files::ends_with(path, MANIFESTS)
}

/// Builds the edit that makes a test expect the actual verdicts. It keeps the test's level of
/// detail, and uses `full_by_default` if the test lists no reasons.
///
/// # Errors
/// Fails if the expectation shares a line with other fields.
pub fn edit(sheet: &Sheet, test: &Test, told: &[Told], usual: bool) -> Result<Edit, Failure> {
    let before = test.expected.iter().find_map(Expected::is_whole);
    let whole = before.unwrap_or(usual);
    let expected = told.iter().enumerate().map(|(index, told)| {
        let old = test.expected.get(index);
        // Keep the `...` wildcard if the old expectation had it.
        let open = old.is_some_and(|old| old.open && !old.reasons.is_empty());
        Expected {
            open,
            ..Expected::of(told, whole)
        }
    });
    let place = test.place.clone();
    let lines = if is_list(&sheet.path) {
        if !place.indent.trim_matches([' ', '-']).is_empty() {
            let message = "cannot rewrite `expect` here, expected it on a line of its own";
            return Err(sheet.failure(place.lines.start, message));
        }
        expected.map(|it| field(&it)).collect()
    } else {
        let expected: Vec<Expected> = expected.collect();
        let lines = expected.iter().flat_map(Expected::lines);
        lines.map(str::to_owned).collect()
    };
    Ok(Edit { place, lines })
}

/// Applies all edits to `text`.
#[must_use]
pub fn edited(text: &str, edits: &[Edit]) -> String {
    let mut lines: Vec<String> = text.split_inclusive('\n').map(str::to_owned).collect();
    let mut edits: Vec<&Edit> = edits.iter().collect();
    // Apply from the end, so that the line numbers of the other edits stay valid.
    edits.sort_by_key(|edit| std::cmp::Reverse(edit.place.lines.start));
    for Edit { place, lines: new } in edits {
        let end = place.lines.end.saturating_sub(1).min(lines.len());
        let start = place.lines.start.saturating_sub(1).min(end);
        let new = new.iter().map(|line| format!("{}{line}\n", place.indent));
        lines.splice(start..end, new);
    }
    lines.concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_take_the_place_of_others_wherever_these_are() {
        let edit = |lines, indent: &str, new: &[&str]| Edit {
            place: Place {
                lines,
                indent: indent.to_owned(),
            },
            lines: new.iter().map(|line| (*line).to_owned()).collect(),
        };
        let edits = [edit(2..2, "", &["Allow"]), edit(3..5, "  ", &["Deny", "A"])];
        assert_eq!(
            edited("a\nb\nc\nd\ne", &edits),
            "a\nAllow\nb\n  Deny\n  A\ne"
        );
    }
}
