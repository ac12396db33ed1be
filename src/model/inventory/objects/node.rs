//! Node data that verdicts need.

use serde_json::Value;

use super::lenient::{string_map, text};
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

/// Whether the `Ready` condition is `False` or `Unknown`. A node without it does not count as
/// failing.
fn is_failing(object: &Object) -> bool {
    let conditions = object.at(&["status", "conditions"]);
    let mut all = conditions.and_then(Value::as_array).into_iter().flatten();
    let ready = all.find(|it| it["type"] == "Ready");
    ready.is_some_and(|it| it["status"] != "True")
}
