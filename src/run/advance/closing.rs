//! The `Closing` and `Closed` phases: release the reservations, delete the chaos object, and remove
//! the finalizer.

use std::time::Duration;

use super::reverting::CLEANUP_STUCK;
use super::transition::Transition;
use crate::api::experiment::status::RunOutcome;
use crate::api::experiment::status::{ChaosObject, RunPhase};
use crate::run::effect::RunEffect;
use crate::run::observed::{Observation, RunReservation};

/// Polling interval at the start of the phase, since most cleanup finishes quickly.
const FAST_POLL_INTERVAL: Duration = Duration::from_secs(1);
const POLL_INTERVAL: Duration = Duration::from_secs(5);
/// Time for which `FAST_POLL_INTERVAL` applies.
const FAST_POLL_PERIOD: Duration = Duration::from_secs(10);

pub(super) fn step(transition: &mut Transition<'_>) {
    transition.halt_if_data_at_risk(transition.run.status.reason.as_deref());
    report_failure(transition);
    let removed = delete_chaos_object(transition);
    let released = release(transition);
    if removed && released {
        transition.enter(RunPhase::Closed, "closed");
    } else {
        let just_started = transition.elapsed() < FAST_POLL_PERIOD;
        transition.wait(if just_started { FAST_POLL_INTERVAL } else { POLL_INTERVAL });
    }
}

/// Emits an Event for a run that failed or proved nothing. An abort has its Event already.
pub(super) fn report_failure(transition: &mut Transition<'_>) {
    let status = &transition.run.status;
    let failures = [RunOutcome::Failed, RunOutcome::Inconclusive, RunOutcome::Error];
    if let (Some(outcome), Some(reason)) = (status.outcome, &status.reason)
        && failures.contains(&outcome)
    {
        transition.emit_event(reason, status.message.as_deref().unwrap_or_default());
    }
}

/// Releases the reservations once the subject has its minimum of ready members again. Returns
/// whether none are left.
fn release(transition: &mut Transition<'_>) -> bool {
    match &transition.observed.promise {
        RunReservation::None | RunReservation::Refused(_) => true,
        RunReservation::Unknown(_) => false,
        RunReservation::Held => {
            let subject = transition.subject();
            let recovered = subject.is_some_and(|it| it.ready() >= it.minimum);
            if recovered || transition.run.status.injected_at.is_none() {
                transition.request(RunEffect::Release);
            }
            false
        }
    }
}

/// Deletes the chaos object and returns whether it is gone. It is kept until this phase so that its
/// name stays taken.
fn delete_chaos_object(transition: &mut Transition<'_>) -> bool {
    let Some(object) = transition.run.status.chaos_object.clone() else {
        return true;
    };
    match &transition.observed.object {
        Observation::Seen(None) => true,
        Observation::Seen(Some(it)) if transition.is_foreign(it) => true,
        Observation::Blind(_) => false,
        Observation::Seen(Some(it)) => {
            let uid = Some(it.uid.clone());
            let object = Box::new(ChaosObject { uid, ..object });
            // Chaos Mesh does not retry a failed removal of its finalizer. Without its daemon, it also holds
            // on to an object that it never injected.
            let is_held = it.deleting && transition.elapsed() > FAST_POLL_PERIOD;
            transition.request(if is_held && it.state.is_over() && object.kind != "ChaosEngine" {
                RunEffect::Force(object)
            } else {
                RunEffect::Delete(object)
            });
            if transition.elapsed() > transition.plan.stuck_after {
                let message = "the fault has ended, but its chaos object is stuck in deletion; the run stays open until it is gone";
                transition.emit_event(CLEANUP_STUCK, message);
            }
            false
        }
    }
}

pub(super) fn step_closed(transition: &mut Transition<'_>) {
    if transition.run.held {
        // The leader that stored `Closed` may have died before it halted experiments on the
        // database.
        transition.halt_if_data_at_risk(transition.run.status.reason.as_deref());
        transition.request(RunEffect::LetGo);
        transition.wait(POLL_INTERVAL);
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{created_object, object_state, observed, run};
    use super::*;
    use crate::api::common::values::Rfc3339Time;
    use crate::run::observed::ToolState;

    #[test]
    fn foreign_chaos_object_is_not_deleted() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.chaos_object = Some(created_object());
        let mut observed = observed(Observation::Seen(true));
        observed.object = Observation::Seen(Some(object_state("another", ToolState::InEffect)));
        let mut transition = Transition::new(&run, &observed, now);
        assert!(delete_chaos_object(&mut transition));
        assert!(transition.finish().effects.is_empty());
    }

    #[test]
    fn held_object_is_forced_only_if_its_fault_is_over() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.chaos_object = Some(created_object());
        run.status.since = Some(Rfc3339Time(now - FAST_POLL_PERIOD * 2));
        let forced = [ToolState::Over, ToolState::Stopped, ToolState::Void, ToolState::InEffect]
            .map(|state| {
                let mut object = object_state("it", state);
                object.deleting = true;
                let mut observed = observed(Observation::Seen(true));
                observed.object = Observation::Seen(Some(object));
                let mut transition = Transition::new(&run, &observed, now);
                assert!(!delete_chaos_object(&mut transition));
                matches!(transition.finish().effects[0], RunEffect::Force(_))
            });
        assert_eq!(forced, [true, true, true, false]);
    }

    #[test]
    fn stuck_deletion_emits_event() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.chaos_object = Some(created_object());
        let mut observed = observed(Observation::Seen(true));
        observed.object = Observation::Seen(Some(object_state("it", ToolState::Over)));
        let timeout = run.plan.stuck_after;
        let emitted = [timeout, timeout + Duration::from_secs(1)].map(|ago| {
            run.status.since = Some(Rfc3339Time(now - ago));
            let mut transition = Transition::new(&run, &observed, now);
            assert!(!delete_chaos_object(&mut transition));
            let effects = transition.finish().effects;
            assert_eq!(effects[0], RunEffect::Delete(Box::new(created_object())));
            effects.len() > 1
        });
        assert_eq!(emitted, [false, true]);
    }
}
