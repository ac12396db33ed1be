//! Detects restores of CloudNativePG backups. A restore creates another Cluster, which names the
//! Backup or the archive that it is bootstrapped from.

use jiff::Timestamp;
use serde_json::Value;

use super::archive::Archive;
use super::backups::BACKUPS;
use super::resources::ClusterStatus;
use crate::base::object::Object;
use crate::model::inventory::backups::restored_copy::{is_since_creation, latest_copy};
use crate::model::inventory::cache::lookup::key_of;
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::{condition, list, text, timestamp};
use crate::operators::cnpg::CNPG;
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
    latest_copy(evidence, evidence.world.lookup(CNPG, "recovery", sources, &wanted), |it| {
        let recovery = it.value().pointer("/spec/bootstrap/recovery");
        recovery.is_some_and(|recovery| {
            let by_backup = || is_backup_of(evidence, it, text(recovery, "/backup/name"));
            let by_archive = || {
                external_archive(it, text(recovery, "/source"))
                    .is_some_and(|source| source.is_among(&own, evidence.world))
            };
            is_healthy(it.value()) && (by_backup() || by_archive())
        })
    })
}

/// Reads the restore of a Cluster that starts from snapshots, and names no archive to replay on them.
pub(super) fn from_snapshot_alone(cluster: &Object) -> Option<RequestedRestore<'_>> {
    let recovery = &cluster.value()["spec"]["bootstrap"]["recovery"];
    let snapshot = recovery["volumeSnapshots"]["storage"]["name"].as_str()?;
    if !text(recovery, "/source").is_empty() {
        return None;
    }
    Some(RequestedRestore {
        origin: RestoreOrigin::Snapshot(snapshot),
        end: RestoreEnd::Backup { field: "spec.bootstrap.recovery.source" },
    })
}

/// Returns the Backup that a Cluster is bootstrapped from, and the server name of that archive.
fn sources(copy: &Object) -> Vec<String> {
    let recovery = &copy.value()["spec"]["bootstrap"]["recovery"];
    let backup = recovery["backup"]["name"].as_str().map(|name| key_of(namespace(copy), name));
    let archive = external_archive(copy, text(recovery, "/source"));
    backup.into_iter().chain(archive.map(|archive| archive.server.to_owned())).collect()
}

/// Returns an entry in the `externalClusters` of a Cluster.
pub(super) fn external_cluster<'w>(copy: &'w Object, name: &str) -> Option<&'w Value> {
    list(copy.value(), "/spec/externalClusters")
        .iter()
        .find(|external| !name.is_empty() && text(external, "/name") == name)
}

/// Returns the archive of that entry.
pub(super) fn external_archive<'w>(copy: &'w Object, name: &'w str) -> Option<Archive<'w>> {
    let external = external_cluster(copy, name)?;
    let inline = external.get("barmanObjectStore");
    match (external.get("plugin"), inline) {
        (Some(plugin), _) => Archive::of_plugin(plugin, namespace(copy), &copy.reference().name),
        (None, inline) => Some(Archive::inline(inline?, name)),
    }
}

/// Whether `name`, in the namespace of `copy`, is a completed Backup of this database that finished
/// after the database was created.
fn is_backup_of(evidence: &Evidence<'_>, copy: &Object, name: &str) -> bool {
    let mut own = evidence.referencing(BACKUPS.kind, BACKUPS.database_name);
    let found = own.find(|it| it.reference().name == name).map(Object::value);
    namespace(copy) == evidence.namespace
        && found.is_some_and(|it| {
            let finished = timestamp(it, BACKUPS.finished_at);
            text(it, BACKUPS.state) == BACKUPS.succeeded
                && finished.is_some_and(|at| is_since_creation(evidence, at))
        })
}

/// Whether a Cluster is up, which shows that its recovery succeeded.
fn is_healthy(resource: &Value) -> bool {
    let status = ClusterStatus::of(resource);
    status.phase == HEALTHY
        && condition(resource, "Ready") == Some("True")
        && status.ready_instances > 0
}
