//! Notifications that a cache has changed.

use std::time::Duration;

use tokio::sync::watch;

/// Interval at which a source without notifications is assumed to change.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// A subscription to the changes of a cache. The default has no source, and fires every second.
#[derive(Debug, Clone, Default)]
pub struct Changes(Option<watch::Receiver<()>>);

impl Changes {
    /// Subscribes to the changes that `sender` announces from now on.
    #[must_use]
    pub fn of(sender: &watch::Sender<()>) -> Self {
        Self(Some(sender.subscribe()))
    }

    /// Waits for a change since the previous call. Cancel safe.
    pub(crate) async fn next(&mut self) {
        if let Some(receiver) = &mut self.0
            && receiver.changed().await.is_ok()
        {
            return;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
