//! One completed backup: its time, its origin, its store, and what a restore of it needs.

use jiff::Timestamp;

use crate::base::object::Object;
use crate::model::inventory::cache::kinds::SNAPSHOT_CLASS;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::objects::lenient::{list, text};
use crate::model::inventory::{BackupStore, Origin};
use crate::operators::DatabaseOperator;

/// A backup that its tool records as a success.
#[derive(Debug, Clone, PartialEq)]
pub struct RestorePoint {
    /// Names the record, as in `Backup nightly`.
    pub(crate) name: String,
    /// The name of the operator's backup object, if it has one.
    pub(crate) object: Option<String>,
    pub time: Timestamp,
    /// The times and the objects of the operator's earlier backups that share its fate, newest first. Only a restore
    /// needs them.
    pub(crate) older: Vec<(Timestamp, Option<String>)>,
    pub(crate) source: BackupSource,
    /// The Backup object of the full backup that it builds on, if the deletion of that deletes its data.
    pub(crate) base: Option<String>,
    pub(crate) store: BackupStore,
    /// Its address in that store, if its record has one.
    pub(crate) destination: Option<String>,
    /// The earliest time at which that store is known to have held backups like this one.
    pub(crate) store_used_since: Timestamp,
    pub(crate) expires: Option<Timestamp>,
    pub(crate) major_version: Option<u32>,
    pub(crate) key: Option<EncryptionKey>,
    pub(crate) log_use: LogUse,
    /// The time by which the log that it needs is archived, if its tool does not wait for that. It is
    /// `Timestamp::MAX` if nothing limits that time.
    pub(crate) log_archived_by: Option<Timestamp>,
    pub(crate) lack: Option<Lack>,
}

/// How a backup relates to the log archive of its database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LogUse {
    /// The log cannot be replayed on it.
    None,
    Optional,
    /// It is consistent only together with the log that was written while it was taken.
    Required,
}

/// The key of an encrypted backup, which is in the database's namespace.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct EncryptionKey {
    /// Names the Secret.
    pub(crate) holder: String,
    /// Whether the operator deletes it with the database.
    pub(crate) is_owned: bool,
}

/// Something that a restore needs, and that the records do not show.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Lack {
    /// Its store, which is named here, is gone.
    Store(String),
    /// The data directory, which is on none of the volumes that it copies.
    Data,
    /// The full backup that an incremental one builds on.
    Base,
    /// The database uses another archive by now.
    PresentArchive,
    /// The database archives no log.
    Log,
    /// The log from its start, which may be older than the archive.
    FirstSegment,
    /// An archive of its own. The other writer is named here.
    OwnArchive(String),
    /// Evidence that it holds the data. The phrase follows its name.
    Confirmation(&'static str),
}

/// The origin of a backup, as far as it decides where the data is.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum BackupSource {
    /// The operator, into a store that its resources name.
    Operator,
    /// The operator, with a Backup object whose deletion deletes the data.
    Finalized {
        name: String,
        is_owned: bool,
    },
    /// A VolumeSnapshot. `is_retained` is unknown without its class.
    Snapshot {
        name: String,
        is_owned: bool,
        is_retained: Option<bool>,
        /// Whether the storage system keeps it inside its volume, whatever its class says about deletions.
        is_in_volume: bool,
    },
    /// A backup of the whole namespace, by the backup tool of this name.
    Tool(&'static str),
    /// A copy in the repository of a backup tool.
    Repository,
    CronJob,
    /// An annotation or a profile says that there is one.
    Declared,
}

impl RestorePoint {
    /// Returns a backup that needs nothing else, in a store that its record does not name.
    pub(crate) fn new(name: String, time: Timestamp, source: BackupSource) -> Self {
        Self {
            name,
            object: None,
            time,
            older: Vec::new(),
            log_use: if source.is_operators() { LogUse::Optional } else { LogUse::None },
            source,
            store: BackupStore::Unnamed,
            destination: None,
            base: None,
            store_used_since: time,
            expires: None,
            major_version: None,
            key: None,
            log_archived_by: None,
            lack: None,
        }
    }

    /// Whether the two differ only in their names and times.
    pub(super) fn shares_fate_with(&self, other: &Self) -> bool {
        self.source.without_name() == other.source.without_name()
            && self.store == other.store
            && self.major_version == other.major_version
            && self.key == other.key
            && self.log_use == other.log_use
            && self.lack == other.lack
    }
}

impl BackupSource {
    /// Whether the backup is in one of the operator's stores.
    pub(crate) fn is_operators(&self) -> bool {
        matches!(self, Self::Operator | Self::Finalized { .. })
    }

    fn without_name(&self) -> Self {
        let name = String::new();
        match *self {
            Self::Finalized { is_owned, .. } => Self::Finalized { name, is_owned },
            Self::Snapshot { is_owned, is_retained, is_in_volume, .. } => {
                Self::Snapshot { name, is_owned, is_retained, is_in_volume }
            }
            Self::Operator | Self::Tool(_) | Self::Repository | Self::CronJob | Self::Declared => {
                self.clone()
            }
        }
    }

    /// Whether the deletion of an operator's backup object deletes its data.
    pub(crate) fn is_finalized(backup: &Object) -> bool {
        let mut finalizers =
            DatabaseOperator::all().flat_map(|operator| operator.data.backup_finalizers);
        finalizers.any(|finalizer| has_finalizer(backup, finalizer))
    }

    /// Returns the source of an operator's backup object.
    pub(crate) fn of_backup_object(backup: &Object, database: &str) -> Self {
        if !Self::is_finalized(backup) {
            return Self::Operator;
        }
        let is_owned = owners(backup).any(|(_, name)| name == database);
        Self::Finalized { name: backup.reference().name.clone(), is_owned }
    }

    /// Returns the source of a VolumeSnapshot. Any owner may go with the database, except for an
    /// operator's backup object that has no owner itself.
    pub(crate) fn of_snapshot(snapshot: &Object, world: &World<'_>) -> Self {
        let is_lasting = |(kind, name): (&str, &str)| {
            let mut kinds =
                DatabaseOperator::all().filter_map(|operator| operator.data.snapshot_owner);
            kinds.any(|owner| {
                let backup = world.find(owner, namespace(snapshot), name);
                kind == owner.name() && backup.is_some_and(|backup| owners(backup).count() == 0)
            })
        };
        let class = text(snapshot.value(), "/spec/volumeSnapshotClassName");
        let class = world.all(SNAPSHOT_CLASS).find(|found| found.reference().name == class);
        Self::Snapshot {
            name: snapshot.reference().name.clone(),
            is_owned: !owners(snapshot).all(is_lasting),
            is_retained: class.map(|class| class.value()["deletionPolicy"] == "Retain"),
            is_in_volume: class.is_some_and(keeps_snapshots_in_volume),
        }
    }

    /// Returns the source of a snapshot that was not read, and so may go with anything.
    pub(crate) fn of_unread_snapshot(name: &str) -> Self {
        let name = name.to_owned();
        Self::Snapshot { name, is_owned: true, is_retained: None, is_in_volume: false }
    }

    pub(crate) fn is_in_volume(&self) -> bool {
        matches!(self, Self::Snapshot { is_in_volume: true, .. })
    }
}

/// Longhorn copies a snapshot to its backup target, unless the class has this type.
fn keeps_snapshots_in_volume(class: &Object) -> bool {
    class.value()["driver"] == "driver.longhorn.io" && class.value()["parameters"]["type"] == "snap"
}

/// Says so if a schedule names a VolumeSnapshotClass that the cluster lacks.
pub(crate) fn missing_snapshot_class(name: &str, world: &World<'_>) -> Option<String> {
    if name.is_empty() {
        return None;
    }
    let classes: Vec<&str> =
        world.all(SNAPSHOT_CLASS).map(|class| class.reference().name.as_str()).collect();
    // A world without any class may be one in which they were not read.
    if classes.is_empty() || classes.contains(&name) || world.origin == Origin::Manifests {
        return None;
    }
    Some(format!(
        "needs the VolumeSnapshotClass {name}, which does not exist; the cluster has {}",
        classes.join(", ")
    ))
}

fn owners(object: &Object) -> impl Iterator<Item = (&str, &str)> {
    let references = list(object.value(), "/metadata/ownerReferences").iter();
    references.map(|owner| (text(owner, "/kind"), text(owner, "/name")))
}

pub(crate) fn has_finalizer(object: &Object, name: &str) -> bool {
    list(object.value(), "/metadata/finalizers").iter().any(|finalizer| finalizer == name)
}
