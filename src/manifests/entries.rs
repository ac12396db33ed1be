//! Table of the validating webhooks: the operations and kinds that each matches, and its failure
//! policy.
//!
//! Chaos is never urgent, so creating it fails closed. Everything else fails open: a tool that
//! cannot save its status injects again, and pods must start even while firebreak is down.

use super::conditions::Condition;
use crate::fault;
use crate::k8s::resources::Guard;

/// One webhook in a configuration.
#[derive(Debug)]
pub struct Entry {
    /// Name, without the domain suffix.
    pub name: &'static str,
    /// Operations to match: `CREATE`, `UPDATE` or `DELETE`.
    pub operations: &'static [&'static str],
    /// Classes of kinds to match.
    pub guards: &'static [Guard],
    /// Whether the webhook fails closed (`failurePolicy: Fail`).
    pub closed: bool,
    /// Timeout in seconds.
    pub seconds: u32,
    /// Match conditions.
    pub conditions: &'static [Condition],
    /// Label keys of which an object must carry one. Used as object selectors if match conditions
    /// are unsupported.
    pub labels: &'static [&'static str],
    /// Whether the system namespaces and firebreak's own namespace are excluded.
    pub spares: bool,
}

/// Defaults for an entry: fails open and has no match conditions.
const ENTRY: Entry = Entry {
    name: "",
    operations: &[],
    guards: &[],
    closed: false,
    seconds: 2,
    conditions: &[],
    labels: &[],
    spares: false,
};

/// Webhooks of the configuration that is always installed.
pub const ENTRIES: &[Entry] = &[
    Entry {
        name: "create.chaos",
        operations: &["CREATE"],
        guards: &[Guard::Chaos],
        closed: true,
        seconds: 5,
        conditions: &[Condition::NotInternal],
        ..ENTRY
    },
    Entry {
        name: "update.chaos",
        operations: &["UPDATE"],
        guards: &[Guard::Chaos],
        conditions: &[Condition::NotItsBooks, Condition::NotLeavingAsItWas],
        ..ENTRY
    },
    Entry {
        name: "declare.workflow",
        operations: &["CREATE"],
        guards: &[Guard::Workflow],
        closed: true,
        seconds: 5,
        conditions: &[Condition::DeclaredWorkflow],
        labels: fault::PROGRAM_LABELS,
        ..ENTRY
    },
    // Chaos embedded in an unlabelled workflow still fails closed when the workflow applies it.
    Entry {
        name: "create.workflow",
        operations: &["CREATE"],
        guards: &[Guard::Workflow],
        conditions: &[Condition::UndeclaredWorkflow],
        ..ENTRY
    },
    Entry {
        name: "update.workflow",
        operations: &["UPDATE"],
        guards: &[Guard::Workflow],
        conditions: &[Condition::Changed],
        ..ENTRY
    },
    Entry {
        name: "declare.network",
        operations: &["CREATE"],
        guards: &[Guard::Network, Guard::Foreign],
        closed: true,
        seconds: 5,
        conditions: &[Condition::DeclaredNetwork],
        labels: fault::POLICY_LABELS,
        ..ENTRY
    },
    Entry {
        name: "create.network",
        operations: &["CREATE"],
        guards: &[Guard::Network],
        conditions: &[Condition::UndeclaredNetwork],
        ..ENTRY
    },
    Entry {
        name: "update.network",
        operations: &["UPDATE"],
        guards: &[Guard::Network, Guard::Foreign],
        conditions: &[Condition::UnderstoodNetwork, Condition::Changed],
        ..ENTRY
    },
    Entry {
        name: "declare.program",
        operations: &["CREATE"],
        guards: &[Guard::Program],
        closed: true,
        seconds: 5,
        conditions: &[Condition::DeclaredProgram],
        labels: fault::PROGRAM_LABELS,
        ..ENTRY
    },
    // Includes pods created by controllers. A workload that was scaled to zero when it was judged
    // is judged again through its pods, which are the only sign that it was scaled up.
    Entry {
        name: "create.program",
        operations: &["CREATE"],
        guards: &[Guard::Program],
        seconds: 1,
        conditions: &[Condition::UndeclaredProgram],
        spares: true,
        ..ENTRY
    },
    Entry {
        name: "create.workload",
        operations: &["CREATE"],
        guards: &[Guard::Workload],
        seconds: 1,
        spares: true,
        ..ENTRY
    },
    Entry {
        name: "update.workload",
        operations: &["UPDATE"],
        guards: &[Guard::Program, Guard::Workload],
        seconds: 1,
        conditions: &[
            Condition::NotTheCluster,
            Condition::NotLeavingAsItWas,
            Condition::ChangedOrEnrolled,
        ],
        spares: true,
        ..ENTRY
    },
    Entry {
        name: "update.node",
        operations: &["UPDATE"],
        guards: &[Guard::Node],
        seconds: 1,
        conditions: &[Condition::NotTheCluster, Condition::Tainted],
        ..ENTRY
    },
    Entry {
        name: "write.policy",
        operations: &["CREATE", "UPDATE"],
        guards: &[Guard::Rule, Guard::Sanction],
        closed: true,
        seconds: 5,
        // Foreground deletion removes a finalizer, which must work while the webhook is down.
        conditions: &[Condition::NotLeavingAsItWas],
        ..ENTRY
    },
];

/// Webhooks of the optional configuration that guards pod deletion.
pub const DELETIONS: &[Removal] = &[
    Removal {
        name: "delete.pod",
        operation: "DELETE",
        resource: "pods",
        conditions: &[Condition::NotTheCluster, Condition::NotGoing],
    },
    Removal {
        name: "evict.pod",
        operation: "CREATE",
        resource: "pods/eviction",
        conditions: &[Condition::NotTheCluster],
    },
];

/// A webhook for one way of removing a pod. Its timeout is short, because a delete by name may hit
/// the pod's replacement while the API server waits for the webhook.
#[derive(Debug)]
pub struct Removal {
    /// Name, without the domain suffix.
    pub name: &'static str,
    /// Operation to match.
    pub operation: &'static str,
    /// Resource or subresource to match.
    pub resource: &'static str,
    /// Match conditions.
    pub conditions: &'static [Condition],
}
