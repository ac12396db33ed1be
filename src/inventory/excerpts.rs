//! What an inventory is made of, as objects again: kept beside it where reviews are recorded, so that a part
//! of it can be written down later.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;

use super::excerpt::excerpt;
use super::store::is_in_facts;
use crate::fault::{self, Surroundings};
use crate::object::{Object, ObjectRef};

/// API group and kind.
type Kind = (String, String);

/// By name. Shared, so that what did not change since the last inventory is kept once.
type Names = Arc<BTreeMap<String, Excerpt>>;

/// What there are many of in every namespace, beside what is kept as facts.
const MANY: &[(&str, &str)] = &[
    ("networking.k8s.io", "NetworkPolicy"),
    ("rbac.authorization.k8s.io", "Role"),
    ("rbac.authorization.k8s.io", "RoleBinding"),
];

/// An object as it is recorded.
#[derive(Debug, Clone)]
struct Excerpt {
    /// JSON, which takes a fraction of the memory of a value.
    text: Arc<str>,
    matters_everywhere: bool,
}

/// Where an object is.
#[derive(Debug, Clone, Copy)]
pub struct Spot<'e> {
    /// API group and kind.
    pub kind: (&'e str, &'e str),
    /// Namespace, empty where the kind has none.
    pub namespace: &'e str,
    /// Name.
    pub name: &'e str,
    /// Whether it may matter to what happens in other namespaces, as live chaos, databases and backups may.
    pub matters_everywhere: bool,
}

/// What an inventory is made of.
#[derive(Debug, Clone, Default)]
pub struct Excerpts {
    kinds: BTreeMap<Kind, BTreeMap<String, Names>>,
    unlisted: BTreeMap<Kind, String>,
}

impl Excerpts {
    /// Every object that is `wanted`, by kind, namespace and name.
    #[must_use]
    pub fn objects(&self, wanted: impl Fn(Spot<'_>) -> bool) -> Vec<Value> {
        let mut found = Vec::new();
        for ((group, kind), places) in &self.kinds {
            for (namespace, names) in places {
                let wanted = names.iter().filter(|(name, excerpt)| {
                    wanted(Spot {
                        kind: (group, kind),
                        namespace,
                        name,
                        matters_everywhere: excerpt.matters_everywhere,
                    })
                });
                // It was written from a value.
                found.extend(wanted.filter_map(|(_, it)| serde_json::from_str(&it.text).ok()));
            }
        }
        found
    }

    /// API group and kind of what chaos objects refer to and was listed: what is not among the objects is
    /// not there.
    pub fn listed(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let known = |(group, kind): &(&str, &str)| {
            let kind = ((*group).to_owned(), (*kind).to_owned());
            self.kinds.contains_key(&kind)
        };
        Surroundings::kinds().filter(known)
    }

    /// The kinds whose objects cannot be known, and why.
    #[must_use]
    pub fn unlisted(&self) -> &BTreeMap<(String, String), String> {
        &self.unlisted
    }

    /// The same, where these kinds cannot be known.
    pub(super) fn with_unlisted(&self, unlisted: &BTreeMap<Kind, String>) -> Self {
        Self {
            unlisted: unlisted.clone(),
            ..self.clone()
        }
    }

    pub(super) fn put(&mut self, object: &Object) {
        let Some(kept) = excerpt(object) else {
            self.remove(object.reference());
            return;
        };
        let ObjectRef {
            group,
            kind,
            namespace,
            name,
            ..
        } = object.reference().clone();
        let excerpt = Excerpt {
            text: kept.value().to_string().into(),
            matters_everywhere: matters_everywhere(object),
        };
        let places = self.kinds.entry((group, kind)).or_default();
        let names = places.entry(namespace).or_default();
        Arc::make_mut(names).insert(name, excerpt);
    }

    pub(super) fn remove(&mut self, reference: &ObjectRef) {
        let kind = (reference.group.clone(), reference.kind.clone());
        let places = self.kinds.get_mut(&kind);
        if let Some(names) = places.and_then(|it| it.get_mut(&reference.namespace)) {
            Arc::make_mut(names).remove(&reference.name);
        }
    }

    /// Takes what `list` has of a kind in place of what is here.
    pub(super) fn adopt(&mut self, (group, kind): (&str, &str), mut list: Self) {
        let kind = (group.to_owned(), kind.to_owned());
        let listed = list.kinds.remove(&kind).unwrap_or_default();
        self.kinds.insert(kind, listed);
    }
}

/// Whether an object may matter to what happens in other namespaces than its own. Pods, what makes them,
/// and what is said of them by selectors does not, unless it is chaos.
fn matters_everywhere(object: &Object) -> bool {
    let many = MANY.iter().any(|(group, kind)| object.is(group, kind));
    !(many || is_in_facts(object)) || fault::may_be_live(object)
}
