//! One fault, written for each tool that can express it.

use serde_json::{Value, json};

use super::ip_of;

/// What a drill does, with its intensity.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Harm {
    Kill,
    /// CPU load in percent.
    Cpu(u32),
    /// Memory use, in percent or in units of 10 MB.
    Memory(u32),
    /// Delay in milliseconds.
    Delay(u32),
    /// Packet loss in percent.
    Loss(u32),
    Partition,
}

/// A way to write a drill.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Syntax {
    /// Chaos Mesh, with the far end as `target` and this `direction`.
    ChaosMesh(&'static str),
    /// Chaos Mesh, with the far end as `externalTargets`.
    ChaosMeshAddresses,
    Litmus,
    ChaosBlade,
    /// A NetworkPolicy that is not labelled as chaos.
    NetworkPolicy,
}

/// The syntaxes of the chaos tools.
pub(super) const TOOLS: [Syntax; 6] = [
    Syntax::ChaosMesh("to"),
    Syntax::ChaosMesh("from"),
    Syntax::ChaosMesh("both"),
    Syntax::ChaosMeshAddresses,
    Syntax::Litmus,
    Syntax::ChaosBlade,
];

/// A fault on named pods.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Drill {
    pub(super) harm: Harm,
    pub(super) pods: Vec<String>,
    /// Number of the pods that are drawn; `None` for all.
    pub(super) count: Option<usize>,
    /// The pods at the other end of the affected traffic; empty for all traffic.
    pub(super) far_end: Vec<String>,
    pub(super) seconds: u32,
}

impl Drill {
    /// Creates a drill of one minute on all of these pods.
    pub(super) fn new(harm: Harm, pods: &[impl ToString], far_end: &[impl ToString]) -> Self {
        Self {
            harm,
            pods: pods.iter().map(ToString::to_string).collect(),
            count: None,
            far_end: far_end.iter().map(ToString::to_string).collect(),
            seconds: 60,
        }
    }

    /// Returns the chaos object, or `None` if the syntax cannot express the drill.
    pub(super) fn written_as(&self, syntax: Syntax) -> Option<Value> {
        let (version, kind, spec) = match syntax {
            Syntax::ChaosMesh(direction) => self.chaos_mesh(Some(direction)),
            Syntax::ChaosMeshAddresses => self.chaos_mesh(None),
            Syntax::Litmus => ("litmuschaos.io/v1alpha1", "ChaosEngine", self.litmus()?),
            Syntax::ChaosBlade => ("chaosblade.io/v1alpha1", "ChaosBlade", self.chaosblade()?),
            Syntax::NetworkPolicy => ("networking.k8s.io/v1", "NetworkPolicy", self.policy()?),
        };
        let metadata = json!({"name": "drill", "namespace": "shop"});
        Some(json!({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}))
    }

    fn ips(&self) -> Vec<String> {
        self.far_end.iter().map(|pod| ip_of(pod)).collect()
    }

    fn chaos_mesh(&self, direction: Option<&str>) -> (&'static str, &'static str, Value) {
        let (kind, mut spec) = match self.harm {
            Harm::Kill => ("PodChaos", json!({"action": "pod-kill"})),
            Harm::Cpu(load) => {
                ("StressChaos", json!({"stressors": {"cpu": {"workers": 1, "load": load}}}))
            }
            Harm::Delay(millis) => (
                "NetworkChaos",
                json!({"action": "delay", "delay": {"latency": format!("{millis}ms")}}),
            ),
            Harm::Loss(percent) => {
                ("NetworkChaos", json!({"action": "loss", "loss": {"loss": percent.to_string()}}))
            }
            Harm::Memory(size) => (
                "StressChaos",
                json!({"stressors": {"memory": {"workers": 1, "size": format!("{size}%")}}}),
            ),
            Harm::Partition => ("NetworkChaos", json!({"action": "partition"})),
        };
        spec["selector"] = json!({"pods": {"shop": self.pods}});
        spec["mode"] = json!(self.count.map_or("all", |_| "fixed"));
        spec["value"] = json!(self.count.map(|count| count.to_string()));
        spec["duration"] = json!(format!("{}s", self.seconds));
        match direction {
            _ if self.far_end.is_empty() => {}
            Some(direction) => {
                spec["direction"] = json!(direction);
                spec["target"] =
                    json!({"mode": "all", "selector": {"pods": {"shop": self.far_end}}});
            }
            None => spec["externalTargets"] = json!(self.ips()),
        }
        ("chaos-mesh.org/v1alpha1", kind, spec)
    }

    fn litmus(&self) -> Option<Value> {
        let (name, variable, value) = match self.harm {
            _ if self.count.is_some() => return None,
            Harm::Kill => ("pod-delete", "CHAOS_INTERVAL", self.seconds),
            Harm::Cpu(load) => ("pod-cpu-hog", "CPU_LOAD", load),
            Harm::Memory(size) => ("pod-memory-hog", "MEMORY_CONSUMPTION", size * 10),
            Harm::Delay(millis) => ("pod-network-latency", "NETWORK_LATENCY", millis),
            Harm::Loss(percent) => ("pod-network-loss", "NETWORK_PACKET_LOSS_PERCENTAGE", percent),
            Harm::Partition => ("pod-network-loss", "NETWORK_PACKET_LOSS_PERCENTAGE", 100),
        };
        let env = [
            (variable, value.to_string()),
            ("TARGET_PODS", self.pods.join(",")),
            ("PODS_AFFECTED_PERC", "100".to_owned()),
            ("SEQUENCE", "parallel".to_owned()),
            ("TOTAL_CHAOS_DURATION", self.seconds.to_string()),
            ("DESTINATION_IPS", self.ips().join(",")),
        ];
        let env = env.map(|(name, value)| json!({"name": name, "value": value}));
        Some(json!({"engineState": "active", "terminationGracePeriodSeconds": 30,
            "appinfo": {"appns": "shop", "applabel": "env=prod", "appkind": "statefulset"},
            "experiments": [{"name": name, "spec": {"components": {"env": env}}}]}))
    }

    fn chaosblade(&self) -> Option<Value> {
        let (target, action, intensity) = match self.harm {
            Harm::Kill => ("pod", "delete", None),
            Harm::Cpu(load) => ("cpu", "fullload", Some(("cpu-percent", load))),
            Harm::Memory(size) => ("mem", "load", Some(("mem-percent", size))),
            Harm::Delay(millis) => ("network", "delay", Some(("time", millis))),
            Harm::Loss(percent) => ("network", "loss", Some(("percent", percent))),
            Harm::Partition if self.far_end.is_empty() => return None,
            Harm::Partition => ("network", "drop", None),
        };
        let mut matchers = vec![
            ("namespace", "shop".to_owned()),
            ("names", self.pods.join(",")),
            ("timeout", self.seconds.to_string()),
            ("destination-ip", self.ips().join(",")),
        ];
        matchers.extend(intensity.map(|(name, value)| (name, value.to_string())));
        matchers.extend(self.count.map(|count| ("evict-count", count.to_string())));
        let matchers = matchers.iter().filter(|(_, value)| !value.is_empty());
        let matchers = matchers.map(|(name, value)| json!({"name": name, "value": [value]}));
        Some(json!({"experiments": [{"scope": "pod", "target": target, "action": action,
            "matchers": matchers.collect::<Vec<_>>()}]}))
    }

    fn policy(&self) -> Option<Value> {
        if self.harm != Harm::Partition || self.count.is_some() {
            return None;
        }
        let named = |operator: &str, pods: &[String]| json!({"matchExpressions": [{"key": "name", "operator": operator, "values": pods}]});
        let mut spec = json!({"podSelector": named("In", &self.pods), "policyTypes": ["Ingress"]});
        if !self.far_end.is_empty() {
            spec["ingress"] = json!([{"from": [{"podSelector": named("NotIn", &self.far_end)}]}]);
        }
        Some(spec)
    }
}
