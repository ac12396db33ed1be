//! API types of BlastRadiusPolicy. Their serialized form is a stable API.

pub(crate) mod deletions;
pub(crate) mod drains;
pub mod exemption;
pub(crate) mod limits;
pub(crate) mod teams;
pub(crate) mod updates;
pub(crate) mod windows;
pub(crate) mod permit;
pub(crate) mod edition;

use std::collections::BTreeMap;

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::common::condition::Condition;
use crate::api::common::namespaces;
use deletions::DeletionsSpec;
use drains::DrainsSpec;
use edition::Edition;
use limits::Limits;
use teams::TeamsSpec;
use updates::UpdatesSpec;
use windows::WindowsSpec;

/// API group of firebreak's resources.
pub const GROUP: &str = "firebreak.dev";

/// API version of firebreak's resources.
pub const VERSION: &str = "v1alpha1";

/// Kind of a policy.
pub(crate) const POLICY: &str = "BlastRadiusPolicy";

/// Kind of an exemption.
pub(crate) const EXEMPTION: &str = "Exemption";

/// Limits on what chaos may do to the protected pods. Every policy that protects an affected pod
/// applies, so the strictest one wins.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "BlastRadiusPolicy",
    plural = "blastradiuspolicies",
    shortname = "brp",
    category = "firebreak",
    status = "BlastRadiusPolicyStatus",
    derive = "PartialEq",
    doc = "BlastRadiusPolicy limits what chaos may do to the pods that it protects.",
    printcolumn = r#"{"name": "Enforcement", "type": "string", "jsonPath": ".spec.enforcement"}"#,
    printcolumn = r#"{"name": "Protects", "type": "string", "jsonPath": ".spec.protects"}"#,
    printcolumn = r#"{"name": "Rules", "type": "string", "jsonPath": ".spec.rules[*].name", "priority": 1}"#,
    printcolumn = r#"{"name": "Ready", "type": "string", "jsonPath": ".status.conditions[?(@.type=='Ready')].status"}"#,
    printcolumn = r#"{"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}"#
)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BlastRadiusPolicySpec {
    /// With `2027`, the policy starts from the limits of the baseline, and guards chaos, maintenance, updates
    /// and data. A field that is set still wins. Without it, the policy adds only what it says.
    /// `firebreak check --show-policies` prints the result.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Edition")]
    pub(crate) edition: Option<Edition>,
    /// Action to take on a violation: `Deny` rejects the request, `Warn` returns a warning, and
    /// `Audit` only records it. Defaults to `Deny`.
    #[serde(default)]
    pub(crate) enforcement: EnforcementAction,
    /// Enforcement for objects that are not declared as chaos and whose effect cannot be
    /// determined, such as a script with run-time values and broad RBAC permissions. Never stricter
    /// than `enforcement`. Defaults to `Audit`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    // The schema of an optional enum would have the description of the enum, and not that of the field.
    #[schemars(with = "EnforcementAction")]
    pub(crate) suspected_chaos: Option<EnforcementAction>,
    /// Action to take when chaos that is already live comes to violate the policy, for example
    /// because another member fails: `Report` emits an Event, a metric and an audit finding, and
    /// `Abort` also stops the chaos. Only applies with the enforcement `Deny`. Defaults to `Abort`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "BreachAction")]
    pub(crate) on_breach: Option<BreachAction>,
    /// Selects the pods that the policy protects. Matching uses the affected pods, never the
    /// namespace of the chaos object. Defaults to all pods.
    #[serde(default)]
    pub(crate) protects: Protects,
    /// Limits on chaos that affects the protected pods.
    #[serde(default)]
    pub(crate) limits: Limits,
    /// Times at which chaos is allowed. If unset, chaos is allowed at any time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) windows: Option<WindowsSpec>,
    /// Rules for a cluster that several teams share. They apply only with the enforcement `Deny`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) teams: Option<TeamsSpec>,
    /// Rules for evictions and deletions of the members of protected databases. A policy guards those if
    /// it has this section, even an empty one, or limits for databases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) drains: Option<DrainsSpec>,
    /// Rules for requests that destroy the data of protected databases. A policy guards that data if it
    /// has this section, even an empty one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) deletions: Option<DeletionsSpec>,
    /// Rules for updates, and for other requests that leave a protected database worse off. Without this
    /// section, a policy only warns of those.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) updates: Option<UpdatesSpec>,
    /// Named CEL expressions for use in rules, for example as `variables.owner`. A variable can
    /// refer to those defined before it. Each is evaluated at most once, on first use.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    #[schemars(extend("x-kubernetes-list-type" = "map", "x-kubernetes-list-map-keys" = ["name"]))]
    pub(crate) variables: Vec<VariableSpec>,
    /// Custom CEL rules, for checks that the built-in limits do not cover. A rule is violated if it
    /// is not true, fails to evaluate, or takes more than 1,000,000 steps.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    #[schemars(extend("x-kubernetes-list-type" = "map", "x-kubernetes-list-map-keys" = ["name"]))]
    pub(crate) rules: Vec<RuleSpec>,
    /// CEL conditions that must all be true for the policy to apply to chaos. Its guards on maintenance,
    /// updates and data do not depend on them. They have the same inputs as rules, except for `variables`.
    /// A condition that fails to evaluate is a violation, unless another one is false.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    #[schemars(extend("x-kubernetes-list-type" = "map", "x-kubernetes-list-map-keys" = ["name"]))]
    pub(crate) match_conditions: Vec<ConditionSpec>,
}

/// Action to take on a violation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum EnforcementAction {
    /// Deny the request.
    #[default]
    Deny,
    /// Allow the request and return a warning.
    Warn,
    /// Allow the request and only record the violation.
    Audit,
}

/// Whether a finding is a warning or a violation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum Strictness {
    #[default]
    Warn,
    Deny,
}

/// Action to take when live chaos violates a policy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum BreachAction {
    /// Report the breach.
    Report,
    /// Report the breach and stop the chaos.
    #[default]
    Abort,
}

/// Selects the pods that a policy protects. A workload or database is protected in its entirety,
/// and must match all fields that are set.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Protects {
    /// Namespaces of the workload or database: a list of names, or a label selector. Defaults to all
    /// namespaces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "namespaces::deserialize")]
    #[schemars(schema_with = "namespaces::schema")]
    pub(crate) namespaces: Option<Selector>,
    /// Label selector for pods. A workload or database is protected if any of its pods matches.
    /// Defaults to all pods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) pods: Option<Selector>,
    /// Restricts the policy to databases of these kinds, such as `PerconaXtraDBCluster` or, with
    /// the API group, `Cluster.postgresql.cnpg.io`, or of these profiles or engines, such as
    /// `vault` or `postgresql`. Use `StatefulSet` for databases that are recognized without an operator, and
    /// `*` for all databases. If unset, both databases and other workloads are protected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 64))]
    pub(crate) databases: Option<Vec<String>>,
    /// Databases that the policy does not protect, although they match. Other policies still protect them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 256))]
    pub(crate) except: Option<Vec<ExceptedDatabase>>,
}

/// A database that a policy leaves out for good.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct ExceptedDatabase {
    /// Namespace of the database.
    #[schemars(length(min = 1, max = 63))]
    pub(crate) namespace: String,
    /// Name of the database, as `firebreak databases` shows it.
    #[schemars(length(min = 1, max = 253))]
    pub(crate) name: String,
    /// Why it needs no protection by this policy.
    #[schemars(length(min = 1, max = 1024))]
    pub(crate) reason: String,
}

/// A label selector. All requirements must match, and an empty selector matches everything.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Selector {
    /// Labels and their required values.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) match_labels: BTreeMap<String, String>,
    /// Label selector requirements.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    pub(crate) match_expressions: Vec<SelectorRequirement>,
}

/// A requirement on one label.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct SelectorRequirement {
    /// Key of the label.
    #[schemars(length(min = 1, max = 317))]
    pub(crate) key: String,
    /// Relationship between the label and `values`.
    pub(crate) operator: SelectorOperator,
    /// Values to compare the label with. Only for `In` and `NotIn`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    pub(crate) values: Vec<String>,
}

/// Operator of a label selector requirement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum SelectorOperator {
    /// The label has one of the values.
    In,
    /// The label is absent or has none of the values.
    NotIn,
    /// The label is present.
    Exists,
    /// The label is absent.
    DoesNotExist,
}

/// A named CEL expression.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct VariableSpec {
    /// Name by which expressions refer to the variable.
    #[schemars(length(min = 1, max = 63), regex(pattern = r"^[A-Za-z_][A-Za-z0-9_]*$"))]
    pub(crate) name: String,
    /// CEL expression of any type.
    #[schemars(length(min = 1, max = 16384))]
    pub(crate) expression: String,
}

/// A CEL condition that determines whether a policy applies.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct ConditionSpec {
    /// Name of the condition.
    #[schemars(
        length(min = 1, max = 317),
        regex(pattern = r"^([a-z0-9.-]+/)?[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$")
    )]
    pub(crate) name: String,
    /// CEL expression of type bool that must be true for the policy to apply.
    #[schemars(length(min = 1, max = 16384))]
    pub(crate) expression: String,
}

/// A custom CEL rule.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct RuleSpec {
    /// Name of the rule.
    #[schemars(
        length(min = 1, max = 317),
        regex(pattern = r"^([a-z0-9.-]+/)?[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$")
    )]
    pub(crate) name: String,
    /// CEL expression of type bool that must be true. Use `firebreak rules eval` to try it out.
    #[schemars(length(min = 1, max = 16384))]
    pub(crate) expression: String,
    /// CEL expression of type string that produces the violation message. If it fails, or returns
    /// an empty or multi-line string, `message` is used instead.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 16384))]
    pub(crate) message_expression: Option<String>,
    /// Single-line message that is reported if the rule is violated. Defaults to the expression.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 1024))]
    pub(crate) message: Option<String>,
    /// Machine-readable reason in PascalCase, which an Exemption can list in `permits`. Defaults to
    /// `RuleNotKept`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63), regex(pattern = r"^[A-Z][A-Za-z0-9]*$"))]
    pub(crate) reason: Option<String>,
}

/// Observed state of a BlastRadiusPolicy.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct BlastRadiusPolicyStatus {
    /// Generation of the policy that the conditions describe.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) observed_generation: Option<i64>,
    /// Number of workloads that the policy currently protects.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) workloads: Option<u32>,
    /// Number of databases that the policy currently protects.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) databases: Option<u32>,
    /// Conditions of the policy. `Ready` reports whether the policy is valid and can be evaluated.
    /// `Audited` reports the findings of the last audit for this policy. `SelectsNothing` is present
    /// while `protects` matches nothing in the cluster.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) conditions: Vec<Condition>,
}
