//! Metrics of runs. Each transition is counted once, and every counted series was first initialized
//! to zero.

use std::collections::BTreeSet;
use std::time::Duration;

use firebreak::api::experiment::sanctioned::PreRunBackup;
use firebreak::api::experiment::status::RunPhase;
use firebreak::cluster::telemetry::metrics::runs::{RunStatusChange, change_samples};
use firebreak::cluster::telemetry::metrics::{
    ExperimentLabels, Family, Metrics, Sample, zero_init,
};
use firebreak::run::advance;

use super::drive::{Event, apply_event};
use super::simulation::{Fault, Simulation, seconds};
use crate::cluster::metrics::metric_value as number;
use crate::support::source::source;

/// Upper bound on the number of steps of any run that terminates.
const MAX_STEPS: usize = 4_000;

/// Returns the metric labels of an experiment on the test database.
pub(crate) fn experiment_labels(experiment: &str, fault: &str) -> ExperimentLabels {
    ExperimentLabels {
        namespace: "db".to_owned(),
        experiment: experiment.to_owned(),
        database: "Cluster db/pg".to_owned(),
        fault: fault.to_owned(),
    }
}

/// Advances a run until it closes or reaches `MAX_STEPS`. Returns the samples recorded along the
/// way.
pub(crate) fn collect_samples(
    simulation: &mut Simulation,
    events: &[Event],
    labels: &ExperimentLabels,
) -> Vec<Sample> {
    let mut pending = events.to_vec();
    let mut all = Vec::new();
    let mut phase = simulation.run.status.phase;
    let mut entered = simulation.now;
    for _ in 0..MAX_STEPS {
        if simulation.run.status.phase != phase {
            (phase, entered) = (simulation.run.status.phase, simulation.now);
        }
        pending.retain(|it| {
            let due = it.phase == phase && simulation.now >= entered + it.after;
            if due {
                apply_event(simulation, &it.action);
            }
            !due
        });
        let now = simulation.clock();
        let step = advance(&simulation.run, &simulation.observe(), now);
        let Some(wake) = step.wake else {
            break;
        };
        let change = RunStatusChange {
            whose: labels,
            made: simulation.run.created,
            before: &simulation.run.status,
            after: &step.status,
        };
        all.extend(change_samples(&change));
        assert!(simulation.store(&step.status, simulation.version));
        step.effects.iter().for_each(|it| simulation.execute(it));
        let wait = Duration::try_from(wake.duration_since(now));
        simulation.advance_time(seconds(1).max(wait.unwrap_or_default()));
    }
    all
}

fn exposition_after_run(events: &[Event], fault: Fault) -> String {
    let mut simulation = Simulation::new(fault, PreRunBackup::Always);
    let metrics = Metrics::default();
    metrics.record(&collect_samples(
        &mut simulation,
        events,
        &experiment_labels("drill", "PodKill"),
    ));
    assert_eq!(simulation.run.status.phase, RunPhase::Closed);
    metrics.encode()
}

/// Returns the values of these series. `OWN` stands for the labels that they all share.
fn series_values(exposition: &str, series: &[&str]) -> Vec<String> {
    let shared_labels =
        "database=\"Cluster db/pg\",experiment=\"drill\",fault=\"PodKill\",namespace=\"db\"";
    let numbers = series.iter().map(|it| number(exposition, &it.replace("OWN", shared_labels)));
    numbers.map(|it| it.to_string()).collect()
}

#[test]
fn run_is_counted_once_in_each_metric() {
    let exposition = exposition_after_run(&[], Fault::Kill);
    let series = [
        "firebreak_runs_total{OWN,outcome=\"Passed\"}",
        "firebreak_run_reasons_total{outcome=\"Passed\",reason=\"Recovered\"}",
        "firebreak_recoveries_total{OWN,outcome=\"InTime\"}",
        "firebreak_recovery_seconds_count{OWN}",
        "firebreak_recovery_seconds_bucket{OWN,le=\"15\"}",
        "firebreak_injections_total{OWN,outcome=\"Confirmed\"}",
        "firebreak_pods_affected_total{OWN}",
        "firebreak_backups_total{OWN,outcome=\"Made\"}",
        "firebreak_reverts_total{outcome=\"Reverted\"}",
        "firebreak_abort_latency_seconds_count",
        "firebreak_preflight_checks_total{check=\"NotReady\",result=\"Good\"}",
        "firebreak_run_duration_seconds_count{fault=\"PodKill\",outcome=\"Passed\"}",
    ];
    let expected = ["1", "1", "1", "1", "0", "1", "1", "1", "1", "0", "1", "1"];
    assert_eq!(series_values(&exposition, &series), expected, "{exposition}");
    for phase in ["Pending", "Preflight", "BackingUp", "Reserving", "Active"] {
        let family = "firebreak_run_phase_duration_seconds_count";
        let series = format!("{family}{{phase=\"{phase}\"}}");
        assert_eq!(series_values(&exposition, &[&series]), ["1"], "{phase}");
    }
}

#[test]
fn abort_is_counted_with_reason_and_latency() {
    let event = |action: &str| Event {
        phase: RunPhase::Active,
        after: seconds(10),
        action: action.to_owned(),
    };
    let exposition =
        exposition_after_run(&[event("probe bad"), event("rows lost")], Fault::Failure);
    let series = [
        "firebreak_aborts_total{reason=\"DataInconsistency\"}",
        "firebreak_abort_latency_seconds_count",
        "firebreak_data_inconsistencies_total{OWN}",
        "firebreak_runs_total{OWN,outcome=\"Failed\"}",
        "firebreak_runs_total{OWN,outcome=\"Passed\"}",
    ];
    assert_eq!(series_values(&exposition, &series), ["1", "1", "1", "1", "0"], "{exposition}");
}

#[test]
fn primary_change_is_counted_with_its_duration() {
    let took = |events: &[Event]| {
        let mut simulation = Simulation::new(Fault::Failure, PreRunBackup::Never);
        collect_samples(&mut simulation, events, &experiment_labels("drill", "PodFailure"));
        assert_eq!(simulation.run.status.phase, RunPhase::Closed);
        simulation.run.status.worst.and_then(|it| it.role_change_seconds)
    };
    assert_eq!(took(&[]), None);
    let failover = Event {
        phase: RunPhase::Active,
        after: seconds(10),
        action: "pg-2 becomes primary".to_owned(),
    };
    let took = took(&[failover]).expect("the primary changed");
    assert!((10.0..=16.0).contains(&took), "{took}");
    let status = |value: serde_json::Value| serde_json::from_value(value).unwrap();
    let metrics = Metrics::default();
    let ended = serde_json::json!({"phase": "Closing", "outcome": "Passed",
        "metrics": {"roleChangeSeconds": took}});
    metrics.record(&change_samples(&RunStatusChange {
        whose: &experiment_labels("drill", "PodKill"),
        made: jiff::Timestamp::UNIX_EPOCH,
        before: &status(serde_json::json!({"phase": "Verifying"})),
        after: &status(ended),
    }));
    let series = ["firebreak_role_changes_total{OWN}", "firebreak_role_change_seconds_count{OWN}"];
    assert_eq!(series_values(&metrics.encode(), &series), ["1", "1"]);
}

#[test]
fn every_counted_series_is_initialized_to_zero() {
    let labels = experiment_labels("drill", "PodKill");
    let key = |it: &Sample| (it.family as usize, it.labels.clone());
    let initialized = zero_init::experiment_zeros(&labels);
    let initialized = initialized.into_iter().chain(zero_init::global_zeros());
    let initialized: BTreeSet<_> = initialized.map(|it| key(&it)).collect();
    let counted = scenario_samples(&labels);
    // Pre-flight checks have many series, and no alert depends on them.
    let counted = counted.iter().filter(|it| it.family != Family::Checks);
    let unknown: BTreeSet<_> = counted.map(key).filter(|it| !initialized.contains(it)).collect();
    assert!(
        unknown.is_empty(),
        "src/cluster/telemetry/metrics/zero_init.rs does not initialize {unknown:?}"
    );
}

/// Returns the samples of all scenarios.
fn scenario_samples(labels: &ExperimentLabels) -> Vec<Sample> {
    let mut counted = Vec::new();
    super::for_each_scenario(|_, mut it, _| {
        counted.extend(collect_samples(&mut it.simulation, &it.events, labels));
    });
    counted
}

/// Outcome and reason of a run that is never started. The controller closes it as soon as it finds
/// it.
const NEVER_STARTED: [&str; 2] = ["Error", "Invalid"];

#[test]
fn every_outcome_and_reason_has_a_scenario() {
    let counted = scenario_samples(&experiment_labels("drill", "PodKill"));
    let initialized = zero_init::global_zeros();
    let ends = |all: &[Sample]| -> BTreeSet<Vec<String>> {
        let ends = all.iter().filter(|it| it.family == Family::Reasons);
        ends.map(|it| it.labels.clone()).collect()
    };
    let mut missing = ends(&initialized);
    assert!(missing.remove(NEVER_STARTED.map(str::to_owned).as_slice()));
    let covered = ends(&counted);
    missing.retain(|it| !covered.contains(it));
    // Restore drills have their own scenarios, which compare the reason with a string.
    let drills = ["failures", "isolation", "lifecycle", "queries"]
        .map(|it| format!("tests/integration/run/restore/{it}.rs"));
    let drills = drills.iter().map(String::as_str).chain(["tests/cluster/run/restores.rs"]);
    let drills: String = drills.map(|it| source(it).text).collect();
    missing.retain(|it| !drills.contains(&format!("{}\"", it[1])));
    // So do the results of clients, which the public state machine does not receive.
    let clients = source("src/run/advance/clients.rs").text.replace(char::is_whitespace, "");
    missing.retain(|end| !clients.contains(&format!("{},\"{}", end[0], end[1])));
    // The simulation has no Jobs, so their scenarios run on the real node.
    let jobs = source("tests/conformance/drills/test_killed_job.py").text;
    missing.retain(|end| !jobs.contains(&format!("\"{} ({})\"", end[0], end[1])));
    assert!(missing.is_empty(), "no scenario ends with {missing:?}");
}
