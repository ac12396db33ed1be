//! What a run promises its target's clients, and what they saw.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::common::values::DurationString;

/// The objectives of an experiment.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ObjectivesSpec {
    /// Maximum total downtime.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_downtime: Option<DurationString>,
    /// Minimum share of the time without downtime, as a percentage such as `99.9`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 0, max = 100))]
    pub(crate) min_availability: Option<f64>,
    /// Maximum 99th percentile of latency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_latency: Option<DurationString>,
    /// Maximum time from the first lost write to the last: the RPO. By default, any lost write fails the run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_data_loss: Option<DurationString>,
}

/// The load of an experiment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LoadSpec {
    /// Number of connections that are held open.
    #[schemars(range(min = 1, max = 16))]
    pub(crate) connections: u32,
    /// Maximum rate of all these connections together.
    #[schemars(range(min = 1, max = 100))]
    pub(crate) writes_per_second: u32,
}

/// What the safety probes saw from injection until the run ended.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ClientsStatus {
    /// Total downtime of the client that had the most.
    pub(crate) downtime_seconds: f64,
    /// Share of the time without that downtime, from 0 to 100.
    pub(crate) availability_percent: f64,
    /// 99th percentile of latency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) latency_p99_seconds: Option<f64>,
    /// An SQL client that connects for each statement.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) new_connections: Option<ConnectionStatus>,
    /// An SQL client that keeps its connection for as long as that works.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) held_connection: Option<ConnectionStatus>,
    /// The rows that were written, if it is known whether they survived.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) writes: Option<WritesStatus>,
    /// Time for which firebreak itself did not get to run. The downtime may be too high by as much.
    #[serde(default)]
    pub(crate) starved_seconds: f64,
}

/// What one SQL client saw.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ConnectionStatus {
    /// Total time in which its statements failed or stalled.
    pub(crate) downtime_seconds: f64,
    /// Seconds from injection until its longest outage ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) served_again_seconds: Option<f64>,
}

/// The fate of the rows that the probes wrote.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct WritesStatus {
    /// Number of writes that the database acknowledged, including those before the fault.
    pub(crate) acknowledged: u64,
    /// Number of those that are missing.
    pub(crate) lost: u64,
    /// Time from the first acknowledgement of a lost write to the last.
    pub(crate) lost_seconds: f64,
    /// Number of members whose rows were compared after recovery.
    #[serde(default)]
    pub(crate) members_compared: usize,
}

impl super::probe::ProbeSpec {
    /// Whether it sends requests as a client does, and so measures the objectives.
    pub(crate) fn is_client(&self) -> bool {
        self.http.is_some() || self.tcp.is_some() || self.sql.is_some()
    }
}
