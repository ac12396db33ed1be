//! State and staleness of each watch.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;

use arc_swap::ArcSwap;
use tokio::time::Instant;

use super::discover::WantedKinds;
use super::served::ServedKind;
use crate::api::policy::GROUP;
use crate::base::calendar::format_measured;

/// State of a watch.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum WatchState {
    /// The initial list is in progress.
    Listing,
    /// The watch is connected.
    Watching,
    /// The watch was disconnected for this reason, and is retrying.
    Lost(String),
    /// The kind cannot be listed for this reason. The list is retried periodically.
    Unlisted(String),
}

/// Reported status of a watch.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WatchStatus {
    /// API group, empty for the core group.
    pub(crate) group: String,
    /// Kind.
    pub kind: String,
    /// Number of cached objects.
    pub objects: usize,
    /// Time since the last list, event or bookmark. `None` before the first.
    pub(crate) seen: Option<Duration>,
    /// State of the watch.
    pub state: WatchState,
}

/// State and last activity of one watch. Ages are measured with a monotonic clock.
#[derive(Debug)]
pub(super) struct WatchHealth {
    pub(super) served: ServedKind,
    epoch: Instant,
    /// Time of the last activity, in milliseconds since `epoch`, plus one. Zero before the first.
    last_activity: AtomicU64,
    /// Number of cached objects.
    pub(super) objects: AtomicUsize,
    state: ArcSwap<WatchState>,
    /// Whether the cache has the initial list, or has marked the kind as unlistable.
    synced: AtomicBool,
    established: AtomicBool,
    /// Whether a warning about the current outage has been logged.
    warned: AtomicBool,
}

impl WatchHealth {
    pub(super) fn new(served: ServedKind) -> Arc<Self> {
        Arc::new(Self {
            served,
            epoch: Instant::now(),
            last_activity: AtomicU64::new(0),
            objects: AtomicUsize::new(0),
            state: ArcSwap::from_pointee(WatchState::Listing),
            synced: AtomicBool::new(false),
            established: AtomicBool::new(false),
            warned: AtomicBool::new(false),
        })
    }

    /// Records activity.
    pub(super) fn touch(&self) {
        let now = u64::try_from(self.epoch.elapsed().as_millis()).unwrap_or(u64::MAX);
        self.last_activity.store(now.saturating_add(1), Ordering::Relaxed);
    }

    /// Returns the time since the last activity.
    pub(super) fn age(&self) -> Option<Duration> {
        self.age_at(Instant::now())
    }

    fn age_at(&self, now: Instant) -> Option<Duration> {
        let last_activity = self.last_activity.load(Ordering::Relaxed).checked_sub(1)?;
        let since_epoch = now.saturating_duration_since(self.epoch);
        Some(since_epoch.saturating_sub(Duration::from_millis(last_activity)))
    }

    /// Records that the cache has the initial list, or has marked the kind as unlistable.
    pub(super) fn mark_synced(&self) {
        self.synced.store(true, Ordering::Release);
    }

    pub(super) fn is_synced(&self) -> bool {
        self.synced.load(Ordering::Acquire)
    }

    fn is_watching(&self) -> bool {
        matches!(**self.state.load(), WatchState::Watching)
    }

    /// Whether the kind cannot be listed, in which case its age is meaningless.
    pub(super) fn is_unlistable(&self) -> bool {
        matches!(**self.state.load(), WatchState::Unlisted(_))
    }

    pub(super) fn status(&self) -> WatchStatus {
        WatchStatus {
            group: self.served.group.clone(),
            kind: self.served.kind.clone(),
            objects: self.objects.load(Ordering::Relaxed),
            seen: self.age(),
            state: WatchState::clone(&self.state.load()),
        }
    }

    /// Records that the watch is connected.
    pub(super) fn mark_watching(&self) {
        self.state.store(Arc::new(WatchState::Watching));
        let resource = self.served.resource();
        let warned = self.warned.swap(false, Ordering::Relaxed);
        if !self.established.swap(true, Ordering::Relaxed) {
            tracing::info!(resource, "resource watch established");
        } else if warned {
            tracing::info!(resource, "resource watch re-established");
        } else {
            tracing::debug!(resource, "resource watch resumed");
        }
    }

    /// Records that the watch is disconnected. Watches end routinely, so a warning is logged only
    /// if `serious` is set.
    pub(super) fn mark_lost(&self, why: &str, serious: bool) {
        if self.is_unlistable() {
            return;
        }
        self.state.store(Arc::new(WatchState::Lost(why.to_owned())));
        let resource = self.served.resource();
        if !serious {
            tracing::debug!(resource, why, "resource watch ended");
        } else if !self.warned.swap(true, Ordering::Relaxed) {
            tracing::warn!(resource, why, "failed to watch resource");
        }
    }

    /// Records that the kind cannot be listed.
    pub(super) fn mark_unlistable(&self, why: &str) {
        self.warned.store(true, Ordering::Relaxed);
        let before = self.state.swap(Arc::new(WatchState::Unlisted(why.to_owned())));
        if !matches!(*before, WatchState::Unlisted(_)) {
            tracing::warn!(resource = self.served.resource(), why, "cannot list or watch resource");
        }
    }
}

/// Health of all watches and of the cache writer.
#[derive(Debug)]
pub(super) struct HealthRegistry {
    kinds: ArcSwap<Vec<Arc<WatchHealth>>>,
    /// Heartbeat of the cache writer.
    pub(super) writer: Arc<WatchHealth>,
    discovered: AtomicBool,
    /// The kinds to discover. The cache writer updates them when profiles change.
    pub(super) wanted: ArcSwap<WantedKinds>,
}

impl HealthRegistry {
    pub(super) fn new() -> Self {
        Self {
            kinds: ArcSwap::default(),
            writer: WatchHealth::new(ServedKind::named("", "", "Inventory", "the inventory")),
            discovered: AtomicBool::new(false),
            wanted: ArcSwap::default(),
        }
    }

    /// Returns the health of each watch.
    pub(super) fn all(&self) -> Arc<Vec<Arc<WatchHealth>>> {
        self.kinds.load_full()
    }

    /// Replaces the set of watches after API discovery.
    pub(super) fn set(&self, kinds: Vec<Arc<WatchHealth>>) {
        self.kinds.store(Arc::new(kinds));
        self.discovered.store(true, Ordering::Release);
    }

    /// Describes the stalest watch if its age exceeds `limit`.
    pub(super) fn stale(&self, limit: Duration) -> Option<String> {
        // Every admission request comes here, so read the clock once, and describe only what is stale.
        let now = Instant::now();
        let kinds = self.kinds.load();
        let watches = kinds.iter().chain([&self.writer]);
        let aged = watches.filter_map(|health| Some((health.age_at(now)?, health)));
        let stale = aged.filter(|(age, health)| *age > limit && !health.is_unlistable());
        let (age, health) = stale.max_by_key(|(age, _)| *age)?;
        let resource = health.served.resource();
        let [age, limit] = [age, limit].map(format_measured);
        Some(format!("cache of {resource} is stale: last synced {age} ago, limit is {limit}"))
    }

    /// Whether a new policy may have been missed: a watch of firebreak's kinds, the CRD watch or
    /// the cache writer has been inactive for longer than `limit`.
    pub(super) fn policies_may_be_stale(&self, limit: Duration) -> bool {
        let kinds = self.kinds.load();
        let affects_policies =
            |health: &&Arc<WatchHealth>| health.served.group == GROUP || health.served.names_only;
        let watches = kinds.iter().filter(affects_policies).chain([&self.writer]);
        let mut relevant = watches.filter(|health| !health.is_unlistable());
        relevant.any(|health| health.age().is_some_and(|age| age > limit))
    }

    /// Returns the age of the stalest watch, and the result of `describe` for it.
    pub(super) fn oldest<T>(
        &self,
        describe: impl FnOnce(&WatchHealth) -> T,
    ) -> Option<(Duration, T)> {
        let kinds = self.kinds.load();
        let watches = kinds.iter().chain([&self.writer]);
        let relevant = watches.filter(|health| !health.is_unlistable());
        let aged = relevant.filter_map(|health| Some((health.age()?, health)));
        let (age, health) = aged.max_by_key(|(age, _)| *age)?;
        Some((age, describe(health)))
    }

    /// Whether the API server is reachable: some watch is connected and was active within
    /// `max_age`.
    pub(super) fn any_active(&self, max_age: Duration) -> bool {
        let kinds = self.kinds.load();
        let mut watching = kinds.iter().filter(|health| health.is_watching());
        watching.any(|health| health.age().is_some_and(|age| age < max_age))
    }

    /// Returns the resources that await their initial list, or `None` before the first discovery.
    pub(super) fn unsynced(&self) -> Option<Vec<String>> {
        let discovered = self.discovered.load(Ordering::Acquire);
        let kinds = self.kinds.load();
        let waiting = kinds.iter().filter(|health| !health.is_synced());
        discovered.then(|| waiting.map(|health| health.served.resource()).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn stalest_watch_is_reported() {
        let registry = HealthRegistry::new();
        let old = WatchHealth::new(ServedKind::named(
            "policy",
            "v1",
            "PodDisruptionBudget",
            "poddisruptionbudgets",
        ));
        let new = WatchHealth::new(ServedKind::named("", "v1", "Pod", "pods"));
        let limit = Duration::from_mins(2);
        registry.set(vec![Arc::clone(&old), Arc::clone(&new)]);
        assert_eq!(registry.stale(limit), None);
        old.touch();
        tokio::time::advance(Duration::from_secs(192)).await;
        new.touch();
        let expected =
            "cache of poddisruptionbudgets.policy is stale: last synced 3m12s ago, limit is 2m";
        assert_eq!(registry.stale(limit).as_deref(), Some(expected));
        old.mark_unlistable("forbidden");
        assert_eq!(registry.stale(limit), None);
    }

    #[tokio::test(start_paused = true)]
    async fn policies_stay_fresh_while_their_own_watch_is_active() {
        let registry = HealthRegistry::new();
        let pods = WatchHealth::new(ServedKind::named("", "v1", "Pod", "pods"));
        let policies =
            WatchHealth::new(ServedKind::named(GROUP, "v1", "BlastRadiusPolicy", "policies"));
        registry.set(vec![Arc::clone(&pods), Arc::clone(&policies)]);
        let limit = Duration::from_mins(2);
        let longer = Duration::from_mins(3);
        pods.touch();
        tokio::time::advance(longer).await;
        policies.touch();
        assert!(registry.stale(limit).is_some());
        assert!(!registry.policies_may_be_stale(limit));
        tokio::time::advance(longer).await;
        assert!(registry.policies_may_be_stale(limit));
    }
}
