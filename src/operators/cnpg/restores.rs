//! Detects restores of CloudNativePG backups. A restore creates another Cluster, which names the
//! Backup or the archive that it is bootstrapped from.

use jiff::Timestamp;
use serde_json::Value;

use super::archive::Archive;
use super::backups::BACKUPS;
use super::resources::{Backup, ClusterSpec, ClusterStatus};
use crate::base::object::Object;
use crate::model::inventory::backups::restored_copy::{is_since_creation, latest_copy};
use crate::model::inventory::cache::lookup::key_of;
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::database::Evidence;
use crate::operators::cnpg::CNPG;
use crate::operators::typed::Typed;
use crate::operators::{RequestedRestore, RestoreEnd, RestoreOrigin};

pub(super) const HEALTHY: &str = "Cluster in healthy state";

/// Returns when a backup or the archive of this database was last restored into another Cluster
/// that is healthy.
pub(super) fn restored(evidence: &Evidence<'_>) -> Option<Timestamp> {
    let own = evidence.resource.map(Archive::all_of).unwrap_or_default();
    let backups = evidence.referencing(BACKUPS.kind, BACKUPS.database_name);
    let wanted: Vec<String> = backups
        .map(|backup| key_of(evidence.namespace, &backup.reference().name))
        .chain(own.iter().map(|archive| archive.server.to_owned()))
        .collect();

    latest_copy(evidence, evidence.world.lookup(CNPG, "recovery", sources, &wanted), |copy| {
        let Some(recovery) = ClusterSpec::of_cluster(copy.value()).recovery else { return false };
        let by_archive = || {
            external_archive(copy, recovery.source)
                .is_some_and(|source| source.is_among(&own, evidence.world))
        };
        is_healthy(copy.value()) && (is_backup_of(evidence, copy, recovery.backup) || by_archive())
    })
}

/// Reads the restore of a Cluster that starts from snapshots, and names no archive to replay on them.
pub(super) fn from_snapshot_alone(cluster: &Object) -> Option<RequestedRestore<'_>> {
    let recovery = ClusterSpec::of_cluster(cluster.value()).recovery?;
    if !recovery.source.is_empty() {
        return None;
    }
    Some(RequestedRestore {
        origin: RestoreOrigin::Snapshot(recovery.snapshot?),
        end: RestoreEnd::Backup { field: "spec.bootstrap.recovery.source" },
    })
}

/// Returns the Backup that a Cluster is bootstrapped from, and the server name of that archive.
fn sources(copy: &Object) -> Vec<String> {
    let Some(recovery) = ClusterSpec::of_cluster(copy.value()).recovery else { return Vec::new() };

    let backup = (!recovery.backup.is_empty()).then(|| key_of(namespace(copy), recovery.backup));
    let archive = external_archive(copy, recovery.source);
    backup.into_iter().chain(archive.map(|archive| archive.server.to_owned())).collect()
}

/// Returns the archive of an entry in the `externalClusters` of a Cluster.
pub(super) fn external_archive<'w>(copy: &'w Object, name: &'w str) -> Option<Archive<'w>> {
    let spec = ClusterSpec::of_cluster(copy.value());
    let external = spec.external_cluster(name)?;
    match &external.plugin {
        Some(plugin) => Archive::of_plugin(plugin, namespace(copy), &copy.reference().name),
        None => Some(Archive::inline(external.in_tree_store.as_ref()?, name)),
    }
}

/// Whether `name`, in the namespace of `copy`, is a completed Backup of this database that finished
/// after the database was created.
fn is_backup_of(evidence: &Evidence<'_>, copy: &Object, name: &str) -> bool {
    let mut backups = evidence.referencing(BACKUPS.kind, BACKUPS.database_name);
    let Some(found) = backups.find(|backup| backup.reference().name == name) else { return false };

    let backup = Backup::of(found.value());
    namespace(copy) == evidence.namespace
        && backup.has_completed()
        && backup.stopped_at.is_some_and(|time| is_since_creation(evidence, time))
}

/// Whether a Cluster is up, which shows that its recovery succeeded.
fn is_healthy(cluster: &Value) -> bool {
    let status = ClusterStatus::of_cluster(cluster);
    status.phase == HEALTHY
        && status.conditions.holding("Ready").is_some()
        && status.ready_instances > 0
}
