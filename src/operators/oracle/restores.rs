//! Detects restores of InnoDBCluster dumps. A restore creates another InnoDBCluster, which names
//! the location of the dump that it is initialized from.

use jiff::Timestamp;

use super::members::BACKUPS;
use super::resources::{Backup, Bucket, Cluster, DumpStorage};
use crate::base::object::Object;
use crate::model::inventory::backups::restored_copy::{is_since_creation, latest_copy};
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::database::Evidence;
use crate::operators::oracle::INNODB_CLUSTER;
use crate::operators::typed::Typed;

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
    latest_copy(evidence, candidates, |copy| {
        Cluster::of(copy.value()).state == "ONLINE"
            && initial_dump(copy).is_some_and(|location| own.contains(&location))
    })
}

/// Returns the locations of this database's completed dumps.
fn dumps<'e>(evidence: &Evidence<'e>) -> Vec<DumpLocation<'e>> {
    let cluster = Cluster::of(evidence.value());
    let location = |object: &'e Object| {
        let backup = Backup::of(object.value());
        let is_of_this_database = is_since_creation(evidence, backup.completed_at?);
        if backup.state != BACKUPS.succeeded || !is_of_this_database || backup.output.is_empty() {
            return None;
        }

        let storage = &backup.profile_in(&cluster)?.dump_storage;
        DumpLocation::of(storage, evidence.namespace, backup.output)
    };
    evidence.referencing(BACKUPS.kind, BACKUPS.database_name).filter_map(location).collect()
}

/// Returns the location of the dump that a database is initialized from.
fn initial_dump(copy: &Object) -> Option<DumpLocation<'_>> {
    let cluster = Cluster::of(copy.value());
    DumpLocation::of(&cluster.dump_storage, namespace(copy), cluster.dump_path)
}

impl<'p> DumpLocation<'p> {
    /// Returns the location of `subpath` under the prefix of `storage`.
    fn of(storage: &DumpStorage<'p>, namespace: &'p str, subpath: &'p str) -> Option<Self> {
        // Only the name of a claim means another place in each namespace.
        let (kind, namespace, bucket) = if let Some(bucket) = &storage.s3 {
            ("s3", "", bucket.clone())
        } else if let Some(bucket) = &storage.oci {
            ("oci", "", bucket.clone())
        } else if storage.azure_container.is_some() {
            let prefix = storage.azure_prefix;
            ("azure", "", Bucket { name: storage.azure_container, prefix, endpoint: "" })
        } else {
            ("claim", namespace, Bucket { name: storage.claim, ..Bucket::default() })
        };

        let parts = bucket.prefix.split('/').chain(subpath.split('/'));
        Some(Self {
            storage: kind,
            namespace,
            endpoint: bucket.endpoint.trim_end_matches('/'),
            bucket: bucket.name?,
            path: parts.filter(|part| !part.is_empty()).collect(),
        })
    }
}
