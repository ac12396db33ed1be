//! Types shared by the readers of all experiment kinds: a spec, its impact and the findings.

use std::time::Duration;

use super::external::remote_cluster;
use super::kinds::ChaosKind;
use super::selector::target;
use super::{lint, records, schedule};
use crate::base::calendar::parse_go_duration;
use crate::base::object::{Field, Object};
use crate::chaos::writes::{FORCED_CLEANUP, SCHEDULE_LABEL, is_paused};
use crate::chaos::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Note, Overlap, Recurrence,
    Tool, Unreadable,
};

const EXPECTED_DURATION: &str = "a duration such as \"30s\" or \"5m\"";

/// The spec of an experiment kind, either top-level or embedded.
pub(super) struct ChaosSpec<'a> {
    /// Kind of the experiment.
    pub(super) kind: &'static ChaosKind,
    /// The spec.
    pub(super) spec: Field<'a>,
    /// Default namespace of the selectors, or `None` if unknown.
    pub(super) namespace: Option<&'a str>,
    /// Lifetime of the faults that are not instantaneous.
    lifetime: Lifetime,
}

/// The impact of one part of a spec on a target.
#[derive(Debug, Clone, Copy)]
pub(super) struct Impact {
    pub(super) action: Action,
    pub(super) effect: Effect,
    pub(super) intensity: Intensity,
    /// Whether the action is instantaneous.
    pub(super) one_shot: bool,
}

impl Impact {
    /// Creates an impact that lasts for the duration of the spec.
    pub(super) fn new(action: Action, effect: Effect, intensity: Intensity) -> Self {
        Self { action, effect, intensity, one_shot: false }
    }
}

/// Faults, notes and errors collected while reading an object.
#[derive(Debug, Default)]
pub(super) struct SpecFindings {
    pub(super) faults: Vec<Fault>,
    notes: Vec<Note>,
    errors: Vec<Unreadable>,
    pub(super) schedule: Option<Recurrence>,
}

/// Maximum number of notes, and of errors. More would not help the author.
const MAX_NOTES: usize = 40;

impl SpecFindings {
    /// Creates empty findings with capacity for one fault. Most specs have exactly one, and faults
    /// are large.
    pub(super) fn for_single_fault() -> Self {
        Self { faults: Vec::with_capacity(1), ..Self::default() }
    }

    /// Adds a note for the author about the field at `path`.
    pub(super) fn note(&mut self, path: &str, message: impl Into<String>) {
        if self.notes.len() < MAX_NOTES {
            self.notes.push(Note { field: path.to_owned(), message: message.into() });
        }
    }

    /// Adds an error that does not prevent reading the rest of the object.
    pub(super) fn reject(&mut self, error: Unreadable) {
        if self.errors.len() < MAX_NOTES && !self.errors.contains(&error) {
            self.errors.push(error);
        }
    }

    /// Adds a recurrence. Among a Schedule and the Schedules in its Workflow, the fastest counts,
    /// because each Workflow is judged when it starts and is evaluated against the others.
    pub(super) fn add_recurrence(&mut self, recurrence: Recurrence) {
        let existing = self.schedule.take().into_iter();
        let mut all: Vec<Recurrence> = existing.chain([recurrence]).collect();
        all.sort_by_key(|it| it.shortest_gap);
        self.schedule = all.into_iter().reduce(|mut faster, slower| {
            faster.schedules.extend(slower.schedules);
            faster
        });
    }

    /// Adds a fault that is attributed to the entire spec.
    pub(super) fn add_fault(&mut self, chaos: &ChaosSpec<'_>, impact: Impact, target: FaultTarget) {
        self.faults.push(chaos.fault(impact, target));
    }

    /// Builds the experiment for `object`.
    pub(super) fn into_experiment(mut self, object: &Object) -> Experiment {
        let forced = object.annotation(FORCED_CLEANUP) == Some("forced");
        self.note_metadata(object, forced);
        let kind = object.reference().kind.as_str();
        let is_schedule = kind == "Schedule";
        let pausable = is_schedule || ChaosKind::named(kind).is_some();
        let paused = pausable && is_paused(object);
        let stops = |fault: &Fault| is_schedule || fault.lifetime != Lifetime::Instant;
        let dormant = paused && self.faults.iter().all(stops);
        if dormant && !is_schedule {
            self.reject_resumable(object);
        }
        let mut faults = self.faults;
        records::retarget(&mut faults, object);
        for fault in &mut faults {
            fault.later |= paused;
            if forced && fault.lifetime.ends() {
                fault.lifetime = Lifetime::Forever;
            }
        }
        Experiment {
            object: object.reference().clone(),
            tool: Tool::ChaosMesh,
            faults,
            schedule: self.schedule,
            notes: self.notes,
            refusals: self.errors,
            dormant,
            declared: true,
        }
    }
}

impl SpecFindings {
    /// Adds notes on metadata that affects the experiment regardless of its spec.
    fn note_metadata(&mut self, object: &Object, forced: bool) {
        let metadata = || object.root().get("metadata");
        if forced {
            let field = metadata().get("annotations").get(FORCED_CLEANUP);
            self.note(field.path(), "recovery is skipped, so injected faults stay in effect");
        }
        if let Some(name) = object.label(SCHEDULE_LABEL)
            && object.controller().is_none()
        {
            let field = metadata().get("labels").get(SCHEDULE_LABEL);
            let message = format!("a Schedule named \"{name}\" would pause and delete this object");
            self.note(field.path(), message);
        }
    }

    /// Rejects a paused experiment that has a Schedule's label. The Schedule would resume it
    /// through Chaos Mesh itself, without a review.
    fn reject_resumable(&mut self, object: &Object) {
        let Some(name) = object.label(SCHEDULE_LABEL) else {
            return;
        };
        let field = object.root().get("metadata").get("labels").get(SCHEDULE_LABEL);
        self.reject(Unreadable::new(
            field.path(),
            format!("a label that lets a Schedule named \"{name}\" resume this experiment without review"),
            "no such label on a paused experiment",
        ));
    }
}

impl<'a> ChaosSpec<'a> {
    /// Creates a spec of `kind`, with the lifetime given by its `duration`.
    pub(super) fn new(
        kind: &'static ChaosKind,
        spec: Field<'a>,
        namespace: Option<&'a str>,
    ) -> Result<Self, Unreadable> {
        let lifetime = lifetime(kind, &spec.get("duration"))?;
        Ok(Self { kind, spec, namespace, lifetime })
    }

    /// Reads the spec.
    pub(super) fn read(&self, findings: &mut SpecFindings) -> Result<(), Unreadable> {
        if !self.spec.is_set() {
            return Err(self.spec.unreadable(format!("the spec of a {}", self.kind.name)));
        }
        lint::check_spec(self, findings)?;
        let first = findings.faults.len();
        (self.kind.read)(self, findings)?;
        schedule::apply_legacy_scheduler(&self.spec.get("scheduler"), first, findings);
        if let Some(target) = remote_cluster(&self.spec)? {
            for fault in findings.faults.iter_mut().skip(first) {
                fault.aim = target.clone();
            }
        }
        Ok(())
    }

    /// Returns the pods that the spec selects.
    pub(super) fn pods(&self) -> Result<FaultTarget, Unreadable> {
        target(&self.spec, self.namespace).map(FaultTarget::Pods)
    }

    /// Builds a fault of this spec.
    pub(super) fn fault(&self, impact: Impact, target: FaultTarget) -> Fault {
        Fault {
            action: impact.action,
            effect: impact.effect,
            aim: target,
            lifetime: if impact.one_shot { Lifetime::Instant } else { self.lifetime },
            overlap: Overlap::AtMost(1),
            intensity: impact.intensity,
            field: self.spec.path().to_owned(),
            duration_field: self.spec.get("duration").path().to_owned(),
            later: false,
        }
    }
}

/// Parses the duration at `field`. An empty string counts as unset.
pub(super) fn duration_at(field: &Field<'_>) -> Result<Option<Duration>, Unreadable> {
    match field.string()? {
        None | Some("") => Ok(None),
        Some(text) => match parse_go_duration(text) {
            Ok(duration) => Ok(Some(duration.as_duration())),
            Err(_) => Err(field.unreadable(EXPECTED_DURATION)),
        },
    }
}

/// Returns the maximum delay of a `{latency, jitter}` block.
pub(super) fn delay_at(block: &Field<'_>) -> Result<Option<Duration>, Unreadable> {
    let latency = duration_at(&block.get("latency"))?;
    let jitter = duration_at(&block.get("jitter"))?.unwrap_or_default();
    Ok(latency.map(|latency| latency.saturating_add(jitter)))
}

/// Returns the lifetime of an experiment. A missing or empty duration means forever, and so does an
/// invalid one in a TimeChaos.
fn lifetime(kind: &ChaosKind, duration: &Field<'_>) -> Result<Lifetime, Unreadable> {
    let Some(text) = duration.string()?.filter(|text| !text.is_empty()) else {
        return Ok(Lifetime::Forever);
    };
    match parse_go_duration(text) {
        Ok(duration) if duration.is_positive() => Ok(Lifetime::For(duration.as_duration())),
        Ok(_) => Ok(Lifetime::Never),
        Err(_) if kind.name == "TimeChaos" => Ok(Lifetime::Forever),
        Err(_) => Err(duration.unreadable(EXPECTED_DURATION)),
    }
}

/// Returns the namespace for selectors that specify none. During admission, the Chaos Mesh webhook
/// defaults it to the object's namespace. An object with a UID has already passed all mutating
/// webhooks, so no default is applied any more and it selects in all namespaces.
pub(super) fn default_namespace(object: &Object) -> Option<&str> {
    namespace(object).filter(|_| object.uid().is_none())
}

/// Returns the namespace of an object, if it is set.
pub(super) fn namespace(object: &Object) -> Option<&str> {
    Some(object.reference().namespace.as_str()).filter(|namespace| !namespace.is_empty())
}

/// Rounds a percentage up and clamps it to 0..=100.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the value is clamped to 0..=100"
)]
pub(super) fn round_up_percent(number: f64) -> u32 {
    if number.is_nan() {
        return 100;
    }
    number.ceil().clamp(0.0, 100.0) as u32
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::read;
    use super::*;

    #[test]
    fn duplicate_errors_are_recorded_once() {
        let mut findings = SpecFindings::default();
        for field in ["spec.a", "spec.a", "spec.b"] {
            findings.reject(Unreadable::new(field, "1", "2"));
        }
        assert_eq!(findings.errors.len(), 2);
    }

    #[test]
    fn notes_and_errors_are_capped() {
        let mut findings = SpecFindings::default();
        for index in 0..=MAX_NOTES {
            let field = format!("spec.templates[{index}]");
            findings.note(&field, "1");
            findings.reject(Unreadable::new(field, "1", "2"));
        }
        assert_eq!(findings.notes.len(), MAX_NOTES);
        assert_eq!(findings.errors.len(), MAX_NOTES);
    }

    #[test]
    fn fastest_recurrence_counts() {
        let mut findings = SpecFindings::default();
        for (schedule, minutes) in [("@every 10m", 10), ("@every 5m", 5), ("@every 1h", 60)] {
            findings.add_recurrence(Recurrence {
                schedules: vec![schedule.to_owned()],
                field: schedule.to_owned(),
                time_zone: None,
                shortest_gap: Duration::from_mins(minutes),
            });
        }
        let all = findings.schedule.unwrap();
        assert_eq!(all.schedules, ["@every 5m", "@every 10m", "@every 1h"]);
        assert_eq!(all.field, "@every 5m");
        assert_eq!(all.shortest_gap, Duration::from_mins(5));
    }

    #[test]
    fn forced_cleanup_makes_lasting_faults_permanent() {
        let lifetime = |action: &str| {
            let object = Object::new(json!({
                "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
                "metadata": {"name": "x", "namespace": "db",
                    "annotations": {FORCED_CLEANUP: "forced"}},
                "spec": {"action": action, "mode": "one", "duration": "1m",
                    "selector": {"namespaces": ["db"]}}
            }));
            read(&object.unwrap()).unwrap().unwrap().faults[0].lifetime
        };
        assert_eq!(lifetime("pod-failure"), Lifetime::Forever);
        assert_eq!(lifetime("pod-kill"), Lifetime::Instant);
    }

    #[test]
    fn percentage_rounds_up_and_nan_is_100() {
        let numbers = [-1.0, 0.1, 250.0, f64::NAN];
        assert_eq!(numbers.map(round_up_percent), [0, 1, 100, 100]);
    }
}
