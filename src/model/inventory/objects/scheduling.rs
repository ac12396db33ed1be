//! The facts by which the scheduler decides whether a pod can run on a node: selectors, taints,
//! requests, and the nodes that a volume can be attached to.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;

use super::lenient::{is_true, list, map, text};
use super::volumes::Volume;
use crate::base::object::{Field, Object};
use crate::base::selector::{LabelSelector, Labelled, Operator, expressions};
use crate::cel::functions::approximate_quantity;
use crate::model::inventory::cache::intern::SharedStr;
use crate::model::inventory::chaos::select::label_selection;
use crate::model::inventory::{Inventory, Node, NodeId, Pod, PodId, SelectionTime};

const HOSTNAME: &str = "kubernetes.io/hostname";
pub(super) const ZONE: &str = "topology.kubernetes.io/zone";
const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// Amounts of millicores, bytes of memory and pods.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub(crate) struct Amounts([u64; 3]);

impl Amounts {
    const UNLIMITED: Self = Self([u64::MAX; 3]);

    /// Reads a list of resources. Those that it lacks get the amounts of `default`.
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "it saturates")]
    fn read(resources: &Value, default: Self) -> Self {
        let mut amounts = default;
        let units = [("cpu", 1000.0), ("memory", 1.0), ("pods", 1.0)];
        for (amount, (name, scale)) in amounts.0.iter_mut().zip(units) {
            let value = &resources[name];
            if let Some(number) = value.as_str().map_or(value.as_f64(), approximate_quantity) {
                *amount = (number * scale).round() as u64;
            }
        }
        amounts
    }

    fn combine(self, other: Self, operation: fn(u64, u64) -> u64) -> Self {
        Self([0, 1, 2].map(|index| operation(self.0[index], other.0[index])))
    }

    pub(crate) fn plus(self, other: Self) -> Self {
        self.combine(other, u64::saturating_add)
    }

    pub(crate) fn minus(self, other: Self) -> Self {
        self.combine(other, u64::saturating_sub)
    }

    pub(crate) fn covers(self, needed: Self) -> bool {
        self.combine(needed, u64::max) == self
    }
}

/// A required node affinity. One of its terms must match, unless it has none.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(super) struct NodeAffinity(pub(super) Vec<Option<LabelSelector>>);

impl NodeAffinity {
    /// A term that cannot be evaluated, such as one with `Gt`, matches no node.
    pub(super) fn read(selector: &Value) -> Self {
        let read_term = |term| {
            let term = Field::at("", term);
            let mut requirements = expressions(&term.get("matchExpressions")).ok()?;
            requirements.extend(expressions(&term.get("matchFields")).ok()?);
            Some(LabelSelector { requirements })
        };
        Self(list(selector, "/nodeSelectorTerms").iter().map(read_term).collect())
    }

    pub(super) fn matches(&self, node: &impl Labelled) -> bool {
        self.0.is_empty() || self.0.iter().flatten().any(|term| term.matches(node))
    }
}

/// The key, value and effect of a taint or a toleration. In a toleration, `None` matches any.
pub(super) type TaintFields = [Option<String>; 3];

/// What a pod requires of its node.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct PodNeeds {
    pub(crate) requests: Amounts,
    /// The topology keys of its required pod affinities.
    pub(crate) affinity_keys: Vec<String>,
    pub(super) node_selector: LabelSelector,
    pub(super) node_affinity: NodeAffinity,
    pub(super) tolerations: Vec<TaintFields>,
}

impl PodNeeds {
    /// Reads a template as it was written. The API server copies a limit to a request that is not set, but only in a pod.
    pub(crate) fn of_template(template: &Value) -> Self {
        let requests = requests(&template["spec"], |resources| {
            let limits = Amounts::read(&resources["limits"], Amounts::default());
            Amounts::read(&resources["requests"], limits)
        });
        Self { requests, ..Self::read(template) }
    }

    pub(crate) fn read(pod: &Value) -> Self {
        let spec = &pod["spec"];
        let requests =
            requests(spec, |resources| Amounts::read(&resources["requests"], Amounts::default()));
        // Such a pod never moves, and has an affinity for its node, which would defeat interning.
        if list(pod, "/metadata/ownerReferences").iter().any(|owner| owner["kind"] == "DaemonSet") {
            return Self { requests, ..Self::default() };
        }
        let affinity = &spec["affinity"];
        let terms = affinity["podAffinity"][REQUIRED].as_array().into_iter().flatten();
        Self {
            requests,
            affinity_keys: terms.map(|term| text(term, "/topologyKey").to_owned()).collect(),
            node_selector: LabelSelector::equalities(&map(spec, "/nodeSelector")),
            node_affinity: NodeAffinity::read(&affinity["nodeAffinity"][REQUIRED]),
            tolerations: list(spec, "/tolerations").iter().map(read_toleration).collect(),
        }
    }

    pub(super) fn selects(&self, node: &impl Labelled) -> bool {
        self.node_selector.matches(node) && self.node_affinity.matches(node)
    }

    pub(super) fn tolerates(&self, taint: &TaintFields) -> bool {
        self.tolerations.iter().any(|toleration| {
            toleration.iter().zip(taint).all(|(own, other)| own.is_none() || own == other)
        })
    }
}

/// Returns what a pod requests: its containers and sidecars together, or its largest init container.
fn requests(spec: &Value, read: fn(&Value) -> Amounts) -> Amounts {
    let of = |part: &Value| read(&part["resources"]);
    let (sidecars, init): (Vec<&Value>, Vec<&Value>) = list(spec, "/initContainers")
        .iter()
        .partition(|container| container["restartPolicy"] == "Always");
    let running = list(spec, "/containers").iter().chain(sidecars);
    let running = running.map(of).fold(Amounts([0, 0, 1]), Amounts::plus);
    init.into_iter().chain([spec]).map(of).fold(running, |most, next| most.combine(next, u64::max))
}

fn read_toleration(toleration: &Value) -> TaintFields {
    let unless_empty =
        |pointer| Some(text(toleration, pointer).to_owned()).filter(|field| !field.is_empty());
    let value = (toleration["operator"] != "Exists").then(|| text(toleration, "/value").to_owned());
    [unless_empty("/key"), value, unless_empty("/effect")]
}

/// The taints with which Karpenter and cluster-autoscaler close a node that they are about to drain.
const DRAIN_TAINTS: [&str; 3] =
    ["ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted", "karpenter.sh/disruption"];

/// What a node offers to pods.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::model::inventory) struct NodeOffer {
    pub(super) is_cordoned: bool,
    /// The taints that keep pods away.
    pub(super) taints: Vec<TaintFields>,
    allocatable: Amounts,
}

impl NodeOffer {
    pub(in crate::model::inventory) fn from_object(object: &Object) -> Self {
        let node = object.value();
        let taints = list(node, "/spec/taints")
            .iter()
            .filter(|taint| taint["effect"] != "PreferNoSchedule")
            .map(|taint| ["/key", "/value", "/effect"].map(|at| Some(text(taint, at).to_owned())));
        Self {
            is_cordoned: is_true(node, "/spec/unschedulable"),
            taints: taints.collect(),
            allocatable: Amounts::read(&node["status"]["allocatable"], Amounts::UNLIMITED),
        }
    }
}

/// The nodes and volumes of a cluster, by name.
#[derive(Debug, Clone, Default)]
pub(in crate::model::inventory) struct StoredScheduling {
    pub(crate) nodes: BTreeMap<SharedStr, Arc<NodeOffer>>,
    pub(crate) volumes: BTreeMap<SharedStr, Arc<Volume>>,
}

impl Node {
    /// Returns its value of a topology key.
    pub(crate) fn topology(&self, key: &str) -> Option<&str> {
        let is_name = [HOSTNAME, "metadata.name"].contains(&key);
        self.labels.get(key).or(is_name.then_some(&self.name))
    }
}

/// The labels of a node, or those that a new node of the same pool and zone would have.
pub(super) struct NodeLabels<'n> {
    pub(super) node: &'n Node,
    pub(super) is_new: bool,
}

impl Labelled for NodeLabels<'_> {
    fn value_of(&self, key: &str) -> Option<&str> {
        let value = self.node.topology(key)?;
        let is_own = self.node.name == value || self.node.topology(HOSTNAME) == Some(value);
        Some(if self.is_new && is_own { "" } else { value })
    }
}

impl Inventory {
    pub(super) fn offer(&self, node: NodeId) -> Option<&NodeOffer> {
        self.resources.offers.get(&self.node(node).name).map(Arc::as_ref)
    }

    pub(crate) fn is_cordoned(&self, node: NodeId) -> bool {
        self.offer(node).is_some_and(|offer| offer.is_cordoned)
    }

    /// Whether a node is cordoned, or has the taint that an autoscaler sets in place of a cordon.
    pub(crate) fn is_being_drained(&self, node: NodeId) -> bool {
        let is_of_drain =
            |[key, ..]: &TaintFields| key.as_deref().is_some_and(|key| DRAIN_TAINTS.contains(&key));
        self.assumes_drains
            || self
                .offer(node)
                .is_some_and(|offer| offer.is_cordoned || offer.taints.iter().any(is_of_drain))
    }

    /// Returns the inventory for the question what an eviction would meet if its node were being drained.
    pub(crate) fn assuming_drains(&self) -> Self {
        Self { assumes_drains: true, ..self.clone() }
    }

    /// Whether the volume of a claim is on the disks of this node.
    pub(crate) fn is_local_to(&self, node: NodeId, namespace: &str, claim: &str) -> bool {
        let [present, new] =
            [false, true].map(|is_new| NodeLabels { node: self.node(node), is_new });
        self.bound_volume(namespace, claim).is_some_and(|volume| {
            volume.affinity.matches(&present) && !volume.affinity.matches(&new)
        })
    }

    /// Returns what the pods on a node have not requested.
    pub(crate) fn unrequested(&self, node: NodeId) -> Amounts {
        let allocatable = self.offer(node).map_or(Amounts::UNLIMITED, |offer| offer.allocatable);
        let pods = self.node(node).pods.iter().map(|pod| self.pod(*pod));
        pods.filter(|pod| !pod.is_finished())
            .fold(allocatable, |free, pod| free.minus(pod.needs.requests))
    }

    /// Whether a pod's node selector and node affinity match a node.
    pub(crate) fn is_selected_by(&self, node: NodeId, pod: &Pod) -> bool {
        pod.needs.selects(&NodeLabels { node: self.node(node), is_new: false })
    }

    /// Whether a node takes a pod, apart from its requests, its volumes and other pods.
    pub(crate) fn accepts(&self, node: NodeId, pod: &Pod) -> bool {
        let is_open = |offer: &NodeOffer| {
            !offer.is_cordoned && offer.taints.iter().all(|taint| pod.needs.tolerates(taint))
        };
        !self.node(node).failing
            && self.is_selected_by(node, pod)
            && self.offer(node).is_none_or(is_open)
    }

    /// Whether all volumes of a pod can be attached to a node. `None` if that is unknown.
    pub(crate) fn volumes_reach(&self, node: NodeId, pod: &Pod) -> Option<bool> {
        self.volumes_match(&NodeLabels { node: self.node(node), is_new: false }, pod)
    }

    /// Whether a pod could not run on a new node that is like its own, as with a local volume.
    pub(crate) fn is_tied_to_its_node(&self, pod: &Pod) -> bool {
        pod.node.is_some_and(|node| {
            let new = NodeLabels { node: self.node(node), is_new: true };
            !pod.needs.selects(&new) || self.volumes_match(&new, pod) == Some(false)
        })
    }

    /// Whether a volume of a pod can be attached only in one zone. Each driver has its own label for that.
    pub(crate) fn is_tied_to_its_zone(&self, pod: &Pod) -> bool {
        let names_one_zone = |term: &Option<LabelSelector>| {
            term.iter().flat_map(|term| &term.requirements).any(|required| {
                required.key.ends_with("zone")
                    && required.operator == Operator::In
                    && required.values.len() == 1
            })
        };
        let mut volumes =
            pod.claims.iter().filter_map(|claim| self.bound_volume(&pod.namespace, claim));
        volumes.any(|volume| matches!(&volume.affinity.0[..], [term] if names_one_zone(term)))
    }

    fn volumes_match(&self, node: &NodeLabels<'_>, pod: &Pod) -> Option<bool> {
        let mut result = Some(true);
        for claim in pod.claims.iter() {
            match self.bound_volume(&pod.namespace, claim) {
                Some(volume) if !volume.affinity.matches(node) => return Some(false),
                Some(_) => {}
                None => result = None,
            }
        }
        result
    }

    /// Returns the pods of a namespace that have these labels and have not finished.
    pub(crate) fn pods_matching(&self, namespace: &str, labels: &LabelSelector) -> Vec<PodId> {
        let selection = label_selection(namespace, labels.clone());
        let mut pods = self.select(&selection, SelectionTime::Now).pods;
        pods.retain(|pod| !self.pod(*pod).is_finished());
        pods
    }
}
