//! The volumes that hold a database's data, and the copies that backup tools have made of them.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::Value;

use super::Evidence;
use super::backup::CompletedOperation;
use super::engine::ReplicationModel;
use super::release::DatabaseRelease;
use super::workload_role::WorkloadRole;
use crate::inventory::BackupSource;
use crate::inventory::kinds::{
    K8UP_SNAPSHOT, Kind, VELERO_DATA_UPLOAD, VELERO_POD_VOLUME_BACKUP, VOLSYNC_SOURCE,
    VOLUME_SNAPSHOT,
};
use crate::inventory::lenient::{text, timestamp};
use crate::inventory::store::Store;
use crate::inventory::world::{World, namespace};
use crate::object::Object;
use crate::operators::DATABASE_OPERATORS;

/// A kind that records the copy of a PersistentVolumeClaim. Its fields are JSON pointers.
struct CopyKind {
    kind: Kind,
    /// Name of the claim, or a list of names, each after `claim_prefix`.
    claim: &'static str,
    claim_prefix: &'static str,
    /// Namespace of the claim, if it is not that of the object.
    namespace: Option<&'static str>,
    /// A field and its value once the copy is complete, if `time` alone does not show that.
    complete: Option<(&'static str, &'static str)>,
    time: &'static str,
    /// Whether the copy counts only as a part of the Velero Backup that owns it.
    is_velero: bool,
}

const COPY_KINDS: [CopyKind; 5] = [
    CopyKind {
        kind: VOLUME_SNAPSHOT,
        claim: "/spec/source/persistentVolumeClaimName",
        complete: Some(("/status/readyToUse", "true")),
        time: "/status/creationTime",
        ..VOLSYNC
    },
    VOLSYNC,
    CopyKind {
        kind: K8UP_SNAPSHOT,
        claim: "/spec/paths",
        claim_prefix: "/data/",
        time: "/spec/date",
        ..VOLSYNC
    },
    POD_VOLUME_BACKUP,
    CopyKind {
        kind: VELERO_DATA_UPLOAD,
        claim: "/spec/sourcePVC",
        namespace: Some("/spec/sourceNamespace"),
        ..POD_VOLUME_BACKUP
    },
];

const VOLSYNC: CopyKind = CopyKind {
    kind: VOLSYNC_SOURCE,
    claim: "/spec/sourcePVC",
    claim_prefix: "",
    namespace: None,
    complete: None,
    time: "/status/lastSyncTime",
    is_velero: false,
};

const POD_VOLUME_BACKUP: CopyKind = CopyKind {
    kind: VELERO_POD_VOLUME_BACKUP,
    claim: "/metadata/annotations/velero.io~1pvc-name",
    claim_prefix: "",
    namespace: Some("/spec/pod/namespace"),
    complete: Some(("/status/phase", "Completed")),
    time: "/status/completionTimestamp",
    is_velero: true,
};

/// The complete copies of one PersistentVolumeClaim.
#[derive(Debug, Default)]
struct ClaimCopies {
    /// Time of the newest one that is not a part of a Velero Backup.
    newest: Option<Timestamp>,
    /// Name of the VolumeSnapshot, if the newest one is that.
    snapshot: Option<String>,
    /// Names of the Velero Backups that have one.
    velero_backups: Vec<String>,
}

/// The complete copies in the cluster, by namespace and PersistentVolumeClaim.
#[derive(Debug, Default)]
pub(in crate::inventory) struct VolumeCopies(BTreeMap<String, BTreeMap<String, ClaimCopies>>);

impl VolumeCopies {
    /// Indexes the copies. A kind that cannot be listed only means fewer backups.
    pub(in crate::inventory) fn of(store: &Store) -> Self {
        let mut copies = Self::default();
        for source in &COPY_KINDS {
            for object in store.all(source.kind.group, source.kind.name) {
                copies.add(source, object);
            }
        }
        copies
    }

    fn add(&mut self, source: &CopyKind, object: &Object) {
        let value = object.value();
        let is_complete =
            source.complete.is_none_or(|(field, expected)| match value.pointer(field) {
                Some(Value::Bool(found)) => found.to_string() == expected,
                found => found.is_some_and(|found| found == expected),
            });
        // An operator's backup objects say whether its snapshots are usable.
        let is_operators = DATABASE_OPERATORS
            .iter()
            .any(|operator| operator.snapshot_label.is_some_and(|key| object.label(key).is_some()));
        if !is_complete || is_operators || object.is_terminating() {
            return;
        }
        let namespace = source.namespace.map_or(namespace(object), |field| text(value, field));
        let named = value.pointer(source.claim).unwrap_or(&Value::Null);
        let names = named.as_array().into_iter().flatten().chain([named]);
        for claim in names.filter_map(|name| name.as_str()?.strip_prefix(source.claim_prefix)) {
            let claims = self.0.entry(namespace.to_owned()).or_default();
            let copies = claims.entry(claim.to_owned()).or_default();
            if source.is_velero {
                let backup = object.controller().map(|(_, name)| name);
                let backup = backup.or(object.label("velero.io/backup-name"));
                copies.velero_backups.extend(backup.map(str::to_owned));
            } else if timestamp(value, source.time) > copies.newest {
                copies.newest = timestamp(value, source.time);
                copies.snapshot =
                    (source.kind == VOLUME_SNAPSHOT).then(|| object.reference().name.clone());
            }
        }
    }

    fn get(&self, namespace: &str, claim: &str) -> Option<&ClaimCopies> {
        self.0.get(namespace)?.get(claim)
    }
}

/// The PersistentVolumeClaims of a database's members.
pub(super) struct DataVolumes {
    pub(super) namespace: String,
    /// The claims of each member that holds data.
    members: Vec<Vec<String>>,
    /// Whether a backup needs every member, and not just any one.
    needs_all: bool,
}

impl DataVolumes {
    pub(super) fn of_release(release: &DatabaseRelease<'_>) -> Self {
        // If a profile restricts the standbys, some members may be arbiters without data.
        let profile = release.profile.as_ref().map(|matched| matched.profile);
        let has_arbiters = profile.is_some_and(|profile| profile.standbys.is_some());
        Self {
            namespace: release.namespace().to_owned(),
            members: release
                .members()
                .filter(|member| member.workload.role != WorkloadRole::Voter)
                .map(|member| member.workload.set.pvc_names(member.pod))
                .collect(),
            needs_all: has_arbiters
                || matches!(release.replication_model(), ReplicationModel::Sharded),
        }
    }

    pub(super) fn of_operator(evidence: &Evidence<'_>) -> Self {
        Self {
            namespace: evidence.namespace.to_owned(),
            members: evidence
                .members()
                .map(|(_, pod)| pod.claims.iter().map(ToString::to_string).collect())
                .collect(),
            needs_all: false,
        }
    }

    /// Returns the backup that copies outside Velero form. A member is covered if each of its
    /// volumes has a copy, and the oldest of those determines the time.
    pub(super) fn copied(&self, world: &World<'_>) -> Option<CompletedOperation> {
        let copies = world.volume_copies();
        let members = self.members.iter().map(|claims| {
            let times = claims.iter().map(|claim| copies.get(&self.namespace, claim)?.newest);
            times.min().flatten()
        });
        let at = if self.needs_all { members.min() } else { members.max() };
        Some(CompletedOperation {
            description: "a copy of its volumes".to_owned(),
            finished_at: Some(at.flatten()?),
        })
    }

    /// Returns the origin of the copy that was made at a time.
    pub(super) fn source_of_copy(&self, at: Timestamp, world: &World<'_>) -> BackupSource {
        self.members
            .iter()
            .flatten()
            .filter_map(|claim| world.volume_copies().get(&self.namespace, claim))
            .filter(|copies| copies.newest == Some(at))
            .find_map(|copies| {
                world.find(VOLUME_SNAPSHOT, &self.namespace, copies.snapshot.as_ref()?)
            })
            .map_or(BackupSource::Repository, |snapshot| BackupSource::of_snapshot(snapshot, world))
    }

    /// Returns the number of volumes that a Velero Backup needs and has neither a PodVolumeBackup
    /// nor a DataUpload of. Returns `None` if the data is not on PersistentVolumeClaims.
    pub(super) fn missing_from(&self, world: &World<'_>, backup: &str) -> Option<usize> {
        let is_missing = |claim: &&String| {
            let copies = world.volume_copies().get(&self.namespace, claim);
            copies.is_none_or(|copies| !copies.velero_backups.iter().any(|name| name == backup))
        };
        let members = self.members.iter().filter(|claims| !claims.is_empty());
        let missing = members.map(|claims| claims.iter().filter(is_missing).count());
        if self.needs_all { missing.reduce(|all, more| all + more) } else { missing.min() }
    }
}
