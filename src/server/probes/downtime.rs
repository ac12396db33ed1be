//! Measures the downtime of one SQL client.
//!
//! An outage lasts from the last answer before a failure or a stall to the first answer after it. It
//! is therefore too long by up to twice the time between two statements.

use std::time::Duration;

use tokio::time::Instant;

/// Time after which a statement has stalled, whether or not it succeeds in the end.
pub(super) const STALL: Duration = Duration::from_secs(1);

#[derive(Debug, Clone, Copy)]
pub(crate) struct Downtime {
    answered_at: Instant,
    /// Time at which the statement that was last answered was sent.
    answered_from: Option<Instant>,
    /// Time at which the outstanding statement was sent.
    sent_at: Option<Instant>,
    has_failed: bool,
    total: Duration,
    longest: Duration,
    longest_ended_at: Option<Instant>,
}

impl Downtime {
    pub(crate) fn new(now: Instant) -> Self {
        Self {
            answered_at: now,
            answered_from: None,
            sent_at: None,
            has_failed: false,
            total: Duration::ZERO,
            longest: Duration::ZERO,
            longest_ended_at: None,
        }
    }

    /// Discards the downtime before `now`.
    pub(super) fn reset(&mut self, now: Instant) {
        *self = Self { sent_at: self.sent_at, ..Self::new(now) };
    }

    pub(crate) fn send(&mut self, now: Instant) {
        self.sent_at = Some(now);
    }

    /// Records a login or a statement that failed or was given up.
    pub(crate) fn fail(&mut self) {
        self.sent_at = None;
        self.has_failed = true;
    }

    pub(crate) fn answer(&mut self, now: Instant) {
        let outage = self.ongoing(now);
        self.total += outage;
        if outage > self.longest {
            self.longest = outage;
            self.longest_ended_at = Some(now);
        }
        self.answered_at = now;
        self.answered_from = self.sent_at.take();
        self.has_failed = false;
    }

    /// Returns the length of the current outage, if there is one.
    pub(super) fn ongoing(&self, now: Instant) -> Duration {
        let is_stalled =
            self.sent_at.is_some_and(|sent| now.saturating_duration_since(sent) > STALL);
        if self.has_failed || is_stalled {
            now.saturating_duration_since(self.answered_at)
        } else {
            Duration::ZERO
        }
    }

    pub(crate) fn total(&self, now: Instant) -> Duration {
        self.total + self.ongoing(now)
    }

    pub(super) fn longest(&self, now: Instant) -> Duration {
        self.longest.max(self.ongoing(now))
    }

    /// Returns the end of the longest outage, unless that still lasts.
    pub(super) fn served_again_at(&self, now: Instant) -> Option<Instant> {
        self.longest_ended_at.filter(|_| self.ongoing(now) <= self.longest)
    }

    /// Whether a statement that was sent after `time` has been answered.
    pub(super) fn was_served_after(&self, time: Instant) -> bool {
        self.answered_from > Some(time)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MILLISECOND: Duration = Duration::from_millis(1);

    #[test]
    fn stalled_writes_are_downtime_although_all_succeed() {
        let start = Instant::now();
        let mut downtime = Downtime::new(start);
        for (sent, answered) in [(0, 1_000), (1_000, 2_500), (2_500, 4_000), (4_250, 4_260)] {
            downtime.send(start + MILLISECOND * sent);
            downtime.answer(start + MILLISECOND * answered);
        }
        assert_eq!(downtime.total(start + MILLISECOND * 9_000), MILLISECOND * 3_000);
    }

    #[test]
    fn outage_counts_while_it_lasts_and_from_a_reset() {
        let start = Instant::now();
        let at = |millis| start + MILLISECOND * millis;
        let mut downtime = Downtime::new(start);
        downtime.send(at(250));
        assert_eq!(downtime.total(at(1_250)), Duration::ZERO);
        assert_eq!(downtime.longest(at(2_000)), MILLISECOND * 2_000);
        downtime.reset(at(2_000));
        downtime.fail();
        assert_eq!(downtime.served_again_at(at(5_000)), None);
        downtime.send(at(6_000));
        downtime.answer(at(6_010));
        downtime.fail();
        downtime.answer(at(6_510));
        assert_eq!(downtime.total(at(9_000)), MILLISECOND * 4_510);
        assert_eq!(downtime.served_again_at(at(9_000)), Some(at(6_010)));
    }
}
