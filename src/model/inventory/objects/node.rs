//! Node data that verdicts need.

use std::net::IpAddr;

use serde_json::Value;

use super::lenient::{list, string_map, text};
use super::service::IpBlock;
use crate::base::object::Object;
use crate::model::inventory::PodId;
use crate::model::inventory::cache::intern::{Interner, Labels, SharedStr};

/// A node.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Node {
    /// Name. Empty for the placeholder that represents all nodes when pods are assumed and no node
    /// is known.
    pub name: SharedStr,
    /// Labels.
    pub(crate) labels: Labels,
    /// Value of `topology.kubernetes.io/zone`, or empty.
    pub(crate) zone: SharedStr,
    /// `spec.providerID` in lower case: the provider's name for the machine.
    pub(crate) machine: SharedStr,
    /// `status.allocatable.cpu`, as a quantity, or empty.
    pub(crate) allocatable_cpu: SharedStr,
    /// `status.allocatable.memory`, as a quantity, or empty.
    pub(crate) allocatable_memory: SharedStr,
    /// Pods on this node, in ascending order. Assumed pods may run anywhere, so they are listed on
    /// every node.
    pub pods: Vec<PodId>,
    /// Whether the node is NotReady or has stopped reporting its status.
    pub(crate) failing: bool,
    /// Whether the Node object is in the inventory. If only its pods are, its labels could be
    /// anything.
    pub(crate) known: bool,
}

/// The zone label and its deprecated predecessor.
const ZONE_LABELS: [&str; 2] =
    ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"];

impl Node {
    pub(in crate::model::inventory) fn from_object(
        object: &Object,
        interner: &mut Interner,
    ) -> Self {
        let labels = interner.labels(&string_map(object.value(), "/metadata/labels"));
        let zone = ZONE_LABELS.iter().find_map(|key| labels.get(key));
        Self {
            name: interner.string(&object.reference().name),
            zone: interner.string(zone.unwrap_or_default()),
            labels,
            machine: text(object.value(), "/spec/providerID").to_lowercase().into(),
            allocatable_cpu: interner.string(text(object.value(), "/status/allocatable/cpu")),
            allocatable_memory: interner.string(text(object.value(), "/status/allocatable/memory")),
            pods: Vec::new(),
            failing: is_failing(object),
            known: true,
        }
    }

    /// Creates a node that is known only from its pods.
    pub(in crate::model::inventory) fn inferred(name: &str) -> Self {
        Self { name: name.into(), ..Self::default() }
    }
}

/// The addresses of a node, and the ranges from which its pods get theirs. No verdict depends on them.
#[derive(Debug, Clone, Default)]
pub(crate) struct NodeNetwork {
    addresses: Vec<IpAddr>,
    pod_ranges: Vec<IpBlock>,
}

impl NodeNetwork {
    pub(in crate::model::inventory) fn from_object(object: &Object) -> Self {
        let addresses = list(object.value(), "/status/addresses").iter();
        let ranges = list(object.value(), "/spec/podCIDRs").iter();
        Self {
            addresses: addresses.filter_map(|entry| text(entry, "/address").parse().ok()).collect(),
            pod_ranges: ranges.filter_map(|range| IpBlock::read(range.as_str()?)).collect(),
        }
    }

    /// Whether the node itself has this address. Its bridge and its tunnel take the first two of a range.
    pub(crate) fn has_address(&self, address: IpAddr) -> bool {
        self.addresses.contains(&address)
            || self.pod_ranges.iter().any(|range| range.starts_with(address))
    }

    pub(crate) fn is_in_pod_range(&self, address: IpAddr) -> bool {
        self.pod_ranges.iter().any(|range| range.contains(address))
    }
}

/// Whether the `Ready` condition is `False` or `Unknown`. A node without it does not count as
/// failing.
fn is_failing(object: &Object) -> bool {
    let conditions = object.at(&["status", "conditions"]);
    let mut all = conditions.and_then(Value::as_array).into_iter().flatten();
    let ready = all.find(|it| it["type"] == "Ready");
    ready.is_some_and(|it| it["status"] != "True")
}
