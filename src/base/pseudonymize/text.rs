//! Pseudonymizes a string word by word. Separators are preserved, so a compound name is still
//! composed of its parts.

use std::net::Ipv6Addr;

use super::digest::Key;
use super::word;
use crate::base::calendar::zone;

/// Result of pseudonymizing a string.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct HashedString {
    /// The replacement string.
    pub(super) text: String,
    /// Words that a pattern may match only in part. Hashing preserves only whole-word matches.
    pub(super) partial_matches: Vec<String>,
}

/// Hashes every word of a string that is not in the vocabulary.
pub(super) fn hash(key: Key, text: &str) -> HashedString {
    let mut hashed = HashedString::default();
    let mut rest = text;
    let mut before = "";
    while !rest.is_empty() {
        let (kind, length) = next_token(rest, before);
        let Some((token, after)) = rest.split_at_checked(length) else {
            break;
        };
        let new = match kind {
            Token::Word => word::hash(key, token),
            Token::Verbatim => token.to_owned(),
        };
        if new != token && (ends_with_wildcard(before) || starts_with_wildcard(after)) {
            hashed.partial_matches.push(token.to_owned());
        }
        hashed.text.push_str(&new);
        before = token;
        rest = after;
    }
    hashed
}

enum Token {
    Word,
    Verbatim,
}

/// Returns the kind and the byte length of the next token. The length is never zero.
fn next_token(text: &str, before: &str) -> (Token, usize) {
    let first = text.chars().next().map_or(1, char::len_utf8);
    if let Some(length) = escape_len(text).or_else(|| ipv6_len(text)) {
        return (Token::Verbatim, length);
    }
    if !before.ends_with('/')
        && let Some(length) = time_zone_len(text)
    {
        return (Token::Verbatim, length);
    }
    match prefix_len(text, char::is_alphanumeric) {
        0 => (Token::Verbatim, first),
        length => (Token::Word, length),
    }
}

/// Returns the byte length of the longest prefix whose characters satisfy the predicate.
fn prefix_len(text: &str, predicate: impl Fn(char) -> bool) -> usize {
    text.find(|it| !predicate(it)).unwrap_or(text.len())
}

/// Matches an escape sequence, which is not part of a word: `\n`, or `\d` in a pattern.
fn escape_len(text: &str) -> Option<usize> {
    let next = text.strip_prefix('\\')?.chars().next()?;
    Some(next.len_utf8().saturating_add(1))
}

/// Matches an IPv6 address. IPv4 addresses consist of numbers, which are preserved anyway.
fn ipv6_len(text: &str) -> Option<usize> {
    let length = prefix_len(text, |it| it.is_ascii_hexdigit() || matches!(it, ':' | '.'));
    let address = text.get(..length)?;
    let found = address.contains(':') && address.parse::<Ipv6Addr>().is_ok();
    found.then_some(length)
}

/// Matches a time zone such as `Europe/Prague`.
fn time_zone_len(text: &str) -> Option<usize> {
    let part = |it: char| it.is_ascii_alphanumeric() || matches!(it, '/' | '_' | '-' | '+');
    let length = prefix_len(text, part);
    let name = text.get(..length)?;
    let found = name.contains('/') && name.starts_with(|it: char| it.is_ascii_uppercase());
    (found && zone(name).is_ok()).then_some(length)
}

/// Whether the preceding token is pattern or template syntax that could extend the word.
fn ends_with_wildcard(before: &str) -> bool {
    before.ends_with(['*', ']', '}', '?', '+']) || before.starts_with('\\')
}

/// Whether pattern or template syntax that could extend the word follows.
fn starts_with_wildcard(after: &str) -> bool {
    let any = |it: &str| after.starts_with(it);
    after.starts_with(['*', '[', '{', '?', '+', '\\']) || any(".*") || any(".+") || any("(?")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hashed(text: &str) -> String {
        hash(Key::from_salt("salt"), text).text
    }

    #[test]
    fn compound_names_are_composed_of_hashed_parts() {
        let one = hashed("orders");
        let other = hashed("billing");
        assert_ne!(one, "orders");
        assert_eq!(hashed("orders-billing.orders_0/x"), format!("{one}-{other}.{one}_0/x"));
        assert_eq!(hashed("orders-pxc-0"), format!("{one}-pxc-0"));
        assert_eq!(
            hashed("billing.orders.svc.cluster.local:3306"),
            format!("{other}.{one}.svc.cluster.local:3306")
        );
    }

    #[test]
    fn times_addresses_and_time_zones_are_preserved() {
        for text in [
            "2026-12-18T00:00:00Z",
            "CRON_TZ=Europe/Prague 0 3 * * MON-FRI",
            "fd00::1",
            "[fd00::12:ab]:5432",
            "10.0.0.0/8",
            "1h30m",
            "\\d+",
        ] {
            assert_eq!(hashed(text), text);
        }
    }

    #[test]
    fn word_next_to_wildcard_is_reported() {
        let partial_matches = |text| hash(Key::from_salt("salt"), text).partial_matches;
        for text in ["orders*", "orders.*", "[a-z]orders", "orders\\d"] {
            assert_eq!(partial_matches(text), ["orders"], "{text}");
        }
        for text in ["orders-*", "^orders-[0-9]+$", "orders", "mysql*"] {
            assert_eq!(partial_matches(text), [""; 0], "{text}");
        }
    }
}
