//! The part of the world from which an operator builds one database: its resource, and the stores and schedules of
//! its backups. The operator's own reader turns that into the database that it would run.

use std::sync::Arc;

use serde_json::Value;

use crate::base::object::Object;
use crate::model::assessment::{Assessment, Plan, archives_of};
use crate::model::inventory::{Inventory, Origin};
use crate::operators::{ArchiveLocation, DatabaseOperator};

pub(super) struct Part {
    pub(super) resource: Object,
    settings: Vec<Object>,
    pub(super) inventory: Inventory,
}

/// Whether one of two objects has the name of the other in its spec.
pub(crate) fn are_linked(one: &Object, other: &Object) -> bool {
    spec_names(one, &other.reference().name) || spec_names(other, &one.reference().name)
}

/// Whether any string in the spec of an object is this name.
pub(crate) fn spec_names(object: &Object, name: &str) -> bool {
    fn has(value: &Value, name: &str) -> bool {
        match value {
            Value::Object(fields) => fields.values().any(|field| has(field, name)),
            Value::Array(items) => items.iter().any(|item| has(item, name)),
            Value::String(text) => text == name,
            Value::Null | Value::Bool(_) | Value::Number(_) => false,
        }
    }
    has(&object.value()["spec"], name)
}

/// Returns an object as its author wrote it. A status describes the past, and would decide in place of the spec.
fn as_written(object: &Object) -> Object {
    let fields =
        object.value().as_object().into_iter().flatten().filter(|(key, _)| *key != "status");
    let written = fields.map(|(key, value)| (key.clone(), value.clone())).collect();
    Object::new(Value::Object(written)).unwrap_or_else(|_| object.clone())
}

impl Part {
    /// Takes a resource, and the stores and schedules of its namespace.
    pub(super) fn of<'s>(
        resource: &Object,
        settings: impl IntoIterator<Item = &'s Object>,
    ) -> Self {
        let linked = settings.into_iter().filter(|setting| are_linked(resource, setting));
        let mut objects: Vec<Object> = linked.map(as_written).collect();
        let resource = as_written(resource);
        objects.push(resource.clone());
        let inventory = Inventory::from_objects(&objects, Origin::Manifests);
        objects.pop();
        Self { resource, settings: objects, inventory }
    }

    pub(super) fn in_cluster(resource: &Object, namespace: &str, cluster: &Inventory) -> Self {
        Self::of(resource, cluster.backup_settings_in(namespace).map(Arc::as_ref))
    }

    /// Returns each of its databases. A sharded one has several.
    pub(super) fn units(&self) -> impl Iterator<Item = Assessment<'_>> {
        let groups = self.inventory.groups().map(|(_, group)| group);
        groups.filter_map(|group| Assessment::lasting(&self.inventory, group))
    }

    pub(super) fn unit(&self, name: &str) -> Option<Assessment<'_>> {
        self.units().find(|unit| unit.group.unit == name)
    }

    pub(super) fn is_scheduled(&self) -> bool {
        self.units().any(|unit| matches!(unit.plan(), Plan::Scheduled))
    }

    /// Whether its operator has somewhere to take a backup to.
    pub(super) fn can_back_up(&self, operator: &DatabaseOperator) -> bool {
        let mut definitions =
            self.inventory.groups().filter_map(|(id, _)| self.inventory.definition(id));
        definitions.any(|definition| !definition.stores().is_empty())
            || operator
                .backup
                .as_ref()
                .is_some_and(|backup| (backup.spec)(&self.resource, &self.settings).is_some())
    }

    pub(super) fn archives(&self) -> Vec<ArchiveLocation> {
        self.units()
            .next()
            .and_then(|unit| archives_of(&self.inventory, unit.group))
            .unwrap_or_default()
    }
}
