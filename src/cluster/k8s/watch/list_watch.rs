//! Lists and watches one kind, and resumes after a disconnect.

use std::sync::Arc;
use std::time::Duration;

use kube::Client;
use tokio::sync::{Notify, Semaphore, SemaphorePermit, mpsc, watch};
use tokio::time::{Instant, sleep, timeout};

use super::backoff::{Backoff, DurationRange};
use super::decode::{self, Event, ListDecoder, Status};
use super::health::{HealthRegistry, WatchHealth};
use super::requests::{self, Lines, WatchError, WatchStart};
use super::served::ServedKind;
use super::timing::{MAX_SILENCE, refresh_age, retry_after};
use crate::base::object::{Object, ObjectRef};
use crate::model::inventory::ClusterCache;

/// A watch that lasted this long does not count as a failure.
const MIN_HEALTHY_DURATION: Duration = Duration::from_secs(15);
/// Time for which a kind may be rejected before it is marked as unlistable.
const UNLISTABLE_AFTER: Duration = Duration::from_mins(1);
/// Number of consecutive watches that may end early without an event before the kind is relisted.
///
/// One may be cut off by chance. If the next one is too, a proxy is holding back events, or the API
/// server has not reached this `resourceVersion`, as after an etcd restore. Each new watch would
/// still look healthy.
const MAX_EARLY_ENDS: u32 = 2;

/// A change that a watch sends to the cache writer.
#[derive(Debug)]
pub(super) enum Change {
    /// An object was added or modified.
    Put(Arc<WatchHealth>, Object),
    /// An object was deleted.
    Removed(Arc<WatchHealth>, ObjectRef),
    /// A complete list of the kind.
    Listed(Arc<WatchHealth>, ClusterCache),
    /// The kind cannot be listed, with the reason. `None` clears the mark.
    Unlistable(Arc<WatchHealth>, Option<String>),
    /// The kind is served, and will be listed.
    Appeared(Arc<WatchHealth>),
    /// The kind is no longer served.
    Gone(Arc<WatchHealth>),
}

impl Change {
    /// Returns the health of the watch that sent the change.
    pub(super) fn health(&self) -> &WatchHealth {
        match self {
            Self::Put(health, _)
            | Self::Removed(health, _)
            | Self::Listed(health, _)
            | Self::Unlistable(health, _)
            | Self::Appeared(health)
            | Self::Gone(health) => health,
        }
    }
}

/// State shared by all watches.
#[derive(Clone)]
pub(super) struct WatchContext {
    pub(super) client: Client,
    /// Channel to the cache writer.
    pub(super) changes: mpsc::Sender<Change>,
    /// Limits concurrent lists.
    pub(super) list_permits: Arc<Semaphore>,
    /// Limits how many watches are opened concurrently.
    pub(super) open_permits: Arc<Semaphore>,
    /// Maximum age of the cache.
    pub(super) staleness: Duration,
    /// Range of `timeoutSeconds` for watch requests.
    pub(super) watch_timeout: DurationRange,
    /// Triggers API discovery.
    pub(super) rediscover: Arc<Notify>,
    /// Notifies all watches that the API server responds again.
    pub(super) recovered: watch::Sender<()>,
    /// Health of all watches.
    pub(super) registry: Arc<HealthRegistry>,
    /// Whether to retain trimmed objects for recordings.
    pub(super) recording: bool,
}

/// Returns an empty cluster state.
pub(super) fn empty_cluster(recording: bool) -> ClusterCache {
    if recording { ClusterCache::recording() } else { ClusterCache::default() }
}

/// List and watch loop of one kind.
pub(super) struct ListWatch {
    shared: WatchContext,
    health: Arc<WatchHealth>,
    /// The `resourceVersion` up to which all changes were received.
    resource_version: Option<String>,
    /// Whether the API server is assumed to support streaming lists.
    supports_streaming: bool,
    /// Number of watches that ended early since the last event or full-length watch.
    early_ends: u32,
    /// The age at which the kind is relisted.
    refresh_age: Duration,
    backoff: Backoff,
    rejected_since: Option<Instant>,
    unlistable: bool,
}

/// Cause of the end of a step: a retryable error, or the cache writer has stopped.
enum StepError {
    Watch(WatchError),
    WriterStopped,
}

impl<T: Into<WatchError>> From<T> for StepError {
    fn from(error: T) -> Self {
        Self::Watch(error.into())
    }
}

impl ListWatch {
    pub(super) fn new(shared: WatchContext, health: Arc<WatchHealth>) -> Self {
        Self {
            backoff: Backoff::new(&shared.recovered),
            refresh_age: refresh_age(shared.staleness),
            shared,
            health,
            resource_version: None,
            supports_streaming: true,
            early_ends: 0,
            rejected_since: None,
            unlistable: false,
        }
    }

    /// Watches until the cache writer stops.
    pub(super) async fn run(mut self) {
        loop {
            let started = Instant::now();
            let end = match self.step().await {
                Err(StepError::Watch(error)) => self.on_error(&error).await,
                Ok(()) if self.is_relist_due() => continue,
                other => other,
            };
            if matches!(end, Err(StepError::WriterStopped)) {
                return;
            }
            if started.elapsed() >= MIN_HEALTHY_DURATION.min(self.shared.watch_timeout.min) {
                self.backoff.after_success().await;
            } else {
                self.backoff.after_failure().await;
            }
        }
    }

    /// Lists if necessary, then watches until the API server ends the watch.
    async fn step(&mut self) -> Result<(), StepError> {
        let lines = match self.resource_version.clone() {
            Some(resource_version) if self.early_ends < MAX_EARLY_ENDS && !self.is_relist_due() => {
                self.resume(&resource_version).await?
            }
            _ => self.list().await?,
        };
        let opened = Instant::now();
        self.on_connected().await?;
        let end = self.forward_events(lines).await;
        // Half, because the API server started its timer before the response arrived.
        let lasted = end.is_ok() && opened.elapsed() >= self.shared.watch_timeout.min / 2;
        self.early_ends = if lasted { 0 } else { self.early_ends + 1 };
        end
    }

    fn served(&self) -> &ServedKind {
        &self.health.served
    }

    /// Waits for a permit, unless that would let a fresh cache go stale. While the API server is slow, a few requests at a
    /// time do not get through all kinds soon enough, and a stale cache cannot protect any quorum.
    async fn wait_for_turn<'s>(&self, permits: &'s Semaphore) -> Option<SemaphorePermit<'s>> {
        let staleness = self.shared.staleness;
        let Some(age) = self.health.age().filter(|age| *age <= staleness) else {
            return permits.acquire().await.ok();
        };
        let limit = staleness.mul_f64(0.75).saturating_sub(age);
        timeout(limit, permits.acquire()).await.ok()?.ok()
    }

    async fn open(&self, start: WatchStart<'_>) -> Result<Lines, WatchError> {
        let _permit = self.wait_for_turn(&self.shared.open_permits).await;
        let watch_timeout = self.shared.watch_timeout.random();
        requests::watch(&self.shared.client, self.served(), start, watch_timeout).await
    }

    /// Resumes the watch at this `resourceVersion`. A stale cache is relisted instead: it would
    /// count as fresh at the first event, before the rest of what it missed has arrived.
    async fn resume(&self, resource_version: &str) -> Result<Lines, WatchError> {
        let lines = self.open(WatchStart::After(resource_version)).await?;
        if self.is_stale() {
            return Err(WatchError::Expired);
        }
        Ok(lines)
    }

    /// Returns how long the watch may stay silent before the kind is relisted.
    fn until_relist(&self) -> Duration {
        let age = self.health.age().unwrap_or(Duration::MAX);
        self.refresh_age.saturating_sub(age)
    }

    fn is_relist_due(&self) -> bool {
        self.until_relist().is_zero()
    }

    fn is_stale(&self) -> bool {
        let age = self.health.age();
        age.is_none_or(|age| age > self.shared.staleness)
    }

    async fn send(&self, change: Change) -> Result<(), StepError> {
        let sent = self.shared.changes.send(change).await;
        sent.map_err(|_| StepError::WriterStopped)
    }

    /// Lists the kind, and opens a watch at the `resourceVersion` of the list.
    async fn list(&mut self) -> Result<Lines, StepError> {
        let lists = Arc::clone(&self.shared.list_permits);
        let permit = self.wait_for_turn(&lists).await;
        if self.supports_streaming {
            match self.list_as_stream().await {
                Err(StepError::Watch(cause)) => {
                    let resource = self.served().resource();
                    tracing::debug!(resource, error = %cause, "streaming list of resource failed, falling back to a paged list");
                    self.supports_streaming = !is_streaming_unsupported(&cause);
                    if let WatchError::Rejected(status) = &cause {
                        sleep(retry_after(status)).await;
                    }
                }
                other => return other,
            }
        }
        let mut list = empty_cluster(self.shared.recording);
        let client = &self.shared.client;
        let served = self.served();
        let resource_version = requests::list(client, served, |object| list.put(object)).await?;
        drop(permit);
        self.finish_list(list, resource_version.clone()).await?;
        Ok(self.open(WatchStart::After(&resource_version)).await?)
    }

    /// Lists the kind through the initial events of a watch.
    async fn list_as_stream(&mut self) -> Result<Lines, StepError> {
        let mut lines = self.open(WatchStart::InitialEvents).await?;
        let mut list = empty_cluster(self.shared.recording);
        let mut decoder = ListDecoder::default();
        loop {
            let silence = MAX_SILENCE.random();
            let next = timeout(silence, lines.next()).await;
            let Some(line) = next.unwrap_or(Err(WatchError::Timeout(silence)))? else {
                let reason = "watch ended before the initial list was complete".to_owned();
                return Err(WatchError::Transport(reason).into());
            };
            match decoder.event(line, self.served())? {
                Event::Applied(object, _) => {
                    list.put_borrowed(&object);
                    decoder.recycle(object);
                }
                Event::Deleted(reference, _) => list.remove(&reference),
                Event::Bookmark(_, false) => {}
                Event::Bookmark(resource_version, true) => {
                    self.finish_list(list, resource_version).await?;
                    return Ok(lines);
                }
                Event::Error(status) => return Err(status.into()),
            }
        }
    }

    async fn finish_list(
        &mut self,
        list: ClusterCache,
        resource_version: String,
    ) -> Result<(), StepError> {
        self.send(Change::Listed(Arc::clone(&self.health), list)).await?;
        self.resource_version = Some(resource_version);
        self.unlistable = false;
        self.health.touch();
        Ok(())
    }

    /// Returns the next event, or `None` if the API server ended the watch.
    async fn next(&self, lines: &mut Lines) -> Result<Option<Event>, WatchError> {
        let line = lines.next().await?;
        let event = line.map(|line| decode::event(line, self.served()));
        Ok(event.transpose()?)
    }

    async fn forward_events(&mut self, mut lines: Lines) -> Result<(), StepError> {
        // Silence ends the watch without an error; the next step relists.
        while let Ok(next) = timeout(self.until_relist(), self.next(&mut lines)).await
            && let Some(event) = next?
        {
            let health = Arc::clone(&self.health);
            let resource_version = match event {
                Event::Applied(object, resource_version) => {
                    self.send(Change::Put(health, object)).await?;
                    resource_version
                }
                Event::Deleted(reference, resource_version) => {
                    self.send(Change::Removed(health, reference)).await?;
                    resource_version
                }
                Event::Bookmark(resource_version, _) => resource_version,
                Event::Error(status) => return Err(status.into()),
            };
            self.resource_version = Some(resource_version);
            self.early_ends = 0;
            self.health.touch();
        }
        Ok(())
    }

    /// Records that the watch is connected, and clears any unlistable mark.
    async fn on_connected(&mut self) -> Result<(), StepError> {
        self.rejected_since = None;
        self.backoff.on_response();
        if std::mem::take(&mut self.unlistable) {
            self.send(Change::Unlistable(Arc::clone(&self.health), None)).await?;
        }
        self.health.mark_watching();
        Ok(())
    }

    /// Updates the state of the watch after an error.
    async fn on_error(&mut self, error: &WatchError) -> Result<(), StepError> {
        match error {
            WatchError::Expired => {
                self.resource_version = None;
                self.backoff.on_response();
            }
            WatchError::Rejected(status) => self.on_rejection(status).await?,
            WatchError::Transport(_) | WatchError::Timeout(_) => {
                self.on_disconnect(&error.to_string());
            }
            WatchError::Decode(reason) => {
                // Resuming at the same resourceVersion would return the same invalid event while
                // the watch looks healthy, so relist.
                self.resource_version = None;
                self.on_disconnect(reason);
            }
        }
        Ok(())
    }

    /// Records a disconnect. It is serious if there is no `resourceVersion` to resume from, or if
    /// the cache is stale.
    fn on_disconnect(&self, reason: &str) {
        let serious = self.resource_version.is_none() || self.is_stale();
        self.health.mark_lost(reason, serious);
    }

    async fn on_rejection(&mut self, status: &Status) -> Result<(), StepError> {
        let Status { code, message, .. } = status;
        let resource = self.served().resource();
        if (400..500).contains(code) && ![401, 403, 429].contains(code) {
            self.resource_version = None;
        }
        if *code == 404 {
            self.shared.rediscover.notify_one();
        }
        let since = *self.rejected_since.get_or_insert_with(Instant::now);
        let is_persistent = since.elapsed() >= UNLISTABLE_AFTER;
        // An API server that has just started has not loaded RBAC yet, and forbids requests that it
        // allowed before.
        if *code == 403 && (is_persistent || self.health.age().is_none()) {
            self.resource_version = None;
            let reason = format!(
                "firebreak is forbidden to list {resource}: grant the RBAC verbs list and watch"
            );
            self.mark_unlistable(reason).await?;
        } else if is_persistent && self.shared.registry.any_active(MAX_SILENCE.max) {
            // Other watches work, so only this kind is failing. An API server outage would make all
            // of them stale.
            self.mark_unlistable(format!("{resource} cannot be listed: {code}: {message}")).await?;
        } else {
            self.on_disconnect(&format!("{code}: {message}"));
        }
        sleep(retry_after(status)).await;
        Ok(())
    }

    async fn mark_unlistable(&mut self, reason: String) -> Result<(), StepError> {
        self.health.mark_unlistable(&reason);
        if std::mem::replace(&mut self.unlistable, true) {
            return Ok(());
        }
        self.send(Change::Unlistable(Arc::clone(&self.health), Some(reason))).await
    }
}

/// Whether the error means that the API server does not support streaming lists.
fn is_streaming_unsupported(error: &WatchError) -> bool {
    match error {
        WatchError::Rejected(status) => {
            (400..500).contains(&status.code) && ![401, 403, 404, 429].contains(&status.code)
        }
        // An API server that predates streaming lists ignores the parameter, and never ends the
        // initial events.
        WatchError::Timeout(_) => true,
        WatchError::Expired | WatchError::Transport(_) | WatchError::Decode(_) => false,
    }
}
