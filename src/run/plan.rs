//! What a run is to do, with all that its author left out.

use std::time::Duration;

use super::spec::sanctioned::{BackupWord, ClockWord, SanctionedExperimentSpec};
use super::spec::status::PhaseWord;
use crate::fault::{Action, Effect, Experiment, Fault, Lifetime};
use crate::policy::spec::values::Span;

/// How long a phase may take, by default.
const PREFLIGHT: Duration = Duration::from_mins(2);
const BACKUP: Duration = Duration::from_mins(30);
const RESERVING: Duration = Duration::from_mins(1);
/// Until the chaos object is made, and until its effect is seen.
const CREATION: Duration = Duration::from_secs(30);
const CONFIRMATION: Duration = Duration::from_mins(1);
/// How much longer than it says a fault may be in effect.
const GRACE: Duration = Duration::from_mins(1);
/// By when a database has to have recovered.
pub(super) const RECOVERY: Span = Span(Duration::from_mins(2));
/// How often it is looked whether it has.
const POLL: Duration = Duration::from_secs(15);
/// Until somebody is told that a fault does not end.
const REVERTING: Duration = Duration::from_mins(2);
/// How long what is taken down in an instant is watched before recovery is awaited.
const INSTANT: Duration = Duration::from_secs(1);

/// What the API server shows of the pods that are hit.
const SHOWN: [Action; 6] = [
    Action::PodKill,
    Action::PodFailure,
    Action::ContainerKill,
    Action::Scale,
    Action::NodeStop,
    Action::NodeRestart,
];

/// All figures of a run, resolved.
#[derive(Debug, Clone, PartialEq)]
pub struct Plan {
    /// How late it may begin after its tick, what it is put off by included.
    pub starting_deadline: Duration,
    /// How long everything must have been good before it is injected, and how long that may take.
    pub stable_before: Duration,
    /// How long the looking before may take.
    pub preflight: Duration,
    /// How far a replica may lag behind before.
    pub max_lag: Duration,
    /// Whether its author has asked for that.
    pub lag_matters: bool,
    /// When a backup is made.
    pub backup: BackupWord,
    /// How old a backup may be.
    pub max_age: Option<Duration>,
    /// How long a backup may take.
    pub backup_within: Duration,
    /// How long choosing and promising may take.
    pub reserve_within: Duration,
    /// By when the chaos object must be made.
    pub create_within: Duration,
    /// By when its effect must be seen, after that.
    pub confirm_within: Duration,
    /// How long the fault is in effect; none: it acts in an instant.
    pub lasts: Option<Duration>,
    /// Whether its tool ends it then; else we do.
    pub ends_itself: bool,
    /// How much longer it may be.
    pub grace: Duration,
    /// By what its effect is told.
    pub evidence: Evidence,
    /// How long no member may be writable.
    pub max_no_primary: Duration,
    /// After how long without sight a run is ended.
    pub blind: Duration,
    /// How often it is looked at while the fault is in effect.
    pub watch: Duration,
    /// After how long somebody is told that the fault does not end.
    pub stuck_after: Duration,
    /// From when recovery is counted.
    pub clock: ClockWord,
    /// By when it must be over.
    pub recovery: Duration,
    /// How long everything must have been good after.
    pub stable_after: Duration,
    /// How often it is looked at then.
    pub poll: Duration,
}

/// By what it is told that a fault is in effect, beside the word of its tool.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Evidence {
    /// A pinned pod is gone, restarted, or not ready any more.
    Pods,
    /// Nothing that the API server shows changes; the word of the tool has to do.
    ToolAlone,
}

impl Plan {
    /// The plan of an experiment, whose chaos object was read.
    #[must_use]
    pub fn of(spec: &SanctionedExperimentSpec, experiment: &Experiment) -> Self {
        let or = |span: Option<Span>, default: u64| {
            span.map_or(Duration::from_secs(default), |span| span.0)
        };
        let stable_before = or(spec.preflight.stable_for, 45);
        let recovery = spec.recovery.deadline.unwrap_or(RECOVERY).0;
        let lasts = lasts(experiment);
        let clock = if lasts.is_some() {
            ClockWord::Revert
        } else {
            ClockWord::Injection
        };
        Self {
            starting_deadline: or(spec.starting_deadline, 300).saturating_add(or(spec.jitter, 0)),
            stable_before,
            preflight: PREFLIGHT.saturating_add(stable_before),
            max_lag: or(spec.preflight.max_lag, 10),
            lag_matters: spec.preflight.max_lag.is_some(),
            backup: spec.backup.before,
            max_age: max_age(spec),
            backup_within: BACKUP,
            reserve_within: RESERVING,
            create_within: CREATION,
            confirm_within: CONFIRMATION,
            lasts,
            ends_itself: spec.native.is_none(),
            grace: GRACE,
            evidence: evidence(experiment),
            max_no_primary: or(spec.safety.max_no_primary, 60),
            blind: Duration::from_secs(30),
            watch: Duration::from_secs(5),
            stuck_after: REVERTING,
            clock: spec.recovery.from.unwrap_or(clock),
            recovery,
            stable_after: or(spec.recovery.stable_for, 30),
            // Who looks no sooner than at the deadline finds everybody late.
            poll: spec.recovery.poll.map_or(POLL.min(recovery / 2), |it| it.0),
        }
    }

    /// The longest that a run may take from its tick on.
    #[must_use]
    pub fn longest(&self) -> Duration {
        self.longest_from(PhaseWord::Pending)
    }

    /// The longest that a run may still take which is in this phase.
    #[must_use]
    pub fn longest_from(&self, phase: PhaseWord) -> Duration {
        let parts = [
            (PhaseWord::Preflight, self.preflight),
            (PhaseWord::BackingUp, self.backing_up()),
            (PhaseWord::Reserving, self.reserve_within),
            (PhaseWord::Injecting, self.create_within),
            (PhaseWord::Injecting, self.confirm_within),
            (PhaseWord::Active, self.in_effect()),
            (PhaseWord::Active, self.grace),
            (PhaseWord::Reverting, self.stuck_after),
            (PhaseWord::Verifying, self.recovery),
        ];
        let left = parts.into_iter().filter(|(part, _)| *part >= phase);
        left.map(|(_, part)| part)
            .fold(Duration::ZERO, Duration::saturating_add)
    }

    /// How long after its tick a run may still be before its fault, where all that comes first takes as long as it may.
    #[must_use]
    pub fn latest(&self) -> Duration {
        // What has to be good for long is looked at rarely, and may be seen to have been so only after its time.
        let preflight = self.preflight.saturating_add(self.stable_before);
        let parts = [preflight, self.backing_up(), self.reserve_within];
        let parts = parts.into_iter();
        parts.fold(self.starting_deadline, Duration::saturating_add)
    }

    /// How long its backup may take, if it makes one.
    fn backing_up(&self) -> Duration {
        match self.backup {
            BackupWord::Never => Duration::ZERO,
            BackupWord::IfStale | BackupWord::Always => self.backup_within,
        }
    }

    /// How long the fault is in effect by its own word.
    #[must_use]
    pub fn in_effect(&self) -> Duration {
        self.lasts.unwrap_or(INSTANT)
    }
}

/// How old a backup may be: what is asked for, and a day where one is made when it is stale.
fn max_age(spec: &SanctionedExperimentSpec) -> Option<Duration> {
    let day = Duration::from_hours(24);
    match (spec.backup.max_age, spec.backup.before) {
        (Some(span), _) => Some(span.0),
        (None, BackupWord::IfStale) => Some(day),
        (None, BackupWord::Never | BackupWord::Always) => None,
    }
}

/// How long the longest of its faults lasts; none where all of them act in an instant.
pub(super) fn lasts(experiment: &Experiment) -> Option<Duration> {
    let each = experiment.faults.iter().filter_map(|it| match it.lifetime {
        Lifetime::For(duration) => Some(duration),
        Lifetime::Forever => Some(Duration::MAX),
        Lifetime::Instant | Lifetime::Never => None,
    });
    each.max()
}

fn evidence(experiment: &Experiment) -> Evidence {
    // A node that is drained shows by the pods that leave it; one that is only cordoned does not.
    let drains = |fault: &Fault| fault.action == Action::NodeDrain && fault.effect == Effect::Down;
    let shows = |fault: &Fault| SHOWN.contains(&fault.action) || drains(fault);
    if experiment.faults.iter().any(shows) {
        Evidence::Pods
    } else {
        Evidence::ToolAlone
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::native;
    use super::super::spec::native::NativeSpec;
    use super::*;
    use crate::object::ObjectRef;

    /// The plan of an experiment that does nothing.
    fn plan(mut spec: Value) -> Plan {
        spec["hypothesis"] = json!("it holds");
        let spec: SanctionedExperimentSpec = serde_json::from_value(spec).unwrap();
        let nothing = native::experiment(&NativeSpec::default(), &ObjectRef::default(), &[]);
        Plan::of(&spec, &nothing)
    }

    #[test]
    fn a_recovery_that_has_to_be_quick_is_looked_at_before_its_deadline() {
        let poll = |deadline: &str| plan(json!({"recovery": {"deadline": deadline}})).poll;
        assert_eq!(["10s", "2m"].map(poll), [5, 15].map(Duration::from_secs));
    }

    #[test]
    fn a_run_that_makes_a_backup_may_take_as_much_longer() {
        let [never, always] =
            ["Never", "Always"].map(|before| plan(json!({"backup": {"before": before}})));
        assert_eq!(always.longest(), never.longest() + BACKUP);
        assert_eq!(always.latest(), never.latest() + BACKUP);
    }

    #[test]
    fn a_run_may_still_take_what_the_phase_may_that_it_is_in() {
        let plan = plan(json!({"recovery": {"deadline": "3m"}}));
        let left = plan.longest_from(PhaseWord::Verifying);
        assert_eq!(left, Duration::from_mins(3));
    }
}
