//! Escapes untrusted strings for display, so that invisible characters cannot hide text or break
//! lines.

use std::ops::RangeInclusive;

/// Characters that have zero width, end a line or change the text direction, and so can disguise a
/// string.
const UNSEEN: [RangeInclusive<char>; 6] = [
    '\u{200b}'..='\u{200f}',
    '\u{2028}'..='\u{202e}',
    '\u{2060}'..='\u{206f}',
    '\u{feff}'..='\u{feff}',
    '\u{fffe}'..='\u{ffff}',
    '\u{e0000}'..='\u{e007f}',
];

/// Escapes control and invisible characters, for example as `\u{1b}`. Newlines are preserved.
#[must_use]
pub fn visible(text: &str) -> String {
    spelled(text, |c| c != '\n' && is_unseen(c))
}

/// Escapes control and invisible characters, including newlines. Used for names.
#[must_use]
pub fn on_one_line(text: &str) -> String {
    spelled(text, is_unseen)
}

fn is_unseen(c: char) -> bool {
    c.is_control() || UNSEEN.iter().any(|range| range.contains(&c))
}

fn spelled(text: &str, wrong: impl Fn(char) -> bool) -> String {
    let mut spelled = String::with_capacity(text.len());
    for c in text.chars() {
        if wrong(c) {
            spelled.extend(c.escape_unicode());
        } else {
            spelled.push(c);
        }
    }
    spelled
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_has_no_sign_is_spelled() {
        assert_eq!(visible("é ☃\n"), "é ☃\n");
        assert_eq!(visible("a\u{1b}[31m\r"), "a\\u{1b}[31m\\u{d}");
        assert_eq!(visible("\u{202e}txt\u{200b}"), "\\u{202e}txt\\u{200b}");
        assert_eq!(on_one_line("a\nb"), "a\\u{a}b");
    }
}
