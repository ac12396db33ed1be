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
mod carrier;
mod commands;
mod cron;
mod gather;
mod library;
mod manifests;
mod packed;
mod piece;
mod program;
mod runs;
mod scope;
mod signs;
mod unfold;
mod unseen;
mod walk;

use self::carrier::{Cargo, Carried, Carrier};
use self::commands::stirs;
use self::gather::{Gathered, gather};
use self::manifests::about_chaos;
use self::program::Programs;
use self::signs::{is_declared, is_suspicious};
use self::unfold::{Unfolded, unfold};
use self::unseen::unseen;
use self::walk::texts;
use crate::fault::{Aim, Experiment, Fault, Note, Reading, Surroundings, Tool, Unreadable};
use crate::object::{Field, Object};
use serde_json::Value;

/// API group of Argo Workflows.
pub(super) const GROUP: &str = "argoproj.io";
/// Group and kind of a Workflow, which is never live itself and which no other object references.
pub(super) const WORKFLOW: (&str, &str) = (GROUP, "Workflow");

/// Kinds that have no effect until a workflow references them.
const TEMPLATES: &[&str] = &["ClusterWorkflowTemplate", "WorkflowTemplate"];

/// Maximum depth to which a workflow or manifest may be nested in strings.
const DEEPEST: usize = 4;

/// Reads a Workflow, CronWorkflow, WorkflowTemplate or ClusterWorkflowTemplate.
pub(super) fn read(object: &Object, surroundings: &Surroundings) -> Reading {
    read_within(object, surroundings, 0)
}

/// Reads the worst case of a workflow that does not declare itself as chaos, if that exceeds the evidence.
pub(super) fn read_suspicion(object: &Object, surroundings: &Surroundings) -> Reading {
    let evidence = read(object, surroundings)?;
    if evidence.as_ref().is_some_and(|it| it.declared) {
        return Ok(None);
    }
    let found = read_as(object, surroundings, 0, Pass::Suspicion)?;
    let evidence = evidence.map(|it| it.faults).unwrap_or_default();
    Ok(found.filter(|it| it.faults != evidence))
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

fn read_within(object: &Object, surroundings: &Surroundings, depth: usize) -> Reading {
    read_as(object, surroundings, depth, Pass::Evidence)
}

fn read_as(object: &Object, surroundings: &Surroundings, depth: usize, pass: Pass) -> Reading {
    let spec = object.spec();
    let cron = object.reference().kind == "CronWorkflow";
    let workflow = if cron {
        spec.get("workflowSpec")
    } else {
        spec.clone()
    };
    let labelled = is_declared(object, &workflow);
    let pass = if labelled { Pass::Declared } else { pass };
    let manuscript = Manuscript {
        object,
        surroundings,
        suspicious: labelled || pass != Pass::Evidence && is_suspicious(object, &workflow),
        pass,
        workflow,
        depth,
    };
    let Some((mut experiment, carried)) = manuscript.read()? else {
        return Ok(None);
    };
    if pass == Pass::Evidence && experiment.declared {
        return read_as(object, surroundings, depth, Pass::Declared);
    }
    experiment.faults = carried.iter().map(|it| it.fault.clone()).collect();
    if cron {
        let scheduled = cron::recur(&spec, carried, &mut experiment);
        if experiment.declared {
            scheduled?;
        }
    }
    if is_template(object) && !(depth == 0 && callers::add(object, surroundings, &mut experiment)?)
    {
        leave_to_callers(&mut experiment);
    }
    Ok(Some(experiment))
}

/// Returns true for the kinds of Argo Workflows. They act only through the objects and pods that
/// they create.
pub(super) fn is_one(object: &Object) -> bool {
    let workflows = ["CronWorkflow", "Workflow"].iter();
    workflows
        .chain(TEMPLATES)
        .any(|kind| object.is(GROUP, kind))
}

/// Returns true for a WorkflowTemplate or ClusterWorkflowTemplate, which does nothing by itself.
fn is_template(object: &Object) -> bool {
    TEMPLATES.iter().any(|kind| object.is(GROUP, kind))
}

/// A workflow that has not been expanded yet.
struct Manuscript<'a> {
    object: &'a Object,
    surroundings: &'a Surroundings,
    suspicious: bool,
    pass: Pass,
    /// The workflow spec.
    workflow: Field<'a>,
    depth: usize,
}

impl Manuscript<'_> {
    fn read(&self) -> Result<Option<(Experiment, Vec<Carried>)>, Unreadable> {
        let namespace = &self.object.reference().namespace;
        let path = self.workflow.path();
        let unfolded = unfold(self.object, &self.workflow, self.surroundings);
        let gathered = gather(&unfolded.pieces, namespace, self.depth)?;
        let mut cargo = self.cargo(&unfolded, &gathered)?;
        if unfolded.too_large && (cargo.declared || self.suspicious || self.speaks_of_chaos()) {
            let accepted =
                "a workflow that expands to fewer than 2000 steps and less than 8 MiB of text";
            return Err(Unreadable::new(path, "too large to analyze", accepted));
        }
        // Unresolved content counts only for chaos: a workflow that merely restarts an application
        // may fetch anything.
        if cargo.declared || self.suspicious {
            let missing = unfolded.missing.into_iter().map(|it| (it.path, it.what));
            let hidden = unfolded.pieces.iter().flat_map(unseen);
            for (path, what) in missing.chain(hidden) {
                cargo.push(Fault::untold(path, what));
            }
        }
        if self.pass == Pass::Evidence && !cargo.declared {
            cargo
                .faults
                .retain(|it| !matches!(it.fault.aim, Aim::Unknown(_)));
        }
        if cargo.faults.is_empty() && cargo.refusals.is_empty() {
            return Ok(None);
        }
        if !is_template(self.object) {
            cargo.notes.push(Note {
                field: path.to_owned(),
                message: "stopping the workflow does not stop the chaos it has applied".to_owned(),
            });
        }
        let experiment = Experiment {
            object: self.object.reference().clone(),
            tool: Tool::Argo,
            faults: Vec::new(),
            schedule: cargo.schedule,
            notes: cargo.notes,
            refusals: cargo.refusals,
            dormant: false,
            declared: self.pass == Pass::Declared || self.pass == Pass::Evidence && cargo.declared,
        };
        Ok(Some((experiment, cargo.faults)))
    }

    /// Returns true if any string in the spec mentions the API group of a chaos tool.
    fn speaks_of_chaos(&self) -> bool {
        let spec = self.workflow.value().unwrap_or(&Value::Null);
        texts(spec, "").iter().any(|(_, text)| about_chaos(text))
    }

    /// Reads the faults of the embedded objects and containers of all fragments.
    fn cargo(&self, unfolded: &Unfolded, gathered: &Gathered) -> Result<Cargo, Unreadable> {
        let mut cargo = Cargo::default();
        let carrier = Carrier::new(gathered, self.surroundings, self.suspicious);
        for found in &gathered.found {
            carrier.carry(found, &mut cargo)?;
        }
        for path in &gathered.unread {
            let what =
                "this manifest cannot be parsed; the chaos in it is judged when it is created";
            cargo.declared = true;
            cargo.push(Fault::untold(path, what));
        }
        for piece in unfolded.pieces.iter().filter(|it| stirs(&it.content)) {
            let what = "this step modifies an existing chaos object; the change is judged when it is applied";
            cargo.declared = true;
            cargo.push(Fault::untold(piece.path.clone(), what));
        }
        let specs = unfolded.pieces.iter().take(unfolded.specs);
        let programs = Programs {
            surroundings: self.surroundings,
            namespace: &self.object.reference().namespace,
            specs: specs.map(|piece| &piece.content).collect(),
            suspicious: self.suspicious,
            pass: self.pass,
        };
        for piece in &unfolded.pieces {
            programs.read(piece, &mut cargo)?;
        }
        Ok(cargo)
    }
}

/// Marks a template as dormant and turns its unknown faults into notes. They are judged with the
/// calling workflow.
fn leave_to_callers(experiment: &mut Experiment) {
    experiment.dormant = true;
    for fault in std::mem::take(&mut experiment.faults) {
        match &fault.aim {
            Aim::Unknown(what) => experiment.notes.push(Note {
                message: format!(
                    "{what}; this counts against each workflow that uses the template"
                ),
                field: fault.field,
            }),
            Aim::Pods(_)
            | Aim::Each { .. }
            | Aim::Cut { .. }
            | Aim::Nodes(_)
            | Aim::Isolation(_) => {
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
    fn a_workflow_too_large_to_be_looked_through_is_refused_where_it_may_be_chaos() {
        let read = |name: &str, command: &[&str]| {
            let container = json!({"image": "alpine", "command": command});
            let mut templates = vec![json!({"name": "t", "suspend": {}}); 2_000];
            templates[0] = json!({"name": "t", "container": container});
            let workflow = json!({
                "apiVersion": "argoproj.io/v1alpha1", "kind": "Workflow",
                "metadata": {"name": name, "namespace": "db"}, "spec": {"templates": templates}
            });
            read(&Object::new(workflow).unwrap(), Surroundings::NONE)
        };
        assert!(read("x", &["stress-ng", "--cpu", "4"]).is_err());
        assert_eq!(read("chaos", &["true"]), Ok(None));
        assert_eq!(read("x", &["true"]), Ok(None));
    }
}
