//! Gathers the inputs of a suite's plan from the caches, and finds the runs that it no longer needs.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;

use super::caches::RunSnapshot;
use super::history::{RunClass, classify, since_resume};
use super::sanction::matches_frozen;
use crate::api::experiment::status::RunOutcome;
use crate::api::experiment::suite::{ExperimentSuiteStatus, ProofState};
use crate::base::object::Object;
use crate::cluster::k8s::stored_runs::{StoredRun, created};
use crate::model::inventory::{ActiveStop, Inventory};
use crate::run::failover::Shortfall;
use crate::run::suite::progress::{Observed, RunFact, RunResult, key_of};
use crate::run::target;

/// Number of finished runs that a suite retains, besides those of failing steps.
const RETAINED_RUNS: usize = 50;

pub(super) fn observe<'a>(
    owned: &'a [Arc<Object>],
    snapshot: &RunSnapshot,
    inventory: &Inventory,
) -> Observed<'a> {
    let index = snapshot.by_experiment();
    let experiments = owned.iter().map(|experiment| {
        let runs = index.of(experiment).iter().rev().filter(|run| !run.spec.dry_run);
        (key_of(experiment), (&**experiment, runs.map(|run| fact(run, experiment)).collect()))
    });
    let mut last_runs = BTreeMap::new();
    let was_skipped =
        |run: &StoredRun| run.is_finished() && run.status.outcome == Some(RunOutcome::Skipped);
    for run in snapshot.runs.iter().filter(|run| !run.spec.dry_run && !was_skipped(run)) {
        if let Some(Ok(id)) =
            run.experiment().map(|spec| target::find(spec, run.namespace(), inventory))
        {
            let time = if run.is_finished() { run.created() } else { Timestamp::MAX };
            let last = last_runs.entry(id).or_insert(time);
            *last = time.max(*last);
        }
    }
    Observed {
        experiments: experiments.collect(),
        last_runs,
        stops: snapshot.stops.iter().flatten().map(|stop| ActiveStop::read(stop)).collect(),
        write_errors: BTreeMap::new(),
    }
}

fn fact(run: &StoredRun, experiment: &Object) -> RunFact {
    let summary = run.summary();
    let status = &run.status;
    let counts =
        Some(run.created()) >= created(experiment) && !since_resume(&[run], experiment).is_empty();
    let is_current = counts && matches_frozen(experiment, run);
    let mut cause = (summary.reason.clone(), status.message.clone().unwrap_or_default());
    let result = match classify(run) {
        _ if !run.is_finished() => RunResult::Open,
        RunClass::Failure if counts && !is_current => RunResult::FailedEarlier,
        _ if !is_current => RunResult::Outdated,
        RunClass::Failure => RunResult::Failed,
        RunClass::Success if summary.conclusive => match Shortfall::from_reason(&summary.reason) {
            None => RunResult::Passed,
            Some(Shortfall::SamePrimary) => RunResult::Restarted,
            Some(Shortfall::WritesNotMeasured) => RunResult::Inconclusive,
        },
        RunClass::Success => {
            "NotVerified".clone_into(&mut cause.0);
            RunResult::Inconclusive
        }
        RunClass::Neutral if status.injection.is_some() || status.restore.is_some() => {
            RunResult::Inconclusive
        }
        RunClass::Neutral => RunResult::Skipped,
    };
    RunFact { created: run.created(), closed: summary.time.0, result, cause }
}

/// Returns the runs to move to the history, oldest first, so that no failure outlives the pass after it.
pub(super) fn surplus_runs<'s>(
    status: &ExperimentSuiteStatus,
    snapshot: &'s RunSnapshot,
) -> Vec<&'s StoredRun> {
    let settled: BTreeSet<(&str, &str)> = status
        .databases
        .iter()
        .filter(|row| row.state != ProofState::Failing)
        .flat_map(|row| row.steps.iter().map(|cell| (&*row.namespace, &*cell.experiment)))
        .collect();
    let mut runs: Vec<&StoredRun> = snapshot
        .runs
        .iter()
        .map(Arc::as_ref)
        .filter(|run| {
            run.is_finished()
                && !super::history::is_applied(run)
                && settled.contains(&(run.namespace(), &*run.spec.experiment))
        })
        .collect();
    runs.sort_by_key(|run| run.created());
    runs.truncate(runs.len().saturating_sub(RETAINED_RUNS));
    runs
}
