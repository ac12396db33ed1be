//! The part of a DatabaseProfile that says what an update of an operator's resource may change.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What the fields of one kind mean for an update. A path such as `spec.pools.*.size` covers everything below it, and the
/// longest path decides. A change of a field that no path covers gets a warning.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct ProfileUpdatesSpec {
    /// Kind and API group, such as `KafkaNodePool.kafka.strimzi.io`. Defaults to those of `resource`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) kind: Option<String>,
    /// Paths of the server's version or image. A change is judged by the steps that the engine allows.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) version: Vec<String>,
    /// Paths of the parts that describe members with the usual names of a pod's fields, such as `resources`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) members: Vec<String>,
    /// Paths of the parts that describe other pods with those names, such as proxies.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) components: Vec<String>,
    /// Paths of the members' pod templates.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) pod_templates: Vec<String>,
    /// Paths of the members' claims. They may grow, and may not go.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) claims: Vec<String>,
    /// Paths of the names and counts that identify data. A name may not go, and a count may not shrink.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) data_names: Vec<String>,
    /// Paths of the fields that may not change once the database has data.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) fixed: Vec<String>,
    /// Paths of the numbers of members.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) sizes: Vec<String>,
    /// Whether the operator moves the data and the vote away from a member before it stops it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) scales_down_safely: Option<bool>,
    /// Paths of the fields whose change cannot harm the database.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) harmless: Vec<String>,
    /// Paths of the fields that only the server can judge. They get no warning, and `check` lists them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) settings: Vec<String>,
    /// Paths below the others whose change gets the warning all the same.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) unchecked: Vec<String>,
    /// Harms that the paths alone cannot express.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub(crate) rules: Vec<UpdateRuleSpec>,
}

/// A harm of an update.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct UpdateRuleSpec {
    /// Paths of which one must change for the rule to be evaluated.
    pub(crate) fields: Vec<String>,
    /// CEL expression on `object` and `oldObject` that is true for the harm. A harm that the old object has too is not reported.
    pub(crate) when: String,
    /// Clause that follows "the update", such as `makes its database read-only`.
    #[schemars(length(min = 1, max = 200))]
    pub(crate) effect: String,
    /// How to reach the same goal without the harm.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) safe_way: Option<String>,
    /// The reason for which the update is denied. Without one, it gets a warning.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) reason: Option<UpdateRuleReason>,
}

/// The reasons for which a rule can deny an update.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum UpdateRuleReason {
    BackupsStopped,
    DatabaseRemoved,
    FixedFieldChanged,
    QuorumLost,
}
