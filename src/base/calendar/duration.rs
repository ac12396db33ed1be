//! Parsing and formatting of Go durations.
//!
//! Parsing matches Go's `time.ParseDuration` exactly, because the chaos tools parse the same
//! strings with it. All output uses the same notation: [`format_duration`] is exact, and
//! `format_measured` and `format_age` round first.

use std::time::Duration;

use thiserror::Error;

/// Accepted units, in nanoseconds. Micro has two spellings: U+00B5 and U+03BC.
const UNITS: [(&str, u64); 8] = [
    ("ns", 1),
    ("us", 1_000),
    ("\u{b5}s", 1_000),
    ("\u{3bc}s", 1_000),
    ("ms", 1_000_000),
    ("s", 1_000_000_000),
    ("m", 60_000_000_000),
    ("h", 3_600_000_000_000),
];

/// Additional units of firebreak's own durations. A day is always 24 hours.
const LONG_UNITS: [(&str, u64); 2] = [("d", 86_400_000_000_000), ("w", 604_800_000_000_000)];

/// Units used for formatting, in milliseconds, largest first.
const FORMAT_UNITS: [(&str, u128); 4] = [("h", 3_600_000), ("m", 60_000), ("s", 1_000), ("ms", 1)];

/// Magnitude of the most negative duration: 2^63 nanoseconds, about 292 years.
const MAX_MAGNITUDE: u64 = 1 << 63;

/// Error from parsing a duration.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum DurationError {
    /// The input is not a sequence of numbers with units.
    #[error(
        "{text:?} is not a duration ({why}); use numbers with the units h, m, s, ms, us or ns, such as \"90s\", \"10m\" or \"1h30m\""
    )]
    Malformed {
        /// The input.
        text: String,
        /// Description of the syntax error.
        why: &'static str,
    },
    /// The duration overflows a signed 64-bit count of nanoseconds.
    #[error("duration {0:?} is too long; the maximum is about 292 years")]
    TooLong(String),
    /// The duration is negative where that is not allowed.
    #[error("duration {0:?} must not be negative")]
    Negative(String),
}

/// A signed count of nanoseconds, like Go's `time.Duration`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct GoDuration(i64);

impl GoDuration {
    /// Returns the duration in nanoseconds.
    #[must_use]
    pub fn nanoseconds(self) -> i64 {
        self.0
    }

    /// Whether the duration is greater than zero.
    #[must_use]
    pub(crate) fn is_positive(self) -> bool {
        self.0 > 0
    }

    /// Converts to a `Duration`. A negative value becomes zero.
    #[must_use]
    pub(crate) fn as_duration(self) -> Duration {
        Duration::from_nanos(u64::try_from(self.0).unwrap_or(0))
    }
}

/// Parses a duration exactly as Go's `time.ParseDuration` does.
///
/// # Errors
///
/// Fails if Go would reject the input.
pub fn parse_go_duration(text: &str) -> Result<GoDuration, DurationError> {
    parse_with(text, &[])
}

/// Parses a Go duration that may also use `extra_units`.
fn parse_with(text: &str, extra_units: &[(&str, u64)]) -> Result<GoDuration, DurationError> {
    let (negative, mut rest) = match text.strip_prefix('-') {
        Some(rest) => (true, rest),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    if rest == "0" {
        return Ok(GoDuration(0));
    }
    if rest.is_empty() {
        return Err(malformed(text, "empty string"));
    }
    let mut total = 0_u64;
    while !rest.is_empty() {
        let (part, after) = parse_component(text, rest, extra_units)?;
        total = total
            .checked_add(part)
            .filter(|&sum| sum <= MAX_MAGNITUDE)
            .ok_or_else(|| too_long(text))?;
        rest = after;
    }
    signed(total, negative).map(GoDuration).ok_or_else(|| too_long(text))
}

/// Parses a Go duration that is not negative.
///
/// # Errors
///
/// Fails if the input is not a duration, or is negative.
pub fn parse_duration(text: &str) -> Result<Duration, DurationError> {
    non_negative(text, parse_go_duration(text)?)
}

/// Parses a duration in firebreak's own resources, settings and flags. Unlike the chaos tools, these
/// also accept days and weeks, as in `1d12h` or `2w`.
pub(crate) fn parse_own_duration(text: &str) -> Result<Duration, DurationError> {
    non_negative(text, parse_with(text, &LONG_UNITS)?)
}

fn non_negative(text: &str, duration: GoDuration) -> Result<Duration, DurationError> {
    if duration.0 < 0 {
        return Err(DurationError::Negative(text.to_owned()));
    }
    Ok(duration.as_duration())
}

/// Formats a duration with the largest units and without zero components: `1h30m`, `10m`, `250ms`.
/// Durations below two minutes stay in seconds (`90s`). Fractions of a millisecond are rounded up,
/// so a nonzero duration never prints as zero.
#[must_use]
pub fn format_duration(duration: Duration) -> String {
    let mut remaining = duration.as_nanos().div_ceil(1_000_000);
    if remaining == 0 {
        return "0s".to_owned();
    }
    if remaining < 120_000 && remaining.is_multiple_of(1_000) && !remaining.is_multiple_of(60_000) {
        return format!("{}s", remaining / 1_000);
    }
    let part = |(unit, size)| {
        let count = remaining / size;
        remaining %= size;
        (count > 0).then(|| format!("{count}{unit}"))
    };
    FORMAT_UNITS.into_iter().filter_map(part).collect()
}

/// Formats a measurement, rounded up so that it never looks better than it was: `4.3ms`, `2.7s`,
/// `6m52s`, `1h56m`, `3d4h`.
pub(crate) fn format_measured(duration: Duration) -> String {
    const HOUR: u64 = 3_600_000_000;
    let micros = u64::try_from(duration.as_nanos().div_ceil(1_000)).unwrap_or(u64::MAX);
    let with_tenths = |tenths: u64, unit: &str| match tenths % 10 {
        0 => format!("{}{unit}", tenths / 10),
        rest => format!("{}.{rest}{unit}", tenths / 10),
    };
    let step = match micros {
        0..100_000 => 100,
        100_000..1_000_000 => 1_000,
        1_000_000..120_000_000 => 100_000,
        120_000_000..HOUR => 1_000_000,
        _ if micros < 48 * HOUR => 60_000_000,
        _ => HOUR,
    };
    match micros.div_ceil(step).saturating_mul(step) {
        rounded @ 1..1_000_000 => with_tenths(rounded / 100, "ms"),
        rounded if !rounded.is_multiple_of(1_000_000) && rounded < HOUR => {
            with_tenths(rounded / 100_000, "s")
        }
        rounded if rounded < 48 * HOUR => format_duration(Duration::from_micros(rounded)),
        rounded => match (rounded / HOUR / 24, rounded / HOUR % 24) {
            (days, 0) => format!("{days}d"),
            (days, hours) => format!("{days}d{hours}h"),
        },
    }
}

/// Formats an age like kubectl, rounded down to the largest unit that fits at least twice.
pub(crate) fn format_age(age: Duration) -> String {
    let seconds = age.as_secs();
    let mut units = [86_400, 3_600, 60].into_iter();
    let unit = units.find(|unit| seconds >= 2 * unit).unwrap_or(1);
    format_measured(Duration::from_secs(seconds - seconds % unit))
}

/// Parses one number and its unit from the start of `rest`. Returns nanoseconds and the remaining
/// input.
fn parse_component<'t>(
    text: &str,
    rest: &'t str,
    extra_units: &[(&str, u64)],
) -> Result<(u64, &'t str), DurationError> {
    let (integer, after) = split_digits(rest);
    let (fraction, after) = match after.strip_prefix('.') {
        Some(after) => split_digits(after),
        None => ("", after),
    };
    if integer.is_empty() && fraction.is_empty() {
        return Err(malformed(text, "missing number"));
    }
    let end = after.find(|c: char| c == '.' || c.is_ascii_digit()).unwrap_or(after.len());
    let (unit, after) = after.split_at(end);
    if unit.is_empty() {
        return Err(malformed(text, "missing unit"));
    }
    let (_, unit) = UNITS
        .iter()
        .chain(extra_units)
        .copied()
        .find(|(name, _)| *name == unit)
        .ok_or_else(|| malformed(text, "unknown unit"))?;
    let nanoseconds = leading_integer(integer)
        .and_then(|integer| integer.checked_mul(unit))
        .and_then(|integer| integer.checked_add(fraction_nanos(fraction, unit)))
        .filter(|&sum| sum <= MAX_MAGNITUDE)
        .ok_or_else(|| too_long(text))?;
    Ok((nanoseconds, after))
}

fn split_digits(text: &str) -> (&str, &str) {
    text.split_at(text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len()))
}

fn leading_integer(digits: &str) -> Option<u64> {
    digits.bytes().try_fold(0_u64, |sum, digit| {
        sum.checked_mul(10)?
            .checked_add(u64::from(digit - b'0'))
            .filter(|&sum| sum <= MAX_MAGNITUDE)
    })
}

/// Converts the fractional digits of a unit to nanoseconds with Go's rounding: computed as a float,
/// then truncated. As in Go, digits that overflow 63 bits are ignored.
#[expect(
    clippy::cast_precision_loss,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "Go computes this in floats; the result is below one unit"
)]
fn fraction_nanos(digits: &str, unit: u64) -> u64 {
    let mut value = 0_u64;
    let mut scale = 1_f64;
    for digit in digits.bytes() {
        let extended =
            value.checked_mul(10).and_then(|ten| ten.checked_add(u64::from(digit - b'0')));
        match extended {
            Some(extended) if extended <= MAX_MAGNITUDE => value = extended,
            Some(_) | None => break,
        }
        scale *= 10.0;
    }
    (value as f64 * (unit as f64 / scale)) as u64
}

fn signed(magnitude: u64, negative: bool) -> Option<i64> {
    if negative { 0_i64.checked_sub_unsigned(magnitude) } else { i64::try_from(magnitude).ok() }
}

fn malformed(text: &str, reason: &'static str) -> DurationError {
    DurationError::Malformed { text: text.to_owned(), why: reason }
}

fn too_long(text: &str) -> DurationError {
    DurationError::TooLong(text.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parsing_matches_go() {
        let second = 1_000_000_000;
        for (text, nanoseconds) in [
            ("0", 0),
            ("-0", 0),
            ("+0", 0),
            ("0s", 0),
            ("30s", 30 * second),
            ("1h30m", 5400 * second),
            ("1.5h", 5400 * second),
            (".5s", second / 2),
            ("5.s", 5 * second),
            ("-5m", -300 * second),
            ("+5m", 300 * second),
            ("3ns", 3),
            ("3us", 3_000),
            ("3\u{b5}s", 3_000),
            ("3\u{3bc}s", 3_000),
            ("3ms", 3_000_000),
            ("1h1h", 7200 * second),
            ("1m0.5s", 60 * second + second / 2),
            ("0.3333333333333333333h", 1200 * second),
            ("0.100000000000000000000h", 360 * second),
            ("0.830103483285477580700h", 2_988_372_539_827),
            ("9223372036854775807ns", i64::MAX),
            ("-9223372036854775808ns", i64::MIN),
            ("9223372036.854775807s", i64::MAX),
        ] {
            assert_eq!(parse_go_duration(text), Ok(GoDuration(nanoseconds)), "{text}");
        }
    }

    #[test]
    fn invalid_duration_is_rejected_and_quoted() {
        for text in [
            "",
            "10",
            "1d",
            "5 m",
            "1m30",
            "1H",
            "soon",
            " 1s",
            "1s ",
            "-",
            "+",
            ".",
            "-.",
            ".s",
            "+.s",
            "--1s",
            "1e3s",
            "300y",
            "\u{661}s",
            "9223372036854775808ns",
            "-9223372036854775809ns",
            "2562048h",
            "3000000h",
            "99999999999999999999s",
            "9223372036854775808ns9223372036854775808ns",
            "9223372036854ms775us808ns",
        ] {
            let error = parse_go_duration(text).expect_err(text).to_string();
            assert!(error.contains(&format!("{text:?}")), "{error}");
        }
    }

    #[test]
    fn parse_duration_rejects_negative_values() {
        for (text, seconds) in [
            ("90s", 90),
            ("10m", 600),
            ("1h30m", 5400),
            ("26h", 93_600),
            ("96h", 345_600),
            ("0", 0),
        ] {
            assert_eq!(parse_duration(text), Ok(Duration::from_secs(seconds)), "{text}");
        }
        assert_eq!(parse_duration("-1s"), Err(DurationError::Negative("-1s".into())));
        assert_eq!(parse_go_duration("-1s").map(GoDuration::as_duration), Ok(Duration::ZERO));
        assert_eq!(parse_go_duration("-1s").map(GoDuration::is_positive), Ok(false));
    }

    #[test]
    fn only_own_durations_have_days_and_weeks() {
        for (text, hours) in [("1d", 24), ("1w", 168), ("1.5d", 36), ("1w2d3h", 219)] {
            assert_eq!(parse_own_duration(text), Ok(Duration::from_hours(hours)));
            parse_duration(text).unwrap_err();
        }
        for invalid in ["-1d", "1day", "1y", "99999w"] {
            parse_own_duration(invalid).unwrap_err();
        }
    }

    #[test]
    fn measurements_are_rounded_up_and_ages_down() {
        for (seconds, measured, age) in [
            (0.0, "0s", "0s"),
            (0.004_21, "4.3ms", "0s"),
            (0.660_1, "661ms", "0s"),
            (0.999_9, "1s", "0s"),
            (2.625, "2.7s", "2s"),
            (59.99, "1m", "59s"),
            (119.0, "119s", "119s"),
            (412.2, "6m53s", "6m"),
            (9_000.0, "2h30m", "2h"),
            (172_800.0, "2d", "2d"),
            (270_001.0, "3d4h", "3d"),
        ] {
            let duration = Duration::from_secs_f64(seconds);
            assert_eq!(format_measured(duration), measured);
            assert_eq!(format_age(duration), age);
            assert!(parse_own_duration(measured).unwrap() >= duration);
        }
        assert!(format_measured(Duration::MAX).starts_with("213503982d"));
    }

    #[test]
    fn formatting_uses_the_largest_units() {
        for (milliseconds, text) in [
            (0, "0s"),
            (90_000, "90s"),
            (60_000, "1m"),
            (150_000, "2m30s"),
            (600_000, "10m"),
            (5_400_000, "1h30m"),
            (345_600_000, "96h"),
            (45_000, "45s"),
            (1_500, "1s500ms"),
            (250, "250ms"),
        ] {
            assert_eq!(format_duration(Duration::from_millis(milliseconds)), text);
        }
        assert_eq!(format_duration(Duration::from_nanos(1)), "1ms");
        assert_eq!(
            parse_duration(&format_duration(Duration::from_millis(3_661_001))),
            Ok(Duration::from_millis(3_661_001))
        );
    }
}
