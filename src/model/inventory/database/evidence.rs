//! The inventory's data on one database, with the lookups that all families share.

use jiff::Timestamp;
use serde_json::Value;

use crate::base::object::Object;
use crate::model::inventory::backups::records::CompletedOperation;
use crate::model::inventory::cache::kinds::Kind;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::objects::lenient::{is_set, timestamp};
use crate::model::inventory::{
    BackupFacts, Origin, Owner, Pod, PodId, UNDELETED_FROM, Unseen, to_u32,
};

/// The objects and pods in the inventory that belong to one database.
pub(crate) struct Evidence<'e> {
    pub(crate) world: &'e World<'e>,
    pub(crate) pods: &'e [Pod],
    pub(crate) namespace: &'e str,
    pub(crate) name: &'e str,
    /// Name of the unit if the resource has several, otherwise empty.
    pub(crate) unit: &'e str,
    /// The custom resource, if it is in the inventory.
    pub(crate) resource: Option<&'e Object>,
    pub(crate) members: Vec<PodId>,
    /// Desired number of members.
    pub(crate) size: u32,
}

impl<'e> Evidence<'e> {
    /// Returns the custom resource as JSON, or null if it is not in the inventory.
    pub(crate) fn value(&self) -> &'e Value {
        const ABSENT: &Value = &Value::Null;
        self.resource.map_or(ABSENT, Object::value)
    }

    /// Returns an annotation of the resource, or an empty string if it is not set.
    pub(crate) fn annotation(&self, key: &str) -> &'e str {
        let found = self.resource.and_then(|it| it.annotation(key));
        found.unwrap_or_default()
    }

    /// Returns the creation time of the resource.
    pub(crate) fn created(&self) -> Option<Timestamp> {
        timestamp(self.value(), "/metadata/creationTimestamp")
    }

    /// Returns since when its backups hold its present data.
    pub(crate) fn data_since(&self) -> Option<Timestamp> {
        if self.annotation(UNDELETED_FROM).is_empty() {
            return self.created();
        }
        let members: Vec<&Pod> = self.members().map(|(_, pod)| pod).collect();
        self.world.continued_since(self.created(), &members)
    }

    /// Starts the facts about its backups.
    pub(crate) fn backup_facts(&self, restores: &[CompletedOperation]) -> BackupFacts {
        let mut facts = BackupFacts::starting(self.data_since(), restores);
        if !self.is_recorded() {
            facts.unseen.get_or_insert(Unseen::Manifests);
        }
        facts
    }

    /// Returns the members with their IDs.
    pub(crate) fn members(&self) -> impl Iterator<Item = (PodId, &'e Pod)> {
        let pods = self.pods;
        let pod = move |id: &PodId| Some((*id, pods.get(id.position())?));
        self.members.iter().filter_map(pod)
    }

    /// Returns the members that satisfy `predicate`.
    pub(crate) fn members_where(&self, predicate: impl Fn(&Pod) -> bool) -> Vec<PodId> {
        let matching = self.members().filter(|(_, pod)| predicate(pod));
        matching.map(|(id, _)| id).collect()
    }

    /// Describes how the database was recognised.
    pub(crate) fn recognised_by(&self, labels: &str) -> String {
        match self.resource {
            Some(_) => "its custom resource".to_owned(),
            None => format!("the labels {labels} of its pods"),
        }
    }

    /// Returns why the health of the database is unknown: its resource is missing, is being deleted
    /// or has no status yet. Manifests are not expected to have a status.
    pub(crate) fn unknown_health(&self) -> Option<String> {
        let Some(resource) = self.resource else {
            return Some("its custom resource is not in the inventory".to_owned());
        };
        if resource.is_terminating() {
            return Some("it is being deleted".to_owned());
        }
        (self.is_recorded() && !self.has_status()).then(|| "it has no status yet".to_owned())
    }

    /// Whether the resource has a status. Without one, its health is
    /// [unknown](Self::unknown_health) or it is assumed healthy.
    pub(crate) fn has_status(&self) -> bool {
        is_set(self.value(), "/status")
    }

    /// Returns the number of voting members: the desired count, or the actual count during a
    /// scale-down.
    pub(crate) fn votes(&self) -> u32 {
        self.size.max(to_u32(self.members.len()))
    }

    /// Whether the inventory comes from a cluster, where objects have a status, and not from
    /// manifests.
    pub(crate) fn is_recorded(&self) -> bool {
        self.world.origin == Origin::Recorded
    }

    /// Describes an unfinished rollout of the StatefulSet `set`.
    pub(crate) fn rollout(&self, set: &str) -> Option<String> {
        let owner = Owner::app("StatefulSet", set);
        let found = self.world.workload(self.namespace, &owner)?;
        let (updated, pods) = found.rollout?;

        // With `OnDelete`, the status keeps its old revision for good, and does not count a terminating pod as updated.
        let own = self.members().filter(|(_, pod)| pod.owner.as_deref() == Some(&owner));
        let revisions: Vec<Option<&str>> =
            own.map(|(_, pod)| pod.labels.get("controller-revision-hash")).collect();
        let current = found.update_revision.as_deref();
        if !revisions.is_empty() && revisions.iter().all(|revision| *revision == current) {
            return None;
        }

        Some(format!("{updated} of {pods} pods of StatefulSet {set} are up to date"))
    }

    /// Returns the objects of `kind` in the database's namespace whose field at `pointer` names it.
    pub(crate) fn referencing(
        &self,
        kind: Kind,
        pointer: &'static str,
    ) -> impl Iterator<Item = &'e Object> {
        self.world.with_field(kind, self.namespace, pointer, self.name).into_iter()
    }
}
