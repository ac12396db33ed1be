//! Decides whether a tick starts a run, or why it does not. This is what Kubernetes does for
//! CronJobs, without the gaps that its own notes describe. A run's name is derived from its tick,
//! so creating it twice yields one run. Every tick is processed exactly once, even if it starts
//! nothing.
//!
//! `timetable` computes the ticks, and `blocker` determines what keeps one from starting a run.

mod timetable;
mod blocker;

use std::time::Duration;

use jiff::Timestamp;

use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::sanctioned::{SanctionedExperimentStatus, SkipStatus};
use blocker::Blocker;

pub(crate) use blocker::STOPPED_AFTER_FAILURES;
pub(crate) use timetable::Timetable;

/// Number of upcoming ticks listed in the status.
const MAX_NEXT_TICKS: usize = 5;

/// Interval for checking whether the runs that are being replaced have closed.
const REPLACE_POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Cluster state that affects whether a tick starts a run.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct TickContext {
    /// Message of an EmergencyStop that prevents all runs.
    pub(crate) stopped: Option<String>,
    /// Description of a policy window that is closed, or that closes before a run would end.
    pub(crate) closed: Option<String>,
    /// Names of the experiment's existing runs.
    pub(crate) there: Vec<String>,
    /// Names of those runs that are not yet closed.
    pub(crate) open: Vec<String>,
    /// Due time of the latest run of any experiment on the same database: its tick, or its creation
    /// time if it was started manually.
    pub(crate) last_on_subject: Option<Timestamp>,
    /// Whether the current spec requires approval and has not received it.
    pub(crate) unapproved: bool,
}

/// Decision about the due ticks of an experiment.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct TickDecision {
    /// Status to store after the action has been executed.
    pub(crate) status: SanctionedExperimentStatus,
    /// Action to execute.
    pub(crate) wanted: TickAction,
    /// Time of the next reconcile; `None` to wait until the experiment changes.
    pub(crate) wake: Option<Timestamp>,
}

/// Action that a tick requires.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum TickAction {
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
    pub(crate) fn decide(
        &self,
        status: &SanctionedExperimentStatus,
        context: &TickContext,
        now: Timestamp,
    ) -> TickDecision {
        let mut next = self.refreshed(status, context, now);
        let handled = status.last_handled_tick.map_or(self.created, |it| it.0);
        let tick = self.latest(now).filter(|tick| *tick > handled);
        let Some(tick) = tick else {
            let wake = self.wake(now);
            return new_decision(next, TickAction::Nothing, wake);
        };
        let starts_at = tick.saturating_add(self.delay(tick)).unwrap_or(tick);
        if now < starts_at {
            return new_decision(next, TickAction::Nothing, Some(starts_at));
        }
        let missed = self.missed(handled, tick);
        let name = self.run_name(tick);
        // The leader may have created the run without getting to record it in the status.
        let exists = context.there.contains(&name);
        let blocker = self.blocker(&next, context, tick, now);
        let action = match blocker.filter(|_| !exists) {
            None => {
                if !exists {
                    next.active.push(name.clone());
                }
                TickAction::Run { name, tick }
            }
            Some(Blocker::OpenRuns) => {
                // The tick is processed once those runs have closed, or when its deadline has
                // passed.
                let wake = now.saturating_add(REPLACE_POLL_INTERVAL).ok();
                return new_decision(next, TickAction::Abort(context.open.clone()), wake);
            }
            Some(Blocker::Skip(reason, message)) => {
                next.last_skip = Some(SkipStatus {
                    tick: Rfc3339Time(tick),
                    reason: reason.to_owned(),
                    message,
                });
                TickAction::Nothing
            }
        };
        next.last_handled_tick = Some(Rfc3339Time(tick));
        next.missed_ticks = next.missed_ticks.saturating_add(missed);
        new_decision(next, action, self.wake(now))
    }

    /// Updates the status fields that do not depend on a due tick.
    fn refreshed(
        &self,
        status: &SanctionedExperimentStatus,
        context: &TickContext,
        now: Timestamp,
    ) -> SanctionedExperimentStatus {
        let mut next = status.clone();
        next.observed_generation = Some(self.generation);
        next.active.clone_from(&context.open);
        if next.counted_generation != Some(self.generation) {
            next.counted_generation = Some(self.generation);
            next.consecutive_failures = 0;
        }
        next.next_ticks =
            if self.suspended || self.stopped_after_failures(&next, &self.name).is_some() {
                Vec::new()
            } else {
                self.next(now, MAX_NEXT_TICKS).into_iter().map(Rfc3339Time).collect()
            };
        next
    }
}

fn new_decision(
    status: SanctionedExperimentStatus,
    wanted: TickAction,
    wake: Option<Timestamp>,
) -> TickDecision {
    TickDecision { status, wanted, wake }
}

#[cfg(test)]
mod tests {
    use jiff::tz::TimeZone;

    use super::*;
    use crate::api::experiment::sanctioned::ConcurrencyPolicy;
    use crate::base::calendar::{Dialect, Schedule};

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
            concurrency: ConcurrencyPolicy::Forbid,
            suspended: false,
            stop_after_failures: 1,
        }
    }

    pub(super) fn handled(text: &str) -> SanctionedExperimentStatus {
        SanctionedExperimentStatus {
            last_handled_tick: Some(Rfc3339Time(at(text))),
            counted_generation: Some(1),
            ..SanctionedExperimentStatus::default()
        }
    }

    pub(super) fn decide(
        status: &SanctionedExperimentStatus,
        context: &TickContext,
        now: &str,
    ) -> TickDecision {
        daily().decide(status, context, at(now))
    }

    pub(super) fn skip_reason(decision: &TickDecision) -> &str {
        assert_eq!(decision.wanted, TickAction::Nothing);
        &decision.status.last_skip.as_ref().unwrap().reason
    }

    #[test]
    fn tick_starts_one_run_with_deterministic_name() {
        let before = handled("02T10:00:00");
        let none = TickContext::default();
        let early = decide(&before, &none, "03T09:59:59");
        assert_eq!((early.wanted, early.wake), (TickAction::Nothing, Some(at("03T10:00:00"))));
        let due = decide(&before, &none, "03T10:00:01");
        let tick = at("03T10:00:00");
        let name = format!("drill-{}", tick.as_second() / 60);
        assert_eq!(due.wanted, TickAction::Run { name, tick });
        assert_eq!(due.status.last_handled_tick, Some(Rfc3339Time(tick)));
        let after = decide(&due.status, &none, "03T10:00:02");
        assert_eq!(after.wanted, TickAction::Nothing);
    }

    #[test]
    fn missed_ticks_are_counted_and_only_the_latest_may_start_late() {
        let before = handled("02T10:00:00");
        let none = TickContext::default();
        let soon = decide(&before, &none, "06T10:04:00");
        assert_eq!(soon.status.missed_ticks, 3);
        assert!(matches!(soon.wanted, TickAction::Run { .. }));
        let late = decide(&before, &none, "06T10:06:00");
        assert_eq!((skip_reason(&late), late.status.missed_ticks), ("TooLate", 3));
    }

    #[test]
    fn jitter_does_not_extend_starting_deadline_twice() {
        let mut timetable = daily();
        timetable.jitter = Duration::from_mins(2);
        let none = TickContext::default();
        let decide_at = |now: &str| timetable.decide(&handled("02T10:00:00"), &none, at(now));
        assert!(matches!(decide_at("03T10:05:00").wanted, TickAction::Run { .. }));
        assert_eq!(skip_reason(&decide_at("03T10:05:01")), "TooLate");
    }

    #[test]
    fn clock_rollback_does_not_repeat_ticks() {
        let before = handled("06T10:00:00");
        let back = decide(&before, &TickContext::default(), "05T10:00:30");
        assert_eq!(back.wanted, TickAction::Nothing);
        assert_eq!(back.status.last_handled_tick, before.last_handled_tick);
    }

    #[test]
    fn spec_change_resets_failure_count() {
        let failed = SanctionedExperimentStatus {
            consecutive_failures: 1,
            counted_generation: Some(0),
            ..handled("02T10:00:00")
        };
        let decision = decide(&failed, &TickContext::default(), "03T10:00:01");
        assert!(matches!(decision.wanted, TickAction::Run { .. }));
    }

    #[test]
    fn replace_aborts_open_runs_first() {
        let mut timetable = daily();
        timetable.concurrency = ConcurrencyPolicy::Replace;
        let open = vec!["drill-1".to_owned()];
        let context = TickContext { open: open.clone(), ..TickContext::default() };
        let before = handled("02T10:00:00");
        let first = timetable.decide(&before, &context, at("03T10:00:01"));
        assert_eq!(first.wanted, TickAction::Abort(open));
        assert_eq!(first.status.last_handled_tick, before.last_handled_tick);
        let then = timetable.decide(&first.status, &TickContext::default(), at("03T10:01:00"));
        assert!(matches!(then.wanted, TickAction::Run { .. }));
    }

    #[test]
    fn skipped_tick_does_not_replace_open_runs() {
        let mut timetable = daily();
        timetable.concurrency = ConcurrencyPolicy::Replace;
        let context = TickContext {
            open: vec!["by-hand".to_owned()],
            last_on_subject: Some(at("03T09:55:00")),
            ..TickContext::default()
        };
        let decision = timetable.decide(&handled("02T10:00:00"), &context, at("03T10:00:01"));
        assert_eq!(skip_reason(&decision), "TooSoon");
    }

    #[test]
    fn unrecorded_existing_run_is_adopted_by_its_tick() {
        let tick = at("03T10:00:00");
        let name = daily().run_name(tick);
        for open in [vec![name.clone()], Vec::new()] {
            let context = TickContext {
                there: vec![name.clone()],
                open: open.clone(),
                last_on_subject: Some(tick),
                ..TickContext::default()
            };
            let decision = decide(&handled("02T10:00:00"), &context, "03T10:00:09");
            let name = name.clone();
            assert_eq!(decision.wanted, TickAction::Run { name, tick });
            assert_eq!(decision.status.active, open);
            assert_eq!(decision.status.last_skip, None);
        }
    }

    #[test]
    fn ticks_exactly_minimum_interval_apart_start_runs() {
        let mut timetable = daily();
        timetable.schedules =
            vec![Schedule::parse("*/10 * * * *", Dialect::Ours, &TimeZone::UTC).unwrap()];
        let context =
            TickContext { last_on_subject: Some(at("03T10:00:00")), ..TickContext::default() };
        // The previous run started slightly late.
        let decision = timetable.decide(&handled("03T10:00:00"), &context, at("03T10:10:00"));
        assert!(matches!(decision.wanted, TickAction::Run { .. }));
    }

    #[test]
    fn suspended_experiment_skips_tick_and_lists_no_next_ticks() {
        let timetable = Timetable { suspended: true, ..daily() };
        let before = handled("02T10:00:00");
        let none = TickContext::default();
        let due = timetable.decide(&before, &none, at("03T10:00:01"));
        assert_eq!(skip_reason(&due), "Suspended");
        assert!(due.status.next_ticks.is_empty());
    }

    #[test]
    fn jittered_tick_waits_for_its_delay() {
        let timetable = Timetable { jitter: Duration::from_mins(2), ..daily() };
        let tick = at("03T10:00:00");
        let none = TickContext::default();
        let starts_at = tick + timetable.delay(tick);
        let early = timetable.decide(&handled("02T10:00:00"), &none, tick);
        assert_eq!((early.wanted, early.wake), (TickAction::Nothing, Some(starts_at)));
        let due = timetable.decide(&early.status, &none, starts_at);
        let name = timetable.run_name(tick);
        assert_eq!(due.wanted, TickAction::Run { name, tick });
    }
}
