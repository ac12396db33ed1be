//! Spec and status of restore drills.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::probe::SqlSpec;
use super::verbatim;
use crate::api::common::values::{DurationString, Rfc3339Time};

/// Restores a backup into a scratch instance, checks its data, and deletes it.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct RestoreSpec {
    /// Time to restore to. By default, everything that was backed up and archived is restored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) point_in_time: Option<Rfc3339Time>,
    /// Restore to this long before the run. Excludes `pointInTime`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) ago: Option<DurationString>,
    /// Time allowed until the instance is up. Defaults to `1h`, or to twice `rto` if that is longer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) timeout: Option<DurationString>,
    /// Time for which a pod may be unschedulable, be refused, or fail to pull its image. Defaults
    /// to `2m`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) scheduling_timeout: Option<DurationString>,
    /// Recovery time objective: the run fails if the instance takes longer to come up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) rto: Option<DurationString>,
    /// Recovery point objective: the run fails if the recovered data is older.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) rpo: Option<DurationString>,
    /// Query that returns the time of the newest recovered data, as a timestamp or in seconds since
    /// 1970. A timestamp without a zone is in UTC.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 4096))]
    pub(crate) data_time_query: Option<String>,
    /// Queries that must return the expected values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub(crate) assertions: Vec<AssertionSpec>,
    /// Login for the queries. `host` must be omitted. The other fields have the defaults of an SQL
    /// probe.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) sql: Option<SqlSpec>,
    /// StorageClass of an operator's scratch volumes. Defaults to that of the database.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) storage_class: Option<String>,
    /// Spec of a Job whose pod is the scratch instance. Only its `template` is used. Required
    /// unless the database belongs to CloudNativePG, Crunchy Postgres or Percona XtraDB Cluster.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(schema_with = "verbatim")]
    pub(crate) job: Option<Value>,
}

/// A query that returns one value. Without `equals`, `min` and `max`, the value must be true or 1.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct AssertionSpec {
    /// Name of the assertion, unique within the drill.
    #[schemars(length(min = 1, max = 63))]
    pub(crate) name: String,
    /// The query.
    #[schemars(length(min = 1, max = 4096))]
    pub(crate) query: String,
    /// Expected value, as text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 256))]
    pub(crate) equals: Option<String>,
    /// Lowest accepted number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) min: Option<f64>,
    /// Highest accepted number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max: Option<f64>,
}

/// The way in which a drill restores.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum RestoreMethod {
    /// A CloudNativePG Cluster.
    CloudNativePG,
    /// A Crunchy PostgresCluster.
    Crunchy,
    /// A PerconaXtraDBCluster and a PerconaXtraDBClusterRestore.
    PerconaXtraDB,
    /// The user's Job.
    Job,
}

/// Progress and measurements of a restore drill.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RestoreStatus {
    /// The way in which the backup is restored.
    pub(crate) method: RestoreMethod,
    /// Name of the scratch instance.
    pub(crate) instance: String,
    /// The database whose backup is restored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) source: Option<RestoreSource>,
    /// Time at which the restore started.
    pub(crate) started_at: Rfc3339Time,
    /// Time that is restored to. Absent for the latest backup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) point_in_time: Option<Rfc3339Time>,
    /// Completion time of the latest backup that the operator can restore from, if it is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) backup_finished_at: Option<Rfc3339Time>,
    /// The last WAL segment that the primary had archived when the restore started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) archived_segment: Option<String>,
    /// The last WAL segment that the restore replayed. If it is an earlier one, the archive has a gap.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) replayed_segment: Option<String>,
    /// Whether the instance was observed to exist. It is never created a second time.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) created: bool,
    /// What the run is waiting for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) waiting_for: Option<String>,
    /// Seconds from `startedAt` until the instance was up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) restore_seconds: Option<u64>,
    /// Time of the newest recovered data, according to `dataTimeQuery`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) data_time: Option<Rfc3339Time>,
    /// Seconds from `dataTime` until `pointInTime`, or else until `startedAt`. Without `dataTime`,
    /// it is an upper bound from `backupFinishedAt`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) data_age_seconds: Option<u64>,
}

/// The object that represents a database: its operator's custom resource, or else its workload.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RestoreSource {
    /// API version of the object, including the group.
    pub(crate) api_version: String,
    /// Kind of the object.
    pub(crate) kind: String,
    /// Name of the object.
    pub(crate) name: String,
    /// UID of the object.
    pub(crate) uid: String,
}
