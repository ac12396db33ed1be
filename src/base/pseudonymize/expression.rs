//! Pseudonymizes the string literals and label keys in a CEL expression. Operations on the
//! characters of a name may give different results afterwards, so they are reported.

use super::digest::Key;
use super::text::{self, HashedString};

/// Functions whose result depends on the characters within a word.
const CHARACTER_FUNCTIONS: &[&str] = &[
    "charAt",
    "find",
    "findAll",
    "indexOf",
    "lastIndexOf",
    "matches",
    "replace",
    "reverse",
    "split",
    "substring",
];

/// Substring tests, and whether the start and the end of their argument can fall inside a word.
const SUBSTRING_TESTS: &[(&str, bool, bool)] =
    &[("contains", true, true), ("endsWith", true, false), ("startsWith", false, true)];

/// Maps whose keys can be selected like fields.
const LABEL_MAPS: &[&str] = &["annotations", "labels"];

/// Hashes the literals of an expression.
pub(super) fn hash(key: Key, expression: &str) -> HashedString {
    let mut hasher = ExpressionHasher { key, hashed: HashedString::default(), tokens: Vec::new() };
    let mut rest = expression;
    while let Some((token, after)) = rest
        .split_at_checked(token_len(rest, is_raw(hasher.previous(0))))
        .filter(|it| !it.0.is_empty())
    {
        hasher.push_token(token);
        rest = after;
    }
    hasher.hashed
}

struct ExpressionHasher<'e> {
    key: Key,
    hashed: HashedString,
    /// Preceding non-whitespace tokens, in source order.
    tokens: Vec<&'e str>,
}

impl<'e> ExpressionHasher<'e> {
    fn push_token(&mut self, token: &'e str) {
        if token.starts_with(['"', '\'']) {
            self.push_literal(token);
        } else if token.starts_with("//") || self.is_key() {
            let new = text::hash(self.key, token).text;
            self.hashed.text.push_str(&new);
        } else {
            if CHARACTER_FUNCTIONS.contains(&token) && self.previous(0) == "." {
                self.hashed.partial_matches.push(format!("{token}()"));
            }
            self.hashed.text.push_str(token);
        }
        if !token.trim().is_empty() {
            self.tokens.push(token);
        }
    }

    fn push_literal(&mut self, token: &str) {
        let quotes = quotes(token);
        let inner = token.strip_prefix(quotes).unwrap_or(token);
        let closed = inner.strip_suffix(quotes);
        let inner = closed.unwrap_or(inner);
        let HashedString { text, partial_matches } = text::hash(self.key, inner);
        let edges = (self.previous(0) == "(")
            .then(|| self.previous(1))
            .and_then(|function| SUBSTRING_TESTS.iter().find(|(name, ..)| *name == function));
        if let Some((name, first, last)) = edges {
            let starts_in_word =
                *first && is_inside_word(inner.chars().next(), text.chars().next());
            let ends_in_word = *last && is_inside_word(inner.chars().last(), text.chars().last());
            if (starts_in_word || ends_in_word) && inner != text {
                self.hashed.partial_matches.push(format!("{name}({token})"));
            }
        }
        self.hashed.partial_matches.extend(partial_matches);
        let end = closed.map_or("", |_| quotes);
        self.hashed.text.extend([quotes, &text, end]);
    }

    /// Whether the next token is a label key, as in `labels.team`.
    fn is_key(&self) -> bool {
        let dots = match (self.previous(0), self.previous(1)) {
            ("?", ".") => 2,
            (".", _) => 1,
            _ => return false,
        };
        LABEL_MAPS.contains(&self.previous(dots))
    }

    fn previous(&self, back: usize) -> &str {
        self.tokens.iter().rev().nth(back).copied().unwrap_or_default()
    }
}

/// Whether a literal's first or last character, before and after hashing, is part of a word. Any
/// other character is a word boundary.
fn is_inside_word(old: Option<char>, new: Option<char>) -> bool {
    old.is_some_and(char::is_alphanumeric) && new.is_some_and(char::is_alphanumeric)
}

/// Whether this prefix starts a raw literal, in which a backslash is an ordinary character.
fn is_raw(before: &str) -> bool {
    matches!(before, "r" | "R" | "br" | "bR" | "Br" | "BR")
}

/// Returns the byte length of the next token: a literal, an identifier, a comment or one character.
fn token_len(text: &str, raw: bool) -> usize {
    let first = text.chars().next().map_or(0, char::len_utf8);
    if text.starts_with("//") {
        return text.find('\n').unwrap_or(text.len());
    }
    if text.starts_with(['"', '\'']) {
        return literal_len(text, raw);
    }
    let end = text.find(|it: char| !it.is_alphanumeric() && it != '_');
    end.unwrap_or(text.len()).max(first)
}

fn quotes(text: &str) -> &str {
    let one = text.get(..1).unwrap_or_default();
    let three = text.get(..3).filter(|it| *it == one.repeat(3));
    // An empty literal is two quotes, and never the start of a triple quote.
    three.unwrap_or(one)
}

/// Returns the byte length of a literal. An unterminated literal extends to the end of the input.
fn literal_len(text: &str, raw: bool) -> usize {
    let quotes = quotes(text);
    let mut at = quotes.len();
    while let Some(rest) = text.get(at..).filter(|it| !it.is_empty()) {
        if rest.starts_with(quotes) {
            return at.saturating_add(quotes.len());
        }
        let escape = !raw && rest.starts_with('\\');
        let characters = rest.chars().take(if escape { 2 } else { 1 });
        let length = characters.map(char::len_utf8).sum::<usize>();
        at = at.saturating_add(length);
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hashed(expression: &str) -> HashedString {
        hash(Key::from_salt("salt"), expression)
    }

    fn name(text: &str) -> String {
        text::hash(Key::from_salt("salt"), text).text
    }

    #[test]
    fn literals_and_label_keys_are_hashed_but_fields_are_not() {
        let team = name("acmeteam");
        let orders = name("orders");
        let found = hashed(
            "object.metadata.labels.acmeteam == 'orders' && labels[\"acmeteam\"] != '' && x.orders",
        );
        assert_eq!(
            found.text,
            format!(
                "object.metadata.labels.{team} == '{orders}' && labels[\"{team}\"] != '' && x.orders"
            )
        );
        assert_eq!(found.partial_matches, [""; 0]);
        assert_eq!(
            hashed("labels.?acmeteam.orValue('''orders''') // orders").text,
            format!("labels.?{team}.orValue('''{orders}''') // {orders}")
        );
    }

    #[test]
    fn character_operations_are_reported() {
        for (expression, expected) in [
            ("a.matches('^x')", "matches()"),
            ("a.startsWith('orders')", "startsWith('orders')"),
            ("a.contains(\"orders-\")", "contains(\"orders-\")"),
        ] {
            assert_eq!(hashed(expression).partial_matches, [expected], "{expression}");
        }
        for expression in ["a.startsWith('orders-')", "a.endsWith('-orders')", "matches == 1"] {
            assert_eq!(hashed(expression).partial_matches, [""; 0], "{expression}");
        }
    }

    #[test]
    fn raw_literal_may_end_with_backslash() {
        let found = hashed(r"a.replace(r'\', '-') == 'orders'");
        let expected = format!(r"a.replace(r'\', '-') == '{}'", name("orders"));
        assert_eq!(found.text, expected);
    }

    #[test]
    fn malformed_input_keeps_its_length() {
        for text in ["'", "\"\"\"", "'\\", "a.'\u{e9}", "labels.", ""] {
            assert_eq!(hashed(text).text.len(), text.len(), "{text}");
        }
    }
}
