//! Resource names as kubectl accepts them.

/// Resource names and their aliases, with the kind that each refers to.
const KINDS: &[(&[&str], ResourceKind)] = &[
    (&["all"], ResourceKind::All),
    (&["pod", "pods", "po"], ResourceKind::Pod),
    (&["deployment", "deployments", "deploy"], ResourceKind::Workload("deployment")),
    (&["statefulset", "statefulsets", "sts"], ResourceKind::Workload("statefulset")),
    (&["daemonset", "daemonsets", "ds"], ResourceKind::Workload("daemonset")),
    (&["replicaset", "replicasets", "rs"], ResourceKind::Workload("replicaset")),
    (&["job", "jobs"], ResourceKind::Workload("job")),
    (&["cronjob", "cronjobs", "cj"], ResourceKind::Harmless),
    (&["namespace", "namespaces", "ns"], ResourceKind::Namespace),
    (&["node", "nodes", "no"], ResourceKind::Node),
    (&["persistentvolumeclaim", "persistentvolumeclaims", "pvc"], ResourceKind::Pvc),
    (&["networkpolicy", "networkpolicies", "netpol"], ResourceKind::NetworkPolicy),
];

/// Resource kinds, grouped by what deleting an object removes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ResourceKind {
    /// `all`: pods and the workloads that own them.
    All,
    Pod,
    /// A workload of this kind, with its pods.
    Workload(&'static str),
    Namespace,
    Node,
    Pvc,
    NetworkPolicy,
    /// A kind whose deletion affects no serving pod.
    Harmless,
}

/// Versions and API groups with which those names may be qualified. `nodes.longhorn.io` are not Nodes.
const QUALIFIERS: &[&str] = &["", "apps", "batch", "networking.k8s.io"];

/// Returns the kind that a resource name refers to.
pub(super) fn kind_of(resource: &str) -> Option<ResourceKind> {
    let resource = resource.to_ascii_lowercase();
    let (name, qualifier) = resource.split_once('.').unwrap_or((&resource, ""));
    // Deleting a chaos object ends it.
    if name.ends_with("chaos") || name.starts_with("chaosengine") {
        return Some(ResourceKind::Harmless);
    }
    let group = qualifier.trim_start_matches("v1").trim_start_matches('.');
    let row = KINDS.iter().find(|row| row.0.contains(&name));
    row.filter(|_| QUALIFIERS.contains(&group)).map(|row| row.1)
}

/// Returns true if a resource name refers to CRDs.
pub(super) fn is_crd(resource: &str) -> bool {
    let name = resource.split('.').next().unwrap_or_default().to_ascii_lowercase();
    ["crd", "customresourcedefinition"].contains(&name.trim_end_matches('s'))
}
