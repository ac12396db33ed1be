//! The DatabaseProfile custom resource. The inventory parses it; these types define its schema.

use std::collections::BTreeMap;

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::common::condition::Condition;
use super::policy::{Selector, SelectorRequirement};
use super::profile_updates::ProfileUpdatesSpec;

/// DatabaseProfile declares the members, leader and quorum of all instances of a stateful system.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "DatabaseProfile",
    plural = "databaseprofiles",
    shortname = "dbprofile",
    category = "firebreak",
    status = "DatabaseProfileStatus",
    derive = "PartialEq",
    doc = "DatabaseProfile declares the members, leader and quorum of all instances of a stateful system.",
    printcolumn = r#"{"name": "Databases", "type": "integer", "jsonPath": ".status.databases"}"#,
    printcolumn = r#"{"name": "Ready", "type": "string", "jsonPath": ".status.conditions[?(@.type=='Ready')].status"}"#,
    printcolumn = r#"{"name": "Reason", "type": "string", "jsonPath": ".status.conditions[?(@.type=='Ready')].reason"}"#,
    printcolumn = r#"{"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}"#
)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct DatabaseProfileSpec {
    /// Selects the pods that vote or hold data. Required unless the profile is disabled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) members: Option<Selector>,
    /// Labels whose values identify one database in a namespace. By default, each workload is one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 8))]
    pub(crate) group_by: Vec<String>,
    /// Labels that split a database into units, each with its own leader and quorum.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 8))]
    pub(crate) shard_by: Vec<String>,
    /// Selects the members that take writes. Without it, the quorum alone decides.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) leader: Option<LeaderSpec>,
    /// Selects the members that can take over from the leader. Defaults to all others.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) standbys: Option<MemberSelectorSpec>,
    /// Rules that must all hold for the database to serve. Defaults to a majority.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 8))]
    pub(crate) quorum: Vec<QuorumRuleSpec>,
    /// The custom resource that expressions read as `resource`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) resource: Option<ProfileResourceSpec>,
    /// CEL expression for the desired number of members, if their workloads do not specify it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) size: Option<String>,
    /// CEL expression that is true if the database is healthy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) healthy: Option<String>,
    /// CEL expression that is true, or a description, during a backup, restore or upgrade.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) busy: Option<String>,
    /// CEL expression for the replication lag, as a duration or in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) lag: Option<String>,
    /// CEL expression for the time of the last good backup, or `null` if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) last_backup: Option<String>,
    /// Ports on which members must reach each other. Defaults to those of the engine, or all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16), inner(range(min = 1, max = 65535)))]
    pub(crate) peer_ports: Vec<u32>,
    /// Whether a member that cannot reach the API server stops serving.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) needs_api_server: Option<bool>,
    /// Name of the volume claim template that holds the data. By default, it is guessed. For several,
    /// use `dataVolumes`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) data_volume: Option<String>,
    /// Engine name, such as `postgresql`. Defaults to the name of the profile.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub(crate) engine: Option<String>,
    /// Turns off this profile, and the shipped profile of the same name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) disabled: Option<bool>,
    /// Conditions of which a pod must meet one to be a member, in addition to matching `members`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 8))]
    pub(crate) require_one_of: Vec<MemberRequirementSpec>,
    /// Name of a Helm chart. Its StatefulSets match `members` under any `nameOverride`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub(crate) chart: Option<String>,
    /// CEL expression for the name of the database that this one is a part of, or `''`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) part_of: Option<String>,
    /// CEL expression that is true if every member takes writes, so that `leader` does not apply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) multi_primary: Option<String>,
    /// Selects the members that do not serve even if they are Ready.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) down: Option<MemberSelectorSpec>,
    /// CEL expression for the number of standbys that must confirm a commit, or `null` if unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) synchronous: Option<String>,
    /// Kinds whose objects in the database's namespace expressions read as `related`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 8))]
    pub(crate) related: Vec<RelatedKindSpec>,
    /// Names of the volume claim templates that hold the data, in addition to `dataVolume`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 32))]
    pub(crate) data_volumes: Vec<String>,
    /// Facts that the profile relies on and cannot read. Verdicts state them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 8))]
    pub(crate) assumptions: Vec<AssumptionSpec>,
    /// Named values that expressions, and later variables, read as `variables.NAME`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 32))]
    pub(crate) variables: Vec<ProfileVariableSpec>,
    /// Selects the pods of the operator, in any namespace, if no standby is promoted without it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) failover_by: Option<Selector>,
    /// How its members start again after all have stopped. Without a rule, `undelete` starts no member of several.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) start_rule: Option<ProfileStartRule>,
    /// What an update of the operator's resources may change, for each kind. Without it, every change gets a warning.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 8))]
    pub(crate) updates: Vec<ProfileUpdatesSpec>,
}

/// Selects members of a database. All fields must match.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct MemberSelectorSpec {
    /// Labels and their required values.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) match_labels: BTreeMap<String, String>,
    /// Label selector requirements.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    pub(crate) match_expressions: Vec<SelectorRequirement>,
    /// CEL expression that is true for the selected `pod`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) expression: Option<String>,
}

/// Selects the members that take writes. All fields must match.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct LeaderSpec {
    /// The selector.
    #[serde(flatten)]
    pub(crate) selector: MemberSelectorSpec,
    /// Whether the quorum alone decides if no member matches. By default, every member is then
    /// protected as the leader.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) optional: Option<bool>,
}

/// The number of voters that must remain. Set one of `majority`, `allBut`, `atLeast` and
/// `expression`.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct QuorumRuleSpec {
    /// Plural noun for the voters in messages, such as `controllers`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub(crate) name: Option<String>,
    /// Selects the members that the rule counts. Defaults to all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) voters: Option<MemberSelectorSpec>,
    /// Requires more than half of the voters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) majority: Option<bool>,
    /// Number of voters that may be lost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) all_but: Option<u32>,
    /// Number of voters that must remain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) at_least: Option<u32>,
    /// CEL expression for the number of voters that must remain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) expression: Option<String>,
    /// CEL expression that is true if the rule applies. By default, it always does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) when: Option<String>,
    /// CEL expression for the failure domain of `pod`, such as `pod.zone`. The rule then counts the
    /// domains in which every voter remains.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) count_by: Option<String>,
}

/// A kind of namespaced custom resource.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct ProfileResourceSpec {
    /// API group, without a version.
    #[schemars(length(min = 1, max = 253))]
    pub(crate) group: String,
    /// Kind.
    #[schemars(length(min = 1, max = 63))]
    pub(crate) kind: String,
    /// CEL expression for the name of the resource of `pod`. Defaults to the owner of the pod or of
    /// its workload, or else the value of the first `groupBy` label.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) name: Option<String>,
    /// Whether the database has the kind and the name of this resource, however many workloads it
    /// has. `groupBy` must be the one label with that name. By default, a database with one workload
    /// is named after that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) names_database: Option<bool>,
    /// Whether a pod is a member only if a resource of this kind owns it or its workload.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) owns_members: Option<bool>,
    /// Plural name of the CRD, by which the permissions of its operator are looked up. By default,
    /// it is taken from the cluster's roles.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub(crate) plural: Option<String>,
}

/// Observed state of a DatabaseProfile.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct DatabaseProfileStatus {
    /// Generation of the spec that this status describes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) observed_generation: Option<i64>,
    /// Number of databases that the profile matches. Each shard counts as one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) databases: Option<u32>,
    /// `Ready` is false if the profile is invalid, matches nothing, lacks an RBAC rule, or cannot
    /// determine a fact.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) conditions: Vec<Condition>,
}

/// `Together` if the members find the newest data by themselves. `PrimaryFirst` if the first one to start leads.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum ProfileStartRule {
    Together,
    PrimaryFirst,
}

/// A named value.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct ProfileVariableSpec {
    /// Its name, a CEL identifier.
    #[schemars(length(min = 1, max = 63))]
    pub(crate) name: String,
    /// CEL expression for its value. It may read whatever the expressions that use it may.
    pub(crate) expression: String,
}

/// A condition on a member. All fields must match.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct MemberRequirementSpec {
    /// Kind that owns the pod or its workload, such as `StatefulSet` or `Tenant.minio.min.io`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) owner: Option<String>,
    /// Requires a PersistentVolumeClaim.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) volume: Option<bool>,
    /// Labels and their required values.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) match_labels: BTreeMap<String, String>,
    /// Label selector requirements.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    pub(crate) match_expressions: Vec<SelectorRequirement>,
}

/// A kind of namespaced custom resource.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct RelatedKindSpec {
    /// API group, without a version.
    #[schemars(length(min = 1, max = 253))]
    pub(crate) group: String,
    /// Kind.
    #[schemars(length(min = 1, max = 63))]
    pub(crate) kind: String,
    /// Plural name of the CRD, by which the permissions of its operator are looked up. By default,
    /// it is taken from the cluster's roles.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub(crate) plural: Option<String>,
}

/// A fact that a profile relies on and cannot read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct AssumptionSpec {
    /// Clause that follows "on the assumption that", such as `every topic has three replicas`.
    #[schemars(length(min = 1, max = 160))]
    pub(crate) text: String,
    /// CEL expression that is true if the assumption is made. By default, it always is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) when: Option<String>,
}
