//! API types of Exemption. Their serialized form is a stable API.

use kube::CustomResource;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::limits::Accounts;
use crate::api::common::values::{ActionName, Permit, Rfc3339Time};

/// A time-limited permission, with a stated reason, to exceed specific limits of specific policies.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "Exemption",
    plural = "exemptions",
    category = "firebreak",
    status = "ExemptionStatus",
    derive = "PartialEq",
    doc = "Exemption is a time-limited permission to exceed specific limits of specific policies.",
    printcolumn = r#"{"name": "Policies", "type": "string", "jsonPath": ".spec.policies"}"#,
    printcolumn = r#"{"name": "Permits", "type": "string", "jsonPath": ".spec.permits"}"#,
    printcolumn = r#"{"name": "From", "type": "string", "jsonPath": ".spec.from"}"#,
    printcolumn = r#"{"name": "Until", "type": "string", "jsonPath": ".spec.until"}"#,
    printcolumn = r#"{"name": "State", "type": "string", "jsonPath": ".status.state"}"#,
    printcolumn = r#"{"name": "Uses", "type": "integer", "jsonPath": ".status.uses"}"#,
    printcolumn = r#"{"name": "Approved by", "type": "string", "jsonPath": ".spec.approvedBy", "priority": 1}"#,
    printcolumn = r#"{"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}"#
)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schemars(extend("x-kubernetes-validations" = [{
    "rule": "self.until > self.from && self.until - self.from <= duration('720h')",
    "message": "until must be after from and at most 30 days later",
    "fieldPath": ".until",
}, {
    "rule": "has(self.primary) == self.permits.exists(it, it == 'PrimaryAtRisk' || it == 'database.primary')",
    "message": "primary must be Allowed if and only if permits includes PrimaryAtRisk or database.primary",
}]))]
pub struct ExemptionSpec {
    /// Justification for the exemption, for the audit trail.
    #[schemars(length(min = 1, max = 1024), regex(pattern = r"\S"))]
    pub(crate) reason: String,
    /// Name of the approver, as a comment. The annotations `firebreak.dev/author` and
    /// `firebreak.dev/approver` hold the authenticated users.
    #[schemars(length(min = 1, max = 256), regex(pattern = r"\S"))]
    pub(crate) approved_by: String,
    /// Names of the policies whose violations are lifted.
    #[schemars(length(min = 1, max = 64))]
    pub(crate) policies: Vec<String>,
    /// Violations to lift, as denials print them: a reason such as `QuorumLost`, a limit such as
    /// `minHealthy` or `database.quorum`, `blackout NAME`, `rule NAME`, or the custom reason of a rule.
    #[schemars(length(min = 1, max = 64))]
    pub(crate) permits: Vec<Permit>,
    /// Confirms that the primary of a database may be hit. Must be set if and only if `permits`
    /// includes `PrimaryAtRisk` or `database.primary`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "PrimaryConfirmation")]
    pub(crate) primary: Option<PrimaryConfirmation>,
    /// Selects the chaos objects that the exemption applies to. At least one field must be set.
    pub(crate) objects: ExemptionObjects,
    /// Narrows the exemption further than `objects` can.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) only: Option<ExemptionScope>,
    /// Makes the exemption an override, which lifts every denial of updating a database, or of evicting or deleting its pods, in
    /// `objects.namespaces`, and admits no chaos. `firebreak exempt --override` creates one.
    #[serde(rename = "override", default, skip_serializing_if = "Option::is_none")]
    pub(crate) overrides: Option<OverrideSpec>,
    /// Users whose requests the exemption applies to. Defaults to all users.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) accounts: Option<Accounts>,
    /// Time at which the exemption takes effect.
    pub(crate) from: Rfc3339Time,
    /// Time at which the exemption expires, at most 30 days after `from`.
    pub(crate) until: Rfc3339Time,
}

/// Confirms that the primary of a database may be hit. The redundancy is deliberate: neither this
/// nor `permits: [PrimaryAtRisk]` is accepted without the other.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum PrimaryConfirmation {
    /// The primary may be hit.
    Allowed,
}

/// Selects chaos objects. An object must match all fields that are set.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schemars(extend("x-kubernetes-validations" = [{
    "rule": "has(self.kinds) || has(self.namespaces) || has(self.names)",
    "message": "at least one of kinds, namespaces and names must be set",
}]))]
pub(crate) struct ExemptionObjects {
    /// Kinds of the objects. Defaults to all kinds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 64))]
    pub(crate) kinds: Option<Vec<String>>,
    /// Namespaces of the objects. Defaults to all namespaces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 64))]
    pub(crate) namespaces: Option<Vec<String>>,
    /// Names of the objects, in which `*` matches any string. Defaults to all names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 64))]
    pub(crate) names: Option<Vec<String>>,
}

/// The field `only` of an exemption.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ExemptionScope {
    /// Name of the SanctionedExperiment whose runs are exempt. Defaults to any chaos.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub(crate) experiment: Option<String>,
    /// Databases and workloads for which violations are lifted, each as `KIND/NAMESPACE/NAME`.
    /// Defaults to all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1))]
    pub(crate) targets: Option<Vec<String>>,
    /// Actions that the exempt chaos may have, such as `PodKill`. Defaults to all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1))]
    pub(crate) actions: Option<Vec<ActionName>>,
}

/// The field `override` of an exemption.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct OverrideSpec {
    /// Name of the one database. Defaults to all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) database: Option<String>,
    /// If true, it also lifts denials of requests that destroy data.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) data: bool,
}

/// An override as commands and pages show it.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct Override {
    pub(crate) name: String,
    /// What it admits, and for which databases.
    pub(crate) effect: String,
    pub(crate) author: Option<String>,
    pub(crate) approver: Option<String>,
    /// Why it waits for the approval of a second person, while it does.
    pub(crate) pending: Option<String>,
    pub(crate) reason: String,
    pub(crate) until: jiff::Timestamp,
    /// Empty if it covers all.
    pub(crate) namespaces: Vec<String>,
}

/// Observed state of an Exemption.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ExemptionStatus {
    /// Lifecycle state: `Pending`, `Active` or `Expired`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) state: Option<ExemptionState>,
    /// Number of admitted requests and runs for which the exemption lifted a violation. Dry runs are not
    /// counted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) uses: Option<u32>,
    /// Time of the last such request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) last_used: Option<Rfc3339Time>,
    /// The policies and reasons in the spec that do not exist.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) warnings: Vec<String>,
}

/// Lifecycle state of an exemption.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum ExemptionState {
    /// The exemption has not taken effect yet.
    Pending,
    /// The exemption is in effect.
    Active,
    /// The exemption has expired.
    Expired,
}
