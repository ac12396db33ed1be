//! The SanctionedExperiment custom resource.

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::clients::{LoadSpec, ObjectivesSpec};
use super::native::NativeSpec;
use super::probe::{BreakerSpec, ProbeSpec};
use super::restore::RestoreSpec;
use super::status::RunOutcome;
use super::verbatim;
use crate::api::common::condition::Condition;
use crate::api::common::values::{Count, DurationString, Rfc3339Time};

/// An experiment that may run unattended: its fault, target, schedule and safety checks.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "SanctionedExperiment",
    plural = "sanctionedexperiments",
    shortname = "se",
    namespaced,
    category = "firebreak",
    status = "SanctionedExperimentStatus",
    derive = "PartialEq",
    doc = "An experiment that may run unattended: its fault, target, schedule and safety checks.",
    printcolumn = r#"{"name": "Target", "type": "string", "jsonPath": ".status.target"}"#,
    printcolumn = r#"{"name": "Schedule", "type": "string", "jsonPath": ".spec.schedules[*].schedule"}"#,
    printcolumn = r#"{"name": "Suspended", "type": "boolean", "jsonPath": ".spec.suspend"}"#,
    printcolumn = r#"{"name": "Next", "type": "string", "jsonPath": ".status.nextTicks[0]"}"#,
    printcolumn = r#"{"name": "Last", "type": "string", "jsonPath": ".status.lastOutcome"}"#,
    printcolumn = r#"{"name": "Ready", "type": "string", "jsonPath": ".status.conditions[?(@.type=='Ready')].status"}"#,
    printcolumn = r#"{"name": "Verified", "type": "boolean", "jsonPath": ".status.lastVerified"}"#,
    printcolumn = r#"{"name": "Availability", "type": "string", "jsonPath": ".status.conditions[?(@.type=='AvailabilityNotMeasured')].message"}"#,
    printcolumn = r#"{"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}"#
)]
// Unknown fields are accepted here, so that a command can list and stop the runs of a newer server.
// Compiling an experiment rejects them.
#[serde(rename_all = "camelCase")]
#[schemars(extend("x-kubernetes-validations" = [{
    "rule": "has(self.database) != has(self.workload)",
    "message": "exactly one of database and workload must be set",
}, {
    "rule": "has(self.template) != has(self.native)",
    "message": "exactly one of template and native must be set",
}]))]
pub struct SanctionedExperimentSpec {
    /// A sentence that states the expected behaviour.
    #[schemars(length(min = 1, max = 1024))]
    pub hypothesis: String,
    /// The database to target.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub database: Option<SubjectSpec>,
    /// The workload to target, if the target is not a database.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub workload: Option<SubjectSpec>,
    /// Chaos object of a chaos tool, with `apiVersion`, `kind` and `spec`. Each run replaces its
    /// selector with the pods that the run is pinned to. A Job with `activeDeadlineSeconds` is run as
    /// it is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(schema_with = "verbatim")]
    pub template: Option<Value>,
    /// A fault that firebreak injects itself, without a chaos tool.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub native: Option<NativeSpec>,
    /// Role of the members that may be hit: `Replicas`, `Primary` or `Any`. Defaults to `Replicas`.
    #[serde(default)]
    pub targets: TargetRole,
    /// Schedules that start runs. Without any, the experiment runs only on request.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub schedules: Vec<TickSpec>,
    /// Maximum delay before a run starts, at least `10s`. Defaults to `5m`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub starting_deadline: Option<DurationString>,
    /// Behaviour when a tick is due while another run is open. `Forbid` skips the tick. `Replace`
    /// aborts the open run and starts a new one once it has closed, if that is within the starting
    /// deadline. Defaults to `Forbid`.
    #[serde(default)]
    pub concurrency: ConcurrencyPolicy,
    /// Maximum random delay added to the start of a run. A given tick always gets the same delay.
    /// Defaults to no delay.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub jitter: Option<DurationString>,
    /// Minimum time between two runs on the same database, measured from a run's tick, or from its
    /// creation if it was started manually. Defaults to twice the recovery deadline, and at least
    /// `10m`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub minimum_interval: Option<DurationString>,
    /// If true, ticks do not start runs.
    #[serde(default)]
    pub suspend: bool,
    /// Whether a person must approve runs. `Once` requires the annotation `firebreak.dev/approved`
    /// to equal the experiment's generation. `Required` requires `spec.approvedBy` on each run
    /// before its starting deadline. Defaults to `Never`.
    #[serde(default)]
    pub approval: ApprovalPolicy,
    /// Checks that must pass before the fault is injected.
    #[serde(default)]
    pub preflight: PreflightSpec,
    /// Backup requirements before injection. Only for databases.
    #[serde(default)]
    pub backup: BackupSpec,
    /// Conditions that must hold from injection until recovery. A breach aborts the fault, or fails
    /// the run if the fault is over.
    #[serde(default)]
    pub safety: SafetySpec,
    /// Service that clients must get from injection until the run ends, as the `http`, `tcp` and `sql`
    /// probes in `safety.probes` measure it. A run that misses an objective fails.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub objectives: Option<ObjectivesSpec>,
    /// Additional writes of each `WriteThenRead` probe in `safety.probes`, from pre-flight until the run
    /// ends. They make it likely that a failover which can lose writes does so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub load: Option<LoadSpec>,
    /// Name of a probe in `safety.probes` that is expected to fail while the fault is in effect. Its failure
    /// verifies the fault and aborts nothing. If it is an `exec` probe, it runs in the target.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub evidence_probe: Option<String>,
    /// Criteria and deadline for recovery.
    #[serde(default)]
    pub recovery: RecoverySpec,
    /// Number of closed runs to retain.
    #[serde(default)]
    pub history: HistorySpec,
    /// Number of consecutive failed runs after which ticks start no more runs until the spec is
    /// changed, or until `firebreak resume NAME`. Runs that inject nothing do not count.
    /// Defaults to 1; 0 means no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stop_after_failures: Option<u32>,
}

impl SanctionedExperimentSpec {
    /// Returns the targeted database or workload.
    #[must_use]
    pub(crate) fn subject(&self) -> Option<&SubjectSpec> {
        self.database.as_ref().or(self.workload.as_ref())
    }

    /// Returns the restore drill, if the experiment is one.
    #[must_use]
    pub(crate) fn restore(&self) -> Option<&RestoreSpec> {
        self.native.as_ref()?.restore.as_deref()
    }
}

/// Reference to a database or workload.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SubjectSpec {
    /// Kind, such as `PerconaXtraDBCluster`, optionally with its API group:
    /// `Cluster.postgresql.cnpg.io`.
    #[schemars(length(min = 1, max = 253))]
    pub kind: String,
    /// Name of the resource.
    #[schemars(length(min = 1, max = 253))]
    pub name: String,
    /// Namespace of the resource. Defaults to the experiment's namespace.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub namespace: Option<String>,
    /// Part of the resource, such as a replica set, if one resource represents several databases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) unit: Option<String>,
}

impl SubjectSpec {
    /// Returns the kind, and the API group if one is specified.
    #[must_use]
    pub(crate) fn kind_and_group(&self) -> (&str, Option<&str>) {
        match self.kind.split_once('.') {
            Some((kind, group)) => (kind, Some(group)),
            None => (&self.kind, None),
        }
    }
}

/// Role of the members that an experiment may hit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum TargetRole {
    /// Members that are not the primary and cannot become primary before the run is pinned.
    #[default]
    Replicas,
    /// The primary.
    Primary,
    /// Any member.
    Any,
}

/// A schedule on which an experiment runs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TickSpec {
    /// Five cron fields such as `0 10 * * 2`, a name such as `@weekly`, or `@every 24h`.
    #[schemars(length(min = 1, max = 256))]
    pub(crate) schedule: String,
    /// IANA time zone. Defaults to `UTC`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 64))]
    pub(crate) time_zone: Option<String>,
}

/// Behaviour when a tick is due while another run is open.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum ConcurrencyPolicy {
    /// Skip the tick.
    #[default]
    Forbid,
    /// Abort the open run, and start a new one once it has closed, if that is within the starting
    /// deadline.
    Replace,
}

/// Whether runs need a person's approval.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum ApprovalPolicy {
    /// No approval is needed.
    #[default]
    Never,
    /// Once per generation of the spec, by setting the annotation `firebreak.dev/approved` to that
    /// generation.
    Once,
    /// For each run, by setting its `spec.approvedBy` before the starting deadline.
    Required,
}

/// Checks that must pass before a fault is injected.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PreflightSpec {
    /// Time for which the database must be observed as continuously healthy. Defaults to `45s`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) stable_for: Option<DurationString>,
    /// Maximum replication lag. Defaults to `10s`, checked only if lag is reported. If set
    /// explicitly, a run is skipped when lag is not reported. Lag is known if the experiment has an
    /// `sql` probe, and for a MariaDB with replication.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_lag: Option<DurationString>,
    /// Probes that must succeed before injection.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub(crate) probes: Vec<ProbeSpec>,
}

/// Backup requirements before a fault is injected.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BackupSpec {
    /// Whether to take a backup before injection: `Never`, `IfStale` (if the latest is older than
    /// `maxAge`) or `Always`. Defaults to `Never`.
    #[serde(default)]
    pub before: PreRunBackup,
    /// Maximum age of the latest backup. With `IfStale` an older backup causes a new one, and the
    /// default is `24h`. With `Never` it causes the run to be skipped, and by default any age is
    /// accepted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_age: Option<DurationString>,
}

/// Policy for taking a backup before a fault is injected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum PreRunBackup {
    /// Never take a backup.
    #[default]
    Never,
    /// Take a backup if the latest is too old.
    IfStale,
    /// Take a backup before each run.
    Always,
}

/// Conditions that must hold while a fault is in effect.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SafetySpec {
    /// Minimum number of healthy members, not counting those that are hit. Defaults to the quorum
    /// of a database, and to 1 for a workload.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub min_healthy: Option<Count>,
    /// Maximum time without a writable member, or in which a `WriteThenRead` probe cannot write,
    /// from injection until recovery. Defaults to `60s`, or to `objectives.maxDowntime` if that is
    /// longer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_no_primary: Option<DurationString>,
    /// Probes that must succeed from injection until recovery.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub(crate) probes: Vec<ProbeSpec>,
    /// Metrics that must stay within their bounds.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub(crate) circuit_breakers: Vec<BreakerSpec>,
}

/// Criteria and deadline for recovery.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RecoverySpec {
    /// Time allowed for recovery, measured from the point set by `from`. Defaults to `120s`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deadline: Option<DurationString>,
    /// Time for which all checks must pass to count as recovered. Defaults to `30s`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stable_for: Option<DurationString>,
    /// Interval between recovery checks. Defaults to `15s`, or to half the deadline if that is
    /// shorter.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub poll: Option<DurationString>,
    /// Point from which recovery is measured: the confirmed `Injection`, or the confirmed end of
    /// the fault (`Revert`). Defaults to `Injection` for instantaneous faults such as pod kills,
    /// and to `Revert` for faults with a duration.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "RecoveryStart")]
    pub from: Option<RecoveryStart>,
    /// Probes that must succeed, in addition to the health checks of the database.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub probes: Vec<ProbeSpec>,
}

/// Point from which recovery time is measured.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum RecoveryStart {
    /// The confirmed injection.
    Injection,
    /// The confirmed end of the fault.
    Revert,
}

/// Number of closed runs to retain. Runs that are needed to count consecutive failures are retained
/// in addition.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct HistorySpec {
    /// Number of passed or skipped runs to retain. Defaults to 10.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) passed: Option<u32>,
    /// Number of runs with any other outcome to retain. Defaults to 10. Even with 0, such a run stays
    /// until a later one has a result, because alerts need it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) failed: Option<u32>,
}

/// Observed state of a sanctioned experiment.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct SanctionedExperimentStatus {
    /// Generation of the spec that this status reflects.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) observed_generation: Option<i64>,
    /// The targeted database or workload, such as `PerconaXtraDBCluster percona/cluster1`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) target: Option<String>,
    /// The latest tick that was processed, whether or not it started a run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) last_handled_tick: Option<Rfc3339Time>,
    /// Upcoming ticks.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) next_ticks: Vec<Rfc3339Time>,
    /// Number of ticks that were missed while the controller was not running.
    #[serde(default)]
    pub(crate) missed_ticks: u64,
    /// Names of the runs that are not yet closed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) active: Vec<String>,
    /// Outcome of the most recent closed run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) last_outcome: Option<RunOutcome>,
    /// Whether firebreak observed the fault of that run itself. Absent if nothing was injected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) last_verified: Option<bool>,
    /// The most recent tick that started no run, and the reason.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) last_skip: Option<SkipStatus>,
    /// Number of consecutive failed runs.
    #[serde(default)]
    pub(crate) consecutive_failures: u32,
    /// Generation of the spec for which `consecutiveFailures` is counted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) counted_generation: Option<i64>,
    /// Conditions of the experiment. `Ready` means that it is valid and that its ticks start runs.
    /// `AvailabilityNotMeasured` is true if no probe watched the fault of its last run, and otherwise has its availability.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) conditions: Vec<Condition>,
}

/// A tick that started no run.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct SkipStatus {
    /// Time of the tick.
    pub(crate) tick: Rfc3339Time,
    /// Machine-readable reason.
    pub(crate) reason: String,
    /// Human-readable message.
    pub(crate) message: String,
}
