//! U+0085, U+2028 and U+2029, which are line breaks for kubectl and plain text for the parser.
//!
//! Between the words of a quoted string or a `|` block, the two differ only in the whitespace that
//! they keep. Anywhere else they could read different objects.

use std::ops::Range;

use granit_parser::{Event, ScalarStyle};

use super::compose::parser;

pub(super) const UNICODE_BREAKS: [char; 3] = [NEXT_LINE, '\u{2028}', '\u{2029}'];
const NEXT_LINE: char = '\u{85}';
const BLANKS: [char; 2] = [' ', '\t'];

/// A string that may contain these line breaks.
struct Container {
    bytes: Range<usize>,
    /// Indentation of a `|` block, or `None` for a quoted string.
    indent: Option<usize>,
}

/// Returns text in which the parser reads the strings that kubectl reads in `text`, or the offset
/// of the first line break for which there is no such text.
pub(super) fn fold(text: &str) -> Result<String, usize> {
    let containers = containers(text);
    let mut folded = String::new();
    let mut copied = 0;
    for (at, found) in text.match_indices(UNICODE_BREAKS) {
        let container = containers.get(containers.partition_point(|it| it.bytes.end <= at));
        let container = container.filter(|it| it.bytes.contains(&at)).ok_or(at)?;
        let before = text.get(copied..at).ok_or(at)?;
        let after = text.get(at + found.len()..).ok_or(at)?;
        let word_before = before.trim_end_matches(BLANKS);
        let word_after = after.trim_start_matches(BLANKS);
        if word_before.ends_with(['\n', '\r', '\\'])
            || word_after.is_empty()
            || word_after.starts_with(['\n', '\r'])
            || word_after.starts_with(UNICODE_BREAKS)
        {
            return Err(at);
        }
        let (before, found, after) = match (container.indent, found.starts_with(NEXT_LINE)) {
            (None, true) => (word_before, " ", word_after),
            (None, false) => (word_before, found, word_after),
            (Some(_), true) => return Err(at),
            (Some(indent), false) => {
                let unindented = after.strip_prefix(&" ".repeat(indent));
                (before, found, unindented.ok_or(at)?)
            }
        };
        folded.extend([before, found]);
        copied = text.len() - after.len();
    }
    folded.extend(text.get(copied..));
    Ok(folded)
}

/// Returns the quoted strings and `|` blocks before the first syntax error, in order.
fn containers(text: &str) -> Vec<Container> {
    // Where a string starts depends on how a byte order mark is read.
    if text.contains('\u{feff}') {
        return Vec::new();
    }
    let events = parser(text).map_while(Result::ok);
    let containers = events.filter_map(|(event, span)| {
        let Event::Scalar(_, style, ..) = event else {
            return None;
        };
        let indent = match style {
            ScalarStyle::SingleQuoted | ScalarStyle::DoubleQuoted => None,
            ScalarStyle::Literal => Some(span.indent.filter(|it| *it > 0)?),
            ScalarStyle::Plain | ScalarStyle::Folded => return None,
        };
        let bytes = span.byte_range()?;
        Some(Container { bytes, indent })
    });
    containers.collect()
}
