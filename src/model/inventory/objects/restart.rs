//! Predicts whether a pod that is replaced finds a node again. A running pod keeps its node, whatever has changed there.

use std::fmt;

use serde_json::Value;

use super::scheduling::{NodeLabels, PodNeeds};
use super::spread::SpreadRule;
use crate::model::inventory::{Inventory, NodeId, Pod, PodId};

/// Labels of nodes in a pool that may grow for a pod that fits nowhere.
const POOL_LABELS: [&str; 6] = [
    "cloud.google.com/gke-nodepool",
    "cluster.x-k8s.io/cluster-name",
    "doks.digitalocean.com/node-pool",
    "eks.amazonaws.com/nodegroup",
    "karpenter.sh/nodepool",
    "kubernetes.azure.com/agentpool",
];

/// What a pod asks of its next node.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Placing {
    needs: PodNeeds,
    spread: Vec<SpreadRule>,
}

/// Why a node does not take a pod.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Misfit {
    Unselected,
    Tainted(String),
    /// An anti-affinity keeps it away from this member.
    Repelled(String),
    Full,
    /// It is cordoned or not Ready, which passes.
    Closed,
}

impl fmt::Display for Misfit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unselected => f.write_str("does not match its node selector or affinity"),
            Self::Tainted(key) => write!(f, "has the taint {key}, which it does not tolerate"),
            Self::Repelled(other) => write!(f, "is too close to {other} for its anti-affinity"),
            Self::Full => f.write_str("lacks the CPU or memory that it requests"),
            Self::Closed => f.write_str("is cordoned or not Ready"),
        }
    }
}

impl Placing {
    pub(crate) fn of(pod: &Pod) -> Self {
        Self { needs: pod.needs.clone(), spread: pod.spread.clone() }
    }

    pub(crate) fn of_template(template: &Value) -> Self {
        Self { needs: PodNeeds::of_template(template), spread: SpreadRule::from_pod(template) }
    }

    /// Applies what an update changes. A pod has more than its template, because operators and admission add to it.
    pub(crate) fn changed(mut self, old: &Self, new: &Self) -> Self {
        let needs = &mut self.needs;
        needs.requests = needs.requests.minus(old.needs.requests).plus(new.needs.requests);
        if old.needs.node_selector != new.needs.node_selector {
            needs.node_selector = new.needs.node_selector.clone();
        }
        if old.needs.node_affinity != new.needs.node_affinity {
            needs.node_affinity = new.needs.node_affinity.clone();
        }
        needs.tolerations.retain(|own| !old.needs.tolerations.contains(own));
        needs.tolerations.extend(new.needs.tolerations.iter().cloned());
        self.spread.retain(|own| !old.spread.contains(own));
        self.spread.extend(new.spread.iter().cloned());
        self
    }
}

impl Inventory {
    /// Returns why the node of a pod would not take its replacement, if no other node would either.
    pub(crate) fn misfit(&self, id: PodId, placing: &Placing) -> Option<Misfit> {
        let pod = self.pod(id);
        let own = pod.node.filter(|_| !pod.assumed)?;
        let misfit = self.misfit_on(own, id, placing)?;
        let fits = |node: NodeId| {
            self.volumes_reach(node, pod) != Some(false)
                && self.misfit_on(node, id, placing).is_none()
        };
        if self.nodes().any(|(node, _)| fits(node)) {
            return None;
        }
        Some(misfit)
    }

    /// Whether an autoscaler may add a node for a pod that fits on none.
    pub(crate) fn may_get_new_node(&self, pod: &Pod) -> bool {
        let is_pooled =
            |node: NodeId| POOL_LABELS.iter().any(|key| self.node(node).labels.contains_key(key));
        !self.is_tied_to_its_node(pod) && self.nodes().any(|(node, _)| is_pooled(node))
    }

    fn misfit_on(&self, id: NodeId, member: PodId, placing: &Placing) -> Option<Misfit> {
        let (node, pod, needs) = (self.node(id), self.pod(member), &placing.needs);
        // A node that was not read may take anything.
        let offer = self.offer(id).filter(|_| node.known)?;
        if !needs.selects(&NodeLabels { node, is_new: false }) {
            return Some(Misfit::Unselected);
        }
        let keys = offer.taints.iter().filter(|taint| !needs.tolerates(taint));
        let keys = keys.map(|[key, ..]| key.as_deref().unwrap_or_default());
        // Kubernetes sets these for the state of a node, and removes them again.
        let (of_state, lasting): (Vec<&str>, Vec<&str>) =
            keys.partition(|key| key.starts_with("node.kubernetes.io/"));
        if let Some(key) = lasting.first() {
            return Some(Misfit::Tainted((*key).to_owned()));
        }
        if let Some(other) = self.repelling_member(id, member, placing) {
            return Some(Misfit::Repelled(other.name.to_string()));
        }
        // On its own node, the replacement gets what the pod has requested so far.
        let wanted = if pod.node == Some(id) {
            needs.requests.minus(pod.needs.requests)
        } else {
            needs.requests
        };
        if wanted != super::scheduling::Amounts::default() && !self.unrequested(id).covers(wanted) {
            return Some(Misfit::Full);
        }
        let is_closed =
            node.failing || !of_state.is_empty() || offer.is_cordoned && offer.taints.is_empty();
        is_closed.then_some(Misfit::Closed)
    }

    fn repelling_member(&self, node: NodeId, member: PodId, placing: &Placing) -> Option<&Pod> {
        let others =
            self.group(self.pod(member).group).members.iter().filter(|other| **other != member);
        others.map(|other| self.pod(*other)).find(|other| {
            placing.spread.iter().filter(|rule| rule.is_anti_affinity && rule.selects(other)).any(
                |rule| {
                    let domain = self.node(node).topology(&rule.topology_key);
                    domain.is_some()
                        && other.node.is_some_and(|own| {
                            self.node(own).topology(&rule.topology_key) == domain
                        })
                },
            )
        })
    }
}
