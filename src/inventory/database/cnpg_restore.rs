//! Detects restores of CloudNativePG backups. A restore creates another Cluster, which names the
//! Backup or the archive that it is bootstrapped from.

use jiff::Timestamp;
use serde_json::Value;

use super::Evidence;
use super::cnpg_backup::{BACKUPS, IN_TREE, enabled};
use super::restored_copy::{is_since_creation, latest_copy};
use crate::inventory::kinds::{CNPG, OBJECT_STORE};
use crate::inventory::lenient::{condition, count, list, text, timestamp};
use crate::inventory::world::{World, namespace};
use crate::object::Object;

pub(super) const HEALTHY: &str = "Cluster in healthy state";

/// Location of a server's backups and WAL, as specified in a Cluster.
struct Archive<'w> {
    server: &'w str,
    store: Store<'w>,
}

enum Store<'w> {
    /// An ObjectStore of the plugin, by namespace and name.
    Object(&'w str, &'w str),
    /// Settings inline in the Cluster.
    Inline(&'w Value),
}

/// Returns when a backup or the archive of this database was last restored into another Cluster
/// that is healthy.
pub(super) fn restored(evidence: &Evidence<'_>) -> Option<Timestamp> {
    let own = own_archives(evidence);
    latest_copy(evidence, CNPG, |it| {
        let recovery = it.value().pointer("/spec/bootstrap/recovery");
        recovery.is_some_and(|recovery| {
            let by_backup = || is_backup_of(evidence, it, text(recovery, "/backup/name"));
            let by_archive =
                || contains_archive(evidence.world, &own, recovery_source(it, recovery));
            is_healthy(it.value()) && (by_backup() || by_archive())
        })
    })
}

/// Returns the archives that this database writes to.
fn own_archives<'e>(evidence: &Evidence<'e>) -> Vec<Archive<'e>> {
    let resource = evidence.value();
    let plugins = list(resource, "/spec/plugins").iter();
    let by_plugin = plugins.filter(|it| enabled(it));
    let by_plugin =
        by_plugin.filter_map(|it| Archive::of_plugin(it, evidence.namespace, evidence.name));
    let inline = resource.pointer(IN_TREE);
    let inline = inline.map(|it| Archive::inline(it, evidence.name));
    by_plugin.chain(inline).collect()
}

/// Returns the archive that a Cluster is recovered from.
fn recovery_source<'w>(copy: &'w Object, recovery: &'w Value) -> Option<Archive<'w>> {
    let name = text(recovery, "/source");
    let mut externals = list(copy.value(), "/spec/externalClusters").iter();
    let external = externals.find(|it| !name.is_empty() && text(it, "/name") == name)?;
    let inline = external.get("barmanObjectStore");
    match (external.get("plugin"), inline) {
        (Some(plugin), _) => Archive::of_plugin(plugin, namespace(copy), &copy.reference().name),
        (None, inline) => Some(Archive::inline(inline?, name)),
    }
}

impl<'w> Archive<'w> {
    fn of_plugin(plugin: &'w Value, ns: &'w str, default: &'w str) -> Option<Self> {
        let store = text(plugin, "/parameters/barmanObjectName");
        let server = text(plugin, "/parameters/serverName");
        (!store.is_empty()).then_some(Self {
            server: if server.is_empty() { default } else { server },
            store: Store::Object(ns, store),
        })
    }

    fn inline(settings: &'w Value, default: &'w str) -> Self {
        let server = text(settings, "/serverName");
        Self {
            server: if server.is_empty() { default } else { server },
            store: Store::Inline(settings),
        }
    }

    /// Returns the endpoint and the destination path, if known.
    fn location(&self, world: &World<'w>) -> Option<[&'w str; 2]> {
        let settings = match self.store {
            Store::Inline(settings) => settings,
            Store::Object(ns, name) => {
                let store = world.find(OBJECT_STORE, ns, name)?;
                store.value().pointer("/spec/configuration")?
            }
        };
        let location = ["/endpointURL", "/destinationPath"];
        let location = location.map(|it| text(settings, it).trim_end_matches('/'));
        (!location[1].is_empty()).then_some(location)
    }
}

/// Whether `other` has the same server name and location as one of `own`. ObjectStores are looked
/// up only if the name matches.
fn contains_archive<'w>(
    world: &World<'w>,
    own: &[Archive<'w>],
    other: Option<Archive<'w>>,
) -> bool {
    let Some(other) = other else {
        return false;
    };
    let mut same_server = own.iter().filter(|it| it.server == other.server);
    same_server.any(|it| {
        let location = it.location(world);
        location.is_some() && location == other.location(world)
    })
}

/// Whether `name`, in the namespace of `copy`, is a completed Backup of this database that finished
/// after the database was created.
fn is_backup_of(evidence: &Evidence<'_>, copy: &Object, name: &str) -> bool {
    let mut own = evidence.referencing(BACKUPS.kind, BACKUPS.database_name);
    let found = own
        .find(|it| it.reference().name == name)
        .map(Object::value);
    namespace(copy) == evidence.namespace
        && found.is_some_and(|it| {
            let finished = timestamp(it, BACKUPS.finished_at);
            text(it, BACKUPS.state) == BACKUPS.succeeded
                && finished.is_some_and(|at| is_since_creation(evidence, at))
        })
}

/// Whether a Cluster is up, which shows that its recovery succeeded.
fn is_healthy(resource: &Value) -> bool {
    text(resource, "/status/phase") == HEALTHY
        && condition(resource, "Ready") == Some("True")
        && count(resource, "/status/readyInstances").unwrap_or(0) > 0
}
