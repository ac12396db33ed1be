//! The parts of a run's status that record recovery and measurements.

use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::common::values::Rfc3339Time;
use crate::base::calendar::format_measured;

/// Progress and duration of the recovery of a database or workload.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct RecoveryStatus {
    /// Time from which recovery is measured.
    pub(crate) clock_start: Rfc3339Time,
    /// Time by which the target must have recovered.
    pub(crate) deadline: Rfc3339Time,
    /// Time of the last observation in which a check failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_bad: Option<Rfc3339Time>,
    /// Time of the first observation since which all checks have passed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) first_good: Option<Rfc3339Time>,
    /// Time of the last observation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) last_sample: Option<Rfc3339Time>,
    /// Longest gap between two observations, in seconds. Set only if a gap was too long to measure
    /// recovery reliably.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) blind_seconds: Option<u64>,
    /// Lower and upper bound of the recovery time, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) seconds: Option<BoundsStatus>,
    /// Lower and upper bound of the recovery time, in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) milliseconds: Option<BoundsStatus>,
    /// Recovery time as a human-readable range, such as `12.4-12.9s`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub took: Option<String>,
    /// Checks and probes that did not pass in the last observation.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) missing: Vec<String>,
}

impl RecoveryStatus {
    /// Returns the bounds of the recovery time in milliseconds. Release 0.1.0 stored only seconds.
    pub(crate) fn bounds(&self) -> Option<BoundsStatus> {
        self.milliseconds.or(self.seconds.map(|seconds| BoundsStatus {
            low: seconds.low.saturating_mul(1_000),
            high: seconds.high.saturating_mul(1_000),
        }))
    }

    pub(crate) fn allowed_seconds(&self) -> f64 {
        self.deadline.0.duration_since(self.clock_start.0).as_secs_f64()
    }
}

/// Lower and upper bound of a value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) struct BoundsStatus {
    /// Lower bound.
    pub(crate) low: u64,
    /// Upper bound.
    pub(crate) high: u64,
}

impl BoundsStatus {
    /// Converts the bounds to a larger unit, rounding outwards.
    pub(crate) fn in_units_of(self, unit: u64) -> Self {
        Self { low: self.low / unit, high: self.high.div_ceil(unit) }
    }

    /// Formats bounds in milliseconds as a range: `0-2.7s`, `45s-1m`.
    pub(crate) fn describe_milliseconds(self) -> String {
        // `format_measured` rounds up, which a lower bound must not be.
        let step = match self.low {
            0..120_000 => 100,
            120_000..3_600_000 => 1_000,
            _ => 3_600_000,
        };
        let bounds = [self.low - self.low % step, self.high];
        let [low, high] = bounds.map(|millis| format_measured(Duration::from_millis(millis)));
        let is_seconds = |text: &str| !text.contains(['m', 'h', 'd']);
        if is_seconds(&low) && is_seconds(&high) {
            format!("{}-{high}", low.trim_end_matches('s'))
        } else {
            format!("{low}-{high}")
        }
    }
}

/// Worst values observed from injection until recovery. Values that the database does not report
/// are omitted.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct WorstObservedStatus {
    /// Highest replication lag, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) lag_seconds: Option<f64>,
    /// Number of times that more than one member accepted writes. Set only if member roles are
    /// reported.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) split_brains: Option<u64>,
    /// Seconds from injection until a different member was first observed as the only primary.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role_change_seconds: Option<f64>,
}

/// Measurements of a run. Values that could not be measured are omitted.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ResilienceMetrics {
    /// Seconds from injection until a member or a probe showed the fault.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) time_to_detection_seconds: Option<f64>,
    /// Upper bound of the seconds from `recovery.clockStart` until recovery.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) time_to_recovery_seconds: Option<f64>,
    /// Size of the probe's lost rows. `clients.writes` has their number, and the time that they span.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) data_loss_bytes: Option<u64>,
    /// Seconds during which no write was possible, or a probe had no successful response.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) downtime_seconds: Option<f64>,
    /// Number of failed probe requests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) failed_requests: Option<u64>,
    /// Fraction of probe requests that succeeded, from 0 to 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) success_rate: Option<f64>,
    /// Median probe latency, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) latency_p50_seconds: Option<f64>,
    /// 99th percentile of probe latency, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) latency_p99_seconds: Option<f64>,
    /// Fraction by which the rate of successful probe requests dropped compared with before the
    /// fault, from 0 to 1. Measured from injection until the fault ends, and for at least 30
    /// seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) throughput_drop_ratio: Option<f64>,
    /// Highest replication lag, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) replication_lag_seconds: Option<f64>,
    /// Number of times that more than one member accepted writes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) split_brain_events: Option<u64>,
    /// Upper bound of the seconds from injection until another member accepted a write. Without a
    /// write probe, until it was reported as the primary.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) role_change_seconds: Option<f64>,
    /// Whether data was lost, duplicated or inconsistent between members.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) data_inconsistent: Option<bool>,
}
