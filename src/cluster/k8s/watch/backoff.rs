//! Exponential backoff with full jitter, so that watches that were disconnected together do not
//! reconnect together.

use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{sleep, timeout};

use crate::base::backoff::exponential_delay;

/// Upper bound of the first delay.
const INITIAL_DELAY: Duration = Duration::from_secs(1);
/// Upper bound of any delay.
const MAX_DELAY: Duration = Duration::from_secs(30);

/// Returns a random duration of at most `max`.
pub(super) fn up_to(max: Duration) -> Duration {
    max.mul_f64(fastrand::f64())
}

/// Bounds of a duration that is chosen at random.
#[derive(Debug, Clone, Copy)]
pub(super) struct DurationRange {
    pub(super) min: Duration,
    pub(super) max: Duration,
}

impl DurationRange {
    /// Returns a random duration within the range.
    pub(super) fn random(self) -> Duration {
        between(self.min, self.max)
    }
}

/// Returns a random duration between `min` and `max`.
pub(super) fn between(min: Duration, max: Duration) -> Duration {
    min + up_to(max.saturating_sub(min))
}

/// Returns the delay after this many consecutive failures.
pub(super) fn after(failures: u32) -> Duration {
    up_to(max_delay(failures))
}

fn max_delay(failures: u32) -> Duration {
    exponential_delay(INITIAL_DELAY, MAX_DELAY, failures)
}

/// Backoff of one watch. After an outage each watch may wait up to 30 seconds, and nothing can be
/// judged until the last one has reconnected. So the first watch that gets a response wakes the
/// others.
pub(super) struct Backoff {
    failures: u32,
    wakeup_tx: watch::Sender<()>,
    wakeup: watch::Receiver<()>,
    /// Whether a delay was cut short since the last success. This happens only once, or watches
    /// that keep failing would keep waking each other.
    woken_early: bool,
}

impl Backoff {
    /// Creates a backoff that shares this wake-up channel with the other watches.
    pub(super) fn new(recovered: &watch::Sender<()>) -> Self {
        Self {
            failures: 0,
            wakeup_tx: recovered.clone(),
            wakeup: recovered.subscribe(),
            woken_early: false,
        }
    }

    /// Records a response from the API server, and wakes the other watches if it follows a failure.
    pub(super) fn on_response(&self) {
        if self.failures > 0 {
            self.wakeup_tx.send_replace(());
        }
    }

    /// Resets the backoff and sleeps after a successful attempt.
    pub(super) async fn after_success(&mut self) {
        (self.failures, self.woken_early) = (0, false);
        self.wakeup.mark_unchanged();
        sleep(after(0)).await;
    }

    /// Sleeps after a failed attempt.
    pub(super) async fn after_failure(&mut self) {
        self.failures = self.failures.saturating_add(1);
        let wait = after(self.failures);
        if self.woken_early {
            sleep(wait).await;
        } else if timeout(wait, self.wakeup.changed()).await.is_ok() {
            (self.failures, self.woken_early) = (0, true);
            sleep(after(0)).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn delay_grows_up_to_the_maximum() {
        let seconds = |failures| max_delay(failures).as_secs();
        assert_eq!([0, 1, 4, 5, 40, u32::MAX].map(seconds), [1, 2, 16, 30, 30, 30]);
        assert!((0..1000).all(|_| after(2) <= Duration::from_secs(4)));
    }
}
