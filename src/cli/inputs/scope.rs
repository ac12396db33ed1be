//! Determines which kinds are cluster-scoped without API discovery.

use std::sync::LazyLock;

use crate::base::object::ObjectRef;
use crate::cluster::k8s::resources::{Scope, resources};
use crate::operators::DatabaseOperator;

/// Cluster-scoped kinds, by API group, that manifests may contain in addition to those that the
/// webhook knows. A kind in neither table is assumed to be namespaced.
const OTHER_CLUSTER_SCOPED: [(&str, &[&str]); 7] = [
    (
        "admissionregistration.k8s.io",
        &[
            "MutatingWebhookConfiguration",
            "ValidatingAdmissionPolicy",
            "ValidatingAdmissionPolicyBinding",
            "ValidatingWebhookConfiguration",
        ],
    ),
    ("apiextensions.k8s.io", &["CustomResourceDefinition"]),
    ("apiregistration.k8s.io", &["APIService"]),
    ("cert-manager.io", &["ClusterIssuer"]),
    ("firebreak.dev", &["EmergencyStop"]),
    ("scheduling.k8s.io", &["PriorityClass"]),
    ("storage.k8s.io", &["CSIDriver", "CSINode", "StorageClass", "VolumeAttachment"]),
];

/// Whether objects of this kind are cluster-scoped.
#[must_use]
pub(crate) fn is_cluster_scoped(reference: &ObjectRef) -> bool {
    static WEBHOOK_KINDS: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
        resources()
            .filter(|resource| resource.scope == Scope::Cluster)
            .map(|resource| (resource.group, resource.kind))
            .collect()
    });
    let group = reference.group.as_str();
    let kind = reference.kind.as_str();
    let mut others = OTHER_CLUSTER_SCOPED.iter();
    WEBHOOK_KINDS.contains(&(group, kind))
        || others.any(|(other_group, kinds)| *other_group == group && kinds.contains(&kind))
        || DatabaseOperator::of(group)
            .is_some_and(|operator| operator.cluster_scoped.contains(&kind))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cluster_scoped_webhook_kinds_are_cluster_scoped_in_manifests() {
        let scoped = |group: &str, kind: &str| {
            is_cluster_scoped(&ObjectRef {
                group: group.to_owned(),
                kind: kind.to_owned(),
                ..ObjectRef::default()
            })
        };
        for (group, kind) in [
            ("", "Node"),
            ("argoproj.io", "ClusterWorkflowTemplate"),
            ("cilium.io", "CiliumClusterwideNetworkPolicy"),
            ("chaosblade.io", "ChaosBlade"),
            ("firebreak.dev", "EmergencyStop"),
            ("firebreak.dev", "Exemption"),
            ("projectcalico.org", "GlobalNetworkPolicy"),
        ] {
            assert!(scoped(group, kind), "{group} {kind}");
        }
        for (group, kind) in [
            ("", "Pod"),
            ("argoproj.io", "WorkflowTemplate"),
            ("example.com", "Node"),
            ("firebreak.dev", "SanctionedExperiment"),
        ] {
            assert!(!scoped(group, kind), "{group} {kind}");
        }
    }
}
