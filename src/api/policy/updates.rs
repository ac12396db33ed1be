//! API types for `spec.updates` of a BlastRadiusPolicy.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Strictness;

/// The section `updates` of a policy.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct UpdatesSpec {
    /// Action to take on an unconfirmed request after which a database would not serve, not start again,
    /// lose its data or lose its backups. What is plainly meant, such as a pause, only ever gets a warning.
    /// Defaults to `Deny`.
    #[schemars(with = "Strictness")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) when_harmful: Option<Strictness>,
}
