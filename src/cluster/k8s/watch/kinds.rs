//! Starts a watch for every served kind, and stops it when the kind is no longer served.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use anyhow::bail;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, timeout_at};

use super::backoff::{self, DurationRange};
use super::discover::{self, Discovery, GroupVersions, WantedKinds};
use super::health::{HealthRegistry, WatchHealth};
use super::list_watch::{Change, ListWatch, WatchContext};
use super::requests::WatchError;
use super::served::ServedKind;
use crate::api::policy::{GROUP, VERSION};

/// Range of the interval between two runs of API discovery.
const DISCOVERY_INTERVAL: DurationRange =
    DurationRange { min: Duration::from_mins(3), max: Duration::from_mins(5) };
/// Delays at which discovery is repeated after a CRD changes. Each API server updates its discovery
/// data independently, a little after the change.
const REDISCOVERY_DELAYS: [Duration; 3] =
    [Duration::from_secs(1), Duration::from_secs(5), Duration::from_secs(20)];

/// Runs API discovery and manages the watch tasks.
pub(super) struct WatchManager {
    shared: WatchContext,
    registry: Arc<HealthRegistry>,
    running: BTreeMap<ServedKind, WatchTask>,
    /// Whether the last discovery failed.
    discovery_failed: bool,
}

struct WatchTask {
    health: Arc<WatchHealth>,
    /// `None` for a kind that cannot be watched.
    handle: Option<JoinHandle<()>>,
}

impl Drop for WatchTask {
    fn drop(&mut self) {
        if let Some(task) = &self.handle {
            task.abort();
        }
    }
}

impl WatchManager {
    pub(super) fn new(shared: WatchContext, registry: Arc<HealthRegistry>) -> Self {
        Self { shared, registry, running: BTreeMap::new(), discovery_failed: false }
    }

    /// Repeats discovery and updates the watches, until a fatal error.
    pub(super) async fn run(mut self) -> anyhow::Result<()> {
        let mut failures = 0;
        let mut rediscoveries = Vec::new();
        loop {
            let known = self.watched_group_versions();
            let wanted = self.registry.wanted.load_full();
            let discovery = discover::discover(&self.shared.client, &known, &wanted).await;
            self.log_discovery(&discovery);
            failures = match discovery {
                Ok(discovery) => {
                    // Retry soon: an incomplete discovery can by itself cause chaos to be denied.
                    let is_complete = discovery.failed_groups.is_empty();
                    self.sync_watches(discovery).await?;
                    if is_complete { 0 } else { failures + 1 }
                }
                Err(_) => failures + 1,
            };
            let pause = match failures {
                0 => DISCOVERY_INTERVAL.random(),
                _ => backoff::after(failures),
            };
            self.wait_for_discovery(Instant::now() + pause, &mut rediscoveries).await?;
        }
    }

    /// Returns the group versions that are watched. The group of policies is included from the
    /// start, because without policies everything is allowed.
    fn watched_group_versions(&self) -> GroupVersions {
        let defined = self.running.keys().filter(|it| !it.names_only);
        let watched = defined.map(|it| (it.group.clone(), it.version.clone()));
        let policies = (GROUP.to_owned(), VERSION.to_owned());
        // The core group never comes or goes, and a group whose discovery failed has no known
        // version.
        let is_named =
            |(group, version): &(String, String)| !group.is_empty() && !version.is_empty();
        watched.chain([policies]).filter(is_named).collect()
    }

    /// Waits until the next discovery is due, or a CRD changes.
    async fn wait_for_discovery(
        &self,
        until: Instant,
        rediscoveries: &mut Vec<Instant>,
    ) -> anyhow::Result<()> {
        let wake =
            rediscoveries.last().copied().map_or(until, |rediscovery| rediscovery.min(until));
        let changed = self.shared.rediscover.notified();
        if timeout_at(wake, changed).await.is_ok() {
            let now = Instant::now();
            *rediscoveries =
                REDISCOVERY_DELAYS.iter().rev().map(|rediscovery| now + *rediscovery).collect();
            sleep(REDISCOVERY_DELAYS[0]).await;
        }
        let now = Instant::now();
        rediscoveries.retain(|rediscovery| *rediscovery > now);
        for (served, running) in &self.running {
            if running.handle.as_ref().is_some_and(JoinHandle::is_finished) {
                bail!("watch task for {} exited unexpectedly", served.resource());
            }
        }
        Ok(())
    }

    fn log_discovery(&mut self, discovery: &Result<Discovery, WatchError>) {
        match discovery {
            Ok(_) if self.discovery_failed => tracing::info!("API discovery recovered"),
            Err(why) if !self.discovery_failed => tracing::warn!(%why, "API discovery failed"),
            Ok(_) | Err(_) => {}
        }
        self.discovery_failed = discovery.is_err();
    }

    /// Starts and stops watches to match the discovered kinds.
    async fn sync_watches(&mut self, mut discovery: Discovery) -> anyhow::Result<()> {
        for group in std::mem::take(&mut discovery.failed_groups) {
            let assumed = self.assumed_kinds(&group, &discovery.wanted).into_iter();
            // A kind that is watched twice would be removed from the cache when either watch stops.
            let assumed: Vec<ServedKind> = assumed.filter(|it| !discovery.has(it)).collect();
            discovery.kinds.extend(assumed);
        }
        for (group, kind) in &discovery.wanted.of_profiles {
            // The cache writer treats a profile's resource as unknown until it hears about it.
            let absent = ServedKind::named(group, "", kind, kind);
            if !discovery.has(&absent) && self.running.keys().all(|it| !it.is_same_kind(&absent)) {
                self.send(Change::Gone(WatchHealth::new(absent))).await?;
            }
        }
        let gone = |served: &&ServedKind| !discovery.kinds.contains(*served);
        let gone: Vec<ServedKind> = self.running.keys().filter(gone).cloned().collect();
        let ended: Vec<WatchTask> = gone.iter().filter_map(|it| self.running.remove(it)).collect();
        let fresh = discovery.kinds.into_iter();
        let fresh: Vec<ServedKind> = fresh.filter(|it| !self.running.contains_key(it)).collect();
        for running in ended {
            let still_served = fresh.iter().any(|it| it.is_same_kind(&running.health.served));
            self.stop_watch(running, still_served).await?;
        }
        for served in fresh {
            self.start_watch(served).await?;
        }
        let watches = self.running.values().map(|it| Arc::clone(&it.health));
        self.registry.set(watches.collect());
        Ok(())
    }

    /// Returns the kinds to assume for a group whose discovery failed: those that it served before,
    /// and the other wanted kinds of the group, marked as not watchable.
    fn assumed_kinds(&self, group: &str, wanted: &WantedKinds) -> Vec<ServedKind> {
        let before = self.running.keys().filter(|it| it.group == group);
        let before: Vec<ServedKind> = before.cloned().collect();
        let was_served = |kind: &str| before.iter().any(|it| it.kind == kind);
        let undiscovered = wanted.undiscovered(group).filter(|it| !was_served(&it.kind));
        let undiscovered: Vec<ServedKind> = undiscovered.collect();
        before.into_iter().chain(undiscovered).collect()
    }

    async fn start_watch(&mut self, served: ServedKind) -> anyhow::Result<()> {
        let health = WatchHealth::new(served.clone());
        let task = if served.watchable {
            self.send(Change::Appeared(Arc::clone(&health))).await?;
            let task = ListWatch::new(self.shared.clone(), Arc::clone(&health));
            Some(tokio::spawn(task.run()))
        } else {
            let reason = served.unwatchable_reason();
            health.mark_unlistable(&reason);
            self.send(Change::Unlistable(Arc::clone(&health), Some(reason))).await?;
            None
        };
        self.running.insert(served, WatchTask { health, handle: task });
        Ok(())
    }

    /// Stops a watch. If the kind is `still_served` in another form, its objects stay in the cache.
    /// Otherwise it would appear to have no objects until it is relisted.
    async fn stop_watch(&self, mut running: WatchTask, still_served: bool) -> anyhow::Result<()> {
        if let Some(task) = running.handle.take() {
            task.abort();
            // Wait for the task, so that its last changes arrive before `Change::Gone`.
            let _ = task.await;
        }
        if still_served {
            return Ok(());
        }
        tracing::info!(
            resource = running.health.served.resource(),
            "resource is no longer served; watch stopped"
        );
        self.send(Change::Gone(Arc::clone(&running.health))).await
    }

    async fn send(&self, change: Change) -> anyhow::Result<()> {
        if self.shared.changes.send(change).await.is_err() {
            bail!("the cache writer has stopped");
        }
        Ok(())
    }
}
