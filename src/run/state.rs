//! A run as the state machine sees it: its spec, plan and status.

use jiff::Timestamp;

use super::pin::RunRef;
use super::plan::Plan;
use crate::api::experiment::run::ExperimentRunSpec;
use crate::api::experiment::status::ExperimentRunStatus;

/// Finalizer that keeps a run until it is closed.
pub(crate) const FINALIZER: &str = "firebreak.dev/run";
/// Annotation of a run that records why a user aborted it.
pub(crate) const STOP_REASON: &str = "firebreak.dev/stop-reason";

/// Maximum length of a backup name. Operators may append a 15-character timestamp and use the
/// result as a label value, which is limited to 63.
const MAX_BACKUP_NAME_LEN: usize = 48;
/// Number of UID characters appended to a truncated name to keep it unique.
const UID_SUFFIX_LEN: usize = 8;

/// One execution of a sanctioned experiment, as stored in the cluster.
#[derive(Debug, Clone, PartialEq)]
pub struct Run {
    /// Namespace of the run.
    pub namespace: String,
    /// Name of the run.
    pub name: String,
    /// UID of the run.
    pub uid: String,
    /// Creation time. For a copy, the creation time of the original.
    pub created: Timestamp,
    /// Whether the run is being deleted, which aborts it.
    pub deleting: bool,
    /// Reason that a user gave for aborting the run, if any.
    pub stop_reason: Option<String>,
    /// Whether the run has firebreak's finalizer.
    pub held: bool,
    /// Spec of the run.
    pub spec: ExperimentRunSpec,
    /// Timeouts and thresholds resolved from the spec.
    pub plan: Plan,
    /// Whether the run requires approval and has not received it.
    pub unapproved: bool,
    /// Error message if the run's experiment is no longer valid.
    pub unreadable: Option<String>,
    /// Stored status, which holds the complete state of the run.
    pub status: ExperimentRunStatus,
}

/// Returns the time at which a run is due: its tick, or its creation time if it was started
/// manually.
#[must_use]
pub(crate) fn due(spec: &ExperimentRunSpec, created: Timestamp) -> Timestamp {
    spec.tick.map_or(created, |tick| tick.0)
}

impl Run {
    /// Returns the reference with which objects created for this run are marked.
    #[must_use]
    pub(crate) fn identity(&self) -> RunRef<'_> {
        RunRef {
            namespace: &self.namespace,
            name: &self.name,
            uid: &self.uid,
            fence: self.status.fence.as_deref().unwrap_or_default(),
        }
    }

    /// Returns the name of the backup that the run requests.
    #[must_use]
    pub(crate) fn backup_name(&self) -> String {
        let recorded = self.status.backup.as_ref().and_then(|it| it.name.clone());
        recorded.unwrap_or_else(|| derive_backup_name(&self.name, &self.uid))
    }
}

/// Derives a backup name from the name and UID of a run, truncating it if necessary.
fn derive_backup_name(name: &str, uid: &str) -> String {
    if name.len() <= MAX_BACKUP_NAME_LEN {
        return name.to_owned();
    }
    let prefix: String = name.chars().take(MAX_BACKUP_NAME_LEN - UID_SUFFIX_LEN - 1).collect();
    let suffix: String = uid.chars().take(UID_SUFFIX_LEN).collect();
    format!("{}-{suffix}", prefix.trim_end_matches(['-', '.']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_run_name_gives_short_unique_backup_name() {
        assert_eq!(derive_backup_name("drill-29800000", "u-1"), "drill-29800000");
        let longest = "a".repeat(MAX_BACKUP_NAME_LEN);
        assert_eq!(derive_backup_name(&longest, "u-1"), longest);
        let run = format!("{}-29800000", "a".repeat(44));
        let names = ["0f5f5a3e-8a6b", "7d1c2b9a-8a6b"].map(|uid| derive_backup_name(&run, uid));
        assert_eq!(names[0], format!("{}-0f5f5a3e", "a".repeat(39)));
        assert_eq!(names[0].len(), MAX_BACKUP_NAME_LEN);
        assert_ne!(names[0], names[1]);
    }
}
