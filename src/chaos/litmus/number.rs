//! Number parsing as in Litmus, which uses Go's parser and ignores its errors.
//!
//! An invalid number becomes 0, and one that overflows becomes the maximum value. Some variables
//! accept ranges: `20-40` is a random number in that range. Anything that merely resembles a range,
//! such as `-5`, is treated as one too.

/// The inclusive range of values that a variable may take.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct NumberRange {
    pub(super) min: u32,
    pub(super) max: u32,
}

impl NumberRange {
    /// Creates a range of one value.
    pub(super) const fn exact(number: u32) -> Self {
        Self { min: number, max: number }
    }
}

/// Result of parsing a value as Litmus does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct ParsedNumber {
    pub(super) range: NumberRange,
    /// Whether a person would read the value the same way.
    pub(super) well_formed: bool,
    /// Whether the value crashes the fault, which may then be restarted.
    pub(super) crashes: bool,
}

/// Parses a non-empty value.
pub(super) fn parse(text: &str, ranged: bool) -> ParsedNumber {
    let bare = text.strip_prefix('+').unwrap_or(text);
    if let Some(number) = parse_digits(bare) {
        return ParsedNumber::well_formed(NumberRange::exact(number));
    }
    match parse_range(text).filter(|_| ranged) {
        Some((min, max)) => ParsedNumber::well_formed(NumberRange { min, max }),
        None if ranged => parse_malformed_range(text),
        None => ParsedNumber::malformed(NumberRange::exact(parse_lenient(text))),
    }
}

impl ParsedNumber {
    const fn well_formed(range: NumberRange) -> Self {
        Self { range, well_formed: true, crashes: false }
    }

    const fn malformed(range: NumberRange) -> Self {
        Self { range, well_formed: false, crashes: false }
    }

    /// Describes how the value is parsed, for an author who meant something else.
    pub(super) fn describe(self) -> String {
        let NumberRange { min, max } = self.range;
        if self.crashes {
            return "makes the fault crash and restart".to_owned();
        }
        let max = match max {
            u32::MAX => "the maximum integer".to_owned(),
            number => number.to_string(),
        };
        if min == self.range.max {
            format!("is read as {max}")
        } else {
            format!("is read as any number from {min} to {max}")
        }
    }
}

/// Parses a value that is not a valid range, for a variable that accepts ranges.
fn parse_malformed_range(text: &str) -> ParsedNumber {
    match text.split('-').collect::<Vec<_>>()[..] {
        [only] => ParsedNumber::malformed(NumberRange::exact(parse_lenient(only))),
        [first, second] => {
            let first = parse_lenient(first);
            let second = parse_lenient(second);
            ParsedNumber {
                crashes: first > second,
                ..ParsedNumber::malformed(NumberRange {
                    min: first.min(second),
                    max: first.max(second),
                })
            }
        }
        _ => ParsedNumber::malformed(NumberRange::exact(0)),
    }
}

/// Parses an integer as Go does when errors are ignored. Negative values become zero, because no
/// Litmus fault distinguishes the two.
fn parse_lenient(text: &str) -> u32 {
    let bare = text.strip_prefix('+').unwrap_or(text);
    if bare.is_empty() || !bare.bytes().all(|byte| byte.is_ascii_digit()) {
        return 0;
    }
    bare.parse().unwrap_or(u32::MAX)
}

/// Parses a number of 1 to 9 digits, which every Litmus parser reads correctly.
pub(super) fn parse_digits(text: &str) -> Option<u32> {
    let plain = (1..=9).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit());
    plain.then(|| text.parse().ok()).flatten()
}

/// Parses an inclusive range such as `20-40`.
pub(super) fn parse_range(text: &str) -> Option<(u32, u32)> {
    let (min, max) = text.split_once('-')?;
    let min = parse_digits(min)?;
    let max = parse_digits(max)?;
    (min <= max).then_some((min, max))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The input, its value in a plain variable, and its value in a variable that accepts ranges.
    /// Spec 2.1.
    type Row = (&'static str, (u32, u32), (u32, u32));

    const MALFORMED: &[Row] = &[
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
        ("99999999999999999999", (u32::MAX, u32::MAX), (u32::MAX, u32::MAX)),
        ("1234567890", (1_234_567_890, 1_234_567_890), (1_234_567_890, 1_234_567_890)),
    ];

    fn bounds(text: &str, ranged: bool) -> (u32, u32) {
        let span = parse(text, ranged).range;
        (span.min, span.max)
    }

    #[test]
    fn malformed_values_are_parsed_like_go() {
        for (text, plain, ranged) in MALFORMED {
            assert_eq!(bounds(text, false), *plain, "{text:?}");
            assert_eq!(bounds(text, true), *ranged, "{text:?} with ranges");
            assert!(!parse(text, true).well_formed, "{text:?}");
            assert!(!parse(text, false).well_formed, "{text:?}");
        }
        assert!(parse("40-20", true).crashes);
        assert!(!parse("-5", true).crashes);
        assert!(!parse("-0", true).crashes);
    }

    #[test]
    fn well_formed_values_are_parsed_as_written() {
        for (text, number) in [("60", 60), ("+60", 60), ("007", 7)] {
            assert_eq!(parse(text, false), ParsedNumber::well_formed(NumberRange::exact(number)));
            assert_eq!(parse(text, true), ParsedNumber::well_formed(NumberRange::exact(number)));
        }
        assert_eq!(bounds("20-40", true), (20, 40));
        assert!(parse("20-40", true).well_formed);
        assert!(parse("20-20", true).well_formed);
        assert_eq!(bounds("20-40", false), (0, 0));
        assert!(!parse("20-40", false).well_formed);
    }

    #[test]
    fn describe_reports_the_parsed_value() {
        assert_eq!(parse("50%", true).describe(), "is read as 0");
        assert_eq!(parse("-5", true).describe(), "is read as any number from 0 to 5");
        let long = parse("99999999999999999999", false).describe();
        assert_eq!(long, "is read as the maximum integer");
    }
}
