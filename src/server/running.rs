//! Graceful shutdown of the server's tasks. In-flight requests finish first, whatever caused the
//! shutdown.

use anyhow::{Context as _, bail};
use tokio::sync::{mpsc, watch};
use tokio::task::{JoinHandle, JoinSet};
use tokio::time::sleep;

use crate::config::Drain;
use crate::webhook::listener::Phase;

/// Reason for a shutdown that no signal requested.
const LOST: &str = "a background task exited unexpectedly";

/// Handles of the listeners and the leader election task.
pub(super) struct Running {
    pub(super) drain: Drain,
    /// Shutdown phase of the webhook listener and leader election.
    pub(super) phase: watch::Sender<Phase>,
    /// Shutdown phase of the health endpoints, which stay up until everything else has stopped.
    pub(super) probing: watch::Sender<Phase>,
    pub(super) serving: JoinHandle<anyhow::Result<()>>,
    pub(super) leading: JoinHandle<()>,
    pub(super) probed: JoinHandle<anyhow::Result<()>>,
}

impl Running {
    /// Waits for a signal or for a `background` task to exit, then drains. A second signal aborts
    /// the drain.
    ///
    /// # Errors
    ///
    /// Fails if a socket fails, a background task exits, or a second signal arrives.
    pub(super) async fn until_ended(
        self,
        mut beside: JoinSet<()>,
        mut signals: mpsc::Receiver<&'static str>,
    ) -> anyhow::Result<()> {
        let lost = tokio::select! {
            Some(signal) = signals.recv() => {
                tracing::info!(signal, "shutting down server");
                false
            }
            Some(_) = beside.join_next() => {
                tracing::error!(why = LOST, "shutting down server");
                true
            }
        };
        let again = async {
            if lost {
                // The first signal only requests the shutdown that is already in progress.
                signals.recv().await;
            }
            signals.recv().await
        };
        tokio::select! {
            ended = self.drained() => ended?,
            Some(signal) = again => bail!("shutdown aborted by a second signal ({signal})"),
        }
        if lost {
            bail!(LOST);
        }
        tracing::info!("server shutdown complete");
        Ok(())
    }

    async fn drained(self) -> anyhow::Result<()> {
        self.phase.send_replace(Phase::Leaving);
        sleep(self.drain.delay).await;
        self.phase.send_replace(Phase::Closing);
        self.serving.await.context("webhook server task failed")??;
        self.leading.await.context("leader election task failed")?;
        self.probing.send_replace(Phase::Closing);
        self.probed.await.context("health server task failed")?
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use tokio::sync::oneshot;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn what_is_under_way_is_finished_also_when_something_beside_it_ends() {
        let (phase, mut phases) = watch::channel(Phase::Serving);
        let (probing, _probes) = watch::channel(Phase::Serving);
        let (finish, finished) = oneshot::channel();
        let serving = async move {
            phases.wait_for(|phase| *phase == Phase::Closing).await?;
            // Simulates a slow request.
            sleep(Duration::from_secs(3)).await;
            finish.send(()).ok();
            anyhow::Ok(())
        };
        let running = Running {
            drain: Drain {
                delay: Duration::from_secs(5),
                timeout: Duration::from_secs(20),
            },
            phase,
            probing,
            serving: tokio::spawn(serving),
            leading: tokio::spawn(async {}),
            probed: tokio::spawn(async { Ok(()) }),
        };
        let mut beside = JoinSet::new();
        beside.spawn(async {});
        let (_signals, told) = mpsc::channel(1);
        let ended = running.until_ended(beside, told).await;
        assert_eq!(ended.unwrap_err().to_string(), LOST);
        assert_eq!(finished.await, Ok(()));
    }
}
