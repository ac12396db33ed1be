//! Quotes the arguments of the commands that firebreak prints.

use shlex::Quoter;

/// Quotes an argument for a shell, if necessary.
pub(crate) fn shell_quote(text: &str) -> String {
    // `shlex` would quote `key=value` and `--flag=value`, although `=` is special only in a command's first word.
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "-_./=,:".contains(letter);
    if !text.is_empty() && text.chars().all(is_plain) {
        return text.to_owned();
    }

    // Single quotes keep a JSON patch readable. `shlex` would escape each of its quotes if it has a backslash.
    if !text.contains('\'') {
        return format!("'{text}'");
    }

    // Without the check for NUL, quoting cannot fail.
    Quoter::new().allow_nul(true).quote(text).unwrap_or_default().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_words_with_special_characters_are_quoted() {
        for (word, quoted) in [
            ("firebreak.dev/confirm=orders", "firebreak.dev/confirm=orders"),
            ("--now=2027-01-04T12:00:00Z", "--now=2027-01-04T12:00:00Z"),
            ("https://example.com/?a", "'https://example.com/?a'"),
            ("app=a b", "'app=a b'"),
            (r#"{"spec":{}}"#, r#"'{"spec":{}}'"#),
            (r#"{"note":"\"a\""}"#, r#"'{"note":"\"a\""}'"#),
            ("$(id)", "'$(id)'"),
            ("it's", r#""it's""#),
        ] {
            assert_eq!(shell_quote(word), quoted);
            assert_eq!(shlex::split(quoted).unwrap(), [word]);
        }
    }
}
