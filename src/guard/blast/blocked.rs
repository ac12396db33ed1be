//! Lists the connections that a NetworkPolicy without a chaos label blocks, each with the rule that
//! would allow it. Only a cut between members that every network plugin would make is certain.

use super::isolation::{Dependency, TrafficChange, changes, or_unknown};
use super::peer_ports::{is_required, peer_ports, tcp_port};
use crate::chaos::NetworkPolicy;
use crate::model::inventory::{
    ContainerPort, GroupId, Inventory, PodId, Quorum, TrafficDirection, Writer,
};

/// Ports through which a service mesh tunnels all others: Istio's ambient mode and Linkerd.
const TUNNEL_PORTS: [u32; 2] = [15008, 4143];

/// A connection of a database that a policy newly blocks.
pub(crate) struct BlockedConnection {
    pub(crate) group: GroupId,
    pub(crate) message: String,
    /// The rule to add, as in "the egress rule {...}".
    pub(crate) rule: String,
    pub(crate) is_certain: bool,
}

/// Returns the first blocked connection of each kind for each database.
pub(crate) fn blocked_connections(
    policy: &NetworkPolicy,
    inventory: &Inventory,
) -> Vec<BlockedConnection> {
    let mut blocked = Vec::new();
    for (change, members) in changes(policy, inventory, true) {
        blocked.extend(change.between_members());
        let mut reported = vec![Dependency::Member];
        for pod in members {
            let serving = change.lost_for_serving(pod, &mut Vec::new());
            for (dependency, message) in serving.into_iter().chain(change.lost_for_recovery(pod)) {
                if !reported.contains(&dependency) {
                    reported.push(dependency);
                    blocked.push(change.to_dependency(pod, dependency, message));
                }
            }
        }
    }
    blocked
}

impl TrafficChange<'_> {
    /// Returns a blocked connection between members for each direction that lacks a rule, a certain
    /// one if possible.
    fn between_members(&self) -> Vec<BlockedConnection> {
        let members = &self.group.members;
        let pairs = members.iter().flat_map(|from| members.iter().map(move |to| (*from, *to)));
        let cut: Vec<(PodId, PodId, String)> = pairs
            .filter(|(from, to)| from != to)
            .filter_map(|(from, to)| Some((from, to, self.blocked_peer_port(from, to)?)))
            .collect();
        let other_api = self.inventory.other_policy_api();
        let in_direction = |direction| {
            let mut lacking = cut.iter().filter(|(from, to, _)| {
                let ports = self.peer_ports_of(*to);
                or_unknown(&ports)
                    .into_iter()
                    .any(|port| !self.after[1].allows(direction, *from, *to, port))
            });
            let certain = lacking
                .clone()
                .find(|(from, to, _)| other_api.is_none() && self.is_certain(*from, *to));
            let (_, to, message) = certain.or_else(|| lacking.next())?;
            Some(BlockedConnection {
                group: self.inventory.pod(*to).group,
                message: match other_api {
                    Some(api) => format!("{message}, unless a policy of {api} allows it"),
                    None => message.clone(),
                },
                rule: self.peer_rule(direction),
                is_certain: certain.is_some(),
            })
        };
        [TrafficDirection::Ingress, TrafficDirection::Egress]
            .into_iter()
            .filter_map(in_direction)
            .collect()
    }

    fn peer_ports_of(&self, pod: PodId) -> Vec<ContainerPort> {
        peer_ports(self.group, &self.inventory.pod(pod).ports)
    }

    /// Whether one member needs a connection to another that no NetworkPolicy allows any more.
    fn is_certain(&self, from: PodId, to: PodId) -> bool {
        let passes = |port: &ContainerPort| {
            self.after.iter().any(|traffic| traffic.passes(from, to, Some(port)))
        };
        let ports = self.peer_ports_of(to);
        let lacks_required = |port| is_required(self.group, port) && !passes(port);
        (ports.iter().any(lacks_required) || !ports.iter().any(passes))
            && !TUNNEL_PORTS.map(tcp_port).iter().any(passes)
            && !self.is_fixed_replica(to)
    }

    /// Whether a member only follows a primary in another workload, so that none connects to it.
    fn is_fixed_replica(&self, pod: PodId) -> bool {
        let Some(database) = &self.group.database else {
            return false;
        };
        let Writer::Known(primaries) = &database.writer else {
            return false;
        };
        let owner = |id: PodId| &self.inventory.pod(id).owner;
        self.group.api_group == "apps"
            && !matches!(database.quorum, Quorum::Majority(_))
            && primaries.iter().all(|id| owner(*id) != owner(pod))
    }

    fn peer_rule(&self, direction: TrafficDirection) -> String {
        let (name, peers) = match direction {
            TrafficDirection::Ingress => ("ingress", "from"),
            TrafficDirection::Egress => ("egress", "to"),
        };
        let ports = self.group.members.iter().flat_map(|pod| self.peer_ports_of(*pod));
        let mut ports: Vec<String> = ports
            .map(|port| match port.protocol.as_str() {
                "TCP" => format!("{{port: {}}}", port.number),
                other => format!("{{port: {}, protocol: {other}}}", port.number),
            })
            .collect();
        ports.sort();
        ports.dedup();
        // A longer list would not fit into an admission warning.
        let ports = match ports.len() {
            1 | 2 => format!(", ports: [{}]", ports.join(", ")),
            _ => String::new(),
        };
        let selector = self.member_selector().unwrap_or_default();
        format!("the {name} rule {{{peers}: [{{podSelector: {{{selector}}}}}]{ports}}}")
    }

    /// Returns `matchLabels` with a label that every member has and that a rollout does not change.
    fn member_selector(&self) -> Option<String> {
        let pods = || self.group.members.iter().map(|id| self.inventory.pod(*id));
        let labels = &pods().next()?.labels;
        let by_name = labels.iter().filter(|(_, value)| self.group.name == *value);
        let usual = ["app.kubernetes.io/name", "app"].into_iter();
        let (key, value) = by_name
            .chain(usual.filter_map(|key| Some((key, labels.get(key)?))))
            .find(|(key, value)| pods().all(|pod| pod.label(key) == *value))?;
        Some(format!("matchLabels: {{{key}: {value:?}}}"))
    }

    fn to_dependency(
        &self,
        pod: PodId,
        dependency: Dependency,
        mut message: String,
    ) -> BlockedConnection {
        let rule = match dependency {
            Dependency::Member | Dependency::Clients => "an ingress rule for its clients",
            Dependency::Operator => "an ingress rule for the operator's pods",
            Dependency::ApiServer => "the egress rule {ports: [{port: 443}, {port: 6443}]}",
            Dependency::Dns => {
                "the egress rule {ports: [{port: 53, protocol: UDP}, {port: 53}]}, with 5353 on OpenShift"
            }
        };
        if dependency == Dependency::ApiServer || self.inventory.other_policy_api().is_some() {
            message.insert_str(0, "depending on the network plugin, ");
        }
        BlockedConnection {
            group: self.inventory.pod(pod).group,
            message,
            rule: rule.to_owned(),
            is_certain: false,
        }
    }
}
