//! Table of the validating webhooks: the operations and kinds that each matches, and its failure
//! policy.
//!
//! Chaos is never urgent, so creating a chaos object or an object labelled as chaos fails closed.
//! So does `write.policy`, which validates firebreak's own resources. Everything else fails open: a
//! tool that cannot save its status injects again, and pods must start even while firebreak is
//! down.

use super::conditions::MatchCondition;
use crate::cluster::k8s::resources::AdmissionClass;

/// One webhook in a configuration.
#[derive(Debug)]
pub struct WebhookEntry {
    /// Name, without the domain suffix.
    pub name: &'static str,
    /// Operations to match: `CREATE`, `UPDATE` or `DELETE`.
    pub operations: &'static [&'static str],
    /// Classes of kinds to match.
    pub guards: &'static [AdmissionClass],
    /// Whether the webhook fails closed (`failurePolicy: Fail`).
    pub closed: bool,
    /// Timeout in seconds.
    pub(crate) seconds: u32,
    /// Match conditions.
    pub conditions: &'static [MatchCondition],
    /// Whether the system namespaces and firebreak's own namespace are excluded.
    pub(crate) spares: bool,
}

/// Defaults for an entry: fails open and has no match conditions.
const DEFAULT_ENTRY: WebhookEntry = WebhookEntry {
    name: "",
    operations: &[],
    guards: &[],
    closed: false,
    seconds: 2,
    conditions: &[],
    spares: false,
};

/// Webhooks of the guard on chaos.
pub const ENTRIES: &[WebhookEntry] = &[
    WebhookEntry {
        name: "create.chaos",
        operations: &["CREATE"],
        guards: &[AdmissionClass::Chaos],
        closed: true,
        seconds: 5,
        conditions: &[MatchCondition::NotInternal],
        ..DEFAULT_ENTRY
    },
    WebhookEntry {
        name: "update.chaos",
        operations: &["UPDATE"],
        guards: &[AdmissionClass::Chaos],
        conditions: &[MatchCondition::NotItsBooks, MatchCondition::NotLeavingAsItWas],
        ..DEFAULT_ENTRY
    },
    WebhookEntry {
        name: "declare.workflow",
        operations: &["CREATE"],
        guards: &[AdmissionClass::Workflow],
        closed: true,
        seconds: 5,
        conditions: &[MatchCondition::DeclaredWorkflow],
        ..DEFAULT_ENTRY
    },
    // Chaos embedded in an unlabelled workflow still fails closed when the workflow applies it.
    WebhookEntry {
        name: "create.workflow",
        operations: &["CREATE"],
        guards: &[AdmissionClass::Workflow],
        conditions: &[MatchCondition::UndeclaredWorkflow],
        ..DEFAULT_ENTRY
    },
    WebhookEntry {
        name: "update.workflow",
        operations: &["UPDATE"],
        guards: &[AdmissionClass::Workflow],
        conditions: &[MatchCondition::Changed],
        ..DEFAULT_ENTRY
    },
    WebhookEntry {
        name: "declare.network",
        operations: &["CREATE"],
        guards: &[AdmissionClass::Network, AdmissionClass::Foreign],
        closed: true,
        seconds: 5,
        conditions: &[MatchCondition::DeclaredNetwork],
        ..DEFAULT_ENTRY
    },
    WebhookEntry {
        name: "create.network",
        operations: &["CREATE"],
        guards: &[AdmissionClass::Network],
        conditions: &[MatchCondition::UndeclaredNetwork],
        ..DEFAULT_ENTRY
    },
    WebhookEntry {
        name: "update.network",
        operations: &["UPDATE"],
        guards: &[AdmissionClass::Network, AdmissionClass::Foreign],
        conditions: &[MatchCondition::UnderstoodNetwork, MatchCondition::Changed],
        ..DEFAULT_ENTRY
    },
    WebhookEntry {
        name: "declare.program",
        operations: &["CREATE"],
        guards: &[AdmissionClass::Program],
        closed: true,
        seconds: 5,
        conditions: &[MatchCondition::DeclaredProgram],
        ..DEFAULT_ENTRY
    },
    // Includes pods created by controllers. A workload that was scaled to zero when it was judged
    // is judged again through its pods, which are the only sign that it was scaled up.
    WebhookEntry {
        name: "create.program",
        operations: &["CREATE"],
        guards: &[AdmissionClass::Program],
        seconds: 1,
        conditions: &[MatchCondition::UndeclaredProgram],
        spares: true,
        ..DEFAULT_ENTRY
    },
    WebhookEntry {
        name: "create.workload",
        operations: &["CREATE"],
        guards: &[AdmissionClass::Workload],
        seconds: 1,
        spares: true,
        ..DEFAULT_ENTRY
    },
    WebhookEntry {
        name: "update.workload",
        operations: &["UPDATE"],
        guards: &[AdmissionClass::Program, AdmissionClass::Workload],
        seconds: 1,
        conditions: &[
            MatchCondition::NotTheCluster,
            MatchCondition::NotLeavingAsItWas,
            MatchCondition::ChangedOrEnrolled,
        ],
        spares: true,
        ..DEFAULT_ENTRY
    },
    WebhookEntry {
        name: "update.node",
        operations: &["UPDATE"],
        guards: &[AdmissionClass::Node],
        seconds: 1,
        conditions: &[MatchCondition::NotTheCluster, MatchCondition::Tainted],
        ..DEFAULT_ENTRY
    },
    WebhookEntry {
        name: "write.policy",
        operations: &["CREATE", "UPDATE"],
        guards: &[AdmissionClass::Rule, AdmissionClass::Sanction],
        closed: true,
        seconds: 5,
        // Foreground deletion removes a finalizer, and Flux dry-runs unchanged objects in each sync.
        // Both must work while the webhook is down.
        conditions: &[MatchCondition::Changed],
        ..DEFAULT_ENTRY
    },
];

/// Webhooks of the guard on pods.
pub const DELETIONS: &[PodRemovalEntry] = &[
    PodRemovalEntry {
        name: "delete.pod",
        operation: "DELETE",
        resource: "pods",
        conditions: &[MatchCondition::NotTheCluster, MatchCondition::NotGoing],
    },
    PodRemovalEntry {
        name: "evict.pod",
        operation: "CREATE",
        resource: "pods/eviction",
        // A policy may ask to judge the autoscalers in `kube-system`. Kubernetes itself never evicts.
        conditions: &[],
    },
];

/// A webhook for one way of removing a pod. Its timeout is short, because a delete by name may hit
/// the pod's replacement while the API server waits for the webhook.
#[derive(Debug)]
pub struct PodRemovalEntry {
    /// Name, without the domain suffix.
    pub name: &'static str,
    /// Operation to match.
    pub operation: &'static str,
    /// Resource or subresource to match.
    pub resource: &'static str,
    /// Match conditions.
    pub conditions: &'static [MatchCondition],
}
