//! The cluster state that the controller observed for one run at one point in time.

pub use crate::api::experiment::status::Check;
use crate::model::assessment::MemberCount;
use std::time::Duration;

use jiff::Timestamp;

use super::replication::ReplicationHealth;
use crate::api::experiment::status::CheckOutcome;

/// All external state that a run depends on. Anything that could not be observed is marked as such.
#[derive(Debug, Clone, PartialEq)]
pub struct Observed {
    /// Time at which the observation started, if that was before the step.
    pub started_at: Option<Timestamp>,
    /// Message of an EmergencyStop whose scope includes the run.
    pub stopped: Option<String>,
    /// A policy window that is closed, or that closes before the run would end.
    pub closed: Option<WindowClosure>,
    /// Denial message, if the policies have changed since they allowed the run and now deny its
    /// active fault.
    pub forbidden: Option<String>,
    /// The targeted database or workload.
    pub subject: Observation<RunSubject>,
    /// Checks of things other than the subject.
    pub checks: Vec<Check>,
    /// Probe results since the previous observation.
    pub probes: Vec<ProbeResult>,
    /// Start of the latest failed attempt of any probe, if known.
    pub probe_failed_at: Option<Timestamp>,
    /// State of the latest backup, or of the one that the run requested.
    pub backup: BackupState,
    /// State of the run's reservations.
    pub promise: RunReservation,
    /// The run's chaos object; `Seen(None)` if it does not exist.
    pub object: Observation<Option<ChaosObjectState>>,
    /// Whether each entry of `status.undo` is in its original state, in the same order. A `Rank`
    /// entry counts as reverted only once the fault is being ended, because the pod that ranks
    /// first is removed by the fault itself.
    pub put_back: Vec<Observation<bool>>,
    /// Whether any other objects with the run's label remain.
    pub leftovers: Observation<bool>,
    /// Error of the last attempt to reserve the victims or inject the fault, if it failed.
    pub last_failure: Option<String>,
    /// The selected targets and the chaos object to create. Computed only in the `Reserving` phase.
    pub chosen: Option<Result<SelectedTargets, TargetingError>>,
}

/// A closed policy window that blocks a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WindowClosure {
    /// Human-readable reason.
    pub why: String,
    /// Whether the window also aborts faults that are already running.
    pub halts: bool,
}

/// An observed value, or the reason it could not be observed.
#[derive(Debug, Clone, PartialEq)]
pub enum Observation<T> {
    /// The observed value.
    Seen(T),
    /// The value could not be observed, for this reason.
    Blind(String),
}

impl<T> Observation<T> {
    /// Returns the value if it was observed.
    pub(crate) fn value(&self) -> Option<&T> {
        match self {
            Self::Seen(it) => Some(it),
            Self::Blind(_) => None,
        }
    }
}

/// Observed state of the database or workload that a run targets.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct RunSubject {
    /// Desired number of members.
    pub size: u32,
    /// Minimum number of healthy members.
    pub minimum: u32,
    /// Members, sorted by name.
    pub members: Vec<Member>,
    /// Whether the subject needs a writable member and reports which one it is.
    pub has_primary: bool,
    /// Name of the most likely primary while that is unknown, such as a member that is labelled as
    /// the primary but is not ready.
    pub probable_primary: Option<String>,
    /// Reason the subject reports itself as unhealthy, if it does.
    pub unhealthy: Option<String>,
    /// Description of an operation in progress on the subject, if any.
    pub busy: Option<String>,
    /// Whether that operation only restores missing members.
    pub mending: bool,
    /// Description of a failing dependency, if any: the node of a member that is not a target, or
    /// another unit of the database.
    pub failing: Option<String>,
    /// Replication lag, if it is reported.
    pub lag: Option<Duration>,
    /// Health according to the members themselves, if the run has an SQL probe.
    pub replication: Option<ReplicationHealth>,
    /// `metadata.generation` of the resource. `None` if it changes during normal recovery.
    pub generation: Option<i64>,
}

impl RunSubject {
    /// Returns the number of ready, writable members, or `None` if the primary is not reported.
    #[must_use]
    pub(crate) fn writers(&self) -> Option<usize> {
        let writers = self.members.iter().filter(|it| it.primary && it.ready);
        self.has_primary.then(|| writers.count())
    }

    /// Sets the health that the members report. Their lag replaces that from the operator.
    pub(crate) fn set_replication(&mut self, health: ReplicationHealth) {
        self.lag = health.lag.as_ref().map(|(_, lag)| *lag).or(self.lag);
        self.replication = Some(health);
    }

    /// Whether the labels or the members themselves show who accepts writes.
    pub(crate) fn reports_writers(&self) -> bool {
        let health = self.replication.as_ref();
        self.has_primary || health.is_some_and(|it| !it.writers.is_empty())
    }

    /// Describes the split brain that the members report, if any.
    pub(crate) fn split_brain(&self) -> Option<&str> {
        self.replication.as_ref()?.split_brain.as_deref()
    }

    /// Whether the members report that their only writer is gone.
    pub(crate) fn is_read_only(&self) -> bool {
        self.replication.as_ref().is_some_and(|it| it.writer_lost)
    }

    /// Whether the run reads the members through SQL, and a result is outstanding.
    pub(crate) fn is_sampling(&self) -> bool {
        self.replication.as_ref().is_some_and(|it| it.sampling)
    }

    pub(crate) fn has_all_members(&self) -> bool {
        MemberCount { up: self.ready(), size: self.size }.is_complete()
    }

    /// Returns the number of ready members.
    #[must_use]
    pub(crate) fn ready(&self) -> u32 {
        let ready = self.members.iter().filter(|it| it.ready).count();
        u32::try_from(ready).unwrap_or(u32::MAX)
    }

    /// Returns a message if too few members would stay ready once those matching `is_hit` are hit.
    #[must_use]
    pub(crate) fn too_few_without(&self, is_hit: impl Fn(&Member) -> bool) -> Option<String> {
        let remaining = self.members.iter().filter(|it| it.ready && !is_hit(it));
        let remaining = u32::try_from(remaining.count()).unwrap_or(u32::MAX);
        let minimum = self.minimum;
        (remaining < minimum).then(|| {
            format!("ready members would drop to {remaining}, below the minimum of {minimum}")
        })
    }

    /// Returns the member with this namespace and name, regardless of its UID.
    #[must_use]
    pub(crate) fn member(&self, namespace: &str, name: &str) -> Option<&Member> {
        let mut all = self.members.iter();
        all.find(|it| it.namespace == namespace && it.name == name)
    }
}

/// Observed state of one member pod.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Member {
    /// Namespace of the pod.
    pub namespace: String,
    /// Name of the pod.
    pub name: String,
    /// UID of the pod.
    pub uid: String,
    /// Node of the pod; empty if it is not scheduled.
    pub node: String,
    /// IP address of the pod; empty if it has none.
    pub ip: String,
    /// Default container for `kubectl exec`; empty if there is none.
    pub container: String,
    /// Whether the pod is ready and not terminating.
    pub ready: bool,
    /// Whether the pod reports itself as ready, but counts as not ready because a chaos tool
    /// reports it as failing.
    pub hidden: bool,
    /// Total restart count of all containers.
    pub restarts: u32,
    /// Whether the pod is, or may be, the primary.
    pub primary: bool,
}

/// Result of a probe since the previous observation.
#[derive(Debug, Clone, PartialEq)]
pub struct ProbeResult {
    /// Name of the probe or circuit breaker.
    pub name: String,
    /// Whether the probe currently passes, is breached, or has no result.
    pub result: CheckOutcome,
    /// Human-readable detail.
    pub seen: String,
    /// Data inconsistency that the probe found, if it checks data.
    pub data: Option<String>,
}

/// Observed state of the subject's backups.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum BackupState {
    /// The latest known backup has finished.
    At {
        /// Completion time.
        finished: Timestamp,
        /// Whether it is the backup that the run requested.
        own: bool,
    },
    /// The backup that the run requested is in progress.
    Running,
    /// The backup that the run requested failed, with this message.
    Failed(String),
    /// No backup exists.
    Never,
    /// The state is unknown, for this reason.
    Unknown(String),
}

/// State of a run's reservations in the ledgers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RunReservation {
    /// Nothing is reserved.
    None,
    /// All pinned pods are reserved.
    Held,
    /// The reservation was denied, with this message.
    Refused(String),
    /// The state is unknown, for this reason.
    Unknown(String),
}

/// Observed state of a run's chaos object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChaosObjectState {
    /// UID of the object.
    pub uid: String,
    /// Whether its label and fence identify it as created by this run.
    pub own: bool,
    /// Whether the object is being deleted.
    pub deleting: bool,
    /// State reported by the chaos tool.
    pub state: ToolState,
    /// Whether the tool has started the fault a second time.
    pub again: bool,
    /// Message, if the tool has judged its own experiment as failed.
    pub failure: Option<String>,
    /// Result of looking for the fault's effect. Present only while injecting, for faults that
    /// firebreak can look for.
    pub confirmation: Option<super::evidence::Confirmation>,
}

/// State of a chaos object as reported by its tool.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ToolState {
    /// Not yet injected, or not on all targets.
    Beginning,
    /// In effect on all targets.
    InEffect,
    /// Finished, and the tool reports that nothing of the fault remains.
    Over,
    /// Stopped early on request, either by the run reverting its fault or by someone else.
    Stopped,
    /// Finished without the tool ever reporting it as injected: the tool was too late, or could not
    /// start.
    Void,
    /// The tool cannot execute the fault, for this reason.
    Failed(String),
}

impl ToolState {
    /// Whether the tool reports that nothing of the fault remains.
    #[must_use]
    pub(crate) fn is_over(&self) -> bool {
        match self {
            Self::Over | Self::Stopped | Self::Void => true,
            Self::Beginning | Self::InEffect | Self::Failed(_) => false,
        }
    }
}

/// The targets selected for a run, and what is needed to inject and revert its fault.
#[derive(Debug, Clone, PartialEq)]
pub struct SelectedTargets {
    /// Members that the run may hit.
    pub members: Vec<Member>,
    /// Changes to revert afterwards, as stored in `status.undo`.
    pub undo: Vec<crate::api::experiment::status::UndoStatus>,
    /// The chaos object to create, if the fault needs one.
    pub object: Option<crate::api::experiment::status::ChaosObject>,
    /// Token that the chaos object must carry. Generated once per run.
    pub fence: String,
    /// Digest of the policies that allowed the run.
    pub policies: String,
    /// Addresses at which the targets of a partition accept connections, by pod name.
    pub endpoints: std::collections::BTreeMap<String, String>,
}

/// Error when no targets could be selected, or the selected ones may not be hit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TargetingError {
    /// Machine-readable reason.
    pub reason: TargetingErrorReason,
    /// Human-readable message.
    pub message: String,
}

/// Machine-readable reason of a [`TargetingError`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TargetingErrorReason {
    /// The experiment is no longer valid.
    Invalid,
    /// No members match, or too few.
    NoTarget,
    /// The fault cannot be restricted to the selected members.
    NotPinned,
    /// The subject is not a scalable workload.
    NotScalable,
    /// Too few ready members would remain.
    WouldBreachMinimum,
    /// The validating webhook or the API server denies the fault.
    Denied,
    /// The validating webhook or the API server did not respond.
    GuardUnavailable,
}

impl TargetingErrorReason {
    /// All reasons.
    pub const ALL: [Self; 7] = [
        Self::Invalid,
        Self::NoTarget,
        Self::NotPinned,
        Self::NotScalable,
        Self::WouldBreachMinimum,
        Self::Denied,
        Self::GuardUnavailable,
    ];

    /// Returns the reason as it appears in the status.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Invalid => "Invalid",
            Self::NoTarget => "NoTarget",
            Self::NotPinned => "NotPinned",
            Self::NotScalable => "NotScalable",
            Self::WouldBreachMinimum => "WouldBreachMinimum",
            Self::Denied => "Denied",
            Self::GuardUnavailable => "GuardUnavailable",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn minimum_excludes_hit_and_unready_members() {
        let member =
            |name: &str, ready: bool| Member { name: name.to_owned(), ready, ..Member::default() };
        let subject = RunSubject {
            minimum: 1,
            members: vec![member("a", true), member("b", false)],
            ..RunSubject::default()
        };
        let without = |name: &str| subject.too_few_without(|it| it.name == name);
        let expected = "ready members would drop to 0, below the minimum of 1";
        assert_eq!(without("a").as_deref(), Some(expected));
        assert_eq!(without("b"), None);
    }
}
