//! What a policy allows sanctioned runs, and no other chaos.

use super::Policy;
use crate::api::policy::GROUP;
use crate::api::policy::limits::Primary;
use crate::base::request::{Operation, Request};

pub(crate) const FENCE_ANNOTATION: &str = "firebreak.dev/fence";

/// Whether a request is the fault of a run. The webhook compares each such object with its run, and accepts it only
/// from firebreak's ServiceAccount. It does not do so for pods, or for updates.
fn is_of_run(request: &Request) -> bool {
    let is_firebreak =
        request.user.as_service_account().is_some_and(|(_, name)| name == "firebreak");
    request.operation == Operation::Create
        && request.subresource.is_empty()
        && request.object.as_ref().is_some_and(|object| {
            object.is(GROUP, "ExperimentRun")
                || is_firebreak
                    && !object.is("", "Pod")
                    && object.annotation(FENCE_ANNOTATION).is_some()
        })
}

impl Policy {
    /// Returns the limit on hitting a primary that binds this request, if it has database limits.
    pub(super) fn primary_for(&self, request: &Request) -> Option<Primary> {
        let limits = self.database_limits()?;
        match limits.primary_in_runs {
            Some(limit) if is_of_run(request) => Some(limit),
            _ => Some(limits.primary),
        }
    }
}
