//! Computes how often an experiment recurs, and how many of its runs may be in effect at the same
//! time.

use std::time::Duration;

use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::{Effect, Fault, Lifetime, Overlap, Recurrence, Unreadable};
use crate::base::calendar::{self, Dialect, Schedule};

/// Assumed recovery time of the victim of a one-shot action. A tick within that time may take down
/// another pod before the first is back.
pub(super) const ASSUMED_RECOVERY: Duration = Duration::from_mins(5);

/// Gap of a schedule that never ticks.
const NEVER: Duration = Duration::MAX;

/// Start of the year whose daylight saving transitions represent those of every year.
const SAMPLE_YEAR: Timestamp = Timestamp::constant(1_767_225_600, 0);

/// The shortest gap between the starts of runs, and whether runs may overlap.
#[derive(Debug, Clone, Copy)]
pub(super) struct Cadence {
    pub(super) gap: Duration,
    pub(super) allows_overlap: bool,
}

impl Cadence {
    /// Multiplies the draws of each fault by the number of runs that may be in effect together. A
    /// killed victim stays down for a while after its run ends.
    pub(super) fn multiply_overlap(self, faults: &mut [Fault]) {
        for fault in faults {
            fault.overlap = fault.overlap.times(self.runs(fault));
            fault.later = true;
        }
    }

    fn runs(self, fault: &Fault) -> Overlap {
        match fault.lifetime {
            Lifetime::Forever if self.allows_overlap => Overlap::Unbounded,
            Lifetime::Never | Lifetime::Forever => Overlap::AtMost(1),
            Lifetime::Instant => overlap_of(self.runs_in_effect(Duration::ZERO, fault.effect)),
            Lifetime::For(duration) => overlap_of(self.runs_in_effect(duration, fault.effect)),
        }
    }

    /// Returns how many runs may start before the victims of a finished run with this lifetime have
    /// recovered.
    pub(super) fn runs_during_recovery(self, lifetime: Lifetime) -> Overlap {
        let gap = match lifetime {
            Lifetime::For(duration) => self.gap.max(duration),
            Lifetime::Instant => self.gap,
            Lifetime::Forever | Lifetime::Never => return Overlap::AtMost(1),
        };
        overlap_of(ASSUMED_RECOVERY.as_nanos().div_ceil(gap.as_nanos().max(1)))
    }

    /// Returns how many runs of this duration may be in effect at the same time. A pod that was
    /// taken down needs time to recover after its run.
    pub(super) fn runs_in_effect(self, duration: Duration, effect: Effect) -> u128 {
        let recovery = if effect >= Effect::Down { ASSUMED_RECOVERY } else { Duration::ZERO };
        // The next run may wait for the end of this one, but not for the recovery of its victims.
        let gap = if self.allows_overlap { self.gap } else { self.gap.max(duration) };
        let impact_time = duration.saturating_add(recovery);
        impact_time.as_nanos().div_ceil(gap.as_nanos().max(1))
    }
}

impl Recurrence {
    /// Returns the gap between runs that the victims of a fault with this lifetime need to recover.
    /// Returns `None` if the runs are already that far apart, or never end.
    #[must_use]
    pub(crate) fn required_gap(&self, lifetime: Lifetime) -> Option<Duration> {
        let needed = match lifetime {
            Lifetime::Instant => ASSUMED_RECOVERY,
            Lifetime::For(duration) => duration.saturating_add(ASSUMED_RECOVERY),
            Lifetime::Never | Lifetime::Forever => return None,
        };
        (self.shortest_gap < needed).then_some(needed)
    }
}

/// Converts a number of concurrent runs to an overlap of at least one, which is unbounded on
/// overflow.
pub(super) fn overlap_of(runs: u128) -> Overlap {
    u32::try_from(runs.max(1)).map_or(Overlap::Unbounded, Overlap::AtMost)
}

/// Returns the shortest time between two ticks of a schedule, over a year.
pub(super) fn shortest_gap(schedule: &Schedule) -> Duration {
    schedule.shortest_gap(SAMPLE_YEAR).unwrap_or(NEVER)
}

/// Parses schedules into a recurrence. They share `time_zone` unless they name their own. The
/// default is UTC, which has no daylight saving time, so no gap is off by much.
pub(super) fn parse_recurrence(
    schedules: Vec<String>,
    field: String,
    time_zone: Option<String>,
    dialect: Dialect,
) -> Result<Recurrence, Unreadable> {
    let error = |found: &str, accepted: String| {
        Unreadable::new(field.clone(), format!("\"{found}\""), accepted)
    };
    let zone = match &time_zone {
        None => TimeZone::UTC,
        Some(name) => calendar::zone(name).map_err(|unknown| error(name, unknown.to_string()))?,
    };
    let read = |text: &String| {
        Schedule::parse(text, dialect, &zone)
            .map_err(|parse_error| error(text, parse_error.to_string()))
    };
    let mut read: Vec<Schedule> = schedules.iter().map(read).collect::<Result<_, _>>()?;
    read.retain(Schedule::is_possible);
    let shortest_gap = match &read[..] {
        [only] => shortest_gap(only),
        several => shortest_combined_gap(several),
    };
    Ok(Recurrence { schedules, field, time_zone, shortest_gap })
}

/// Returns the shortest time between any two ticks of several schedules within a year. Returns zero
/// if there are too many ticks to check, or if one is an `@every`, whose start time is unknown: two
/// ticks may then coincide.
fn shortest_combined_gap(schedules: &[Schedule]) -> Duration {
    const MAX_TICKS: usize = 2_000;
    if schedules.iter().any(Schedule::is_unanchored) {
        return Duration::ZERO;
    }
    let periods = schedules.iter().map(|it| it.period(SAMPLE_YEAR));
    let period = periods.max().unwrap_or_default();
    let mut next: Vec<Option<Timestamp>> =
        schedules.iter().map(|schedule| schedule.next_after(SAMPLE_YEAR)).collect();
    let mut gap = NEVER;
    let mut last = None;
    for _ in 0..MAX_TICKS {
        let soonest = next.iter().enumerate().filter_map(|(at, tick)| Some(((*tick)?, at))).min();
        let Some((tick, at)) = soonest else {
            return gap;
        };
        if let Some(last) = last {
            let passed: Duration = tick.duration_since(last).try_into().unwrap_or_default();
            gap = gap.min(passed);
        }
        if tick.duration_since(SAMPLE_YEAR) > period {
            return gap;
        }
        last = Some(tick);
        if let (Some(slot), Some(schedule)) = (next.get_mut(at), schedules.get(at)) {
            *slot = schedule.next_after(tick);
        }
    }
    Duration::ZERO
}

#[cfg(test)]
mod tests {
    use super::*;

    fn gap(schedules: &[&str]) -> Duration {
        let schedules = schedules.iter().map(|text| (*text).to_owned()).collect();
        let read = parse_recurrence(schedules, String::new(), None, Dialect::Standard);
        read.unwrap().shortest_gap
    }

    #[test]
    fn downed_victims_overlap_with_the_next_run() {
        let in_effect = |allows_overlap, gap, duration, effect| {
            let [gap, duration] = [gap, duration].map(Duration::from_mins);
            Cadence { gap, allows_overlap }.runs_in_effect(duration, effect)
        };
        assert_eq!(in_effect(false, 10, 8, Effect::Down), 2);
        assert_eq!(in_effect(false, 13, 8, Effect::Down), 1);
        assert_eq!(in_effect(false, 1, 5, Effect::Down), 2);
        assert_eq!(in_effect(false, 1, 5, Effect::Isolated), 1);
        assert_eq!(in_effect(true, 1, 5, Effect::Down), 10);
    }

    #[test]
    fn gap_of_several_schedules_is_between_any_two_ticks() {
        assert_eq!(gap(&["0 2 * * *", "0 3 * * *"]), Duration::from_hours(1));
        assert_eq!(gap(&["0 2 * * *", "0 2 * * 1"]), Duration::ZERO);
        assert_eq!(gap(&["0 0 30 2 *", "0 2 1 1 *"]), Duration::from_hours(24 * 365));
        assert_eq!(gap(&["* * * * *", "30 2 * * *"]), Duration::ZERO);
        // The first day on which both tick is the last day that is checked.
        assert_eq!(gap(&["0 0 2 1 *", "5 0 * 1 6"]), Duration::from_mins(5));
    }

    #[test]
    fn hourly_schedules_are_compared_over_a_day_or_a_week() {
        let minutes = Duration::from_mins;
        assert_eq!(gap(&["0 * * * *", "30 * * * *"]), minutes(30));
        // The second ticks only on Saturdays, and the year starts on a Thursday.
        assert_eq!(gap(&["0 * * * *", "20 * * * 6"]), minutes(20));
        // A year of these has too many ticks to check.
        assert_eq!(gap(&["0 * * * *", "20 * 1 * *"]), Duration::ZERO);
    }

    #[test]
    fn daylight_saving_change_shortens_the_gap() {
        let schedules = ["TZ=Europe/Berlin 0 0 * * *", "TZ=Europe/Berlin 0 5 * * *"];
        assert_eq!(gap(&schedules), Duration::from_hours(4));
    }

    #[test]
    fn every_schedule_may_coincide_with_any_other() {
        assert_eq!(gap(&["@every 24h"]), Duration::from_hours(24));
        assert_eq!(gap(&["@every 24h", "0 2 * * *"]), Duration::ZERO);
        let with_one_that_never_ticks = ["@every 24h", "0 0 30 2 *"];
        assert_eq!(gap(&with_one_that_never_ticks), Duration::from_hours(24));
    }

    #[test]
    fn endless_runs_stack_only_if_overlap_is_allowed() {
        let stacked = |allows_overlap| {
            let cadence = Cadence { gap: Duration::from_mins(10), allows_overlap };
            let mut fault = Fault::unresolved("spec", "it is code");
            cadence.multiply_overlap(std::slice::from_mut(&mut fault));
            fault.overlap
        };
        assert_eq!(stacked(false), Overlap::AtMost(1));
        assert_eq!(stacked(true), Overlap::Unbounded);
    }

    #[test]
    fn schedules_that_never_tick_have_no_gap() {
        assert_eq!(gap(&["0 0 30 2 *", "0 0 31 4 *"]), NEVER);
    }

    #[test]
    fn shorter_runs_start_more_often_during_recovery() {
        let cadence = Cadence { gap: Duration::from_mins(1), allows_overlap: false };
        for (lifetime, runs) in [
            (Lifetime::Instant, 5),
            (Lifetime::For(Duration::from_mins(2)), 3),
            (Lifetime::Forever, 1),
        ] {
            assert_eq!(cadence.runs_during_recovery(lifetime), Overlap::AtMost(runs));
        }
    }

    #[test]
    fn endless_fault_has_no_required_gap() {
        let schedules = vec!["* * * * *".to_owned()];
        let often = parse_recurrence(schedules, String::new(), None, Dialect::Standard).unwrap();
        assert_eq!(often.required_gap(Lifetime::Instant), Some(ASSUMED_RECOVERY));
        assert_eq!(often.required_gap(Lifetime::Forever), None);
    }
}
