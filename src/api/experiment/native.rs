//! Spec of native faults, which firebreak injects without a chaos tool.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::restore::RestoreSpec;
use crate::api::common::values::{Count, DurationString};

/// A fault that needs no chaos tool. Exactly one field must be set.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schemars(extend("x-kubernetes-validations" = [{
    "rule": "[has(self.podDelete), has(self.partition), has(self.stress), has(self.scale), has(self.drain), has(self.restore)].filter(it, it).size() == 1",
    "message": "exactly one of podDelete, partition, stress, scale, drain and restore must be set",
}]))]
pub struct NativeSpec {
    /// Deletes or evicts pods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) pod_delete: Option<PodDeleteSpec>,
    /// Isolates pods with a NetworkPolicy. Many network plugins leave established connections alone;
    /// a run whose database goes on replicating is inconclusive.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) partition: Option<PartitionSpec>,
    /// Runs a Job that consumes CPU or memory on the nodes of the pods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) stress: Option<StressSpec>,
    /// Scales the workload down, then back up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) scale: Option<ScaleSpec>,
    /// Cordons the nodes of the pods, and optionally evicts the pods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) drain: Option<DrainSpec>,
    /// Breaks nothing: restores a backup into a scratch instance and checks its data.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) restore: Option<Box<RestoreSpec>>,
}

/// Deletes or evicts the pinned pods. Each is addressed by UID, so its replacement is never hit.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct PodDeleteSpec {
    /// Number of pods. Defaults to 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) count: Option<Count>,
    /// `Delete` ignores PodDisruptionBudgets; `Evict` respects them. Defaults to `Delete`.
    #[serde(default)]
    pub(crate) how: PodRemoval,
    /// Termination grace period. Defaults to the pod's own. `0s` kills the pod immediately.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) grace: Option<DurationString>,
}

/// Method of removing a pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum PodRemoval {
    /// Delete the pod, ignoring its PodDisruptionBudget.
    #[default]
    Delete,
    /// Evict the pod, respecting its PodDisruptionBudget.
    Evict,
}

/// Isolates pods with a NetworkPolicy, which is deleted when the fault ends.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct PartitionSpec {
    /// Number of pods. Defaults to 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) count: Option<Count>,
    /// Duration of the partition.
    pub(crate) duration: DurationString,
    /// Traffic to block: `Ingress`, `Egress` or `Both`. Defaults to `Both`.
    #[serde(default)]
    pub(crate) direction: PartitionDirection,
}

/// Direction of the traffic that a partition blocks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum PartitionDirection {
    /// Block incoming traffic.
    Ingress,
    /// Block outgoing traffic.
    Egress,
    /// Block both directions.
    #[default]
    Both,
}

/// Runs a Job on the node of each pod that consumes CPU or memory, up to its resource limits.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct StressSpec {
    /// Number of pods whose nodes are stressed. Defaults to 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) count: Option<Count>,
    /// Duration of the stress.
    pub(crate) duration: DurationString,
    /// Container image of the Job.
    #[schemars(length(min = 1, max = 512))]
    pub(crate) image: String,
    /// Command to run in the container.
    #[schemars(length(min = 1, max = 64))]
    pub(crate) command: Vec<String>,
    /// Resource limits of the container, such as `cpu: "2"`, `memory: 1Gi`. firebreak requires
    /// both.
    pub(crate) limits: BTreeMap<String, String>,
}

/// Scales the workload down, and restores its replica count when the fault ends.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct ScaleSpec {
    /// Number of replicas to remove.
    pub(crate) by: Count,
    /// Time for which the workload stays scaled down.
    pub(crate) duration: DurationString,
}

/// Cordons the nodes of the pods, and uncordons them when the fault ends.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct DrainSpec {
    /// Number of pods whose nodes are cordoned. Defaults to 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) count: Option<Count>,
    /// Time for which the nodes stay cordoned.
    pub(crate) duration: DurationString,
    /// Whether to also evict the pods of the database or workload from these nodes. Defaults to
    /// false, which only prevents new pods from being scheduled there.
    #[serde(default)]
    pub(crate) evict: bool,
}
