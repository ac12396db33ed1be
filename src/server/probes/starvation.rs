//! Notices when firebreak itself does not get to run. Its probes then time out on a healthy server.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::{Instant, sleep_until};

/// Time between two wake-ups, and also the delay above which one counts as late.
const TICK: Duration = Duration::from_millis(200);

#[derive(Default)]
pub(super) struct Starvation(Mutex<Delays>);

#[derive(Default)]
struct Delays {
    due: Option<Instant>,
    total: Duration,
}

impl Delays {
    fn total(&self, now: Instant) -> Duration {
        let delay = self.due.map(|due| now.saturating_duration_since(due));
        self.total + delay.filter(|delay| *delay > TICK).unwrap_or_default()
    }
}

impl Starvation {
    fn delays(&self) -> MutexGuard<'_, Delays> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Measures until it is dropped.
    pub(super) async fn watch(&self) {
        loop {
            let now = Instant::now();
            let total = self.total();
            *self.delays() = Delays { due: Some(now + TICK), total };
            sleep_until(now + TICK).await;
        }
    }

    /// Returns the time by which wake-ups were late.
    pub(super) fn total(&self) -> Duration {
        self.delays().total(Instant::now())
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::{advance, sleep};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn only_late_wake_ups_count() {
        let starvation = Starvation::default();
        let check = async {
            sleep(TICK * 10 + TICK / 2).await;
            assert_eq!(starvation.total(), Duration::ZERO);
            advance(Duration::from_secs(3)).await;
            sleep(TICK * 10).await;
            assert_eq!(starvation.total().as_millis() / 200, 14);
        };
        tokio::select! {
            () = starvation.watch() => {}
            () = check => {}
        }
    }
}
