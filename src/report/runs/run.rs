//! The report of one run. Its JSON form is a stable API.

use jiff::Timestamp;
use serde::Serialize;
use serde_json::{Value, json};

use super::chart::to_f64;
use crate::identity::REQUESTER;
use crate::k8s::stored_runs::StoredRun;
use crate::report::VERSION;
use crate::run::spec::restore::RestoreSpec;
use crate::run::spec::status::ExperimentRunStatus;

/// A measurement and its target.
#[derive(Serialize)]
struct Figure {
    key: &'static str,
    name: &'static str,
    unit: Unit,
    /// `None` if it was not measured.
    value: Option<f64>,
    /// Lower bound, if the value is an upper bound.
    low: Option<f64>,
    /// Highest value that meets the target.
    limit: Option<f64>,
    met: Option<bool>,
}

#[derive(Clone, Copy, Serialize)]
enum Unit {
    Seconds,
    Bytes,
    Count,
    Ratio,
    /// 1 for yes and 0 for no.
    Boolean,
}

impl Figure {
    fn new(key: &'static str, name: &'static str, unit: Unit, value: Option<f64>) -> Self {
        Self {
            key,
            name,
            unit,
            value,
            low: None,
            limit: None,
            met: None,
        }
    }

    fn at_most(self, limit: Option<f64>) -> Self {
        let met = self.value.zip(limit).map(|(value, limit)| value <= limit);
        Self { limit, met, ..self }
    }
}

/// Builds the report of a run.
pub(crate) fn run_report(run: &StoredRun, now: Timestamp) -> Value {
    let (status, frozen) = (&run.status, run.experiment());
    let figures = match frozen.and_then(|it| it.restore()) {
        Some(spec) => drill_figures(spec, status),
        None => fault_figures(status),
    };
    let chaos = status.chaos_object.as_ref();
    json!({
        "version": VERSION,
        "generated": now,
        "run": run.summary(),
        "created": run.created(),
        "tick": run.spec.tick,
        "dryRun": run.spec.dry_run,
        "phase": status.phase,
        "message": status.message,
        "hypothesis": frozen.map(|it| &it.hypothesis),
        "approval": frozen.map(|it| it.approval),
        "requester": run.object.annotation(REQUESTER),
        "approver": run.approver(),
        "exemptions": run.exemptions(),
        "policies": status.policy_names,
        "pods": status.pinned.clone().unwrap_or_default(),
        "chaosObject": chaos.map(|it| format!("{} {}/{}", it.kind, it.namespace, it.name)),
        "injectedAt": status.injected_at,
        "injection": status.injection,
        "backup": status.backup,
        "restore": status.restore,
        "notRecovered": status.recovery.as_ref().map(|it| it.missing.clone()).unwrap_or_default(),
        "figures": figures,
        "checks": status.checks,
        "timeline": status.timeline,
        "series": status.series,
    })
}

fn recovery_time(status: &ExperimentRunStatus) -> Figure {
    let recovery = status.recovery.as_ref();
    let bounds = recovery.and_then(|it| {
        let precise = it
            .milliseconds
            .map(|it| [it.low, it.high].map(|it| to_f64(it) / 1e3));
        precise.or(it.seconds.map(|it| [it.low, it.high].map(to_f64)))
    });
    let (low, high) = bounds.map(<(f64, f64)>::from).unzip();
    let deadline = recovery.map(|it| it.deadline.0.duration_since(it.clock_start.0).as_secs_f64());
    let took = Figure::new("recoveryTime", "Recovery time", Unit::Seconds, high).at_most(deadline);
    // The deadline may lie between the bounds.
    let met = took.met.filter(|met| *met || low > deadline);
    Figure { low, met, ..took }
}

fn fault_figures(status: &ExperimentRunStatus) -> Vec<Figure> {
    use Unit::{Boolean, Bytes, Count, Ratio, Seconds};
    let it = status.metrics.clone().unwrap_or_default();
    let [lost, splits, failed] = [
        it.data_loss_bytes,
        it.split_brain_events,
        it.failed_requests,
    ]
    .map(|it| it.map(to_f64));
    let inconsistent = it.data_inconsistent.map(f64::from);
    let (detection, promotion) = (it.time_to_detection_seconds, it.role_change_seconds);
    let (lag, drop) = (it.replication_lag_seconds, it.throughput_drop_ratio);
    let (p50, p99) = (it.latency_p50_seconds, it.latency_p99_seconds);
    let zero = |key, name, unit, value| Figure::new(key, name, unit, value).at_most(Some(0.0));
    vec![
        recovery_time(status),
        Figure::new("downtime", "Downtime", Seconds, it.downtime_seconds),
        zero("dataLoss", "Data lost", Bytes, lost),
        zero("splitBrains", "Split brains", Count, splits),
        zero(
            "dataInconsistent",
            "Data inconsistent",
            Boolean,
            inconsistent,
        ),
        Figure::new("detectionTime", "Time to detection", Seconds, detection),
        Figure::new(
            "roleChangeTime",
            "Time to a new primary",
            Seconds,
            promotion,
        ),
        Figure::new("replicationLag", "Highest replication lag", Seconds, lag),
        Figure::new("failedRequests", "Failed probe requests", Count, failed),
        Figure::new("successRate", "Probe success rate", Ratio, it.success_rate),
        Figure::new("throughputDrop", "Drop in throughput", Ratio, drop),
        Figure::new("latencyP50", "Median probe latency", Seconds, p50),
        Figure::new(
            "latencyP99",
            "99th percentile of probe latency",
            Seconds,
            p99,
        ),
    ]
}

fn drill_figures(spec: &RestoreSpec, status: &ExperimentRunStatus) -> Vec<Figure> {
    let restore = status.restore.as_ref();
    let [rto, rpo] = [spec.rto, spec.rpo].map(|it| it.map(|it| it.0.as_secs_f64()));
    let took = restore.and_then(|it| it.restore_seconds).map(to_f64);
    let age = restore.and_then(|it| it.data_age_seconds).map(to_f64);
    let age = Figure::new("dataAge", "Age of the recovered data", Unit::Seconds, age).at_most(rpo);
    // Without a query, the age is that of the backup, and newer data may have been recovered.
    let is_bound = age.value.is_some() && restore.is_some_and(|it| it.data_time.is_none());
    vec![
        Figure::new("restoreTime", "Restore time", Unit::Seconds, took).at_most(rto),
        Figure {
            low: is_bound.then_some(0.0),
            met: age.met.filter(|met| *met || !is_bound),
            ..age
        },
    ]
}
