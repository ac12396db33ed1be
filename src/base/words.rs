//! The shapes of harmless text, and the words of other text.

use std::collections::BTreeSet;
use std::ops::Range;

use jiff::Timestamp;

use super::object::OMITTED;

/// Stands for one word of a script. Without punctuation, it leaves the syntax as it was.
const OMITTED_WORD: &str = "omitted";

/// Maximum length of a word that starts with a digit, such as `1h30m` or `1073741824`.
const MAX_QUANTITY_LEN: usize = 12;
/// Maximum number of digits at the end of a keyword, such as `AES256`.
const MAX_KEYWORD_DIGITS: usize = 3;

/// Whether a text is harmless in any field: a switch, a time, a reference to a variable, or a sign
/// such as `*`.
pub(crate) fn is_harmless(text: &str) -> bool {
    let is_sign = text.len() <= 2 && !text.contains(char::is_alphanumeric);
    let variable = text.strip_prefix("$(").and_then(|rest| rest.strip_suffix(')'));
    let is_reference = variable.is_some_and(|name| {
        name.chars().all(|letter| letter.is_ascii_uppercase() || letter == '_')
    });

    is_sign || is_reference || is_switch(text) || text.parse::<Timestamp>().is_ok()
}

fn is_switch(text: &str) -> bool {
    let switches = ["false", "n", "no", "off", "on", "true", "y", "yes"];
    switches.iter().any(|switch| text.eq_ignore_ascii_case(switch))
}

/// Whether a text has only plain words, numbers and quantities, and assigns nothing.
pub(crate) fn is_keywords(text: &str) -> bool {
    text.split(|letter| " -_./,:+%*()[]'\"".contains(letter)).all(|word| {
        if word.starts_with(|letter: char| letter.is_ascii_digit()) {
            return word.len() <= MAX_QUANTITY_LEN
                && word.chars().all(|letter| letter.is_ascii_alphanumeric());
        }

        let letters = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
        letters.chars().all(|letter| letter.is_ascii_alphabetic())
            && word.len() - letters.len() <= MAX_KEYWORD_DIGITS
    })
}

/// Returns the plain words of another tool's error. An error may repeat a connection string or a
/// statement, so assignments, logins and the literals of SQL are omitted.
pub(crate) fn quotable_error(error: &str) -> String {
    let mut words: Vec<&str> = Vec::new();
    let mut is_in_literal = false;

    for word in error.split_whitespace() {
        // The apostrophe of "can't" starts no literal.
        let is_contraction = word.ends_with("n't");
        let quotes = if is_contraction { 0 } else { word.matches('\'').count() };

        if !is_in_literal && quotes == 0 && is_keywords(word.trim_end_matches([';', '!', '?'])) {
            words.push(word);
        } else if words.last() != Some(&OMITTED) {
            words.push(OMITTED);
        }
        is_in_literal ^= quotes % 2 == 1;
    }
    words.join(" ")
}

/// Returns the places of the template expressions in a text, such as `{{inputs.parameters.pod}}`.
fn template_expressions(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut start = None;
    for (position, pair) in text.as_bytes().windows(2).enumerate() {
        if pair == b"{{" {
            start = Some(position);
        } else if pair == b"}}"
            && let Some(start) = start.take()
        {
            found.push(start..position + 2);
        }
    }
    found
}

/// Replaces each template expression with `value`.
pub(crate) fn with_templates_set_to(text: &str, value: &str) -> String {
    replace_ranges(text, template_expressions(text), value)
}

/// Returns the places of the words of a text.
pub(crate) fn places(text: &str) -> Vec<Range<usize>> {
    let mut found: Vec<Range<usize>> = Vec::new();
    for (position, letter) in text.char_indices() {
        if !letter.is_alphanumeric() && !"-_.".contains(letter) {
            continue;
        }

        let end = position + letter.len_utf8();
        match found.last_mut() {
            Some(word) if word.end == position => word.end = end,
            _ => found.push(position..end),
        }
    }

    found.retain(|word| part(text, word).contains(char::is_alphanumeric));
    found
}

/// Returns the places of the words that are not in `known`. The name of a parameter in a template
/// expression is always known, because only a caller shows whether it matters.
pub(crate) fn unknown_words(text: &str, known: &BTreeSet<&str>) -> Vec<Range<usize>> {
    let mut unknown = places(text);
    unknown.retain(|place| {
        let word = part(text, place);
        let before = text.get(..place.start).unwrap_or_default();
        let is_parameter = before.trim_end_matches(' ').ends_with("{{");

        !(is_parameter || is_switch(word) || known.contains(word))
    });
    unknown
}

/// Replaces the words at these places, which are in order.
pub(crate) fn without_words(text: &str, places: impl IntoIterator<Item = Range<usize>>) -> String {
    replace_ranges(text, places, OMITTED_WORD)
}

pub(crate) fn part<'t>(text: &'t str, place: &Range<usize>) -> &'t str {
    text.get(place.clone()).unwrap_or_default()
}

fn replace_ranges(text: &str, places: impl IntoIterator<Item = Range<usize>>, new: &str) -> String {
    let mut replaced = String::with_capacity(text.len());
    let mut position = 0;
    for place in places {
        replaced.push_str(part(text, &(position..place.start)));
        replaced.push_str(new);
        position = place.end;
    }

    replaced.push_str(part(text, &(position..text.len())));
    replaced
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keywords_are_plain_words_and_quantities() {
        for text in ["Cluster in healthy state", "1h30m", "host all all 10.0.0.0/8 scram-sha-256"] {
            assert!(is_keywords(text), "{text}");
        }
        for text in ["host all all all ldap ldapbindpasswd=secret", "a1b2c3", "ann:secret@db"] {
            assert!(!is_keywords(text), "{text}");
        }
    }

    #[test]
    fn error_keeps_its_cause_and_loses_logins_and_literals() {
        for (error, expected) in [
            (
                "can't reach orders-1: 10.0.0.7:3306 refused",
                "can't reach orders-1: 10.0.0.7:3306 refused",
            ),
            ("open root:hunter@tcp(db:3306)/ failed", "open (omitted) failed"),
            ("near 'IDENTIFIED BY hunter' at line 1", "near (omitted) at line 1"),
            ("host=db password=hunter: timeout", "(omitted) timeout"),
        ] {
            assert_eq!(quotable_error(error), expected);
            assert_eq!(quotable_error(expected), expected);
        }
    }

    #[test]
    fn random_text_keeps_only_its_punctuation_and_parameters() {
        let pieces = ["{{", "}}", "{", "secret", "é", " ", "-", "=", "\n", "'", "."];
        let mut rng = fastrand::Rng::with_seed(7);

        for _ in 0..2_000 {
            let text: String = (0..rng.usize(..12)).map(|_| rng.choice(pieces).unwrap()).collect();
            let masked = without_words(&text, unknown_words(&text, &BTreeSet::new()));

            assert!(text.contains("{{") || !masked.contains("secret"), "{text:?}");
            assert_eq!(masked.matches('=').count(), text.matches('=').count(), "{text:?}");
            assert!(with_templates_set_to(&text, "").len() <= text.len(), "{text:?}");
        }
    }
}
