//! History of finished runs: counts consecutive failures and prunes old runs.

use std::cmp::Reverse;

use jiff::Timestamp;

use super::Scheduler;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::sanctioned::HistorySpec;
use crate::api::experiment::status::{ExperimentRunStatus, RunOutcome};
use crate::base::object::{LAST_APPLIED, Object};
use crate::cluster::k8s::history;
use crate::cluster::k8s::stored_runs::{GENERATION, StoredRun};
use crate::run::outcome::{EXTERNAL_ABORTS, INTENDED_ABORTS};
use crate::run::sanctioned::CompiledExperiment;
use crate::run::sanctioned::RESUMED_AFTER;

/// Default number of passed runs, and of failed runs, to retain.
const DEFAULT_HISTORY_LIMIT: u32 = 10;

/// Effect of a finished run on the count of consecutive failures. A run that never injected is
/// neutral.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RunClass {
    Success,
    Failure,
    Neutral,
}

pub(super) fn classify(run: &StoredRun) -> RunClass {
    let status = &run.status;
    let reason = status.reason.as_deref().unwrap_or_default();
    let revert = status.revert.as_ref();
    let stuck = revert.is_some_and(|it| it.stuck_since.is_some());
    let is_bad = match status.outcome {
        Some(RunOutcome::Passed) => return RunClass::Success,
        Some(RunOutcome::Skipped) | None => false,
        Some(RunOutcome::Aborted) if INTENDED_ABORTS.contains(&reason) => stuck,
        Some(RunOutcome::Aborted) if EXTERNAL_ABORTS.contains(&reason) => {
            stuck || !has_recovered(status)
        }
        Some(RunOutcome::Inconclusive | RunOutcome::Error) => stuck || !has_recovered(status),
        Some(RunOutcome::Failed | RunOutcome::Aborted) => true,
    };
    if is_bad { RunClass::Failure } else { RunClass::Neutral }
}

/// Whether the database was healthy by the deadline when last observed. True if it was never hit.
fn has_recovered(status: &ExperimentRunStatus) -> bool {
    status.recovery.as_ref().is_none_or(|it| {
        let good = it.first_good.map(|good| good.0);
        good.is_some_and(|good| good <= it.deadline.0)
    })
}

/// Returns the finished runs of the current generation that are not neutral, newest first.
fn decisive_runs<'r>(
    runs: &[&'r StoredRun],
    generation: Option<i64>,
) -> Vec<(&'r StoredRun, RunClass)> {
    let generation = generation.unwrap_or_default().to_string();
    let current = |run: &&'r StoredRun| {
        run.is_finished() && run.object.annotation(GENERATION) == Some(generation.as_str())
    };
    let current = runs.iter().copied().filter(current);
    let classified = current.map(|run| (run, classify(run)));
    classified.filter(|(_, class)| *class != RunClass::Neutral).collect()
}

/// Counts the consecutive failed runs since the experiment last changed. `runs` is ordered newest
/// first.
pub(super) fn consecutive_failures(runs: &[&StoredRun], generation: Option<i64>) -> u32 {
    let decisive = decisive_runs(runs, generation);
    let streak = decisive.iter().take_while(|(_, class)| *class == RunClass::Failure);
    u32::try_from(streak.count()).unwrap_or(u32::MAX)
}

/// Returns the runs that were created since the schedule of an experiment was last restarted.
pub(super) fn since_resume<'r>(runs: &[&'r StoredRun], experiment: &Object) -> Vec<&'r StoredRun> {
    let resumed = experiment.annotation(RESUMED_AFTER);
    let resumed = resumed.and_then(|it| it.parse::<Timestamp>().ok());
    let is_later = |run: &&StoredRun| resumed.is_none_or(|at| run.created() > at);
    runs.iter().copied().filter(is_later).collect()
}

/// Returns the runs needed to determine whether `threshold` consecutive runs failed. Pruning them
/// would let a stopped experiment resume.
fn streak_runs<'r>(
    runs: &[&'r StoredRun],
    generation: Option<i64>,
    threshold: u32,
) -> Vec<&'r StoredRun> {
    let streak = consecutive_failures(runs, generation).min(threshold);
    // Include the run that precedes the streak and so bounds it.
    let needed = if threshold == 0 { 0 } else { streak.saturating_add(1) };
    let decisive = decisive_runs(runs, generation).into_iter();
    let needed = decisive.take(usize::try_from(needed).unwrap_or(usize::MAX));
    needed.map(|(run, _)| run).collect()
}

/// Returns the newest run with a result, unless it passed. Alerts read its gauges, so it is never pruned.
fn alerting_run<'r>(runs: &[&'r StoredRun]) -> Option<&'r StoredRun> {
    let newest = runs.iter().copied().find(|run| {
        run.is_finished() && !run.spec.dry_run && run.status.outcome != Some(RunOutcome::Skipped)
    });
    newest.filter(|run| run.status.outcome != Some(RunOutcome::Passed))
}

/// Returns the outcome of the newest finished run.
pub(super) fn last_outcome(runs: &[&StoredRun]) -> Option<RunOutcome> {
    runs.iter().find(|run| run.is_finished())?.status.outcome
}

/// Whether a run was created by a client-side or server-side apply. Once deleted, the next apply
/// would recreate it and inject its fault again. Argo CD and Flux do so automatically.
pub(super) fn is_applied(run: &StoredRun) -> bool {
    let fields = run.object.root().get("metadata").get("managedFields");
    let managers = fields.items().unwrap_or_default();
    let mut operations = managers.iter().map(|it| it.get("operation").string());
    run.object.annotation(LAST_APPLIED).is_some() || operations.any(|it| it == Ok(Some("Apply")))
}

/// Returns the runs beyond the history limits. A run's name is freed only after its tick has been
/// recorded as handled.
fn prunable_runs<'r>(
    runs: &[&'r StoredRun],
    limits: &HistorySpec,
    handled: Option<Timestamp>,
) -> Vec<&'r StoredRun> {
    let is_handled = |run: &&&StoredRun| match run.spec.tick {
        Some(tick) => handled.is_some_and(|handled| tick.0 < handled),
        None => !is_applied(run),
    };
    let finished = runs.iter().filter(|run| run.is_finished()).filter(is_handled);
    let (passed, others): (Vec<&'r StoredRun>, Vec<&'r StoredRun>) =
        finished.copied().partition(|run| {
            let outcome = run.status.outcome;
            matches!(outcome, Some(RunOutcome::Passed | RunOutcome::Skipped))
        });
    let beyond = |mut list: Vec<&'r StoredRun>, limit: Option<u32>| {
        list.sort_by_key(|run| Reverse(run.created()));
        let limit = usize::try_from(limit.unwrap_or(DEFAULT_HISTORY_LIMIT)).unwrap_or(usize::MAX);
        list.into_iter().skip(limit)
    };
    beyond(passed, limits.passed).chain(beyond(others, limits.failed)).collect()
}

impl Scheduler {
    /// Deletes the runs beyond the history limits.
    pub(super) async fn prune_history(
        &self,
        runs: &[&StoredRun],
        sanctioned: &CompiledExperiment,
        handled: Option<Rfc3339Time>,
    ) {
        let timetable = &sanctioned.timetable;
        let generation = Some(timetable.generation);
        let mut protected = streak_runs(runs, generation, timetable.stop_after_failures);
        protected.extend(alerting_run(runs));
        let prunable =
            prunable_runs(runs, &sanctioned.spec.history, handled.map(|it| it.0)).into_iter();
        let surplus =
            prunable.filter(|run| protected.iter().all(|other| other.uid() != run.uid())).collect();
        self.archive_and_delete(surplus).await;
    }

    /// Moves finished runs to the history, in order, until one fails.
    pub(super) async fn archive_and_delete(&self, runs: Vec<&StoredRun>) {
        for run in runs {
            let it = run.object.reference();
            // The run may have finished too recently for the archiver.
            let archived = history::archive(&self.client.client(), &[run]).await;
            if let Some(failure) = archived.err().filter(|it| !it.is_permanent()) {
                return tracing::warn!(run = %it, %failure, "failed to archive ExperimentRun");
            }
            if let Err(failure) = self.client.delete(it, run.uid(), None).await {
                return tracing::warn!(run = %it, %failure, "failed to delete old ExperimentRun");
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::object::Object;

    fn run(minute: u32, outcome: &str, reason: &str) -> StoredRun {
        let at = format!("2026-10-01T10:{minute:02}:00Z");
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": format!("drill-{minute}"), "namespace": "db", "uid": format!("{minute}"),
                "creationTimestamp": at, "annotations": {GENERATION: "1"}},
            "spec": {"experiment": "drill", "tick": at},
            "status": {"phase": "Closed", "outcome": outcome, "reason": reason}});
        StoredRun::read(Object::new(value).unwrap()).unwrap()
    }

    #[test]
    fn failures_are_counted_since_last_success_of_generation() {
        let runs = [
            run(9, "Skipped", "TooLate"),
            run(9, "Error", "Invalid"),
            run(8, "Failed", "RecoveryDeadlineExceeded"),
            run(7, "Aborted", "EmergencyStop"),
            run(6, "Aborted", "SplitBrain"),
            run(5, "Passed", "Recovered"),
            run(4, "Failed", "RecoveryDeadlineExceeded"),
        ];
        let runs: Vec<&StoredRun> = runs.iter().collect();
        assert_eq!(consecutive_failures(&runs, Some(1)), 2);
        assert_eq!(consecutive_failures(&runs, Some(2)), 0);
        assert_eq!(last_outcome(&runs), Some(RunOutcome::Skipped));
    }

    #[test]
    fn uninjected_run_neither_counts_nor_ends_a_failure_streak() {
        let failed = [
            run(9, "Error", "NotInjected"),
            run(8, "Failed", "RecoveryDeadlineExceeded"),
            run(7, "Error", "NameTaken"),
            run(6, "Failed", "RecoveryDeadlineExceeded"),
        ];
        let failed: Vec<&StoredRun> = failed.iter().collect();
        assert_eq!(consecutive_failures(&failed, Some(1)), 2);
        assert_eq!(consecutive_failures(&failed[..1], Some(1)), 0);
    }

    #[test]
    fn external_abort_is_a_failure_only_if_unrecovered_or_stuck() {
        let classify_run = |outcome: &str, reason: &str, (good, stuck): (Value, Value)| {
            let mut run = run(1, outcome, reason);
            let at = "2026-10-01T10:01:00Z";
            let status_json = json!({"phase": "Closed", "outcome": outcome, "reason": reason,
                "revert": {"reason": reason, "requestedAt": at, "stuckSince": stuck},
                "recovery": {"clockStart": at, "deadline": "2026-10-01T10:03:00Z", "firstGood": good}});
            run.status = serde_json::from_value(status_json).unwrap();
            classify(&run)
        };
        let healthy = json!("2026-10-01T10:02:00Z");
        let unhealthy = Value::Null;
        let late = json!("2026-10-01T10:04:00Z");
        let stuck = json!("2026-10-01T10:03:00Z");
        let rows = [
            ("Aborted", "Blind"),
            ("Aborted", "Maintenance"),
            ("Inconclusive", "InjectionUnconfirmed"),
            ("Inconclusive", "ObservationGap"),
            ("Error", "StatusTampered"),
        ];
        for (outcome, reason) in rows {
            let class_of = |good: &Value, stuck: &Value| {
                classify_run(outcome, reason, (good.clone(), stuck.clone()))
            };
            assert_eq!(class_of(&healthy, &Value::Null), RunClass::Neutral, "{reason}");
            assert_eq!(class_of(&unhealthy, &Value::Null), RunClass::Failure, "{reason}");
            assert_eq!(class_of(&late, &Value::Null), RunClass::Failure, "{reason}");
            assert_eq!(class_of(&healthy, &stuck), RunClass::Failure, "{reason}");
        }
        let breach = classify_run("Aborted", "NoWritableMember", (healthy.clone(), Value::Null));
        assert_eq!(breach, RunClass::Failure);
        for reason in INTENDED_ABORTS {
            let class_of = |end: (&Value, &Value)| {
                classify_run("Aborted", reason, (end.0.clone(), end.1.clone()))
            };
            assert_eq!(class_of((&unhealthy, &Value::Null)), RunClass::Neutral, "{reason}");
            assert_eq!(class_of((&healthy, &stuck)), RunClass::Failure, "{reason}");
        }
    }

    #[test]
    fn runs_of_the_failure_streak_are_retained() {
        let runs = [
            run(9, "Skipped", "StoppedAfterFailures"),
            run(8, "Failed", "RecoveryDeadlineExceeded"),
            run(7, "Failed", "RecoveryDeadlineExceeded"),
            run(6, "Passed", "Recovered"),
            run(5, "Failed", "RecoveryDeadlineExceeded"),
        ];
        let runs: Vec<&StoredRun> = runs.iter().collect();
        let retained = |generation, threshold| {
            let counted = streak_runs(&runs, Some(generation), threshold);
            counted.iter().map(|it| it.uid()).collect::<Vec<_>>()
        };
        assert_eq!(retained(1, 3), ["8", "7", "6"]);
        assert_eq!(retained(1, 1), ["8", "7"]);
        assert!(retained(1, 0).is_empty() && retained(2, 3).is_empty());
    }

    #[test]
    fn applied_run_is_never_pruned() {
        let marks = [
            json!({}),
            json!({"annotations": {LAST_APPLIED: "{}"}}),
            json!({"managedFields": [{"operation": "Update"}, {"operation": "Apply"}]}),
        ];
        let runs = marks.map(|marks| {
            let mut value = run(1, "Passed", "Recovered").object.value().clone();
            value["spec"]["tick"] = Value::Null;
            for (field, mark) in marks.as_object().unwrap() {
                value["metadata"][field] = mark.clone();
            }
            StoredRun::read(Object::new(value).unwrap()).unwrap()
        });
        let runs: Vec<&StoredRun> = runs.iter().collect();
        let limits = HistorySpec { passed: Some(0), failed: None };
        let pruned = prunable_runs(&runs, &limits, None);
        assert_eq!((pruned.len(), is_applied(pruned[0])), (1, false));
    }

    #[test]
    fn pruning_respects_limit_and_unhandled_ticks() {
        let runs: Vec<StoredRun> = (0..5).map(|it| run(it, "Passed", "Recovered")).collect();
        let runs: Vec<&StoredRun> = runs.iter().collect();
        let limits = HistorySpec { passed: Some(2), failed: None };
        assert!(prunable_runs(&runs, &limits, None).is_empty());
        let handled = "2026-10-01T10:04:00Z".parse().ok();
        let pruned: Vec<&str> =
            prunable_runs(&runs, &limits, handled).iter().map(|it| it.name()).collect();
        assert_eq!(pruned, ["drill-1", "drill-0"]);
    }

    #[test]
    fn failed_run_is_retained_for_alerts_until_another_has_a_result() {
        let failed = run(1, "Failed", "RecoveryDeadlineExceeded");
        let skipped = run(2, "Skipped", "TooLate");
        let passed = run(3, "Passed", "Recovered");
        assert_eq!(alerting_run(&[&skipped, &failed]).map(StoredRun::name), Some("drill-1"));
        assert!(alerting_run(&[&passed, &skipped, &failed]).is_none());
    }
}
