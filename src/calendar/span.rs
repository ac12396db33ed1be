//! Intervals between two clock changes of a time zone. Within one, wall time advances with elapsed
//! time.

use jiff::civil::DateTime;
use jiff::tz::{Offset, TimeZone};
use jiff::{SignedDuration, Timestamp};

/// An interval with a constant UTC offset.
#[derive(Debug, Clone, Copy)]
pub(super) struct Span {
    /// Time of the clock change that starts the interval.
    pub(super) start: Timestamp,
    /// Time of the clock change that ends the interval, if any.
    pub(super) end: Option<Timestamp>,
    offset: Offset,
    /// Offset before `start`.
    before: Offset,
}

impl Span {
    /// Returns the interval that contains `timestamp`.
    pub(super) fn at(zone: &TimeZone, instant: Timestamp) -> Self {
        let after = instant
            .saturating_add(SignedDuration::from_nanos(1))
            .unwrap_or(instant);
        let change = zone.preceding(after).next();
        let start = change.map_or(Timestamp::MIN, |change| change.timestamp());
        let offset = zone.to_offset(instant);
        let earlier = start.checked_sub(SignedDuration::from_secs(1));
        Self {
            start,
            end: zone
                .following(instant)
                .next()
                .map(|change| change.timestamp()),
            offset,
            before: earlier.map_or(offset, |earlier| zone.to_offset(earlier)),
        }
    }

    pub(super) fn wall(&self, instant: Timestamp) -> DateTime {
        self.offset.to_datetime(instant)
    }

    pub(super) fn instant(&self, wall: DateTime) -> Option<Timestamp> {
        self.offset.to_timestamp(wall).ok()
    }

    /// Returns the range of wall times that the change at `start` skipped.
    pub(super) fn skipped(&self) -> Option<(DateTime, DateTime)> {
        let (from, until) = self.hands();
        (from < until).then_some((from, until))
    }

    /// Returns the range of wall times that the change at `start` repeats.
    pub(super) fn repeated(&self) -> Option<(DateTime, DateTime)> {
        let (from, until) = self.hands();
        (until < from).then_some((until, from))
    }

    /// Returns the wall time at `start` under the old and the new offset.
    fn hands(&self) -> (DateTime, DateTime) {
        (
            self.before.to_datetime(self.start),
            self.offset.to_datetime(self.start),
        )
    }
}

/// Returns the seconds since the epoch, rounded down.
pub(super) fn whole_second(instant: Timestamp) -> i64 {
    let second = instant.as_second();
    if instant.subsec_nanosecond() < 0 {
        second.saturating_sub(1)
    } else {
        second
    }
}
