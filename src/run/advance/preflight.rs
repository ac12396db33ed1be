//! The `Preflight` phase: all checks must pass continuously for the stability period.

use std::time::Duration;

use super::replication;
use super::transition::Transition;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::sanctioned::PreRunBackup;
use crate::api::experiment::status::{
    CheckOutcome, CheckStatus, DefaultProbeStatus, RunBackupStatus, RunPhase,
};
use crate::base::calendar::{format_duration, format_measured};
use crate::model::assessment::is_recent;
use crate::run::default_probe;
use crate::run::narrative::{Reported, preflight_summary};
use crate::run::observed::{BackupState, Check, Observation, ProbeResult, RunSubject};
use crate::run::plan::Plan;

/// Reason used when more than one member accepts writes.
pub(super) const SPLIT_BRAIN: &str = "SplitBrain";

/// Reason used when a dependency of the database fails that no experiment has touched.
pub(super) const UNRELATED_FAILURE: &str = "UnrelatedFailure";

/// Reason used when the database's operator has an operation in progress.
pub(super) const BUSY: &str = "Busy";

/// Minimum number of passing samples in the stability period.
const MIN_SAMPLES: u32 = 3;

/// Time for which the database must be healthy before a default probe that fails is given up.
const DEFAULT_PROBE_PATIENCE: Duration = Duration::from_secs(15);

/// The checks without which no probe can be expected to write.
const HEALTH_CHECKS: [&str; 3] = ["NotReady", "Unhealthy", "NoPrimary"];

pub(super) fn step(transition: &mut Transition<'_>) {
    let checks = checks(transition);
    let bad = checks.iter().find(|it| it.result == CheckOutcome::Bad);
    let bad = bad.map(|it| (it.name.clone(), it.seen.clone()));
    let pending = checks.iter().find(|it| it.result != CheckOutcome::Good);
    let pending = pending.map(|it| (it.name.clone(), it.seen.clone()));
    let at = Rfc3339Time(transition.now);
    transition.next.checks = checks
        .into_iter()
        .map(|check| mark_unreported(transition, check))
        .chain(replication::unverified_check(transition))
        .map(|it| check_status(transition, it, at))
        .collect();
    if let Some((name, detail)) = bad {
        return transition.skip(&name, &detail);
    }
    drop_failing_default_probe(transition);
    transition.next.good_since = match &pending {
        Some(_) => None,
        None => Some(transition.next.good_since.unwrap_or(at)),
    };
    let before = transition.next.good_looks.unwrap_or(0);
    let samples = pending.is_none().then(|| before.saturating_add(1));
    transition.next.good_looks = samples;
    // Elapsed time without observations proves nothing.
    let needed = if transition.plan.stable_before.is_zero() { 1 } else { MIN_SAMPLES };
    let enough_samples = samples.unwrap_or(0) >= needed;
    let good = transition.next.good_since.map(|since| transition.since(Some(since.0)));
    let late = transition.elapsed() > transition.plan.preflight;
    match (good, pending) {
        (Some(good), _) if good >= transition.plan.stable_before && enough_samples => {
            finish_preflight(transition);
        }
        (_, Some((name, detail))) if late => transition.skip(&name, &detail),
        (_, None) if late => {
            transition.skip("Unstable", "the target did not stay healthy for preflight.stableFor");
        }
        _ => transition.wait(poll_interval(transition.plan.stable_before)),
    }
}

/// Lets the run go on without the default probe if that cannot write to a healthy database. The author has not asked
/// for it, so its login may well lack a privilege.
fn drop_failing_default_probe(transition: &mut Transition<'_>) {
    let checks = &transition.next.checks;
    let name = format!("Probe:{}", default_probe::NAME);
    let Some(probe) = checks.iter().find(|check| check.name == name) else { return };
    if !transition.next.has_default_probe() || probe.result == CheckOutcome::Good {
        return;
    }

    let patience = DEFAULT_PROBE_PATIENCE.min(transition.plan.preflight / 2);
    let has_passed_for_long = |name: &&str| {
        checks.iter().any(|check| {
            check.name == *name
                && check.result == CheckOutcome::Good
                && transition.since(Some(check.at.0)) >= patience
        })
    };

    // One failure after a success is no sign of a wrong login.
    let has_just_passed = transition.run.status.good_since.is_some();
    if HEALTH_CHECKS.iter().all(has_passed_for_long) && !has_just_passed {
        let message = Some(format!("it could not write: {}", probe.seen));
        transition.next.default_probe = Some(DefaultProbeStatus { enabled: false, message });
    }
}

/// Changes the result of a check that had nothing to go by. It does not hold up the run.
fn mark_unreported(transition: &Transition<'_>, passed: Check) -> Check {
    let gap = transition.subject().and_then(|subject| {
        let reported = Reported { roles: subject.reports_writers(), lag: subject.lag.is_some() };
        reported.gap(&passed.name, &transition.run.spec)
    });
    match gap {
        Some(gap) if passed.result == CheckOutcome::Good => {
            check(&passed.name, CheckOutcome::Unknown, gap)
        }
        Some(_) | None => passed,
    }
}

/// Returns a polling interval that samples the stability period several times.
fn poll_interval(stable: Duration) -> Duration {
    (stable / MIN_SAMPLES).max(Duration::from_secs(1))
}

/// Converts a check to its status entry. The timestamp is kept while the result is unchanged.
pub(super) fn check_status(
    transition: &Transition<'_>,
    check: Check,
    now: Rfc3339Time,
) -> CheckStatus {
    let before = transition.run.status.checks.iter();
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
fn finish_preflight(transition: &mut Transition<'_>) {
    let plan = transition.plan;
    let fresh = match &transition.observed.backup {
        BackupState::At { finished, .. } => {
            let is_fresh = |max| is_recent(*finished, max, transition.now) == Some(true);
            plan.max_age.is_some_and(is_fresh).then_some(*finished)
        }
        BackupState::Running
        | BackupState::Failed(_)
        | BackupState::Never
        | BackupState::Unknown(_) => None,
    };
    let (phase, backup) = match (plan.backup, fresh) {
        (PreRunBackup::Never, _) => (RunPhase::Reserving, ""),
        (PreRunBackup::IfStale, Some(finished)) => {
            transition.next.backup =
                Some(RunBackupStatus { name: None, finished_at: Some(Rfc3339Time(finished)) });
            (RunPhase::Reserving, "; the latest backup is recent enough")
        }
        (PreRunBackup::IfStale, None) | (PreRunBackup::Always, _)
            if transition.run.spec.dry_run =>
        {
            (RunPhase::Reserving, "; a backup would be taken (dry run)")
        }
        (PreRunBackup::IfStale, None) | (PreRunBackup::Always, _) => {
            transition.next.backup = Some(RunBackupStatus {
                name: Some(transition.run.backup_name()),
                finished_at: None,
            });
            (RunPhase::BackingUp, "; taking a backup")
        }
    };
    let message = preflight_summary(&transition.next.checks) + backup;
    transition.enter(phase, &message);
}

/// Evaluates all checks. A `Bad` result skips the run; any other that is not `Good` is awaited.
fn checks(transition: &Transition<'_>) -> Vec<Check> {
    let mut all = match &transition.observed.subject {
        Observation::Blind(error) => vec![check("Unseen", CheckOutcome::Unknown, error)],
        Observation::Seen(subject) => subject_checks(subject, transition),
    };
    if transition.plan.backup == PreRunBackup::Never
        && let Some(max) = transition.plan.max_age
    {
        all.push(backup_check(transition, max));
    }
    all.extend(other_checks(transition));
    all
}

/// Returns the checks and probes, other than those of the subject, that must pass until injection.
pub(super) fn other_checks(transition: &Transition<'_>) -> Vec<Check> {
    let probes = transition.observed.probes.iter().map(probe_check);
    transition
        .observed
        .checks
        .iter()
        .cloned()
        .chain(probes)
        .chain(replication::settled_check(transition))
        .collect()
}

/// Returns the health checks of the subject, which must pass before injection and again for
/// recovery.
pub(super) fn subject_checks(subject: &RunSubject, transition: &Transition<'_>) -> Vec<Check> {
    let ready = subject.ready();
    let size = subject.size;
    let writers = transition.writers(subject);
    let primary = writers != Some(0) && !subject.is_read_only();
    let awaited = |name: &str, good: bool, detail: String| {
        let result = if good { CheckOutcome::Good } else { CheckOutcome::Waiting };
        check(name, result, &detail)
    };
    let unless = |name: &str, problem: Option<&String>, otherwise: &str| {
        let detail = problem.map_or(otherwise, String::as_str);
        awaited(name, problem.is_none(), detail.to_owned())
    };
    let mut all = vec![
        awaited(
            "NotReady",
            subject.has_all_members() && size > 0,
            format!("{ready} of {size} members are ready"),
        ),
        unless("Unhealthy", subject.unhealthy.as_ref(), "reports no health problem"),
        awaited(
            "NoPrimary",
            primary,
            if primary { "a member accepts writes" } else { "no ready member is the primary" }
                .to_owned(),
        ),
        split_brain_check(subject, writers),
        unless(UNRELATED_FAILURE, subject.failing.as_ref(), "no dependency is failing"),
        unless(BUSY, subject.busy.as_ref(), "no operation is in progress"),
    ];
    all.extend(replication::checks(subject, transition));
    all.push(lag_check(subject, transition.plan));
    all
}

/// Checks that at most one member accepts writes, according to the members and to their labels.
fn split_brain_check(subject: &RunSubject, labelled: Option<usize>) -> Check {
    if let Some(detail) = subject.split_brain() {
        return check(SPLIT_BRAIN, CheckOutcome::Waiting, detail);
    }
    let result =
        if labelled.is_none_or(|it| it < 2) { CheckOutcome::Good } else { CheckOutcome::Waiting };
    let detail = match labelled {
        Some(count) => &format!("members that accept writes: {count}"),
        None if subject.reports_writers() => "no members write independently of each other",
        None => "member roles are not reported",
    };
    check(SPLIT_BRAIN, result, detail)
}

/// Checks replication lag. An unreported lag passes unless the spec sets `maxLag` explicitly.
fn lag_check(subject: &RunSubject, plan: &Plan) -> Check {
    let health = subject.replication.as_ref();
    let slowest = health.and_then(|it| it.lag.as_ref());
    let slowest = slowest.map_or("a replica", |(name, _)| name);
    let (result, detail) = match subject.lag {
        Some(lag) if lag > plan.max_lag => {
            (CheckOutcome::Waiting, format!("{slowest} is {} behind", format_measured(lag)))
        }
        Some(_) if health.is_some_and(|health| !health.broken.is_empty()) => (
            CheckOutcome::Good,
            "only the members that replicate have a lag, which is within the limit".to_owned(),
        ),
        Some(_) => (CheckOutcome::Good, "replication lag is within the limit".to_owned()),
        // An outstanding sample is awaited by itself.
        None if plan.lag_matters && !subject.is_sampling() => (
            CheckOutcome::Unknown,
            "replication lag is not reported, but preflight.maxLag is set".to_owned(),
        ),
        None => (CheckOutcome::Good, "replication lag is not reported".to_owned()),
    };
    check("Lagging", result, &detail)
}

fn backup_check(transition: &Transition<'_>, max: Duration) -> Check {
    let (result, detail) = match &transition.observed.backup {
        BackupState::At { finished, .. } => match is_recent(*finished, max, transition.now) {
            Some(true) => (CheckOutcome::Good, format!("the latest backup finished at {finished}")),
            Some(false) => (
                CheckOutcome::Bad,
                format!(
                    "the latest backup finished at {finished}, which exceeds the maximum age of {}",
                    format_duration(max)
                ),
            ),
            None => (
                CheckOutcome::Unknown,
                format!("the latest backup reports a completion time in the future: {finished}"),
            ),
        },
        BackupState::Running => (CheckOutcome::Waiting, "a backup is in progress".to_owned()),
        BackupState::Failed(error) | BackupState::Unknown(error) => {
            (CheckOutcome::Unknown, error.clone())
        }
        BackupState::Never => (CheckOutcome::Bad, "no backup exists".to_owned()),
    };
    check("BackupStale", result, &detail)
}

/// Converts a probe result to a check. A breach is awaited, since a failing probe or an
/// out-of-bounds metric may recover.
pub(super) fn probe_check(probe: &ProbeResult) -> Check {
    let result = match probe.result {
        CheckOutcome::Bad => CheckOutcome::Waiting,
        other @ (CheckOutcome::Good | CheckOutcome::Waiting | CheckOutcome::Unknown) => other,
    };
    check(&format!("Probe:{}", probe.name), result, &probe.seen)
}

fn check(name: &str, result: CheckOutcome, detail: &str) -> Check {
    Check { name: name.to_owned(), result, seen: detail.to_owned() }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{observed, run};
    use super::*;

    #[test]
    fn backup_is_fresh_up_to_max_age() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let mut run = run(false, now);
        run.plan.backup = PreRunBackup::IfStale;
        run.plan.max_age = Some(Duration::from_hours(1));
        let mut observed = observed(Observation::Seen(false));
        observed.backup =
            BackupState::At { finished: "2026-10-01T09:00:00Z".parse().unwrap(), own: false };
        let mut transition = Transition::new(&run, &observed, now);
        let results =
            [60, 59].map(|limit| backup_check(&transition, Duration::from_mins(limit)).result);
        assert_eq!(results, [CheckOutcome::Good, CheckOutcome::Bad]);
        finish_preflight(&mut transition);
        assert_eq!(transition.next.phase, RunPhase::Reserving);
    }

    #[test]
    fn check_keeps_timestamp_only_while_unchanged() {
        let now: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        let before = Rfc3339Time(Timestamp::UNIX_EPOCH);
        let mut run = run(false, now);
        run.status.checks = vec![CheckStatus {
            name: "NotReady".to_owned(),
            result: CheckOutcome::Waiting,
            seen: "1 of 3".to_owned(),
            at: before,
        }];
        let observed = observed(Observation::Seen(false));
        let transition = Transition::new(&run, &observed, now);
        let rows = [
            ("NotReady", CheckOutcome::Waiting, "1 of 3", before),
            ("NotReady", CheckOutcome::Waiting, "2 of 3", Rfc3339Time(now)),
            ("NotReady", CheckOutcome::Good, "1 of 3", Rfc3339Time(now)),
            ("Unhealthy", CheckOutcome::Waiting, "1 of 3", Rfc3339Time(now)),
        ];
        for (name, result, detail, at) in rows {
            let status = check_status(&transition, check(name, result, detail), Rfc3339Time(now));
            assert_eq!(status.at, at, "{name} {result:?} {detail}");
        }
    }

    #[test]
    fn lag_passes_up_to_max_lag() {
        let plan = run(false, Timestamp::UNIX_EPOCH).plan;
        let limit = plan.max_lag;
        let lags = [limit, limit + Duration::from_secs(1)];
        let results = lags.map(|lag| {
            let subject = RunSubject { lag: Some(lag), ..RunSubject::default() };
            lag_check(&subject, &plan).result
        });
        assert_eq!(results, [CheckOutcome::Good, CheckOutcome::Waiting]);
    }

    #[test]
    fn preflight_timeout_skips_run_as_unstable() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        let observed = observed(Observation::Seen(false));
        let limit = run.plan.preflight;
        let reasons = [limit, limit + Duration::from_secs(1)].map(|ago| {
            run.status.since = Some(Rfc3339Time(now - ago));
            let mut transition = Transition::new(&run, &observed, now);
            step(&mut transition);
            transition.next.reason
        });
        assert_eq!(reasons, [None, Some("Unstable".to_owned())]);
    }

    #[test]
    fn backup_check_requires_a_finished_backup() {
        let now = Timestamp::UNIX_EPOCH;
        let hour = Duration::from_hours(1);
        let run = run(false, now);
        let mut observed = observed(Observation::Seen(false));
        let in_future = BackupState::At { finished: now + Duration::from_hours(24), own: false };
        for (newest, expected) in [
            (in_future, CheckOutcome::Unknown),
            (BackupState::Running, CheckOutcome::Waiting),
            (BackupState::Failed("no space left".to_owned()), CheckOutcome::Unknown),
            (BackupState::Unknown("request timed out".to_owned()), CheckOutcome::Unknown),
            (BackupState::Never, CheckOutcome::Bad),
        ] {
            observed.backup = newest;
            let check = backup_check(&Transition::new(&run, &observed, now), hour);
            assert_eq!(check.result, expected, "{}", check.seen);
        }
    }

    #[test]
    fn one_sample_suffices_without_stability_period() {
        let now = Timestamp::UNIX_EPOCH;
        let mut run = run(false, now);
        run.status.phase = RunPhase::Preflight;
        run.plan.backup = PreRunBackup::Never;
        run.plan.stable_before = Duration::ZERO;
        let observed = observed(Observation::Seen(false));
        let mut transition = Transition::new(&run, &observed, now);
        step(&mut transition);
        assert_eq!(transition.next.phase, RunPhase::Reserving);
    }
}
