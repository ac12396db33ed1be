//! History of finished runs: counts consecutive failures and prunes old runs.

use std::cmp::Reverse;

use jiff::Timestamp;

use super::Scheduler;
use crate::k8s::stored_runs::{GENERATION, Stored};
use crate::object::LAST_APPLIED;
use crate::policy::spec::values::Moment;
use crate::run::sanctioned::Sanctioned;
use crate::run::spec::sanctioned::HistorySpec;
use crate::run::spec::status::{ExperimentRunStatus, OutcomeWord};

/// Default number of passed runs, and of failed runs, to retain.
const KEPT: u32 = 10;

/// Abort reasons that are not a failure as long as the fault ends: the abort was intended, or the
/// recovery deadline can no longer be read.
const EXEMPT: [&str; 5] = [
    "Blackout",
    "EmergencyStop",
    "ExperimentUnreadable",
    "PolicyChanged",
    "UserAbort",
];

/// Abort reasons that the database did not cause. Whether it recovered afterwards still counts.
const BESIDE: [&str; 6] = [
    "Blind",
    "InjectionFailed",
    "Maintenance",
    "ObjectGone",
    "ObjectReplaced",
    "UnrelatedFailure",
];

/// Effect of a finished run on the count of consecutive failures. A run that never injected is
/// neutral.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Says {
    Good,
    Bad,
    Nothing,
}

fn says(run: &Stored) -> Says {
    let status = &run.status;
    let reason = status.reason.as_deref().unwrap_or_default();
    let revert = status.revert.as_ref();
    let stuck = revert.is_some_and(|it| it.stuck_since.is_some());
    let is_bad = match status.outcome {
        Some(OutcomeWord::Passed) => return Says::Good,
        Some(OutcomeWord::Skipped) | None => false,
        Some(OutcomeWord::Aborted) if EXEMPT.contains(&reason) => stuck,
        Some(OutcomeWord::Aborted) if BESIDE.contains(&reason) => stuck || !has_recovered(status),
        Some(OutcomeWord::Inconclusive | OutcomeWord::Error) => stuck || !has_recovered(status),
        Some(OutcomeWord::Failed | OutcomeWord::Aborted) => true,
    };
    if is_bad { Says::Bad } else { Says::Nothing }
}

/// Whether the database was healthy by the deadline when last observed. True if it was never hit.
fn has_recovered(status: &ExperimentRunStatus) -> bool {
    status.recovery.as_ref().is_none_or(|it| {
        let good = it.first_good.map(|good| good.0);
        good.is_some_and(|good| good <= it.deadline.0)
    })
}

/// Returns the finished runs of the current generation that are not neutral, newest first.
fn telling<'r>(runs: &[&'r Stored], generation: Option<i64>) -> Vec<(&'r Stored, Says)> {
    let generation = generation.unwrap_or_default().to_string();
    let own = |run: &&'r Stored| {
        run.is_over() && run.object.annotation(GENERATION) == Some(generation.as_str())
    };
    let own = runs.iter().copied().filter(own);
    let ends = own.map(|run| (run, says(run)));
    ends.filter(|(_, says)| *says != Says::Nothing).collect()
}

/// Counts the consecutive failed runs since the experiment last changed. `runs` is ordered newest
/// first.
pub(super) fn failures(runs: &[&Stored], generation: Option<i64>) -> u32 {
    let telling = telling(runs, generation);
    let row = telling.iter().take_while(|(_, says)| *says == Says::Bad);
    u32::try_from(row.count()).unwrap_or(u32::MAX)
}

/// Returns the runs needed to determine whether `threshold` consecutive runs failed. Pruning them
/// would let a stopped experiment resume.
fn counted<'r>(runs: &[&'r Stored], generation: Option<i64>, enough: u32) -> Vec<&'r Stored> {
    let row = failures(runs, generation).min(enough);
    // Include the run that precedes the streak and so bounds it.
    let needed = if enough == 0 {
        0
    } else {
        row.saturating_add(1)
    };
    let telling = telling(runs, generation).into_iter();
    let needed = telling.take(usize::try_from(needed).unwrap_or(usize::MAX));
    needed.map(|(run, _)| run).collect()
}

/// Returns the outcome of the newest finished run.
pub(super) fn last_outcome(runs: &[&Stored]) -> Option<OutcomeWord> {
    runs.iter().find(|run| run.is_over())?.status.outcome
}

/// Whether a run was created by a client-side or server-side apply. Once deleted, the next apply
/// would recreate it and inject its fault again. Argo CD and Flux do so automatically.
fn is_applied(run: &Stored) -> bool {
    let fields = run.object.root().get("metadata").get("managedFields");
    let managers = fields.items().unwrap_or_default();
    let mut operations = managers.iter().map(|it| it.get("operation").text());
    run.object.annotation(LAST_APPLIED).is_some() || operations.any(|it| it == Ok(Some("Apply")))
}

/// Returns the runs beyond the history limits. A run's name is freed only after its tick has been
/// recorded as handled.
fn old<'r>(
    runs: &[&'r Stored],
    limits: &HistorySpec,
    handled: Option<Timestamp>,
) -> Vec<&'r Stored> {
    let dealt_with = |run: &&&Stored| match run.spec.tick {
        Some(tick) => handled.is_some_and(|handled| tick.0 < handled),
        None => !is_applied(run),
    };
    let over = runs.iter().filter(|run| run.is_over()).filter(dealt_with);
    let (fine, others): (Vec<&'r Stored>, Vec<&'r Stored>) = over.copied().partition(|run| {
        let outcome = run.status.outcome;
        matches!(outcome, Some(OutcomeWord::Passed | OutcomeWord::Skipped))
    });
    let beyond = |mut list: Vec<&'r Stored>, limit: Option<u32>| {
        list.sort_by_key(|run| Reverse(run.created()));
        let limit = usize::try_from(limit.unwrap_or(KEPT)).unwrap_or(usize::MAX);
        list.into_iter().skip(limit)
    };
    beyond(fine, limits.passed)
        .chain(beyond(others, limits.failed))
        .collect()
}

impl Scheduler {
    /// Deletes the runs beyond the history limits.
    pub(super) async fn forget_old(
        &self,
        runs: &[&Stored],
        sanctioned: &Sanctioned,
        handled: Option<Moment>,
    ) {
        let timetable = &sanctioned.timetable;
        let generation = Some(timetable.generation);
        let counted = counted(runs, generation, timetable.stop_after_failures);
        let old = old(runs, &sanctioned.spec.history, handled.map(|it| it.0)).into_iter();
        for run in old.filter(|run| counted.iter().all(|it| it.uid() != run.uid())) {
            let it = run.object.reference();
            if let Err(failure) = self.reach.delete(it, run.uid(), None).await {
                tracing::warn!(run = %it, %failure, "failed to delete old ExperimentRun");
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::object::Object;

    fn run(minute: u32, outcome: &str, reason: &str) -> Stored {
        let at = format!("2026-10-01T10:{minute:02}:00Z");
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": format!("drill-{minute}"), "namespace": "db", "uid": format!("{minute}"),
                "creationTimestamp": at, "annotations": {GENERATION: "1"}},
            "spec": {"experiment": "drill", "tick": at},
            "status": {"phase": "Closed", "outcome": outcome, "reason": reason}});
        Stored::read(Object::new(value).unwrap()).unwrap()
    }

    #[test]
    fn failures_are_counted_up_to_the_newest_success_of_this_spec() {
        let runs = [
            run(9, "Skipped", "TooLate"),
            run(9, "Error", "Invalid"),
            run(8, "Failed", "RecoveryDeadlineExceeded"),
            run(7, "Aborted", "EmergencyStop"),
            run(6, "Aborted", "SplitBrain"),
            run(5, "Passed", "Recovered"),
            run(4, "Failed", "RecoveryDeadlineExceeded"),
        ];
        let runs: Vec<&Stored> = runs.iter().collect();
        assert_eq!(failures(&runs, Some(1)), 2);
        assert_eq!(failures(&runs, Some(2)), 0);
        assert_eq!(last_outcome(&runs), Some(OutcomeWord::Skipped));
    }

    #[test]
    fn what_was_never_injected_is_no_failure_and_ends_no_row_of_them() {
        let failed = [
            run(9, "Error", "NotInjected"),
            run(8, "Failed", "RecoveryDeadlineExceeded"),
            run(7, "Error", "NameTaken"),
            run(6, "Failed", "RecoveryDeadlineExceeded"),
        ];
        let failed: Vec<&Stored> = failed.iter().collect();
        assert_eq!(failures(&failed, Some(1)), 2);
        assert_eq!(failures(&failed[..1], Some(1)), 0);
    }

    #[test]
    fn what_is_not_the_doing_of_a_database_counts_where_it_stays_ill_or_the_fault_does_not_end() {
        let says = |outcome: &str, reason: &str, (good, stuck): (Value, Value)| {
            let mut run = run(1, outcome, reason);
            let at = "2026-10-01T10:01:00Z";
            let told = json!({"phase": "Closed", "outcome": outcome, "reason": reason,
                "revert": {"reason": reason, "requestedAt": at, "stuckSince": stuck},
                "recovery": {"clockStart": at, "deadline": "2026-10-01T10:03:00Z", "firstGood": good}});
            run.status = serde_json::from_value(told).unwrap();
            says(&run)
        };
        let (well, ill) = (json!("2026-10-01T10:02:00Z"), Value::Null);
        let (late, stuck) = (json!("2026-10-01T10:04:00Z"), json!("2026-10-01T10:03:00Z"));
        let rows = [
            ("Aborted", "Blind"),
            ("Aborted", "Maintenance"),
            ("Inconclusive", "InjectionUnconfirmed"),
            ("Inconclusive", "ObservationGap"),
            ("Error", "StatusTampered"),
        ];
        for (outcome, reason) in rows {
            let said =
                |good: &Value, stuck: &Value| says(outcome, reason, (good.clone(), stuck.clone()));
            assert_eq!(said(&well, &Value::Null), Says::Nothing, "{reason}");
            assert_eq!(said(&ill, &Value::Null), Says::Bad, "{reason}");
            assert_eq!(said(&late, &Value::Null), Says::Bad, "{reason}");
            assert_eq!(said(&well, &stuck), Says::Bad, "{reason}");
        }
        let breach = says("Aborted", "NoWritableMember", (well.clone(), Value::Null));
        assert_eq!(breach, Says::Bad);
        for reason in EXEMPT {
            let said =
                |end: (&Value, &Value)| says("Aborted", reason, (end.0.clone(), end.1.clone()));
            assert_eq!(said((&ill, &Value::Null)), Says::Nothing, "{reason}");
            assert_eq!(said((&well, &stuck)), Says::Bad, "{reason}");
        }
    }

    #[test]
    fn what_failures_are_counted_by_is_kept() {
        let runs = [
            run(9, "Skipped", "StoppedAfterFailures"),
            run(8, "Failed", "RecoveryDeadlineExceeded"),
            run(7, "Failed", "RecoveryDeadlineExceeded"),
            run(6, "Passed", "Recovered"),
            run(5, "Failed", "RecoveryDeadlineExceeded"),
        ];
        let runs: Vec<&Stored> = runs.iter().collect();
        let kept = |generation, enough| {
            let counted = counted(&runs, Some(generation), enough);
            counted.iter().map(|it| it.uid()).collect::<Vec<_>>()
        };
        assert_eq!(kept(1, 3), ["8", "7", "6"]);
        assert_eq!(kept(1, 1), ["8", "7"]);
        assert!(kept(1, 0).is_empty() && kept(2, 3).is_empty());
    }

    #[test]
    fn a_run_that_would_be_made_again_is_kept() {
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
            Stored::read(Object::new(value).unwrap()).unwrap()
        });
        let runs: Vec<&Stored> = runs.iter().collect();
        let limits = HistorySpec {
            passed: Some(0),
            failed: None,
        };
        let gone = old(&runs, &limits, None);
        assert_eq!((gone.len(), is_applied(gone[0])), (1, false));
    }

    #[test]
    fn so_many_are_kept_and_none_goes_whose_tick_may_come_again() {
        let runs: Vec<Stored> = (0..5).map(|it| run(it, "Passed", "Recovered")).collect();
        let runs: Vec<&Stored> = runs.iter().collect();
        let limits = HistorySpec {
            passed: Some(2),
            failed: None,
        };
        assert!(old(&runs, &limits, None).is_empty());
        let handled = "2026-10-01T10:04:00Z".parse().ok();
        let gone: Vec<&str> = old(&runs, &limits, handled)
            .iter()
            .map(|it| it.name())
            .collect();
        assert_eq!(gone, ["drill-1", "drill-0"]);
    }
}
