//! Lets a client find out whether a request reaches the webhook. Where the webhook fails open, an
//! admitted request does not show that.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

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
/// Text that follows the version. Without it, a command must not count the built-in policies as enforced.
pub(crate) const HAS_BUILT_IN_POLICIES: &str = "built-in policies apply";

/// Value of the label of that name by which a ping reaches the guard on data.
pub(crate) const OF_DATA_GUARD: &str = "data";

/// Value of the annotation by which a ping asks for a [`PortReport`].
pub(crate) const OF_PORTS: &str = "ports";
/// Text that precedes that report in the denial.
const PORTS_MARKER: &str = "; ports: ";

/// What a replica knows about its ports.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct PortReport {
    pub(crate) callers: Callers,
    /// Whether the webhook's port asks for a client certificate, and so does not depend on `callers`.
    pub(crate) requires_certificate: bool,
    /// Time since the metrics were last read, or else since the replica started.
    pub(crate) seconds_without_scrape: u64,
    pub(crate) was_scraped: bool,
    /// Namespace of the last pod that the port of the metrics refused.
    pub(crate) refused_scraper: Option<String>,
}

/// What a replica does about ordinary pods that connect to it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Callers {
    #[default]
    Refused,
    /// Its settings admit all of them.
    Admitted,
    /// It cannot tell them from the API server, because it lacks a current list of pods.
    Unknown,
}

impl PortReport {
    /// Reads the report in the message of a denial.
    pub(crate) fn find(message: &str) -> Option<Self> {
        let (_, report) = message.split_once(PORTS_MARKER)?;
        serde_json::Deserializer::from_str(report).into_iter().next()?.ok()
    }
}

/// Denies a ping. The guards on pods and data admit everything without an inventory, and so their pings too.
pub(crate) fn verdict(
    request: &Request,
    inventory: impl FnOnce() -> Arc<Inventory>,
    ports: impl FnOnce() -> Option<PortReport>,
) -> Option<Verdict> {
    let object = request.object.as_ref().filter(|_| request.dry_run)?;
    let question = object.annotation(ANNOTATION)?;
    if object.is("policy", "Eviction") || object.label(ANNOTATION) == Some(OF_DATA_GUARD) {
        let inventory = inventory();
        if inventory.unavailable().is_some() && inventory.groups().len() == 0 {
            return None;
        }
    }

    let mut message =
        format!("{RESPONSE} (firebreak {}); {HAS_BUILT_IN_POLICIES}", env!("CARGO_PKG_VERSION"));

    // The report names a namespace, so it is not for a team that may write only in its own.
    if question == OF_PORTS
        && request.target.namespace.is_empty()
        && let Some(report) = ports()
    {
        message = format!("{message}{PORTS_MARKER}{}", serde_json::json!(report));
    }

    let violation = policy_independent(Reason::Unreadable, &message);
    Some(Verdict::of(request, vec![violation]))
}

/// Returns the version of the webhook from the message of its denial.
pub(crate) fn version(message: &str) -> Option<&str> {
    let rest = message.split_once(RESPONSE)?.1.strip_prefix(" (firebreak ")?;
    Some(rest.split_once(')')?.0)
}
