//! The scaffold of a controller that reconciles all of its objects in one pass: it decides when the
//! next pass is due, limits its time, and retries it after a failure.

use std::time::Duration;

use tokio::time::{Instant, sleep_until, timeout};

use super::queue::{Requeue, WorkQueue};
use crate::base::calendar::format_duration;
use crate::cluster::k8s::changes::Changes;

/// The timing of a controller.
#[derive(Clone, Copy)]
pub(super) struct Pace {
    /// Name of the controller, for the log.
    pub(super) name: &'static str,
    /// Minimum time between two passes.
    pub(super) pause: Duration,
    /// Timeout of one pass, so that a request that hangs cannot stall the controller.
    pub(super) timeout: Duration,
    pub(super) max_backoff: Duration,
}

impl Pace {
    /// Returns the pace of a controller whose passes take seconds at most.
    pub(super) const fn new(name: &'static str, pause: Duration) -> Self {
        Self { name, pause, timeout: Duration::from_mins(2), max_backoff: Duration::from_secs(15) }
    }
}

/// Returns the pause after finding that there is nothing to do. A busy cluster changes many times a second.
pub(super) fn idle_pause(cost: Duration) -> Duration {
    cost.saturating_mul(500).min(Duration::from_millis(250))
}

pub(super) struct Passes {
    pace: Pace,
    triggers: Vec<Changes>,
    queue: WorkQueue,
    not_before: Instant,
    /// Number of times that [`Self::on_change`] has woken up.
    wakeups: u64,
}

impl Passes {
    pub(super) fn new(pace: Pace, triggers: impl Into<Vec<Changes>>) -> Self {
        Self {
            pace,
            triggers: triggers.into(),
            queue: WorkQueue::new(pace.max_backoff),
            not_before: Instant::now(),
            wakeups: 0,
        }
    }

    /// Runs `pass` as soon as it is due: at once the first time, and then when the hash of its
    /// `inputs` has changed, or at the time that the previous pass asked for.
    pub(super) fn run(
        &mut self,
        mut inputs: impl FnMut() -> u64,
        pass: impl Future<Output = Requeue>,
    ) -> impl Future<Output = ()> {
        // A pass is a large future, which each level of `async` would copy.
        let pass = Box::pin(pass);
        async move {
            sleep_until(self.not_before).await;
            loop {
                let started = Instant::now();
                if self.queue.start(self.pace.name, inputs()) {
                    break;
                }
                sleep_until(started + idle_pause(started.elapsed())).await;
                self.queue.next_event(&mut self.triggers).await;
            }
            self.finish(pass).await;
        }
    }

    /// Like [`Self::run`], for a controller to which every change of its triggers matters.
    pub(super) async fn on_change(&mut self, pass: impl Future<Output = Requeue>) {
        sleep_until(self.not_before).await;
        while !self.queue.start(self.pace.name, self.wakeups) {
            self.queue.next_event(&mut self.triggers).await;
            self.wakeups += 1;
        }
        self.finish(Box::pin(pass)).await;
    }

    async fn finish(&mut self, pass: impl Future<Output = Requeue>) {
        let Pace { name, pause, .. } = self.pace;
        let requeue = timeout(self.pace.timeout, pass).await.unwrap_or_else(|_| {
            tracing::warn!(
                controller = name,
                "reconcile timed out after {}",
                format_duration(self.pace.timeout)
            );
            Requeue::Backoff
        });
        self.queue.finish(name, requeue);
        self.not_before = Instant::now() + pause;
    }
}

#[cfg(test)]
mod tests {
    use tokio::sync::watch;

    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    #[tokio::test(start_paused = true)]
    async fn pass_runs_only_after_a_change_a_deadline_or_a_timeout() {
        let pace = Pace { name: "test", pause: SECOND, timeout: 10 * SECOND, max_backoff: SECOND };
        let sender = watch::Sender::new(());
        let mut passes = Passes::new(pace, [Changes::of(&sender)]);
        let start = Instant::now();
        let mut run = async |inputs: u64, requeue: Option<Requeue>| {
            let pass = async {
                match requeue {
                    Some(requeue) => requeue,
                    None => std::future::pending().await,
                }
            };
            let ran = timeout(100 * SECOND, passes.run(|| inputs, pass)).await;
            ran.ok().map(|()| start.elapsed().as_secs())
        };
        assert_eq!(run(0, Some(Requeue::After(5 * SECOND))).await, Some(0));
        assert_eq!(run(0, None).await, Some(15));
        assert_eq!(run(0, Some(Requeue::Never)).await, Some(16));
        assert_eq!(run(1, Some(Requeue::Never)).await, Some(17));
        sender.send_replace(());
        assert_eq!(run(1, Some(Requeue::Never)).await, None);

        let mut passes = Passes::new(pace, [Changes::of(&sender)]);
        let mut runs = async || {
            let pass = passes.on_change(async { Requeue::Never });
            timeout(100 * SECOND, pass).await.is_ok()
        };
        assert_eq!([runs().await, runs().await], [true, false]);
        sender.send_replace(());
        assert_eq!([runs().await, runs().await], [true, false]);
    }
}
