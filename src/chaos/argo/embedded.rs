//! Reads the faults of the objects that are embedded in a workflow.

use std::collections::BTreeSet;

use serde_json::Value;

use super::collect::{EmbeddedObject, EmbeddedObjects, Verb};
use super::{GROUP, is_argo_kind, read_nested};
use crate::base::object::Object;
use crate::chaos::shell::RUNTIME_VALUE;
use crate::chaos::{
    self, Experiment, Fault, FaultTarget, LITMUS, Note, Overlap, ReadResult, Recurrence,
    ReferencedObjects, Unreadable,
};

/// Kinds that other objects in the same workflow may reference.
const REFERENCED_KINDS: &[(&str, &str)] =
    &[(LITMUS, "ChaosExperiment"), (GROUP, "WorkflowTemplate"), (GROUP, "ClusterWorkflowTemplate")];

/// A fault of a step.
pub(super) struct StepFault {
    pub(super) fault: Fault,
    /// True if the step lasts at least as long as the fault.
    pub(super) waits: bool,
}

/// Faults, notes and errors found in a workflow.
#[derive(Default)]
pub(super) struct WorkflowFindings {
    pub(super) faults: Vec<StepFault>,
    pub(super) notes: Vec<Note>,
    pub(super) refusals: Vec<Unreadable>,
    /// Schedule of the embedded objects; the most frequent if there are several.
    pub(super) schedule: Option<Recurrence>,
    /// True if anything in the workflow declares itself as chaos.
    pub(super) declared: bool,
}

/// Reader of the objects that are embedded in a workflow.
pub(super) struct EmbeddedReader {
    /// Referenced objects, including those that the workflow itself applies.
    referenced: ReferencedObjects,
    /// Namespace and name of the ChaosExperiments and templates that depend on run-time values.
    unresolved: BTreeSet<(String, String)>,
    /// True if the workflow is declared or suspected to be chaos for another reason.
    suspicious: bool,
}

impl EmbeddedReader {
    pub(super) fn new(
        objects: &EmbeddedObjects,
        referenced: &ReferencedObjects,
        suspicious: bool,
    ) -> Self {
        let applied = objects.objects.iter().filter(|it| it.verb == Verb::Apply);
        let is_referenceable = |it: &&EmbeddedObject| {
            REFERENCED_KINDS.iter().any(|(group, kind)| it.object.is(group, kind))
        };
        let referenceable: Vec<&EmbeddedObject> = applied.filter(is_referenceable).collect();
        let key = |it: &EmbeddedObject| {
            let reference = it.object.reference();
            (reference.namespace.clone(), reference.name.clone())
        };
        let unresolved = referenceable.iter().filter(|it| it.unresolved);
        Self {
            unresolved: unresolved.map(|it| key(it)).collect(),
            referenced: referenced.with(referenceable.iter().map(|it| &it.object)),
            suspicious,
        }
    }

    /// Adds the faults of applying, patching or deleting an embedded object.
    pub(super) fn add_faults(
        &self,
        embedded: &EmbeddedObject,
        findings: &mut WorkflowFindings,
    ) -> Result<(), Unreadable> {
        match embedded.verb {
            Verb::Get => Ok(()),
            Verb::Delete => {
                self.delete(embedded, findings);
                Ok(())
            }
            Verb::Patch => {
                self.patch(embedded, findings);
                Ok(())
            }
            Verb::Apply => self.apply(embedded, findings),
        }
    }

    fn apply(
        &self,
        embedded: &EmbeddedObject,
        findings: &mut WorkflowFindings,
    ) -> Result<(), Unreadable> {
        let unresolved = embedded.unresolved || self.runs_unresolved_experiment(&embedded.object);
        let reference = embedded.object.reference();
        let kind_unresolved = [&reference.group, &reference.kind];
        let kind_unresolved = kind_unresolved.iter().any(|name| name.contains(RUNTIME_VALUE));
        match (self.read(embedded), unresolved) {
            (Ok(None), _) if self.suspicious && kind_unresolved => {
                findings.add_unresolved(embedded);
            }
            (Ok(None), _) => {}
            (Ok(Some(experiment)), false) => findings.merge(embedded, experiment),
            (Ok(Some(experiment)), true) => {
                let harmless = experiment.faults.is_empty();
                if !harmless && (experiment.declared || self.suspicious) {
                    findings.declared |= experiment.declared;
                    findings.add_unresolved(embedded);
                }
            }
            (Err(_), true) => findings.add_unresolved(embedded),
            (Err(error), false) => return Err(nest_error(&embedded.path, error)),
        }
        Ok(())
    }

    fn read(&self, embedded: &EmbeddedObject) -> ReadResult {
        if is_argo_kind(&embedded.object) {
            read_nested(&embedded.object, &self.referenced, embedded.depth.saturating_add(1))
        } else {
            chaos::read(&embedded.object, &self.referenced)
        }
    }

    /// Returns true for a ChaosEngine that runs a ChaosExperiment which depends on run-time values.
    fn runs_unresolved_experiment(&self, object: &Object) -> bool {
        let experiments = object.value().pointer("/spec/experiments");
        let experiments = experiments.and_then(Value::as_array).into_iter().flatten();
        let mut names = experiments.filter_map(|it| it.get("name")?.as_str());
        let namespace = &object.reference().namespace;
        object.is(LITMUS, "ChaosEngine")
            && names.any(|name| {
                let is_match = |(experiment_namespace, it): &(String, String)| {
                    (experiment_namespace == namespace
                        || experiment_namespace.contains(RUNTIME_VALUE))
                        && it == name
                };
                self.unresolved.iter().any(is_match)
            })
    }

    /// Adds the faults of a deletion. Deleting a chaos object only ends its chaos.
    fn delete(&self, embedded: &EmbeddedObject, findings: &mut WorkflowFindings) {
        if chaos::is_tool_object(&embedded.object) {
            return;
        }
        match chaos::read_removal(&embedded.object, None) {
            Ok(Some(_))
                if embedded.unresolved
                    || embedded.object.reference().name.contains(RUNTIME_VALUE) =>
            {
                findings.add_unresolved(embedded);
            }
            Ok(Some(experiment)) => findings.merge(embedded, experiment),
            Ok(None) if !self.suspicious => {}
            Ok(None) | Err(_) => {
                findings.add_unknown(embedded, "the effect of this deletion cannot be determined");
            }
        }
    }

    fn patch(&self, embedded: &EmbeddedObject, findings: &mut WorkflowFindings) {
        let state = embedded.object.value().pointer("/spec/engineState");
        if state.and_then(Value::as_str) == Some("stop") {
            return;
        }
        if chaos::is_tool_object(&embedded.object) {
            let kind = &embedded.object.reference().kind;
            let reason = format!(
                "this step patches a {kind}; the result is judged when the patch is applied"
            );
            findings.add_unknown(embedded, &reason);
            findings.declared = true;
        } else if self.suspicious {
            findings.add_unknown(embedded, "the effect of this patch cannot be determined");
        }
    }
}

impl WorkflowFindings {
    /// Adds a fault of the workflow itself.
    pub(super) fn push(&mut self, fault: Fault) {
        self.faults.push(StepFault { fault, waits: false });
    }

    fn add_unknown(&mut self, embedded: &EmbeddedObject, reason: &str) {
        let fault = Fault::unresolved(embedded.path.clone(), reason);
        self.add(fault, embedded.runs, embedded.waits);
    }

    fn add(&mut self, mut fault: Fault, runs: Overlap, waits: bool) {
        fault.overlap = fault.overlap.times(runs);
        fault.later = true;
        self.faults.push(StepFault { fault, waits });
    }

    fn add_unresolved(&mut self, embedded: &EmbeddedObject) {
        self.declared |= chaos::is_tool_object(&embedded.object);
        let kind = &embedded.object.reference().kind;
        self.add_unknown(embedded, &format!(
            "this {kind} depends on values that are only known when the workflow runs; it is judged when it is created"
        ));
    }

    /// Merges the experiment of an embedded object into the findings.
    fn merge(&mut self, embedded: &EmbeddedObject, experiment: Experiment) {
        let path = &embedded.path;
        for mut fault in experiment.faults {
            nest_fault(path, &mut fault);
            self.add(fault, embedded.runs, embedded.waits);
        }
        let notes = experiment.notes.into_iter();
        self.notes.extend(notes.map(|note| nest_note(path, note)));
        let refusals = experiment.refusals.into_iter();
        self.refusals.extend(refusals.map(|error| nest_error(path, error)));
        let gap = |recurrence: &Recurrence| recurrence.shortest_gap;
        let schedules = [self.schedule.take(), experiment.schedule];
        self.schedule = schedules.into_iter().flatten().min_by_key(gap);
        self.declared |= experiment.declared;
    }

    /// Adds an unknown fault for a container that depends on run-time values.
    pub(super) fn add_unresolved_container(&mut self, path: &str, runs: Overlap) {
        let reason = "this container depends on values that are only known when the workflow runs";
        self.add(Fault::unresolved(path, reason), runs, true);
    }

    /// Adds the faults of the container at `path`, except those of manifests in its script, which
    /// were already added.
    pub(super) fn add_container(&mut self, path: &str, experiment: Experiment, runs: Overlap) {
        let target = |fault: &Fault| {
            let mut without_paths = fault.clone();
            map_field_paths(&mut without_paths, String::clear);
            (without_paths.action, without_paths.aim)
        };
        let prefix = format!("{path}.");
        let existing = self.faults.iter().filter(|it| it.fault.field.starts_with(&prefix));
        let existing: Vec<_> = existing.map(|it| target(&it.fault)).collect();
        for fault in experiment.faults.into_iter().filter(|it| !existing.contains(&target(it))) {
            self.add(fault, runs, true);
        }
        self.notes.extend(experiment.notes);
        self.refusals.extend(experiment.refusals);
        self.declared |= experiment.declared;
    }
}

/// Returns the path of a field nested in the string at `path`.
fn nested_path(path: &str, field: &str) -> String {
    format!("{path}: {field}")
}

pub(super) fn nest_note(path: &str, note: Note) -> Note {
    Note { field: nested_path(path, &note.field), ..note }
}

pub(super) fn nest_error(path: &str, error: Unreadable) -> Unreadable {
    Unreadable { field: nested_path(path, &error.field), ..error }
}

pub(super) fn nest_fault(path: &str, fault: &mut Fault) {
    map_field_paths(fault, |field| *field = nested_path(path, field));
}

/// Applies `change` to every field path in a fault.
pub(super) fn map_field_paths(fault: &mut Fault, mut change: impl FnMut(&mut String)) {
    change(&mut fault.field);
    change(&mut fault.duration_field);
    let targets = match &mut fault.aim {
        FaultTarget::Pods(target) | FaultTarget::Each { target, .. } => vec![target],
        FaultTarget::Cut { from, to } => vec![from, to],
        FaultTarget::Nodes(nodes) => {
            change(&mut nodes.field);
            Vec::new()
        }
        FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => Vec::new(),
    };
    for target in targets {
        change(&mut target.mode_field);
        change(&mut target.value_field);
        change(&mut target.selector_field);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::collect::collect_objects;
    use super::super::fragment::Fragment;
    use super::*;

    #[test]
    fn unresolved_object_is_an_unknown_fault_in_a_chaos_workflow() {
        let cases: &[(&str, &str, &str, &[bool])] = &[
            ("delete", "Pod", "pg-0", &[false]),
            ("delete", "Pod", RUNTIME_VALUE, &[true]),
            ("delete", "ConfigMap", "x", &[true]),
            ("apply", "ConfigMap", "x", &[]),
            ("apply", RUNTIME_VALUE, "x", &[true]),
        ];
        for (action, kind, name, expected) in cases {
            let manifest = format!("apiVersion: v1\nkind: {kind}\nmetadata:\n  name: {name}\n");
            let fragment = Fragment {
                path: "spec.templates[0]".to_owned(),
                content: json!({"resource": {"action": action, "manifest": manifest}}),
                runs: Overlap::AtMost(1),
            };
            let objects = collect_objects(&[fragment], "db", 0).unwrap();
            let mut findings = WorkflowFindings::default();
            let reader = EmbeddedReader::new(&objects, ReferencedObjects::NONE, true);
            reader.add_faults(&objects.objects[0], &mut findings).unwrap();
            let targets = findings.faults.iter().map(|it| &it.fault.aim);
            let unknown: Vec<bool> =
                targets.map(|target| matches!(target, FaultTarget::Unknown(_))).collect();
            assert_eq!(unknown, *expected, "{action} {kind} {name}");
        }
    }

    #[test]
    fn engine_uses_the_experiment_in_its_own_namespace() {
        let engine = Object::new(json!({
            "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
            "metadata": {"name": "x", "namespace": "db"},
            "spec": {"experiments": [{"name": "pod-delete"}]}
        }))
        .unwrap();
        for (namespace, name, runs) in [
            ("db", "pod-delete", true),
            ("db", "disk-fill", false),
            ("web", "pod-delete", false),
            (RUNTIME_VALUE, "pod-delete", true),
        ] {
            let reader = EmbeddedReader {
                referenced: ReferencedObjects::default(),
                unresolved: BTreeSet::from([(namespace.to_owned(), name.to_owned())]),
                suspicious: false,
            };
            let actual = reader.runs_unresolved_experiment(&engine);
            assert_eq!(actual, runs, "{namespace} {name}");
        }
    }
}
