//! The one matcher of glob patterns.

use glob::{MatchOptions, Pattern};
use wildmatch::WildMatchPattern;

/// A pattern in which only `*` is special. `wildmatch` needs a character for its `?`, and gets a
/// noncharacter.
type StarPattern = WildMatchPattern<'*', { char::MAX }>;

/// What is special in a pattern, besides `*`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Syntax {
    /// Nothing, as in policies.
    Star,
    /// `?`, and classes such as `[a-c1]`.
    Shell,
    /// Like `Shell`, but nothing except a `/` matches a `/`.
    Path,
}

impl Syntax {
    /// Whether the whole text matches. An invalid pattern matches nothing.
    pub(crate) fn matches(self, pattern: &str, text: &str) -> bool {
        let star_pattern = StarPattern::new(pattern);
        if self == Self::Star {
            return star_pattern.matches(text);
        }

        // Here `**` means the same as `*`. `wildmatch` has merged such stars, which
        // `glob` would take for any number of directories.
        let options =
            MatchOptions { require_literal_separator: self == Self::Path, ..MatchOptions::new() };
        Pattern::new(&star_pattern.pattern())
            .is_ok_and(|pattern| pattern.matches_with(text, options))
    }
}

#[cfg(test)]
mod tests {
    use regex::Regex;

    use super::*;

    #[test]
    fn random_patterns_match_as_their_regular_expressions_do() {
        let mut random = fastrand::Rng::with_seed(1);
        let mut draw = |parts: &[&str]| -> String {
            (0..random.usize(..6)).filter_map(|_| random.choice(parts).copied()).collect()
        };
        for (syntax, star, mark) in [
            (Syntax::Star, ".*", r"\?"),
            (Syntax::Shell, ".*", "."),
            (Syntax::Path, "[^/]*", "[^/]"),
        ] {
            for _ in 0..300 {
                let pattern = draw(&["*", "*", "?", "a", "é", "/"]);
                let translated = pattern.replace('*', star).replace('?', mark);
                let oracle = Regex::new(&format!("^{translated}$")).unwrap();
                for _ in 0..50 {
                    let text = draw(&["a", "a", "é", "/", "?"]);
                    assert_eq!(
                        syntax.matches(&pattern, &text),
                        oracle.is_match(&text),
                        "{pattern} on {text}"
                    );
                }
            }
        }
    }
}
