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

use croner::Cron;
use croner::parser::{CronParser, Seconds, Year};
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};

use super::field::{Field, Fields};
use super::notation::{self, Rhythm};
use super::span::{Span, whole_second};
use super::walk;

pub use super::notation::{Dialect, ScheduleError};

/// Search horizon of five years. A tick beyond it counts as never.
const FAR: SignedDuration = SignedDuration::from_hours(24 * (365 * 5 + 2));

/// Upper bound on the size of a clock change.
const MARGIN: SignedDuration = SignedDuration::from_hours(26);

/// A cron expression with its time zone, or a fixed interval.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Schedule {
    text: String,
    pub(super) ticks: Ticks,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Ticks {
    Beat {
        seconds: i64,
        anchor: Option<Timestamp>,
    },
    Clock(Box<Clock>),
}

/// Six cron fields, evaluated in one time zone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Clock {
    pub(super) fields: Fields,
    pub(super) zone: TimeZone,
    /// Whether a fixed time fires exactly once across a clock change. Other tools skip or repeat
    /// it.
    ours: bool,
    /// The fields compiled for `croner`, or `None` if no date and time matches them.
    search: Option<Cron>,
}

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
        let (rhythm, zone) = notation::read(text, dialect, default_zone)?;
        let ticks = match rhythm {
            Rhythm::Beat { seconds } => Ticks::Beat {
                seconds,
                anchor: None,
            },
            Rhythm::Fields(fields) => {
                let search = fields.is_possible().then(|| search(&fields)).flatten();
                let ours = dialect == Dialect::Ours;
                Ticks::Clock(Box::new(Clock {
                    fields: *fields,
                    zone,
                    ours,
                    search,
                }))
            }
        };
        Ok(Self {
            text: text.to_owned(),
            ticks,
        })
    }

    /// Anchors an `@every` schedule, so that tick k falls k periods after `at`. Without an anchor,
    /// the interval is counted from the timestamp of each query.
    #[must_use]
    pub fn anchored(mut self, at: Timestamp) -> Self {
        if let Ticks::Beat { anchor, .. } = &mut self.ticks {
            *anchor = Some(at);
        }
        self
    }

    /// Whether this is an `@every` schedule and not a cron expression.
    #[must_use]
    pub fn is_beat(&self) -> bool {
        matches!(self.ticks, Ticks::Beat { .. })
    }

    /// Whether this is an `@every` schedule without an anchor, whose start is unknown.
    #[must_use]
    pub fn is_adrift(&self) -> bool {
        matches!(self.ticks, Ticks::Beat { anchor: None, .. })
    }

    /// Whether any date and time matches. For example, February 30 never does.
    #[must_use]
    pub fn is_possible(&self) -> bool {
        match &self.ticks {
            Ticks::Beat { .. } => true,
            Ticks::Clock(clock) => clock.search.is_some(),
        }
    }

    /// Returns the first tick after `timestamp`, or `None` if there is none within five years.
    #[must_use]
    pub fn next_after(&self, instant: Timestamp) -> Option<Timestamp> {
        match &self.ticks {
            Ticks::Beat { seconds, anchor } => next_beat(*seconds, *anchor, instant),
            Ticks::Clock(clock) => clock.next_after(instant),
        }
    }

    /// Returns the last tick at or before `timestamp`, or `None` if there is none within five
    /// years. An unanchored `@every` schedule has no previous tick.
    #[must_use]
    pub fn previous_before_or_at(&self, instant: Timestamp) -> Option<Timestamp> {
        match &self.ticks {
            Ticks::Beat { seconds, anchor } => last_beat(*seconds, (*anchor)?, instant),
            Ticks::Clock(clock) => clock.previous(instant),
        }
    }
}

fn next_beat(seconds: i64, anchor: Option<Timestamp>, instant: Timestamp) -> Option<Timestamp> {
    let now = whole_second(instant);
    let start = anchor.map_or(now, whole_second);
    let beats = now
        .checked_sub(start)?
        .div_euclid(seconds)
        .max(0)
        .checked_add(1)?;
    Timestamp::from_second(start.checked_add(beats.checked_mul(seconds)?)?).ok()
}

fn last_beat(seconds: i64, anchor: Timestamp, instant: Timestamp) -> Option<Timestamp> {
    let start = whole_second(anchor);
    let beats = whole_second(instant)
        .checked_sub(start)?
        .div_euclid(seconds);
    let last = start.checked_add(beats.checked_mul(seconds)?)?;
    if beats < 1 {
        None
    } else {
        Timestamp::from_second(last).ok()
    }
}

impl Clock {
    pub(super) fn next_after(&self, instant: Timestamp) -> Option<Timestamp> {
        if self.ours {
            self.next(instant)
        } else {
            walk::next(&self.fields, &self.zone, instant)
        }
    }

    /// Returns the first tick after `timestamp`, computed from the fields alone.
    pub(super) fn next(&self, instant: Timestamp) -> Option<Timestamp> {
        let limit = instant.checked_add(FAR).ok()?;
        let mut from = Timestamp::from_second(whole_second(instant).checked_add(1)?).ok()?;
        while from <= limit {
            let span = Span::at(&self.zone, from);
            if from == span.start && self.makes_up(&span) {
                return Some(from);
            }
            let earliest = span.wall(from).max(self.floor(&span));
            let tick = span.instant(self.find_next(earliest)?)?;
            let Some(end) = span.end.filter(|end| *end <= tick) else {
                return Some(tick).filter(|tick| *tick <= limit);
            };
            from = end.max(tick.checked_sub(MARGIN).ok()?);
        }
        None
    }

    /// Returns the last tick at or before `timestamp`, computed from the fields alone.
    pub(super) fn previous(&self, instant: Timestamp) -> Option<Timestamp> {
        let limit = instant.checked_sub(FAR).ok()?;
        let mut until = Timestamp::from_second(whole_second(instant)).ok()?;
        while until >= limit {
            let span = Span::at(&self.zone, until);
            let wall = self.find_previous(span.wall(until))?;
            let tick = span.instant(wall)?;
            if tick >= span.start && wall >= self.floor(&span) {
                return Some(tick).filter(|tick| *tick >= limit);
            }
            if self.makes_up(&span) {
                return Some(span.start).filter(|tick| *tick >= limit);
            }
            let before = span.start.checked_sub(SignedDuration::from_secs(1)).ok()?;
            until = before.min(tick.checked_add(MARGIN).ok()?);
        }
        None
    }

    /// Whether the clock change at the start of `span` skipped a fixed time, which then fires at
    /// the change.
    fn makes_up(&self, span: &Span) -> bool {
        let skipped = span
            .skipped()
            .filter(|_| self.ours && !self.fields.hour_is_free);
        skipped.is_some_and(|(from, until)| self.find_next(from).is_some_and(|time| time < until))
    }

    /// Returns the earliest wall time that may fire in `span`, so that a fixed time is not
    /// repeated.
    fn floor(&self, span: &Span) -> DateTime {
        let repeated = span
            .repeated()
            .filter(|_| self.ours && !self.fields.hour_is_free);
        repeated.map_or(DateTime::MIN, |(_, until)| until)
    }

    fn find_next(&self, from: DateTime) -> Option<DateTime> {
        self.search.as_ref()?.find_next_occurrence(&from, true).ok()
    }

    fn find_previous(&self, until: DateTime) -> Option<DateTime> {
        self.search
            .as_ref()?
            .find_previous_occurrence(&until, true)
            .ok()
    }
}

/// Compiles the fields for `croner` as plain lists, the only syntax that it interprets the same
/// way.
fn search(fields: &Fields) -> Option<Cron> {
    let Fields {
        second,
        minute,
        hour,
        day,
        month,
        weekday,
        ..
    } = *fields;
    let texts = [second, minute, hour, day, month, weekday].map(list);
    let parser = CronParser::builder()
        .seconds(Seconds::Required)
        .year(Year::Disallowed)
        .build();
    parser.parse(&texts.join(" ")).ok()
}

/// Formats a field as a list. An empty day field becomes a star, so that the other day field
/// decides.
fn list(field: Field) -> String {
    if field.is_star() || field.is_empty() {
        return "*".to_owned();
    }
    field
        .values()
        .map(|value| value.to_string())
        .collect::<Vec<_>>()
        .join(",")
}
