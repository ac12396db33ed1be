//! Velero backups and restores, which cover entire namespaces.

use serde_json::Value;

use super::backup::{Success, named};
use crate::inventory::kinds::{VELERO_BACKUP, VELERO_RESTORE};
use crate::inventory::lenient::{instant, list, text, truth};
use crate::inventory::world::World;
use crate::object::Object;

/// Terminal phases.
const ENDED: &[&str] = &[
    "Completed",
    "Deleting",
    "Failed",
    "FailedValidation",
    "PartiallyFailed",
];
/// Phases in which a restore has modified the cluster.
const RESTORED: &[&str] = &["Completed", "PartiallyFailed"];
/// Pointers to the included and the excluded namespaces.
const NAMESPACES: [&str; 2] = ["/spec/includedNamespaces", "/spec/excludedNamespaces"];
/// Resources that must be included for data to be backed up.
const VOLUMES: [&str; 2] = ["persistentvolumeclaims", "persistentvolumes"];
/// Include filters, each with the resources that it must list. The exclude filters below must not
/// list them.
const INCLUDED: &[(&str, &[&str])] = &[
    ("/spec/includedResources", &VOLUMES),
    (
        "/spec/includedNamespaceScopedResources",
        &["persistentvolumeclaims"],
    ),
    (
        "/spec/includedClusterScopedResources",
        &["persistentvolumes"],
    ),
];
const EXCLUDED: &[&str] = &[
    "/spec/excludedResources",
    "/spec/excludedNamespaceScopedResources",
    "/spec/excludedClusterScopedResources",
];
/// Fields that may exclude some volumes, with no way to determine which.
const SELECTORS: &[&str] = &[
    "/spec/labelSelector",
    "/spec/orLabelSelectors",
    "/spec/resourcePolicy",
];

/// Velero backups and restores that may affect a namespace. A pattern in a namespace list counts as
/// a possible match.
pub(super) struct Velero<'v> {
    place: String,
    backups: Vec<&'v Object>,
    restores: Vec<&'v Object>,
}

impl<'v> Velero<'v> {
    pub(super) fn of(world: &World<'v>, place: &str) -> Self {
        let touched =
            |it: &&Object| may_be_in(it.value(), place) || is_mapped_to(it.value(), place);
        Self {
            place: place.to_owned(),
            backups: world
                .all(VELERO_BACKUP)
                .filter(|it| may_be_in(it.value(), place))
                .collect(),
            restores: world.all(VELERO_RESTORE).filter(touched).collect(),
        }
    }

    /// Returns the backups that are certain to include the namespace's volumes.
    pub(super) fn successes(&self) -> Vec<Success> {
        let certain = |it: &&&Object| !it.is_leaving() && is_in(it.value(), &self.place);
        complete(self.backups.iter().filter(certain))
    }

    /// Returns the restores that may have changed the namespace's data.
    pub(super) fn restores(&self) -> Vec<Success> {
        let done = self
            .restores
            .iter()
            .filter(|it| RESTORED.contains(&phase(it)));
        done.map(|it| success(it)).collect()
    }

    /// Returns the restores that are certain to have restored the namespace's volumes.
    pub(super) fn proofs(&self) -> Vec<Success> {
        let certain =
            |it: &&&Object| is_in(it.value(), &self.place) || is_mapped_to(it.value(), &self.place);
        complete(self.restores.iter().filter(certain))
    }

    /// Describes a backup or restore that is in progress.
    pub(super) fn running(&self) -> Option<String> {
        let mut all = self.restores.iter().chain(&self.backups);
        let running = all.find(|it| !ENDED.contains(&phase(it)))?;
        Some(match phase(running) {
            "" => format!("Velero {} has not started", named(running)),
            phase => format!("Velero {} is \"{phase}\"", named(running)),
        })
    }
}

/// Returns the operations that completed and include volumes.
fn complete<'o>(objects: impl Iterator<Item = &'o &'o Object>) -> Vec<Success> {
    let complete = objects.filter(|it| phase(it) == "Completed" && holds_volumes(it.value()));
    complete.map(|it| success(it)).collect()
}

fn success(object: &Object) -> Success {
    Success {
        what: format!("Velero {}", named(object)),
        at: instant(object.value(), "/status/completionTimestamp"),
    }
}

fn phase(object: &Object) -> &str {
    text(object.value(), "/status/phase")
}

/// Returns the strings in the list at `pointer`.
fn words<'v>(object: &'v Value, pointer: &str) -> Vec<&'v str> {
    list(object, pointer)
        .iter()
        .filter_map(Value::as_str)
        .collect()
}

/// Whether a backup or restore is certain to include a namespace.
fn is_in(object: &Value, place: &str) -> bool {
    let [included, excluded] = NAMESPACES.map(|pointer| words(object, pointer));
    (included.is_empty() || names(&included, place)) && !may_name(&excluded, place)
}

/// Whether a backup or restore may include a namespace.
fn may_be_in(object: &Value, place: &str) -> bool {
    let [included, excluded] = NAMESPACES.map(|pointer| words(object, pointer));
    (included.is_empty() || may_name(&included, place)) && !names(&excluded, place)
}

/// Whether a list contains a namespace or `*`.
fn names(list: &[&str], place: &str) -> bool {
    list.iter().any(|it| *it == place || *it == "*")
}

/// Whether a list contains a namespace, or a pattern that may match it.
fn may_name(list: &[&str], place: &str) -> bool {
    list.iter().any(|it| *it == place || it.contains('*'))
}

/// Whether a restore's `namespaceMapping` targets a namespace.
fn is_mapped_to(restore: &Value, place: &str) -> bool {
    let mapping = restore.pointer("/spec/namespaceMapping");
    let mapping = mapping.and_then(Value::as_object).into_iter().flatten();
    mapping
        .into_iter()
        .any(|(_, to)| to.as_str() == Some(place))
}

/// Whether the spec of a backup or restore includes volume data and not only API objects.
fn holds_volumes(backup: &Value) -> bool {
    let included = INCLUDED.iter().all(|(pointer, wanted)| {
        let said = words(backup, pointer);
        let all = said.is_empty() || said.contains(&"*");
        all || wanted.iter().all(|it| said.contains(it))
    });
    let excluded = EXCLUDED.iter().flat_map(|pointer| words(backup, pointer));
    let mut excluded = excluded.filter(|it| *it == "*" || *it == "pods" || VOLUMES.contains(it));
    let selected = SELECTORS.iter().any(|pointer| selects(backup, pointer));
    let copied = truth(backup, "/spec/defaultVolumesToFsBackup");
    let snapshots = backup.pointer("/spec/snapshotVolumes") != Some(&Value::Bool(false));
    included && excluded.next().is_none() && !selected && (copied || snapshots)
}

fn selects(backup: &Value, pointer: &str) -> bool {
    match backup.pointer(pointer) {
        None | Some(Value::Null) => false,
        Some(Value::Object(selector)) => !selector.is_empty(),
        Some(Value::Array(selectors)) => !selectors.is_empty(),
        Some(Value::Bool(_) | Value::Number(_) | Value::String(_)) => true,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::inventory::{Inventory, Origin};

    #[test]
    fn only_a_restore_that_succeeded_proves_backups() {
        let set = json!({
            "apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": "etcd", "namespace": "db"},
            "spec": {"template": {"metadata": {"labels": {"app": "etcd"}}},
                "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        });
        let proves = |spec: &Value, phase: &str| {
            let restore = json!({
                "apiVersion": "velero.io/v1", "kind": "Restore",
                "metadata": {"name": "r", "namespace": "velero"}, "spec": spec,
                "status": {"phase": phase, "completionTimestamp": "2026-11-24T08:00:00Z"}
            });
            let objects = [set.clone(), restore].map(|it| Object::new(it).unwrap());
            let inventory = Inventory::from_objects(&objects, Origin::Recorded);
            let databases = inventory
                .groups()
                .filter_map(|(_, it)| it.database.as_ref());
            databases.filter_map(|it| it.restored).count() == 1
        };
        let here = json!({"includedNamespaces": ["db"]});
        assert!(proves(&here, "Completed"));
        assert!(!proves(&here, "PartiallyFailed"));
        let secrets = json!({"includedNamespaces": ["db"], "includedResources": ["secrets"]});
        assert!(!proves(&secrets, "Completed"));
        assert!(!proves(&json!({"includedNamespaces": ["d*"]}), "Completed"));
    }

    #[test]
    fn a_pattern_promises_nothing_and_may_mean_anything() {
        let rows = [
            (json!({}), true, true),
            (json!({"includedNamespaces": ["*"]}), true, true),
            (json!({"includedNamespaces": ["a", "db"]}), true, true),
            (json!({"includedNamespaces": ["a"]}), false, false),
            (json!({"includedNamespaces": ["d*"]}), false, true),
            (json!({"excludedNamespaces": ["d*"]}), false, true),
            (
                json!({"includedNamespaces": ["db"], "excludedNamespaces": ["db"]}),
                false,
                false,
            ),
            (json!({"excludedNamespaces": ["a"]}), true, true),
        ];
        for (spec, certain, possible) in rows {
            let object = json!({"spec": spec});
            let found = (is_in(&object, "db"), may_be_in(&object, "db"));
            assert_eq!(found, (certain, possible), "{spec}");
        }
    }

    #[test]
    fn volumes_are_held_unless_a_filter_may_leave_them_out() {
        let rows = [
            (json!({}), true),
            (json!({"includedResources": ["*"]}), true),
            (
                json!({"includedResources": ["persistentvolumeclaims", "persistentvolumes"]}),
                true,
            ),
            (json!({"includedResources": ["pods"]}), false),
            (
                json!({"includedNamespaceScopedResources": ["configmaps"]}),
                false,
            ),
            (json!({"excludedResources": ["secrets"]}), true),
            (json!({"excludedResources": ["persistentvolumes"]}), false),
            (
                json!({"labelSelector": {"matchLabels": {"app": "web"}}}),
                false,
            ),
            (json!({"labelSelector": {}}), true),
            (json!({"labelSelector": "app=web"}), false),
            (json!({"orLabelSelectors": [{}]}), false),
            (json!({"resourcePolicy": {"name": "skip"}}), false),
            (json!({"snapshotVolumes": false}), false),
            (
                json!({"snapshotVolumes": false, "defaultVolumesToFsBackup": true}),
                true,
            ),
        ];
        for (spec, expected) in rows {
            assert_eq!(holds_volumes(&json!({"spec": spec})), expected, "{spec}");
        }
    }
}
