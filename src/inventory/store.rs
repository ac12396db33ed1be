//! Storage for the objects that an inventory is built from. Numerous kinds are stored as facts, the
//! others as full objects without unused fields.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;

use super::budget::Wish;
use super::database;
use super::kinds;
use super::pod::{Facts, is_dropped};
use super::service::Address;
use super::words::{Text, Words};
use super::workload::Workload;
use super::world::namespace;
use super::{Namespace, Node};
use crate::fault;
use crate::object::{Object, ObjectRef, place};

/// Entries by namespace and name. Objects without a namespace share one key.
pub(super) type ByPlace<T> = BTreeMap<Text, BTreeMap<Text, T>>;

/// Entries by API group and kind.
type ByKind<T> = BTreeMap<Text, BTreeMap<Text, ByPlace<T>>>;

/// Cached facts and objects that an inventory is built from.
#[derive(Debug, Clone, Default)]
pub(super) struct Store {
    words: Words,
    pub(super) pods: ByPlace<Arc<Facts>>,
    pub(super) workloads: ByKind<Workload>,
    pub(super) services: ByPlace<Address>,
    pub(super) budgets: ByPlace<Wish>,
    pub(super) nodes: BTreeMap<Text, Node>,
    pub(super) namespaces: BTreeMap<Text, Arc<Namespace>>,
    /// Objects of all other kinds, and objects of the kinds above that may be chaos.
    pub(super) objects: ByKind<Arc<Object>>,
}

impl Store {
    pub(super) fn of(objects: &[Object]) -> Self {
        let mut store = Self::default();
        for object in objects {
            store.put(object);
        }
        store
    }

    /// Stores the data that verdicts need from an object, replacing any entry with the same name.
    /// Returns the full object if it was stored.
    pub(super) fn put(&mut self, object: &Object) -> Option<Arc<Object>> {
        let reference = object.reference();
        let words = &mut self.words;
        words.tidy();
        let (place, name) = (words.text(namespace(object)), words.text(&reference.name));
        let kind = (reference.group.as_str(), reference.kind.as_str());
        if kind == kinds::POD {
            let facts = Arc::new(Facts::recorded(object, words));
            self.pods.entry(place).or_default().insert(name, facts);
        } else if kind == kinds::SERVICE {
            let address = Address::recorded(object, words);
            self.services
                .entry(place)
                .or_default()
                .insert(name, address);
        } else if kind == kinds::BUDGET {
            let wish = Wish::recorded(object);
            self.budgets.entry(place).or_default().insert(name, wish);
        } else if kind == kinds::NODE {
            self.nodes.insert(name, Node::recorded(object, words));
        } else if kind == kinds::NAMESPACE {
            let namespace = Arc::new(Namespace::recorded(object));
            self.namespaces.insert(name, namespace);
        } else {
            self.put_other(object, (place, name));
        }
        self.put_whole(object)
    }

    /// Stores the facts of a workload, unless they can be inferred from its pods' labels.
    fn put_other(&mut self, object: &Object, (place, name): (Text, Text)) {
        if !makes_pods(object) {
            return;
        }
        let workload = Workload::recorded(object, &mut self.words);
        let reference = object.reference();
        let kinds = entry(&mut self.workloads, &reference.group, &mut self.words);
        let places = entry(kinds, &reference.kind, &mut self.words);
        let names = places.entry(place).or_default();
        if workload.is_told_by_its_pods(&name) {
            names.remove(&name);
        } else {
            names.insert(name, workload);
        }
    }

    /// Stores the full object, without unused fields, if a reader needs more than its facts.
    fn put_whole(&mut self, object: &Object) -> Option<Arc<Object>> {
        let reference = object.reference();
        if !is_read_whole(object) {
            self.remove_whole(reference);
            return None;
        }
        let words = &mut self.words;
        let (place, name) = (words.text(namespace(object)), words.text(&reference.name));
        let kinds = entry(&mut self.objects, &reference.group, words);
        let places = entry(kinds, &reference.kind, words);
        let names = places.entry(place).or_default();
        let whole = Arc::new(trimmed(object));
        names.insert(name, Arc::clone(&whole));
        Some(whole)
    }

    /// Removes an object.
    pub(super) fn remove(&mut self, reference: &ObjectRef) {
        let kind = (reference.group.as_str(), reference.kind.as_str());
        let (place, name) = (place(&reference.namespace), reference.name.as_str());
        if kind == kinds::POD {
            take(&mut self.pods, place, name);
        } else if kind == kinds::SERVICE {
            take(&mut self.services, place, name);
        } else if kind == kinds::BUDGET {
            take(&mut self.budgets, place, name);
        } else if kind == kinds::NODE {
            self.nodes.remove(name);
        } else if kind == kinds::NAMESPACE {
            self.namespaces.remove(name);
        } else if let Some(places) = of_kind_mut(&mut self.workloads, kind) {
            take(places, place, name);
        }
        self.remove_whole(reference);
    }

    fn remove_whole(&mut self, reference: &ObjectRef) {
        let kind = (reference.group.as_str(), reference.kind.as_str());
        if let Some(places) = of_kind_mut(&mut self.objects, kind) {
            take(places, place(&reference.namespace), &reference.name);
        }
    }

    /// Replaces all objects of a kind with those in `list`.
    pub(super) fn adopt(&mut self, kind: (&str, &str), list: Self) {
        if kind == kinds::POD {
            self.pods = list.pods;
        } else if kind == kinds::SERVICE {
            self.services = list.services;
        } else if kind == kinds::BUDGET {
            self.budgets = list.budgets;
        } else if kind == kinds::NODE {
            self.nodes = list.nodes;
        } else if kind == kinds::NAMESPACE {
            self.namespaces = list.namespaces;
        }
        replace(&mut self.workloads, list.workloads, kind);
        replace(&mut self.objects, list.objects, kind);
        self.words.absorb(list.words);
    }

    /// Returns the number of stored objects of a kind.
    pub(super) fn count(&self, kind: (&str, &str)) -> usize {
        let objects = of_kind(&self.objects, kind).map_or(0, size);
        if kind == kinds::POD {
            size(&self.pods)
        } else if kind == kinds::SERVICE {
            size(&self.services)
        } else if kind == kinds::BUDGET {
            size(&self.budgets)
        } else if kind == kinds::NODE {
            self.nodes.len()
        } else if kind == kinds::NAMESPACE {
            self.namespaces.len()
        } else {
            objects.max(of_kind(&self.workloads, kind).map_or(0, size))
        }
    }

    /// Returns the full objects of a kind, sorted by namespace and name.
    pub(super) fn all(&self, kind: (&str, &str)) -> impl Iterator<Item = &Arc<Object>> + use<'_> {
        let places = of_kind(&self.objects, kind)
            .into_iter()
            .flat_map(BTreeMap::values);
        places.flat_map(BTreeMap::values)
    }

    /// Returns all full objects, sorted by kind, namespace and name.
    pub(super) fn whole(&self) -> impl Iterator<Item = &Arc<Object>> {
        let kinds = self.objects.values().flat_map(BTreeMap::values);
        let places = kinds.flat_map(BTreeMap::values);
        places.flat_map(BTreeMap::values)
    }
}

/// Whether an object may own pods. Built-in kinds qualify only with a template or replicas.
pub(super) fn makes_pods(object: &Object) -> bool {
    let has_template = object.spec().get("template").is_set();
    has_template || object.spec().get("replicas").is_set() || object.reference().group.contains('.')
}

/// Kinds that are stored only as facts, unless they are declared as chaos.
const IN_FACTS: &[kinds::Kind] = &[
    kinds::POD,
    kinds::SERVICE,
    kinds::BUDGET,
    kinds::NODE,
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
pub(super) fn is_in_facts(object: &Object) -> bool {
    let reference = object.reference();
    let kind = (reference.group.as_str(), reference.kind.as_str());
    IN_FACTS.iter().any(|it| kind == *it)
}

/// Whether any reader needs more of an object than its facts.
pub(super) fn is_read_whole(object: &Object) -> bool {
    let reference = object.reference();
    let kind = (reference.group.as_str(), reference.kind.as_str());
    if is_in_facts(object) {
        return fault::may_be_live(object)
            || database::is_trace(object)
            || fault::runs_for_audit(object);
    }
    let around = fault::Surroundings::keeps(object);
    fault::is_read(kind) || (!around && kinds::ROWS.iter().any(|row| kind == row.kind))
}

/// Large fields that no reader uses, as parent pointer and key.
const DROPPED: &[(&str, &str)] = &[("/metadata", "managedFields")];
/// Removes fields that may hold credentials from a workload that is not chaos, unless the audit
/// needs them.
fn redact(object: &Object, value: &mut Value) {
    let path = match object.reference().kind.as_str() {
        "CronJob" => "/spec/jobTemplate/spec/template",
        "Pod" => "",
        _ => "/spec/template",
    };
    let Some(Value::Object(template)) = value.pointer_mut(path) else {
        return;
    };
    let needs_commands = fault::runs_for_audit(object);
    if !needs_commands && !fault::mounts_for_audit(object) {
        if object.reference().group == "batch" {
            template.remove("spec");
        }
        return;
    }
    for list in ["containers", "initContainers"] {
        let containers = template
            .get_mut("spec")
            .and_then(|it| it.get_mut(list)?.as_array_mut());
        for container in containers
            .into_iter()
            .flatten()
            .filter_map(Value::as_object_mut)
        {
            let variables = container.get_mut("env").and_then(Value::as_array_mut);
            for variable in variables
                .into_iter()
                .flatten()
                .filter_map(Value::as_object_mut)
            {
                variable.remove("value");
            }
            container
                .retain(|key, _| needs_commands || !["args", "command"].contains(&key.as_str()));
        }
    }
}

/// Returns a copy of an object without the fields that no reader uses.
pub(super) fn trimmed(object: &Object) -> Object {
    let mut value = object.value().clone();
    if fault::is_workload(object) && !fault::may_be_live(object) {
        redact(object, &mut value);
    }
    for (parent, key) in DROPPED {
        if let Some(Value::Object(parent)) = value.pointer_mut(parent) {
            parent.remove(*key);
        }
    }
    if let Some(Value::Object(annotations)) = value.pointer_mut("/metadata/annotations") {
        annotations.retain(|key, _| !is_dropped(key));
    }
    // The identifying fields are still present.
    let kept = Object::new(value).map(|it| it.in_namespace(&object.reference().namespace));
    kept.unwrap_or_else(|_| object.clone())
}

fn entry<'m, T: Default>(
    map: &'m mut BTreeMap<Text, T>,
    key: &str,
    words: &mut Words,
) -> &'m mut T {
    map.entry(words.text(key)).or_default()
}

fn of_kind<'k, T>(kinds: &'k ByKind<T>, (group, kind): (&str, &str)) -> Option<&'k ByPlace<T>> {
    kinds.get(group)?.get(kind)
}

fn replace<T>(kinds: &mut ByKind<T>, mut list: ByKind<T>, (group, kind): (&str, &str)) {
    let listed = list.get_mut(group).and_then(|it| it.remove(kind));
    let known = kinds.entry(group.into()).or_default();
    known.insert(kind.into(), listed.unwrap_or_default());
}

fn size<T>(places: &ByPlace<T>) -> usize {
    places.values().map(BTreeMap::len).sum()
}

fn of_kind_mut<'k, T>(
    kinds: &'k mut ByKind<T>,
    (group, kind): (&str, &str),
) -> Option<&'k mut ByPlace<T>> {
    kinds.get_mut(group)?.get_mut(kind)
}

fn take<T>(places: &mut ByPlace<T>, place: &str, name: &str) {
    if let Some(names) = places.get_mut(place) {
        names.remove(name);
        if names.is_empty() {
            places.remove(place);
        }
    }
}
