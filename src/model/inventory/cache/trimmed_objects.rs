//! Trimmed copies of an inventory's source objects. They are retained when reviews are recorded, so
//! that a subset can be written out later.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;

use super::store::is_stored_as_facts;
use super::trim::trim_for_recording;
use crate::base::object::{Object, ObjectRef};
use crate::chaos::{self, ReferencedObjects};

/// API group and kind.
pub(super) type Kind = (String, String);

/// Objects by name. Shared, so that data unchanged since the last inventory is stored once.
type ByName = Arc<BTreeMap<String, TrimmedObject>>;

/// Kinds that are numerous in every namespace, in addition to those stored as facts.
const NUMEROUS_KINDS: &[(&str, &str)] = &[
    ("networking.k8s.io", "NetworkPolicy"),
    ("rbac.authorization.k8s.io", "Role"),
    ("rbac.authorization.k8s.io", "RoleBinding"),
];

/// An object in its recorded form.
#[derive(Debug, Clone)]
struct TrimmedObject {
    /// Serialized JSON, which takes a fraction of the memory of a `Value`.
    json: Arc<str>,
    matters_everywhere: bool,
}

/// Identity and scope of a trimmed object.
#[derive(Debug, Clone, Copy)]
pub struct TrimmedObjectRef<'e> {
    /// API group and kind.
    pub(crate) kind: (&'e str, &'e str),
    /// Namespace; empty for a cluster-scoped kind.
    pub(crate) namespace: &'e str,
    /// Name.
    pub(crate) name: &'e str,
    /// Whether it can affect verdicts in other namespaces, as live chaos, databases and backups
    /// can.
    pub(crate) matters_everywhere: bool,
}

/// Trimmed copies of the objects that an inventory was built from.
#[derive(Debug, Clone, Default)]
pub struct TrimmedObjects {
    kinds: BTreeMap<Kind, BTreeMap<String, ByName>>,
    unlistable: BTreeMap<Kind, String>,
}

impl TrimmedObjects {
    /// Returns the objects that match the filter, sorted by kind, namespace and name.
    #[must_use]
    pub fn objects(&self, filter: impl Fn(TrimmedObjectRef<'_>) -> bool) -> Vec<Value> {
        let mut found = Vec::new();
        for ((group, kind), by_namespace) in &self.kinds {
            for (namespace, names) in by_namespace {
                let filter = names.iter().filter(|(name, object)| {
                    filter(TrimmedObjectRef {
                        kind: (group, kind),
                        namespace,
                        name,
                        matters_everywhere: object.matters_everywhere,
                    })
                });
                // The JSON was serialized from a `Value`, so it always parses.
                found.extend(filter.filter_map(|(_, it)| serde_json::from_str(&it.json).ok()));
            }
        }
        found
    }

    /// Returns the API group and kind of each listed kind that chaos objects refer to. For these
    /// kinds, an object that is absent does not exist.
    pub(crate) fn listed(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let known = |(group, kind): &(&str, &str)| {
            let kind = ((*group).to_owned(), (*kind).to_owned());
            self.kinds.contains_key(&kind)
        };
        ReferencedObjects::kinds().filter(known)
    }

    /// Returns the kinds that cannot be listed, with the reasons.
    #[must_use]
    pub(crate) fn unlistable(&self) -> &BTreeMap<(String, String), String> {
        &self.unlistable
    }

    /// Returns a copy in which these kinds are marked as not listable.
    pub(super) fn with_unlistable(&self, unlistable: &BTreeMap<Kind, String>) -> Self {
        Self { unlistable: unlistable.clone(), ..self.clone() }
    }

    pub(in crate::model::inventory) fn put(&mut self, object: &Object) {
        let affects_chaos =
            !crate::model::inventory::OPTIONAL_KINDS.contains(&object.reference().kind.as_str());
        let Some(trimmed) = trim_for_recording(object).filter(|_| affects_chaos) else {
            self.remove(object.reference());
            return;
        };
        let ObjectRef { group, kind, namespace, name, .. } = object.reference().clone();
        let entry = TrimmedObject {
            json: trimmed.value().to_string().into(),
            matters_everywhere: matters_everywhere(object),
        };
        let by_namespace = self.kinds.entry((group, kind)).or_default();
        let names = by_namespace.entry(namespace).or_default();
        Arc::make_mut(names).insert(name, entry);
    }

    pub(in crate::model::inventory) fn remove(&mut self, reference: &ObjectRef) {
        let kind = (reference.group.clone(), reference.kind.clone());
        let by_namespace = self.kinds.get_mut(&kind);
        if let Some(names) = by_namespace.and_then(|it| it.get_mut(&reference.namespace)) {
            Arc::make_mut(names).remove(&reference.name);
        }
    }

    /// Replaces all objects of a kind with those in `list`.
    pub(in crate::model::inventory) fn replace_kind(
        &mut self,
        group: &str,
        kind: &str,
        mut list: Self,
    ) {
        let kind = (group.to_owned(), kind.to_owned());
        let listed = list.kinds.remove(&kind).unwrap_or_default();
        self.kinds.insert(kind, listed);
    }
}

/// Whether an object can affect verdicts outside its own namespace. Pods, workloads and objects
/// that select pods cannot, unless they are chaos.
fn matters_everywhere(object: &Object) -> bool {
    let is_numerous = NUMEROUS_KINDS.iter().any(|(group, kind)| object.is(group, kind));
    !(is_numerous || is_stored_as_facts(object)) || chaos::may_be_live(object)
}
