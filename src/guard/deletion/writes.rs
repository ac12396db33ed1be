//! Finds what an update or a new object destroys: scale-downs, restores in place, and the objects that
//! drop a database inside a server.

use std::collections::BTreeSet;
use std::ops::Range;

use serde_json::Value;

use super::{DataLoss, Effect, Guarded};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::model::inventory::{DataVolume, Inventory, Owner};
use crate::operators::{ClaimDeletion, DatabaseOperator, InstanceSets, LogicalDatabase, values_at};

pub(super) fn of_creation<'i>(new: &Object, inventory: &'i Inventory) -> Vec<DataLoss<'i>> {
    let reference = new.reference();
    let Some(operator) = DatabaseOperator::of(&reference.group) else {
        return Vec::new();
    };
    if is_absent(new) {
        return dropped(new, operator, inventory);
    }
    let restore = operator.data.restore.as_ref().filter(|restore| restore.kind == reference.kind);
    let Some(name) = restore.and_then(|restore| new.value().pointer(restore.database)?.as_str())
    else {
        return Vec::new();
    };
    // An operator bootstraps a new database with a restore of its own.
    if new.controller().is_some_and(|owner| owner == (operator.kind, name)) {
        return Vec::new();
    }
    let databases = Guarded::named(operator, &reference.namespace, name, inventory);
    databases.into_iter().map(|database| database.loss(Effect::Overwrite)).collect()
}

pub(super) fn of_update<'i>(
    request: &Request,
    old: &Object,
    new: &Object,
    inventory: &'i Inventory,
) -> Vec<DataLoss<'i>> {
    let reference = new.reference();
    let resource = request.wording.resource.as_ref();
    let scales_set = request.subresource == "scale"
        && resource.is_some_and(|own| own.group == "apps" && own.resource == "statefulsets");
    if scales_set || request.subresource.is_empty() && new.is("apps", "StatefulSet") {
        return of_stateful_set(old, new, inventory);
    }
    let operator = DatabaseOperator::of(&reference.group);
    let Some(operator) = operator.filter(|_| request.subresource.is_empty()) else {
        return Vec::new();
    };
    if is_absent(new) && !is_absent(old) {
        return dropped(new, operator, inventory);
    }
    if reference.kind != operator.kind {
        return Vec::new();
    }
    let databases = Guarded::named(operator, &reference.namespace, &reference.name, inventory);
    databases.into_iter().filter_map(|database| database.updated(operator, old, new)).collect()
}

/// Returns the ordinals that a StatefulSet or its Scale asks for. A Scale omits a count of zero.
pub(crate) fn ordinals(object: &Object, start: u32) -> Range<u32> {
    let spec = &object.value()["spec"];
    let number = |value: &Value| u32::try_from(value.as_u64()?).ok();
    let default = u32::from(object.reference().kind != "Scale");
    let start = number(&spec["ordinals"]["start"]).unwrap_or(start);
    start..start.saturating_add(number(&spec["replicas"]).unwrap_or(default))
}

fn of_stateful_set<'i>(old: &Object, new: &Object, inventory: &'i Inventory) -> Vec<DataLoss<'i>> {
    let reference = new.reference();
    let is_scale = reference.kind == "Scale";
    let policy = &new.value()["spec"]["persistentVolumeClaimRetentionPolicy"];
    if ordinals(old, 0) == ordinals(new, 0) || !is_scale && policy["whenScaled"] != "Delete" {
        return Vec::new();
    }

    let kept = ordinals(new, inventory.first_ordinal_of_scale(new));
    let owner = Owner::stateful_set(&reference.name);
    let databases = Guarded::all_in(&reference.namespace, inventory);
    databases
        .filter(|database| database.data.owners.contains(&owner))
        .filter_map(|database| {
            // Only the claims of the pods that are removed go.
            database.scaled_down(|volume| {
                volume.member.is_some()
                    && volume.template.as_ref().is_some_and(|template| {
                        template.stateful_set == owner.name
                            && (!is_scale || template.is_deleted_when_scaled)
                            && !kept.contains(&template.ordinal)
                    })
            })
        })
        .collect()
}

impl<'i> Guarded<'i> {
    fn updated(
        self,
        operator: &DatabaseOperator,
        old: &Object,
        new: &Object,
    ) -> Option<DataLoss<'i>> {
        if (operator.data.restores_in_place)(old, new) {
            return Some(self.loss(Effect::Overwrite));
        }
        if let Some(sets) = &operator.data.instance_sets
            && new.value()["spec"]["instances"].is_array()
        {
            return self.without_instance_sets(sets, old, new).or_else(|| {
                (sets.removes_repositories)(old, new).then(|| self.loss(Effect::Backup))
            });
        }
        let size = self.size_in(operator, new)?;
        if self.size_in(operator, old).is_none_or(|before| before <= size) {
            return None;
        }
        let deletes_all = match operator.data.claims {
            ClaimDeletion::RetentionPolicy(pointer) => {
                new.value().pointer(pointer).is_some_and(|policy| policy["whenScaled"] == "Delete")
            }
            // Of the operators with such a finalizer, only that of MongoDB applies it to a scale-down.
            ClaimDeletion::Finalizers(names) => {
                !self.group.unit.is_empty() && super::removal::has_finalizer(new, names)
            }
            ClaimDeletion::Owned | ClaimDeletion::ByOperator => false,
        };
        self.scaled_down(|volume| {
            volume.template.as_ref().is_some_and(|template| {
                (deletes_all || template.is_deleted_when_scaled)
                    && u64::from(template.ordinal) >= size
            })
        })
    }

    /// Returns the number of members that a resource asks for.
    fn size_in(self, operator: &DatabaseOperator, resource: &Object) -> Option<u64> {
        let path = operator.settings.size?;
        let Some((list, field)) = path.split_once("[].") else {
            return values_at(resource.value(), path).first()?.as_u64();
        };
        let entries = values_at(resource.value(), &format!("{list}.*"));
        entries.iter().find(|entry| entry["name"] == *self.group.unit)?[field].as_u64()
    }

    /// Returns the loss of the members whose set is removed or renamed.
    fn without_instance_sets(
        self,
        sets: &InstanceSets,
        old: &Object,
        new: &Object,
    ) -> Option<DataLoss<'i>> {
        let kept = (sets.names)(new);
        let removed: BTreeSet<String> = (sets.names)(old).difference(&kept).cloned().collect();
        if removed.is_empty() {
            return None;
        }
        let is_removed = |volume: &DataVolume| {
            let member = volume.member.map(|member| self.inventory.pod(member));
            member.is_some_and(|pod| removed.contains(pod.label(sets.label)))
        };
        let mut loss = self.without_claims(is_removed, None);
        if self.data.volumes.is_empty() && removed.len() == (sets.names)(old).len() {
            loss.effect = Effect::AllData;
        }
        loss.is_destructive().then_some(loss)
    }
}

fn is_absent(object: &Object) -> bool {
    object.reference().kind == LogicalDatabase::KIND && object.value()["spec"]["ensure"] == "absent"
}

pub(super) fn of_deleted_logical_database<'i>(
    old: &Object,
    inventory: &'i Inventory,
) -> Vec<DataLoss<'i>> {
    let Some(operator) = DatabaseOperator::of(&old.reference().group) else {
        return Vec::new();
    };
    let drops = operator.data.logical_database.as_ref().is_some_and(|logical| {
        let policy = old.value()["spec"][logical.policy].as_str();
        policy.map_or(logical.drops_by_default, |policy| policy != logical.keep)
    });
    if drops && !is_absent(old) { dropped(old, operator, inventory) } else { Vec::new() }
}

fn dropped<'i>(
    object: &Object,
    operator: &DatabaseOperator,
    inventory: &'i Inventory,
) -> Vec<DataLoss<'i>> {
    let reference = object.reference();
    let logical = operator.data.logical_database.as_ref();
    let Some(server) = logical.and_then(|logical| object.value().pointer(logical.server)) else {
        return Vec::new();
    };
    let namespace = server["namespace"].as_str().filter(|name| !name.is_empty());
    let name = object.value()["spec"]["name"].as_str().unwrap_or(&reference.name);
    let server_name = server["name"].as_str().unwrap_or_default();
    Guarded::named(operator, namespace.unwrap_or(&reference.namespace), server_name, inventory)
        .into_iter()
        .map(|database| database.loss(Effect::Drop(format!("{name:?}"))))
        .collect()
}
