//! Whether an S3 server in the cluster can still hold a backup.

use jiff::Timestamp;

use super::Assessment;
use super::survival::Placement;
use crate::inventory::{Pod, RestorePoint};

/// Images of the S3 servers that store buckets on their own volumes. A gateway, such as Ceph's, does not.
const BUCKET_SERVERS: [&str; 3] = ["garage", "minio", "seaweedfs"];

/// Why the server of its bucket cannot be relied on for a backup. Each names one of the server's pods.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum BucketHazard<'a> {
    /// All of its pods keep their data in an emptyDir.
    EmptyDir(&'a str),
    /// All of its volumes were created after the backup.
    NewVolumes(&'a str),
}

impl<'a> Assessment<'a> {
    pub(super) fn bucket_hazard(self, point: &RestorePoint) -> Option<BucketHazard<'a>> {
        let store = point.source.is_operators().then_some(&point.store)?;
        let Placement::Inside(ids) = self.placement_of(store) else {
            return None;
        };
        let pods = || ids.iter().map(|id| self.inventory.pod(*id));
        let first = pods().next()?;
        if !pods().all(is_bucket_server) {
            return None;
        }
        if pods().all(|pod| pod.has_data_in_empty_dir) {
            return Some(BucketHazard::EmptyDir(&first.name));
        }
        pods()
            .all(|pod| self.has_only_volumes_after(pod, point.time))
            .then_some(BucketHazard::NewVolumes(&first.name))
    }

    fn has_only_volumes_after(self, pod: &Pod, time: Timestamp) -> bool {
        let created = |claim: &str| self.inventory.volume_created(&pod.namespace, claim);
        !pod.claims.is_empty() && pod.claims.iter().all(|claim| created(claim) > Some(time))
    }
}

fn is_bucket_server(pod: &Pod) -> bool {
    pod.server().is_some_and(|(_, image)| {
        let name = image.rsplit('/').next().and_then(|name| name.split([':', '@']).next());
        name.is_some_and(|name| BUCKET_SERVERS.contains(&name))
    })
}
