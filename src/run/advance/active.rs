//! The `Active` phase: the fault is in effect. Any safety breach aborts it, and so does a prolonged
//! failure to observe.

use std::time::Duration;

use super::clients::{self, NO_PRIMARY_MESSAGE, NO_WRITABLE_MEMBER, PROBE_BREACH};
use super::engine;
use super::members::{changed_members, hit_targets, is_target, promoted_target, targets};
use super::preflight::{SPLIT_BRAIN, UNRELATED_FAILURE};
use super::replication::{NOT_REPLICATING, broken_bystanders};
use super::transition::{DURATION_OVER, Transition};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::status::{BreachStatus, CheckOutcome, WatchStatus};
use crate::run::observed::{Observation, RunSubject, ToolState};
use crate::run::plan::InjectionEvidence;

/// Reason used when a target was hit more than once.
pub(super) const EXCESS_KILLS: &str = "ExcessKills";
/// Reason used when a chaos tool takes too long.
pub(super) const OVERRUN: &str = "Overrun";
/// Message used when a target is about to be hit again.
pub(super) const RESTARTED_MESSAGE: &str = "the chaos tool started the fault a second time";

/// A violated safety condition, and how long it is tolerated.
struct Breach {
    reason: String,
    message: String,
    tolerance: Duration,
    samples: u32,
}

impl Breach {
    fn immediate(reason: &str, message: impl Into<String>) -> Self {
        Self::after(reason, message, Duration::ZERO)
    }

    fn after(reason: &str, message: impl Into<String>, tolerance: Duration) -> Self {
        Self { reason: reason.to_owned(), message: message.into(), tolerance, samples: 1 }
    }
}

pub(super) fn step(transition: &mut Transition<'_>) {
    if clients::weigh_effect(transition) {
        return;
    }
    let current = breaches(transition);
    let mut watch = transition.run.status.watch.clone().unwrap_or_default();
    let last = watch.last_sample.or(transition.run.status.injected_at);
    // A gap between observations cannot be made up for later. A leader failover takes less than
    // this limit. A last sample in the future means that the clock was set back, which would extend
    // the fault by the same amount.
    let long_gap =
        transition.distance(last.map(|it| it.0)) > transition.plan.blind.saturating_mul(2);
    if is_fully_observed(transition) {
        watch.last_sample = Some(Rfc3339Time(transition.now));
    }
    let names = hit_targets(transition);
    watch.hit.extend(names.into_iter().filter(|name| !transition.was_hit(name)));
    watch.breaches = count_samples(transition, &watch, &current);
    let ended = current.iter().zip(&watch.breaches).find(|(breach, counted)| {
        transition.since(Some(counted.since.0)) >= breach.tolerance
            && counted.samples >= breach.samples
    });
    let ended = ended.map(|(breach, _)| (breach.reason.clone(), breach.message.clone()));
    for (breach, counted) in current.iter().zip(&watch.breaches) {
        let remaining = breach.tolerance.saturating_sub(transition.since(Some(counted.since.0)));
        if !remaining.is_zero() {
            transition.wait(remaining);
        }
    }
    let unobserved = transition.since(watch.last_sample.map(|it| it.0)) > transition.plan.blind;
    transition.next.watch = Some(watch);
    let again = transition.track_replacements();
    let again =
        again.map(|name| (EXCESS_KILLS.to_owned(), format!("{name} was replaced a second time")));
    let ended = ended.or(again);
    let split = ended.as_ref().is_some_and(|it| it.0 == SPLIT_BRAIN);
    transition.record_worst(split);
    match ended {
        Some((reason, message)) => transition.revert(&reason, &message),
        None if unobserved || long_gap => {
            transition.revert("Blind", "the run could not be observed for too long");
        }
        None => await_end(transition),
    }
}

/// Whether both the subject and the chaos object, if any, were observed.
fn is_fully_observed(transition: &Transition<'_>) -> bool {
    let object = transition.run.status.chaos_object.is_none()
        || transition.observed.object.value().is_some();
    object && transition.subject().is_some()
}

/// Waits for the fault to end by itself, and reverts it if it does not.
fn await_end(transition: &mut Transition<'_>) {
    let ends = transition.run.status.fault_ends_at.map(|it| it.0);
    let past = ends.is_none_or(|ends| transition.now >= ends);
    let has_killed_all = engine::is_kill(transition)
        && targets(transition).all(|target| transition.was_hit(&target.name));
    let over = match &transition.observed.object {
        Observation::Seen(Some(it)) => it.state.is_over() || has_killed_all,
        // A fault without a chaos object lasts until firebreak ends it, and an instantaneous fault
        // no longer needs its object.
        Observation::Seen(None) => {
            past && (transition.run.status.chaos_object.is_none()
                || transition.plan.lasts.is_none())
        }
        Observation::Blind(_) => false,
    };
    // An instantaneous fault is over when its tool reports so, but its victims are watched a moment
    // longer.
    let finished = transition.plan.lasts.is_some() && over;
    let overrun = ends.is_none_or(|ends| transition.since(Some(ends)) > engine::grace(transition));
    let too_early = transition.plan.lasts.is_some_and(|lasts| {
        let requested_at = transition.run.status.asked_at.map(|it| it.0);
        transition.since(requested_at) < lasts
    });
    if over && too_early && !transition.plan.ends_itself {
        // The object that firebreak created for the full duration did less than intended.
        transition
            .revert("InjectionUnconfirmed", "the fault ended before its duration had elapsed");
    } else if finished || (past && over) {
        transition.revert(DURATION_OVER, "the fault has ended");
    } else if past && !transition.plan.ends_itself {
        transition.revert(DURATION_OVER, "the fault's duration has elapsed");
    } else if overrun {
        transition.revert(OVERRUN, "the chaos tool did not end the fault in time");
    } else {
        transition.wait(transition.plan.watch);
        if !past {
            transition.wait(transition.distance(ends));
        }
    }
}

/// Continues the sample count of breaches from the previous observation, and starts it for new
/// ones.
fn count_samples(
    transition: &Transition<'_>,
    watch: &WatchStatus,
    current: &[Breach],
) -> Vec<BreachStatus> {
    let count = |breach: &Breach| {
        let before = watch.breaches.iter().find(|it| it.reason == breach.reason);
        BreachStatus {
            reason: breach.reason.clone(),
            since: before.map_or(Rfc3339Time(transition.now), |it| it.since),
            samples: before.map_or(1, |it| it.samples.saturating_add(1)),
            seen: breach.message.clone(),
        }
    };
    current.iter().map(count).collect()
}

/// Returns all current safety breaches.
fn breaches(transition: &Transition<'_>) -> Vec<Breach> {
    let mut all = transition.subject().map_or_else(Vec::new, |it| member_breaches(transition, it));
    all.extend(probe_breaches(transition));
    all.extend(object_breach(transition));
    let object = transition.observed.object.value().and_then(Option::as_ref);
    let again = object.is_some_and(|it| it.again);
    all.extend(again.then(|| Breach::immediate(EXCESS_KILLS, RESTARTED_MESSAGE)));
    all
}

fn member_breaches(transition: &Transition<'_>, subject: &RunSubject) -> Vec<Breach> {
    let mut breaches = Vec::new();
    let healthy = subject.ready();
    if healthy < subject.minimum {
        let message =
            format!("ready members dropped to {healthy}, below the minimum of {}", subject.minimum);
        breaches.push(Breach::immediate("InsufficientHealthyReplicas", message));
    }
    breaches.extend(replication_breaches(transition, subject));
    if is_any_change_reverted(transition) {
        // The observation may be one sample out of date.
        breaches.push(Breach {
            samples: 2,
            ..Breach::after(
                "InjectionUnconfirmed",
                "the injected change was reverted externally",
                transition.plan.watch,
            )
        });
    }
    if let Some(failing) = &subject.failing {
        breaches.push(Breach::immediate(UNRELATED_FAILURE, failing));
    }
    let collateral = changed_members(transition, subject).into_iter();
    let collateral = collateral.filter(|was| !is_target(transition, was));
    let collateral: Vec<&str> = collateral.map(|was| was.name.as_str()).collect();
    if !collateral.is_empty() {
        let message = format!("members that are not targets changed: {}", collateral.join(", "));
        breaches.push(Breach::immediate("CollateralDamage", message));
    }
    if let Some(message) = promoted_target(transition, subject) {
        breaches.push(Breach::immediate("TargetDrift", message));
    }
    // An operator that restores the victims is doing exactly what the experiment tests.
    // Its status may still say so when they are ready again.
    let was_hit = targets(transition).any(|it| transition.was_hit(&it.name));
    let expected = subject.mending && (was_hit || !hit_targets(transition).is_empty());
    if let Some(busy) = subject.busy.as_ref().filter(|_| !expected) {
        breaches.push(Breach::immediate("Maintenance", busy));
    }
    breaches
}

/// Returns the breaches of the members' roles and replication.
fn replication_breaches(transition: &Transition<'_>, subject: &RunSubject) -> Vec<Breach> {
    let mut breaches = Vec::new();
    let labelled = subject.writers().filter(|it| *it > 1);
    let labelled = labelled.map(|writers| format!("{writers} members accept writes"));
    if let Some(message) = subject.split_brain().map(str::to_owned).or(labelled) {
        // During a failover, the old and the new primary may briefly both be reported as primary.
        breaches.push(Breach {
            samples: 2,
            ..Breach::after(SPLIT_BRAIN, message, transition.plan.watch)
        });
    }
    if let Some(message) = clients::write_outage(transition) {
        breaches.push(Breach::immediate(NO_WRITABLE_MEMBER, message));
    } else if transition.writers(subject) == Some(0) || subject.is_read_only() {
        let tolerance = transition.plan.max_no_primary;
        breaches.push(Breach::after(NO_WRITABLE_MEMBER, NO_PRIMARY_MESSAGE, tolerance));
    }
    if let Some((message, tolerance)) = broken_bystanders(transition) {
        breaches.push(Breach::after(NOT_REPLICATING, message, tolerance));
    }
    breaches
}

/// Whether any change that should last for the whole fault is back in its original state.
pub(super) fn is_any_change_reverted(transition: &Transition<'_>) -> bool {
    transition.observed.put_back.contains(&Observation::Seen(true))
}

fn probe_breaches(transition: &Transition<'_>) -> Vec<Breach> {
    let mut breaches = Vec::new();
    for probe in &transition.observed.probes {
        if let Some(inconsistency) = &probe.data {
            breaches.push(Breach::immediate("DataInconsistency", inconsistency));
        }
        let reason = format!("{PROBE_BREACH}{}", probe.name);
        match probe.result {
            CheckOutcome::Bad => breaches.push(Breach::immediate(&reason, &probe.seen)),
            CheckOutcome::Unknown => {
                breaches.push(Breach::after(&reason, &probe.seen, transition.plan.blind));
            }
            CheckOutcome::Good | CheckOutcome::Waiting => {}
        }
    }
    breaches
}

/// Returns the breach, if any, that the state of the chaos object indicates.
fn object_breach(transition: &Transition<'_>) -> Option<Breach> {
    let recorded = transition.run.status.chaos_object.as_ref()?.uid.as_ref()?;
    match &transition.observed.object {
        Observation::Seen(Some(it)) if it.uid != *recorded => {
            Some(Breach::immediate("ObjectReplaced", "the chaos object was replaced"))
        }
        Observation::Seen(Some(it)) => match &it.state {
            ToolState::Failed(error) => Some(Breach::immediate("InjectionFailed", error)),
            // What the fault would have done over its full duration is unknown.
            ToolState::Stopped => Some(Breach::immediate(
                "InjectionUnconfirmed",
                "the chaos object was stopped externally",
            )),
            ToolState::Beginning | ToolState::InEffect | ToolState::Over | ToolState::Void => None,
        },
        Observation::Seen(None) => {
            Some(Breach::immediate("ObjectGone", "the chaos object was deleted"))
        }
        Observation::Blind(_) => None,
    }
    .filter(|_| {
        transition.plan.evidence != InjectionEvidence::Pods || transition.plan.lasts.is_some()
    })
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{created_object, object_state, observed, run};
    use super::*;
    use crate::api::experiment::status::RunPhase;
    use crate::run::observed::ChaosObjectState;
    use crate::run::state::Run;

    const NOW: Timestamp = Timestamp::UNIX_EPOCH;

    fn ago(seconds: u64) -> Rfc3339Time {
        Rfc3339Time(NOW - Duration::from_secs(seconds))
    }

    /// Returns a run whose one-minute fault has just taken effect.
    fn active() -> Run {
        let mut run = run(false, NOW);
        run.status.phase = RunPhase::Active;
        run.status.injected_at = Some(ago(0));
        run.status.fault_ends_at = Some(Rfc3339Time(NOW + Duration::from_mins(1)));
        run
    }

    /// Runs one step and returns the revert reason, if any.
    fn revert_reason(run: &Run, object: Option<ChaosObjectState>) -> Option<String> {
        let mut observed = observed(Observation::Seen(false));
        observed.object = Observation::Seen(object);
        let mut transition = Transition::new(run, &observed, NOW);
        step(&mut transition);
        transition.next.revert.map(|it| it.reason)
    }

    #[test]
    fn operator_may_still_be_restoring_a_target_that_is_ready_again() {
        let mut observed = observed(Observation::Seen(false));
        if let Observation::Seen(subject) = &mut observed.subject {
            subject.busy = Some("it is initializing".to_owned());
            subject.mending = true;
            let recorded = active().status.before.into_iter();
            subject.members = recorded
                .map(|it| crate::run::observed::Member {
                    namespace: it.namespace,
                    name: it.name,
                    uid: it.uid,
                    ready: true,
                    ..Default::default()
                })
                .collect();
        }
        let reasons = [vec!["pg-1".to_owned()], Vec::new()].map(|hit| {
            let mut run = active();
            run.status.watch = Some(WatchStatus { hit, ..WatchStatus::default() });
            let mut transition = Transition::new(&run, &observed, NOW);
            step(&mut transition);
            transition.next.revert.map(|it| it.reason)
        });
        assert_eq!(reasons, [None, Some("Maintenance".to_owned())]);
    }

    #[test]
    fn long_observation_gap_aborts_fault() {
        let mut run = active();
        let reasons = [60, 61].map(|seconds| {
            run.status.injected_at = Some(ago(seconds));
            revert_reason(&run, None)
        });
        assert_eq!(reasons, [None, Some("Blind".to_owned())]);
    }

    #[test]
    fn overrun_is_reported_only_after_grace_period() {
        let mut run = active();
        run.plan.ends_itself = true;
        run.status.chaos_object = Some(created_object());
        let reasons = [60, 61].map(|seconds| {
            run.status.fault_ends_at = Some(ago(seconds));
            revert_reason(&run, Some(object_state("it", ToolState::InEffect)))
        });
        assert_eq!(reasons, [None, Some("Overrun".to_owned())]);
    }

    #[test]
    fn fault_that_ends_early_is_unconfirmed() {
        let mut run = active();
        run.status.chaos_object = Some(created_object());
        let reasons = [60, 59].map(|seconds| {
            run.status.asked_at = Some(ago(seconds));
            revert_reason(&run, Some(object_state("it", ToolState::Over)))
        });
        let expected = [DURATION_OVER, "InjectionUnconfirmed"].map(|it| Some(it.to_owned()));
        assert_eq!(reasons, expected);
    }
}
