//! How long to wait before asking again. Waits are drawn anew each time and between nothing and
//! their bound, so that many who were cut off together do not come back together.

use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{sleep, timeout};

/// The first bound.
const SHORTEST: Duration = Duration::from_secs(1);
/// The last one.
const LONGEST: Duration = Duration::from_secs(30);

/// A wait of any length up to this one.
pub(super) fn up_to(longest: Duration) -> Duration {
    longest.mul_f64(fastrand::f64())
}

/// A wait of any length between these two.
pub(super) fn between(shortest: Duration, longest: Duration) -> Duration {
    shortest + up_to(longest.saturating_sub(shortest))
}

/// The wait after this many failures in a row.
pub(super) fn after(failures: u32) -> Duration {
    up_to(bound(failures))
}

fn bound(failures: u32) -> Duration {
    let factor = 2_u32.saturating_pow(failures);
    SHORTEST.saturating_mul(factor).min(LONGEST)
}

/// The waits of one of many who ask the same API server. After an outage each may have half a minute to wait, and nothing
/// is judged until the last has asked: so who gets an answer again tells the others.
pub(super) struct Backoff {
    failures: u32,
    back: watch::Sender<()>,
    told: watch::Receiver<()>,
    /// Whether a wait was cut short since all was well. That happens once, or those who keep failing would keep each
    /// other from waiting.
    hurried: bool,
}

impl Backoff {
    /// One of those who share this channel.
    pub(super) fn new(back: &watch::Sender<()>) -> Self {
        Self {
            failures: 0,
            back: back.clone(),
            told: back.subscribe(),
            hurried: false,
        }
    }

    /// The API server has answered.
    pub(super) fn answered(&self) {
        if self.failures > 0 {
            self.back.send_replace(());
        }
    }

    /// Waits after a try that went well.
    pub(super) async fn after_success(&mut self) {
        (self.failures, self.hurried) = (0, false);
        self.told.mark_unchanged();
        sleep(after(0)).await;
    }

    /// Waits after one that did not.
    pub(super) async fn after_failure(&mut self) {
        self.failures = self.failures.saturating_add(1);
        let wait = after(self.failures);
        if self.hurried {
            sleep(wait).await;
        } else if timeout(wait, self.told.changed()).await.is_ok() {
            (self.failures, self.hurried) = (0, true);
            sleep(after(0)).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waits_grow_to_a_bound() {
        let seconds = |failures| bound(failures).as_secs();
        assert_eq!(
            [0, 1, 4, 5, 40, u32::MAX].map(seconds),
            [1, 2, 16, 30, 30, 30]
        );
        assert!((0..1000).all(|_| after(2) <= Duration::from_secs(4)));
    }
}
