//! The BackupDefaults API. Everything serialized here is a stable API.

use std::collections::BTreeMap;

use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinition;
use kube::{CustomResource, CustomResourceExt as _};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::api::common::condition::Condition;
use crate::api::common::namespaces;
use crate::api::common::values::DurationString;
use crate::api::policy::Selector;

/// Annotation with which a database opts out of the defaults, by the value `ignore`.
pub(crate) const OPT_OUT_ANNOTATION: &str = "firebreak.dev/backup-defaults";

/// Backup configuration that is added to databases that are applied without any. If several
/// BackupDefaults match a database, the most specific one is used.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "BackupDefaults",
    plural = "backupdefaults",
    singular = "backupdefaults",
    shortname = "bd",
    category = "firebreak",
    status = "BackupDefaultsStatus",
    derive = "PartialEq",
    doc = "Backup configuration that is added to databases that are applied without any.",
    printcolumn = r#"{"name": "Databases", "type": "string", "jsonPath": ".spec.appliesTo.databases"}"#,
    printcolumn = r#"{"name": "Schedules", "type": "string", "jsonPath": ".spec.schedules[*].schedule"}"#,
    printcolumn = r#"{"name": "Injected", "type": "integer", "jsonPath": ".status.injected"}"#,
    printcolumn = r#"{"name": "Ready", "type": "string", "jsonPath": ".status.conditions[?(@.type=='Ready')].status"}"#,
    printcolumn = r#"{"name": "Prerequisites", "type": "string", "jsonPath": ".status.conditions[?(@.type=='PrerequisitesMet')].reason"}"#,
    printcolumn = r#"{"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}"#
)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BackupDefaultsSpec {
    /// Selects the databases that these defaults apply to.
    pub(crate) applies_to: AppliesTo,
    /// Whether backups are also added when an existing database without backups is updated.
    /// Defaults to `Never`: only databases that are created after these defaults get them, on
    /// creation or, if that fails, with a later update.
    #[serde(default)]
    pub on_update: OnUpdate,
    /// Allows adding backups on update even if the operator then restarts the database. Defaults to
    /// false.
    #[serde(default)]
    pub allow_restart: bool,
    /// Storage that backups are written to.
    pub(crate) storage: StorageSpec,
    /// Action to take if the storage Secret does not exist or lacks a key. Defaults to `Skip`.
    #[serde(default)]
    pub(crate) missing_secret: MissingSecret,
    /// Log archiving for point-in-time recovery. Disabled if unset.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) point_in_time: Option<PointInTime>,
    /// Backup schedules, each with the number of backups to keep.
    #[schemars(length(min = 1, max = 16))]
    #[schemars(extend("x-kubernetes-list-type" = "map", "x-kubernetes-list-map-keys" = ["name"]))]
    pub(crate) schedules: Vec<ScheduleSpec>,
    /// Maximum number of minutes by which a schedule is shifted within its hour, so that backups do
    /// not all start at once. The shift is derived from the namespace and name of the database.
    #[serde(default)]
    #[schemars(range(max = 59))]
    pub(crate) jitter_minutes: u32,
    /// How far back a database can be restored, such as `30d`, `8w` or `12m`. Used for operators
    /// that retain backups by a single time window instead of by count. Defaults to the age of the
    /// oldest backup that the schedules keep.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 16), regex(pattern = r"^[1-9][0-9]*[dwm]$"))]
    pub(crate) recovery_window: Option<String>,
    /// Backup images, keyed by database kind and then by server release, such as `8.4`. Use the
    /// full server image as the key if its tag contains no release, or `*` to match any server. A
    /// key such as `1.17/8.0` applies to one operator release. For Percona's MongoDB and PostgreSQL
    /// operators, the key is the operator release.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) images: BTreeMap<String, BTreeMap<String, String>>,
    /// Additional fields for the operator's backup section that have no equivalent in this API,
    /// keyed by database kind. They are copied verbatim.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schemars(schema_with = "verbatim")]
    pub(crate) overrides: BTreeMap<String, Map<String, Value>>,
}

/// Selects the databases that BackupDefaults apply to.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct AppliesTo {
    /// Namespaces of the databases: a list of names, or a label selector. Defaults to all namespaces.
    /// Databases and namespaces with the annotation `firebreak.dev/backup-defaults: ignore` are
    /// skipped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "namespaces::deserialize")]
    #[schemars(schema_with = "namespaces::schema")]
    pub(crate) namespaces: Option<Selector>,
    /// Database kinds, such as `PerconaXtraDBCluster` or, with the API group,
    /// `Cluster.postgresql.cnpg.io`. `*` matches every supported kind.
    #[schemars(length(min = 1, max = 64))]
    pub(crate) databases: Vec<String>,
}

/// Whether backups are added when a database without backups is updated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum OnUpdate {
    /// Do not add backups to a database that is older than these defaults.
    #[default]
    Never,
    /// Add backups on update, unless the operator would restart the database and `allowRestart` is
    /// false.
    Inject,
}

/// Action to take if the storage Secret does not exist or lacks a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum MissingSecret {
    /// Add nothing, and return a warning.
    #[default]
    Skip,
    /// Add backups anyway, and return a warning.
    Inject,
}

/// Storage that backups are written to.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct StorageSpec {
    /// Name of the storage in the database's spec. For operators that use ObjectStores, the name of
    /// the ObjectStore.
    #[schemars(length(min = 1, max = 48), regex(pattern = r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"))]
    pub(crate) name: String,
    /// S3-compatible bucket.
    pub(crate) s3: S3Spec,
    /// Prefix of the last segment of new backup paths, which is unique to each database. The
    /// annotation `firebreak.dev/backup-epoch` on a database overrides it for that database.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 32), regex(pattern = r"^[A-Za-z0-9][A-Za-z0-9_.-]*$"))]
    pub(crate) epoch: Option<String>,
    /// For Percona's MySQL and MongoDB operators: whether the data of a backup is deleted from the
    /// bucket with its Backup object, be it by retention, by hand or with the namespace. Defaults
    /// to false, so the bucket needs a lifecycle rule.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) delete_data: Option<bool>,
}

/// An S3-compatible bucket.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct S3Spec {
    /// Name of the bucket.
    #[schemars(length(min = 1, max = 63))]
    pub bucket: String,
    /// Path within the bucket. Must contain `{namespace}` and `{name}`, which are replaced with
    /// those of the database. Defaults to `{namespace}/{name}`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 512))]
    pub prefix: Option<String>,
    /// Region of the bucket.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub region: Option<String>,
    /// URL of the S3 endpoint. Defaults to AWS.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 512), regex(pattern = r"^https?://[^/\s]+/?$"))]
    pub endpoint_url: Option<String>,
    /// Name of the Secret with the keys `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`, in the
    /// namespace of the database.
    #[schemars(length(min = 1, max = 253))]
    pub credentials_secret: String,
    /// Key of `credentialsSecret` with the PEM bundle of the CAs to trust for the endpoint, such as
    /// `ca.crt`. Defaults to the public CAs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 253), regex(pattern = r"^[A-Za-z0-9._-]+$"))]
    pub ca_key: Option<String>,
    /// Whether to verify the TLS certificate of the endpoint. Defaults to true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verify_tls: Option<bool>,
}

/// Log archiving for point-in-time recovery.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct PointInTime {
    /// Whether logs are archived.
    pub(crate) enabled: bool,
    /// Interval between log uploads. Defaults to the operator's own default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) interval: Option<DurationString>,
}

/// A backup schedule and the number of backups to keep.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct ScheduleSpec {
    /// Name of the schedule.
    #[schemars(length(min = 1, max = 32), regex(pattern = r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"))]
    pub(crate) name: String,
    /// Five-field cron expression, or a descriptor such as `@daily`. Evaluated in the time zone of
    /// the operator, usually UTC.
    #[schemars(length(min = 1, max = 128))]
    pub(crate) schedule: String,
    /// Number of backups to keep for this schedule.
    #[schemars(range(min = 1, max = 1000))]
    pub(crate) keep: u32,
}

/// Observed state of BackupDefaults.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct BackupDefaultsStatus {
    /// Generation that the conditions refer to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) observed_generation: Option<i64>,
    /// Number of databases that have backups from these defaults.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) injected: Option<u32>,
    /// Databases that match these defaults but have no backups.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) unprotected: Vec<UnprotectedSpec>,
    /// `Ready` reports whether the defaults are valid. `PrerequisitesMet` lists everything that
    /// keeps them from adding backups. `StorageReachable` reports whether a test object could be
    /// written to the storage and deleted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) conditions: Vec<Condition>,
}

/// A database without backups.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct UnprotectedSpec {
    /// Kind of the database.
    pub(crate) kind: String,
    /// Namespace of the database.
    pub(crate) namespace: String,
    /// Name of the database.
    pub(crate) name: String,
    /// Reason why the database has no backups.
    pub(crate) reason: String,
}

fn verbatim(_: &mut SchemaGenerator) -> Schema {
    json_schema!({
        "type": "object",
        "description": "Additional fields for the operator's backup section that have no equivalent in this API, keyed by database kind. They are copied verbatim.",
        "additionalProperties": {"type": "object", "x-kubernetes-preserve-unknown-fields": true},
    })
}

/// Returns the CRD of BackupDefaults.
#[must_use]
pub(crate) fn crd() -> CustomResourceDefinition {
    super::crds::tidied(BackupDefaults::crd())
}
