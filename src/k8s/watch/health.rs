//! State and staleness of each watch.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;

use arc_swap::ArcSwap;
use tokio::time::Instant;

use super::served::Served;
use crate::policy::spec::GROUP;

/// State of a watch.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum State {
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
pub struct Health {
    /// API group, empty for the core group.
    pub group: String,
    /// Kind.
    pub kind: String,
    /// Number of cached objects.
    pub objects: usize,
    /// Time since the last list, event or bookmark. `None` before the first.
    pub seen: Option<Duration>,
    /// State of the watch.
    pub state: State,
}

/// State and last activity of one watch. Ages are measured with a monotonic clock.
#[derive(Debug)]
pub(super) struct Sign {
    pub(super) served: Served,
    epoch: Instant,
    /// Time of the last activity, in milliseconds since `epoch`, plus one. Zero before the first.
    seen: AtomicU64,
    /// Number of cached objects.
    pub(super) objects: AtomicUsize,
    state: ArcSwap<State>,
    /// Whether the cache has the initial list, or has marked the kind as unlistable.
    settled: AtomicBool,
    established: AtomicBool,
    /// Whether a warning about the current outage has been logged.
    warned: AtomicBool,
}

impl Sign {
    pub(super) fn new(served: Served) -> Arc<Self> {
        Arc::new(Self {
            served,
            epoch: Instant::now(),
            seen: AtomicU64::new(0),
            objects: AtomicUsize::new(0),
            state: ArcSwap::from_pointee(State::Listing),
            settled: AtomicBool::new(false),
            established: AtomicBool::new(false),
            warned: AtomicBool::new(false),
        })
    }

    /// Records activity.
    pub(super) fn alive(&self) {
        let now = u64::try_from(self.epoch.elapsed().as_millis()).unwrap_or(u64::MAX);
        self.seen.store(now.saturating_add(1), Ordering::Relaxed);
    }

    /// Returns the time since the last activity.
    pub(super) fn age(&self) -> Option<Duration> {
        let seen = self.seen.load(Ordering::Relaxed).checked_sub(1)?;
        Some(
            self.epoch
                .elapsed()
                .saturating_sub(Duration::from_millis(seen)),
        )
    }

    /// Records that the cache has the initial list, or has marked the kind as unlistable.
    pub(super) fn settle(&self) {
        self.settled.store(true, Ordering::Release);
    }

    pub(super) fn is_settled(&self) -> bool {
        self.settled.load(Ordering::Acquire)
    }

    fn is_watching(&self) -> bool {
        matches!(**self.state.load(), State::Watching)
    }

    /// Whether the kind cannot be listed, in which case its age is meaningless.
    pub(super) fn is_unlisted(&self) -> bool {
        matches!(**self.state.load(), State::Unlisted(_))
    }

    pub(super) fn health(&self) -> Health {
        Health {
            group: self.served.group.clone(),
            kind: self.served.kind.clone(),
            objects: self.objects.load(Ordering::Relaxed),
            seen: self.age(),
            state: State::clone(&self.state.load()),
        }
    }

    /// Records that the watch is connected.
    pub(super) fn watching(&self) {
        self.state.store(Arc::new(State::Watching));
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
    pub(super) fn lost(&self, why: &str, grave: bool) {
        if self.is_unlisted() {
            return;
        }
        self.state.store(Arc::new(State::Lost(why.to_owned())));
        let resource = self.served.resource();
        if !grave {
            tracing::debug!(resource, why, "resource watch ended");
        } else if !self.warned.swap(true, Ordering::Relaxed) {
            tracing::warn!(resource, why, "failed to watch resource");
        }
    }

    /// Records that the kind cannot be listed.
    pub(super) fn unlisted(&self, why: &str) {
        self.warned.store(true, Ordering::Relaxed);
        let before = self.state.swap(Arc::new(State::Unlisted(why.to_owned())));
        if !matches!(*before, State::Unlisted(_)) {
            tracing::warn!(
                resource = self.served.resource(),
                why,
                "cannot list or watch resource"
            );
        }
    }
}

/// Health of all watches and of the cache writer.
#[derive(Debug)]
pub(super) struct Signs {
    kinds: ArcSwap<Vec<Arc<Sign>>>,
    /// Heartbeat of the cache writer.
    pub(super) keeper: Arc<Sign>,
    discovered: AtomicBool,
}

impl Signs {
    pub(super) fn new() -> Self {
        Self {
            kinds: ArcSwap::default(),
            keeper: Sign::new(Served::named("", "", "Inventory", "the inventory")),
            discovered: AtomicBool::new(false),
        }
    }

    /// Returns the health of each watch.
    pub(super) fn all(&self) -> Arc<Vec<Arc<Sign>>> {
        self.kinds.load_full()
    }

    /// Replaces the set of watches after API discovery.
    pub(super) fn set(&self, kinds: Vec<Arc<Sign>>) {
        self.kinds.store(Arc::new(kinds));
        self.discovered.store(true, Ordering::Release);
    }

    /// Describes the stalest watch if its age exceeds `limit`.
    pub(super) fn stale(&self, bound: Duration) -> Option<String> {
        let (age, of) = self.oldest(|sign| sign.served.resource())?;
        (age > bound).then(|| {
            let (age, bound) = (phrase(age), phrase(bound));
            format!("cache of {of} is stale: last synced {age} ago, limit is {bound}")
        })
    }

    /// Whether a new policy may have been missed: a watch of firebreak's kinds, the CRD watch or
    /// the cache writer has been inactive for longer than `limit`.
    pub(super) fn may_hide_policies(&self, bound: Duration) -> bool {
        let kinds = self.kinds.load();
        let tells = |sign: &&Arc<Sign>| sign.served.group == GROUP || sign.served.names_only;
        let signs = kinds.iter().filter(tells).chain([&self.keeper]);
        let mut heeded = signs.filter(|sign| !sign.is_unlisted());
        heeded.any(|sign| sign.age().is_some_and(|age| age > bound))
    }

    /// Returns the age of the stalest watch, and the result of `describe` for it.
    pub(super) fn oldest<T>(&self, tell: impl FnOnce(&Sign) -> T) -> Option<(Duration, T)> {
        let kinds = self.kinds.load();
        let signs = kinds.iter().chain([&self.keeper]);
        let heeded = signs.filter(|sign| !sign.is_unlisted());
        let aged = heeded.filter_map(|sign| Some((sign.age()?, sign)));
        let (age, sign) = aged.max_by_key(|(age, _)| *age)?;
        Some((age, tell(sign)))
    }

    /// Whether the API server is reachable: some watch is connected and was active within
    /// `max_age`.
    pub(super) fn any_alive(&self, lately: Duration) -> bool {
        let kinds = self.kinds.load();
        let mut watching = kinds.iter().filter(|sign| sign.is_watching());
        watching.any(|sign| sign.age().is_some_and(|age| age < lately))
    }

    /// Returns the resources that await their initial list, or `None` before the first discovery.
    pub(super) fn unsettled(&self) -> Option<Vec<String>> {
        let discovered = self.discovered.load(Ordering::Acquire);
        let kinds = self.kinds.load();
        let waiting = kinds.iter().filter(|sign| !sign.is_settled());
        discovered.then(|| waiting.map(|sign| sign.served.resource()).collect())
    }
}

/// Formats a duration in whole seconds, such as `3m12s`.
fn phrase(time: Duration) -> String {
    crate::calendar::duration::format_duration(Duration::from_secs(time.as_secs()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn the_oldest_sign_of_life_is_told() {
        let signs = Signs::new();
        let old = Sign::new(Served::named(
            "policy",
            "v1",
            "PodDisruptionBudget",
            "poddisruptionbudgets",
        ));
        let new = Sign::new(Served::named("", "v1", "Pod", "pods"));
        let bound = Duration::from_mins(2);
        signs.set(vec![Arc::clone(&old), Arc::clone(&new)]);
        assert_eq!(signs.stale(bound), None);
        old.alive();
        tokio::time::advance(Duration::from_secs(192)).await;
        new.alive();
        let told =
            "cache of poddisruptionbudgets.policy is stale: last synced 3m12s ago, limit is 2m";
        assert_eq!(signs.stale(bound).as_deref(), Some(told));
        old.unlisted("forbidden");
        assert_eq!(signs.stale(bound), None);
    }

    #[tokio::test(start_paused = true)]
    async fn policies_are_as_they_were_seen_while_their_own_watch_is_heard_of() {
        let signs = Signs::new();
        let pods = Sign::new(Served::named("", "v1", "Pod", "pods"));
        let policies = Sign::new(Served::named(GROUP, "v1", "BlastRadiusPolicy", "policies"));
        signs.set(vec![Arc::clone(&pods), Arc::clone(&policies)]);
        let (bound, longer) = (Duration::from_mins(2), Duration::from_mins(3));
        pods.alive();
        tokio::time::advance(longer).await;
        policies.alive();
        assert!(signs.stale(bound).is_some());
        assert!(!signs.may_hide_policies(bound));
        tokio::time::advance(longer).await;
        assert!(signs.may_hide_policies(bound));
    }
}
