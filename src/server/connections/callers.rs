//! Refuses the connections of ordinary pods.
//!
//! The API server cannot be recognized: a managed one sends no client certificate, and it arrives from a node, a tunnel
//! or a proxy. But pods can, by their addresses. Every doubt admits the caller, because the guard on data fails open
//! if the API server is refused.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::{Instant, sleep};

use crate::cluster::k8s::watch::{AddressBook, Addresses};
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::model::inventory::objects::pod::PodFacts;

/// Namespace of the proxies through which managed API servers reach the cluster.
const SYSTEM_NAMESPACE: &str = "kube-system";
/// Entry of `clientNamespaces` that admits every pod.
const ALL_NAMESPACES: &str = "*";

/// Time that the kubelet gets to publish the address of a pod that has started.
const PUBLICATION_TIMEOUT: Duration = Duration::from_secs(10);
const PUBLICATION_POLL_INTERVAL: Duration = Duration::from_millis(50);
/// Maximum number of remembered addresses that belong to no pod.
const MAX_STRANGERS: usize = 4_096;
/// Minimum time between two warnings, so that a pod cannot flood the log.
const WARNING_INTERVAL: Duration = Duration::from_secs(10);

/// One of the server's ports.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Port {
    Webhook,
    /// Health and metrics.
    Ops,
}

impl Port {
    fn name(self) -> &'static str {
        match self {
            Self::Webhook => "webhook",
            Self::Ops => "ops",
        }
    }
}

/// Decides who may use a port.
pub(crate) struct CallerCheck {
    port: Port,
    addresses: Arc<AddressBook>,
    /// The setting `clientNamespaces`.
    namespaces: Vec<String>,
    state: Mutex<CallerHistory>,
}

#[derive(Default)]
struct CallerHistory {
    /// When each address that belongs to no pod first connected.
    strangers: BTreeMap<IpAddr, Instant>,
    last_refused_namespace: Option<String>,
    last_warning: Option<Instant>,
}

/// The other end of a connection.
#[derive(Clone)]
pub(super) struct Caller {
    check: Arc<CallerCheck>,
    address: IpAddr,
}

impl CallerCheck {
    pub(crate) fn new(port: Port, addresses: Arc<AddressBook>, namespaces: Vec<String>) -> Self {
        Self { port, addresses, namespaces, state: Mutex::default() }
    }

    pub(super) fn admits_every_pod(&self) -> bool {
        self.namespaces.iter().any(|namespace| namespace == ALL_NAMESPACES)
    }

    pub(super) fn knows_pods(&self) -> bool {
        self.addresses.is_current()
    }

    pub(super) fn last_refused_namespace(&self) -> Option<String> {
        self.history().last_refused_namespace.clone()
    }

    /// Returns the caller of a connection, unless that needs no check.
    pub(super) fn caller(self: &Arc<Self>, peer: IpAddr, local: Option<IpAddr>) -> Option<Caller> {
        // A socket that listens on `[::]` shows IPv4 addresses in their mapped form.
        let address = peer.to_canonical();

        // `kubectl port-forward` and the sidecar of a service mesh connect from within firebreak's own pod.
        let is_own_pod = address == Ipv4Addr::LOCALHOST
            || address == Ipv6Addr::LOCALHOST
            || local.is_some_and(|local| local.to_canonical() == address);

        (!is_own_pod && !self.admits_every_pod())
            .then(|| Caller { check: Arc::clone(self), address })
    }

    fn history(&self) -> MutexGuard<'_, CallerHistory> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn is_ordinary(&self, pod: &PodFacts, addresses: &Addresses) -> bool {
        let namespace = pod.namespace.as_str();
        let is_admitted = pod.host_network
            || namespace == SYSTEM_NAMESPACE
            || self.namespaces.iter().any(|admitted| admitted == namespace)
            || self.port == Port::Ops && addresses.may_scrape(namespace);
        !is_admitted
    }

    /// Returns the first of these pods, if all of them are ordinary.
    fn ordinary_pod(&self, pods: &[Arc<PodFacts>], addresses: &Addresses) -> Option<Arc<PodFacts>> {
        let first = pods.first()?;
        pods.iter().all(|pod| self.is_ordinary(pod, addresses)).then(|| Arc::clone(first))
    }

    fn record_refusal(&self, address: IpAddr, pod: &PodFacts) {
        let port = self.port.name();
        metrics().count(Family::RefusedConnections, &[port]);

        let mut history = self.history();
        history.last_refused_namespace = Some(pod.namespace.to_string());
        // The next pod that gets this address must not pass for a caller that has long been known.
        history.strangers.remove(&address);

        if history.last_warning.is_none_or(|time| time.elapsed() >= WARNING_INTERVAL) {
            history.last_warning = Some(Instant::now());
            drop(history);

            let (namespace, pod) = (pod.namespace.as_str(), pod.name.as_str());
            tracing::warn!(port, %address, namespace, pod, "refused the connection of a pod");
        }
    }
}

impl Caller {
    /// Whether the caller is known to be an ordinary pod. Counts and logs that.
    pub(super) fn is_refused(&self) -> bool {
        let check = &self.check;
        let pod = {
            let addresses = check.addresses.read();
            // Whoever may write the status of a pod can give it any address, and must not shut out a node.
            check
                .ordinary_pod(addresses.pods_at(self.address), &addresses)
                .filter(|_| !addresses.belongs_to_node(self.address))
        };
        let Some(pod) = pod else {
            return false;
        };

        // A proxy of the API server may have got the address since. A scrape that is lost does less harm.
        if check.port == Port::Webhook && !check.knows_pods() {
            return false;
        }

        check.record_refusal(self.address, &pod);
        true
    }

    /// Waits while a new caller may be a pod whose address the kubelet has not published yet.
    pub(super) async fn wait_until_known(&self) {
        if !self.check.addresses.read().pods_at(self.address).is_empty() {
            return;
        }

        let deadline = self.first_seen() + PUBLICATION_TIMEOUT;
        while Instant::now() < deadline && self.may_be_starting_pod() {
            sleep(PUBLICATION_POLL_INTERVAL).await;
        }
    }

    fn first_seen(&self) -> Instant {
        let strangers = &mut self.check.history().strangers;
        if strangers.len() >= MAX_STRANGERS && !strangers.contains_key(&self.address) {
            // The newest goes, because the API server is among the oldest.
            let newest =
                strangers.iter().max_by_key(|(_, time)| **time).map(|(address, _)| *address);
            strangers.retain(|address, _| Some(*address) != newest);
        }
        *strangers.entry(self.address).or_insert_with(Instant::now)
    }

    /// Nodes and managed control planes are outside the ranges of pods, so they never wait.
    fn may_be_starting_pod(&self) -> bool {
        let check = &self.check;
        if !check.knows_pods() {
            return false;
        }

        let addresses = check.addresses.read();
        addresses.pods_at(self.address).is_empty()
            && check.ordinary_pod(addresses.starting_pods_near(self.address), &addresses).is_some()
            && !addresses.belongs_to_node(self.address)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::object::Object;
    use crate::model::inventory::ClusterCache;

    const POD_ADDRESS: &str = "10.244.1.7";

    /// A cluster with one node, whose pods have been listed.
    struct Cluster {
        cache: ClusterCache,
        addresses: Arc<AddressBook>,
    }

    impl Cluster {
        fn new() -> Self {
            let addresses = Arc::new(AddressBook::new(Duration::from_mins(2)));
            let mut cluster = Self { cache: ClusterCache::default(), addresses };
            cluster.addresses.reload(&cluster.cache, "", "Pod");

            cluster.put(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "one"},
                "spec": {"podCIDRs": ["10.244.1.0/24"]},
                "status": {"addresses": [{"type": "InternalIP", "address": "192.168.0.5"}]}}));
            cluster
        }

        fn put(&mut self, value: Value) {
            let object = Object::new(value).unwrap();
            self.addresses
                .follow(&mut self.cache, object.reference(), |cache| cache.put_borrowed(&object));
        }

        fn remove(&mut self, value: Value) {
            let object = Object::new(value).unwrap();
            let reference = object.reference();
            self.addresses.follow(&mut self.cache, reference, |cache| cache.remove(reference));
        }

        fn check(&self, port: Port, namespaces: &[&str]) -> Arc<CallerCheck> {
            let namespaces = namespaces.iter().map(ToString::to_string).collect();
            Arc::new(CallerCheck::new(port, Arc::clone(&self.addresses), namespaces))
        }

        /// Returns whether the webhook's port and the ops port refuse an address.
        fn refuses(&self, address: &str) -> [bool; 2] {
            [Port::Webhook, Port::Ops]
                .map(|port| is_refused(&self.check(port, &["proxies"]), address))
        }
    }

    fn is_refused(check: &Arc<CallerCheck>, address: &str) -> bool {
        let own_address = "10.244.1.99".parse().ok();
        check
            .caller(address.parse().unwrap(), own_address)
            .is_some_and(|caller| caller.is_refused())
    }

    fn pod(namespace: &str, changes: &Value) -> Value {
        let mut pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "client", "namespace": namespace},
            "spec": {"nodeName": "one"}, "status": {"phase": "Running", "podIP": POD_ADDRESS}});
        json_patch::merge(&mut pod, changes);
        pod
    }

    fn starting_pod(namespace: &str) -> Value {
        pod(namespace, &json!({"status": {"phase": "Pending", "podIP": null}}))
    }

    async fn waiting_time(check: &Arc<CallerCheck>, address: &str) -> Duration {
        let started = Instant::now();
        check.caller(address.parse().unwrap(), None).unwrap().wait_until_known().await;
        started.elapsed()
    }

    #[test]
    fn only_ordinary_pods_are_refused() {
        for (namespace, changes, expected) in [
            ("shop", json!({}), true),
            ("firebreak", json!({}), true),
            ("shop", json!({"status": {"phase": "Pending"}}), true),
            ("shop", json!({"metadata": {"deletionTimestamp": "2027-01-01T00:00:00Z"}}), true),
            ("shop", json!({"status": {"phase": "Succeeded"}}), false),
            ("shop", json!({"status": {"phase": "Failed"}}), false),
            ("shop", json!({"spec": {"hostNetwork": true}}), false),
            ("kube-system", json!({}), false),
            ("proxies", json!({}), false),
        ] {
            let mut cluster = Cluster::new();
            cluster.put(pod(namespace, &changes));
            assert_eq!(cluster.refuses(POD_ADDRESS), [expected; 2], "{namespace} {changes}");
            assert_eq!(cluster.refuses("10.244.1.8"), [false; 2]);
            assert!(!is_refused(&cluster.check(Port::Webhook, &["*"]), POD_ADDRESS));
        }
    }

    #[test]
    fn pod_is_refused_at_every_form_of_its_addresses() {
        let mut cluster = Cluster::new();
        cluster.put(pod(
            "shop",
            &json!({"status": {"podIPs": [{"ip": POD_ADDRESS}, {"ip": "fd00:0::7"}]}}),
        ));

        for address in [POD_ADDRESS, "::ffff:10.244.1.7", "fd00::7"] {
            assert_eq!(cluster.refuses(address), [true; 2], "{address}");
        }
    }

    #[test]
    fn status_of_a_pod_cannot_shut_out_a_node_or_the_own_pod() {
        for address in
            ["192.168.0.5", "10.244.1.0", "10.244.1.1", "127.0.0.1", "::1", "10.244.1.99"]
        {
            let mut cluster = Cluster::new();
            cluster.put(pod("shop", &json!({"status": {"podIP": address}})));
            assert_eq!(cluster.refuses(address), [false; 2], "{address}");
        }
    }

    #[test]
    fn address_follows_the_pods_that_have_it() {
        let mut cluster = Cluster::new();
        cluster.put(pod("shop", &json!({})));
        cluster.put(pod("kube-system", &json!({})));
        assert_eq!(cluster.refuses(POD_ADDRESS), [false; 2]);

        cluster.remove(pod("kube-system", &json!({})));
        assert_eq!(cluster.refuses(POD_ADDRESS), [true; 2]);

        cluster.addresses.reload(&cluster.cache, "", "Pod");
        cluster.put(pod("shop", &json!({"status": {"podIP": "10.244.1.8"}})));
        assert_eq!(cluster.refuses(POD_ADDRESS), [false; 2]);
        assert_eq!(cluster.refuses("10.244.1.8"), [true; 2]);
    }

    #[test]
    fn label_opens_only_the_metrics() {
        let mut cluster = Cluster::new();
        cluster.put(pod("monitoring", &json!({})));

        for (value, expected) in [("enabled", [true, false]), ("disabled", [true, true])] {
            cluster.put(json!({"apiVersion": "v1", "kind": "Namespace",
                "metadata": {"name": "monitoring", "labels": {"firebreak.dev/metrics": value}}}));
            assert_eq!(cluster.refuses(POD_ADDRESS), expected, "{value}");
        }
    }

    #[test]
    fn outdated_list_of_pods_closes_only_the_metrics() {
        let mut cluster = Cluster::new();
        cluster.put(pod("shop", &json!({})));
        cluster.cache.set_list_error("", "Pod", Some("forbidden".to_owned()));
        cluster.addresses.reload(&cluster.cache, "", "Pod");
        assert_eq!(cluster.refuses(POD_ADDRESS), [false, true]);
    }

    #[tokio::test(start_paused = true)]
    async fn new_pod_waits_until_its_address_is_published() {
        let mut cluster = Cluster::new();
        let check = cluster.check(Port::Webhook, &[]);

        // The second pod gets the address of the first.
        for _ in 0..2 {
            cluster.put(starting_pod("shop"));
            let publish = async {
                sleep(Duration::from_secs(8)).await;
                cluster.put(pod("shop", &json!({})));
            };
            let (waited, ()) = tokio::join!(waiting_time(&check, POD_ADDRESS), publish);
            assert_eq!(waited.as_secs(), 8);
            assert!(is_refused(&check, POD_ADDRESS));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn api_server_waits_at_most_once_and_only_within_the_range_of_a_starting_pod() {
        let mut cluster = Cluster::new();
        let check = cluster.check(Port::Webhook, &[]);
        assert_eq!(waiting_time(&check, "10.244.1.50").await, Duration::ZERO);
        sleep(PUBLICATION_TIMEOUT).await;

        cluster.put(starting_pod("shop"));
        for address in ["192.168.0.5", "172.16.0.9", "10.244.1.1", "10.244.2.7", "10.244.1.50"] {
            assert_eq!(waiting_time(&check, address).await, Duration::ZERO, "{address}");
        }
        assert_eq!(
            waiting_time(&check, "10.244.1.51").await.as_secs(),
            PUBLICATION_TIMEOUT.as_secs()
        );
        assert_eq!(waiting_time(&check, "10.244.1.51").await, Duration::ZERO);

        // This may be a new proxy of the API server.
        cluster.put(starting_pod("kube-system"));
        assert_eq!(waiting_time(&check, "10.244.1.52").await, Duration::ZERO);
    }
}
