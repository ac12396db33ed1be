//! The `Verifying` phase: waits for recovery and measures it. Recovery happened between the last
//! failing sample and the first sample from which all checks kept passing.

use std::time::Duration;

use jiff::Timestamp;

use super::active::EXCESS;
use super::preflight::{BUSY, SPLIT_BRAIN, of_subject};
use super::reverting;
use super::turn::{OVER, Turn};
use crate::policy::spec::values::Moment;
use crate::run::spec::recovery::{BoundsStatus, RecoveryStatus};
use crate::run::spec::status::{OutcomeWord, ResultWord};

pub(super) fn step(turn: &mut Turn<'_>) {
    let Some(before) = turn.run.status.recovery.clone() else {
        return;
    };
    let mut missing = missing(turn);
    if goes_on(turn) {
        let again = "the fault is in effect again".to_owned();
        missing.get_or_insert_default().push(again);
    }
    turn.hit_again();
    // Two consecutive samples rule out a failover that was observed halfway.
    let split = |list: &[String]| list.iter().any(|it| it.starts_with(SPLIT_BRAIN));
    let again = split(&before.missing) && missing.as_deref().is_some_and(split);
    turn.note_worst(again && !was_split(turn));
    let recovery = match missing {
        None => before.clone(),
        Some(missing) => looked(turn, &before, missing),
    };
    let stable = recovery
        .first_good
        .is_some_and(|good| turn.since(Some(good.0)) >= turn.plan.stable_after);
    let good_by = recovery.first_good.map_or(turn.now, |good| good.0);
    let late = good_by > recovery.deadline.0;
    // Without observations the run cannot know that recovery is late. It gives up one more recovery
    // period after the deadline.
    let given_up = turn.since(Some(recovery.deadline.0)) > turn.plan.recovery;
    let blind = recovery.last_sample != Some(Moment(turn.now));
    turn.next.recovery = Some(recovery);
    if blind && !given_up {
        turn.wait(turn.plan.poll);
    } else if stable || late || blind {
        conclude(turn, stable && !late);
    } else {
        turn.wait(turn.plan.poll);
    }
}

/// Returns whether the fault is in effect again, and if so stops it once more. A tool resumes a
/// stopped fault when someone unpauses the object or reapplies its original manifest.
fn goes_on(turn: &mut Turn<'_>) -> bool {
    let is_seen = turn.seen.object.seen().is_some();
    let revert = turn.run.status.revert.clone().filter(|_| is_seen);
    revert.is_some_and(|revert| !reverting::stop(turn, &revert))
}

/// Whether a split brain was recorded.
fn was_split(turn: &Turn<'_>) -> bool {
    let worst = turn.next.worst.as_ref();
    worst.and_then(|it| it.split_brains).unwrap_or(0) > 0
}

/// Returns the reason and message of anything, other than the fault, that happened to the database
/// even though it recovered.
fn marred(turn: &mut Turn<'_>) -> Option<(&'static str, String)> {
    if let Some(name) = turn.hit_again() {
        return Some((EXCESS, format!("{name} was replaced more than once")));
    }
    let before = turn.run.status.generation?;
    let now = turn.subject()?.generation?;
    let changed =
        format!("the target's spec changed during the run (generation {before}, now {now})");
    (now != before).then_some(("InvariantChanged", changed))
}

/// Returns the checks and probes that do not pass yet, or `None` if that is unknown.
fn missing(turn: &Turn<'_>) -> Option<Vec<String>> {
    let subject = turn.subject()?;
    let checks = of_subject(subject, turn).into_iter();
    // A busy operator is a normal part of recovery.
    let awaited = checks.filter(|it| it.name != BUSY && it.result != ResultWord::Good);
    let probes = turn.seen.probes.iter();
    let silent = probes.clone().any(|it| it.result == ResultWord::Unknown);
    let failed = probes
        // A probe that is not yet breached has not succeeded either.
        .filter(|it| matches!(it.result, ResultWord::Bad | ResultWord::Waiting))
        .map(|it| format!("{}: {}", it.name, it.seen));
    let missing: Vec<String> = awaited
        .map(|it| format!("{}: {}", it.name, it.seen))
        .chain(failed)
        .collect();
    // A probe without a result cannot confirm recovery, but other failures still count.
    (!silent || !missing.is_empty()).then_some(missing)
}

/// Returns the recovery status updated with one sample.
fn looked(turn: &Turn<'_>, before: &RecoveryStatus, missing: Vec<String>) -> RecoveryStatus {
    let now = Moment(turn.now);
    let begun = turn.run.status.since.map(|it| it.0);
    let gap = turn.apart(before.last_sample.map(|it| it.0).or(begun));
    let most = turn.plan.poll.saturating_mul(2).max(turn.plan.blind);
    let blind = (gap > most).then_some(gap.as_secs());
    let blind = blind.max(before.blind_seconds);
    let mut after = RecoveryStatus {
        last_sample: Some(now),
        blind_seconds: blind,
        missing,
        ..before.clone()
    };
    if after.missing.is_empty() {
        // If the clock was set back, the healthy period would count as zero until the clock caught
        // up.
        after.first_good = Some(before.first_good.map_or(now, |good| good.min(now)));
    } else {
        after.last_bad = Some(now);
        after.first_good = None;
    }
    after.seconds = after.first_good.map(|good| bounds(&after, good.0));
    after.took = after.seconds.map(|it| format!("{}-{}s", it.low, it.high));
    after
}

/// Returns the bounds of the recovery time: after the last failing sample, and no later than the
/// first passing one.
fn bounds(recovery: &RecoveryStatus, good: Timestamp) -> BoundsStatus {
    let start = recovery.clock_start.0;
    let after = |instant: Timestamp| {
        let took = Duration::try_from(instant.duration_since(start));
        took.unwrap_or(Duration::ZERO)
    };
    let low = recovery.last_bad.map_or(Duration::ZERO, |bad| after(bad.0));
    let high = after(good);
    BoundsStatus {
        low: low.as_secs(),
        high: high.as_secs() + u64::from(high.subsec_nanos() > 0),
    }
}

/// Returns the outcome of a run whose fault was ended early for this reason.
fn early(reason: &str) -> OutcomeWord {
    match reason {
        "InjectionUnconfirmed" => OutcomeWord::Inconclusive,
        "StatusTampered" => OutcomeWord::Error,
        _ => OutcomeWord::Aborted,
    }
}

/// Determines the outcome and closes the run.
fn conclude(turn: &mut Turn<'_>, recovered: bool) {
    let revert = turn.run.status.revert.as_ref();
    let ended = revert.map_or(OVER, |it| it.reason.as_str()).to_owned();
    let recovery = turn.next.recovery.clone();
    let recovery = recovery.as_ref();
    let gap = recovery.and_then(|it| it.blind_seconds);
    let missing = recovery.map_or_else(String::new, |it| it.missing.join("; "));
    let took = recovery.and_then(|it| it.took.clone()).unwrap_or_default();
    let after = if recovered {
        format!("recovered in {took}")
    } else {
        format!("did not recover in time: {missing}")
    };
    let data = turn.seen.probes.iter().find_map(|it| it.data.clone());
    let blind = recovery.and_then(|it| it.last_sample) != Some(Moment(turn.now));
    let marred = marred(turn);
    let intact = data.is_none() && marred.is_none() && !was_split(turn);
    score(turn, recovered, ended == OVER, intact);
    match (data, ended.as_str()) {
        (Some(wrong), _) => turn.close(OutcomeWord::Failed, "DataInconsistency", &wrong),
        (None, _) if was_split(turn) => {
            let message = format!("more than one member accepted writes; {after}");
            turn.close(OutcomeWord::Failed, SPLIT_BRAIN, &message);
        }
        (None, reason) if reason != OVER => {
            let why = turn.next.message.clone().unwrap_or_default();
            turn.close(early(reason), reason, &format!("{why}; {after}"));
        }
        (None, _) if gap.is_some() || blind => {
            let message = "the target could not be observed for too long during recovery";
            turn.close(OutcomeWord::Inconclusive, "ObservationGap", message);
        }
        (None, _) if !recovered => {
            turn.close(OutcomeWord::Failed, "RecoveryDeadlineExceeded", &after);
        }
        (None, _) => match marred {
            Some((reason, why)) => {
                turn.close(OutcomeWord::Failed, reason, &format!("{why}; {after}"));
            }
            None => turn.close(OutcomeWord::Passed, "Recovered", &after),
        },
    }
}

/// Sets the score: the percentage of checks that passed.
fn score(turn: &mut Turn<'_>, recovered: bool, undisturbed: bool, intact: bool) {
    let checks = turn
        .next
        .checks
        .iter()
        .filter(|it| it.result == ResultWord::Good);
    let good = checks.count();
    let known = turn.next.checks.iter();
    let known = known.filter(|it| it.result != ResultWord::Unknown).count();
    let own = [recovered, undisturbed, intact];
    let good = good + own.iter().filter(|it| **it).count();
    let all = known + own.len();
    turn.next.score = u32::try_from(good * 100 / all).ok();
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{run, seen};
    use super::*;
    use crate::run::observed::{Member, Observed, Sight};
    use crate::run::spec::recovery::WorstStatus;
    use crate::run::state::Run;

    const NOW: Timestamp = Timestamp::UNIX_EPOCH;

    fn ago(seconds: u64) -> Moment {
        Moment(NOW - Duration::from_secs(seconds))
    }

    /// Returns a recovery status with this deadline and no samples.
    fn awaited(deadline: Moment) -> RecoveryStatus {
        RecoveryStatus {
            clock_start: Moment(NOW),
            deadline,
            last_bad: None,
            first_good: None,
            last_sample: None,
            blind_seconds: None,
            seconds: None,
            took: None,
            missing: Vec::new(),
        }
    }

    /// Runs one step with this recovery deadline, and returns the reason if the run ends.
    fn ended(run: &mut Run, seen: &Observed, deadline: Moment) -> Option<String> {
        run.status.recovery = Some(awaited(deadline));
        let mut turn = Turn::new(run, seen, NOW);
        step(&mut turn);
        turn.next.reason
    }

    #[test]
    fn what_is_well_only_after_the_deadline_has_not_recovered_in_time() {
        let mut run = run(false, NOW);
        run.plan.stable_after = Duration::ZERO;
        let seen = seen(Sight::Seen(false));
        let reasons = [0, 1].map(|late| ended(&mut run, &seen, ago(late)));
        let expected = ["Recovered", "RecoveryDeadlineExceeded"].map(|it| Some(it.to_owned()));
        assert_eq!(reasons, expected);
    }

    #[test]
    fn who_cannot_look_gives_up_as_long_again_after_the_deadline() {
        let mut run = run(false, NOW);
        let mut seen = seen(Sight::Seen(false));
        seen.subject = Sight::Blind("request timed out".to_owned());
        let reasons = [120, 121].map(|late| ended(&mut run, &seen, ago(late)));
        assert_eq!(reasons, [None, Some("ObservationGap".to_owned())]);
    }

    #[test]
    fn members_that_take_writes_at_once_are_counted_once_and_only_at_two_looks_in_a_row() {
        let mut run = run(false, NOW);
        let mut seen = seen(Sight::Seen(false));
        if let Sight::Seen(subject) = &mut seen.subject {
            subject.has_primary = true;
            subject.members[0].primary = true;
            let other = Member {
                name: "pg-2".to_owned(),
                ..subject.members[0].clone()
            };
            subject.members.push(other);
        }
        let split = || vec![format!("{SPLIT_BRAIN}: members that accept writes: 2")];
        // Failing checks of the previous sample, split brains counted before, and after.
        let rows = [(Vec::new(), 0, 0), (split(), 0, 1), (split(), 1, 1)];
        for (missing, before, after) in rows {
            run.status.recovery = Some(RecoveryStatus {
                missing,
                ..awaited(Moment(NOW))
            });
            run.status.worst = Some(WorstStatus {
                split_brains: Some(before),
                ..WorstStatus::default()
            });
            let mut turn = Turn::new(&run, &seen, NOW);
            step(&mut turn);
            let counted = turn.next.worst.and_then(|it| it.split_brains);
            assert_eq!(counted, Some(after));
        }
    }

    #[test]
    fn a_gap_between_two_looks_is_noted_where_it_is_longer_than_it_may_be() {
        let run = run(false, NOW);
        let seen = seen(Sight::Seen(false));
        let turn = Turn::new(&run, &seen, NOW);
        let gaps = [30, 31].map(|seconds| {
            let before = RecoveryStatus {
                last_sample: Some(ago(seconds)),
                ..awaited(Moment(NOW))
            };
            looked(&turn, &before, Vec::new()).blind_seconds
        });
        assert_eq!(gaps, [None, Some(31)]);
    }

    #[test]
    fn what_has_been_well_since_an_instant_that_is_yet_to_come_is_well_from_now_on() {
        let run = run(false, NOW);
        let seen = seen(Sight::Seen(false));
        let turn = Turn::new(&run, &seen, NOW);
        let later = Moment(NOW + Duration::from_secs(9));
        let since = [ago(9), later].map(|good| {
            let before = RecoveryStatus {
                first_good: Some(good),
                ..awaited(later)
            };
            looked(&turn, &before, Vec::new()).first_good
        });
        assert_eq!(since, [ago(9), Moment(NOW)].map(Some));
    }

    #[test]
    fn a_recovery_took_no_longer_than_the_next_full_second() {
        let recovery = awaited(Moment(NOW));
        let took = [1_000, 1_500].map(|after| {
            let good = NOW + Duration::from_millis(after);
            bounds(&recovery, good).high
        });
        assert_eq!(took, [1, 2]);
    }
}
