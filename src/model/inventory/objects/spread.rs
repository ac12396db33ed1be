//! The rules by which the scheduler must keep a pod apart from others.

use serde_json::Value;

use super::lenient::{count, list, text};
use crate::base::object::Field;
use crate::base::selector::LabelSelector;
use crate::model::inventory::Pod;

const REQUIRED_TERMS: &str =
    "/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution";

/// A required anti-affinity term, or a spread constraint with `DoNotSchedule` and a skew of 1.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct SpreadRule {
    pub(crate) topology_key: String,
    pub(crate) is_anti_affinity: bool,
    pub(crate) selector: LabelSelector,
    /// With fewer domains than this, a constraint allows one pod in each.
    pub(crate) min_domains: usize,
    /// Empty for the pod's own namespace.
    namespaces: Vec<String>,
}

impl SpreadRule {
    pub(super) fn from_pod(pod: &Value) -> Vec<Self> {
        let constraints = list(pod, "/spec/topologySpreadConstraints")
            .iter()
            .filter(|rule| rule["whenUnsatisfiable"] == "DoNotSchedule" && rule["maxSkew"] == 1)
            .filter_map(|rule| Self::read(rule, false));
        list(pod, REQUIRED_TERMS)
            .iter()
            .filter_map(|term| Self::read(term, true))
            .chain(constraints)
            .collect()
    }

    /// Returns `None` for a rule without a selector, which matches no pod.
    fn read(rule: &Value, is_anti_affinity: bool) -> Option<Self> {
        let selector = rule.get("labelSelector").filter(|selector| selector.is_object())?;
        Some(Self {
            topology_key: text(rule, "/topologyKey").to_owned(),
            is_anti_affinity,
            min_domains: count(rule, "/minDomains").unwrap_or(1) as usize,
            selector: LabelSelector::read(&Field::at("", selector)).ok()?,
            namespaces: list(rule, "/namespaces")
                .iter()
                .filter_map(Value::as_str)
                .map(str::to_owned)
                .collect(),
        })
    }

    /// Whether the rule selects another pod of the same namespace.
    pub(crate) fn selects(&self, pod: &Pod) -> bool {
        self.selector.matches(&pod.labels)
            && (self.namespaces.is_empty()
                || self.namespaces.iter().any(|name| pod.namespace == *name))
    }
}
