//! Resource names as kubectl accepts them.

/// Resource names and their aliases, with the kind that each refers to.
const KINDS: &[(&[&str], Kind)] = &[
    (&["all"], Kind::Everything),
    (&["pod", "pods", "po"], Kind::Pod),
    (
        &["deployment", "deployments", "deploy"],
        Kind::Workload("deployment"),
    ),
    (
        &["statefulset", "statefulsets", "sts"],
        Kind::Workload("statefulset"),
    ),
    (
        &["daemonset", "daemonsets", "ds"],
        Kind::Workload("daemonset"),
    ),
    (
        &["replicaset", "replicasets", "rs"],
        Kind::Workload("replicaset"),
    ),
    (&["job", "jobs"], Kind::Workload("job")),
    (&["cronjob", "cronjobs", "cj"], Kind::Nothing),
    (&["namespace", "namespaces", "ns"], Kind::Namespace),
    (&["node", "nodes", "no"], Kind::Node),
    (
        &["persistentvolumeclaim", "persistentvolumeclaims", "pvc"],
        Kind::Claim,
    ),
    (
        &["networkpolicy", "networkpolicies", "netpol"],
        Kind::NetworkPolicy,
    ),
];

/// Resource kinds, grouped by what deleting an object removes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// `all`: pods and the workloads that own them.
    Everything,
    Pod,
    /// A workload of this kind, with its pods.
    Workload(&'static str),
    Namespace,
    Node,
    Claim,
    NetworkPolicy,
    /// A kind whose deletion affects no serving pod.
    Nothing,
}

/// Versions and API groups with which those names may be qualified. `nodes.longhorn.io` are not Nodes.
const QUALIFIERS: &[&str] = &["", "apps", "batch", "networking.k8s.io"];

/// Returns the kind that a resource name refers to.
pub(super) fn kind_of(word: &str) -> Option<Kind> {
    let word = word.to_ascii_lowercase();
    let (name, qualifier) = word.split_once('.').unwrap_or((&word, ""));
    // Deleting a chaos object ends it.
    if name.ends_with("chaos") || name.starts_with("chaosengine") {
        return Some(Kind::Nothing);
    }
    let group = qualifier.trim_start_matches("v1").trim_start_matches('.');
    let row = KINDS.iter().find(|row| row.0.contains(&name));
    row.filter(|_| QUALIFIERS.contains(&group)).map(|row| row.1)
}

/// Returns true if a resource name refers to CRDs.
pub(super) fn is_crd(word: &str) -> bool {
    let name = word
        .split('.')
        .next()
        .unwrap_or_default()
        .to_ascii_lowercase();
    ["crd", "customresourcedefinition"].contains(&name.trim_end_matches('s'))
}
