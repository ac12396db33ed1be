//! Gauges of sanctioned experiments, computed from all current objects. The leader replaces them on
//! every reconcile pass. Runs that closed before it was elected are included, so a rare event stays
//! reported until it recurs.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;

use super::runs::{plain, seconds, took, word};
use super::{Family, Sample, Whose};
use crate::ledger::Ledger;
use crate::policy::spec::values::Moment;
use crate::run::spec::run::ExperimentRunSpec;
use crate::run::spec::sanctioned::SanctionedExperimentStatus;
use crate::run::spec::status::{ExperimentRunStatus, OutcomeWord, PhaseWord};

/// Families that this module computes. Each reconcile pass replaces all their series.
pub const FAMILIES: &[Family] = &[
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
pub(super) const PHASES: [PhaseWord; 9] = [
    PhaseWord::Pending,
    PhaseWord::Preflight,
    PhaseWord::BackingUp,
    PhaseWord::Reserving,
    PhaseWord::Injecting,
    PhaseWord::Active,
    PhaseWord::Reverting,
    PhaseWord::Verifying,
    PhaseWord::Closing,
];

/// A family, and a function that reads its value from a finished run.
type Last = (Family, fn(&ExperimentRunStatus) -> Option<f64>);

const LAST: &[Last] = &[
    (Family::LastRecovery, |it| took(it.recovery.as_ref()?)),
    (Family::Deadline, |it| {
        let recovery = it.recovery.as_ref()?;
        seconds(recovery.clock_start.0, Some(recovery.deadline))
    }),
    (Family::Score, |it| Some(f64::from(it.score?) / 100.0)),
    (Family::LastDowntime, |it| {
        it.metrics.as_ref()?.downtime_seconds
    }),
    (Family::LastSuccess, |it| it.metrics.as_ref()?.success_rate),
    (Family::Drop, |it| {
        it.metrics.as_ref()?.throughput_drop_ratio
    }),
    (Family::LagPeak, |it| {
        it.metrics.as_ref()?.replication_lag_seconds
    }),
];

/// State of one experiment, as input to the gauges.
#[derive(Debug, Clone)]
pub struct Standing {
    /// Labels of the experiment's series.
    pub whose: Whose,
    /// Creation time.
    pub made: Timestamp,
    /// Whether the schedules are suspended.
    pub suspended: bool,
    /// Disaster-recovery scenario that the experiment covers, if declared.
    pub scenario: Option<String>,
    /// Status of the SanctionedExperiment.
    pub status: SanctionedExperimentStatus,
    /// State of the target, if it can be observed.
    pub target: Option<Target>,
}

/// State of an experiment's target.
#[derive(Debug, Clone, Default)]
pub struct Target {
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
pub struct Kept<'a> {
    /// Namespace of the run.
    pub namespace: &'a str,
    /// Name of the run.
    pub name: &'a str,
    /// Spec of the run.
    pub spec: &'a ExperimentRunSpec,
    /// Status of the run.
    pub status: &'a ExperimentRunStatus,
}

impl Kept<'_> {
    /// Returns the labels of the run's experiment.
    #[must_use]
    pub fn whose(&self) -> Whose {
        let of = (self.namespace, self.spec.experiment.as_str());
        Whose::of(of, self.spec.frozen.as_deref())
    }
}

/// Computes the gauges of experiments and their runs. `runs` must be sorted newest first.
#[must_use]
pub fn standing(experiments: &[Standing], runs: &[Kept<'_>]) -> Vec<Sample> {
    let mut all: Vec<Sample> = experiments.iter().flat_map(of_experiment).collect();
    let (mut tried, mut passed) = (BTreeSet::new(), BTreeSet::new());
    for run in runs {
        let labels = [run.namespace, run.spec.experiment.as_str()];
        if run.status.phase != PhaseWord::Closed {
            all.extend(of_open(run));
        }
        if has_tried(run) && tried.insert(labels) {
            all.extend(of_last(run));
        }
        if run.status.outcome == Some(OutcomeWord::Passed) && passed.insert(labels) {
            all.extend(told(Family::LastPass, &labels, run.status.since));
        }
    }
    all.extend(coverage(experiments, &passed));
    all
}

/// Computes, per namespace, the fraction of declared scenarios that have a passed run.
fn coverage(experiments: &[Standing], passed: &BTreeSet<[&str; 2]>) -> Vec<Sample> {
    let mut scenarios: BTreeMap<(&str, &str), bool> = BTreeMap::new();
    for it in experiments {
        let Whose {
            namespace,
            experiment,
            ..
        } = &it.whose;
        if let Some(scenario) = &it.scenario {
            let covered = scenarios.entry((namespace.as_str(), scenario.as_str()));
            *covered.or_default() |= passed.contains(&[namespace.as_str(), experiment.as_str()]);
        }
    }
    let mut counts: BTreeMap<&str, (u32, u32)> = BTreeMap::new();
    for ((namespace, _), covered) in &scenarios {
        let (good, all) = counts.entry(*namespace).or_default();
        *good += u32::from(*covered);
        *all += 1;
    }
    let share = |(namespace, (good, all)): (&str, (u32, u32))| {
        plain(
            Family::Coverage,
            &[namespace],
            f64::from(good) / f64::from(all),
        )
    };
    counts.into_iter().map(share).collect()
}

/// Computes the emergency stop gauges from the creation times of the EmergencyStops. `None` means
/// that they cannot be read, which counts as stopped.
#[must_use]
pub fn stops(made: Option<&[Timestamp]>) -> Vec<Sample> {
    let engaged = made.is_none_or(|made| !made.is_empty());
    let oldest = made.and_then(|made| made.iter().min());
    let since = told(Family::StoppedSince, &[], oldest.map(|it| Moment(*it)));
    let engaged = plain(Family::Stopped, &[], f64::from(u8::from(engaged)));
    since.into_iter().chain([engaged]).collect()
}

/// Counts reservations by subject and state.
#[must_use]
pub fn reservations<'a>(ledgers: impl Iterator<Item = &'a Ledger>) -> Vec<Sample> {
    let mut counts: BTreeMap<(&str, String), u32> = BTreeMap::new();
    for ledger in ledgers {
        for it in &ledger.reservations {
            let key = (ledger.of.as_str(), format!("{:?}", it.state));
            *counts.entry(key).or_default() += 1;
        }
    }
    let one = |((of, state), count): ((&str, String), u32)| {
        plain(Family::Reservations, &[of, &state], f64::from(count))
    };
    counts.into_iter().map(one).collect()
}

/// Whether the run has an outcome other than `Skipped`. A skipped run must not hide the results of
/// an earlier one.
fn has_tried(run: &Kept<'_>) -> bool {
    let outcome = run.status.outcome;
    outcome.is_some_and(|outcome| outcome != OutcomeWord::Skipped)
}

fn told(family: Family, labels: &[&str], at: Option<Moment>) -> Option<Sample> {
    let at = seconds(Timestamp::UNIX_EPOCH, at)?;
    Some(plain(family, labels, at))
}

fn of_experiment(it: &Standing) -> Vec<Sample> {
    let labels = [it.whose.namespace.as_str(), it.whose.experiment.as_str()];
    let next = it.status.next_ticks.first().copied();
    let suspended = f64::from(u8::from(it.suspended));
    let own = [
        told(Family::Created, &labels, Some(Moment(it.made))),
        told(Family::NextTick, &labels, next),
        told(Family::LastTick, &labels, it.status.last_handled_tick),
        period(&it.status.next_ticks).map(|it| plain(Family::Period, &labels, it)),
        Some(plain(Family::Suspended, &labels, suspended)),
        Some(it.whose.number(Family::Stuck, &[], 0.0)),
    ];
    let target = it.target.iter().flat_map(|target| of_target(it, target));
    own.into_iter().flatten().chain(target).collect()
}

/// Returns the mean interval between `ticks`, in seconds.
fn period(ticks: &[Moment]) -> Option<f64> {
    let (first, last) = (ticks.first()?, ticks.last()?);
    let gaps = u32::try_from(ticks.len()).ok()?.checked_sub(1)?;
    let all = seconds(first.0, Some(*last))?;
    (gaps > 0).then(|| all / f64::from(gaps))
}

fn of_target(it: &Standing, target: &Target) -> Vec<Sample> {
    let backup = target.backup.map(Moment);
    let numbers = [
        (Family::Healthy, Some(f64::from(target.healthy))),
        (Family::Minimum, Some(f64::from(target.minimum))),
        (Family::Desired, Some(f64::from(target.desired))),
        (Family::Lag, target.lag),
        (Family::Backup, seconds(Timestamp::UNIX_EPOCH, backup)),
    ];
    let told = numbers.into_iter().filter_map(|(family, number)| {
        let number = number?;
        Some(it.whose.number(family, &[], number))
    });
    told.collect()
}

fn of_open(run: &Kept<'_>) -> Vec<Sample> {
    let (whose, status) = (run.whose(), run.status);
    let phase = |phase: PhaseWord| {
        let here = f64::from(u8::from(status.phase == phase));
        whose.number(Family::Phase, &[run.name, &format!("{phase:?}")], here)
    };
    let mut all: Vec<Sample> = PHASES.into_iter().map(phase).collect();
    if status.phase == PhaseWord::Active {
        let watched = status.watch.as_ref().and_then(|it| it.last_sample);
        let instants = [
            (Family::FaultEnd, status.fault_ends_at),
            (Family::Watched, watched),
        ];
        all.extend(instants.into_iter().filter_map(|(family, at)| {
            let at = seconds(Timestamp::UNIX_EPOCH, at)?;
            Some(whose.number(family, &[run.name], at))
        }));
    }
    let revert = status.revert.as_ref();
    let stuck = revert.is_some_and(|it| it.stuck_since.is_some() && it.reverted_at.is_none());
    if stuck {
        all.push(whose.number(Family::Stuck, &[], 1.0));
    }
    all
}

/// Computes the gauges of the newest run that was not skipped.
fn of_last(run: &Kept<'_>) -> Vec<Sample> {
    let (whose, status) = (run.whose(), run.status);
    let outcome = status
        .outcome
        .map_or_else(String::new, |it| format!("{it:?}"));
    let reason = word(status.reason.as_deref().unwrap_or_default());
    let ended = seconds(Timestamp::UNIX_EPOCH, status.since);
    let ended = ended.map(|at| whose.number(Family::LastRun, &[&outcome, reason], at));
    let numbers = LAST.iter().filter_map(|(family, read)| {
        let number = read(status)?;
        Some(whose.number(*family, &[], number))
    });
    ended.into_iter().chain(numbers).collect()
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
    fn page(runs: &[(&str, Value)]) -> String {
        let spec = spec();
        let read = |(name, value): &(&str, Value)| {
            let status: ExperimentRunStatus = serde_json::from_value(value.clone()).unwrap();
            ((*name).to_owned(), status)
        };
        let runs: Vec<(String, ExperimentRunStatus)> = runs.iter().map(read).collect();
        let kept = runs.iter().map(|(name, status)| Kept {
            namespace: "db",
            name,
            spec: &spec,
            status,
        });
        let kept: Vec<Kept<'_>> = kept.collect();
        let experiment = Standing {
            whose: kept[0].whose(),
            made: Timestamp::UNIX_EPOCH,
            suspended: false,
            scenario: Some("pod_kill".to_owned()),
            status: serde_json::from_value(json!({"nextTicks":
                ["2026-10-02T10:00:00Z", "2026-10-03T10:00:00Z", "2026-10-05T10:00:00Z"]}))
            .unwrap(),
            target: Some(Target {
                healthy: 2,
                minimum: 1,
                desired: 3,
                ..Target::default()
            }),
        };
        let metrics = Metrics::default();
        metrics.replace(FAMILIES, &standing(&[experiment], &kept));
        metrics.page()
    }

    #[test]
    fn an_open_run_is_in_one_phase_and_one_that_is_over_in_none() {
        let active = json!({"phase": "Active", "injectedAt": "2026-10-01T10:01:00Z",
            "faultEndsAt": "2026-10-01T10:02:00Z",
            "watch": {"lastSample": "2026-10-01T10:01:05Z"}});
        let open = page(&[("drill-1", active)]);
        let phases = open
            .lines()
            .filter(|it| it.starts_with("firebreak_run_phase{"));
        let here: Vec<&str> = phases.filter(|it| it.ends_with(" 1")).collect();
        assert_eq!(here.len(), 1, "{open}");
        assert!(here[0].contains("phase=\"Active\"") && here[0].contains("run=\"drill-1\""));
        assert_eq!(open.matches("firebreak_run_phase{").count(), PHASES.len());
        let ends: Timestamp = "2026-10-01T10:02:00Z".parse().unwrap();
        let line = format!("}} {}", ends.as_second());
        assert!(open.contains(&line), "{open}");
        let closed = page(&[("drill-1", json!({"phase": "Closed", "outcome": "Skipped"}))]);
        assert!(!closed.contains("drill-1"), "{closed}");
    }

    #[test]
    fn what_the_last_run_showed_is_told_until_another_one_shows_something() {
        let ended = |at: &str, outcome: &str, high: u64| {
            json!({"phase": "Closed", "outcome": outcome, "reason": "Probe:writes",
                "since": format!("2026-10-01T{at}:00Z"), "score": 80,
                "recovery": {"clockStart": "2026-10-01T10:00:00Z", "deadline": "2026-10-01T10:02:00Z",
                    "seconds": {"low": 1, "high": high}}})
        };
        let skipped = json!({"phase": "Closed", "outcome": "Skipped", "reason": "TooSoon",
            "since": "2026-10-01T12:00:00Z"});
        let page = page(&[
            ("drill-3", skipped),
            ("drill-2", ended("11:00", "Failed", 130)),
            ("drill-1", ended("10:00", "Passed", 20)),
        ]);
        let last = page.lines();
        let last = last.filter(|it| it.starts_with("firebreak_last_run_timestamp_seconds{"));
        let last: Vec<&str> = last.collect();
        assert_eq!(last.len(), 1, "{page}");
        assert!(
            last[0].contains("outcome=\"Failed\",reason=\"Probe\""),
            "{page}"
        );
        let own = "{database=\"StatefulSet db/ledger\",experiment=\"drill\",fault=\"PodKill\",namespace=\"db\"}";
        for (family, number) in [
            ("firebreak_last_recovery_seconds", "130"),
            ("firebreak_recovery_deadline_seconds", "120"),
            ("firebreak_resilience_score_ratio", "0.8"),
            ("firebreak_healthy_members", "2"),
            ("firebreak_desired_members", "3"),
            ("firebreak_cleanup_stuck", "0"),
        ] {
            let line = format!("{family}{own} {number}");
            assert!(page.lines().any(|it| it == line), "{line}\n{page}");
        }
        let passed: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let own = "{experiment=\"drill\",namespace=\"db\"}";
        for (family, number) in [
            (
                "firebreak_schedule_last_success_timestamp_seconds",
                passed.as_second(),
            ),
            ("firebreak_schedule_period_seconds", 36 * 3600),
            ("firebreak_schedule_suspended", 0),
        ] {
            let line = format!("{family}{own} {number}");
            assert!(page.lines().any(|it| it == line), "{line}\n{page}");
        }
    }

    #[test]
    fn a_scenario_is_covered_once_a_run_of_its_experiment_has_passed() {
        let ended = |outcome: &str| json!({"phase": "Closed", "outcome": outcome});
        let series = "firebreak_scenario_coverage_ratio{namespace=\"db\"}";
        let failed = page(&[("drill-1", ended("Failed"))]);
        assert!(failed.contains(&format!("{series} 0\n")), "{failed}");
        let passed = page(&[("drill-2", ended("Failed")), ("drill-1", ended("Passed"))]);
        assert!(passed.contains(&format!("{series} 1\n")), "{passed}");
    }

    #[test]
    fn a_fault_that_does_not_end_is_told_while_it_is_there() {
        let stuck = json!({"phase": "Reverting", "revert": {"reason": "DurationOver",
            "requestedAt": "2026-10-01T10:00:00Z", "stuckSince": "2026-10-01T10:02:00Z"}});
        let page = page(&[("drill-1", stuck)]);
        let lines = page
            .lines()
            .filter(|it| it.starts_with("firebreak_cleanup_stuck{"));
        let numbers: Vec<&str> = lines.filter_map(|it| it.rsplit(' ').next()).collect();
        assert_eq!(numbers, ["1"]);
    }

    #[test]
    fn stops_that_cannot_be_read_are_taken_for_there() {
        let numbers = |made: Option<&[Timestamp]>| {
            let told = stops(made).into_iter();
            told.map(|it| (it.family, it.number.to_string()))
                .collect::<Vec<_>>()
        };
        let one = |number: &str| vec![(Family::Stopped, number.to_owned())];
        assert_eq!(numbers(None), one("1"));
        assert_eq!(numbers(Some(&[])), one("0"));
        let made = [Timestamp::from_second(20), Timestamp::from_second(10)].map(Result::unwrap);
        let oldest = (Family::StoppedSince, "10".to_owned());
        assert_eq!(numbers(Some(&made)), [vec![oldest], one("1")].concat());
    }
}
