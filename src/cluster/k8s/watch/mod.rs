//! Watches every kind that a verdict depends on, and maintains a view of the cluster.
//!
//! One task per kind lists and watches it (`list_watch`) and sends changes to the cache writer
//! (`cache`), which alone owns the cluster state and publishes views. API discovery determines the
//! kinds to watch (`kinds`, `discover`). Callers that need the state only once use plain lists
//! (`list_once`).

mod backoff;
mod decode;
mod discover;
mod served;
mod overwrite;
mod requests;
mod list_once;
mod health;
mod timing;
mod list_watch;
mod addresses;
mod subscriptions;
mod cache;
mod kinds;
mod mirror;
mod namespaced;

pub(crate) use addresses::{AddressBook, Addresses, METRICS_LABEL};
pub use cache::policies;
pub use health::{WatchState, WatchStatus};
pub(crate) use list_once::ListedKind;
pub use list_once::read;
pub(crate) use mirror::{Mirror, Objects};
pub(crate) use namespaced::{TEAM_RESOURCES, namespaced_client};
pub use served::ServedKind;
pub(crate) use subscriptions::ObjectEvent;

use crate::cluster::k8s::changes::Changes;
use std::sync::Arc;
use std::time::Duration;

use anyhow::anyhow;
use arc_swap::ArcSwap;
use jiff::Timestamp;
use kube::Client;
use tokio::sync::{Notify, Semaphore, mpsc, watch};

use super::backup_cache::BackupCache;
use super::view::ViewSource;
use crate::admit::view::View;
use crate::base::object::{Object, ObjectRef};
use crate::chaos::Accounts;
use crate::guard::policy::PolicySet;
use crate::model::inventory::Inventory;
use cache::{CacheWriter, WriterContext};
use health::HealthRegistry;
use kinds::WatchManager;
use list_watch::WatchContext;
use subscriptions::Subscriptions;

/// Default maximum age of the cache.
pub(crate) const DEFAULT_STALENESS: Duration = Duration::from_mins(2);

/// Maximum number of kinds that are listed concurrently.
const MAX_CONCURRENT_LISTS: usize = 4;
/// Maximum number of watches that are opened concurrently. The API server limits concurrent
/// requests from ServiceAccounts, and just after its start it takes seconds to open each watch.
/// Opening all at once would starve the requests for ledgers.
const MAX_CONCURRENT_OPENS: usize = 4;
/// Capacity of the channel to the cache writer.
const CHANNEL_CAPACITY: usize = 256;

const NOT_LISTED_YET: &str = "the cluster has not been listed yet";

/// Cache of the cluster, updated by watches.
pub struct Watch {
    registry: Arc<HealthRegistry>,
    view: Arc<ArcSwap<View>>,
    backups: Arc<ArcSwap<BackupCache>>,
    full_objects: Arc<ArcSwap<Vec<Arc<Object>>>>,
    addresses: Arc<AddressBook>,
    subscriptions: Arc<Subscriptions>,
    /// Announces each new view.
    published: watch::Sender<()>,
    settings: WatchSettings,
}

/// Settings of the watches.
#[derive(Debug, Clone)]
pub struct WatchSettings {
    /// Maximum age of the cache.
    pub staleness: Duration,
    /// Configured ServiceAccounts of chaos tools and database operators.
    pub accounts: Accounts,
    /// Whether to retain trimmed objects, so that reviews can be recorded.
    pub recording: bool,
}

impl Default for WatchSettings {
    fn default() -> Self {
        Self { staleness: DEFAULT_STALENESS, accounts: Accounts::default(), recording: false }
    }
}

impl Watch {
    /// Returns the cache and the future that updates it. The future completes only on a fatal
    /// error, and never writes to the API server.
    pub fn new(
        client: Client,
        settings: WatchSettings,
    ) -> (Arc<Self>, impl Future<Output = anyhow::Error> + Send + use<>) {
        Self::start(client, settings, false)
    }

    /// Like [`Self::new`], for inventories that are also judged by policies other than the cluster's.
    pub(crate) fn for_previews(
        client: Client,
    ) -> (Arc<Self>, impl Future<Output = anyhow::Error> + Send + use<>) {
        Self::start(client, WatchSettings::default(), true)
    }

    fn start(
        client: Client,
        settings: WatchSettings,
        previews_policies: bool,
    ) -> (Arc<Self>, impl Future<Output = anyhow::Error> + Send + use<>) {
        let watch = Arc::new(Self {
            registry: Arc::new(HealthRegistry::new()),
            view: Arc::new(ArcSwap::from_pointee(unavailable(NOT_LISTED_YET, &settings))),
            backups: Arc::new(ArcSwap::from_pointee(BackupCache::unknown(NOT_LISTED_YET))),
            full_objects: Arc::default(),
            addresses: Arc::new(AddressBook::new(settings.staleness)),
            subscriptions: Arc::default(),
            published: watch::Sender::new(()),
            settings,
        });
        let running = Arc::clone(&watch);
        (watch, async move { running.run(client, previews_policies).await })
    }

    async fn run(&self, client: Client, previews_policies: bool) -> anyhow::Error {
        let (sender, changes) = mpsc::channel(CHANNEL_CAPACITY);
        let rediscover = Arc::new(Notify::new());
        let shared = WatchContext {
            client,
            changes: sender,
            list_permits: Arc::new(Semaphore::new(MAX_CONCURRENT_LISTS)),
            open_permits: Arc::new(Semaphore::new(MAX_CONCURRENT_OPENS)),
            staleness: self.settings.staleness,
            watch_timeout: timing::watch_timeout(self.settings.staleness),
            rediscover: Arc::clone(&rediscover),
            recovered: watch::Sender::new(()),
            registry: Arc::clone(&self.registry),
            recording: self.settings.recording,
        };
        let context = WriterContext {
            health_registry: Arc::clone(&self.registry),
            view: Arc::clone(&self.view),
            backups: Arc::clone(&self.backups),
            full_objects: Arc::clone(&self.full_objects),
            addresses: Arc::clone(&self.addresses),
            subscriptions: Arc::clone(&self.subscriptions),
            published: self.published.clone(),
            rediscover,
            accounts: self.settings.accounts.clone(),
            previews_policies,
            recording_enabled: self.settings.recording,
        };
        let writer = CacheWriter::new(changes, context);
        let kinds = WatchManager::new(shared, Arc::clone(&self.registry));
        let ended = tokio::select! {
            ended = writer.run() => ended,
            ended = kinds.run() => ended,
        };
        let stopped = "the cluster watches have stopped";
        let view = unavailable(stopped, &self.settings);
        self.view.store(Arc::new(view));
        self.backups.store(Arc::new(BackupCache::unknown(stopped)));
        let error = ended.err();
        error.unwrap_or_else(|| anyhow!("all watches have ended"))
    }

    /// Returns the reason why the cache is not ready for verdicts, if any.
    #[must_use]
    pub fn not_ready_reason(&self) -> Option<String> {
        let Some(waiting) = self.registry.unsynced() else {
            return Some(NOT_LISTED_YET.to_owned());
        };
        if !waiting.is_empty() {
            return Some(format!("waiting for the initial list of {}", waiting.join(", ")));
        }
        let stale = self.registry.stale(self.settings.staleness);
        let unavailable = || {
            let view = self.view.load();
            view.inventory.unavailable().map(str::to_owned)
        };
        stale.or_else(unavailable)
    }

    /// Whether the first list of every kind has ended.
    pub(crate) fn is_synced(&self) -> bool {
        self.registry.unsynced().is_some_and(|it| it.is_empty())
            && self.view.load().inventory.unavailable() != Some(NOT_LISTED_YET)
    }

    /// Returns the age of the stalest watch.
    #[must_use]
    pub(crate) fn staleness(&self) -> Option<Duration> {
        self.registry.oldest(|_| ()).map(|(age, ())| age)
    }

    pub(crate) fn addresses(&self) -> Arc<AddressBook> {
        Arc::clone(&self.addresses)
    }

    /// Whether a watch reports the changes of this object's kind.
    pub(crate) fn covers(&self, object: &ObjectRef) -> bool {
        self.registry.all().iter().any(|health| {
            let served = &health.served;
            served.kind == object.kind && served.group == object.group && !health.is_unlistable()
        })
    }

    /// Returns what the watches see of these objects from now on.
    pub(crate) fn subscribe(
        &self,
        objects: Vec<ObjectRef>,
    ) -> mpsc::UnboundedReceiver<ObjectEvent> {
        self.subscriptions.add(objects)
    }

    /// Returns the status of each watch.
    #[must_use]
    pub fn health(&self) -> Vec<WatchStatus> {
        let watches = self.registry.all();
        watches.iter().map(|health| health.status()).collect()
    }
}

impl ViewSource for Watch {
    /// Ignores the timestamp, because staleness is measured with a monotonic clock.
    fn view(&self, _: Timestamp) -> View {
        let view = self.view.load();
        let limit = self.settings.staleness;
        let Some(reason) = self.registry.stale(limit) else {
            return View::clone(&view);
        };
        let trimmed = view.inventory.trimmed_objects().cloned();
        let unavailable = Inventory::new_unavailable(reason)
            .with_trimmed_objects(trimmed)
            .with_last_known(Arc::clone(&view.inventory), self.staleness().unwrap_or(limit));
        View {
            inventory: Arc::new(unavailable.with_stops(view.inventory.stops().to_vec())),
            policies: if self.registry.policies_may_be_stale(limit) {
                Arc::new(view.policies.outdated())
            } else {
                Arc::clone(&view.policies)
            },
        }
    }

    fn beside(&self) -> Arc<BackupCache> {
        match self.registry.stale(self.settings.staleness) {
            None => self.backups.load_full(),
            Some(reason) => Arc::new(BackupCache::unknown(&reason)),
        }
    }

    fn whole(&self) -> Arc<Vec<Arc<Object>>> {
        self.full_objects.load_full()
    }

    fn changes(&self) -> Changes {
        Changes::of(&self.published)
    }
}

/// Returns a view in which both the inventory and the policies are unavailable.
fn unavailable(reason: &str, settings: &WatchSettings) -> View {
    let policies = PolicySet::unknown(reason);
    View {
        inventory: Arc::new(Inventory::new_unavailable(reason)),
        policies: Arc::new(policies.with_accounts(settings.accounts.clone())),
    }
}

#[cfg(test)]
mod equivalence;
