//! The ExperimentSuite custom resource.

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::verbatim;
use crate::api::common::condition::Condition;
use crate::api::common::namespaces;
use crate::api::common::values::{DurationString, Rfc3339Time};
use crate::api::policy::Selector;

/// The steps that every selected database must pass, and how often.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "ExperimentSuite",
    plural = "experimentsuites",
    shortname = "suite",
    shortname = "suites",
    category = "firebreak",
    status = "ExperimentSuiteStatus",
    doc = "The steps that every selected database must pass, and how often.",
    printcolumn = r#"{"name": "Databases", "type": "integer", "jsonPath": ".status.selected"}"#,
    printcolumn = r#"{"name": "Proven", "type": "integer", "jsonPath": ".status.proven"}"#,
    printcolumn = r#"{"name": "Due", "type": "integer", "jsonPath": ".status.due"}"#,
    printcolumn = r#"{"name": "Failing", "type": "integer", "jsonPath": ".status.failing"}"#,
    printcolumn = r#"{"name": "Cannot-Run", "type": "integer", "jsonPath": ".status.cannotRun"}"#,
    printcolumn = r#"{"name": "Overdue", "type": "integer", "jsonPath": ".status.overdue"}"#,
    printcolumn = r#"{"name": "State", "type": "string", "jsonPath": ".status.conditions[?(@.type=='Ready')].reason"}"#,
    printcolumn = r#"{"name": "Reasons", "type": "string", "jsonPath": ".status.summary"}"#,
    printcolumn = r#"{"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}"#
)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ExperimentSuiteSpec {
    /// The databases to test. `{}` selects all.
    pub(crate) selector: DatabaseSelector,
    /// Time for which a pass counts, after which the step is due again. At least `10m`.
    pub(crate) every: DurationString,
    /// The steps, in order. One starts only while the passes of all earlier ones count.
    #[schemars(length(min = 1, max = 8))]
    pub(crate) steps: Vec<StepSpec>,
    /// Maximum number of open runs. Defaults to 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1, max = 20))]
    pub(crate) max_open_runs: Option<usize>,
    /// Minimum time between the starts of two runs. By default, all steps of all databases fill half of
    /// the time that the policies' windows allow in `every`, from `10s` to `1h` apart.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) start_interval: Option<DurationString>,
    /// Number of failing databases at which the suite starts no more runs. Defaults to 3; 0 means no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) stop_after_failures: Option<usize>,
    /// Number of databases up to which the selection may grow without pausing the suite. It may always
    /// double, or grow by 5, in a day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) expected_databases: Option<usize>,
    /// If true, the suite starts no runs.
    #[serde(default)]
    pub(crate) suspend: bool,
}

/// Conditions that a database must all meet.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct DatabaseSelector {
    /// A list of namespaces, or a label selector for them. Defaults to all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "namespaces::deserialize")]
    #[schemars(schema_with = "namespaces::schema")]
    namespaces: Option<Selector>,
    /// Label selector for the database's custom resource or workloads.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    labels: Option<Selector>,
    /// Engines as `firebreak databases` shows them, such as `postgresql`. Defaults to all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 64))]
    pub(crate) engines: Option<Vec<String>>,
    /// Databases to leave out, each as `NAMESPACE/NAME`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 1000))]
    pub(crate) except: Vec<String>,
}

/// One experiment for each database.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct StepSpec {
    /// `replica-loss`, `restore`, `failover`, `primary-shutdown`, `partition`, `chaos-mesh-partition`, or
    /// any other name if `experiment` has a fault.
    #[schemars(length(min = 1, max = 20))]
    pub(crate) name: String,
    /// Fields of a SanctionedExperiment's spec, merged over those of the step. In values,
    /// `$(suite.database)` and `$(suite.namespace)` stand for the database's name and namespace.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(schema_with = "verbatim")]
    pub(crate) experiment: Option<Value>,
}

/// Progress of a suite, from which a new leader continues.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ExperimentSuiteStatus {
    /// Number of databases in the suite.
    pub(crate) selected: usize,
    /// Number of databases that have passed every step within `every`.
    pub(crate) proven: usize,
    /// Number of databases whose next step is running or waits for its turn.
    pub(crate) due: usize,
    /// Number of databases that a failed run has stopped.
    pub(crate) failing: usize,
    /// Number of databases whose next step cannot run.
    pub(crate) cannot_run: usize,
    /// Number of databases that have been unproven for longer than `every`, or whose last three runs of a
    /// step proved nothing. They are among the three counts above.
    #[serde(default)]
    pub(crate) overdue: usize,
    /// Number of runs that are not closed.
    pub(crate) open_runs: usize,
    /// The most common reasons why databases are not proven.
    pub(crate) summary: String,
    /// Time at which the suite last started a run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) last_start: Option<Rfc3339Time>,
    /// Number of selected databases against which growth is measured.
    pub(crate) baseline: usize,
    /// Time at which `baseline` was set.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) baseline_at: Option<Rfc3339Time>,
    /// Progress of each database.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) databases: Vec<DatabaseProgress>,
    /// Conditions of the suite. `Ready` means that it starts runs.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) conditions: Vec<Condition>,
}

/// Progress of one database.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct DatabaseProgress {
    /// Namespace of the database and of its experiments.
    pub(crate) namespace: String,
    /// Name of the database.
    pub(crate) name: String,
    /// Kind of the database.
    pub(crate) kind: String,
    /// Part of the resource, if that represents several databases.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) unit: String,
    /// State of a failing step, or else of the first that is not proven.
    pub(crate) state: ProofState,
    /// Machine-readable reason for the state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) reason: Option<String>,
    /// Human-readable explanation of the state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) message: Option<String>,
    /// Time since which the database has not been found.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) missing_since: Option<Rfc3339Time>,
    /// Time since which the database has not been proven.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) unproven_since: Option<Rfc3339Time>,
    /// Whether it counts as overdue.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) overdue: bool,
    /// Progress of each step.
    pub(crate) steps: Vec<StepProgress>,
}

/// Progress of one step on one database.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct StepProgress {
    /// Name of the step.
    pub(crate) name: String,
    /// Name of its SanctionedExperiment.
    pub(crate) experiment: String,
    /// Hash of the step's spec. A pass counts only for the spec that it was run with.
    pub(crate) revision: String,
    /// State of the step.
    pub(crate) state: ProofState,
    /// Reason of the last run, unless it passed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) reason: Option<String>,
    /// Time of the last pass with a verified fault, unless a run has failed since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) passed_at: Option<Rfc3339Time>,
    /// Creation time of the last run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) tried_at: Option<Rfc3339Time>,
    /// Time before which a step that neither passed nor failed is not started again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) retry_at: Option<Rfc3339Time>,
    /// Creation times of the last runs in a row that neither passed nor failed, up to three.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) in_vain: Vec<Rfc3339Time>,
}

/// State of a step or a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum ProofState {
    /// It has passed within `every`.
    Proven,
    /// A run is open.
    Running,
    /// It waits for its turn.
    Due,
    /// It waits for another step.
    #[default]
    Waiting,
    /// Its last run failed.
    Failing,
    /// A policy or the state of the database rules out a run.
    CannotRun,
}

impl DatabaseProgress {
    pub(crate) fn key(&self) -> [&str; 4] {
        [&self.namespace, &self.name, &self.kind, &self.unit]
    }
}
