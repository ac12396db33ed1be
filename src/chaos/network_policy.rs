//! Parses a NetworkPolicy: the pods that it selects and the traffic that it allows.

use std::net::IpAddr;

use super::Unreadable;
use crate::base::object::{Field, Object};
use crate::base::selector::LabelSelector;

/// A NetworkPolicy. In each direction that a policy governs, the pods it selects may communicate
/// only with peers that one of the policies selecting them allows.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct NetworkPolicy {
    /// Namespace of the policy and of the pods it selects.
    pub(crate) namespace: String,
    /// Name.
    pub(crate) name: String,
    /// The pods it selects.
    pub(crate) pods: LabelSelector,
    /// Ingress rules; `None` if the policy does not govern ingress.
    pub(crate) ingress: Option<Vec<Rule>>,
    /// Egress rules; `None` if the policy does not govern egress.
    pub(crate) egress: Option<Vec<Rule>>,
}

/// Allows traffic with these peers on these ports. An empty list allows all.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Rule {
    /// Peers at the other end.
    pub(crate) peers: Vec<Peer>,
    /// Ports of the destination pod.
    pub(crate) ports: Vec<Port>,
}

/// The other end of a connection.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Peer {
    /// Pods in the matching namespaces, or in the policy's own if there is no namespace selector.
    Pods {
        /// The `namespaceSelector`.
        namespaces: Option<LabelSelector>,
        /// The `podSelector`.
        pods: LabelSelector,
    },
    /// An `ipBlock`.
    Block {
        /// The CIDR.
        within: String,
        /// CIDRs that are excluded from it.
        except: Vec<String>,
    },
}

/// A port or a range of ports.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Port {
    /// `TCP`, `UDP` or `SCTP`.
    pub(crate) protocol: String,
    /// Ports of that protocol.
    pub(crate) number: PortNumber,
}

/// The ports that a rule matches.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum PortNumber {
    /// All ports.
    Any,
    /// An inclusive range.
    Between(u32, u32),
    /// A named container port.
    Named(String),
}

impl PortNumber {
    /// Whether it is known to include a number. A named port is not.
    pub(crate) fn includes(&self, number: u32) -> bool {
        match self {
            Self::Any => true,
            Self::Between(first, last) => (*first..=*last).contains(&number),
            Self::Named(_) => false,
        }
    }
}

const EXPECTED_POLICY_TYPE: &str = "one of Ingress, Egress";
const PROTOCOLS: &[&str] = &["TCP", "UDP", "SCTP"];
const EXPECTED_PORT: &str = "a port number from 1 to 65535, or a port name";

impl NetworkPolicy {
    /// Reads a NetworkPolicy.
    ///
    /// # Errors
    /// Fails if a field has the wrong type or a value that is invalid in a NetworkPolicy.
    pub(crate) fn read(object: &Object) -> Result<Self, Unreadable> {
        let spec = object.spec();
        let ingress = spec.get("ingress");
        let egress = spec.get("egress");
        let rules = (rules(&ingress, "from")?, rules(&egress, "to")?);
        let types = types(&spec.get("policyTypes"))?;
        // Without `policyTypes`, ingress is always governed, and egress only if it has rules.
        let governs = |direction: &str, default: bool| match types.as_slice() {
            [] => default,
            types => types.iter().any(|each| each == direction),
        };
        Ok(Self {
            namespace: object.reference().namespace.clone(),
            name: object.reference().name.clone(),
            pods: LabelSelector::read(&spec.get("podSelector"))?,
            egress: governs("Egress", !rules.1.is_empty()).then_some(rules.1),
            ingress: governs("Ingress", true).then_some(rules.0),
        })
    }

    /// Whether it blocks anything for the pods it selects.
    #[must_use]
    pub(crate) fn isolates(&self) -> bool {
        let blocks = |rules: &Vec<Rule>| !rules.iter().any(Rule::allows_all);
        [&self.ingress, &self.egress].into_iter().flatten().any(blocks)
    }
}

impl Rule {
    /// Whether the rule allows all traffic.
    fn allows_all(&self) -> bool {
        self.peers.is_empty() && self.ports.is_empty()
    }
}

fn types(field: &Field<'_>) -> Result<Vec<String>, Unreadable> {
    let types = field.strings()?.unwrap_or_default();
    let is_valid = |each: &String| ["Ingress", "Egress"].contains(&each.as_str());
    if types.iter().all(is_valid) { Ok(types) } else { Err(field.unreadable(EXPECTED_POLICY_TYPE)) }
}

/// Reads the rules of one direction. A null rule is skipped and allows nothing.
fn rules(field: &Field<'_>, peers: &str) -> Result<Vec<Rule>, Unreadable> {
    let rules = field.items()?;
    let rule = |rule: &Field<'_>| {
        Ok(Rule {
            peers: read_list(&rule.get(peers), peer)?,
            ports: read_list(&rule.get("ports"), port)?,
        })
    };
    rules.iter().filter(|it| it.is_set()).map(rule).collect()
}

fn read_list<T>(
    field: &Field<'_>,
    read: fn(&Field<'_>) -> Result<T, Unreadable>,
) -> Result<Vec<T>, Unreadable> {
    field.items()?.iter().map(read).collect()
}

fn peer(field: &Field<'_>) -> Result<Peer, Unreadable> {
    const EXPECTED: &str = "a podSelector, a namespaceSelector or both, or an ipBlock alone";
    let pods = field.get("podSelector");
    let namespaces = field.get("namespaceSelector");
    let block = field.get("ipBlock");
    let selects = pods.is_set() || namespaces.is_set();
    if selects == block.is_set() {
        return Err(field.unreadable(EXPECTED));
    }
    if block.is_set() {
        return self::block(&block);
    }
    let named = namespaces.is_set();
    Ok(Peer::Pods {
        namespaces: named.then(|| LabelSelector::read(&namespaces)).transpose()?,
        pods: LabelSelector::read(&pods)?,
    })
}

fn block(field: &Field<'_>) -> Result<Peer, Unreadable> {
    let within = cidr(&field.get("cidr"))?;
    let except = read_list(&field.get("except"), cidr)?;
    Ok(Peer::Block { within, except })
}

fn cidr(field: &Field<'_>) -> Result<String, Unreadable> {
    let text = field.required_string()?;
    let read = |(address, prefix): (&str, &str)| {
        let max_prefix = match address.parse().ok()? {
            IpAddr::V4(_) => 32,
            IpAddr::V6(_) => 128,
        };
        prefix.parse().ok().filter(|prefix: &u32| *prefix <= max_prefix)
    };
    text.split_once('/')
        .and_then(read)
        .ok_or_else(|| field.unreadable("a CIDR such as 10.0.0.0/8"))?;
    Ok(text.to_owned())
}

fn port(field: &Field<'_>) -> Result<Port, Unreadable> {
    let protocol = field.get("protocol");
    let name = protocol.string()?.unwrap_or("TCP");
    if !PROTOCOLS.contains(&name) {
        return Err(protocol.unreadable("one of TCP, UDP, SCTP"));
    }
    Ok(Port {
        protocol: name.to_owned(),
        number: port_number(&field.get("port"), &field.get("endPort"))?,
    })
}

fn port_number(field: &Field<'_>, end: &Field<'_>) -> Result<PortNumber, Unreadable> {
    let Some(value) = field.value() else {
        return if end.is_set() {
            Err(end.unreadable("port to be set as well"))
        } else {
            Ok(PortNumber::Any)
        };
    };
    if let Some(name) = value.as_str() {
        return if name.is_empty() || end.is_set() {
            Err(field.unreadable(EXPECTED_PORT))
        } else {
            Ok(PortNumber::Named(name.to_owned()))
        };
    }
    let first = number(field)?;
    let last = if end.is_set() { number(end)? } else { first };
    if last < first {
        return Err(end.unreadable(format!("a port number of at least {first}")));
    }
    Ok(PortNumber::Between(first, last))
}

fn number(field: &Field<'_>) -> Result<u32, Unreadable> {
    let number = field.integer()?.and_then(|number| u16::try_from(number).ok());
    match number {
        Some(number) if number > 0 => Ok(number.into()),
        Some(_) | None => Err(field.unreadable(EXPECTED_PORT)),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn read(spec: &Value) -> Result<NetworkPolicy, Unreadable> {
        let metadata = json!({"name": "x", "namespace": "db"});
        let value = json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": metadata, "spec": spec});
        NetworkPolicy::read(&Object::new(value).unwrap())
    }

    #[test]
    fn directions_follow_policy_types_or_else_rules() {
        let governed = |spec: Value| {
            let policy = read(&spec).unwrap();
            (policy.ingress.is_some(), policy.egress.is_some())
        };
        assert_eq!(governed(json!({})), (true, false));
        assert_eq!(governed(json!({"egress": []})), (true, false));
        assert_eq!(governed(json!({"egress": [{}]})), (true, true));
        assert_eq!(governed(json!({"policyTypes": []})), (true, false));
        assert_eq!(governed(json!({"policyTypes": ["Egress"]})), (false, true));
        let ignored = json!({"policyTypes": ["Ingress"], "egress": [{"ports": [{"port": 53}]}]});
        assert_eq!(governed(ignored), (true, false));
    }

    #[test]
    fn empty_rule_allows_all_traffic_in_its_direction() {
        let isolates = |spec: Value| read(&spec).unwrap().isolates();
        assert!(isolates(json!({})));
        assert!(isolates(json!({"ingress": [null]})));
        assert!(!isolates(json!({"ingress": [{}]})));
        assert!(!isolates(json!({"ingress": [{"from": [], "ports": null}]})));
        assert!(isolates(json!({"ingress": [{"ports": [{"port": 1}]}]})));
        assert!(isolates(json!({"ingress": [{}], "egress": [{"to": [{"podSelector": {}}]}]})));
    }

    #[test]
    fn invalid_policy_is_unreadable() {
        let ingress = |rule: Value| json!({"ingress": [rule]});
        let cases = [
            (json!({"policyTypes": ["Ingres"]}), "spec.policyTypes"),
            (ingress(json!({"from": [{}]})), "spec.ingress[0].from[0]"),
            (
                ingress(json!({"from": [{"podSelector": {}, "ipBlock": {"cidr": "::/0"}}]})),
                "spec.ingress[0].from[0]",
            ),
            (
                ingress(json!({"from": [{"ipBlock": {"cidr": "10.0.0.0/33"}}]})),
                "spec.ingress[0].from[0].ipBlock.cidr",
            ),
            (ingress(json!({"ports": [{"port": 0}]})), "spec.ingress[0].ports[0].port"),
            (ingress(json!({"ports": [{"port": ""}]})), "spec.ingress[0].ports[0].port"),
            (
                ingress(json!({"ports": [{"port": "postgres", "endPort": 9}]})),
                "spec.ingress[0].ports[0].port",
            ),
            (
                ingress(json!({"ports": [{"port": 9, "endPort": 8}]})),
                "spec.ingress[0].ports[0].endPort",
            ),
            (
                ingress(json!({"ports": [{"protocol": "ICMP"}]})),
                "spec.ingress[0].ports[0].protocol",
            ),
        ];
        for (spec, field) in cases {
            assert_eq!(read(&spec).unwrap_err().field, field, "{spec}");
        }
    }

    #[test]
    fn cidr_prefix_is_bounded_by_address_length() {
        let is_read = |block: &str| cidr(&Field::at("cidr", &json!(block))).is_ok();
        assert_eq!(["10.0.0.1/32", "10.0.0.1/33"].map(is_read), [true, false]);
        assert_eq!(["fd00::1/128", "fd00::1/129"].map(is_read), [true, false]);
    }
}
