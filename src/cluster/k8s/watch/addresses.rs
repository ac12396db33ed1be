//! Finds the pod that has an IP address, so that the server can tell pods from the API server.
//!
//! The cache writer updates it with each event, and not with each view: a pod can connect as soon as it starts.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};
use std::time::Duration;

use super::health::WatchHealth;
use crate::base::object::ObjectRef;
use crate::model::inventory::objects::node::NodeNetwork;
use crate::model::inventory::objects::pod::PodFacts;
use crate::model::inventory::{ClusterCache, Namespace, SharedStr};

/// Label and value of the namespaces whose pods may read the metrics.
pub(crate) const METRICS_LABEL: (&str, &str) = ("firebreak.dev/metrics", "enabled");

/// The addresses of the pods and nodes of a cluster.
pub(crate) struct AddressBook {
    entries: RwLock<Addresses>,
    /// Maximum age of the watch on pods.
    staleness: Duration,
}

/// The content of an [`AddressBook`].
#[derive(Default)]
pub(crate) struct Addresses {
    /// Several pods have one address if they are on the host network, or if one has just taken it over from another.
    pods: BTreeMap<IpAddr, Vec<Arc<PodFacts>>>,
    /// The pods that may be running although they have no address yet, by node.
    starting: BTreeMap<SharedStr, Vec<Arc<PodFacts>>>,
    nodes: BTreeMap<SharedStr, NodeNetwork>,
    /// The namespaces with [`METRICS_LABEL`].
    scraping: BTreeSet<SharedStr>,
    has_all_pods: bool,
    pod_watch: Option<Arc<WatchHealth>>,
}

impl AddressBook {
    pub(crate) fn new(staleness: Duration) -> Self {
        Self { entries: RwLock::default(), staleness }
    }

    pub(crate) fn read(&self) -> RwLockReadGuard<'_, Addresses> {
        self.entries.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> RwLockWriteGuard<'_, Addresses> {
        self.entries.write().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether the pods have been listed, and their watch is not stale.
    pub(crate) fn is_current(&self) -> bool {
        let entries = self.read();
        let age = entries.pod_watch.as_ref().and_then(|health| health.age());
        entries.has_all_pods && age.is_none_or(|age| age <= self.staleness)
    }

    pub(super) fn set_pod_watch(&self, health: Arc<WatchHealth>) {
        self.write().pod_watch = Some(health);
    }

    /// Lets `change` add, replace or remove one object in the cache, and follows that.
    pub(crate) fn follow(
        &self,
        cluster: &mut ClusterCache,
        object: &ObjectRef,
        change: impl FnOnce(&mut ClusterCache),
    ) {
        let name = object.name.as_str();
        let cached_pod = |cluster: &ClusterCache| {
            cluster.store.pods.get(object.namespace.as_str())?.get(name).cloned()
        };

        match (object.group.as_str(), object.kind.as_str()) {
            ("", "Pod") => {
                let before = cached_pod(cluster);
                change(cluster);

                let mut entries = self.write();
                if let Some(pod) = before {
                    entries.remove_pod(&pod);
                }
                if let Some(pod) = cached_pod(cluster) {
                    entries.add_pod(&pod);
                }
            }
            ("", "Node") => {
                change(cluster);
                match cluster.store.node_networks.get(name) {
                    Some(network) => self.write().nodes.insert(name.into(), network.clone()),
                    None => self.write().nodes.remove(name),
                };
            }
            ("", "Namespace") => {
                change(cluster);
                if cluster.store.namespaces.get(name).is_some_and(|namespace| may_scrape(namespace))
                {
                    self.write().scraping.insert(name.into());
                } else {
                    self.write().scraping.remove(name);
                }
            }
            _ => change(cluster),
        }
    }

    /// Reads all objects of a kind from the cache again.
    pub(crate) fn reload(&self, cluster: &ClusterCache, group: &str, kind: &str) {
        match (group, kind) {
            ("", "Pod") => {
                // Requests must not wait while the pods of a large cluster are indexed.
                let mut listed = Addresses::default();
                for pod in cluster.store.pods.values().flat_map(BTreeMap::values) {
                    listed.add_pod(pod);
                }

                let mut entries = self.write();
                std::mem::swap(&mut entries.pods, &mut listed.pods);
                std::mem::swap(&mut entries.starting, &mut listed.starting);
                entries.has_all_pods = cluster.list_error(group, kind).is_none();
            }
            ("", "Node") => self.write().nodes.clone_from(&cluster.store.node_networks),
            ("", "Namespace") => {
                let labelled = cluster.namespaces().filter(|(_, namespace)| may_scrape(namespace));
                self.write().scraping = labelled.map(|(name, _)| name.into()).collect();
            }
            _ => {}
        }
    }
}

impl Addresses {
    /// Returns the pods that have an address and have not finished.
    pub(crate) fn pods_at(&self, address: IpAddr) -> &[Arc<PodFacts>] {
        self.pods.get(&address).map_or(&[], Vec::as_slice)
    }

    /// Returns the pods without an address on the node whose range holds this one.
    pub(crate) fn starting_pods_near(&self, address: IpAddr) -> &[Arc<PodFacts>] {
        let is_near = |node: &SharedStr| {
            self.nodes.get(node).is_some_and(|network| network.is_in_pod_range(address))
        };
        self.starting
            .iter()
            .find(|(node, _)| is_near(node))
            .map_or(&[], |(_, pods)| pods.as_slice())
    }

    pub(crate) fn belongs_to_node(&self, address: IpAddr) -> bool {
        self.nodes.values().any(|network| network.has_address(address))
    }

    pub(crate) fn may_scrape(&self, namespace: &str) -> bool {
        self.scraping.contains(namespace)
    }

    fn add_pod(&mut self, pod: &Arc<PodFacts>) {
        // A finished pod still shows the address that it has given back.
        if ["Succeeded", "Failed"].contains(&pod.phase.as_str()) {
            return;
        }

        for address in addresses_of(pod) {
            let pods = self.pods.entry(address).or_insert_with(|| Vec::with_capacity(1));
            pods.push(Arc::clone(pod));
        }
        if pod.ip.is_empty() && !pod.node_name.is_empty() && !pod.host_network {
            self.starting.entry(pod.node_name.clone()).or_default().push(Arc::clone(pod));
        }
    }

    fn remove_pod(&mut self, pod: &Arc<PodFacts>) {
        for address in addresses_of(pod) {
            remove_from(&mut self.pods, &address, pod);
        }
        remove_from(&mut self.starting, &pod.node_name, pod);
    }
}

fn remove_from<K: Ord>(index: &mut BTreeMap<K, Vec<Arc<PodFacts>>>, key: &K, pod: &Arc<PodFacts>) {
    let Some(pods) = index.get_mut(key) else {
        return;
    };

    pods.retain(|other| !Arc::ptr_eq(other, pod));
    if pods.is_empty() {
        index.remove(key);
    }
}

fn addresses_of(pod: &PodFacts) -> impl Iterator<Item = IpAddr> {
    let parsed = [&pod.ip, &pod.second_ip].map(|address| address.parse::<IpAddr>().ok());
    parsed.into_iter().flatten().map(|address| address.to_canonical())
}

fn may_scrape(namespace: &Namespace) -> bool {
    namespace.labels.get(METRICS_LABEL.0).is_some_and(|value| value == METRICS_LABEL.1)
}
