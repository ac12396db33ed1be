//! How far the effect of a fault extends beyond the pods that it targets.

use super::{Action, Experiment, Fault, Tool};

/// Pods that a fault affects in addition to its target, ordered by extent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Spillover {
    /// No other pods.
    Nobody,
    /// Every pod on the node, if the target uses the host network.
    SharedNetwork,
    /// Every pod on the node.
    Node,
}

/// Actions that act in the network namespace of a pod.
const NETWORK_ACTIONS: &[Action] = &[
    Action::NetworkPartition,
    Action::NetworkDelay,
    Action::NetworkLoss,
    Action::NetworkDuplicate,
    Action::NetworkCorrupt,
    Action::NetworkBandwidth,
];

/// Tools that partition with NetworkPolicies, which do not apply to the host network.
const NETWORK_POLICY_TOOLS: &[Tool] = &[Tool::Kubernetes, Tool::Litmus];

impl Action {
    /// Whether it acts on the packets of a pod.
    pub(super) fn affects_traffic(self) -> bool {
        NETWORK_ACTIONS.contains(&self)
    }
}

impl Spillover {
    /// Returns the spillover of a fault injected by `tool`.
    #[must_use]
    pub fn of(fault: &Fault, tool: Tool) -> Self {
        let by_policy =
            fault.action == Action::NetworkPartition && NETWORK_POLICY_TOOLS.contains(&tool);
        if fault.action == Action::BlockDelay || fault.intensity.node_disk {
            Self::Node
        } else if NETWORK_ACTIONS.contains(&fault.action) && !by_policy {
            Self::SharedNetwork
        } else {
            Self::Nobody
        }
    }

    /// Whether every pod on the target's node is affected.
    #[must_use]
    pub fn affects_node(self, host_network: bool) -> bool {
        match self {
            Self::Nobody => false,
            Self::SharedNetwork => host_network,
            Self::Node => true,
        }
    }
}

impl Experiment {
    /// Whether a fault consumes memory in a pod, which affects the node if the pod has no limit.
    pub(crate) fn stresses_memory(&self) -> bool {
        let mut faults = self.faults.iter();
        faults.any(|it| it.action == Action::MemoryStress)
    }

    /// Returns the widest spillover among the faults.
    #[must_use]
    pub fn spillover(&self) -> Spillover {
        let faults = self.faults.iter();
        let widest = faults.map(|fault| Spillover::of(fault, self.tool)).max();
        widest.unwrap_or(Spillover::Nobody)
    }
}
