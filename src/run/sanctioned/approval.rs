//! The approval of one generation of a SanctionedExperiment.

use super::APPROVED_ANNOTATION;
use crate::api::experiment::sanctioned::{ApprovalPolicy, SanctionedExperimentSpec};
use crate::base::advice::{Command, command};
use crate::base::gitops::FIELD_MANAGER;
use crate::base::object::Object;

/// Whether the current generation is approved, or needs no approval.
pub(super) fn approved(object: &Object, spec: &SanctionedExperimentSpec) -> bool {
    match spec.approval {
        ApprovalPolicy::Never | ApprovalPolicy::Required => true,
        ApprovalPolicy::Once => {
            let generation = object.generation().unwrap_or(0).to_string();
            object.annotation(APPROVED_ANNOTATION) == Some(generation.as_str())
        }
    }
}

/// Returns the command that approves an experiment, if it has `approval: Once` and its current
/// generation is not approved.
pub(crate) fn approval_command(experiment: &Object) -> Option<Command> {
    let it = experiment.reference();
    let generation = experiment.generation()?.to_string();
    let is_needed = experiment.at(&["spec", "approval"])? == "Once"
        && experiment.annotation(APPROVED_ANNOTATION) != Some(&generation);
    is_needed.then(|| {
        command!("kubectl annotate --overwrite sanctionedexperiment {} --namespace {} {}={} --field-manager {}", it.name, it.namespace, APPROVED_ANNOTATION, generation, FIELD_MANAGER)
    })
}
