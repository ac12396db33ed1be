//! Snapshot of the inputs of a verdict, and the trait that provides it.

use std::sync::Arc;

use jiff::Timestamp;

use super::backup_cache::BackupCache;
use super::changes::Changes;
use crate::inventory::Inventory;
use crate::object::Object;
use crate::policy::PolicySet;

/// Snapshot of the cluster state and the policies.
#[derive(Debug, Clone)]
pub struct View {
    /// The cluster state. If it is unavailable, the inventory holds the reason.
    pub inventory: Arc<Inventory>,
    /// The policies and exemptions in force.
    pub policies: Arc<PolicySet>,
}

/// Source of the current view. Calls are cheap.
pub trait ViewSource: Send + Sync {
    /// Returns the view at `now`. If the cache is stale, its inventory is unavailable.
    fn view(&self, now: Timestamp) -> View;

    /// Returns the objects that backups depend on. Unavailable by default.
    fn beside(&self) -> Arc<BackupCache> {
        Arc::new(BackupCache::unknown("the cluster is not being watched"))
    }

    /// Returns the objects that are cached in full. They include all potential chaos objects,
    /// policies and exemptions.
    fn whole(&self) -> Arc<Vec<Arc<Object>>> {
        Arc::default()
    }

    /// Subscribes to new views. Without notifications, subscribers poll.
    fn changes(&self) -> Changes {
        Changes::default()
    }
}

/// A fixed view.
impl ViewSource for View {
    fn view(&self, _: Timestamp) -> View {
        self.clone()
    }
}
