//! The end of a fault that a Job injects. The run says that the fault is reverted only of what it has seen.

use super::transition::Transition;
use crate::api::experiment::status::CheckOutcome;
use crate::run::effect::RunEffect;
use crate::run::job_undo::{self, FaultJob};
use crate::run::observed::{Observation, ToolState};

/// Reason of a run whose Job may have left its change behind.
pub(super) const FAULT_MAY_REMAIN: &str = "FaultMayRemain";

/// Decides what is left of the fault, once the Job's pods are gone. Returns the entry for the timeline, or `None`
/// while the undo runs.
pub(super) fn conclude(transition: &mut Transition<'_>, job: FaultJob<'_>) -> Option<&'static str> {
    if job.leaves_nothing() {
        return Some("the fault has ended with the pods of the Job");
    }
    let Some(undo) = job.undo(&transition.run.uid) else {
        return Some(without_undo(transition, job));
    };
    let observed = transition.observed;
    let cause = match observed.checks.iter().find(|check| check.name == job_undo::CHECK) {
        Some(check) if check.result == CheckOutcome::Good => {
            return Some("fault reverted: its undo has succeeded");
        }
        Some(check) if check.result == CheckOutcome::Bad => {
            format!("its undo failed (see `{}`)", check.seen)
        }
        Some(_) => return None,
        None => {
            let is_overdue =
                transition.run.status.revert.iter().any(|revert| revert.stuck_since.is_some());
            let Some(error) = observed.last_failure.as_ref().filter(|_| is_overdue) else {
                transition.request(RunEffect::Create(Box::new(undo)));
                return None;
            };
            format!("its undo could not be started ({error})")
        }
    };
    Some(report(transition, job, &cause))
}

fn without_undo(transition: &mut Transition<'_>, job: FaultJob<'_>) -> &'static str {
    let status = &transition.run.status;
    let reason = status.revert.as_ref().map_or("", |revert| revert.reason.as_str());
    let has_failed = matches!(&transition.observed.object, Observation::Seen(Some(job)) if matches!(job.state, ToolState::Failed(_)));
    let was_cut_short =
        has_failed || ["InjectionFailed", "ObjectGone", "ObjectReplaced"].contains(&reason);
    // A Job that names a repair changes something, perhaps before its fault shows.
    if was_cut_short && (status.injected_at.is_some() || job.repair().is_some()) {
        return report(transition, job, "the Job has no undo");
    }
    "the Job has ended; it has no undo, so firebreak has not checked what it left"
}

/// Says how to repair a fault whose Job does not end, as on a node whose kubelet it has stopped. Only a person can go on.
pub(super) fn report_stuck(transition: &mut Transition<'_>, job: FaultJob<'_>) {
    if !job.leaves_nothing() && job.undo(&transition.run.uid).is_none() {
        let entry = report(transition, job, "the pod of the Job does not end");
        transition.record(entry);
    }
}

/// Makes the run end with an error, and stops further chaos on the database until a person has looked at it.
fn report(transition: &mut Transition<'_>, job: FaultJob<'_>, cause: &str) -> &'static str {
    let ending = transition.run.status.message.as_deref().unwrap_or("the Job has ended");
    let repair = job.repair().unwrap_or_else(|| "undo what the Job's script changes".to_owned());
    let message = format!("THE FAULT MAY REMAIN: {ending}, and {cause}. To repair it: {repair}");
    if let Some(revert) = transition.next.revert.as_mut() {
        FAULT_MAY_REMAIN.clone_into(&mut revert.reason);
    }
    transition.emit_event(FAULT_MAY_REMAIN, &message);
    transition.halt_if_data_at_risk(Some(FAULT_MAY_REMAIN));
    transition.next.message = Some(message);
    "the fault may remain"
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;
    use serde_json::{Value, json};

    use super::super::fixture::{created_object, object_state, observed, run};
    use super::super::{Step, advance};
    use super::*;
    use crate::api::common::values::Rfc3339Time;
    use crate::api::experiment::status::{ChaosObject, RevertStatus, RunPhase};
    use crate::run::observed::Check;

    const NOW: Timestamp = Timestamp::UNIX_EPOCH;

    /// Advances a run whose Job has these annotations, and was killed after its fault was seen.
    fn after_kill(annotations: Value, undo: Option<CheckOutcome>) -> Step {
        reverting(annotations, undo, ToolState::Failed("the Job failed".to_owned()), NOW)
    }

    fn reverting(
        mut annotations: Value,
        undo: Option<CheckOutcome>,
        state: ToolState,
        now: Timestamp,
    ) -> Step {
        annotations["firebreak.dev/target"] = json!("db/pg-1");
        let container = json!({"args": ["break"], "readinessProbe": {}});
        let labels = json!({"firebreak.dev/run": "drill-1", "firebreak.dev/run-uid": "run"});
        let object = json!({"metadata": {"annotations": annotations, "labels": labels},
            "spec": {"template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}}}});
        let mut run = run(true, NOW);
        let status = &mut run.status;
        status.phase = RunPhase::Reverting;
        status.injected_at = Some(Rfc3339Time(NOW));
        status.message = Some("the Job failed".to_owned());
        status.chaos_object =
            Some(ChaosObject { kind: "Job".to_owned(), object, ..created_object() });
        status.revert = Some(RevertStatus {
            reason: "InjectionFailed".to_owned(),
            requested_at: Rfc3339Time(NOW),
            deleted_at: None,
            stuck_since: None,
            reverted_at: None,
        });
        let mut observed = observed(Observation::Seen(true));
        observed.object = Observation::Seen(Some(object_state("it", state)));
        let check =
            |result| Check { name: job_undo::CHECK.to_owned(), result, seen: "logs".to_owned() };
        observed.checks.extend(undo.map(check));
        advance(&run, &observed, now)
    }

    fn may_remain(step: &Step) -> bool {
        let is_halted = step.effects.iter().any(|effect| matches!(effect, RunEffect::Halt { .. }));
        assert_eq!(is_halted, step.status.revert.as_ref().unwrap().reason == FAULT_MAY_REMAIN);
        is_halted
    }

    #[test]
    fn killed_job_without_an_undo_may_leave_its_fault() {
        let step = after_kill(json!({"firebreak.dev/repair": "wake it"}), None);
        assert!(may_remain(&step));
        assert!(step.status.message.unwrap().ends_with("To repair it: wake it"));
        assert!(step.status.timeline.iter().all(|entry| !entry.what.contains("reverted")));
        assert!(may_remain(&after_kill(json!({}), None)));
        assert!(!may_remain(&after_kill(json!({"firebreak.dev/undo": "none"}), None)));
    }

    #[test]
    fn job_whose_pod_does_not_end_gets_its_repair_printed() {
        let after = |seconds| {
            let now = Timestamp::from_second(seconds).unwrap();
            reverting(json!({"firebreak.dev/repair": "wake it"}), None, ToolState::InEffect, now)
        };
        assert!(!may_remain(&after(60)));
        let stuck = after(130);
        assert!(may_remain(&stuck));
        assert_eq!(stuck.status.phase, RunPhase::Reverting);
        assert!(stuck.status.message.unwrap().ends_with("does not end. To repair it: wake it"));
    }

    #[test]
    fn fault_is_reverted_only_once_its_undo_has_succeeded() {
        let with = |undo| after_kill(json!({"firebreak.dev/undo": "restore"}), undo);
        let started = with(None);
        assert_eq!(started.status.phase, RunPhase::Reverting);
        let created = started.effects.iter().find_map(|effect| {
            if let RunEffect::Create(job) = effect { Some(&job.object) } else { None }
        });
        let pod = &created.unwrap()["spec"]["template"];
        assert_eq!(
            pod["spec"]["containers"],
            json!([{"command": ["/bin/sh", "-ec"], "args": ["restore"]}])
        );
        assert_eq!(pod["metadata"]["labels"], json!({"firebreak.dev/run": "drill-1"}));
        assert_eq!(with(Some(CheckOutcome::Waiting)).status.phase, RunPhase::Reverting);
        let succeeded = with(Some(CheckOutcome::Good));
        assert!(!may_remain(&succeeded));
        assert!(succeeded.status.timeline.last().unwrap().what.starts_with("fault reverted"));
        assert!(may_remain(&with(Some(CheckOutcome::Bad))));
    }
}
