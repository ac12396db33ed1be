//! Checks of the health that a database reports through SQL.

use std::time::Duration;

use super::members::targets;
use super::transition::Transition;
use crate::api::experiment::status::{CheckOutcome, ExperimentRunStatus, RunPhase};
use crate::run::observed::{Check, RunSubject};
use crate::run::replication::{MemberProblem, ReplicationHealth};

/// Reason used when a ready member does not replicate.
pub(super) const NOT_REPLICATING: &str = "NotReplicating";
/// Reason used when the members' state is in flux, or is not known yet.
const UNSETTLED: &str = "ReplicationUnsettled";
/// Name of the check that lists the members that could not be read.
const UNVERIFIED: &str = "ReplicationUnverified";

/// Time for which a member that is not a target may stop replicating during a fault.
const BYSTANDER_TOLERANCE: Duration = Duration::from_secs(10);

/// Returns the checks that must pass before injection and again for recovery.
pub(super) fn checks(subject: &RunSubject, transition: &Transition<'_>) -> Vec<Check> {
    let Some(health) = &subject.replication else {
        return Vec::new();
    };
    let broken = waiting(NOT_REPLICATING, describe(&health.broken));
    let is_verified = !health.sampling && health.unverified.is_empty();
    let good = is_verified.then(|| Check {
        name: NOT_REPLICATING.to_owned(),
        result: CheckOutcome::Good,
        seen: health.summary.clone(),
    });
    // Before injection, `settled_check` covers this.
    let is_recovering = transition.run.status.phase == RunPhase::Verifying;
    let unsettled = waiting(UNSETTLED, describe(&health.unsettled)).filter(|_| is_recovering);
    broken.or(good).into_iter().chain(unsettled).collect()
}

/// Returns the members that were ready before the fault, if the pre-flight checks read all of them.
pub(crate) fn members_read_in_preflight(status: &ExperimentRunStatus) -> Vec<&str> {
    let is_verified = status
        .checks
        .iter()
        .any(|check| check.name == NOT_REPLICATING && check.result == CheckOutcome::Good);
    let read = status.before.iter().filter(|member| is_verified && member.ready);
    read.map(|member| member.name.as_str()).collect()
}

/// Returns a check that delays injection while the members' state is unsettled or not sampled yet.
pub(super) fn settled_check(transition: &Transition<'_>) -> Option<Check> {
    let health = health(transition)?;
    let sampling = || "the members have not been read yet".to_owned();
    let detail = describe(&health.unsettled).or_else(|| health.sampling.then(sampling));
    waiting(UNSETTLED, detail)
}

/// Returns a check that names the members that could not be read. It does not hold up the run.
pub(super) fn unverified_check(transition: &Transition<'_>) -> Option<Check> {
    let detail = describe(&health(transition)?.unverified)?;
    Some(Check {
        name: UNVERIFIED.to_owned(),
        result: CheckOutcome::Unknown,
        seen: format!("replication is not verified: {detail}"),
    })
}

/// Describes the members, other than targets, that do not replicate although they have a primary to
/// follow, and returns for how long that is tolerated.
pub(super) fn broken_bystanders(transition: &Transition<'_>) -> Option<(String, Duration)> {
    let health = health(transition)?;
    let is_target = |name: &str| targets(transition).any(|it| it.name == name);
    if health.writers.iter().all(|it| is_target(it)) {
        return None;
    }
    let bystanders = health.broken.iter().filter(|it| !is_target(&it.member));
    let detail = describe(&bystanders.cloned().collect::<Vec<_>>())?;
    // After a failover, standbys take a while to follow the new primary.
    let tolerance = if targets(transition).any(|it| it.primary) {
        transition.plan.max_no_primary.max(BYSTANDER_TOLERANCE)
    } else {
        BYSTANDER_TOLERANCE
    };
    Some((detail, tolerance))
}

fn health<'a>(transition: &Transition<'a>) -> Option<&'a ReplicationHealth> {
    transition.subject()?.replication.as_ref()
}

fn waiting(name: &str, detail: Option<String>) -> Option<Check> {
    Some(Check { name: name.to_owned(), result: CheckOutcome::Waiting, seen: detail? })
}

/// Lists problems, naming the members that share one together.
fn describe(problems: &[MemberProblem]) -> Option<String> {
    let groups = problems.chunk_by(|a, b| a.detail == b.detail);
    let groups = groups.filter_map(|group| {
        let names: Vec<&str> = group.iter().map(|it| it.member.as_str()).collect();
        Some(format!("{}: {}", names.join(", "), group.first()?.detail))
    });
    groups.reduce(|all, it| format!("{all}; {it}"))
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{observed, run};
    use super::super::{active, preflight, verifying};
    use super::*;
    use crate::api::common::values::Rfc3339Time;
    use crate::api::experiment::recovery::RecoveryStatus;
    use crate::api::experiment::status::{ExperimentRunStatus, RunOutcome};
    use crate::run::observed::Observation;

    const START: Timestamp = Timestamp::UNIX_EPOCH;

    fn problems(members: &[&str], detail: &str) -> Vec<MemberProblem> {
        let problem =
            |it: &&str| MemberProblem { member: (*it).to_owned(), detail: detail.to_owned() };
        members.iter().map(problem).collect()
    }

    fn broken(members: &[&str], writer: &str) -> ReplicationHealth {
        ReplicationHealth {
            broken: problems(members, "it has no WAL receiver"),
            writers: vec![writer.to_owned()],
            ..ReplicationHealth::default()
        }
    }

    /// Advances a run whose target is `pg-1` every second until it leaves `phase`. Returns its
    /// status and the number of seconds that this took.
    fn finish(phase: RunPhase, health: ReplicationHealth) -> (ExperimentRunStatus, u64) {
        let at = |second| Rfc3339Time(START + Duration::from_secs(second));
        let mut run = run(false, START);
        run.status.phase = phase;
        run.status.injected_at = Some(at(0));
        run.status.fault_ends_at = Some(at(100));
        run.status.recovery = serde_json::from_value::<RecoveryStatus>(
            serde_json::json!({"clockStart": at(0), "deadline": at(120)}),
        )
        .ok();
        let mut observed = observed(Observation::Seen(false));
        if let Observation::Seen(subject) = &mut observed.subject {
            subject.set_replication(health);
        }
        let step = if phase == RunPhase::Preflight {
            preflight::step
        } else if phase == RunPhase::Active {
            active::step
        } else {
            verifying::step
        };
        for second in 0..600 {
            let mut transition = Transition::new(&run, &observed, at(second).0);
            step(&mut transition);
            run.status = transition.finish().status;
            if run.status.phase != phase {
                return (run.status, second);
            }
        }
        panic!("still in {phase:?}");
    }

    #[test]
    fn preflight_skips_run_and_names_members_that_do_not_replicate() {
        let (status, _) = finish(RunPhase::Preflight, broken(&["pg-1", "pg-2"], "pg-0"));
        assert_eq!(status.outcome, Some(RunOutcome::Skipped));
        assert_eq!(status.reason.unwrap(), NOT_REPLICATING);
        assert_eq!(status.message.unwrap(), "pg-1, pg-2: it has no WAL receiver");
    }

    #[test]
    fn lag_check_does_not_speak_for_a_member_that_does_not_replicate() {
        let health = ReplicationHealth {
            lag: Some(("pg-2".to_owned(), Duration::ZERO)),
            ..broken(&["pg-1"], "pg-0")
        };
        let (status, _) = finish(RunPhase::Preflight, health);
        let lag = status.checks.iter().find(|check| check.name == "Lagging");
        assert!(lag.unwrap().seen.starts_with("only the members that"));
    }

    #[test]
    fn preflight_applies_max_lag_to_the_reported_lag() {
        let health = ReplicationHealth {
            lag: Some(("pg-2".to_owned(), Duration::from_secs(11))),
            ..ReplicationHealth::default()
        };
        let (status, _) = finish(RunPhase::Preflight, health);
        assert_eq!(status.reason.unwrap(), "Lagging");
        assert_eq!(status.message.unwrap(), "pg-2 is 11s behind");
    }

    #[test]
    fn missing_grant_is_reported_and_the_run_continues() {
        let health = ReplicationHealth {
            unverified: problems(&["pg-1"], "grant pg_monitor"),
            ..ReplicationHealth::default()
        };
        let (status, _) = finish(RunPhase::Preflight, health.clone());
        assert_eq!(status.phase, RunPhase::Reserving);
        let check = status.checks.last().unwrap();
        assert_eq!(check.result, CheckOutcome::Unknown);
        let expected = "replication is not verified: pg-1: grant pg_monitor";
        assert_eq!(check.seen, expected);
        assert!(status.checks.iter().all(|it| it.name != NOT_REPLICATING));
        let (status, _) = finish(RunPhase::Verifying, health);
        assert_eq!(status.outcome, Some(RunOutcome::Passed));
    }

    #[test]
    fn fault_is_aborted_only_for_what_it_does_not_explain() {
        let default = ReplicationHealth::default;
        let split = ReplicationHealth {
            split_brain: Some("two".to_owned()),
            writers: vec!["pg-0".to_owned(), "pg-1".to_owned()],
            ..default()
        };
        let read_only = ReplicationHealth { writer_lost: true, ..default() };
        let silent = ReplicationHealth {
            unsettled: problems(&["pg-1"], "it no longer responds"),
            ..default()
        };
        for (health, expected, after) in [
            (broken(&["pg-2"], "pg-0"), NOT_REPLICATING, 10),
            (broken(&["pg-1"], "pg-0"), "DurationOver", 100),
            (broken(&["pg-0", "pg-2"], "pg-1"), "DurationOver", 100),
            (silent, "DurationOver", 100),
            (split, "SplitBrain", 5),
            (read_only, "NoWritableMember", 60),
        ] {
            let (status, took) = finish(RunPhase::Active, health);
            assert_eq!((&*status.revert.unwrap().reason, took), (expected, after));
            let splits = status.worst.and_then(|it| it.split_brains);
            assert_eq!(splits.unwrap_or(0), u64::from(expected == "SplitBrain"));
        }
    }

    #[test]
    fn recovery_needs_every_member_to_replicate() {
        let default = ReplicationHealth::default;
        let lagging = ReplicationHealth {
            lag: Some(("pg-1".to_owned(), Duration::from_secs(40))),
            ..default()
        };
        let silent = ReplicationHealth {
            unsettled: problems(&["pg-1"], "it no longer responds"),
            ..default()
        };
        let sampling = ReplicationHealth { sampling: true, ..default() };
        let late = "RecoveryDeadlineExceeded";
        for (health, expected, lag) in [
            (default(), "Recovered", None),
            (broken(&["pg-1"], "pg-0"), late, None),
            (lagging, late, Some(40.0)),
            (silent, late, None),
            (sampling, "ObservationGap", None),
        ] {
            let (status, _) = finish(RunPhase::Verifying, health);
            assert_eq!(status.reason.unwrap(), expected);
            assert_eq!(status.worst.and_then(|it| it.lag_seconds), lag);
        }
    }

    #[test]
    fn members_count_as_read_only_if_preflight_verified_their_replication() {
        let read = |check: &str, result: &str| {
            let member = |name: &str, ready: bool| {
                serde_json::json!({"namespace": "shop", "name": name, "uid": name, "ready": ready,
                    "primary": false, "restarts": 0})
            };
            let status = serde_json::json!({
                "checks": [{"name": check, "result": result, "seen": "", "at": "2026-01-01T00:00:00Z"}],
                "before": [member("pg-0", true), member("pg-1", false)]});
            members_read_in_preflight(&serde_json::from_value(status).unwrap()).join(" ")
        };
        assert_eq!(read(NOT_REPLICATING, "Good"), "pg-0");
        assert_eq!(read(NOT_REPLICATING, "Waiting"), "");
        assert_eq!(read(UNVERIFIED, "Unknown"), "");
    }
}
