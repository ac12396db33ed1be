//! Links the volumes of databases to the Rook Ceph or Longhorn that holds them.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;

use super::ceph_pool::{NamedPool, Pool, block_pool, filesystem_pools};
use super::dependencies::{Dependencies, Dependency, DependencyRole, Part};
use crate::base::object::Object;
use crate::base::selector::{LabelSelector, Requirement};
use crate::model::inventory::cache::kinds::{
    CEPH_CLUSTER, CEPH_FILESYSTEM, CEPH_POOL, Kind, LONGHORN_REPLICA,
};
use crate::model::inventory::cache::store::Store;
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::objects::lenient::{count, text};
use crate::model::inventory::{GroupId, Inventory, NodeId, Pod, PodId, SharedStr};

/// Engine of the monitors of Ceph.
pub(crate) const CEPH_MONITORS: &str = "ceph-mon";
const CEPH_DRIVERS: [&str; 2] = [".rbd.csi.ceph.com", ".cephfs.csi.ceph.com"];

/// The storage system behind a PersistentVolume.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::model::inventory) enum Backend {
    /// `filesystem` is empty for a block volume.
    Ceph {
        namespace: SharedStr,
        pool: SharedStr,
        filesystem: SharedStr,
    },
    Longhorn {
        volume: SharedStr,
    },
}

#[derive(Clone, Copy)]
struct CephVolume<'v> {
    namespace: &'v str,
    pool: &'v str,
    filesystem: &'v str,
}

impl Backend {
    pub(crate) fn of(volume: &Object) -> Option<Self> {
        let csi = &volume.value()["spec"]["csi"];
        let driver = text(csi, "/driver");
        if driver == "driver.longhorn.io" {
            return Some(Self::Longhorn { volume: text(csi, "/volumeHandle").into() });
        }
        let operator = CEPH_DRIVERS.iter().find_map(|suffix| driver.strip_suffix(suffix))?;
        let attributes = &csi["volumeAttributes"];
        Some(Self::Ceph {
            namespace: attributes["clusterID"].as_str().unwrap_or(operator).into(),
            // With a `dataPool`, the other has only the metadata.
            pool: attributes["dataPool"].as_str().unwrap_or(text(attributes, "/pool")).into(),
            filesystem: text(attributes, "/fsName").into(),
        })
    }
}

/// The labels of the pods in which Ceph and Longhorn keep and serve their copies.
const OSD: (&str, &str) = ("app", "rook-ceph-osd");
const METADATA_SERVER: (&str, &str) = ("app", "rook-ceph-mds");
const INSTANCE_MANAGER: (&str, &str) = ("longhorn.io/component", "instance-manager");

/// Whether a pod may be a part of a storage system.
pub(super) fn serves_volumes(pod: &Pod, inventory: &Inventory) -> bool {
    [OSD, METADATA_SERVER, INSTANCE_MANAGER].iter().any(|(key, value)| pod.label(key) == *value)
        || inventory
            .group(pod.group)
            .database
            .as_ref()
            .is_some_and(|own| own.engine == CEPH_MONITORS)
}

/// The objects that describe storage systems.
#[derive(Debug, Default)]
pub(in crate::model::inventory) struct StorageObjects(BTreeMap<Kind, Vec<Arc<Object>>>);

impl StorageObjects {
    pub(crate) const KINDS: [Kind; 4] =
        [CEPH_CLUSTER, CEPH_FILESYSTEM, CEPH_POOL, LONGHORN_REPLICA];

    pub(crate) fn of(store: &Store) -> Self {
        Self(
            Self::KINDS
                .map(|kind| (kind, store.all(kind.group, kind.name).cloned().collect()))
                .into(),
        )
    }

    fn all(&self, kind: Kind) -> impl Iterator<Item = &Object> {
        self.0.get(&kind).into_iter().flatten().map(Arc::as_ref)
    }

    fn in_namespace(&self, kind: Kind, name: &str) -> impl Iterator<Item = &Object> {
        self.all(kind).filter(move |object| namespace(object) == name)
    }

    fn pools(&self, namespace: &str) -> impl Iterator<Item = NamedPool<'_>> {
        let of_blocks = self.in_namespace(CEPH_POOL, namespace).map(block_pool);
        of_blocks.chain(self.in_namespace(CEPH_FILESYSTEM, namespace).flat_map(filesystem_pools))
    }

    fn filesystem(&self, namespace: &str, name: &str) -> Option<&Object> {
        self.in_namespace(CEPH_FILESYSTEM, namespace).find(|own| own.reference().name == name)
    }

    /// Returns the names of the pools that a volume needs. One in CephFS that names none is in the first data pool.
    fn pools_of_volume(&self, namespace: &str, pool: &str, filesystem: &str) -> Vec<String> {
        let pools = self.filesystem(namespace, filesystem).map(filesystem_pools);
        let mut names = pools.into_iter().flatten().map(|(name, _)| name);
        let metadata = names.next();
        let data = match names.next() {
            Some(first) if pool.is_empty() => first,
            _ => pool.to_owned(),
        };
        [data].into_iter().chain(metadata).collect()
    }
}

pub(super) struct Storage<'a> {
    objects: &'a StorageObjects,
    inventory: &'a Inventory,
    /// Longhorn's replicas by volume, once one is needed.
    replicas: Option<BTreeMap<&'a str, Vec<&'a Object>>>,
    /// The pods in which the replicas on each node run.
    instance_managers: BTreeMap<NodeId, Vec<PodId>>,
}

impl<'a> Storage<'a> {
    pub(crate) fn new(inventory: &'a Inventory) -> Self {
        Self {
            objects: &inventory.resources.storage,
            inventory,
            replicas: None,
            instance_managers: BTreeMap::new(),
        }
    }

    /// Adds the storage of a database. Ceph's own monitors stand for all of its pools.
    pub(crate) fn add(&mut self, id: GroupId, found: &mut Dependencies) {
        let inventory = self.inventory;
        let group = inventory.group(id);
        let holds_monitors = group.database.as_ref().is_some_and(|own| own.engine == CEPH_MONITORS);
        for member in &group.members {
            if holds_monitors {
                self.add_pools(id, *member, found);
            }
            for claim in inventory.pod(*member).claims.iter() {
                let volume = inventory.bound_volume(&group.namespace, claim);
                match volume.and_then(|volume| volume.backend.as_deref()) {
                    Some(Backend::Ceph { namespace, pool, filesystem }) => {
                        let volume = CephVolume { namespace, pool, filesystem };
                        self.add_ceph_volume(id, *member, volume, found);
                    }
                    Some(Backend::Longhorn { volume }) => {
                        let key = format!("volume {volume}");
                        let claim = format!("{}/{claim}", group.namespace);
                        found.link(id, Some(*member), key, || Some(self.volume(volume, &claim)));
                    }
                    None => {}
                }
            }
        }
    }

    fn add_ceph_volume(
        &self,
        id: GroupId,
        member: PodId,
        volume: CephVolume<'_>,
        found: &mut Dependencies,
    ) {
        let CephVolume { namespace, pool, filesystem } = volume;
        for pool in self.objects.pools_of_volume(namespace, pool, filesystem) {
            let key = format!("pool {namespace}/{pool}");
            found.link(id, Some(member), key, || self.pool(namespace, &pool));
        }
        let key = format!("metadata servers {namespace}/{filesystem}");
        found.link(id, Some(member), key, || self.metadata_servers(namespace, filesystem));
        let key = format!("monitors {namespace}");
        found.link(id, Some(member), key, || self.monitors(namespace));
    }

    fn add_pools(&self, id: GroupId, member: PodId, found: &mut Dependencies) {
        let namespace = &self.inventory.group(id).namespace;
        let mut pools: Vec<String> = self.objects.pools(namespace).map(|(name, _)| name).collect();
        if pools.is_empty() {
            pools.push(String::new());
        }
        for pool in pools {
            let key = format!("pool {namespace}/{pool}");
            found.link(id, Some(member), key, || self.pool(namespace, &pool));
        }
    }

    /// Returns `None` for a Ceph whose OSDs are outside the cluster.
    fn pool(&self, namespace: &str, name: &str) -> Option<Dependency> {
        let inventory = self.inventory;
        let spec = self.objects.pools(namespace).find(|(own, _)| own == name).map(|(_, spec)| spec);
        let pool = Pool::read(spec.unwrap_or(&Value::Null));
        let cluster = self.objects.in_namespace(CEPH_CLUSTER, namespace).next();
        let health = cluster.map_or("", |cluster| text(cluster.value(), "/status/ceph/health"));
        let labels = LabelSelector { requirements: vec![Requirement::equals(OSD.0, OSD.1)] };
        let mut domains = BTreeMap::<&str, Part>::new();
        for id in inventory.pods_matching(namespace, &labels) {
            let osd = inventory.pod(id);
            let class = osd.labels.get("device-class").filter(|_| !pool.device_class.is_empty());
            // A healthy cluster has moved the data of an OSD that is down.
            let is_out = !osd.serves() && health == "HEALTH_OK";
            if class.is_none_or(|class| class == pool.device_class) && !is_out {
                domains.entry(pool.domain_of(osd, inventory)).or_default().pods.push(id);
            }
        }
        domains.first_key_value()?;
        Some(Dependency {
            role: DependencyRole::Storage,
            name: match spec {
                Some(_) => format!("the Ceph pool {namespace}/{name}"),
                None => {
                    format!("Ceph in {namespace} (assumed to keep 3 copies on different hosts)")
                }
            },
            noun: match pool.failure_domain {
                "osd" => "OSDs".to_owned(),
                domain => format!("{domain}s with all their OSDs"),
            },
            needs: domains.len() - pool.spare_domains(domains.len()),
            parts: domains.into_values().collect(),
            failure: (health == "HEALTH_ERR").then(|| "it reports HEALTH_ERR".to_owned()),
            remedy: "keep three copies in the pool, with OSDs in three failure domains that share no node or zone; Ceph moves data when either changes",
            databases: Vec::new(),
        })
    }

    /// Each rank needs a server of its own. A standby takes over the rank of one that fails.
    fn metadata_servers(&self, namespace: &str, filesystem: &str) -> Option<Dependency> {
        let requirements = vec![
            Requirement::equals(METADATA_SERVER.0, METADATA_SERVER.1),
            Requirement::equals("rook_file_system", filesystem),
        ];
        let labels = LabelSelector { requirements };
        let pods = self.inventory.pods_matching(namespace, &labels).into_iter();
        let parts: Vec<Part> = pods.map(|pod| Part { pods: vec![pod], node: None }).collect();
        parts.first()?;
        let ranks = self.objects.filesystem(namespace, filesystem);
        let ranks = ranks.and_then(|own| count(own.value(), "/spec/metadataServer/activeCount"));
        Some(Dependency {
            role: DependencyRole::Storage,
            name: format!("the CephFS {namespace}/{filesystem}"),
            noun: "metadata servers".to_owned(),
            parts,
            needs: ranks.unwrap_or(1).max(1) as usize,
            failure: None,
            remedy: "set `spec.metadataServer.activeStandby: true` in the CephFilesystem, and keep the servers apart with an anti-affinity in `spec.metadataServer.placement`",
            databases: Vec::new(),
        })
    }

    fn monitors(&self, namespace: &str) -> Option<Dependency> {
        let (group, database) = self.inventory.groups_in(namespace).find_map(|(_, group)| {
            Some((group, group.database.as_ref().filter(|own| own.engine == CEPH_MONITORS)?))
        })?;
        Some(Dependency {
            role: DependencyRole::Storage,
            name: format!("Ceph in {namespace}"),
            noun: "monitors".to_owned(),
            parts: group.members.iter().map(|pod| Part { pods: vec![*pod], node: None }).collect(),
            needs: database.quorum.needs() as usize,
            failure: None,
            remedy: "run three monitors that share no node or zone",
            databases: Vec::new(),
        })
    }

    fn volume(&mut self, volume: &str, claim: &str) -> Dependency {
        if self.replicas.is_none() {
            self.read_replicas();
        }
        let replicas = self.replicas.as_ref().and_then(|all| all.get(volume));
        let mut nodes: Vec<NodeId> = replicas
            .into_iter()
            .flatten()
            .map(|replica| &replica.value()["spec"])
            // One that is being rebuilt has never been healthy.
            .filter(|spec| text(spec, "/failedAt").is_empty() && spec["healthyAt"] != "")
            .filter_map(|spec| self.inventory.find_node(text(spec, "/nodeID")))
            .collect();
        nodes.sort_unstable();
        nodes.dedup();
        let part = |node: &NodeId| Part {
            pods: self.instance_managers.get(node).cloned().unwrap_or_default(),
            node: Some(*node),
        };
        Dependency {
            role: DependencyRole::Storage,
            name: format!("the Longhorn volume of {claim}"),
            noun: "healthy replicas".to_owned(),
            parts: nodes.iter().map(part).collect(),
            needs: 1,
            failure: (replicas.is_some() && nodes.is_empty())
                .then(|| "it has no healthy replica".to_owned()),
            remedy: "give it replicas that share no node or zone, or keep each member's only replica on that member's node",
            databases: Vec::new(),
        }
    }

    fn read_replicas(&mut self) {
        let inventory = self.inventory;
        let mut replicas = BTreeMap::<_, Vec<_>>::new();
        for replica in self.objects.all(LONGHORN_REPLICA) {
            replicas.entry(text(replica.value(), "/spec/volumeName")).or_default().push(replica);
        }
        self.replicas = Some(replicas);
        let Some(first) = self.objects.all(LONGHORN_REPLICA).next() else { return };
        let manager = Requirement::equals(INSTANCE_MANAGER.0, INSTANCE_MANAGER.1);
        let labels = LabelSelector { requirements: vec![manager] };
        for id in inventory.pods_matching(namespace(first), &labels) {
            if let Some(node) = inventory.pod(id).node.filter(|_| inventory.pod(id).serves()) {
                self.instance_managers.entry(node).or_default().push(id);
            }
        }
    }
}
