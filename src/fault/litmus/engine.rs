//! Reader for ChaosEngine, which runs its experiments sequentially.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::Value;

use super::code;
use super::shot::{Scene, Shot, is_done_at_once};
use super::text::target_text;
use crate::fault::writes::{ABORT, STOP_LABEL};
use crate::fault::{
    Experiment, Fault, LITMUS, Lifetime, Note, Reading, Recurrence, Surroundings, Tool, Unreadable,
};
use crate::object::{Field, Object};

/// Group and kind of ChaosEngine, which specifies the targets of faults.
pub(super) const ENGINE: (&str, &str) = (LITMUS, "ChaosEngine");
/// Group and kind of ChaosSchedule, which starts engines.
pub(super) const SCHEDULE: (&str, &str) = (LITMUS, "ChaosSchedule");

/// Faults, notes and errors collected while reading an engine.
#[derive(Debug, Default)]
pub(super) struct Found {
    pub(super) faults: Vec<Fault>,
    pub(super) notes: Vec<Note>,
    pub(super) refusals: Vec<Unreadable>,
    /// Whether the engine is stopped.
    pub(super) stopped: bool,
    /// Total duration of the engine.
    pub(super) window: Option<Duration>,
    /// Recurrence, if a ChaosSchedule repeats the engine.
    pub(super) schedule: Option<Recurrence>,
}

impl Found {
    pub(super) fn note(&mut self, field: impl Into<String>, message: impl Into<String>) {
        let (field, message) = (field.into(), message.into());
        self.notes.push(Note { field, message });
    }

    /// Adds a note, at most once, that no ChaosExperiment is available for an experiment's name.
    pub(super) fn unseen(&mut self, name: &Field<'_>) {
        let message = "no ChaosExperiment is available, so the defaults of the published one are assumed, or those of the Litmus binary where they are worse";
        if self.notes.iter().all(|note| note.message != message) {
            self.note(name.path(), message);
        }
    }

    /// Adds a fault for arbitrary code.
    pub(super) fn arbitrary(&mut self, field: &Field<'_>, what: &str) {
        let why = format!("{what} can do anything that the ServiceAccount is allowed to do");
        self.untold(field.path().to_owned(), &why);
    }

    /// Adds a fault whose effect cannot be determined in advance. It ends with the engine.
    pub(super) fn untold(&mut self, field: String, why: &str) {
        self.faults.push(Fault {
            later: false,
            ..Fault::untold(field, why)
        });
    }

    pub(super) fn experiment(self, object: &Object) -> Experiment {
        Experiment {
            object: object.reference().clone(),
            tool: Tool::Litmus,
            faults: self.faults,
            schedule: self.schedule,
            notes: self.notes,
            refusals: self.refusals,
            dormant: self.stopped,
            declared: true,
        }
    }
}

/// Reads a ChaosEngine.
pub(in crate::fault) fn read(object: &Object, surroundings: &Surroundings) -> Reading {
    let mut found = engine(&object.spec(), &object.reference().namespace, surroundings)?;
    found.refusals.extend(unstoppable(object, surroundings));
    found.refusals.extend(unfinished(object));
    Ok(Some(found.experiment(object)))
}

/// Rejects an engine that sets the stop label. Engines started by a ChaosSchedule are exempt,
/// because they carry the schedule's label.
fn unstoppable(object: &Object, surroundings: &Surroundings) -> Option<Unreadable> {
    let label = object.label(STOP_LABEL)?;
    if started_by(object, label, surroundings) {
        return None;
    }
    let labels = object.root().get("metadata").get("labels");
    let accepted = "no such label: it makes stopping the engine ineffective";
    Some(labels.get(STOP_LABEL).unreadable(accepted))
}

/// Whether the ChaosSchedule with this UID started the engine. The schedule's existence is checked
/// only if ChaosSchedules are available.
fn started_by(engine: &Object, uid: &str, surroundings: &Surroundings) -> bool {
    let owners = engine.value().pointer("/metadata/ownerReferences");
    let mut owners = owners.and_then(Value::as_array).into_iter().flatten();
    owners.any(|owner| {
        let text = |key: &str| owner.get(key).and_then(Value::as_str).unwrap_or_default();
        let there = || {
            let place = &engine.reference().namespace;
            let schedule = surroundings.find(SCHEDULE, place, text("name"));
            schedule.is_some_and(|schedule| schedule.uid() == Some(uid))
        };
        text("kind") == SCHEDULE.1
            && text("uid") == uid
            && (!surroundings.knows(SCHEDULE) || there())
    })
}

/// Rejects finalizers that would displace the operator's. The operator adds its finalizer only to
/// an engine that has none, and without it, deleting the engine does not stop the chaos.
fn unfinished(object: &Object) -> Option<Unreadable> {
    let finalizers = object.root().get("metadata").get("finalizers");
    let listed = finalizers.value()?.as_array()?;
    let own = listed.iter().any(|it| it.as_str() == Some(ABORT));
    let accepted = "no finalizers: the operator does not add its own if another is present, so deleting the engine would not stop the chaos";
    (!own && !listed.is_empty()).then(|| finalizers.unreadable(accepted))
}

/// Rejects an unrecognized Litmus kind.
pub(in crate::fault) fn read_unknown(object: &Object) -> Reading {
    let kind = object.root().get("kind");
    Err(kind.unreadable("ChaosEngine, ChaosExperiment, ChaosResult or ChaosSchedule"))
}

/// Reads a ChaosResult, which only records an outcome.
#[expect(
    clippy::unnecessary_wraps,
    reason = "must match the signature of a reader"
)]
pub(in crate::fault) fn read_result(_: &Object) -> Reading {
    Ok(None)
}

/// Reads the spec of an engine in `namespace`.
pub(super) fn engine(
    spec: &Field<'_>,
    namespace: &str,
    surroundings: &Surroundings,
) -> Result<Found, Unreadable> {
    let mut found = Found {
        stopped: stopped(spec)?,
        ..Found::default()
    };
    let experiments = spec.get("experiments");
    let items = experiments.items()?;
    if items.is_empty() {
        return Err(experiments.unreadable("at least one experiment"));
    }
    each_once(&items)?;
    let scene = Scene {
        spec: spec.clone(),
        namespace,
        target: target_text(spec, namespace)?,
        surroundings,
    };
    let mut windows = Vec::new();
    for item in &items {
        windows.push(experiment(item, &scene, &mut found)?);
    }
    found.window = windows.into_iter().try_fold(Duration::ZERO, |sum, window| {
        window.map(|window| sum.saturating_add(window))
    });
    code::of_engine(spec, &mut found)?;
    hidden_runner(spec, &mut found);
    spread(&mut found, items.len());
    helpers(spec, &mut found)?;
    Ok(found)
}

/// Rejects an override of the label by which the operator finds the runner pod.
fn hidden_runner(spec: &Field<'_>, found: &mut Found) {
    let runner = spec.get("components").get("runner");
    let label = runner.get("runnerLabels").get(STOP_LABEL);
    if label.is_set() {
        let accepted = "no such label: it leaves the runner running when the engine is stopped";
        found.refusals.push(label.unreadable(accepted));
    }
}

fn each_once(items: &[Field<'_>]) -> Result<(), Unreadable> {
    let mut names = BTreeSet::new();
    for item in items {
        let name = item.get("name");
        if !names.insert(name.required_text()?) {
            return Err(name.unreadable(
                "a unique experiment name: Litmus mixes the environment variables of duplicates",
            ));
        }
    }
    Ok(())
}

/// Reads one experiment and returns its duration, or `None` if it never ends.
fn experiment(
    item: &Field<'_>,
    scene: &Scene<'_>,
    found: &mut Found,
) -> Result<Option<Duration>, Unreadable> {
    let mut window = Some(Duration::ZERO);
    if let Some(shot) = Shot::of(item, scene, found)? {
        window = shot.fire(scene, found)?;
        code::of_shot(&shot.env, found)?;
        let (notes, refusals) = shot.env.told();
        found.notes.extend(notes);
        found.refusals.extend(refusals);
    }
    code::of_experiment(item, found)?;
    Ok(window)
}

fn stopped(spec: &Field<'_>) -> Result<bool, Unreadable> {
    let state = spec.get("engineState");
    match state.text()?.unwrap_or_default() {
        "stop" => Ok(true),
        "" | "active" => Ok(false),
        _ => Err(state.unreadable("active or stop")),
    }
}

/// Extends fault lifetimes to the duration of the engine. Experiments run sequentially, and the
/// time at which each ends is unknown. Faults with an unknown effect end with the engine.
fn spread(found: &mut Found, experiments: usize) {
    let whole = found.window.map_or(Lifetime::Forever, Lifetime::For);
    let mut first = None;
    for fault in &mut found.faults {
        let untold = matches!(fault.aim, crate::fault::Aim::Unknown(_));
        if experiments > 1 || untold && fault.lifetime == Lifetime::Forever {
            fault.lifetime = whole;
        }
        let field = first.get_or_insert_with(|| fault.field.clone());
        fault.later |= experiments > 1 && !untold && *field != fault.field;
    }
}

/// Adds a note if the grace period is too short for helper pods to revert their faults.
fn helpers(spec: &Field<'_>, found: &mut Found) -> Result<(), Unreadable> {
    const ENOUGH: i64 = 30;
    let grace = spec.get("terminationGracePeriodSeconds");
    let seconds = grace.integer()?.unwrap_or(0);
    let helped = |fault: &Fault| !is_done_at_once(fault.action);
    if seconds < ENOUGH && found.faults.iter().any(helped) {
        found.note(
            grace.path(),
            "below 30 seconds, an aborted helper pod is killed before it reverts its fault",
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lone_experiment_keeps_its_own_end() {
        let own = Lifetime::For(Duration::from_mins(1));
        let fault = Fault {
            lifetime: own,
            ..Fault::untold("spec", "a machine elsewhere")
        };
        let mut found = Found {
            faults: vec![fault],
            window: Some(Duration::from_mins(2)),
            ..Found::default()
        };
        spread(&mut found, 1);
        assert_eq!(found.faults[0].lifetime, own);
    }
}
