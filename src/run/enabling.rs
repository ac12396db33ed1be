//! The one way to enable runs, probes, drills and suites in a namespace: a label, for which the controller binds a role.

use crate::base::advice::{Advice, advice, command};
use crate::model::inventory::{Inventory, Namespace};

const RBAC_GROUP: &str = "rbac.authorization.k8s.io";
const LABEL: &str = "firebreak.dev/runs";
const ENABLED: &str = "enabled";

/// Name of the ClusterRole, and of its RoleBinding in each namespace.
pub(crate) const ROLE: &str = "firebreak-run-access";

/// What the label grants.
const GRANT: &str = "which lets firebreak delete pods, run Jobs and read Secrets there";

/// Returns the advice for a namespace in which firebreak lacks a permission of [`ROLE`].
pub(crate) fn advice(namespace: &str) -> Advice {
    let label = command!("kubectl label namespace {} {}={}", namespace, LABEL, ENABLED);
    advice!["enable runs with ", label, ", ", GRANT]
}

/// Returns the advice for a ServiceAccount that a run's pods take. The API server lets firebreak use only those that the
/// namespace lists.
pub(crate) fn account_advice(namespace: &str, account: &str) -> String {
    format!(
        "let runs use the ServiceAccount {account}: add it to the list in the annotation firebreak.dev/run-accounts of the namespace {namespace}"
    )
}

/// Whether the installation lets firebreak bind [`ROLE`].
pub(crate) fn may_bind(inventory: &Inventory) -> bool {
    let kind = (RBAC_GROUP, "ClusterRoleBinding");
    inventory.referenced_objects().find(kind, "", "firebreak-run-bindings").is_some()
}

/// Returns the namespaces that have the label, and no binding.
pub(crate) fn to_bind(inventory: &Inventory) -> Vec<&str> {
    inventory
        .namespaces()
        .filter(|(name, namespace)| {
            is_labelled(namespace) && !is_being_deleted(namespace) && !is_bound(name, inventory)
        })
        .map(|(name, _)| name)
        .collect()
}

/// Returns the namespaces that have a binding, and no label.
pub(crate) fn to_unbind(inventory: &Inventory) -> Vec<&str> {
    inventory
        .namespaces()
        .filter(|(name, namespace)| {
            namespace.known && !is_labelled(namespace) && is_bound(name, inventory)
        })
        .map(|(name, _)| name)
        .collect()
}

fn is_labelled(namespace: &Namespace) -> bool {
    namespace.labels.get(LABEL).is_some_and(|value| value == ENABLED)
}

fn is_being_deleted(namespace: &Namespace) -> bool {
    let object = namespace.object.as_deref();
    object.is_some_and(|object| object["metadata"]["deletionTimestamp"].is_string())
}

fn is_bound(namespace: &str, inventory: &Inventory) -> bool {
    inventory
        .referenced_objects()
        .find((RBAC_GROUP, "RoleBinding"), namespace, ROLE)
        .is_some_and(|binding| binding.value()["roleRef"]["name"] == ROLE)
}
