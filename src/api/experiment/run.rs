//! The ExperimentRun custom resource.

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::sanctioned::SanctionedExperimentSpec;
use super::status::ExperimentRunStatus;
use crate::api::common::values::Rfc3339Time;

/// One execution of a sanctioned experiment. Its status records everything that happened.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "ExperimentRun",
    plural = "experimentruns",
    shortname = "run",
    shortname = "runs",
    namespaced,
    category = "firebreak",
    status = "ExperimentRunStatus",
    derive = "PartialEq",
    doc = "One execution of a sanctioned experiment. Its status records everything that happened.",
    printcolumn = r#"{"name": "Experiment", "type": "string", "jsonPath": ".spec.experiment"}"#,
    printcolumn = r#"{"name": "Phase", "type": "string", "jsonPath": ".status.phase"}"#,
    printcolumn = r#"{"name": "Outcome", "type": "string", "jsonPath": ".status.outcome"}"#,
    printcolumn = r#"{"name": "Reason", "type": "string", "jsonPath": ".status.reason"}"#,
    printcolumn = r#"{"name": "Targets", "type": "string", "jsonPath": ".status.pinned[*].name"}"#,
    printcolumn = r#"{"name": "Recovery", "type": "string", "jsonPath": ".status.recovery.took"}"#,
    printcolumn = r#"{"name": "Verified", "type": "boolean", "jsonPath": ".status.injection.verified"}"#,
    printcolumn = r#"{"name": "Availability", "type": "string", "jsonPath": ".status.checks[?(@.name=='Availability')].seen"}"#,
    printcolumn = r#"{"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}"#
)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schemars(extend("x-kubernetes-validations" = [{
    "rule": "self.experiment == oldSelf.experiment && (has(self.dryRun) && self.dryRun) == (has(oldSelf.dryRun) && oldSelf.dryRun)",
    "message": "experiment and dryRun are immutable; create a new run",
}, {
    "rule": "!has(oldSelf.tick) || has(self.tick) && self.tick == oldSelf.tick",
    "message": "tick is immutable once set; create a new run",
}, {
    "rule": "!has(oldSelf.frozen) || has(self.frozen) && self.frozen == oldSelf.frozen",
    "message": "frozen is immutable once set",
}, {
    "rule": "!has(oldSelf.abort) || !oldSelf.abort || has(self.abort) && self.abort",
    "message": "abort cannot be unset",
}]))]
pub struct ExperimentRunSpec {
    /// Name of the SanctionedExperiment, in the same namespace.
    #[schemars(length(min = 1, max = 63))]
    pub experiment: String,
    /// Scheduled time that the run was created for. Absent if the run was started manually.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tick: Option<Rfc3339Time>,
    /// Snapshot of the experiment's spec when the run was created. Set by firebreak.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub frozen: Option<Box<SanctionedExperimentSpec>>,
    /// If true, all checks are performed but nothing is injected.
    #[serde(default)]
    pub dry_run: bool,
    /// Set to true to abort the run.
    #[serde(default)]
    pub abort: bool,
    /// Set this to approve the run. Its text is a comment: the annotation `firebreak.dev/approver` holds
    /// the authenticated user.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub approved_by: Option<String>,
}
