//! Follows one database up the steps of a suite, and finds the step that it may start.

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::Timestamp;
use serde_json::json;

use super::experiments::{FAILOVER_STEPS, short_hash};
use super::{SUITE_LABEL, Suite, join_errors};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::api::experiment::suite::{DatabaseProgress, ProofState, StepProgress, StepSpec};
use crate::backup::truncate_warning;
use crate::base::identity::AUTHOR;
use crate::base::object::Object;
use crate::guard::policy;
use crate::model::inventory::{Group, GroupId, Inventory};
use crate::run::sanctioned::{CompiledExperiment, approval_command};

/// Number of runs in a row without a result that make a database overdue.
const MAX_RUNS_IN_VAIN: usize = 3;

/// A reason and its message.
pub(crate) type Cause = (String, String);
/// Namespace and name of an experiment.
pub(crate) type ExperimentKey = (String, String);

/// The verdicts of the policies, which `admit` provides.
pub(crate) trait RunGate {
    /// Returns why no run of an experiment can inject its fault.
    fn obstacle(&self, experiment: &Object) -> Option<Cause>;
    /// Returns the window that keeps a run from starting at a time.
    fn closed_window(&self, experiment: &CompiledExperiment, at: Timestamp) -> Option<String>;
}

/// The meaning of a run for its step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RunResult {
    Open,
    Passed,
    /// It passed, and the primary that it took away leads again.
    Restarted,
    Failed,
    /// It injected nothing.
    Skipped,
    /// It injected a fault, but proves nothing.
    Inconclusive,
    /// It failed, and the experiment has changed since.
    FailedEarlier,
    /// The experiment has changed or was resumed since.
    Outdated,
}

impl RunResult {
    /// A restart of the primary passes a step, unless that is meant to show a failover.
    fn for_step(self, step: &str) -> Self {
        if self != Self::Restarted {
            self
        } else if FAILOVER_STEPS.contains(&step) {
            Self::Inconclusive
        } else {
            Self::Passed
        }
    }
}

pub(crate) struct RunFact {
    pub(crate) created: Timestamp,
    pub(crate) closed: Timestamp,
    pub(crate) result: RunResult,
    pub(crate) cause: Cause,
}

/// The state of the cluster, as it concerns one suite.
#[derive(Default)]
pub(crate) struct Observed<'a> {
    /// The experiments that the suite owns, each with its runs, oldest first.
    pub(crate) experiments: BTreeMap<ExperimentKey, (&'a Object, Vec<RunFact>)>,
    /// Creation time of the last run of any experiment on a database that was not skipped, or
    /// the end of time while one is open.
    pub(crate) last_runs: BTreeMap<GroupId, Timestamp>,
    pub(crate) stops: Vec<crate::model::inventory::ActiveStop>,
    /// The reasons why experiments could not be written.
    pub(crate) write_errors: BTreeMap<ExperimentKey, Cause>,
}

/// The inputs of a plan.
pub(crate) struct Planner<'a> {
    pub(crate) suite: &'a Suite,
    pub(crate) inventory: &'a Inventory,
    pub(crate) gate: &'a dyn RunGate,
    pub(crate) observed: &'a Observed<'a>,
    pub(crate) now: Timestamp,
}

/// A step that only waits for its turn.
pub(super) struct Candidate {
    pub(super) step: usize,
    pub(super) not_before: Timestamp,
    pub(super) experiment: CompiledExperiment,
}

pub(super) fn after(time: Timestamp, duration: Duration) -> Timestamp {
    time.checked_add(duration).unwrap_or(Timestamp::MAX)
}

pub(crate) fn key_of(experiment: &Object) -> ExperimentKey {
    (experiment.reference().namespace.clone(), experiment.reference().name.clone())
}

impl Suite {
    pub(crate) fn is_proven(&self, step: &StepProgress, now: Timestamp) -> bool {
        step.passed_at.is_some_and(|passed| now < after(passed.0, self.spec.every.0))
    }

    /// Returns the delay after a run that injected nothing.
    pub(super) fn retry_delay(&self) -> Duration {
        (self.spec.every.0 / 100).min(Duration::from_hours(1))
    }
}

impl StepProgress {
    /// Counts a run that proved nothing, once. One with a result ends the count of those before it.
    fn note_result(&mut self, created: Rfc3339Time, is_conclusive: bool) {
        if is_conclusive {
            self.in_vain.retain(|earlier| *earlier > created);
        } else if self.in_vain.last().is_none_or(|last| *last < created) {
            self.in_vain.push(created);
            self.in_vain.drain(..self.in_vain.len().saturating_sub(MAX_RUNS_IN_VAIN));
        }
    }
}

impl DatabaseProgress {
    /// Updates the time since which it is unproven, and whether that is too long.
    pub(crate) fn check_overdue(&mut self, every: Duration, now: Timestamp) {
        let is_proven = self.state == ProofState::Proven;
        self.unproven_since = (!is_proven).then(|| self.unproven_since.unwrap_or(Rfc3339Time(now)));
        let is_stuck = self.steps.iter().any(|cell| cell.in_vain.len() >= MAX_RUNS_IN_VAIN);
        self.overdue =
            self.unproven_since.is_some_and(|since| is_stuck || after(since.0, every) < now);
    }

    /// Sets the state of a database that a failure or an open run holds back. Returns whether one does.
    pub(super) fn hold(&mut self) -> bool {
        if let Some(cell) = self.steps.iter().find(|cell| cell.state == ProofState::Failing) {
            let message = format!(
                "step {} failed; to continue, resume the experiment {}/{}",
                cell.name, self.namespace, cell.experiment
            );
            self.set(ProofState::Failing, Some((cell.reason.clone().unwrap_or_default(), message)));
            return true;
        }
        let is_running = self.steps.iter().any(|cell| cell.state == ProofState::Running);
        if is_running {
            self.set(ProofState::Running, None);
        }
        is_running
    }

    pub(super) fn set(&mut self, state: ProofState, cause: Option<Cause>) {
        self.state = state;
        (self.reason, self.message) =
            cause.map(|(reason, message)| (reason, truncate_warning(message))).unzip();
    }
}

impl Planner<'_> {
    /// Brings the progress of a database up to date, and adds its missing or changed experiments to `writes`.
    pub(super) fn climb(
        &self,
        row: &mut DatabaseProgress,
        id: GroupId,
        writes: &mut Vec<Object>,
    ) -> Option<Candidate> {
        let group = self.inventory.group(id);
        let before = std::mem::take(&mut row.steps);
        let mut experiments = Vec::new();
        for step in &self.suite.spec.steps {
            let desired = self.suite.experiment(group, step)?;
            let mut cell = carried_over(&before, step, &desired);
            let stored =
                self.observed.experiments.get(&key_of(&desired)).map(|(stored, _)| *stored);
            let current = stored.filter(|stored| has_spec_of(stored, &desired));
            self.record_runs(&row.namespace, &mut cell, current.is_some());
            let current = current.filter(|stored| {
                stored.annotation(AUTHOR) == desired.annotation(AUTHOR)
                    && stored.label(SUITE_LABEL) == desired.label(SUITE_LABEL)
            });
            if current.is_none() && self.compile(&desired).is_ok() {
                writes.extend(updated(stored, &desired));
            }
            row.steps.push(cell);
            experiments.push((desired, current));
        }
        if row.hold() {
            return None;
        }
        row.set(ProofState::Proven, None);
        let index = row.steps.iter().position(|cell| cell.state != ProofState::Proven)?;
        let (desired, current) = &experiments[index];
        let candidate = self.candidate(row, index, current.unwrap_or(desired), id);
        current.and(candidate)
    }

    /// Sets the state of a database whose next step is `index`.
    fn candidate(
        &self,
        row: &mut DatabaseProgress,
        index: usize,
        experiment: &Object,
        id: GroupId,
    ) -> Option<Candidate> {
        // A run without a result has its own delay, and needs a rest only if it injected a fault.
        let last_tried = row
            .steps
            .iter()
            .filter(|cell| cell.in_vain.is_empty())
            .filter_map(|cell| cell.tried_at)
            .max();
        let experiment = match self.runnable(experiment, self.inventory.group(id)) {
            Ok(experiment) => experiment,
            Err(cause) => {
                row.steps[index].state = ProofState::CannotRun;
                row.set(ProofState::CannotRun, Some(cause));
                return None;
            }
        };
        row.steps[index].state = ProofState::Due;
        if let Some(window) = self.gate.closed_window(&experiment, self.now) {
            row.set(ProofState::Due, Some(("OutsideWindow".to_owned(), window)));
            return None;
        }
        row.set(ProofState::Due, self.last_cause(&row.namespace, &row.steps[index]));
        let last_run = last_tried.map(|time| time.0).max(self.observed.last_runs.get(&id).copied());
        let rested = last_run.map(|time| after(time, experiment.timetable.minimum_interval));
        if let Some(until) = rested.filter(|until| *until > self.now && row.reason.is_none()) {
            let message = if until == Timestamp::MAX {
                "another run on it is open".to_owned()
            } else {
                format!("it rests until {until:.0}, for the minimumInterval after its last run")
            };
            row.set(ProofState::Due, Some(("TooSoon".to_owned(), message)));
        }
        let not_before =
            rested.max(row.steps[index].retry_at.map(|time| time.0)).unwrap_or(self.now);
        Some(Candidate { step: index, not_before, experiment })
    }

    fn runs(&self, namespace: &str, cell: &StepProgress) -> &[RunFact] {
        let stored =
            self.observed.experiments.get(&(namespace.to_owned(), cell.experiment.clone()));
        stored.map_or(&[], |(_, runs)| runs)
    }

    /// Records the runs of a step, whose results count if its experiment `is_current`. A pass outlives its run.
    pub(super) fn record_runs(&self, namespace: &str, cell: &mut StepProgress, is_current: bool) {
        let runs = self.runs(namespace, cell);
        let mut has_failed = false;
        for run in runs {
            let created = Rfc3339Time(run.created);
            // Only a change to the suite's step, which resets the cell, makes a failure void.
            let is_known = cell.state == ProofState::Failing
                || cell.state == ProofState::Running && cell.tried_at == Some(created);
            let is_failure = [RunResult::Failed, RunResult::FailedEarlier].contains(&run.result);
            let result = match (is_failure && is_known, is_current) {
                (true, _) => RunResult::Failed,
                (false, true) => run.result.for_step(&cell.name),
                (false, false) => continue,
            };
            let retry_at = |delay| cell.retry_at.max(Some(Rfc3339Time(after(run.closed, delay))));
            match result {
                RunResult::Passed => {
                    (cell.passed_at, has_failed) =
                        (cell.passed_at.max(Some(Rfc3339Time(run.closed))), false);
                }
                RunResult::Failed => {
                    (cell.passed_at, cell.retry_at, has_failed) = (None, None, true);
                }
                RunResult::Skipped => cell.retry_at = retry_at(self.suite.retry_delay()),
                RunResult::Inconclusive => cell.retry_at = retry_at(self.suite.spec.every.0 / 4),
                RunResult::Open
                | RunResult::Restarted
                | RunResult::FailedEarlier
                | RunResult::Outdated => continue,
            }
            cell.note_result(created, [RunResult::Passed, RunResult::Failed].contains(&result));
            if !has_failed || result == RunResult::Failed {
                cell.reason = (result != RunResult::Passed).then(|| run.cause.0.clone());
            }
        }
        cell.tried_at = cell.tried_at.max(runs.last().map(|run| Rfc3339Time(run.created)));
        cell.state = if has_failed {
            ProofState::Failing
        } else if runs.iter().any(|run| run.result == RunResult::Open) {
            ProofState::Running
        } else if self.suite.is_proven(cell, self.now) {
            (cell.reason, cell.retry_at) = (None, None);
            ProofState::Proven
        } else {
            ProofState::Waiting
        };
    }

    fn last_cause(&self, namespace: &str, cell: &StepProgress) -> Option<Cause> {
        let reason = cell.reason.clone()?;
        let run = self.runs(namespace, cell).iter().rfind(|run| run.cause.0 == reason);
        let detail = run.map_or(&reason, |run| &run.cause.1);
        let message = format!("step {} will be tried again: {detail}", cell.name);
        Some((reason, message))
    }

    fn compile(
        &self,
        experiment: &Object,
    ) -> Result<CompiledExperiment, Vec<crate::base::object::Unreadable>> {
        CompiledExperiment::compile(experiment, self.inventory.referenced_objects())
    }

    fn runnable(&self, experiment: &Object, group: &Group) -> Result<CompiledExperiment, Cause> {
        let fail = |reason: &str, message: String| Err((reason.to_owned(), message));
        if let Some(stop) =
            self.observed.stops.iter().find(|stop| stop.covers_group(group, self.inventory))
        {
            return fail("EmergencyStop", stop.to_string());
        }
        if let (None, Some(cause)) =
            (experiment.uid(), self.observed.write_errors.get(&key_of(experiment)))
        {
            return Err(cause.clone());
        }
        if let Some(cause) = self.gate.obstacle(experiment) {
            return Err(cause);
        }
        if let Some(command) = approval_command(experiment) {
            return fail("NotApproved", format!("approve it with: {}", command.for_any_reader()));
        }
        match self.compile(experiment) {
            Ok(compiled) if compiled.spec.suspend || experiment.is_terminating() => {
                fail("Suspended", format!("{} is suspended", experiment.reference()))
            }
            Ok(compiled) => Ok(compiled),
            Err(errors) => fail("Invalid", join_errors(&errors)),
        }
    }
}

/// Returns the stored progress of a step, without its results if the step has changed.
fn carried_over(before: &[StepProgress], step: &StepSpec, desired: &Object) -> StepProgress {
    let name = &desired.reference().name;
    let revision = short_hash(&[&json!(step).to_string()]);
    let mut cell = before.iter().find(|cell| cell.experiment == *name).cloned().unwrap_or_default();
    if cell.revision != revision {
        cell = StepProgress {
            name: step.name.clone(),
            experiment: name.clone(),
            revision,
            tried_at: cell.tried_at,
            ..StepProgress::default()
        };
    }
    cell
}

/// Whether two experiments have the same spec, apart from `suspend`, which is left to the database's team.
fn has_spec_of(stored: &Object, desired: &Object) -> bool {
    let read = |object| {
        policy::read(object).map(|spec| SanctionedExperimentSpec { suspend: false, ..spec }).ok()
    };
    read(stored) == read(desired)
}

/// Returns the experiment to create, or the stored one with the suite's fields restored.
fn updated(stored: Option<&Object>, desired: &Object) -> Option<Object> {
    let Some(stored) = stored else {
        return Some(desired.clone());
    };
    let mut value = stored.value().clone();
    if !has_spec_of(stored, desired) {
        value["spec"] = desired.value()["spec"].clone();
        value["spec"]["suspend"] = json!(stored.value()["spec"]["suspend"] == true);
    }
    let metadata = json!({"labels": {SUITE_LABEL: desired.label(SUITE_LABEL)}, "annotations": {AUTHOR: desired.annotation(AUTHOR)}});
    json_patch::merge(&mut value["metadata"], &metadata);
    Object::new(value).ok()
}

#[cfg(test)]
mod tests {
    use super::RunResult;

    #[test]
    fn restart_of_the_primary_proves_no_failover_step() {
        for step in ["failover", "primary-shutdown"] {
            assert!(RunResult::Restarted.for_step(step) == RunResult::Inconclusive, "{step}");
        }
        assert!(RunResult::Restarted.for_step("container-kill") == RunResult::Passed);
    }
}
