//! Reasons for which a restore drill ends, and their outcomes.

use crate::api::experiment::status::RunOutcome;

pub(crate) const RESTORED: &str = "Restored";

pub(crate) const ASSERTION_FAILED: &str = "AssertionFailed";
pub(crate) const NO_BACKUP: &str = "NoBackup";
pub(crate) const PAST_POINT_IN_TIME: &str = "PastPointInTime";
pub(crate) const PROBE_FAILED: &str = "ProbeFailed";
pub(crate) const RESTORE_FAILED: &str = "RestoreFailed";
pub(crate) const RESTORE_TIMED_OUT: &str = "RestoreTimedOut";
pub(crate) const RPO_EXCEEDED: &str = "RPOExceeded";
pub(crate) const RTO_EXCEEDED: &str = "RTOExceeded";

pub(crate) const DATA_AGE_UNKNOWN: &str = "DataAgeUnknown";
pub(crate) const POINT_IN_TIME_NOT_REACHED: &str = "PointInTimeNotReached";
pub(crate) const QUERIES_INCOMPLETE: &str = "QueriesIncomplete";
pub(crate) const UNOBSERVED: &str = "ObservationGap";

pub(crate) const DENIED: &str = "Denied";
pub(crate) const NOT_ISOLATED: &str = "NotIsolated";
pub(crate) const POD_NOT_STARTED: &str = "PodNotStarted";
pub(crate) const QUOTA_EXCEEDED: &str = "QuotaExceeded";
pub(crate) const SCRATCH_DELETED: &str = "ScratchDeleted";
pub(crate) const STATUS_TAMPERED: &str = "StatusTampered";
pub(crate) const TARGET_NOT_FOUND: &str = "TargetNotFound";
pub(crate) const UNSCHEDULABLE: &str = "Unschedulable";
pub(crate) const UNSUPPORTED: &str = "Unsupported";

/// The reasons of each outcome. A drill that ends for any other reason was aborted.
pub(crate) const BY_OUTCOME: [(RunOutcome, &[&str]); 4] = [
    (RunOutcome::Passed, &[RESTORED]),
    (
        RunOutcome::Failed,
        &[
            ASSERTION_FAILED,
            NO_BACKUP,
            PAST_POINT_IN_TIME,
            PROBE_FAILED,
            RESTORE_FAILED,
            RESTORE_TIMED_OUT,
            RPO_EXCEEDED,
            RTO_EXCEEDED,
        ],
    ),
    (
        RunOutcome::Inconclusive,
        &[DATA_AGE_UNKNOWN, POINT_IN_TIME_NOT_REACHED, QUERIES_INCOMPLETE, UNOBSERVED],
    ),
    (
        RunOutcome::Error,
        &[
            DENIED,
            NOT_ISOLATED,
            POD_NOT_STARTED,
            QUOTA_EXCEEDED,
            SCRATCH_DELETED,
            STATUS_TAMPERED,
            TARGET_NOT_FOUND,
            UNSCHEDULABLE,
            UNSUPPORTED,
        ],
    ),
];

/// Maximum length of a message, which may quote an operator or a container.
const MAX_MESSAGE_LEN: usize = 600;

/// Returns the outcome of a drill that ends for this reason.
pub(crate) fn outcome(reason: &str) -> RunOutcome {
    let found = BY_OUTCOME.iter().find(|(_, all)| all.contains(&reason));
    found.map_or(RunOutcome::Aborted, |(outcome, _)| *outcome)
}

/// The end of a drill.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Ending {
    pub(crate) reason: &'static str,
    pub(crate) message: String,
    /// What the log of the restore shows to be wrong.
    pub(crate) diagnosis: Option<&'static str>,
}

impl Ending {
    pub(crate) fn new(reason: &'static str, message: impl AsRef<str>) -> Self {
        Self { reason, message: one_line(message.as_ref()), diagnosis: None }
    }

    /// Returns the ending for an API server's refusal, if a ResourceQuota caused it.
    pub(crate) fn of_quota(refusal: &str) -> Option<Self> {
        let is_quota = refusal.contains("exceeded quota") || refusal.contains("failed quota");
        is_quota.then(|| Self::new(QUOTA_EXCEEDED, refusal))
    }
}

/// Shortens text from elsewhere to one line of a status.
pub(crate) fn one_line(text: &str) -> String {
    let text: String = text.trim().chars().take(MAX_MESSAGE_LEN).collect();
    crate::base::object::escape_to_one_line(&text)
}
