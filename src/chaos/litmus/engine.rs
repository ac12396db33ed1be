//! Reader for ChaosEngine, which runs its experiments sequentially.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::Value;

use super::code;
use super::engine_experiment::{EngineContext, EngineExperiment, needs_no_revert};
use super::target_string::build_target_string;
use crate::base::object::{Field, Object};
use crate::chaos::writes::{ABORT_FINALIZER, STOP_LABEL};
use crate::chaos::{
    Experiment, Fault, LITMUS, Lifetime, Note, ReadResult, Recurrence, ReferencedObjects, Tool,
    Unreadable,
};

/// Group and kind of ChaosEngine, which specifies the targets of faults.
pub(super) const ENGINE: (&str, &str) = (LITMUS, "ChaosEngine");
/// Group and kind of ChaosSchedule, which starts engines.
pub(super) const SCHEDULE: (&str, &str) = (LITMUS, "ChaosSchedule");

/// Faults, notes and errors collected while reading an engine.
#[derive(Debug, Default)]
pub(super) struct EngineFindings {
    pub(super) faults: Vec<Fault>,
    pub(super) notes: Vec<Note>,
    pub(super) errors: Vec<Unreadable>,
    /// Indexes of the faults whose victims are ready again when the engine ends.
    pub(super) recovering: Vec<usize>,
    /// Whether the engine is stopped.
    pub(super) stopped: bool,
    /// Total duration of the engine.
    pub(super) duration: Option<Duration>,
    /// Recurrence, if a ChaosSchedule repeats the engine.
    pub(super) schedule: Option<Recurrence>,
}

impl EngineFindings {
    pub(super) fn note(&mut self, field: impl Into<String>, message: impl Into<String>) {
        let field = field.into();
        let message = message.into();
        self.notes.push(Note { field, message });
    }

    /// Adds a note, at most once, that no ChaosExperiment is available for an experiment's name.
    pub(super) fn note_unavailable_experiment(&mut self, name: &Field<'_>) {
        let message = "no ChaosExperiment is available, so the defaults of the published one are assumed, or those of the Litmus binary where they are worse";
        if self.notes.iter().all(|note| note.message != message) {
            self.note(name.path(), message);
        }
    }

    /// Adds a fault for arbitrary code.
    pub(super) fn add_arbitrary_code(&mut self, field: &Field<'_>, subject: &str) {
        let reason = format!("{subject} can do anything that the ServiceAccount is allowed to do");
        self.add_unknown_fault(field.path().to_owned(), &reason);
    }

    /// Adds a fault whose effect cannot be determined in advance. It ends with the engine.
    pub(super) fn add_unknown_fault(&mut self, field: String, reason: &str) {
        self.faults.push(Fault { later: false, ..Fault::unresolved(field, reason) });
    }

    pub(super) fn into_experiment(self, object: &Object) -> Experiment {
        Experiment {
            object: object.reference().clone(),
            tool: Tool::Litmus,
            faults: self.faults,
            schedule: self.schedule,
            notes: self.notes,
            refusals: self.errors,
            dormant: self.stopped,
            declared: true,
        }
    }
}

/// Reads a ChaosEngine.
pub(in crate::chaos) fn read(object: &Object, referenced: &ReferencedObjects) -> ReadResult {
    let mut findings = read_engine_spec(&object.spec(), &object.reference().namespace, referenced)?;
    findings.errors.extend(check_stop_label(object, referenced));
    findings.errors.extend(check_finalizers(object));
    Ok(Some(findings.into_experiment(object)))
}

/// Rejects an engine that sets the stop label. Engines started by a ChaosSchedule are exempt,
/// because they carry the schedule's label.
fn check_stop_label(object: &Object, referenced: &ReferencedObjects) -> Option<Unreadable> {
    let label = object.label(STOP_LABEL)?;
    if started_by(object, label, referenced) {
        return None;
    }
    let labels = object.root().get("metadata").get("labels");
    let accepted = "no such label: it makes stopping the engine ineffective";
    Some(labels.get(STOP_LABEL).unreadable(accepted))
}

/// Whether the ChaosSchedule with this UID started the engine. The schedule's existence is checked
/// only if ChaosSchedules are available.
fn started_by(engine: &Object, uid: &str, referenced: &ReferencedObjects) -> bool {
    let owners = engine.value().pointer("/metadata/ownerReferences");
    let mut owners = owners.and_then(Value::as_array).into_iter().flatten();
    owners.any(|owner| {
        let text = |key: &str| owner.get(key).and_then(Value::as_str).unwrap_or_default();
        let exists = || {
            let namespace = &engine.reference().namespace;
            let schedule = referenced.find(SCHEDULE, namespace, text("name"));
            schedule.is_some_and(|schedule| schedule.uid() == Some(uid))
        };
        text("kind") == SCHEDULE.1
            && text("uid") == uid
            && (!referenced.knows(SCHEDULE) || exists())
    })
}

/// Rejects finalizers that would displace the operator's. The operator adds its finalizer only to
/// an engine that has none, and without it, deleting the engine does not stop the chaos.
fn check_finalizers(object: &Object) -> Option<Unreadable> {
    let finalizers = object.root().get("metadata").get("finalizers");
    let listed = finalizers.value()?.as_array()?;
    let own = listed.iter().any(|it| it.as_str() == Some(ABORT_FINALIZER));
    let accepted = "no finalizers: the operator does not add its own if another is present, so deleting the engine would not stop the chaos";
    (!own && !listed.is_empty()).then(|| finalizers.unreadable(accepted))
}

/// Rejects an unrecognized Litmus kind.
pub(in crate::chaos) fn read_unknown(object: &Object) -> ReadResult {
    let kind = object.root().get("kind");
    Err(kind.unreadable("ChaosEngine, ChaosExperiment, ChaosResult or ChaosSchedule"))
}

/// Reads a ChaosResult, which only records an outcome.
#[expect(clippy::unnecessary_wraps, reason = "must match the signature of a reader")]
pub(in crate::chaos) fn read_result(_: &Object) -> ReadResult {
    Ok(None)
}

/// Reads the spec of an engine in `namespace`.
pub(super) fn read_engine_spec(
    spec: &Field<'_>,
    namespace: &str,
    referenced: &ReferencedObjects,
) -> Result<EngineFindings, Unreadable> {
    let mut findings = EngineFindings { stopped: is_stopped(spec)?, ..EngineFindings::default() };
    let experiments = spec.get("experiments");
    let items = experiments.items()?;
    if items.is_empty() {
        return Err(experiments.unreadable("at least one experiment"));
    }
    require_unique_names(&items)?;
    let context = EngineContext {
        spec: spec.clone(),
        namespace,
        target: build_target_string(spec, namespace)?,
        referenced,
    };
    let mut durations = Vec::new();
    for item in &items {
        durations.push(read_experiment(item, &context, &mut findings)?);
    }
    findings.duration = durations.into_iter().try_fold(Duration::ZERO, |sum, duration| {
        duration.map(|duration| sum.saturating_add(duration))
    });
    code::check_engine(spec, &mut findings)?;
    check_runner_labels(spec, &mut findings);
    extend_lifetimes(&mut findings, items.len());
    note_short_grace_period(spec, &mut findings)?;
    Ok(findings)
}

/// Rejects an override of the label by which the operator finds the runner pod.
fn check_runner_labels(spec: &Field<'_>, findings: &mut EngineFindings) {
    let runner = spec.get("components").get("runner");
    let label = runner.get("runnerLabels").get(STOP_LABEL);
    if label.is_set() {
        let accepted = "no such label: it leaves the runner running when the engine is stopped";
        findings.errors.push(label.unreadable(accepted));
    }
}

fn require_unique_names(items: &[Field<'_>]) -> Result<(), Unreadable> {
    let mut names = BTreeSet::new();
    for item in items {
        let name = item.get("name");
        if !names.insert(name.required_string()?) {
            return Err(name.unreadable(
                "a unique experiment name: Litmus mixes the environment variables of duplicates",
            ));
        }
    }
    Ok(())
}

/// Reads one experiment and returns its duration, or `None` if it never ends.
fn read_experiment(
    item: &Field<'_>,
    context: &EngineContext<'_>,
    findings: &mut EngineFindings,
) -> Result<Option<Duration>, Unreadable> {
    let mut duration = Some(Duration::ZERO);
    if let Some(entry) = EngineExperiment::read(item, context, findings)? {
        duration = entry.add_faults(context, findings)?;
        code::check_env(&entry.env, findings)?;
        let (notes, errors) = entry.env.diagnostics();
        findings.notes.extend(notes);
        findings.errors.extend(errors);
    }
    code::check_experiment(item, findings)?;
    Ok(duration)
}

fn is_stopped(spec: &Field<'_>) -> Result<bool, Unreadable> {
    let state = spec.get("engineState");
    match state.string()?.unwrap_or_default() {
        "stop" => Ok(true),
        "" | "active" => Ok(false),
        _ => Err(state.unreadable("active or stop")),
    }
}

/// Extends fault lifetimes to the duration of the engine. Experiments run sequentially, and the
/// time at which each ends is unknown. Faults with an unknown effect end with the engine.
fn extend_lifetimes(findings: &mut EngineFindings, experiments: usize) {
    let total = findings.duration.map_or(Lifetime::Forever, Lifetime::For);
    let mut first = None;
    for fault in &mut findings.faults {
        let is_unknown = matches!(fault.aim, crate::chaos::FaultTarget::Unknown(_));
        if experiments > 1 || is_unknown && fault.lifetime == Lifetime::Forever {
            fault.lifetime = total;
        }
        let field = first.get_or_insert_with(|| fault.field.clone());
        fault.later |= experiments > 1 && !is_unknown && *field != fault.field;
    }
}

/// Adds a note if the grace period is too short for helper pods to revert their faults.
fn note_short_grace_period(
    spec: &Field<'_>,
    findings: &mut EngineFindings,
) -> Result<(), Unreadable> {
    const MIN_GRACE_SECONDS: i64 = 30;
    let grace = spec.get("terminationGracePeriodSeconds");
    let seconds = grace.integer()?.unwrap_or(0);
    let uses_helper = |fault: &Fault| !needs_no_revert(fault.action);
    if seconds < MIN_GRACE_SECONDS && findings.faults.iter().any(uses_helper) {
        findings.note(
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
    fn single_experiment_keeps_its_lifetime() {
        let own = Lifetime::For(Duration::from_mins(1));
        let fault = Fault { lifetime: own, ..Fault::unresolved("spec", "a machine elsewhere") };
        let mut findings = EngineFindings {
            faults: vec![fault],
            duration: Some(Duration::from_mins(2)),
            ..EngineFindings::default()
        };
        extend_lifetimes(&mut findings, 1);
        assert_eq!(findings.faults[0].lifetime, own);
    }
}
