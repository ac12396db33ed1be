//! The record of an override, of the stop of a chaos object, or of the removal of a guard. It outlives them.

use jiff::SignedDuration;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::common::values::Rfc3339Time;

/// One override, stop or removal of a guard.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Intervention {
    /// Time at which the request was admitted.
    pub(crate) time: Rfc3339Time,
    /// Name of the user who sent it.
    pub(crate) user: String,
    /// Kind and name of the override, the chaos object, or what held the guard.
    pub(crate) object: String,
    /// Namespaces that it concerns. Empty for all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) namespaces: Vec<String>,
    /// What the override admits, what stopped the chaos, or what is no longer guarded.
    pub(crate) effect: String,
    /// The reason that was given.
    pub(crate) reason: String,
    /// The guards that it has ended.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) ended_guards: Vec<EndedGuard>,
}

impl Intervention {
    /// Whether both are one act. A command and the leader can both stop an object: the API server admits both writes, and stores one.
    pub(crate) fn is_same_act(&self, other: &Self) -> bool {
        (&self.object, &self.effect) == (&other.object, &other.effect)
            && self.time.0.duration_since(other.time.0).abs() < SignedDuration::from_mins(1)
    }
}

/// A guard that a request has ended for some databases.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
pub(crate) struct EndedGuard {
    /// What it guarded against.
    pub(crate) area: Area,
    /// The first of those databases, each as `NAMESPACE/NAME`.
    pub(crate) databases: Vec<String>,
}

/// One of the three things that firebreak guards.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum Area {
    Chaos,
    Maintenance,
    Data,
}

impl Area {
    pub(crate) const ALL: [Self; 3] = [Self::Chaos, Self::Maintenance, Self::Data];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Chaos => "chaos",
            Self::Maintenance => "maintenance",
            Self::Data => "data",
        }
    }
}
