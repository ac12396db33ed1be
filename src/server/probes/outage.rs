//! Measures how long a probe was failing.

use std::time::Duration;

use tokio::time::Instant;

/// Total time from each failed attempt to the next successful one.
#[derive(Debug, Default)]
pub(super) struct Outage {
    /// Start of the latest attempt.
    attempt_started: Option<Instant>,
    /// Start of the current outage.
    since: Option<Instant>,
    completed: Duration,
}

impl Outage {
    /// Records the start of an attempt.
    pub(super) fn start_attempt(&mut self, now: Instant) {
        self.attempt_started = Some(now);
    }

    /// Records the result of the latest attempt.
    pub(super) fn finish_attempt(&mut self, failed: bool, now: Instant) {
        if failed {
            self.since = self.since.or(self.attempt_started);
        } else {
            self.completed = self.total(now);
            self.since = None;
        }
    }

    /// Returns the total outage time up to `now`.
    pub(super) fn total(&self, now: Instant) -> Duration {
        let ongoing = self.since.map(|since| now.saturating_duration_since(since));
        self.completed.saturating_add(ongoing.unwrap_or_default())
    }

    /// Discards the outage time accumulated before `now`.
    pub(super) fn reset(&mut self, now: Instant) {
        self.completed = Duration::ZERO;
        self.since = self.since.map(|_| now);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outage_lasts_until_next_success() {
        let start = Instant::now();
        let at = |second| start + Duration::from_secs(second);
        let mut outage = Outage::default();
        // One attempt every ten seconds, each finishing a second later.
        for (second, failed) in [(0, false), (10, true), (20, true), (30, false), (40, true)] {
            outage.start_attempt(at(second));
            outage.finish_attempt(failed, at(second + 1));
        }
        assert_eq!(outage.total(at(41)), Duration::from_secs(21 + 1));
        outage.reset(at(41));
        assert_eq!(outage.total(at(45)), Duration::from_secs(4));
        outage.start_attempt(at(50));
        outage.finish_attempt(false, at(50));
        assert_eq!(outage.total(at(60)), Duration::from_secs(9));
    }
}
