//! Whether an S3 server in the cluster can still hold a backup.

use jiff::Timestamp;

use super::Assessment;
use super::survival::{Placement, host_of};
use crate::model::inventory::UnclaimedData;
use crate::model::inventory::{BackupStore, Pod, RestorePoint, basename};

/// Images of the S3 servers that store buckets on their own volumes. A gateway, such as Ceph's, does not.
const BUCKET_SERVERS: [&str; 3] = ["garage", "minio", "seaweedfs"];

/// Words in the name of a server's claim that holds no bucket.
const SIDE_CLAIM_WORDS: [&str; 3] = ["cache", "log", "logs"];

/// Why the server of its bucket cannot be relied on for a backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum BucketHazard<'a> {
    /// Its Service is gone or has no pod.
    NotRunning,
    /// This pod, like all of its others, keeps its data in an emptyDir.
    EmptyDir(&'a str),
    /// The volumes of this pod, and of all of its others, were created after the backup.
    NewVolumes(&'a str),
}

impl<'a> Assessment<'a> {
    pub(super) fn bucket_hazard(self, point: &RestorePoint) -> Option<BucketHazard<'a>> {
        let store = point.source.is_operators().then_some(&point.store)?;
        let Placement::Inside(ids) = self.placement_of(store) else {
            return None;
        };
        let pods = || ids.iter().map(|id| self.inventory.pod(*id));
        let Some(first) = pods().next() else {
            return self.has_no_server(store).then_some(BucketHazard::NotRunning);
        };
        if !pods().all(is_bucket_server) {
            return None;
        }
        if pods().all(|pod| pod.unclaimed_data == Some(UnclaimedData::EmptyDir)) {
            return Some(BucketHazard::EmptyDir(&first.name));
        }
        pods()
            .all(|pod| self.has_only_volumes_after(pod, point.time))
            .then_some(BucketHazard::NewVolumes(&first.name))
    }

    fn has_only_volumes_after(self, pod: &Pod, time: Timestamp) -> bool {
        let created = |claim: &str| self.inventory.volume_created(&pod.namespace, claim);
        let has_data_claim = !pod.claims.iter().all(|claim| is_side_claim(claim));
        let mut claims = pod.claims.iter().filter(|claim| !has_data_claim || !is_side_claim(claim));
        !pod.claims.is_empty() && claims.all(|claim| created(claim) > Some(time))
    }

    /// Whether a store is known to be behind a Service that is gone or has no pod.
    fn has_no_server(self, store: &BackupStore) -> bool {
        if *store == BackupStore::Unnamed {
            let mut stores = self.configured_stores().filter(|own| own != store).peekable();
            return stores.peek().is_some() && stores.all(|own| self.has_no_server(&own));
        }
        let BackupStore::Server(url) = store else {
            return false;
        };
        let host = host_of(url).trim_end_matches('.');
        let host = host.strip_suffix(".cluster.local").unwrap_or(host);
        let qualified = host.strip_suffix(".svc");
        let service = qualified.unwrap_or(host);
        let (name, namespace) = service.split_once('.').unwrap_or((service, &self.group.namespace));
        match self.inventory.services_in(namespace).find(|(own, _)| *own == name) {
            Some(_) => {
                let backends = self.inventory.backends_of_url(url, &self.group.namespace);
                backends.is_some_and(|pods| pods.is_empty())
            }
            // A shorter name may be that of another host, and a longer one that of a pod.
            None => qualified.is_some() && !namespace.contains('.') && self.has_all_services(),
        }
    }

    /// Whether the Services of all namespaces were read. Every cluster has one for its API server.
    fn has_all_services(self) -> bool {
        self.inventory.services_in("default").any(|(name, _)| name == "kubernetes")
    }
}

fn is_side_claim(claim: &str) -> bool {
    claim.split('-').any(|word| SIDE_CLAIM_WORDS.contains(&word))
}

fn is_bucket_server(pod: &Pod) -> bool {
    pod.server().is_some_and(|(_, image)| BUCKET_SERVERS.contains(&basename(image)))
}
