//! Escapes untrusted strings for display, so that invisible characters cannot hide text or break
//! lines.

use std::ops::RangeInclusive;

/// Characters that have zero width, end a line or change the text direction, and so can disguise a
/// string.
const INVISIBLE: [RangeInclusive<char>; 6] = [
    '\u{200b}'..='\u{200f}',
    '\u{2028}'..='\u{202e}',
    '\u{2060}'..='\u{206f}',
    '\u{feff}'..='\u{feff}',
    '\u{fffe}'..='\u{ffff}',
    '\u{e0000}'..='\u{e007f}',
];

/// Escapes control and invisible characters, for example as `\u{1b}`. Newlines are preserved.
#[must_use]
pub(crate) fn escape_invisible(text: &str) -> String {
    escape_matching(text, |c| c != '\n' && is_invisible(c))
}

/// Escapes control and invisible characters, including newlines. Used for names.
#[must_use]
pub fn escape_to_one_line(text: &str) -> String {
    escape_matching(text, is_invisible)
}

fn is_invisible(c: char) -> bool {
    c.is_control() || INVISIBLE.iter().any(|range| range.contains(&c))
}

fn escape_matching(text: &str, needs_escape: impl Fn(char) -> bool) -> String {
    // Most strings need no escapes. Without an early exit, this loop is vectorized.
    let is_plain = |byte: u8| matches!(byte, b' '..=b'~') || (byte == b'\n' && !needs_escape('\n'));
    if text.bytes().fold(true, |all, it| all & is_plain(it)) {
        return text.to_owned();
    }
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        if needs_escape(c) {
            escaped.extend(c.escape_unicode());
        } else {
            escaped.push(c);
        }
    }
    escaped
}

/// Returns the first few of the different names on one line, and the number of the others.
pub(crate) fn short_list<N: AsRef<str>>(names: impl IntoIterator<Item = N>) -> String {
    const MAX_NAMED: usize = 4;
    let mut seen = std::collections::BTreeSet::new();
    let names = names.into_iter().map(|name| escape_to_one_line(name.as_ref()));
    let names: Vec<String> = names.filter(|name| seen.insert(name.clone())).collect();
    match names.split_at(names.len().min(MAX_NAMED)) {
        (named, []) => named.join(", "),
        (named, others) => format!("{} and {} more", named.join(", "), others.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invisible_characters_are_escaped() {
        assert_eq!(escape_invisible("é ☃\n"), "é ☃\n");
        assert_eq!(escape_invisible("a\u{1b}[31m\r"), "a\\u{1b}[31m\\u{d}");
        assert_eq!(escape_invisible("\u{202e}txt\u{200b}"), "\\u{202e}txt\\u{200b}");
        assert_eq!(escape_to_one_line("a\nb"), "a\\u{a}b");
    }
}
