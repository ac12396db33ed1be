//! Measures how long a probe was failing.

use std::time::Duration;

use tokio::time::Instant;

/// Total time from each failed attempt to the next successful one.
#[derive(Debug, Default)]
pub(super) struct Outage {
    /// Start of the latest attempt.
    asked: Option<Instant>,
    /// Start of the current outage.
    since: Option<Instant>,
    over: Duration,
}

impl Outage {
    /// Records the start of an attempt.
    pub(super) fn ask(&mut self, now: Instant) {
        self.asked = Some(now);
    }

    /// Records the result of the latest attempt.
    pub(super) fn note(&mut self, fails: bool, now: Instant) {
        if fails {
            self.since = self.since.or(self.asked);
        } else {
            self.over = self.lasted(now);
            self.since = None;
        }
    }

    /// Returns the total outage time up to `now`.
    pub(super) fn lasted(&self, now: Instant) -> Duration {
        let open = self.since.map(|since| now.saturating_duration_since(since));
        self.over.saturating_add(open.unwrap_or_default())
    }

    /// Discards the outage time accumulated before `now`.
    pub(super) fn count_from(&mut self, now: Instant) {
        self.over = Duration::ZERO;
        self.since = self.since.map(|_| now);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_failed_lasts_until_the_next_good_answer() {
        let start = Instant::now();
        let at = |second| start + Duration::from_secs(second);
        let mut outage = Outage::default();
        // One attempt every ten seconds, each finishing a second later.
        for (second, fails) in [(0, false), (10, true), (20, true), (30, false), (40, true)] {
            outage.ask(at(second));
            outage.note(fails, at(second + 1));
        }
        assert_eq!(outage.lasted(at(41)), Duration::from_secs(21 + 1));
        outage.count_from(at(41));
        assert_eq!(outage.lasted(at(45)), Duration::from_secs(4));
        outage.ask(at(50));
        outage.note(false, at(50));
        assert_eq!(outage.lasted(at(60)), Duration::from_secs(9));
    }
}
