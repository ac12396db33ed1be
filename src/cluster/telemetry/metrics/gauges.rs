//! Gauges of sanctioned experiments, computed from all current objects. The leader replaces them on
//! every reconcile pass. Runs that closed before it was elected are included, so a rare event stays
//! reported until it recurs.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;

use super::runs::{base_reason, recovery_seconds, sample, seconds_between};
use super::{ExperimentLabels, Family, Sample};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::run::ExperimentRunSpec;
use crate::api::experiment::sanctioned::SanctionedExperimentStatus;
use crate::api::experiment::status::{ExperimentRunStatus, RunOutcome, RunPhase};
use crate::guard::ledger::Ledger;

/// Families that this module computes. Each reconcile pass replaces all their series.
pub(crate) const FAMILIES: &[Family] = &[
    Family::Phase,
    Family::FaultEnd,
    Family::Watched,
    Family::Healthy,
    Family::Minimum,
    Family::Desired,
    Family::Lag,
    Family::Backup,
    Family::Stuck,
    Family::LastRun,
    Family::LastRecovery,
    Family::Deadline,
    Family::Score,
    Family::InjectionVerified,
    Family::LastDowntime,
    Family::LastSuccess,
    Family::Drop,
    Family::LagPeak,
    Family::Created,
    Family::NextTick,
    Family::LastTick,
    Family::LastPass,
    Family::Period,
    Family::Suspended,
    Family::Coverage,
    Family::Stopped,
    Family::StoppedSince,
];

/// Phases of an open run.
pub(super) const OPEN_PHASES: [RunPhase; 9] = [
    RunPhase::Pending,
    RunPhase::Preflight,
    RunPhase::BackingUp,
    RunPhase::Reserving,
    RunPhase::Injecting,
    RunPhase::Active,
    RunPhase::Reverting,
    RunPhase::Verifying,
    RunPhase::Closing,
];

/// A family, and a function that reads its value from a finished run.
type LastRunGauge = (Family, fn(&ExperimentRunStatus) -> Option<f64>);

const LAST_RUN_GAUGES: &[LastRunGauge] = &[
    (Family::LastRecovery, |it| recovery_seconds(it.recovery.as_ref()?)),
    (Family::Deadline, |it| {
        let recovery = it.recovery.as_ref()?;
        seconds_between(recovery.clock_start.0, Some(recovery.deadline))
    }),
    (Family::InjectionVerified, |it| Some(f64::from(it.injection.as_ref()?.verified))),
    (Family::Score, |it| Some(f64::from(it.score?) / 100.0)),
    (Family::LastDowntime, |it| it.metrics.as_ref()?.downtime_seconds),
    (Family::LastSuccess, |it| it.metrics.as_ref()?.success_rate),
    (Family::Drop, |it| it.metrics.as_ref()?.throughput_drop_ratio),
    (Family::LagPeak, |it| it.metrics.as_ref()?.replication_lag_seconds),
];

/// State of one experiment, as input to the gauges.
#[derive(Debug, Clone)]
pub struct ExperimentGaugeInput {
    /// Labels of the experiment's series.
    pub whose: ExperimentLabels,
    /// Creation time.
    pub made: Timestamp,
    /// Whether the schedules are suspended.
    pub suspended: bool,
    /// Disaster-recovery scenario that the experiment covers, if declared.
    pub scenario: Option<String>,
    /// Status of the SanctionedExperiment.
    pub status: SanctionedExperimentStatus,
    /// State of the target, if it can be observed.
    pub target: Option<TargetGaugeInput>,
}

/// State of an experiment's target.
#[derive(Debug, Clone, Default)]
pub struct TargetGaugeInput {
    /// Number of healthy members.
    pub healthy: u32,
    /// Minimum number of healthy members.
    pub minimum: u32,
    /// Desired number of members.
    pub desired: u32,
    /// Replication lag in seconds, if reported.
    pub lag: Option<f64>,
    /// Completion time of the newest backup, if known.
    pub backup: Option<Timestamp>,
}

/// State of one run, as input to the gauges.
#[derive(Debug, Clone, Copy)]
pub struct RunGaugeInput<'a> {
    /// Namespace of the run.
    pub namespace: &'a str,
    /// Name of the run.
    pub name: &'a str,
    /// Spec of the run.
    pub spec: &'a ExperimentRunSpec,
    /// Status of the run.
    pub status: &'a ExperimentRunStatus,
}

impl RunGaugeInput<'_> {
    /// Returns the labels of the run's experiment.
    #[must_use]
    pub(crate) fn labels(&self) -> ExperimentLabels {
        ExperimentLabels::new(self.namespace, &self.spec.experiment, self.spec.frozen.as_deref())
    }
}

/// Computes the gauges of experiments and their runs. `runs` must be sorted newest first.
#[must_use]
pub fn experiment_gauges(
    experiments: &[ExperimentGaugeInput],
    runs: &[RunGaugeInput<'_>],
) -> Vec<Sample> {
    let mut samples: Vec<Sample> = experiments.iter().flat_map(experiment_samples).collect();
    let mut attempted = BTreeSet::new();
    let mut passed = BTreeSet::new();
    for run in runs {
        let labels = [run.namespace, run.spec.experiment.as_str()];
        if run.status.phase != RunPhase::Closed {
            samples.extend(open_run_samples(run));
        }
        if was_attempted(run) && attempted.insert(labels) {
            samples.extend(last_run_samples(run));
        }
        if run.status.outcome == Some(RunOutcome::Passed) && passed.insert(labels) {
            samples.extend(timestamp_sample(Family::LastPass, &labels, run.status.since));
        }
    }
    samples.extend(coverage(experiments, &passed));
    samples
}

/// Computes, per namespace, the fraction of declared scenarios that have a passed run.
fn coverage(experiments: &[ExperimentGaugeInput], passed: &BTreeSet<[&str; 2]>) -> Vec<Sample> {
    let mut scenarios: BTreeMap<(&str, &str), bool> = BTreeMap::new();
    for it in experiments {
        let ExperimentLabels { namespace, experiment, .. } = &it.whose;
        if let Some(scenario) = &it.scenario {
            let covered = scenarios.entry((namespace.as_str(), scenario.as_str()));
            *covered.or_default() |= passed.contains(&[namespace.as_str(), experiment.as_str()]);
        }
    }
    let mut counts: BTreeMap<&str, (u32, u32)> = BTreeMap::new();
    for ((namespace, _), covered) in &scenarios {
        let (covered_count, total) = counts.entry(*namespace).or_default();
        *covered_count += u32::from(*covered);
        *total += 1;
    }
    let to_sample = |(namespace, (covered_count, total)): (&str, (u32, u32))| {
        sample(Family::Coverage, &[namespace], f64::from(covered_count) / f64::from(total))
    };
    counts.into_iter().map(to_sample).collect()
}

/// Computes the emergency stop gauges from the creation times of the EmergencyStops. `None` means
/// that they cannot be read, which counts as stopped.
#[must_use]
pub fn emergency_stop_gauges(created: Option<&[Timestamp]>) -> Vec<Sample> {
    let engaged = created.is_none_or(|created| !created.is_empty());
    let oldest = created.and_then(|created| created.iter().min());
    let since = timestamp_sample(Family::StoppedSince, &[], oldest.map(|it| Rfc3339Time(*it)));
    let engaged = sample(Family::Stopped, &[], f64::from(u8::from(engaged)));
    since.into_iter().chain([engaged]).collect()
}

/// Counts reservations by subject and state.
#[must_use]
pub(crate) fn reservation_gauges<'a>(ledgers: impl Iterator<Item = &'a Ledger>) -> Vec<Sample> {
    let mut counts: BTreeMap<(&str, String), u32> = BTreeMap::new();
    for ledger in ledgers {
        for it in &ledger.reservations {
            let key = (ledger.of.as_str(), format!("{:?}", it.state));
            *counts.entry(key).or_default() += 1;
        }
    }
    let to_sample = |((subject, state), count): ((&str, String), u32)| {
        sample(Family::Reservations, &[subject, &state], f64::from(count))
    };
    counts.into_iter().map(to_sample).collect()
}

/// Whether the run has an outcome other than `Skipped`. A skipped run must not hide the results of
/// an earlier one.
fn was_attempted(run: &RunGaugeInput<'_>) -> bool {
    let outcome = run.status.outcome;
    outcome.is_some_and(|outcome| outcome != RunOutcome::Skipped)
}

fn timestamp_sample(family: Family, labels: &[&str], at: Option<Rfc3339Time>) -> Option<Sample> {
    let at = seconds_between(Timestamp::UNIX_EPOCH, at)?;
    Some(sample(family, labels, at))
}

fn experiment_samples(it: &ExperimentGaugeInput) -> Vec<Sample> {
    let labels = [it.whose.namespace.as_str(), it.whose.experiment.as_str()];
    let next = it.status.next_ticks.first().copied();
    let suspended = f64::from(u8::from(it.suspended));
    let schedule_samples = [
        timestamp_sample(Family::Created, &labels, Some(Rfc3339Time(it.made))),
        timestamp_sample(Family::NextTick, &labels, next),
        timestamp_sample(Family::LastTick, &labels, it.status.last_handled_tick),
        period(&it.status.next_ticks).map(|it| sample(Family::Period, &labels, it)),
        Some(sample(Family::Suspended, &labels, suspended)),
        Some(it.whose.sample(Family::Stuck, &[], 0.0)),
    ];
    let target = it.target.iter().flat_map(|target| target_samples(it, target));
    schedule_samples.into_iter().flatten().chain(target).collect()
}

/// Returns the mean interval between `ticks`, in seconds.
fn period(ticks: &[Rfc3339Time]) -> Option<f64> {
    let first = ticks.first()?;
    let last = ticks.last()?;
    let gaps = u32::try_from(ticks.len()).ok()?.checked_sub(1)?;
    let total = seconds_between(first.0, Some(*last))?;
    (gaps > 0).then(|| total / f64::from(gaps))
}

fn target_samples(it: &ExperimentGaugeInput, target: &TargetGaugeInput) -> Vec<Sample> {
    let backup = target.backup.map(Rfc3339Time);
    let values = [
        (Family::Healthy, Some(f64::from(target.healthy))),
        (Family::Minimum, Some(f64::from(target.minimum))),
        (Family::Desired, Some(f64::from(target.desired))),
        (Family::Lag, target.lag),
        (Family::Backup, seconds_between(Timestamp::UNIX_EPOCH, backup)),
    ];
    let samples = values.into_iter().filter_map(|(family, value)| {
        let value = value?;
        Some(it.whose.sample(family, &[], value))
    });
    samples.collect()
}

fn open_run_samples(run: &RunGaugeInput<'_>) -> Vec<Sample> {
    let labels = run.labels();
    let status = run.status;
    let phase = |phase: RunPhase| {
        let is_current = f64::from(u8::from(status.phase == phase));
        labels.sample(Family::Phase, &[run.name, &format!("{phase:?}")], is_current)
    };
    let mut samples: Vec<Sample> = OPEN_PHASES.into_iter().map(phase).collect();
    if status.phase == RunPhase::Active {
        let watched = status.watch.as_ref().and_then(|it| it.last_sample);
        let timestamps = [(Family::FaultEnd, status.fault_ends_at), (Family::Watched, watched)];
        samples.extend(timestamps.into_iter().filter_map(|(family, at)| {
            let at = seconds_between(Timestamp::UNIX_EPOCH, at)?;
            Some(labels.sample(family, &[run.name], at))
        }));
    }
    let revert = status.revert.as_ref();
    // An engine that was left to finish gets stuck after its fault has ended.
    let stuck = revert.is_some_and(|revert| revert.stuck_since > revert.reverted_at)
        && status.phase < RunPhase::Closing;
    if stuck {
        samples.push(labels.sample(Family::Stuck, &[], 1.0));
    }
    samples
}

/// Computes the gauges of the newest run that was not skipped.
fn last_run_samples(run: &RunGaugeInput<'_>) -> Vec<Sample> {
    let labels = run.labels();
    let status = run.status;
    let outcome = status.outcome.map_or_else(String::new, |it| format!("{it:?}"));
    let reason = base_reason(status.reason.as_deref().unwrap_or_default());
    let ended = seconds_between(Timestamp::UNIX_EPOCH, status.since);
    let ended = ended.map(|at| labels.sample(Family::LastRun, &[&outcome, reason], at));
    let values = LAST_RUN_GAUGES.iter().filter_map(|(family, read)| {
        let value = read(status)?;
        Some(labels.sample(*family, &[], value))
    });
    ended.into_iter().chain(values).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::Metrics;
    use super::*;

    fn spec() -> ExperimentRunSpec {
        let value = json!({"experiment": "drill", "frozen": {"hypothesis": "it holds",
            "workload": {"kind": "StatefulSet", "name": "ledger"}, "native": {"podDelete": {}}}});
        serde_json::from_value(value).unwrap()
    }

    /// Encodes the gauges for these named run statuses, given newest first.
    fn encode(runs: &[(&str, Value)]) -> String {
        let spec = spec();
        let read = |(name, json_status): &(&str, Value)| {
            let status: ExperimentRunStatus = serde_json::from_value(json_status.clone()).unwrap();
            ((*name).to_owned(), status)
        };
        let runs: Vec<(String, ExperimentRunStatus)> = runs.iter().map(read).collect();
        let inputs = runs.iter().map(|(name, status)| RunGaugeInput {
            namespace: "db",
            name,
            spec: &spec,
            status,
        });
        let inputs: Vec<RunGaugeInput<'_>> = inputs.collect();
        let experiment = ExperimentGaugeInput {
            whose: inputs[0].labels(),
            made: Timestamp::UNIX_EPOCH,
            suspended: false,
            scenario: Some("pod_kill".to_owned()),
            status: serde_json::from_value(json!({"nextTicks":
                ["2026-10-02T10:00:00Z", "2026-10-03T10:00:00Z", "2026-10-05T10:00:00Z"]}))
            .unwrap(),
            target: Some(TargetGaugeInput {
                healthy: 2,
                minimum: 1,
                desired: 3,
                ..TargetGaugeInput::default()
            }),
        };
        let metrics = Metrics::default();
        metrics.replace(FAMILIES, &experiment_gauges(&[experiment], &inputs));
        metrics.encode()
    }

    #[test]
    fn open_run_has_one_phase_and_closed_run_has_none() {
        let active = json!({"phase": "Active", "injectedAt": "2026-10-01T10:01:00Z",
            "faultEndsAt": "2026-10-01T10:02:00Z",
            "watch": {"lastSample": "2026-10-01T10:01:05Z"}});
        let open = encode(&[("drill-1", active)]);
        let phases = open.lines().filter(|it| it.starts_with("firebreak_run_phase{"));
        let current: Vec<&str> = phases.filter(|it| it.ends_with(" 1")).collect();
        assert_eq!(current.len(), 1, "{open}");
        assert!(current[0].contains("phase=\"Active\"") && current[0].contains("run=\"drill-1\""));
        assert_eq!(open.matches("firebreak_run_phase{").count(), OPEN_PHASES.len());
        let ends: Timestamp = "2026-10-01T10:02:00Z".parse().unwrap();
        let line = format!("}} {}", ends.as_second());
        assert!(open.contains(&line), "{open}");
        let closed = encode(&[("drill-1", json!({"phase": "Closed", "outcome": "Skipped"}))]);
        assert!(!closed.contains("drill-1"), "{closed}");
    }

    #[test]
    fn last_run_gauges_ignore_skipped_runs() {
        let ended = |at: &str, outcome: &str, high: u64| {
            json!({"phase": "Closed", "outcome": outcome, "reason": "Probe:writes",
                "since": format!("2026-10-01T{at}:00Z"), "score": 80,
                "recovery": {"clockStart": "2026-10-01T10:00:00Z", "deadline": "2026-10-01T10:02:00Z",
                    "seconds": {"low": 1, "high": high}}})
        };
        let skipped = json!({"phase": "Closed", "outcome": "Skipped", "reason": "TooSoon",
            "since": "2026-10-01T12:00:00Z"});
        let text = encode(&[
            ("drill-3", skipped),
            ("drill-2", ended("11:00", "Failed", 130)),
            ("drill-1", ended("10:00", "Passed", 20)),
        ]);
        let last = text.lines();
        let last = last.filter(|it| it.starts_with("firebreak_last_run_timestamp_seconds{"));
        let last: Vec<&str> = last.collect();
        assert_eq!(last.len(), 1, "{text}");
        assert!(last[0].contains("outcome=\"Failed\",reason=\"Probe\""), "{text}");
        let labels = "{database=\"StatefulSet db/ledger\",experiment=\"drill\",fault=\"PodKill\",namespace=\"db\"}";
        for (family, value) in [
            ("firebreak_last_recovery_seconds", "130"),
            ("firebreak_recovery_deadline_seconds", "120"),
            ("firebreak_resilience_score_ratio", "0.8"),
            ("firebreak_healthy_members", "2"),
            ("firebreak_desired_members", "3"),
            ("firebreak_cleanup_stuck", "0"),
        ] {
            let line = format!("{family}{labels} {value}");
            assert!(text.lines().any(|it| it == line), "{line}\n{text}");
        }
        let passed: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let labels = "{experiment=\"drill\",namespace=\"db\"}";
        for (family, value) in [
            ("firebreak_schedule_last_success_timestamp_seconds", passed.as_second()),
            ("firebreak_schedule_period_seconds", 36 * 3600),
            ("firebreak_schedule_suspended", 0),
        ] {
            let line = format!("{family}{labels} {value}");
            assert!(text.lines().any(|it| it == line), "{line}\n{text}");
        }
    }

    #[test]
    fn scenario_is_covered_after_a_passed_run() {
        let ended = |outcome: &str| json!({"phase": "Closed", "outcome": outcome});
        let series = "firebreak_scenario_coverage_ratio{namespace=\"db\"}";
        let failed = encode(&[("drill-1", ended("Failed"))]);
        assert!(failed.contains(&format!("{series} 0\n")), "{failed}");
        let passed = encode(&[("drill-2", ended("Failed")), ("drill-1", ended("Passed"))]);
        assert!(passed.contains(&format!("{series} 1\n")), "{passed}");
    }

    #[test]
    fn stuck_revert_is_reported() {
        let stuck = json!({"phase": "Reverting", "revert": {"reason": "DurationOver",
            "requestedAt": "2026-10-01T10:00:00Z", "stuckSince": "2026-10-01T10:02:00Z"}});
        let text = encode(&[("drill-1", stuck)]);
        let lines = text.lines().filter(|it| it.starts_with("firebreak_cleanup_stuck{"));
        let values: Vec<&str> = lines.filter_map(|it| it.rsplit(' ').next()).collect();
        assert_eq!(values, ["1"]);
    }

    #[test]
    fn unreadable_emergency_stops_count_as_engaged() {
        let values = |created: Option<&[Timestamp]>| {
            let samples = emergency_stop_gauges(created).into_iter();
            samples.map(|it| (it.family, it.number.to_string())).collect::<Vec<_>>()
        };
        let one = |value: &str| vec![(Family::Stopped, value.to_owned())];
        assert_eq!(values(None), one("1"));
        assert_eq!(values(Some(&[])), one("0"));
        let created = [Timestamp::from_second(20), Timestamp::from_second(10)].map(Result::unwrap);
        let oldest = (Family::StoppedSince, "10".to_owned());
        assert_eq!(values(Some(&created)), [vec![oldest], one("1")].concat());
    }
}
