//! Links replica clusters to their sources, also across Kubernetes clusters.
//!
//! Staging often has the names of production, so a name alone links nothing.

use crate::model::inventory::{Group, GroupId, Inventory};

/// The facts by which a Cluster and its replica clusters find each other.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Topology {
    /// Name of the Cluster in a distributed topology.
    pub(crate) name: String,
    /// Name of the primary Cluster of a distributed topology, or empty.
    pub(crate) primary: String,
    /// PostgreSQL's system identifier, which physical copies share, or empty.
    pub(crate) system_id: String,
    /// What its Services have after the name of the Cluster.
    pub(crate) service_suffixes: &'static [&'static str],
    pub(crate) archives: Vec<ArchiveKey>,
    /// Set for a replica cluster.
    pub(crate) source: Option<ExternalCluster>,
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ExternalCluster {
    pub(crate) name: String,
    pub(crate) host: String,
    pub(crate) archive: Option<ArchiveKey>,
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ArchiveKey {
    pub(crate) endpoint: String,
    pub(crate) path: String,
    pub(crate) server: String,
}

/// A replica cluster and its source, each as the index of an inventory and a group in it.
pub(crate) struct ReplicaLink {
    pub(crate) replica: (usize, GroupId),
    /// `None` if no database, or more than one, may be the source.
    pub(crate) source: Option<(usize, GroupId)>,
    /// Name of the source in `spec.externalClusters`.
    pub(crate) source_name: String,
}

struct Candidate<'a> {
    cluster: usize,
    id: GroupId,
    group: &'a Group,
    topology: &'a Topology,
}

impl Topology {
    /// Returns the name that a replica cluster has for its source.
    pub(crate) fn source_name(&self) -> Option<&str> {
        Some(&self.source.as_ref()?.name)
    }
}

impl ArchiveKey {
    /// Whether the endpoint is a Service, and so a different store in each Kubernetes cluster.
    fn is_in_cluster(&self) -> bool {
        let address = self.endpoint.rsplit("://").next().unwrap_or_default();
        let host = address.split([':', '/']).next().unwrap_or_default();
        !host.is_empty()
            && matches!(
                host.split('.').collect::<Vec<_>>()[..],
                [_] | [_, _, "svc"] | [_, _, "svc", "cluster", ..]
            )
    }
}

impl Candidate<'_> {
    /// Ranks the evidence that this is the `source` of a replica. Lower is stronger.
    fn rank_as_source(&self, replica: &Self, source: &ExternalCluster) -> Option<usize> {
        let own = self.topology;
        let other = replica.topology;
        let is_local = self.cluster == replica.cluster;
        let has_ids = !own.system_id.is_empty() && !other.system_id.is_empty();
        if is_local && self.id == replica.id || has_ids && own.system_id != other.system_id {
            return None;
        }
        let is_named = own.name == source.name;
        [
            is_local && self.serves(&source.host, &replica.group.namespace),
            source.archive.as_ref().is_some_and(|archive| {
                own.archives.contains(archive) && (is_local || !archive.is_in_cluster())
            }),
            has_ids && is_named,
            is_named && !own.primary.is_empty() && own.primary == other.primary,
        ]
        .iter()
        .position(|matches| *matches)
    }

    /// Whether `host`, resolved in a namespace, is one of the Services of this Cluster.
    fn serves(&self, host: &str, from_namespace: &str) -> bool {
        let (service, namespace) = match host.split('.').collect::<Vec<_>>()[..] {
            [service] => (service, from_namespace),
            [service, namespace] | [service, namespace, "svc", ..] => (service, namespace),
            _ => return false,
        };
        self.group.namespace == namespace
            && service
                .strip_prefix(self.group.name.as_str())
                .is_some_and(|suffix| self.topology.service_suffixes.contains(&suffix))
    }
}

impl Inventory {
    /// Returns the replica clusters in these inventories, with their sources.
    pub(crate) fn replica_links(clusters: &[&Self]) -> Vec<ReplicaLink> {
        let mut all = Vec::new();
        for (cluster, inventory) in clusters.iter().enumerate() {
            all.extend(inventory.groups().filter(|(_, group)| !group.is_scratch).filter_map(
                |(id, group)| {
                    let topology = group.database.as_ref()?.replication.topology.as_deref()?;
                    Some(Candidate { cluster, id, group, topology })
                },
            ));
        }
        all.iter().filter_map(|replica| link(replica, &all)).collect()
    }
}

fn link<'a>(replica: &Candidate<'a>, all: &[Candidate<'a>]) -> Option<ReplicaLink> {
    let source = replica.topology.source.as_ref()?;
    let mut ranked: Vec<_> = all
        .iter()
        .filter_map(|other| {
            Some((other.rank_as_source(replica, source)?, (other.cluster, other.id)))
        })
        .collect();
    ranked.sort_unstable();
    let is_tied = matches!(ranked[..], [(first, _), (second, _), ..] if first == second);
    Some(ReplicaLink {
        replica: (replica.cluster, replica.id),
        source: if is_tied { None } else { ranked.first().map(|(_, database)| *database) },
        source_name: source.name.clone(),
    })
}
