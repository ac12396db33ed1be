//! Finds the next tick of a schedule as tools that use robfig/cron do.
//!
//! The algorithm is that of <https://github.com/robfig/cron>, by Rob Figueiredo (MIT licence): move
//! a candidate time forward by the largest unit that does not match, until all match. Around a clock
//! change it skips or adds ticks in ways that no simple rule describes, so the tick cannot be
//! computed from the fields alone. `tests/data/cron` has the answers that this module must give.

use jiff::civil::DateTime;
use jiff::tz::{Offset, TimeZone};
use jiff::{SignedDuration, Timestamp};

use super::field::CronExpression;
use super::span::floor_second;

const MINUTE: i64 = 60;
const HOUR: i64 = 60 * MINUTE;
const DAY: i64 = 24 * HOUR;

/// Number of years searched ahead.
const MAX_YEARS_AHEAD: i16 = 5;

/// Returns the first tick after `after`, or `None` if there is none within five years.
pub(super) fn next(
    fields: &CronExpression,
    zone: &TimeZone,
    after: Timestamp,
) -> Option<Timestamp> {
    // Without this check, an empty list of hours would be searched for five years.
    if !fields.is_possible() {
        return None;
    }
    let mut candidate = Candidate::at(zone, floor_second(after) + 1)?;
    let last_year = candidate.wall.year() + MAX_YEARS_AHEAD;
    let Some(mut unit) = Unit::Month.largest_mismatch(fields, candidate.wall) else {
        return candidate.timestamp();
    };
    // Later steps are not aligned again, so a half-hour clock change shifts all that follow it.
    candidate = candidate.start_of(unit)?;
    loop {
        candidate = candidate.plus_one(unit)?;
        // Larger units count as matching until this one starts over. If a clock change skips that
        // value, the tick can fall on a day that the fields exclude.
        if unit.starts_over_at(candidate.wall) {
            if candidate.wall.year() > last_year {
                return None;
            }
            unit = Unit::Month;
        }
        match unit.largest_mismatch(fields, candidate.wall) {
            Some(mismatch) => unit = mismatch,
            None => return candidate.timestamp(),
        }
    }
}

/// A unit of wall time that a schedule restricts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Unit {
    Second,
    Minute,
    Hour,
    Day,
    Month,
}

impl Unit {
    /// Returns the largest unit, up to this one, in which the schedule excludes `wall`.
    fn largest_mismatch(self, fields: &CronExpression, wall: DateTime) -> Option<Self> {
        [Self::Month, Self::Day, Self::Hour, Self::Minute, Self::Second]
            .into_iter()
            .find(|unit| *unit <= self && !unit.matches(fields, wall))
    }

    fn matches(self, fields: &CronExpression, wall: DateTime) -> bool {
        match self {
            Self::Second => fields.second.contains(wall.second()),
            Self::Minute => fields.minute.contains(wall.minute()),
            Self::Hour => fields.hour.contains(wall.hour()),
            Self::Day => fields.matches_date(wall.date()),
            Self::Month => fields.month.contains(wall.month()),
        }
    }

    /// Whether this unit has its lowest value at `wall`.
    fn starts_over_at(self, wall: DateTime) -> bool {
        match self {
            Self::Second => wall.second() == 0,
            Self::Minute => wall.minute() == 0,
            Self::Hour => wall.hour() == 0,
            Self::Day => wall.day() == 1,
            Self::Month => wall.month() == 1,
        }
    }
}

/// A time that may be a tick.
#[derive(Clone, Copy)]
struct Candidate<'z> {
    zone: &'z TimeZone,
    /// Seconds since the epoch.
    second: i64,
    wall: DateTime,
}

impl<'z> Candidate<'z> {
    fn at(zone: &'z TimeZone, second: i64) -> Option<Self> {
        let wall = zone.to_datetime(Timestamp::from_second(second).ok()?);
        Some(Self { zone, second, wall })
    }

    fn timestamp(self) -> Option<Timestamp> {
        Timestamp::from_second(self.second).ok()
    }

    fn start_of(self, unit: Unit) -> Option<Self> {
        let date = self.wall.date();
        match unit {
            Unit::Second => Some(self),
            Unit::Minute => self.plus_seconds(-self.second.rem_euclid(MINUTE)),
            Unit::Hour => self.with_wall_time(date.at(self.wall.hour(), 0, 0, 0)),
            Unit::Day => self.with_wall_time(date.into()),
            Unit::Month => self.with_wall_time(date.first_of_month().into()),
        }
    }

    /// Units up to an hour are elapsed time. Days and months follow the calendar.
    fn plus_one(self, unit: Unit) -> Option<Self> {
        match unit {
            Unit::Second => self.plus_seconds(1),
            Unit::Minute => self.plus_seconds(MINUTE),
            Unit::Hour => self.plus_seconds(HOUR),
            Unit::Day => self.next_midnight(),
            Unit::Month => self.plus_calendar_days(self.wall.days_in_month()),
        }
    }

    fn plus_seconds(self, seconds: i64) -> Option<Self> {
        Self::at(self.zone, self.second + seconds)
    }

    fn plus_calendar_days(self, days: i8) -> Option<Self> {
        let days = SignedDuration::from_secs(i64::from(days) * DAY);
        self.with_wall_time(self.wall.checked_add(days).ok()?)
    }

    fn next_midnight(self) -> Option<Self> {
        let tomorrow = self.plus_calendar_days(1)?;
        // Where a clock change skips midnight, the hour is off by -11 to 12.
        let hours_off = (i64::from(tomorrow.wall.hour()) + 11) % 24 - 11;
        let midnight = tomorrow.second - hours_off * HOUR;
        // A clock change can skip a whole day. robfig/cron never returns then.
        Self::at(self.zone, if midnight > self.second { midnight } else { self.second + DAY })
    }

    /// Resolves a wall time as Go does, also one that is skipped or repeated: the offset at that
    /// time in UTC gives an estimate, and the offset at the estimate is used.
    fn with_wall_time(self, wall: DateTime) -> Option<Self> {
        let offset_at = |second| {
            let timestamp = Timestamp::from_second(second).ok()?;
            Some(i64::from(self.zone.to_offset(timestamp).seconds()))
        };
        let as_utc = Offset::UTC.to_timestamp(wall).ok()?.as_second();
        let estimate = as_utc - offset_at(as_utc)?;
        Self::at(self.zone, as_utc - offset_at(estimate)?)
    }
}
