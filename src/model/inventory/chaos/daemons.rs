//! Whether the chaos tools are installed, and their pods. Chaos Mesh's daemon injects and recovers most faults, on its own node only.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::model::inventory::{ClusterCache, Inventory, Pod};

/// The API group and the name of each tool that can inject the fault of a run.
const RUN_TOOLS: [(&str, &str); 2] =
    [("chaos-mesh.org", "Chaos Mesh"), ("litmuschaos.io", "Litmus")];

impl ClusterCache {
    /// Records which chaos tools a live cluster lacks, by the API groups that it serves.
    pub(crate) fn set_served_groups(&mut self, serves: impl Fn(&str) -> bool) {
        let groups = RUN_TOOLS.into_iter().map(|(group, _)| group);
        self.unlistable.missing_tools = groups.filter(|group| !serves(group)).collect();
    }
}

impl Pod {
    /// Whether it is Chaos Mesh's controller, as its chart installs it.
    pub(crate) fn is_chaos_mesh_controller(&self) -> bool {
        self.service_account == "chaos-controller-manager"
    }
}

impl Inventory {
    /// Returns the name of the chaos tool with this API group, if the cluster is known to lack it.
    pub(crate) fn missing_tool(&self, api_group: &str) -> Option<&'static str> {
        let (_, name) = RUN_TOOLS.iter().find(|(group, _)| *group == api_group)?;
        self.resources.unlistable.missing_tools.contains(&api_group).then_some(name)
    }

    /// Returns this cluster as it will be once the chaos tools are installed.
    pub(crate) fn with_chaos_tools(mut self) -> Self {
        Arc::make_mut(&mut self.resources).unlistable.missing_tools.clear();
        self
    }

    /// Returns the name of the chaos tool with this API group, and the pods of its controller.
    pub(crate) fn chaos_controllers(&self, api_group: &str) -> Option<(&'static str, Vec<&Pod>)> {
        let (name, is_controller): (_, fn(&Pod) -> bool) = match api_group {
            "chaos-mesh.org" => ("Chaos Mesh", Pod::is_chaos_mesh_controller),
            "litmuschaos.io" => ("Litmus", |pod| pod.label("name") == "chaos-operator"),
            _ => return None,
        };
        Some((name, self.pods().map(|(_, pod)| pod).filter(|pod| is_controller(pod)).collect()))
    }

    /// Returns the nodes on which a chaos daemon is ready.
    pub(crate) fn chaos_daemon_nodes(&self) -> BTreeSet<&str> {
        self.pods()
            .map(|(_, pod)| pod)
            .filter(|pod| pod.healthy && pod.label("app.kubernetes.io/component") == "chaos-daemon")
            .map(|pod| pod.node_name.as_str())
            .collect()
    }

    /// Returns the nodes of `pods` on which no chaos daemon is ready. Returns none if Chaos Mesh's
    /// controller is not recognized either, because both may then have other names.
    pub(crate) fn nodes_without_chaos_daemon<'p>(
        &self,
        pods: impl Iterator<Item = &'p Pod>,
    ) -> BTreeSet<&'p str> {
        if !self.pods().any(|(_, pod)| pod.is_chaos_mesh_controller()) {
            return BTreeSet::new();
        }
        let served = self.chaos_daemon_nodes();
        pods.map(|pod| pod.node_name.as_str())
            .filter(|node| !node.is_empty() && !served.contains(node))
            .collect()
    }
}
