//! The `Injecting` phase. The fault is injected at most once: only before its deadline, only under
//! a name derived from the run, and never again once it was observed.

use std::time::Duration;

use super::active::is_any_change_reverted;
use super::confirming::{await_effect, confirm, enter_active};
use super::engine;
use super::members::{drift, hit_targets, promoted_target, targets};
use super::reserving::{health_problem, with_last_failure};
use super::transition::Transition;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::status::{ChaosObject, RunOutcome};
use crate::run::effect::RunEffect;
use crate::run::observed::{Member, Observation};
use crate::run::plan::InjectionEvidence;

/// Reason used when another object has replaced the one that the run created.
const OBJECT_REPLACED: &str = "ObjectReplaced";
const REPLACED_MESSAGE: &str = "the chaos object was replaced externally";

pub(super) const POLL_INTERVAL: Duration = Duration::from_secs(1);

pub(super) fn step(transition: &mut Transition<'_>) {
    record_first_failure(transition);
    match &transition.run.status.chaos_object {
        None => inject_directly(transition),
        Some(object) => inject_with_object(transition, object),
    }
}

/// Records why the fault could not be injected, without waiting for the retries to time out.
fn record_first_failure(transition: &mut Transition<'_>) {
    const PREFIX: &str = "failed to inject the fault, and retrying: ";
    let status = &transition.run.status;
    if let (Some(error), Some(_)) = (&transition.observed.last_failure, status.asked_at)
        && !status.timeline.iter().any(|entry| entry.what.starts_with(PREFIX))
    {
        transition.record(&format!("{PREFIX}{error}"));
    }
}

/// Injects a native fault that has no chaos object. Retries are safe because pods are addressed by
/// UID and replica counts are absolute.
fn inject_directly(transition: &mut Transition<'_>) {
    let requested = transition.run.status.asked_at;
    let hit = hit_targets(transition);
    let has_effect = match transition.plan.evidence {
        // Wait for every target: a PodDisruptionBudget may allow one eviction but not yet the next.
        InjectionEvidence::Pods => hit.len() == targets(transition).count(),
        InjectionEvidence::ToolAlone => !transition.run.status.undo.is_empty(),
    };
    // A pod may also have died on its own.
    let mut reverted = transition.observed.put_back.iter();
    let is_changed = reverted.all(|it| *it == Observation::Seen(false));
    if requested.is_some() && has_effect && is_changed {
        let nodes = transition.run.status.undo.iter().map(|it| it.name.as_str());
        let observed: Vec<&str> = match transition.plan.evidence {
            InjectionEvidence::Pods => hit.iter().map(String::as_str).collect(),
            InjectionEvidence::ToolAlone => nodes.collect(),
        };
        enter_active(transition, true, format!("observed on {}", observed.join(", ")));
    } else if timed_out(transition) {
        let message = with_last_failure(transition, "timed out before the fault took full effect");
        transition.revert("InjectionUnconfirmed", &message);
    } else if requested.is_none() && !hit.is_empty() {
        let changed = format!("{} changed before injection", hit.join(", "));
        transition.skip("TargetDrift", &changed);
    } else if requested.is_some() && !hit.is_empty() && is_any_change_reverted(transition) {
        // An operator or autoscaler restores the original state. Applying the change again would
        // hit again.
        transition.revert("InjectionUnconfirmed", "the injected change was reverted externally");
    } else if requested.is_some() && !hit.is_empty() && !is_changed {
        // It is unknown whether the change was reverted.
        transition.wait(POLL_INTERVAL);
    } else if requested.is_some() || may_inject(transition) {
        apply_remaining(transition);
    }
}

/// Applies the outstanding part of the fault, provided that enough members stay ready.
fn apply_remaining(transition: &mut Transition<'_>) {
    let Some(subject) = transition.subject() else {
        return transition.wait(POLL_INTERVAL);
    };
    let is_target = |it: &Member| targets(transition).any(|pod| pod.name == it.name);
    let too_few = subject.too_few_without(is_target);
    if let Some(message) = promoted_target(transition, subject) {
        transition.revert("TargetDrift", &message);
    } else if let Some(message) = too_few {
        transition.revert("InsufficientHealthyReplicas", &message);
    } else {
        transition.next.asked_at =
            transition.run.status.asked_at.or(Some(Rfc3339Time(transition.now)));
        transition.request(RunEffect::Apply);
        transition.wait(POLL_INTERVAL);
    }
}

/// Whether the fault may be injected now: nothing has changed since the reservation, and the
/// deadline has not passed.
///
/// Otherwise waits until the deadline, or ends the run. The run counts as never injected unless
/// injection was already requested.
fn may_inject(transition: &mut Transition<'_>) -> bool {
    let requested = transition.run.status.asked_at.is_some();
    let deadline = transition.run.status.inject_by.map(|deadline| deadline.0);
    let unhealthy = health_problem(transition);
    if deadline.is_none_or(|deadline| transition.now >= deadline) {
        let message = "timed out before the fault could be injected; create a new run";
        let message = with_last_failure(transition, message);
        match unhealthy.filter(|_| !requested) {
            Some(detail) => transition.skip("NotHealthy", &detail),
            // The last request may still be in flight. Once this status is stored, the fence
            // rejects it.
            None => transition.close(RunOutcome::Error, "NotInjected", &message),
        }
        return false;
    }
    let drift = transition.subject().and_then(|subject| drift(transition, subject));
    match (drift, requested) {
        (Some(drift), false) => transition.skip("TargetDrift", &drift),
        // The requested fault may have caused the drift.
        (Some(drift), true) => transition.revert("TargetDrift", &drift),
        (None, _) if transition.subject().is_some() && unhealthy.is_none() => return true,
        (None, _) => transition.wait(POLL_INTERVAL),
    }
    false
}

fn inject_with_object(transition: &mut Transition<'_>, object: &ChaosObject) {
    match (&transition.observed.object, &object.uid) {
        (Observation::Blind(error), _) => await_effect(transition, Some(error)),
        (Observation::Seen(None), None) => create(transition, object),
        (Observation::Seen(None), Some(_)) => {
            transition.revert("ObjectGone", "the chaos object was deleted externally");
        }
        (Observation::Seen(Some(it)), None)
            if !it.own && transition.run.status.asked_at.is_none() =>
        {
            let message = "an object with the same name exists and does not belong to this run";
            transition.close(RunOutcome::Error, "NameTaken", message);
        }
        // The run's own object may have existed briefly and had an effect.
        (Observation::Seen(Some(it)), None) if !it.own => {
            transition.revert(OBJECT_REPLACED, REPLACED_MESSAGE);
        }
        (Observation::Seen(Some(it)), None) => {
            if let Some(object) = &mut transition.next.chaos_object {
                object.uid = Some(it.uid.clone());
            }
            transition.record("created the chaos object");
            transition.wait(Duration::ZERO);
        }
        (Observation::Seen(Some(it)), Some(uid)) if it.uid != *uid || !it.own => {
            transition.revert(OBJECT_REPLACED, REPLACED_MESSAGE);
        }
        (Observation::Seen(Some(it)), Some(_)) => confirm(transition, it),
    }
}

fn create(transition: &mut Transition<'_>, object: &ChaosObject) {
    if !may_inject(transition) {
        return;
    }
    transition.next.asked_at = transition.run.status.asked_at.or(Some(Rfc3339Time(transition.now)));
    transition.request(RunEffect::Create(Box::new(object.clone())));
    transition.wait(POLL_INTERVAL);
}

pub(super) fn timed_out(transition: &Transition<'_>) -> bool {
    let timeout = transition.plan.create_within.saturating_add(transition.plan.confirm_within);
    transition.elapsed() > timeout.saturating_add(engine::check_time(transition))
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{created_object, object_state, observed, run};
    use super::*;
    use crate::api::experiment::status::RunPhase;
    use crate::run::observed::ToolState;
    use crate::run::observed::{Observed, RunSubject};

    /// Returns an observation in which the database's operator is busy.
    fn busy() -> Observed {
        let mut observed = observed(Observation::Seen(true));
        if let Observation::Seen(subject) = &mut observed.subject {
            subject.busy = Some("an upgrade is in progress".to_owned());
        }
        observed
    }

    /// The tool reached the object only after its duration had elapsed.
    #[test]
    fn void_chaos_object_does_not_confirm_injection() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        // In the second row the pods are the evidence, and one of them was replaced.
        let rows = [
            (false, ToolState::Void, RunPhase::Reverting),
            (true, ToolState::Void, RunPhase::Active),
            (false, ToolState::Over, RunPhase::Active),
        ];
        for (by_pods, state, phase) in rows {
            let mut run = run(by_pods, now);
            run.status.undo.clear();
            run.status.chaos_object = Some(created_object());
            let mut observed = observed(Observation::Seen(true));
            if let (true, Observation::Seen(subject)) = (by_pods, &mut observed.subject) {
                subject.members[0].uid = "uid-2".to_owned();
            }
            observed.object = Observation::Seen(Some(object_state("it", state)));
            let step = crate::run::advance(&run, &observed, now);
            assert_eq!(step.status.phase, phase);
            let reason = step.status.revert.map(|it| it.reason);
            let unconfirmed = (phase == RunPhase::Reverting).then_some("InjectionUnconfirmed");
            assert_eq!(reason.as_deref(), unconfirmed);
            if let Observation::Seen(Some(it)) = &mut observed.object {
                it.uid = "another".to_owned();
            }
            let step = crate::run::advance(&run, &observed, now);
            assert_eq!(step.status.revert.unwrap().reason, OBJECT_REPLACED);
        }
    }

    /// One of the pods was replaced.
    #[test]
    fn unobserved_change_is_neither_aborted_nor_reapplied() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let rows = [
            (Observation::Seen(true), RunPhase::Reverting),
            (Observation::Blind("no answer".to_owned()), RunPhase::Injecting),
        ];
        for (reverted, phase) in rows {
            let mut observed = observed(reverted);
            if let Observation::Seen(subject) = &mut observed.subject {
                subject.members[0].uid = "uid-2".to_owned();
            }
            let step = crate::run::advance(&run(true, now), &observed, now);
            assert_eq!(step.status.phase, phase);
            assert!(!step.effects.contains(&RunEffect::Apply), "{phase:?}");
        }
    }

    #[test]
    fn cordon_is_confirmed_by_node_and_drain_by_pods() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let rows = [
            (false, Observation::Seen(false), RunPhase::Active),
            (false, Observation::Seen(true), RunPhase::Injecting),
            (false, Observation::Blind("no answer".to_owned()), RunPhase::Injecting),
            (true, Observation::Seen(false), RunPhase::Injecting),
        ];
        for (evict, reverted, phase) in rows {
            let name = format!("{evict} {reverted:?}");
            let step = crate::run::advance(&run(evict, now), &observed(reverted), now);
            assert_eq!(step.status.phase, phase, "{name}");
        }
    }

    #[test]
    fn request_without_visible_effect_is_retried() {
        let now = Timestamp::UNIX_EPOCH;
        let step = crate::run::advance(&run(false, now), &observed(Observation::Seen(true)), now);
        assert_eq!(step.effects, [RunEffect::Apply]);
    }

    #[test]
    fn injection_requires_observed_healthy_subject() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.inject_by = Some(Rfc3339Time(now + Duration::from_secs(1)));
        let good = observed(Observation::Seen(true));
        let mut unobserved = good.clone();
        unobserved.subject = Observation::Blind("no answer".to_owned());
        let allowed = [good, busy(), unobserved].map(|observed| {
            let mut transition = Transition::new(&run, &observed, now);
            may_inject(&mut transition)
        });
        assert_eq!(allowed, [true, false, false]);
    }

    #[test]
    fn unhealthy_subject_skips_run_only_before_first_request() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        let observed = busy();
        let reasons = [None, Some(Rfc3339Time(now))].map(|requested| {
            run.status.asked_at = requested;
            let mut transition = Transition::new(&run, &observed, now);
            assert!(!may_inject(&mut transition));
            transition.next.reason
        });
        let expected = ["NotHealthy", "NotInjected"].map(|it| Some(it.to_owned()));
        assert_eq!(reasons, expected);
    }

    #[test]
    fn partial_injection_continues_only_while_safe() {
        let now = Timestamp::UNIX_EPOCH;
        let mut observed = observed(Observation::Seen(true));
        let mut promoted = observed.subject.value().unwrap().clone();
        let mut needed = promoted.clone();
        promoted.has_primary = true;
        promoted.members[0].primary = true;
        needed.minimum = 1;
        for (subject, expected) in [
            (Observation::Blind("no answer".to_owned()), None),
            (Observation::Seen(promoted), Some("TargetDrift")),
            (Observation::Seen(needed), Some("InsufficientHealthyReplicas")),
        ] {
            observed.subject = subject;
            let step = crate::run::advance(&run(true, now), &observed, now);
            assert!(!step.effects.contains(&RunEffect::Apply), "{expected:?}");
            let reason = step.status.revert.map(|it| it.reason);
            assert_eq!(reason.as_deref(), expected);
        }
    }

    #[test]
    fn requested_fault_is_reverted_if_target_is_gone() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.inject_by = Some(Rfc3339Time(now + Duration::from_secs(1)));
        let mut observed = observed(Observation::Seen(true));
        observed.subject = Observation::Seen(RunSubject::default());
        let mut transition = Transition::new(&run, &observed, now);
        assert!(!may_inject(&mut transition));
        assert_eq!(transition.next.phase, RunPhase::Reverting);
        assert_eq!(transition.next.message.as_deref(), Some("pg-1 no longer exists"));
    }
}
