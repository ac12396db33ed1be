//! Reasons that keep a tick from starting a run. Only the first is reported, so all of them are
//! checked here, in order of precedence.

use std::time::Duration;

use jiff::Timestamp;

use super::{Circumstances, Timetable};
use crate::run::spec::sanctioned::{ConcurrencyWord, SanctionedExperimentStatus};

/// A reason that keeps a tick from starting a run.
pub(super) enum Hindrance {
    /// The tick is skipped, with a machine-readable reason and a human-readable message.
    Skip(&'static str, String),
    /// The open runs must be aborted first.
    Others,
}

impl Timetable {
    /// Returns the first blocker that applies.
    pub(super) fn hindrance(
        &self,
        status: &SanctionedExperimentStatus,
        around: &Circumstances,
        (tick, now): (Timestamp, Timestamp),
    ) -> Option<Hindrance> {
        let skip = |reason, message: String| Some(Hindrance::Skip(reason, message));
        let late = elapsed(tick, now);
        if self.suspended {
            return skip("Suspended", "the experiment is suspended".to_owned());
        }
        if let Some(why) = &around.stopped {
            return skip("EmergencyStop", why.clone());
        }
        if late > self.starting_deadline {
            let deadline = self.starting_deadline;
            return skip(
                "TooLate",
                format!(
                    "{late:?} have passed since the tick, which exceeds the starting deadline of {deadline:?}"
                ),
            );
        }
        if let Some(why) = &around.closed {
            return skip("Blackout", why.clone());
        }
        let others = !around.open.is_empty();
        if others && self.concurrency == ConcurrencyWord::Forbid {
            let open = around.open.join(", ");
            return skip("Concurrent", format!("another run is still open: {open}"));
        }
        let failures = status.consecutive_failures;
        if self.stop_after_failures > 0 && failures >= self.stop_after_failures {
            let message = format!("consecutive failed runs: {failures}; change the spec to resume");
            return skip("StoppedAfterFailures", message);
        }
        let since = around.last_on_subject.map(|last| elapsed(last, tick));
        if let Some(since) = since.filter(|since| *since < self.minimum_interval) {
            let least = self.minimum_interval;
            let message = format!(
                "the last run on this target was due {since:?} earlier; minimumInterval is {least:?}"
            );
            return skip("TooSoon", message);
        }
        if around.unapproved {
            return skip(
                "NotApproved",
                "the current generation of the spec is not approved".to_owned(),
            );
        }
        // Checked last, so that no run is aborted for a tick that would start nothing.
        others.then_some(Hindrance::Others)
    }
}

fn elapsed(from: Timestamp, to: Timestamp) -> Duration {
    Duration::try_from(to.duration_since(from)).unwrap_or(Duration::ZERO)
}

#[cfg(test)]
mod tests {
    use super::super::Wanted;
    use super::super::tests::{at, daily, handled, skipped, turn};
    use super::*;
    use crate::policy::spec::values::Moment;

    #[test]
    fn what_keeps_a_tick_from_starting_is_told_once() {
        let failed = SanctionedExperimentStatus {
            consecutive_failures: 1,
            ..handled("02T10:00:00")
        };
        let open = || vec!["drill-1".to_owned()];
        let rows: [(&str, &SanctionedExperimentStatus, Circumstances); 6] = [
            (
                "EmergencyStop",
                &failed,
                Circumstances {
                    stopped: Some("812".to_owned()),
                    closed: Some("night".to_owned()),
                    ..Circumstances::default()
                },
            ),
            (
                "Blackout",
                &failed,
                Circumstances {
                    closed: Some("night".to_owned()),
                    open: open(),
                    ..Circumstances::default()
                },
            ),
            (
                "Concurrent",
                &failed,
                Circumstances {
                    open: open(),
                    ..Circumstances::default()
                },
            ),
            ("StoppedAfterFailures", &failed, Circumstances::default()),
            (
                "TooSoon",
                &handled("02T10:00:00"),
                Circumstances {
                    last_on_subject: Some(at("03T09:55:00")),
                    ..Circumstances::default()
                },
            ),
            (
                "NotApproved",
                &handled("02T10:00:00"),
                Circumstances {
                    unapproved: true,
                    ..Circumstances::default()
                },
            ),
        ];
        for (reason, before, around) in rows {
            let turnout = turn(before, &around, "03T10:00:01");
            assert_eq!(skipped(&turnout), reason);
            assert_eq!(
                turnout.status.last_handled_tick,
                Some(Moment(at("03T10:00:00")))
            );
        }
    }

    #[test]
    fn no_number_of_failures_stops_what_is_never_to_stop() {
        let mut timetable = daily();
        timetable.stop_after_failures = 0;
        let failed = SanctionedExperimentStatus {
            consecutive_failures: 9,
            ..handled("02T10:00:00")
        };
        let turnout = timetable.turn(&failed, &Circumstances::default(), at("03T10:00:01"));
        assert!(matches!(turnout.wanted, Wanted::Run { .. }));
    }
}
