//! The approval of one generation of a SanctionedExperiment.

use super::APPROVED_ANNOTATION;
use crate::api::experiment::sanctioned::{ApprovalPolicy, SanctionedExperimentSpec};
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
pub(crate) fn approval_command(experiment: &Object) -> Option<String> {
    let it = experiment.reference();
    let generation = experiment.generation()?.to_string();
    let is_needed = experiment.at(&["spec", "approval"])? == "Once"
        && experiment.annotation(APPROVED_ANNOTATION) != Some(&generation);
    is_needed.then(|| {
        format!(
            "kubectl annotate --overwrite sanctionedexperiment {} --namespace {} {APPROVED_ANNOTATION}={generation} --field-manager {FIELD_MANAGER}",
            it.name, it.namespace
        )
    })
}
