//! Lookups by name, and indexes of the objects that refer to a database, so that no database scans them all.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher, Hash};
use std::sync::Arc;

use super::kinds::Kind;
use super::store::Store;
use super::world::{World, namespace};
use crate::base::object::Object;
use crate::model::inventory::backups::mounted_claims::MountedClaims;
use crate::model::inventory::database::VolumeCopies;
use crate::model::inventory::objects::lenient;
use crate::model::inventory::{Inventory, NodeId, SharedStr, to_u32};

/// Something that a section has read outside its own namespaces, as a hash. A collision only causes a needless build.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Input(u64);

impl Input {
    fn of(name: impl Hash) -> Self {
        Self(BuildHasherDefault::<DefaultHasher>::new().hash_one(name))
    }

    pub(crate) fn kind(kind: (&str, &str)) -> Self {
        Self::of(kind)
    }

    pub(crate) fn namespace(kind: (&str, &str), namespace: &str) -> Self {
        Self::of((kind, namespace))
    }

    fn key((kind, index): IndexName, key: &str) -> Self {
        Self::of((kind.pair(), index, key))
    }

    pub(crate) fn copies_in(backup: &str) -> Self {
        Self::of(backup)
    }

    pub(in crate::model::inventory) fn claim_limit(filter: &str, limit: usize) -> Self {
        Self::of((filter, limit))
    }
}

/// What changes have made out of date.
#[derive(Default)]
pub(in crate::model::inventory) struct Outdated {
    pub(crate) namespaces: BTreeSet<SharedStr>,
    pub(in crate::model::inventory) inputs: BTreeSet<Input>,
}

type IndexName = (Kind, &'static str);

/// Returns the keys of an object. It may read other objects of the same namespace.
type KeysOf = Box<dyn Fn(&Object, &Store) -> Vec<String> + Send>;

/// A key, and the address of an object that has it.
type Entry = (SharedStr, usize);

struct Index {
    keys_of: KeysOf,
    objects: BTreeMap<Entry, Arc<Object>>,
    by_namespace: BTreeMap<SharedStr, BTreeSet<Entry>>,
}

impl Index {
    /// Indexes a namespace, and returns the keys whose objects have changed.
    fn update(&mut self, kind: Kind, namespace: &SharedStr, store: &Store) -> Vec<SharedStr> {
        let old = self.by_namespace.remove(namespace).unwrap_or_default();
        let mut new = BTreeSet::new();
        for object in store.all_in(kind.pair(), namespace) {
            for key in (self.keys_of)(object, store) {
                let entry: Entry = (key.into(), Arc::as_ptr(object).addr());
                self.objects.insert(entry.clone(), Arc::clone(object));
                new.insert(entry);
            }
        }
        for entry in old.difference(&new) {
            self.objects.remove(entry);
        }
        let changed = old.symmetric_difference(&new).map(|(key, _)| key.clone()).collect();
        if !new.is_empty() {
            self.by_namespace.insert(namespace.clone(), new);
        }
        changed
    }

    fn get(&self, key: &str) -> impl Iterator<Item = &Arc<Object>> + use<'_> {
        let key = SharedStr::from(key);
        self.objects.range((key.clone(), 0)..=(key, usize::MAX)).map(|(_, object)| object)
    }
}

/// The indexes across namespaces that were needed so far.
#[derive(Default)]
pub(in crate::model::inventory) struct Indexes {
    by_name: RefCell<BTreeMap<IndexName, Index>>,
    pub(crate) volume_copies: OnceCell<VolumeCopies>,
    pub(in crate::model::inventory) mounted_claims: RefCell<Option<MountedClaims>>,
}

impl Indexes {
    /// Indexes the full objects of a namespace again.
    pub(in crate::model::inventory) fn update(
        &mut self,
        store: &Store,
        namespace: &SharedStr,
        outdated: &mut Outdated,
    ) {
        for (name, index) in self.by_name.get_mut() {
            let keys = index.update(name.0, namespace, store);
            outdated.inputs.extend(keys.iter().map(|key| Input::key(*name, key)));
        }
    }
}

/// Returns the key of something in a namespace.
pub(crate) fn key_of(namespace: &str, name: &str) -> String {
    format!("{namespace}/{name}")
}

impl<'a> World<'a> {
    /// Returns the objects of a kind that have any of the `wanted` keys, sorted by namespace and name.
    /// `keys_of` must be the same whenever the index of this name is used.
    pub(crate) fn lookup(
        &self,
        kind: Kind,
        index: &'static str,
        keys_of: impl Fn(&Object) -> Vec<String> + Send + 'static,
        wanted: &[String],
    ) -> Vec<&'a Object> {
        self.lookup_with_neighbours(kind, index, move |object, _| keys_of(object), wanted)
    }

    /// Like [`Self::lookup`], for keys that depend on other objects of the same namespace.
    pub(crate) fn lookup_with_neighbours(
        &self,
        kind: Kind,
        index: &'static str,
        keys_of: impl Fn(&Object, &Store) -> Vec<String> + Send + 'static,
        wanted: &[String],
    ) -> Vec<&'a Object> {
        for key in wanted {
            self.depends_on(Input::key((kind, index), key));
        }
        self.search((kind, index), Box::new(keys_of), wanted)
    }

    fn search(&self, name: IndexName, keys_of: KeysOf, wanted: &[String]) -> Vec<&'a Object> {
        let (kind, _) = name;
        self.unlistable_lookups.record(kind);
        let mut indexes = self.indexes.by_name.borrow_mut();
        let index = indexes.entry(name).or_insert_with(|| {
            let mut index =
                Index { keys_of, objects: BTreeMap::new(), by_namespace: BTreeMap::new() };
            for namespace in self.of_kind(kind).into_iter().flat_map(BTreeMap::keys) {
                index.update(kind, namespace, self.store);
            }
            index
        });
        let mut names: Vec<(&str, &str)> = wanted
            .iter()
            .flat_map(|key| index.get(key))
            .map(|object| (namespace(object), object.reference().name.as_str()))
            .collect();
        names.sort_unstable();
        names.dedup();
        names
            .into_iter()
            .filter_map(|(namespace, name)| self.store.find(kind, namespace, name))
            .collect()
    }

    /// Returns the objects of a kind in a namespace that have this string at `pointer`.
    pub(crate) fn with_field(
        &self,
        kind: Kind,
        ns: &str,
        pointer: &'static str,
        value: &str,
    ) -> Vec<&'a Object> {
        let keys_of = move |object: &Object, _: &Store| {
            vec![key_of(namespace(object), lenient::text(object.value(), pointer))]
        };
        self.reads(kind.pair(), ns);
        self.search((kind, pointer), Box::new(keys_of), &[key_of(ns, value)])
    }
}

impl Inventory {
    pub(in crate::model::inventory) fn find_node(&self, name: &str) -> Option<NodeId> {
        let found = self.resources.nodes.binary_search_by(|node| node.name.as_str().cmp(name));
        found.ok().map(|index| NodeId(to_u32(index)))
    }

    /// Whether nodes are known and none has this name.
    pub(in crate::model::inventory) fn lacks_node(&self, name: &str) -> bool {
        let known = self.resources.nodes.first().is_some_and(|node| node.known);
        known && self.find_node(name).is_none()
    }
}
