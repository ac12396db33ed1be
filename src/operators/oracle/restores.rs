//! Detects restores of InnoDBCluster dumps. A restore creates another InnoDBCluster, which names
//! the location of the dump that it is initialized from.

use jiff::Timestamp;
use serde_json::Value;

use super::members::BACKUPS;
use crate::base::object::Object;
use crate::model::inventory::backups::restored_copy::{is_since_creation, latest_copy};
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::{list, text, timestamp};
use crate::operators::oracle::INNODB_CLUSTER;

/// Dump storage types: the key, the field that names the bucket or volume, and whether that name is
/// namespaced.
const STORAGES: &[(&str, &str, bool)] = &[
    ("s3", "bucketName", false),
    ("ociObjectStorage", "bucketName", false),
    ("azure", "containerName", false),
    ("persistentVolumeClaim", "claimName", true),
];

/// Location of a dump.
#[derive(PartialEq)]
struct DumpLocation<'p> {
    storage: &'static str,
    namespace: &'p str,
    endpoint: &'p str,
    bucket: &'p str,
    /// Non-empty path segments within the storage.
    path: Vec<&'p str>,
}

/// Returns when a dump of this database was last loaded into another one that is online. A `clone`
/// copies a running server, so it proves nothing about backups.
pub(super) fn restored(evidence: &Evidence<'_>) -> Option<Timestamp> {
    let own = dumps(evidence);
    let has_dump = |cluster: &Object| Vec::from_iter(initial_dump(cluster).map(|_| String::new()));
    let wanted = Vec::from_iter(own.first().map(|_| String::new()));
    let candidates = evidence.world.lookup(INNODB_CLUSTER, "from a dump", has_dump, &wanted);
    latest_copy(evidence, candidates, |it| {
        let online = text(it.value(), "/status/cluster/status") == "ONLINE";
        online && initial_dump(it).is_some_and(|location| own.contains(&location))
    })
}

/// Returns the locations of this database's completed dumps.
fn dumps<'e>(evidence: &Evidence<'e>) -> Vec<DumpLocation<'e>> {
    let backups = evidence.referencing(BACKUPS.kind, BACKUPS.database_name);
    let location = |it: &'e Object| {
        let value = it.value();
        let finished =
            timestamp(value, BACKUPS.finished_at).is_some_and(|at| is_since_creation(evidence, at));
        let succeeded = text(value, BACKUPS.state) == BACKUPS.succeeded && finished;
        let output = text(value, "/status/output");
        let storage = profile(evidence, value)?.pointer("/dumpInstance/storage")?;
        let location = DumpLocation::of(storage, evidence.namespace, output)?;
        (succeeded && !output.is_empty()).then_some(location)
    };
    backups.filter_map(location).collect()
}

/// Returns the profile of a backup: inline, or by name from the database's `backupProfiles`.
pub(super) fn profile<'e>(evidence: &Evidence<'e>, backup: &'e Value) -> Option<&'e Value> {
    let name = text(backup, "/spec/backupProfileName");
    let inline = backup.pointer("/spec/backupProfile");
    let mut profiles = list(evidence.value(), "/spec/backupProfiles").iter();
    inline
        .filter(|it| !it.is_null())
        .or_else(|| profiles.find(|it| !name.is_empty() && text(it, "/name") == name))
}

/// Returns the location of the dump that a database is initialized from.
fn initial_dump(copy: &Object) -> Option<DumpLocation<'_>> {
    let dump = copy.value().pointer("/spec/initDB/dump")?;
    DumpLocation::of(dump.get("storage")?, namespace(copy), text(dump, "/path"))
}

impl<'p> DumpLocation<'p> {
    /// Returns the location of `subpath` under the prefix of `storage`.
    fn of(storage: &'p Value, ns: &'p str, subpath: &'p str) -> Option<Self> {
        let mut storage_types = STORAGES.iter();
        let (settings, (key, field, namespaced)) = storage_types
            .find_map(|it| Some((storage.get(it.0).filter(|it| !it.is_null())?, *it)))?;
        let bucket = settings.get(field)?.as_str()?;
        let parts = text(settings, "/prefix").split('/').chain(subpath.split('/'));
        Some(Self {
            storage: key,
            namespace: if namespaced { ns } else { "" },
            endpoint: text(settings, "/endpoint").trim_end_matches('/'),
            bucket,
            path: parts.filter(|it| !it.is_empty()).collect(),
        })
    }
}
