//! API types for `spec.limits` of a BlastRadiusPolicy.

use std::collections::BTreeMap;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize};

use super::Strictness;
use crate::api::common::values::{ActionName, Count, DurationString, EffectName};
use crate::chaos::Action;

/// Limits on chaos. If a field other than `effects` is unset, this policy does not impose that
/// limit, but another policy may.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Limits {
    /// If true, no chaos may reach the protected pods.
    #[serde(default, skip_serializing_if = "is_false")]
    pub(crate) protected: bool,
    /// Label that pods or their namespace must have before chaos may reach them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) opt_in: Option<OptIn>,
    /// Minimum number of healthy pods that must remain in each workload or database in the worst
    /// case: a number such as `2`, or a percentage of its size such as `60%`, rounded up.
    /// Experiments that are already live are taken into account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) min_healthy: Option<Count>,
    /// Maximum number of pods that one experiment may hit at once, in the worst case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_pods: Option<u32>,
    /// Maximum percentage of each workload or database that one experiment may hit at once.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 0, max = 100))]
    pub(crate) max_share_percent: Option<u32>,
    /// Maximum number of nodes that one experiment may affect at once.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_nodes: Option<u32>,
    /// Maximum number of namespaces in which one experiment may hit pods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_namespaces: Option<u32>,
    /// Maximum number of concurrent experiments on one workload or database, including the new one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1))]
    pub(crate) max_concurrent: Option<u32>,
    /// Minimum time between two runs of a schedule, and between the start of one experiment and the
    /// next on the same workload or database.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) min_interval: Option<DurationString>,
    /// Maximum duration of a fault. A fault that never ends exceeds any limit, and an instantaneous
    /// fault satisfies any limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_duration: Option<DurationString>,
    /// Maximum duration of a fault, by action. If `maxDuration` is also set, the smaller limit
    /// applies.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schemars(schema_with = "durations_by_action")]
    pub(crate) max_durations: BTreeMap<ActionName, DurationString>,
    /// Maximum intensity of a fault. A fault that does not specify its intensity exceeds the limit
    /// for its action.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) intensity: Option<IntensityLimits>,
    /// Allowed actions. Defaults to all actions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) actions: Option<Actions>,
    /// Allowed effects. Defaults to all except `Corrupting`. On a database, `Corrupting` requires
    /// an Exemption even if it is listed here.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 4))]
    pub(crate) effects: Option<Vec<EffectName>>,
    /// If true, the worst case must not violate any PodDisruptionBudget. Chaos tools themselves
    /// bypass PodDisruptionBudgets.
    #[serde(default, skip_serializing_if = "is_false")]
    pub(crate) respect_budgets: bool,
    /// If true, chaos may reach a StatefulSet with volumes only if it is recognized as a database or
    /// annotated with `firebreak.dev/database: none`. Otherwise it gets a warning.
    #[serde(default, skip_serializing_if = "is_false")]
    pub(crate) require_recognition: bool,
    /// Users that may start chaos on the protected pods. Defaults to anyone who is authorized to
    /// create the chaos object.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) accounts: Option<Accounts>,
    /// Additional limits that apply to databases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) database: Option<DatabaseLimits>,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
fn is_false(value: &bool) -> bool {
    !value
}

fn durations_by_action(generator: &mut SchemaGenerator) -> Schema {
    let actions: Vec<&str> = Action::ALL.iter().map(|action| action.name()).collect();
    let rule = format!("self.all(action, action in ['{}'])", actions.join("', '"));
    json_schema!({
        "type": "object",
        "additionalProperties": generator.subschema_for::<DurationString>(),
        "maxProperties": Action::ALL.len(),
        "x-kubernetes-validations": [{
            "rule": rule,
            "message": "each key must be the name of an action, such as NetworkPartition",
        }],
    })
}

/// A label by which pods or namespaces opt in to chaos.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct OptIn {
    /// Key of the label.
    #[schemars(length(min = 1, max = 317))]
    pub(crate) label: String,
    /// Required value of the label.
    #[schemars(length(max = 63))]
    pub(crate) value: String,
    /// Objects that must have the label: `Namespace`, `Pod` or `Either`. Defaults to `Either`.
    // It is not called `on`, which YAML parses as `true`.
    #[serde(default)]
    pub(crate) scope: OptInScope,
}

/// Objects that must have the opt-in label.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum OptInScope {
    /// The namespace.
    Namespace,
    /// Every pod that can be hit.
    Pod,
    /// Either the namespace or every pod that can be hit.
    #[default]
    Either,
}

/// Limits on the intensity of a fault.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct IntensityLimits {
    /// Maximum CPU load, in percent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) cpu_percent: Option<u32>,
    /// Maximum memory consumption, as a percentage of the memory limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) memory_percent: Option<u32>,
    /// Maximum disk fill, in percent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) disk_fill_percent: Option<u32>,
    /// Maximum delay added to each packet, call or file operation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) latency: Option<DurationString>,
    /// Maximum percentage of packets that are lost or corrupted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) loss_percent: Option<u32>,
}

/// Allowed actions, as either an allow list or a deny list.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schemars(extend("x-kubernetes-validations" = [{
    "rule": "has(self.allow) != has(self.deny)",
    "message": "exactly one of allow and deny must be set",
}]))]
pub(crate) struct Actions {
    /// Actions to allow. All others are denied.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 64))]
    pub(crate) allow: Option<Vec<ActionName>>,
    /// Actions to deny. All others are allowed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 64))]
    pub(crate) deny: Option<Vec<ActionName>>,
}

/// Selects requests by user or group.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Accounts {
    /// User names, such as `system:serviceaccount:chaos-*:*`, and groups, such as `group:sre`. `*`
    /// matches any string.
    #[schemars(length(max = 256))]
    pub(crate) allow: Vec<String>,
}

/// Limits for databases. Setting this field, even to an empty object, protects every member that
/// may be the primary.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct DatabaseLimits {
    /// Whether the primary may be hit. Defaults to `Never`. If every member accepts writes,
    /// `quorum` applies instead. If there is a single primary but it cannot be identified, every
    /// member is protected.
    #[serde(default)]
    pub(crate) primary: Primary,
    /// Replaces `primary` for the runs of sanctioned experiments. With `WithHealthyStandby`, they may test a
    /// failover while all other chaos must spare the primary. Defaults to `primary`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Primary")]
    pub(crate) primary_in_runs: Option<Primary>,
    /// Minimum number of healthy members, able to take over, that must remain whenever the primary
    /// is hit. Defaults to 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1))]
    pub(crate) min_standbys: Option<u32>,
    /// Whether a database that needs a majority of members, or a number of standbys, to serve must
    /// keep them in the worst case. Defaults to `Keep`.
    #[serde(default)]
    pub(crate) quorum: QuorumRule,
    /// Action to take if a fault can block commits although quorum is kept, as isolating a synchronous
    /// standby does. Defaults to `Deny`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Strictness")]
    pub(crate) write_stalls: Option<Strictness>,
    /// Action to take if chaos can take down the proxies, the storage or the operator that a database
    /// depends on. Defaults to `Warn`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Strictness")]
    pub(crate) dependencies: Option<Strictness>,
    /// Maximum number of units of one resource that one experiment may hit at once, such as the
    /// shards and config servers of a sharded cluster. Most resources are a single database and
    /// have no units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1))]
    pub(crate) max_units: Option<u32>,
    /// State that a database must be in before it may be hit. Defaults to `Healthy`.
    #[serde(default)]
    pub(crate) state: DatabaseState,
    /// Maximum replication lag. Unknown lag exceeds the limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_replication_lag: Option<DurationString>,
    /// Requirements on the backups of the database.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) backup: Option<BackupRule>,
}

/// Whether the primary of a database may be hit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum Primary {
    /// The primary must not be hit.
    #[default]
    Never,
    /// The primary may be hit if `minStandbys` healthy members that can take over remain in every
    /// draw that includes it.
    WithHealthyStandby,
}

/// Whether a database must keep its quorum.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum QuorumRule {
    /// The members needed for quorum must remain in the worst case.
    #[default]
    Keep,
    /// Quorum is not checked.
    Ignore,
}

/// State that a database must be in before it may be hit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum DatabaseState {
    /// The database must be healthy, and not paused, upgrading, restoring or backing up.
    #[default]
    Healthy,
    /// The state is not checked.
    Any,
}

/// Requirements on the backups of a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct BackupRule {
    /// Maximum age of the latest completed backup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_age: Option<DurationString>,
    /// Maximum time since a restore drill of the database last passed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_restore_test_age: Option<DurationString>,
    /// If true, the database must be restorable to a recent point in time.
    #[serde(default, skip_serializing_if = "is_false")]
    pub(crate) require_point_in_time: bool,
    /// Maximum age of the latest restorable time, for `requirePointInTime`. Defaults to `1h`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_archive_lag: Option<DurationString>,
    /// Action to take if the backup status of the database is unknown. Defaults to `Deny`.
    #[serde(default)]
    pub(crate) on_unknown: OnUnknown,
}

/// Action to take if the backup status of a database is unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum OnUnknown {
    /// Treat the backup as too old.
    #[default]
    Deny,
    /// Return a warning.
    Warn,
    /// Allow the request without a warning.
    Allow,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn true_flags_are_serialized() {
        let limits = Limits { respect_budgets: true, ..Limits::default() };
        let serialized = serde_json::to_value(limits).unwrap();
        assert_eq!(serialized["respectBudgets"], true);
    }
}
