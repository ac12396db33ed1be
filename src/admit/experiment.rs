//! Validates SanctionedExperiments.

use crate::fault::ReferencedObjects;
use crate::judge::{self, Verdict};
use crate::object::{Object, Unreadable};
use crate::policy::PolicyError;
use crate::policy::spec::GROUP;
use crate::request::{Operation, Request};
use crate::run::sanctioned::{CompiledExperiment, KIND};

/// Reason for passing an experiment that is being deleted.
pub(crate) const BEING_DELETED: &str = "it is being deleted";

/// Validates a SanctionedExperiment without cluster state, since its target may be applied along
/// with it.
#[must_use]
pub fn offline_verdict(request: &Request) -> Option<Verdict> {
    let object = written_experiment(request)?;
    if object.is_terminating() {
        return Some(Verdict::passed(request, BEING_DELETED));
    }
    let problems = CompiledExperiment::compile(object, ReferencedObjects::NONE).err();
    Some(verdict_from_errors(
        request,
        object,
        problems.unwrap_or_default(),
    ))
}

/// Returns the SanctionedExperiment that a request creates or updates.
pub(crate) fn written_experiment(request: &Request) -> Option<&Object> {
    let writes = match request.operation {
        Operation::Create | Operation::Update => request.subresource.is_empty(),
        Operation::Delete | Operation::Connect => false,
    };
    let object = request.object.as_ref().filter(|_| writes);
    object.filter(|it| it.is(GROUP, KIND))
}

/// Returns the verdict for these validation errors.
pub(crate) fn verdict_from_errors(
    request: &Request,
    object: &Object,
    problems: Vec<Unreadable>,
) -> Verdict {
    let errors = problems.into_iter().map(|problem| PolicyError {
        object: object.reference().clone(),
        problem,
    });
    judge::compilation_verdict(request, errors.collect())
}
