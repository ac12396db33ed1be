//! The bounded series of samples in a run's status, from which its charts are drawn.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::common::values::Rfc3339Time;

/// Samples of the probes and members of a run.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RunSeries {
    /// Attempts of the first 8 probes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) probes: Vec<ProbeSeries>,
    /// The first 100 changes of the members, oldest first. Of more than 12 members, only the pinned
    /// pods are followed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) members: Vec<MemberChange>,
    /// Time from which changes of members are missing, because there were too many.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) truncated_at: Option<Rfc3339Time>,
}

/// Attempts of one probe, in at most 120 intervals of equal length. Each list has one entry for
/// each interval.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ProbeSeries {
    /// Name of the probe.
    pub(crate) name: String,
    /// Start of the first interval.
    pub(crate) start: Rfc3339Time,
    /// Length of an interval, in seconds.
    pub(crate) step_seconds: u32,
    /// Number of attempts that succeeded.
    pub(crate) good: Vec<u32>,
    /// Number of attempts that failed.
    pub(crate) failed: Vec<u32>,
    /// Latency of the slowest attempt that succeeded, in microseconds.
    pub(crate) slowest_microseconds: Vec<u32>,
}

/// The state of a member from the time at which it was first observed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct MemberChange {
    /// Time of the observation.
    pub(crate) at: Rfc3339Time,
    /// Name of the pod.
    pub(crate) name: String,
    /// State of the pod.
    pub(crate) state: MemberState,
}

/// State of a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum MemberState {
    /// Ready, and known to be the primary.
    Primary,
    /// Ready.
    Ready,
    /// Not ready.
    NotReady,
    /// The pod does not exist.
    Missing,
    /// The pod could not be observed.
    Unobserved,
}
