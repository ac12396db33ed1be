//! The timeouts and thresholds of a run, with defaults applied.

use std::time::Duration;

use crate::api::common::values::DurationString;
use crate::api::experiment::sanctioned::{PreRunBackup, RecoveryStart, SanctionedExperimentSpec};
use crate::api::experiment::status::RunPhase;
use crate::chaos::{Action, Effect, Experiment, Fault, Lifetime, Tool};

/// Default timeouts of the phases.
const PREFLIGHT_TIMEOUT: Duration = Duration::from_mins(2);
const BACKUP_TIMEOUT: Duration = Duration::from_mins(30);
const RESERVE_TIMEOUT: Duration = Duration::from_mins(1);
/// Time allowed to create the chaos object, and then to observe its effect.
const CREATE_TIMEOUT: Duration = Duration::from_secs(30);
const CONFIRM_TIMEOUT: Duration = Duration::from_mins(1);
/// Time by which a fault may overrun its declared duration.
pub(crate) const OVERRUN_GRACE: Duration = Duration::from_mins(1);
/// Default recovery deadline.
pub(super) const DEFAULT_RECOVERY_DEADLINE: DurationString = DurationString(Duration::from_mins(2));
/// Default interval between recovery checks.
const DEFAULT_RECOVERY_POLL: Duration = Duration::from_secs(15);
/// Time after which a fault that does not end is reported as stuck.
const REVERT_STUCK_AFTER: Duration = Duration::from_mins(2);
/// Time for which an instantaneous fault is watched before recovery is awaited.
const INSTANT_FAULT_WATCH: Duration = Duration::from_secs(1);

/// Actions whose effect is visible in the API server's view of the pods.
const VISIBLE_ACTIONS: [Action; 6] = [
    Action::PodKill,
    Action::PodFailure,
    Action::ContainerKill,
    Action::Scale,
    Action::NodeStop,
    Action::NodeRestart,
];

/// All timeouts and thresholds of a run, with defaults applied.
#[derive(Debug, Clone, PartialEq)]
pub struct Plan {
    /// Maximum delay between the tick and the start of the run, including jitter.
    pub(crate) starting_deadline: Duration,
    /// Time for which all checks must pass before injection.
    pub stable_before: Duration,
    /// Timeout of the `Preflight` phase.
    pub preflight: Duration,
    /// Maximum replication lag before injection.
    pub(crate) max_lag: Duration,
    /// Whether the spec sets `max_lag` explicitly.
    pub lag_matters: bool,
    /// Policy for taking a backup before injection.
    pub(crate) backup: PreRunBackup,
    /// Maximum age of the latest backup.
    pub max_age: Option<Duration>,
    /// Timeout for taking a backup.
    pub(crate) backup_within: Duration,
    /// Timeout for selecting and reserving targets.
    pub(crate) reserve_within: Duration,
    /// Timeout for creating the chaos object.
    pub(crate) create_within: Duration,
    /// Additional timeout for observing the fault's effect.
    pub(crate) confirm_within: Duration,
    /// Duration of the fault; `None` if it is instantaneous.
    pub lasts: Option<Duration>,
    /// Whether the chaos tool ends the fault after its duration. Otherwise firebreak does.
    pub ends_itself: bool,
    /// Time by which the fault may overrun its duration.
    pub(crate) grace: Duration,
    /// Evidence that confirms the injection.
    pub evidence: InjectionEvidence,
    /// Maximum time without a writable member.
    pub(crate) max_no_primary: Duration,
    /// Maximum time without a successful observation before the run is aborted.
    pub(crate) blind: Duration,
    /// Polling interval while the fault is in effect.
    pub(crate) watch: Duration,
    /// Time after which a fault that does not end is reported as stuck.
    pub(crate) stuck_after: Duration,
    /// Point from which recovery time is measured.
    pub(crate) clock: RecoveryStart,
    /// Time allowed for recovery.
    pub recovery: Duration,
    /// Time for which all checks must pass to count as recovered.
    pub(crate) stable_after: Duration,
    /// Polling interval during recovery.
    pub(crate) poll: Duration,
}

/// Evidence that a fault is in effect, in addition to its tool's report.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InjectionEvidence {
    /// A pinned pod is gone, has restarted, or is no longer ready.
    Pods,
    /// Nothing changes in the API server's view of the pods, so the tool's report has to suffice.
    ToolAlone,
}

impl Plan {
    /// Builds the plan from a spec and the experiment that was read from it.
    #[must_use]
    pub fn new(spec: &SanctionedExperimentSpec, experiment: &Experiment) -> Self {
        let or_secs = |span: Option<DurationString>, default: u64| {
            span.map_or(Duration::from_secs(default), |span| span.0)
        };
        let stable_before = or_secs(spec.preflight.stable_for, 45);
        let recovery = spec.recovery.deadline.unwrap_or(DEFAULT_RECOVERY_DEADLINE).0;
        // A run limits a Litmus kill to one round. The engine then only sleeps for the duration.
        let (lasts, sleeps) = match fault_duration(experiment) {
            Some(duration) if is_litmus_kill(experiment) => (None, duration),
            lasts => (lasts, Duration::ZERO),
        };
        let clock = if lasts.is_some() { RecoveryStart::Revert } else { RecoveryStart::Injection };
        Self {
            starting_deadline: or_secs(spec.starting_deadline, 300)
                .saturating_add(or_secs(spec.jitter, 0)),
            stable_before,
            preflight: PREFLIGHT_TIMEOUT.saturating_add(stable_before),
            max_lag: or_secs(spec.preflight.max_lag, 10),
            lag_matters: spec.preflight.max_lag.is_some(),
            backup: spec.backup.before,
            max_age: max_age(spec),
            backup_within: BACKUP_TIMEOUT,
            reserve_within: RESERVE_TIMEOUT,
            create_within: CREATE_TIMEOUT,
            confirm_within: CONFIRM_TIMEOUT,
            lasts,
            ends_itself: spec.native.is_none(),
            grace: OVERRUN_GRACE.saturating_add(sleeps),
            evidence: evidence(experiment),
            max_no_primary: or_secs(spec.safety.max_no_primary, 60),
            blind: Duration::from_secs(30),
            watch: Duration::from_secs(5),
            stuck_after: REVERT_STUCK_AFTER,
            clock: spec.recovery.from.unwrap_or(clock),
            recovery,
            stable_after: or_secs(spec.recovery.stable_for, 30),
            // If the first poll came at the deadline, every recovery would look late.
            poll: spec.recovery.poll.map_or(DEFAULT_RECOVERY_POLL.min(recovery / 2), |it| it.0),
        }
    }

    /// Returns the maximum duration of a run, measured from its tick.
    #[must_use]
    pub(crate) fn max_duration(&self) -> Duration {
        self.max_remaining(RunPhase::Pending)
    }

    /// Returns the maximum remaining duration of a run that is in `phase`.
    #[must_use]
    pub(crate) fn max_remaining(&self, phase: RunPhase) -> Duration {
        let parts = [
            (RunPhase::Preflight, self.preflight),
            (RunPhase::BackingUp, self.backup_timeout()),
            (RunPhase::Reserving, self.reserve_within),
            (RunPhase::Injecting, self.create_within),
            (RunPhase::Injecting, self.confirm_within),
            (RunPhase::Active, self.active_duration()),
            (RunPhase::Active, self.grace),
            (RunPhase::Reverting, self.stuck_after),
            (RunPhase::Verifying, self.recovery),
        ];
        let remaining = parts.into_iter().filter(|(part, _)| *part >= phase);
        remaining.map(|(_, part)| part).fold(Duration::ZERO, Duration::saturating_add)
    }

    /// Returns the maximum time from the tick to the injection, if every earlier phase uses its
    /// full timeout.
    #[must_use]
    pub(crate) fn max_time_to_injection(&self) -> Duration {
        // A long stability period is sampled rarely, so its completion may be noticed only after
        // the timeout.
        let preflight = self.preflight.saturating_add(self.stable_before);
        let parts = [preflight, self.backup_timeout(), self.reserve_within];
        let parts = parts.into_iter();
        parts.fold(self.starting_deadline, Duration::saturating_add)
    }

    /// Returns the backup timeout, or zero if the run takes no backup.
    fn backup_timeout(&self) -> Duration {
        match self.backup {
            PreRunBackup::Never => Duration::ZERO,
            PreRunBackup::IfStale | PreRunBackup::Always => self.backup_within,
        }
    }

    /// Returns the declared duration of the fault, or a short watch period if it is instantaneous.
    #[must_use]
    pub(crate) fn active_duration(&self) -> Duration {
        self.lasts.unwrap_or(INSTANT_FAULT_WATCH)
    }
}

/// Returns the maximum backup age: the configured value, or one day by default for `IfStale`.
fn max_age(spec: &SanctionedExperimentSpec) -> Option<Duration> {
    let day = Duration::from_hours(24);
    match (spec.backup.max_age, spec.backup.before) {
        (Some(span), _) => Some(span.0),
        (None, PreRunBackup::IfStale) => Some(day),
        (None, PreRunBackup::Never | PreRunBackup::Always) => None,
    }
}

/// Returns the duration of the longest fault, or `None` if all faults are instantaneous.
pub(super) fn fault_duration(experiment: &Experiment) -> Option<Duration> {
    let durations = experiment.faults.iter().filter_map(|it| match it.lifetime {
        Lifetime::For(duration) => Some(duration),
        Lifetime::Forever => Some(Duration::MAX),
        Lifetime::Instant | Lifetime::Never => None,
    });
    durations.max()
}

fn is_litmus_kill(experiment: &Experiment) -> bool {
    let kills = |fault: &Fault| [Action::PodKill, Action::ContainerKill].contains(&fault.action);
    experiment.tool == Tool::Litmus && experiment.faults.iter().all(kills)
}

fn evidence(experiment: &Experiment) -> InjectionEvidence {
    // A drain is visible through the pods that leave the node; a mere cordon is not.
    let drains = |fault: &Fault| fault.action == Action::NodeDrain && fault.effect == Effect::Down;
    let is_visible = |fault: &Fault| VISIBLE_ACTIONS.contains(&fault.action) || drains(fault);
    if experiment.faults.iter().any(is_visible) {
        InjectionEvidence::Pods
    } else {
        InjectionEvidence::ToolAlone
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::native;
    use super::*;
    use crate::api::experiment::native::NativeSpec;
    use crate::base::object::ObjectRef;

    /// Returns the plan of an experiment without faults.
    fn plan(mut spec: Value) -> Plan {
        spec["hypothesis"] = json!("it holds");
        let spec: SanctionedExperimentSpec = serde_json::from_value(spec).unwrap();
        let nothing = native::experiment(&NativeSpec::default(), &ObjectRef::default(), &[]);
        Plan::new(&spec, &nothing)
    }

    #[test]
    fn short_recovery_deadline_shortens_poll_interval() {
        let poll = |deadline: &str| plan(json!({"recovery": {"deadline": deadline}})).poll;
        assert_eq!(["10s", "2m"].map(poll), [5, 15].map(Duration::from_secs));
    }

    #[test]
    fn backup_timeout_extends_max_duration() {
        let [never, always] =
            ["Never", "Always"].map(|before| plan(json!({"backup": {"before": before}})));
        assert_eq!(always.max_duration(), never.max_duration() + BACKUP_TIMEOUT);
        assert_eq!(always.max_time_to_injection(), never.max_time_to_injection() + BACKUP_TIMEOUT);
    }

    #[test]
    fn max_remaining_includes_current_phase() {
        let plan = plan(json!({"recovery": {"deadline": "3m"}}));
        let remaining = plan.max_remaining(RunPhase::Verifying);
        assert_eq!(remaining, Duration::from_mins(3));
    }
}
