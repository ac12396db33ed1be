//! What is kept of a cluster while it is watched.

use std::sync::Arc;

use super::excerpts::Excerpts;
use super::live::among;
use super::store::{Store, trimmed};
use super::untold::Untold;
use super::world::World;
use super::{Inventory, Origin, build};
use crate::fault::Surroundings;
use crate::object::{Object, ObjectRef};

/// What is kept of a cluster: objects come and go, and an inventory can be made at any time.
///
/// Of pods and of what else there are many of, facts are kept, and what they have in common once; of
/// the rest what its readers look at.
#[derive(Debug, Clone, Default)]
pub struct Cluster {
    store: Box<Store>,
    around: Arc<Surroundings>,
    untold: Untold,
    /// What it is made of, where that is to be written down.
    excerpts: Option<Excerpts>,
}

impl Cluster {
    /// A cluster that keeps what it is made of as well, for inventories of which parts are recorded. It takes
    /// as much memory more as a snapshot of the cluster has bytes.
    #[must_use]
    pub fn recording() -> Self {
        Self {
            excerpts: Some(Excerpts::default()),
            ..Self::default()
        }
    }

    /// Keeps what a decision needs of an object, in place of what was kept under its name.
    pub fn put(&mut self, object: Object) {
        if let Some(excerpts) = &mut self.excerpts {
            excerpts.put(&object);
        }
        let whole = self.store.put(&object);
        if Surroundings::keeps(&object) {
            let whole = whole.unwrap_or_else(|| Arc::new(trimmed(&object)));
            Arc::make_mut(&mut self.around).put(whole);
        }
        // It may be long, and is no longer wanted.
        drop(object);
    }

    /// Forgets an object.
    pub fn remove(&mut self, reference: &ObjectRef) {
        if let Some(excerpts) = &mut self.excerpts {
            excerpts.remove(reference);
        }
        self.store.remove(reference);
        if self.around.has(reference) {
            Arc::make_mut(&mut self.around).remove(reference);
        }
    }

    /// Takes a whole list of a kind at once: what `list` keeps of it stands in the place of what was
    /// kept here, and the kind is known.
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

    /// How many objects of a kind something is kept of.
    #[must_use]
    pub fn count(&self, group: &str, kind: &str) -> usize {
        let around = self.around.all((group, kind)).count();
        self.store.count((group, kind)).max(around)
    }

    /// Says that the objects of a kind that is served cannot be known, and why; or, with `None`, that
    /// they are known again.
    pub fn mark(&mut self, group: &str, kind: &str, unlisted: Option<String>) {
        self.untold.mark((group, kind), unlisted);
    }

    /// Every object of a kind that is kept itself, by namespace and name. Of what there are many of,
    /// such as pods, only facts are kept.
    pub fn all(&self, group: &str, kind: &str) -> impl Iterator<Item = &Object> {
        self.store.all((group, kind)).map(Arc::as_ref)
    }

    /// The same objects, to be kept elsewhere too.
    pub fn shared(&self, group: &str, kind: &str) -> impl Iterator<Item = Arc<Object>> {
        self.store.all((group, kind)).cloned()
    }

    /// Why the objects of a kind that is served cannot be known; `None` where they are.
    #[must_use]
    pub fn unlisted(&self, group: &str, kind: &str) -> Option<&str> {
        self.untold.why((group, kind))
    }

    /// Every object that is kept itself, by kind, namespace and name: all that may be chaos is among them.
    pub fn whole(&self) -> impl Iterator<Item = &Object> {
        self.store.whole().map(Arc::as_ref)
    }

    /// The same objects, to be kept elsewhere too.
    #[must_use]
    pub fn whole_shared(&self) -> Vec<Arc<Object>> {
        self.store.whole().cloned().collect()
    }

    /// The cluster as it is now, with what is live in it.
    #[must_use]
    pub fn inventory(&self) -> Inventory {
        self.seen_as(Origin::Recorded)
    }

    /// The cluster as files tell it. Where they name no pod at all nobody has listed any: a chart was rendered, or
    /// somebody writes by hand. Then it is as manifests describe it, for else nothing could be hit.
    #[must_use]
    pub fn told(&self) -> Inventory {
        if self.count("", "Pod") == 0 {
            self.described()
        } else {
            self.inventory()
        }
    }

    /// The cluster as manifests describe it: a workload of which no pod is known has those that it would
    /// have, all healthy.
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
