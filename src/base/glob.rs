//! The one matcher of glob patterns.

/// What is special in a pattern, besides `*`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Syntax {
    /// Nothing, as in policies.
    Star,
    /// `?`, and classes such as `[a-c1]`.
    Shell,
    /// The same, but nothing except a `/` matches a `/`.
    Path,
}

impl Syntax {
    /// Whether the whole text matches. It takes at most the product of the two lengths in steps.
    pub(crate) fn matches(self, mut pattern: &str, mut text: &str) -> bool {
        if self == Self::Path {
            let mut segments = pattern.split('/').zip(text.split('/'));
            return pattern.matches('/').count() == text.matches('/').count()
                && segments.all(|(pattern, segment)| Self::Shell.matches(pattern, segment));
        }
        // What follows the last `*`, and the text that it has not taken.
        let mut last_star = None;
        loop {
            if let Some(rest) = pattern.strip_prefix('*') {
                if rest.is_empty() {
                    return true;
                }
                pattern = rest;
                last_star = Some((rest, text.chars()));
                continue;
            }
            let mut letters = text.chars();
            let Some(letter) = letters.next() else {
                return pattern.is_empty();
            };
            if let Some(rest) = self.after(pattern, letter) {
                pattern = rest;
                text = letters.as_str();
            } else if let Some((rest, untaken)) = &mut last_star {
                untaken.next();
                pattern = rest;
                text = untaken.as_str();
            } else {
                return false;
            }
        }
    }

    /// Returns the rest of a pattern whose first element accepts a letter.
    fn after(self, pattern: &str, letter: char) -> Option<&str> {
        let mut symbols = pattern.chars();
        let symbol = symbols.next()?;
        let accepts = match symbol {
            '?' if self != Self::Star => true,
            '[' if self != Self::Star => {
                let class: Vec<char> =
                    symbols.by_ref().take_while(|symbol| *symbol != ']').collect();
                let is_in_range = |range: &[char]| matches!(*range, [first, '-', last] if (first..=last).contains(&letter));
                class.windows(3).any(is_in_range)
                    || class.contains(&letter) && (letter != '-' || class.len() < 3)
            }
            _ => symbol == letter,
        };
        accepts.then_some(symbols.as_str())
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
