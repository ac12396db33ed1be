//! The NotificationRoute custom resource.

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::common::values::{DurationString, Rfc3339Time};
use crate::api::experiment::sanctioned::SubjectSpec;
use crate::api::experiment::status::RunOutcome;

/// Sends selected events to one receiver.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "NotificationRoute",
    plural = "notificationroutes",
    category = "firebreak",
    status = "NotificationRouteStatus",
    derive = "PartialEq",
    doc = "Sends selected events to a Slack-compatible webhook, or as signed CloudEvents.",
    printcolumn = r#"{"name": "Format", "type": "string", "jsonPath": ".spec.format"}"#,
    printcolumn = r#"{"name": "Delivered", "type": "date", "jsonPath": ".status.deliveredAt"}"#,
    printcolumn = r#"{"name": "Error", "type": "string", "jsonPath": ".status.error"}"#,
    printcolumn = r#"{"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}"#
)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schemars(extend("x-kubernetes-validations" = [{
    "rule": "has(self.signingKey) == (self.format == 'CloudEvents')",
    "message": "signingKey must be set if and only if format is CloudEvents",
}, {
    "rule": "!has(self.maxBackupAge) || !has(self.backupMaxAge)",
    "message": "backupMaxAge is a deprecated alias of maxBackupAge; set only maxBackupAge",
}]))]
#[schemars(transform = add_backup_max_age)]
pub struct NotificationRouteSpec {
    /// Format of the requests: `Slack` or `CloudEvents`.
    pub(crate) format: NotificationFormat,
    /// The receiver's URL.
    pub(crate) url: SecretKeySpec,
    /// Key with which CloudEvents are signed: at least 24 random bytes in base64, optionally after
    /// `whsec_`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) signing_key: Option<SecretKeySpec>,
    /// PEM bundle of the CAs to trust. Defaults to the public CAs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) ca: Option<SecretKeySpec>,
    /// Events to send. Defaults to all except `ExemptionCreated`, `StopReleased` and `RiskFound`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub(crate) events: Vec<NotificationEvent>,
    /// Outcomes for which `RunFinished` is sent. Defaults to all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub(crate) outcomes: Vec<RunOutcome>,
    /// Names of the namespaces whose events to send. Defaults to all. Events that are not limited to
    /// some namespaces are always sent.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 1024))]
    pub(crate) namespaces: Vec<String>,
    /// Age of a database's latest backup at which `BackupStale` is sent. Defaults to `26h`, or to two
    /// hours more than the longest interval of a less frequent schedule.
    #[serde(default, alias = "backupMaxAge", skip_serializing_if = "Option::is_none")]
    pub(crate) max_backup_age: Option<DurationString>,
    /// Time before the end of an Exemption at which `ExemptionExpiring` is sent. Defaults to `24h`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) exemption_notice: Option<DurationString>,
    /// Name of this cluster, for receivers that serve several.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63), regex(pattern = r"^[A-Za-z0-9._-]+$"))]
    pub(crate) cluster: Option<String>,
}

/// Stored routes may have the field under this name, which the API server would otherwise drop.
fn add_backup_max_age(schema: &mut schemars::Schema) {
    let Some(properties) = schema.get_mut("properties") else {
        return;
    };
    properties["backupMaxAge"] = properties["maxBackupAge"].clone();
    properties["backupMaxAge"]["description"] = "Deprecated alias of `maxBackupAge`.".into();
}

/// Format of a notification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum NotificationFormat {
    /// A message for an incoming webhook of Slack or a compatible service.
    Slack,
    /// A CloudEvent in structured mode, signed according to Standard Webhooks.
    CloudEvents,
}

/// A key of a Secret in firebreak's namespace.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct SecretKeySpec {
    /// Name of the Secret. Defaults to `firebreak-notifications`, which firebreak may read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253), regex(pattern = r"^[a-z0-9][a-z0-9.-]*$"))]
    pub(crate) secret: Option<String>,
    /// The key.
    #[schemars(length(min = 1, max = 253))]
    pub(crate) key: String,
}

/// Type of a notification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum NotificationEvent {
    /// A run has finished.
    RunFinished,
    /// A run or an experiment waits for approval.
    ApprovalNeeded,
    /// Live chaos violates a policy or a safety condition, or was aborted for that.
    Breach,
    /// An EmergencyStop is in force.
    EmergencyStop,
    /// Failures have stopped the schedule of an experiment.
    ScheduleStopped,
    /// A database has no recent backup.
    BackupStale,
    /// An Exemption is about to expire.
    ExemptionExpiring,
    /// A user has asked for a test. It is sent whatever `events` says.
    Test,
    /// An Exemption was created.
    ExemptionCreated,
    /// An EmergencyStop was deleted.
    StopReleased,
    /// A database has a new risk.
    RiskFound,
    /// A database was deleted.
    DatabaseDeleted,
    /// An override was created.
    OverrideCreated,
    /// Databases have lost their guard.
    GuardRemoved,
}

impl NotificationEvent {
    /// Whether a route without `events` sends it. A new event may be sent by default only if it
    /// occurs with a new feature, so that stored routes send no more than they did.
    pub(crate) fn is_sent_by_default(self) -> bool {
        match self {
            Self::RunFinished
            | Self::ApprovalNeeded
            | Self::Breach
            | Self::EmergencyStop
            | Self::ScheduleStopped
            | Self::BackupStale
            | Self::ExemptionExpiring
            | Self::Test
            | Self::DatabaseDeleted
            | Self::OverrideCreated
            | Self::GuardRemoved => true,
            Self::ExemptionCreated | Self::StopReleased | Self::RiskFound => false,
        }
    }
}

/// State of the deliveries of a route, from which a new leader continues.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct NotificationRouteStatus {
    /// Notifications that are not delivered yet, oldest first. At most 100 are listed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) pending: Vec<Notification>,
    /// IDs of the current events that have been queued, so that none is sent again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) queued: Vec<String>,
    /// Time of the last delivery.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) delivered_at: Option<Rfc3339Time>,
    /// Error of the last attempt, if it failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) error: Option<String>,
    /// Number of consecutive failed attempts.
    #[serde(default)]
    pub(crate) failures: u32,
    /// Time before which nothing is sent, after a failure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) retry_at: Option<Rfc3339Time>,
    /// Number of notifications that were rejected, or not delivered within a day.
    #[serde(default)]
    pub(crate) dropped: u64,
    /// The value of the annotation `firebreak.dev/test` for which a test was last attempted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) tested: Option<String>,
    /// Error of that test, if it failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) test_error: Option<String>,
}

/// One event to deliver.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Notification {
    /// Identifier, which is the same for every attempt.
    pub(crate) id: String,
    /// Type of the event.
    pub(crate) event: NotificationEvent,
    /// Time at which the event happened or was noticed.
    pub(crate) time: Rfc3339Time,
    /// Kind, namespace and name of the object that the event is about.
    pub(crate) subject: String,
    /// Namespaces that the event concerns. Empty if it concerns all.
    #[serde(default)]
    pub(crate) namespaces: Vec<String>,
    /// Outcome of the run, for `RunFinished`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) outcome: Option<RunOutcome>,
    /// Human-readable description.
    pub(crate) message: String,
    /// The run that the event is about. These are fields of a CloudEvent's `data`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) run: Option<NotifiedRun>,
}

/// The facts of a run in a notification.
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

/// Annotation of a route whose every new value asks for a test.
pub(crate) const TEST_ANNOTATION: &str = "firebreak.dev/test";

/// Whether Kubernetes accepts this as a key of a Secret.
pub(crate) fn is_secret_key(key: &str) -> bool {
    key.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn description_of_events_names_each_optional_one() {
        let schema = schemars::schema_for!(NotificationRouteSpec);
        let description = schema.pointer("/properties/events/description").unwrap().to_string();
        let variants =
            schema.pointer("/$defs/NotificationEvent/oneOf").unwrap().as_array().unwrap();
        for variant in variants {
            let event = NotificationEvent::deserialize(&variant["const"]).unwrap();
            let is_excepted = description.contains(&format!("`{event:?}`"));
            assert_ne!(event.is_sent_by_default(), is_excepted, "{event:?}: {description}");
        }
    }

    #[test]
    fn maximum_backup_age_has_two_spellings() {
        let schema = schemars::schema_for!(NotificationRouteSpec);
        for field in ["maxBackupAge", "backupMaxAge"] {
            assert!(schema.pointer(&format!("/properties/{field}")).is_some(), "{field}");
            let spec = serde_json::json!({"format": "Slack", "url": {"key": "url"}, field: "2h"});
            let spec: NotificationRouteSpec = serde_json::from_value(spec).unwrap();
            assert_eq!(spec.max_backup_age.unwrap().0.as_secs(), 7_200);
        }
    }
}
