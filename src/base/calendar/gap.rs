//! Computes the shortest gap between two ticks of a schedule without enumerating the ticks.

use std::time::Duration;

use jiff::civil::Date;
use jiff::{SignedDuration, Timestamp};

use super::field::CronExpression;
use super::tick::{Schedule, Ticks, ZonedCron};

const SECONDS_PER_DAY: i64 = 86_400;

/// Number of days searched.
const DAYS_PER_YEAR: i64 = 366;

impl Schedule {
    /// Returns the shortest gap between two ticks within a year. If ticks are further apart than
    /// that, returns the gap between the next two. Returns `None` if the schedule never ticks
    /// twice.
    ///
    /// The result is never too long. It is too short only if a clock change removes one of the two
    /// closest ticks.
    #[must_use]
    pub fn shortest_gap(&self, from: Timestamp) -> Option<Duration> {
        let seconds = match &self.ticks {
            Ticks::Interval { seconds, .. } => *seconds,
            Ticks::Cron(clock) => {
                let first = self.next_after(from)?;
                let next_gap = || Some(seconds_between(first, self.next_after(first)?));
                clock.gaps(from).into_iter().min().or_else(next_gap)?
            }
        };
        u64::try_from(seconds).ok().map(Duration::from_secs)
    }

    /// Returns the period after which the ticks repeat: a day or a week if they depend on neither
    /// dates nor clock changes, otherwise a year.
    #[must_use]
    pub fn period(&self, from: Timestamp) -> SignedDuration {
        let days = match &self.ticks {
            Ticks::Interval { .. } => DAYS_PER_YEAR,
            Ticks::Cron(clock) => clock.period(from),
        };
        SignedDuration::from_hours(24 * days)
    }
}

impl ZonedCron {
    /// Returns the period after which the ticks repeat, in days.
    fn period(&self, from: Timestamp) -> i64 {
        let fields = &self.fields;
        let has_fixed_offset = self.zone.following(from).next().is_none();
        let any_date = fields.day.is_star() && fields.month.is_star();
        match (has_fixed_offset && any_date, fields.weekday.is_star()) {
            (true, true) => 1,
            (true, false) => 7,
            (false, _) => DAYS_PER_YEAR,
        }
    }

    /// Returns candidates for the shortest gap: within a minute, an hour and a day, between days,
    /// and across each clock change.
    fn gaps(&self, from: Timestamp) -> Vec<i64> {
        let today = self.zone.to_offset(from).to_datetime(from).date();
        let mut gaps = self.fields.gaps(today);
        let year =
            from.saturating_add(SignedDuration::from_hours(24 * DAYS_PER_YEAR)).unwrap_or(from);
        let changes = self.zone.following(from).map(|change| change.timestamp());
        for change in changes.take_while(|change| *change <= year) {
            gaps.extend(self.gaps_across(change));
        }
        gaps
    }

    /// Returns the two gaps that follow the last tick before a clock change. Both are computed from
    /// the fields and also with the robfig/cron search, which may skip or add a tick at a change.
    fn gaps_across(&self, change: Timestamp) -> impl Iterator<Item = i64> {
        let before = change.checked_sub(SignedDuration::from_secs(1)).ok();
        let last = before.and_then(|before| self.previous(before));
        [Self::next, Self::next_after]
            .into_iter()
            .flat_map(move |next| {
                let first = last.and_then(|last| next(self, last));
                let second = first.and_then(|first| next(self, first));
                let pairs = [last.zip(first), first.zip(second)];
                pairs.map(|pair| pair.map(|(left, right)| seconds_between(left, right)))
            })
            .flatten()
    }
}

impl CronExpression {
    fn gaps(&self, today: Date) -> Vec<i64> {
        let second_wrap = self.second.first() - self.second.last();
        let minute_wrap = (self.minute.first() - self.minute.last()) * 60 + second_wrap;
        let hour_wrap = (self.hour.first() - self.hour.last()) * 3_600 + minute_wrap;
        let second = self.second.shortest_step();
        let minute = self.minute.shortest_step().map(|step| step * 60 + second_wrap);
        let hour = self.hour.shortest_step().map(|step| step * 3_600 + minute_wrap);
        let day = self.shortest_gap_in_days(today).map(|step| step * SECONDS_PER_DAY + hour_wrap);
        [second, minute, hour, day].into_iter().flatten().collect()
    }

    /// Returns the smallest number of days between two matching dates within a year.
    fn shortest_gap_in_days(&self, today: Date) -> Option<i64> {
        let mut last = None;
        let mut shortest = None;
        for (count, date) in (0..DAYS_PER_YEAR).zip(today.series(jiff::Span::new().days(1))) {
            if self.matches_date(date) {
                let step = last.replace(count).map(|last| count - last);
                shortest = [shortest, step].into_iter().flatten().min();
            }
            if shortest == Some(1) {
                break;
            }
        }
        shortest
    }
}

fn seconds_between(earlier: Timestamp, later: Timestamp) -> i64 {
    later.as_second().saturating_sub(earlier.as_second())
}
