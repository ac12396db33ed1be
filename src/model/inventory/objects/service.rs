//! Services, and resolution of addresses to pods.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::Arc;

use serde_json::Value;

use super::lenient::{list, string_map, text};
use crate::base::object::Object;
use crate::model::inventory::cache::intern::{Interner, Labels, SharedStr};
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::{Inventory, Pod, PodId};

/// Service data that is needed to resolve addresses.
#[derive(Debug, Clone, Default)]
pub(in crate::model::inventory) struct Service {
    pub(crate) facts: ServiceFacts,
    /// Backend pods, in ascending order.
    pub(crate) pods: Vec<PodId>,
}

/// A Service's own fields.
#[derive(Debug, Clone, PartialEq, Default)]
pub(in crate::model::inventory) struct ServiceFacts {
    pub(crate) namespace: SharedStr,
    pub(crate) name: SharedStr,
    /// Cluster, external and load balancer IPs.
    addresses: Arc<[IpAddr]>,
    /// Pod selector. If it is empty, another controller manages the endpoints.
    pub(crate) selector: Labels,
    /// The Service's own labels, which identify its database if it has no selector.
    pub(crate) labels: Labels,
    /// `spec.externalName` of an `ExternalName` Service.
    pub(in crate::model::inventory) external_name: SharedStr,
}

impl ServiceFacts {
    pub(in crate::model::inventory) fn from_object(
        object: &Object,
        interner: &mut Interner,
    ) -> Self {
        let value = object.value();
        let selector = string_map(value, "/spec/selector");
        let labels = if selector.is_empty() {
            string_map(value, "/metadata/labels")
        } else {
            BTreeMap::new()
        };
        let alias = match text(value, "/spec/type") {
            "ExternalName" => text(value, "/spec/externalName"),
            _ => "",
        };
        Self {
            namespace: interner.string(namespace(object)),
            name: interner.string(&object.reference().name),
            addresses: addresses(value).into(),
            selector: interner.labels(&selector),
            labels: interner.labels(&labels),
            external_name: interner.string(alias),
        }
    }
}

/// Returns all IP addresses of a Service.
fn addresses(service: &Value) -> Vec<IpAddr> {
    let texts = |pointer| list(service, pointer).iter().filter_map(Value::as_str);
    let ingress = list(service, "/status/loadBalancer/ingress").iter();
    let all = [text(service, "/spec/clusterIP")]
        .into_iter()
        .chain(texts("/spec/clusterIPs"))
        .chain(texts("/spec/externalIPs"))
        .chain(ingress.map(|ingress| text(ingress, "/ip")));
    all.filter_map(|address| address.parse().ok()).collect()
}

/// The IP blocks and pods that a list of addresses resolves to.
#[derive(Debug, Default)]
pub(in crate::model::inventory) struct ResolvedAddresses {
    blocks: Vec<IpBlock>,
    /// Backend pods of the matching Services, in ascending order.
    pods: Vec<PodId>,
}

impl ResolvedAddresses {
    /// Resolves IP addresses, CIDR blocks and Service names.
    pub(crate) fn new<'s>(
        addresses: &[String],
        services: &(impl Iterator<Item = &'s Service> + Clone),
    ) -> Self {
        let mut resolved = Self::default();
        let mut hosts: Vec<&str> = addresses.iter().map(|it| it.trim()).collect();
        let mut next = 0;
        while let Some(host) = hosts.get(next).copied() {
            next += 1;
            if let Some(block) = IpBlock::read(host).or_else(|| IpBlock::from_pod_dns_name(host)) {
                resolved.blocks.push(block);
                resolved.pods.extend(backends_in_block(services.clone(), block));
            } else {
                let matching = services_for_host(services.clone(), host);
                resolved.pods.extend(matching.iter().flat_map(|it| &it.pods));
                let aliases = matching.iter().map(|it| it.facts.external_name.as_str());
                let aliases = aliases.filter(|it| !it.is_empty() && !hosts.contains(it));
                let aliases: Vec<&str> = aliases.collect();
                hosts.extend(aliases);
            }
        }
        resolved.pods.sort_unstable();
        resolved
    }

    /// Whether any of the addresses resolves to this pod.
    pub(crate) fn covers(&self, id: PodId, pod: &Pod) -> bool {
        let covered = |ip: IpAddr| self.blocks.iter().any(|block| block.contains(ip));
        let mut own = [&pod.ip, &pod.second_ip].into_iter();
        own.any(|it| it.parse().is_ok_and(covered)) || self.pods.binary_search(&id).is_ok()
    }
}

impl Inventory {
    pub(in crate::model::inventory) fn services(&self) -> impl Iterator<Item = &Service> + Clone {
        self.contents().flat_map(|contents| &contents.services)
    }

    /// Returns the name and the pods of each Service in a namespace.
    pub(crate) fn services_in<'i>(
        &'i self,
        namespace: &'i str,
    ) -> impl Iterator<Item = (&'i str, &'i [PodId])> {
        let services = &self.contents_in(namespace).services;
        let start =
            services.partition_point(|service| service.facts.namespace.as_str() < namespace);
        services
            .iter()
            .skip(start)
            .take_while(move |service| service.facts.namespace == namespace)
            .map(|service| (service.facts.name.as_str(), service.pods.as_slice()))
    }

    /// Returns the name of a Service that selects a pod, and needs one of these labels for that.
    pub(crate) fn service_that_loses(&self, pod: PodId, lost_labels: &[&str]) -> Option<&str> {
        let namespace = &self.pod(pod).namespace;
        let losing = self.contents_in(namespace).services.iter().find(|service| {
            service.pods.contains(&pod)
                && lost_labels.iter().any(|key| service.facts.selector.contains_key(key))
        });
        Some(losing?.facts.name.as_str())
    }

    /// Returns the pods behind the host of a URL that a pod of `namespace` uses, or `None` if the
    /// host is outside the cluster. There are none if only its name shows that it is a Service.
    pub(crate) fn backends_of_url(&self, url: &str, namespace: &str) -> Option<Vec<PodId>> {
        let authority = url.rsplit("://").next()?.split('/').next()?.rsplit('@').next()?;
        if let Some(block) = IpBlock::read(authority) {
            return Some(backends_in_block(self.services(), block)).filter(|pods| !pods.is_empty());
        }
        let host = authority.split(':').next()?.to_ascii_lowercase();
        let (key, is_local) = match host.split_terminator('.').collect::<Vec<_>>()[..] {
            [name] => ((namespace, name), true),
            [name, namespace] => ((namespace, name), false),
            [name, namespace, "svc", ..] | [_, name, namespace, "svc", ..] => {
                ((namespace, name), true)
            }
            _ => return None,
        };
        let services = &self.contents_in(key.0).services;
        let found = services
            .binary_search_by_key(&key, |service| (&service.facts.namespace, &service.facts.name));
        match found.ok().and_then(|index| services.get(index)) {
            // Without a selector, it is an alias or has endpoints that may be anywhere.
            Some(service) => {
                (service.facts.selector.iter().len() > 0).then(|| service.pods.clone())
            }
            None => is_local.then(Vec::new),
        }
    }

    /// Whether any of these addresses resolves to the API server's in-cluster Service.
    #[must_use]
    pub(crate) fn resolves_to_api_server(&self, addresses: &[String]) -> bool {
        let is_api_server =
            |it: &&Service| it.facts.name == "kubernetes" && it.facts.namespace == "default";
        let mut services = self.services();
        services.find(is_api_server).is_some_and(|own| {
            // The Service has no known backends, so use a placeholder pod.
            let placeholder = Service { facts: own.facts.clone(), pods: vec![PodId(0)] };
            let all = self.services();
            let aliases = all.filter(|it| !it.facts.external_name.is_empty()).cloned();
            let known: Vec<Service> = aliases.chain([placeholder]).collect();
            !ResolvedAddresses::new(addresses, &known.iter()).pods.is_empty()
        })
    }
}

fn backends_in_block<'s>(
    services: impl Iterator<Item = &'s Service>,
    block: IpBlock,
) -> Vec<PodId> {
    let in_block =
        |service: &&Service| service.facts.addresses.iter().any(|ip| block.contains(*ip));
    let answering = services.filter(in_block);
    answering.flat_map(|it| it.pods.iter().copied()).collect()
}

/// Returns the Services that a host name refers to, ignoring case: `service` or
/// `service.namespace`, optionally followed by `svc` and the cluster domain, or preceded by a pod
/// name. A name without a namespace is looked up in all namespaces.
fn services_for_host<'s>(
    services: impl Iterator<Item = &'s Service>,
    host: &str,
) -> Vec<&'s Service> {
    let host = host.rsplit_once(':').map_or(host, |(host, _)| host);
    let host = host.trim_end_matches('.').to_ascii_lowercase();
    let mut parts: Vec<&str> = host.split('.').collect();
    // A Service or a namespace can itself be named `svc`, so look for the suffix only after both.
    let end = (2..parts.len()).find(|at| parts[*at] == "svc");
    parts.truncate(end.unwrap_or(parts.len()));
    let is = |service: &Service, name: &str, namespace: &str| {
        let ServiceFacts { name: own, namespace: own_namespace, .. } = &service.facts;
        own == name && (namespace.is_empty() || own_namespace == namespace)
    };
    let matching = |service: &&Service| match *parts.as_slice() {
        [name] => is(service, name, ""),
        [first, second] => is(service, first, second) || is(service, second, ""),
        [_, name, namespace] => is(service, name, namespace),
        _ => false,
    };
    services.filter(matching).collect()
}

/// A CIDR block or a single IP address.
#[derive(Debug, Clone, Copy)]
pub(in crate::model::inventory) struct IpBlock {
    ip: IpAddr,
    prefix: u32,
}

impl IpBlock {
    /// Parses `10.0.0.0/8`, `10.0.0.1`, `10.0.0.1:5432`, `[::1]:5432` and similar forms.
    pub(crate) fn read(text: &str) -> Option<Self> {
        if let Some((address, prefix)) = text.split_once('/') {
            let address = address.parse().ok()?;
            let prefix = prefix.parse().ok()?;
            return Some(Self { ip: address, prefix });
        }
        let host = text.rsplit_once(':').map_or(text, |(host, _)| host);
        let host = host.trim_matches(['[', ']']);
        let address = text.parse().or_else(|_| host.parse()).ok()?;
        Some(Self { ip: address, prefix: u32::MAX })
    }

    /// Parses a pod's IP-based DNS name, such as `10-0-0-1.namespace.pod.cluster.local` or
    /// `fd00--1.namespace.pod.cluster.local`.
    fn from_pod_dns_name(host: &str) -> Option<Self> {
        let host = host.to_ascii_lowercase();
        let (address, rest) = host.split_once('.')?;
        let is_pod = rest.split('.').nth(1) == Some("pod");
        let read = |separator: &str| address.replace('-', separator).parse::<IpAddr>().ok();
        let address = read(".").or_else(|| read(":"))?;
        is_pod.then_some(Self { ip: address, prefix: u32::MAX })
    }

    /// Whether an address is one of the first two of the block.
    pub(crate) fn starts_with(self, ip: IpAddr) -> bool {
        let length = if self.ip.is_ipv4() { 32 } else { 128 };
        Self { prefix: length - 1, ..self }.contains(ip)
    }

    pub(crate) fn contains(self, ip: IpAddr) -> bool {
        let same = |differing: u32, length: u32| differing >= self.prefix.min(length);
        match (self.ip, ip) {
            (IpAddr::V4(a), IpAddr::V4(b)) => same((a.to_bits() ^ b.to_bits()).leading_zeros(), 32),
            (IpAddr::V6(a), IpAddr::V6(b)) => {
                same((a.to_bits() ^ b.to_bits()).leading_zeros(), 128)
            }
            (IpAddr::V4(_), IpAddr::V6(_)) | (IpAddr::V6(_), IpAddr::V4(_)) => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::model::inventory::Origin;

    fn service(namespace: &str, name: &str, pod: u32) -> Service {
        let address = ServiceFacts {
            namespace: namespace.into(),
            name: name.into(),
            addresses: [IpAddr::from([10, 96, 0, u8::try_from(pod).unwrap()])].into(),
            ..ServiceFacts::default()
        };
        Service { facts: address, pods: vec![PodId(pod)] }
    }

    fn reached(address: &str) -> Vec<u32> {
        let services = [service("db", "pg", 1), service("web", "pg", 2)];
        let resolved = ResolvedAddresses::new(&[address.to_owned()], &services.iter());
        let mut pods: Vec<u32> = resolved.pods.iter().map(|pod| pod.0).collect();
        pods.dedup();
        pods
    }

    #[test]
    fn service_resolves_by_all_its_dns_names() {
        assert_eq!(reached("pg"), [1, 2]);
        for name in [
            "pg.db",
            "pg.db.svc",
            "pg.db.svc.cluster.local",
            "pg.db:5432",
            "pg-0.pg.db.svc",
            "PG.db.SVC.cluster.local.",
        ] {
            assert_eq!(reached(name), [1], "{name}");
        }
        assert!(reached("other.db").is_empty());
        assert!(reached("a.b.c.d.e").is_empty());
    }

    #[test]
    fn service_or_namespace_may_be_named_svc() {
        let services = [service("db", "svc-pg", 1), service("svc", "pg", 2)];
        let reached =
            |address: &str| ResolvedAddresses::new(&[address.to_owned()], &services.iter()).pods;
        assert_eq!(reached("pg-0.svc-pg.db.svc"), [PodId(1)]);
        assert_eq!(reached("pg.svc.svc.cluster.local"), [PodId(2)]);
    }

    #[test]
    fn external_name_resolves_to_its_target() {
        let external_name = |name: &str, alias: &str| {
            let mut service = service("web", name, 0);
            service.pods.clear();
            service.facts.external_name = alias.into();
            service
        };
        let services = [
            service("db", "pg", 1),
            external_name("store", "shop.web.svc"),
            external_name("shop", "pg.db.svc.cluster.local"),
            external_name("round", "about.web"),
            external_name("about", "round.web"),
            external_name("mail", "mail.example.com"),
        ];
        let reached =
            |address: &str| ResolvedAddresses::new(&[address.to_owned()], &services.iter()).pods;
        assert_eq!(reached("shop.web"), [PodId(1)]);
        assert_eq!(reached("store.web"), [PodId(1)]);
        assert!(reached("round.web").is_empty());
        assert!(reached("mail.web").is_empty());
    }

    #[test]
    fn pod_resolves_by_ip_based_dns_name() {
        let found = |host: &str| IpBlock::from_pod_dns_name(host).map(|block| block.ip.to_string());
        assert_eq!(found("10-0-0-1.db.pod.cluster.local").as_deref(), Some("10.0.0.1"));
        assert_eq!(found("fd00--1.db.pod.cluster.local").as_deref(), Some("fd00::1"));
        assert_eq!(found("10-0-0-1.pg.db.svc.cluster.local"), None);
        assert_eq!(found("pg-0.db.pod"), None);
    }

    #[test]
    fn pod_resolves_by_ip_of_either_family() {
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "pg-0"},
            "status": {"podIP": "fd00::1", "podIPs": [{"ip": "fd00::1"}, {"ip": "10.0.0.1"}]}});
        let inventory = Inventory::from_objects(&[Object::new(pod).unwrap()], Origin::Recorded);
        let found = |address: &str| {
            let resolved = ResolvedAddresses::new(&[address.to_owned()], &[].iter());
            inventory.pods().any(|(id, pod)| resolved.covers(id, pod))
        };
        for address in ["fd00::1", "10.0.0.1", "10.0.0.0/8"] {
            assert!(found(address), "{address}");
        }
        assert!(!found("10.0.0.2"));
    }

    #[test]
    fn service_ip_resolves_to_its_pods() {
        assert_eq!(reached("10.96.0.2"), [2]);
        assert_eq!(reached("10.96.0.2:80"), [2]);
        assert_eq!(reached("10.96.0.0/16"), [1, 2]);
        assert!(reached("10.97.0.0/16").is_empty());
    }

    #[test]
    fn block_contains_addresses_with_its_prefix() {
        let contains = |block: &str, ip: &str| {
            IpBlock::read(block).is_some_and(|block| block.contains(ip.parse().unwrap()))
        };
        assert!(contains("0.0.0.0/0", "10.0.0.1"));
        assert!(contains("10.0.0.0/8", "10.255.0.1"));
        assert!(!contains("10.0.0.0/9", "10.255.0.1"));
        assert!(contains("[fd00::1]:5432", "fd00::1"));
        assert!(contains("fd00::/8", "fd00::1"));
        assert!(!contains("0.0.0.0/0", "fd00::1"));
        assert!(!contains("10.0.0.0/x", "10.0.0.1"));
    }
}
