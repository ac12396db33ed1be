//! What `undelete` needs in order to create an operator's database again by itself.

use serde_json::Value;

use super::DatabaseOperator;
use crate::base::object::Object;

/// Support for an operator that starts from the volumes of the primary, and clones the standbys from it.
pub(crate) struct Undelete {
    /// Label that ties claims and pods to a member.
    pub(crate) member_label: &'static str,
    /// Reads from the resource which member is the primary, if that is more current than the labels of
    /// its pods. The function returns `None` while the primary changes.
    pub(crate) settled_primary: Option<fn(&Object) -> Option<&str>>,
    /// API version of a database that is known only from the request that deleted it. Without one, that
    /// of its backup's manifest applies.
    pub(crate) api_version: Option<&'static str>,
    /// The objects that are recorded and created again with the database.
    pub(crate) companions: Option<CompanionKinds>,
    /// Takes the names of a database, a claim and its member. Returns the metadata that the operator
    /// expects of the claim, or `None` if the claim is another database's.
    pub(crate) claim_metadata: Option<ClaimMetadata>,
    /// Labels that the claims of the primary need.
    pub(crate) primary_labels: &'static [(&'static str, &'static str)],
    /// Takes a kind, and whether the data comes from volumes. Returns the patch for the spec of such an
    /// object, or `None` if the kind is not the operator's.
    pub(crate) prepare: fn(&str, bool) -> Option<Value>,
    pub(crate) primary_first: Option<PrimaryFirst>,
    /// Whether the status of a resource shows that the database serves.
    pub(crate) is_ready: fn(&Value) -> bool,
    /// Takes a resource, the spec of its manifest, and a suffix for the path of its new archive. Returns
    /// the spec that restores it from its backup.
    pub(crate) restored_spec: fn(&Object, &Value, &str) -> Option<Value>,
    /// Whether a record has the backup settings in addition to that manifest.
    pub(crate) records_settings: bool,
    /// Returns the name of a database's directory in its backup store.
    pub(crate) backup_directory: fn(&Object) -> Option<&str>,
    /// Says what the user must put into the manifest of a database that was restored from its backup.
    pub(crate) after_restore: fn(&Object) -> String,
}

type ClaimMetadata = fn(&str, &str, &str) -> Option<Value>;

/// The kinds, in the operator's API group, that belong to one database.
pub(crate) struct CompanionKinds {
    pub(crate) version: &'static str,
    pub(crate) kinds: &'static [&'static str],
    /// JSON pointer to the name of the database.
    pub(crate) database: &'static str,
    /// The one of them that schedules backups.
    pub(crate) schedule: &'static str,
    /// Takes a stored schedule and the UID of the deleted database. Returns the backup to start now, if
    /// the schedule would not start one.
    pub(crate) first_backup: fn(&Object, &str) -> Option<Value>,
    /// Takes a database without a schedule, and a UID for the name. Returns one backup of it, if it has a store.
    pub(crate) single_backup: fn(&Object, &str) -> Option<Value>,
}

/// The way to start without standbys, where an empty one could win the election.
pub(crate) struct PrimaryFirst {
    /// Field of the spec that lists the members.
    pub(crate) field: &'static str,
    /// Returns its value for only the member whose claims have this metadata.
    pub(crate) only: fn(&Object, &[Value]) -> Value,
}

impl Undelete {
    /// Returns the backup to start for a database that has just been created with these other objects, unless one of those
    /// or its operator will start one.
    pub(crate) fn backup_to_start(
        resource: &Object,
        others: &[Object],
        uid: &str,
    ) -> Option<Value> {
        if others.iter().any(CompanionKinds::is_schedule) {
            return None;
        }
        (Self::of_resource(resource)?.companions.as_ref()?.single_backup)(resource, uid)
    }

    pub(crate) fn all() -> impl Iterator<Item = &'static Self> {
        DatabaseOperator::all().filter_map(|operator| operator.undelete.as_ref())
    }

    /// Returns the labels with which operators tie claims and pods to a member.
    pub(crate) fn member_labels() -> impl Iterator<Item = &'static str> {
        Self::all().map(|undelete| undelete.member_label)
    }

    /// Returns the support for the operator of an API group.
    pub(crate) fn of(group: &str) -> Option<&'static Self> {
        DatabaseOperator::of(group)?.undelete.as_ref()
    }

    /// Returns the support for the custom resource of a database.
    pub(crate) fn of_resource(resource: &Object) -> Option<&'static Self> {
        DatabaseOperator::of_resource(resource)?.undelete.as_ref()
    }
}

impl CompanionKinds {
    /// Returns the kinds that an object is one of.
    pub(crate) fn of(object: &Object) -> Option<&'static Self> {
        let reference = object.reference();
        let companions = Undelete::of(&reference.group)?.companions.as_ref()?;
        companions.kinds.contains(&reference.kind.as_str()).then_some(companions)
    }

    pub(crate) fn is_schedule(object: &Object) -> bool {
        Self::of(object).is_some_and(|companions| companions.schedule == object.reference().kind)
    }
}
