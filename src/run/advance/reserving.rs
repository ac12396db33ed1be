//! The `Reserving` phase: selects the victims and records them, along with the changes to revert,
//! then reserves them in the ledgers.

use std::time::Duration;

use super::members::{drift, targets};
use super::preflight::BUSY;
use super::transition::Transition;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::status::{CheckOutcome, MemberStatus, PinnedPod, RunPhase};
use crate::run::effect::RunEffect;
use crate::run::observed::{Check, RunReservation, SelectedTargets, TargetingErrorReason};

const POLL_INTERVAL: Duration = Duration::from_secs(1);

pub(super) fn step(transition: &mut Transition<'_>) {
    let late = transition.elapsed() > transition.plan.reserve_within;
    // A new leader has no results until it has run the probes itself.
    let checks = super::preflight::other_checks(transition).into_iter();
    let pending = checks.into_iter().find(|it| it.result != CheckOutcome::Good);
    if let Some(pending) = pending {
        return if late || pending.result == CheckOutcome::Bad {
            transition.skip(&pending.name, &pending.seen);
        } else {
            transition.wait(POLL_INTERVAL);
        };
    }
    if let Some(failing) = first_failing_check(transition) {
        // The run's own backup finishes shortly before the database's status reflects that.
        return if failing.name == BUSY && !late {
            transition.wait(POLL_INTERVAL);
        } else {
            transition.skip("NotHealthy", &describe(&failing));
        };
    }
    let unpinned = transition.run.status.pinned.is_none();
    let selection_failed = unpinned && matches!(transition.observed.chosen, Some(Err(_)));
    if late && !selection_failed {
        let message = with_last_failure(transition, "timed out reserving the targets");
        return transition.skip("NotReserved", &message);
    }
    if unpinned {
        select_targets(transition, late);
    } else {
        reserve(transition);
    }
}

/// Appends the error of the last attempt to a message. The validating webhook may deny a request
/// that it allowed as a dry run.
pub(super) fn with_last_failure(transition: &Transition<'_>, message: &str) -> String {
    match &transition.observed.last_failure {
        Some(error) => format!("{message}; last attempt failed: {error}"),
        None => message.to_owned(),
    }
}

/// Describes the first failing health check. Checked again right before injection, because the
/// backup may have taken a long time.
pub(super) fn health_problem(transition: &Transition<'_>) -> Option<String> {
    first_failing_check(transition).as_ref().map(describe)
}

/// Returns the first health check of the subject that does not pass.
fn first_failing_check(transition: &Transition<'_>) -> Option<Check> {
    let subject = transition.subject()?;
    let checks = super::preflight::subject_checks(subject, transition);
    checks.into_iter().find(|it| it.result != CheckOutcome::Good)
}

fn describe(check: &Check) -> String {
    format!("{}: {}", check.name, check.seen)
}

fn select_targets(transition: &mut Transition<'_>, late: bool) {
    match &transition.observed.chosen {
        None => transition.wait(POLL_INTERVAL),
        // One lost response is no reason to skip the whole run.
        Some(Err(it)) if it.reason == TargetingErrorReason::GuardUnavailable && !late => {
            transition.wait(POLL_INTERVAL);
        }
        Some(Err(error)) => transition.skip(error.reason.name(), &error.message),
        Some(Ok(selected)) => pin(transition, selected),
    }
}

fn pin(transition: &mut Transition<'_>, selected: &SelectedTargets) {
    let pinned = selected.members.iter().map(|it| PinnedPod {
        namespace: it.namespace.clone(),
        name: it.name.clone(),
        uid: it.uid.clone(),
        primary: it.primary,
        node: it.node.clone(),
    });
    let pinned: Vec<PinnedPod> = pinned.collect();
    let names: Vec<&str> = pinned.iter().map(|it| it.name.as_str()).collect();
    let message = format!("selected targets: {}", names.join(", "));
    transition.next.pinned = Some(pinned);
    let members = transition.subject().map(|it| it.members.iter());
    transition.next.before = members
        .into_iter()
        .flatten()
        .map(|it| MemberStatus {
            namespace: it.namespace.clone(),
            name: it.name.clone(),
            uid: it.uid.clone(),
            restarts: it.restarts,
            ready: it.ready,
            primary: it.primary,
        })
        .collect();
    transition.next.primary_told = transition.subject().is_some_and(|it| it.has_primary);
    transition.next.generation = transition.subject().and_then(|it| it.generation);
    transition.next.undo.clone_from(&selected.undo);
    transition.next.chaos_object.clone_from(&selected.object);
    transition.next.endpoints.clone_from(&selected.endpoints);
    transition.next.fence = Some(selected.fence.clone());
    transition.next.policies = Some(selected.policies.clone());
    if transition.run.spec.dry_run {
        return transition.skip("DryRun", &message);
    }
    transition.record(&message);
    transition.wait(Duration::ZERO);
}

fn reserve(transition: &mut Transition<'_>) {
    let Some(subject) = transition.subject() else {
        // A new leader cannot see the members yet, which says nothing about their state.
        return transition.wait(POLL_INTERVAL);
    };
    if let Some(drift) = drift(transition, subject) {
        return transition.skip("TargetDrift", &drift);
    }
    match &transition.observed.promise {
        RunReservation::Held => {
            let deadline = transition.now.saturating_add(transition.plan.create_within);
            transition.next.inject_by = deadline.ok().map(Rfc3339Time);
            let names: Vec<&str> = targets(transition).map(|it| it.name.as_str()).collect();
            let message = format!("reserved {}", names.join(", "));
            transition.enter(RunPhase::Injecting, &message);
        }
        RunReservation::Refused(error) => transition.skip("WouldBreach", error),
        RunReservation::None => {
            transition.request(RunEffect::Reserve);
            transition.wait(POLL_INTERVAL);
        }
        RunReservation::Unknown(_) => transition.wait(POLL_INTERVAL),
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{observed, run};
    use super::*;
    use crate::run::observed::Observation;

    #[test]
    fn target_selection_timeout_skips_run() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let mut run = run(false, now);
        run.status.since = Some(Rfc3339Time(Timestamp::UNIX_EPOCH));
        run.status.pinned = None;
        let observed = observed(Observation::Seen(false));
        let mut transition = Transition::new(&run, &observed, now);
        step(&mut transition);
        assert_eq!(transition.next.reason.as_deref(), Some("NotReserved"));
    }
}
