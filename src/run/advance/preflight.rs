//! The `Preflight` phase: all checks must pass continuously for the stability period.

use std::time::Duration;

use super::turn::Turn;
use crate::policy::age_of;
use crate::policy::spec::values::Moment;
use crate::run::observed::{Answers, Backup, Check, Sight, Subject};
use crate::run::plan::Plan;
use crate::run::spec::sanctioned::BackupWord;
use crate::run::spec::status::{BackupTaken, CheckStatus, PhaseWord, ResultWord};

/// Reason used when more than one member accepts writes.
pub(super) const SPLIT_BRAIN: &str = "SplitBrain";

/// Reason used when a dependency of the database fails that no experiment has touched.
pub(super) const UNRELATED: &str = "UnrelatedFailure";

/// Reason used when the database's operator has an operation in progress.
pub(super) const BUSY: &str = "Busy";

/// Minimum number of passing samples in the stability period.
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
    // Elapsed time without observations proves nothing.
    let needed = if turn.plan.stable_before.is_zero() {
        1
    } else {
        LOOKS
    };
    let enough_samples = looks.unwrap_or(0) >= needed;
    let good = turn.next.good_since.map(|since| turn.since(Some(since.0)));
    let late = turn.elapsed() > turn.plan.preflight;
    match (good, open) {
        (Some(good), _) if good >= turn.plan.stable_before && enough_samples => ready(turn),
        (_, Some((name, seen))) if late => turn.skip(&name, &seen),
        (_, None) if late => turn.skip(
            "Unstable",
            "the target did not stay healthy for preflight.stableFor",
        ),
        _ => turn.wait(look(turn.plan.stable_before)),
    }
}

/// Returns a polling interval that samples the stability period several times.
fn look(stable: Duration) -> Duration {
    (stable / LOOKS).max(Duration::from_secs(1))
}

/// Converts a check to its status entry. The timestamp is kept while the result is unchanged.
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

/// Moves on to `BackingUp` or `Reserving` after all checks have passed.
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
        (BackupWord::Never, _) => turn.enter(PhaseWord::Reserving, "all pre-flight checks passed"),
        (BackupWord::IfStale, Some(finished)) => {
            turn.next.backup = Some(BackupTaken {
                name: None,
                finished_at: Some(Moment(finished)),
            });
            turn.enter(
                PhaseWord::Reserving,
                "all pre-flight checks passed; the latest backup is recent enough",
            );
        }
        (BackupWord::IfStale, None) | (BackupWord::Always, _) if turn.run.spec.dry_run => {
            turn.enter(
                PhaseWord::Reserving,
                "all pre-flight checks passed; a backup would be taken (dry run)",
            );
        }
        (BackupWord::IfStale, None) | (BackupWord::Always, _) => {
            turn.next.backup = Some(BackupTaken {
                name: Some(turn.run.backup_name()),
                finished_at: None,
            });
            turn.enter(
                PhaseWord::BackingUp,
                "all pre-flight checks passed; taking a backup",
            );
        }
    }
}

/// Evaluates all checks. A `Bad` result skips the run; any other that is not `Good` is awaited.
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

/// Returns the checks and probes, other than those of the subject, that must pass until injection.
pub(super) fn of_others(turn: &Turn<'_>) -> Vec<Check> {
    let probes = turn.seen.probes.iter().map(probe);
    turn.seen.checks.iter().cloned().chain(probes).collect()
}

/// Returns the health checks of the subject, which must pass before injection and again for
/// recovery.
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
            "reports no health problem",
        ),
        awaited(
            "NoPrimary",
            primary,
            if primary {
                "a member accepts writes"
            } else {
                "no ready member is the primary"
            }
            .to_owned(),
        ),
        awaited(
            SPLIT_BRAIN,
            writers.is_none_or(|it| it < 2),
            writers.map_or("member roles are not reported".to_owned(), |it| {
                format!("members that accept writes: {it}")
            }),
        ),
        unless(
            UNRELATED,
            subject.failing.as_ref(),
            "no dependency is failing",
        ),
        unless(BUSY, subject.busy.as_ref(), "no operation is in progress"),
        lagging(subject.lag, turn.plan),
    ]
}

/// Checks replication lag. An unreported lag passes unless the spec sets `maxLag` explicitly.
fn lagging(lag: Option<Duration>, plan: &Plan) -> Check {
    let (result, seen) = match lag {
        Some(lag) if lag > plan.max_lag => {
            (ResultWord::Waiting, format!("a replica is {lag:?} behind"))
        }
        Some(_) => (
            ResultWord::Good,
            "replication lag is within the limit".to_owned(),
        ),
        None if plan.lag_matters => (
            ResultWord::Unknown,
            "replication lag is not reported, but preflight.maxLag is set".to_owned(),
        ),
        None => (
            ResultWord::Good,
            "replication lag is not reported".to_owned(),
        ),
    };
    check("Lagging", result, &seen)
}

fn backup(turn: &Turn<'_>, max: Duration) -> Check {
    let (result, seen) = match &turn.seen.backup {
        Backup::At { finished, .. } => match age_of(*finished, turn.now) {
            Some(age) if age <= max => (
                ResultWord::Good,
                format!("the latest backup finished at {finished}"),
            ),
            Some(_) => (
                ResultWord::Bad,
                format!(
                    "the latest backup finished at {finished}, which exceeds the maximum age of {max:?}"
                ),
            ),
            None => (
                ResultWord::Unknown,
                format!("the latest backup reports a completion time in the future: {finished}"),
            ),
        },
        Backup::Running => (ResultWord::Waiting, "a backup is in progress".to_owned()),
        Backup::Failed(why) | Backup::Unknown(why) => (ResultWord::Unknown, why.clone()),
        Backup::Never => (ResultWord::Bad, "no backup exists".to_owned()),
    };
    check("BackupStale", result, &seen)
}

/// Converts a probe result to a check. A breach is awaited, since a failing probe or an
/// out-of-bounds metric may recover.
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
            (
                Backup::Failed("no space left".to_owned()),
                ResultWord::Unknown,
            ),
            (
                Backup::Unknown("request timed out".to_owned()),
                ResultWord::Unknown,
            ),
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
