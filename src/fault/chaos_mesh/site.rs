//! Types shared by the readers of all experiment kinds: a spec, its impact and the findings.

use std::time::Duration;

use super::elsewhere::remote_cluster;
use super::kinds::Kind;
use super::selector::target;
use super::{lint, records, schedule};
use crate::calendar::parse_go_duration;
use crate::fault::writes::{FORCED_CLEANUP, OWNER, is_paused};
use crate::fault::{
    Action, Aim, Effect, Experiment, Fault, Intensity, Lifetime, Note, Overlap, Recurrence, Tool,
    Unreadable,
};
use crate::object::{Field, Object};

const DURATION: &str = "a duration such as \"30s\" or \"5m\"";

/// The spec of an experiment kind, either top-level or embedded.
pub(super) struct Site<'a> {
    /// Kind of the experiment.
    pub(super) kind: &'static Kind,
    /// The spec.
    pub(super) spec: Field<'a>,
    /// Default namespace of the selectors, or `None` if unknown.
    pub(super) namespace: Option<&'a str>,
    /// Lifetime of the faults that are not instantaneous.
    lifetime: Lifetime,
}

/// The impact of one part of a spec on a target.
#[derive(Debug, Clone, Copy)]
pub(super) struct Harm {
    pub(super) action: Action,
    pub(super) effect: Effect,
    pub(super) intensity: Intensity,
    /// Whether the action is instantaneous.
    pub(super) one_shot: bool,
}

impl Harm {
    /// Creates an impact that lasts for the duration of the spec.
    pub(super) fn new(action: Action, effect: Effect, intensity: Intensity) -> Self {
        Self {
            action,
            effect,
            intensity,
            one_shot: false,
        }
    }
}

/// Faults, notes and errors collected while reading an object.
#[derive(Debug, Default)]
pub(super) struct Found {
    pub(super) faults: Vec<Fault>,
    notes: Vec<Note>,
    refusals: Vec<Unreadable>,
    pub(super) schedule: Option<Recurrence>,
}

/// Maximum number of notes, and of errors. More would not help the author.
const MOST_NOTES: usize = 40;

impl Found {
    /// Creates empty findings with capacity for one fault. Most specs have exactly one, and faults
    /// are large.
    pub(super) fn of_one() -> Self {
        Self {
            faults: Vec::with_capacity(1),
            ..Self::default()
        }
    }

    /// Adds a note for the author about the field at `path`.
    pub(super) fn note(&mut self, path: &str, message: impl Into<String>) {
        if self.notes.len() < MOST_NOTES {
            self.notes.push(Note {
                field: path.to_owned(),
                message: message.into(),
            });
        }
    }

    /// Adds an error that does not prevent reading the rest of the object.
    pub(super) fn refuse(&mut self, problem: Unreadable) {
        if self.refusals.len() < MOST_NOTES && !self.refusals.contains(&problem) {
            self.refusals.push(problem);
        }
    }

    /// Adds a recurrence. Among a Schedule and the Schedules in its Workflow, the fastest counts,
    /// because each Workflow is judged when it starts and is evaluated against the others.
    pub(super) fn recur(&mut self, recurrence: Recurrence) {
        let known = self.schedule.take().into_iter();
        let mut all: Vec<Recurrence> = known.chain([recurrence]).collect();
        all.sort_by_key(|it| it.shortest_gap);
        self.schedule = all.into_iter().reduce(|mut faster, slower| {
            faster.schedules.extend(slower.schedules);
            faster
        });
    }

    /// Adds a fault that is attributed to the entire spec.
    pub(super) fn hit(&mut self, site: &Site<'_>, harm: Harm, aim: Aim) {
        self.faults.push(site.fault(harm, aim));
    }

    /// Builds the experiment for `object`.
    pub(super) fn experiment(mut self, object: &Object) -> Experiment {
        let forced = object.annotation(FORCED_CLEANUP) == Some("forced");
        self.heed(object, forced);
        let kind = object.reference().kind.as_str();
        let schedules = kind == "Schedule";
        let pausable = schedules || Kind::named(kind).is_some();
        let paused = pausable && is_paused(object);
        let stops = |fault: &Fault| schedules || fault.lifetime != Lifetime::Instant;
        let dormant = paused && self.faults.iter().all(stops);
        if dormant && !schedules {
            self.refuse_to_be_resumed(object);
        }
        let mut faults = self.faults;
        records::aim(&mut faults, object);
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
            refusals: self.refusals,
            dormant,
            declared: true,
        }
    }
}

impl Found {
    /// Adds notes on metadata that affects the experiment regardless of its spec.
    fn heed(&mut self, object: &Object, forced: bool) {
        let metadata = || object.root().get("metadata");
        if forced {
            let field = metadata().get("annotations").get(FORCED_CLEANUP);
            self.note(
                field.path(),
                "recovery is skipped, so injected faults stay in effect",
            );
        }
        if let Some(name) = object.label(OWNER)
            && object.controller().is_none()
        {
            let field = metadata().get("labels").get(OWNER);
            let message = format!("a Schedule named \"{name}\" would pause and delete this object");
            self.note(field.path(), message);
        }
    }

    /// Rejects a paused experiment that has a Schedule's label. The Schedule would resume it
    /// through Chaos Mesh itself, without a review.
    fn refuse_to_be_resumed(&mut self, object: &Object) {
        let Some(name) = object.label(OWNER) else {
            return;
        };
        let field = object.root().get("metadata").get("labels").get(OWNER);
        self.refuse(Unreadable::new(
            field.path(),
            format!("a label that lets a Schedule named \"{name}\" resume this experiment without review"),
            "no such label on a paused experiment",
        ));
    }
}

impl<'a> Site<'a> {
    /// Creates a spec of `kind`, with the lifetime given by its `duration`.
    pub(super) fn new(
        kind: &'static Kind,
        spec: Field<'a>,
        namespace: Option<&'a str>,
    ) -> Result<Self, Unreadable> {
        let lifetime = lifetime(kind, &spec.get("duration"))?;
        Ok(Self {
            kind,
            spec,
            namespace,
            lifetime,
        })
    }

    /// Reads the spec.
    pub(super) fn read(&self, found: &mut Found) -> Result<(), Unreadable> {
        if !self.spec.is_set() {
            return Err(self
                .spec
                .unreadable(format!("the spec of a {}", self.kind.name)));
        }
        lint::spec(self, found)?;
        let first = found.faults.len();
        (self.kind.read)(self, found)?;
        schedule::as_meant(&self.spec.get("scheduler"), first, found);
        if let Some(aim) = remote_cluster(&self.spec)? {
            for fault in found.faults.iter_mut().skip(first) {
                fault.aim = aim.clone();
            }
        }
        Ok(())
    }

    /// Returns the pods that the spec selects.
    pub(super) fn pods(&self) -> Result<Aim, Unreadable> {
        target(&self.spec, self.namespace).map(Aim::Pods)
    }

    /// Builds a fault of this spec.
    pub(super) fn fault(&self, harm: Harm, aim: Aim) -> Fault {
        Fault {
            action: harm.action,
            effect: harm.effect,
            aim,
            lifetime: if harm.one_shot {
                Lifetime::Instant
            } else {
                self.lifetime
            },
            overlap: Overlap::AtMost(1),
            intensity: harm.intensity,
            field: self.spec.path().to_owned(),
            duration_field: self.spec.get("duration").path().to_owned(),
            later: false,
        }
    }
}

/// Parses the duration at `field`. An empty string counts as unset.
pub(super) fn duration_at(field: &Field<'_>) -> Result<Option<Duration>, Unreadable> {
    match field.text()? {
        None | Some("") => Ok(None),
        Some(text) => match parse_go_duration(text) {
            Ok(duration) => Ok(Some(duration.as_duration())),
            Err(_) => Err(field.unreadable(DURATION)),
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
fn lifetime(kind: &Kind, duration: &Field<'_>) -> Result<Lifetime, Unreadable> {
    let Some(text) = duration.text()?.filter(|text| !text.is_empty()) else {
        return Ok(Lifetime::Forever);
    };
    match parse_go_duration(text) {
        Ok(duration) if duration.is_positive() => Ok(Lifetime::For(duration.as_duration())),
        Ok(_) => Ok(Lifetime::Never),
        Err(_) if kind.name == "TimeChaos" => Ok(Lifetime::Forever),
        Err(_) => Err(duration.unreadable(DURATION)),
    }
}

/// Returns the namespace for selectors that specify none. During admission, the Chaos Mesh webhook
/// defaults it to the object's namespace. An object with a UID has already passed all mutating
/// webhooks, so no default is applied any more and it selects in all namespaces.
pub(super) fn home(object: &Object) -> Option<&str> {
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
pub(super) fn whole_percent(number: f64) -> u32 {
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
    fn a_problem_is_refused_once() {
        let mut found = Found::default();
        for field in ["spec.a", "spec.a", "spec.b"] {
            found.refuse(Unreadable::new(field, "1", "2"));
        }
        assert_eq!(found.refusals.len(), 2);
    }

    #[test]
    fn nobody_is_told_more_than_helps() {
        let mut found = Found::default();
        for index in 0..=MOST_NOTES {
            let field = format!("spec.templates[{index}]");
            found.note(&field, "1");
            found.refuse(Unreadable::new(field, "1", "2"));
        }
        assert_eq!(found.notes.len(), MOST_NOTES);
        assert_eq!(found.refusals.len(), MOST_NOTES);
    }

    #[test]
    fn of_several_rhythms_the_fastest_counts() {
        let mut found = Found::default();
        for (schedule, minutes) in [("@every 10m", 10), ("@every 5m", 5), ("@every 1h", 60)] {
            found.recur(Recurrence {
                schedules: vec![schedule.to_owned()],
                field: schedule.to_owned(),
                time_zone: None,
                shortest_gap: Duration::from_mins(minutes),
            });
        }
        let all = found.schedule.unwrap();
        assert_eq!(all.schedules, ["@every 5m", "@every 10m", "@every 1h"]);
        assert_eq!(all.field, "@every 5m");
        assert_eq!(all.shortest_gap, Duration::from_mins(5));
    }

    #[test]
    fn what_nothing_recovers_has_no_end_unless_it_acts_in_an_instant() {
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
    fn a_percentage_is_rounded_up_and_what_is_no_number_is_all() {
        let numbers = [-1.0, 0.1, 250.0, f64::NAN];
        assert_eq!(numbers.map(whole_percent), [0, 1, 100, 100]);
    }
}
