//! The objects that chaos objects refer to and that are needed to interpret them: the
//! ChaosExperiment of an engine, the template of a workflow, the RBAC rules of a ServiceAccount.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{LITMUS, argo};
use crate::base::object::{Object, ObjectRef};

/// API group and kind.
type Kind<'k> = (&'k str, &'k str);

const RBAC_GROUP: &str = "rbac.authorization.k8s.io";

/// Kinds that are stored because a reader needs them.
const KINDS: &[Kind<'static>] = &[
    (LITMUS, "ChaosEngine"),
    (LITMUS, "ChaosExperiment"),
    (LITMUS, "ChaosSchedule"),
    (argo::GROUP, "ClusterWorkflowTemplate"),
    (argo::GROUP, "CronWorkflow"),
    (argo::GROUP, "WorkflowTemplate"),
    (RBAC_GROUP, "ClusterRole"),
    (RBAC_GROUP, "ClusterRoleBinding"),
    (RBAC_GROUP, "Role"),
    (RBAC_GROUP, "RoleBinding"),
];

/// Objects are shared, so that a copy with a few more objects is cheap.
type ByName = BTreeMap<String, Arc<Object>>;

/// The known objects that a chaos object may refer to.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ReferencedObjects {
    kinds: BTreeMap<Kind<'static>, BTreeMap<String, ByName>>,
    /// Kinds for which every object is known.
    complete_kinds: BTreeSet<Kind<'static>>,
    /// Maximum number of pods or nodes that the selectors of the object being read match, if known.
    pub(super) listed_targets: Option<usize>,
}

impl ReferencedObjects {
    /// No objects are known.
    pub const NONE: &Self =
        &Self { kinds: BTreeMap::new(), complete_kinds: BTreeSet::new(), listed_targets: None };

    pub(super) fn with_listed_targets(&self, listed: usize) -> Self {
        Self { listed_targets: Some(listed), ..self.clone() }
    }

    /// Returns the worst case for a workload: no RBAC permissions are known, and there is no
    /// ChaosEngine to account for a Litmus workload.
    #[must_use]
    pub(crate) fn worst_case() -> Self {
        Self { complete_kinds: BTreeSet::from([(LITMUS, "ChaosEngine")]), ..Self::default() }
    }

    /// Collects the `objects` that a chaos object may refer to. Of two with the same name, the
    /// later one wins.
    #[must_use]
    pub fn of(objects: &[Object]) -> Self {
        let mut referenced = Self::default();
        for object in objects.iter().filter(|it| Self::stores_kind_of(it)) {
            referenced.insert(Arc::new(object.clone()));
        }
        referenced.complete_kinds = referenced.kinds.keys().copied().collect();
        referenced
    }

    /// Returns a copy with `objects` applied, replacing those with the same names. A kind that was
    /// not fully known stays so.
    #[must_use]
    pub(crate) fn with<'o>(&self, objects: impl IntoIterator<Item = &'o Object>) -> Self {
        let mut referenced = self.clone();
        for object in objects.into_iter().filter(|it| Self::stores_kind_of(it)) {
            referenced.insert(Arc::new(object.clone()));
        }
        referenced
    }

    /// Whether objects of this kind are stored.
    #[must_use]
    pub(crate) fn stores_kind_of(object: &Object) -> bool {
        KINDS.iter().any(|(group, kind)| object.is(group, kind))
    }

    /// Returns the API group and kind of every stored kind.
    pub(crate) fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
        KINDS.iter().copied()
    }

    /// Stores an object listed from a cluster, replacing any with the same name.
    pub(crate) fn put(&mut self, object: Arc<Object>) {
        if let Some(kind) = self.insert(object) {
            self.complete_kinds.insert(kind);
        }
    }

    /// Whether an object with this name is stored.
    #[must_use]
    pub(crate) fn has(&self, reference: &ObjectRef) -> bool {
        let kind = (reference.group.as_str(), reference.kind.as_str());
        self.find(kind, &reference.namespace, &reference.name).is_some()
    }

    /// Removes an object.
    pub(crate) fn remove(&mut self, reference: &ObjectRef) {
        let kind = (reference.group.as_str(), reference.kind.as_str());
        self.retain(kind, |namespace, name| {
            (namespace, name) != (&*reference.namespace, &*reference.name)
        });
    }

    /// Replaces all objects of a kind with those in `others`, and marks the kind as fully known.
    pub(crate) fn adopt(&mut self, kind: Kind<'_>, others: &Self) {
        if let Some(stored_kind) = KINDS.iter().copied().find(|stored_kind| *stored_kind == kind) {
            let namespaces = others.kinds.get(&stored_kind).cloned();
            self.kinds.insert(stored_kind, namespaces.unwrap_or_default());
            self.complete_kinds.insert(stored_kind);
        }
    }

    /// Retains only the objects of a kind whose namespace and name `keep` accepts.
    fn retain(&mut self, kind: Kind<'_>, keep: impl Fn(&str, &str) -> bool) {
        let stored_kind = KINDS.iter().find(|stored_kind| **stored_kind == kind);
        let namespaces = stored_kind.and_then(|stored_kind| self.kinds.get_mut(stored_kind));
        for (namespace, names) in namespaces.into_iter().flatten() {
            names.retain(|name, _| keep(namespace, name));
        }
    }

    fn insert(&mut self, object: Arc<Object>) -> Option<Kind<'static>> {
        let reference = object.reference().clone();
        let mut kinds = KINDS.iter().copied();
        let kind = kinds.find(|(group, kind)| object.is(group, kind))?;
        let namespaces = self.kinds.entry(kind).or_default();
        let by_name = namespaces.entry(reference.namespace).or_default();
        by_name.insert(reference.name, object);
        Some(kind)
    }

    /// Returns a copy in which no RBAC objects are known.
    #[must_use]
    pub(crate) fn without_rbac(&self) -> Self {
        let mut referenced = self.clone();
        referenced.kinds.retain(|(group, _), _| *group != RBAC_GROUP);
        referenced.complete_kinds.retain(|(group, _)| *group != RBAC_GROUP);
        referenced
    }

    /// Whether the objects of this kind are known. If so, a missing object does not exist;
    /// otherwise it may.
    #[must_use]
    pub fn knows(&self, kind: Kind<'_>) -> bool {
        self.complete_kinds.contains(&kind)
    }

    /// Returns the object with this kind, namespace (empty if cluster-scoped) and name.
    #[must_use]
    pub(crate) fn find(&self, kind: Kind<'_>, namespace: &str, name: &str) -> Option<&Object> {
        let found = self.of_kind(kind)?.get(namespace)?.get(name);
        found.map(Arc::as_ref)
    }

    /// Returns the objects of a kind in one namespace, sorted by name.
    pub(crate) fn within(&self, kind: Kind<'_>, namespace: &str) -> impl Iterator<Item = &Object> {
        let by_name = self.of_kind(kind).and_then(|it| it.get(namespace));
        let objects = by_name.into_iter().flat_map(BTreeMap::values);
        objects.map(Arc::as_ref)
    }

    /// Returns the objects of a kind, sorted by namespace and name.
    pub(crate) fn all(&self, kind: Kind<'_>) -> impl Iterator<Item = &Object> {
        let namespaces = self.of_kind(kind).into_iter().flat_map(BTreeMap::values);
        namespaces.flat_map(BTreeMap::values).map(Arc::as_ref)
    }

    fn of_kind(&self, kind: Kind<'_>) -> Option<&BTreeMap<String, ByName>> {
        let stored_kind = KINDS.iter().find(|stored_kind| **stored_kind == kind)?;
        self.kinds.get(stored_kind)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const CHAOS_EXPERIMENT: Kind<'static> = (LITMUS, "ChaosExperiment");

    fn object(api_version: &str, kind: &str) -> Object {
        let metadata = json!({"name": "x", "namespace": "db"});
        Object::new(json!({"apiVersion": api_version, "kind": kind, "metadata": metadata})).unwrap()
    }

    #[test]
    fn applied_object_replaces_one_with_the_same_name() {
        let object = |image: &str| {
            let metadata = json!({"name": "x", "namespace": "db"});
            Object::new(json!({
                "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
                "metadata": metadata, "spec": {"definition": {"image": image}}
            }))
            .unwrap()
        };
        let referenced = ReferencedObjects::of(&[object("old")]).with(&[object("new")]);
        assert_eq!(referenced.find(CHAOS_EXPERIMENT, "db", "x"), Some(&object("new")));
        assert!(referenced.knows(CHAOS_EXPERIMENT));
        assert!(!ReferencedObjects::NONE.with(&[object("new")]).knows(CHAOS_EXPERIMENT));
    }

    #[test]
    fn kinds_that_no_reader_needs_are_not_stored() {
        let objects =
            [object("litmuschaos.io/v1alpha1", "ChaosExperiment"), object("apps/v1", "Deployment")];
        let referenced = ReferencedObjects::of(&objects);
        assert_eq!(referenced.find(CHAOS_EXPERIMENT, "db", "x"), Some(&objects[0]));
        assert_eq!(referenced.find(CHAOS_EXPERIMENT, "web", "x"), None);
        assert_eq!(referenced.within(CHAOS_EXPERIMENT, "db").count(), 1);
        assert!(!referenced.knows(("apps", "Deployment")));
    }

    #[test]
    fn object_is_stored_until_removed() {
        let object = object("litmuschaos.io/v1alpha1", "ChaosExperiment");
        let mut referenced = ReferencedObjects::default();
        assert!(!referenced.has(object.reference()));
        referenced.adopt(CHAOS_EXPERIMENT, &ReferencedObjects::of(std::slice::from_ref(&object)));
        assert!(referenced.has(object.reference()));
        referenced.remove(object.reference());
        assert!(!referenced.has(object.reference()));
    }

    #[test]
    fn without_rbac_retains_other_kinds() {
        let objects = [
            object("litmuschaos.io/v1alpha1", "ChaosExperiment"),
            object("rbac.authorization.k8s.io/v1", "Role"),
        ];
        let role = (RBAC_GROUP, "Role");
        let referenced = ReferencedObjects::of(&objects);
        assert!(referenced.knows(role) && referenced.has(objects[1].reference()));
        let referenced = referenced.without_rbac();
        assert!(!referenced.knows(role) && !referenced.has(objects[1].reference()));
        assert!(referenced.knows(CHAOS_EXPERIMENT) && referenced.has(objects[0].reference()));
    }
}
