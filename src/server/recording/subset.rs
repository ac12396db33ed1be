//! Selects the subset of the cluster that is recorded with a verdict.

use std::collections::BTreeSet;

use crate::guard::judge::Verdict;
use crate::model::inventory::{Inventory, TrimmedObjectRef, TrimmedObjects};

/// A subset of the cluster: the objects that can matter anywhere, and those in the namespaces and
/// on the nodes that an experiment reaches.
pub(super) struct ClusterSubset {
    namespaces: BTreeSet<String>,
    /// Nodes to include. `None` means all.
    nodes: Option<BTreeSet<String>>,
}

impl ClusterSubset {
    /// Returns the subset that a verdict depends on.
    pub(super) fn for_verdict(verdict: &Verdict, inventory: &Inventory) -> Self {
        let mut namespaces = BTreeSet::from([verdict.subject.namespace.clone()]);
        let blast = verdict.assessment.as_ref().map(|it| &it.blast);
        if let Some(blast) = blast {
            let addressable = blast.faults.iter().flat_map(|it| &it.addressable).copied();
            let concurrent = blast.concurrent.iter().map(|it| it.group);
            let groups = blast.impacts.iter().map(|it| it.group);
            let groups = groups.chain(addressable).chain(concurrent);
            let of_groups = groups.map(|id| inventory.group(id).namespace.as_str().to_owned());
            namespaces.extend(of_groups.chain(blast.namespaces.iter().cloned()));
            let empty = blast.faults.iter().flat_map(|it| &it.empty);
            let empty = empty.filter_map(|at| inventory.empty_workloads().get(*at));
            namespaces.extend(empty.map(|it| it.group.namespace.as_str().to_owned()));
        }
        let pods = inventory.pods().map(|(_, pod)| pod);
        let included = pods.filter(|pod| namespaces.contains(pod.namespace.as_str()));
        let nodes = included.map(|pod| pod.node_name.as_str().to_owned()).collect();
        let affects_nodes = blast.is_some_and(|it| it.faults.iter().any(|it| !it.nodes.is_empty()));
        Self { namespaces, nodes: (!affects_nodes).then_some(nodes) }
    }

    /// Whether the subset includes an object.
    fn contains(&self, object: TrimmedObjectRef<'_>) -> bool {
        match object.kind {
            ("", "Namespace") => self.namespaces.contains(object.name),
            ("", "Node") => self.nodes.as_ref().is_none_or(|it| it.contains(object.name)),
            _ => {
                object.matters_everywhere
                    || object.namespace.is_empty()
                    || self.namespaces.contains(object.namespace)
            }
        }
    }

    /// Returns the objects in the subset.
    pub(super) fn objects(&self, trimmed: &TrimmedObjects) -> Vec<serde_json::Value> {
        trimmed.objects(|object| self.contains(object))
    }
}
