//! Format-preserving, collision-free hashing of one word.
//!
//! The result has the same length and character classes as the input. Length limits therefore still
//! hold, a valid label stays valid, and names are equal, or share leading words, exactly when they
//! did before.

use super::digest::Key;
use super::vocabulary::{is_preserved, split_at_preserved};

/// Alphabets within which characters are substituted. Their order affects the result.
const LETTERS: &[u8] = b"abcdefghijklmnopqrstuvwxyz";
const LOWER_ALPHANUMERIC: &[u8] = b"abcdefghijklmnopqrstuvwxyz0123456789";
const ALPHANUMERIC: &[u8] = b"abcdefghijklmnopqrstuvwxyz0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
const DIGITS: &[u8] = b"0123456789";

/// Words up to this length are permuted. For longer ones, the chance of a collision is negligible.
const MAX_PERMUTED_LEN: usize = 20;
/// Number of Feistel rounds for a short word.
const FEISTEL_ROUNDS: u8 = 10;
/// Maximum number of trailing digits that count as a numeric suffix.
const MAX_SUFFIX_DIGITS: usize = 8;
/// Length of an AWS account ID, which is hashed although it is a number.
const AWS_ACCOUNT_ID_LEN: usize = 12;

/// Suffixes that make a number a quantity or a duration.
const UNITS: &[&str] = &[
    "b", "bps", "d", "e", "g", "gb", "gbit", "gbps", "gi", "gib", "h", "k", "kb", "kbit", "kbps",
    "ki", "kib", "m", "mb", "mbit", "mbps", "mi", "mib", "min", "ms", "n", "ns", "p", "pi", "s",
    "t", "tb", "ti", "tib", "u", "us", "w", "y", "z",
];

/// Hashes one word, a run of letters and digits.
pub(super) fn hash(key: Key, word: &str) -> String {
    if !word.is_ascii() {
        return hash_non_ascii(key, word);
    }
    if is_preserved(word) {
        return word.to_owned();
    }
    if let Some((before, known, after)) = split_at_preserved(word) {
        return format!("{}{known}{}", hash(key, before), hash(key, after));
    }
    if is_number(word) {
        return hash_number(key, word);
    }
    let letters = word.trim_end_matches(|it: char| it.is_ascii_digit());
    let digits = word.get(letters.len()..).unwrap_or_default();
    if letters.bytes().all(|it| it.is_ascii_alphabetic()) && digits.len() <= MAX_SUFFIX_DIGITS {
        return format!("{}{digits}", hash_letters(key, letters));
    }
    if is_quantity(word) {
        return word.to_owned();
    }
    hash_mixed(key, word)
}

/// Preserves a count or an ordinal, but hashes an AWS account ID, which identifies its owner.
fn hash_number(key: Key, word: &str) -> String {
    if word.len() == AWS_ACCOUNT_ID_LEN {
        return cycle_walk(key, word, DIGITS, |_| true);
    }
    word.to_owned()
}

fn is_number(word: &str) -> bool {
    word.bytes().all(|it| it.is_ascii_digit())
}

/// Whether a word is a quantity, such as `1h30m`, or part of a timestamp, such as `01T00`.
fn is_quantity(word: &str) -> bool {
    let mut rest = word;
    while !rest.is_empty() {
        let unit = rest.trim_start_matches(|it: char| it.is_ascii_digit());
        let end = unit.find(|it: char| it.is_ascii_digit());
        let (letters, next) = unit.split_at(end.unwrap_or(unit.len()));
        let known = letters.is_empty() || UNITS.contains(&letters.to_lowercase().as_str());
        if unit.len() == rest.len() || !known {
            return false;
        }
        rest = next;
    }
    true
}

/// Hashes letters and preserves their case. A single letter reveals nothing and is left unchanged.
fn hash_letters(key: Key, word: &str) -> String {
    let lower = word.to_ascii_lowercase();
    if word.len() < 2 || is_preserved(&lower) {
        return word.to_owned();
    }
    let is_not_preserved = |it: &str| !is_preserved(it) && split_at_preserved(it).is_none();
    let hashed = cycle_walk(key, &lower, LETTERS, is_not_preserved);
    let cased = hashed.chars().zip(word.chars());
    let cased = cased.map(
        |(new, old)| {
            if old.is_ascii_uppercase() { new.to_ascii_uppercase() } else { new }
        },
    );
    cased.collect()
}

/// Hashes a mix of letters and digits, typically a generated name. The result is also such a mix,
/// and starts with the same class of character.
fn hash_mixed(key: Key, word: &str) -> String {
    let upper = |it: &str| it.bytes().any(|it| it.is_ascii_uppercase());
    let first = |it: &str| it.starts_with(|it: char| it.is_ascii_alphabetic());
    let alphabet = if upper(word) { ALPHANUMERIC } else { LOWER_ALPHANUMERIC };
    cycle_walk(key, word, alphabet, |it| {
        upper(it) == upper(word) && first(it) == first(word) && is_mixed(it)
    })
}

fn is_mixed(word: &str) -> bool {
    let letters = word.trim_end_matches(|it: char| it.is_ascii_digit());
    let ordered = letters.bytes().all(|it| it.is_ascii_alphabetic());
    let ordered = ordered && word.len().saturating_sub(letters.len()) <= MAX_SUFFIX_DIGITS;
    !ordered && !is_quantity(word) && !is_preserved(word) && split_at_preserved(word).is_none()
}

/// Maps a word to another one that also satisfies the predicate, by cycle walking. A permutation
/// consists of cycles, so at worst the search ends at the word itself.
fn cycle_walk(key: Key, word: &str, alphabet: &[u8], accept: impl Fn(&str) -> bool) -> String {
    let mut attempt: u64 = 0;
    let mut candidate = word.to_owned();
    loop {
        candidate = if word.len() <= MAX_PERMUTED_LEN {
            permute(key, &candidate, alphabet)
        } else {
            generate(key, word, alphabet, attempt)
        };
        if accept(&candidate) {
            return candidate;
        }
        attempt = attempt.saturating_add(1);
    }
}

/// Permutes the words of this alphabet and length with a Feistel network: each half is mixed with
/// the other in turn. This is reversible, so there are no collisions.
fn permute(key: Key, word: &str, alphabet: &[u8]) -> String {
    let middle = word.len() / 2;
    let (left, right) = word.split_at_checked(middle).unwrap_or((word, ""));
    let mut left = left.to_owned();
    let mut right = right.to_owned();
    for round in 0..FEISTEL_ROUNDS {
        left = add_offset(&left, alphabet, seed(key, &[round, size(word)], &right));
        (left, right) = (right, left);
    }
    left + &right
}

/// Adds an offset to a word, treated as a fixed-width number in the base of the alphabet.
fn add_offset(word: &str, alphabet: &[u8], offset: u64) -> String {
    let base = u64::try_from(alphabet.len()).unwrap_or(1).max(1);
    let mut offset = offset;
    let mut moved: Vec<char> = Vec::new();
    for character in word.bytes().rev() {
        let at = alphabet.iter().position(|it| *it == character);
        let at = u64::try_from(at.unwrap_or_default()).unwrap_or_default();
        let sum = (offset % base).saturating_add(at);
        offset = (offset / base).saturating_add(sum / base);
        moved.push(letter(alphabet, sum));
    }
    moved.iter().rev().collect()
}

/// Derives the pseudonym of a long word one character at a time.
fn generate(key: Key, word: &str, alphabet: &[u8], attempt: u64) -> String {
    let draw = |at: usize| {
        let at = u64::try_from(at).unwrap_or(u64::MAX).to_le_bytes();
        letter(alphabet, seed(key, &[at, attempt.to_le_bytes()].concat(), word))
    };
    (0..word.len()).map(draw).collect()
}

/// Replaces a non-ASCII word with ASCII letters.
fn hash_non_ascii(key: Key, word: &str) -> String {
    generate(key, word, LETTERS, 0)
}

fn letter(alphabet: &[u8], at: u64) -> char {
    let length = alphabet.len().max(1);
    let at = usize::try_from(at % u64::try_from(length).unwrap_or(1));
    alphabet.get(at.unwrap_or_default()).map_or('x', |it| char::from(*it))
}

fn seed(key: Key, head: &[u8], word: &str) -> u64 {
    key.digest(&[head, word.as_bytes()].concat())
}

fn size(word: &str) -> u8 {
    u8::try_from(word.len()).unwrap_or(u8::MAX)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn hashed(word: &str) -> String {
        hash(Key::from_salt("salt"), word)
    }

    #[test]
    fn short_words_are_permuted() {
        let pairs = LETTERS.iter().flat_map(|a| LETTERS.iter().map(|b| [*a, *b]));
        let words: BTreeSet<String> =
            pairs.map(|it| String::from_utf8(it.to_vec()).unwrap()).collect();
        let hashes: BTreeSet<String> = words.iter().map(|it| hashed(it)).collect();
        assert_eq!(hashes, words);
        let changed = words.iter().filter(|it| hashed(it) != **it).count();
        assert!(changed > 400, "only {changed} words changed");
    }

    #[test]
    fn hash_preserves_length_case_and_numeric_suffix() {
        let billing = hashed("billing");
        assert!(billing != "billing" && billing.len() == 7, "{billing}");
        assert_eq!(hashed("BILLING"), billing.to_uppercase());
        assert_eq!(hashed("billing2"), format!("{billing}2"));
        let drawn = hashed("x7d9f8b6c5q");
        assert!(drawn.len() == 11 && drawn != "x7d9f8b6c5q", "{drawn}");
        assert!(drawn.starts_with(|it: char| it.is_ascii_lowercase()));
        let long = "abcdefghijklmnopqrstuvwxyzabcdefghijklmnopqrstuvwxyz";
        assert_eq!(hashed(long).len(), long.len());
        assert_ne!(hashed(long), hashed(&long.replace("xyz", "xyy")));
    }

    #[test]
    fn vocabulary_numbers_and_quantities_are_preserved() {
        for word in [
            "mysql", "MySQL", "mysql8", "3", "20240101", "1h30m", "10Gi", "01T00", "00Z", "x", "v1",
        ] {
            assert_eq!(hashed(word), word);
        }
        assert!(hashed("mysentinel").ends_with("sentinel"));
        assert_ne!(hashed("123456789012"), "123456789012");
        assert_ne!(hashed("zahlung\u{e9}"), "zahlung\u{e9}");
    }

    #[test]
    fn mixed_words_do_not_collide() {
        let words: BTreeSet<String> = (0..2000).map(|it| format!("a{it}b")).collect();
        let hashes: BTreeSet<String> = words.iter().map(|it| hashed(it)).collect();
        assert_eq!(words.len(), hashes.len());
    }
}
