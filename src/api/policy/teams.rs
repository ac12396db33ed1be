//! API types for `spec.teams` of a BlastRadiusPolicy.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::EnforcementAction;

/// The section `teams` of a policy.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct TeamsSpec {
    /// `Deny` applies these rules, and `Warn` and `Audit` turn them off. Defaults to `spec.enforcement`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "EnforcementAction")]
    pub(crate) enforcement: Option<EnforcementAction>,
    /// Isolates the namespaces that `protects.namespaces` selects. An object in another namespace cannot
    /// back up, restore or reserve their databases.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) isolate: bool,
    /// If true, a SanctionedExperiment in another namespace may target the protected namespaces only if
    /// they trust it, whoever its author is. The same holds for other chaos that Flux or Argo CD applies.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) require_consent: bool,
    /// Namespaces whose objects may still back up, restore, reserve and target those databases.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    pub(crate) trusted_namespaces: Vec<String>,
    /// Objects that a second user must approve: `Runs` that can hit the protected pods, and
    /// `Exemptions` for those pods, from any policy.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 2))]
    pub(crate) second_person: Vec<Approvable>,
}

/// Objects that can need approval.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum Approvable {
    Runs,
    Exemptions,
}
