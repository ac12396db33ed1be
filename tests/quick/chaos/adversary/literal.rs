//! A slow reference implementation of Chaos Mesh selectors that follows its documentation. It
//! evaluates every condition on every pod, and shares no code with the reader.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

/// A pod of the cluster.
pub(super) struct Pod {
    pub(super) namespace: &'static str,
    pub(super) name: &'static str,
    pub(super) labels: [(&'static str, &'static str); 2],
    pub(super) node: &'static str,
    pub(super) phase: &'static str,
}

/// The node that has the label `disk: ssd`.
pub(super) const SSD_NODE: &str = "node-0";
const NODES: [&str; 3] = ["node-0", "node-1", "node-2"];

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ChaosSpec {
    selector: Selector,
    mode: String,
    #[serde(default)]
    value: Option<String>,
    #[serde(default)]
    duration: Option<String>,
    #[serde(default)]
    action: Option<String>,
}

#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase")]
struct Selector {
    namespaces: Vec<String>,
    label_selectors: BTreeMap<String, String>,
    expression_selectors: Vec<Expression>,
    annotation_selectors: BTreeMap<String, String>,
    field_selectors: BTreeMap<String, String>,
    nodes: Vec<String>,
    node_selectors: BTreeMap<String, String>,
    pod_phase_selectors: Vec<String>,
    pods: BTreeMap<String, Vec<String>>,
}

#[derive(Deserialize)]
struct Expression {
    key: String,
    operator: String,
    #[serde(default)]
    values: Vec<String>,
}

/// Returns the indexes of the pods that a fault draws from, and the maximum number it draws.
/// Returns `None` if Chaos Mesh rejects the object or its selection fails.
pub(super) fn select(
    spec: &Value,
    own_namespace: &str,
    pods: &[Pod],
) -> Option<(Vec<usize>, usize)> {
    let chaos = ChaosSpec::deserialize(spec).ok()?;
    let mut list = chaos.selector.list(own_namespace, pods)?;
    if chaos.is_expired() {
        list.clear();
    }
    let max = max_draws(&chaos.mode, chaos.value.as_deref(), list.len())?;
    Some((list, max))
}

impl ChaosSpec {
    /// Whether the duration has elapsed before the fault starts. Kill actions ignore the duration.
    fn is_expired(&self) -> bool {
        let kills = self.action.as_ref().is_some_and(|it| it.ends_with("-kill"));
        let over = |it: &String| it == "0" || it.starts_with('-');
        !kills && self.duration.as_ref().is_some_and(over)
    }
}

fn max_draws(mode: &str, value: Option<&str>, count: usize) -> Option<usize> {
    let number = || value?.parse::<i64>().ok().filter(|it| *it > 0);
    let percent = || {
        let percent = usize::try_from(number()?).ok().filter(|it| *it <= 100)?;
        Some((count * percent).div_ceil(100))
    };
    match mode {
        "one" => Some(count.min(1)),
        "all" => Some(count),
        "fixed" => Some(count.min(usize::try_from(number()?).ok()?)),
        "fixed-percent" | "random-max-percent" => percent(),
        _ => None,
    }
}

impl Selector {
    fn list(&self, own_namespace: &str, pods: &[Pod]) -> Option<Vec<usize>> {
        let mut list = Vec::new();
        if !self.pods.is_empty() {
            for (namespace, names) in &self.pods {
                for name in names {
                    let found =
                        pods.iter().position(|it| it.namespace == namespace && it.name == name);
                    list.extend(found);
                }
            }
            return Some(list);
        }
        if self.fails() {
            return None;
        }
        let own_namespace = [own_namespace.to_owned()];
        let namespaces =
            if self.namespaces.is_empty() { &own_namespace[..] } else { &self.namespaces };
        for ns in namespaces {
            let is_selected = |(_, pod): &(usize, &Pod)| pod.namespace == ns && self.matches(pod);
            list.extend(pods.iter().enumerate().filter(is_selected).map(|(at, _)| at));
        }
        Some(list)
    }

    /// Whether the selection fails in Chaos Mesh.
    fn fails(&self) -> bool {
        let supported = ["metadata.name", "metadata.namespace", "spec.nodeName", "status.phase"];
        let mut expressions = self.expression_selectors.iter();
        self.nodes.iter().any(|it| !NODES.contains(&it.as_str()))
            || self.field_selectors.keys().any(|it| !supported.contains(&it.as_str()))
            || expressions.any(|it| match it.operator.as_str() {
                "In" | "NotIn" => it.values.is_empty(),
                "Exists" | "DoesNotExist" => !it.values.is_empty(),
                _ => true,
            })
    }

    fn matches(&self, pod: &Pod) -> bool {
        let label = |key: &str| pod.labels.iter().find(|it| it.0 == key).map(|it| it.1);
        let field = |key: &str| match key {
            "metadata.name" => pod.name,
            "metadata.namespace" => pod.namespace,
            "spec.nodeName" => pod.node,
            _ => pod.phase,
        };
        let matches_expression = |it: &Expression| {
            let found = label(&it.key);
            let listed = found.is_some_and(|found| it.values.iter().any(|value| value == found));
            match it.operator.as_str() {
                "In" => listed,
                "NotIn" => !listed,
                "Exists" => found.is_some(),
                _ => found.is_none(),
            }
        };
        self.label_selectors.iter().all(|(key, value)| label(key) == Some(value))
            && self.expression_selectors.iter().all(matches_expression)
            // No pod has annotations.
            && self.annotation_selectors.is_empty()
            && self.field_selectors.iter().all(|(key, value)| field(key) == value)
            && self.matches_node(pod.node)
            && self.matches_phase(pod.phase)
    }

    fn matches_node(&self, node: &str) -> bool {
        let has =
            |(key, value): (&String, &String)| key == "disk" && value == "ssd" && node == SSD_NODE;
        let labelled = !self.node_selectors.is_empty() && self.node_selectors.iter().all(has);
        self.nodes.is_empty() && self.node_selectors.is_empty()
            || labelled
            || self.nodes.iter().any(|it| it == node)
    }

    fn matches_phase(&self, phase: &str) -> bool {
        let mut excluded = self.pod_phase_selectors.iter().filter_map(|it| it.strip_prefix('!'));
        let mut included =
            self.pod_phase_selectors.iter().filter(|it| !it.starts_with('!')).peekable();
        let any = included.peek().is_none();
        !excluded.any(|it| it == phase) && (any || included.any(|it| it == phase))
    }
}
