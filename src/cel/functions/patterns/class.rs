//! Characters and character classes in regular expressions.

use super::scripts;
use super::syntax::{Input, SyntaxError};

/// A character class in the syntax of the `regex` crate, with its weight.
type Class = (String, usize);

/// Weight of a Unicode property class, which expands to hundreds of ranges.
const PROPERTY_WEIGHT: usize = 100;

/// The Perl character classes. They are ASCII-only.
const PERL: &[(char, &str)] = &[
    ('d', "[0-9]"),
    ('D', "[^0-9]"),
    ('s', r"[\t\n\f\r\x20]"),
    ('S', r"[^\t\n\f\r\x20]"),
    ('w', "[0-9A-Za-z_]"),
    ('W', "[^0-9A-Za-z_]"),
];

/// The POSIX character classes, as in `[[:alpha:]]`.
const POSIX: &[&str] = &[
    "alnum", "alpha", "ascii", "blank", "cntrl", "digit", "graph", "lower", "print", "punct",
    "space", "upper", "word", "xdigit",
];

/// Control characters with a single-letter escape.
const CONTROLS: &[(char, char)] =
    &[('a', '\u{7}'), ('f', '\u{c}'), ('n', '\n'), ('r', '\r'), ('t', '\t'), ('v', '\u{b}')];

/// Formats a character so that it matches literally.
pub(super) fn character(c: char) -> String {
    match c {
        c if c.is_ascii_alphanumeric() => c.to_string(),
        c => format!("\\x{{{:X}}}", u32::from(c)),
    }
}

/// Parses a class after its `[`.
pub(super) fn bracketed(input: &mut Input<'_>) -> Result<Class, SyntaxError> {
    let mut class = String::from(if input.take("^") { "[^" } else { "[" });
    let mut weight = 2_usize;
    let mut first = true;
    while first || !input.take("]") {
        first = false;
        let (item, item_weight) = item(input)?;
        class.push_str(&item);
        weight = weight.saturating_add(item_weight);
    }
    class.push(']');
    Ok((class, weight))
}

/// Parses a character, range or nested class within a class.
fn item(input: &mut Input<'_>) -> Result<Class, SyntaxError> {
    if let Some(name) = posix_class(input)? {
        return Ok((name, 2));
    }
    let rest = input.rest;
    if input.take("\\") {
        if let Some(class) = class_escape(input)? {
            return Ok(class);
        }
        input.rest = rest;
    }
    let from = class_char(input)?;
    let mut after = input.rest.chars();
    let range = after.next() == Some('-') && after.next().is_some_and(|c| c != ']');
    if !range {
        return Ok((character(from), 1));
    }
    input.take("-");
    let to = class_char(input)?;
    if to < from {
        return Err(format!("invalid character range {from:?} to {to:?}: start is after end"));
    }
    let range = format!("{}-{}", character(from), character(to));
    Ok((range, 2))
}

/// Parses a POSIX class, such as `[:alpha:]` or `[:^alpha:]`.
fn posix_class(input: &mut Input<'_>) -> Result<Option<String>, SyntaxError> {
    let inside = input.rest.strip_prefix("[:");
    let Some((name, rest)) = inside.and_then(|inside| inside.split_once(":]")) else {
        return Ok(None);
    };
    if !POSIX.contains(&name.strip_prefix('^').unwrap_or(name)) {
        return Err(format!(
            "unknown POSIX class `[:{name}:]`; expected one of {}",
            POSIX.join(", ")
        ));
    }
    input.rest = rest;
    Ok(Some(format!("[[:{name}:]]")))
}

/// Parses one character of a class.
fn class_char(input: &mut Input<'_>) -> Result<char, SyntaxError> {
    match input.next() {
        Some('\\') => char_escape(input),
        Some(c) => Ok(c),
        None => Err("missing closing `]`".into()),
    }
}

/// Parses a class escape after its backslash, such as `\d`, `\pL` or `\p{Greek}`. Returns `None`
/// for any other escape.
pub(super) fn class_escape(input: &mut Input<'_>) -> Result<Option<Class>, SyntaxError> {
    let rest = input.rest;
    let letter = input.next();
    if let Some('p' | 'P') = letter {
        return property(input, letter == Some('P')).map(Some);
    }
    let perl = PERL.iter().find(|(candidate, _)| Some(*candidate) == letter);
    if perl.is_none() {
        input.rest = rest;
    }
    Ok(perl.map(|(_, class)| ((*class).to_owned(), 2)))
}

/// Parses the name of a Unicode property.
fn property(input: &mut Input<'_>, negated: bool) -> Result<Class, SyntaxError> {
    let name = if input.take("{") {
        input.take_until("}").map(str::to_owned)
    } else {
        input.next().map(String::from)
    };
    let name = name.unwrap_or_default();
    let after_caret = name.strip_prefix('^');
    let negated = negated != after_caret.is_some();
    let inside = scripts::property(after_caret.unwrap_or(&name)).ok_or_else(|| {
        format!(
            "unknown Unicode class `{name}`; expected a category or script such as `Lu` or `Greek`"
        )
    })?;
    Ok((format!("[{}{inside}]", if negated { "^" } else { "" }), PROPERTY_WEIGHT))
}

/// Parses a character escape after its backslash.
pub(super) fn char_escape(input: &mut Input<'_>) -> Result<char, SyntaxError> {
    let c = input.next().ok_or("trailing backslash; use `\\\\` for a literal backslash")?;
    let control = CONTROLS.iter().find(|(letter, _)| *letter == c);
    match (c, control) {
        (_, Some((_, control))) => Ok(*control),
        ('x', _) => hexadecimal(input),
        ('0'..='7', _) => octal(input, c),
        (c, _) if c.is_ascii_punctuation() || c.is_ascii_control() || c == ' ' => Ok(c),
        (c, _) => Err(format!("invalid escape sequence `\\{c}`")),
    }
}

/// Parses up to three octal digits. A single digit other than 0 would be a backreference.
fn octal(input: &mut Input<'_>, first: char) -> Result<char, SyntaxError> {
    let mut digits = String::from(first);
    while let Some(digit @ '0'..='7') = input.rest.chars().next().filter(|_| digits.len() < 3) {
        input.next();
        digits.push(digit);
    }
    match digits.as_str() {
        "0" => Ok('\0'),
        digits if digits.len() > 1 => code_point(digits, 8),
        digits => Err(format!("backreference `\\{digits}` is not supported")),
    }
}

fn hexadecimal(input: &mut Input<'_>) -> Result<char, SyntaxError> {
    if input.take("{") {
        return code_point(input.take_until("}").unwrap_or_default(), 16);
    }
    let digits: String = input.next().into_iter().chain(input.next()).collect();
    match digits.chars().count() {
        2 => code_point(&digits, 16),
        _ => code_point("", 16),
    }
}

/// Parses a code point in the given base.
fn code_point(digits: &str, base: u32) -> Result<char, SyntaxError> {
    let valid = digits.chars().all(|c| c.is_digit(base));
    let number = u32::from_str_radix(digits, base).ok().filter(|_| valid);
    let c = number.and_then(char::from_u32);
    c.ok_or_else(|| {
        format!(
            "invalid code point `{digits}`; expected an escape such as `\\x7F` or `\\x{{10FFFF}}`"
        )
    })
}
