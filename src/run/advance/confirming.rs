//! Decides whether the fault of a chaos object has taken effect, and records the evidence.

use std::time::Duration;

use super::active::{EXCESS_KILLS, RESTARTED_MESSAGE};
use super::injecting::{POLL_INTERVAL, timed_out};
use super::members::{hit_targets, is_target, promoted_target};
use super::transition::Transition;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::status::{InjectionStatus, MemberStatus, RunPhase, WatchStatus};
use crate::run::evidence::Confirmation;
use crate::run::observed::{ChaosObjectState, ToolState};
use crate::run::plan::InjectionEvidence;

pub(super) const UNCONFIRMED: &str = "InjectionUnconfirmed";
pub(super) const INJECTION_FAILED: &str = "InjectionFailed";

/// Time that a network plugin or a kubelet is given before a fault counts as not in effect.
const SETTLE_TIME: Duration = Duration::from_secs(10);

/// Ends a fault whose tool has judged its own experiment as failed. Returns whether it did.
pub(super) fn revert_if_tool_failed(transition: &mut Transition<'_>) -> bool {
    let status = &transition.run.status;
    let is_live = [RunPhase::Injecting, RunPhase::Active].contains(&status.phase);
    let object = transition.observed.object.value().and_then(Option::as_ref);
    let object = object.filter(|it| is_live && !transition.is_foreign(it));
    let Some(failure) = object.and_then(|it| it.failure.as_ref()) else {
        return false;
    };
    if status.injection.as_ref().is_some_and(|it| it.verified) {
        transition.revert(INJECTION_FAILED, failure);
    } else {
        revert_unconfirmed(transition, failure);
    }
    true
}

pub(super) fn confirm(transition: &mut Transition<'_>, object: &ChaosObjectState) {
    if object.again {
        return transition.revert(EXCESS_KILLS, RESTARTED_MESSAGE);
    }
    // The fault may already be in effect without showing.
    if let Some(message) = transition.subject().and_then(|it| promoted_target(transition, it)) {
        return transition.revert("TargetDrift", &message);
    }
    let hit = hit_targets(transition);
    match (&object.state, transition.plan.evidence) {
        (ToolState::Failed(detail), _) => {
            let cause = match &object.confirmation {
                Some(Confirmation::Pending(it) | Confirmation::Refuted(it)) => format!("; {it}"),
                Some(Confirmation::Confirmed(_) | Confirmation::Unobservable(_)) | None => {
                    String::new()
                }
            };
            transition.revert(INJECTION_FAILED, &format!("{detail}{cause}"));
        }
        (ToolState::Void, InjectionEvidence::ToolAlone) => {
            let message = "the chaos object finished without injecting the fault";
            revert_unconfirmed(transition, message);
        }
        (_, InjectionEvidence::ToolAlone) => confirm_by_effect(transition, object),
        // Where pods show the effect, they take precedence over the tool's report.
        (state, InjectionEvidence::Pods) if *state != ToolState::Beginning && !hit.is_empty() => {
            enter_active(transition, true, format!("observed on {}", hit.join(", ")));
        }
        (_, InjectionEvidence::Pods) => match &object.confirmation {
            Some(Confirmation::Pending(cause)) => await_effect(transition, Some(cause)),
            Some(_) | None => await_effect(transition, None),
        },
    }
}

/// Confirms a fault that does not change its target pods.
fn confirm_by_effect(transition: &mut Transition<'_>, object: &ChaosObjectState) {
    let requested = transition.run.status.asked_at.map(|it| it.0);
    let settle_time = SETTLE_TIME.min(transition.plan.active_duration());
    let is_reported = object.state != ToolState::Beginning;
    match &object.confirmation {
        Some(Confirmation::Refuted(cause)) if transition.since(requested) >= settle_time => {
            revert_unconfirmed(transition, cause);
        }
        Some(Confirmation::Pending(cause) | Confirmation::Refuted(cause)) => {
            await_effect(transition, Some(cause));
        }
        // A target that is down refuses connections with or without a partition.
        Some(Confirmation::Confirmed(_)) if has_target_restarted(transition) => {
            let reason = "a target restarted while the fault was being injected";
            enter_active(transition, false, reason.to_owned());
        }
        Some(Confirmation::Confirmed(evidence)) => enter_active(transition, true, evidence.clone()),
        Some(Confirmation::Unobservable(reason)) => enter_active(transition, false, reason.clone()),
        None if is_reported => {
            let reason = "only the chaos tool reports the fault";
            enter_active(transition, false, reason.to_owned());
        }
        None => await_effect(transition, None),
    }
}

fn has_target_restarted(transition: &Transition<'_>) -> bool {
    let Some(subject) = transition.subject() else {
        return false;
    };
    let has_restarted = |before: &MemberStatus| {
        let now = subject.member(&before.namespace, &before.name);
        now.is_none_or(|now| now.uid != before.uid || now.restarts > before.restarts)
    };
    let mut before = transition.run.status.before.iter();
    before.any(|it| is_target(transition, it) && has_restarted(it))
}

pub(super) fn await_effect(transition: &mut Transition<'_>, cause: Option<&str>) {
    if !timed_out(transition) {
        return transition.wait(POLL_INTERVAL);
    }
    let cause = cause.map_or_else(String::new, |it| format!(": {it}"));
    let message = format!("timed out waiting for the fault to take effect{cause}");
    revert_unconfirmed(transition, &message);
}

pub(super) fn revert_unconfirmed(transition: &mut Transition<'_>, message: &str) {
    transition.next.injection =
        Some(InjectionStatus { verified: false, evidence: message.to_owned() });
    transition.revert(UNCONFIRMED, message);
}

pub(super) fn enter_active(transition: &mut Transition<'_>, verified: bool, evidence: String) {
    let now = transition.now;
    let ends = now.saturating_add(transition.plan.active_duration());
    transition.next.injected_at = Some(Rfc3339Time(now));
    transition.next.fault_ends_at = ends.ok().map(Rfc3339Time);
    transition.next.watch = Some(WatchStatus {
        last_sample: Some(Rfc3339Time(now)),
        hit: hit_targets(transition),
        ..WatchStatus::default()
    });
    let remark = if verified { "" } else { "not verified: " };
    transition.enter(RunPhase::Active, &format!("injected; {remark}{evidence}"));
    transition.next.injection = Some(InjectionStatus { verified, evidence });
}
