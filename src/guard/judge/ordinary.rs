//! Says what it means that an object is no chaos: it may still be a database, or of an unknown kind.

use super::Pass;
use crate::api::policy::GROUP;
use crate::base::object::ObjectRef;
use crate::chaos;
use crate::model::inventory::Inventory;
use crate::operators::DatabaseOperator;

/// The API groups with a dot whose kinds are known to be neither chaos nor a database.
const ORDINARY_GROUPS: [&str; 7] = [
    "admissionregistration.k8s.io",
    "apiextensions.k8s.io",
    "kustomize.config.k8s.io",
    "networking.k8s.io",
    "rbac.authorization.k8s.io",
    "scheduling.k8s.io",
    "storage.k8s.io",
];

pub(super) fn pass_without_chaos(object: &ObjectRef, inventory: &Inventory) -> Pass {
    let group = object.group.as_str();
    if is_of_database(object, inventory) {
        Pass::NO_CHAOS.of_database()
    } else if group.contains('.')
        && !ORDINARY_GROUPS.contains(&group)
        && !chaos::TOOL_GROUPS.contains(&group)
        && group != GROUP
    {
        Pass::NO_CHAOS.of_unknown_kind()
    } else {
        Pass::NO_CHAOS
    }
}

/// Whether an object is a resource of a database operator, a workload that is or may be a database, or a member.
fn is_of_database(object: &ObjectRef, inventory: &Inventory) -> bool {
    if object.kind == "Pod" {
        let pod = inventory.find_pod(&object.namespace, &object.name);
        return pod.is_some_and(|pod| inventory.group(inventory.pod(pod).group).database.is_some());
    }

    let names = [&object.group, &object.kind, &object.namespace, &object.name].map(String::as_str);
    let mut groups = inventory.groups_in(&object.namespace);
    DatabaseOperator::of(&object.group).is_some()
        || groups.any(|(id, group)| {
            group.resource() == names && (group.database.is_some() || inventory.is_unrecognized(id))
        })
}
