//! What a run promises its target's clients, and what they saw. The CRDs have these fields, and the
//! public structs lack them, because callers construct those structs.

use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::api::common::added::add;
use crate::api::common::values::DurationString;

pub(crate) const OBJECTIVES: &str = "/objectives";
pub(crate) const LOAD: &str = "/load";
pub(crate) const EVIDENCE_PROBE: &str = "/evidenceProbe";
/// Field of a run's status that holds a [`ClientsStatus`].
pub(crate) const CLIENTS: &str = "clients";

/// Service that clients must get from injection until the run ends, as the `http`, `tcp` and `sql`
/// probes in `safety.probes` measure it. A run that misses an objective fails.
#[derive(Debug, Clone, Copy, PartialEq, Default, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct ObjectivesSpec {
    /// Maximum total downtime.
    pub(crate) max_downtime: Option<DurationString>,
    /// Minimum share of the time without downtime, as a percentage such as `99.9`.
    #[schemars(range(min = 0, max = 100))]
    pub(crate) min_availability: Option<f64>,
    /// Maximum 99th percentile of latency.
    pub(crate) max_latency: Option<DurationString>,
    /// Maximum time from the first lost write to the last: the RPO. By default, any lost write fails the run.
    pub(crate) max_data_loss: Option<DurationString>,
}

/// Additional writes of each `WriteThenRead` probe in `safety.probes`, from pre-flight until the run
/// ends. They make it likely that a failover which can lose writes does so.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct LoadSpec {
    /// Number of connections that are held open.
    #[schemars(range(min = 1, max = 16))]
    pub(crate) connections: u32,
    /// Maximum rate of all these connections together.
    #[schemars(range(min = 1, max = 100))]
    pub(crate) writes_per_second: u32,
}

/// Name of a probe in `safety.probes` that is expected to fail while the fault is in effect. Its failure
/// verifies the fault and aborts nothing. If it is an `exec` probe, it runs in the target.
#[derive(Deserialize, JsonSchema)]
pub(crate) struct EvidenceProbe(#[schemars(length(min = 1, max = 63))] pub(crate) String);

/// The fields of an experiment's spec that its struct lacks.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct ClientFields {
    pub(crate) objectives: ObjectivesSpec,
    pub(crate) load: Option<LoadSpec>,
    pub(crate) evidence_probe: Option<String>,
}

impl ClientFields {
    /// Reads them from a spec. An experiment with invalid ones does not compile.
    pub(crate) fn of(spec: &Value) -> Self {
        let read = |pointer| spec.pointer(pointer).unwrap_or(&Value::Null);
        Self {
            objectives: Deserialize::deserialize(read(OBJECTIVES)).unwrap_or_default(),
            load: Deserialize::deserialize(read(LOAD)).ok(),
            evidence_probe: read(EVIDENCE_PROBE).as_str().map(str::to_owned),
        }
    }

    /// Copies them from one spec to another.
    pub(crate) fn copy(from: &Value, to: &mut Value) {
        for field in
            [OBJECTIVES, LOAD, EVIDENCE_PROBE].map(|pointer| pointer.trim_start_matches('/'))
        {
            if !from[field].is_null() {
                to[field] = from[field].clone();
            }
        }
    }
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

pub(super) fn add_to_experiment(schema: &mut Schema) {
    add::<ObjectivesSpec>(schema, OBJECTIVES);
    add::<LoadSpec>(schema, LOAD);
    add::<EvidenceProbe>(schema, EVIDENCE_PROBE);
}

pub(super) fn add_to_status(schema: &mut Schema) {
    add::<ClientsStatus>(schema, CLIENTS);
}

impl super::probe::ProbeSpec {
    /// Whether it sends requests as a client does, and so measures the objectives.
    pub(crate) fn is_client(&self) -> bool {
        self.http.is_some() || self.tcp.is_some() || self.sql.is_some()
    }
}
