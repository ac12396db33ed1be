//! Repairs a status that the state machine cannot have produced, because it was edited externally.
//! Any fault that may be in effect is still reverted.

use std::time::Duration;

use super::reverting;
use super::transition::Transition;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::status::{ExperimentRunStatus, RunOutcome, RunPhase};

const REASON: &str = "StatusTampered";

/// Repairs an inconsistent status, and returns whether it had to.
pub(super) fn repair(transition: &mut Transition<'_>) -> bool {
    let Some(problem) = find_inconsistency(&transition.run.status) else {
        return false;
    };
    let phase = transition.run.status.phase;
    if phase < RunPhase::Injecting && !may_be_live(transition) {
        transition.close(RunOutcome::Error, REASON, problem);
    } else if phase >= RunPhase::Closing {
        transition.next.since = Some(Rfc3339Time(transition.now));
        transition.next.outcome = Some(RunOutcome::Error);
        transition.next.reason = Some(REASON.to_owned());
        transition.next.message = Some(problem.to_owned());
    } else if phase == RunPhase::Verifying {
        restart_verification(transition, problem);
    } else {
        transition.revert(REASON, problem);
    }
    transition.wait(Duration::ZERO);
    true
}

/// Restarts the wait for recovery.
///
/// The record that the fault was reverted may be as wrong as the rest, and phases only move
/// forward, so any remains of the fault are ended here. Until then `status.recovery` stays unset,
/// which brings the next step back to this function.
fn restart_verification(transition: &mut Transition<'_>, problem: &str) {
    let current = transition.run.status.revert.as_ref();
    if current.is_none_or(|it| it.reason != REASON) {
        transition.revert(REASON, problem);
    }
    let Some(revert) = transition.next.revert.clone() else {
        return;
    };
    if reverting::end_fault(transition, &revert) {
        reverting::enter_verifying(transition);
    } else {
        transition.next.phase = RunPhase::Verifying;
        transition.next.recovery = None;
    }
}

/// Whether anything was injected, regardless of the recorded phase.
fn may_be_live(transition: &Transition<'_>) -> bool {
    let status = &transition.run.status;
    let created = status.chaos_object.as_ref();
    let created = created.is_some_and(|it| it.uid.is_some());
    let observed = transition.observed.object.value().and_then(Option::as_ref);
    status.injected_at.is_some() || created || observed.is_some_and(|it| it.own)
}

/// Describes what the status lacks for its phase. Fields that a repair does not restore are not
/// required in later phases, or the run would be stuck.
fn find_inconsistency(status: &ExperimentRunStatus) -> Option<&'static str> {
    let needs = |from: RunPhase, present: bool| status.phase < from || present;
    let live = status.phase < RunPhase::Closing;
    let fault_phase = (RunPhase::Injecting..RunPhase::Reverting).contains(&status.phase);
    let early = status.phase < RunPhase::Reserving && status.pinned.is_some();
    let set_back = status.phase < RunPhase::Active && status.injected_at.is_some();
    let rows = [
        (!early && !set_back, "status has fields of a later phase than status.phase"),
        (needs(RunPhase::Preflight, status.since.is_some()), "status.since is missing"),
        (!fault_phase || status.pinned.is_some(), "status.pinned is missing"),
        (!fault_phase || status.inject_by.is_some(), "status.injectBy is missing"),
        (
            status.phase != RunPhase::Active
                || (status.injected_at.is_some() && status.fault_ends_at.is_some()),
            "status.injectedAt or status.faultEndsAt is missing",
        ),
        (!live || needs(RunPhase::Reverting, status.revert.is_some()), "status.revert is missing"),
        (
            status.phase != RunPhase::Verifying || status.recovery.is_some(),
            "status.recovery is missing",
        ),
        (needs(RunPhase::Closing, status.outcome.is_some()), "status.outcome is missing"),
    ];
    rows.iter().find(|(valid, _)| !valid).map(|(_, problem)| *problem)
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{observed, run};
    use super::*;
    use crate::run::observed::Observation;

    #[test]
    fn tampered_status_reverts_possibly_injected_fault() {
        let mut run = run(false, Timestamp::UNIX_EPOCH);
        run.status.inject_by = None;
        let observed = observed(Observation::Seen(false));
        let mut transition = Transition::new(&run, &observed, Timestamp::UNIX_EPOCH);
        assert!(repair(&mut transition));
        assert_eq!(transition.next.phase, RunPhase::Reverting);
    }

    #[test]
    fn rewound_phase_and_missing_fault_end_are_detected() {
        let now = Some(Rfc3339Time(Timestamp::UNIX_EPOCH));
        let valid = run(false, Timestamp::UNIX_EPOCH).status;
        assert_eq!(find_inconsistency(&valid), None);
        let pinned = ExperimentRunStatus { phase: RunPhase::Preflight, ..valid.clone() };
        let injected = ExperimentRunStatus { injected_at: now, ..valid };
        let endless = ExperimentRunStatus { phase: RunPhase::Active, ..injected.clone() };
        let rewound = "status has fields of a later phase than status.phase";
        let no_end = "status.injectedAt or status.faultEndsAt is missing";
        let problems = [pinned, injected, endless].map(|it| find_inconsistency(&it));
        assert_eq!(problems, [rewound, rewound, no_end].map(Some));
    }
}
