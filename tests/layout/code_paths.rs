//! Extracts paths from Rust code.
//!
//! A path such as `std::fs::read` is found anywhere in the code: in a `use` with nested braces, in
//! a derive, or inside an expression. Comments and literals are ignored.

/// A path that occurs in Rust code.
pub(crate) struct CodePath<'a> {
    /// Line on which the path starts.
    pub(crate) line: usize,
    /// Number of inline modules that enclose the path.
    pub(crate) modules: usize,
    /// Segments of the path, including the prefix of a brace group.
    pub(crate) segments: Vec<&'a str>,
}

/// Returns every path in the code, in order. A single identifier is a path of one segment.
pub(crate) fn paths(code: &str) -> Vec<CodePath<'_>> {
    let tokens = tokens(code);
    let mut found = Vec::new();
    let mut at = 0;
    let mut braces = 0;
    let mut modules: Vec<usize> = Vec::new();
    while let Some(token) = tokens.get(at) {
        if is_identifier(token.text) {
            let from = found.len();
            at = read_path(&tokens, at, &[], &mut found);
            for code_path in found.iter_mut().skip(from) {
                code_path.modules = modules.len();
            }
            continue;
        }
        if token.text == "{" {
            braces += 1;
            if at >= 2 && text(&tokens, at - 2) == "mod" {
                modules.push(braces);
            }
        } else if token.text == "}" {
            modules.pop_if(|opened| *opened == braces);
            braces -= 1;
        }
        at += 1;
    }
    found
}

struct Token<'a> {
    line: usize,
    text: &'a str,
}

/// Parses the path at token `at` and prepends `prefix`. Returns the index after the path.
fn read_path<'a>(
    tokens: &[Token<'a>],
    mut at: usize,
    prefix: &[&'a str],
    found: &mut Vec<CodePath<'a>>,
) -> usize {
    let line = tokens[at].line;
    let mut segments = prefix.to_vec();
    loop {
        segments.push(tokens[at].text);
        let next = text(tokens, at + 2);
        if text(tokens, at + 1) != "::" || !(is_identifier(next) || next == "*" || next == "{") {
            break;
        }
        if next == "{" {
            return read_group(tokens, at + 3, &segments, found);
        }
        at += 2;
    }
    found.push(CodePath { line, modules: 0, segments });
    at + 1
}

/// Parses the paths in a brace group and prepends `prefix` to each. Returns the index after the
/// group.
fn read_group<'a>(
    tokens: &[Token<'a>],
    mut at: usize,
    prefix: &[&'a str],
    found: &mut Vec<CodePath<'a>>,
) -> usize {
    while at < tokens.len() {
        at = match text(tokens, at) {
            "}" => return at + 1,
            "," => at + 1,
            "as" => at + 2,
            _ => read_path(tokens, at, prefix, found),
        };
    }
    at
}

fn text<'a>(tokens: &[Token<'a>], at: usize) -> &'a str {
    tokens.get(at).map_or("", |token| token.text)
}

fn is_identifier(text: &str) -> bool {
    text.starts_with(|c: char| c.is_alphabetic() || c == '_')
}

/// Splits code into identifiers and punctuation, without comments and literals.
fn tokens(code: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    let mut rest = code;
    let mut line = 1;
    while !rest.is_empty() {
        let skipped = skipped_len(rest);
        let (text, after) = rest.split_at(skipped.unwrap_or_else(|| token_len(rest)));
        if skipped.is_none() {
            tokens.push(Token { line, text });
        }
        line += text.matches('\n').count();
        rest = after;
    }
    tokens
}

/// Returns the length of the leading identifier or punctuation. `::` is one token.
fn token_len(rest: &str) -> usize {
    let ident_end = rest.find(|c: char| !c.is_alphanumeric() && c != '_');
    match ident_end.unwrap_or(rest.len()) {
        0 if rest.starts_with("::") => 2,
        0 => rest.chars().next().map_or(0, char::len_utf8),
        length => length,
    }
}

/// Returns the length of the leading whitespace, comment or literal.
fn skipped_len(rest: &str) -> Option<usize> {
    let space = rest.len() - rest.trim_start().len();
    if space > 0 {
        return Some(space);
    }
    if rest.starts_with("//") {
        return Some(rest.find('\n').unwrap_or(rest.len()));
    }
    if rest.starts_with("/*") {
        return Some(rest.find("*/").map_or(rest.len(), |end| end + 2));
    }
    raw_string(rest).or_else(|| string(rest)).or_else(|| character(rest))
}

fn raw_string(rest: &str) -> Option<usize> {
    let body = rest.strip_prefix('b').unwrap_or(rest).strip_prefix('r')?;
    let opened = body.trim_start_matches('#').strip_prefix('"')?;
    let close = format!("\"{}", "#".repeat(body.len() - opened.len() - 1));
    let end = opened.find(&close)?;
    Some(rest.len() - opened.len() + end + close.len())
}

fn string(rest: &str) -> Option<usize> {
    let mut escaped = false;
    for (at, c) in rest.strip_prefix('"')?.char_indices() {
        match c {
            '"' if !escaped => return Some(at + 2),
            _ => escaped = c == '\\' && !escaped,
        }
    }
    Some(rest.len())
}

/// Returns the length of a leading character literal, or `None` if there is none, as for a
/// lifetime.
fn character(rest: &str) -> Option<usize> {
    let body = rest.strip_prefix('\'')?;
    if body.starts_with('\\') {
        return Some(body.get(2..)?.find('\'')? + 4);
    }
    let length = body.chars().next()?.len_utf8();
    body.get(length..)?.starts_with('\'').then_some(length + 2)
}

#[test]
fn paths_are_found_in_code_but_not_in_comments_or_literals() {
    let code = r##"
        //! crate::comment
        use std::{fs::{self, File as F}, env};
        /* crate::comment */
        fn f<'a>(c: char) { crate::object::read("crate::text", 'c', '\'', r#"" crate::raw "#) }
        mod tests { use super::*; }
        fn g() { super::up }
    "##;
    let found_paths: Vec<String> = paths(code)
        .iter()
        .filter(|code_path| code_path.segments.len() > 1)
        .map(|code_path| {
            format!("{} {} {}", code_path.line, code_path.modules, code_path.segments.join("::"))
        })
        .collect();
    let expected = [
        "3 0 std::fs::self",
        "3 0 std::fs::File",
        "3 0 std::env",
        "5 0 crate::object::read",
        "6 1 super::*",
        "7 0 super::up",
    ];
    assert_eq!(found_paths, expected);
}
