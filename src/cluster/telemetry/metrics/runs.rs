//! Metrics of a run's status change, as a pure function of the previous and the new status. The
//! replica that stored the status records them, so each change is counted once.

use std::time::Duration;

use jiff::Timestamp;

use super::{ExperimentLabels, Family, Sample};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::recovery::{RecoveryStatus, ResilienceMetrics};
use crate::api::experiment::sanctioned::SanctionedExperimentStatus;
use crate::api::experiment::status::{ExperimentRunStatus, RunOutcome, RunPhase};
use crate::run::advance::DURATION_OVER;

/// A family, and a function that reads its value from a run's measurements.
type Measurement = (Family, fn(&ResilienceMetrics) -> Option<f64>);

const MEASUREMENTS: &[Measurement] = &[
    (Family::Detection, |it| it.time_to_detection_seconds),
    (Family::Downtime, |it| it.downtime_seconds),
    (Family::DataLoss, |it| it.data_loss_bytes.map(to_f64)),
    (Family::SplitBrains, |it| it.split_brain_events.map(to_f64)),
    (Family::RoleChanges, |it| it.role_change_seconds.map(|_| 1.0)),
    (Family::RoleChangeTime, |it| it.role_change_seconds),
];

/// A status change of a run.
#[derive(Debug, Clone, Copy)]
pub struct RunStatusChange<'a> {
    /// Labels of the run's experiment.
    pub whose: &'a ExperimentLabels,
    /// Creation time of the run.
    pub made: Timestamp,
    /// Previous status.
    pub before: &'a ExperimentRunStatus,
    /// New status.
    pub after: &'a ExperimentRunStatus,
}

/// Returns all samples for a status change.
#[must_use]
pub fn change_samples(change: &RunStatusChange<'_>) -> Vec<Sample> {
    if change.after.restore.is_some() {
        // A restore drill injects no fault, and its end is no abort.
        let parts = [phase_samples, revert_samples, outcome_samples];
        let samples = parts.iter().flat_map(|part| part(change));
        return samples.filter(|it| it.family != Family::AbortTime).collect();
    }
    let parts = [
        phase_samples,
        check_samples,
        backup_samples,
        injection_samples,
        abort_samples,
        revert_samples,
        outcome_samples,
        recovery_samples,
        measurement_samples,
        affected_pod_samples,
    ];
    parts.iter().flat_map(|part| part(change)).collect()
}

/// Returns the tick counts for a status change of `experiment`, given by namespace and name.
#[must_use]
pub(crate) fn tick_samples(
    experiment: (&str, &str),
    before: &SanctionedExperimentStatus,
    after: &SanctionedExperimentStatus,
) -> Vec<Sample> {
    let (namespace, name) = experiment;
    let missed = after.missed_ticks.saturating_sub(before.missed_ticks);
    let mut samples = vec![tick_sample(namespace, name, "Missed", to_f64(missed))];
    if let Some(handled) = after.last_handled_tick
        && before.last_handled_tick != Some(handled)
    {
        let skip = after.last_skip.as_ref().filter(|it| it.tick == handled);
        let outcome = skip.map_or("Started", |it| &it.reason);
        samples.push(tick_sample(namespace, name, outcome, 1.0));
    }
    samples
}

pub(super) fn tick_sample(namespace: &str, name: &str, outcome: &str, value: f64) -> Sample {
    sample(Family::Ticks, &[namespace, name, outcome], value)
}

pub(super) fn sample(family: Family, labels: &[&str], value: f64) -> Sample {
    Sample { family, labels: labels.iter().map(|it| (*it).to_owned()).collect(), number: value }
}

impl RunStatusChange<'_> {
    /// Returns the outcome, if this change set it.
    fn new_outcome(&self) -> Option<RunOutcome> {
        self.after.outcome.filter(|_| self.before.outcome.is_none())
    }

    /// Returns the previous phase, if the phase changed.
    fn exited_phase(&self) -> Option<RunPhase> {
        let exited = self.before.phase;
        (self.after.phase != exited).then_some(exited)
    }

    /// Returns the reason in the new status, without its user-defined suffix.
    fn reason(&self) -> &str {
        base_reason(self.after.reason.as_deref().unwrap_or_default())
    }

    fn increment(&self, family: Family, extra_labels: &[&str]) -> Sample {
        self.whose.sample(family, extra_labels, 1.0)
    }
}

/// Strips the user-defined suffix from a reason: `Probe:writes` becomes `Probe`.
pub(super) fn base_reason(reason: &str) -> &str {
    reason.split(':').next().unwrap_or_default()
}

/// Returns the seconds from `from` to `until`, if that is set. Returns zero if the clock went
/// backwards.
pub(super) fn seconds_between(from: Timestamp, until: Option<Rfc3339Time>) -> Option<f64> {
    let elapsed = Duration::try_from(until?.0.duration_since(from));
    Some(elapsed.unwrap_or_default().as_secs_f64())
}

/// Converts an integer to a Prometheus sample value.
pub(super) fn to_f64(value: u64) -> f64 {
    let half = |it: u64| f64::from(u32::try_from(it).unwrap_or(u32::MAX));
    half(value >> 32) * 4_294_967_296.0 + half(value & u64::from(u32::MAX))
}

fn phase_samples(it: &RunStatusChange<'_>) -> Vec<Sample> {
    let Some(exited) = it.exited_phase() else {
        return Vec::new();
    };
    let since = it.before.since.map_or(it.made, |since| since.0);
    let elapsed = seconds_between(since, it.after.since);
    let observation =
        elapsed.map(|elapsed| sample(Family::PhaseTime, &[&format!("{exited:?}")], elapsed));
    observation.into_iter().collect()
}

/// Counts the final results of the pre-flight checks when the run leaves `Preflight`.
fn check_samples(it: &RunStatusChange<'_>) -> Vec<Sample> {
    if it.exited_phase() != Some(RunPhase::Preflight) {
        return Vec::new();
    }
    let checks = it.after.checks.iter().map(|check| {
        let result = format!("{:?}", check.result);
        sample(Family::Checks, &[base_reason(&check.name), &result], 1.0)
    });
    checks.collect()
}

fn backup_samples(it: &RunStatusChange<'_>) -> Vec<Sample> {
    let proceeds = it.after.phase == RunPhase::Reserving;
    let outcome = match it.exited_phase() {
        Some(RunPhase::BackingUp) if proceeds => "Made",
        Some(RunPhase::BackingUp) if it.reason() == "BackupFailed" => "Failed",
        Some(RunPhase::Preflight) if proceeds && it.after.backup.is_some() => "Fresh",
        _ => return Vec::new(),
    };
    vec![it.increment(Family::Backups, &[outcome])]
}

/// Counts the outcome of the injection once it is known. Until a fault ends, it can still be verified.
fn injection_samples(it: &RunStatusChange<'_>) -> Vec<Sample> {
    if it.before.phase < RunPhase::Injecting
        || it.before.phase > RunPhase::Active
        || it.after.phase <= RunPhase::Active
    {
        return Vec::new();
    }
    let revert = it.after.revert.as_ref();
    let is_unseen = it.after.injection.as_ref().is_some_and(|injection| !injection.verified);
    let outcome = if it.after.injected_at.is_some() && !is_unseen {
        "Confirmed"
    } else {
        match revert.map(|it| it.reason.as_str()) {
            None => "NotMade",
            Some("InjectionFailed") => "Failed",
            Some(_) => "Unconfirmed",
        }
    };
    vec![it.increment(Family::Faults, &[outcome])]
}

fn abort_samples(it: &RunStatusChange<'_>) -> Vec<Sample> {
    let started = it.after.revert.as_ref();
    let started =
        started.filter(|revert| it.before.revert.is_none() && revert.reason != DURATION_OVER);
    let abort = started.map(|revert| sample(Family::Aborts, &[base_reason(&revert.reason)], 1.0));
    abort.into_iter().collect()
}

fn revert_samples(it: &RunStatusChange<'_>) -> Vec<Sample> {
    let Some(after) = &it.after.revert else {
        return Vec::new();
    };
    let before = it.before.revert.as_ref();
    let mut samples = Vec::new();
    if after.stuck_since.is_some() && before.is_none_or(|it| it.stuck_since.is_none()) {
        samples.push(sample(Family::Reverts, &["Stuck"], 1.0));
    }
    if after.reverted_at.is_some() && before.is_none_or(|it| it.reverted_at.is_none()) {
        samples.push(sample(Family::Reverts, &["Reverted"], 1.0));
        let elapsed = seconds_between(after.requested_at.0, after.reverted_at);
        let aborted = elapsed.filter(|_| after.reason != DURATION_OVER);
        samples.extend(aborted.map(|elapsed| sample(Family::AbortTime, &[], elapsed)));
    }
    samples
}

fn outcome_samples(it: &RunStatusChange<'_>) -> Vec<Sample> {
    let Some(outcome) = it.new_outcome() else {
        return Vec::new();
    };
    let outcome = format!("{outcome:?}");
    let elapsed = seconds_between(it.made, it.after.since);
    let labels = [&it.whose.fault, outcome.as_str()];
    let elapsed = elapsed.map(|elapsed| sample(Family::RunTime, &labels, elapsed));
    let samples = [
        it.increment(Family::Runs, &[&outcome]),
        sample(Family::Reasons, &[&outcome, it.reason()], 1.0),
    ];
    samples.into_iter().chain(elapsed).collect()
}

/// Counts the recovery outcome. A recovery that was not observed well enough yields no duration.
fn recovery_samples(it: &RunStatusChange<'_>) -> Vec<Sample> {
    let (Some(outcome), Some(recovery)) = (it.new_outcome(), &it.after.recovery) else {
        return Vec::new();
    };
    if outcome == RunOutcome::Inconclusive || recovery.last_sample.is_none() {
        return vec![it.increment(Family::Recoveries, &["Unseen"])];
    }
    let recovered_at = recovery.first_good;
    let in_time = recovered_at.is_some_and(|recovered_at| recovered_at <= recovery.deadline);
    let result = if in_time { "InTime" } else { "Late" };
    let took =
        recovery_seconds(recovery).map(|took| it.whose.sample(Family::RecoveryTime, &[], took));
    let counter = it.increment(Family::Recoveries, &[result]);
    [counter].into_iter().chain(took).collect()
}

/// Returns the upper bound of the recovery time, in seconds.
pub(super) fn recovery_seconds(recovery: &RecoveryStatus) -> Option<f64> {
    recovery.seconds.map(|it| to_f64(it.high))
}

fn measurement_samples(it: &RunStatusChange<'_>) -> Vec<Sample> {
    if it.new_outcome().is_none() {
        return Vec::new();
    }
    let metrics = it.after.metrics.as_ref();
    let samples = MEASUREMENTS.iter().filter_map(|(family, read)| {
        let value = metrics.and_then(read)?;
        Some(it.whose.sample(*family, &[], value))
    });
    let inconsistent = metrics.is_some_and(|it| it.data_inconsistent == Some(true))
        || it.reason() == "DataInconsistency";
    let inconsistent = inconsistent.then(|| it.increment(Family::Inconsistencies, &[]));
    samples.chain(inconsistent).collect()
}

fn affected_pod_samples(it: &RunStatusChange<'_>) -> Vec<Sample> {
    if it.new_outcome().is_none() || it.after.injected_at.is_none() {
        return Vec::new();
    }
    let hit = it.after.watch.as_ref().map_or(0, |watch| watch.hit.len());
    let targeted = it.after.pinned.as_ref().map_or(0, Vec::len);
    let count = if hit == 0 { targeted } else { hit };
    let count = to_f64(u64::try_from(count).unwrap_or(u64::MAX));
    vec![it.whose.sample(Family::Victims, &[], count)]
}
