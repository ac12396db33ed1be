//! Storage for the objects that an inventory is built from. Numerous kinds are stored as facts, the
//! others as full objects without unused fields.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;

use super::intern::{Interner, SharedStr};
use super::kinds;
use super::relist::{replace_entries, replace_in_kind};
use super::world::namespace;
use crate::base::object::{Object, ObjectRef, namespace_or_default};
use crate::chaos;
use crate::model::inventory::manifests::declared_members::RoleLabels;
use crate::model::inventory::manifests::volume_requests::VolumeRequests;
use crate::model::inventory::objects::budget::PdbSpec;
use crate::model::inventory::objects::claims::StoredClaim;
use crate::model::inventory::objects::node::NodeNetwork;
use crate::model::inventory::objects::pod::{PodFacts, is_dropped_annotation};
use crate::model::inventory::objects::scheduling::{NodeOffer, StoredScheduling};
use crate::model::inventory::objects::service::ServiceFacts;
use crate::model::inventory::objects::volumes::Volume;
use crate::model::inventory::objects::workload::Workload;
use crate::model::inventory::profile::{StoredProfile, is_custom_group, stored_profile};
use crate::model::inventory::{Namespace, Node, database};

/// Entries by namespace and name. Objects without a namespace share one key.
pub(crate) type ByNamespace<T> = BTreeMap<SharedStr, BTreeMap<SharedStr, T>>;

/// Entries by API group and kind.
pub(crate) type ByKind<T> = BTreeMap<SharedStr, BTreeMap<SharedStr, ByNamespace<T>>>;

/// Cached facts and objects that an inventory is built from.
#[derive(Debug, Clone, Default)]
pub(crate) struct Store {
    interner: Interner,
    pub(crate) pods: ByNamespace<Arc<PodFacts>>,
    pub(in crate::model::inventory) workloads: ByKind<Workload>,
    pub(in crate::model::inventory) services: ByNamespace<ServiceFacts>,
    pub(in crate::model::inventory) budgets: ByNamespace<PdbSpec>,
    pub(in crate::model::inventory) claims: ByNamespace<StoredClaim>,
    pub(crate) nodes: BTreeMap<SharedStr, Node>,
    pub(crate) node_networks: BTreeMap<SharedStr, NodeNetwork>,
    pub(in crate::model::inventory) scheduling: StoredScheduling,
    pub(crate) namespaces: BTreeMap<SharedStr, Arc<Namespace>>,
    pub(crate) profiles: BTreeMap<SharedStr, StoredProfile>,
    pub(in crate::model::inventory) role_labels: RoleLabels,
    /// Empty unless the objects are manifests.
    pub(in crate::model::inventory) volume_requests: VolumeRequests,
    /// Objects of all other kinds, and objects of the kinds above that may be chaos.
    pub(crate) objects: ByKind<Arc<Object>>,
}

impl Store {
    pub(in crate::model::inventory) fn from_objects(objects: &[Object]) -> Self {
        let mut store = Self::default();
        for object in objects {
            store.put(object);
        }
        store
    }

    /// Stores the data that verdicts need from an object, replacing any entry with the same name.
    /// Returns the full object if it was stored.
    pub(in crate::model::inventory) fn put(&mut self, object: &Object) -> Option<Arc<Object>> {
        let reference = object.reference();
        let interner = &mut self.interner;
        interner.collect_garbage();
        let ns = interner.string(namespace(object));
        let name = interner.string(&reference.name);
        let kind = (reference.group.as_str(), reference.kind.as_str());
        if kind == kinds::POD {
            let facts = Arc::new(PodFacts::from_object(object, interner));
            self.pods.entry(ns).or_default().insert(name, facts);
        } else if kind == kinds::SERVICE {
            let service = ServiceFacts::from_object(object, interner);
            self.services.entry(ns).or_default().insert(name, service);
        } else if kind == kinds::BUDGET {
            let spec = PdbSpec::from_object(object);
            self.budgets.entry(ns).or_default().insert(name, spec);
        } else if kind == kinds::CLAIM {
            let claim = StoredClaim::from_object(object, interner);
            self.claims.entry(ns).or_default().insert(name, claim);
        } else if kind == kinds::NODE {
            self.scheduling.nodes.insert(name.clone(), Arc::new(NodeOffer::from_object(object)));
            self.node_networks.insert(name.clone(), NodeNetwork::from_object(object));
            self.nodes.insert(name, Node::from_object(object, interner));
        } else if kind == kinds::VOLUME {
            self.scheduling.volumes.insert(name, Arc::new(Volume::from_object(object)));
        } else if kind == kinds::NAMESPACE {
            let namespace = Arc::new(Namespace::from_object(object));
            self.namespaces.insert(name, namespace);
        } else if kind == kinds::PROFILE {
            self.profiles.insert(name, stored_profile(object));
        } else {
            self.put_workload(object, ns, name);
        }
        self.put_full(object)
    }

    /// Stores the facts of a workload, unless they can be inferred from its pods' labels.
    fn put_workload(&mut self, object: &Object, ns: SharedStr, name: SharedStr) {
        if !may_own_pods(object) {
            return;
        }
        let workload = Workload::from_object(object, &mut self.interner);
        let reference = object.reference();
        let kinds = entry(&mut self.workloads, &reference.group, &mut self.interner);
        let by_namespace = entry(kinds, &reference.kind, &mut self.interner);
        let names = by_namespace.entry(ns).or_default();
        if workload.is_inferable_from_pods(&name) {
            names.remove(&name);
        } else {
            names.insert(name, workload);
        }
    }

    /// Stores the full object, without unused fields, if a reader needs more than its facts.
    fn put_full(&mut self, object: &Object) -> Option<Arc<Object>> {
        let reference = object.reference();
        if !needs_full_object(object) {
            self.remove_full(reference);
            return None;
        }
        let interner = &mut self.interner;
        let ns = interner.string(namespace(object));
        let name = interner.string(&reference.name);
        let kinds = entry(&mut self.objects, &reference.group, interner);
        let by_namespace = entry(kinds, &reference.kind, interner);
        let names = by_namespace.entry(ns).or_default();
        let full = Arc::new(strip_unused(object));
        names.insert(name, Arc::clone(&full));
        Some(full)
    }

    /// Removes an object.
    pub(in crate::model::inventory) fn remove(&mut self, reference: &ObjectRef) {
        let kind = (reference.group.as_str(), reference.kind.as_str());
        let ns = namespace_or_default(&reference.namespace);
        let name = reference.name.as_str();
        if kind == kinds::POD {
            remove_entry(&mut self.pods, ns, name);
        } else if kind == kinds::SERVICE {
            remove_entry(&mut self.services, ns, name);
        } else if kind == kinds::BUDGET {
            remove_entry(&mut self.budgets, ns, name);
        } else if kind == kinds::CLAIM {
            remove_entry(&mut self.claims, ns, name);
        } else if kind == kinds::NODE {
            self.nodes.remove(name);
            self.node_networks.remove(name);
            self.scheduling.nodes.remove(name);
        } else if kind == kinds::VOLUME {
            self.scheduling.volumes.remove(name);
        } else if kind == kinds::NAMESPACE {
            self.namespaces.remove(name);
        } else if kind == kinds::PROFILE {
            self.profiles.remove(name);
        } else if let Some(by_namespace) =
            of_kind_mut(&mut self.workloads, &reference.group, &reference.kind)
        {
            remove_entry(by_namespace, ns, name);
        }
        self.remove_full(reference);
    }

    fn remove_full(&mut self, reference: &ObjectRef) {
        if let Some(by_namespace) =
            of_kind_mut(&mut self.objects, &reference.group, &reference.kind)
        {
            remove_entry(by_namespace, namespace_or_default(&reference.namespace), &reference.name);
        }
    }

    /// Replaces all objects of a kind with those in `list`. Returns the namespaces in which any differs, or the names
    /// of those that differ if the kind has no namespaces.
    pub(in crate::model::inventory) fn replace_kind(
        &mut self,
        group: &str,
        kind: &str,
        list: Self,
    ) -> Vec<SharedStr> {
        let mut changed = Vec::new();
        if (group, kind) == kinds::POD {
            changed = replace_entries(&mut self.pods, list.pods);
        } else if (group, kind) == kinds::SERVICE {
            changed = replace_entries(&mut self.services, list.services);
        } else if (group, kind) == kinds::BUDGET {
            changed = replace_entries(&mut self.budgets, list.budgets);
        } else if (group, kind) == kinds::CLAIM {
            changed = replace_entries(&mut self.claims, list.claims);
        } else if (group, kind) == kinds::NODE {
            changed = replace_entries(&mut self.nodes, list.nodes);
            changed.extend(replace_entries(&mut self.scheduling.nodes, list.scheduling.nodes));
            self.node_networks = list.node_networks;
        } else if (group, kind) == kinds::VOLUME {
            changed = replace_entries(&mut self.scheduling.volumes, list.scheduling.volumes);
        } else if (group, kind) == kinds::NAMESPACE {
            changed = replace_entries(&mut self.namespaces, list.namespaces);
        } else if (group, kind) == kinds::PROFILE {
            // Their full objects show whether they have changed.
            self.profiles = list.profiles;
        }

        changed.extend(replace_in_kind(&mut self.workloads, list.workloads, group, kind));
        changed.extend(replace_in_kind(&mut self.objects, list.objects, group, kind));
        self.interner.merge(list.interner);
        changed
    }

    /// Whether a whole list of a kind has been stored.
    pub(in crate::model::inventory) fn is_listed(&self, kind: kinds::Kind) -> bool {
        self.objects.get(kind.group()).is_some_and(|kinds| kinds.contains_key(kind.name()))
    }

    /// Returns the number of stored objects of a kind.
    pub(crate) fn count(&self, group: &str, kind: &str) -> usize {
        let objects = of_kind(&self.objects, group, kind).map_or(0, size);
        if (group, kind) == kinds::POD {
            size(&self.pods)
        } else if (group, kind) == kinds::SERVICE {
            size(&self.services)
        } else if (group, kind) == kinds::BUDGET {
            size(&self.budgets)
        } else if (group, kind) == kinds::CLAIM {
            size(&self.claims)
        } else if (group, kind) == kinds::NODE {
            self.nodes.len()
        } else if (group, kind) == kinds::VOLUME {
            self.scheduling.volumes.len()
        } else if (group, kind) == kinds::NAMESPACE {
            self.namespaces.len()
        } else {
            objects.max(of_kind(&self.workloads, group, kind).map_or(0, size))
        }
    }

    /// Returns the full objects of a kind, sorted by namespace and name.
    pub(crate) fn all(
        &self,
        group: &str,
        kind: &str,
    ) -> impl Iterator<Item = &Arc<Object>> + use<'_> {
        let by_namespace =
            of_kind(&self.objects, group, kind).into_iter().flat_map(BTreeMap::values);
        by_namespace.flat_map(BTreeMap::values)
    }

    pub(crate) fn find(&self, kind: kinds::Kind, namespace: &str, name: &str) -> Option<&Object> {
        of_kind(&self.objects, kind.group, kind.name)?.get(namespace)?.get(name).map(Arc::as_ref)
    }

    /// Returns the full objects of a kind in a namespace, sorted by name.
    pub(super) fn all_in(
        &self,
        (group, kind): (&str, &str),
        namespace: &str,
    ) -> impl Iterator<Item = &Arc<Object>> + use<'_> {
        of_kind(&self.objects, group, kind)
            .and_then(|all| all.get(namespace))
            .into_iter()
            .flat_map(BTreeMap::values)
    }

    /// Returns the API group and kind of the full objects, with each namespace that has any.
    pub(super) fn full_kinds(
        &self,
    ) -> impl Iterator<Item = (&SharedStr, &SharedStr, &ByNamespace<Arc<Object>>)> {
        self.objects
            .iter()
            .flat_map(|(group, kinds)| {
                kinds.iter().map(move |(kind, namespaces)| (group, kind, namespaces))
            })
            .filter(|(.., namespaces)| !namespaces.is_empty())
    }

    /// Returns all full objects, sorted by kind, namespace and name.
    pub(in crate::model::inventory) fn full_objects(&self) -> impl Iterator<Item = &Arc<Object>> {
        let kinds = self.objects.values().flat_map(BTreeMap::values);
        let by_namespace = kinds.flat_map(BTreeMap::values);
        by_namespace.flat_map(BTreeMap::values)
    }
}

/// Whether an object may own pods. Built-in kinds qualify only with a template or replicas.
pub(super) fn may_own_pods(object: &Object) -> bool {
    let has_template = object.spec().get("template").is_set();
    has_template || object.spec().get("replicas").is_set() || object.reference().group.contains('.')
}

/// Kinds that are stored only as facts, unless they are declared as chaos.
const FACT_KINDS: &[kinds::Kind] = &[
    kinds::POD,
    kinds::SERVICE,
    kinds::BUDGET,
    kinds::NODE,
    kinds::VOLUME,
    kinds::CLAIM,
    kinds::NAMESPACE,
    kinds::REPLICATION_CONTROLLER,
    kinds::DAEMON_SET,
    kinds::DEPLOYMENT,
    kinds::REPLICA_SET,
    kinds::STATEFUL_SET,
    kinds::ROLLOUT,
    kinds::JOB,
];

/// Whether an object's kind is stored as facts.
pub(super) fn is_stored_as_facts(object: &Object) -> bool {
    let reference = object.reference();
    let kind = (reference.group.as_str(), reference.kind.as_str());
    FACT_KINDS.iter().any(|it| kind == *it)
}

/// Labels of the objects that an ExperimentRun has created or changed. They are cleaned up from the
/// cache.
const RUN_LABELS: [&str; 2] = ["firebreak.dev/run-uid", "firebreak.dev/changed-by"];

/// Whether any reader needs more of an object than its facts.
pub(super) fn needs_full_object(object: &Object) -> bool {
    let reference = object.reference();
    let kind = (reference.group.as_str(), reference.kind.as_str());
    if is_stored_as_facts(object) {
        return chaos::may_be_live(object)
            || RUN_LABELS.iter().any(|it| object.label(it).is_some())
            || database::is_backup_or_restore_job(object)
            || chaos::runs_for_audit(object);
    }
    let is_referenced = chaos::ReferencedObjects::stores_kind_of(object);
    // A profile may read any custom resource, and may be added later.
    let is_read = || is_custom_group(kind.0) || kinds::rows().any(|row| kind == row.kind);
    chaos::has_reader(&reference.group, &reference.kind) || (!is_referenced && is_read())
}

/// Large fields that no reader uses, as parent pointer and key.
const DROPPED_FIELDS: &[(&str, &str)] = &[("/metadata", "managedFields")];

/// Removes the pod spec of a Job or CronJob that is kept only as the evidence of a backup or a restore.
fn drop_unread_pod_spec(object: &Object, value: &mut Value) {
    let template = match object.reference().kind.as_str() {
        "CronJob" => "/spec/jobTemplate/spec/template",
        _ => "/spec/template",
    };
    let is_read = chaos::may_be_live(object)
        || chaos::runs_for_audit(object)
        || chaos::erases_claim(object)
        || chaos::writes_to_claim(object);

    if !is_read && let Some(Value::Object(template)) = value.pointer_mut(template) {
        template.remove("spec");
    }
}

/// Returns a copy of an object without the fields that no reader uses.
pub(super) fn strip_unused(object: &Object) -> Object {
    let mut value = object.value().clone();
    database::note_dumped_hosts(object, &mut value);
    if object.reference().group == "batch" {
        drop_unread_pod_spec(object, &mut value);
    }
    for (parent, key) in DROPPED_FIELDS {
        if let Some(Value::Object(parent)) = value.pointer_mut(parent) {
            parent.remove(*key);
        }
    }
    if let Some(Value::Object(annotations)) = value.pointer_mut("/metadata/annotations") {
        annotations.retain(|key, _| !is_dropped_annotation(key));
    }
    // The identifying fields are still present.
    let stripped = Object::new(value).map(|it| it.in_namespace(&object.reference().namespace));
    stripped.unwrap_or_else(|_| object.clone())
}

fn entry<'m, T: Default>(
    map: &'m mut BTreeMap<SharedStr, T>,
    key: &str,
    interner: &mut Interner,
) -> &'m mut T {
    map.entry(interner.string(key)).or_default()
}

fn of_kind<'k, T>(kinds: &'k ByKind<T>, group: &str, kind: &str) -> Option<&'k ByNamespace<T>> {
    kinds.get(group)?.get(kind)
}

fn size<T>(by_namespace: &ByNamespace<T>) -> usize {
    by_namespace.values().map(BTreeMap::len).sum()
}

fn of_kind_mut<'k, T>(
    kinds: &'k mut ByKind<T>,
    group: &str,
    kind: &str,
) -> Option<&'k mut ByNamespace<T>> {
    kinds.get_mut(group)?.get_mut(kind)
}

fn remove_entry<T>(by_namespace: &mut ByNamespace<T>, ns: &str, name: &str) {
    if let Some(names) = by_namespace.get_mut(ns) {
        names.remove(name);
        if names.is_empty() {
            by_namespace.remove(ns);
        }
    }
}
