//! Computes the ticks of a schedule. This is the only module that uses the `croner` crate.
//!
//! Schedules of other tools must be interpreted as those tools do, and nearly all of them use
//! robfig/cron. Its syntax is implemented in `notation` and `field`, and its search for the next
//! tick in `robfig`. firebreak's own schedules use the same syntax, but a fixed time fires exactly
//! once across a clock change, as users expect.
//!
//! `croner` only finds the nearest wall time, forward or backward, that matches six plain lists of
//! values. It is never given the original expression or a time zone, because it interprets both
//! differently.

use std::sync::OnceLock;

use croner::Cron;
use croner::parser::{CronParser, Seconds, Year};
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};

use super::field::{CronExpression, CronField};
use super::notation::{self, ParsedSchedule};
use super::robfig;
use super::span::{OffsetSpan, floor_second};

pub(crate) use super::notation::{Dialect, ScheduleError};

/// Search horizon of five years. A tick beyond it counts as never.
const SEARCH_HORIZON: SignedDuration = SignedDuration::from_hours(24 * (365 * 5 + 2));

/// Upper bound on the size of a clock change.
const MAX_CLOCK_CHANGE: SignedDuration = SignedDuration::from_hours(26);

/// A cron expression with its time zone, or a fixed interval.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Schedule {
    text: String,
    pub(super) ticks: Ticks,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Ticks {
    Interval { seconds: i64, anchor: Option<Timestamp> },
    Cron(Box<ZonedCron>),
}

/// Six cron fields, evaluated in one time zone.
#[derive(Debug, Clone)]
pub(super) struct ZonedCron {
    pub(super) fields: CronExpression,
    pub(super) zone: TimeZone,
    /// Whether a fixed time fires exactly once across a clock change. Other tools skip or repeat
    /// it.
    fires_once: bool,
    /// The fields compiled for `croner`, or `None` if no date and time matches them. That takes far longer than the
    /// parsing, and most schedules are only checked.
    matcher: OnceLock<Option<Cron>>,
}

impl PartialEq for ZonedCron {
    fn eq(&self, other: &Self) -> bool {
        self.fields == other.fields
            && self.zone == other.zone
            && self.fires_once == other.fires_once
    }
}

impl Eq for ZonedCron {}

impl Schedule {
    /// Parses a schedule in the given dialect. `default_zone` applies if the schedule has no time
    /// zone prefix.
    ///
    /// # Errors
    ///
    /// Fails if the tool that uses this dialect would reject the input.
    pub fn parse(
        text: &str,
        dialect: Dialect,
        default_zone: &TimeZone,
    ) -> Result<Self, ScheduleError> {
        let (parsed, zone) = notation::parse(text, dialect, default_zone)?;
        let ticks = match parsed {
            ParsedSchedule::Interval { seconds } => Ticks::Interval { seconds, anchor: None },
            ParsedSchedule::Fields(fields) => {
                let matcher = OnceLock::new();
                let fires_once = dialect == Dialect::Ours;
                Ticks::Cron(Box::new(ZonedCron { fields: *fields, zone, fires_once, matcher }))
            }
        };
        Ok(Self { text: text.to_owned(), ticks })
    }

    /// Anchors an `@every` schedule, so that tick k falls k periods after `at`. Without an anchor,
    /// the interval is counted from the timestamp of each query.
    #[must_use]
    pub fn anchored(mut self, at: Timestamp) -> Self {
        if let Ticks::Interval { anchor, .. } = &mut self.ticks {
            *anchor = Some(at);
        }
        self
    }

    /// Whether this is an `@every` schedule and not a cron expression.
    #[must_use]
    pub(crate) fn is_interval(&self) -> bool {
        matches!(self.ticks, Ticks::Interval { .. })
    }

    /// Whether this is an `@every` schedule without an anchor, whose start is unknown.
    #[must_use]
    pub(crate) fn is_unanchored(&self) -> bool {
        matches!(self.ticks, Ticks::Interval { anchor: None, .. })
    }

    /// Whether any date and time matches. For example, February 30 never does.
    #[must_use]
    pub fn is_possible(&self) -> bool {
        match &self.ticks {
            Ticks::Interval { .. } => true,
            Ticks::Cron(clock) => clock.fields.is_possible(),
        }
    }

    /// Whether its ticks are the same every 24 hours.
    pub(crate) fn repeats_daily(&self) -> bool {
        let Ticks::Cron(clock) = &self.ticks else { return false };

        let CronExpression { day, month, weekday, .. } = clock.fields;
        clock.zone == TimeZone::UTC && day.is_star() && month.is_star() && weekday.is_star()
    }

    /// Returns the first tick after `timestamp`, or `None` if there is none within five years.
    #[must_use]
    pub fn next_after(&self, timestamp: Timestamp) -> Option<Timestamp> {
        match &self.ticks {
            Ticks::Interval { seconds, anchor } => next_interval_tick(*seconds, *anchor, timestamp),
            Ticks::Cron(clock) => clock.next_after(timestamp),
        }
    }

    /// Returns the last tick at or before `timestamp`, or `None` if there is none within five
    /// years. An unanchored `@every` schedule has no previous tick.
    #[must_use]
    pub fn previous_before_or_at(&self, timestamp: Timestamp) -> Option<Timestamp> {
        match &self.ticks {
            Ticks::Interval { seconds, anchor } => {
                last_interval_tick(*seconds, (*anchor)?, timestamp)
            }
            Ticks::Cron(clock) => clock.previous(timestamp),
        }
    }
}

fn next_interval_tick(
    seconds: i64,
    anchor: Option<Timestamp>,
    timestamp: Timestamp,
) -> Option<Timestamp> {
    let now = floor_second(timestamp);
    let start = anchor.map_or(now, floor_second);
    let periods = now.checked_sub(start)?.div_euclid(seconds).max(0).checked_add(1)?;
    Timestamp::from_second(start.checked_add(periods.checked_mul(seconds)?)?).ok()
}

fn last_interval_tick(seconds: i64, anchor: Timestamp, timestamp: Timestamp) -> Option<Timestamp> {
    let start = floor_second(anchor);
    let periods = floor_second(timestamp).checked_sub(start)?.div_euclid(seconds);
    let last = start.checked_add(periods.checked_mul(seconds)?)?;
    if periods < 1 { None } else { Timestamp::from_second(last).ok() }
}

impl ZonedCron {
    pub(super) fn next_after(&self, timestamp: Timestamp) -> Option<Timestamp> {
        if self.fires_once {
            self.next(timestamp)
        } else {
            robfig::next(&self.fields, &self.zone, timestamp)
        }
    }

    /// Returns the first tick after `timestamp`, computed from the fields alone.
    pub(super) fn next(&self, timestamp: Timestamp) -> Option<Timestamp> {
        let limit = timestamp.checked_add(SEARCH_HORIZON).ok()?;
        let mut from = Timestamp::from_second(floor_second(timestamp).checked_add(1)?).ok()?;
        while from <= limit {
            let span = OffsetSpan::at(&self.zone, from);
            if from == span.start && self.has_skipped_tick(&span) {
                return Some(from);
            }
            let earliest = span.to_wall_time(from).max(self.earliest_wall_time(&span));
            let tick = span.to_timestamp(self.find_next(earliest)?)?;
            let Some(end) = span.end.filter(|end| *end <= tick) else {
                return Some(tick).filter(|tick| *tick <= limit);
            };
            from = end.max(tick.checked_sub(MAX_CLOCK_CHANGE).ok()?);
        }
        None
    }

    /// Returns the last tick at or before `timestamp`, computed from the fields alone.
    pub(super) fn previous(&self, timestamp: Timestamp) -> Option<Timestamp> {
        let limit = timestamp.checked_sub(SEARCH_HORIZON).ok()?;
        let mut until = Timestamp::from_second(floor_second(timestamp)).ok()?;
        while until >= limit {
            let span = OffsetSpan::at(&self.zone, until);
            let wall = self.find_previous(span.to_wall_time(until))?;
            let tick = span.to_timestamp(wall)?;
            if tick >= span.start && wall >= self.earliest_wall_time(&span) {
                return Some(tick).filter(|tick| *tick >= limit);
            }
            if self.has_skipped_tick(&span) {
                return Some(span.start).filter(|tick| *tick >= limit);
            }
            let before = span.start.checked_sub(SignedDuration::from_secs(1)).ok()?;
            until = before.min(tick.checked_add(MAX_CLOCK_CHANGE).ok()?);
        }
        None
    }

    /// Whether the clock change at the start of `span` skipped a fixed time, which then fires at
    /// the change.
    fn has_skipped_tick(&self, span: &OffsetSpan) -> bool {
        let skipped = span.skipped().filter(|_| self.fires_once && !self.fields.hour_is_periodic);
        skipped.is_some_and(|(from, until)| self.find_next(from).is_some_and(|time| time < until))
    }

    /// Returns the earliest wall time that may fire in `span`, so that a fixed time is not
    /// repeated.
    fn earliest_wall_time(&self, span: &OffsetSpan) -> DateTime {
        let repeated = span.repeated().filter(|_| self.fires_once && !self.fields.hour_is_periodic);
        repeated.map_or(DateTime::MIN, |(_, until)| until)
    }

    fn matcher(&self) -> Option<&Cron> {
        self.matcher.get_or_init(|| compile_matcher(&self.fields)).as_ref()
    }

    fn find_next(&self, from: DateTime) -> Option<DateTime> {
        self.matcher()?.find_next_occurrence(&from, true).ok()
    }

    fn find_previous(&self, until: DateTime) -> Option<DateTime> {
        self.matcher()?.find_previous_occurrence(&until, true).ok()
    }
}

/// Compiles the fields for `croner` as plain lists, the only syntax that it interprets the same
/// way.
fn compile_matcher(fields: &CronExpression) -> Option<Cron> {
    if !fields.is_possible() {
        return None;
    }

    let CronExpression { second, minute, hour, day, month, weekday, .. } = *fields;
    let texts = [second, minute, hour, day, month, weekday].map(format_list);
    let parser = CronParser::builder().seconds(Seconds::Required).year(Year::Disallowed).build();
    parser.parse(&texts.join(" ")).ok()
}

/// Formats a field as a list. An empty day field becomes a star, so that the other day field
/// decides.
fn format_list(field: CronField) -> String {
    if field.is_star() || field.is_empty() {
        return "*".to_owned();
    }
    field.values().map(|value| value.to_string()).collect::<Vec<_>>().join(",")
}
