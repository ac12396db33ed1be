//! Metrics of a run's status change, as a pure function of the previous and the new status. The
//! replica that stored the status records them, so each change is counted once.

use std::time::Duration;

use jiff::Timestamp;

use super::{Family, Sample, Whose};
use crate::policy::spec::values::Moment;
use crate::run::advance::OVER;
use crate::run::spec::recovery::{RecoveryStatus, ResilienceMetrics};
use crate::run::spec::sanctioned::SanctionedExperimentStatus;
use crate::run::spec::status::{ExperimentRunStatus, OutcomeWord, PhaseWord};

/// A family, and a function that reads its value from a run's measurements.
type Measured = (Family, fn(&ResilienceMetrics) -> Option<f64>);

const MEASURED: &[Measured] = &[
    (Family::Detection, |it| it.time_to_detection_seconds),
    (Family::Downtime, |it| it.downtime_seconds),
    (Family::DataLoss, |it| it.data_loss_bytes.map(float)),
    (Family::SplitBrains, |it| it.split_brain_events.map(float)),
    (Family::RoleChanges, |it| {
        it.role_change_seconds.map(|_| 1.0)
    }),
    (Family::RoleChangeTime, |it| it.role_change_seconds),
];

/// A status change of a run.
#[derive(Debug, Clone, Copy)]
pub struct Change<'a> {
    /// Labels of the run's experiment.
    pub whose: &'a Whose,
    /// Creation time of the run.
    pub made: Timestamp,
    /// Previous status.
    pub before: &'a ExperimentRunStatus,
    /// New status.
    pub after: &'a ExperimentRunStatus,
}

/// Returns all samples for a status change.
#[must_use]
pub fn counted(change: &Change<'_>) -> Vec<Sample> {
    let parts = [
        phase, checks, backup, fault, aborting, reverting, end, recovery, measured, victims,
    ];
    parts.iter().flat_map(|part| part(change)).collect()
}

/// Returns the tick counts for a status change of `experiment`, given by namespace and name.
#[must_use]
pub fn ticked(
    experiment: (&str, &str),
    before: &SanctionedExperimentStatus,
    after: &SanctionedExperimentStatus,
) -> Vec<Sample> {
    let missed = after.missed_ticks.saturating_sub(before.missed_ticks);
    let mut all = vec![tick(experiment, "Missed", float(missed))];
    if let Some(handled) = after.last_handled_tick
        && before.last_handled_tick != Some(handled)
    {
        let skip = after.last_skip.as_ref().filter(|it| it.tick == handled);
        let outcome = skip.map_or("Started", |it| &it.reason);
        all.push(tick(experiment, outcome, 1.0));
    }
    all
}

pub(super) fn tick((namespace, name): (&str, &str), outcome: &str, number: f64) -> Sample {
    plain(Family::Ticks, &[namespace, name, outcome], number)
}

pub(super) fn plain(family: Family, labels: &[&str], number: f64) -> Sample {
    Sample {
        family,
        labels: labels.iter().map(|it| (*it).to_owned()).collect(),
        number,
    }
}

impl Change<'_> {
    /// Returns the outcome, if this change set it.
    fn ended(&self) -> Option<OutcomeWord> {
        self.after.outcome.filter(|_| self.before.outcome.is_none())
    }

    /// Returns the previous phase, if the phase changed.
    fn left(&self) -> Option<PhaseWord> {
        let left = self.before.phase;
        (self.after.phase != left).then_some(left)
    }

    /// Returns the reason in the new status, without its user-defined suffix.
    fn reason(&self) -> &str {
        word(self.after.reason.as_deref().unwrap_or_default())
    }

    fn one(&self, family: Family, more: &[&str]) -> Sample {
        self.whose.number(family, more, 1.0)
    }
}

/// Strips the user-defined suffix from a reason: `Probe:writes` becomes `Probe`.
pub(super) fn word(reason: &str) -> &str {
    reason.split(':').next().unwrap_or_default()
}

/// Returns the seconds from `from` to `until`, if that is set. Returns zero if the clock went
/// backwards.
pub(super) fn seconds(from: Timestamp, until: Option<Moment>) -> Option<f64> {
    let passed = Duration::try_from(until?.0.duration_since(from));
    Some(passed.unwrap_or_default().as_secs_f64())
}

/// Converts an integer to a Prometheus sample value.
pub(super) fn float(number: u64) -> f64 {
    let half = |it: u64| f64::from(u32::try_from(it).unwrap_or(u32::MAX));
    half(number >> 32) * 4_294_967_296.0 + half(number & u64::from(u32::MAX))
}

fn phase(it: &Change<'_>) -> Vec<Sample> {
    let Some(left) = it.left() else {
        return Vec::new();
    };
    let since = it.before.since.map_or(it.made, |since| since.0);
    let took = seconds(since, it.after.since);
    let told = took.map(|took| plain(Family::PhaseTime, &[&format!("{left:?}")], took));
    told.into_iter().collect()
}

/// Counts the final results of the pre-flight checks when the run leaves `Preflight`.
fn checks(it: &Change<'_>) -> Vec<Sample> {
    if it.left() != Some(PhaseWord::Preflight) {
        return Vec::new();
    }
    let checks = it.after.checks.iter().map(|check| {
        let result = format!("{:?}", check.result);
        plain(Family::Checks, &[word(&check.name), &result], 1.0)
    });
    checks.collect()
}

fn backup(it: &Change<'_>) -> Vec<Sample> {
    let goes_on = it.after.phase == PhaseWord::Reserving;
    let outcome = match it.left() {
        Some(PhaseWord::BackingUp) if goes_on => "Made",
        Some(PhaseWord::BackingUp) if it.reason() == "BackupFailed" => "Failed",
        Some(PhaseWord::Preflight) if goes_on && it.after.backup.is_some() => "Fresh",
        _ => return Vec::new(),
    };
    vec![it.one(Family::Backups, &[outcome])]
}

/// Counts the outcome of the injection when the run leaves `Injecting`.
fn fault(it: &Change<'_>) -> Vec<Sample> {
    if it.left() != Some(PhaseWord::Injecting) {
        return Vec::new();
    }
    let revert = it.after.revert.as_ref();
    let outcome = if it.after.injected_at.is_some() {
        "Confirmed"
    } else {
        match revert.map(|it| it.reason.as_str()) {
            None => "NotMade",
            Some("InjectionFailed") => "Failed",
            Some(_) => "Unconfirmed",
        }
    };
    vec![it.one(Family::Faults, &[outcome])]
}

fn aborting(it: &Change<'_>) -> Vec<Sample> {
    let begun = it.after.revert.as_ref();
    let begun = begun.filter(|revert| it.before.revert.is_none() && revert.reason != OVER);
    let told = begun.map(|revert| plain(Family::Aborts, &[word(&revert.reason)], 1.0));
    told.into_iter().collect()
}

fn reverting(it: &Change<'_>) -> Vec<Sample> {
    let Some(after) = &it.after.revert else {
        return Vec::new();
    };
    let before = it.before.revert.as_ref();
    let mut all = Vec::new();
    if after.stuck_since.is_some() && before.is_none_or(|it| it.stuck_since.is_none()) {
        all.push(plain(Family::Reverts, &["Stuck"], 1.0));
    }
    if after.reverted_at.is_some() && before.is_none_or(|it| it.reverted_at.is_none()) {
        all.push(plain(Family::Reverts, &["Reverted"], 1.0));
        let took = seconds(after.requested_at.0, after.reverted_at);
        let aborted = took.filter(|_| after.reason != OVER);
        all.extend(aborted.map(|took| plain(Family::AbortTime, &[], took)));
    }
    all
}

fn end(it: &Change<'_>) -> Vec<Sample> {
    let Some(outcome) = it.ended() else {
        return Vec::new();
    };
    let outcome = format!("{outcome:?}");
    let took = seconds(it.made, it.after.since);
    let labels = [&it.whose.fault, outcome.as_str()];
    let took = took.map(|took| plain(Family::RunTime, &labels, took));
    let told = [
        it.one(Family::Runs, &[&outcome]),
        plain(Family::Reasons, &[&outcome, it.reason()], 1.0),
    ];
    told.into_iter().chain(took).collect()
}

/// Counts the recovery outcome. A recovery that was not observed well enough yields no duration.
fn recovery(it: &Change<'_>) -> Vec<Sample> {
    let (Some(outcome), Some(recovery)) = (it.ended(), &it.after.recovery) else {
        return Vec::new();
    };
    if outcome == OutcomeWord::Inconclusive || recovery.last_sample.is_none() {
        return vec![it.one(Family::Recoveries, &["Unseen"])];
    }
    let good = recovery.first_good;
    let in_time = good.is_some_and(|good| good <= recovery.deadline);
    let word = if in_time { "InTime" } else { "Late" };
    let took = took(recovery).map(|took| it.whose.number(Family::RecoveryTime, &[], took));
    let told = it.one(Family::Recoveries, &[word]);
    [told].into_iter().chain(took).collect()
}

/// Returns the upper bound of the recovery time, in seconds.
pub(super) fn took(recovery: &RecoveryStatus) -> Option<f64> {
    recovery.seconds.map(|it| float(it.high))
}

fn measured(it: &Change<'_>) -> Vec<Sample> {
    if it.ended().is_none() {
        return Vec::new();
    }
    let metrics = it.after.metrics.as_ref();
    let told = MEASURED.iter().filter_map(|(family, read)| {
        let number = metrics.and_then(read)?;
        Some(it.whose.number(*family, &[], number))
    });
    let wrong = metrics.is_some_and(|it| it.data_inconsistent == Some(true))
        || it.reason() == "DataInconsistency";
    let wrong = wrong.then(|| it.one(Family::Inconsistencies, &[]));
    told.chain(wrong).collect()
}

fn victims(it: &Change<'_>) -> Vec<Sample> {
    if it.ended().is_none() || it.after.injected_at.is_none() {
        return Vec::new();
    }
    let hit = it.after.watch.as_ref().map_or(0, |watch| watch.hit.len());
    let aimed = it.after.pinned.as_ref().map_or(0, Vec::len);
    let count = if hit == 0 { aimed } else { hit };
    let count = float(u64::try_from(count).unwrap_or(u64::MAX));
    vec![it.whose.number(Family::Victims, &[], count)]
}
