//! Initializes the counters of experiments to zero. Prometheus sees no increase in a series that
//! first appears with a non-zero value, and most failures happen only once.

use super::gauges::PHASES;
use super::runs::{plain, tick};
use super::{Family, Sample, Whose};

/// Abort reasons that give a run the outcome `Aborted`.
const ABORTED: &[&str] = &[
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
const OTHERWISE: &[&str] = &["InjectionUnconfirmed", "SplitBrain", "StatusTampered"];

/// Run outcomes and their possible reasons.
const ENDS: &[(&str, &[&str])] = &[
    ("Passed", &["Recovered"]),
    (
        "Failed",
        &[
            "DataInconsistency",
            "ExcessKills",
            "InvariantChanged",
            "RecoveryDeadlineExceeded",
            "SplitBrain",
        ],
    ),
    ("Aborted", ABORTED),
    ("Inconclusive", &["InjectionUnconfirmed", "ObservationGap"]),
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
            "NotReserved",
            "NotScalable",
            "Probe",
            "SplitBrain",
            "TargetDrift",
            "TooLate",
            "ToolAway",
            "Unhealthy",
            "UnrelatedFailure",
            "Unseen",
            "Unstable",
            "UserAbort",
            "WouldBreach",
            "WouldBreachMinimum",
        ],
    ),
    (
        "Error",
        &["Invalid", "NameTaken", "NotInjected", "StatusTampered"],
    ),
];

/// Per-experiment counters and the values of their `outcome` label.
const OF_EACH: &[(Family, &[&str])] = &[
    (Family::Backups, &["Made", "Fresh", "Failed"]),
    (Family::Recoveries, &["InTime", "Late", "Unseen"]),
    (
        Family::Faults,
        &["Confirmed", "Unconfirmed", "Failed", "NotMade"],
    ),
    (Family::ProbeRequests, &["Good", "Failed"]),
    (Family::Downtime, &[]),
    (Family::DataLoss, &[]),
    (Family::Inconsistencies, &[]),
    (Family::SplitBrains, &[]),
    (Family::RoleChanges, &[]),
    (Family::Victims, &[]),
];

/// Per-experiment histograms.
const TIMES: [Family; 3] = [
    Family::RecoveryTime,
    Family::Detection,
    Family::RoleChangeTime,
];

/// Returns empty samples for all counters and histograms of an experiment.
#[must_use]
pub fn of(whose: &Whose) -> Vec<Sample> {
    let each = OF_EACH.iter().flat_map(|(family, words)| match words {
        [] => vec![whose.number(*family, &[], 0.0)],
        words => {
            let of = |word: &&str| whose.number(*family, &[word], 0.0);
            words.iter().map(of).collect()
        }
    });
    let ends = ENDS.iter().flat_map(|(outcome, _)| {
        let labels = [&whose.fault, *outcome];
        [
            whose.number(Family::Runs, &[outcome], 0.0),
            plain(Family::RunTime, &labels, f64::NAN),
        ]
    });
    let times = TIMES.map(|family| whose.number(family, &[], f64::NAN));
    let named = (whose.namespace.as_str(), whose.experiment.as_str());
    let ticks = ["Started", "Missed"].map(|outcome| tick(named, outcome, 0.0));
    each.chain(ends).chain(times).chain(ticks).collect()
}

/// Returns empty samples for the counters and histograms that all experiments share.
#[must_use]
pub fn of_all() -> Vec<Sample> {
    let aborts = ABORTED.iter().chain(OTHERWISE);
    let aborts = aborts.map(|it| plain(Family::Aborts, &[it], 0.0));
    let ends = ENDS.iter().flat_map(|(outcome, reasons)| {
        let of = |reason: &&str| plain(Family::Reasons, &[outcome, reason], 0.0);
        reasons.iter().map(of)
    });
    let reverts = ["Reverted", "Stuck"].map(|it| plain(Family::Reverts, &[it], 0.0));
    let phases = PHASES.map(|it| plain(Family::PhaseTime, &[&format!("{it:?}")], f64::NAN));
    let aborting = [plain(Family::AbortTime, &[], f64::NAN)];
    let counts = aborts.chain(ends).chain(reverts);
    counts.chain(phases).chain(aborting).collect()
}
