//! Computes the resilience metrics of a run from its probe statistics and its observed recovery. A
//! value that was not measured is absent, not zero.

use std::time::Duration;

use jiff::Timestamp;

use super::Scheduler;
use crate::admit::view::View;
use crate::api::experiment::recovery::ResilienceMetrics;
use crate::api::experiment::series::RunSeries;
use crate::api::experiment::status::{ExperimentRunStatus, RunPhase};
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::cluster::telemetry::metrics::probes::ProbeTraffic;
use crate::run::Step;
use crate::run::clients::{ClientView, RowComparison};
use crate::run::observed::Observed;
use crate::run::plan::InjectionEvidence;
use crate::run::target;

impl Scheduler {
    /// Adds the resilience metrics to a run that enters `Closing`.
    pub(super) fn add_metrics(&self, loaded: &LoadedRun, step: &mut Step, clients: &ClientView) {
        let before = loaded.run.status.phase;
        let closes = step.status.phase == RunPhase::Closing && before != RunPhase::Closing;
        if !closes || step.status.injected_at.is_none() {
            return;
        }
        let uid = &loaded.run.uid;
        let since = step.status.asked_at.map(|it| it.0);
        let failed = since.and_then(|since| self.prober.first_failure_since(uid, since));
        // With pod evidence, the fault was detected when its pods were seen to be hit.
        let by_pods = loaded.run.plan.evidence == InjectionEvidence::Pods;
        let pods_hit_at = step.status.injected_at.filter(|_| by_pods).map(|it| it.0);
        // A failure after a lasting fault was reverted did not show that fault.
        let reverted_at = step.status.revert.as_ref().and_then(|revert| revert.reverted_at);
        let failed =
            failed.filter(|failed| by_pods || reverted_at.is_none_or(|end| *failed <= end.0));
        let detected = failed.into_iter().chain(pods_hit_at).min();
        let is_of_target = clients.wrong_database.is_none();
        let traffic = if is_of_target { self.prober.traffic(uid) } else { ProbeTraffic::default() };
        let drop = self.prober.throughput_drop(uid).filter(|_| is_of_target);
        let mut metrics = resilience_metrics(&step.status, &traffic, detected, drop);
        if let Some(measured) = &clients.measured {
            // A new primary counts from the first write that it accepts.
            let client =
                measured.new_connections.filter(|_| clients.longest_write_outage.is_some());
            let served_again = client.and_then(|client| client.served_again_seconds);
            metrics.role_change_seconds =
                metrics.role_change_seconds.map(|reported| served_again.unwrap_or(reported));
            if clients.objectives.max_data_loss.is_some()
                && step.status.reason.as_deref() != Some("DataInconsistency")
            {
                metrics.data_inconsistent = metrics.data_inconsistent.map(|_| false);
            }
            if matches!(clients.rows, RowComparison::Different(_)) {
                metrics.data_inconsistent = Some(true);
            }
            step.status.clients = Some(measured.clone());
        }
        step.status.metrics = Some(metrics);
    }

    /// Samples a run whose target is being observed, and returns its series.
    pub(super) fn series(&self, loaded: &LoadedRun, observed: &Observed) -> Option<RunSeries> {
        let run = &loaded.run;
        let subject = observed.subject.value();
        let is_observed = (RunPhase::Preflight..=RunPhase::Verifying).contains(&run.status.phase);
        is_observed.then(|| self.prober.sample(&run.uid, &run.status, subject))
    }
}

/// Adds what only reports need to the next status. That never causes a write of its own.
pub(super) fn annotate(
    next: &mut ExperimentRunStatus,
    loaded: &LoadedRun,
    series: Option<RunSeries>,
    view: &View,
) {
    let run = &loaded.run;
    let inventory = &*view.inventory;
    if *next == run.status {
        return;
    }
    if series.is_some() {
        next.series = series;
    }
    if next.policies != run.status.policies
        && let Ok(group) = target::find(&loaded.spec, &run.namespace, inventory)
    {
        let all = view.policies.policies().iter();
        let protecting =
            all.filter(|it| it.protects.covers(inventory.group(group), &[], inventory));
        next.policy_names = Some(protecting.map(|it| it.name.clone()).collect());
    }
}

/// Returns the metrics of a run that is closing.
fn resilience_metrics(
    status: &ExperimentRunStatus,
    traffic: &ProbeTraffic,
    detected: Option<Timestamp>,
    throughput_drop: Option<f64>,
) -> ResilienceMetrics {
    let requested_at = status.asked_at.map(|it| it.0);
    let detected = requested_at.zip(detected).map(|(from, until)| {
        let elapsed = Duration::try_from(until.duration_since(from));
        elapsed.unwrap_or_default().as_secs_f64()
    });
    let recovery = status.recovery.as_ref().and_then(|it| it.seconds);
    let has_requests = traffic.asked > 0;
    let has_writes = traffic.write_downtime.is_some();
    let lost = traffic.lost > 0;
    let duplicated = traffic.doubled > 0;
    // The absence of data loss is known only if the rows could be read back at the end.
    let is_known = |has_errors: bool| has_writes && (has_errors || !traffic.unseen);
    let worst = status.worst.as_ref();
    ResilienceMetrics {
        time_to_detection_seconds: detected,
        time_to_recovery_seconds: recovery.map(|it| Duration::from_secs(it.high).as_secs_f64()),
        downtime_seconds: downtime(traffic).map(|it| it.as_secs_f64()),
        failed_requests: has_requests.then_some(traffic.failed),
        success_rate: has_requests.then(|| success_rate(traffic)),
        latency_p50_seconds: traffic.p50.map(|it| it.as_secs_f64()),
        latency_p99_seconds: traffic.p99.map(|it| it.as_secs_f64()),
        throughput_drop_ratio: throughput_drop,
        replication_lag_seconds: worst.and_then(|it| it.lag_seconds),
        split_brain_events: worst.and_then(|it| it.split_brains),
        role_change_seconds: worst.and_then(|it| it.role_change_seconds),
        data_loss_bytes: is_known(lost).then_some(traffic.lost_bytes),
        data_inconsistent: is_known(lost || duplicated).then_some(lost || duplicated),
    }
}

/// Returns the longer of the write downtime and the response outage.
fn downtime(traffic: &ProbeTraffic) -> Option<Duration> {
    traffic.write_downtime.max(traffic.outage)
}

/// Returns the fraction of successful requests, to six decimal places.
fn success_rate(traffic: &ProbeTraffic) -> f64 {
    let good = traffic.asked.saturating_sub(traffic.failed);
    let millionths = good.saturating_mul(1_000_000) / traffic.asked.max(1);
    f64::from(u32::try_from(millionths).unwrap_or(u32::MAX)) / 1e6
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::api::experiment::recovery::WorstObservedStatus;

    fn status() -> ExperimentRunStatus {
        let value = json!({"phase": "Closing", "askedAt": "2026-10-01T10:00:00Z",
            "recovery": {"clockStart": "2026-10-01T10:01:00Z", "deadline": "2026-10-01T10:03:00Z",
                "seconds": {"low": 5, "high": 8}}});
        serde_json::from_value(value).unwrap()
    }

    #[test]
    fn unmeasured_values_are_absent() {
        let found = resilience_metrics(&status(), &ProbeTraffic::default(), None, None);
        let expected = ResilienceMetrics {
            time_to_recovery_seconds: Some(8.0),
            ..ResilienceMetrics::default()
        };
        assert_eq!(found, expected);
    }

    #[test]
    fn metrics_come_from_probe_statistics() {
        let traffic = ProbeTraffic {
            asked: 8,
            failed: 2,
            p50: Some(Duration::from_millis(2)),
            p99: Some(Duration::from_millis(250)),
            write_downtime: Some(Duration::from_millis(1500)),
            lost: 1,
            lost_bytes: 84,
            ..ProbeTraffic::default()
        };
        let failed = "2026-10-01T10:00:02.5Z".parse().ok();
        let mut status = status();
        status.worst = Some(WorstObservedStatus {
            lag_seconds: Some(4.0),
            split_brains: Some(0),
            role_change_seconds: Some(7.5),
        });
        let found = resilience_metrics(&status, &traffic, failed, Some(0.25));
        let expected = ResilienceMetrics {
            time_to_detection_seconds: Some(2.5),
            time_to_recovery_seconds: Some(8.0),
            downtime_seconds: Some(1.5),
            failed_requests: Some(2),
            success_rate: Some(0.75),
            latency_p50_seconds: Some(0.002),
            latency_p99_seconds: Some(0.25),
            data_inconsistent: Some(true),
            data_loss_bytes: Some(84),
            throughput_drop_ratio: Some(0.25),
            replication_lag_seconds: Some(4.0),
            split_brain_events: Some(0),
            role_change_seconds: Some(7.5),
        };
        assert_eq!(found, expected);
    }

    #[test]
    fn downtime_includes_response_outage() {
        let metrics_for = |writes: Option<u64>, responses: Option<u64>| {
            let traffic = ProbeTraffic {
                write_downtime: writes.map(Duration::from_secs),
                outage: responses.map(Duration::from_secs),
                ..ProbeTraffic::default()
            };
            resilience_metrics(&status(), &traffic, None, None).downtime_seconds
        };
        assert_eq!(metrics_for(None, None), None);
        assert_eq!(metrics_for(None, Some(3)), Some(3.0));
        assert_eq!(metrics_for(Some(9), Some(3)), Some(9.0));
        assert_eq!(metrics_for(Some(0), Some(3)), Some(3.0));
    }

    #[test]
    fn data_loss_is_unknown_if_rows_could_not_be_read_back() {
        let metrics_for = |lost: u64, unseen: bool| {
            let traffic = ProbeTraffic {
                write_downtime: Some(Duration::ZERO),
                lost,
                lost_bytes: lost * 84,
                unseen,
                ..ProbeTraffic::default()
            };
            let found = resilience_metrics(&status(), &traffic, None, None);
            (found.data_loss_bytes, found.data_inconsistent)
        };
        assert_eq!(metrics_for(0, false), (Some(0), Some(false)));
        assert_eq!(metrics_for(0, true), (None, None));
        assert_eq!(metrics_for(1, true), (Some(84), Some(true)));
    }
}
