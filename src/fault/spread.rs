//! How far the effect of a fault extends beyond the pods that it targets.

use super::{Action, Experiment, Fault, Tool};

/// Pods that a fault affects in addition to its target, ordered by extent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Spread {
    /// No other pods.
    Nobody,
    /// Every pod on the node, if the target uses the host network.
    SharedNetwork,
    /// Every pod on the node.
    Node,
}

/// Actions that act in the network namespace of a pod.
const NETWORK: &[Action] = &[
    Action::NetworkPartition,
    Action::NetworkDelay,
    Action::NetworkLoss,
    Action::NetworkDuplicate,
    Action::NetworkCorrupt,
    Action::NetworkBandwidth,
];

/// Tools that partition with NetworkPolicies, which do not apply to the host network.
const BY_POLICY: &[Tool] = &[Tool::Kubernetes, Tool::Litmus];

impl Spread {
    /// Returns the spillover of a fault injected by `tool`.
    #[must_use]
    pub fn of(fault: &Fault, tool: Tool) -> Self {
        let by_policy = fault.action == Action::NetworkPartition && BY_POLICY.contains(&tool);
        if fault.action == Action::BlockDelay || fault.intensity.node_disk {
            Self::Node
        } else if NETWORK.contains(&fault.action) && !by_policy {
            Self::SharedNetwork
        } else {
            Self::Nobody
        }
    }

    /// Whether every pod on the target's node is affected.
    #[must_use]
    pub fn covers(self, host_network: bool) -> bool {
        match self {
            Self::Nobody => false,
            Self::SharedNetwork => host_network,
            Self::Node => true,
        }
    }
}

impl Experiment {
    /// Returns the widest spillover among the faults.
    #[must_use]
    pub fn spread(&self) -> Spread {
        let faults = self.faults.iter();
        let spread = faults.map(|fault| Spread::of(fault, self.tool)).max();
        spread.unwrap_or(Spread::Nobody)
    }
}
