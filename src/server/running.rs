//! What goes on until the process ends, and how that ends: whatever the reason, what is under way is finished first.

use anyhow::{Context as _, bail};
use tokio::sync::{mpsc, watch};
use tokio::task::{JoinHandle, JoinSet};
use tokio::time::sleep;

use crate::config::Drain;
use crate::webhook::listener::Phase;

/// Why it ends where nobody has asked for that.
const LOST: &str = "something that has to go on has ended";

/// What answers, and what leads where it can.
pub(super) struct Running {
    pub(super) drain: Drain,
    /// What the webhook and the leader are told.
    pub(super) phase: watch::Sender<Phase>,
    /// What those are told who answer probes: they do until all else is over.
    pub(super) probing: watch::Sender<Phase>,
    pub(super) serving: JoinHandle<anyhow::Result<()>>,
    pub(super) leading: JoinHandle<()>,
    pub(super) probed: JoinHandle<anyhow::Result<()>>,
}

impl Running {
    /// Goes on until a signal comes, or anything ends that goes on `beside`. Then it drains; on one more signal it ends at
    /// once.
    ///
    /// # Errors
    /// When a socket fails, something beside it has ended, or there was a second signal.
    pub(super) async fn until_ended(
        self,
        mut beside: JoinSet<()>,
        mut signals: mpsc::Receiver<&'static str>,
    ) -> anyhow::Result<()> {
        let lost = tokio::select! {
            Some(signal) = signals.recv() => {
                tracing::info!(signal, "ending");
                false
            }
            Some(_) = beside.join_next() => {
                tracing::error!(why = LOST, "ending");
                true
            }
        };
        let again = async {
            if lost {
                // The first asks for what is under way already.
                signals.recv().await;
            }
            signals.recv().await
        };
        tokio::select! {
            ended = self.drained() => ended?,
            Some(signal) = again => bail!("ended at once by a second signal ({signal})"),
        }
        if lost {
            bail!(LOST);
        }
        tracing::info!("ended");
        Ok(())
    }

    async fn drained(self) -> anyhow::Result<()> {
        self.phase.send_replace(Phase::Leaving);
        sleep(self.drain.delay).await;
        self.phase.send_replace(Phase::Closing);
        self.serving.await.context("webhook")??;
        self.leading.await.context("leader")?;
        self.probing.send_replace(Phase::Closing);
        self.probed.await.context("probes")?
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
            // A request that takes a while.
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
