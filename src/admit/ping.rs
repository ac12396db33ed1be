//! Lets a client find out whether a request reaches the webhook. Where the webhook fails open, an
//! admitted request does not show that.

use crate::judge::{Verdict, policy_independent};
use crate::policy::Reason;
use crate::request::Request;

/// Annotation that makes the webhook deny a dry run.
pub(crate) const ANNOTATION: &str = "firebreak.dev/ping";
/// Message of that denial.
pub(crate) const RESPONSE: &str = "the dry run has the annotation firebreak.dev/ping";

pub(crate) fn verdict(request: &Request) -> Option<Verdict> {
    let object = request.object.as_ref().filter(|_| request.dry_run)?;
    object.annotation(ANNOTATION)?;
    let violation = policy_independent(request, Reason::Unreadable, RESPONSE);
    Some(Verdict::of(request, vec![violation]))
}
