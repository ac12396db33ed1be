//! Resource names as kubectl accepts them.

/// Kinds as they are written, and what they are.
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

/// What is deleted with an object of a kind.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// What runs, and what makes it run.
    Everything,
    Pod,
    /// The pods of an owner of this kind.
    Workload(&'static str),
    Namespace,
    Node,
    Claim,
    NetworkPolicy,
    /// Nothing that serves.
    Nothing,
}

/// Versions and API groups with which those names may be qualified. `nodes.longhorn.io` are not Nodes.
const QUALIFIERS: &[&str] = &["", "apps", "batch", "networking.k8s.io"];

/// Returns the kind that a resource name stands for.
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

/// Returns true if a resource name stands for CRDs.
pub(super) fn is_crd(word: &str) -> bool {
    let name = word
        .split('.')
        .next()
        .unwrap_or_default()
        .to_ascii_lowercase();
    ["crd", "customresourcedefinition"].contains(&name.trim_end_matches('s'))
}
