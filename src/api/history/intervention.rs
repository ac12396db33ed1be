//! The record of an override, or of the stop of a chaos object. It outlives both.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::common::values::Rfc3339Time;

/// The overrides that were created, and the chaos objects that were asked to stop.
#[derive(Debug, Serialize, JsonSchema)]
pub(crate) struct Interventions(pub(crate) Vec<Intervention>);

/// One override or stop.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
pub(crate) struct Intervention {
    /// Time at which the request was admitted.
    pub(crate) time: Rfc3339Time,
    /// Name of the user who sent it.
    pub(crate) user: String,
    /// Kind and name of the override or the chaos object.
    pub(crate) object: String,
    /// Namespaces that it concerns. Empty for all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) namespaces: Vec<String>,
    /// What the override admits, or what stopped the chaos.
    pub(crate) effect: String,
    /// The reason that was given.
    pub(crate) reason: String,
}
