//! Repairs a status that the state machine cannot have produced, because it was edited externally.
//! Any fault that may be in effect is still reverted.

use std::time::Duration;

use super::reverting;
use super::turn::Turn;
use crate::policy::spec::values::Moment;
use crate::run::spec::status::{ExperimentRunStatus, OutcomeWord, PhaseWord};

const REASON: &str = "StatusTampered";

/// Repairs an inconsistent status, and returns whether it had to.
pub(super) fn mend(turn: &mut Turn<'_>) -> bool {
    let Some(wrong) = wrong(&turn.run.status) else {
        return false;
    };
    let phase = turn.run.status.phase;
    if phase < PhaseWord::Injecting && !may_be_live(turn) {
        turn.close(OutcomeWord::Error, REASON, wrong);
    } else if phase >= PhaseWord::Closing {
        turn.next.since = Some(Moment(turn.now));
        turn.next.outcome = Some(OutcomeWord::Error);
        turn.next.reason = Some(REASON.to_owned());
        turn.next.message = Some(wrong.to_owned());
    } else if phase == PhaseWord::Verifying {
        verify_anew(turn, wrong);
    } else {
        turn.revert(REASON, wrong);
    }
    turn.wait(Duration::ZERO);
    true
}

/// Restarts the wait for recovery.
///
/// The record that the fault was reverted may be as wrong as the rest, and phases only move
/// forward, so any remains of the fault are ended here. Until then `status.recovery` stays unset,
/// which brings the next step back to this function.
fn verify_anew(turn: &mut Turn<'_>, wrong: &str) {
    let begun = turn.run.status.revert.as_ref();
    if begun.is_none_or(|it| it.reason != REASON) {
        turn.revert(REASON, wrong);
    }
    let Some(revert) = turn.next.revert.clone() else {
        return;
    };
    if reverting::is_ended(turn, &revert) {
        reverting::reverted(turn);
    } else {
        turn.next.phase = PhaseWord::Verifying;
        turn.next.recovery = None;
    }
}

/// Whether anything was injected, regardless of the recorded phase.
fn may_be_live(turn: &Turn<'_>) -> bool {
    let status = &turn.run.status;
    let made = status.chaos_object.as_ref();
    let made = made.is_some_and(|it| it.uid.is_some());
    let seen = turn.seen.object.seen().and_then(Option::as_ref);
    status.injected_at.is_some() || made || seen.is_some_and(|it| it.own)
}

/// Describes what the status lacks for its phase. Fields that a repair does not restore are not
/// required in later phases, or the run would be stuck.
fn wrong(status: &ExperimentRunStatus) -> Option<&'static str> {
    let needs = |from: PhaseWord, there: bool| status.phase < from || there;
    let live = status.phase < PhaseWord::Closing;
    let hurting = (PhaseWord::Injecting..PhaseWord::Reverting).contains(&status.phase);
    let early = status.phase < PhaseWord::Reserving && status.pinned.is_some();
    let set_back = status.phase < PhaseWord::Active && status.injected_at.is_some();
    let rows = [
        (
            !early && !set_back,
            "status has fields of a later phase than status.phase",
        ),
        (
            needs(PhaseWord::Preflight, status.since.is_some()),
            "status.since is missing",
        ),
        (
            !hurting || status.pinned.is_some(),
            "status.pinned is missing",
        ),
        (
            !hurting || status.inject_by.is_some(),
            "status.injectBy is missing",
        ),
        (
            status.phase != PhaseWord::Active
                || (status.injected_at.is_some() && status.fault_ends_at.is_some()),
            "status.injectedAt or status.faultEndsAt is missing",
        ),
        (
            !live || needs(PhaseWord::Reverting, status.revert.is_some()),
            "status.revert is missing",
        ),
        (
            status.phase != PhaseWord::Verifying || status.recovery.is_some(),
            "status.recovery is missing",
        ),
        (
            needs(PhaseWord::Closing, status.outcome.is_some()),
            "status.outcome is missing",
        ),
    ];
    rows.iter()
        .find(|(sound, _)| !sound)
        .map(|(_, wrong)| *wrong)
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{run, seen};
    use super::*;
    use crate::run::observed::Sight;

    #[test]
    fn what_may_have_been_begun_is_ended_where_the_status_was_edited() {
        let mut run = run(false, Timestamp::UNIX_EPOCH);
        run.status.inject_by = None;
        let seen = seen(Sight::Seen(false));
        let mut turn = Turn::new(&run, &seen, Timestamp::UNIX_EPOCH);
        assert!(mend(&mut turn));
        assert_eq!(turn.next.phase, PhaseWord::Reverting);
    }

    #[test]
    fn a_status_is_wrong_that_has_been_further_or_does_not_say_until_when_its_fault_lasts() {
        let now = Some(Moment(Timestamp::UNIX_EPOCH));
        let sound = run(false, Timestamp::UNIX_EPOCH).status;
        assert_eq!(wrong(&sound), None);
        let pinned = ExperimentRunStatus {
            phase: PhaseWord::Preflight,
            ..sound.clone()
        };
        let injected = ExperimentRunStatus {
            injected_at: now,
            ..sound
        };
        let endless = ExperimentRunStatus {
            phase: PhaseWord::Active,
            ..injected.clone()
        };
        let further = "status has fields of a later phase than status.phase";
        let until = "status.injectedAt or status.faultEndsAt is missing";
        let found = [pinned, injected, endless].map(|it| wrong(&it));
        assert_eq!(found, [further, further, until].map(Some));
    }
}
