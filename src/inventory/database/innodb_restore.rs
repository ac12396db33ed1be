//! Detects restores of InnoDBCluster dumps. A restore creates another InnoDBCluster, which names
//! the location of the dump that it is initialized from.

use jiff::Timestamp;
use serde_json::Value;

use super::Evidence;
use super::copy::{is_since, latest};
use super::innodb_cluster::BACKUPS;
use crate::inventory::kinds::INNODB_CLUSTER;
use crate::inventory::lenient::{instant, list, text};
use crate::inventory::world::namespace;
use crate::object::Object;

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
struct Place<'p> {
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
    latest(evidence, INNODB_CLUSTER, |it| {
        let online = text(it.value(), "/status/cluster/status") == "ONLINE";
        online && loaded(it).is_some_and(|place| own.contains(&place))
    })
}

/// Returns the locations of this database's completed dumps.
fn dumps<'e>(evidence: &Evidence<'e>) -> Vec<Place<'e>> {
    let backups = evidence.naming(BACKUPS.kind, BACKUPS.of);
    let place = |it: &'e Object| {
        let value = it.value();
        let finished = instant(value, BACKUPS.at).is_some_and(|at| is_since(evidence, at));
        let succeeded = text(value, BACKUPS.state) == BACKUPS.succeeded && finished;
        let output = text(value, "/status/output");
        let storage = profile(evidence, value)?.pointer("/dumpInstance/storage")?;
        let place = Place::of(storage, evidence.namespace, output)?;
        (succeeded && !output.is_empty()).then_some(place)
    };
    backups.filter_map(place).collect()
}

/// Returns the profile of a backup: inline, or by name from the database's `backupProfiles`.
fn profile<'e>(evidence: &Evidence<'e>, backup: &'e Value) -> Option<&'e Value> {
    let name = text(backup, "/spec/backupProfileName");
    let own = backup.pointer("/spec/backupProfile");
    let mut known = list(evidence.value(), "/spec/backupProfiles").iter();
    own.filter(|it| !it.is_null())
        .or_else(|| known.find(|it| !name.is_empty() && text(it, "/name") == name))
}

/// Returns the location of the dump that a database is initialized from.
fn loaded(copy: &Object) -> Option<Place<'_>> {
    let dump = copy.value().pointer("/spec/initDB/dump")?;
    Place::of(dump.get("storage")?, namespace(copy), text(dump, "/path"))
}

impl<'p> Place<'p> {
    /// Returns the location of `subpath` under the prefix of `storage`.
    fn of(storage: &'p Value, place: &'p str, below: &'p str) -> Option<Self> {
        let mut known = STORAGES.iter();
        let (found, (key, field, here)) =
            known.find_map(|it| Some((storage.get(it.0).filter(|it| !it.is_null())?, *it)))?;
        let bucket = found.get(field)?.as_str()?;
        let parts = text(found, "/prefix").split('/').chain(below.split('/'));
        Some(Self {
            storage: key,
            namespace: if here { place } else { "" },
            endpoint: text(found, "/endpoint").trim_end_matches('/'),
            bucket,
            path: parts.filter(|it| !it.is_empty()).collect(),
        })
    }
}
