//! Timestamps in the years 1 to 9999, with nanosecond precision and their original UTC offset.

use std::cmp::Ordering;
use std::fmt;

use jiff::civil::DateTime;
use jiff::tz::Offset;

/// A CEL timestamp. The UTC offset is used for formatting only and does not affect comparison.
#[derive(Debug, Clone, Copy)]
pub struct Instant {
    seconds: i64,
    nanos: i32,
    offset: i32,
}

/// Unix times of the first second of year 1 and the last second of year 9999.
const SECONDS_RANGE: std::ops::RangeInclusive<i64> = -62_135_596_800..=253_402_300_799;

const NANOS_PER_SECOND: i64 = 1_000_000_000;

/// Period of the Gregorian calendar, weekdays included. Dates are computed one period earlier, so
/// that no offset takes them outside the years that `jiff` supports.
const CYCLE_YEARS: i64 = 400;
const CYCLE_SECONDS: i64 = 146_097 * 24 * 60 * 60;

impl Instant {
    /// Creates a timestamp from Unix seconds and nanoseconds. Returns `None` outside the years 1 to
    /// 9999, or if `nanos` is negative or a second or more.
    #[must_use]
    pub fn from_unix(seconds: i64, nanos: i32) -> Option<Self> {
        let in_range = SECONDS_RANGE.contains(&seconds) && (0..1_000_000_000).contains(&nanos);
        in_range.then_some(Self { seconds, nanos, offset: 0 })
    }

    /// Returns the earliest timestamp, `0001-01-01T00:00:00Z`.
    #[must_use]
    pub(crate) fn earliest() -> Self {
        Self { seconds: *SECONDS_RANGE.start(), nanos: 0, offset: 0 }
    }

    /// Parses a timestamp such as `2026-11-21T10:00:00Z` or `2026-11-21T10:00:00.5+02:00`.
    #[must_use]
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let mut rest = Cursor(text);
        let [year, month, day] =
            [rest.number(4)?, rest.number_after('-', 2)?, rest.number_after('-', 2)?];
        rest.skip(&['T'])?;
        // The time parser that Kubernetes uses also accepts a one-digit hour.
        let hour = rest.number(2).or_else(|| rest.number(1))?;
        let [minute, second] = [rest.number_after(':', 2)?, rest.number_after(':', 2)?];
        let nanos = rest.fraction()?;
        let offset = rest.offset()?;
        let part = |number: i32| i8::try_from(number).ok();
        let shifted = DateTime::new(
            i16::try_from(i64::from(year) - CYCLE_YEARS).ok()?,
            part(month)?,
            part(day)?,
            part(hour)?,
            part(minute)?,
            part(second)?,
            0,
        );
        let shifted = Offset::UTC.to_timestamp(shifted.ok()?).ok()?;
        let seconds = shifted.as_second() + CYCLE_SECONDS - i64::from(offset);
        let at_end = rest.0.is_empty();
        at_end
            .then(|| Self::from_unix(seconds, nanos).map(|instant| instant.with_offset(offset)))?
    }

    /// Returns the same timestamp, formatted with an offset of `offset` seconds east of UTC.
    #[must_use]
    pub(crate) fn with_offset(self, offset: i32) -> Self {
        Self { offset, ..self }
    }

    /// Returns the seconds since the Unix epoch.
    #[must_use]
    pub(crate) fn seconds(self) -> i64 {
        self.seconds
    }

    /// Returns the nanoseconds within the second.
    #[must_use]
    pub(crate) fn nanos(self) -> i32 {
        self.nanos
    }

    /// Adds `duration` nanoseconds, preserving the offset. Returns `None` if the result is out of
    /// range.
    #[must_use]
    pub(crate) fn plus(self, duration: i64) -> Option<Self> {
        let nanos = i64::from(self.nanos) + duration % NANOS_PER_SECOND;
        let seconds =
            self.seconds + duration / NANOS_PER_SECOND + nanos.div_euclid(NANOS_PER_SECOND);
        let nanos = i32::try_from(nanos.rem_euclid(NANOS_PER_SECOND)).ok()?;
        Some(Self::from_unix(seconds, nanos)?.with_offset(self.offset))
    }

    /// Returns the civil date and time at `offset` seconds east of UTC.
    #[must_use]
    pub(crate) fn to_civil(self, offset: i32) -> CivilTime {
        let seconds = self.seconds + i64::from(offset) - CYCLE_SECONDS;
        let shifted = jiff::Timestamp::new(seconds, self.nanos).unwrap_or(jiff::Timestamp::MAX);
        CivilTime(Offset::UTC.to_datetime(shifted))
    }

    /// Returns the nanoseconds elapsed since `other`, or `None` on overflow.
    #[must_use]
    pub(crate) fn since(self, other: Self) -> Option<i64> {
        (self.seconds - other.seconds)
            .checked_mul(NANOS_PER_SECOND)?
            .checked_add(i64::from(self.nanos - other.nanos))
    }
}

/// A civil date and time.
#[derive(Debug, Clone, Copy)]
pub(crate) struct CivilTime(DateTime);

impl CivilTime {
    /// Returns the year. It is 0 or 10000 only as the result of an offset.
    #[must_use]
    pub(crate) fn year(&self) -> i64 {
        i64::from(self.0.year()) + CYCLE_YEARS
    }

    /// Returns the date and time shifted back by one calendar cycle: every field except the year is
    /// correct.
    #[must_use]
    pub(crate) fn shifted(&self) -> DateTime {
        self.0
    }
}

/// Formats as RFC 3339, with as many fractional digits as needed.
impl fmt::Display for Instant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let civil = self.to_civil(self.offset);
        let year = civil.year();
        let rest = civil.shifted();
        write!(f, "{year:04}{}", rest.strftime("-%m-%dT%H:%M:%S%.f"))?;
        let minutes = self.offset.unsigned_abs() / 60;
        match self.offset {
            0 => f.write_str("Z"),
            east => {
                let sign = if east < 0 { '-' } else { '+' };
                write!(f, "{sign}{:02}:{:02}", minutes / 60, minutes % 60)
            }
        }
    }
}

impl PartialEq for Instant {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other) == Ordering::Equal
    }
}

impl Eq for Instant {}

impl PartialOrd for Instant {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Instant {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.seconds, self.nanos).cmp(&(other.seconds, other.nanos))
    }
}

/// The unparsed remainder of a timestamp string.
struct Cursor<'t>(&'t str);

impl Cursor<'_> {
    /// Consumes a number of exactly `digits` digits.
    fn number(&mut self, digits: usize) -> Option<i32> {
        let (number, rest) = self.0.split_at_checked(digits)?;
        let number = number.bytes().all(|byte| byte.is_ascii_digit()).then_some(number)?;
        self.0 = rest;
        number.parse().ok()
    }

    /// Consumes `separator`, then a number of exactly `digits` digits.
    fn number_after(&mut self, separator: char, digits: usize) -> Option<i32> {
        self.skip(&[separator])?;
        self.number(digits)
    }

    /// Consumes one character if it is in `accepted`.
    fn skip(&mut self, accepted: &[char]) -> Option<char> {
        let c = self.0.chars().next().filter(|c| accepted.contains(c))?;
        self.0 = self.0.strip_prefix(c)?;
        Some(c)
    }

    /// Consumes optional fractional seconds and returns them as nanoseconds. Digits after the ninth
    /// are ignored.
    fn fraction(&mut self) -> Option<i32> {
        if self.skip(&['.', ',']).is_none() {
            return Some(0);
        }
        let rest = self.0.trim_start_matches(|c: char| c.is_ascii_digit());
        let digits = self.0.strip_suffix(rest).filter(|digits| !digits.is_empty())?;
        self.0 = rest;
        format!("{digits:0<9}").get(..9)?.parse().ok()
    }

    /// Consumes `Z` or a numeric offset and returns the seconds east of UTC.
    fn offset(&mut self) -> Option<i32> {
        let sign = match self.skip(&['Z', '+', '-'])? {
            'Z' => return Some(0),
            '+' => 1,
            _ => -1,
        };
        let hours = self.number(2)?;
        let minutes = self.number_after(':', 2)?;
        let in_range = hours <= 24 && minutes <= 60;
        in_range.then_some(sign * (hours * 60 + minutes) * 60)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamp_round_trips_through_display() {
        for text in [
            "0001-01-01T00:00:00Z",
            "2024-02-29T00:00:00Z",
            "2026-11-21T10:20:30.123Z",
            "2026-11-21T10:20:30-02:30",
            "9999-12-31T23:59:59.999999999Z",
            "0000-12-31T23:00:00-02:00",
        ] {
            assert_eq!(Instant::parse(text).unwrap().to_string(), text);
        }
        let late = Instant::from_unix(*SECONDS_RANGE.end(), 0).unwrap().with_offset(3600);
        assert_eq!(late.to_string(), "10000-01-01T00:59:59+01:00");
    }

    #[test]
    fn invalid_timestamps_are_rejected() {
        for text in [
            "",
            "2026-11-21",
            "2026-02-29T00:00:00Z",
            "2026-11-21T24:00:00Z",
            "2026-11-21T10:00:60Z",
            "2026-11-21T10:00:00",
            "2026-11-21t10:00:00Z",
            "2026-11-21T10:00:00.Z",
            "2026-11-21T10:00:00+0200",
            "2026-11-21T10:00:00+25:00",
            "2026-11-21T10:00:00Z ",
            "+026-11-21T10:00:00Z",
            "0000-01-01T00:00:00Z",
            "10000-01-01T00:00:00Z",
            "é026-11-21T10:00:00Z",
        ] {
            assert!(Instant::parse(text).is_none(), "{text} should not parse");
        }
    }

    #[test]
    fn unusual_formats_parse_as_in_kubernetes() {
        let same = Instant::parse("2026-11-21T01:02:03.5Z");
        assert!(same.is_some());
        assert_eq!(Instant::parse("2026-11-21T1:02:03,5Z"), same);
        assert_eq!(Instant::parse("2026-11-21T01:02:03.5000000009Z"), same);
        assert_eq!(Instant::parse("2026-11-21T03:02:03.5+02:00"), same);
    }

    #[test]
    fn arithmetic_stays_within_supported_years() {
        let first = Instant::parse("0001-01-01T00:00:00Z").unwrap();
        let last = Instant::parse("9999-12-31T23:59:59.999999999Z").unwrap();
        assert!(first.plus(-1).is_none() && last.plus(1).is_none());
        assert_eq!(first.plus(i64::MAX).and_then(|later| later.since(first)), Some(i64::MAX));
        assert_eq!(last.since(first), None);
        assert_eq!(last.plus(-1_000_000_000).and_then(|at| at.since(last)), Some(-1_000_000_000));
    }
}
