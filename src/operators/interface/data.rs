//! The requests by which an operator's user can destroy data, as the operator's source handles them.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;
use serde_json::Value;

use super::{ArchiveSetting, Restart};
use crate::base::object::Object;
use crate::model::inventory::{Group, Kind, World};

/// The dumps of a whole PostgreSQL server that an operator's CronJob uploads to S3.
pub(crate) struct OperatorDump {
    /// The bucket and the path, with a slash at the end.
    pub(crate) directory: String,
    /// Empty for AWS.
    pub(crate) endpoint: String,
    pub(crate) region: String,
    /// Starts an empty server in the members' image, with `POSTGRES_DB` and `POSTGRES_PASSWORD` as the official image does.
    pub(crate) server_script: &'static str,
    pub(crate) server_variables: Vec<Value>,
}

/// What an operator deletes, and when.
pub(crate) struct DataFacts {
    pub(crate) claims: ClaimDeletion,
    /// Pattern of the names of the claims with the data of the database `{name}`, without the digits at their end.
    pub(crate) claim_names: &'static str,
    /// Kinds besides its resource that schedule backups.
    pub(crate) schedule_kinds: &'static [&'static str],
    /// Annotations that stop a database, its members or its reconciling.
    pub(crate) pause_annotations: &'static [&'static str],
    /// The object that restores a backup over the live database.
    pub(crate) restore: Option<RestoreResource>,
    /// The kind of object that converts the data to a new major version, if a change of the resource does not.
    pub(crate) upgrade_kind: Option<&'static str>,
    pub(crate) logical_database: Option<LogicalDatabase>,
    /// Whether the deletion of a backup object can delete the backup's data.
    pub(crate) deletes_backups: bool,
    /// Instruction to restore a backup whose database is gone.
    pub(crate) restored_with: &'static str,
    /// Whether the StatefulSet of a database may be linked to it by nothing but its name.
    pub(crate) may_lack_owner_references: bool,
    /// Whether its own configuration has it keep the claims of a deleted database.
    pub(crate) keeps_claims: fn(&World<'_>) -> bool,
    /// Adds to the stored copy of a CronJob what its pod spec says about the operator's backups.
    pub(crate) note_cron_job: fn(&Object, &mut Value),
    /// Says how to restore the dumps that a container of a CronJob takes of the database with this name.
    pub(crate) dump_of: fn(&Value, &str) -> Option<OperatorDump>,
    /// Annotations whose change starts a restore over the live database.
    pub(crate) restore_annotations: &'static [&'static str],
    /// Whether the update from one resource to another starts such a restore.
    pub(crate) restores_in_place: fn(&Object, &Object) -> bool,
    /// Reads the restore that an object asks for: a restore object, or the resource of a database.
    pub(crate) requested_restore: fn(&Object) -> Option<RequestedRestore<'_>>,
    /// JSON pointers to the fields with which a new resource restores over the claims that it finds.
    pub(crate) overwriting_sources: &'static [&'static str],
    /// Returns the Secrets that may hold the key of its backups.
    pub(crate) backup_keys: fn(&Object) -> Vec<String>,
    pub(crate) instance_sets: Option<InstanceSets>,
    /// Returns the other objects that say where the backups of a database are stored.
    pub(crate) backup_objects: fn(&World<'_>, &Group, &Object) -> Vec<Arc<Object>>,
    /// Where it archives its log, if two databases can be given the same place.
    pub(crate) archive: Option<ArchiveSetting>,
    /// Takes the request for a backup and the spec of the database. Returns the store that the request names.
    pub(crate) requested_store: for<'v> fn(&Value, &'v Value) -> Option<&'v Value>,
    /// Finalizers of a backup object that delete the backup's data.
    pub(crate) backup_finalizers: &'static [&'static str],
    /// Finalizer of the database that empties all of its backup repositories.
    pub(crate) repository_finalizer: Option<&'static str>,
    /// Returns the name of the database whose backup repository a claim is.
    pub(crate) repository_of: fn(&str) -> Option<&str>,
    /// Whether a repository on a volume is deleted with this resource, which may be unknown.
    pub(crate) deletes_repositories: fn(Option<&Object>) -> bool,
    /// Kind of the backup objects that can own a VolumeSnapshot, and outlive the database.
    pub(crate) snapshot_owner: Option<Kind>,
    /// Whether a resource has those objects own their VolumeSnapshots.
    pub(crate) backups_own_snapshots: fn(&Object) -> bool,
    /// Starts of the annotations that belong to one life of a resource, and so are not recorded.
    pub(crate) transient_annotations: &'static [&'static str],
    pub(crate) restart: Restart,
}

impl DataFacts {
    pub(in crate::operators) const NONE: Self = Self {
        // Unknown means the worst case.
        claims: ClaimDeletion::ByOperator,
        claim_names: "",
        schedule_kinds: &[],
        pause_annotations: &[],
        restore: None,
        upgrade_kind: None,
        logical_database: None,
        deletes_backups: false,
        restored_with: "",
        may_lack_owner_references: false,
        keeps_claims: |_| false,
        note_cron_job: |_, _| {},
        dump_of: |_, _| None,
        restore_annotations: &[],
        restores_in_place: |_, _| false,
        requested_restore: |_| None,
        overwriting_sources: &[],
        backup_keys: |_| Vec::new(),
        instance_sets: None,
        backup_objects: |_, _, _| Vec::new(),
        archive: None,
        requested_store: |_, _| None,
        backup_finalizers: &[],
        repository_finalizer: None,
        repository_of: |_| None,
        deletes_repositories: |_| false,
        snapshot_owner: None,
        backups_own_snapshots: |_| false,
        transient_annotations: &[],
        restart: Restart::UNKNOWN,
    };
}

/// What becomes of the claims when the database's resource is deleted. In every case, the garbage
/// collector also deletes those that it owns.
#[derive(Debug, Clone, Copy)]
pub(crate) enum ClaimDeletion {
    /// The resource owns them.
    Owned,
    /// Its StatefulSet owns them if the retention policy at this JSON pointer says so.
    RetentionPolicy(&'static str),
    /// The operator deletes them if the resource has one of these finalizers.
    Finalizers(&'static [&'static str]),
    /// The operator deletes them, unless its own configuration says otherwise.
    ByOperator,
}

#[derive(Debug)]
pub(crate) struct RestoreResource {
    pub(crate) kind: &'static str,
    /// JSON pointer to the name of the database.
    pub(crate) database: &'static str,
}

/// A restore that a user asks of an operator.
pub(crate) struct RequestedRestore<'r> {
    pub(crate) origin: RestoreOrigin<'r>,
    pub(crate) end: RestoreEnd,
}

pub(crate) enum RestoreOrigin<'r> {
    /// The backups of the database of this name, over which they are restored.
    Database(&'r str),
    /// The VolumeSnapshot of this name, for a new database.
    Snapshot(&'r str),
}

/// Where the replay of the log ends.
pub(crate) enum RestoreEnd {
    Time(Timestamp),
    /// No log is replayed, unless this field is set.
    Backup {
        field: &'static str,
    },
}

/// Named sets of members. The operator deletes every member of a set that is removed or renamed, the primary too.
pub(crate) struct InstanceSets {
    /// Label of a member with the name of its set.
    pub(crate) label: &'static str,
    /// Returns the names of the sets of a resource.
    pub(crate) names: fn(&Object) -> BTreeSet<String>,
    /// Whether an update deletes the volume of a backup repository, and keeps no other repository.
    pub(crate) removes_repositories: fn(&Object, &Object) -> bool,
}

/// The kind `Database`, which stands for one database inside the server.
#[derive(Debug)]
pub(crate) struct LogicalDatabase {
    /// JSON pointer to the reference to the server's resource.
    pub(crate) server: &'static str,
    /// Field of the spec that decides whether a deletion drops the database.
    pub(crate) policy: &'static str,
    /// Its value that keeps the database.
    pub(crate) keep: &'static str,
    pub(crate) drops_by_default: bool,
}

impl LogicalDatabase {
    pub(crate) const KIND: &str = "Database";
}
