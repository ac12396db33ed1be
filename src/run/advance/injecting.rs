//! The `Injecting` phase. The fault is injected at most once: only before its deadline, only under
//! a name derived from the run, and never again once it was observed.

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

/// Reason and message used when another object has replaced the one that the run created.
const REPLACED: (&str, &str) = ("ObjectReplaced", "the chaos object was replaced externally");

const LOOK: Duration = Duration::from_secs(1);

pub(super) fn step(turn: &mut Turn<'_>) {
    match &turn.run.status.chaos_object {
        None => act(turn),
        Some(object) => by_object(turn, object),
    }
}

/// Injects a native fault that has no chaos object. Retries are safe because pods are addressed by
/// UID and replica counts are absolute.
fn act(turn: &mut Turn<'_>) {
    let asked = turn.run.status.asked_at;
    let hit = hit(turn);
    let shows = match turn.plan.evidence {
        // Wait for every target: a PodDisruptionBudget may allow one eviction but not yet the next.
        Evidence::Pods => hit.len() == targets(turn).count(),
        Evidence::ToolAlone => !turn.run.status.undo.is_empty(),
    };
    // A pod may also have died on its own.
    let mut put_back = turn.seen.put_back.iter();
    let is_changed = put_back.all(|it| *it == Sight::Seen(false));
    if asked.is_some() && shows && is_changed {
        confirmed(turn);
    } else if expired(turn) {
        let late = with_last_try(turn, "timed out before the fault took full effect");
        turn.revert("InjectionUnconfirmed", &late);
    } else if asked.is_none() && !hit.is_empty() {
        let changed = format!("{} changed before injection", hit.join(", "));
        turn.skip("TargetDrift", &changed);
    } else if asked.is_some() && !hit.is_empty() && is_put_back(turn) {
        // An operator or autoscaler restores the original state. Applying the change again would
        // hit again.
        turn.revert(
            "InjectionUnconfirmed",
            "the injected change was reverted externally",
        );
    } else if asked.is_some() && !hit.is_empty() && !is_changed {
        // It is unknown whether the change was reverted.
        turn.wait(LOOK);
    } else if asked.is_some() || may_begin(turn) {
        go_on(turn);
    }
}

/// Applies the outstanding part of the fault, provided that enough members stay ready.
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

/// Whether the fault may be injected now: nothing has changed since the reservation, and the
/// deadline has not passed.
///
/// Otherwise waits until the deadline, or ends the run. The run counts as never injected unless
/// injection was already requested.
fn may_begin(turn: &mut Turn<'_>) -> bool {
    let asked = turn.run.status.asked_at.is_some();
    let by = turn.run.status.inject_by.map(|by| by.0);
    let unfit = unfit(turn);
    if by.is_none_or(|by| turn.now >= by) {
        let late = "timed out before the fault could be injected; create a new run";
        let late = with_last_try(turn, late);
        match unfit.filter(|_| !asked) {
            Some(why) => turn.skip("NotHealthy", &why),
            // The last request may still be in flight. Once this status is stored, the fence
            // rejects it.
            None => turn.close(OutcomeWord::Error, "NotInjected", &late),
        }
        return false;
    }
    let drift = turn.subject().and_then(|subject| drift(turn, subject));
    match (drift, asked) {
        (Some(drift), false) => turn.skip("TargetDrift", &drift),
        // The requested fault may have caused the drift.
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
            turn.revert("ObjectGone", "the chaos object was deleted externally");
        }
        (Sight::Seen(Some(it)), None) if !it.own && turn.run.status.asked_at.is_none() => {
            let taken = "an object with the same name exists and does not belong to this run";
            turn.close(OutcomeWord::Error, "NameTaken", taken);
        }
        // The run's own object may have existed briefly and had an effect.
        (Sight::Seen(Some(it)), None) if !it.own => turn.revert(REPLACED.0, REPLACED.1),
        (Sight::Seen(Some(it)), None) => {
            if let Some(object) = &mut turn.next.chaos_object {
                object.uid = Some(it.uid.clone());
            }
            turn.tell("created the chaos object");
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
        // The tool's report is the only evidence here. Where pods show the effect, they take
        // precedence.
        ToolState::Void if turn.plan.evidence == Evidence::ToolAlone => {
            turn.revert(
                "InjectionUnconfirmed",
                "the chaos object finished without injecting the fault",
            );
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
        turn.revert(
            "InjectionUnconfirmed",
            "timed out waiting for the fault to take effect",
        );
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
        Evidence::Pods => format!("injected; observed on {}", hit.join(", ")),
        Evidence::ToolAlone => {
            "injected, as reported by the tool (not verified on the pods)".to_owned()
        }
    };
    turn.enter(PhaseWord::Active, &what);
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{made, run, seen, sighting};
    use super::*;
    use crate::run::observed::{Observed, Subject};

    /// Returns an observation in which the database's operator is busy.
    fn busy() -> Observed {
        let mut seen = seen(Sight::Seen(true));
        if let Sight::Seen(subject) = &mut seen.subject {
            subject.busy = Some("an upgrade is in progress".to_owned());
        }
        seen
    }

    /// The tool reached the object only after its duration had elapsed.
    #[test]
    fn what_was_over_before_it_had_begun_is_not_taken_for_injected() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        // In the second row the pods are the evidence, and one of them was replaced.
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

    /// One of the pods was replaced.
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
