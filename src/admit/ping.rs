//! Lets a client find out whether a request reaches the webhook. Where the webhook fails open, an
//! admitted request does not show that.

use crate::judge::{Verdict, policy_independent};
use crate::policy::ReasonCode;
use crate::request::Request;

/// Annotation that makes the webhook deny a dry run.
pub(crate) const ANNOTATION: &str = "firebreak.dev/ping";
/// Start of the message of that denial, which continues with the version.
pub(crate) const RESPONSE: &str = "the dry run has the annotation firebreak.dev/ping";

pub(crate) fn verdict(request: &Request) -> Option<Verdict> {
    let object = request.object.as_ref().filter(|_| request.dry_run)?;
    object.annotation(ANNOTATION)?;
    let message = format!("{RESPONSE} (firebreak {})", env!("CARGO_PKG_VERSION"));
    let violation = policy_independent(ReasonCode::Unreadable, &message);
    Some(Verdict::of(request, vec![violation]))
}

/// Returns the version of the webhook from the message of its denial.
pub(crate) fn version(message: &str) -> Option<&str> {
    let rest = message.split_once(RESPONSE)?.1.strip_prefix(" (firebreak ")?;
    Some(rest.split_once(')')?.0)
}
