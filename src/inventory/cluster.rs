//! Cache of a watched cluster.

use std::sync::Arc;

use super::excerpts::Excerpts;
use super::live::among;
use super::store::{Store, trimmed};
use super::untold::Untold;
use super::world::World;
use super::{Inventory, Origin, build};
use crate::fault::Surroundings;
use crate::object::{Object, ObjectRef};

/// Cache of a cluster. Objects are added and removed, and an inventory can be built at any time.
///
/// Pods and other numerous kinds are stored as facts, with common parts interned. Other kinds are
/// stored with the fields that their readers use.
#[derive(Debug, Clone, Default)]
pub struct Cluster {
    store: Box<Store>,
    around: Arc<Surroundings>,
    untold: Untold,
    /// Trimmed source objects, if recording is enabled.
    excerpts: Option<Excerpts>,
}

impl Cluster {
    /// Creates a cache that also retains trimmed source objects, so that parts of its inventories
    /// can be recorded. The extra memory equals the size of a snapshot of the cluster.
    #[must_use]
    pub fn recording() -> Self {
        Self {
            excerpts: Some(Excerpts::default()),
            ..Self::default()
        }
    }

    /// Stores the data that verdicts need from an object, replacing any entry with the same name.
    pub fn put(&mut self, object: Object) {
        if let Some(excerpts) = &mut self.excerpts {
            excerpts.put(&object);
        }
        let whole = self.store.put(&object);
        if Surroundings::keeps(&object) {
            let whole = whole.unwrap_or_else(|| Arc::new(trimmed(&object)));
            Arc::make_mut(&mut self.around).put(whole);
        }
        // The object may be large and is no longer needed.
        drop(object);
    }

    /// Removes an object.
    pub fn remove(&mut self, reference: &ObjectRef) {
        if let Some(excerpts) = &mut self.excerpts {
            excerpts.remove(reference);
        }
        self.store.remove(reference);
        if self.around.has(reference) {
            Arc::make_mut(&mut self.around).remove(reference);
        }
    }

    /// Replaces all objects of a kind with those in `list`, and marks the kind as listed.
    pub fn adopt(&mut self, group: &str, kind: &str, list: Self) {
        self.mark(group, kind, None);
        if let Some(excerpts) = &mut self.excerpts {
            excerpts.adopt((group, kind), list.excerpts.unwrap_or_default());
        }
        self.store.adopt((group, kind), *list.store);
        if Surroundings::kinds().any(|known| known == (group, kind)) {
            Arc::make_mut(&mut self.around).adopt((group, kind), &list.around);
        }
    }

    /// Returns the number of cached objects of a kind.
    #[must_use]
    pub fn count(&self, group: &str, kind: &str) -> usize {
        let around = self.around.all((group, kind)).count();
        self.store.count((group, kind)).max(around)
    }

    /// Marks a served kind as not listable, with the reason, or as listable again with `None`.
    pub fn mark(&mut self, group: &str, kind: &str, unlisted: Option<String>) {
        self.untold.mark((group, kind), unlisted);
    }

    /// Returns the full objects of a kind, sorted by namespace and name. Numerous kinds, such as
    /// pods, are stored only as facts.
    pub fn all(&self, group: &str, kind: &str) -> impl Iterator<Item = &Object> {
        self.store.all((group, kind)).map(Arc::as_ref)
    }

    /// Returns shared references to the full objects of a kind.
    pub fn shared(&self, group: &str, kind: &str) -> impl Iterator<Item = Arc<Object>> {
        self.store.all((group, kind)).cloned()
    }

    /// Returns the reason if a served kind cannot be listed.
    #[must_use]
    pub fn unlisted(&self, group: &str, kind: &str) -> Option<&str> {
        self.untold.why((group, kind))
    }

    /// Returns all full objects, sorted by kind, namespace and name. They include every object that
    /// may be chaos.
    pub fn whole(&self) -> impl Iterator<Item = &Object> {
        self.store.whole().map(Arc::as_ref)
    }

    /// Returns shared references to all full objects.
    #[must_use]
    pub fn whole_shared(&self) -> Vec<Arc<Object>> {
        self.store.whole().cloned().collect()
    }

    /// Builds an inventory of the current state, including live experiments.
    #[must_use]
    pub fn inventory(&self) -> Inventory {
        self.seen_as(Origin::Recorded)
    }

    /// Builds an inventory of objects that were read from files. If there are no pods at all, the
    /// files are a rendered chart or hand-written, not a listing. They are then treated as
    /// manifests, because otherwise no fault could hit anything.
    #[must_use]
    pub fn told(&self) -> Inventory {
        if self.count("", "Pod") == 0 {
            self.described()
        } else {
            self.inventory()
        }
    }

    /// Builds an inventory that treats the objects as manifests: a workload without known pods gets
    /// the pods it would have, all healthy.
    #[must_use]
    pub fn described(&self) -> Inventory {
        self.seen_as(Origin::Manifests)
    }

    fn seen_as(&self, origin: Origin) -> Inventory {
        let rights = self.untold.rights();
        let around = match &rights {
            None => Arc::clone(&self.around),
            Some(_) => Arc::new(self.around.without_rights()),
        };
        let world = World::new(&self.store, origin, &self.untold);
        let inventory = build::inventory(&world, around);
        let whole: Vec<&Object> = self.store.whole().map(Arc::as_ref).collect();
        let mut live = among(&whole, &inventory);
        if let Some(why) = rights {
            live.doubt(&why);
        }
        let (unbounded, budgets) = (self.untold.unbounded(), self.untold.budgets());
        let excerpts = self.excerpts.as_ref();
        let excerpts = excerpts.map(|it| Arc::new(it.with_unlisted(self.untold.kinds())));
        let inventory = inventory.with_live(live).with_untold(unbounded, budgets);
        inventory.made_of(excerpts)
    }
}
