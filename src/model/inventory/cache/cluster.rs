//! Cache of a watched cluster.

use std::sync::Arc;

use super::build;
use super::store::{ByNamespace, Store, strip_unused};
use super::trimmed_objects::TrimmedObjects;
use super::unlistable::UnlistableKinds;
use super::world::World;
use crate::base::object::{Object, ObjectRef};
use crate::chaos::ReferencedObjects;
use crate::model::inventory::Namespace;
use crate::model::inventory::chaos::live::find_live_among;
use crate::model::inventory::{Inventory, Origin, SharedStr};

/// Cache of a cluster. Objects are added and removed, and an inventory can be built at any time.
///
/// Pods and other numerous kinds are stored as facts, with common parts interned. Other kinds are
/// stored with the fields that their readers use.
#[derive(Debug, Clone, Default)]
pub struct ClusterCache {
    pub(crate) store: Box<Store>,
    referenced: Arc<ReferencedObjects>,
    pub(in crate::model::inventory) unlistable: UnlistableKinds,
    /// Trimmed source objects, if recording is enabled.
    trimmed_objects: Option<TrimmedObjects>,
}

impl ClusterCache {
    /// Creates a cache that also retains trimmed source objects, so that parts of its inventories
    /// can be recorded. The extra memory equals the size of a snapshot of the cluster.
    #[must_use]
    pub fn recording() -> Self {
        Self { trimmed_objects: Some(TrimmedObjects::default()), ..Self::default() }
    }

    /// Stores the data that verdicts need from an object, replacing any entry with the same name.
    pub fn put(&mut self, object: Object) {
        self.put_borrowed(&object);
        // The object may be large and is no longer needed.
        drop(object);
    }

    /// Stores the data that verdicts need from an object, and leaves the object to the caller.
    pub(crate) fn put_borrowed(&mut self, object: &Object) {
        if let Some(trimmed_objects) = &mut self.trimmed_objects {
            trimmed_objects.put(object);
        }
        let full = self.store.put(object);
        if ReferencedObjects::stores_kind_of(object) {
            let full = full.unwrap_or_else(|| Arc::new(strip_unused(object)));
            Arc::make_mut(&mut self.referenced).put(full);
        }
    }

    /// Removes an object.
    pub fn remove(&mut self, reference: &ObjectRef) {
        if let Some(trimmed_objects) = &mut self.trimmed_objects {
            trimmed_objects.remove(reference);
        }
        self.store.remove(reference);
        if self.referenced.has(reference) {
            Arc::make_mut(&mut self.referenced).remove(reference);
        }
    }

    /// Replaces all objects of a kind with those in `list`, and marks the kind as listed. Returns the namespaces in
    /// which any differs, or the names of those that differ if the kind has no namespaces.
    pub fn replace_kind(&mut self, group: &str, kind: &str, list: Self) -> Vec<SharedStr> {
        self.set_list_error(group, kind, None);
        if let Some(trimmed_objects) = &mut self.trimmed_objects {
            trimmed_objects.replace_kind(group, kind, list.trimmed_objects.unwrap_or_default());
        }
        if ReferencedObjects::kinds().any(|known| known == (group, kind)) {
            Arc::make_mut(&mut self.referenced).adopt((group, kind), &list.referenced);
        }
        self.store.replace_kind(group, kind, *list.store)
    }

    /// Returns the number of cached objects of a kind.
    #[must_use]
    pub fn count(&self, group: &str, kind: &str) -> usize {
        let referenced = self.referenced.all((group, kind)).count();
        self.store.count(group, kind).max(referenced)
    }

    /// Marks a served kind as not listable, with the reason, or as listable again with `None`.
    pub fn set_list_error(&mut self, group: &str, kind: &str, error: Option<String>) {
        self.unlistable.set(group, kind, error);
    }

    /// Returns the full objects of a kind, sorted by namespace and name. Numerous kinds, such as
    /// pods, are stored only as facts.
    pub fn all(&self, group: &str, kind: &str) -> impl Iterator<Item = &Object> {
        self.store.all(group, kind).map(Arc::as_ref)
    }

    /// Returns shared references to the full objects of a kind.
    pub(crate) fn shared(&self, group: &str, kind: &str) -> impl Iterator<Item = Arc<Object>> {
        self.store.all(group, kind).cloned()
    }

    /// Returns the reason if a served kind cannot be listed.
    #[must_use]
    pub(crate) fn list_error(&self, group: &str, kind: &str) -> Option<&str> {
        self.unlistable.reason(group, kind)
    }

    /// Returns all full objects, sorted by kind, namespace and name. They include every object that
    /// may be chaos.
    pub(crate) fn full_objects(&self) -> impl Iterator<Item = &Object> {
        self.store.full_objects().map(Arc::as_ref)
    }

    /// Returns shared references to all full objects.
    #[must_use]
    pub fn full_objects_shared(&self) -> Vec<Arc<Object>> {
        self.store.full_objects().cloned().collect()
    }

    /// Builds an inventory of the current state, including live experiments.
    #[must_use]
    pub fn inventory(&self) -> Inventory {
        self.build_inventory(Origin::Recorded)
    }

    /// Builds an inventory of objects that were read from files. If there are no pods at all, the
    /// files are a rendered chart or hand-written, not a listing. They are then treated as
    /// manifests, because otherwise no fault could hit anything.
    #[must_use]
    pub(crate) fn inventory_from_files(&self) -> Inventory {
        if self.count("", "Pod") == 0 { self.inventory_from_manifests() } else { self.inventory() }
    }

    /// Whether the object is cached in full.
    pub(crate) fn has_full_object(&self, object: &ObjectRef) -> bool {
        let find = || {
            let namespaces =
                self.store.objects.get(object.group.as_str())?.get(object.kind.as_str())?;
            namespaces
                .get(crate::base::object::namespace_or_default(&object.namespace))?
                .get(object.name.as_str())
        };
        find().is_some()
    }

    /// Whether a pod, a namespace, a claim, a volume, a workload or an object that is cached in full is in the cache.
    pub(crate) fn contains(&self, object: &ObjectRef) -> bool {
        fn has<T>(entries: &ByNamespace<T>, object: &ObjectRef) -> bool {
            let names = entries.get(object.namespace.as_str());
            names.is_some_and(|names| names.contains_key(object.name.as_str()))
        }

        let store = &self.store;
        match (object.group.as_str(), object.kind.as_str()) {
            ("", "Pod") => has(&store.pods, object),
            ("", "Namespace") => store.namespaces.contains_key(object.name.as_str()),
            ("", "PersistentVolumeClaim") => has(&store.claims, object),
            ("", "PersistentVolume") => store.scheduling.volumes.contains_key(object.name.as_str()),
            (group, kind) => {
                let workloads = store.workloads.get(group).and_then(|kinds| kinds.get(kind));
                workloads.is_some_and(|workloads| has(workloads, object))
                    || self.has_full_object(object)
            }
        }
    }

    /// Returns the Namespaces by name.
    pub(crate) fn namespaces(&self) -> impl Iterator<Item = (&str, &Arc<Namespace>)> {
        self.store.namespaces.iter().map(|(name, namespace)| (name.as_str(), namespace))
    }

    /// Builds an inventory that treats the objects as manifests: a workload without known pods gets
    /// the pods it would have, all healthy.
    #[must_use]
    pub(crate) fn inventory_from_manifests(&self) -> Inventory {
        self.build_inventory(Origin::Manifests)
    }

    /// Lets an inventory of this cache remember the databases that have left claims since `previous`.
    pub fn remember_departed(&self, inventory: &mut Inventory, previous: &Inventory) {
        inventory.remember_departed(previous, &self.store);
    }

    fn build_inventory(&self, origin: Origin) -> Inventory {
        let world = World::new(&self.store, origin, &self.unlistable);
        let inventory = build::inventory(&world, self.referenced_objects());
        self.complete(inventory, &self.full_objects().collect::<Vec<_>>())
    }

    pub(in crate::model::inventory) fn referenced_objects(&self) -> Arc<ReferencedObjects> {
        match self.unlistable.rbac() {
            None => Arc::clone(&self.referenced),
            Some(_) => Arc::new(self.referenced.without_rbac()),
        }
    }

    /// Adds the live chaos among these objects, and the effects of kinds that cannot be listed.
    pub(crate) fn complete(&self, inventory: Inventory, objects: &[&Object]) -> Inventory {
        let mut live = find_live_among(objects, &inventory);
        if let Some(reason) = self.unlistable.rbac() {
            live.mark_rbac_unknown(&reason);
        }
        let unbounded = self.unlistable.unbounded();
        let budgets = self.unlistable.budgets();
        let trimmed_objects = self.trimmed_objects.as_ref();
        let trimmed_objects =
            trimmed_objects.map(|it| Arc::new(it.with_unlistable(self.unlistable.kinds())));
        let inventory = inventory.with_live(live).with_list_errors(unbounded, budgets);
        inventory.with_trimmed_objects(trimmed_objects)
    }
}
