//! The trait that provides the current inputs of a verdict.

use std::sync::Arc;

use jiff::Timestamp;

use super::backup_cache::BackupCache;
use super::changes::Changes;
use crate::admit::view::View;
use crate::base::object::Object;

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
