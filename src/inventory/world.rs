//! Lookup of the objects that an inventory is built from, by kind, namespace and name.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::kinds::Kind;
use super::pod::Facts;
use super::store::{ByPlace, Store};
use super::untold::{Missed, Untold};
use super::workload::Workload;
use super::{Origin, Owner};
use crate::object::{Object, place};

/// The objects that an inventory is built from. Of two objects with the same name, the later one
/// wins.
pub(super) struct World<'a> {
    pub(super) store: &'a Store,
    /// Source of the objects.
    pub(super) origin: Origin,
    /// Lookups of kinds that cannot be listed.
    pub(super) missed: Missed<'a>,
}

impl<'a> World<'a> {
    pub(super) fn new(store: &'a Store, origin: Origin, untold: &'a Untold) -> Self {
        Self {
            store,
            origin,
            missed: Missed::new(untold),
        }
    }

    /// Returns all objects of a kind, sorted by namespace and name.
    pub(super) fn all(&self, kind: Kind) -> impl Iterator<Item = &'a Object> + use<'a> {
        self.missed.asked(kind);
        self.store.all(kind.pair()).map(Arc::as_ref)
    }

    /// Returns the objects of a kind in one namespace, sorted by name.
    pub(super) fn within(
        &self,
        kind: Kind,
        place: &str,
    ) -> impl Iterator<Item = &'a Object> + use<'a> {
        let place = self.of(kind).and_then(|places| places.get(place));
        let objects = place.into_iter().flat_map(BTreeMap::values);
        objects.map(Arc::as_ref)
    }

    /// Looks up an object by kind, namespace and name.
    pub(super) fn find(&self, kind: Kind, place: &str, name: &str) -> Option<&'a Object> {
        let found = self.of(kind)?.get(place)?.get(name);
        found.map(Arc::as_ref)
    }

    /// Returns all pods, sorted by namespace and name.
    pub(super) fn pods(&self) -> impl Iterator<Item = &'a Arc<Facts>> + use<'a> {
        self.store.pods.values().flat_map(BTreeMap::values)
    }

    /// Returns the pods of a namespace, sorted by name.
    pub(super) fn pods_in(&self, place: &str) -> impl Iterator<Item = &'a Arc<Facts>> + use<'a> {
        let names = self.store.pods.get(place);
        names.into_iter().flat_map(BTreeMap::values)
    }

    /// Looks up a pod by namespace and name.
    pub(super) fn pod(&self, place: &str, name: &str) -> Option<&'a Arc<Facts>> {
        self.store.pods.get(place)?.get(name)
    }

    /// Returns all workloads of a kind, sorted by namespace and name.
    pub(super) fn workloads(&self, kind: Kind) -> impl Iterator<Item = &'a Workload> + use<'a> {
        let places = self.workloads_of(kind.pair()).into_iter();
        places.flat_map(BTreeMap::values).flat_map(BTreeMap::values)
    }

    /// Looks up the workload that an owner reference in this namespace points to.
    pub(super) fn workload(&self, place: &str, owner: &Owner) -> Option<&'a Workload> {
        let places = self.workloads_of(owner.resource())?;
        places.get(place)?.get(owner.name.as_str())
    }

    fn workloads_of(&self, (group, kind): (&str, &str)) -> Option<&'a ByPlace<Workload>> {
        self.store.workloads.get(group)?.get(kind)
    }

    fn of(&self, kind: Kind) -> Option<&'a ByPlace<Arc<Object>>> {
        self.missed.asked(kind);
        self.store.objects.get(kind.group())?.get(kind.name())
    }
}

/// Returns the namespace of an object, defaulted as by `kubectl`.
pub(super) fn namespace(object: &Object) -> &str {
    place(&object.reference().namespace)
}
