//! Decides the status of a suite, the experiments to write and delete, and the run to start.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use jiff::Timestamp;

use super::experiments::short_hash;
use super::progress::{Candidate, ExperimentKey, Planner, RunResult, after};
use crate::api::common::condition::Condition;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::suite::{DatabaseProgress, ExperimentSuiteStatus, ProofState};
use crate::base::object::Object;
use crate::model::inventory::Group;
use crate::run::sanctioned::CompiledExperiment;
use crate::run::tick::STOPPED_AFTER_FAILURES;

pub(crate) const SUSPENDED: &str = "Suspended";

/// Limits that keep the status within the size that etcd stores.
const MAX_DATABASES: usize = 1_000;
const MAX_EXPERIMENTS: usize = 4_000;
/// Number of databases by which even a small selection may grow.
const ALLOWED_GROWTH: usize = 5;
const BASELINE_INTERVAL: Duration = Duration::from_hours(24);
/// Time for which a database that is not found keeps its experiments. A fault may have taken its pods.
const MISSING_GRACE: Duration = Duration::from_hours(1);
const DEFAULT_MAX_FAILURES: usize = 3;
const MAX_SUMMARY_REASONS: usize = 3;
/// Number of times at which the windows are sampled. A prime does not fall into step with days or weeks.
const WINDOW_SAMPLES: u32 = 211;
const MIN_START_INTERVAL: Duration = Duration::from_secs(10);
const MAX_START_INTERVAL: Duration = Duration::from_hours(1);

/// The reason and message of a suite that starts no runs.
pub(crate) type Halt = (&'static str, String);

#[derive(Default)]
pub(crate) struct SuitePlan {
    pub(crate) status: ExperimentSuiteStatus,
    /// Experiments to create, or to replace if they have a UID.
    pub(crate) writes: Vec<Object>,
    pub(crate) deletions: Vec<ExperimentKey>,
    /// Name and experiment of the run to create once the status is stored. The name follows from the
    /// step's previous run, so two leaders cannot both start it.
    pub(crate) start: Option<(String, CompiledExperiment)>,
    /// Time at which a run may start even if nothing changes.
    pub(crate) wake: Option<Timestamp>,
}

fn key(group: &Group) -> [&str; 4] {
    [&group.namespace, &group.name, &group.kind, &group.unit]
}

impl Planner<'_> {
    pub(crate) fn plan(&self, before: &ExperimentSuiteStatus) -> SuitePlan {
        let mut plan = SuitePlan { status: before.clone(), ..SuitePlan::default() };
        let selected = self.suite.select(self.inventory);
        let pause = self.check_growth(&mut plan.status, selected.len());
        let mut known: BTreeMap<_, _> =
            before.databases.iter().map(|row| (row.key(), row)).collect();
        let mut rows = Vec::new();
        let mut candidates = Vec::new();
        for (id, group) in selected {
            let (steps, unproven_since) = match known.remove(&key(group)) {
                Some(row) => (row.steps.clone(), row.unproven_since),
                None if pause.is_some() => continue,
                None => (Vec::new(), None),
            };
            let [namespace, name, kind, unit] = key(group).map(str::to_owned);
            let mut row = DatabaseProgress {
                namespace,
                name,
                kind,
                unit,
                unproven_since,
                steps,
                ..DatabaseProgress::default()
            };
            candidates.extend(
                self.climb(&mut row, id, &mut plan.writes).map(|candidate| (rows.len(), candidate)),
            );
            rows.push(row);
        }
        rows.extend(known.into_values().filter_map(|row| self.missing(row)));
        for row in &mut rows {
            row.check_overdue(self.suite.spec.every.0, self.now);
        }
        plan.deletions = self.unwanted(&rows);
        let owned = &self.observed.experiments;
        plan.status.databases = rows;
        plan.status.open_runs = owned
            .values()
            .flat_map(|(_, runs)| runs)
            .filter(|run| run.result == RunResult::Open)
            .count();
        plan.status.count();
        let halt = pause.or_else(|| self.halt(&plan.status));
        if halt.is_none() && plan.status.open_runs < self.suite.max_open_runs() {
            self.choose(&mut plan, candidates);
        }
        plan.status.set_ready(halt, self.suite.generation, self.now);
        plan
    }

    /// Returns the suite's experiments that belong to no step of these databases.
    fn unwanted(&self, rows: &[DatabaseProgress]) -> Vec<ExperimentKey> {
        let wanted: BTreeSet<(&String, &String)> = rows
            .iter()
            .flat_map(|row| row.steps.iter().map(|cell| (&row.namespace, &cell.experiment)))
            .collect();
        let owned = self.observed.experiments.keys();
        owned.filter(|(namespace, name)| !wanted.contains(&(namespace, name))).cloned().collect()
    }

    /// Pauses a suite that selects too many databases, or else moves its baseline, once a day.
    fn check_growth(&self, status: &mut ExperimentSuiteStatus, count: usize) -> Option<Halt> {
        let max = MAX_DATABASES.min(MAX_EXPERIMENTS / self.suite.spec.steps.len());
        if count > max {
            return Some((
                "TooManyDatabases",
                format!(
                    "it selects {count} databases, and can hold {max}; split it into several suites"
                ),
            ));
        }
        let baseline = status.baseline;
        let is_expected = Some(count) <= self.suite.spec.expected_databases;
        if status.baseline_at.is_some()
            && !is_expected
            && count > baseline.saturating_add(baseline.max(ALLOWED_GROWTH))
        {
            let message = format!(
                "it selects {count} databases, up from {baseline}; fix the selector, or set spec.expectedDatabases to {count}"
            );
            return Some(("SelectionGrew", message));
        }
        if is_expected && count > baseline
            || status.baseline_at.is_none_or(|time| after(time.0, BASELINE_INTERVAL) <= self.now)
        {
            (status.baseline, status.baseline_at) = (count, Some(Rfc3339Time(self.now)));
        }
        None
    }

    /// Returns the progress of a database that is no longer selected, if that is because it has disappeared.
    fn missing(&self, row: &DatabaseProgress) -> Option<DatabaseProgress> {
        if self
            .inventory
            .groups_in(&row.namespace)
            .any(|(_, group)| key(group) == row.key() && super::is_readable(group, self.inventory))
        {
            return None;
        }
        let mut row = row.clone();
        let since = *row.missing_since.get_or_insert(Rfc3339Time(self.now));
        for cell in &mut row.steps {
            self.record_runs(&row.namespace, cell, true);
        }
        row.set(
            ProofState::CannotRun,
            Some((
                "TargetNotFound".to_owned(),
                "it was deleted, has no pods, or cannot be listed".to_owned(),
            )),
        );
        (row.hold() || self.now < after(since.0, MISSING_GRACE)).then_some(row)
    }

    fn halt(&self, status: &ExperimentSuiteStatus) -> Option<Halt> {
        let limit = self.suite.spec.stop_after_failures.unwrap_or(DEFAULT_MAX_FAILURES);
        if self.suite.spec.suspend {
            Some((SUSPENDED, "spec.suspend is true".to_owned()))
        } else if limit > 0 && status.failing >= limit {
            let message = format!(
                "failing databases: {}; resume them as status.databases says, or raise spec.stopAfterFailures",
                status.failing
            );
            Some((STOPPED_AFTER_FAILURES, message))
        } else {
            None
        }
    }

    /// Starts at most one run, so a backlog drains at the usual pace. Higher steps go first, while
    /// the passes below them still count, and retries go last.
    fn choose(&self, plan: &mut SuitePlan, candidates: Vec<(usize, Candidate)>) {
        let rows = &mut plan.status.databases;
        let first = candidates.into_iter().min_by_key(|(row, candidate)| {
            let cell = &rows[*row].steps[candidate.step];
            (
                candidate.not_before.max(self.now),
                cell.retry_at,
                Reverse(candidate.step),
                cell.tried_at,
            )
        });
        let Some((row, Candidate { step, not_before, experiment })) = first else {
            return;
        };
        let turn = plan
            .status
            .last_start
            .map(|time| after(time.0, self.start_interval(&experiment, rows.len())));
        plan.wake = turn.max(Some(not_before));
        if plan.wake > Some(self.now) {
            return;
        }
        let cell = &mut rows[row].steps[step];
        // These stay if the run cannot be created.
        cell.retry_at = Some(Rfc3339Time(after(self.now, self.suite.retry_delay())));
        cell.reason.get_or_insert_with(|| "NoResult".to_owned());
        let previous = cell.tried_at.map_or(0, |time| time.0.as_second()).to_string();
        let name =
            format!("{}-{}", experiment.name, short_hash(&[&experiment.timetable.uid, &previous]));
        plan.status.last_start = Some(Rfc3339Time(self.now));
        plan.start = Some((name, experiment));
    }

    /// Returns the time between two starts, given the windows that apply to an experiment.
    pub(crate) fn start_interval(
        &self,
        experiment: &CompiledExperiment,
        databases: usize,
    ) -> Duration {
        let spec = &self.suite.spec;
        if let Some(interval) = spec.start_interval {
            return interval.0;
        }
        let slice = spec.every.0 / WINDOW_SAMPLES;
        let open: Duration = (0..WINDOW_SAMPLES)
            .filter(|index| {
                self.gate.closed_window(experiment, after(self.now, slice * *index)).is_none()
            })
            .map(|_| slice)
            .sum();
        let slots = (2 * databases.max(1) * spec.steps.len()) as u64;
        Duration::from_secs(open.as_secs() / slots).clamp(MIN_START_INTERVAL, MAX_START_INTERVAL)
    }
}

impl ExperimentSuiteStatus {
    /// Sets the counts and the summary from the databases.
    pub(crate) fn count(&mut self) {
        let count = |state| self.databases.iter().filter(|row| row.state == state).count();
        self.selected = self.databases.len();
        self.proven = count(ProofState::Proven);
        self.due = count(ProofState::Due) + count(ProofState::Running);
        self.failing = count(ProofState::Failing);
        self.cannot_run = count(ProofState::CannotRun);
        self.overdue = self.databases.iter().filter(|row| row.overdue).count();
        let mut reasons = BTreeMap::<&str, usize>::new();
        for reason in self.databases.iter().filter_map(|row| row.reason.as_deref()) {
            *reasons.entry(reason).or_default() += 1;
        }
        let mut reasons = Vec::from_iter(reasons);
        reasons.sort_by_key(|(_, count)| Reverse(*count));
        let parts: Vec<String> = reasons
            .iter()
            .take(MAX_SUMMARY_REASONS)
            .map(|(reason, count)| format!("{count} {reason}"))
            .collect();
        self.summary = parts.join(", ");
    }

    pub(crate) fn set_ready(
        &mut self,
        halt: Option<Halt>,
        generation: Option<i64>,
        now: Timestamp,
    ) {
        let is_ready = halt.is_none();
        let (reason, message) =
            halt.unwrap_or(("Active", "steps start when they are due".to_owned()));
        let ready = Condition::with_status("Ready", is_ready, reason, &message, generation, now);
        self.conditions = vec![ready.preserve_transition_time(&self.conditions)];
    }
}
