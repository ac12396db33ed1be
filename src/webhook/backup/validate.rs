//! Validates BackupDefaults, on their own and against the existing ones.

use std::sync::Arc;

use crate::backup::{Defaults, KIND};
use crate::judge::{self, Verdict};
use crate::k8s::backup_cache::Beside;
use crate::policy::PolicyError;
use crate::policy::spec::GROUP;
use crate::request::{Operation, Request};

/// Returns the verdict on BackupDefaults, or `None` if the request writes none. They are denied if
/// they are invalid or tie with others. `cache` is called only for such a request, because this
/// function runs before every verdict.
pub fn verdict(request: &Request, beside: impl FnOnce() -> Arc<Beside>) -> Option<Verdict> {
    let writes = match request.operation {
        Operation::Create | Operation::Update => request.subresource.is_empty(),
        Operation::Delete | Operation::Connect => false,
    };
    let written = request.object.as_ref().filter(|_| writes)?;
    if !written.is(GROUP, KIND) {
        return None;
    }
    if written.is_leaving() {
        return Some(Verdict::passed(request, "the object is being deleted"));
    }
    let (own, beside) = (written.reference(), beside());
    let others = beside
        .written()
        .filter(|it| it.reference().name != own.name);
    let (_, problems) = Defaults::in_force(others.chain([written]));
    let own = problems.into_iter().filter(|it| it.object == *own);
    let errors = own.map(|it| PolicyError {
        object: it.object,
        problem: it.problem,
    });
    Some(judge::compiled(request, errors.collect()))
}
