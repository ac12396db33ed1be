//! What the command has read of the cluster. It reads many objects at once, so that a slow API server costs few waits.

use std::collections::{BTreeMap, BTreeSet};

use crate::api::history::database_record::DatabaseRecord;
use crate::api::history::deletion::DeletionRecord;
use crate::base::object::{Object, ObjectRef};
use crate::model::inventory::{CLAIM, Need};
use crate::recover::fields::items;

pub(crate) const VOLUME: &str = "PersistentVolume";

/// The kinds of `apps` that own pods.
pub(crate) const WORKLOADS: [&str; 4] = ["DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"];

/// The objects of one namespace, and those that have none.
#[derive(Debug, Default)]
pub(crate) struct Found {
    pub(crate) records: Vec<DatabaseRecord>,
    pub(crate) deletions: Vec<DeletionRecord>,
    /// The API groups and kinds that the cluster does not serve.
    pub(crate) unserved: BTreeSet<(String, String)>,
    /// The objects that a database needs and that could not be read. They are taken to exist.
    pub(crate) unreadable: BTreeSet<Need>,
    /// By API group, kind and name. A Secret has only its metadata.
    objects: BTreeMap<(String, String, String), Object>,
}

/// Whether an object is being deleted, or waits for the garbage collector.
pub(crate) fn is_going(object: &Object, record: &DatabaseRecord) -> bool {
    let mut owners = items(&object.value()["metadata"]["ownerReferences"]);
    object.is_terminating() || owners.any(|owner| owner["uid"] == record.uid)
}

impl Found {
    pub(crate) fn add(&mut self, objects: impl IntoIterator<Item = Object>) {
        for object in objects {
            let ObjectRef { group, kind, name, .. } = object.reference().clone();
            self.objects.insert((group, kind, name), object);
        }
    }

    pub(crate) fn get(&self, object: &ObjectRef) -> Option<&Object> {
        self.named(&object.group, &object.kind, &object.name)
    }

    pub(super) fn named(&self, group: &str, kind: &str, name: &str) -> Option<&Object> {
        self.objects.get(&(group.to_owned(), kind.to_owned(), name.to_owned()))
    }

    pub(super) fn all<'f>(
        &'f self,
        group: &'f str,
        kind: &'f str,
    ) -> impl Iterator<Item = &'f Object> {
        let first = (group.to_owned(), kind.to_owned(), String::new());
        let rest = self.objects.range(first..).map(|(_, object)| object);
        rest.take_while(move |object| object.is(group, kind))
    }

    pub(super) fn claim(&self, name: &str) -> Option<&Object> {
        self.named("", CLAIM, name)
    }

    pub(super) fn namespace(&self) -> Option<&Object> {
        self.all("", "Namespace").next()
    }

    /// Whether the namespace is gone, or about to go with all that is in it.
    pub(super) fn loses_namespace(&self) -> bool {
        self.namespace().is_none_or(Object::is_terminating)
    }

    /// Returns those of the objects that do not exist, or are about to go.
    pub(crate) fn missing(&self, record: &DatabaseRecord, needs: BTreeSet<Need>) -> BTreeSet<Need> {
        if self.loses_namespace() {
            return needs;
        }

        let stays = |need: &Need| {
            let present = self.named("", need.kind, &need.name);
            self.unreadable.contains(need)
                || present.is_some_and(|object| !is_going(object, record))
        };
        needs.into_iter().filter(|need| !stays(need)).collect()
    }

    /// Whether nothing is about to delete a pod or a workload of a database that is gone.
    pub(super) fn stays(&self, object: &Object, record: &DatabaseRecord) -> bool {
        let mut current = object;

        // The longest chain is a pod, its ReplicaSet and its Deployment.
        for _ in 0..3 {
            if self.loses_namespace() || is_going(current, record) {
                return false;
            }
            let Some((kind, name)) =
                current.controller().filter(|(kind, _)| WORKLOADS.contains(kind))
            else {
                break;
            };
            let Some(owner) = self.named("apps", kind, name) else { return false };
            current = owner;
        }
        true
    }
}
