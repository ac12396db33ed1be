//! Evidence that a fault is in effect, for faults that do not change their target pods.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};

use serde_json::Value;

use super::observed::ToolState;
use crate::api::experiment::status::PinnedPod;
use crate::base::object::Object;
use crate::model::inventory::START_FAILURES;

/// Maximum number of ports of one pod to connect to.
const MAX_PORTS: usize = 8;

/// Result of looking for the effect of a fault.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Confirmation {
    /// The effect was observed, with this evidence.
    Confirmed(String),
    /// The fault is still starting, for this reason.
    Pending(String),
    /// The fault should be in effect and is not. The message names the likely cause.
    Refuted(String),
    /// firebreak cannot observe the effect, for this reason.
    Unobservable(String),
}

/// A fault that blocks connections to its targets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Partition {
    /// A NetworkPolicy that blocks all incoming connections, including firebreak's.
    Ingress,
    /// A NetworkPolicy that blocks only outgoing connections.
    Egress,
    /// A tool's partition, which may not apply to firebreak.
    Tool,
}

impl Partition {
    /// Returns the partition that a chaos object's manifest describes, if any.
    pub(crate) fn of(manifest: &Value) -> Option<Self> {
        let spec = &manifest["spec"];
        let mut types = spec["policyTypes"].as_array().into_iter().flatten();
        match manifest["kind"].as_str()? {
            "NetworkPolicy" if types.any(|it| it == "Ingress") => Some(Self::Ingress),
            "NetworkPolicy" => Some(Self::Egress),
            "NetworkChaos" if spec["action"] == "partition" => Some(Self::Tool),
            _ => None,
        }
    }

    /// Compares the `endpoints` that accepted connections before the fault, by pod name, with the
    /// names of the pods that are still `reachable`.
    pub(crate) fn confirm(
        self,
        targets: &[PinnedPod],
        endpoints: &BTreeMap<String, String>,
        reachable: &[&str],
    ) -> Confirmation {
        let describe = |name: &str| match endpoints.get(name) {
            Some(address) => format!("{name} ({address})"),
            None => name.to_owned(),
        };
        let list = |names: &[&str]| {
            let names: Vec<String> = names.iter().map(|it| describe(it)).collect();
            names.join(", ")
        };
        let names = targets.iter().map(|it| it.name.as_str());
        let (tested, untested): (Vec<&str>, Vec<&str>) =
            names.partition(|it| endpoints.contains_key(*it));
        match self {
            Self::Egress => Confirmation::Unobservable(
                "firebreak cannot test the outgoing connections of a pod".to_owned(),
            ),
            Self::Ingress if !reachable.is_empty() => Confirmation::Refuted(format!(
                "{} still accepted connections; the cluster does not seem to enforce NetworkPolicies, or another NetworkPolicy allows the traffic",
                list(reachable)
            )),
            Self::Tool if !reachable.is_empty() => Confirmation::Unobservable(format!(
                "{} still accepted connections from firebreak, which the partition may not cover",
                list(reachable)
            )),
            Self::Ingress | Self::Tool if !untested.is_empty() || tested.is_empty() => {
                Confirmation::Unobservable(format!(
                    "firebreak could not connect to a declared TCP port of {} before the fault",
                    list(&untested)
                ))
            }
            Self::Ingress | Self::Tool => Confirmation::Confirmed(format!(
                "new connections to {} worked before and now fail; established connections may survive",
                list(&tested)
            )),
        }
    }
}

fn items<'o>(object: &'o Object, path: &[&str]) -> impl Iterator<Item = &'o Value> + use<'o> {
    let list = object.at(path).and_then(Value::as_array);
    list.into_iter().flatten()
}

/// Returns the addresses of the TCP ports that a pod declares.
pub(crate) fn tcp_addresses(pod: &Object) -> Vec<SocketAddr> {
    let ip = pod.at(&["status", "podIP"]).and_then(Value::as_str);
    let Some(ip) = ip.and_then(|it| it.parse::<IpAddr>().ok()) else {
        return Vec::new();
    };
    let ports = items(pod, &["spec", "containers"]).filter_map(|it| it["ports"].as_array());
    let ports = ports.flatten();
    let tcp = ports.filter(|it| it["protocol"].as_str().is_none_or(|it| it == "TCP"));
    let numbers = tcp.filter_map(|it| u16::try_from(it["containerPort"].as_u64()?).ok());
    let addresses = numbers.map(|port| SocketAddr::new(ip, port));
    addresses.take(MAX_PORTS).collect()
}

/// Checks that a container of the stress Job's `pods` has started on the node of every target.
pub(crate) fn confirm_stress(targets: &[PinnedPod], pods: &[Object]) -> Confirmation {
    let mut nodes: Vec<&str> = targets.iter().map(|it| it.node.as_str()).collect();
    nodes.sort_unstable();
    nodes.dedup();
    for node in &nodes {
        let mut pods = pods.iter();
        let Some(pod) = pods.find(|it| it.value()["spec"]["nodeName"] == *node) else {
            return Confirmation::Pending(format!("no stress pod is scheduled to {node}"));
        };
        let mut containers = items(pod, &["status", "containerStatuses"]);
        let container = containers.find(|it| it["name"] == "stress");
        let state = container.map_or(&Value::Null, |it| &it["state"]);
        if state["running"].is_object() || state["terminated"]["exitCode"] == 0 {
            continue;
        }
        let problem = state.get("waiting").unwrap_or(&state["terminated"]);
        let reason = problem["reason"].as_str().unwrap_or("Pending");
        let detail = problem["message"].as_str();
        let detail = detail.map_or_else(String::new, |it| format!(": {it}"));
        let message = format!("the stress container is not running on {node}: {reason}{detail}");
        return if START_FAILURES.contains(&reason) {
            Confirmation::Refuted(message)
        } else {
            Confirmation::Pending(message)
        };
    }
    Confirmation::Confirmed(format!("the stress container ran on {}", nodes.join(", ")))
}

/// Confirms the fault of a Job by its readiness probe, with which it declares its evidence.
pub(crate) fn confirm_job(job: &Value, state: &ToolState) -> Confirmation {
    let mut containers =
        job["spec"]["template"]["spec"]["containers"].as_array().into_iter().flatten();
    let declares_evidence = containers.any(|container| container["readinessProbe"].is_object());
    if *state == ToolState::Beginning {
        Confirmation::Pending("the pod of the Job is not ready".to_owned())
    } else if !declares_evidence {
        Confirmation::Unobservable(
            "the Job ran, but it has no readinessProbe, and no probe saw an effect".to_owned(),
        )
    } else if *state == ToolState::InEffect {
        Confirmation::Confirmed("the readinessProbe of the Job passed".to_owned())
    } else {
        Confirmation::Unobservable(
            "the Job ended before its readinessProbe was seen to pass".to_owned(),
        )
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn targets() -> Vec<PinnedPod> {
        let target = |index: u32| PinnedPod {
            namespace: "db".to_owned(),
            name: format!("pg-{index}"),
            uid: format!("uid-{index}"),
            primary: false,
            node: format!("node-{index}"),
        };
        vec![target(1), target(2)]
    }

    fn pod(spec: &Value, status: &Value) -> Object {
        let value = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "p", "namespace": "db"}, "spec": spec, "status": status});
        Object::new(value).unwrap()
    }

    #[test]
    fn partition_is_confirmed_only_if_every_target_was_reachable_and_no_longer_is() {
        let confirm = |partition: Partition, before: &[&str], now: &[&str]| {
            let endpoint = |name: &&str| ((*name).to_owned(), "[::1]:5432".to_owned());
            let found = partition.confirm(&targets(), &before.iter().map(endpoint).collect(), now);
            format!("{found:?}")
        };
        let both = ["pg-1", "pg-2"];
        for (partition, before, now, expected) in [
            (Partition::Ingress, &both[..], &both[..0], "Confirmed"),
            (Partition::Ingress, &both, &both[1..], "Refuted(\"pg-2 ([::1]:5432) still"),
            (Partition::Ingress, &both[..1], &both[..1], "Refuted"),
            (Partition::Ingress, &both[..1], &[], "Unobservable"),
            (Partition::Ingress, &[], &[], "Unobservable"),
            (Partition::Egress, &both, &both, "Unobservable"),
            (Partition::Tool, &both, &[], "Confirmed"),
            (Partition::Tool, &both, &both, "Unobservable"),
        ] {
            let found = confirm(partition, before, now);
            assert!(found.starts_with(expected), "{partition:?}: {found}");
        }
    }

    #[test]
    fn partition_is_read_from_the_manifest() {
        let of = |kind: &str, spec: Value| Partition::of(&json!({"kind": kind, "spec": spec}));
        let found = [
            of("NetworkPolicy", json!({"policyTypes": ["Egress", "Ingress"]})),
            of("NetworkPolicy", json!({"policyTypes": ["Egress"]})),
            of("NetworkChaos", json!({"action": "partition"})),
            of("NetworkChaos", json!({"action": "delay"})),
        ];
        let partitions = [Partition::Ingress, Partition::Egress, Partition::Tool];
        assert_eq!(found[..3], partitions.map(Some));
        assert_eq!(found[3], None);
    }

    #[test]
    fn only_declared_tcp_ports_are_addresses() {
        let spec = json!({"containers": [{"name": "none"}, {"ports": [
            {"containerPort": 53, "protocol": "UDP"}, {"containerPort": 5432}]}]});
        let found = tcp_addresses(&pod(&spec, &json!({"podIP": "::1"})));
        assert_eq!(found, ["[::1]:5432".parse().unwrap()]);
        assert_eq!(tcp_addresses(&pod(&spec, &json!({}))), []);
    }

    #[test]
    fn stress_is_confirmed_by_a_started_container_on_every_node() {
        let stress_pod = |node: &str, state: &Value| {
            let status = json!({"containerStatuses": [{"name": "stress", "state": state}]});
            pod(&json!({"nodeName": node}), &status)
        };
        let running = json!({"running": {}});
        let pull = json!({"waiting": {"reason": "ErrImagePull", "message": "not found"}});
        for (node, state, expected) in [
            ("node-2", &running, "Confirmed(\"the stress container ran on node-1, node-2"),
            ("node-3", &running, "Pending(\"no stress pod is scheduled to node-2"),
            (
                "node-2",
                &pull,
                "Refuted(\"the stress container is not running on node-2: ErrImagePull: not found",
            ),
            ("node-2", &json!({"waiting": {"reason": "ContainerCreating"}}), "Pending"),
            (
                "node-2",
                &json!({"terminated": {"reason": "StartError", "exitCode": 128}}),
                "Pending",
            ),
        ] {
            let pods = [stress_pod("node-1", &running), stress_pod(node, state)];
            let found = format!("{:?}", confirm_stress(&targets(), &pods));
            assert!(found.starts_with(expected), "{found}");
        }
    }
}
