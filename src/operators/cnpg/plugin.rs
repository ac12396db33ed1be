//! The Barman Cloud plugin, which archives to the ObjectStore that a Cluster names.

use std::sync::Arc;

use super::OBJECT_STORE;
use super::resources::ClusterSpec;
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::model::inventory::{Group, World};
use crate::operators::BackupPlugin;

pub(super) const PLUGIN: BackupPlugin = BackupPlugin {
    manual_setup: || {
        Advice::from("install the Barman Cloud plugin if it is missing, because a Cluster that names a missing plugin stops failing over").then("add an ObjectStore with its bucket and Secret").then("add the plugin to `spec.plugins[]` with `isWALArchiver: true` and `parameters.barmanObjectName`, which restarts every member").then("wait for the members, and add a ScheduledBackup with `cluster.name`, a `schedule` of six fields such as `0 0 2 * * *`, `method: plugin`, `pluginConfiguration.name: barman-cloud.cloudnative-pg.io`, `target: primary` and `immediate: true`")
    },
    label: "cnpg.io/pluginName",
    name: "barman-cloud.cloudnative-pg.io",
    chart: "plugin-barman-cloud",
    service: "barman-cloud",
    store: OBJECT_STORE,
    store_version: "v1",
    store_of,
    sidecar_pods: "cnpg.io/podRole=instance",
};

fn store_of(cluster: &Object) -> Option<&str> {
    let plugins = ClusterSpec::of_cluster(cluster.value()).plugins;
    plugins.iter().map(|plugin| plugin.store).find(|store| !store.is_empty())
}

/// Returns the ObjectStores that the enabled plugins of a Cluster name.
pub(super) fn stores(world: &World<'_>, group: &Group, cluster: &Object) -> Vec<Arc<Object>> {
    let stores = world.shared_objects(OBJECT_STORE, &group.namespace);
    ClusterSpec::of_cluster(cluster.value())
        .enabled_plugins()
        .filter_map(|plugin| stores?.get(plugin.store))
        .cloned()
        .collect()
}
