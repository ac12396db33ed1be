//! Parses YAML and JSON as kubectl does, and records the source position of every field.
//!
//! Where the two could differ, this module reads more than kubectl or rejects the document. Content after
//! `--- ` on the same line or after `...` is also a document, and [`read`] rejects a duplicate
//! key instead of using the last value.

mod compose;
mod json;
mod node;
mod position;
mod repair;
mod scalar;
mod split;

use serde_json::Value;

use node::Node;
pub(crate) use position::{Position, Positions};
use split::Chunk;

/// Maximum nesting depth of lists and maps in a document.
pub(crate) const MAX_DEPTH: usize = 128;

/// Maximum size of a document in bytes. The API server rejects larger requests.
pub const MAX_DOCUMENT_BYTES: usize = 3 << 20;

/// Bytes that may be parsed again to repair one document: in a request, and in a user's file.
const REPAIR_BUDGET: usize = 1 << 20;
const FILE_REPAIR_BUDGET: usize = 64 << 20;

/// One document of a file.
#[derive(Debug, Clone)]
pub struct Document {
    /// Content of the document, as JSON.
    pub value: Value,
    /// First line with content, starting at 1.
    pub line: usize,
    /// Source positions of its fields.
    pub positions: Positions,
}

/// A document in which the last of several equal keys applies, as in kubectl.
pub(crate) struct ParsedDocument {
    pub(crate) document: Document,
    pub(crate) duplicates: Vec<DuplicateKey>,
}

/// A key that occurs earlier in the same map.
pub(crate) struct DuplicateKey {
    pub(crate) key: String,
    pub(crate) position: Position,
}

impl DuplicateKey {
    /// Returns the error that rejects the key.
    pub(crate) fn error(&self) -> SyntaxError {
        self.position.error(format!("duplicate key {:?}", self.key))
    }
}

impl From<Node> for Document {
    fn from(node: Node) -> Self {
        Self { value: node.value, line: node.positions.start().line, positions: node.positions }
    }
}

/// A YAML or JSON parse error.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{position}: {message}")]
pub struct SyntaxError {
    /// Position at which parsing stopped.
    pub(crate) position: Position,
    /// Description of the problem and of what was expected.
    pub message: String,
}

impl Position {
    /// Returns an error at this position.
    fn error(self, message: impl Into<String>) -> SyntaxError {
        SyntaxError { position: self, message: message.into() }
    }
}

/// Parser messages, each with a replacement that says what was expected.
const EXPLANATIONS: [(&str, &str); 18] = [
    ("recursion limit exceeded", "nested more than 128 levels deep, expected fewer"),
    (
        "invalid indentation in multiline quoted scalar",
        "quoted string continues on this line, expected deeper indentation than its key",
    ),
    (
        "invalid indentation",
        "invalid indentation, expected that of an enclosing list or map, or deeper inside brackets",
    ),
    (
        "while parsing node, found unknown anchor",
        "alias of an undefined anchor, expected &name on an earlier value",
    ),
    ("simple key expected ':'", "text without a key, expected `key: value`"),
    (
        "tabs disallowed within this context (block indentation)",
        "tab used for indentation, expected spaces",
    ),
    ("tab cannot be used as indentation", "tab used for indentation, expected spaces"),
    (
        "mapping values are not allowed in this context",
        "second ': ' on one line, expected quotes around the string that contains it",
    ),
    (
        "did not find expected <document start>",
        "content after the end of the document, expected it to be indented or to follow `---`",
    ),
    ("unclosed bracket '['", "unclosed bracket '[', expected ']'"),
    ("unclosed bracket '{'", "unclosed bracket '{', expected '}'"),
    ("unclosed quote", "unclosed quote, expected a matching closing quote"),
    ("key must be a string", "invalid key, expected a string in double quotes"),
    ("trailing comma", "trailing comma, expected another entry"),
    ("trailing characters", "content after the end of the document, expected end of input"),
    ("EOF while parsing a list", "unclosed bracket '[', expected ']'"),
    ("EOF while parsing an object", "unclosed bracket '{', expected '}'"),
    ("EOF while parsing a string", "unclosed quote, expected a matching closing quote"),
];

/// Rewrites a parser message so that it says what was expected.
fn explain(message: &str) -> String {
    let entry = EXPLANATIONS.iter().find(|(found, _)| *found == message);
    match entry {
        Some((_, explanation)) => (*explanation).to_owned(),
        None if message.contains("expected") => message.to_owned(),
        None => format!("{message}, expected YAML or JSON"),
    }
}

/// Parses the documents in `text`, in order, skipping empty ones. An error in one document does not
/// affect the others.
///
/// Documents larger than `max_bytes` are rejected. [`MAX_DOCUMENT_BYTES`] is the limit of a
/// cluster.
#[must_use]
pub fn read(text: &str, max_bytes: usize) -> Vec<Result<Document, SyntaxError>> {
    let strict = |parsed: ParsedDocument| match parsed.duplicates.first() {
        Some(duplicate) => Err(duplicate.error()),
        None => Ok(parsed.document),
    };
    let documents = parse(text, max_bytes, REPAIR_BUDGET);
    documents.map(|it| it.and_then(strict)).collect()
}

/// Parses like [`read`], but one document at a time, and returns duplicate keys instead of rejecting
/// them.
pub(crate) fn read_with_duplicates(
    text: &str,
    max_bytes: usize,
) -> impl Iterator<Item = Result<ParsedDocument, SyntaxError>> {
    parse(text, max_bytes, FILE_REPAIR_BUDGET)
}

fn parse(
    text: &str,
    max_bytes: usize,
    repair_budget: usize,
) -> impl Iterator<Item = Result<ParsedDocument, SyntaxError>> {
    split::chunks(text).into_iter().flat_map(move |chunk| {
        let (parsed, error) = match read_chunk(&chunk, max_bytes, repair_budget) {
            Ok(parsed) => (parsed, None),
            Err(error) => (Vec::new(), chunk.placeholder_error().or(Some(error))),
        };
        let present = parsed.into_iter().filter(|it| !it.document.value.is_null());
        present.map(Ok).chain(error.map(Err))
    })
}

fn read_chunk(
    chunk: &Chunk<'_>,
    max_bytes: usize,
    repair_budget: usize,
) -> Result<Vec<ParsedDocument>, SyntaxError> {
    if chunk.text.len() > max_bytes {
        let message =
            format!("document is {} bytes, expected at most {max_bytes}", chunk.text.len());
        return Err(chunk.start().error(message));
    }
    let yaml = || {
        chunk.check_characters()?;
        compose::compose(chunk.text, chunk.first_line, repair_budget)
    };
    if !chunk.text.trim_start().starts_with(['{', '[']) {
        return yaml();
    }
    match json::read(chunk.text, chunk.first_line) {
        Ok(values) => Ok(values),
        // YAML flow style starts like JSON. If the input is neither, report the JSON error, since
        // JSON was more likely intended.
        Err(failure) if failure.is_not_json => yaml().map_err(|_| failure.error),
        Err(failure) => Err(failure.error),
    }
}
