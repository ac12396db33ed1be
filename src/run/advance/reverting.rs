//! The `Reverting` phase: ends the fault and reverts all changes. Every run that may have injected
//! anything passes through it, and leaves it only when nothing of the fault remains.

use std::time::Duration;

use super::members::are_gone;
use super::turn::{OVER, Turn};
use crate::policy::spec::values::Moment;
use crate::run::effect::Effect;
use crate::run::observed::{Sight, Sighting};
use crate::run::plan::Evidence;
use crate::run::spec::recovery::RecoveryStatus;
use crate::run::spec::sanctioned::ClockWord;
use crate::run::spec::status::{ChaosObject, PhaseWord, RevertStatus};

const LOOK: Duration = Duration::from_secs(2);

/// Time that a chaos object is given to stop before it is deleted.
const STOPPING: Duration = Duration::from_secs(30);

/// Reason used when something that a run created cannot be removed.
pub(super) const CLEANUP_STUCK: &str = "CleanupStuck";

/// Reason and message of the Event for a fault that does not end.
const STUCK: (&str, &str) = (
    CLEANUP_STUCK,
    "failed to end the fault; the run keeps its reservations",
);

pub(super) fn step(turn: &mut Turn<'_>) {
    let Some(revert) = turn.run.status.revert.clone() else {
        return;
    };
    // Effects run in order, so ending the fault comes first and does not wait for Events.
    let ended = is_ended(turn, &revert);
    turn.halt_where_grave(Some(&revert.reason));
    tell_again(turn, &revert);
    if ended {
        reverted(turn);
    }
}

/// Requests the outstanding cleanup, and returns whether nothing of the fault remains.
pub(super) fn is_ended(turn: &mut Turn<'_>, revert: &RevertStatus) -> bool {
    let stopped = stop(turn, revert);
    let undone = put_back(turn);
    let swept = sweep(turn);
    let ended = stopped && undone && swept;
    if !ended {
        report_stuck(turn, revert);
        turn.wait(LOOK);
    }
    ended
}

/// Emits the Events again, because the leader that stored the revert reason may have died before it
/// emitted them.
fn tell_again(turn: &mut Turn<'_>, revert: &RevertStatus) {
    if revert.reason != OVER {
        let message = turn.run.status.message.clone().unwrap_or_default();
        turn.tell_people(&revert.reason, &message);
    }
    if revert.stuck_since.is_some() {
        turn.tell_people(STUCK.0, STUCK.1);
    }
}

/// Stops the chaos object if necessary, and returns whether it is no longer in effect.
pub(super) fn stop(turn: &mut Turn<'_>, revert: &RevertStatus) -> bool {
    let Some(object) = turn.run.status.chaos_object.clone() else {
        return true;
    };
    match &turn.seen.object {
        Sight::Blind(_) => false,
        Sight::Seen(None) => true,
        // An object created by someone else is judged and watched like any other chaos object.
        Sight::Seen(Some(it)) if turn.is_of_another(it) => true,
        Sight::Seen(Some(it)) if it.state.is_over() => true,
        Sight::Seen(Some(it)) => {
            end(turn, revert, object, it);
            false
        }
    }
}

fn end(turn: &mut Turn<'_>, revert: &RevertStatus, object: ChaosObject, it: &Sighting) {
    let object = Box::new(ChaosObject {
        uid: Some(it.uid.clone()),
        ..object
    });
    let tried = turn.since(Some(revert.requested_at.0));
    if tried < STOPPING && !it.deleting {
        return turn.ask(Effect::Stop(object));
    }
    if let Some(next) = turn.next.revert.as_mut()
        && next.deleted_at.is_none()
    {
        next.deleted_at = Some(Moment(turn.now));
    }
    // A tool that is down never removes its finalizer. A pod-level fault is gone once its victims
    // are.
    let gone = turn.plan.evidence == Evidence::Pods && are_gone(turn);
    let forced = it.deleting && revert.stuck_since.is_some() && gone;
    turn.ask(if forced {
        Effect::Force(object)
    } else {
        Effect::Delete(object)
    });
}

/// Requests the outstanding reverts of `status.undo`, and returns whether all are done.
fn put_back(turn: &mut Turn<'_>) -> bool {
    let mut all = true;
    for (at, undo) in turn.run.status.undo.iter().enumerate() {
        let seen = turn.seen.put_back.get(at);
        if undo.done || seen == Some(&Sight::Seen(true)) {
            if let Some(next) = turn.next.undo.get_mut(at) {
                next.done = true;
            }
        } else {
            all = false;
            turn.ask(Effect::PutBack(undo.clone()));
        }
    }
    all
}

fn sweep(turn: &mut Turn<'_>) -> bool {
    match &turn.seen.leftovers {
        Sight::Seen(false) => true,
        Sight::Seen(true) => {
            turn.ask(Effect::Sweep);
            false
        }
        Sight::Blind(_) => false,
    }
}

fn report_stuck(turn: &mut Turn<'_>, revert: &RevertStatus) {
    let tried = turn.since(Some(revert.requested_at.0));
    if tried < turn.plan.stuck_after || revert.stuck_since.is_some() {
        return;
    }
    if let Some(next) = turn.next.revert.as_mut() {
        next.stuck_since = Some(Moment(turn.now));
    }
    turn.tell(STUCK.1);
    turn.tell_people(STUCK.0, STUCK.1);
}

/// Enters `Verifying` once nothing of the fault remains.
pub(super) fn reverted(turn: &mut Turn<'_>) {
    if let Some(next) = turn.next.revert.as_mut() {
        next.reverted_at = Some(Moment(turn.now));
    }
    let start = match (turn.plan.clock, turn.run.status.injected_at) {
        (ClockWord::Injection, Some(injected)) => injected.0,
        (ClockWord::Injection, None) | (ClockWord::Revert, _) => turn.now,
    };
    let deadline = start.saturating_add(turn.plan.recovery);
    turn.next.recovery = Some(RecoveryStatus {
        clock_start: Moment(start),
        deadline: Moment(deadline.unwrap_or(turn.now)),
        last_bad: None,
        first_good: None,
        last_sample: None,
        blind_seconds: None,
        seconds: None,
        took: None,
        missing: Vec::new(),
    });
    turn.enter(PhaseWord::Verifying, "fault reverted; waiting for recovery");
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{made, run, seen, sighting};
    use super::*;
    use crate::run::observed::ToolState;

    const NOW: Timestamp = Timestamp::UNIX_EPOCH;

    /// Returns the revert status of a run that a user aborted `ago` seconds ago.
    fn asked(ago: u64) -> RevertStatus {
        RevertStatus {
            reason: "UserAbort".to_owned(),
            requested_at: Moment(NOW - Duration::from_secs(ago)),
            deleted_at: None,
            stuck_since: None,
            reverted_at: None,
        }
    }

    /// Returns the effects on the chaos object of a fault whose victims are gone.
    fn done(ago: u64, deleting: bool, stuck: bool) -> Vec<Effect> {
        let run = run(true, NOW);
        let mut seen = seen(Sight::Seen(true));
        if let Sight::Seen(subject) = &mut seen.subject {
            subject.members[0].uid = "uid-2".to_owned();
        }
        let revert = RevertStatus {
            stuck_since: stuck.then_some(Moment(NOW)),
            ..asked(ago)
        };
        let it = Sighting {
            deleting,
            ..sighting("it", ToolState::InEffect)
        };
        let mut turn = Turn::new(&run, &seen, NOW);
        end(&mut turn, &revert, made(), &it);
        turn.finish().effects
    }

    #[test]
    fn a_chaos_object_is_stopped_then_deleted_and_let_go_only_where_that_is_stuck() {
        let object = || Box::new(made());
        assert_eq!(done(29, false, false), [Effect::Stop(object())]);
        assert_eq!(done(30, false, false), [Effect::Delete(object())]);
        assert_eq!(done(30, true, false), [Effect::Delete(object())]);
        assert_eq!(done(30, false, true), [Effect::Delete(object())]);
        assert_eq!(done(30, true, true), [Effect::Force(object())]);
    }

    #[test]
    fn a_chaos_object_of_somebody_else_is_not_stopped() {
        let mut run = run(false, NOW);
        run.status.chaos_object = Some(made());
        let mut seen = seen(Sight::Seen(true));
        seen.object = Sight::Seen(Some(sighting("another", ToolState::InEffect)));
        let mut turn = Turn::new(&run, &seen, NOW);
        assert!(stop(&mut turn, &asked(0)));
        assert!(turn.finish().effects.is_empty());
    }

    #[test]
    fn a_fault_is_not_over_until_nothing_that_it_left_behind_is_seen() {
        let run = run(false, NOW);
        let rows = [
            (Sight::Seen(false), true, vec![]),
            (Sight::Seen(true), false, vec![Effect::Sweep]),
            (Sight::Blind("request timed out".to_owned()), false, vec![]),
        ];
        for (leftovers, over, effects) in rows {
            let mut seen = seen(Sight::Seen(true));
            seen.leftovers = leftovers;
            let mut turn = Turn::new(&run, &seen, NOW);
            assert_eq!(sweep(&mut turn), over);
            assert_eq!(turn.finish().effects, effects);
        }
    }

    #[test]
    fn a_fault_that_does_not_end_in_time_is_stuck() {
        let mut run = run(false, NOW);
        let seen = seen(Sight::Seen(true));
        let stuck = [119, 120].map(|ago| {
            run.status.revert = Some(asked(ago));
            let mut turn = Turn::new(&run, &seen, NOW);
            report_stuck(&mut turn, &asked(ago));
            turn.next.revert.and_then(|it| it.stuck_since)
        });
        assert_eq!(stuck, [None, Some(Moment(NOW))]);
    }

    #[test]
    fn people_are_told_at_each_look_why_a_fault_is_ended_and_that_it_is_stuck() {
        let mut run = run(false, NOW);
        run.status.message = Some("aborted by a user".to_owned());
        let seen = seen(Sight::Seen(true));
        let told = |revert: &RevertStatus| {
            let mut turn = Turn::new(&run, &seen, NOW);
            tell_again(&mut turn, revert);
            turn.finish().effects
        };
        let tell = |(reason, message): (&str, &str)| Effect::Tell {
            reason: reason.to_owned(),
            message: message.to_owned(),
        };
        let mut revert = asked(0);
        let why = tell(("UserAbort", "aborted by a user"));
        assert_eq!(told(&revert), std::slice::from_ref(&why));
        revert.stuck_since = Some(Moment(NOW));
        assert_eq!(told(&revert), [why, tell(STUCK)]);
        revert.reason = OVER.to_owned();
        assert_eq!(told(&revert), [tell(STUCK)]);
    }
}
