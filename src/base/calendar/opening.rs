//! Weekly hours in which a policy allows chaos.

use jiff::civil::{Date, DateTime, Time, Weekday};
use jiff::tz::{AmbiguousOffset, TimeZone};
use jiff::{Timestamp, ToSpan};

use super::span::OffsetSpan;
use super::window::WindowError;

const MINUTES_PER_DAY: i64 = 24 * 60;

/// A range of hours on some days of the week. The range may extend into the next day.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AllowedHours {
    /// Days on which the range starts. Empty means every day.
    days: Vec<Weekday>,
    /// Start, in minutes since midnight of the starting day.
    from: i64,
    to: i64,
}

impl AllowedHours {
    /// Parses a range of `HH:MM` times. `24:00` is the end of the day. If `to` is not after `from`,
    /// the range ends on the next day. An empty `days` means every day.
    ///
    /// # Errors
    ///
    /// Fails if `from` or `to` is not a time of day.
    pub fn new(days: &[Weekday], from: &str, to: &str) -> Result<Self, WindowError> {
        let start = parse_minutes(from).ok_or_else(|| WindowError::From(from.to_owned()))?;
        let end = if to == "24:00" { Some(MINUTES_PER_DAY) } else { parse_minutes(to) };
        let end = end.ok_or_else(|| WindowError::To(to.to_owned()))?;
        let next_day = if end <= start { MINUTES_PER_DAY } else { 0 };
        Ok(Self { days: days.to_vec(), from: start, to: end + next_day })
    }

    /// Returns the start and end of the range that starts on `date`.
    ///
    /// If the clock is set back, each ambiguous bound is resolved so that the range is shorter. A
    /// range within the repeated hour may be empty on that day.
    pub(super) fn range_on(&self, date: Date, zone: &TimeZone) -> Option<(Timestamp, Timestamp)> {
        if !self.days.is_empty() && !self.days.contains(&date.weekday()) {
            return None;
        }
        let (_, from) = occurrences(after_midnight(date, self.from)?, zone)?;
        let (to, _) = occurrences(after_midnight(date, self.to)?, zone)?;
        (from < to).then_some((from, to))
    }
}

fn parse_minutes(text: &str) -> Option<i64> {
    let (hours, minutes) = text.split_once(':')?;
    let two_digits = |text: &str| text.len() == 2 && text.bytes().all(|byte| byte.is_ascii_digit());
    if !two_digits(hours) || !two_digits(minutes) {
        return None;
    }
    let hour = hours.parse().ok()?;
    let minute = minutes.parse().ok()?;
    Time::new(hour, minute, 0, 0).ok()?;
    Some(i64::from(hour) * 60 + i64::from(minute))
}

fn after_midnight(date: Date, minutes: i64) -> Option<DateTime> {
    date.at(0, 0, 0, 0).checked_add(minutes.minutes()).ok()
}

/// Returns the first and last occurrence of a wall time. A time that a clock change skips resolves
/// to the time of the change.
fn occurrences(wall: DateTime, zone: &TimeZone) -> Option<(Timestamp, Timestamp)> {
    match zone.to_ambiguous_timestamp(wall).offset() {
        AmbiguousOffset::Unambiguous { offset } => {
            let timestamp = offset.to_timestamp(wall).ok()?;
            Some((timestamp, timestamp))
        }
        AmbiguousOffset::Fold { before, after } => {
            Some((before.to_timestamp(wall).ok()?, after.to_timestamp(wall).ok()?))
        }
        AmbiguousOffset::Gap { before, .. } => {
            let transition = OffsetSpan::at(zone, before.to_timestamp(wall).ok()?).start;
            Some((transition, transition))
        }
    }
}
