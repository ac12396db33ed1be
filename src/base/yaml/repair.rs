//! Rewrites syntax that kubectl accepts and the YAML specification forbids into an equivalent that
//! the parser reads. Line numbers are preserved.

use granit_parser::{ErrorKind, Event, ScalarStyle, ScanError, StructureStyle};

use super::MAX_DOCUMENT_BYTES;
use super::compose::parser;

/// Stand-in for a dash that the parser rejects. It is a Unicode noncharacter, which is reserved for
/// internal use.
const DASH: char = '\u{fdd0}';

/// Returns the repaired text, or `None` if no repair applies. The result may still be invalid.
///
/// Each repair needs a new pass up to the next error. Passes stop after `budget` bytes in total.
pub(super) fn repair(text: &str, budget: usize) -> Option<String> {
    if text.contains(DASH) {
        return None;
    }
    let mut repaired = text.to_owned();
    let mut reparsed = 0;
    while reparsed < budget
        && let Some(failure) = first_error(&repaired)
        && apply(&mut repaired, &failure).is_some()
    {
        // Moving the rest of the text is much cheaper than parsing it.
        reparsed += failure.error.marker().index() + repaired.len() / 16;
    }
    (repaired != text).then_some(repaired)
}

/// Replaces the stand-ins in a scalar of repaired text.
pub(super) fn restore(scalar: &str) -> String {
    scalar.replace(DASH, "-")
}

/// A syntax error and the state of the parser before it.
struct ParseFailure {
    error: ScanError,
    /// An indentation deeper than that of the innermost open collection.
    indent: usize,
    /// Indentation of the document, if it is a map without brackets.
    root_indent: Option<usize>,
    /// Byte offset at which the last event starts.
    last_event: usize,
}

fn first_error(text: &str) -> Option<ParseFailure> {
    let mut columns = Vec::<usize>::new();
    let mut root_indent = None;
    let mut last_event = 0;
    for next in parser(text) {
        let (event, span) = match next {
            Ok(next) => next,
            Err(error) => {
                return Some(ParseFailure {
                    error,
                    indent: columns.last().map_or(1, |it| it + 1),
                    root_indent,
                    last_event,
                });
            }
        };
        last_event = span.start.byte_offset().unwrap_or(last_event);
        if columns.is_empty() && matches!(event, Event::MappingStart(StructureStyle::Block, ..)) {
            root_indent = Some(span.start.col());
        }
        if matches!(event, Event::MappingStart(..) | Event::SequenceStart(..)) {
            columns.push(span.start.col());
        } else if matches!(event, Event::MappingEnd | Event::SequenceEnd) {
            columns.pop();
        } else if matches!(event, Event::DocumentStart(..)) {
            root_indent = None;
        }
    }
    None
}

/// Repairs the cause of one error. Returns `None` if kubectl rejects it too.
#[allow(clippy::wildcard_enum_match_arm, reason = "the parser has many errors")]
fn apply(text: &mut String, failure: &ParseFailure) -> Option<()> {
    let error = &failure.error;
    let indent = failure.indent;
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
        // kubectl ignores everything from the first line that is indented less than the document.
        ErrorKind::ExpectedDocumentStart if Some(error.marker().col()) < failure.root_indent => {
            text.truncate(at);
        }
        _ if rest.starts_with(['|', '>']) => {
            let is_block = |event: &Event<'_>| {
                matches!(event, Event::Scalar(_, ScalarStyle::Literal | ScalarStyle::Folded, ..))
            };
            *text = with_space(text, at, at, is_block)?;
        }
        _ => {
            let (start, colon) = alias_key(text, failure.last_event)?;
            *text = with_space(text, colon, start, |it| matches!(it, Event::Alias(_)))?;
        }
    }
    Some(())
}

/// Returns `text` with a space inserted at `at`, if the first scalar or alias from `start` on is
/// then the expected one.
fn with_space(
    text: &str,
    at: usize,
    start: usize,
    is_expected: impl Fn(&Event<'_>) -> bool,
) -> Option<String> {
    let spaced = [text.get(..at)?, text.get(at..)?].join(" ");
    let is_repaired = parser(&spaced)
        .map_while(Result::ok)
        .filter(|(event, _)| matches!(event, Event::Scalar(..) | Event::Alias(_)))
        .find(|(_, span)| span.start.byte_offset() >= Some(start))
        .is_some_and(|(event, _)| is_expected(&event));
    is_repaired.then_some(spaced)
}

/// Returns the offsets of the asterisk and the colon of the first `*alias:` from `start` on. The
/// parser takes the colon for part of the name.
fn alias_key(text: &str, start: usize) -> Option<(usize, usize)> {
    let is_name = |char: char| char.is_ascii_alphanumeric() || matches!(char, '-' | '_');
    text.get(start..)?.match_indices('*').find_map(|(at, _)| {
        let name = text.get(start + at + 1..)?;
        let rest = name.trim_start_matches(is_name);
        let is_key =
            rest.len() < name.len() && rest.strip_prefix(':')?.starts_with([' ', '\t', '\r', '\n']);
        is_key.then_some((start + at, text.len() - rest.len()))
    })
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
    let unfinished = first_error(text.get(..start)?)?.error;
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
