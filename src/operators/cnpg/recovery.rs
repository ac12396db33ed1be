//! The spec of a Cluster that starts from the archive of another.

use serde_json::{Value, json};

use super::resources::ClusterSpec;
use crate::base::object::Object;
use crate::operators::typed::Typed;
use crate::recover::fields::{merged, pick};

const ORIGIN: &str = "origin";

/// The settings that name the archive of a Cluster.
pub(super) struct ArchiveSettings<'v> {
    /// Their place in its spec.
    pointer: String,
    settings: &'v Value,
    /// Empty for the name of the Cluster.
    server: &'v str,
    /// `None` for the in-tree store.
    pub(super) plugin: Option<&'v str>,
}

impl<'v> ArchiveSettings<'v> {
    pub(super) fn of(spec: &ClusterSpec<'v>) -> Option<Self> {
        for (position, plugin) in spec.plugins.iter().enumerate() {
            if plugin.is_enabled() && !plugin.store.is_empty() {
                return Some(Self {
                    pointer: format!("/plugins/{position}/parameters"),
                    settings: plugin.parameters,
                    server: plugin.server,
                    plugin: Some(plugin.name),
                });
            }
        }

        let store = spec.in_tree_store.as_ref()?;
        Some(Self {
            pointer: "/backup/barmanObjectStore".to_owned(),
            settings: store.settings,
            server: store.server,
            plugin: None,
        })
    }
}

/// Returns the name of a Cluster's directory in its store.
pub(super) fn server_name(cluster: &Object) -> &str {
    match ArchiveSettings::of(&ClusterSpec::of_cluster(cluster.value())) {
        Some(archive) if !archive.server.is_empty() => archive.server,
        Some(_) | None => &cluster.reference().name,
    }
}

/// Returns the spec of a Cluster that starts from its own object store, if it has one. A drill takes its
/// scratch instance from this too, so that it proves the same restore.
pub(super) fn restored_spec(written: &Value, name: &str) -> Option<Value> {
    let spec = ClusterSpec::of(written);
    let archive = ArchiveSettings::of(&spec)?;

    let server = if archive.server.is_empty() { name } else { archive.server };
    let settings = merged(archive.settings.clone(), &json!({"serverName": server}));
    let origin = match archive.plugin {
        Some(plugin) => json!({"name": ORIGIN, "plugin": {"name": plugin, "parameters": settings}}),
        None => json!({"name": ORIGIN, "barmanObjectStore": settings}),
    };
    let others = spec.external_clusters.iter().filter(|other| other.name != ORIGIN);

    let recovery = spec.bootstrap.values().fold(json!({"source": ORIGIN}), |all, method| {
        merged(all, &pick(method.settings, &["database", "owner", "secret"]))
    });

    let mut restored = written.clone();
    restored["bootstrap"] = json!({"recovery": recovery});
    restored["externalClusters"] =
        [origin].into_iter().chain(others.map(|other| other.settings.clone())).collect();
    Some(restored)
}

/// Returns the spec that restores a deleted Cluster, and archives under a server name that ends in `suffix`.
pub(super) fn with_new_archive(cluster: &Object, spec: &Value, suffix: &str) -> Option<Value> {
    let name = &cluster.reference().name;
    let mut spec = restored_spec(spec, name)?;
    let pointer = ArchiveSettings::of(&ClusterSpec::of(&spec))?.pointer;
    spec.pointer_mut(&pointer)?["serverName"] = format!("{name}{suffix}").into();
    Some(spec)
}
