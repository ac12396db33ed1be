//! Validates BackupDefaults, on their own and against the existing ones.

use std::sync::Arc;

use crate::backup::{Defaults, KIND};
use crate::judge::{self, Verdict};
use crate::k8s::backup_cache::BackupCache;
use crate::policy::PolicyError;
use crate::policy::spec::GROUP;
use crate::request::{Operation, Request};

/// Returns the verdict on BackupDefaults, or `None` if the request writes none. They are denied if
/// they are invalid or tie with others. `cache` is called only for such a request, because this
/// function runs before every verdict.
pub fn verdict(request: &Request, cache: impl FnOnce() -> Arc<BackupCache>) -> Option<Verdict> {
    let writes = match request.operation {
        Operation::Create | Operation::Update => request.subresource.is_empty(),
        Operation::Delete | Operation::Connect => false,
    };
    let object = request.object.as_ref().filter(|_| writes)?;
    if !object.is(GROUP, KIND) {
        return None;
    }
    if object.is_terminating() {
        return Some(Verdict::passed(request, "it is being deleted"));
    }
    let (own, cache) = (object.reference(), cache());
    let others = cache
        .defaults_objects()
        .filter(|it| it.reference().name != own.name);
    let (_, problems) = Defaults::compile_lenient(others.chain([object]));
    let own = problems.into_iter().filter(|it| it.object == *own);
    let errors = own.map(|it| PolicyError {
        object: it.object,
        problem: it.problem,
    });
    Some(judge::compilation_verdict(request, errors.collect()))
}
