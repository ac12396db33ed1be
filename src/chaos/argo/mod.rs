//! Reads Argo workflows that contain chaos, as a manifest that a step applies or as a command that
//! a step runs.
//!
//! Objects that a workflow applies pass through the guard again when they are applied. Reading them
//! here gives an early report of provable violations and of values that are only known at run time.
//! A workflow declares itself as chaos by a label or by the chaos it contains. Any other workflow
//! is read for evidence only; its names can only make it suspicious.
//!
//! `expand` splits a workflow into fragments: its own templates and those of the objects it
//! references (`library`), once for each distinct call (`calls`), with parameters substituted
//! (`scope`). `collect` extracts objects from the strings of each fragment (`manifests`), including
//! those quoted in a script or `encoded` in base64, and `embedded` passes each object to its
//! reader. `pods` reads each container as a Pod.
//!
//! A WorkflowTemplate does nothing by itself, so it is judged like a workflow that has not been
//! submitted: violations that hold for every caller are reported, and the rest is judged with the
//! calling workflow.

mod callers;
mod calls;
mod embedded;
mod commands;
mod cron;
mod collect;
mod library;
mod manifests;
pub(super) mod encoded;
mod fragment;
mod pods;
mod runs;
mod scope;
mod detect;
mod expand;
mod opaque;
mod walk;

use crate::base::object::{Field, Object};
use crate::chaos::{
    Experiment, Fault, FaultTarget, Note, ReadResult, ReferencedObjects, Tool, Unreadable,
};
use collect::{EmbeddedObjects, collect_objects};
use commands::modifies_chaos;
use detect::{is_declared, is_suspicious};
use embedded::{EmbeddedReader, StepFault, WorkflowFindings};
use expand::{ExpandedWorkflow, expand};
use manifests::mentions_chaos_group;
use opaque::opaque_parts;
use pods::PodReader;
use serde_json::Value;
use walk::all_strings;

/// API group of Argo Workflows.
pub(super) const GROUP: &str = "argoproj.io";
/// Group and kind of a Workflow, which is never live itself and which no other object references.
pub(super) const WORKFLOW: (&str, &str) = (GROUP, "Workflow");

/// Kinds that have no effect until a workflow references them.
const TEMPLATES: &[&str] = &["ClusterWorkflowTemplate", "WorkflowTemplate"];

/// Maximum depth to which a workflow or manifest may be nested in strings.
const MAX_DEPTH: usize = 4;

/// Reads a Workflow, CronWorkflow, WorkflowTemplate or ClusterWorkflowTemplate.
pub(super) fn read(object: &Object, referenced: &ReferencedObjects) -> ReadResult {
    read_nested(object, referenced, 0)
}

/// Reads the worst case of a workflow that does not declare itself as chaos, if that exceeds the evidence.
pub(super) fn read_suspicion(object: &Object, referenced: &ReferencedObjects) -> ReadResult {
    let evidence = read(object, referenced)?;
    if evidence.as_ref().is_some_and(|it| it.declared) {
        return Ok(None);
    }
    let worst_case = read_as(object, referenced, 0, Pass::Suspicion)?;
    let evidence = evidence.map(|it| it.faults).unwrap_or_default();
    Ok(worst_case.filter(|it| it.faults != evidence))
}

/// Mode in which a workflow is read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pass {
    /// Finds parsed actions with a definite target, and whether the workflow contains chaos.
    Evidence,
    /// Computes the worst case of a workflow that contains no declared chaos.
    Suspicion,
    /// Computes the worst case of declared chaos.
    Declared,
}

fn read_nested(object: &Object, referenced: &ReferencedObjects, depth: usize) -> ReadResult {
    read_as(object, referenced, depth, Pass::Evidence)
}

fn read_as(
    object: &Object,
    referenced: &ReferencedObjects,
    depth: usize,
    pass: Pass,
) -> ReadResult {
    let spec = object.spec();
    let cron = object.reference().kind == "CronWorkflow";
    let workflow = if cron { spec.get("workflowSpec") } else { spec.clone() };
    let labelled = is_declared(object, &workflow);
    let pass = if labelled { Pass::Declared } else { pass };
    let raw = RawWorkflow {
        object,
        referenced,
        suspicious: labelled || pass != Pass::Evidence && is_suspicious(object, &workflow),
        pass,
        workflow,
        depth,
    };
    let Some((mut experiment, step_faults)) = raw.read()? else {
        return Ok(None);
    };
    if pass == Pass::Evidence && experiment.declared {
        return read_as(object, referenced, depth, Pass::Declared);
    }
    experiment.faults = step_faults.iter().map(|it| it.fault.clone()).collect();
    if cron {
        let scheduled = cron::apply_schedule(&spec, step_faults, &mut experiment);
        if experiment.declared {
            scheduled?;
        }
    }
    if is_template(object)
        && !(depth == 0 && callers::add_faults(object, referenced, &mut experiment)?)
    {
        defer_to_callers(&mut experiment);
    }
    Ok(Some(experiment))
}

/// Returns true for the kinds of Argo Workflows. They act only through the objects and pods that
/// they create.
pub(super) fn is_argo_kind(object: &Object) -> bool {
    let workflows = ["CronWorkflow", "Workflow"].iter();
    workflows.chain(TEMPLATES).any(|kind| object.is(GROUP, kind))
}

/// Returns true for a WorkflowTemplate or ClusterWorkflowTemplate, which does nothing by itself.
fn is_template(object: &Object) -> bool {
    TEMPLATES.iter().any(|kind| object.is(GROUP, kind))
}

/// A workflow that has not been expanded yet.
struct RawWorkflow<'a> {
    object: &'a Object,
    referenced: &'a ReferencedObjects,
    suspicious: bool,
    pass: Pass,
    /// The workflow spec.
    workflow: Field<'a>,
    depth: usize,
}

impl RawWorkflow<'_> {
    fn read(&self) -> Result<Option<(Experiment, Vec<StepFault>)>, Unreadable> {
        let namespace = &self.object.reference().namespace;
        let path = self.workflow.path();
        let expanded = expand(self.object, &self.workflow, self.referenced);
        let embedded = collect_objects(&expanded.fragments, namespace, self.depth)?;
        let mut findings = self.findings(&expanded, &embedded)?;
        if expanded.too_large && (findings.declared || self.suspicious || self.mentions_chaos()) {
            let expected =
                "a workflow that expands to fewer than 2000 steps and less than 8 MiB of text";
            return Err(Unreadable::new(path, "too large to analyze", expected));
        }
        // Unresolved content counts only for chaos: a workflow that merely restarts an application
        // may fetch anything.
        if findings.declared || self.suspicious {
            let missing = expanded.missing.into_iter().map(|it| (it.path, it.reason));
            let hidden = expanded.fragments.iter().flat_map(opaque_parts);
            for (path, reason) in missing.chain(hidden) {
                findings.push(Fault::unresolved(path, reason));
            }
        }
        if self.pass == Pass::Evidence && !findings.declared {
            findings.faults.retain(|it| !matches!(it.fault.aim, FaultTarget::Unknown(_)));
        }
        if findings.faults.is_empty() && findings.refusals.is_empty() {
            return Ok(None);
        }
        if !is_template(self.object) {
            findings.notes.push(Note {
                field: path.to_owned(),
                message: "stopping the workflow does not stop the chaos it has applied".to_owned(),
            });
        }
        let experiment = Experiment {
            object: self.object.reference().clone(),
            tool: Tool::Argo,
            faults: Vec::new(),
            schedule: findings.schedule,
            notes: findings.notes,
            refusals: findings.refusals,
            dormant: false,
            declared: self.pass == Pass::Declared
                || self.pass == Pass::Evidence && findings.declared,
        };
        Ok(Some((experiment, findings.faults)))
    }

    /// Returns true if any string in the spec mentions the API group of a chaos tool.
    fn mentions_chaos(&self) -> bool {
        let spec = self.workflow.value().unwrap_or(&Value::Null);
        all_strings(spec, "").iter().any(|(_, text)| mentions_chaos_group(text))
    }

    /// Reads the faults of the embedded objects and containers of all fragments.
    fn findings(
        &self,
        expanded: &ExpandedWorkflow,
        embedded: &EmbeddedObjects,
    ) -> Result<WorkflowFindings, Unreadable> {
        let mut findings = WorkflowFindings::default();
        let reader = EmbeddedReader::new(embedded, self.referenced, self.suspicious);
        for object in &embedded.objects {
            reader.add_faults(object, &mut findings)?;
        }
        for path in &embedded.unparsed {
            let reason =
                "this manifest cannot be parsed; the chaos in it is judged when it is created";
            findings.declared = true;
            findings.push(Fault::unresolved(path, reason));
        }
        for fragment in expanded.fragments.iter().filter(|it| modifies_chaos(&it.content)) {
            let reason = "this step modifies an existing chaos object; the change is judged when it is applied";
            findings.declared = true;
            findings.push(Fault::unresolved(fragment.path.clone(), reason));
        }
        let specs = expanded.fragments.iter().take(expanded.spec_count);
        let pod_reader = PodReader {
            referenced: self.referenced,
            namespace: &self.object.reference().namespace,
            specs: specs.map(|fragment| &fragment.content).collect(),
            suspicious: self.suspicious,
            pass: self.pass,
        };
        for fragment in &expanded.fragments {
            pod_reader.read(fragment, &mut findings)?;
        }
        Ok(findings)
    }
}

/// Marks a template as dormant and turns its unknown faults into notes. They are judged with the
/// calling workflow.
fn defer_to_callers(experiment: &mut Experiment) {
    experiment.dormant = true;
    for fault in std::mem::take(&mut experiment.faults) {
        match &fault.aim {
            FaultTarget::Unknown(reason) => experiment.notes.push(Note {
                message: format!(
                    "{reason}; this counts against each workflow that uses the template"
                ),
                field: fault.field,
            }),
            FaultTarget::Pods(_)
            | FaultTarget::Each { .. }
            | FaultTarget::Cut { .. }
            | FaultTarget::Nodes(_)
            | FaultTarget::Isolation(_) => {
                experiment.faults.push(fault);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn oversized_workflow_is_rejected_only_if_it_may_be_chaos() {
        let read = |name: &str, command: &[&str]| {
            let container = json!({"image": "alpine", "command": command});
            let mut templates = vec![json!({"name": "t", "suspend": {}}); 2_000];
            templates[0] = json!({"name": "t", "container": container});
            let workflow = json!({
                "apiVersion": "argoproj.io/v1alpha1", "kind": "Workflow",
                "metadata": {"name": name, "namespace": "db"}, "spec": {"templates": templates}
            });
            read(&Object::new(workflow).unwrap(), ReferencedObjects::NONE)
        };
        assert!(read("x", &["stress-ng", "--cpu", "4"]).is_err());
        assert_eq!(read("chaos", &["true"]), Ok(None));
        assert_eq!(read("x", &["true"]), Ok(None));
    }
}
