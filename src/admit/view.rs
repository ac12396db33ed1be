//! The inputs of a verdict.

use std::sync::Arc;

use jiff::Timestamp;

use crate::inventory::Inventory;
use crate::judge::{Decision, Verdict, judge};
use crate::ledger::{Reservation, with_reservations};
use crate::policy::PolicySet;
use crate::request::Request;

/// Snapshot of the cluster state and the policies.
#[derive(Debug, Clone)]
pub struct View {
    /// The cluster state. If it is unavailable, the inventory holds the reason.
    pub inventory: Arc<Inventory>,
    /// The policies and exemptions in force.
    pub policies: Arc<PolicySet>,
}

/// Judges a request with these reservations counted as live.
#[must_use]
pub fn judge_with_reservations(
    view: &View,
    request: &Request,
    now: Timestamp,
    others: &[Reservation],
) -> Verdict {
    let inventory = with_reservations(&view.inventory, others);
    warn_of_reservations(judge(&inventory, &view.policies, request, now), others)
}

/// Adds the other reservations to a denial as warnings, since they may be its cause.
pub(crate) fn warn_of_reservations(mut verdict: Verdict, others: &[Reservation]) -> Verdict {
    if verdict.decision == Decision::Deny {
        verdict
            .warnings
            .extend(others.iter().map(ToString::to_string));
    }
    verdict
}
