//! Scans the source before parsing: checks that it is small enough for the parser's stack, and
//! matches brackets so that a subexpression can be quoted in full.

use super::error::{CompileError, Span};

/// Maximum length of an expression, in bytes.
pub const MAX_EXPRESSION_BYTES: usize = 16 * 1024;

/// Maximum nesting depth of an expression, including the definitions of the variables it reads.
pub(crate) const MAX_NESTING_DEPTH: usize = 128;

/// Maximum bracket nesting in the parser. `stack` provides for it.
pub(super) const MAX_BRACKET_DEPTH: u16 = 64;

/// Maximum number of operator tokens in an expression. The parser builds a tree as deep as the
/// longest operator chain. Tokens inside string literals count too, so
/// confusing the scanner about where a literal ends does not bypass the limit.
const MAX_OPERATORS: usize = 3_000;

/// Rejects source that could overflow the parser's stack.
///
/// # Errors
///
/// Reports the limit that was exceeded.
pub(super) fn check_size(source: &str) -> Result<(), CompileError> {
    let reject = |at: usize, message: String| Err(CompileError::at(source, at, message));
    if source.len() > MAX_EXPRESSION_BYTES {
        let length = source.len();
        return reject(
            0,
            format!("expression is {length} bytes long; the limit is {MAX_EXPRESSION_BYTES}"),
        );
    }
    let operators = source.match_indices(|c: char| ".[+-*/%<>=!?".contains(c));
    let keywords = source.match_indices("in");
    match operators.chain(keywords).nth(MAX_OPERATORS) {
        Some((at, _)) => reject(at, format!("expression has more than {MAX_OPERATORS} operators")),
        None => Ok(()),
    }
}

/// The matching bracket pairs of an expression, excluding those in string literals and comments.
#[derive(Debug, Default)]
pub(super) struct BracketPairs(Vec<Span>);

impl BracketPairs {
    /// Finds the bracket pairs in `source`.
    pub(super) fn scan(source: &str) -> Self {
        let mut pairs = Vec::new();
        let mut open = Vec::new();
        let mut at = 0;
        while let Some(rest) = source.get(at..).filter(|rest| !rest.is_empty()) {
            let length = token_len(source, at);
            match rest.as_bytes().first() {
                Some(b'(' | b'[' | b'{') => open.push(at),
                Some(b')' | b']' | b'}') => {
                    let end = at + 1;
                    pairs.extend(open.pop().map(|start| Span { start, end }));
                }
                _ => {}
            }
            at += length;
        }
        Self(pairs)
    }

    /// Extends `span` until it contains the partner of every bracket in it.
    pub(super) fn balance(&self, span: Span) -> Span {
        let mut span = span;
        let crossing = |pair: &&Span, span: Span| {
            let inside = span.start..span.end;
            inside.contains(&pair.start) != inside.contains(&(pair.end - 1))
        };
        while let Some(pair) = self.0.iter().find(|pair| crossing(pair, span)) {
            span = span.union(*pair);
        }
        span
    }
}

/// Returns the length of the string literal, quoted identifier, comment or character that starts at
/// `at`.
fn token_len(source: &str, at: usize) -> usize {
    let rest = source.get(at..).unwrap_or_default();
    let until = |end: &str, from: usize| {
        let found = rest.get(from..).and_then(|rest| rest.find(end));
        found.map_or(rest.len(), |found| from + found + end.len())
    };
    match rest.chars().next() {
        Some('/') if rest.starts_with("//") => until("\n", 2),
        Some('`') => until("`", 1),
        Some(quote @ ('\'' | '"')) => {
            let triple: String = std::iter::repeat_n(quote, 3).collect();
            if rest.starts_with(&triple) {
                until(&triple, 3)
            } else if is_raw(source, at) {
                until(&quote.to_string(), 1)
            } else {
                quoted_len(rest, quote)
            }
        }
        first => first.map_or(1, char::len_utf8),
    }
}

/// Returns the length of a single- or double-quoted literal, including escapes.
fn quoted_len(text: &str, quote: char) -> usize {
    let mut escaped = false;
    let end = text.char_indices().skip(1).find(|(_, c)| {
        let ends = *c == quote && !escaped;
        escaped = *c == '\\' && !escaped;
        ends
    });
    end.map_or(text.len(), |(at, _)| at + quote.len_utf8())
}

/// Whether the quote at `at` opens a raw string.
fn is_raw(source: &str, at: usize) -> bool {
    let before = source.get(..at).unwrap_or_default();
    let boundary = before.rfind(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    let prefix = before.get(boundary.map_or(0, |at| at + 1)..);
    matches!(prefix, Some("r" | "R" | "br" | "bR" | "Br" | "BR"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brackets_in_strings_and_comments_are_ignored() {
        let balanced = |source: &str| {
            let span = BracketPairs::scan(source).balance(Span { start: 0, end: 2 });
            source[span.start..span.end].to_owned()
        };
        assert_eq!(balanced("f(')') + g"), "f(')')");
        assert_eq!(balanced("f(r'\\') + g"), "f(r'\\')");
        assert_eq!(balanced("f('\\')') + g"), "f('\\')')");
        assert_eq!(balanced("f('''a')''') + g"), "f('''a')''')");
        assert_eq!(balanced("f( // )\n1) + g"), "f( // )\n1)");
        assert_eq!(balanced("f[g(1)] + h"), "f[g(1)]");
    }

    #[test]
    fn oversized_expressions_are_rejected() {
        let error = |source: &str| check_size(source).unwrap_err().message;
        assert_eq!(
            error(&"a".repeat(MAX_EXPRESSION_BYTES + 1)),
            "expression is 16385 bytes long; the limit is 16384"
        );
        for link in ["+1", ".b", "[0]", " in a", "\n'.b'"] {
            let chain = format!("a{}", link.repeat(MAX_OPERATORS + 1));
            assert!(
                check_size(chain.get(..MAX_EXPRESSION_BYTES.min(chain.len())).unwrap()).is_err()
            );
        }
        assert_eq!(check_size(&format!("a{}", "+1".repeat(MAX_OPERATORS))), Ok(()));
    }
}
