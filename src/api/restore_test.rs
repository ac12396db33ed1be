//! The RestoreTest custom resource.

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::common::values::Rfc3339Time;
use crate::base::object::Object;

/// The last restore drill that passed for one database. Only firebreak writes it.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "RestoreTest",
    plural = "restoretests",
    namespaced,
    category = "firebreak",
    derive = "PartialEq",
    doc = "The last restore drill that passed for one database in this namespace, and later ones that failed; or the notice that it was deleted. Written only by firebreak.",
    printcolumn = r#"{"name": "Database", "type": "string", "jsonPath": ".spec.database.name"}"#,
    printcolumn = r#"{"name": "Restored", "type": "date", "jsonPath": ".spec.restoredAt"}"#,
    printcolumn = r#"{"name": "Seconds", "type": "integer", "jsonPath": ".spec.restoreSeconds"}"#,
    printcolumn = r#"{"name": "Run", "type": "string", "jsonPath": ".spec.run"}"#,
    printcolumn = r#"{"name": "Failed", "type": "date", "jsonPath": ".spec.failure.startedAt"}"#
)]
#[serde(rename_all = "camelCase")]
pub struct RestoreTestSpec {
    /// The database whose backup was restored.
    pub(crate) database: TestedDatabase,
    /// Time at which the drill finished. A time in the future proves nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) restored_at: Option<Rfc3339Time>,
    /// Name of the ExperimentRun, which may since have been deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) run: Option<String>,
    /// Duration of the restore, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) restore_seconds: Option<u64>,
    /// Age of the recovered data, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) data_age_seconds: Option<u64>,
    /// A drill that found the latest backup damaged or incomplete. Backups until then do not count. A drill that passes removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) failure: Option<FailedDrill>,
    /// A drill that failed in another way, such as an assertion. A drill that passes removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) other_failure: Option<FailedDrill>,
    /// The experiments whose last drill failed without finding damage.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) failed_experiments: Vec<FailedExperiment>,
}

impl RestoreTestSpec {
    /// Reads the spec of a stored RestoreTest. One that cannot be read records nothing.
    pub(crate) fn read(test: &Object) -> Self {
        Self::deserialize(&test.value()["spec"]).unwrap_or_default()
    }
}

/// Reference to the database of a RestoreTest.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) struct TestedDatabase {
    /// Name of the database. Informational.
    pub(crate) name: String,
    /// UID of the operator's custom resource, or else of the workload. The test does not count for
    /// a database that was recreated, and so has another UID.
    pub(crate) uid: String,
}

/// A drill that failed.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct FailedDrill {
    /// Time at which the restore started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) started_at: Option<String>,
    /// Name of the ExperimentRun, which may since have been deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) run: Option<String>,
    /// What is wrong with the backup, or else the reason of the run.
    // A null in the merge patch removes the message of an earlier failure.
    pub(crate) message: Option<String>,
}

/// The last drill of one experiment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) struct FailedExperiment {
    /// Name of the SanctionedExperiment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) experiment: Option<String>,
    /// How it failed.
    #[serde(flatten)]
    pub(crate) drill: FailedDrill,
}
