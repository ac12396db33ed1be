//! What must hold before: all of it, for a while without a break.

use std::time::Duration;

use super::turn::Turn;
use crate::policy::age_of;
use crate::policy::spec::values::Moment;
use crate::run::observed::{Answers, Backup, Check, Sight, Subject};
use crate::run::plan::Plan;
use crate::run::spec::sanctioned::BackupWord;
use crate::run::spec::status::{BackupTaken, CheckStatus, PhaseWord, ResultWord};

/// More than one member takes writes.
pub(super) const SPLIT_BRAIN: &str = "SplitBrain";

/// Something fails that a database needs, and that no experiment has touched.
pub(super) const UNRELATED: &str = "UnrelatedFailure";

/// Its operator is at work.
pub(super) const BUSY: &str = "Busy";

/// How many looks make a while.
const LOOKS: u32 = 3;

pub(super) fn step(turn: &mut Turn<'_>) {
    let checks = checks(turn);
    let bad = checks.iter().find(|it| it.result == ResultWord::Bad);
    let bad = bad.map(|it| (it.name.clone(), it.seen.clone()));
    let open = checks.iter().find(|it| it.result != ResultWord::Good);
    let open = open.map(|it| (it.name.clone(), it.seen.clone()));
    let at = Moment(turn.now);
    turn.next.checks = checks.into_iter().map(|it| noted(turn, it, at)).collect();
    if let Some((name, seen)) = bad {
        return turn.skip(&name, &seen);
    }
    turn.next.good_since = match &open {
        Some(_) => None,
        None => Some(turn.next.good_since.unwrap_or(at)),
    };
    let before = turn.next.good_looks.unwrap_or(0);
    let looks = open.is_none().then(|| before.saturating_add(1));
    turn.next.good_looks = looks;
    // Time that passes while nobody looks shows nothing.
    let needed = if turn.plan.stable_before.is_zero() {
        1
    } else {
        LOOKS
    };
    let seen = looks.unwrap_or(0) >= needed;
    let good = turn.next.good_since.map(|since| turn.since(Some(since.0)));
    let late = turn.elapsed() > turn.plan.preflight;
    match (good, open) {
        (Some(good), _) if good >= turn.plan.stable_before && seen => ready(turn),
        (_, Some((name, seen))) if late => turn.skip(&name, &seen),
        (_, None) if late => turn.skip("Unstable", "it was not healthy for long enough"),
        _ => turn.wait(look(turn.plan.stable_before)),
    }
}

/// How often it is looked at, so that a while is seen in several looks.
fn look(stable: Duration) -> Duration {
    (stable / LOOKS).max(Duration::from_secs(1))
}

/// A check as it is noted, with the instant at which its result came to be.
fn noted(turn: &Turn<'_>, check: Check, now: Moment) -> CheckStatus {
    let before = turn.run.status.checks.iter();
    let same = before
        .filter(|it| it.name == check.name && it.result == check.result && it.seen == check.seen)
        .map(|it| it.at);
    CheckStatus {
        at: same.min_by_key(|at| at.0).unwrap_or(now),
        name: check.name,
        result: check.result,
        seen: check.seen,
    }
}

/// Everything holds: a backup is made, or victims are chosen.
fn ready(turn: &mut Turn<'_>) {
    let plan = turn.plan;
    let fresh = match &turn.seen.backup {
        Backup::At { finished, .. } => {
            let age = age_of(*finished, turn.now);
            let young = |max: Duration| age.is_some_and(|age| age <= max);
            plan.max_age.is_some_and(young).then_some(*finished)
        }
        Backup::Running | Backup::Failed(_) | Backup::Never | Backup::Unknown(_) => None,
    };
    match (plan.backup, fresh) {
        (BackupWord::Never, _) => turn.enter(PhaseWord::Reserving, "what must hold before holds"),
        (BackupWord::IfStale, Some(finished)) => {
            turn.next.backup = Some(BackupTaken {
                name: None,
                finished_at: Some(Moment(finished)),
            });
            turn.enter(PhaseWord::Reserving, "the newest backup is new enough");
        }
        (BackupWord::IfStale, None) | (BackupWord::Always, _) if turn.run.spec.dry_run => {
            turn.enter(PhaseWord::Reserving, "a backup would be made");
        }
        (BackupWord::IfStale, None) | (BackupWord::Always, _) => {
            turn.next.backup = Some(BackupTaken {
                name: Some(turn.run.backup_name()),
                finished_at: None,
            });
            turn.enter(PhaseWord::BackingUp, "a backup is made");
        }
    }
}

/// All that is looked at. A bad one ends the run, the others are awaited.
fn checks(turn: &Turn<'_>) -> Vec<Check> {
    let mut all = match &turn.seen.subject {
        Sight::Blind(why) => vec![check("Unseen", ResultWord::Unknown, why)],
        Sight::Seen(subject) => of_subject(subject, turn),
    };
    if turn.plan.backup == BackupWord::Never
        && let Some(max) = turn.plan.max_age
    {
        all.push(backup(turn, max));
    }
    all.extend(of_others(turn));
    all
}

/// What has to hold beside the database, until it is hurt.
pub(super) fn of_others(turn: &Turn<'_>) -> Vec<Check> {
    let probes = turn.seen.probes.iter().map(probe);
    turn.seen.checks.iter().cloned().chain(probes).collect()
}

/// What of a database has to hold before it is hurt, and after.
pub(super) fn of_subject(subject: &Subject, turn: &Turn<'_>) -> Vec<Check> {
    let (ready, size) = (subject.ready(), subject.size);
    let writers = turn.writers(subject);
    let primary = writers != Some(0);
    let awaited = |name: &str, good: bool, seen: String| {
        let result = if good {
            ResultWord::Good
        } else {
            ResultWord::Waiting
        };
        check(name, result, &seen)
    };
    let unless = |name: &str, told: Option<&String>, otherwise: &str| {
        let seen = told.map_or(otherwise, String::as_str);
        awaited(name, told.is_none(), seen.to_owned())
    };
    vec![
        awaited(
            "NotReady",
            ready >= size && size > 0,
            format!("{ready} of {size} members are ready"),
        ),
        unless(
            "Unhealthy",
            subject.unhealthy.as_ref(),
            "healthy by its own word",
        ),
        awaited(
            "NoPrimary",
            primary,
            if primary {
                "a member takes writes"
            } else {
                "no ready member is the primary"
            }
            .to_owned(),
        ),
        awaited(
            SPLIT_BRAIN,
            writers.is_none_or(|it| it < 2),
            writers.map_or("nobody tells who takes writes".to_owned(), |it| {
                format!("{it} members take writes")
            }),
        ),
        unless(
            UNRELATED,
            subject.failing.as_ref(),
            "nothing fails that it needs",
        ),
        unless(BUSY, subject.busy.as_ref(), "nothing keeps it busy"),
        lagging(subject.lag, turn.plan),
    ]
}

/// Whether replicas keep up. Where nothing tells, only who has asked for that has to know.
fn lagging(lag: Option<Duration>, plan: &Plan) -> Check {
    let (result, seen) = match lag {
        Some(lag) if lag > plan.max_lag => {
            (ResultWord::Waiting, format!("a replica is {lag:?} behind"))
        }
        Some(_) => (ResultWord::Good, "replicas keep up".to_owned()),
        None if plan.lag_matters => (
            ResultWord::Unknown,
            "nothing tells how far replicas are behind".to_owned(),
        ),
        None => (
            ResultWord::Good,
            "nothing tells that replicas are behind".to_owned(),
        ),
    };
    check("Lagging", result, &seen)
}

fn backup(turn: &Turn<'_>, max: Duration) -> Check {
    let (result, seen) = match &turn.seen.backup {
        Backup::At { finished, .. } => match age_of(*finished, turn.now) {
            Some(age) if age <= max => (
                ResultWord::Good,
                format!("the newest finished at {finished}"),
            ),
            Some(_) => (
                ResultWord::Bad,
                format!("the newest finished at {finished}, and may be {max:?} old"),
            ),
            None => (
                ResultWord::Unknown,
                format!("the newest says it finished at {finished}, which is yet to come"),
            ),
        },
        Backup::Running => (ResultWord::Waiting, "one is being made".to_owned()),
        Backup::Failed(why) | Backup::Unknown(why) => (ResultWord::Unknown, why.clone()),
        Backup::Never => (ResultWord::Bad, "there is none".to_owned()),
    };
    check("BackupStale", result, &seen)
}

/// A probe that fails may come to succeed; a figure out of its bounds may come back.
fn probe(answers: &Answers) -> Check {
    let result = match answers.result {
        ResultWord::Bad => ResultWord::Waiting,
        other @ (ResultWord::Good | ResultWord::Waiting | ResultWord::Unknown) => other,
    };
    check(&format!("Probe:{}", answers.name), result, &answers.seen)
}

fn check(name: &str, result: ResultWord, seen: &str) -> Check {
    Check {
        name: name.to_owned(),
        result,
        seen: seen.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{run, seen};
    use super::*;

    #[test]
    fn a_backup_is_new_enough_up_to_its_greatest_age() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let mut run = run(false, now);
        run.plan.backup = BackupWord::IfStale;
        run.plan.max_age = Some(Duration::from_hours(1));
        let mut seen = seen(Sight::Seen(false));
        seen.backup = Backup::At {
            finished: "2026-10-01T09:00:00Z".parse().unwrap(),
            own: false,
        };
        let mut turn = Turn::new(&run, &seen, now);
        let results = [60, 59].map(|most| backup(&turn, Duration::from_mins(most)).result);
        assert_eq!(results, [ResultWord::Good, ResultWord::Bad]);
        ready(&mut turn);
        assert_eq!(turn.next.phase, PhaseWord::Reserving);
    }

    #[test]
    fn a_check_keeps_its_instant_only_while_it_shows_the_same() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let before = Moment(Timestamp::UNIX_EPOCH);
        let mut run = run(false, now);
        run.status.checks = vec![CheckStatus {
            name: "NotReady".to_owned(),
            result: ResultWord::Waiting,
            seen: "1 of 3".to_owned(),
            at: before,
        }];
        let seen = seen(Sight::Seen(false));
        let turn = Turn::new(&run, &seen, now);
        let rows = [
            ("NotReady", ResultWord::Waiting, "1 of 3", before),
            ("NotReady", ResultWord::Waiting, "2 of 3", Moment(now)),
            ("NotReady", ResultWord::Good, "1 of 3", Moment(now)),
            ("Unhealthy", ResultWord::Waiting, "1 of 3", Moment(now)),
        ];
        for (name, result, shown, at) in rows {
            let noted = noted(&turn, check(name, result, shown), Moment(now));
            assert_eq!(noted.at, at, "{name} {result:?} {shown}");
        }
    }

    #[test]
    fn a_replica_may_lag_behind_as_far_as_is_said_and_no_further() {
        let plan = run(false, Timestamp::UNIX_EPOCH).plan;
        let most = plan.max_lag;
        let lags = [most, most + Duration::from_secs(1)];
        let results = lags.map(|lag| lagging(Some(lag), &plan).result);
        assert_eq!(results, [ResultWord::Good, ResultWord::Waiting]);
    }

    #[test]
    fn a_database_that_is_not_healthy_for_long_enough_in_time_is_unstable() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        let seen = seen(Sight::Seen(false));
        let most = run.plan.preflight;
        let reasons = [most, most + Duration::from_secs(1)].map(|ago| {
            run.status.since = Some(Moment(now - ago));
            let mut turn = Turn::new(&run, &seen, now);
            step(&mut turn);
            turn.next.reason
        });
        assert_eq!(reasons, [None, Some("Unstable".to_owned())]);
    }

    #[test]
    fn no_backup_is_good_that_is_not_known_to_be_finished() {
        let (now, hour) = (Timestamp::UNIX_EPOCH, Duration::from_hours(1));
        let run = run(false, now);
        let mut seen = seen(Sight::Seen(false));
        let to_come = Backup::At {
            finished: now + Duration::from_hours(24),
            own: false,
        };
        for (newest, expected) in [
            (to_come, ResultWord::Unknown),
            (Backup::Running, ResultWord::Waiting),
            (Backup::Failed("no room".to_owned()), ResultWord::Unknown),
            (Backup::Unknown("no answer".to_owned()), ResultWord::Unknown),
            (Backup::Never, ResultWord::Bad),
        ] {
            seen.backup = newest;
            let found = backup(&Turn::new(&run, &seen, now), hour);
            assert_eq!(found.result, expected, "{}", found.seen);
        }
    }

    #[test]
    fn one_good_look_is_enough_where_no_while_is_asked_for() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.phase = PhaseWord::Preflight;
        run.plan.backup = BackupWord::Never;
        run.plan.stable_before = Duration::ZERO;
        let seen = seen(Sight::Seen(false));
        let mut turn = Turn::new(&run, &seen, now);
        step(&mut turn);
        assert_eq!(turn.next.phase, PhaseWord::Reserving);
    }
}
