//! What the clients of a run's target have seen, and whether that meets its objectives.

use std::time::Duration;

use super::replication::FaultEffect;
use crate::api::experiment::clients::{ClientsStatus, ObjectivesSpec};
use crate::base::calendar::{format_duration, format_measured};

/// Starvation from which a run mentions it.
const NOTABLE_STARVATION: Duration = Duration::from_secs(1);

/// Starvation from which a run cannot measure, unless the downtime is `OUTAGE_PER_STARVATION` times as long.
const DISABLING_STARVATION: Duration = Duration::from_secs(5);
/// Only late wake-ups are counted, and each can fail a login or a statement that takes much longer than it.
const OUTAGE_PER_STARVATION: u32 = 10;

/// The inputs of a step that only the leader's probes provide.
#[derive(Debug, Clone, Default)]
pub(crate) struct ClientView {
    pub(crate) objectives: ObjectivesSpec,
    /// `None` if no probe acts as a client.
    pub(crate) measured: Option<ClientsStatus>,
    /// Whether the measurements lack the start of the fault, as after a change of leader.
    pub(crate) is_partial: bool,
    /// Describes probes that measure another database than the target.
    pub(crate) wrong_database: Option<String>,
    /// Longest time in which a client could not write to the target, if one tries.
    pub(crate) longest_write_outage: Option<Duration>,
    /// Name and detail of a safety probe that was breached after the fault had ended.
    pub(crate) breach: Option<(String, String)>,
    /// What the database itself shows of a fault that does not change its pods.
    pub(crate) effect: Option<FaultEffect>,
    pub(crate) rows: RowComparison,
}

/// Result of comparing the probes' rows on all members after recovery.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) enum RowComparison {
    /// No probe writes, or the target has not recovered.
    #[default]
    NotStarted,
    Pending,
    /// The members that could be read have the same rows.
    Same {
        compared: usize,
        unread: Vec<String>,
    },
    /// They do not, as described.
    Different(String),
}

/// An objective that a run did not meet.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Miss {
    pub(crate) reason: &'static str,
    pub(crate) message: String,
    /// Whether it would have been missed even if the probes had never been starved.
    pub(crate) is_certain: bool,
}

pub(crate) fn seconds(value: f64) -> Duration {
    Duration::try_from_secs_f64(value).unwrap_or_default()
}

impl ClientView {
    pub(crate) fn starved(&self) -> Duration {
        self.measured.as_ref().map_or(Duration::ZERO, |measured| seconds(measured.starved_seconds))
    }

    pub(crate) fn downtime(&self) -> Option<Duration> {
        self.measured.as_ref().map(|measured| seconds(measured.downtime_seconds))
    }

    /// Says so if the probes were starved for so long that they show neither an outage nor its absence.
    pub(crate) fn starvation(&self) -> Option<String> {
        let starved = self.starved();
        let is_disabling = starved >= DISABLING_STARVATION
            && self.downtime() <= Some(starved.saturating_mul(OUTAGE_PER_STARVATION));
        is_disabling.then(|| {
            format!(
                "downtime not measured: firebreak's probes were starved of CPU for {}",
                format_measured(starved)
            )
        })
    }

    /// Returns the availability, if the probes have measured it throughout.
    pub(crate) fn availability(&self) -> Option<f64> {
        let is_whole =
            !self.is_partial && self.wrong_database.is_none() && self.starvation().is_none();
        Some(self.measured.as_ref().filter(|_| is_whole)?.availability_percent)
    }

    /// Returns the first objective that was certainly missed, or else one that may have been.
    pub(crate) fn miss(&self) -> Option<Miss> {
        let measured = self.measured.as_ref()?;
        let misses =
            [self.downtime_miss(), self.availability_miss(measured), self.latency_miss(measured)];
        misses.into_iter().flatten().min_by_key(|miss| !miss.is_certain)
    }

    fn downtime_miss(&self) -> Option<Miss> {
        let limit = self.objectives.max_downtime?.0;
        let downtime = self.downtime()?;
        (downtime > limit).then(|| Miss {
            reason: "DowntimeExceeded",
            message: format!("the downtime exceeds the objective of {}", format_duration(limit)),
            is_certain: downtime.saturating_sub(self.starved()) > limit,
        })
    }

    fn availability_miss(&self, measured: &ClientsStatus) -> Option<Miss> {
        let minimum = self.objectives.min_availability?;
        let percent = measured.availability_percent;
        let certain_share = 1.0 - measured.starved_seconds / measured.downtime_seconds;
        (percent < minimum).then(|| Miss {
            reason: "AvailabilityMissed",
            message: format!("availability was {percent}%, below the objective of {minimum}%"),
            is_certain: 100.0 - (100.0 - percent) * certain_share < minimum,
        })
    }

    fn latency_miss(&self, measured: &ClientsStatus) -> Option<Miss> {
        let limit = self.objectives.max_latency?.0;
        let objective = format_duration(limit);
        let Some(latency) = measured.latency_p99_seconds.map(seconds) else {
            return Some(Miss {
                reason: "LatencyExceeded",
                message: format!("no request was answered, and the objective is {objective}"),
                is_certain: true,
            });
        };
        (latency > limit).then(|| Miss {
            reason: "LatencyExceeded",
            message: format!(
                "the 99th percentile of latency was {}ms, above the objective of {objective}",
                latency.as_micros().div_ceil(1000)
            ),
            is_certain: latency.saturating_sub(self.starved()) > limit,
        })
    }

    /// Returns the remarks that follow the recovery time in a run's message.
    pub(crate) fn remarks(&self) -> Vec<String> {
        if let Some(mistake) = &self.wrong_database {
            return vec![format!("downtime not measured: {mistake}")];
        }
        if let Some(starvation) = self.starvation() {
            return vec![starvation];
        }
        let mut remarks = Vec::new();
        remarks.extend(self.downtime().map(|downtime| match downtime {
            _ if self.is_partial => {
                format!("downtime {} since firebreak's leader changed", format_measured(downtime))
            }
            Duration::ZERO => "no downtime".to_owned(),
            _ => format!("downtime {}", format_measured(downtime)),
        }));
        if self.starved() >= NOTABLE_STARVATION {
            let starved = format_measured(self.starved());
            remarks.push(format!("firebreak's probes were starved of CPU for {starved}"));
        }
        if let RowComparison::Same { unread, .. } = &self.rows
            && !unread.is_empty()
        {
            remarks.push(format!("the probe's rows could not be read on {}", unread.join(", ")));
        }
        remarks
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn miss(objectives: &Value, starved_seconds: f64) -> Option<(&'static str, bool)> {
        let view = ClientView {
            objectives: serde_json::from_value(objectives.clone()).unwrap(),
            measured: Some(ClientsStatus {
                downtime_seconds: 10.0,
                availability_percent: 90.0,
                latency_p99_seconds: Some(2.0),
                starved_seconds,
                ..ClientsStatus::default()
            }),
            ..ClientView::default()
        };
        view.miss().map(|miss| (miss.reason, miss.is_certain))
    }

    #[test]
    fn objective_is_missed_for_certain_only_if_starvation_cannot_explain_it() {
        let met = json!({"maxDowntime": "10s", "minAvailability": 90, "maxLatency": "2s"});
        assert_eq!(miss(&met, 0.0), None);
        for (objectives, reason) in [
            (json!({"maxDowntime": "9s"}), "DowntimeExceeded"),
            (json!({"minAvailability": 91}), "AvailabilityMissed"),
            (json!({"maxLatency": "1s"}), "LatencyExceeded"),
        ] {
            assert_eq!(miss(&objectives, 0.5), Some((reason, true)));
            assert_eq!(miss(&objectives, 1.5), Some((reason, false)));
        }
        let both = json!({"maxDowntime": "9s", "minAvailability": 99.9});
        assert_eq!(miss(&both, 1.5), Some(("AvailabilityMissed", true)));
    }
}
