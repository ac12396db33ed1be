//! The `Reverting` phase: ends the fault and reverts all changes. Every run that may have injected
//! anything passes through it, and leaves it only when nothing of the fault remains.

use std::time::Duration;

use super::members::{targets, targets_are_gone};
use super::transition::{DURATION_OVER, Transition};
use super::{engine, job_end};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::recovery::RecoveryStatus;
use crate::api::experiment::sanctioned::RecoveryStart;
use crate::api::experiment::status::{ChaosObject, RevertStatus, RunPhase};
use crate::run::effect::RunEffect;
use crate::run::job_undo::FaultJob;
use crate::run::narrative::NOTHING_TO_UNDO;
use crate::run::observed::{ChaosObjectState, Observation, ToolState};
use crate::run::plan::InjectionEvidence;

const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// Time that a chaos object is given to stop before it is deleted.
const STOP_TIMEOUT: Duration = Duration::from_secs(30);

/// Reason used when something that a run created cannot be removed.
pub(super) const CLEANUP_STUCK: &str = "CleanupStuck";

/// Message of the Event for a fault that does not end.
const STUCK_MESSAGE: &str = "failed to end the fault; the run keeps its reservations";

pub(super) fn step(transition: &mut Transition<'_>) {
    let Some(revert) = transition.run.status.revert.clone() else {
        return;
    };
    // Effects run in order, so ending the fault comes first and does not wait for Events.
    let ended = engine::is_left_to_finish(transition) || end_fault(transition, &revert);
    transition.halt_if_data_at_risk(Some(&revert.reason));
    reemit_events(transition, &revert);
    if !ended {
        return;
    }
    let Some(job) = started_job(transition) else {
        return enter_verifying(transition);
    };
    match job_end::conclude(transition, job) {
        Some(entry) => enter_verifying_with(transition, &format!("{entry}; waiting for recovery")),
        None => wait_for_end(transition),
    }
}

/// Returns the Job of the run's template, if that was created.
fn started_job<'a>(transition: &Transition<'a>) -> Option<FaultJob<'a>> {
    let object = transition.run.status.chaos_object.as_ref();
    let exists = matches!(&transition.observed.object, Observation::Seen(Some(found)) if found.own);
    FaultJob::of(object.filter(|object| object.uid.is_some() || exists))
}

/// Requests the outstanding cleanup, and returns whether nothing of the fault remains.
pub(super) fn end_fault(transition: &mut Transition<'_>, revert: &RevertStatus) -> bool {
    let stopped = stop(transition, revert);
    let undone = undo_changes(transition);
    let swept = sweep(transition);
    let ended = stopped && undone && swept;
    if !ended {
        wait_for_end(transition);
    }
    ended
}

/// Emits the Events again, because the leader that stored the revert reason may have died before it
/// emitted them.
pub(super) fn reemit_events(transition: &mut Transition<'_>, revert: &RevertStatus) {
    if revert.reason != DURATION_OVER {
        let message = transition.run.status.message.clone().unwrap_or_default();
        transition.emit_event(&revert.reason, &message);
    }
    if revert.stuck_since.is_some() {
        transition.emit_event(CLEANUP_STUCK, STUCK_MESSAGE);
    }
}

/// Stops the chaos object if necessary, and returns whether it is no longer in effect.
pub(super) fn stop(transition: &mut Transition<'_>, revert: &RevertStatus) -> bool {
    let Some(object) = transition.run.status.chaos_object.clone() else {
        return true;
    };
    match &transition.observed.object {
        Observation::Blind(_) => false,
        Observation::Seen(None) => true,
        // An object created by someone else is judged and watched like any other chaos object.
        Observation::Seen(Some(it)) if transition.is_foreign(it) => true,
        Observation::Seen(Some(it)) if it.state.is_over() => true,
        // A failed Job starts no more pods, and its undo should not wait for its deletion.
        Observation::Seen(Some(it))
            if matches!(it.state, ToolState::Failed(_))
                && FaultJob::of(Some(&object)).is_some() =>
        {
            true
        }
        Observation::Seen(Some(it)) => {
            stop_or_delete(transition, revert, object, it);
            false
        }
    }
}

fn stop_or_delete(
    transition: &mut Transition<'_>,
    revert: &RevertStatus,
    object: ChaosObject,
    it: &ChaosObjectState,
) {
    let object = Box::new(ChaosObject { uid: Some(it.uid.clone()), ..object });
    let elapsed = transition.since(Some(revert.requested_at.0));
    if elapsed < STOP_TIMEOUT && !it.deleting {
        return transition.request(RunEffect::Stop(object));
    }
    if let Some(next) = transition.next.revert.as_mut()
        && next.deleted_at.is_none()
    {
        next.deleted_at = Some(Rfc3339Time(transition.now));
    }
    // A tool that is down never removes its finalizer. A pod-level fault is gone once its victims
    // are.
    let gone = transition.plan.evidence == InjectionEvidence::Pods && targets_are_gone(transition);
    let forced = it.deleting && revert.stuck_since.is_some() && gone;
    transition.request(if forced { RunEffect::Force(object) } else { RunEffect::Delete(object) });
}

/// Requests the outstanding reverts of `status.undo`, and returns whether all are done.
fn undo_changes(transition: &mut Transition<'_>) -> bool {
    let mut all_done = true;
    for (index, undo) in transition.run.status.undo.iter().enumerate() {
        let observed = transition.observed.put_back.get(index);
        if undo.done || observed == Some(&Observation::Seen(true)) {
            if let Some(next) = transition.next.undo.get_mut(index) {
                next.done = true;
            }
        } else {
            all_done = false;
            transition.request(RunEffect::PutBack(undo.clone()));
        }
    }
    all_done
}

fn sweep(transition: &mut Transition<'_>) -> bool {
    match &transition.observed.leftovers {
        Observation::Seen(false) => true,
        Observation::Seen(true) => {
            transition.request(RunEffect::Sweep);
            false
        }
        Observation::Blind(_) => false,
    }
}

/// Waits for a fault that was asked to end, and reports it once if it takes too long.
pub(super) fn wait_for_end(transition: &mut Transition<'_>) {
    transition.wait(POLL_INTERVAL);
    let is_newly_stuck = transition.run.status.revert.as_ref().is_some_and(|revert| {
        let elapsed = transition.since(Some(revert.requested_at.0));
        elapsed >= transition.plan.stuck_after && revert.stuck_since.is_none()
    });
    if !is_newly_stuck {
        return;
    }
    if let Some(next) = transition.next.revert.as_mut() {
        next.stuck_since = Some(Rfc3339Time(transition.now));
    }
    transition.record(STUCK_MESSAGE);
    transition.emit_event(CLEANUP_STUCK, STUCK_MESSAGE);
    if let Some(job) = started_job(transition) {
        job_end::report_stuck(transition, job);
    }
}

/// Enters `Verifying` once nothing of the fault remains.
pub(super) fn enter_verifying(transition: &mut Transition<'_>) {
    let message = if transition.plan.lasts.is_none() && transition.run.unreadable.is_none() {
        NOTHING_TO_UNDO
    } else {
        "fault reverted; waiting for recovery"
    };
    enter_verifying_with(transition, message);
}

fn enter_verifying_with(transition: &mut Transition<'_>, message: &str) {
    if let Some(next) = transition.next.revert.as_mut() {
        next.reverted_at = Some(Rfc3339Time(transition.now));
    }
    let start = match (transition.plan.clock, transition.run.status.injected_at) {
        // An engine may kill its targets in turn. The last kill was seen just before.
        (RecoveryStart::Injection, Some(injected))
            if engine::is_kill(transition) && targets(transition).count() > 1 =>
        {
            let watched = transition.plan.active_duration();
            injected.0.max(transition.now.saturating_sub(watched).unwrap_or(injected.0))
        }
        (RecoveryStart::Injection, Some(injected)) => injected.0,
        (RecoveryStart::Injection, None) | (RecoveryStart::Revert, _) => transition.now,
    };
    let deadline = start.saturating_add(transition.plan.recovery);
    transition.next.recovery = Some(RecoveryStatus {
        clock_start: Rfc3339Time(start),
        deadline: Rfc3339Time(deadline.unwrap_or(transition.now)),
        last_bad: None,
        first_good: None,
        last_sample: None,
        blind_seconds: None,
        seconds: None,
        milliseconds: None,
        took: None,
        missing: Vec::new(),
    });
    transition.enter(RunPhase::Verifying, message);
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{created_object, object_state, observed, run};
    use super::*;

    const NOW: Timestamp = Timestamp::UNIX_EPOCH;

    /// Returns the revert status of a run that a user aborted `ago` seconds ago.
    fn aborted(ago: u64) -> RevertStatus {
        RevertStatus {
            reason: "UserAbort".to_owned(),
            requested_at: Rfc3339Time(NOW - Duration::from_secs(ago)),
            deleted_at: None,
            stuck_since: None,
            reverted_at: None,
        }
    }

    /// Returns the effects on the chaos object of a fault whose victims are gone.
    fn effects_after(ago: u64, deleting: bool, stuck: bool) -> Vec<RunEffect> {
        let run = run(true, NOW);
        let mut observed = observed(Observation::Seen(true));
        if let Observation::Seen(subject) = &mut observed.subject {
            subject.members[0].uid = "uid-2".to_owned();
        }
        let revert =
            RevertStatus { stuck_since: stuck.then_some(Rfc3339Time(NOW)), ..aborted(ago) };
        let it = ChaosObjectState { deleting, ..object_state("it", ToolState::InEffect) };
        let mut transition = Transition::new(&run, &observed, NOW);
        stop_or_delete(&mut transition, &revert, created_object(), &it);
        transition.finish().effects
    }

    #[test]
    fn chaos_object_is_stopped_then_deleted_then_forced() {
        let object = || Box::new(created_object());
        assert_eq!(effects_after(29, false, false), [RunEffect::Stop(object())]);
        assert_eq!(effects_after(30, false, false), [RunEffect::Delete(object())]);
        assert_eq!(effects_after(30, true, false), [RunEffect::Delete(object())]);
        assert_eq!(effects_after(30, false, true), [RunEffect::Delete(object())]);
        assert_eq!(effects_after(30, true, true), [RunEffect::Force(object())]);
    }

    #[test]
    fn foreign_chaos_object_is_not_stopped() {
        let mut run = run(false, NOW);
        run.status.chaos_object = Some(created_object());
        let mut observed = observed(Observation::Seen(true));
        observed.object = Observation::Seen(Some(object_state("another", ToolState::InEffect)));
        let mut transition = Transition::new(&run, &observed, NOW);
        assert!(stop(&mut transition, &aborted(0)));
        assert!(transition.finish().effects.is_empty());
    }

    #[test]
    fn sweep_is_done_only_when_no_leftovers_are_observed() {
        let run = run(false, NOW);
        let rows = [
            (Observation::Seen(false), true, vec![]),
            (Observation::Seen(true), false, vec![RunEffect::Sweep]),
            (Observation::Blind("request timed out".to_owned()), false, vec![]),
        ];
        for (leftovers, over, effects) in rows {
            let mut observed = observed(Observation::Seen(true));
            observed.leftovers = leftovers;
            let mut transition = Transition::new(&run, &observed, NOW);
            assert_eq!(sweep(&mut transition), over);
            assert_eq!(transition.finish().effects, effects);
        }
    }

    #[test]
    fn slow_revert_is_marked_stuck() {
        let mut run = run(false, NOW);
        let observed = observed(Observation::Seen(true));
        let stuck = [119, 120].map(|ago| {
            run.status.revert = Some(aborted(ago));
            let mut transition = Transition::new(&run, &observed, NOW);
            wait_for_end(&mut transition);
            transition.next.revert.and_then(|it| it.stuck_since)
        });
        assert_eq!(stuck, [None, Some(Rfc3339Time(NOW))]);
    }

    #[test]
    fn abort_and_stuck_events_are_emitted_on_every_step() {
        let mut run = run(false, NOW);
        run.status.message = Some("aborted by a user".to_owned());
        let observed = observed(Observation::Seen(true));
        let emitted = |revert: &RevertStatus| {
            let mut transition = Transition::new(&run, &observed, NOW);
            reemit_events(&mut transition, revert);
            transition.finish().effects
        };
        let event = |reason: &str, message: &str| RunEffect::Tell {
            reason: reason.to_owned(),
            message: message.to_owned(),
        };
        let mut revert = aborted(0);
        let abort_event = event("UserAbort", "aborted by a user");
        assert_eq!(emitted(&revert), std::slice::from_ref(&abort_event));
        revert.stuck_since = Some(Rfc3339Time(NOW));
        assert_eq!(emitted(&revert), [abort_event, event(CLEANUP_STUCK, STUCK_MESSAGE)]);
        revert.reason = DURATION_OVER.to_owned();
        assert_eq!(emitted(&revert), [event(CLEANUP_STUCK, STUCK_MESSAGE)]);
    }
}
