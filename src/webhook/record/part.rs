//! Selects the subset of the cluster that is recorded with a verdict.

use std::collections::BTreeSet;

use crate::inventory::{Excerpts, Inventory, Spot};
use crate::judge::Verdict;

/// A subset of the cluster: the objects that can matter anywhere, and those in the namespaces and
/// on the nodes that an experiment reaches.
pub(super) struct Part {
    namespaces: BTreeSet<String>,
    /// Nodes to include. `None` means all.
    nodes: Option<BTreeSet<String>>,
}

impl Part {
    /// Returns the subset that a verdict depends on.
    pub(super) fn of(verdict: &Verdict, inventory: &Inventory) -> Self {
        let mut namespaces = BTreeSet::from([verdict.subject.namespace.clone()]);
        let blast = verdict.assessment.as_ref().map(|it| &it.blast);
        if let Some(blast) = blast {
            let armed = blast.faults.iter().flat_map(|it| &it.addressable).copied();
            let beside = blast.concurrent.iter().map(|it| it.group);
            let groups = blast.impacts.iter().map(|it| it.group);
            let groups = groups.chain(armed).chain(beside);
            let of_groups = groups.map(|id| inventory.group(id).namespace.as_str().to_owned());
            namespaces.extend(of_groups.chain(blast.namespaces.iter().cloned()));
            let empty = blast.faults.iter().flat_map(|it| &it.empty);
            let empty = empty.filter_map(|at| inventory.empty_workloads().get(*at));
            namespaces.extend(empty.map(|it| it.group.namespace.as_str().to_owned()));
        }
        let pods = inventory.pods().map(|(_, pod)| pod);
        let here = pods.filter(|pod| namespaces.contains(pod.namespace.as_str()));
        let nodes = here.map(|pod| pod.node_name.as_str().to_owned()).collect();
        let takes_nodes = blast.is_some_and(|it| it.faults.iter().any(|it| !it.nodes.is_empty()));
        Self {
            namespaces,
            nodes: (!takes_nodes).then_some(nodes),
        }
    }

    /// Whether the subset includes an object.
    fn has(&self, spot: Spot<'_>) -> bool {
        match spot.kind {
            ("", "Namespace") => self.namespaces.contains(spot.name),
            ("", "Node") => self.nodes.as_ref().is_none_or(|it| it.contains(spot.name)),
            _ => {
                spot.matters_everywhere
                    || spot.namespace.is_empty()
                    || self.namespaces.contains(spot.namespace)
            }
        }
    }

    /// Returns the objects in the subset.
    pub(super) fn objects(&self, excerpts: &Excerpts) -> Vec<serde_json::Value> {
        excerpts.objects(|spot| self.has(spot))
    }
}
