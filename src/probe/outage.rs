//! For how long a probe got no good answer.

use std::time::Duration;

use tokio::time::Instant;

/// The time from each question that was not answered well to the next good answer, all together.
#[derive(Debug, Default)]
pub(super) struct Outage {
    /// When it was last asked.
    asked: Option<Instant>,
    /// Since when there is no good answer.
    since: Option<Instant>,
    over: Duration,
}

impl Outage {
    /// It is asked.
    pub(super) fn ask(&mut self, now: Instant) {
        self.asked = Some(now);
    }

    /// The answer is there, or will not come.
    pub(super) fn note(&mut self, fails: bool, now: Instant) {
        if fails {
            self.since = self.since.or(self.asked);
        } else {
            self.over = self.lasted(now);
            self.since = None;
        }
    }

    /// How long it has lasted until now.
    pub(super) fn lasted(&self, now: Instant) -> Duration {
        let open = self.since.map(|since| now.saturating_duration_since(since));
        self.over.saturating_add(open.unwrap_or_default())
    }

    /// Forgets how long it has lasted until now.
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
        // Asked every ten seconds, and answered a second later.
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
