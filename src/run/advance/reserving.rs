//! The `Reserving` phase: selects the victims and records them, along with the changes to revert,
//! then reserves them in the ledgers.

use std::time::Duration;

use super::members::{drift, targets};
use super::preflight::BUSY;
use super::turn::Turn;
use crate::policy::spec::values::Moment;
use crate::run::effect::Effect;
use crate::run::observed::{Check, Chosen, Promise, Refusal};
use crate::run::spec::status::{MemberStatus, PhaseWord, PinnedPod, ResultWord};

const LOOK: Duration = Duration::from_secs(1);

pub(super) fn step(turn: &mut Turn<'_>) {
    let late = turn.elapsed() > turn.plan.reserve_within;
    // A new leader has no results until it has run the probes itself.
    let beside = super::preflight::of_others(turn).into_iter();
    let open = beside.into_iter().find(|it| it.result != ResultWord::Good);
    if let Some(open) = open {
        return if late || open.result == ResultWord::Bad {
            turn.skip(&open.name, &open.seen);
        } else {
            turn.wait(LOOK);
        };
    }
    if let Some(amiss) = amiss(turn) {
        // The run's own backup finishes shortly before the database's status reflects that.
        return if amiss.name == BUSY && !late {
            turn.wait(LOOK);
        } else {
            turn.skip("NotHealthy", &phrase(&amiss));
        };
    }
    let is_open = turn.run.status.pinned.is_none();
    let refused = is_open && matches!(turn.seen.chosen, Some(Err(_)));
    if late && !refused {
        let why = with_last_try(turn, "timed out reserving the targets");
        return turn.skip("NotReserved", &why);
    }
    if is_open {
        choose(turn, late);
    } else {
        promise(turn);
    }
}

/// Appends the error of the last attempt to a message. The validating webhook may deny a request
/// that it allowed as a dry run.
pub(super) fn with_last_try(turn: &Turn<'_>, what: &str) -> String {
    match &turn.seen.last_failure {
        Some(why) => format!("{what}; last attempt failed: {why}"),
        None => what.to_owned(),
    }
}

/// Describes the first failing health check. Checked again right before injection, because the
/// backup may have taken a long time.
pub(super) fn unfit(turn: &Turn<'_>) -> Option<String> {
    amiss(turn).as_ref().map(phrase)
}

/// Returns the first health check of the subject that does not pass.
fn amiss(turn: &Turn<'_>) -> Option<Check> {
    let subject = turn.subject()?;
    let checks = super::preflight::of_subject(subject, turn);
    checks.into_iter().find(|it| it.result != ResultWord::Good)
}

fn phrase(check: &Check) -> String {
    format!("{}: {}", check.name, check.seen)
}

fn choose(turn: &mut Turn<'_>, late: bool) {
    match &turn.seen.chosen {
        None => turn.wait(LOOK),
        // One lost response is no reason to skip the whole run.
        Some(Err(it)) if it.reason == Refusal::GuardUnavailable && !late => turn.wait(LOOK),
        Some(Err(refused)) => turn.skip(refused.reason.name(), &refused.message),
        Some(Ok(chosen)) => pin(turn, chosen),
    }
}

fn pin(turn: &mut Turn<'_>, chosen: &Chosen) {
    let pinned = chosen.members.iter().map(|it| PinnedPod {
        namespace: it.namespace.clone(),
        name: it.name.clone(),
        uid: it.uid.clone(),
        primary: it.primary,
        node: it.node.clone(),
    });
    let pinned: Vec<PinnedPod> = pinned.collect();
    let names: Vec<&str> = pinned.iter().map(|it| it.name.as_str()).collect();
    let message = format!("selected targets: {}", names.join(", "));
    turn.next.pinned = Some(pinned);
    let members = turn.subject().map(|it| it.members.iter());
    turn.next.before = members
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
    turn.next.primary_told = turn.subject().is_some_and(|it| it.has_primary);
    turn.next.generation = turn.subject().and_then(|it| it.generation);
    turn.next.undo.clone_from(&chosen.undo);
    turn.next.chaos_object.clone_from(&chosen.object);
    turn.next.fence = Some(chosen.fence.clone());
    turn.next.policies = Some(chosen.policies.clone());
    if turn.run.spec.dry_run {
        return turn.skip("DryRun", &message);
    }
    turn.tell(&message);
    turn.wait(Duration::ZERO);
}

fn promise(turn: &mut Turn<'_>) {
    let Some(subject) = turn.subject() else {
        // A new leader cannot see the members yet, which says nothing about their state.
        return turn.wait(LOOK);
    };
    if let Some(drift) = drift(turn, subject) {
        return turn.skip("TargetDrift", &drift);
    }
    match &turn.seen.promise {
        Promise::Held => {
            let by = turn.now.saturating_add(turn.plan.create_within);
            turn.next.inject_by = by.ok().map(Moment);
            let names: Vec<&str> = targets(turn).map(|it| it.name.as_str()).collect();
            let message = format!("reserved {}", names.join(", "));
            turn.enter(PhaseWord::Injecting, &message);
        }
        Promise::Refused(why) => turn.skip("WouldBreach", why),
        Promise::None => {
            turn.ask(Effect::Reserve);
            turn.wait(LOOK);
        }
        Promise::Unknown(_) => turn.wait(LOOK),
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{run, seen};
    use super::*;
    use crate::run::observed::Sight;

    #[test]
    fn a_run_for_which_no_victims_are_chosen_in_time_is_skipped() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let mut run = run(false, now);
        run.status.since = Some(Moment(Timestamp::UNIX_EPOCH));
        run.status.pinned = None;
        let seen = seen(Sight::Seen(false));
        let mut turn = Turn::new(&run, &seen, now);
        step(&mut turn);
        assert_eq!(turn.next.reason.as_deref(), Some("NotReserved"));
    }
}
