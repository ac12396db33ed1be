//! Metrics of the probes of open runs: results, latency and request counts.

use std::time::Duration;

use super::{ExperimentLabels, Family, Metrics, Sample};
use crate::api::experiment::status::CheckOutcome;
use crate::run::observed::ProbeResult;

/// Measurements of a run's `http`, `tcp` and `sql` probes, which act like real clients. Probes that
/// started before the fault count from the start of the fault.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ProbeTraffic {
    /// Number of requests.
    pub asked: u64,
    /// Number of failed requests.
    pub failed: u64,
    /// Median latency, rounded up.
    pub p50: Option<Duration>,
    /// 99th percentile of latency, rounded up.
    pub p99: Option<Duration>,
    /// Longest total failure time of any one probe. `None` if there were no requests.
    pub outage: Option<Duration>,
    /// Upper bound on the write downtime. `None` if there is no write probe.
    pub write_downtime: Option<Duration>,
    /// Number of acknowledged rows that are missing.
    pub lost: u64,
    /// Size of the lost rows, in bytes.
    pub(crate) lost_bytes: u64,
    /// Number of duplicated rows.
    pub doubled: u64,
    /// Number of rows that exist but were never acknowledged.
    pub late: u64,
    /// Whether data loss may have gone undetected: the rows could not be read after the fault
    /// ended, or some were written before this process took over the run.
    pub unseen: bool,
}

/// Families that exist only while a run is open. Their `run` label follows the experiment's labels.
const PER_RUN_FAMILIES: [Family; 2] = [Family::ProbeSuccess, Family::ProbeLatency];

/// Builds samples from the current result of each probe and the traffic since the previous report.
#[must_use]
pub(crate) fn probe_samples(
    experiment: &ExperimentLabels,
    run: &str,
    results: &[ProbeResult],
    traffic: &ProbeTraffic,
) -> Vec<Sample> {
    let success = results.iter().map(|it| {
        let good = f64::from(u8::from(it.result == CheckOutcome::Good));
        experiment.sample(Family::ProbeSuccess, &[run, &it.name], good)
    });
    let quantiles = [("0.5", traffic.p50), ("0.99", traffic.p99)];
    let latency = quantiles.into_iter().filter_map(|(quantile, elapsed)| {
        let elapsed = elapsed?.as_secs_f64();
        Some(experiment.sample(Family::ProbeLatency, &[run, quantile], elapsed))
    });
    let good = traffic.asked.saturating_sub(traffic.failed);
    let requests = [("Good", good), ("Failed", traffic.failed)].map(|(outcome, count)| {
        experiment.sample(Family::ProbeRequests, &[outcome], super::runs::to_f64(count))
    });
    success.chain(latency).chain(requests).collect()
}

impl Metrics {
    /// Records the probe metrics of a run, and removes the series of its probes that have stopped.
    pub(crate) fn record_probes(
        &self,
        run_ref: (&ExperimentLabels, &str),
        results: &[ProbeResult],
        traffic: &ProbeTraffic,
    ) {
        let (experiment, run_name) = run_ref;
        self.retain(Family::ProbeSuccess, |labels| match labels {
            [namespace, _, _, _, run, probe]
                if *namespace == experiment.namespace && run == run_name =>
            {
                results.iter().any(|it| it.name == *probe)
            }
            _ => true,
        });
        self.record(&probe_samples(experiment, run_name, results, traffic));
    }

    /// Removes the probe series of all runs for which `is_open(namespace, name)` is false.
    pub(crate) fn retain_runs(&self, is_open: impl Fn(&str, &str) -> bool) {
        for family in PER_RUN_FAMILIES {
            self.retain(family, |labels| match labels {
                [namespace, _, _, _, run, ..] => is_open(namespace, run),
                _ => false,
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn probe_series_exist_while_probe_and_run_are_active() {
        let metrics = Metrics::default();
        let experiment = ExperimentLabels::new("db", "drill", None);
        let probe_result = |name: &str, result| ProbeResult {
            name: name.to_owned(),
            result,
            seen: String::new(),
            data: None,
        };
        let traffic = ProbeTraffic {
            asked: 8,
            failed: 2,
            p99: Some(Duration::from_millis(250)),
            ..ProbeTraffic::default()
        };
        let before = [probe_result("before", CheckOutcome::Good)];
        metrics.record_probes((&experiment, "drill-1"), &before, &traffic);
        let during = [probe_result("writes", CheckOutcome::Bad)];
        metrics.record_probes((&experiment, "drill-1"), &during, &traffic);
        let text = metrics.encode();
        let has = |parts: [&str; 2]| {
            let mut lines = text.lines();
            lines.any(|it| parts.iter().all(|part| it.contains(part)))
        };
        assert!(!text.contains("before"), "{text}");
        assert!(has(["probe=\"writes\"", "} 0"]), "{text}");
        assert!(has(["share=\"0.99\"", "} 0.25"]), "{text}");
        assert!(has(["outcome=\"Good\"", "} 12"]) && has(["outcome=\"Failed\"", "} 4"]));
        metrics.retain_runs(|_, name| name != "drill-1");
        let text = metrics.encode();
        assert!(!text.contains("drill-1") && text.contains("drill"), "{text}");
    }
}
