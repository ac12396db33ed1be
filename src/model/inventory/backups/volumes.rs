//! The volumes that hold a database's data, and the copies that backup tools have made of them.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use serde_json::Value;

use super::records::CompletedOperation;
use crate::base::calendar::parse_duration;
use crate::base::object::Object;
use crate::model::inventory::cache::kinds::{Kind, VOLUME_SNAPSHOT};
use crate::model::inventory::cache::lookup::{Input, Outdated};
use crate::model::inventory::cache::store::Store;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::database::Evidence;
use crate::model::inventory::database::engine::ReplicationModel;
use crate::model::inventory::database::release::DatabaseRelease;
use crate::model::inventory::database::workload_role::WorkloadRole;
use crate::model::inventory::objects::lenient::{text, timestamp};
use crate::model::inventory::{BackupFacts, BackupSource, Pod};
use crate::operators::{BackupTool, DatabaseOperator};

/// A kind that records the copy of a PersistentVolumeClaim. Its fields are JSON pointers.
pub(crate) struct CopyKind {
    pub(crate) kind: Kind,
    /// Name of the claim, or a list of names, each after `claim_prefix`.
    pub(crate) claim: &'static str,
    pub(crate) claim_prefix: &'static str,
    /// Namespace of the claim, if it is not that of the object.
    pub(crate) namespace: Option<&'static str>,
    /// A field and its value once the copy is complete, if `time` alone does not show that.
    pub(crate) complete: Option<(&'static str, &'static str)>,
    pub(crate) time: &'static str,
    /// How long the copy took, if `time` is its end. Its data is as old as its start.
    pub(crate) duration: Option<&'static str>,
    pub(crate) role: CopyRole,
}

/// What the objects of a [`CopyKind`] stand for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CopyRole {
    /// A VolumeSnapshot.
    Snapshot,
    /// One copy in a repository.
    Repository,
    /// The set-up that copies a claim into a repository again and again.
    Source,
    /// A copy that counts only as a part of the backup that owns it, or that this label names.
    PartOfBackup { label: &'static str },
}

const SNAPSHOTS: CopyKind = CopyKind {
    kind: VOLUME_SNAPSHOT,
    claim: "/spec/source/persistentVolumeClaimName",
    claim_prefix: "",
    namespace: None,
    complete: Some(("/status/readyToUse", "true")),
    time: "/status/creationTime",
    duration: None,
    role: CopyRole::Snapshot,
};

impl CopyKind {
    fn all() -> impl Iterator<Item = &'static Self> {
        std::iter::once(&SNAPSHOTS).chain(BackupTool::all().flat_map(|tool| tool.copies))
    }

    fn start_of(&self, copy: &Value) -> Option<Timestamp> {
        let time = timestamp(copy, self.time)?;
        let duration = self.duration.and_then(|field| parse_duration(text(copy, field)).ok());
        time.checked_sub(duration.unwrap_or_default()).ok()
    }

    pub(crate) fn is_in_repository(&self) -> bool {
        matches!(self.role, CopyRole::Repository | CopyRole::Source)
    }
}

/// The complete copies of one PersistentVolumeClaim.
#[derive(Debug, Default, PartialEq)]
struct ClaimCopies {
    /// Time of the newest one in a backup tool's repository.
    in_repository: Option<Timestamp>,
    /// Time and name of each VolumeSnapshot.
    snapshots: Vec<(Timestamp, String)>,
    /// Whether a backup tool is set up to copy it.
    has_source: bool,
    /// Names of the backups of its namespace that have one.
    backups: BTreeSet<String>,
}

/// The complete copies in the cluster.
#[derive(Debug, Default)]
pub(crate) struct VolumeCopies {
    /// By namespace and PersistentVolumeClaim.
    claims: BTreeMap<String, BTreeMap<String, ClaimCopies>>,
    /// The number of copies in each backup of a namespace.
    counts: BTreeMap<String, usize>,
}

impl VolumeCopies {
    /// Indexes the copies. A kind that cannot be listed only means fewer backups.
    pub(crate) fn of(store: &Store) -> Self {
        let mut copies = Self::default();
        for source in CopyKind::all() {
            for object in store.all(source.kind.group, source.kind.name) {
                copies.add(source, object);
            }
        }
        copies
    }

    pub(in crate::model::inventory) fn reads(kind: (&str, &str)) -> bool {
        CopyKind::all().any(|source| kind == source.kind)
    }

    /// Indexes the copies again, and notes what has changed.
    pub(in crate::model::inventory) fn update(&mut self, store: &Store, outdated: &mut Outdated) {
        let old = std::mem::replace(self, Self::of(store));
        outdated.namespaces.extend(differing_keys(&old.claims, &self.claims).map(Into::into));
        outdated.inputs.extend(differing_keys(&old.counts, &self.counts).map(Input::copies_in));
    }

    fn add(&mut self, source: &CopyKind, object: &Object) {
        let value = object.value();
        let is_complete =
            source.complete.is_none_or(|(field, expected)| match value.pointer(field) {
                Some(Value::Bool(found)) => found.to_string() == expected,
                found => found.is_some_and(|found| found == expected),
            });
        // An operator's backup objects say whether its snapshots are usable.
        let is_operators = DatabaseOperator::all()
            .any(|operator| operator.snapshot_label.is_some_and(|key| object.label(key).is_some()));
        let is_temporary = source.kind == VOLUME_SNAPSHOT
            && BackupTool::all()
                .filter_map(|tool| tool.working_snapshot_label)
                .any(|key| object.label(key).is_some());
        if !is_complete || is_operators || is_temporary || object.is_terminating() {
            return;
        }
        let namespace = source.namespace.map_or(namespace(object), |field| text(value, field));
        let named = value.pointer(source.claim).unwrap_or(&Value::Null);
        let names = named.as_array().into_iter().flatten().chain([named]);
        for claim in names.filter_map(|name| name.as_str()?.strip_prefix(source.claim_prefix)) {
            let claims = self.claims.entry(namespace.to_owned()).or_default();
            let copies = claims.entry(claim.to_owned()).or_default();
            if let CopyRole::PartOfBackup { label } = source.role {
                let backup = object.controller().map(|(_, name)| name);
                let backup = backup.or(object.label(label));
                if let Some(backup) =
                    backup.filter(|name| copies.backups.insert((*name).to_owned()))
                {
                    *self.counts.entry(backup.to_owned()).or_default() += 1;
                }
            } else if source.kind == VOLUME_SNAPSHOT {
                let name = object.reference().name.clone();
                copies.snapshots.extend(timestamp(value, source.time).map(|time| (time, name)));
            } else {
                copies.in_repository = copies.in_repository.max(source.start_of(value));
                copies.has_source |= source.role == CopyRole::Source;
            }
        }
    }

    pub(crate) fn count_in(&self, backup: &str) -> usize {
        self.counts.get(backup).copied().unwrap_or(0)
    }

    fn get(&self, namespace: &str, claim: &str) -> Option<&ClaimCopies> {
        self.claims.get(namespace)?.get(claim)
    }
}

fn differing_keys<'m, T: PartialEq>(
    old: &'m BTreeMap<String, T>,
    new: &'m BTreeMap<String, T>,
) -> impl Iterator<Item = &'m str> {
    old.keys().chain(new.keys()).map(String::as_str).filter(|key| old.get(*key) != new.get(*key))
}

/// The PersistentVolumeClaims of a database's members.
pub(crate) struct DataVolumes {
    pub(crate) namespace: String,
    /// The claims of each member that holds data.
    members: Vec<Vec<String>>,
    /// The claims of members that are down while others go on, each with the time at which its data stopped.
    frozen: BTreeMap<String, Timestamp>,
    /// Whether the data directory is on none of the claims.
    pub(super) lack_data: bool,
    /// Whether a backup needs every member, and not just any one.
    needs_all: bool,
}

fn frozen_claims<'p>(members: impl Iterator<Item = &'p Pod>) -> BTreeMap<String, Timestamp> {
    let (ready, down): (Vec<&Pod>, Vec<&Pod>) = members.partition(|member| member.is_ready());
    down.iter()
        .filter(|_| !ready.is_empty())
        .flat_map(|member| {
            member
                .claims
                .iter()
                .filter_map(|claim| Some((claim.to_string(), member.ready_since()?)))
        })
        .collect()
}

impl DataVolumes {
    pub(in crate::model::inventory) fn of_release(release: &DatabaseRelease<'_>) -> Self {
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
            frozen: frozen_claims(release.members().map(|member| member.pod)),
            lack_data: profile.is_none()
                && release.members().any(|member| member.pod.unmounted_data.is_some()),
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
            frozen: frozen_claims(evidence.members().map(|(_, pod)| pod)),
            lack_data: false,
            needs_all: false,
        }
    }

    /// Adds the backups that copies outside a backup of the namespace form: the newest of all, and the newest of each sort
    /// that would outlive more.
    pub(super) fn add_copies(&self, world: &World<'_>, facts: &mut BackupFacts) {
        let sorts: [fn(&BackupSource) -> bool; 5] = [
            |source| *source == BackupSource::Repository,
            |source| {
                matches!(
                    source,
                    BackupSource::Snapshot { is_retained: Some(true), is_in_volume: false, .. }
                )
            },
            |source| {
                matches!(
                    source,
                    BackupSource::Snapshot { is_owned: false, is_in_volume: false, .. }
                )
            },
            |source| !source.is_in_volume(),
            |_| true,
        ];
        let mut copies: Vec<_> =
            sorts.into_iter().filter_map(|sort| self.newest_copy(world, sort)).collect();
        copies.dedup();
        for (time, source) in copies {
            let description = "a copy of its volumes".to_owned();
            facts.add(CompletedOperation { description, finished_at: Some(time) }, source);
        }
    }

    /// A member is covered if each of its volumes has a copy, and the oldest of those determines the time.
    fn newest_copy(
        &self,
        world: &World<'_>,
        is_wanted: fn(&BackupSource) -> bool,
    ) -> Option<(Timestamp, BackupSource)> {
        let of_claim = |claim: &String| {
            let copies = world.volume_copies().get(&self.namespace, claim)?;
            let snapshots = copies.snapshots.iter().filter_map(|(time, name)| {
                let snapshot = world.find(VOLUME_SNAPSHOT, &self.namespace, name)?;
                Some((*time, BackupSource::of_snapshot(snapshot, world)))
            });
            snapshots
                .chain(copies.in_repository.map(|time| (time, BackupSource::Repository)))
                .filter(|(_, source)| is_wanted(source))
                .max_by_key(|(time, _)| *time)
                .map(|(time, source)| {
                    (self.frozen.get(claim).map_or(time, |since| time.min(*since)), source)
                })
        };
        let time_of =
            |copy: &Option<(Timestamp, BackupSource)>| copy.as_ref().map(|(time, _)| *time);
        let members =
            self.members.iter().map(|claims| claims.iter().map(of_claim).min_by_key(time_of)?);
        if self.needs_all { members.min_by_key(time_of)? } else { members.max_by_key(time_of)? }
    }

    /// Whether a backup tool is set up to copy any of them.
    pub(super) fn have_source(&self, world: &World<'_>) -> bool {
        let claims = self.members.iter().flatten();
        claims
            .filter_map(|claim| world.volume_copies().get(&self.namespace, claim))
            .any(|copies| copies.has_source)
    }

    /// Returns the number of volumes that a backup of the namespace needs and has no copy
    /// of. Returns `None` if the data is not on PersistentVolumeClaims.
    pub(crate) fn missing_from(&self, world: &World<'_>, backup: &str) -> Option<usize> {
        let is_missing = |claim: &&String| {
            let copies = world.volume_copies().get(&self.namespace, claim);
            copies.is_none_or(|copies| !copies.backups.contains(backup))
        };
        let members = self.members.iter().filter(|claims| !claims.is_empty());
        let missing = members.map(|claims| claims.iter().filter(is_missing).count());
        if self.needs_all { missing.reduce(|all, more| all + more) } else { missing.min() }
    }
}
