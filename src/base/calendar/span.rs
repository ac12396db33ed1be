//! Intervals between two clock changes of a time zone. Within one, wall time advances with elapsed
//! time.

use jiff::civil::DateTime;
use jiff::tz::{Offset, TimeZone};
use jiff::{SignedDuration, Timestamp};

/// An interval with a constant UTC offset.
#[derive(Debug, Clone, Copy)]
pub(super) struct OffsetSpan {
    /// Time of the clock change that starts the interval.
    pub(super) start: Timestamp,
    /// Time of the clock change that ends the interval, if any.
    pub(super) end: Option<Timestamp>,
    offset: Offset,
    /// Offset before `start`.
    previous_offset: Offset,
}

impl OffsetSpan {
    /// Returns the interval that contains `timestamp`.
    pub(super) fn at(zone: &TimeZone, timestamp: Timestamp) -> Self {
        let after = timestamp.saturating_add(SignedDuration::from_nanos(1)).unwrap_or(timestamp);
        let change = zone.preceding(after).next();
        let start = change.map_or(Timestamp::MIN, |change| change.timestamp());
        let offset = zone.to_offset(timestamp);
        let earlier = start.checked_sub(SignedDuration::from_secs(1));
        Self {
            start,
            end: zone.following(timestamp).next().map(|change| change.timestamp()),
            offset,
            previous_offset: earlier.map_or(offset, |earlier| zone.to_offset(earlier)),
        }
    }

    pub(super) fn to_wall_time(self, timestamp: Timestamp) -> DateTime {
        self.offset.to_datetime(timestamp)
    }

    pub(super) fn to_timestamp(self, wall: DateTime) -> Option<Timestamp> {
        self.offset.to_timestamp(wall).ok()
    }

    /// Returns the range of wall times that the change at `start` skipped.
    pub(super) fn skipped(&self) -> Option<(DateTime, DateTime)> {
        let (from, until) = self.wall_times_at_start();
        (from < until).then_some((from, until))
    }

    /// Returns the range of wall times that the change at `start` repeats.
    pub(super) fn repeated(&self) -> Option<(DateTime, DateTime)> {
        let (from, until) = self.wall_times_at_start();
        (until < from).then_some((until, from))
    }

    /// Returns the wall time at `start` under the old and the new offset.
    fn wall_times_at_start(&self) -> (DateTime, DateTime) {
        (self.previous_offset.to_datetime(self.start), self.offset.to_datetime(self.start))
    }
}

/// Returns the seconds since the epoch, rounded down.
pub(super) fn floor_second(timestamp: Timestamp) -> i64 {
    let second = timestamp.as_second();
    if timestamp.subsec_nanosecond() < 0 { second.saturating_sub(1) } else { second }
}
