//! Lets a client find out whether a request reaches the webhook. Where the webhook fails open, an
//! admitted request does not show that.

use std::sync::Arc;

use crate::base::request::Request;
use crate::guard::judge::{Verdict, policy_independent};
use crate::guard::policy::Reason;
use crate::model::inventory::Inventory;

/// Annotation that makes the webhook deny a dry run.
pub(crate) const ANNOTATION: &str = "firebreak.dev/ping";
/// Name of the objects in the dry runs.
pub(crate) const DRY_RUN_NAME: &str = "firebreak-doctor-dry-run";
/// Start of the message of that denial, which continues with the version.
pub(crate) const RESPONSE: &str = "the dry run has the annotation firebreak.dev/ping";

/// Value of the label of that name by which a ping reaches the guard on data.
pub(crate) const OF_DATA_GUARD: &str = "data";

/// Denies a ping. The guards on pods and data admit everything without an inventory, and so their pings too.
pub(crate) fn verdict(
    request: &Request,
    inventory: impl FnOnce() -> Arc<Inventory>,
) -> Option<Verdict> {
    let object = request.object.as_ref().filter(|_| request.dry_run)?;
    object.annotation(ANNOTATION)?;
    if object.is("policy", "Eviction") || object.label(ANNOTATION) == Some(OF_DATA_GUARD) {
        let inventory = inventory();
        if inventory.unavailable().is_some() && inventory.groups().len() == 0 {
            return None;
        }
    }
    let message = format!("{RESPONSE} (firebreak {})", env!("CARGO_PKG_VERSION"));
    let violation = policy_independent(Reason::Unreadable, &message);
    Some(Verdict::of(request, vec![violation]))
}

/// Returns the version of the webhook from the message of its denial.
pub(crate) fn version(message: &str) -> Option<&str> {
    let rest = message.split_once(RESPONSE)?.1.strip_prefix(" (firebreak ")?;
    Some(rest.split_once(')')?.0)
}
