//! Decides whether a tick starts a run, or why it does not. This is what Kubernetes does for
//! CronJobs, without the gaps that its own notes describe. A run's name is derived from its tick,
//! so creating it twice yields one run. Every tick is processed exactly once, even if it starts
//! nothing.
//!
//! `timetable` computes the ticks, and `blocker` determines what keeps one from starting a run.

mod timetable;
mod hindrance;

use std::time::Duration;

use jiff::Timestamp;

use super::spec::sanctioned::{SanctionedExperimentStatus, SkipStatus};
use crate::policy::spec::values::Moment;
use hindrance::Hindrance;

pub use timetable::Timetable;

/// Number of upcoming ticks listed in the status.
const TOLD: usize = 5;

/// Interval for checking whether the runs that are being replaced have closed.
const ENDING: Duration = Duration::from_secs(5);

/// Cluster state that affects whether a tick starts a run.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Circumstances {
    /// Message of an EmergencyStop that prevents all runs.
    pub stopped: Option<String>,
    /// Description of a policy window that is closed, or that closes before a run would end.
    pub closed: Option<String>,
    /// Names of the experiment's existing runs.
    pub there: Vec<String>,
    /// Names of those runs that are not yet closed.
    pub open: Vec<String>,
    /// Due time of the latest run of any experiment on the same database: its tick, or its creation
    /// time if it was started manually.
    pub last_on_subject: Option<Timestamp>,
    /// Whether the current spec requires approval and has not received it.
    pub unapproved: bool,
}

/// Decision about the due ticks of an experiment.
#[derive(Debug, Clone, PartialEq)]
pub struct Turnout {
    /// Status to store after the action has been executed.
    pub status: SanctionedExperimentStatus,
    /// Action to execute.
    pub wanted: Wanted,
    /// Time of the next reconcile; `None` to wait until the experiment changes.
    pub wake: Option<Timestamp>,
}

/// Action that a tick requires.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Wanted {
    /// Do nothing.
    Nothing,
    /// Create a run for this tick. If this experiment already has a run of that name, it is the
    /// same run.
    Run {
        /// Name of the run.
        name: String,
        /// Tick of the run.
        tick: Timestamp,
    },
    /// Abort these runs.
    Abort(Vec<String>),
}

impl Timetable {
    /// Decides what to do about the ticks that are due at `now`.
    #[must_use]
    pub fn turn(
        &self,
        status: &SanctionedExperimentStatus,
        around: &Circumstances,
        now: Timestamp,
    ) -> Turnout {
        let mut next = self.refreshed(status, around, now);
        let handled = status.last_handled_tick.map_or(self.created, |it| it.0);
        let tick = self.latest(now).filter(|tick| *tick > handled);
        let Some(tick) = tick else {
            let wake = self.wake(now);
            return turnout(next, Wanted::Nothing, wake);
        };
        let begins = tick.saturating_add(self.delay(tick)).unwrap_or(tick);
        if now < begins {
            return turnout(next, Wanted::Nothing, Some(begins));
        }
        let missed = self.missed(handled, tick);
        let name = self.run_name(tick);
        // The leader may have created the run without getting to record it in the status.
        let made = around.there.contains(&name);
        let hindrance = self.hindrance(&next, around, (tick, now));
        let wanted = match hindrance.filter(|_| !made) {
            None => {
                if !made {
                    next.active.push(name.clone());
                }
                Wanted::Run { name, tick }
            }
            Some(Hindrance::Others) => {
                // The tick is processed once those runs have closed, or when its deadline has
                // passed.
                let wake = now.saturating_add(ENDING).ok();
                return turnout(next, Wanted::Abort(around.open.clone()), wake);
            }
            Some(Hindrance::Skip(reason, message)) => {
                next.last_skip = Some(SkipStatus {
                    tick: Moment(tick),
                    reason: reason.to_owned(),
                    message,
                });
                Wanted::Nothing
            }
        };
        next.last_handled_tick = Some(Moment(tick));
        next.missed_ticks = next.missed_ticks.saturating_add(missed);
        turnout(next, wanted, self.wake(now))
    }

    /// Updates the status fields that do not depend on a due tick.
    fn refreshed(
        &self,
        status: &SanctionedExperimentStatus,
        around: &Circumstances,
        now: Timestamp,
    ) -> SanctionedExperimentStatus {
        let mut next = status.clone();
        next.observed_generation = Some(self.generation);
        next.active.clone_from(&around.open);
        next.next_ticks = if self.suspended {
            Vec::new()
        } else {
            self.next(now, TOLD).into_iter().map(Moment).collect()
        };
        if next.counted_generation != Some(self.generation) {
            next.counted_generation = Some(self.generation);
            next.consecutive_failures = 0;
        }
        next
    }
}

fn turnout(status: SanctionedExperimentStatus, wanted: Wanted, wake: Option<Timestamp>) -> Turnout {
    Turnout {
        status,
        wanted,
        wake,
    }
}

#[cfg(test)]
mod tests {
    use jiff::tz::TimeZone;

    use super::super::spec::sanctioned::ConcurrencyWord;
    use super::*;
    use crate::calendar::{Dialect, Schedule};

    pub(super) fn at(text: &str) -> Timestamp {
        format!("2026-10-{text}Z").parse().unwrap()
    }

    /// Returns a timetable with a daily tick at 10:00 UTC.
    pub(super) fn daily() -> Timetable {
        let schedule = Schedule::parse("0 10 * * *", Dialect::Ours, &TimeZone::UTC).unwrap();
        Timetable {
            name: "drill".to_owned(),
            uid: "b7c1".to_owned(),
            created: at("01T00:00:00"),
            generation: 1,
            schedules: vec![schedule],
            starting_deadline: Duration::from_mins(5),
            jitter: Duration::ZERO,
            minimum_interval: Duration::from_mins(10),
            concurrency: ConcurrencyWord::Forbid,
            suspended: false,
            stop_after_failures: 1,
        }
    }

    pub(super) fn handled(text: &str) -> SanctionedExperimentStatus {
        SanctionedExperimentStatus {
            last_handled_tick: Some(Moment(at(text))),
            counted_generation: Some(1),
            ..SanctionedExperimentStatus::default()
        }
    }

    pub(super) fn turn(
        status: &SanctionedExperimentStatus,
        around: &Circumstances,
        now: &str,
    ) -> Turnout {
        daily().turn(status, around, at(now))
    }

    pub(super) fn skipped(turnout: &Turnout) -> &str {
        assert_eq!(turnout.wanted, Wanted::Nothing);
        &turnout.status.last_skip.as_ref().unwrap().reason
    }

    #[test]
    fn a_tick_starts_one_run_whose_name_is_a_function_of_it() {
        let before = handled("02T10:00:00");
        let none = Circumstances::default();
        let early = turn(&before, &none, "03T09:59:59");
        assert_eq!(
            (early.wanted, early.wake),
            (Wanted::Nothing, Some(at("03T10:00:00")))
        );
        let due = turn(&before, &none, "03T10:00:01");
        let tick = at("03T10:00:00");
        let name = format!("drill-{}", tick.as_second() / 60);
        assert_eq!(due.wanted, Wanted::Run { name, tick });
        assert_eq!(due.status.last_handled_tick, Some(Moment(tick)));
        let after = turn(&due.status, &none, "03T10:00:02");
        assert_eq!(after.wanted, Wanted::Nothing);
    }

    #[test]
    fn missed_ticks_are_counted_and_only_the_latest_may_start_late() {
        let before = handled("02T10:00:00");
        let none = Circumstances::default();
        let soon = turn(&before, &none, "06T10:04:00");
        assert_eq!(soon.status.missed_ticks, 3);
        assert!(matches!(soon.wanted, Wanted::Run { .. }));
        let late = turn(&before, &none, "06T10:06:00");
        assert_eq!((skipped(&late), late.status.missed_ticks), ("TooLate", 3));
    }

    #[test]
    fn what_a_run_is_put_off_by_is_not_granted_twice() {
        let mut timetable = daily();
        timetable.jitter = Duration::from_mins(2);
        let none = Circumstances::default();
        let turn = |now: &str| timetable.turn(&handled("02T10:00:00"), &none, at(now));
        assert!(matches!(turn("03T10:05:00").wanted, Wanted::Run { .. }));
        assert_eq!(skipped(&turn("03T10:05:01")), "TooLate");
    }

    #[test]
    fn a_clock_that_goes_back_starts_nothing_again() {
        let before = handled("06T10:00:00");
        let back = turn(&before, &Circumstances::default(), "05T10:00:30");
        assert_eq!(back.wanted, Wanted::Nothing);
        assert_eq!(back.status.last_handled_tick, before.last_handled_tick);
    }

    #[test]
    fn a_changed_spec_counts_failures_anew() {
        let failed = SanctionedExperimentStatus {
            consecutive_failures: 1,
            counted_generation: Some(0),
            ..handled("02T10:00:00")
        };
        let turnout = turn(&failed, &Circumstances::default(), "03T10:00:01");
        assert!(matches!(turnout.wanted, Wanted::Run { .. }));
    }

    #[test]
    fn to_replace_others_is_to_end_them_first() {
        let mut timetable = daily();
        timetable.concurrency = ConcurrencyWord::Replace;
        let open = vec!["drill-1".to_owned()];
        let around = Circumstances {
            open: open.clone(),
            ..Circumstances::default()
        };
        let before = handled("02T10:00:00");
        let first = timetable.turn(&before, &around, at("03T10:00:01"));
        assert_eq!(first.wanted, Wanted::Abort(open));
        assert_eq!(first.status.last_handled_tick, before.last_handled_tick);
        let then = timetable.turn(&first.status, &Circumstances::default(), at("03T10:01:00"));
        assert!(matches!(then.wanted, Wanted::Run { .. }));
    }

    #[test]
    fn nobody_is_replaced_for_a_tick_that_starts_nothing() {
        let mut timetable = daily();
        timetable.concurrency = ConcurrencyWord::Replace;
        let around = Circumstances {
            open: vec!["by-hand".to_owned()],
            last_on_subject: Some(at("03T09:55:00")),
            ..Circumstances::default()
        };
        let turnout = timetable.turn(&handled("02T10:00:00"), &around, at("03T10:00:01"));
        assert_eq!(skipped(&turnout), "TooSoon");
    }

    #[test]
    fn a_run_that_was_made_and_not_noted_down_is_that_of_its_tick() {
        let tick = at("03T10:00:00");
        let name = daily().run_name(tick);
        for open in [vec![name.clone()], Vec::new()] {
            let around = Circumstances {
                there: vec![name.clone()],
                open: open.clone(),
                last_on_subject: Some(tick),
                ..Circumstances::default()
            };
            let turnout = turn(&handled("02T10:00:00"), &around, "03T10:00:09");
            let name = name.clone();
            assert_eq!(turnout.wanted, Wanted::Run { name, tick });
            assert_eq!(turnout.status.active, open);
            assert_eq!(turnout.status.last_skip, None);
        }
    }

    #[test]
    fn ticks_as_far_apart_as_they_have_to_be_all_start_runs() {
        let mut timetable = daily();
        timetable.schedules =
            vec![Schedule::parse("*/10 * * * *", Dialect::Ours, &TimeZone::UTC).unwrap()];
        let around = Circumstances {
            last_on_subject: Some(at("03T10:00:00")),
            ..Circumstances::default()
        };
        // The previous run started slightly late.
        let turnout = timetable.turn(&handled("03T10:00:00"), &around, at("03T10:10:00"));
        assert!(matches!(turnout.wanted, Wanted::Run { .. }));
    }

    #[test]
    fn what_is_suspended_skips_its_tick_and_tells_of_none_to_come() {
        let timetable = Timetable {
            suspended: true,
            ..daily()
        };
        let (before, none) = (handled("02T10:00:00"), Circumstances::default());
        let due = timetable.turn(&before, &none, at("03T10:00:01"));
        assert_eq!(skipped(&due), "Suspended");
        assert!(due.status.next_ticks.is_empty());
    }

    #[test]
    fn a_tick_that_is_put_off_is_kept_until_then() {
        let timetable = Timetable {
            jitter: Duration::from_mins(2),
            ..daily()
        };
        let (tick, none) = (at("03T10:00:00"), Circumstances::default());
        let begins = tick + timetable.delay(tick);
        let early = timetable.turn(&handled("02T10:00:00"), &none, tick);
        assert_eq!((early.wanted, early.wake), (Wanted::Nothing, Some(begins)));
        let due = timetable.turn(&early.status, &none, begins);
        let name = timetable.run_name(tick);
        assert_eq!(due.wanted, Wanted::Run { name, tick });
    }
}
