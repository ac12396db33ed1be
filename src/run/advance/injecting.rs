//! The fault is injected, at most once: only before its deadline, only under a name that is a function of the
//! run, and never again once it was seen.

use std::time::Duration;

use super::active::{AGAIN, is_put_back};
use super::members::{drift, hit, risen, targets};
use super::reserving::{unfit, with_last_try};
use super::turn::Turn;
use crate::policy::spec::values::Moment;
use crate::run::effect::Effect;
use crate::run::observed::{Member, Sight, Sighting, ToolState};
use crate::run::plan::Evidence;
use crate::run::spec::status::{ChaosObject, OutcomeWord, PhaseWord, WatchStatus};

/// Another object has the place of the one that the run has made.
const REPLACED: (&str, &str) = (
    "ObjectReplaced",
    "its chaos object was replaced by somebody",
);

/// How often it is looked at.
const LOOK: Duration = Duration::from_secs(1);

pub(super) fn step(turn: &mut Turn<'_>) {
    match &turn.run.status.chaos_object {
        None => act(turn),
        Some(object) => by_object(turn, object),
    }
}

/// Without an object what is done bears its own bounds: instances by uid, numbers that are absolute.
fn act(turn: &mut Turn<'_>) {
    let asked = turn.run.status.asked_at;
    let hit = hit(turn);
    let shows = match turn.plan.evidence {
        // Half of it is not all of it: a budget may permit one eviction and not yet the next.
        Evidence::Pods => hit.len() == targets(turn).count(),
        Evidence::ToolAlone => !turn.run.status.undo.is_empty(),
    };
    // A pod may also have died by itself.
    let mut put_back = turn.seen.put_back.iter();
    let is_changed = put_back.all(|it| *it == Sight::Seen(false));
    if asked.is_some() && shows && is_changed {
        confirmed(turn);
    } else if expired(turn) {
        let late = with_last_try(turn, "not all of it came about in time");
        turn.revert("InjectionUnconfirmed", &late);
    } else if asked.is_none() && !hit.is_empty() {
        let changed = format!("{} changed before anything was done", hit.join(", "));
        turn.skip("TargetDrift", &changed);
    } else if asked.is_some() && !hit.is_empty() && is_put_back(turn) {
        // An operator or autoscaler keeps it as it was: to change it again would hit again.
        turn.revert(
            "InjectionUnconfirmed",
            "what was changed was put back by somebody",
        );
    } else if asked.is_some() && !hit.is_empty() && !is_changed {
        // Nobody can tell whether that is so.
        turn.wait(LOOK);
    } else if asked.is_some() || may_begin(turn) {
        go_on(turn);
    }
}

/// Does what is not done yet of what was begun, where those who are left can bear it.
fn go_on(turn: &mut Turn<'_>) {
    let Some(subject) = turn.subject() else {
        return turn.wait(LOOK);
    };
    let is_target = |it: &Member| targets(turn).any(|pod| pod.name == it.name);
    let too_few = subject.too_few_without(is_target);
    if let Some(name) = risen(turn, subject) {
        turn.revert("TargetDrift", &format!("{name} became the primary"));
    } else if let Some(seen) = too_few {
        turn.revert("InsufficientHealthyReplicas", &seen);
    } else {
        turn.next.asked_at = turn.run.status.asked_at.or(Some(Moment(turn.now)));
        turn.ask(Effect::Apply);
        turn.wait(LOOK);
    }
}

/// Whether it may be injected now: all is as it was when it was promised, and there is time. Else that is awaited for as long
/// as there is time, or the run is ended: as one of which nothing was injected, unless that was asked for already.
fn may_begin(turn: &mut Turn<'_>) -> bool {
    let asked = turn.run.status.asked_at.is_some();
    let by = turn.run.status.inject_by.map(|by| by.0);
    let unfit = unfit(turn);
    if by.is_none_or(|by| turn.now >= by) {
        let late = "nothing could be injected in time; make another run";
        let late = with_last_try(turn, late);
        match unfit.filter(|_| !asked) {
            Some(why) => turn.skip("NotHealthy", &why),
            // The last request may be under way: the fence refuses it once this is stored.
            None => turn.close(OutcomeWord::Error, "NotInjected", &late),
        }
        return false;
    }
    let drift = turn.subject().and_then(|subject| drift(turn, subject));
    match (drift, asked) {
        (Some(drift), false) => turn.skip("TargetDrift", &drift),
        // What was asked for may have done that.
        (Some(drift), true) => turn.revert("TargetDrift", &drift),
        (None, _) if turn.subject().is_some() && unfit.is_none() => return true,
        (None, _) => turn.wait(LOOK),
    }
    false
}

fn by_object(turn: &mut Turn<'_>, object: &ChaosObject) {
    match (&turn.seen.object, &object.uid) {
        (Sight::Blind(_), _) => waiting(turn),
        (Sight::Seen(None), None) => create(turn, object),
        (Sight::Seen(None), Some(_)) => {
            turn.revert("ObjectGone", "its chaos object was deleted by somebody");
        }
        (Sight::Seen(Some(it)), None) if !it.own && turn.run.status.asked_at.is_none() => {
            let taken = "an object of that name is not this run's";
            turn.close(OutcomeWord::Error, "NameTaken", taken);
        }
        // Its own may have been there for a moment, and done something.
        (Sight::Seen(Some(it)), None) if !it.own => turn.revert(REPLACED.0, REPLACED.1),
        (Sight::Seen(Some(it)), None) => {
            if let Some(object) = &mut turn.next.chaos_object {
                object.uid = Some(it.uid.clone());
            }
            turn.tell("its chaos object was made");
            turn.wait(Duration::ZERO);
        }
        (Sight::Seen(Some(it)), Some(uid)) if it.uid != *uid || !it.own => {
            turn.revert(REPLACED.0, REPLACED.1);
        }
        (Sight::Seen(Some(it)), Some(_)) => confirm(turn, it),
    }
}

fn create(turn: &mut Turn<'_>, object: &ChaosObject) {
    if !may_begin(turn) {
        return;
    }
    turn.next.asked_at = turn.run.status.asked_at.or(Some(Moment(turn.now)));
    turn.ask(Effect::Create(Box::new(object.clone())));
    turn.wait(LOOK);
}

fn confirm(turn: &mut Turn<'_>, it: &Sighting) {
    if it.again {
        return turn.revert(AGAIN.0, AGAIN.1);
    }
    let seen = match turn.plan.evidence {
        Evidence::ToolAlone => true,
        Evidence::Pods => !hit(turn).is_empty(),
    };
    match &it.state {
        ToolState::Failed(why) => turn.revert("InjectionFailed", why),
        // Nothing else would show it; what pods show counts for more than this word.
        ToolState::Void if turn.plan.evidence == Evidence::ToolAlone => {
            turn.revert("InjectionUnconfirmed", "it was over before it had begun");
        }
        ToolState::InEffect | ToolState::Over | ToolState::Stopped | ToolState::Void if seen => {
            confirmed(turn);
        }
        ToolState::Beginning
        | ToolState::InEffect
        | ToolState::Over
        | ToolState::Stopped
        | ToolState::Void => waiting(turn),
    }
}

fn waiting(turn: &mut Turn<'_>) {
    if expired(turn) {
        turn.revert("InjectionUnconfirmed", "its effect was not seen in time");
    } else {
        turn.wait(LOOK);
    }
}

fn expired(turn: &Turn<'_>) -> bool {
    let within = turn
        .plan
        .create_within
        .saturating_add(turn.plan.confirm_within);
    turn.elapsed() > within
}

fn confirmed(turn: &mut Turn<'_>) {
    let hit = hit(turn);
    let ends = turn.now.saturating_add(turn.plan.in_effect());
    turn.next.injected_at = Some(Moment(turn.now));
    turn.next.fault_ends_at = ends.ok().map(Moment);
    turn.next.watch = Some(WatchStatus {
        last_sample: Some(Moment(turn.now)),
        hit: hit.clone(),
        ..WatchStatus::default()
    });
    let what = match turn.plan.evidence {
        Evidence::Pods => format!("in effect on {}", hit.join(", ")),
        Evidence::ToolAlone => "in effect by the word of its tool alone".to_owned(),
    };
    turn.enter(PhaseWord::Active, &what);
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{made, run, seen, sighting};
    use super::*;
    use crate::run::observed::{Observed, Subject};

    /// What is seen while the operator of the database is at work.
    fn busy() -> Observed {
        let mut seen = seen(Sight::Seen(true));
        if let Sight::Seen(subject) = &mut seen.subject {
            subject.busy = Some("it is upgraded".to_owned());
        }
        seen
    }

    /// Its tool came after its time was over.
    #[test]
    fn what_was_over_before_it_had_begun_is_not_taken_for_injected() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        // The second shows by its pods, one of which is another than before.
        let rows = [
            (false, ToolState::Void, PhaseWord::Reverting),
            (true, ToolState::Void, PhaseWord::Active),
            (false, ToolState::Over, PhaseWord::Active),
        ];
        for (by_pods, state, phase) in rows {
            let mut run = run(by_pods, now);
            run.status.undo.clear();
            run.status.chaos_object = Some(made());
            let mut seen = seen(Sight::Seen(true));
            if let (true, Sight::Seen(subject)) = (by_pods, &mut seen.subject) {
                subject.members[0].uid = "uid-2".to_owned();
            }
            seen.object = Sight::Seen(Some(sighting("it", state)));
            let step = crate::run::advance(&run, &seen, now);
            assert_eq!(step.status.phase, phase);
            let reason = step.status.revert.map(|it| it.reason);
            let unconfirmed = (phase == PhaseWord::Reverting).then_some("InjectionUnconfirmed");
            assert_eq!(reason.as_deref(), unconfirmed);
            if let Sight::Seen(Some(it)) = &mut seen.object {
                it.uid = "another".to_owned();
            }
            let step = crate::run::advance(&run, &seen, now);
            assert_eq!(step.status.revert.unwrap().reason, REPLACED.0);
        }
    }

    /// One of its pods is another than before.
    #[test]
    fn what_cannot_be_seen_is_neither_taken_for_put_back_nor_changed_again() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let rows = [
            (Sight::Seen(true), PhaseWord::Reverting),
            (Sight::Blind("no answer".to_owned()), PhaseWord::Injecting),
        ];
        for (put_back, phase) in rows {
            let mut seen = seen(put_back);
            if let Sight::Seen(subject) = &mut seen.subject {
                subject.members[0].uid = "uid-2".to_owned();
            }
            let step = crate::run::advance(&run(true, now), &seen, now);
            assert_eq!(step.status.phase, phase);
            assert!(!step.effects.contains(&Effect::Apply), "{phase:?}");
        }
    }

    #[test]
    fn a_node_that_is_only_cordoned_shows_by_that_and_one_that_is_drained_by_its_pods() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let rows = [
            (false, Sight::Seen(false), PhaseWord::Active),
            (false, Sight::Seen(true), PhaseWord::Injecting),
            (
                false,
                Sight::Blind("no answer".to_owned()),
                PhaseWord::Injecting,
            ),
            (true, Sight::Seen(false), PhaseWord::Injecting),
        ];
        for (evict, put_back, phase) in rows {
            let name = format!("{evict} {put_back:?}");
            let step = crate::run::advance(&run(evict, now), &seen(put_back), now);
            assert_eq!(step.status.phase, phase, "{name}");
        }
    }

    #[test]
    fn what_was_asked_for_and_shows_nowhere_is_asked_for_again() {
        let now = Timestamp::UNIX_EPOCH;
        let step = crate::run::advance(&run(false, now), &seen(Sight::Seen(true)), now);
        assert_eq!(step.effects, [Effect::Apply]);
    }

    #[test]
    fn nothing_is_begun_unless_all_that_must_hold_is_seen_to_hold() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.inject_by = Some(Moment(now + Duration::from_secs(1)));
        let good = seen(Sight::Seen(true));
        let mut blind = good.clone();
        blind.subject = Sight::Blind("no answer".to_owned());
        let begun = [good, busy(), blind].map(|seen| {
            let mut turn = Turn::new(&run, &seen, now);
            may_begin(&mut turn)
        });
        assert_eq!(begun, [true, false, false]);
    }

    #[test]
    fn a_run_is_skipped_for_its_database_only_where_nothing_was_asked_for() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        let seen = busy();
        let reasons = [None, Some(Moment(now))].map(|asked| {
            run.status.asked_at = asked;
            let mut turn = Turn::new(&run, &seen, now);
            assert!(!may_begin(&mut turn));
            turn.next.reason
        });
        let expected = ["NotHealthy", "NotInjected"].map(|it| Some(it.to_owned()));
        assert_eq!(reasons, expected);
    }

    #[test]
    fn what_was_begun_goes_on_only_while_the_database_is_seen_to_bear_it() {
        let now = Timestamp::UNIX_EPOCH;
        let mut seen = seen(Sight::Seen(true));
        let mut promoted = seen.subject.seen().unwrap().clone();
        let mut needed = promoted.clone();
        promoted.has_primary = true;
        promoted.members[0].primary = true;
        needed.minimum = 1;
        for (subject, expected) in [
            (Sight::Blind("no answer".to_owned()), None),
            (Sight::Seen(promoted), Some("TargetDrift")),
            (Sight::Seen(needed), Some("InsufficientHealthyReplicas")),
        ] {
            seen.subject = subject;
            let step = crate::run::advance(&run(true, now), &seen, now);
            assert!(!step.effects.contains(&Effect::Apply), "{expected:?}");
            let reason = step.status.revert.map(|it| it.reason);
            assert_eq!(reason.as_deref(), expected);
        }
    }

    #[test]
    fn what_was_asked_for_is_reverted_where_its_target_is_gone() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.inject_by = Some(Moment(now + Duration::from_secs(1)));
        let mut seen = seen(Sight::Seen(true));
        seen.subject = Sight::Seen(Subject::default());
        let mut turn = Turn::new(&run, &seen, now);
        assert!(!may_begin(&mut turn));
        assert_eq!(turn.next.phase, PhaseWord::Reverting);
        assert_eq!(turn.next.message.as_deref(), Some("pg-1 is gone"));
    }
}
