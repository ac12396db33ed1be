//! What the outcome of a run says about its target.

use std::time::Duration;

use crate::api::experiment::status::RunOutcome;

/// Abort reasons that are not a failure as long as the fault ends: the abort was intended, or the
/// recovery deadline can no longer be read.
pub(crate) const INTENDED_ABORTS: [&str; 5] =
    ["Blackout", "EmergencyStop", "ExperimentUnreadable", "PolicyChanged", "UserAbort"];

/// Abort reasons that the database did not cause. Whether it recovered afterwards still counts.
pub(crate) const EXTERNAL_ABORTS: [&str; 6] =
    ["Blind", "InjectionFailed", "Maintenance", "ObjectGone", "ObjectReplaced", "UnrelatedFailure"];

/// Downtime above which a run that has passed does not get the full score.
const LONG_OUTAGE: Duration = Duration::from_secs(30);

/// Returns the score of a run, or `None` if the run says nothing about its target. `survived` is
/// whether the target recovered in time, without lost data or a split brain.
pub(super) fn score(
    outcome: RunOutcome,
    reason: &str,
    survived: bool,
    downtime: Option<Duration>,
) -> Option<u32> {
    let is_external = EXTERNAL_ABORTS.contains(&reason);
    match outcome {
        RunOutcome::Passed => Some(if downtime > Some(LONG_OUTAGE) { 75 } else { 100 }),
        RunOutcome::Aborted if INTENDED_ABORTS.contains(&reason) || is_external && survived => None,
        RunOutcome::Failed | RunOutcome::Aborted => Some(if survived { 50 } else { 0 }),
        RunOutcome::Inconclusive | RunOutcome::Skipped | RunOutcome::Error => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_passed_run_scores_above_50() {
        for (outcome, reason, survived, expected) in [
            (RunOutcome::Passed, "Recovered", true, Some(100)),
            (RunOutcome::Failed, "InvariantChanged", true, Some(50)),
            (RunOutcome::Failed, "DataInconsistency", false, Some(0)),
            (RunOutcome::Aborted, "ProbeBreach:web", true, Some(50)),
            (RunOutcome::Aborted, "Maintenance", true, None),
            (RunOutcome::Aborted, "Maintenance", false, Some(0)),
            (RunOutcome::Aborted, "UserAbort", false, None),
            (RunOutcome::Inconclusive, "ObservationGap", false, None),
        ] {
            assert_eq!(score(outcome, reason, survived, None), expected, "{reason}");
        }
    }
}
