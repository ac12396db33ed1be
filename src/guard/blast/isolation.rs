//! Finds the database members that a NetworkPolicy would newly cut off, and from what.
//!
//! The policy is compared with those in force: only traffic that was allowed before and is blocked
//! after counts. An application's own policies, which keep its database connected, are therefore
//! harmless. Traffic counts as allowed before if it passes either with or without the existing
//! policy of the same name.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeSet;

use super::dependencies::{DNS_LABELS, operator_pods, pods_with_labels};
use super::draw::sorted;
use super::peer_ports::peer_ports;
use super::sides::SideRanking;
use crate::base::object::namespace_or_default;
use crate::chaos::{DependencyClass, Isolation, NetworkPolicy, Peer, Port, PortNumber, Rule};
use crate::model::inventory::{ContainerPort, Group, Inventory, PodId, Traffic, TrafficDirection};
use crate::operators::DatabaseOperator;

/// The members that a policy cuts off.
#[derive(Debug, Default)]
pub(super) struct IsolatedMembers {
    /// Members that stop serving, ascending: the selected ones, or the minority at the other end of
    /// the blocked connections.
    pub(super) lost: Vec<PodId>,
    /// Descriptions of the lost connections, for the first of each kind.
    pub(super) cuts: Vec<String>,
}

/// Ports on which API servers listen.
const API_SERVER_PORTS: &[u32] = &[443, 6443, 8443, 16443];
const DNS_PORTS: &[u32] = &[53];
/// DNS ports to assume if no DNS pods are recognized, as on OpenShift, whose DNS pods use a port of
/// their own.
const FALLBACK_DNS_PORTS: &[u32] = &[53, 5353];
/// Substrings of the names of DNS ports: `dns`, `dns-local`, `udp-53`.
const DNS_PORT_NAMES: &[&str] = &["dns", "53"];

/// Whether a member of this database stops serving without the API server.
pub(super) fn needs_api_server(group: &Group) -> bool {
    DatabaseOperator::of(&group.api_group).is_some_and(|operator| operator.needs_api_server)
        || group.profile().is_some_and(|it| it.profile.needs_api_server)
}

/// Returns the members that would be cut off. Cheap if the policy selects no database member.
pub(super) fn isolated_members(isolation: &Isolation, inventory: &Inventory) -> IsolatedMembers {
    let mut isolated = IsolatedMembers::default();
    for (change, members) in changes(&isolation.policy, inventory, false) {
        change.collect_isolated(&members, isolation.ties, &mut isolated);
    }
    isolated.lost.sort_unstable();
    isolated
}

/// Returns the traffic of each database that a policy concerns, with the members that it selects.
pub(super) fn changes<'c>(
    policy: &'c NetworkPolicy,
    inventory: &'c Inventory,
    expects_clients: bool,
) -> Vec<(TrafficChange<'c>, Vec<PodId>)> {
    let namespace = namespace_or_default(&policy.namespace);
    let mut existing = inventory.network_policies_in(namespace).iter();
    // Pods that it no longer selects may have depended on it alone for their allowed traffic.
    let previous = existing.find(|other| other.name == policy.name);
    let selects = |pod: &PodId| {
        let labels = &inventory.pod(*pod).labels;
        policy.pods.matches(labels) || previous.is_some_and(|it| it.pods.matches(labels))
    };
    let mut changes = Vec::new();
    for (_, group) in inventory.groups_in(namespace) {
        if group.database.is_none() {
            continue;
        }
        let members: Vec<PodId> = group.members.iter().copied().filter(selects).collect();
        if !members.is_empty() {
            let change = TrafficChange {
                expects_clients,
                ..TrafficChange::new(policy, inventory, group, namespace)
            };
            changes.push((change, members));
        }
    }
    changes
}

/// Describes a member that is cut off from the API server.
pub(super) fn api_server_lost_message(name: &str) -> String {
    format!("{name} could no longer reach the API server, which it needs for leader election")
}

/// The traffic of one database before and after a policy is applied.
pub(super) struct TrafficChange<'c> {
    pub(super) inventory: &'c Inventory,
    policy: &'c NetworkPolicy,
    pub(super) group: &'c Group,
    /// Pods of the database's operator, which do not count as clients.
    operators: Vec<PodId>,
    /// Recognized DNS pods. Most members need them, so they are looked up once.
    dns_pods: OnceCell<Vec<PodId>>,
    before: [Traffic<'c>; 2],
    /// With this policy alone, and with the other policies of the same input.
    pub(super) after: [Traffic<'c>; 2],
    /// True if a selector that matches no pod counts as a client.
    expects_clients: bool,
    /// Cached results of `is_client`.
    clients: RefCell<Vec<(&'c Peer, bool)>>,
}

impl<'c> TrafficChange<'c> {
    fn new(
        policy: &'c NetworkPolicy,
        inventory: &'c Inventory,
        group: &'c Group,
        namespace: &str,
    ) -> Self {
        let all = inventory.network_policies_in(namespace);
        let others = || all.iter().filter(|other| other.name != policy.name);
        let pending = inventory.pending_policies_in(namespace);
        let is_unchanged = |it: &&NetworkPolicy| pending.iter().all(|other| other.name != it.name);
        Self {
            inventory,
            policy,
            group,
            operators: operator_pods(inventory, group),
            dns_pods: OnceCell::new(),
            before: [Traffic::new(inventory, others()), Traffic::new(inventory, all.iter())],
            after: [
                Traffic::new(inventory, others().chain([policy])),
                Traffic::new(
                    inventory,
                    others().filter(is_unchanged).chain(pending).chain([policy]),
                ),
            ],
            expects_clients: false,
            clients: RefCell::default(),
        }
    }

    /// Whether some traffic was allowed before and is blocked after.
    fn is_newly_blocked(&self, passes: impl Fn(&Traffic<'c>) -> bool) -> bool {
        !self.after.iter().any(&passes) && self.before.iter().any(passes)
    }

    fn collect_isolated(
        &self,
        members: &[PodId],
        class: DependencyClass,
        isolated: &mut IsolatedMembers,
    ) {
        let mut reported: Vec<Dependency> = Vec::new();
        let mut selected = BTreeSet::new();
        let mut stranded = BTreeSet::new();
        let mut links = Vec::new();
        for pod in members {
            let cut = match class {
                DependencyClass::Vital => self.lost_for_serving(*pod, &mut links),
                DependencyClass::Helpful => self.lost_for_recovery(*pod),
            };
            if cut.is_empty() {
                continue;
            }
            selected.insert(*pod);
            if cut.iter().any(|(it, _)| *it != Dependency::Member)
                || !self.is_reachable(&self.after[1], *pod)
            {
                stranded.insert(*pod);
            }
            for (dependency, message) in cut {
                if !reported.contains(&dependency) {
                    reported.push(dependency);
                    isolated.cuts.push(message);
                }
            }
        }
        let ranking = SideRanking { inventory: self.inventory, group: self.group, copies: 1 };
        let lost = ranking.lost_members(&selected, &stranded, &sorted(links));
        isolated.lost.extend(lost);
    }

    /// Returns the lost connections without which a member cannot serve, and adds those with other
    /// members to `links`.
    pub(super) fn lost_for_serving(
        &self,
        pod: PodId,
        links: &mut Vec<[PodId; 2]>,
    ) -> Vec<(Dependency, String)> {
        let name = &self.inventory.pod(pod).name;
        let mut cut = Vec::new();
        for other in self.group.members.iter().filter(|other| **other != pod) {
            if let Some(message) =
                self.blocked_peer_port(pod, *other).or_else(|| self.blocked_peer_port(*other, pod))
            {
                links.push([pod.min(*other), pod.max(*other)]);
                cut.push((Dependency::Member, message));
            }
        }
        if self.is_newly_blocked(|traffic| self.is_reachable(traffic, pod)) {
            let message = format!("no client could reach {name} any more");
            cut.push((Dependency::Clients, message));
        }
        if needs_api_server(self.group)
            && self.is_newly_blocked(|traffic| reaches_api_server(traffic, pod))
        {
            cut.push((Dependency::ApiServer, api_server_lost_message(name)));
        }
        cut
    }

    /// Returns the lost connections without which a member cannot recover.
    pub(super) fn lost_for_recovery(&self, pod: PodId) -> Vec<(Dependency, String)> {
        let name = &self.inventory.pod(pod).name;
        let mut cut = Vec::new();
        if self.group.members.len() > 1
            && self.is_newly_blocked(|traffic| self.reaches_dns(traffic, pod))
        {
            let message = format!("{name} could no longer resolve DNS names");
            cut.push((Dependency::Dns, message));
        }
        let governs_ingress = self.policy.ingress.is_some();
        for operator in self.operators.iter().filter(|_| governs_ingress) {
            if let Some(message) = self.blocked_port(*operator, pod, &self.inventory.pod(pod).ports)
            {
                cut.push((Dependency::Operator, message));
            }
        }
        cut
    }

    /// Describes the first peer port at which one member would no longer reach another.
    pub(super) fn blocked_peer_port(&self, from: PodId, to: PodId) -> Option<String> {
        self.blocked_port(from, to, &peer_ports(self.group, &self.inventory.pod(to).ports))
    }

    /// Describes the first of these ports at which one pod would no longer reach another.
    fn blocked_port(&self, from: PodId, to: PodId, needed: &[ContainerPort]) -> Option<String> {
        let mut ports = or_unknown(needed).into_iter();
        let port = ports.find(|port| {
            let port = *port;
            self.is_newly_blocked(|traffic| traffic.passes(from, to, port))
        })?;
        let at = port.map_or_else(String::new, |port| format!(" at port {}", port.number));
        let name = |id| &self.inventory.pod(id).name;
        Some(format!("{} could no longer reach {}{at}", name(from), name(to)))
    }

    /// Whether any client can reach a member: a pod outside the database, or a client outside the
    /// cluster.
    fn is_reachable(&self, traffic: &Traffic<'c>, pod: PodId) -> bool {
        let own = self.group.members.len() + self.operators.len();
        let has_other_pods = || self.inventory.pods().len() > own;
        let Some(rules) = traffic.rules(TrafficDirection::Ingress, pod) else {
            return has_other_pods();
        };
        let ports = or_unknown(&self.inventory.pod(pod).ports);
        let allows = |(policy, rule): &(&'c NetworkPolicy, &'c Rule)| {
            let client = |peer: &'c Peer| self.is_client(traffic, policy, peer);
            ports.iter().any(|port| rule.matches_port(*port))
                && (rule.peers.is_empty() && has_other_pods() || rule.peers.iter().any(client))
        };
        rules.iter().any(allows)
    }

    /// Whether a peer is or may be a client. The result is the same for every member, so it is
    /// cached.
    fn is_client(&self, traffic: &Traffic<'c>, policy: &NetworkPolicy, peer: &'c Peer) -> bool {
        let is_cached = |is_cached: &&(&Peer, bool)| std::ptr::eq(is_cached.0, peer);
        let found = self.clients.borrow().iter().find(is_cached).map(|it| it.1);
        found.unwrap_or_else(|| {
            let own = |id: &PodId| self.group.members.contains(id) || self.operators.contains(id);
            let client = is_ip_block(peer)
                || traffic.selects_any(policy, peer, |id| !own(&id))
                || self.expects_clients && !traffic.selects_any(policy, peer, |_| true);
            self.clients.borrow_mut().push((peer, client));
            client
        })
    }

    /// Whether a member can reach the cluster DNS. If no DNS pods are recognized, any pod in
    /// another namespace may be one.
    fn reaches_dns(&self, traffic: &Traffic<'c>, pod: PodId) -> bool {
        let Some(rules) = traffic.rules(TrafficDirection::Egress, pod) else {
            return true;
        };
        let look_up = || pods_with_labels(self.inventory, DNS_LABELS);
        let dns_pods = self.dns_pods.get_or_init(look_up);
        let ports = if dns_pods.is_empty() { FALLBACK_DNS_PORTS } else { DNS_PORTS };
        let allows = |(policy, rule): &(&NetworkPolicy, &Rule)| {
            let includes_dns = || match dns_pods.as_slice() {
                [] => rule.peers.is_empty() || rule.peers.iter().any(may_be_in_other_namespace),
                known => {
                    let mut known = known.iter();
                    rule.peers.iter().any(is_ip_block)
                        || known.any(|id| traffic.admits(policy, rule, *id))
                }
            };
            includes_any_port(&rule.ports, "UDP", ports, DNS_PORT_NAMES) && includes_dns()
        };
        rules.iter().any(allows)
    }
}

/// Kind of connection that a member loses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Dependency {
    Member,
    Clients,
    ApiServer,
    Dns,
    Operator,
}

/// Returns these ports, or one unknown port if there are none.
pub(super) fn or_unknown(ports: &[ContainerPort]) -> Vec<Option<&ContainerPort>> {
    if ports.is_empty() { vec![None] } else { ports.iter().map(Some).collect() }
}

/// Whether a member can reach the API server, which only IP addresses can select, not pod
/// selectors.
fn reaches_api_server(traffic: &Traffic<'_>, pod: PodId) -> bool {
    let Some(rules) = traffic.rules(TrafficDirection::Egress, pod) else {
        return true;
    };
    let allows = |rule: &Rule| {
        includes_any_port(&rule.ports, "TCP", API_SERVER_PORTS, &[])
            && (rule.peers.is_empty() || rule.peers.iter().any(is_ip_block))
    };
    rules.iter().any(|(_, rule)| allows(rule))
}

/// Whether a peer is an `ipBlock`, which may contain any endpoint.
fn is_ip_block(peer: &Peer) -> bool {
    match peer {
        Peer::Pods { .. } => false,
        Peer::Block { .. } => true,
    }
}

/// Whether a peer may be in another namespace than the policy.
fn may_be_in_other_namespace(peer: &Peer) -> bool {
    match peer {
        Peer::Pods { namespaces, .. } => namespaces.is_some(),
        Peer::Block { .. } => true,
    }
}

/// Whether `ports` include, for the protocol, one of the numbers or a named port that contains one
/// of the substrings. A name refers to a port of the destination pod, so it never matches an API
/// server.
fn includes_any_port(ports: &[Port], protocol: &str, numbers: &[u32], substrings: &[&str]) -> bool {
    let covers = |port: &Port| match &port.number {
        PortNumber::Any => true,
        PortNumber::Named(name) => substrings.iter().any(|substring| name.contains(substring)),
        PortNumber::Between(first, last) => {
            numbers.iter().any(|number| (*first..=*last).contains(number))
        }
    };
    let mut same = ports.iter().filter(|port| port.protocol == protocol);
    ports.is_empty() || same.any(covers)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::object::Object;
    use crate::model::inventory::Origin;

    fn pod(name: &str, labels: &Value) -> Object {
        let metadata = json!({"name": name, "namespace": "db", "labels": labels});
        Object::new(json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata})).unwrap()
    }

    /// A member of a PostgreSQL cluster.
    fn member(name: &str) -> Object {
        let labels = json!({"cnpg.io/cluster": "pg", "cnpg.io/podRole": "instance"});
        pod(name, &labels)
    }

    fn policy(name: &str, spec: &Value) -> Object {
        let metadata = json!({"name": name, "namespace": "db"});
        let version = "networking.k8s.io/v1";
        let policy = json!({"apiVersion": version, "kind": "NetworkPolicy",
            "metadata": metadata, "spec": spec});
        Object::new(policy).unwrap()
    }

    /// Returns the connections that `policy` would cut, given these pods and existing policies.
    fn cuts(world: &[Object], policy: &Object, class: DependencyClass) -> Vec<String> {
        let policy = NetworkPolicy::read(policy).unwrap();
        let inventory = Inventory::from_objects(world, Origin::Recorded);
        isolated_members(&Isolation { policy, ties: class }, &inventory).cuts
    }

    #[test]
    fn members_and_operator_do_not_count_as_clients() {
        let operator = json!({"app.kubernetes.io/name": "cloudnative-pg"});
        let mut world = vec![member("pg-1"), pod("operator", &operator)];
        let deny_all = policy("x", &json!({"podSelector": {}}));
        assert!(cuts(&world, &deny_all, DependencyClass::Vital).is_empty());
        world.push(pod("api", &json!({})));
        let expected = ["no client could reach pg-1 any more"];
        assert_eq!(cuts(&world, &deny_all, DependencyClass::Vital), expected);
    }

    #[test]
    fn update_is_compared_with_existing_policy_of_same_name() {
        let others = json!({"podSelector": {"matchLabels": {"app": "other"}}});
        let world = [
            member("pg-1"),
            pod("api", &json!({})),
            policy("another", &others),
            policy("shut", &json!({"podSelector": {}})),
            policy("x", &json!({"podSelector": {}, "ingress": [{}]})),
        ];
        // It was the only policy that allowed ingress.
        let expected = ["no client could reach pg-1 any more"];
        assert_eq!(cuts(&world, &policy("x", &others), DependencyClass::Vital), expected);
    }

    #[test]
    fn unrecognized_dns_may_be_in_any_other_namespace() {
        let world = [member("pg-1"), member("pg-2")];
        let cut = |peer: &Value| {
            let ports = json!([{"port": 53, "protocol": "UDP"}]);
            let spec = json!({"podSelector": {}, "policyTypes": ["Egress"],
                "egress": [{"to": [peer], "ports": ports}]});
            cuts(&world, &policy("x", &spec), DependencyClass::Helpful)
        };
        assert!(cut(&json!({"namespaceSelector": {}})).is_empty());
        assert!(cut(&json!({"ipBlock": {"cidr": "10.0.0.0/8"}})).is_empty());
        let expected = ["pg-1 could no longer resolve DNS names"];
        assert_eq!(cut(&json!({"podSelector": {}})), expected);
    }

    #[test]
    fn protocol_without_port_allows_all_its_ports() {
        let listening = |name: &str| {
            let mut value = member(name).value().clone();
            let ports = json!([{"containerPort": 5432, "protocol": "TCP"}]);
            value["spec"] = json!({"containers": [{"name": "postgres", "ports": ports}]});
            Object::new(value).unwrap()
        };
        let world = ["pg-1", "pg-2"].map(listening);
        let cut = |protocol: &str| {
            let spec = json!({"podSelector": {}, "policyTypes": ["Egress"],
                "egress": [{"ports": [{"protocol": protocol}]}]});
            cuts(&world, &policy("x", &spec), DependencyClass::Vital)
        };
        assert!(cut("TCP").is_empty());
        let apart = "pg-1 could no longer reach pg-2 at port 5432".to_owned();
        assert_eq!(cut("UDP"), [apart, api_server_lost_message("pg-1")]);
    }

    #[test]
    fn members_without_ips_match_catch_all_ip_block() {
        let from = json!([{"ipBlock": {"cidr": "0.0.0.0/0"}}]);
        let spec = json!({"podSelector": {}, "ingress": [{"from": from}]});
        let world = [member("pg-1"), member("pg-2")];
        assert!(cuts(&world, &policy("x", &spec), DependencyClass::Vital).is_empty());
    }

    #[test]
    fn unrelated_named_port_allows_neither_api_server_nor_dns() {
        let world = [member("pg-1"), member("pg-2")];
        let cut = |protocol: &str, name: &str, class| {
            let spec = json!({"podSelector": {}, "policyTypes": ["Egress"],
                "egress": [{"ports": [{"protocol": protocol, "port": name}]}]});
            cuts(&world, &policy("x", &spec), class)
        };
        assert_eq!(
            cut("TCP", "postgresql", DependencyClass::Vital),
            [api_server_lost_message("pg-1")]
        );
        assert!(cut("UDP", "dns", DependencyClass::Helpful).is_empty());
        let expected = ["pg-1 could no longer resolve DNS names"];
        assert_eq!(cut("UDP", "statsd", DependencyClass::Helpful), expected);
    }
}
