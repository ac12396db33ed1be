//! The NotificationRoute custom resource.

pub(crate) mod outbox;

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::common::values::{DurationString, Rfc3339Time};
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
#[schemars(transform = add_max_backup_age)]
pub struct NotificationRouteSpec {
    /// Format of the requests: `Slack` or `CloudEvents`.
    pub format: NotificationFormat,
    /// The receiver's URL.
    pub url: SecretKeySpec,
    /// Key with which CloudEvents are signed: at least 24 random bytes in base64, optionally after
    /// `whsec_`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub signing_key: Option<SecretKeySpec>,
    /// PEM bundle of the CAs to trust. Defaults to the public CAs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ca: Option<SecretKeySpec>,
    /// Events to send. Defaults to all except `ExemptionCreated`, `StopReleased` and `RiskFound`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub events: Vec<NotificationEvent>,
    /// Outcomes for which `RunFinished` is sent. Defaults to all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub outcomes: Vec<RunOutcome>,
    /// Names of the namespaces whose events to send. Defaults to all. Events that are not limited to
    /// some namespaces are always sent.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 1024))]
    pub namespaces: Vec<String>,
    /// Age of a database's latest backup at which `BackupStale` is sent. Defaults to `26h`, or to two
    /// hours more than the longest interval of a less frequent schedule.
    #[serde(default, alias = "maxBackupAge", skip_serializing_if = "Option::is_none")]
    pub backup_max_age: Option<DurationString>,
    /// Time before the end of an Exemption at which `ExemptionExpiring` is sent. Defaults to `24h`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exemption_notice: Option<DurationString>,
    /// Name of this cluster, for receivers that serve several.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63), regex(pattern = r"^[A-Za-z0-9._-]+$"))]
    pub cluster: Option<String>,
}

/// Adds the alias `maxBackupAge` to the schema, and marks `backupMaxAge` as deprecated.
fn add_max_backup_age(schema: &mut schemars::Schema) {
    let Some(properties) = schema.get_mut("properties") else {
        return;
    };
    properties["maxBackupAge"] = properties["backupMaxAge"].clone();
    properties["backupMaxAge"]["description"] = "Deprecated alias of `maxBackupAge`.".into();
}

/// Format of a notification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum NotificationFormat {
    /// A message for an incoming webhook of Slack or a compatible service.
    Slack,
    /// A CloudEvent in structured mode, signed according to Standard Webhooks.
    CloudEvents,
}

/// A key of a Secret in firebreak's namespace.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SecretKeySpec {
    /// Name of the Secret. Defaults to `firebreak-notifications`, which firebreak may read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253), regex(pattern = r"^[a-z0-9][a-z0-9.-]*$"))]
    pub secret: Option<String>,
    /// The key.
    #[schemars(length(min = 1, max = 253))]
    pub key: String,
}

/// Type of a notification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = add_optional_events)]
pub enum NotificationEvent {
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
}

macro_rules! optional_events {
    ($($event:ident,)+) => {
        /// Any type of notification. [`NotificationEvent`] cannot get more variants, because callers match it.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
        pub(crate) enum Event {
            $($event,)+
            /// An event that routes send by default.
            #[serde(untagged)]
            Standard(NotificationEvent),
        }

        /// The events that were added to the schema later.
        const OPTIONAL_EVENTS: &[Event] = &[$(Event::$event,)+];
    };
}

// A new event goes here, so that stored routes send no more than they did.
optional_events! {
    ExemptionCreated,
    StopReleased,
    RiskFound,
    // Routes send these by default, because they occur only once their features are used.
    DatabaseDeleted,
    OverrideCreated,
    GuardRemoved,
}

impl From<NotificationEvent> for Event {
    fn from(event: NotificationEvent) -> Self {
        Self::Standard(event)
    }
}

impl std::fmt::Display for Event {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if let Self::Standard(event) = self {
            write!(f, "{event:?}")
        } else {
            write!(f, "{self:?}")
        }
    }
}

fn add_optional_events(schema: &mut schemars::Schema) {
    if let Some(variants) = schema.get_mut("oneOf").and_then(|list| list.as_array_mut()) {
        let schema_of = |event| serde_json::json!({"type": "string", "const": event});
        variants.extend(OPTIONAL_EVENTS.iter().map(schema_of));
    }
}

/// State of the deliveries of a route, from which a new leader continues.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct NotificationRouteStatus {
    /// Notifications that are not delivered yet, oldest first. At most 100 are listed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pending: Vec<Notification>,
    /// IDs of the current events that have been queued, so that none is sent again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub queued: Vec<String>,
    /// Time of the last delivery.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delivered_at: Option<Rfc3339Time>,
    /// Error of the last attempt, if it failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// Number of consecutive failed attempts.
    #[serde(default)]
    pub failures: u32,
    /// Time before which nothing is sent, after a failure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retry_at: Option<Rfc3339Time>,
    /// Number of notifications that were rejected, or not delivered within a day.
    #[serde(default)]
    pub dropped: u64,
    /// The value of the annotation `firebreak.dev/test` for which a test was last attempted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tested: Option<String>,
    /// Error of that test, if it failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub test_error: Option<String>,
}

/// One event to deliver.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(transform = outbox::add_run)]
pub struct Notification {
    /// Identifier, which is the same for every attempt.
    pub id: String,
    /// Type of the event.
    pub event: NotificationEvent,
    /// Time at which the event happened or was noticed.
    pub time: Rfc3339Time,
    /// Kind, namespace and name of the object that the event is about.
    pub subject: String,
    /// Namespaces that the event concerns. Empty if it concerns all.
    #[serde(default)]
    pub namespaces: Vec<String>,
    /// Outcome of the run, for `RunFinished`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outcome: Option<RunOutcome>,
    /// Human-readable description.
    pub message: String,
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
        for event in OPTIONAL_EVENTS {
            let is_default = [Event::DatabaseDeleted, Event::OverrideCreated, Event::GuardRemoved]
                .contains(event);
            let is_excepted = description.contains(&format!("`{event}`"));
            assert_ne!(is_default, is_excepted, "{event}: {description}");
        }
    }

    #[test]
    fn maximum_backup_age_has_two_spellings() {
        let schema = schemars::schema_for!(NotificationRouteSpec);
        for field in ["maxBackupAge", "backupMaxAge"] {
            assert!(schema.pointer(&format!("/properties/{field}")).is_some(), "{field}");
            let spec = serde_json::json!({"format": "Slack", "url": {"key": "url"}, field: "2h"});
            let spec: NotificationRouteSpec = serde_json::from_value(spec).unwrap();
            assert_eq!(spec.backup_max_age.unwrap().0.as_secs(), 7_200);
        }
    }
}
