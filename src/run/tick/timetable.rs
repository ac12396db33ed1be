//! When the ticks of an experiment are, and what follows from that alone: how its runs are called, and by how much each is
//! put off.

use std::time::Duration;

use jiff::Timestamp;

use crate::calendar::Schedule;
use crate::run::spec::sanctioned::ConcurrencyWord;

/// More missed ticks are not counted: each is looked up in all schedules, and after a year of every minute nobody needs to
/// know how many there were.
const COUNTED: u64 = 1_000;

/// When an experiment runs, and how strictly.
#[derive(Debug, Clone, PartialEq)]
pub struct Timetable {
    /// Its name, on which those of its runs depend.
    pub name: String,
    /// Its uid, on which its jitter depends.
    pub uid: String,
    /// When it was made: ticks before are none of its.
    pub created: Timestamp,
    /// The generation of its spec.
    pub generation: i64,
    /// Its schedules.
    pub schedules: Vec<Schedule>,
    /// How late a run may begin, what it is put off by included.
    pub starting_deadline: Duration,
    /// By up to how much a run is put off.
    pub jitter: Duration,
    /// The least time between two runs on one database.
    pub minimum_interval: Duration,
    /// What happens while another run is open.
    pub concurrency: ConcurrencyWord,
    /// Whether no tick starts a run.
    pub suspended: bool,
    /// After how many failures in a row ticks start nothing any more; 0: never.
    pub stop_after_failures: u32,
}

impl Timetable {
    /// The name of the run for a tick.
    #[must_use]
    pub fn run_name(&self, tick: Timestamp) -> String {
        format!("{}-{}", self.name, tick.as_second().div_euclid(60))
    }

    /// By how much the run for a tick is put off: the same for the same tick, whoever asks.
    pub(super) fn delay(&self, tick: Timestamp) -> Duration {
        let most = self.jitter.as_secs();
        if most == 0 {
            return Duration::ZERO;
        }
        let bytes = self.uid.bytes().chain(tick.as_second().to_le_bytes());
        // FNV-1a: it need only be spread out, and the same for ever.
        let hash = bytes.fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3)
        });
        Duration::from_secs(hash % most.saturating_add(1))
    }

    /// The ticks to come after an instant, of all schedules, each once.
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

    fn next_after(&self, instant: Timestamp) -> Option<Timestamp> {
        let each = self.schedules.iter();
        each.filter_map(|it| it.next_after(instant)).min()
    }

    /// The latest tick up to now.
    pub(super) fn latest(&self, now: Timestamp) -> Option<Timestamp> {
        let each = self.schedules.iter();
        each.filter_map(|it| it.previous_before_or_at(now)).max()
    }

    /// When the next tick starts its run, where nothing keeps it from that.
    pub(super) fn wake(&self, now: Timestamp) -> Option<Timestamp> {
        let next = self.next_after(now)?;
        Some(next.saturating_add(self.delay(next)).unwrap_or(next))
    }

    /// How many ticks passed between the one that was dealt with and this one.
    pub(super) fn missed(&self, handled: Timestamp, tick: Timestamp) -> u64 {
        let mut missed = 0;
        let mut from = handled;
        while missed < COUNTED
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
    use crate::calendar::Dialect;

    #[test]
    fn as_many_ticks_to_come_are_told_as_are_asked_for() {
        let next = daily().next(at("01T10:00:00"), 2);
        assert_eq!(next, [at("02T10:00:00"), at("03T10:00:00")]);
    }

    #[test]
    fn a_run_is_put_off_by_the_same_for_the_same_tick_and_within_bounds() {
        let mut timetable = daily();
        timetable.jitter = Duration::from_mins(10);
        let days = 1..=28;
        let delays: Vec<u64> = days
            .map(|day| timetable.delay(at(&format!("{day:02}T10:00:00"))).as_secs())
            .collect();
        let again = timetable.delay(at("01T10:00:00")).as_secs();
        assert_eq!(again, delays[0]);
        let (least, most) = (delays.iter().min().unwrap(), delays.iter().max().unwrap());
        assert!(*most <= 600 && most - least > 200, "{delays:?}");
    }

    #[test]
    fn no_more_missed_ticks_are_counted_than_anybody_needs() {
        let mut timetable = daily();
        let minutely = Schedule::parse("* * * * *", Dialect::Ours, &TimeZone::UTC).unwrap();
        timetable.schedules = vec![minutely];
        let missed = timetable.missed(at("01T00:00:00"), at("03T00:00:00"));
        assert_eq!(missed, COUNTED);
    }
}
