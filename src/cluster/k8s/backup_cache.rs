//! Watched objects that backups depend on: BackupDefaults, databases, and related objects.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::api::policy::GROUP;
use crate::backup::{self, Defaults, DefaultsError, KIND, STORAGE_REACHABLE};
use crate::base::object::Object;
use crate::model::inventory::{ClusterCache, Namespace};

/// API group and kind.
type Kind = (&'static str, &'static str);

/// Snapshot of the watched objects that backups depend on.
#[derive(Debug, Default)]
pub struct BackupCache {
    defaults: Defaults,
    broken: Vec<DefaultsError>,
    reachable: BTreeSet<String>,
    /// Objects of each kind, or the reason why the kind cannot be listed.
    objects: BTreeMap<Kind, Result<Vec<Arc<Object>>, String>>,
    namespaces: BTreeMap<String, Arc<Namespace>>,
    unknown: Option<String>,
}

/// Returns every kind that backups depend on.
fn kinds() -> impl Iterator<Item = Kind> {
    let databases = backup::kinds().flat_map(|it| {
        let restores = it.restores.map(|restores| (it.group, restores));
        [Some((it.group, it.kind)), restores].into_iter().flatten()
    });
    let others = backup::Dialect::all().flat_map(|dialect| dialect.extras.other_kinds);
    databases
        .chain(backup::COMPANIONS.iter().copied())
        .chain([(GROUP, KIND)])
        .chain(others.copied())
}

impl BackupCache {
    /// Creates an unavailable cache, with the reason.
    #[must_use]
    pub fn unknown(reason: &str) -> Self {
        Self { unknown: Some(reason.to_owned()), ..Self::default() }
    }

    /// Whether a change to objects of this kind can change the cache.
    #[must_use]
    pub(crate) fn depends_on(group: &str, kind: &str) -> bool {
        (group, kind) == ("", "Namespace") || kinds().any(|it| it == (group, kind))
    }

    /// Builds the snapshot from the cluster cache.
    #[must_use]
    pub fn from_cluster(cluster: &ClusterCache) -> Self {
        let all = |(group, kind): Kind| match cluster.list_error(group, kind) {
            Some(reason) => Err(reason.to_owned()),
            None => Ok(cluster.shared(group, kind).collect()),
        };
        let objects: BTreeMap<_, Result<Vec<Arc<Object>>, _>> =
            kinds().map(|kind| (kind, all(kind))).collect();
        let defaults_objects = objects.get(&(GROUP, KIND)).cloned();
        let (defaults_objects, unknown) = match defaults_objects {
            Some(Ok(defaults_objects)) => (defaults_objects, None),
            Some(Err(reason)) => (Vec::new(), Some(reason)),
            None => (Vec::new(), None),
        };
        let (defaults, broken) =
            Defaults::compile_lenient(defaults_objects.iter().map(Arc::as_ref));
        let reachable = defaults_objects.iter().filter(|it| is_reachable(it));
        let reachable = reachable.map(|it| it.reference().name.clone()).collect();
        Self {
            defaults,
            broken,
            reachable,
            objects,
            namespaces: cluster
                .namespaces()
                .map(|(name, namespace)| (name.to_owned(), Arc::clone(namespace)))
                .collect(),
            unknown,
        }
    }

    /// Returns a Namespace, if the watch has seen it.
    pub(crate) fn namespace(&self, name: &str) -> Option<Object> {
        let metadata = &self.namespaces.get(name)?.object.as_ref()?["metadata"];
        Object::new(
            serde_json::json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}),
        )
        .ok()
    }

    /// Returns the Namespaces that the watch has seen.
    pub(crate) fn namespaces(&self) -> impl Iterator<Item = Object> {
        self.namespaces.keys().filter_map(|name| self.namespace(name))
    }

    /// Returns the valid BackupDefaults.
    #[must_use]
    pub(crate) fn defaults(&self) -> &Defaults {
        &self.defaults
    }

    /// Returns the databases that support backup injection, except for kinds that cannot be listed.
    pub(crate) fn databases(&self) -> impl Iterator<Item = &Object> {
        let kinds = backup::kinds().map(|it| (it.group, it.kind));
        let listed = kinds.filter_map(|kind| self.objects.get(&kind)?.as_ref().ok());
        listed.flatten().map(Arc::as_ref)
    }

    /// Whether any BackupDefaults object is invalid, so that its scope and requirements are
    /// unknown.
    pub(crate) fn has_broken(&self) -> bool {
        !self.broken.is_empty()
    }

    /// Returns the validation errors of the named BackupDefaults.
    pub(crate) fn problems(&self, name: &str) -> Vec<String> {
        let own = self.broken.iter().filter(|it| it.object.name == name);
        own.map(|it| it.problem.to_string()).collect()
    }

    /// Returns all BackupDefaults objects, valid or not.
    pub(crate) fn defaults_objects(&self) -> impl Iterator<Item = &Object> {
        let defaults_objects = self.objects.get(&(GROUP, KIND));
        let defaults_objects = defaults_objects.and_then(|it| it.as_ref().ok());
        defaults_objects.into_iter().flatten().map(Arc::as_ref)
    }

    /// Returns the reason why BackupDefaults cannot be listed, if any.
    #[must_use]
    pub(crate) fn unavailable_reason(&self) -> Option<&str> {
        self.unknown.as_deref()
    }

    /// Returns the objects of a kind in `namespace`, or in all namespaces if it is empty. Returns
    /// `None` if the kind is not cached or cannot be listed.
    #[must_use]
    pub(crate) fn objects_of_kind(
        &self,
        group: &str,
        kind: &str,
        namespace: &str,
    ) -> Option<Vec<Object>> {
        let all = self.objects.iter().find(|(it, _)| **it == (group, kind));
        let all = all?.1.as_ref().ok()?;
        let order = |object: &Arc<Object>| {
            crate::base::object::namespace_or_default(&object.reference().namespace).cmp(namespace)
        };
        let start = all.partition_point(|object| order(object).is_lt());
        let all =
            all[start..].iter().take_while(|object| namespace.is_empty() || order(object).is_eq());
        let in_namespace =
            |it: &&Arc<Object>| namespace.is_empty() || it.reference().namespace == namespace;
        Some(all.filter(in_namespace).map(|it| Object::clone(it)).collect())
    }

    /// Whether the storage of the named BackupDefaults was verified for their current generation.
    #[must_use]
    pub(crate) fn is_reachable(&self, defaults: &str) -> bool {
        self.reachable.contains(defaults)
    }

    /// Logs the BackupDefaults errors that are new since `before`.
    pub(crate) fn log_new_problems(&self, before: &Self) {
        for problem in self.broken.iter().filter(|it| !before.broken.contains(it)) {
            tracing::error!(%problem, "invalid BackupDefaults are ignored until they are fixed");
        }
    }
}

/// Whether the `StorageReachable` condition is true for the current generation.
fn is_reachable(defaults: &Object) -> bool {
    let generation = defaults.generation();
    let conditions = defaults.root().get("status").get("conditions");
    let conditions = conditions.items().unwrap_or_default();
    conditions.iter().any(|it| {
        it.get("type").string() == Ok(Some(STORAGE_REACHABLE))
            && it.get("status").string() == Ok(Some("True"))
            && generation.is_some()
            && it.get("observedGeneration").integer() == Ok(generation)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn defaults(name: &str, kinds: &str, observed: i64) -> Object {
        Object::new(json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": name, "generation": 2},
            "spec": {"appliesTo": {"databases": [kinds]},
                "storage": {"name": "store", "s3": {"bucket": "b", "credentialsSecret": "keys"}},
                "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]},
            "status": {"conditions": [{"type": "StorageReachable", "status": "True",
                "observedGeneration": observed}]},
        }))
        .unwrap()
    }

    #[test]
    fn invalid_defaults_do_not_disable_valid_ones() {
        let mut cluster = ClusterCache::default();
        cluster.put(defaults("good", "PerconaXtraDBCluster", 2));
        cluster.put(defaults("bad", "Nonsense", 2));
        let cache = BackupCache::from_cluster(&cluster);
        let names: Vec<&str> = cache.defaults().all().iter().map(|it| it.name.as_str()).collect();
        assert_eq!(names, ["good"]);
        assert_eq!(cache.broken.len(), 1);
        assert_eq!(cache.defaults_objects().count(), 2);
    }

    #[test]
    fn storage_is_reachable_only_for_the_observed_generation() {
        let mut cluster = ClusterCache::default();
        cluster.put(defaults("now", "Cluster", 2));
        cluster.put(defaults("before", "MariaDB", 1));
        let cache = BackupCache::from_cluster(&cluster);
        assert!(cache.is_reachable("now"));
        assert!(!cache.is_reachable("before"));
        assert!(!cache.is_reachable("never"));
    }

    #[test]
    fn unlistable_kind_is_unknown_and_unserved_kind_is_empty() {
        let mut cluster = ClusterCache::default();
        cluster.set_list_error(
            "postgresql.cnpg.io",
            "ScheduledBackup",
            Some("forbidden".to_owned()),
        );
        let cache = BackupCache::from_cluster(&cluster);
        let scheduled = cache.objects_of_kind("postgresql.cnpg.io", "ScheduledBackup", "shop");
        assert_eq!(scheduled, None);
        let stores = cache.objects_of_kind("barmancloud.cnpg.io", "ObjectStore", "shop");
        assert_eq!(stores, Some(Vec::new()));
        assert_eq!(cache.objects_of_kind("", "ConfigMap", "shop"), None);
        cluster.set_list_error(GROUP, KIND, Some("forbidden".to_owned()));
        assert_eq!(BackupCache::from_cluster(&cluster).unavailable_reason(), Some("forbidden"));
    }
}
