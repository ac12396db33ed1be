//! Status of an ExperimentRun. It holds the complete state of the run, so a new leader needs
//! nothing else to continue it.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::clients::ClientsStatus;
use super::recovery::{RecoveryStatus, ResilienceMetrics, WorstObservedStatus};
use super::restore::RestoreStatus;
use super::series::RunSeries;
use super::verbatim;
use crate::api::common::values::Rfc3339Time;

/// Phase of a run. Phases only advance, in this order.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize, JsonSchema,
)]
pub enum RunPhase {
    /// The run was created and has not started.
    #[default]
    Pending,
    /// Pre-flight checks are being evaluated.
    Preflight,
    /// A backup is being taken.
    BackingUp,
    /// Victims are being selected and reserved.
    Reserving,
    /// The fault is being injected.
    Injecting,
    /// The fault is in effect.
    Active,
    /// The fault is being ended and cleaned up.
    Reverting,
    /// The run is waiting for recovery.
    Verifying,
    /// Reservations are being released.
    Closing,
    /// The run is finished.
    Closed,
}

/// Outcome of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub enum RunOutcome {
    /// The target recovered in time, with no breach and no data loss.
    Passed,
    /// The target recovered late or not at all, or data was lost.
    Failed,
    /// The fault was ended early.
    Aborted,
    /// The observations are insufficient to determine the result.
    Inconclusive,
    /// Nothing was injected, deliberately.
    Skipped,
    /// Nothing was injected, because of an error.
    Error,
}

/// The state of the probe that a run adds to measure lost writes.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) struct DefaultProbeStatus {
    /// Whether the run has the probe.
    pub(crate) enabled: bool,
    /// Why it has not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) message: Option<String>,
}

impl ExperimentRunStatus {
    pub(crate) fn has_default_probe(&self) -> bool {
        self.default_probe.as_ref().is_some_and(|probe| probe.enabled)
    }
}

/// Observed state of a run.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(extend("x-kubernetes-validations" = [{
    "rule": "!has(oldSelf.phase) || has(self.phase) && {'Pending': 0, 'Preflight': 1, 'BackingUp': 2, 'Reserving': 3, 'Injecting': 4, 'Active': 5, 'Reverting': 6, 'Verifying': 7, 'Closing': 8, 'Closed': 9}[self.phase] >= {'Pending': 0, 'Preflight': 1, 'BackingUp': 2, 'Reserving': 3, 'Injecting': 4, 'Active': 5, 'Reverting': 6, 'Verifying': 7, 'Closing': 8, 'Closed': 9}[oldSelf.phase]",
    "message": "phase cannot move backwards",
}, {
    "rule": "!has(oldSelf.fence) || has(self.fence) && self.fence == oldSelf.fence",
    "message": "fence is immutable once set",
}, {
    "rule": "!has(oldSelf.pinned) || has(self.pinned) && self.pinned == oldSelf.pinned",
    "message": "pinned is immutable once set",
}, {
    "rule": "!has(oldSelf.epoch) || has(self.epoch) && self.epoch >= oldSelf.epoch",
    "message": "epoch cannot decrease",
}]))]
pub struct ExperimentRunStatus {
    /// Current phase. Phases only advance, from `Pending` to `Closed`.
    #[serde(default)]
    pub phase: RunPhase,
    /// Outcome of the run, once it is decided. `Skipped` and `Error` mean that nothing was
    /// injected, deliberately or because of an error; `Error` is also used if the status was
    /// tampered with.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outcome: Option<RunOutcome>,
    /// Machine-readable reason for the outcome.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Human-readable explanation of the outcome.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Counter that is incremented on every change of this status.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) epoch: Option<u64>,
    /// Time at which the current phase started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<Rfc3339Time>,
    /// Results of the pre-flight checks, and `Availability` with what the probes measured during the fault.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) checks: Vec<CheckStatus>,
    /// Number of consecutive observations in which all pre-flight checks passed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) good_looks: Option<u32>,
    /// Time since which all pre-flight checks have passed continuously.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) good_since: Option<Rfc3339Time>,
    /// Whether the run has added a probe that writes. It tries that if it may hit a primary, and its experiment has
    /// no SQL probe.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) default_probe: Option<DefaultProbeStatus>,
    /// The backup that the run took, or the existing one that it accepted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) backup: Option<RunBackupStatus>,
    /// The pods that the run may hit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pinned: Option<Vec<PinnedPod>>,
    /// State of all members when the targets were chosen.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) before: Vec<MemberStatus>,
    /// True if the primary was known when the targets were chosen.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) primary_told: bool,
    /// `metadata.generation` of the database when the targets were chosen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) generation: Option<i64>,
    /// Changes to revert when the fault ends. Recorded before anything is changed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub undo: Vec<UndoStatus>,
    /// The chaos object that injects the fault.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub chaos_object: Option<ChaosObject>,
    /// Token that a chaos object must carry, in the annotation `firebreak.dev/fence`, to count as
    /// this run's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fence: Option<String>,
    /// Digest of the policies and exemptions under which the run was allowed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) policies: Option<String>,
    /// Names of the policies that protected the target at that time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) policy_names: Option<Vec<String>>,
    /// Deadline for injecting the fault.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) inject_by: Option<Rfc3339Time>,
    /// Time at which injection was first requested. Earlier changes to the targets are not
    /// attributed to the fault.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) asked_at: Option<Rfc3339Time>,
    /// Time at which the fault was observed to be in effect.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub injected_at: Option<Rfc3339Time>,
    /// Addresses at which the targets of a partition accepted connections before the fault, by pod
    /// name.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) endpoints: BTreeMap<String, String>,
    /// Whether firebreak observed the fault itself, and how.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) injection: Option<InjectionStatus>,
    /// Time at which the fault is due to end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) fault_ends_at: Option<Rfc3339Time>,
    /// Observations made while the fault was in effect.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) watch: Option<WatchStatus>,
    /// Worst values observed since injection.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub worst: Option<WorstObservedStatus>,
    /// Reason for ending the fault, and progress of the revert.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub revert: Option<RevertStatus>,
    /// Progress and duration of the recovery.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recovery: Option<RecoveryStatus>,
    /// Measurements of the run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) metrics: Option<ResilienceMetrics>,
    /// What the safety probes saw from injection until the run ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) clients: Option<ClientsStatus>,
    /// 100 if the run passed, or 75 if it did so with over 30 seconds of downtime. 50 if the target recovered in time with its data intact, but the run
    /// failed or breached a safety condition. 0 if it did not recover in time, lost data or had a
    /// split brain. Absent if the run says nothing about the target.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub score: Option<u32>,
    /// Progress and measurements of a restore drill.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) restore: Option<RestoreStatus>,
    /// Samples of the probes and members, for charts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) series: Option<RunSeries>,
    /// Notable events of the run, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub timeline: Vec<TimelineEntry>,
}

/// Evidence that a fault was injected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct InjectionStatus {
    /// True if firebreak observed the fault's effect. A report by the chaos tool is not enough.
    pub(crate) verified: bool,
    /// What firebreak observed, or why it could not verify the fault.
    pub(crate) evidence: String,
}

/// Result of one pre-flight check.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct CheckStatus {
    /// Name of the check.
    pub(crate) name: String,
    /// `Good`: passed. `Bad`: failed. `Waiting`: not passed yet, and awaited. `Unknown`: could not
    /// be determined.
    pub(crate) result: CheckOutcome,
    /// Human-readable description of what was observed.
    pub(crate) seen: String,
    /// Time since which the check has had this result.
    pub(crate) at: Rfc3339Time,
}

/// Result of a check or probe.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum CheckOutcome {
    /// Passed.
    Good,
    /// Failed.
    Bad,
    /// Not passed yet, and awaited.
    Waiting,
    /// Could not be determined.
    Unknown,
}

/// One evaluated check, before it is stored with its time.
#[derive(Debug, Clone, PartialEq)]
pub struct Check {
    /// Name of the check.
    pub name: String,
    /// Result of the check.
    pub result: CheckOutcome,
    /// Human-readable detail.
    pub seen: String,
}

/// The backup that a run relies on.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RunBackupStatus {
    /// Name of the backup, if the run requested it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) name: Option<String>,
    /// Time at which the backup finished.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) finished_at: Option<Rfc3339Time>,
}

/// A pod that the run may hit. A replacement with the same name may not be hit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct PinnedPod {
    /// Namespace of the pod.
    pub(crate) namespace: String,
    /// Name of the pod.
    pub(crate) name: String,
    /// UID of the pod.
    pub uid: String,
    /// Whether the pod was, or may have been, the primary when it was chosen.
    #[serde(default)]
    pub(crate) primary: bool,
    /// Node that the pod ran on.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) node: String,
}

/// State of a member when the targets were chosen.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct MemberStatus {
    /// Namespace of the pod.
    pub(crate) namespace: String,
    /// Name of the pod.
    pub(crate) name: String,
    /// UID of the pod.
    pub(crate) uid: String,
    /// Total restart count of the pod's containers.
    #[serde(default)]
    pub(crate) restarts: u32,
    /// Whether the pod was ready.
    #[serde(default)]
    pub(crate) ready: bool,
    /// Whether the pod was, or may have been, the primary.
    #[serde(default)]
    pub(crate) primary: bool,
}

/// A change to revert when the fault ends.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct UndoStatus {
    /// Action that reverts the change. `Rank` restores a pod's deletion cost, `Scale` restores a
    /// replica count, and `Uncordon` uncordons a node. `Delete` deletes a created object, and is no
    /// longer written.
    pub what: UndoAction,
    /// API version of the object, including the group.
    pub api_version: String,
    /// Kind of the object.
    pub kind: String,
    /// Namespace of the object; empty for cluster-scoped kinds.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub namespace: String,
    /// Name of the object.
    pub name: String,
    /// Replica count to restore, for `Scale`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replicas: Option<u32>,
    /// Whether the object was observed to be back in its original state.
    #[serde(default)]
    pub done: bool,
}

/// Action that reverts a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum UndoAction {
    /// Delete an object that was created. No longer written: runs find such objects by their label.
    Delete,
    /// Restore the deletion cost of a pod that was marked to be removed first from its Deployment.
    Rank,
    /// Restore the replica count of a workload.
    Scale,
    /// Uncordon a node.
    Uncordon,
}

/// The chaos object of a run.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ChaosObject {
    /// API version of the object, including the group.
    pub api_version: String,
    /// Kind of the object.
    pub kind: String,
    /// Namespace of the object.
    pub namespace: String,
    /// Name of the object.
    pub name: String,
    /// UID of the object, once it has been created.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uid: Option<String>,
    /// The full manifest to create.
    #[schemars(schema_with = "verbatim")]
    pub object: Value,
}

/// Observations made while the fault was in effect.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct WatchStatus {
    /// Time of the last complete observation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) last_sample: Option<Rfc3339Time>,
    /// Safety conditions that are currently violated.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) breaches: Vec<BreachStatus>,
    /// Pods that were observed to be gone, restarted or not ready because of the fault.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) hit: Vec<String>,
    /// Pods that replaced pinned pods, each as name and UID. A fault may cause at most one
    /// replacement per pinned pod.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) successors: Vec<String>,
}

/// A violated safety condition.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct BreachStatus {
    /// The condition, named by the reason with which it aborts the run.
    pub(crate) reason: String,
    /// Time at which the violation was first observed.
    pub(crate) since: Rfc3339Time,
    /// Number of consecutive observations of the violation.
    pub(crate) samples: u32,
    /// Human-readable description of what was observed.
    pub(crate) seen: String,
}

/// Progress of ending a fault.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct RevertStatus {
    /// Reason for ending the fault: `DurationOver`, or the reason of an abort.
    pub reason: String,
    /// Time at which the run decided to end the fault.
    pub requested_at: Rfc3339Time,
    /// Time of the first attempt to delete the chaos object because it did not stop.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) deleted_at: Option<Rfc3339Time>,
    /// Time since which the revert is stuck and needs manual attention.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stuck_since: Option<Rfc3339Time>,
    /// Time at which nothing of the fault remained.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) reverted_at: Option<Rfc3339Time>,
}

/// One entry in the timeline of a run.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct TimelineEntry {
    /// Time of the event.
    pub at: Rfc3339Time,
    /// Phase in which the event occurred.
    pub phase: RunPhase,
    /// Human-readable description of the event.
    pub what: String,
}
