//! Node selection of Litmus faults: by name, by label, by hosted pod, or by cloud instance.

use super::env::NumericVar;
use super::hub::InstanceList;
use super::release::Release;
use super::target::{CountedTarget, TargetResolver, fixed_count};
use crate::base::selector_text;
use crate::chaos::{
    FaultTarget, Listing, Mode, Namespaces, NodeQuery, NodeTarget, PodQuery, Selection, Unreadable,
};

const NODES_PERCENT: NumericVar = NumericVar::percentage("NODES_AFFECTED_PERC", 0).ranged();

impl TargetResolver<'_> {
    /// Returns the nodes that `NODE_LABEL` restricts the targets to.
    pub(super) fn node_label(&self) -> Result<Option<NodeQuery>, Unreadable> {
        const NAME: &str = "NODE_LABEL";
        let text = self.env.text(NAME)?;
        if text.is_empty() {
            return Ok(None);
        }
        let labels = selector_text::parse(text)
            .map_err(|error| self.env.unreadable(NAME, format!("a label selector ({error})")))?;
        Ok(Some(NodeQuery { names: Vec::new(), labels: Some(labels), ..NodeQuery::default() }))
    }

    /// Returns a separate target for each cloud instance. An instance that is not a node of this
    /// cluster counts as unknown.
    pub(super) fn machines(
        &self,
        instances: &InstanceList,
    ) -> Result<Vec<FaultTarget>, Unreadable> {
        let named = self.env.list(instances.variable)?;
        if named.is_empty() {
            let description = format!("{} lists no cloud instance", instances.variable);
            return Ok(vec![FaultTarget::Unknown(description)]);
        }
        let target = |name: &String| {
            let nodes = NodeQuery {
                machines: vec![format!("{}{}", instances.prefix, name.to_lowercase())],
                ..NodeQuery::default()
            };
            FaultTarget::Nodes(self.node_target(Some(nodes), Mode::All, instances.variable))
        };
        Ok(named.iter().map(target).collect())
    }

    /// Selects a percentage of the nodes.
    pub(super) fn many_nodes(&self) -> Result<CountedTarget<NodeTarget>, Unreadable> {
        self.require_node_selection()?;
        let names = self.env.list("TARGET_NODES")?;
        if !names.is_empty() {
            let count = u32::try_from(names.len()).ok();
            let target = self.node_target(Some(by_name(names)), Mode::All, "TARGET_NODES");
            return Ok(CountedTarget { target, count });
        }
        let percent = self.env.number(NODES_PERCENT)?.max;
        if percent > 100 {
            let accepted = "at most 100: with a higher value, nodes are hit more than once";
            self.env.reject(NODES_PERCENT.name, accepted);
        }
        let label = self.node_label()?;
        // Naming nodes limits both which are hit and how many.
        let target = self.node_target(label, Mode::AtLeastOne(percent), "TARGET_NODES");
        let count = fixed_count(percent);
        Ok(CountedTarget { target, count })
    }

    /// Selects one node.
    pub(super) fn one_node(&self) -> Result<NodeTarget, Unreadable> {
        self.require_node_selection()?;
        let name = self.env.text("TARGET_NODE")?;
        if !name.is_empty() {
            let node = by_name(vec![name.to_owned()]);
            return Ok(self.node_target(Some(node), Mode::One, "TARGET_NODE"));
        }
        if let Some(label) = self.node_label()? {
            return Ok(self.node_target(Some(label), Mode::One, "NODE_LABEL"));
        }
        let query = if self.entries.is_empty() {
            PodQuery::default()
        } else {
            let (entry, element) = self.first_label()?;
            PodQuery {
                namespaces: Namespaces::of(&entry.namespace),
                labels: self.labels(element)?,
                ..PodQuery::default()
            }
        };
        let hosting = Selection { queries: vec![query], list: Listing::ByName };
        Ok(NodeTarget {
            hosting: Some(hosting),
            ..self.node_target(None, Mode::One, "TARGET_NODE")
        })
    }

    /// Rejects a selection of nodes that the release may ignore.
    fn require_node_selection(&self) -> Result<(), Unreadable> {
        for name in ["NODE_LABEL", "TARGET_NODE", "TARGET_NODES"] {
            if self.release < Release::NODE_SELECTION && !self.env.text(name)?.is_empty() {
                let accepted = "an image of Litmus 1.13.6 or later: older ones may ignore this variable and hit another node";
                return Err(self.env.unreadable(name, accepted));
            }
        }
        Ok(())
    }

    fn node_target(&self, nodes: Option<NodeQuery>, mode: Mode, field: &str) -> NodeTarget {
        NodeTarget { nodes, hosting: None, mode, field: self.env.path(field) }
    }
}

fn by_name(names: Vec<String>) -> NodeQuery {
    NodeQuery { names, labels: None, ..NodeQuery::default() }
}
