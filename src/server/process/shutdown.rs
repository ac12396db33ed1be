//! Graceful shutdown of the server's tasks. In-flight requests finish first, whatever caused the
//! shutdown.

use anyhow::{Context as _, bail};
use tokio::sync::{mpsc, watch};
use tokio::task::{JoinHandle, JoinSet};
use tokio::time::sleep;

use crate::cluster::config::DrainConfig;
use crate::server::connections::ListenerPhase;

/// Reason for a shutdown that no signal requested.
const TASK_EXITED: &str = "a background task exited unexpectedly";

/// Handles of the listeners and the leader election task.
pub(super) struct ServerTasks {
    pub(super) drain: DrainConfig,
    /// Shutdown phase of the webhook listener and leader election.
    pub(super) phase: watch::Sender<ListenerPhase>,
    /// Shutdown phase of the health endpoints, which stay up until everything else has stopped.
    pub(super) ops_phase: watch::Sender<ListenerPhase>,
    pub(super) webhook_task: JoinHandle<anyhow::Result<()>>,
    pub(super) leader_task: JoinHandle<()>,
    pub(super) ops_task: JoinHandle<anyhow::Result<()>>,
}

impl ServerTasks {
    /// Waits for a signal or for a `background` task to exit, then drains. A second signal aborts
    /// the drain.
    ///
    /// # Errors
    ///
    /// Fails if a socket fails, a background task exits, or a second signal arrives.
    pub(super) async fn run_until_shutdown(
        self,
        mut background: JoinSet<()>,
        mut signals: mpsc::Receiver<&'static str>,
    ) -> anyhow::Result<()> {
        let task_exited = tokio::select! {
            Some(signal) = signals.recv() => {
                tracing::info!(signal, "shutting down server");
                false
            }
            Some(_) = background.join_next() => {
                tracing::error!(why = TASK_EXITED, "shutting down server");
                true
            }
        };
        let second_signal = async {
            if task_exited {
                // The first signal only requests the shutdown that is already in progress.
                signals.recv().await;
            }
            signals.recv().await
        };
        tokio::select! {
            result = self.shut_down() => result?,
            Some(signal) = second_signal => bail!("shutdown aborted by a second signal ({signal})"),
        }
        if task_exited {
            bail!(TASK_EXITED);
        }
        tracing::info!("server shutdown complete");
        Ok(())
    }

    async fn shut_down(self) -> anyhow::Result<()> {
        self.phase.send_replace(ListenerPhase::Leaving);
        sleep(self.drain.delay).await;
        self.phase.send_replace(ListenerPhase::Closing);
        self.webhook_task.await.context("webhook server task failed")??;
        self.leader_task.await.context("leader election task failed")?;
        self.ops_phase.send_replace(ListenerPhase::Closing);
        self.ops_task.await.context("health server task failed")?
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use tokio::sync::oneshot;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn in_flight_requests_finish_when_a_background_task_exits() {
        let (phase, mut phases) = watch::channel(ListenerPhase::Serving);
        let (ops_phase, _probes) = watch::channel(ListenerPhase::Serving);
        let (finish, finished) = oneshot::channel();
        let serving = async move {
            phases.wait_for(|phase| *phase == ListenerPhase::Closing).await?;
            // Simulates a slow request.
            sleep(Duration::from_secs(3)).await;
            finish.send(()).ok();
            anyhow::Ok(())
        };
        let tasks = ServerTasks {
            drain: DrainConfig { delay: Duration::from_secs(5), timeout: Duration::from_secs(20) },
            phase,
            ops_phase,
            webhook_task: tokio::spawn(serving),
            leader_task: tokio::spawn(async {}),
            ops_task: tokio::spawn(async { Ok(()) }),
        };
        let mut background = JoinSet::new();
        background.spawn(async {});
        let (_signals, signal_rx) = mpsc::channel(1);
        let result = tasks.run_until_shutdown(background, signal_rx).await;
        assert_eq!(result.unwrap_err().to_string(), TASK_EXITED);
        assert_eq!(finished.await, Ok(()));
    }
}
