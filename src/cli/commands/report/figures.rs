//! The measurements of a run, each with its target.

use serde::Serialize;

use super::chart::to_f64;
use crate::api::common::values::DurationString;
use crate::api::experiment::clients::{ConnectionStatus, WritesStatus};
use crate::api::experiment::recovery::{BoundsStatus, RecoveryStatus};
use crate::api::experiment::restore::RestoreSpec;
use crate::api::experiment::status::ExperimentRunStatus;
use crate::cli::report::templates::duration;
use crate::cluster::k8s::stored_runs::StoredRun;

/// The things that a run needs to measure a figure.
const PROBE: &str = "a probe in safety.probes";
const SQL_PROBE: &str = "an SQL probe";
const WRITE_PROBE: &str = "an SQL probe that writes and reads back, with mode WriteThenRead";

const LATENCY_P99: &str = "99th percentile of probe latency";

/// A measurement and its target.
#[derive(Clone, Serialize)]
pub(crate) struct Figure {
    key: &'static str,
    pub(crate) name: &'static str,
    unit: Unit,
    /// `None` if it was not measured.
    value: Option<f64>,
    /// Lower bound, if the value is an upper bound.
    low: Option<f64>,
    /// Highest value that meets the target.
    limit: Option<f64>,
    pub(crate) met: Option<bool>,
    /// The result for display, if there is one.
    pub(crate) text: Option<String>,
    /// The limit for display.
    pub(crate) target: Option<String>,
    needs: &'static str,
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

impl Unit {
    fn format(self, value: f64) -> String {
        match self {
            Self::Seconds => duration(value),
            Self::Bytes => format!("{value} bytes"),
            Self::Count => value.to_string(),
            // Only a rate without any failure is 100%.
            Self::Ratio => format!("{}%", ((value * 1e6).round() / 1e3).floor() / 10.0),
            Self::Boolean => if value > 0.0 { "Yes" } else { "No" }.to_owned(),
        }
    }

    fn figure(self, key: &'static str, name: &'static str, value: Option<f64>) -> Figure {
        Figure {
            key,
            name,
            unit: self,
            value,
            low: None,
            limit: None,
            met: None,
            text: value.map(|value| self.format(value)),
            target: None,
            needs: PROBE,
        }
    }
}

impl Figure {
    fn at_most(self, limit: Option<f64>) -> Self {
        let prefix = if limit > Some(0.0) { "at most " } else { "" };
        Self {
            limit,
            met: self.value.zip(limit).map(|(value, limit)| value <= limit),
            target: limit.map(|limit| format!("{prefix}{}", self.unit.format(limit))),
            ..self
        }
    }

    fn needs(self, needs: &'static str) -> Self {
        Self { needs, ..self }
    }
}

pub(crate) fn figures(run: &StoredRun) -> Vec<Figure> {
    match run.experiment().and_then(|frozen| frozen.restore()) {
        Some(spec) => drill_figures(spec, &run.status),
        None => with_clients(fault_figures(&run.status), run),
    }
}

/// Returns one line with the figures that have no result, and how to measure them.
pub(crate) fn not_measured(status: &ExperimentRunStatus, figures: &[Figure]) -> Option<String> {
    let mut groups: Vec<(&str, Vec<String>)> = Vec::new();
    for figure in figures.iter().filter(|figure| figure.text.is_none()) {
        let name = figure.name.to_lowercase();
        match groups.iter_mut().find(|(needs, _)| *needs == figure.needs) {
            Some((_, names)) => names.push(name),
            None => groups.push((figure.needs, vec![name])),
        }
    }
    let groups =
        groups.iter().map(|(needs, names)| format!("{} (needs {needs})", names.join(", ")));
    let list = groups.reduce(|list, group| format!("{list}; {group}"))?;
    Some(if status.outcome.is_none() {
        "Not measured yet: the run has not finished.".to_owned()
    } else if status.injected_at.is_none() && status.restore.is_none() {
        "Not measured: the run ended before it had any observed effect.".to_owned()
    } else {
        format!("Not measured: {list}.")
    })
}

fn recovery_time(status: &ExperimentRunStatus) -> Figure {
    let recovery = status.recovery.as_ref();
    // Without an observed effect, there was nothing to recover from.
    let bounds = status.injected_at.and(recovery).and_then(RecoveryStatus::bounds);
    let [low, high] = [bounds.map(|range| range.low), bounds.map(|range| range.high)]
        .map(|millis| Some(to_f64(millis?) / 1e3));
    let deadline = recovery.map(RecoveryStatus::allowed_seconds);
    let took = Unit::Seconds
        .figure("recoveryTime", "Recovery time", high)
        .at_most(deadline)
        .needs("a target that firebreak can observe until it recovers");
    if status.outcome.is_some() && recovery.is_some_and(|recovery| !recovery.missing.is_empty()) {
        return Figure { text: Some("Did not recover".to_owned()), met: Some(false), ..took };
    }
    Figure {
        low,
        // The deadline may lie between the bounds.
        met: took.met.filter(|met| *met || low > deadline),
        text: bounds.map(BoundsStatus::describe_milliseconds),
        ..took
    }
}

#[rustfmt::skip]
fn fault_figures(status: &ExperimentRunStatus) -> Vec<Figure> {
    use Unit::{Boolean, Bytes, Count, Ratio, Seconds};
    const ZERO: Option<f64> = Some(0.0);
    let metrics = status.metrics.clone().unwrap_or_default();
    vec![
        recovery_time(status),
        Seconds.figure("downtime", "Downtime", metrics.downtime_seconds),
        Bytes.figure("dataLoss", "Data lost", metrics.data_loss_bytes.map(to_f64)).at_most(ZERO).needs(WRITE_PROBE),
        Count.figure("splitBrains", "Split brains", metrics.split_brain_events.map(to_f64)).at_most(ZERO).needs(SQL_PROBE),
        Boolean.figure("dataInconsistent", "Data inconsistent", metrics.data_inconsistent.map(f64::from)).at_most(ZERO).needs(WRITE_PROBE),
        Seconds.figure("detectionTime", "Time to detection", metrics.time_to_detection_seconds).needs("a probe that the fault fails"),
        Seconds.figure("roleChangeTime", "Time to a new primary", metrics.role_change_seconds).needs("a failover"),
        Seconds.figure("replicationLag", "Highest replication lag", metrics.replication_lag_seconds).needs(SQL_PROBE),
        Count.figure("failedRequests", "Failed probe requests", metrics.failed_requests.map(to_f64)),
        Ratio.figure("successRate", "Probe success rate", metrics.success_rate),
        Ratio.figure("throughputDrop", "Drop in throughput", metrics.throughput_drop_ratio),
        Seconds.figure("latencyP50", "Median probe latency", metrics.latency_p50_seconds),
        Seconds.figure("latencyP99", LATENCY_P99, metrics.latency_p99_seconds),
    ]
}

/// Describes the lost writes. With an RPO, in seconds, their span has the limit, and not their number.
fn add_data_loss(figures: &mut Vec<Figure>, writes: Option<WritesStatus>, rpo: Option<f64>) {
    let Some((writes, figure)) =
        writes.zip(figures.iter_mut().find(|figure| figure.key == "dataLoss"))
    else {
        return;
    };
    figure.text = Some(match writes.lost {
        0 => format!("0 of {} writes", writes.acknowledged),
        lost => format!(
            "{lost} of {} writes, over {}",
            writes.acknowledged,
            duration(writes.lost_seconds)
        ),
    });
    figure.target = Some("0 writes".to_owned());
    if rpo.is_some() {
        *figure = figure.clone().at_most(None);
        figures.push(
            Unit::Seconds
                .figure("dataLossSpan", "Span of lost writes", Some(writes.lost_seconds))
                .at_most(rpo),
        );
    }
}

/// Adds the objectives of a run, and what its clients saw. Runs of earlier releases have neither.
fn with_clients(mut figures: Vec<Figure>, run: &StoredRun) -> Vec<Figure> {
    let Some(clients) = &run.status.clients else {
        return figures;
    };
    let objectives =
        run.experiment().and_then(|experiment| experiment.objectives).unwrap_or_default();
    let seconds = |limit: Option<DurationString>| Some(limit?.0.as_secs_f64());
    let mut downtime = Unit::Seconds.figure("downtime", "Downtime", Some(clients.downtime_seconds));
    let failed_requests = run.status.metrics.as_ref().and_then(|metrics| metrics.failed_requests);
    if clients.downtime_seconds > 0.0 && failed_requests == Some(0) {
        // SQL clients send more often than the probe, and count a slow statement as an outage.
        downtime.text =
            downtime.text.map(|text| format!("{text} (slow statements or brief errors)"));
    }
    let latency = Unit::Seconds.figure("latencyP99", LATENCY_P99, clients.latency_p99_seconds);
    let limited = [
        downtime.at_most(seconds(objectives.max_downtime)),
        latency.at_most(seconds(objectives.max_latency)),
    ];
    add_data_loss(&mut figures, clients.writes, seconds(objectives.max_data_loss));
    for figure in &mut figures {
        if let Some(limited) = limited.iter().find(|limited| limited.key == figure.key) {
            figure.clone_from(limited);
        }
    }
    let percent = clients.availability_percent;
    let availability = Figure {
        text: Some(format!("{percent}%")),
        met: objectives.min_availability.map(|minimum| percent >= minimum),
        target: objectives.min_availability.map(|minimum| format!("at least {minimum}%")),
        ..Unit::Ratio.figure("availability", "Availability", Some(percent / 100.0))
    };
    let of = |client: Option<ConnectionStatus>| client.map(|client| client.downtime_seconds);
    let added = [
        Unit::Seconds.figure(
            "newConnectionDowntime",
            "Downtime of new connections",
            of(clients.new_connections),
        ),
        Unit::Seconds.figure(
            "heldConnectionDowntime",
            "Downtime of a held connection",
            of(clients.held_connection),
        ),
        availability,
        Unit::Seconds.figure(
            "starved",
            "Probes starved of CPU",
            Some(clients.starved_seconds).filter(|seconds| *seconds > 0.0),
        ),
    ];
    let after_downtime =
        figures.iter().position(|figure| figure.key == "downtime").map_or(0, |index| index + 1);
    figures.splice(
        after_downtime..after_downtime,
        added.into_iter().filter(|figure| figure.value.is_some()),
    );
    figures
}

fn drill_figures(spec: &RestoreSpec, status: &ExperimentRunStatus) -> Vec<Figure> {
    let restore = status.restore.as_ref();
    let [rto, rpo] = [spec.rto, spec.rpo].map(|limit| Some(limit?.0.as_secs_f64()));
    let took = restore.and_then(|restore| restore.restore_seconds).map(to_f64);
    let age = restore.and_then(|restore| restore.data_age_seconds).map(to_f64);
    let mut age = Unit::Seconds
        .figure("dataAge", "Age of the recovered data", age)
        .at_most(rpo)
        .needs("a result of dataTimeQuery");
    // Without a query, the age is that of the backup, and newer data may have been recovered.
    if age.value.is_some() && restore.is_some_and(|restore| restore.data_time.is_none()) {
        age.low = Some(0.0);
        age.met = age.met.filter(|met| *met);
        age.text = age.text.map(|text| format!("at most {text}"));
    }
    let took = Unit::Seconds.figure("restoreTime", "Restore time", took);
    vec![took.at_most(rto).needs("a restore that finishes"), age]
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::base::object::Object;

    #[test]
    fn downtime_without_a_failed_probe_is_explained() {
        for (seconds, failed_requests, is_explained) in
            [(2.5, 0, true), (2.5, 3, false), (0.0, 0, false)]
        {
            let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
                "metadata": {"name": "failover-1", "namespace": "shop"}, "spec": {"experiment": "failover"},
                "status": {"phase": "Closed", "metrics": {"failedRequests": failed_requests},
                    "clients": {"downtimeSeconds": seconds, "availabilityPercent": 99.0}}});
            let figures = figures(&StoredRun::read(Object::new(run).unwrap()).unwrap());
            let downtime = figures.iter().find(|figure| figure.key == "downtime").unwrap();
            let text = downtime.text.as_deref().unwrap();
            assert_eq!(text.contains("slow statements"), is_explained, "{text}");
        }
    }
}
