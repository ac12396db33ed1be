//! Initializes the counters of experiments to zero. Prometheus sees no increase in a series that
//! first appears with a non-zero value, and most failures happen only once.

use super::gauges::OPEN_PHASES;
use super::runs::{sample, tick_sample};
use super::{ExperimentLabels, Family, Sample};
use crate::recover;

/// Abort reasons that give a run the outcome `Aborted`.
const ABORT_REASONS: &[&str] = &[
    "Blackout",
    "Blind",
    "CollateralDamage",
    "DataInconsistency",
    "EmergencyStop",
    "ExcessKills",
    "ExperimentUnreadable",
    "InjectionFailed",
    "InsufficientHealthyReplicas",
    "Maintenance",
    "NoWritableMember",
    "NotReplicating",
    "ObjectGone",
    "ObjectReplaced",
    "Overrun",
    "PolicyChanged",
    "ProbeBreach",
    "TargetDrift",
    "UnrelatedFailure",
    "UserAbort",
];

/// Abort reasons that give a run a different outcome.
const OTHER_ABORT_REASONS: &[&str] = &["InjectionUnconfirmed", "SplitBrain", "StatusTampered"];

/// Run outcomes and their possible reasons.
const OUTCOME_REASONS: &[(&str, &[&str])] = &[
    ("Passed", &["Recovered", "RecoveredWithoutFailover", "WritesNotMeasured"]),
    (
        "Failed",
        &[
            "AvailabilityMissed",
            "DataInconsistency",
            "DowntimeExceeded",
            "ExcessKills",
            "InvariantChanged",
            "LatencyExceeded",
            "NoWritableMember",
            "ProbeBreach",
            "RecoveryDeadlineExceeded",
            "SplitBrain",
        ],
    ),
    ("Aborted", ABORT_REASONS),
    ("Inconclusive", &["InjectionUnconfirmed", "ObservationGap", "ProbeStarved"]),
    (
        "Skipped",
        &[
            "BackupFailed",
            "BackupStale",
            "Blackout",
            "Busy",
            "ClockSkew",
            "Denied",
            "DryRun",
            "EmergencyStop",
            "GuardUnavailable",
            "Invalid",
            "Lagging",
            "NoPrimary",
            "NoTarget",
            "NotApproved",
            "NotHealthy",
            "NotPinned",
            "NotReady",
            "NotReplicating",
            "NotReserved",
            "NotScalable",
            "Probe",
            "ReplicationUnsettled",
            "SplitBrain",
            "TargetDrift",
            "TooLate",
            "ToolAway",
            "FaultCannotWork",
            "Unhealthy",
            "UnrelatedFailure",
            "Unseen",
            "Unstable",
            "UserAbort",
            "WouldBreach",
            "WouldBreachMinimum",
        ],
    ),
    ("Error", &["FaultMayRemain", "Invalid", "NameTaken", "NotInjected", "StatusTampered"]),
];

/// Per-experiment counters and the values of their `outcome` label.
const EXPERIMENT_COUNTERS: &[(Family, &[&str])] = &[
    (Family::Backups, &["Made", "Fresh", "Failed"]),
    (Family::Recoveries, &["InTime", "Late", "Unseen"]),
    (Family::Faults, &["Confirmed", "Unconfirmed", "Failed", "NotMade"]),
    (Family::ProbeRequests, &["Good", "Failed"]),
    (Family::Downtime, &[]),
    (Family::DataLoss, &[]),
    (Family::Inconsistencies, &[]),
    (Family::SplitBrains, &[]),
    (Family::RoleChanges, &[]),
    (Family::Victims, &[]),
];

/// Per-experiment histograms.
const EXPERIMENT_HISTOGRAMS: [Family; 3] =
    [Family::RecoveryTime, Family::Detection, Family::RoleChangeTime];

/// Returns empty samples for all counters and histograms of an experiment.
#[must_use]
pub fn experiment_zeros(experiment: &ExperimentLabels) -> Vec<Sample> {
    let counters = EXPERIMENT_COUNTERS.iter().flat_map(|(family, outcomes)| match outcomes {
        [] => vec![experiment.sample(*family, &[], 0.0)],
        outcomes => {
            let to_sample = |label: &&str| experiment.sample(*family, &[label], 0.0);
            outcomes.iter().map(to_sample).collect()
        }
    });
    let finished = OUTCOME_REASONS.iter().flat_map(|(outcome, _)| {
        let labels = [&experiment.fault, *outcome];
        [
            experiment.sample(Family::Runs, &[outcome], 0.0),
            sample(Family::RunTime, &labels, f64::NAN),
        ]
    });
    let histograms = EXPERIMENT_HISTOGRAMS.map(|family| experiment.sample(family, &[], f64::NAN));
    let ticks = ["Started", "Missed"]
        .map(|outcome| tick_sample(&experiment.namespace, &experiment.experiment, outcome, 0.0));
    counters.chain(finished).chain(histograms).chain(ticks).collect()
}

/// Returns empty samples for the counters and histograms that all experiments share.
#[must_use]
pub fn global_zeros() -> Vec<Sample> {
    let aborts = ABORT_REASONS.iter().chain(OTHER_ABORT_REASONS);
    let aborts = aborts.map(|it| sample(Family::Aborts, &[it], 0.0));
    let finished = OUTCOME_REASONS.iter().flat_map(|(outcome, reasons)| {
        let to_sample = |reason: &&str| sample(Family::Reasons, &[outcome, reason], 0.0);
        reasons.iter().map(to_sample)
    });
    let drills = recover::reason::BY_OUTCOME.iter().flat_map(|(outcome, reasons)| {
        let to_sample =
            move |reason: &&str| sample(Family::Reasons, &[&format!("{outcome:?}"), reason], 0.0);
        reasons.iter().map(to_sample)
    });
    let reverts = ["Reverted", "Stuck"].map(|it| sample(Family::Reverts, &[it], 0.0));
    let phases = OPEN_PHASES.map(|it| sample(Family::PhaseTime, &[&format!("{it:?}")], f64::NAN));
    let abort_latency = [sample(Family::AbortTime, &[], f64::NAN)];
    let counts = aborts.chain(finished).chain(drills).chain(reverts);
    counts.chain(phases).chain(abort_latency).collect()
}
