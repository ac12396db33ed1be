//! The objects that chaos objects refer to and that are needed to interpret them: the
//! ChaosExperiment of an engine, the template of a workflow, the RBAC rules of a ServiceAccount.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{LITMUS, argo};
use crate::object::{Object, ObjectRef};

/// API group and kind.
type Kind<'k> = (&'k str, &'k str);

const RIGHTS: &str = "rbac.authorization.k8s.io";

/// Kinds that are stored because a reader needs them.
const KINDS: &[Kind<'static>] = &[
    (LITMUS, "ChaosEngine"),
    (LITMUS, "ChaosExperiment"),
    (LITMUS, "ChaosSchedule"),
    (argo::GROUP, "ClusterWorkflowTemplate"),
    (argo::GROUP, "CronWorkflow"),
    (argo::GROUP, "WorkflowTemplate"),
    (RIGHTS, "ClusterRole"),
    (RIGHTS, "ClusterRoleBinding"),
    (RIGHTS, "Role"),
    (RIGHTS, "RoleBinding"),
];

/// Objects are shared, so that a copy with a few more objects is cheap.
type ByName = BTreeMap<String, Arc<Object>>;

/// The known objects that a chaos object may refer to.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Surroundings {
    kinds: BTreeMap<Kind<'static>, BTreeMap<String, ByName>>,
    /// Kinds for which every object is known.
    told: BTreeSet<Kind<'static>>,
}

impl Surroundings {
    /// No objects are known.
    pub const NONE: &Self = &Self {
        kinds: BTreeMap::new(),
        told: BTreeSet::new(),
    };

    /// Returns the worst case for a workload: no RBAC permissions are known, and there is no
    /// ChaosEngine to account for a Litmus workload.
    #[must_use]
    pub fn worst() -> Self {
        Self {
            told: BTreeSet::from([(LITMUS, "ChaosEngine")]),
            ..Self::default()
        }
    }

    /// Collects the `objects` that a chaos object may refer to. Of two with the same name, the
    /// later one wins.
    #[must_use]
    pub fn of(objects: &[Object]) -> Self {
        let mut around = Self::default();
        for object in objects.iter().filter(|it| Self::keeps(it)) {
            around.place(Arc::new(object.clone()));
        }
        around.told = around.kinds.keys().copied().collect();
        around
    }

    /// Returns a copy with `objects` applied, replacing those with the same names. A kind that was
    /// not fully known stays so.
    #[must_use]
    pub fn with<'o>(&self, objects: impl IntoIterator<Item = &'o Object>) -> Self {
        let mut around = self.clone();
        for object in objects.into_iter().filter(|it| Self::keeps(it)) {
            around.place(Arc::new(object.clone()));
        }
        around
    }

    /// Whether objects of this kind are stored.
    #[must_use]
    pub fn keeps(object: &Object) -> bool {
        KINDS.iter().any(|(group, kind)| object.is(group, kind))
    }

    /// Returns the API group and kind of every stored kind.
    pub fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
        KINDS.iter().copied()
    }

    /// Stores an object listed from a cluster, replacing any with the same name.
    pub fn put(&mut self, object: Arc<Object>) {
        if let Some(kind) = self.place(object) {
            self.told.insert(kind);
        }
    }

    /// Whether an object with this name is stored.
    #[must_use]
    pub fn has(&self, reference: &ObjectRef) -> bool {
        let kind = (reference.group.as_str(), reference.kind.as_str());
        self.find(kind, &reference.namespace, &reference.name)
            .is_some()
    }

    /// Removes an object.
    pub fn remove(&mut self, reference: &ObjectRef) {
        let kind = (reference.group.as_str(), reference.kind.as_str());
        self.retain(kind, |namespace, name| {
            (namespace, name) != (&*reference.namespace, &*reference.name)
        });
    }

    /// Replaces all objects of a kind with those in `others`, and marks the kind as fully known.
    pub fn adopt(&mut self, kind: Kind<'_>, others: &Self) {
        if let Some(known) = KINDS.iter().copied().find(|known| *known == kind) {
            let places = others.kinds.get(&known).cloned();
            self.kinds.insert(known, places.unwrap_or_default());
            self.told.insert(known);
        }
    }

    /// Retains only the objects of a kind whose namespace and name `keep` accepts.
    fn retain(&mut self, kind: Kind<'_>, keep: impl Fn(&str, &str) -> bool) {
        let known = KINDS.iter().find(|known| **known == kind);
        let places = known.and_then(|known| self.kinds.get_mut(known));
        for (place, names) in places.into_iter().flatten() {
            names.retain(|name, _| keep(place, name));
        }
    }

    fn place(&mut self, object: Arc<Object>) -> Option<Kind<'static>> {
        let reference = object.reference().clone();
        let mut kinds = KINDS.iter().copied();
        let kind = kinds.find(|(group, kind)| object.is(group, kind))?;
        let places = self.kinds.entry(kind).or_default();
        let place = places.entry(reference.namespace).or_default();
        place.insert(reference.name, object);
        Some(kind)
    }

    /// Returns a copy in which no RBAC objects are known.
    #[must_use]
    pub fn without_rights(&self) -> Self {
        let mut around = self.clone();
        around.kinds.retain(|(group, _), _| *group != RIGHTS);
        around.told.retain(|(group, _)| *group != RIGHTS);
        around
    }

    /// Whether the objects of this kind are known. If so, a missing object does not exist;
    /// otherwise it may.
    #[must_use]
    pub fn knows(&self, kind: Kind<'_>) -> bool {
        self.told.contains(&kind)
    }

    /// Returns the object with this kind, namespace (empty if cluster-scoped) and name.
    #[must_use]
    pub fn find(&self, kind: Kind<'_>, namespace: &str, name: &str) -> Option<&Object> {
        let found = self.of_kind(kind)?.get(namespace)?.get(name);
        found.map(Arc::as_ref)
    }

    /// Returns the objects of a kind in one namespace, sorted by name.
    pub fn within(&self, kind: Kind<'_>, namespace: &str) -> impl Iterator<Item = &Object> {
        let place = self.of_kind(kind).and_then(|it| it.get(namespace));
        let objects = place.into_iter().flat_map(BTreeMap::values);
        objects.map(Arc::as_ref)
    }

    /// Returns the objects of a kind, sorted by namespace and name.
    pub fn all(&self, kind: Kind<'_>) -> impl Iterator<Item = &Object> {
        let places = self.of_kind(kind).into_iter().flat_map(BTreeMap::values);
        places.flat_map(BTreeMap::values).map(Arc::as_ref)
    }

    fn of_kind(&self, kind: Kind<'_>) -> Option<&BTreeMap<String, ByName>> {
        let known = KINDS.iter().find(|known| **known == kind)?;
        self.kinds.get(known)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const DEFINITION: Kind<'static> = (LITMUS, "ChaosExperiment");

    fn object(api_version: &str, kind: &str) -> Object {
        let metadata = json!({"name": "x", "namespace": "db"});
        Object::new(json!({"apiVersion": api_version, "kind": kind, "metadata": metadata})).unwrap()
    }

    #[test]
    fn what_is_applied_as_well_takes_the_place_of_its_namesake() {
        let object = |image: &str| {
            let metadata = json!({"name": "x", "namespace": "db"});
            Object::new(json!({
                "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
                "metadata": metadata, "spec": {"definition": {"image": image}}
            }))
            .unwrap()
        };
        let around = Surroundings::of(&[object("old")]).with(&[object("new")]);
        assert_eq!(around.find(DEFINITION, "db", "x"), Some(&object("new")));
        assert!(around.knows(DEFINITION));
        assert!(!Surroundings::NONE.with(&[object("new")]).knows(DEFINITION));
    }

    #[test]
    fn what_no_reader_asks_for_is_not_kept() {
        let objects = [
            object("litmuschaos.io/v1alpha1", "ChaosExperiment"),
            object("apps/v1", "Deployment"),
        ];
        let around = Surroundings::of(&objects);
        assert_eq!(around.find(DEFINITION, "db", "x"), Some(&objects[0]));
        assert_eq!(around.find(DEFINITION, "web", "x"), None);
        assert_eq!(around.within(DEFINITION, "db").count(), 1);
        assert!(!around.knows(("apps", "Deployment")));
    }

    #[test]
    fn an_object_is_there_until_it_is_removed() {
        let object = object("litmuschaos.io/v1alpha1", "ChaosExperiment");
        let mut around = Surroundings::default();
        assert!(!around.has(object.reference()));
        around.adopt(DEFINITION, &Surroundings::of(std::slice::from_ref(&object)));
        assert!(around.has(object.reference()));
        around.remove(object.reference());
        assert!(!around.has(object.reference()));
    }

    #[test]
    fn where_no_rights_are_known_everything_else_still_is() {
        let objects = [
            object("litmuschaos.io/v1alpha1", "ChaosExperiment"),
            object("rbac.authorization.k8s.io/v1", "Role"),
        ];
        let role = (RIGHTS, "Role");
        let around = Surroundings::of(&objects);
        assert!(around.knows(role) && around.has(objects[1].reference()));
        let around = around.without_rights();
        assert!(!around.knows(role) && !around.has(objects[1].reference()));
        assert!(around.knows(DEFINITION) && around.has(objects[0].reference()));
    }
}
