//! A request as the change of one object, and the databases that consist of that object.

use std::cell::OnceCell;

use crate::base::object::{Object, ObjectRef};
use crate::base::request::{Operation, Request};
use crate::chaos;
use crate::guard::case;
use crate::guard::deletion;
use crate::guard::members::Departure;
use crate::model::assessment::Assessment;
use crate::model::inventory::serves;
use crate::model::inventory::{
    Group, GroupId, Inventory, Namespace, Owner, Pod, PodId, UpdateTable,
};
use crate::operators::values_at;

pub(super) struct Change<'a> {
    pub(super) request: &'a Request,
    pub(super) inventory: &'a Inventory,
    /// The object that the user addressed, also through its Scale.
    pub(super) subject: ObjectRef,
    pub(super) old: Option<&'a Object>,
    pub(super) new: Option<&'a Object>,
    databases: OnceCell<Vec<Affected<'a>>>,
}

/// A database as it is before the request.
#[derive(Clone, Copy)]
pub(super) struct Affected<'a> {
    pub(super) id: GroupId,
    pub(super) database: Assessment<'a>,
}

impl<'a> Change<'a> {
    /// Returns `None` for a request that cannot change how a database runs.
    pub(super) fn of(request: &'a Request, inventory: &'a Inventory) -> Option<Self> {
        let (old, new) = (request.old_object.as_ref(), request.object.as_ref());
        let is_idle = match (old, new) {
            (Some(old), Some(new)) => {
                let has_same_annotations =
                    || old.at(&["metadata", "annotations"]) == new.at(&["metadata", "annotations"]);
                old.at(&["spec"]) == new.at(&["spec"]) && has_same_annotations()
            }
            // Most requests create pods or chaos, and neither can be a database.
            (None, Some(new)) => new.is("", "Pod") || chaos::is_tool_object(new),
            (Some(_), None) => false,
            (None, None) => true,
        };
        if is_idle
            || old.is_some_and(Object::is_terminating)
            || request.operation == Operation::Connect
            || !["", "scale", "eviction", "resize"].contains(&request.subresource.as_str())
        {
            return None;
        }
        let mut subject = case::subject(request);
        if subject.namespace.is_empty() && subject.kind != "Node" {
            "default".clone_into(&mut subject.namespace);
        }
        let is_going =
            inventory.namespace(&subject.namespace).is_some_and(Namespace::is_terminating);
        (!is_going).then_some(Self {
            request,
            inventory,
            subject,
            old,
            new,
            databases: OnceCell::new(),
        })
    }

    pub(super) fn is_scale(&self) -> bool {
        self.request.subresource == "scale"
    }

    /// Whether its object runs pods from a template of its own.
    pub(super) fn is_of_workload(&self) -> bool {
        let has_template =
            |object: &Object| object.at(&["spec", "template", "spec", "containers"]).is_some();
        self.subject.group == "apps"
            || self.subject.group != "batch"
                && self.old.is_some_and(has_template)
                && self.table().is_none()
    }

    /// Returns what is known about the fields of its custom resource.
    pub(super) fn table(&self) -> Option<&'a UpdateTable> {
        self.inventory.update_table(&self.subject.group, &self.subject.kind)
    }

    /// Whether a resource that owns no member belongs to a database, by a field or by a label of the database's profile.
    fn refers_to(&self, group: &Group) -> bool {
        let Some((table, object)) = self.table().zip(self.old.or(self.new)) else { return false };
        if let Some(path) = &table.database {
            let names = values_at(object.value(), path);
            return group.api_group == table.group
                && names.iter().any(|name| **name == group.name.as_str());
        }

        let Some(facts) = group.profile() else { return false };
        let label = facts.profile.group_by.first().and_then(|key| object.label(key));
        facts.profile.updates.iter().any(|listed| std::ptr::eq(listed, table))
            && facts.name == label.unwrap_or(&self.subject.name)
    }

    /// Returns both versions of an object that is updated as a whole.
    pub(super) fn versions(&self) -> Option<(&'a Object, &'a Object)> {
        self.old.zip(self.new).filter(|_| !self.is_scale())
    }

    pub(super) fn owner(&self) -> Owner {
        let ObjectRef { group, kind, name, .. } = &self.subject;
        Owner {
            api_group: group.as_str().into(),
            kind: kind.as_str().into(),
            name: name.as_str().into(),
        }
    }

    fn is_subject(&self, owner: &Owner) -> bool {
        owner.name == self.subject.name
            && owner.resource() == (self.subject.group.as_str(), self.subject.kind.as_str())
    }

    /// Returns the databases that the object is a workload or a resource of.
    pub(super) fn databases(&self) -> Vec<Affected<'a>> {
        self.databases.get_or_init(|| self.find_databases()).clone()
    }

    fn find_databases(&self) -> Vec<Affected<'a>> {
        let inventory = self.inventory;
        let consists_of_subject = |id: GroupId, group: &Group| match inventory.data(id) {
            Some(data) => data.owners.iter().any(|owner| self.is_subject(owner)),
            None => group.workloads(inventory).any(|owner| self.is_subject(owner)),
        };
        let groups = inventory.groups_in(&self.subject.namespace);
        groups
            .filter(|(id, group)| {
                group.database.is_some()
                    && (consists_of_subject(*id, group) || self.refers_to(group))
            })
            .filter_map(|(id, _)| Affected::of(id, inventory))
            .collect()
    }

    /// Whether the pod or the workload in the request shows more Ready pods than the inventory has. A member that
    /// looks down may then be back.
    pub(super) fn is_ahead_of_inventory(&self, group: &Group) -> bool {
        if let Some(old) = self.old.filter(|old| old.is("", "Pod")) {
            let cached = self.inventory.find_pod(&self.subject.namespace, &self.subject.name);
            return serves(old.value())
                && cached.is_some_and(|pod| !self.inventory.pod(pod).is_ready());
        }

        let reported = self.old.and_then(|old| old.at(&["status", "readyReplicas"])?.as_u64());
        let Some((old, reported)) = self.old.zip(reported) else { return false };
        if !self.is_of_workload() {
            return false;
        }

        // The cache may still show pods that the workload has given up since.
        let wanted = deletion::ordinals(old, 0);
        let is_wanted = |pod: &Pod| {
            !old.is("apps", "StatefulSet")
                || pod.ordinal().is_some_and(|ordinal| wanted.contains(&ordinal))
        };
        let members = self.members_of(group);
        let pods = members.iter().map(|member| self.inventory.pod(*member));
        let ready = pods.filter(|pod| pod.is_ready() && is_wanted(pod)).count();

        usize::try_from(reported).is_ok_and(|reported| reported.min(wanted.len()) > ready)
    }

    /// Names the members that go. There are none if the update only lets a rollout go on.
    pub(super) fn names_of(&self, departure: &Departure) -> String {
        if departure.members.is_empty() {
            return "the next member in turn".to_owned();
        }
        let pods = departure.members.iter().map(|member| self.inventory.pod(*member));
        deletion::name_list(pods.map(|pod| pod.name.as_str()))
    }

    /// Returns the members of a database that the object runs.
    pub(super) fn members_of(&self, group: &Group) -> Vec<PodId> {
        let is_own = |member: &PodId| {
            self.inventory.pod(*member).owner.as_deref().is_some_and(|owner| self.is_subject(owner))
        };
        group.members.iter().copied().filter(is_own).collect()
    }
}

impl<'a> Affected<'a> {
    /// Returns `None` for a workload, the copy of a restore drill, and a database that is being deleted.
    pub(super) fn of(id: GroupId, inventory: &'a Inventory) -> Option<Self> {
        let group = inventory.group(id);
        if group.is_scratch || inventory.data(id).is_some_and(|data| data.is_terminating) {
            return None;
        }
        Some(Self { id, database: Assessment::lasting(inventory, group)? })
    }

    /// Whether it is meant to run, and no member does. Any change may then be the one that brings it back, and
    /// nothing shows which of its settings last worked.
    pub(super) fn is_down(self) -> bool {
        let database = self.database;
        !database.is_paused() && database.group.size > 0 && database.health().count_up() == 0
    }
}
