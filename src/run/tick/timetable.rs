//! Computes the ticks of an experiment, and what follows from them alone: the names of its runs and
//! the jitter of each.

use std::time::Duration;

use jiff::Timestamp;

use crate::api::experiment::sanctioned::ConcurrencyPolicy;
use crate::base::calendar::Schedule;
use crate::base::stable_hash::stable_hash;

/// Maximum number of missed ticks that are counted. Each one is looked up in all schedules, and the
/// exact count is useless after, say, a year of a schedule that fires every minute.
const MAX_MISSED_TICKS: u64 = 1_000;

/// The schedules and scheduling policy of an experiment.
#[derive(Debug, Clone, PartialEq)]
pub struct Timetable {
    /// Name of the experiment, from which the names of its runs are derived.
    pub(crate) name: String,
    /// UID of the experiment, which seeds the jitter.
    pub(crate) uid: String,
    /// Creation time of the experiment. Earlier ticks are ignored.
    pub created: Timestamp,
    /// Generation of the experiment's spec.
    pub(crate) generation: i64,
    /// Parsed schedules.
    pub(crate) schedules: Vec<Schedule>,
    /// Maximum delay between a tick and the start of its run, including jitter.
    pub(crate) starting_deadline: Duration,
    /// Maximum random delay of a run.
    pub(crate) jitter: Duration,
    /// Minimum time between two runs on one database.
    pub(crate) minimum_interval: Duration,
    /// Behaviour when another run is still open.
    pub(crate) concurrency: ConcurrencyPolicy,
    /// Whether ticks are prevented from starting runs.
    pub(crate) suspended: bool,
    /// Number of consecutive failures after which ticks start no more runs; 0 means no limit.
    pub(crate) stop_after_failures: u32,
}

impl Timetable {
    /// Returns the name of the run for a tick.
    #[must_use]
    pub(crate) fn run_name(&self, tick: Timestamp) -> String {
        format!("{}-{}", self.name, tick.as_second().div_euclid(60))
    }

    /// Returns the jitter for a tick. It is deterministic, so all replicas agree on it.
    pub(super) fn delay(&self, tick: Timestamp) -> Duration {
        let max = self.jitter.as_secs();
        if max == 0 {
            return Duration::ZERO;
        }
        let bytes = self.uid.bytes().chain(tick.as_second().to_le_bytes());
        Duration::from_secs(stable_hash(bytes) % max.saturating_add(1))
    }

    /// Returns the next `count` distinct ticks after a timestamp, across all schedules.
    pub(super) fn next(&self, after: Timestamp, count: usize) -> Vec<Timestamp> {
        let mut all = Vec::new();
        let mut from = after;
        while all.len() < count
            && let Some(next) = self.next_after(from)
        {
            all.push(next);
            from = next;
        }
        all
    }

    fn next_after(&self, timestamp: Timestamp) -> Option<Timestamp> {
        let schedules = self.schedules.iter();
        schedules.filter_map(|it| it.next_after(timestamp)).min()
    }

    /// Returns the latest tick at or before `now`.
    pub(super) fn latest(&self, now: Timestamp) -> Option<Timestamp> {
        let schedules = self.schedules.iter();
        schedules.filter_map(|it| it.previous_before_or_at(now)).max()
    }

    /// Returns the time at which the next tick starts its run, unless it is blocked.
    pub(super) fn wake(&self, now: Timestamp) -> Option<Timestamp> {
        let next = self.next_after(now)?;
        Some(next.saturating_add(self.delay(next)).unwrap_or(next))
    }

    /// Counts the ticks between the last processed one and `tick`.
    pub(super) fn missed(&self, handled: Timestamp, tick: Timestamp) -> u64 {
        let mut missed = 0;
        let mut from = handled;
        while missed < MAX_MISSED_TICKS
            && let Some(next) = self.next_after(from)
            && next < tick
        {
            missed += 1;
            from = next;
        }
        missed
    }
}

#[cfg(test)]
mod tests {
    use jiff::tz::TimeZone;

    use super::super::tests::{at, daily};
    use super::*;
    use crate::base::calendar::Dialect;

    #[test]
    fn next_returns_requested_number_of_ticks() {
        let next = daily().next(at("01T10:00:00"), 2);
        assert_eq!(next, [at("02T10:00:00"), at("03T10:00:00")]);
    }

    #[test]
    fn jitter_is_deterministic_and_bounded() {
        let mut timetable = daily();
        timetable.jitter = Duration::from_mins(10);
        let days = 1..=28;
        let delays: Vec<u64> =
            days.map(|day| timetable.delay(at(&format!("{day:02}T10:00:00"))).as_secs()).collect();
        let again = timetable.delay(at("01T10:00:00")).as_secs();
        assert_eq!(again, delays[0]);
        let min = delays.iter().min().unwrap();
        let max = delays.iter().max().unwrap();
        assert!(*max <= 600 && max - min > 200, "{delays:?}");
    }

    #[test]
    fn missed_tick_count_is_capped() {
        let mut timetable = daily();
        let minutely = Schedule::parse("* * * * *", Dialect::Ours, &TimeZone::UTC).unwrap();
        timetable.schedules = vec![minutely];
        let missed = timetable.missed(at("01T00:00:00"), at("03T00:00:00"));
        assert_eq!(missed, MAX_MISSED_TICKS);
    }
}
