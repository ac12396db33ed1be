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
mod wire;
mod once;
mod health;
mod timing;
mod list_watch;
mod cache;
mod kinds;

pub use cache::policies;
pub use health::{Health, State};
pub use once::{Seen, read};
pub use served::Served;

use std::sync::Arc;
use std::time::Duration;

use anyhow::anyhow;
use arc_swap::ArcSwap;
use jiff::Timestamp;
use kube::Client;
use tokio::sync::{Notify, Semaphore, mpsc, watch};

use super::backup_cache::Beside;
use super::view::{Outlook, View};
use crate::fault::Accounts;
use crate::inventory::Inventory;
use crate::object::Object;
use crate::policy::PolicySet;
use cache::{Desk, Keeper};
use health::Signs;
use kinds::Kinds;
use list_watch::Shared;

/// Default maximum age of the cache.
pub const STALENESS: Duration = Duration::from_mins(2);

/// Maximum number of kinds that are listed concurrently.
const LISTS: usize = 4;
/// Maximum number of watches that are opened concurrently. The API server limits concurrent
/// requests from ServiceAccounts, and just after its start it takes seconds to open each watch.
/// Opening all at once would starve the requests for ledgers.
const OPENINGS: usize = 4;
/// Capacity of the channel to the cache writer.
const WAITING: usize = 256;

const NOT_YET: &str = "the cluster has not been listed yet";

/// Cache of the cluster, updated by watches.
pub struct Watch {
    signs: Arc<Signs>,
    view: Arc<ArcSwap<View>>,
    beside: Arc<ArcSwap<Beside>>,
    whole: Arc<ArcSwap<Vec<Arc<Object>>>>,
    settings: Settings,
}

/// Settings of the watches.
#[derive(Debug, Clone)]
pub struct Settings {
    /// Maximum age of the cache.
    pub staleness: Duration,
    /// Configured ServiceAccounts of chaos tools and database operators.
    pub accounts: Accounts,
    /// Whether to retain trimmed objects, so that reviews can be recorded.
    pub recording: bool,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            staleness: STALENESS,
            accounts: Accounts::default(),
            recording: false,
        }
    }
}

impl Watch {
    /// Returns the cache and the future that updates it. The future completes only on a fatal
    /// error, and never writes to the API server.
    pub fn new(
        client: Client,
        settings: Settings,
    ) -> (
        Arc<Self>,
        impl Future<Output = anyhow::Error> + Send + use<>,
    ) {
        let watch = Arc::new(Self {
            signs: Arc::new(Signs::new()),
            view: Arc::new(ArcSwap::from_pointee(unavailable(NOT_YET, &settings))),
            beside: Arc::new(ArcSwap::from_pointee(Beside::unknown(NOT_YET))),
            whole: Arc::default(),
            settings,
        });
        let working = Arc::clone(&watch);
        (watch, async move { working.work(client).await })
    }

    async fn work(&self, client: Client) -> anyhow::Error {
        let (sender, changes) = mpsc::channel(WAITING);
        let rediscover = Arc::new(Notify::new());
        let shared = Shared {
            client,
            keeper: sender,
            lists: Arc::new(Semaphore::new(LISTS)),
            openings: Arc::new(Semaphore::new(OPENINGS)),
            staleness: self.settings.staleness,
            lasting: timing::lasting(self.settings.staleness),
            rediscover: Arc::clone(&rediscover),
            back: watch::Sender::new(()),
            signs: Arc::clone(&self.signs),
            recording: self.settings.recording,
        };
        let desk = Desk {
            signs: Arc::clone(&self.signs),
            view: Arc::clone(&self.view),
            beside: Arc::clone(&self.beside),
            whole: Arc::clone(&self.whole),
            rediscover,
            accounts: self.settings.accounts.clone(),
            recording: self.settings.recording,
        };
        let keeper = Keeper::new(changes, desk);
        let kinds = Kinds::new(shared, Arc::clone(&self.signs));
        let ended = tokio::select! {
            ended = keeper.run() => ended,
            ended = kinds.run() => ended,
        };
        let unwatched = "the cluster watches have stopped";
        let view = unavailable(unwatched, &self.settings);
        self.view.store(Arc::new(view));
        self.beside.store(Arc::new(Beside::unknown(unwatched)));
        let why = ended.err();
        why.unwrap_or_else(|| anyhow!("all watches have ended"))
    }

    /// Returns the reason why the cache is not ready for verdicts, if any.
    #[must_use]
    pub fn unready(&self) -> Option<String> {
        let Some(waiting) = self.signs.unsettled() else {
            return Some(NOT_YET.to_owned());
        };
        if !waiting.is_empty() {
            return Some(format!(
                "waiting for the initial list of {}",
                waiting.join(", ")
            ));
        }
        let stale = self.signs.stale(self.settings.staleness);
        let unavailable = || {
            let view = self.view.load();
            view.inventory.unavailable().map(str::to_owned)
        };
        stale.or_else(unavailable)
    }

    /// Returns the age of the stalest watch.
    #[must_use]
    pub fn staleness(&self) -> Option<Duration> {
        self.signs.oldest(|_| ()).map(|(age, ())| age)
    }

    /// Returns the status of each watch.
    #[must_use]
    pub fn health(&self) -> Vec<Health> {
        let signs = self.signs.all();
        signs.iter().map(|sign| sign.health()).collect()
    }
}

impl Outlook for Watch {
    /// Ignores the timestamp, because staleness is measured with a monotonic clock.
    fn view(&self, _: Timestamp) -> View {
        let view = self.view.load();
        let bound = self.settings.staleness;
        let Some(why) = self.signs.stale(bound) else {
            return View::clone(&view);
        };
        let excerpts = view.inventory.excerpts().cloned();
        View {
            inventory: Arc::new(Inventory::unlisted(why).made_of(excerpts)),
            policies: if self.signs.may_hide_policies(bound) {
                Arc::new(view.policies.outdated())
            } else {
                Arc::clone(&view.policies)
            },
        }
    }

    fn beside(&self) -> Arc<Beside> {
        match self.signs.stale(self.settings.staleness) {
            None => self.beside.load_full(),
            Some(why) => Arc::new(Beside::unknown(&why)),
        }
    }

    fn whole(&self) -> Arc<Vec<Arc<Object>>> {
        self.whole.load_full()
    }
}

/// Returns a view in which both the inventory and the policies are unavailable.
fn unavailable(why: &str, settings: &Settings) -> View {
    let policies = PolicySet::unknown(why);
    View {
        inventory: Arc::new(Inventory::unlisted(why)),
        policies: Arc::new(policies.with_accounts(settings.accounts.clone())),
    }
}
