//! Rewrites syntax that kubectl accepts and the YAML specification forbids into an equivalent that
//! the parser reads. Line numbers are preserved.

use granit_parser::{ErrorKind, Event, ScanError};

use super::MAX_DOCUMENT_BYTES;
use super::compose::parser;

/// Stand-ins for characters that the parser rejects in some places. They are Unicode noncharacters,
/// which are reserved for internal use.
const DASH: char = '\u{fdd0}';
const BYTE_ORDER_MARK: char = '\u{fdd1}';

/// Returns the repaired text, or `None` if no repair applies. The result may still be invalid.
///
/// Each repair needs a new pass up to the next error. Passes stop after `budget` bytes in total.
pub(super) fn repair(text: &str, budget: usize) -> Option<String> {
    if text.contains([DASH, BYTE_ORDER_MARK]) {
        return None;
    }
    let mut repaired = text.replace('\u{feff}', &BYTE_ORDER_MARK.to_string());
    let mut reparsed = 0;
    while reparsed < budget
        && let Some((error, indent)) = first_error(&repaired)
        && apply(&mut repaired, &error, indent).is_some()
    {
        // Moving the rest of the text is much cheaper than parsing it.
        reparsed += error.marker().index() + repaired.len() / 16;
    }
    (repaired != text).then_some(repaired)
}

/// Replaces the stand-ins in a scalar of repaired text.
pub(super) fn restore(scalar: &str) -> String {
    scalar
        .replace(DASH, "-")
        .replace(BYTE_ORDER_MARK, "\u{feff}")
}

/// Returns the first error, and an indentation deeper than that of the innermost open collection.
fn first_error(text: &str) -> Option<(ScanError, usize)> {
    let mut columns = Vec::new();
    for next in parser(text) {
        match next {
            Ok((Event::MappingStart(..) | Event::SequenceStart(..), span)) => {
                columns.push(span.start.col());
            }
            Ok((Event::MappingEnd | Event::SequenceEnd, _)) => drop(columns.pop()),
            Ok(_) => {}
            Err(error) => return Some((error, columns.last().map_or(1, |it| it + 1))),
        }
    }
    None
}

/// Repairs the cause of one error. Returns `None` if kubectl rejects it too.
#[allow(clippy::wildcard_enum_match_arm, reason = "all other errors are final")]
fn apply(text: &mut String, error: &ScanError, indent: usize) -> Option<()> {
    let at = error.marker().byte_offset()?;
    let rest = text.get(at..)?;
    match error.kind() {
        ErrorKind::InvalidQuotedScalarIndent => {
            // Every line up to the next quote is inside the string, where indentation is ignored.
            let lines = rest.get(..rest.find(['"', '\''])?)?;
            let padding = " ".repeat(indent);
            let added = lines.matches('\n').count().saturating_mul(indent);
            (added < MAX_DOCUMENT_BYTES).then_some(())?;
            let indented = lines.replace('\n', &format!("\n{padding}"));
            text.replace_range(at..at + lines.len(), &(padding + &indented));
        }
        ErrorKind::TabInIndentation
        | ErrorKind::TabInBlockIndentation
        | ErrorKind::TabInPlainScalar => untabify(text, at)?,
        ErrorKind::CommentNotSeparated if rest.starts_with('#') => text.insert(at, ' '),
        ErrorKind::PlainScalarStartsWithDashFlowIndicator if rest.starts_with('-') => {
            text.replace_range(at..=at, &DASH.to_string());
        }
        ErrorKind::UnknownQuotedScalarEscape => {
            text.replace_range(escaped_apostrophe(rest).map(|it| at + it..=at + it)?, "");
        }
        _ => return None,
    }
    Some(())
}

/// Replaces the tabs that indent the line at `at`, or the next line that has any. Applies only
/// inside brackets and quotes, where indentation has no meaning.
fn untabify(text: &mut String, at: usize) -> Option<()> {
    let mut start = text.get(..at)?.rfind('\n').map_or(0, |it| it + 1);
    let width = text.get(start..)?.split_inclusive('\n').find_map(|line| {
        let width = line.len() - line.trim_start_matches([' ', '\t']).len();
        if line.get(..width)?.contains('\t') {
            return Some(width);
        }
        start += line.len();
        None
    })?;
    let (unfinished, _) = first_error(text.get(..start)?)?;
    let is_enclosed = matches!(
        unfinished.kind(),
        ErrorKind::UnclosedFlowCollection { .. }
            | ErrorKind::UnclosedQuotedScalar
            | ErrorKind::InvalidQuotedScalarIndent
    );
    is_enclosed.then(|| text.replace_range(start..start + width, &" ".repeat(width)))
}

/// Returns the offset of the first `\'` in the double-quoted string that `text` starts with.
fn escaped_apostrophe(text: &str) -> Option<usize> {
    let mut bytes = text.bytes().enumerate().skip(1);
    while let Some((offset, byte)) = bytes.next() {
        if byte == b'"' {
            return None;
        }
        if byte == b'\\' && bytes.next()?.1 == b'\'' {
            return Some(offset);
        }
    }
    None
}
