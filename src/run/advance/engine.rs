//! The timing of a run's ChaosEngine.
//!
//! An engine that kills its targets goes on long after the fault: it sleeps, checks every pod of the
//! workload, and runs its probes. The run measures the recovery meanwhile, and passes only once the
//! engine has given its verdict.

use std::time::Duration;

use super::active::{EXCESS_KILLS, OVERRUN, RESTARTED_MESSAGE};
use super::confirming::{INJECTION_FAILED, UNCONFIRMED};
use super::members::targets;
use super::reverting::reemit_events;
use super::transition::{DURATION_OVER, Transition};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::status::ChaosObject;
use crate::chaos::StatusCheck;
use crate::run::observed::{Observation, ToolState};

fn engine<'r>(transition: &Transition<'r>) -> Option<&'r ChaosObject> {
    let object = transition.run.status.chaos_object.as_ref();
    object.filter(|object| object.kind == "ChaosEngine")
}

/// Whether the fault is a single kill of each target by a ChaosEngine.
pub(super) fn is_kill(transition: &Transition<'_>) -> bool {
    engine(transition).is_some() && transition.plan.lasts.is_none()
}

/// Whether a kill has happened as planned, so that its engine is left to finish.
pub(super) fn is_left_to_finish(transition: &Transition<'_>) -> bool {
    let revert = transition.run.status.revert.as_ref();
    is_kill(transition) && revert.is_some_and(|revert| revert.reason == DURATION_OVER)
}

/// Returns the time that the engine spends on checking the pods of the target, before or after its
/// fault. It is zero for other tools.
pub(super) fn check_time(transition: &Transition<'_>) -> Duration {
    engine(transition).map_or(Duration::ZERO, |engine| {
        let members = u32::try_from(transition.run.status.before.len()).unwrap_or(u32::MAX);
        let checks_health = engine.object["spec"]["defaultHealthCheck"] == true;
        let once = StatusCheck::of_engine(&engine.object).time_for(members);
        once.saturating_mul(1 + u32::from(checks_health))
    })
}

/// Returns the time by which a fault may overrun. In serial order, an engine sleeps, waits and checks
/// after each kill.
pub(super) fn grace(transition: &Transition<'_>) -> Duration {
    let grace = transition.plan.grace.saturating_add(check_time(transition));
    match engine(transition) {
        Some(engine) if is_kill(transition) => {
            let kills = u32::try_from(targets(transition).count()).unwrap_or(u32::MAX);
            let waits = StatusCheck::of_engine(&engine.object).limit();
            grace.saturating_add(waits).saturating_mul(kills.max(1))
        }
        Some(_) | None => grace,
    }
}

/// Whether the verdict of an engine that is left to finish is still outstanding.
pub(super) fn awaits_verdict(transition: &Transition<'_>) -> bool {
    let object = transition.observed.object.value().and_then(Option::as_ref);
    is_left_to_finish(transition) && object.is_none_or(|object| !object.state.is_over())
}

/// Turns the run into one that was ended early if the engine that it left to finish cannot pass.
/// Returns whether it did.
pub(super) fn end_unless_it_can_pass(transition: &mut Transition<'_>) -> bool {
    if !is_left_to_finish(transition) {
        let status = &transition.run.status;
        // Only this function ends a fault after the phase has begun.
        if let Some(revert) = &status.revert
            && is_kill(transition)
            && Some(revert.requested_at) >= status.since
        {
            reemit_events(transition, revert);
        }
        return false;
    }
    let Some((reason, message)) = obstacle(transition) else {
        return false;
    };
    if let Some(revert) = &mut transition.next.revert {
        reason.clone_into(&mut revert.reason);
        revert.requested_at = Rfc3339Time(transition.now);
    }
    transition.record(&format!("{reason}: {message}"));
    transition.emit_event(reason, &message);
    transition.next.message = Some(message);
    transition.wait(Duration::ZERO);
    true
}

/// Returns the reason and message of whatever keeps the engine from passing.
fn obstacle(transition: &Transition<'_>) -> Option<(&'static str, String)> {
    let object = match &transition.observed.object {
        Observation::Seen(Some(object)) if !transition.is_foreign(object) => Some(object),
        Observation::Seen(_) => {
            let message = "the ChaosEngine was deleted before the run had its verdict";
            return Some(("ObjectGone", message.to_owned()));
        }
        Observation::Blind(_) => None,
    };
    if let Some(failure) = object.and_then(|object| object.failure.clone()) {
        return Some((INJECTION_FAILED, failure));
    }
    let state = object.map(|object| &object.state);
    if state == Some(&ToolState::Over) {
        return None;
    }
    let killed_at = transition.run.status.revert.as_ref().map(|revert| revert.requested_at.0);
    transition.abort_reason().or_else(|| {
        let (reason, message) = if object.is_some_and(|object| object.again) {
            (EXCESS_KILLS, RESTARTED_MESSAGE)
        } else if state.is_some_and(ToolState::is_over) {
            (UNCONFIRMED, "the ChaosEngine was stopped before its verdict")
        } else if transition.since(killed_at) > grace(transition) {
            (OVERRUN, "Litmus gave no verdict in time")
        } else {
            return None;
        };
        Some((reason, message.to_owned()))
    })
}
