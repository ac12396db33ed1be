//! The HistoryPage custom resource.

pub(crate) mod database_record;
pub(crate) mod deletion;
pub(crate) mod intervention;

use std::ops::Deref;

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::sanctioned::SubjectSpec;
use crate::api::experiment::status::RunOutcome;
use crate::base::advice::StoredAdvice;
use crate::base::object::Object;
use database_record::DatabaseRecord;
use deletion::DeletionRecord;
use intervention::Intervention;

/// The denials, the finished runs or the deletions of one day in UTC. Only firebreak writes it.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "HistoryPage",
    plural = "historypages",
    derive = "PartialEq",
    doc = "The denials, finished runs, deletions or interventions of one day in UTC, with a name such as denials-DATE. Written only by firebreak."
)]
#[serde(rename_all = "camelCase")]
pub struct HistoryPageSpec {
    /// At most 250 distinct denials.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) denials: Vec<DenialRecord>,
    /// Number of denied requests that are not in `denials`, because there were too many.
    #[serde(default)]
    pub(crate) dropped: u64,
    /// At most 1,000 finished runs.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) runs: Vec<RunSummary>,
    /// The admitted requests that deleted a database or destroyed its data.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) deletions: Vec<DeletionRecord>,
    /// The overrides that were created, the chaos objects that were asked to stop, and the guards that were removed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) interventions: Vec<Intervention>,
    /// One database, from its creation to its deletion. It holds names of Secrets, and no secret.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) database: Option<DatabaseRecord>,
}

impl HistoryPageSpec {
    /// Reads the spec of a HistoryPage.
    pub(crate) fn read(page: &Object) -> serde_json::Result<Self> {
        Self::deserialize(&page.value()["spec"])
    }
}

/// The requests of one user for one object that were denied for the same reasons.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct DenialRecord {
    /// Time of the first request.
    pub(crate) first: Rfc3339Time,
    /// Time of the last request.
    pub(crate) last: Rfc3339Time,
    /// Number of requests.
    pub(crate) count: u64,
    /// Name of the user.
    pub(crate) user: String,
    /// Kind of the object.
    pub(crate) kind: String,
    /// Namespace of the object, if it has one.
    #[serde(default)]
    pub(crate) namespace: String,
    /// Name of the object.
    pub(crate) name: String,
    /// True if the requests were admitted only because the policies are in Audit mode.
    #[serde(default)]
    pub(crate) audit: bool,
    /// Reasons of the violations.
    #[serde(default)]
    pub(crate) reasons: Vec<String>,
    /// Names of the violated policies.
    #[serde(default)]
    pub(crate) policies: Vec<String>,
    /// Start of the message for the last request.
    #[serde(default)]
    pub(crate) message: String,
    /// What the denial of the last request advised, unless that was too long to keep.
    #[serde(default, skip_serializing_if = "StoredAdvice::is_empty")]
    pub(crate) remedy: StoredAdvice,
}

/// The main facts of a run, which outlive it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RunSummary {
    /// Namespace of the run.
    pub(crate) namespace: String,
    /// Name of the run.
    pub(crate) name: String,
    /// Name of its SanctionedExperiment.
    pub(crate) experiment: String,
    /// Time at which the run was closed, or else created.
    pub(crate) time: Rfc3339Time,
    /// The database or workload.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) target: Option<SubjectSpec>,
    /// Action of the first fault, such as `PodKill`, or `Restore` for a restore drill.
    #[serde(default)]
    pub(crate) fault: String,
    /// True if the run targeted a pod that was known to be the primary.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) primary: bool,
    /// Outcome of the run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) outcome: Option<RunOutcome>,
    /// Machine-readable reason for the outcome.
    #[serde(default)]
    pub(crate) reason: String,
    /// True if the outcome says whether the target recovers. A run that was skipped, was stopped by
    /// a user, or passed without a verified fault does not.
    #[serde(default)]
    pub(crate) conclusive: bool,
    /// Upper bound of the recovery time, in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) recovery_milliseconds: Option<u64>,
    /// Duration of a drill's restore, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) restore_seconds: Option<u64>,
    /// Age of the data that a drill recovered, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) data_age_seconds: Option<u64>,
    /// Name of the user who approved the run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) approved_by: Option<String>,
}

/// A run as reports show it: its summary, and what its page records in an annotation.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ReportedRun {
    #[serde(flatten)]
    pub(crate) stored: RunSummary,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) availability_not_measured: bool,
    /// Whether a conclusive run ended without a recovery of its target.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) not_recovered: bool,
    /// Known only while the run exists.
    #[serde(skip)]
    pub(crate) recovery_deadline_seconds: Option<f64>,
    #[serde(skip)]
    pub(crate) requester: Option<String>,
    /// Names of the Exemptions that admitted it.
    #[serde(skip)]
    pub(crate) exemptions: Vec<String>,
}

impl Deref for ReportedRun {
    type Target = RunSummary;

    fn deref(&self) -> &RunSummary {
        &self.stored
    }
}
