//! Finds the database members that a NetworkPolicy would newly cut off, and from what.
//!
//! The policy is compared with those in force: only traffic that was allowed before and is blocked
//! after counts. An application's own policies, which keep its database connected, are therefore
//! harmless. Traffic counts as allowed before if it passes either with or without the existing
//! policy of the same name.

use std::cell::{OnceCell, RefCell};

use super::draw::sorted;
use super::helpers::{RESOLVERS, labelled, operators};
use super::peer_ports::peer_ports;
use crate::fault::{Isolation, NetworkPolicy, Peer, Port, PortNumber, Rule, Ties};
use crate::inventory::{ContainerPort, Group, Inventory, PodId, Side, Traffic};
use crate::object::place;

/// The members that a policy cuts off.
#[derive(Debug, Default)]
pub(super) struct Severed {
    /// Members that the policy selects, or selected before it was changed.
    pub(super) from: Vec<PodId>,
    /// Members that the database loses with them or instead of them: the peers at the other end if
    /// the selected members keep serving, otherwise those members themselves.
    pub(super) to: Vec<PodId>,
    /// Descriptions of the lost connections, for the first of each kind.
    pub(super) cuts: Vec<String>,
}

/// Ports on which API servers listen.
const API_SERVER: &[u32] = &[443, 6443, 8443, 16443];
const DNS: &[u32] = &[53];
/// DNS ports to assume if no DNS pods are recognized, as on OpenShift, whose DNS pods use a port of
/// their own.
const DNS_OF_ANYBODY: &[u32] = &[53, 5353];
/// Substrings of the names of DNS ports: `dns`, `dns-local`, `udp-53`.
const NAMES_OF_DNS: &[&str] = &["dns", "53"];

/// API groups of databases that use the API server for leader election.
pub(super) const LED_BY_API_SERVER: &[&str] = &[
    "acid.zalan.do",
    "pgv2.percona.com",
    "postgres-operator.crunchydata.com",
    "postgresql.cnpg.io",
];

/// Returns the members that would be cut off. Cheap if the policy selects no database member.
pub(super) fn severed(isolation: &Isolation, inventory: &Inventory) -> Severed {
    sever_all(isolation, inventory, false)
}

/// Returns true if a policy cuts a member off even if it admits clients that have no pod right now, such as those of a
/// CronJob.
pub(crate) fn certainly_isolates(isolation: &Isolation, inventory: &Inventory) -> bool {
    !sever_all(isolation, inventory, true).from.is_empty()
}

fn sever_all(isolation: &Isolation, inventory: &Inventory, expects_clients: bool) -> Severed {
    let policy = &isolation.policy;
    let place = place(&policy.namespace);
    let mut known = inventory.network_policies_in(place).iter();
    // Pods that it no longer selects may have depended on it alone for their allowed traffic.
    let earlier = known.find(|other| other.name == policy.name);
    let selects = |pod: &PodId| {
        let labels = &inventory.pod(*pod).labels;
        policy.pods.matches(labels) || earlier.is_some_and(|it| it.pods.matches(labels))
    };
    let mut severed = Severed::default();
    for (_, group) in inventory.groups_in(place) {
        if group.database.is_none() {
            continue;
        }
        let members: Vec<PodId> = group.members.iter().copied().filter(selects).collect();
        if !members.is_empty() {
            let change = Change {
                expects_clients,
                ..Change::new(policy, inventory, group, place)
            };
            change.sever(&members, isolation.ties, &mut severed);
        }
    }
    severed.from = sorted(std::mem::take(&mut severed.from));
    severed.to = sorted(std::mem::take(&mut severed.to));
    severed
}

/// Describes a member that is cut off from the API server.
pub(super) fn leaderless(name: &str) -> String {
    format!("{name} could no longer reach the API server, which it needs for leader election")
}

/// The traffic of one database before and after a policy is applied.
struct Change<'c> {
    inventory: &'c Inventory,
    policy: &'c NetworkPolicy,
    group: &'c Group,
    /// Pods of the database's operator, which do not count as clients.
    operators: Vec<PodId>,
    /// Recognized DNS pods. Most members need them, so they are looked up once.
    resolvers: OnceCell<Vec<PodId>>,
    before: [Traffic<'c>; 2],
    /// With this policy alone, and with the other policies of the same input.
    after: [Traffic<'c>; 2],
    /// True if a selector that matches no pod counts as a client.
    expects_clients: bool,
    /// Cached results of `is_client`.
    clients: RefCell<Vec<(&'c Peer, bool)>>,
}

impl<'c> Change<'c> {
    fn new(
        policy: &'c NetworkPolicy,
        inventory: &'c Inventory,
        group: &'c Group,
        place: &str,
    ) -> Self {
        let all = inventory.network_policies_in(place);
        let others = || all.iter().filter(|other| other.name != policy.name);
        let pending = inventory.pending_policies_in(place);
        let is_kept = |it: &&NetworkPolicy| pending.iter().all(|other| other.name != it.name);
        Self {
            inventory,
            policy,
            group,
            operators: operators(inventory, group),
            resolvers: OnceCell::new(),
            before: [
                Traffic::new(inventory, others()),
                Traffic::new(inventory, all.iter()),
            ],
            after: [
                Traffic::new(inventory, others().chain([policy])),
                Traffic::new(
                    inventory,
                    others().filter(is_kept).chain(pending).chain([policy]),
                ),
            ],
            expects_clients: false,
            clients: RefCell::default(),
        }
    }

    /// Whether some traffic was allowed before and is blocked after.
    fn is_new(&self, passes: impl Fn(&Traffic<'c>) -> bool) -> bool {
        !self.after.iter().any(&passes) && self.before.iter().any(passes)
    }

    fn sever(&self, members: &[PodId], ties: Ties, severed: &mut Severed) {
        let mut told: Vec<Tie> = Vec::new();
        for pod in members {
            let cut = match ties {
                Ties::Vital => self.vital(*pod, severed),
                Ties::Helpful => self.helpful(*pod),
            };
            if cut.is_empty() {
                continue;
            }
            severed.from.push(*pod);
            for (tie, sentence) in cut {
                if !told.contains(&tie) {
                    told.push(tie);
                    severed.cuts.push(sentence);
                }
            }
        }
    }

    /// Returns the lost connections without which a member cannot serve.
    fn vital(&self, pod: PodId, severed: &mut Severed) -> Vec<(Tie, String)> {
        let name = &self.inventory.pod(pod).name;
        let mut cut = Vec::new();
        let mut ends = Vec::new();
        for other in self.group.members.iter().filter(|other| **other != pod) {
            if let Some(sentence) = self
                .peers_apart(pod, *other)
                .or_else(|| self.peers_apart(*other, pod))
            {
                ends.push(*other);
                cut.push((Tie::Member, sentence));
            }
        }
        if self.is_new(|traffic| self.is_reached(traffic, pod)) {
            let sentence = format!("no client could reach {name} any more");
            cut.push((Tie::Everybody, sentence));
        }
        let led = LED_BY_API_SERVER.contains(&self.group.api_group.as_str());
        if led && self.is_new(|traffic| asks_the_api_server(traffic, pod)) {
            cut.push((Tie::ApiServer, leaderless(name)));
        }
        if !cut.is_empty() {
            let alone = ends.is_empty() || !self.is_reached(&self.after[1], pod);
            severed.to.extend(if alone { vec![pod] } else { ends });
        }
        cut
    }

    /// Returns the lost connections without which a member cannot recover.
    fn helpful(&self, pod: PodId) -> Vec<(Tie, String)> {
        let name = &self.inventory.pod(pod).name;
        let mut cut = Vec::new();
        if self.group.members.len() > 1 && self.is_new(|traffic| self.resolves(traffic, pod)) {
            let sentence = format!("{name} could no longer resolve DNS names");
            cut.push((Tie::Names, sentence));
        }
        let comes_in = self.policy.ingress.is_some();
        for operator in self.operators.iter().filter(|_| comes_in) {
            if let Some(sentence) = self.apart(*operator, pod, &self.inventory.pod(pod).ports) {
                cut.push((Tie::Operator, sentence));
            }
        }
        cut
    }

    /// Describes the first peer port at which one member would no longer reach another.
    fn peers_apart(&self, from: PodId, to: PodId) -> Option<String> {
        let engine = self.group.database.as_ref().map_or("", |it| &it.engine);
        self.apart(from, to, &peer_ports(engine, &self.inventory.pod(to).ports))
    }

    /// Describes the first of these ports at which one pod would no longer reach another.
    fn apart(&self, from: PodId, to: PodId, needed: &[ContainerPort]) -> Option<String> {
        let mut ports = or_unknown(needed).into_iter();
        let port = ports.find(|port| {
            let port = *port;
            self.is_new(|traffic| traffic.passes(from, to, port))
        })?;
        let at = port.map_or_else(String::new, |port| format!(" at port {}", port.number));
        let name = |id| &self.inventory.pod(id).name;
        Some(format!(
            "{} could no longer reach {}{at}",
            name(from),
            name(to)
        ))
    }

    /// Whether any client can reach a member: a pod outside the database, or a client outside the
    /// cluster.
    fn is_reached(&self, traffic: &Traffic<'c>, pod: PodId) -> bool {
        let own = self.group.members.len() + self.operators.len();
        let anybody = || self.inventory.pods().len() > own;
        let Some(rules) = traffic.rules(Side::Ingress, pod) else {
            return anybody();
        };
        let ports = or_unknown(&self.inventory.pod(pod).ports);
        let lets = |(policy, rule): &(&'c NetworkPolicy, &'c Rule)| {
            let client = |peer: &'c Peer| self.is_client(traffic, policy, peer);
            ports.iter().any(|port| rule.fits(*port))
                && (rule.peers.is_empty() && anybody() || rule.peers.iter().any(client))
        };
        rules.iter().any(lets)
    }

    /// Whether a peer is or may be a client. The result is the same for every member, so it is
    /// cached.
    fn is_client(&self, traffic: &Traffic<'c>, policy: &NetworkPolicy, peer: &'c Peer) -> bool {
        let known = |known: &&(&Peer, bool)| std::ptr::eq(known.0, peer);
        let found = self.clients.borrow().iter().find(known).map(|it| it.1);
        found.unwrap_or_else(|| {
            let own = |id: &PodId| self.group.members.contains(id) || self.operators.contains(id);
            let client = is_block(peer)
                || traffic.is_any(policy, peer, |id| !own(&id))
                || self.expects_clients && !traffic.is_any(policy, peer, |_| true);
            self.clients.borrow_mut().push((peer, client));
            client
        })
    }

    /// Whether a member can reach the cluster DNS. If no DNS pods are recognized, any pod in
    /// another namespace may be one.
    fn resolves(&self, traffic: &Traffic<'c>, pod: PodId) -> bool {
        let Some(rules) = traffic.rules(Side::Egress, pod) else {
            return true;
        };
        let look_up = || labelled(self.inventory, RESOLVERS);
        let resolvers = self.resolvers.get_or_init(look_up);
        let ports = if resolvers.is_empty() {
            DNS_OF_ANYBODY
        } else {
            DNS
        };
        let lets = |(policy, rule): &(&NetworkPolicy, &Rule)| {
            let answers = || match resolvers.as_slice() {
                [] => rule.peers.is_empty() || rule.peers.iter().any(is_elsewhere),
                known => {
                    let mut known = known.iter();
                    rule.peers.iter().any(is_block)
                        || known.any(|id| traffic.admits(policy, rule, *id))
                }
            };
            covers(&rule.ports, ("UDP", ports), NAMES_OF_DNS) && answers()
        };
        rules.iter().any(lets)
    }
}

/// Kind of connection that a member loses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Tie {
    Member,
    Everybody,
    ApiServer,
    Names,
    Operator,
}

/// Returns these ports, or one unknown port if there are none.
fn or_unknown(ports: &[ContainerPort]) -> Vec<Option<&ContainerPort>> {
    if ports.is_empty() {
        vec![None]
    } else {
        ports.iter().map(Some).collect()
    }
}

/// Whether a member can reach the API server, which only IP addresses can select, not pod
/// selectors.
fn asks_the_api_server(traffic: &Traffic<'_>, pod: PodId) -> bool {
    let Some(rules) = traffic.rules(Side::Egress, pod) else {
        return true;
    };
    let lets = |rule: &Rule| {
        covers(&rule.ports, ("TCP", API_SERVER), &[])
            && (rule.peers.is_empty() || rule.peers.iter().any(is_block))
    };
    rules.iter().any(|(_, rule)| lets(rule))
}

/// Whether a peer is an `ipBlock`, which may contain any endpoint.
fn is_block(peer: &Peer) -> bool {
    match peer {
        Peer::Pods { .. } => false,
        Peer::Block { .. } => true,
    }
}

/// Whether a peer may be in another namespace than the policy.
fn is_elsewhere(peer: &Peer) -> bool {
    match peer {
        Peer::Pods { namespaces, .. } => namespaces.is_some(),
        Peer::Block { .. } => true,
    }
}

/// Whether `ports` include, for the protocol, one of the numbers or a named port that contains one
/// of the substrings. A name refers to a port of the destination pod, so it never matches an API
/// server.
fn covers(ports: &[Port], (protocol, numbers): (&str, &[u32]), words: &[&str]) -> bool {
    let covers = |port: &Port| match &port.number {
        PortNumber::Any => true,
        PortNumber::Named(name) => words.iter().any(|word| name.contains(word)),
        PortNumber::Between(first, last) => numbers
            .iter()
            .any(|number| (*first..=*last).contains(number)),
    };
    let mut same = ports.iter().filter(|port| port.protocol == protocol);
    ports.is_empty() || same.any(covers)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::inventory::Origin;
    use crate::object::Object;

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
    fn cuts(world: &[Object], policy: &Object, ties: Ties) -> Vec<String> {
        let policy = NetworkPolicy::read(policy).unwrap();
        let inventory = Inventory::from_objects(world, Origin::Recorded);
        severed(&Isolation { policy, ties }, &inventory).cuts
    }

    #[test]
    fn neither_the_database_nor_its_operator_is_a_client_that_is_kept_out() {
        let operator = json!({"app.kubernetes.io/name": "cloudnative-pg"});
        let mut world = vec![member("pg-1"), pod("operator", &operator)];
        let shut = policy("x", &json!({"podSelector": {}}));
        assert!(cuts(&world, &shut, Ties::Vital).is_empty());
        world.push(pod("api", &json!({})));
        let told = ["no client could reach pg-1 any more"];
        assert_eq!(cuts(&world, &shut, Ties::Vital), told);
    }

    #[test]
    fn an_edit_is_held_against_the_policy_of_its_name() {
        let others = json!({"podSelector": {"matchLabels": {"app": "other"}}});
        let world = [
            member("pg-1"),
            pod("api", &json!({})),
            policy("another", &others),
            policy("shut", &json!({"podSelector": {}})),
            policy("x", &json!({"podSelector": {}, "ingress": [{}]})),
        ];
        // It was the only policy that allowed ingress.
        let told = ["no client could reach pg-1 any more"];
        assert_eq!(cuts(&world, &policy("x", &others), Ties::Vital), told);
    }

    #[test]
    fn where_nobody_knows_who_resolves_names_any_other_namespace_may() {
        let world = [member("pg-1"), member("pg-2")];
        let cut = |peer: &Value| {
            let ports = json!([{"port": 53, "protocol": "UDP"}]);
            let spec = json!({"podSelector": {}, "policyTypes": ["Egress"],
                "egress": [{"to": [peer], "ports": ports}]});
            cuts(&world, &policy("x", &spec), Ties::Helpful)
        };
        assert!(cut(&json!({"namespaceSelector": {}})).is_empty());
        assert!(cut(&json!({"ipBlock": {"cidr": "10.0.0.0/8"}})).is_empty());
        let told = ["pg-1 could no longer resolve DNS names"];
        assert_eq!(cut(&json!({"podSelector": {}})), told);
    }

    #[test]
    fn a_protocol_without_a_number_is_all_of_its_ports() {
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
            cuts(&world, &policy("x", &spec), Ties::Vital)
        };
        assert!(cut("TCP").is_empty());
        let apart = "pg-1 could no longer reach pg-2 at port 5432".to_owned();
        assert_eq!(cut("UDP"), [apart, leaderless("pg-1")]);
    }

    #[test]
    fn members_without_addresses_are_in_the_block_of_all_addresses() {
        let from = json!([{"ipBlock": {"cidr": "0.0.0.0/0"}}]);
        let spec = json!({"podSelector": {}, "ingress": [{"from": from}]});
        let world = [member("pg-1"), member("pg-2")];
        assert!(cuts(&world, &policy("x", &spec), Ties::Vital).is_empty());
    }

    #[test]
    fn the_name_of_another_port_leads_neither_to_the_api_server_nor_to_who_resolves_names() {
        let world = [member("pg-1"), member("pg-2")];
        let cut = |protocol: &str, name: &str, ties| {
            let spec = json!({"podSelector": {}, "policyTypes": ["Egress"],
                "egress": [{"ports": [{"protocol": protocol, "port": name}]}]});
            cuts(&world, &policy("x", &spec), ties)
        };
        assert_eq!(cut("TCP", "postgresql", Ties::Vital), [leaderless("pg-1")]);
        assert!(cut("UDP", "dns", Ties::Helpful).is_empty());
        let told = ["pg-1 could no longer resolve DNS names"];
        assert_eq!(cut("UDP", "statsd", Ties::Helpful), told);
    }
}
