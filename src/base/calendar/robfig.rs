//! Port of robfig/cron's search for the next tick.
//!
//! The tools whose schedules firebreak reads advance month by month, day by day and hour by hour in
//! elapsed time, and check the wall time after each step. Around clock changes this has quirks that
//! no simple rule describes (a half-hour change makes it miss a whole hour), so the algorithm is
//! reproduced step by step.

use jiff::Timestamp;
use jiff::civil::{Date, DateTime};
use jiff::tz::{Offset, TimeZone};

use super::field::CronExpression;

const SECONDS_PER_DAY: i64 = 86_400;

/// Number of years searched ahead.
pub(super) const MAX_YEARS_AHEAD: i16 = 5;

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
    let now = super::span::floor_second(after).checked_add(1)?;
    let mut cursor = Cursor { fields, zone, now, truncated: false };
    let last_year = cursor.wall_time()?.year().checked_add(MAX_YEARS_AHEAD)?;
    while cursor.wall_time()?.year() <= last_year {
        if cursor.seek_month()?
            && cursor.seek_day()?
            && cursor.seek_hour()?
            && cursor.seek_minute()?
            && cursor.seek_second()?
        {
            return Timestamp::from_second(cursor.now).ok();
        }
    }
    None
}

/// Current position of the search. Each step returns true once its field matches, or false if a
/// larger unit rolled over and the search must restart at the month.
struct Cursor<'a> {
    fields: &'a CronExpression,
    zone: &'a TimeZone,
    /// Seconds since the epoch.
    now: i64,
    /// Whether the smaller units have been reset to their minimum, which happens only once.
    truncated: bool,
}

impl Cursor<'_> {
    fn wall_time(&self) -> Option<DateTime> {
        let now = Timestamp::from_second(self.now).ok()?;
        Some(self.zone.to_offset(now).to_datetime(now))
    }

    /// Moves to a wall time. As in Go, a skipped or repeated time is resolved by reading it as UTC,
    /// shifting it by the offset at that time, and using the offset in effect at the result.
    fn set(&mut self, wall: DateTime) -> Option<()> {
        let utc = Offset::UTC.to_timestamp(wall).ok()?.as_second();
        let guess = self.offset(utc)?;
        let offset = if guess == 0 { 0 } else { self.offset(utc.checked_sub(guess)?)? };
        self.now = utc.checked_sub(offset)?;
        Some(())
    }

    fn offset(&self, second: i64) -> Option<i64> {
        let timestamp = Timestamp::from_second(second).ok()?;
        Some(i64::from(self.zone.to_offset(timestamp).seconds()))
    }

    fn truncate_once(&mut self, wall: DateTime) -> Option<()> {
        if !self.truncated {
            self.truncated = true;
            self.set(wall)?;
        }
        Some(())
    }

    fn seek_month(&mut self) -> Option<bool> {
        while !self.fields.month.contains(self.wall_time()?.month()) {
            self.truncate_once(self.wall_time()?.date().first_of_month().at(0, 0, 0, 0))?;
            let wall = self.wall_time()?;
            self.set(same_day_next_month(wall.date())?.to_datetime(wall.time()))?;
            if self.wall_time()?.month() == 1 {
                return Some(false);
            }
        }
        Some(true)
    }

    fn seek_day(&mut self) -> Option<bool> {
        while !self.fields.matches_date(self.wall_time()?.date()) {
            self.truncate_once(self.wall_time()?.date().at(0, 0, 0, 0))?;
            let wall = self.wall_time()?;
            let before = self.now;
            self.set(wall.date().tomorrow().ok()?.to_datetime(wall.time()))?;
            // Midnight may not exist: round 23:00 forward and 01:00 back.
            let hour = i64::from(self.wall_time()?.hour());
            let midnight = if hour > 12 { 24 - hour } else { -hour };
            self.now = self.now.checked_add(midnight * 3_600)?;
            // A whole day may not exist either. robfig/cron loops forever in that case.
            if self.now <= before {
                self.now = before.checked_add(SECONDS_PER_DAY)?;
            }
            if self.wall_time()?.day() == 1 {
                return Some(false);
            }
        }
        Some(true)
    }

    fn seek_hour(&mut self) -> Option<bool> {
        while !self.fields.hour.contains(self.wall_time()?.hour()) {
            let wall = self.wall_time()?;
            self.truncate_once(wall.date().at(wall.hour(), 0, 0, 0))?;
            self.now = self.now.checked_add(3_600)?;
            if self.wall_time()?.hour() == 0 {
                return Some(false);
            }
        }
        Some(true)
    }

    fn seek_minute(&mut self) -> Option<bool> {
        while !self.fields.minute.contains(self.wall_time()?.minute()) {
            if !self.truncated {
                self.truncated = true;
                self.now -= self.now.rem_euclid(60);
            }
            self.now = self.now.checked_add(60)?;
            if self.wall_time()?.minute() == 0 {
                return Some(false);
            }
        }
        Some(true)
    }

    fn seek_second(&mut self) -> Option<bool> {
        while !self.fields.second.contains(self.wall_time()?.second()) {
            self.truncated = true;
            self.now = self.now.checked_add(1)?;
            if self.wall_time()?.second() == 0 {
                return Some(false);
            }
        }
        Some(true)
    }
}

/// Returns the same day of the next month. Days that the month lacks overflow into the month after.
fn same_day_next_month(date: Date) -> Option<Date> {
    let first = date.last_of_month().tomorrow().ok()?;
    first.checked_add(jiff::Span::new().days(i64::from(date.day()) - 1)).ok()
}
