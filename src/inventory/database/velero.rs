//! Velero backups and restores, which cover entire namespaces.

use serde_json::Value;

use super::backup::{CompletedOperation, kind_and_name};
use super::volumes::DataVolumes;
use crate::inventory::Pod;
use crate::inventory::kinds::{VELERO_BACKUP, VELERO_RESTORE};
use crate::inventory::lenient::{count, is_true, list, text, timestamp};
use crate::inventory::world::World;
use crate::object::Object;

/// Terminal phases.
const TERMINAL_PHASES: &[&str] =
    &["Completed", "Deleting", "Failed", "FailedValidation", "PartiallyFailed"];
/// Phases in which a restore has modified the cluster.
const RESTORED_PHASES: &[&str] = &["Completed", "PartiallyFailed"];
/// Pointers to the included and the excluded namespaces.
const NAMESPACES: [&str; 2] = ["/spec/includedNamespaces", "/spec/excludedNamespaces"];
/// Resources that must be included for data to be backed up.
const VOLUMES: [&str; 2] = ["persistentvolumeclaims", "persistentvolumes"];
/// Include filters, each with the resources that it must list. The exclude filters below must not
/// list them.
const INCLUDED: &[(&str, &[&str])] = &[
    ("/spec/includedResources", &VOLUMES),
    ("/spec/includedNamespaceScopedResources", &["persistentvolumeclaims"]),
    ("/spec/includedClusterScopedResources", &["persistentvolumes"]),
];
const EXCLUDED: &[&str] = &[
    "/spec/excludedResources",
    "/spec/excludedNamespaceScopedResources",
    "/spec/excludedClusterScopedResources",
];
/// Fields that may exclude some volumes, with no way to determine which.
const SELECTORS: &[&str] =
    &["/spec/labelSelector", "/spec/orLabelSelectors", "/spec/resourcePolicy"];
const COMPLETED_AT: &str = "/status/completionTimestamp";
/// Pod annotation that lists the volumes to leave out of file system backups.
const FILE_COPY_OPT_OUT: &str = "backup.velero.io/backup-volumes-excludes";

/// Velero backups and restores that may affect a namespace. A pattern in a namespace list counts as
/// a possible match.
pub(super) struct VeleroOperations<'v> {
    namespace: String,
    backups: Vec<&'v Object>,
    /// The completed backups that are certain to include the namespace, each with whether it holds
    /// the database's volumes.
    completed: Vec<(&'v Object, bool)>,
    restores: Vec<&'v Object>,
}

impl<'v> VeleroOperations<'v> {
    pub(super) fn of<'p>(
        world: &World<'v>,
        volumes: &DataVolumes,
        mut members: impl Iterator<Item = &'p Pod>,
    ) -> Self {
        let ns = volumes.namespace.as_str();
        let touched =
            |it: &&Object| may_include_namespace(it.value(), ns) || is_mapped_to(it.value(), ns);
        let backups: Vec<&Object> = world
            .all(VELERO_BACKUP)
            .filter(|backup| may_include_namespace(backup.value(), ns))
            .collect();
        let opts_out = members.any(|pod| pod.annotations.get(FILE_COPY_OPT_OUT).is_some());
        let completed = backups
            .iter()
            .filter(|backup| phase(backup) == "Completed" && !backup.is_terminating())
            .filter(|backup| includes_namespace(backup.value(), ns))
            .map(|backup| {
                let missing = volumes.missing_from(world, &backup.reference().name);
                let snapshots = snapshots(backup.value(), opts_out);
                (*backup, missing.is_some_and(|missing| missing <= snapshots))
            });
        Self {
            namespace: ns.to_owned(),
            completed: completed.collect(),
            backups,
            restores: world.all(VELERO_RESTORE).filter(touched).collect(),
        }
    }

    /// Returns the backups that hold the database's volumes.
    pub(super) fn successes(&self) -> Vec<CompletedOperation> {
        self.completed
            .iter()
            .filter(|(_, has_data)| *has_data)
            .map(|(backup, _)| CompletedOperation {
                description: format!("Velero {}", kind_and_name(backup)),
                finished_at: timestamp(backup.value(), COMPLETED_AT),
            })
            .collect()
    }

    /// Describes a backup of the namespace that completed without the database's volumes, as Velero
    /// does if it skips them.
    pub(super) fn without_volume_data(&self) -> Option<String> {
        let mut completed = self.completed.iter();
        let (backup, _) =
            completed.find(|(backup, has_data)| !has_data && includes_volumes(backup.value()))?;
        Some(format!(
            "Velero {} completed without a volume snapshot or a file system backup of each data volume",
            kind_and_name(backup)
        ))
    }

    /// Returns the restores that may write to the namespace, unlike those that map it to another.
    fn inbound(&self) -> impl Iterator<Item = &'v Object> {
        let is_mapped_away = |it: &Value| {
            let target = it["spec"]["namespaceMapping"][&self.namespace].as_str();
            target.is_some_and(|it| !it.is_empty()) && !is_mapped_to(it, &self.namespace)
        };
        let restores = self.restores.iter().copied();
        restores.filter(move |it| !is_mapped_away(it.value()))
    }

    /// Returns the restores that may have changed the namespace's data.
    pub(super) fn restores(&self) -> Vec<CompletedOperation> {
        let inbound = self.inbound();
        let done = inbound.filter(|it| RESTORED_PHASES.contains(&phase(it)));
        done.map(restore).collect()
    }

    /// Returns the restores that are certain to have restored the namespace's volumes.
    pub(super) fn confirmed_restores(&self) -> Vec<CompletedOperation> {
        let certain = |it: &&&Object| {
            includes_namespace(it.value(), &self.namespace)
                || is_mapped_to(it.value(), &self.namespace)
        };
        let restores = self.restores.iter().filter(certain);
        let completed = restores.filter(|it| is_completed_with_volumes(it));
        completed.map(|it| restore(it)).collect()
    }

    /// Describes a backup or restore that is in progress.
    pub(super) fn running(&self) -> Option<String> {
        let mut all = self.inbound().chain(self.backups.iter().copied());
        let running = all.find(|it| !TERMINAL_PHASES.contains(&phase(it)))?;
        Some(match phase(running) {
            "" => format!("Velero {} has not started", kind_and_name(running)),
            phase => format!("Velero {} is \"{phase}\"", kind_and_name(running)),
        })
    }
}

fn is_completed_with_volumes(object: &Object) -> bool {
    phase(object) == "Completed" && includes_volumes(object.value())
}

fn restore(object: &Object) -> CompletedOperation {
    CompletedOperation {
        description: format!("Velero {}", kind_and_name(object)),
        ..CompletedOperation::restore(object, COMPLETED_AT)
    }
}

/// Returns the number of a backup's snapshots that may be of the database's volumes. Velero only
/// counts them, and deletes its VolumeSnapshots. A backup that copies files by default takes
/// snapshots only of the volumes that `opts_out` of that.
fn snapshots(backup: &Value, opts_out: bool) -> usize {
    let is_on = |field: &str| is_true(&backup["spec"], field);
    let copies_files = is_on("/defaultVolumesToFsBackup") || is_on("/defaultVolumesToRestic");
    if !includes_volumes(backup) || copies_files && !opts_out {
        return 0;
    }
    let counts = ["/volumeSnapshotsCompleted", "/csiVolumeSnapshotsCompleted"];
    let counts = counts.iter().filter_map(|field| count(&backup["status"], field));
    counts.fold(0, u32::saturating_add) as usize
}

fn phase(object: &Object) -> &str {
    text(object.value(), "/status/phase")
}

/// Returns the strings in the list at `pointer`.
fn strings<'v>(object: &'v Value, pointer: &str) -> Vec<&'v str> {
    list(object, pointer).iter().filter_map(Value::as_str).collect()
}

/// Whether a backup or restore is certain to include a namespace.
fn includes_namespace(object: &Value, ns: &str) -> bool {
    let [included, excluded] = NAMESPACES.map(|pointer| strings(object, pointer));
    (included.is_empty() || lists_namespace(&included, ns)) && !may_list_namespace(&excluded, ns)
}

/// Whether a backup or restore may include a namespace.
fn may_include_namespace(object: &Value, ns: &str) -> bool {
    let [included, excluded] = NAMESPACES.map(|pointer| strings(object, pointer));
    (included.is_empty() || may_list_namespace(&included, ns)) && !lists_namespace(&excluded, ns)
}

/// Whether a list contains a namespace or `*`.
fn lists_namespace(list: &[&str], ns: &str) -> bool {
    list.iter().any(|it| *it == ns || *it == "*")
}

/// Whether a list contains a namespace, or a pattern that may match it.
fn may_list_namespace(list: &[&str], ns: &str) -> bool {
    list.iter().any(|it| *it == ns || it.contains('*'))
}

/// Whether a restore's `namespaceMapping` targets a namespace.
fn is_mapped_to(restore: &Value, ns: &str) -> bool {
    let mapping = restore.pointer("/spec/namespaceMapping");
    let mapping = mapping.and_then(Value::as_object).into_iter().flatten();
    mapping.into_iter().any(|(_, to)| to.as_str() == Some(ns))
}

/// Whether the spec of a backup or restore has no filter that may leave out volumes.
fn includes_volumes(backup: &Value) -> bool {
    let included = INCLUDED.iter().all(|(pointer, required)| {
        let listed = strings(backup, pointer);
        let all = listed.is_empty() || listed.contains(&"*");
        all || required.iter().all(|it| listed.contains(it))
    });
    let excluded = EXCLUDED.iter().flat_map(|pointer| strings(backup, pointer));
    let mut excluded = excluded.filter(|it| *it == "*" || *it == "pods" || VOLUMES.contains(it));
    let selected = SELECTORS.iter().any(|pointer| has_selector(backup, pointer));
    included && excluded.next().is_none() && !selected
}

fn has_selector(backup: &Value, pointer: &str) -> bool {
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
    fn only_completed_restore_counts_as_tested() {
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
            let databases = inventory.groups().filter_map(|(_, it)| it.database.as_ref());
            databases.filter_map(|it| it.restored).count() == 1
        };
        let same_namespace = json!({"includedNamespaces": ["db"]});
        assert!(proves(&same_namespace, "Completed"));
        assert!(!proves(&same_namespace, "PartiallyFailed"));
        let secrets = json!({"includedNamespaces": ["db"], "includedResources": ["secrets"]});
        assert!(!proves(&secrets, "Completed"));
        assert!(!proves(&json!({"includedNamespaces": ["d*"]}), "Completed"));
    }

    #[test]
    fn namespace_pattern_is_a_possible_but_not_certain_match() {
        let rows = [
            (json!({}), true, true),
            (json!({"includedNamespaces": ["*"]}), true, true),
            (json!({"includedNamespaces": ["a", "db"]}), true, true),
            (json!({"includedNamespaces": ["a"]}), false, false),
            (json!({"includedNamespaces": ["d*"]}), false, true),
            (json!({"excludedNamespaces": ["d*"]}), false, true),
            (json!({"includedNamespaces": ["db"], "excludedNamespaces": ["db"]}), false, false),
            (json!({"excludedNamespaces": ["a"]}), true, true),
        ];
        for (spec, certain, possible) in rows {
            let object = json!({"spec": spec});
            let found = (includes_namespace(&object, "db"), may_include_namespace(&object, "db"));
            assert_eq!(found, (certain, possible), "{spec}");
        }
    }

    #[test]
    fn volumes_are_included_unless_a_filter_may_exclude_them() {
        let rows = [
            (json!({}), true),
            (json!({"includedResources": ["*"]}), true),
            (json!({"includedResources": ["persistentvolumeclaims", "persistentvolumes"]}), true),
            (json!({"includedResources": ["pods"]}), false),
            (json!({"includedNamespaceScopedResources": ["configmaps"]}), false),
            (json!({"excludedResources": ["secrets"]}), true),
            (json!({"excludedResources": ["persistentvolumes"]}), false),
            (json!({"labelSelector": {"matchLabels": {"app": "web"}}}), false),
            (json!({"labelSelector": {}}), true),
            (json!({"labelSelector": "app=web"}), false),
            (json!({"orLabelSelectors": [{}]}), false),
            (json!({"resourcePolicy": {"name": "skip"}}), false),
        ];
        for (spec, expected) in rows {
            assert_eq!(includes_volumes(&json!({"spec": spec})), expected, "{spec}");
        }
    }
}
