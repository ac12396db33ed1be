//! The `Closing` and `Closed` phases: release the reservations, delete the chaos object, and remove
//! the finalizer.

use std::time::Duration;

use super::reverting::CLEANUP_STUCK;
use super::turn::Turn;
use crate::run::effect::Effect;
use crate::run::observed::{Promise, Sight};
use crate::run::spec::status::{ChaosObject, PhaseWord};

/// Polling interval at the start of the phase, since most cleanup finishes quickly.
const SOON: Duration = Duration::from_secs(1);
const LOOK: Duration = Duration::from_secs(5);
/// Time for which `FAST_POLL_INTERVAL` applies.
const MOMENT: Duration = Duration::from_secs(10);

pub(super) fn step(turn: &mut Turn<'_>) {
    turn.halt_where_grave(turn.run.status.reason.as_deref());
    let removed = remove(turn);
    let given_back = give_back(turn);
    if removed && given_back {
        turn.enter(PhaseWord::Closed, "closed");
    } else {
        let moment = turn.elapsed() < MOMENT;
        turn.wait(if moment { SOON } else { LOOK });
    }
}

/// Releases the reservations once the subject has its minimum of ready members again. Returns
/// whether none are left.
fn give_back(turn: &mut Turn<'_>) -> bool {
    match &turn.seen.promise {
        Promise::None | Promise::Refused(_) => true,
        Promise::Unknown(_) => false,
        Promise::Held => {
            let subject = turn.subject();
            let recovered = subject.is_some_and(|it| it.ready() >= it.minimum);
            if recovered || turn.run.status.injected_at.is_none() {
                turn.ask(Effect::Release);
            }
            false
        }
    }
}

/// Deletes the chaos object and returns whether it is gone. It is kept until this phase so that its
/// name stays taken.
fn remove(turn: &mut Turn<'_>) -> bool {
    let Some(object) = turn.run.status.chaos_object.clone() else {
        return true;
    };
    match &turn.seen.object {
        Sight::Seen(None) => true,
        Sight::Seen(Some(it)) if turn.is_of_another(it) => true,
        Sight::Blind(_) => false,
        Sight::Seen(Some(it)) => {
            let uid = Some(it.uid.clone());
            turn.ask(Effect::Delete(Box::new(ChaosObject { uid, ..object })));
            if turn.elapsed() > turn.plan.stuck_after {
                let held = "the fault has ended, but its chaos object is stuck in deletion; the run stays open until it is gone";
                turn.tell_people(CLEANUP_STUCK, held);
            }
            false
        }
    }
}

pub(super) fn closed(turn: &mut Turn<'_>) {
    if turn.run.held {
        // The leader that stored `Closed` may have died before it halted experiments on the
        // database.
        turn.halt_where_grave(turn.run.status.reason.as_deref());
        turn.ask(Effect::LetGo);
        turn.wait(LOOK);
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{made, run, seen, sighting};
    use super::*;
    use crate::policy::spec::values::Moment;
    use crate::run::observed::ToolState;

    #[test]
    fn a_chaos_object_of_somebody_else_is_not_deleted() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.chaos_object = Some(made());
        let mut seen = seen(Sight::Seen(true));
        seen.object = Sight::Seen(Some(sighting("another", ToolState::InEffect)));
        let mut turn = Turn::new(&run, &seen, now);
        assert!(remove(&mut turn));
        assert!(turn.finish().effects.is_empty());
    }

    #[test]
    fn people_are_told_of_a_chaos_object_that_does_not_go_for_too_long() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.chaos_object = Some(made());
        let mut seen = seen(Sight::Seen(true));
        seen.object = Sight::Seen(Some(sighting("it", ToolState::Over)));
        let most = run.plan.stuck_after;
        let told = [most, most + Duration::from_secs(1)].map(|ago| {
            run.status.since = Some(Moment(now - ago));
            let mut turn = Turn::new(&run, &seen, now);
            assert!(!remove(&mut turn));
            let effects = turn.finish().effects;
            assert_eq!(effects[0], Effect::Delete(Box::new(made())));
            effects.len() > 1
        });
        assert_eq!(told, [false, true]);
    }
}
