//! Number parsing as in Litmus, which uses Go's parser and ignores its errors.
//!
//! An invalid number becomes 0, and one that overflows becomes the maximum value. Some variables
//! accept ranges: `20-40` is a random number in that range. Anything that merely resembles a range,
//! such as `-5`, is treated as one too.

/// The inclusive range of values that a variable may take.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Span {
    pub(super) least: u32,
    pub(super) most: u32,
}

impl Span {
    /// Creates a range of one value.
    pub(super) const fn only(number: u32) -> Self {
        Self {
            least: number,
            most: number,
        }
    }
}

/// Result of parsing a value as Litmus does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Reading {
    pub(super) span: Span,
    /// Whether a person would read the value the same way.
    pub(super) plain: bool,
    /// Whether the value crashes the fault, which may then be restarted.
    pub(super) crashes: bool,
}

/// Parses a non-empty value.
pub(super) fn read(text: &str, ranged: bool) -> Reading {
    let bare = text.strip_prefix('+').unwrap_or(text);
    if let Some(number) = digits(bare) {
        return Reading::plain(Span::only(number));
    }
    match range(text).filter(|_| ranged) {
        Some((least, most)) => Reading::plain(Span { least, most }),
        None if ranged => odd_range(text),
        None => Reading::odd(Span::only(whole(text))),
    }
}

impl Reading {
    const fn plain(span: Span) -> Self {
        Self {
            span,
            plain: true,
            crashes: false,
        }
    }

    const fn odd(span: Span) -> Self {
        Self {
            span,
            plain: false,
            crashes: false,
        }
    }

    /// Describes how the value is parsed, for an author who meant something else.
    pub(super) fn told(self) -> String {
        let Span { least, most } = self.span;
        if self.crashes {
            return "makes the fault crash and restart".to_owned();
        }
        let most = match most {
            u32::MAX => "the maximum integer".to_owned(),
            number => number.to_string(),
        };
        if least == self.span.most {
            format!("is read as {most}")
        } else {
            format!("is read as any number from {least} to {most}")
        }
    }
}

/// Parses a value that is not a valid range, for a variable that accepts ranges.
fn odd_range(text: &str) -> Reading {
    match text.split('-').collect::<Vec<_>>()[..] {
        [only] => Reading::odd(Span::only(whole(only))),
        [first, second] => {
            let (first, second) = (whole(first), whole(second));
            Reading {
                crashes: first > second,
                ..Reading::odd(Span {
                    least: first.min(second),
                    most: first.max(second),
                })
            }
        }
        _ => Reading::odd(Span::only(0)),
    }
}

/// Parses an integer as Go does when errors are ignored. Negative values become zero, because no
/// Litmus fault distinguishes the two.
fn whole(text: &str) -> u32 {
    let bare = text.strip_prefix('+').unwrap_or(text);
    if bare.is_empty() || !bare.bytes().all(|byte| byte.is_ascii_digit()) {
        return 0;
    }
    bare.parse().unwrap_or(u32::MAX)
}

/// Parses a number of 1 to 9 digits, which every Litmus parser reads correctly.
pub(super) fn digits(text: &str) -> Option<u32> {
    let plain = (1..=9).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit());
    plain.then(|| text.parse().ok()).flatten()
}

/// Parses an inclusive range such as `20-40`.
pub(super) fn range(text: &str) -> Option<(u32, u32)> {
    let (least, most) = text.split_once('-')?;
    let (least, most) = (digits(least)?, digits(most)?);
    (least <= most).then_some((least, most))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The input, its value in a plain variable, and its value in a variable that accepts ranges.
    /// Spec 2.1.
    type Row = (&'static str, (u32, u32), (u32, u32));

    const MISREAD: &[Row] = &[
        (" 60", (0, 0), (0, 0)),
        ("60 ", (0, 0), (0, 0)),
        (" 2 ", (0, 0), (0, 0)),
        ("60s", (0, 0), (0, 0)),
        ("1m", (0, 0), (0, 0)),
        ("1.5", (0, 0), (0, 0)),
        ("1_000", (0, 0), (0, 0)),
        ("50%", (0, 0), (0, 0)),
        ("-5", (0, 0), (0, 5)),
        ("40-20", (0, 0), (20, 40)),
        ("1-2-3", (0, 0), (0, 0)),
        ("x-7", (0, 0), (0, 7)),
        (
            "99999999999999999999",
            (u32::MAX, u32::MAX),
            (u32::MAX, u32::MAX),
        ),
        (
            "1234567890",
            (1_234_567_890, 1_234_567_890),
            (1_234_567_890, 1_234_567_890),
        ),
    ];

    fn span(text: &str, ranged: bool) -> (u32, u32) {
        let span = read(text, ranged).span;
        (span.least, span.most)
    }

    #[test]
    fn what_a_person_reads_otherwise_is_read_as_go_reads_it() {
        for (text, plain, ranged) in MISREAD {
            assert_eq!(span(text, false), *plain, "{text:?}");
            assert_eq!(span(text, true), *ranged, "{text:?} with ranges");
            assert!(!read(text, true).plain, "{text:?}");
            assert!(!read(text, false).plain, "{text:?}");
        }
        assert!(read("40-20", true).crashes);
        assert!(!read("-5", true).crashes);
        assert!(!read("-0", true).crashes);
    }

    #[test]
    fn plain_numbers_are_read_as_they_stand() {
        for (text, number) in [("60", 60), ("+60", 60), ("007", 7)] {
            assert_eq!(read(text, false), Reading::plain(Span::only(number)));
            assert_eq!(read(text, true), Reading::plain(Span::only(number)));
        }
        assert_eq!(span("20-40", true), (20, 40));
        assert!(read("20-40", true).plain);
        assert!(read("20-20", true).plain);
        assert_eq!(span("20-40", false), (0, 0));
        assert!(!read("20-40", false).plain);
    }

    #[test]
    fn a_reading_says_what_it_is() {
        assert_eq!(read("50%", true).told(), "is read as 0");
        assert_eq!(read("-5", true).told(), "is read as any number from 0 to 5");
        let long = read("99999999999999999999", false).told();
        assert_eq!(long, "is read as the maximum integer");
    }
}
