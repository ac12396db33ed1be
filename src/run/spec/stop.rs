//! The EmergencyStop custom resource.

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::sanctioned::SubjectSpec;
use crate::policy::spec::Selector;
use crate::policy::spec::values::Rfc3339Time;

/// While an EmergencyStop exists, no experiment starts in its scope and running ones are aborted.
/// Delete it to lift the stop.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "EmergencyStop",
    plural = "emergencystops",
    shortname = "estop",
    category = "firebreak",
    status = "EmergencyStopStatus",
    derive = "PartialEq",
    doc = "While an EmergencyStop exists, no experiment starts in its scope and running ones are aborted.",
    printcolumn = r#"{"name": "Reason", "type": "string", "jsonPath": ".spec.reason"}"#,
    printcolumn = r#"{"name": "Stopping", "type": "integer", "jsonPath": ".status.stopping"}"#,
    printcolumn = r#"{"name": "Stopped", "type": "integer", "jsonPath": ".status.stopped"}"#,
    printcolumn = r#"{"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}"#
)]
#[serde(rename_all = "camelCase")]
pub struct EmergencyStopSpec {
    /// Human-readable reason for the stop.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    #[schemars(length(max = 1024))]
    pub reason: String,
    /// Experiments to stop. Defaults to all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub scope: Option<ScopeSpec>,
}

/// Scope of an EmergencyStop. An experiment must match both fields.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ScopeSpec {
    /// Selects experiments that hit pods in namespaces with these labels. Defaults to all
    /// namespaces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub namespaces: Option<Selector>,
    /// Selects experiments that hit this database or workload. Defaults to all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub database: Option<SubjectSpec>,
}

/// Observed state of an EmergencyStop.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct EmergencyStopStatus {
    /// Number of runs that are being stopped.
    #[serde(default)]
    pub stopping: u32,
    /// Number of runs that have been stopped.
    #[serde(default)]
    pub stopped: u32,
    /// Time since which the stop has been in force.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<Rfc3339Time>,
}
