//! Links CloudNativePG replica clusters to their sources, also across Kubernetes clusters.
//!
//! Staging often has the names of production, so a name alone links nothing.

use serde_json::Value;

use super::Evidence;
use crate::model::inventory::objects::lenient::text;
use crate::model::inventory::{Group, GroupId, Inventory};
use crate::operators::cnpg::archive::Archive;
use crate::operators::cnpg::restores::{external_archive, external_cluster};

/// The facts by which a Cluster and its replica clusters find each other.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Topology {
    /// Name of the Cluster in a distributed topology.
    name: String,
    /// Name of the primary Cluster of a distributed topology, or empty.
    primary: String,
    /// PostgreSQL's system identifier, which physical copies share, or empty.
    system_id: String,
    archives: Vec<ArchiveKey>,
    /// Set for a replica cluster.
    source: Option<ExternalCluster>,
}

#[derive(Debug, Clone, PartialEq)]
struct ExternalCluster {
    name: String,
    host: String,
    archive: Option<ArchiveKey>,
}

#[derive(Debug, Clone, PartialEq)]
struct ArchiveKey {
    endpoint: String,
    path: String,
    server: String,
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

    pub(crate) fn of<'e>(evidence: &Evidence<'e>) -> Option<Self> {
        let resource = evidence.resource?;
        let key = |archive: Archive<'e>| {
            let [endpoint, path] = archive.location(evidence.world)?.map(str::to_owned);
            Some(ArchiveKey { endpoint, path, server: archive.server.to_owned() })
        };
        let settings = &resource.value()["spec"]["replica"];
        let name = match text(settings, "/self") {
            "" => evidence.name,
            name => name,
        };
        let primary = text(settings, "/primary");
        let source = text(settings, "/source");
        let is_replica =
            settings["enabled"].as_bool().unwrap_or(!primary.is_empty() && primary != name);
        let external = external_cluster(resource, source).unwrap_or(&Value::Null);
        Some(Self {
            name: name.to_owned(),
            primary: primary.to_owned(),
            system_id: text(resource.value(), "/status/systemID").to_owned(),
            archives: Archive::all_of(resource).into_iter().filter_map(key).collect(),
            source: is_replica.then(|| ExternalCluster {
                name: source.to_owned(),
                host: text(external, "/connectionParameters/host").to_owned(),
                archive: external_archive(resource, source).and_then(key),
            }),
        })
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
            && matches!(service.strip_prefix(self.group.name.as_str()), Some("-rw" | "-ro" | "-r"))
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
