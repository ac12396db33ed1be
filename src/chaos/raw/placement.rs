//! Determines the nodes on which a workload's pods may be scheduled.

use super::workload_spec::WorkloadSpec;
use crate::base::object::Field;
use crate::base::selector::{LabelSelector, Operator, Requirement, expressions};
use crate::chaos::{Listing, Namespaces, NodeQuery, NodeTarget, PodQuery, Selection, Unreadable};

const HOSTNAME: &str = "kubernetes.io/hostname";
const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// Returns the nodes on which the pods may be scheduled. Unsupported constraints (taints and
/// anti-affinity) are ignored, so the result is a superset.
pub(super) fn nodes(workload: &WorkloadSpec<'_>) -> Result<NodeTarget, Unreadable> {
    let name = workload.pod.get("nodeName");
    let (nodes, hosting) = match name.string()? {
        // `nodeName` bypasses the scheduler.
        Some(name) if !name.is_empty() => (Some(query_by_names(vec![name.to_owned()])), None),
        Some(_) | None => (selected_nodes(workload)?, colocated_pods(workload)?),
    };
    Ok(NodeTarget { nodes, hosting, mode: workload.mode, field: name.path().to_owned() })
}

/// Returns true if the pods are tied to particular nodes: by name, by hostname label, or by affinity to other pods.
pub(super) fn is_pinned(workload: &WorkloadSpec<'_>) -> Result<bool, Unreadable> {
    let target = nodes(workload)?;
    let by_hostname = |it: &Requirement| it.key == HOSTNAME && it.operator == Operator::In;
    let is_named = |query: NodeQuery| {
        let mut requirements = query.labels.iter().flat_map(|it| &it.requirements);
        !query.names.is_empty() || requirements.any(by_hostname)
    };
    Ok(target.hosting.is_some() || target.nodes.is_some_and(is_named))
}

fn query_by_names(names: Vec<String>) -> NodeQuery {
    NodeQuery { names, ..NodeQuery::default() }
}

/// Returns the nodes allowed by `nodeSelector` and node affinity; `None` if any node is allowed.
fn selected_nodes(workload: &WorkloadSpec<'_>) -> Result<Option<NodeQuery>, Unreadable> {
    let selector = workload.pod.get("nodeSelector").string_map()?;
    let mut labels = LabelSelector::equalities(&selector.unwrap_or_default());
    let affinity = workload.pod.get("affinity").get("nodeAffinity");
    let terms = affinity.get(REQUIRED).get("nodeSelectorTerms").items()?;
    // Terms are ORed, which a label selector cannot express, so only a single term is used.
    if let [term] = &terms[..] {
        let names = field_names(&term.get("matchFields"))?;
        if let Some(names) = names {
            return Ok(Some(query_by_names(names)));
        }
        labels.requirements.extend(requirements(term)?);
    }
    Ok((!labels.is_empty()).then(|| NodeQuery { labels: Some(labels), ..NodeQuery::default() }))
}

/// Returns the label requirements of a term, except the numeric `Gt` and `Lt`.
fn requirements(term: &Field<'_>) -> Result<Vec<Requirement>, Unreadable> {
    let all = term.get("matchExpressions");
    let mut found = Vec::new();
    for expression in all.items()? {
        let operator = expression.get("operator").required_string()?;
        if !["Gt", "Lt"].contains(&operator) {
            let one = serde_json::Value::Array(expression.value().cloned().into_iter().collect());
            found.extend(expressions(&Field::at(expression.path(), &one))?);
        }
    }
    Ok(found)
}

/// Returns the node names that `matchFields` requires; `None` if it specifies anything else.
fn field_names(fields: &Field<'_>) -> Result<Option<Vec<String>>, Unreadable> {
    let fields = fields.items()?;
    let [field] = &fields[..] else {
        return Ok(None);
    };
    let by_name = field.get("key").string()? == Some("metadata.name");
    let is_in = field.get("operator").string()? == Some("In");
    let values = field.get("values").strings()?;
    Ok(values.filter(|_| by_name && is_in))
}

/// Returns the pods with which pod affinity requires these pods to share a node.
fn colocated_pods(workload: &WorkloadSpec<'_>) -> Result<Option<Selection>, Unreadable> {
    let affinity = workload.pod.get("affinity").get("podAffinity");
    for term in affinity.get(REQUIRED).items()? {
        if term.get("topologyKey").string()? != Some(HOSTNAME) {
            continue;
        }
        let listed = term.get("namespaces").strings()?.unwrap_or_default();
        let namespaces = match (term.get("namespaceSelector").is_set(), listed.is_empty()) {
            (true, _) => Namespaces::All,
            (false, true) => Namespaces::of(workload.namespace),
            (false, false) => Namespaces::Named(listed),
        };
        let query = PodQuery {
            namespaces,
            labels: LabelSelector::read(&term.get("labelSelector"))?,
            ..PodQuery::default()
        };
        return Ok(Some(Selection { queries: vec![query], list: Listing::WithRepeats }));
    }
    Ok(None)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::chaos::ReferencedObjects;

    #[test]
    fn empty_node_name_falls_back_to_the_node_selector() {
        let pod = json!({"nodeName": "", "nodeSelector": {"disk": "ssd"}});
        let chosen =
            nodes(&WorkloadSpec::of_pod(&pod, ReferencedObjects::NONE)).unwrap().nodes.unwrap();
        assert!(chosen.names.is_empty() && chosen.labels.is_some());
    }

    #[test]
    fn match_fields_yields_names_only_for_metadata_name_in() {
        let named = |key: &str, operator: &str| {
            let fields = json!([{"key": key, "operator": operator, "values": ["n1"]}]);
            field_names(&Field::at("matchFields", &fields)).unwrap()
        };
        assert_eq!(named("metadata.name", "In"), Some(vec!["n1".to_owned()]));
        assert_eq!(named("metadata.name", "NotIn"), None);
        assert_eq!(named("metadata.namespace", "In"), None);
    }

    #[test]
    fn pod_affinity_colocates_only_with_hostname_topology() {
        let colocated = |topology: &str| {
            let labels = json!({"matchLabels": {"app": "pg"}});
            let term = json!({"topologyKey": topology, "labelSelector": labels});
            let pod = json!({"affinity": {"podAffinity": {REQUIRED: [term]}}});
            colocated_pods(&WorkloadSpec::of_pod(&pod, ReferencedObjects::NONE)).unwrap()
        };
        let query = PodQuery {
            namespaces: Namespaces::of("db"),
            labels: LabelSelector { requirements: vec![Requirement::equals("app", "pg")] },
            ..PodQuery::default()
        };
        let found = colocated("kubernetes.io/hostname").unwrap();
        assert_eq!(found.queries, [query]);
        assert_eq!(colocated("topology.kubernetes.io/zone"), None);
    }
}
