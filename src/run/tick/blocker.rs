//! Reasons that keep a tick from starting a run. Only the first is reported, so all of them are
//! checked here, in order of precedence.

use std::time::Duration;

use jiff::Timestamp;

use super::{TickContext, Timetable};
use crate::api::experiment::sanctioned::{ConcurrencyPolicy, SanctionedExperimentStatus};
use crate::base::calendar::{format_duration, format_measured};

/// A reason that keeps a tick from starting a run.
pub(super) enum Blocker {
    /// The tick is skipped, with a machine-readable reason and a human-readable message.
    Skip(&'static str, String),
    /// The open runs must be aborted first.
    OpenRuns,
}

/// Reason used when a schedule has stopped because of failed runs.
pub(crate) const STOPPED_AFTER_FAILURES: &str = "StoppedAfterFailures";

impl Timetable {
    /// Returns a message if too many consecutive runs have failed for ticks to start another.
    /// `name` is how the message refers to the experiment.
    pub(crate) fn stopped_after_failures(
        &self,
        status: &SanctionedExperimentStatus,
        name: &str,
    ) -> Option<String> {
        let failures = status.consecutive_failures;
        let is_stopped = self.stop_after_failures > 0 && failures >= self.stop_after_failures;
        (is_stopped && !self.schedules.is_empty()).then(|| {
            format!(
                "consecutive failed runs: {failures}; to restart the schedule, run `firebreak \
                 resume {name}` or change the spec"
            )
        })
    }

    /// Returns the first blocker that applies.
    pub(super) fn blocker(
        &self,
        status: &SanctionedExperimentStatus,
        context: &TickContext,
        tick: Timestamp,
        now: Timestamp,
    ) -> Option<Blocker> {
        let skip = |reason, message: String| Some(Blocker::Skip(reason, message));
        let late = elapsed(tick, now);
        if self.suspended {
            return skip("Suspended", "the experiment is suspended".to_owned());
        }
        if let Some(detail) = &context.stopped {
            return skip("EmergencyStop", detail.clone());
        }
        if late > self.starting_deadline {
            let late = format_measured(late);
            let deadline = format_duration(self.starting_deadline);
            return skip(
                "TooLate",
                format!(
                    "{late} have passed since the tick, which exceeds the starting deadline of {deadline}"
                ),
            );
        }
        if let Some(detail) = &context.closed {
            return skip("Blackout", detail.clone());
        }
        let has_open_runs = !context.open.is_empty();
        if has_open_runs && self.concurrency == ConcurrencyPolicy::Forbid {
            let open = context.open.join(", ");
            return skip("Concurrent", format!("another run is still open: {open}"));
        }
        if let Some(message) = self.stopped_after_failures(status, &self.name) {
            return skip(STOPPED_AFTER_FAILURES, message);
        }
        let since = context.last_on_subject.map(|last| elapsed(last, tick));
        if let Some(since) = since.filter(|since| *since < self.minimum_interval) {
            let since = format_measured(since);
            let minimum = format_duration(self.minimum_interval);
            let message = format!(
                "the last run on this target was due {since} earlier; minimumInterval is {minimum}"
            );
            return skip("TooSoon", message);
        }
        if context.unapproved {
            return skip(
                "NotApproved",
                "the current generation of the spec is not approved".to_owned(),
            );
        }
        // Checked last, so that no run is aborted for a tick that would start nothing.
        has_open_runs.then_some(Blocker::OpenRuns)
    }
}

fn elapsed(from: Timestamp, to: Timestamp) -> Duration {
    Duration::try_from(to.duration_since(from)).unwrap_or(Duration::ZERO)
}

#[cfg(test)]
mod tests {
    use super::super::TickAction;
    use super::super::tests::{at, daily, decide, handled, skip_reason};
    use super::*;
    use crate::api::common::values::Rfc3339Time;

    #[test]
    fn first_blocker_is_reported_and_tick_is_handled() {
        let failed =
            SanctionedExperimentStatus { consecutive_failures: 1, ..handled("02T10:00:00") };
        let open = || vec!["drill-1".to_owned()];
        let rows: [(&str, &SanctionedExperimentStatus, TickContext); 6] = [
            (
                "EmergencyStop",
                &failed,
                TickContext {
                    stopped: Some("812".to_owned()),
                    closed: Some("night".to_owned()),
                    ..TickContext::default()
                },
            ),
            (
                "Blackout",
                &failed,
                TickContext {
                    closed: Some("night".to_owned()),
                    open: open(),
                    ..TickContext::default()
                },
            ),
            ("Concurrent", &failed, TickContext { open: open(), ..TickContext::default() }),
            ("StoppedAfterFailures", &failed, TickContext::default()),
            (
                "TooSoon",
                &handled("02T10:00:00"),
                TickContext { last_on_subject: Some(at("03T09:55:00")), ..TickContext::default() },
            ),
            (
                "NotApproved",
                &handled("02T10:00:00"),
                TickContext { unapproved: true, ..TickContext::default() },
            ),
        ];
        for (reason, before, context) in rows {
            let decision = decide(before, &context, "03T10:00:01");
            assert_eq!(skip_reason(&decision), reason);
            assert_eq!(decision.status.last_handled_tick, Some(Rfc3339Time(at("03T10:00:00"))));
        }
    }

    #[test]
    fn zero_stop_after_failures_never_stops() {
        let mut timetable = daily();
        timetable.stop_after_failures = 0;
        let failed =
            SanctionedExperimentStatus { consecutive_failures: 9, ..handled("02T10:00:00") };
        let decision = timetable.decide(&failed, &TickContext::default(), at("03T10:00:01"));
        assert!(matches!(decision.wanted, TickAction::Run { .. }));
    }
}
