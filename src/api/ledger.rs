//! The BlastLedger custom resource.

use kube::CustomResource;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Reservations that experiments hold on one database or workload. Only firebreak writes it, using
/// compare-and-swap, so that two experiments admitted concurrently cannot together exceed a limit
/// that each satisfies alone.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "BlastLedger",
    plural = "blastledgers",
    namespaced,
    category = "firebreak",
    derive = "PartialEq",
    doc = "Reservations that experiments hold on one database or workload. Written only by firebreak.",
    printcolumn = r#"{"name": "Of", "type": "string", "jsonPath": ".spec.of"}"#,
    printcolumn = r#"{"name": "Holders", "type": "string", "jsonPath": ".spec.reservations[*].holder.name"}"#,
    printcolumn = r#"{"name": "States", "type": "string", "jsonPath": ".spec.reservations[*].state"}"#,
    printcolumn = r#"{"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}"#
)]
#[serde(rename_all = "camelCase")]
pub struct BlastLedgerSpec {
    /// The database or workload that this ledger covers, such as `StatefulSet payments/ledger`.
    pub(crate) of: String,
    /// Number of healthy pods before the first reservation. The reservation of a finished
    /// experiment is released once this many are healthy again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) healthy: Option<u32>,
    /// Current reservations, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reservations: Vec<ReservationSpec>,
}

/// The reservation held by one admitted experiment.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReservationSpec {
    /// The chaos object that holds the reservation.
    pub holder: HolderSpec,
    /// `Tentative`: admitted but not yet observed in the cluster. `Confirmed`: observed.
    /// `Releasing`: finished or deleted, but its victims have not all recovered.
    pub(crate) state: ReservationState,
    /// Time of admission (RFC 3339), by the clock of the replica that admitted the object.
    /// Informational: expiry does not depend on it.
    pub(crate) since: String,
    /// Pods that the experiment may hit in the worst case, as `namespace/name`. Informational.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) pods: Vec<String>,
    /// The chaos object as it was admitted, without its status. The worst case is computed from it.
    #[schemars(schema_with = "chaos_object_schema")]
    pub(crate) object: Value,
}

/// Reference to a chaos object.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct HolderSpec {
    /// API version, including the group.
    pub(crate) api_version: String,
    /// Kind of the object.
    pub(crate) kind: String,
    /// Namespace of the object; empty for cluster-scoped kinds.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) namespace: String,
    /// Name of the object.
    pub name: String,
    /// UID of the object, if the API server provided one.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) uid: String,
}

/// Lifecycle state of a reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum ReservationState {
    /// The object was admitted but has not been observed yet.
    Tentative,
    /// The object was observed in the cluster.
    Confirmed,
    /// The object has finished or was deleted, but its victims have not all recovered.
    Releasing,
}

fn chaos_object_schema(_: &mut SchemaGenerator) -> Schema {
    json_schema!({
        "type": "object",
        "description": "The chaos object as it was admitted, without its status. The worst case is computed from it.",
        "x-kubernetes-preserve-unknown-fields": true,
    })
}
