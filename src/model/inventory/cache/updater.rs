//! Keeps the inventory of a watched cluster current, at a cost that follows the changes.
//!
//! A change outdates the section of its namespace, and each section that has read it from outside. Those are built
//! again by the code that builds a whole inventory, and the others are shared with the previous one.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;
use std::sync::Arc;

use super::build;
use super::kinds::{self, Kind};
use super::lookup::{Indexes, Input, Outdated};
use super::section::{MAX_SECTIONS, Sections};
use super::store::Store;
use super::world::World;
use crate::base::object::{Object, ObjectRef, namespace_or_default};
use crate::model::inventory::backups::foreign::Claim;
use crate::model::inventory::chaos::live;
use crate::model::inventory::data::storage::StorageObjects;
use crate::model::inventory::database::VolumeCopies;
use crate::model::inventory::objects::volumes::Volumes;
use crate::model::inventory::{ClusterCache, Inventory, Node, Origin, SharedStr};

/// Number of pods by which a section with several namespaces may grow, beyond doubling, until the cluster is divided again.
const MAX_GROWTH: usize = 500;

/// API group, kind and namespace.
type Place = [SharedStr; 3];

/// The objects that have changed since the last inventory.
#[derive(Default)]
struct Changes {
    places: BTreeSet<Place>,
    nodes: BTreeSet<SharedStr>,
}

impl Changes {
    fn kinds(&self) -> impl Iterator<Item = (&str, &str)> {
        self.places.iter().map(|[group, kind, _]| (group.as_str(), kind.as_str()))
    }

    fn include(&self, kind: Kind) -> bool {
        self.kinds().any(|changed| changed == kind)
    }
}

#[derive(Default)]
pub(crate) struct Updater {
    changes: Changes,
    /// `None` if everything must be built.
    state: Option<State>,
}

impl Updater {
    /// Notes that an object was added, changed or removed.
    pub(crate) fn note(&mut self, object: &ObjectRef) {
        let kind = (object.group.as_str(), object.kind.as_str());
        if kind == kinds::NODE || kind == kinds::NAMESPACE {
            self.note_at(kind, &object.name);
        } else {
            self.note_at(kind, namespace_or_default(&object.namespace));
        }
    }

    /// Notes that objects of a kind have changed. `key` is the name of a Node or a Namespace, or else their namespace.
    pub(crate) fn note_at(&mut self, kind: (&str, &str), key: &str) {
        if kind == kinds::PROFILE {
            self.state = None;
        } else if kind == kinds::NODE {
            self.changes.nodes.insert(key.into());
        } else if kind == kinds::VOLUME {
            self.changes.places.insert([kind.0, kind.1, namespace_or_default("")].map(Into::into));
        } else {
            self.changes.places.insert([kind.0, kind.1, key].map(Into::into));
        }
    }

    /// Returns the inventory of the cluster, without the claims across namespaces that `rejects` names.
    pub(crate) fn inventory(
        &mut self,
        cluster: &ClusterCache,
        rejects: impl Fn(&Claim, &Inventory) -> bool,
    ) -> Inventory {
        let changes = take(&mut self.changes);
        // Which kinds and tools the cluster lacks is read only by a whole build.
        let previous = self.state.take().filter(|state| {
            !state.is_uneven && state.inventory.resources.unlistable == cluster.unlistable
        });
        // Without Node objects, the nodes are inferred from the pods of all namespaces.
        if cluster.store.nodes.is_empty() {
            let inventory = cluster.inventory();
            return inventory.without_claims(|claim| rejects(claim, &inventory)).into_owned();
        }
        let state = self.state.insert(match previous {
            Some(state) => state.updated(cluster, &changes),
            None => State::new(cluster),
        });
        state.isolate(cluster, rejects);
        build::finish(&cluster.store, cluster.referenced_objects(), &mut state.inventory);
        let inventory = Inventory {
            joined: Arc::default(),
            dependencies: Arc::default(),
            ..state.inventory.clone()
        };
        let chaos: Vec<&Object> = state.chaos.values().flatten().map(Arc::as_ref).collect();
        cluster.complete(inventory, &chaos)
    }
}

/// What is remembered of the last build of a section.
#[derive(Clone, Default)]
struct Built {
    inputs: Vec<Input>,
    claims: BTreeSet<Claim>,
    first_size: Option<usize>,
}

#[derive(Default)]
struct State {
    /// The inventory without live chaos.
    inventory: Inventory,
    built: Vec<Built>,
    /// Each input with the number of a section that has read it.
    readers: BTreeSet<(Input, usize)>,
    indexes: Indexes,
    rejected_claims: BTreeSet<Claim>,
    /// The objects that may be chaos.
    chaos: BTreeMap<Place, Vec<Arc<Object>>>,
    /// Whether a section has outgrown its share.
    is_uneven: bool,
}

/// Divides the namespaces into sections of about the same size.
fn divide(store: &Store) -> Sections {
    let weights: BTreeMap<&SharedStr, usize> = store
        .namespaces
        .keys()
        .map(|name| (name, 1))
        .chain(store.pods.iter().map(|(name, pods)| (name, pods.len() + 1)))
        .collect();
    let share = weights.values().sum::<usize>().div_ceil(MAX_SECTIONS);
    let mut bounds = Vec::new();
    let mut filled = 0;
    for (name, weight) in weights {
        if filled >= share {
            bounds.push(name.clone());
            filled = 0;
        }
        filled += weight;
    }
    Sections::empty(bounds)
}

impl State {
    fn new(cluster: &ClusterCache) -> Self {
        let store = &*cluster.store;
        let sections = Arc::new(divide(store));
        let count = sections.all.len();
        let resources =
            Arc::new(build::resources(&World::new(store, Origin::Recorded, &cluster.unlistable)));
        let mut state = Self {
            inventory: Inventory { sections, resources, ..Inventory::default() },
            built: vec![Built::default(); count],
            ..Self::default()
        };
        state.build(cluster, (0..count).collect());
        build::put_namespaces(store, &mut state.inventory);
        for (group, kind, namespaces) in store.full_kinds() {
            for namespace in namespaces.keys() {
                state.update_chaos(store, [group, kind, namespace].map(Clone::clone));
            }
        }
        state
    }

    fn updated(mut self, cluster: &ClusterCache, changes: &Changes) -> Self {
        let store = &*cluster.store;
        let mut outdated = Outdated::default();
        for place @ [group, kind, namespace] in &changes.places {
            let kind = (group.as_str(), kind.as_str());
            outdated.namespaces.insert(namespace.clone());
            outdated.inputs.extend([Input::kind(kind), Input::namespace(kind, namespace)]);
            self.update_chaos(store, place.clone());
            if kind != kinds::POD {
                self.indexes.update(store, namespace, &mut outdated);
            } else if let Some(mounted) = self.indexes.mounted_claims.get_mut() {
                mounted.update(store, namespace, &mut outdated);
            }
        }
        self.update_storage(store, changes, &mut outdated);
        self.update_nodes(store, &changes.nodes, &mut outdated);

        let readers = outdated
            .inputs
            .iter()
            .flat_map(|input| self.readers.range((*input, 0)..=(*input, usize::MAX)))
            .map(|(_, number)| *number);
        let own = outdated.namespaces.iter().map(|name| self.inventory.sections.number_of(name));
        self.build(cluster, own.chain(readers).collect());
        let is_inferred = |name: &SharedStr| !store.namespaces.contains_key(name);
        if changes.include(kinds::NAMESPACE) || outdated.namespaces.iter().any(is_inferred) {
            build::put_namespaces(store, &mut self.inventory);
        }
        self
    }

    fn update_chaos(&mut self, store: &Store, place: Place) {
        let [group, kind, namespace] = &place;
        let objects: Vec<Arc<Object>> = store
            .all_in((group, kind), namespace)
            .filter(|object| live::may_count(object))
            .cloned()
            .collect();
        if objects.is_empty() {
            self.chaos.remove(&place);
        } else {
            self.chaos.insert(place, objects);
        }
    }

    fn update_storage(&mut self, store: &Store, changes: &Changes, outdated: &mut Outdated) {
        let resources = Arc::make_mut(&mut self.inventory.resources);
        if changes.include(kinds::VOLUME) {
            let new = Volumes::of(&store.scheduling);
            let old = &resources.volumes;
            outdated.namespaces.extend(new.not_in(old).chain(old.not_in(&new)).cloned());
            resources.volumes = Arc::new(new);
        }
        if StorageObjects::KINDS.into_iter().any(|kind| changes.include(kind)) {
            resources.storage = Arc::new(StorageObjects::of(store));
        }
        if let Some(copies) = self.indexes.volume_copies.get_mut()
            && changes.kinds().any(VolumeCopies::reads)
        {
            copies.update(store, outdated);
        }
    }

    /// Most updates of a node are heartbeats, which change nothing here.
    fn update_nodes(
        &mut self,
        store: &Store,
        names: &BTreeSet<SharedStr>,
        outdated: &mut Outdated,
    ) {
        if names
            .iter()
            .any(|name| store.nodes.contains_key(name) != self.inventory.find_node(name).is_some())
        {
            self.renumber_nodes(store, names, outdated);
        }
        let inventory = &mut self.inventory;
        if names
            .iter()
            .any(|name| store.scheduling.nodes.get(name) != inventory.resources.offers.get(name))
        {
            Arc::make_mut(&mut inventory.resources).offers =
                Arc::new(store.scheduling.nodes.clone());
        }
        for name in names {
            let Some((id, stored)) = inventory.find_node(name).zip(store.nodes.get(name)) else {
                continue;
            };
            let node = Node { pods: inventory.node(id).pods.clone(), ..stored.clone() };
            if node != *inventory.node(id) {
                outdated
                    .namespaces
                    .extend(node.pods.iter().map(|pod| inventory.pod(*pod).namespace.clone()));
                Arc::make_mut(&mut inventory.resources).nodes[id.0 as usize] = Arc::new(node);
            }
        }
    }

    /// Adds and removes nodes, which shifts the IDs of the others.
    fn renumber_nodes(
        &mut self,
        store: &Store,
        changed: &BTreeSet<SharedStr>,
        outdated: &mut Outdated,
    ) {
        let inventory = &mut self.inventory;
        let nodes = store
            .nodes
            .iter()
            .map(|(name, stored)| match inventory.find_node(name) {
                Some(id) => Arc::clone(&inventory.resources.nodes[id.0 as usize]),
                None => Arc::new(stored.clone()),
            })
            .collect();
        let old = std::mem::replace(&mut Arc::make_mut(&mut inventory.resources).nodes, nodes);
        let new_ids: Vec<_> = old.iter().map(|node| inventory.find_node(&node.name)).collect();
        for pod in
            inventory.sections_mut().iter_mut().flat_map(|section| Arc::make_mut(&mut section.pods))
        {
            pod.node = pod.node.and_then(|id| new_ids[id.0 as usize]);
            if pod.node.is_none() && changed.contains(&pod.node_name) {
                outdated.namespaces.insert(pod.namespace.clone());
            }
        }
    }

    /// Builds the sections again that have counted a rejected claim, or left out one that is accepted.
    fn isolate(&mut self, cluster: &ClusterCache, rejects: impl Fn(&Claim, &Inventory) -> bool) {
        let claims = self.built.iter().flat_map(|built| &built.claims);
        let rejected: BTreeSet<Claim> =
            claims.filter(|claim| rejects(claim, &self.inventory)).cloned().collect();
        let numbers = rejected
            .symmetric_difference(&self.rejected_claims)
            .map(|claim| self.inventory.sections.number_of(&claim.target))
            .collect();
        self.rejected_claims = rejected;
        self.build(cluster, numbers);
    }

    fn build(&mut self, cluster: &ClusterCache, numbers: BTreeSet<usize>) {
        let mut world = World::new(&cluster.store, Origin::Recorded, &cluster.unlistable);
        world.indexes = take(&mut self.indexes);
        world.rejected_claims = take(&mut self.rejected_claims);
        for number in numbers {
            world.scope = self.inventory.sections.scope(number);
            build::put_section(&world, build::pods(&world), &mut self.inventory);
            let built = &mut self.built[number];
            built.claims = world.claims.take();
            let inputs = Vec::from_iter(world.inputs.take());
            if inputs != built.inputs {
                for input in std::mem::replace(&mut built.inputs, inputs) {
                    self.readers.remove(&(input, number));
                }
                self.readers.extend(built.inputs.iter().map(|input| (*input, number)));
            }
            let section = &self.inventory.sections.all[number];
            let limit = *built.first_size.get_or_insert(section.pods.len()) * 2 + MAX_GROWTH;
            self.is_uneven |=
                section.pods.len() > limit && section.contents.index.namespaces().len() > 1;
        }
        self.indexes = world.indexes;
        self.rejected_claims = world.rejected_claims;
    }
}
