//! Policy windows: the hours in which chaos is allowed, and the blackouts in which it is not.
//!
//! All comparisons use timestamps. A blackout starts at a wall time and keeps its duration across a
//! clock change.

use std::fmt;
use std::time::Duration;

use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp, ToSpan};
use thiserror::Error;

use super::notation::{Dialect, ScheduleError};
use super::tick::Schedule;

pub use super::opening::AllowedHours;

/// Maximum number of adjacent ranges of allowed hours to follow. Daily ranges cover more than a
/// year.
const MAX_ADJACENT_RANGES: usize = 400;

/// Maximum number of consecutive closed periods to follow.
const MAX_CHAINED_CLOSURES: usize = 64;

/// Number of days searched for the next allowed hours: one week, plus another in case a clock
/// change removes them.
const LOOKAHEAD_DAYS: i64 = 15;

/// Error from building a window.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum WindowError {
    /// The start of the allowed hours is invalid.
    #[error("from {0:?} is not a time of day; use 00:00 to 23:59")]
    From(String),
    /// The end of the allowed hours is invalid.
    #[error("to {0:?} is not a time of day; use 00:00 to 24:00")]
    To(String),
    /// The schedule of a blackout is invalid.
    #[error(transparent)]
    Schedule(#[from] ScheduleError),
    /// The schedule of a blackout matches no date.
    #[error("schedule {0:?} never matches a date; use a day that exists in the month")]
    Impossible(String),
    /// The schedule of a blackout is an `@every` interval, which has no fixed start time.
    #[error("schedule {0:?} has no fixed start time; use five cron fields")]
    Beat(String),
    /// The duration of a blackout is zero.
    #[error("duration \"0s\" must be greater than zero")]
    NoTime,
    /// A blackout does not end after it starts.
    #[error("to {to:?} must be later than from {from:?}")]
    Backward {
        /// Start of the blackout.
        from: String,
        /// End of the blackout.
        to: String,
    },
}

/// The times at which a policy allows chaos.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Windows {
    /// Time zone of the allowed hours.
    pub zone: TimeZone,
    /// Allowed hours. Empty means all hours.
    pub allow: Vec<AllowedHours>,
    /// Blackouts, which override the allowed hours.
    pub blackouts: Vec<Blackout>,
}

/// A period in which no chaos may run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Blackout {
    /// Name used in messages.
    pub name: String,
    /// Times at which the blackout applies.
    pub period: BlackoutPeriod,
    /// Whether running chaos is stopped when the blackout starts.
    pub halt_running: bool,
}

/// The times at which a blackout applies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum BlackoutPeriod {
    /// Starts at each tick and lasts for a fixed duration.
    Recurring {
        /// Schedule of the start times.
        schedule: Schedule,
        /// Duration of each occurrence.
        duration: Duration,
    },
    /// Occurs once.
    Once {
        /// Start, inclusive.
        from: Timestamp,
        /// End, exclusive.
        to: Timestamp,
    },
}

/// Reason that chaos is not allowed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClosedReason {
    /// The time is outside the allowed hours.
    OutsideHours,
    /// The named blackout is in effect.
    Blackout(String),
}

/// A current period in which chaos is not allowed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClosedPeriod {
    /// Reason that chaos is not allowed.
    pub by: ClosedReason,
    /// Time at which chaos is allowed again, or `None` if the search finds no such time.
    pub until: Option<Timestamp>,
}

/// The point from which chaos is no longer allowed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WindowClosing {
    /// Reason that the window closes.
    pub by: ClosedReason,
    /// Time at which the window closes.
    pub at: Timestamp,
}

impl fmt::Display for ClosedReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::OutsideHours => f.write_str("outside the hours allowed"),
            Self::Blackout(name) => write!(f, "blackout {name}"),
        }
    }
}

impl BlackoutPeriod {
    /// Creates a recurring blackout from five cron fields in `zone`.
    ///
    /// # Errors
    ///
    /// Fails if the schedule is invalid, never fires or is an `@every` interval, or if the duration
    /// is zero.
    pub fn recurring(text: &str, zone: &TimeZone, duration: Duration) -> Result<Self, WindowError> {
        let schedule = Schedule::parse(text, Dialect::Ours, zone)?;
        if schedule.is_interval() {
            return Err(WindowError::Beat(text.to_owned()));
        }
        if !schedule.is_possible() {
            return Err(WindowError::Impossible(text.to_owned()));
        }
        if duration.is_zero() {
            return Err(WindowError::NoTime);
        }
        Ok(Self::Recurring { schedule, duration })
    }

    /// Creates a one-time blackout.
    ///
    /// # Errors
    ///
    /// Fails unless `to` is after `from`.
    pub fn once(from: Timestamp, to: Timestamp) -> Result<Self, WindowError> {
        if to <= from {
            return Err(WindowError::Backward { from: from.to_string(), to: to.to_string() });
        }
        Ok(Self::Once { from, to })
    }

    /// Returns the end of the occurrence that contains `timestamp`, if any. An unanchored `@every`
    /// schedule may be in effect at any time, so it is treated as never ending.
    fn end_at(&self, timestamp: Timestamp) -> Option<Timestamp> {
        match self {
            Self::Recurring { schedule, .. } if schedule.is_unanchored() => Some(Timestamp::MAX),
            Self::Recurring { schedule, duration } => {
                let start = schedule.previous_before_or_at(timestamp)?;
                Some(saturating_add(start, *duration)).filter(|end| timestamp < *end)
            }
            Self::Once { from, to } => (*from <= timestamp && timestamp < *to).then_some(*to),
        }
    }

    /// Returns the next start after `timestamp`.
    fn start_after(&self, timestamp: Timestamp) -> Option<Timestamp> {
        match self {
            Self::Recurring { schedule, duration } => {
                schedule.next_after(timestamp).filter(|_| !duration.is_zero())
            }
            Self::Once { from, to } => Some(*from).filter(|from| timestamp < *from && from < to),
        }
    }
}

impl Windows {
    /// Returns why and until when chaos is not allowed at `now`, or `None` if it is allowed.
    #[must_use]
    pub fn closed(&self, now: Timestamp) -> Option<ClosedPeriod> {
        let (by, end) = self.closed_reason_at(now)?;
        let next = |end: &Option<Timestamp>| {
            let (_, next) = self.closed_reason_at((*end)?)?;
            Some(next)
        };
        // A closed period may end inside another, so use the end of the last one in the chain.
        let mut chain = std::iter::successors(Some(end), next).take(MAX_CHAINED_CLOSURES + 1);
        let last = chain.by_ref().take(MAX_CHAINED_CLOSURES).last().flatten();
        let until = last.filter(|end| chain.next().is_none() && *end < Timestamp::MAX);
        Some(ClosedPeriod { by, until })
    }

    /// Returns why and when the window closes while something that starts at `now` and lasts
    /// `duration` is still running. Ending exactly when the window closes is allowed.
    #[must_use]
    pub fn closes_within(&self, now: Timestamp, duration: Duration) -> Option<WindowClosing> {
        if let Some((by, _)) = self.closed_reason_at(now) {
            return Some(WindowClosing { by, at: now });
        }
        let blackouts = self.blackouts.iter().filter_map(|blackout| {
            let at = blackout.period.start_after(now)?;
            Some(WindowClosing { by: ClosedReason::Blackout(blackout.name.clone()), at })
        });
        let hours = self
            .end_of_allowed_hours(now)
            .map(|at| WindowClosing { by: ClosedReason::OutsideHours, at });
        let first = blackouts.chain(hours).min_by_key(|closing| closing.at)?;
        Some(first).filter(|first| first.at < saturating_add(now, duration))
    }

    /// Returns the blackouts in effect at `now`.
    pub fn blackouts_at(&self, now: Timestamp) -> impl Iterator<Item = &Blackout> {
        self.blackouts.iter().filter(move |blackout| blackout.period.end_at(now).is_some())
    }

    /// Returns the names of the blackouts that overlap something which starts at `now` and lasts `duration`.
    pub(crate) fn blackouts_within(&self, now: Timestamp, duration: Duration) -> Vec<String> {
        let end = saturating_add(now, duration);
        let overlapping = self.blackouts.iter().filter(|blackout| {
            blackout.period.end_at(now).is_some()
                || blackout.period.start_after(now).is_some_and(|start| start < end)
        });
        overlapping.map(|blackout| blackout.name.clone()).collect()
    }

    /// Returns why chaos is not allowed at `now`, and when that reason ends. Blackouts take
    /// precedence over allowed hours, and the blackout that ends last is reported.
    fn closed_reason_at(&self, now: Timestamp) -> Option<(ClosedReason, Option<Timestamp>)> {
        let ends = self.blackouts.iter().filter_map(|b| Some((b, b.period.end_at(now)?)));
        if let Some((blackout, end)) = ends.max_by_key(|(_, end)| *end) {
            return Some((ClosedReason::Blackout(blackout.name.clone()), Some(end)));
        }
        let closed = !self.allow.is_empty() && self.open_until(now).is_none();
        closed.then(|| (ClosedReason::OutsideHours, self.next_opening(now)))
    }

    /// Returns the end of the allowed hours that contain `now`, following adjacent ranges. Returns
    /// `None` if no end is found.
    fn end_of_allowed_hours(&self, now: Timestamp) -> Option<Timestamp> {
        let open = std::iter::successors(Some(now), |end| self.open_until(*end));
        let ends: Vec<_> = open.skip(1).take(MAX_ADJACENT_RANGES).collect();
        ends.last().copied().filter(|_| ends.len() < MAX_ADJACENT_RANGES)
    }

    /// Returns the latest end of the allowed ranges that contain `now`.
    fn open_until(&self, now: Timestamp) -> Option<Timestamp> {
        let openings = self.allowed_ranges(now, -1..1);
        openings.filter(|(from, to)| *from <= now && now < *to).map(|(_, to)| to).max()
    }

    fn next_opening(&self, now: Timestamp) -> Option<Timestamp> {
        self.allowed_ranges(now, 0..LOOKAHEAD_DAYS)
            .map(|(from, _)| from)
            .filter(|from| now < *from)
            .min()
    }

    /// Returns the allowed ranges that start on the given days, counted from the date of `now`.
    fn allowed_ranges(
        &self,
        now: Timestamp,
        days: std::ops::Range<i64>,
    ) -> impl Iterator<Item = (Timestamp, Timestamp)> {
        let today = self.zone.to_offset(now).to_datetime(now).date();
        let dates = days.filter_map(move |days| today.checked_add(days.days()).ok());
        dates.flat_map(move |date| {
            self.allow.iter().filter_map(move |o| o.range_on(date, &self.zone))
        })
    }
}

fn saturating_add(timestamp: Timestamp, duration: Duration) -> Timestamp {
    let duration = SignedDuration::try_from(duration).unwrap_or(SignedDuration::MAX);
    timestamp.checked_add(duration).unwrap_or(Timestamp::MAX)
}
