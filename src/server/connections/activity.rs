//! Finds out when a connection has become idle. A request only updates a counter, and wakes no timer.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::{Instant, sleep};

/// The requests of one connection.
pub(super) struct Activity(Mutex<State>);

struct State {
    in_flight: usize,
    /// The end of the last request, or else the start of the connection.
    last_active: Instant,
}

/// Counts as one request in flight until it is dropped.
pub(super) struct InFlight(Arc<Activity>);

impl Activity {
    pub(super) fn new() -> Self {
        Self(Mutex::new(State { in_flight: 0, last_active: Instant::now() }))
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn start_request(self: &Arc<Self>) -> InFlight {
        self.state().in_flight += 1;
        InFlight(Arc::clone(self))
    }

    /// Waits until the connection has had no request for `timeout`.
    pub(super) async fn wait_for_idle(&self, timeout: Duration) {
        loop {
            let remaining = timeout.saturating_sub(self.idle_time());
            if remaining.is_zero() {
                return;
            }
            sleep(remaining).await;
        }
    }

    fn idle_time(&self) -> Duration {
        let state = self.state();
        if state.in_flight > 0 { Duration::ZERO } else { state.last_active.elapsed() }
    }
}

impl Drop for InFlight {
    fn drop(&mut self) {
        let mut state = self.0.state();
        state.in_flight -= 1;
        state.last_active = Instant::now();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn idle_time_starts_when_the_last_request_ends() {
        let started = Instant::now();
        let activity = Arc::new(Activity::new());
        let request = activity.start_request();
        tokio::spawn(async move {
            sleep(Duration::from_secs(25)).await;
            drop(request);
        });
        activity.wait_for_idle(Duration::from_secs(10)).await;
        assert_eq!(started.elapsed(), Duration::from_secs(35));
    }
}
