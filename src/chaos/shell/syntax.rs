//! Tokens and words, from `brush-parser`.
//!
//! Scripts come from untrusted users. The crate recurses on nested expansions and backtracks within them, so input that
//! would exhaust the stack or take exponential time is reported as unparsed instead.

use std::panic::catch_unwind;

use brush_parser::word::{self, WordPiece, WordPieceWithSource};
use brush_parser::{ParserOptions, uncached_tokenize_str};

use super::RUNTIME_VALUE;

/// Maximum number of brackets that may be nested in the text given to the tokenizer, which recurses on them.
const MAX_TOKENIZER_NESTING: usize = 128;
/// Maximum nesting of brackets in one word. Each level can triple the work of the word parser.
const MAX_WORD_NESTING: usize = 5;
/// After a syntax error, the tokenizer reads at most this many times the length of the script.
const RECOVERY_BUDGET: usize = 64;

/// A token. A here-document is its operator followed by three words: tag, body, tag.
#[derive(Debug)]
pub(super) enum Token {
    Operator(String),
    /// A word as written, with its quotes.
    Word(String),
}

/// A word after quote removal.
pub(super) struct Expansion {
    /// The value, with `RUNTIME_VALUE` in place of each expansion.
    pub(super) value: String,
    /// The scripts of its command substitutions.
    pub(super) substitutions: Vec<String>,
    /// False if the word may run commands that are not among `substitutions`.
    pub(super) complete: bool,
}

/// Tokenizes a script. Lines that start something that never ends are skipped and added to `unparsed`.
pub(super) fn tokenize(text: &str, unparsed: &mut Vec<String>) -> Vec<Token> {
    let text = text.replace("\r\n", "\n");
    if let Some(tokens) = try_tokenize(&text) {
        return tokens;
    }
    let mut budget = text.len().saturating_mul(RECOVERY_BUDGET);
    let mut tokens = Vec::new();
    let mut rest = text.as_str();
    while let Some(line) = rest.split_inclusive('\n').next() {
        let length = if let Some((length, found)) = shortest_prefix(rest, &mut budget) {
            tokens.extend(found);
            length
        } else {
            unparsed.push(line.to_owned());
            line.len()
        };
        rest = rest.get(length..).unwrap_or_default();
    }
    tokens
}

/// Returns the length and the tokens of the fewest lines that tokenize. Without budget, only one line is tried.
fn shortest_prefix(text: &str, budget: &mut usize) -> Option<(usize, Vec<Token>)> {
    let mut length = 0;
    for line in text.split_inclusive('\n') {
        if length > 0 {
            *budget = budget.checked_sub(length + line.len())?;
        }
        length += line.len();
        if !line.ends_with("\\\n")
            && let Some(tokens) = try_tokenize(text.get(..length)?)
        {
            return Some((length, tokens));
        }
    }
    None
}

fn try_tokenize(text: &str) -> Option<Vec<Token>> {
    if nesting_bound(text) > MAX_TOKENIZER_NESTING {
        return None;
    }
    let text = format!("{text}\n");
    let options = options().tokenizer_options();
    let found = catch_unwind(|| uncached_tokenize_str(&text, &options).ok()).ok()??;
    let mut tokens = Vec::with_capacity(found.len());
    // The end of the previous token, if that is a number: directly before a redirection it is a file descriptor.
    let mut number_end = None;
    for token in found {
        match token {
            brush_parser::Token::Word(word, span) => {
                let is_number = word.bytes().all(|it| it.is_ascii_digit());
                number_end = is_number.then_some(span.end.index);
                tokens.push(Token::Word(word));
            }
            brush_parser::Token::Operator(operator, span) => {
                if number_end.take() == Some(span.start.index) && operator.starts_with(['<', '>']) {
                    tokens.pop();
                }
                tokens.push(Token::Operator(operator));
            }
        }
    }
    Some(tokens)
}

/// Removes the quotes of a word and replaces its expansions.
pub(super) fn expand_word(raw: &str) -> Expansion {
    let single_quoted = raw.strip_prefix('\'').and_then(|it| it.strip_suffix('\''));
    if let Some(text) = single_quoted.filter(|it| !it.contains('\'')) {
        return Expansion::literal(text);
    }
    if !raw.contains(['\'', '"', '\\', '$', '`']) {
        return Expansion::literal(raw);
    }
    let mut expansion = Expansion::literal("");
    expansion.parse(raw, |it| word::parse(it, &options()).ok());
    expansion
}

/// Replaces the expansions in the body of a here-document, unless its tag is quoted.
pub(super) fn expand_here_document(body: &str, is_quoted: bool) -> Expansion {
    if is_quoted || !body.contains(['\\', '$', '`']) {
        return Expansion::literal(body);
    }
    let mut expansion = Expansion::literal("");
    // Line by line, so that the nesting limit applies to each.
    for line in body.split_inclusive('\n') {
        expansion.parse(line, |it| word::parse_heredoc(it, &options()).ok());
    }
    expansion
}

type Parse = fn(&str) -> Option<Vec<WordPieceWithSource>>;

impl Expansion {
    fn literal(value: &str) -> Self {
        Self { value: value.to_owned(), substitutions: Vec::new(), complete: true }
    }

    fn parse(&mut self, raw: &str, parse: Parse) {
        let is_safe = nesting_bound(raw) <= MAX_WORD_NESTING;
        let pieces = is_safe.then(|| catch_unwind(|| parse(raw)).ok()?).flatten();
        if let Some(pieces) = pieces {
            self.append(raw, pieces);
        } else {
            self.value.push_str(RUNTIME_VALUE);
            self.complete = false;
        }
    }

    fn append(&mut self, raw: &str, pieces: Vec<WordPieceWithSource>) {
        for piece in pieces {
            match piece.piece {
                WordPiece::Text(text) => self.append_text(&text),
                WordPiece::SingleQuotedText(text) => self.value.push_str(&text),
                WordPiece::AnsiCQuotedText(text) => self.value.push_str(&text.replace("\\n", "\n")),
                WordPiece::EscapeSequence(text) => self.value.extend(text.chars().skip(1)),
                WordPiece::DoubleQuotedSequence(inner)
                | WordPiece::GettextDoubleQuotedSequence(inner) => self.append(raw, inner),
                WordPiece::CommandSubstitution(text)
                | WordPiece::BackquotedCommandSubstitution(text) => {
                    self.value.push_str(RUNTIME_VALUE);
                    self.substitutions.push(text);
                }
                WordPiece::TildeExpansion(_)
                | WordPiece::ParameterExpansion(_)
                | WordPiece::ArithmeticExpression(_) => {
                    self.value.push_str(RUNTIME_VALUE);
                    // As in `${NAME:-$(command)}`.
                    let source = raw.get(piece.start_index + 1..piece.end_index);
                    self.complete &=
                        !source.is_some_and(|it| it.contains("$(") || it.contains('`'));
                }
            }
        }
    }

    /// Appends literal text. Within double quotes the crate leaves backquotes in it, unless they come first.
    fn append_text(&mut self, text: &str) {
        self.complete &= text.matches('`').count().is_multiple_of(2);
        for (index, part) in text.split('`').enumerate() {
            if index.is_multiple_of(2) {
                self.value.push_str(part);
            } else {
                self.value.push_str(RUNTIME_VALUE);
                self.substitutions.push(part.to_owned());
            }
        }
    }
}

fn options() -> ParserOptions {
    ParserOptions {
        enable_extended_globbing: false,
        tilde_expansion_at_word_start: false,
        ..ParserOptions::default()
    }
}

/// Returns an upper bound on the nesting depth of expansions that holds however quotes are interpreted.
///
/// It counts every opening bracket from the first nested expansion on, except those that close before any other bracket
/// or quote. An array subscript counts three times, because the word parser tries it once for each operator.
fn nesting_bound(text: &str) -> usize {
    let bytes = text.as_bytes();
    let mut bound = 0;
    for (at, byte) in bytes.iter().enumerate() {
        let previous = at.checked_sub(1).map_or(b' ', |it| bytes[it]);
        let (closer, weight) = match (previous, byte) {
            (b'$', b'{') => (b'}', 1),
            (b'$', b'[') => (b']', 1),
            (_, b'(') if previous == b'$' || bound > 0 => (b')', 1),
            (b'_' | b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z', b'[') if bound > 0 => (b']', 3),
            _ => continue,
        };
        let mut rest = bytes[at + 1..].iter();
        if rest.find(|it| b"()[]{}'\"`\\#<".contains(it)) != Some(&closer) {
            bound += weight;
        }
    }
    bound
}
