//! The CEL variable `blast`: the computed worst case of the experiment.

use std::collections::BTreeSet;
use std::sync::OnceLock;

use jiff::Timestamp;

use super::group::GroupImpact;
use super::record::{boolean, int, items, record, string_list, text, view};
use crate::base::object::ObjectRef;
use crate::cel::Value;
use crate::guard::blast::{BlastRadius, BudgetImpact, ConcurrentExperiment};
use crate::model::inventory::{DisruptionBudget, Inventory, Node, NodeId, Pod, PodId};

/// CEL view of a blast radius, with the inventory that its IDs refer to.
#[derive(Debug)]
pub(super) struct BlastView<'c> {
    blast: &'c BlastRadius,
    inventory: &'c Inventory,
    now: Timestamp,
    pods: OnceLock<Vec<PodView<'c>>>,
    groups: OnceLock<Vec<GroupImpact<'c>>>,
    nodes: OnceLock<Vec<NodeView<'c>>>,
    budgets: OnceLock<Vec<PdbImpact<'c>>>,
    concurrent: OnceLock<Vec<ConcurrentView<'c>>>,
}

/// CEL view of a pod.
#[derive(Debug)]
pub(super) struct PodView<'c> {
    inventory_pod: &'c Pod,
    inventory: &'c Inventory,
}

/// CEL view of a node.
#[derive(Debug)]
struct NodeView<'c>(&'c Node);

/// Worst case for one PodDisruptionBudget.
#[derive(Debug)]
struct PdbImpact<'c> {
    impact: &'c BudgetImpact,
    inventory: &'c Inventory,
}

/// CEL view of another live experiment.
#[derive(Debug)]
struct ConcurrentView<'c> {
    concurrent: &'c ConcurrentExperiment,
    inventory: &'c Inventory,
}

impl<'c> PdbImpact<'c> {
    fn budget(&self) -> Option<&'c DisruptionBudget> {
        self.inventory.budget(self.impact.budget)
    }
}

impl<'c> ConcurrentView<'c> {
    fn object(&self) -> Option<&'c ObjectRef> {
        let active = self.inventory.active().get(self.concurrent.active)?;
        Some(&active.experiment.object)
    }
}

/// Returns the views of these pods.
pub(super) fn pod_views<'c>(ids: &[PodId], inventory: &'c Inventory) -> Vec<PodView<'c>> {
    let pod_view = |id: &PodId| PodView { inventory_pod: inventory.pod(*id), inventory };
    ids.iter().map(pod_view).collect()
}

impl<'c> BlastView<'c> {
    pub(super) fn new(blast: &'c BlastRadius, inventory: &'c Inventory, now: Timestamp) -> Self {
        Self {
            blast,
            inventory,
            now,
            pods: OnceLock::new(),
            groups: OnceLock::new(),
            nodes: OnceLock::new(),
            budgets: OnceLock::new(),
            concurrent: OnceLock::new(),
        }
    }

    fn pods(&self) -> &Vec<PodView<'c>> {
        let build = || pod_views(&self.blast.candidates, self.inventory);
        self.pods.get_or_init(build)
    }

    fn groups(&self) -> &Vec<GroupImpact<'c>> {
        let impacts = self.blast.impacts.iter();
        let build = || impacts.map(|it| GroupImpact::new(it, self.inventory, self.now));
        self.groups.get_or_init(|| build().collect())
    }

    fn nodes(&self) -> &Vec<NodeView<'c>> {
        let ids = self.blast.faults.iter().flat_map(|reach| &reach.nodes);
        let build = || {
            let ids: BTreeSet<NodeId> = ids.copied().collect();
            let nodes = ids.into_iter().map(|id| NodeView(self.inventory.node(id)));
            nodes.collect()
        };
        self.nodes.get_or_init(build)
    }

    fn budgets(&self) -> &Vec<PdbImpact<'c>> {
        let inventory = self.inventory;
        let impacts = self.blast.budgets.iter();
        let build = || impacts.map(|impact| PdbImpact { impact, inventory });
        self.budgets.get_or_init(|| build().collect())
    }

    fn concurrent(&self) -> &Vec<ConcurrentView<'c>> {
        let inventory = self.inventory;
        let found = self.blast.concurrent.iter();
        let build = || found.map(|concurrent| ConcurrentView { concurrent, inventory });
        self.concurrent.get_or_init(|| build().collect())
    }

    /// Returns the zones of the candidates. An unknown zone could be any zone, so each node without
    /// a zone and each pod without a known node counts as a separate, unnamed zone.
    fn zones(&self) -> Vec<&'c str> {
        let mut zones = BTreeSet::new();
        let mut nodes_without_zone = BTreeSet::new();
        let mut pods_without_node = 0;
        for pod in self.pods() {
            match pod.inventory_pod.node {
                None => pods_without_node += 1,
                Some(id) => match self.inventory.node(id).zone.as_str() {
                    "" => drop(nodes_without_zone.insert(id)),
                    zone => drop(zones.insert(zone)),
                },
            }
        }
        let unnamed = std::iter::repeat_n("", nodes_without_zone.len() + pods_without_node);
        unnamed.chain(zones).collect()
    }
}

record! {
    /// A pod.
    POD = "Pod" of PodView<'_> {
        "namespace": "string", |it| text(&it.inventory_pod.namespace),
            "Namespace.", "blast.pods.all(pod, pod.namespace != 'payments')";
        "name": "string", |it| text(&it.inventory_pod.name),
            "Name.", "!blast.pods.exists(pod, pod.name.endsWith('-0'))";
        "labels": "map(string, string)", |it| view(&it.inventory_pod.labels),
            "Labels.", "blast.pods.all(pod, pod.labels[?'tier'].orValue('') != 'gold')";
        "annotations": "map(string, string)", |it| view(&it.inventory_pod.annotations),
            "Annotations, except the last applied configuration and those set by CNI plugins.", "!blast.pods.exists(pod, 'do-not-disturb' in pod.annotations)";
        "node": "string", |it| text(&it.inventory_pod.node_name),
            "Name of the pod's node; empty if unknown.",
            "blast.pods.map(pod, pod.node).distinct().size() <= 2";
        "zone": "string", |it| {
                let node = it.inventory_pod.node.map(|id| it.inventory.node(id));
                text(node.map_or("", |node| &node.zone))
            },
            "Zone of the pod's node; empty if unknown.",
            "blast.pods.all(pod, pod.zone != 'eu-1c')";
        "phase": "string", |it| text(&it.inventory_pod.phase),
            "Pod phase, such as `Running`.", "blast.pods.all(pod, pod.phase == 'Running')";
        "healthy": "bool", |it| boolean(it.inventory_pod.healthy),
            "True if the pod is Ready, on an existing node, not terminating, and not under a live fault that readiness does not reflect.",
            "blast.pods.all(pod, pod.healthy)";
        "serviceAccount": "string", |it| text(&it.inventory_pod.service_account),
            "Name of the pod's ServiceAccount.", "blast.pods.all(pod, pod.serviceAccount != 'vault')";
        "hostNetwork": "bool", |it| boolean(it.inventory_pod.host_network),
            "True if the pod uses the host network.",
            "!blast.pods.exists(pod, pod.hostNetwork)";
        "containers": "list(string)", |it| items(&it.inventory_pod.containers),
            "Names of the pod's containers.",
            "!blast.pods.exists(pod, 'istio-proxy' in pod.containers)";
        "assumed": "bool", |it| boolean(it.inventory_pod.assumed),
            "True if the pod is assumed from its workload's template instead of observed.",
            "!blast.pods.exists(pod, pod.assumed)";
    }
}

record! {
    /// A node.
    NODE = "Node" of NodeView<'_> {
        "name": "string", |it| text(&it.0.name),
            "Name.", "blast.nodes.all(node, node.name != 'control-plane-1')";
        "labels": "map(string, string)", |it| it.0.known.then(|| view(&it.0.labels)).flatten(),
            "Labels; absent if the Node object is unknown.",
            "blast.nodes.all(node, !('node-role.kubernetes.io/control-plane' in node.labels))";
        "zone": "string", |it| text(&it.0.zone),
            "Zone of the node; empty if unknown.",
            "blast.nodes.all(node, node.zone == 'eu-1a')";
    }
}

record! {
    /// The worst case for one PodDisruptionBudget.
    BUDGET = "BudgetImpact" of PdbImpact<'_> {
        "namespace": "string", |it| text(&it.budget()?.namespace),
            "Namespace of the PodDisruptionBudget.", "blast.budgets.all(budget, budget.namespace != 'payments')";
        "name": "string", |it| text(&it.budget()?.name),
            "Name of the PodDisruptionBudget.", "blast.budgets.all(budget, budget.name != 'ledger')";
        "lost": "int", |it| int(it.impact.lost),
            "Maximum number of its healthy pods that are lost at once.",
            "blast.budgets.all(budget, budget.lost <= budget.allowed)";
        "allowed": "int", |it| int(it.impact.allowed),
            "Number of disruptions that it currently allows.",
            "blast.budgets.all(budget, budget.allowed >= 1)";
    }
}

record! {
    /// Another live experiment that can reach the same database or workload.
    CONCURRENT = "Concurrent" of ConcurrentView<'_> {
        "kind": "string", |it| text(&it.object()?.kind),
            "Kind of the other chaos object.",
            "blast.concurrent.all(other, other.kind == experiment.kind)";
        "namespace": "string", |it| text(&it.object()?.namespace),
            "Namespace of the other chaos object.",
            "blast.concurrent.all(other, other.namespace == experiment.namespace)";
        "name": "string", |it| text(&it.object()?.name),
            "Name of the other chaos object.", "blast.concurrent.all(other, other.name.startsWith('background-'))";
        "group": "string", |it| {
                Some(Value::text(it.inventory.group_name(it.concurrent.group)))
            },
            "Database or workload that both experiments can reach, such as `StatefulSet payments/ledger`.",
            "blast.concurrent.all(other, !other.group.startsWith('StatefulSet '))";
    }
}

record! {
    /// The worst case of the experiment, combined with those that are already live. It is an upper
    /// bound, not an estimate.
    BLAST = "Blast" of BlastView<'_> {
        "pods": "list(Pod)", |it| items(it.pods()),
            "All pods that could be hit.",
            "blast.pods.all(pod, pod.labels[?'tier'].orValue('') != 'gold')";
        "hits": "int", |it| int(it.blast.pods),
            "Maximum number of pods that are hit at once.", "blast.hits <= 3";
        "nodes": "list(Node)", |it| items(it.nodes()),
            "All nodes that could be hit.", "blast.nodes.size() == 0";
        "nodeHits": "int", |it| int(it.blast.nodes),
            "Maximum number of nodes that are hit at once.", "blast.nodeHits <= 1";
        "namespaces": "list(string)", |it| items(&it.blast.namespaces),
            "Namespaces of the pods that could be hit.", "blast.namespaces == [request.namespace]";
        "zones": "list(string)", |it| string_list(it.zones()),
            "Zones of the pods that could be hit. Each node with an unknown zone, and each pod with an unknown node, counts as a separate zone with an empty name.",
            "blast.zones.size() <= 1";
        "groups": "list(Group)", |it| items(it.groups()),
            "All databases and workloads that the experiment can reach.",
            "blast.groups.all(group, group.remaining >= 2)";
        "budgets": "list(BudgetImpact)", |it| {
                let available = it.inventory.budgets_unavailable().is_none();
                available.then(|| items(it.budgets())).flatten()
            },
            "PodDisruptionBudgets of the pods that could be hit.",
            "blast.budgets.all(budget, budget.lost <= budget.allowed)";
        "concurrent": "list(Concurrent)", |it| items(it.concurrent()),
            "Other live experiments that can reach the same databases or workloads.",
            "blast.concurrent.size() == 0";
        "unknown": "list(string)", |it| {
                string_list(it.blast.unknown.iter().map(|unknown| unknown.what.as_str()))
            },
            "A message for each thing that could not be resolved.", "blast.unknown == []";
        "armed": "bool", |it| boolean(it.blast.faults.iter().any(|reach| reach.armed)),
            "True if a fault matches nothing now but stays armed for later matches.", "!blast.armed";
    }
}
