//! The status of a NotificationRoute as the controller reads and writes it. The public structs, from
//! which the CRD is generated, cannot hold the optional events.

use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};

use super::Event;
use crate::api::common::added;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::sanctioned::SubjectSpec;
use crate::api::experiment::status::RunOutcome;

/// The `NotificationRouteStatus` of the CRD, for any [`Event`]. The API server drops null fields.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Outbox {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) pending: Vec<Notification>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) queued: Vec<String>,
    pub(crate) delivered_at: Option<Rfc3339Time>,
    pub(crate) error: Option<String>,
    pub(crate) failures: u32,
    pub(crate) retry_at: Option<Rfc3339Time>,
    pub(crate) dropped: u64,
    pub(crate) tested: Option<String>,
    pub(crate) test_error: Option<String>,
}

/// The `Notification` of the CRD, for any [`Event`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Notification {
    pub(crate) id: String,
    pub(crate) event: Event,
    pub(crate) time: Rfc3339Time,
    pub(crate) subject: String,
    #[serde(default)]
    pub(crate) namespaces: Vec<String>,
    pub(crate) outcome: Option<RunOutcome>,
    pub(crate) message: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) run: Option<NotifiedRun>,
}

/// The run that the event is about. These are fields of a CloudEvent's `data`.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct NotifiedRun {
    /// The database or workload.
    pub(crate) target: Option<SubjectSpec>,
    /// Action of the first fault, such as `PodKill`, or `Restore` for a restore drill.
    pub(crate) fault: Option<String>,
    /// Machine-readable reason for the outcome.
    pub(crate) reason: Option<String>,
    /// True if the outcome says whether the target recovers.
    pub(crate) conclusive: Option<bool>,
    /// Whether the target recovered, if that is known.
    pub(crate) recovered: Option<bool>,
    /// Upper bound of the recovery time.
    pub(crate) recovery_seconds: Option<f64>,
    /// Total time in which clients were not served.
    pub(crate) downtime_seconds: Option<f64>,
    /// Duration of a drill's restore.
    pub(crate) restore_seconds: Option<u64>,
    /// True if no probe watched the fault.
    pub(crate) availability_not_measured: Option<bool>,
}

pub(super) fn add_run(schema: &mut Schema) {
    added::add::<NotifiedRun>(schema, "/run");
}
