//! The status of a NotificationRoute as the controller reads and writes it. The public structs, from
//! which the CRD is generated, cannot hold the optional events.

use serde::{Deserialize, Serialize};

use super::notification::Event;
use super::status::RunOutcome;
use crate::policy::spec::values::Rfc3339Time;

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
}
