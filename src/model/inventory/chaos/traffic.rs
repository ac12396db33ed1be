//! Evaluates which traffic NetworkPolicies allow between pods.

use crate::base::object::namespace_or_default;
use crate::base::selector::LabelSelector;
use crate::chaos::{
    Listing, Namespaces, NetworkPolicy, Peer, PodQuery, Port, PortNumber, Rule, Selection,
};
use crate::model::inventory::objects::service::IpBlock;
use crate::model::inventory::{ContainerPort, Inventory, Namespace, Pod, PodId, SelectionTime};

/// API groups whose policies can allow traffic that NetworkPolicies block.
const OTHER_POLICY_APIS: [&str; 4] =
    ["cilium.io", "crd.projectcalico.org", "projectcalico.org", "policy.networking.k8s.io"];

/// Returns the API group of a kind of network policy other than Kubernetes' NetworkPolicy.
pub(in crate::model::inventory) fn other_policy_api(
    group: &str,
    kind: &str,
) -> Option<&'static str> {
    OTHER_POLICY_APIS.into_iter().find(|api| *api == group && kind.ends_with("NetworkPolicy"))
}

impl Inventory {
    /// Returns the API group of other network policies, if the cluster has or may have any. Their
    /// content does not matter: Helm applies those of a release after its NetworkPolicies.
    pub(crate) fn other_policy_api(&self) -> Option<&'static str> {
        let mut unlistable = self.list_errors().keys();
        self.resources
            .other_policy_api
            .or_else(|| unlistable.find_map(|(group, kind)| other_policy_api(group, kind)))
    }
}

/// Traffic direction, as seen from the pod that a policy selects.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TrafficDirection {
    /// Incoming traffic.
    Ingress,
    /// Outgoing traffic.
    Egress,
}

/// The combined NetworkPolicies of one namespace. Traffic passes if any of them allows it.
#[derive(Debug, Clone)]
pub(crate) struct Traffic<'i> {
    inventory: &'i Inventory,
    policies: Vec<&'i NetworkPolicy>,
}

impl<'i> Traffic<'i> {
    /// Combines policies, which must be in one namespace.
    pub(crate) fn new(
        inventory: &'i Inventory,
        policies: impl Iterator<Item = &'i NetworkPolicy>,
    ) -> Self {
        Self { inventory, policies: policies.collect() }
    }

    /// Returns the rules for a pod and direction, each with its policy. Returns `None` if no policy
    /// applies, so that all traffic is allowed. Policies do not apply to pods with `hostNetwork`.
    #[must_use]
    pub(crate) fn rules(
        &self,
        direction: TrafficDirection,
        pod: PodId,
    ) -> Option<Vec<(&'i NetworkPolicy, &'i Rule)>> {
        let pod = self.inventory.pod(pod);
        let selecting = self.policies.iter().filter(|policy| {
            !pod.host_network
                && pod.namespace == namespace_or_default(&policy.namespace)
                && policy.pods.matches(&pod.labels)
        });
        let mut found = None;
        for policy in selecting {
            if let Some(rules) = rules_for(policy, direction) {
                let own = found.get_or_insert_with(Vec::new);
                own.extend(rules.iter().map(|rule| (*policy, rule)));
            }
        }
        found
    }

    /// Whether `from` may connect to this port of `to`, or to any port if it is unknown.
    #[must_use]
    pub(crate) fn passes(&self, from: PodId, to: PodId, port: Option<&ContainerPort>) -> bool {
        self.allows(TrafficDirection::Egress, from, to, port)
            && self.allows(TrafficDirection::Ingress, from, to, port)
    }

    /// Whether the rules of one direction allow `from` to connect to `to`.
    pub(crate) fn allows(
        &self,
        direction: TrafficDirection,
        from: PodId,
        to: PodId,
        port: Option<&ContainerPort>,
    ) -> bool {
        let (own, other) = match direction {
            TrafficDirection::Egress => (from, to),
            TrafficDirection::Ingress => (to, from),
        };
        self.rules(direction, own).is_none_or(|rules| {
            rules
                .iter()
                .any(|(policy, rule)| rule.matches_port(port) && self.admits(policy, rule, other))
        })
    }

    /// Whether a rule allows another pod on some port.
    #[must_use]
    pub(crate) fn admits(&self, policy: &NetworkPolicy, rule: &Rule, other: PodId) -> bool {
        let pod = self.inventory.pod(other);
        let admits = |peer: &Peer| match peer {
            Peer::Pods { namespaces, pods } => {
                self.namespace_matches(policy, namespaces.as_ref(), &pod.namespace)
                    && pods.matches(&pod.labels)
            }
            Peer::Block { within, except } => is_within(pod, within, except),
        };
        rule.peers.is_empty() || rule.peers.iter().any(admits)
    }

    /// Whether a namespace matches the selector. Without a selector, only the policy's own
    /// namespace does.
    fn namespace_matches(
        &self,
        policy: &NetworkPolicy,
        namespaces: Option<&LabelSelector>,
        name: &str,
    ) -> bool {
        namespaces.map_or(name == namespace_or_default(&policy.namespace), |labels| {
            let is_match = |it: &Namespace| labels.matches(&it.labels);
            labels.is_empty() || self.inventory.namespace_may_match(name, is_match)
        })
    }

    /// Whether a peer selects any pod that satisfies the predicate. IP blocks select none.
    #[must_use]
    pub(crate) fn selects_any(
        &self,
        policy: &NetworkPolicy,
        peer: &Peer,
        predicate: impl Fn(PodId) -> bool,
    ) -> bool {
        let Peer::Pods { namespaces, pods } = peer else {
            return false;
        };
        if pods.is_empty() {
            let names = self.inventory.namespaces().map(|it| it.0);
            let mut selected =
                names.filter(|name| self.namespace_matches(policy, namespaces.as_ref(), name));
            // Most pods satisfy the predicate, so the search ends early.
            return selected.any(|name| self.inventory.span(name).map(PodId).any(&predicate));
        }
        let namespaces = match namespaces {
            None => Namespaces::Named(vec![namespace_or_default(&policy.namespace).to_owned()]),
            Some(labels) if labels.is_empty() => Namespaces::All,
            Some(labels) => Namespaces::Labelled(labels.clone()),
        };
        let query = PodQuery { namespaces, labels: pods.clone(), ..PodQuery::default() };
        let selection = Selection { queries: vec![query], list: Listing::WithRepeats };
        let found = self.inventory.select(&selection, SelectionTime::Now).pods;
        found.into_iter().any(predicate)
    }
}

impl Rule {
    /// Whether the rule applies to this container port. An unknown port always matches.
    #[must_use]
    pub(crate) fn matches_port(&self, port: Option<&ContainerPort>) -> bool {
        let Some(port) = port else {
            return true;
        };
        let is = |listed: &Port| {
            listed.protocol == port.protocol
                && match &listed.number {
                    PortNumber::Any => true,
                    PortNumber::Between(first, last) => (*first..=*last).contains(&port.number),
                    PortNumber::Named(name) => *name == port.name,
                }
        };
        self.ports.is_empty() || self.ports.iter().any(is)
    }
}

fn rules_for(policy: &NetworkPolicy, direction: TrafficDirection) -> Option<&Vec<Rule>> {
    match direction {
        TrafficDirection::Ingress => policy.ingress.as_ref(),
        TrafficDirection::Egress => policy.egress.as_ref(),
    }
}

/// Whether a pod's IP is in a block. An unknown IP counts as a match.
fn is_within(pod: &Pod, within: &str, except: &[String]) -> bool {
    let Ok(address) = pod.ip.parse() else {
        return true;
    };
    let holds = |text: &String| IpBlock::read(text).is_some_and(|block| block.contains(address));
    IpBlock::read(within).is_some_and(|block| block.contains(address)) && !except.iter().any(holds)
}
