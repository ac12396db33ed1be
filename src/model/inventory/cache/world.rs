//! Lookup of the objects that an inventory is built from, by kind, namespace and name.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::kinds::{Kind, POD};
use super::lookup::{Indexes, Input};
use super::section::Scope;
use super::store::{ByNamespace, Store};
use super::unlistable::{UnlistableKinds, UnlistableLookups};
use crate::base::object::{Object, namespace_or_default};
use crate::model::inventory::backups::foreign::Claim;
use crate::model::inventory::database::VolumeCopies;
use crate::model::inventory::objects::pod::PodFacts;
use crate::model::inventory::objects::workload::Workload;
use crate::model::inventory::profile::{Related, Resource, ResourceKind};
use crate::model::inventory::{Origin, Owner, SharedStr};

/// The objects that an inventory is built from. Of two objects with the same name, the later one
/// wins.
pub(crate) struct World<'a> {
    pub(crate) store: &'a Store,
    /// Source of the objects.
    pub(crate) origin: Origin,
    pub(in crate::model::inventory) unlistable: &'a UnlistableKinds,
    /// Lookups of kinds that cannot be listed.
    pub(in crate::model::inventory) unlistable_lookups: UnlistableLookups<'a>,
    /// The namespaces that are being built.
    pub(crate) scope: Scope,
    /// What has been read outside them. Code that reads another namespace from `store` must add to it.
    pub(in crate::model::inventory) inputs: RefCell<BTreeSet<Input>>,
    pub(in crate::model::inventory) indexes: Indexes,
    /// The claims across namespaces that were found.
    pub(in crate::model::inventory) claims: RefCell<BTreeSet<Claim>>,
    pub(in crate::model::inventory) rejected_claims: BTreeSet<Claim>,
}

impl<'a> World<'a> {
    pub(crate) fn new(store: &'a Store, origin: Origin, unlistable: &'a UnlistableKinds) -> Self {
        Self {
            store,
            origin,
            unlistable,
            unlistable_lookups: UnlistableLookups::new(unlistable),
            scope: Scope::default(),
            inputs: RefCell::default(),
            indexes: Indexes::default(),
            claims: RefCell::default(),
            rejected_claims: BTreeSet::new(),
        }
    }

    pub(crate) fn volume_copies(&self) -> &VolumeCopies {
        self.indexes.volume_copies.get_or_init(|| VolumeCopies::of(self.store))
    }

    /// Returns the IDs for the pods or the groups in scope.
    pub(in crate::model::inventory) fn ids(&self) -> std::ops::RangeFrom<u32> {
        self.scope.first_id()..
    }

    pub(crate) fn depends_on(&self, input: Input) {
        if !self.scope.is_everything() {
            self.inputs.borrow_mut().insert(input);
        }
    }

    /// Notes that the objects of a kind in a namespace are read.
    pub(in crate::model::inventory) fn reads(&self, kind: (&str, &str), namespace: &str) {
        if !self.scope.contains(namespace) {
            self.depends_on(Input::namespace(kind, namespace));
        }
    }

    /// Returns the objects of a kind that are in scope, sorted by namespace and name.
    pub(in crate::model::inventory) fn in_scope(
        &self,
        kind: Kind,
    ) -> impl Iterator<Item = &'a Object> + use<'a> {
        self.scope.entries(self.of_kind(kind)).map(Arc::as_ref)
    }

    /// Returns all objects of a kind, sorted by namespace and name.
    pub(crate) fn all(&self, kind: Kind) -> impl Iterator<Item = &'a Object> + use<'a> {
        self.depends_on(Input::kind(kind.pair()));
        self.unlistable_lookups.record(kind);
        self.store.all(kind.group, kind.name).map(Arc::as_ref)
    }

    /// Returns the objects of a kind in one namespace, sorted by name.
    pub(crate) fn in_namespace(
        &self,
        kind: Kind,
        ns: &str,
    ) -> impl Iterator<Item = &'a Object> + use<'a> {
        self.reads(kind.pair(), ns);
        let ns = self.of_kind(kind).and_then(|by_namespace| by_namespace.get(ns));
        let objects = ns.into_iter().flat_map(BTreeMap::values);
        objects.map(Arc::as_ref)
    }

    /// Returns the objects of a kind in one namespace by name, for a fact that a database can do without
    /// if they cannot be listed.
    pub(crate) fn readable_in(
        &self,
        kind: Kind,
        ns: &str,
    ) -> Option<&'a BTreeMap<SharedStr, Arc<Object>>> {
        self.reads(kind.pair(), ns);
        self.store.objects.get(kind.group())?.get(kind.name())?.get(ns)
    }

    /// Returns the objects of a kind in a namespace by their names, for a caller that stores them.
    pub(crate) fn shared_objects(
        &self,
        kind: Kind,
        namespace: &str,
    ) -> Option<&BTreeMap<SharedStr, Arc<Object>>> {
        self.store.objects.get(kind.group)?.get(kind.name)?.get(namespace)
    }

    /// Looks up an object by kind, namespace and name.
    pub(crate) fn find(&self, kind: Kind, ns: &str, name: &str) -> Option<&'a Object> {
        self.reads(kind.pair(), ns);
        let found = self.of_kind(kind)?.get(ns)?.get(name);
        found.map(Arc::as_ref)
    }

    /// Looks up the custom resource that a profile reads.
    pub(in crate::model::inventory) fn custom_resource(
        &self,
        kind: &ResourceKind,
        ns: &str,
        name: &str,
    ) -> Resource<'a> {
        let objects = self.custom_resources(kind)?;
        let found = objects.and_then(|objects| objects.get(ns)?.get(name));
        Ok(found.map(Arc::as_ref))
    }

    /// Returns the objects of a profile's related kinds in a namespace, or why they are unknown.
    pub(in crate::model::inventory) fn related(
        &self,
        kinds: &[ResourceKind],
        ns: &str,
    ) -> Result<Related<'a>, String> {
        let mut related = Vec::new();
        for kind in kinds {
            let objects = self.custom_resources(kind)?.and_then(|objects| objects.get(ns));
            related.extend(objects.into_iter().flat_map(BTreeMap::values).map(Arc::as_ref));
        }
        Ok(Related(related))
    }

    fn custom_resources(
        &self,
        kind: &ResourceKind,
    ) -> Result<Option<&'a ByNamespace<Arc<Object>>>, String> {
        let ResourceKind { group, kind, .. } = kind;
        if let Some(reason) = self.unlistable.reason(group, kind) {
            return Err(reason.to_owned());
        }
        let kinds = self.store.objects.get(group.as_str());
        Ok(kinds.and_then(|kinds| kinds.get(kind.as_str())))
    }

    /// Returns the pods in scope, sorted by namespace and name.
    pub(crate) fn pods(&self) -> impl Iterator<Item = &'a Arc<PodFacts>> + use<'a> {
        self.scope.entries(Some(&self.store.pods))
    }

    /// Returns the pods of a namespace, sorted by name.
    pub(crate) fn pods_in(&self, ns: &str) -> impl Iterator<Item = &'a Arc<PodFacts>> + use<'a> {
        self.reads(POD.pair(), ns);
        let names = self.store.pods.get(ns);
        names.into_iter().flat_map(BTreeMap::values)
    }

    /// Looks up a pod by namespace and name.
    pub(crate) fn pod(&self, ns: &str, name: &str) -> Option<&'a Arc<PodFacts>> {
        self.reads(POD.pair(), ns);
        self.store.pods.get(ns)?.get(name)
    }

    /// Returns the workloads of a kind in scope, sorted by namespace and name.
    pub(in crate::model::inventory) fn workloads(
        &self,
        kind: Kind,
    ) -> impl Iterator<Item = &'a Workload> + use<'a> {
        self.scope.entries(self.workloads_of(kind.group, kind.name))
    }

    /// Returns the workloads of a kind in one namespace, sorted by name.
    pub(in crate::model::inventory) fn workloads_in(
        &self,
        kind: Kind,
        ns: &str,
    ) -> impl Iterator<Item = &'a Workload> + use<'a> {
        self.reads(kind.pair(), ns);
        let names = self.workloads_of(kind.group, kind.name).and_then(|all| all.get(ns));
        names.into_iter().flat_map(BTreeMap::values)
    }

    /// Looks up the workload that an owner reference in this namespace points to.
    pub(crate) fn workload(&self, ns: &str, owner: &Owner) -> Option<&'a Workload> {
        self.reads(owner.resource(), ns);
        let by_namespace = self.workloads_of(&owner.api_group, &owner.kind)?;
        by_namespace.get(ns)?.get(owner.name.as_str())
    }

    pub(in crate::model::inventory) fn workloads_of(
        &self,
        group: &str,
        kind: &str,
    ) -> Option<&'a ByNamespace<Workload>> {
        self.store.workloads.get(group)?.get(kind)
    }

    pub(in crate::model::inventory) fn of_kind(
        &self,
        kind: Kind,
    ) -> Option<&'a ByNamespace<Arc<Object>>> {
        self.unlistable_lookups.record(kind);
        self.store.objects.get(kind.group())?.get(kind.name())
    }
}

/// Returns the namespace of an object, defaulted as by `kubectl`.
pub(crate) fn namespace(object: &Object) -> &str {
    namespace_or_default(&object.reference().namespace)
}
