//! The `Verifying` phase: waits for recovery and measures it. Recovery happened between the last
//! failing sample and the first sample from which all checks kept passing.

use std::time::Duration;

use jiff::Timestamp;

use super::active::EXCESS_KILLS;
use super::clients;
use super::confirming::UNCONFIRMED;
use super::engine;
use super::job_end::FAULT_MAY_REMAIN;
use super::preflight::{BUSY, SPLIT_BRAIN, subject_checks};
use super::reverting;
use super::transition::{DURATION_OVER, Transition};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::recovery::{BoundsStatus, RecoveryStatus};
use crate::api::experiment::status::{CheckOutcome, RunOutcome};
use crate::base::calendar::format_duration;
use crate::run::failover::Shortfall;
use crate::run::outcome::score;

const ROW_POLL_INTERVAL: Duration = Duration::from_secs(1);

pub(super) fn step(transition: &mut Transition<'_>) {
    let Some(before) = transition.run.status.recovery.clone() else {
        return;
    };
    if engine::end_unless_it_can_pass(transition) {
        return;
    }
    let mut missing = failing_checks(transition);
    let is_running = !engine::is_left_to_finish(transition) && stop_if_running(transition);
    // An engine that has killed its targets does not keep them down, but it may kill again.
    let may_kill_again = is_running && engine::is_kill(transition);
    if is_running && !may_kill_again {
        let again = "the fault is in effect again".to_owned();
        missing.get_or_insert_default().push(again);
    }
    transition.track_replacements();
    clients::watch_recovery(transition);
    // Two consecutive samples, some time apart, rule out a failover that was observed halfway.
    let split = |list: &[String]| list.iter().any(|it| it.starts_with(SPLIT_BRAIN));
    let gap = transition.distance(before.last_sample.map(|it| it.0));
    let is_split = split(&before.missing) && missing.as_deref().is_some_and(split);
    let confirm_after = transition.plan.poll.min(transition.plan.watch);
    if is_split && gap < confirm_after {
        return transition.wait(confirm_after.saturating_sub(gap));
    }
    transition.record_worst(is_split && !had_split_brain(transition));
    let recovery = match missing {
        None => before.clone(),
        Some(missing) => with_sample(transition, &before, missing),
    };
    let stable = recovery
        .first_good
        .is_some_and(|good| transition.since(Some(good.0)) >= transition.plan.stable_after);
    let good_by = recovery.first_good.map_or(transition.now, |good| good.0);
    let late = good_by > recovery.deadline.0;
    // Without observations the run cannot know that recovery is late. It gives up one more recovery
    // period after the deadline.
    let given_up = transition.since(Some(recovery.deadline.0)) > transition.plan.recovery;
    let unobserved = recovery.last_sample != Some(Rfc3339Time(transition.now));
    transition.next.recovery = Some(recovery);
    if may_kill_again {
        reverting::wait_for_end(transition);
    } else if unobserved && !given_up {
        transition.wait(transition.plan.poll);
    } else if stable && clients::awaits_rows(transition) {
        transition.wait(ROW_POLL_INTERVAL);
    } else if stable && !engine::awaits_verdict(transition) || late || unobserved {
        conclude(transition, stable && !late);
    } else {
        transition.wait(transition.plan.poll);
    }
}

/// Returns whether the chaos object is running, and if so stops it. It may be an engine that was left
/// to finish, or an object that someone has unpaused or reapplied.
fn stop_if_running(transition: &mut Transition<'_>) -> bool {
    let is_observed = transition.observed.object.value().is_some();
    let revert = transition.run.status.revert.clone().filter(|_| is_observed);
    revert.is_some_and(|revert| !reverting::stop(transition, &revert))
}

/// Whether a split brain was recorded.
fn had_split_brain(transition: &Transition<'_>) -> bool {
    let worst = transition.next.worst.as_ref();
    worst.and_then(|it| it.split_brains).unwrap_or(0) > 0
}

/// Returns the reason and message of anything, other than the fault, that happened to the database
/// even though it recovered.
fn side_effect(transition: &mut Transition<'_>) -> Option<(&'static str, String)> {
    if let Some(name) = transition.track_replacements() {
        return Some((EXCESS_KILLS, format!("{name} was replaced more than once")));
    }
    let before = transition.run.status.generation?;
    let now = transition.subject()?.generation?;
    let changed =
        format!("the target's spec changed during the run (generation {before}, now {now})");
    (now != before).then_some(("InvariantChanged", changed))
}

/// Returns the checks and probes that do not pass yet, or `None` if that is unknown.
fn failing_checks(transition: &Transition<'_>) -> Option<Vec<String>> {
    let subject = transition.subject()?;
    let checks = subject_checks(subject, transition).into_iter();
    // A busy operator is a normal part of recovery.
    let awaited = checks.filter(|it| it.name != BUSY && it.result != CheckOutcome::Good);
    let probes = transition.observed.probes.iter();
    let no_result = probes.clone().any(|it| it.result == CheckOutcome::Unknown);
    let failed = probes
        // A probe that is not yet breached has not succeeded either.
        .filter(|it| matches!(it.result, CheckOutcome::Bad | CheckOutcome::Waiting))
        .map(|it| format!("{}: {}", it.name, it.seen));
    let missing: Vec<String> =
        awaited.map(|it| format!("{}: {}", it.name, it.seen)).chain(failed).collect();
    // A probe without a result cannot confirm recovery, but other failures still count.
    (!no_result && !subject.is_sampling() || !missing.is_empty()).then_some(missing)
}

/// Returns the recovery status updated with one sample.
fn with_sample(
    transition: &Transition<'_>,
    before: &RecoveryStatus,
    missing: Vec<String>,
) -> RecoveryStatus {
    let now = Rfc3339Time(transition.now);
    let phase_start = transition.run.status.since.map(|it| it.0);
    let gap = transition.distance(before.last_sample.map(|it| it.0).or(phase_start));
    let max_gap = transition.plan.poll.saturating_mul(2).max(transition.plan.blind);
    let long_gap = (gap > max_gap).then_some(gap.as_secs());
    let long_gap = long_gap.max(before.blind_seconds);
    let mut after = RecoveryStatus {
        last_sample: Some(now),
        blind_seconds: long_gap,
        missing,
        ..before.clone()
    };
    if after.missing.is_empty() {
        // If the clock was set back, the healthy period would count as zero until the clock caught
        // up.
        after.first_good = Some(before.first_good.map_or(now, |good| good.min(now)));
    } else {
        after.last_bad = Some(Rfc3339Time(last_failure(transition)));
        after.first_good = None;
    }
    after.milliseconds = after.first_good.map(|good| bounds(&after, good.0));
    after.seconds = after.milliseconds.map(|it| it.in_units_of(1000));
    after.took = after.milliseconds.map(BoundsStatus::describe_milliseconds);
    after
}

/// Returns the last time at which something was seen to fail. A probe's result is as old as its
/// attempt.
fn last_failure(transition: &Transition<'_>) -> Timestamp {
    let checks = transition.subject().map(|it| subject_checks(it, transition));
    let mut checks = checks.iter().flatten();
    let only_probes = checks.all(|it| it.name == BUSY || it.result == CheckOutcome::Good);
    let probe = transition.observed.probe_failed_at.filter(|_| only_probes);
    let earlier = transition.run.status.recovery.as_ref().and_then(|it| it.last_bad);
    let latest = probe.map(|probe| earlier.map_or(probe, |it| it.0.max(probe)));
    let latest = latest.or(transition.observed.started_at);
    latest.map_or(transition.now, |it| it.min(transition.now))
}

/// Returns the bounds of the recovery time in milliseconds: after the last failing sample, and no later than the
/// first passing one.
fn bounds(recovery: &RecoveryStatus, good: Timestamp) -> BoundsStatus {
    let start = recovery.clock_start.0;
    let after = |timestamp: Timestamp| {
        let took = Duration::try_from(timestamp.duration_since(start));
        took.unwrap_or(Duration::ZERO)
    };
    let low = recovery.last_bad.map_or(Duration::ZERO, |bad| after(bad.0));
    let high = after(good);
    let nanos = |it: Duration| u64::try_from(it.as_nanos()).unwrap_or(u64::MAX);
    let low = nanos(low);
    let high = nanos(high);
    BoundsStatus { low, high }.in_units_of(1_000_000)
}

/// Returns the outcome of a run whose fault was ended early for this reason.
fn outcome_after_early_stop(reason: &str) -> RunOutcome {
    match reason {
        "InjectionUnconfirmed" => RunOutcome::Inconclusive,
        "StatusTampered" | FAULT_MAY_REMAIN => RunOutcome::Error,
        _ => RunOutcome::Aborted,
    }
}

/// Determines the outcome and closes the run.
fn conclude(transition: &mut Transition<'_>, recovered: bool) {
    let summary = summary(transition, recovered);
    let data = transition.observed.probes.iter().find_map(|probe| probe.data.clone());
    let data = data.or_else(|| clients::different_rows(transition));
    let survived = recovered && data.is_none() && !had_split_brain(transition);
    let (outcome, reason, detail) = match data {
        Some(inconsistency) => (RunOutcome::Failed, "DataInconsistency".to_owned(), inconsistency),
        None => outcome(transition, recovered),
    };
    if let Some(starvation) = transition.clients.starvation()
        && clients::rests_on_probes(transition, outcome, &reason)
    {
        let message = format!("{starvation}; give it more CPU, and run again");
        return transition.close(RunOutcome::Inconclusive, clients::STARVED, &message);
    }
    let message = match detail.as_str() {
        "" => summary,
        UNOBSERVED => detail,
        // It ends with a command, and probes that pass do not show that real clients have recovered.
        _ if reason == FAULT_MAY_REMAIN => detail,
        _ => format!("{detail}; {summary}"),
    };
    if let Some(remark) = unseen_fault(transition) {
        return transition.close(outcome, &reason, &format!("{remark}; {message}"));
    }
    transition.close(outcome, &reason, &message);
    transition.next.score = score(outcome, &reason, survived, transition.clients.downtime());
}

const DECLARE_EVIDENCE: &str =
    "spec.evidenceProbe can name a safety probe that fails under this fault";
const UNOBSERVED: &str = "the target could not be observed for too long during recovery";

/// Returns the outcome of a run that has lost no data, its reason, and what the summary does not say.
fn outcome(transition: &mut Transition<'_>, recovered: bool) -> (RunOutcome, String, String) {
    let failed =
        |reason: &str, detail: &str| (RunOutcome::Failed, reason.to_owned(), detail.to_owned());
    let disturbance = side_effect(transition);
    if had_split_brain(transition) {
        return failed(SPLIT_BRAIN, "more than one member accepted writes");
    }
    let revert = transition.run.status.revert.as_ref();
    if let Some(revert) = revert.filter(|revert| revert.reason != DURATION_OVER) {
        let detail = transition.next.message.clone().unwrap_or_default();
        return (outcome_after_early_stop(&revert.reason), revert.reason.clone(), detail);
    }
    let is_observed = transition.next.recovery.as_ref().is_some_and(|recovery| {
        recovery.blind_seconds.is_none()
            && recovery.last_sample == Some(Rfc3339Time(transition.now))
    });
    let breach = clients::late_breach(transition);
    if is_observed && !recovered {
        let detail = breach.map(|(_, detail)| detail).unwrap_or_default();
        failed(clients::LATE, &detail)
    } else if let Some((reason, detail)) = breach {
        failed(&reason, &detail)
    } else if !is_observed {
        (RunOutcome::Inconclusive, "ObservationGap".to_owned(), UNOBSERVED.to_owned())
    } else if let Some((reason, detail)) = disturbance {
        failed(reason, &detail)
    } else if let Some((outcome, reason, detail)) = clients::unmet_objective(transition) {
        (outcome, reason.to_owned(), detail)
    } else if unseen_fault(transition).is_some() {
        (RunOutcome::Inconclusive, UNCONFIRMED.to_owned(), DECLARE_EVIDENCE.to_owned())
    } else if let Some(shortfall) = failover_shortfall(transition) {
        (RunOutcome::Passed, shortfall.reason().to_owned(), shortfall.message(&transition.next))
    } else {
        (RunOutcome::Passed, "Recovered".to_owned(), String::new())
    }
}

fn failover_shortfall(transition: &Transition<'_>) -> Option<Shortfall> {
    let clients = transition.clients.measured.as_ref();
    let has_measured_writes = clients.is_some_and(|clients| clients.writes.is_some());
    Shortfall::of(transition.run.plan.evidence, &transition.next, has_measured_writes)
}

/// Describes the recovery, and what clients saw.
fn summary(transition: &Transition<'_>, recovered: bool) -> String {
    let recovery = transition.next.recovery.as_ref();
    let missing = recovery.map_or_else(String::new, |recovery| recovery.missing.join("; "));
    let took = recovery.and_then(|recovery| recovery.took.clone()).unwrap_or_default();
    let mut parts = vec![if recovered {
        format!("recovered in {took}")
    } else if missing.is_empty() && !took.is_empty() {
        let deadline = format_duration(transition.plan.recovery);
        format!("did not recover in time: it took {took}, and the deadline is {deadline}")
    } else {
        format!("did not recover in time: {missing}")
    }];
    parts.extend(transition.clients.remarks());
    parts.extend(super::members::failover_left_in_place(transition));
    parts.join("; ")
}

/// Returns the remark for a fault that counts as injected although firebreak did not observe it.
fn unseen_fault(transition: &Transition<'_>) -> Option<String> {
    let status = &transition.run.status;
    let reason = status.revert.as_ref().map(|it| it.reason.as_str());
    let injection = status.injection.as_ref().filter(|it| !it.verified)?;
    (reason != Some(UNCONFIRMED)).then(|| format!("injection not verified: {}", injection.evidence))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::fixture::{created_object, object_state, observed, run};
    use super::*;
    use crate::api::experiment::recovery::WorstObservedStatus;
    use crate::api::experiment::status::ChaosObject;
    use crate::run::observed::{Member, Observation, Observed, ToolState};
    use crate::run::state::Run;

    const NOW: Timestamp = Timestamp::UNIX_EPOCH;

    fn ago(seconds: u64) -> Rfc3339Time {
        Rfc3339Time(NOW - Duration::from_secs(seconds))
    }

    /// Returns a recovery status with this deadline and no samples.
    fn pending_recovery(deadline: Rfc3339Time) -> RecoveryStatus {
        RecoveryStatus {
            milliseconds: None,
            clock_start: Rfc3339Time(NOW),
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
    fn end_reason(run: &mut Run, observed: &Observed, deadline: Rfc3339Time) -> Option<String> {
        run.status.recovery = Some(pending_recovery(deadline));
        let mut transition = Transition::new(run, observed, NOW);
        step(&mut transition);
        transition.next.reason
    }

    #[test]
    fn recovery_after_deadline_fails() {
        let mut run = run(false, NOW);
        run.plan.stable_after = Duration::ZERO;
        let observed = observed(Observation::Seen(false));
        let reasons = [0, 1].map(|late| end_reason(&mut run, &observed, ago(late)));
        let expected = ["Recovered", "RecoveryDeadlineExceeded"].map(|it| Some(it.to_owned()));
        assert_eq!(reasons, expected);
    }

    #[test]
    fn abort_after_the_kill_waits_until_the_engine_has_stopped() {
        let mut run = run(false, NOW);
        (run.plan.lasts, run.plan.stable_after) = (None, Duration::ZERO);
        run.status.chaos_object =
            Some(ChaosObject { kind: "ChaosEngine".to_owned(), ..created_object() });
        let revert =
            json!({"reason": "UserAbort", "requestedAt": ago(120), "revertedAt": ago(121)});
        run.status.revert = serde_json::from_value(revert).unwrap();
        run.status.recovery = Some(pending_recovery(Rfc3339Time(NOW)));
        let mut observed = observed(Observation::Seen(false));
        let results = [ToolState::InEffect, ToolState::Over].map(|state| {
            observed.object = Observation::Seen(Some(object_state("it", state)));
            let mut transition = Transition::new(&run, &observed, NOW);
            step(&mut transition);
            let is_stuck = transition.next.revert.unwrap().stuck_since.is_some();
            (is_stuck, transition.next.outcome)
        });
        assert_eq!(results, [(true, None), (false, Some(RunOutcome::Aborted))]);
    }

    #[test]
    fn unobserved_recovery_gives_up_after_twice_the_deadline() {
        let mut run = run(false, NOW);
        let mut observed = observed(Observation::Seen(false));
        observed.subject = Observation::Blind("request timed out".to_owned());
        let reasons = [120, 121].map(|late| end_reason(&mut run, &observed, ago(late)));
        assert_eq!(reasons, [None, Some("ObservationGap".to_owned())]);
    }

    #[test]
    fn split_brain_needs_two_samples_and_is_counted_once() {
        let mut run = run(false, NOW);
        let mut observed = observed(Observation::Seen(false));
        if let Observation::Seen(subject) = &mut observed.subject {
            subject.has_primary = true;
            subject.members[0].primary = true;
            let other = Member { name: "pg-2".to_owned(), ..subject.members[0].clone() };
            subject.members.push(other);
        }
        let split = || vec![format!("{SPLIT_BRAIN}: members that accept writes: 2")];
        // Failing checks of the previous sample, split brains counted before, and after.
        let rows = [(Vec::new(), 0, 0), (split(), 0, 1), (split(), 1, 1)];
        for (missing, before, after) in rows {
            run.status.recovery =
                Some(RecoveryStatus { missing, ..pending_recovery(Rfc3339Time(NOW)) });
            run.status.worst = Some(WorstObservedStatus {
                split_brains: Some(before),
                ..WorstObservedStatus::default()
            });
            let mut transition = Transition::new(&run, &observed, NOW);
            step(&mut transition);
            let counted = transition.next.worst.and_then(|it| it.split_brains);
            assert_eq!(counted, Some(after));
        }
    }

    #[test]
    fn long_gap_between_samples_is_recorded() {
        let run = run(false, NOW);
        let observed = observed(Observation::Seen(false));
        let transition = Transition::new(&run, &observed, NOW);
        let gaps = [30, 31].map(|seconds| {
            let before = RecoveryStatus {
                last_sample: Some(ago(seconds)),
                ..pending_recovery(Rfc3339Time(NOW))
            };
            with_sample(&transition, &before, Vec::new()).blind_seconds
        });
        assert_eq!(gaps, [None, Some(31)]);
    }

    #[test]
    fn first_good_in_the_future_is_clamped_to_now() {
        let run = run(false, NOW);
        let observed = observed(Observation::Seen(false));
        let transition = Transition::new(&run, &observed, NOW);
        let later = Rfc3339Time(NOW + Duration::from_secs(9));
        let since = [ago(9), later].map(|good| {
            let before = RecoveryStatus { first_good: Some(good), ..pending_recovery(later) };
            with_sample(&transition, &before, Vec::new()).first_good
        });
        assert_eq!(since, [ago(9), Rfc3339Time(NOW)].map(Some));
    }

    #[test]
    fn recovery_upper_bound_is_rounded_up() {
        let recovery = pending_recovery(Rfc3339Time(NOW));
        let took = [1_000_000, 1_500_001].map(|after| {
            let good = NOW + Duration::from_micros(after);
            bounds(&recovery, good).high
        });
        assert_eq!(took, [1_000, 1_501]);
    }
}
